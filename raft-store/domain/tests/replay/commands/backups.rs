//! Random results of backups.

use livedrop_domain::operating::backups::Record;
use livedrop_domain::{Command, Timestamp};
use proptest::prelude::*;

pub fn backup_commands() -> BoxedStrategy<Command> {
    let succeeded = (0..1_000_u64).prop_map(|ms| Record::Succeeded { taken_at: Timestamp(ms) });
    let failed = prop_oneof![Just(""), Just("disk full")].prop_map(|text| Record::Failed { reason: text.to_owned() });
    prop_oneof![succeeded, failed].prop_map(Command::from).boxed()
}
