//! Random steps in ordering the public certificate.

use livedrop_domain::operating::https::{Cause, Record, Renew, Revoke, SealedKey, Step, Target};
use livedrop_domain::{Command, Timestamp};
use proptest::prelude::*;

use super::CURRENT_VERSION;

pub fn https_commands() -> BoxedStrategy<Command> {
    let sealed = |number: u8| SealedKey { day: 1, key_id: [1; 8], sealed: vec![number] };
    let begin = (prop_oneof![Just("a.example"), Just("b.example")], 0..2_u8).prop_map(move |(domain, key)| {
        let target = Target { domain: domain.to_owned(), directory: "https://ca.example".to_owned() };
        Step::Begin { target, account_key: sealed(9), key: sealed(key) }
    });
    let issued = prop_oneof![0..3_u64, Just(u64::MAX)].prop_map(move |ms| Step::Issued {
        chain: "chain".to_owned(),
        key: sealed(8),
        not_before: Timestamp(0),
        not_after: Timestamp(ms),
    });
    let failed = prop_oneof![Just(Cause::Unavailable), Just(Cause::Dns), Just(Cause::Account)]
        .prop_map(|cause| Step::Failed { cause, detail: "no".to_owned(), retry_after_ms: 0 });
    let ordered = Just(Step::Ordered { url: "https://ca.example/1".to_owned(), answer: Some("a.b".to_owned()) });
    let advised = Just(Step::Advised { renew_at: Timestamp(1), position: None });
    let revoked = (0..2_u32).prop_map(|position| Step::Revoked { position });
    let deactivated = Just(Step::Deactivated { position: 0 });
    let step =
        prop_oneof![6 => begin, 4 => issued, 2 => failed, 2 => ordered, 2 => advised, 1 => revoked, 1 => deactivated];
    let revision = prop_oneof![5 => Just(CURRENT_VERSION), 1 => 1..3_u64];
    let record = (revision, step).prop_map(|(revision, step)| Command::from(Record { revision, step }));
    prop_oneof![8 => record, 2 => Just(Command::from(Renew {})), 1 => Just(Command::from(Revoke {}))].boxed()
}
