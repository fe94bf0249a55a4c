//! Random commands of waitlists, and lists of picks.

use livedrop_domain::operating::members::ActivateVersion;
use livedrop_domain::selling::waitlist::{Command, Join, Leave, PICKS_MAX, PickRequest, QUANTITY_MAX, RequestedPick};
use livedrop_domain::{AccountId, Command as AnyCommand, Feature};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

use super::{drop_id, offered_id, rooms, sku};

/// A placeholder for the current version of a list of picks.
pub const CURRENT_PICKS: u64 = u64::MAX;

pub fn waitlist_commands() -> BoxedStrategy<AnyCommand> {
    let quantity = prop_oneof![40 => 1..4_u32, 1 => Just(0), 1 => Just(QUANTITY_MAX + 1)];
    let wanted = (option::weighted(0.3, sku()), quantity, option::weighted(0.3, picks(&["s", "m"])));
    prop_oneof![
        45 => (drop_id(), waiter(), wanted, offered_id(), rooms::sources()).prop_map(
            |(drop_id, account_id, (sku, quantity, picks), order_id, sources)| {
                Join { drop_id, account_id, sku, quantity, order_id, is_unconfirmed: None, sources, picks }.into()
            }
        ),
        10 => (drop_id(), waiter()).prop_map(|(drop_id, account_id)| Command::Leave(Leave { drop_id, account_id }).into()),
        1 => activate_picks(),
    ]
    .boxed()
}

/// The upgrade that finds waiters and entrants without lists.
pub fn activate_picks() -> impl Strategy<Value = AnyCommand> {
    Just(ActivateVersion { version: Feature::Picks.version() }.into())
}

/// Some of these items in any order, and rarely a list that is invalid.
pub fn picks(skus: &[&'static str]) -> BoxedStrategy<Box<PickRequest>> {
    let skus = prop_oneof![
        30 => subsequence(skus.to_vec(), 1..=skus.len()).prop_shuffle(),
        1 => vec(select(vec!["s", "m", "xxl"]), 0..4),
    ];
    let quantity = prop_oneof![120 => Just(1), 60 => 2..5_u32, 1 => Just(QUANTITY_MAX + 1)];
    let up_to = option::weighted(0.3, prop_oneof![30 => 1..3_u32, 1 => Just(0), 1 => Just(PICKS_MAX as u32 + 1)]);
    let version = option::weighted(0.2, prop_oneof![4 => Just(CURRENT_PICKS), 1 => 0..3_u64]);
    (skus, vec(quantity, 4), up_to, version)
        .prop_map(|(skus, quantities, up_to, version)| {
            let pick = |(sku, quantity): (&str, u32)| RequestedPick { sku: Some(sku.into()), quantity };
            Box::new(PickRequest { picks: skus.into_iter().zip(quantities).map(pick).collect(), up_to, version })
        })
        .boxed()
}

/// More accounts than buyers, so that waitlists get long.
fn waiter() -> impl Strategy<Value = AccountId> {
    (0..6_u128).prop_map(AccountId::from_u128)
}
