//! Random changes of handles, among more names than a creator may have.

use livedrop_domain::Command;
use livedrop_domain::people::handles::Set;
use proptest::prelude::*;

use super::creator;

pub fn handle_commands() -> BoxedStrategy<Command> {
    let handle = prop_oneof![8 => "n[o0]-?[a-h]", 1 => Just("admin".to_owned()), 1 => Just("No".to_owned())];
    (creator(), handle).prop_map(|(creator_id, handle)| Set { creator_id, handle, name_keys: None }.into()).boxed()
}
