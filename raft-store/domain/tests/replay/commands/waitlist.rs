//! Random commands of waitlists.

use livedrop_domain::waitlist::{Command, Join, Leave, QUANTITY_MAX};
use livedrop_domain::{AccountId, Command as AnyCommand};
use proptest::option;
use proptest::prelude::*;

use super::{drop_id, offered_id, rooms, sku};

pub fn waitlist_commands() -> BoxedStrategy<AnyCommand> {
    let quantity = prop_oneof![40 => 1..4_u32, 1 => Just(0), 1 => Just(QUANTITY_MAX + 1)];
    prop_oneof![
        9 => (drop_id(), waiter(), option::weighted(0.3, sku()), quantity, offered_id(), rooms::sources()).prop_map(
            |(drop_id, account_id, sku, quantity, order_id, sources)| {
                Command::Join(Join { drop_id, account_id, sku, quantity, order_id, is_unconfirmed: None, sources, picks: None,}).into()
            }
        ),
        2 => (drop_id(), waiter()).prop_map(|(drop_id, account_id)| Command::Leave(Leave { drop_id, account_id }).into()),
    ]
    .boxed()
}

/// More accounts than buyers, so that waitlists get long.
fn waiter() -> impl Strategy<Value = AccountId> {
    (0..6_u128).prop_map(AccountId::from_u128)
}
