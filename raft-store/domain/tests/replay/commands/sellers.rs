//! Random commands of sellers. Restoring is more frequent than taking down, so that most histories keep selling.

use livedrop_domain::checking::sample_shop;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::sellers::{
    Apply, CancelDrop, Command, CreatorName, Decide, Ground, IndexNames, NameKeys, Register, Rename, Restore, Subject,
    TakeDown,
};
use livedrop_domain::{AccountId, Command as AnyCommand, ProductId};
use proptest::option;
use proptest::prelude::*;

use super::{creator, drop_id};

pub fn seller_commands() -> BoxedStrategy<AnyCommand> {
    let reason = || prop_oneof![9 => Just("A copy"), 1 => Just("")].prop_map(str::to_owned);
    let command = prop_oneof![
        2 => (8..10_u128, name()).prop_map(|(n, (display_name, name_keys))| {
            let account = accounts::Register { display_name, ..sample_shop::account(n, Role::Creator) };
            Command::Register(Register { account, name_keys })
        }),
        3 => (account(), name(), option::weighted(0.8, Just(()))).prop_map(|(account_id, (display_name, keys), needed)| {
            let name_keys = needed.map(|()| keys);
            Command::Apply(Apply { account_id, display_name, message: "Lamps".into(), name_keys, keep: None })
        }),
        6 => (creator_name(), any::<bool>(), reason())
            .prop_map(|(applicant, is_approved, reason)| Command::Decide(Decide { applicant, is_approved, reason })),
        2 => (account(), name()).prop_map(|(account_id, (name, name_keys))| {
            let edit = accounts::Edit { account_id, display_name: Some(name), language: None };
            Command::Rename(Rename { edit, name_keys })
        }),
        1 => creator_name().prop_map(|name| Command::IndexNames(IndexNames { names: vec![name] })),
        4 => (subject(), reason())
            .prop_map(|(subject, reason)| Command::TakeDown(TakeDown { subject, ground: Ground::Terms, reason })),
        6 => subject().prop_map(|subject| Command::Restore(Restore { subject })),
        1 => drop_id().prop_map(|drop_id| Command::CancelDrop(CancelDrop { drop_id })),
    ];
    command.prop_map(AnyCommand::from).boxed()
}

fn account() -> impl Strategy<Value = AccountId> {
    prop_oneof![0..4_u128, 8..10_u128].prop_map(AccountId::from_u128)
}

fn name() -> impl Strategy<Value = (String, NameKeys)> {
    (1..3_u64).prop_map(|n| (format!("Studio {n}"), [n, n]))
}

fn creator_name() -> impl Strategy<Value = CreatorName> {
    (account(), name()).prop_map(|(account_id, (name, keys))| CreatorName { account_id, name, keys })
}

fn subject() -> impl Strategy<Value = Subject> {
    prop_oneof![
        drop_id().prop_map(Subject::Drop),
        (1..4_u128).prop_map(|n| Subject::Product(ProductId::from_u128(n))),
        creator().prop_map(Subject::Creator),
    ]
}
