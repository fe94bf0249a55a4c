//! Random purge reports. The new cursor is relative to the current one.

use livedrop_domain::Command as AnyCommand;
use livedrop_domain::notifying::cdn::{AdvanceCursor, Command};
use proptest::prelude::*;

use super::CURRENT_VERSION;

pub fn cdn_commands() -> BoxedStrategy<AnyCommand> {
    let from = prop_oneof![6 => Just(CURRENT_VERSION), 1 => 1..9_u64];
    (from, 0..4_u64).prop_map(|(from, through)| Command::AdvanceCursor(AdvanceCursor { from, through }).into()).boxed()
}
