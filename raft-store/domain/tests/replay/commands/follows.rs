//! Random commands of follows, notifications and imports. Read positions are log indices, some of which are in the
//! future.

use livedrop_domain::notifying::notifications::{
    Command as NotificationsCommand, KINDS, MUTED_MAX, MarkRead, SetPreferences,
};
use livedrop_domain::people::accounts::{self, ImportedAccount, Role};
use livedrop_domain::people::follows::{Command as FollowsCommand, Follow, IMPORT_MAX, Import, ShareEmail, Unfollow};
use livedrop_domain::{AccountId, Command};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};

pub fn follow_commands() -> BoxedStrategy<Command> {
    let accounts = || (account(), account());
    prop_oneof![
        6 => accounts().prop_map(|(follower_id, creator_id)| FollowsCommand::Follow(Follow { follower_id, creator_id }).into()),
        3 => accounts()
            .prop_map(|(follower_id, creator_id)| FollowsCommand::Unfollow(Unfollow { follower_id, creator_id }).into()),
        3 => (account(), account(), prop::bool::weighted(0.7)).prop_map(|(follower_id, creator_id, is_shared)| {
            FollowsCommand::ShareEmail(ShareEmail { follower_id, creator_id, is_shared }).into()
        }),
        2 => (account(), vec(account(), 0..6), prop::bool::weighted(0.05)).prop_map(|(creator_id, some, many)| {
            let followers = if many { vec![creator_id; IMPORT_MAX + 1] } else { some };
            FollowsCommand::Import(Import { creator_id, followers }).into()
        }),
        2 => (vec(imported(), 0..4), option::of(any::<bool>()))
            .prop_map(|(accounts, verified)| accounts::Command::Import(accounts::Import { accounts, verified }).into()),
    ]
    .boxed()
}

pub fn notification_commands() -> BoxedStrategy<Command> {
    let muted = prop_oneof![
        20 => vec(account(), 0..4),
        1 => Just(vec![AccountId::from_u128(1); MUTED_MAX + 1]),
    ];
    prop_oneof![
        2 => (account(), 0..60_u64, 0..4_u32).prop_map(|(account_id, index, ordinal)| {
            NotificationsCommand::MarkRead(MarkRead { account_id, through: (index, ordinal) }).into()
        }),
        1 => (account(), muted, subsequence(KINDS.to_vec(), 0..4)).prop_map(|(account_id, muted, disabled_kinds)| {
            NotificationsCommand::SetPreferences(SetPreferences { account_id, muted, disabled_kinds }).into()
        }),
    ]
    .boxed()
}

/// Mostly creators and buyers, and some missing accounts.
fn account() -> impl Strategy<Value = AccountId> {
    prop_oneof![4 => 0..3_u128, 2 => 3..7_u128].prop_map(AccountId::from_u128)
}

fn imported() -> impl Strategy<Value = ImportedAccount> {
    let email = select(vec!["three@example.com", "four@example.com", "Four@example.com", "two@example.com"]);
    let email = prop_oneof![20 => email.prop_map(str::to_string), 1 => Just("nobody".to_string())];
    (account(), email, select(vec![Role::Buyer, Role::Creator])).prop_map(|(account_id, email, role)| ImportedAccount {
        account_id,
        email,
        display_name: "brought".into(),
        role,
        password_hash: String::new(),
    })
}
