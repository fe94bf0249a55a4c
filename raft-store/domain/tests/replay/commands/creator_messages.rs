//! Random messages of creators.

use livedrop_domain::notifying::creator_messages::{Audience, Content, SendMessage, StopMessage};
use livedrop_domain::notifying::messaging::{ChangeNews, NewsChange, RecordMessage};
use livedrop_domain::{Command, MessageId, Timestamp};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::messaging::account;
use super::{creator, drop_id, sku};

pub fn creator_message_commands() -> BoxedStrategy<Command> {
    let pickup_at = option::weighted(0.1, Just(Timestamp(1)));
    let audience = (option::of(drop_id()), pickup_at, option::weighted(0.2, sku()));
    let subject = select(vec!["Firing", "Glazing", "Opening", "Packing", ""]);
    let send = (message_id(), creator(), audience, subject, prop::bool::weighted(0.1), select(vec![0, 0, 5_000_u64]));
    let send = send.prop_map(|(message_id, creator_id, (drop_id, pickup_at, sku), subject, is_test, delay_ms)| {
        let audience = Audience { drop_id, pickup_at, place: None, sku, product_id: None };
        let content = Content { subject: subject.to_owned(), text: "Soon.".to_owned() };
        Command::from(SendMessage { message_id, creator_id, audience, content, is_test, delay_ms })
    });
    let stop = (message_id(), creator())
        .prop_map(|(message_id, creator_id)| Command::from(StopMessage { message_id, creator_id }));
    let record = (message_id(), vec(account(), 0..4), vec(account(), 0..4))
        .prop_map(|(message_id, sent, queue)| Command::from(RecordMessage { message_id, sent, queue }));
    let change = prop_oneof![
        creator().prop_map(NewsChange::LeaveCreator),
        select(vec![NewsChange::LeaveAll, NewsChange::Suppress, NewsChange::Reactivate]),
    ];
    let change =
        (vec(account(), 1..3), change).prop_map(|(accounts, change)| Command::from(ChangeNews { accounts, change }));
    prop_oneof![6 => send, 2 => stop, 1 => record, 1 => change].boxed()
}

fn message_id() -> impl Strategy<Value = MessageId> {
    (1..9_u128).prop_map(MessageId::from_u128)
}
