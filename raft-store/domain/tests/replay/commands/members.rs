//! Random commands of members: founding, invited, promoted, removed and evicted ones.

use livedrop_domain::operating::members::{
    Command, ConfirmTime, DismissRestore, EvictMembers, Invite, Promote, Register, Remove, SECRET_BYTES,
};
use livedrop_domain::{Command as AnyCommand, Timestamp};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

pub fn member_commands() -> BoxedStrategy<AnyCommand> {
    prop_oneof![
        5 => register(),
        3 => invite(),
        1 => (1..8_u64).prop_map(|node_id| Command::Promote(Promote { node_id })),
        1 => (1..8_u64).prop_map(|node_id| Command::Remove(Remove { node_id })),
        1 => vec(1..8_u64, 0..3)
            .prop_map(|node_ids| Command::EvictMembers(EvictMembers { node_ids, last_kept_index: None })),
        1 => (0..1_000_u64).prop_map(|ms| Command::ConfirmTime(ConfirmTime { now: Timestamp(ms) })),
        1 => Just(Command::DismissRestore(DismissRestore {})),
    ]
    .prop_map(AnyCommand::from)
    .boxed()
}

fn register() -> impl Strategy<Value = Command> {
    (1..8_u64, 0..2_u8, option::weighted(0.8, 0..2_u8)).prop_map(|(node_id, byte, secret)| {
        let secret = secret.map(|byte| vec![byte; SECRET_BYTES]);
        Command::Register(Register { node_id, incarnation: [byte; 16], secret })
    })
}

fn invite() -> impl Strategy<Value = Command> {
    (0..2_u8, 0..4_u64, option::of(1..8_u64), any::<bool>()).prop_map(|(byte, at_least, node_id, to_vote)| {
        let secret_hash = blake3::hash(&[byte; SECRET_BYTES]).into();
        let (peer, http) = ("10.0.0.4:9090".to_owned(), "http://10.0.0.4:8080".to_owned());
        Command::Invite(Invite { secret_hash, ttl_ms: 10_000, min_node_id: at_least, node_id, peer, http, to_vote })
    })
}
