//! Random commands of payouts and the journal.

use livedrop_domain::books::earnings::{RecordPayout, VoidPayout};
use livedrop_domain::books::journal::{Offset, SetZone};
use livedrop_domain::{Command, Currency, Money, Timestamp};
use proptest::prelude::*;

use super::creator;

pub fn payout_commands() -> BoxedStrategy<Command> {
    let amount = prop_oneof![8 => Just(500), 3 => Just(700), 1 => Just(0)];
    prop_oneof![
        3 => (creator(), amount, prop::bool::weighted(0.2), 0..3_u64).prop_map(
            |(creator_id, amount, livemode, expected_version)| {
                let (amount, reference) = (Money { amount, currency: Currency::EUR }, "TX-1".to_owned());
                RecordPayout { creator_id, amount, livemode, reference, expected_version }.into()
            }
        ),
        1 => (creator(), 1..3_u64).prop_map(|(creator_id, number)| VoidPayout { creator_id, number }.into()),
        1 => (-12..=14_i32).prop_map(|hours| {
            let offsets = vec![Offset { since: Timestamp(0), seconds: hours * 3_600 }];
            SetZone { name: "Europe/Berlin".into(), offsets }.into()
        }),
    ]
    .boxed()
}
