//! Random abuse reports and withdrawal notices. The days of their keys are relative to the day of the request.

use livedrop_domain::people::reports::{self, Decide};
use livedrop_domain::people::sellers::{Ground, Subject, TakeDown};
use livedrop_domain::selling::shipping::SealedAddress;
use livedrop_domain::selling::withdrawals::{self, Revoke};
use livedrop_domain::{AccountId, Command, MailId, OrderId, ReportId};
use proptest::option;
use proptest::prelude::*;

use super::{buyer, drop_id, order_id};

pub fn notice_commands() -> BoxedStrategy<Command> {
    let report_id = prop_oneof![1 => 1..4_u128, 1 => 4..99_u128].prop_map(ReportId::from_u128);
    let takedown = drop_id().prop_map(|id| TakeDown {
        subject: Subject::Drop(id),
        ground: Ground::Illegal,
        reason: "A fake.".into(),
    });
    // Every history begins with order 1, which buyer 0 has paid.
    let order = || prop_oneof![3 => Just(OrderId::from_u128(1)), 1 => order_id()];
    let revoker = prop_oneof![3 => Just(AccountId::from_u128(0)), 1 => buyer()];
    prop_oneof![
        4 => (report_id, content(), 0..2_u16, option::weighted(0.8, Just(0)), mail_id()).prop_map(
            |(id, content, network, mailbox, mail_id)| reports::Submit { id, content, network, mailbox, mail_id }.into()
        ),
        3 => (1..4_u128, option::weighted(0.4, takedown), content(), mail_id()).prop_map(
            |(n, takedown, content, mail_id)| Decide { id: ReportId::from_u128(n), takedown, content, mail_id }.into()
        ),
        2 => (order(), content(), mail_id(), mail_id()).prop_map(|(order_id, content, buyer_mail_id, creator_mail_id)| {
            let sender_id = Some(AccountId::from_u128(0));
            withdrawals::Submit { order_id, content, buyer_mail_id, creator_mail_id, lines: None, sender_id }.into()
        }),
        2 => (order(), revoker, mail_id())
            .prop_map(|(order_id, buyer_id, creator_mail_id)| Revoke { order_id, buyer_id, creator_mail_id }.into()),
    ]
    .boxed()
}

pub(super) fn content() -> impl Strategy<Value = SealedAddress> {
    let bytes = prop_oneof![20 => Just(9), 1 => Just(0)];
    (0..3_u32, bytes).prop_map(|(day, bytes)| SealedAddress { day, key_id: [7; 8], sealed: vec![9; bytes] })
}

fn mail_id() -> impl Strategy<Value = Option<MailId>> {
    option::weighted(0.8, (5_000..5_050_u128).prop_map(MailId::from_u128))
}
