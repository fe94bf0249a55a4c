//! The row of the last restore, and a replaced secret.

use livedrop_domain::notifying::messaging::{Keys, ReplaceSecret};
use livedrop_domain::operating::members::{self, LastRestore, RestoreSource};
use livedrop_domain::{Command, Reply, Timestamp};

use super::file::check;

pub fn commands() -> Vec<Command> {
    vec![members::DismissRestore {}.into(), ReplaceSecret { secret: [0x88; 32] }.into()]
}

pub fn replies() -> Vec<Reply> {
    vec![members::Reply::RestoreDismissed.into()]
}

#[test]
fn the_last_restore_keeps_its_bytes() {
    let restore = LastRestore {
        id: 3_000_000_000_000,
        source: RestoreSource::Backup,
        at: Timestamp(9_000),
        kept_term: 2,
        kept_index: 70,
        kept_until: Timestamp(5_000),
        is_dismissed: false,
    };
    let recovery = LastRestore { source: RestoreSource::Survivor, is_dismissed: true, ..restore };
    check("last-restore.txt", vec![("restore", restore), ("recovery", recovery)]);
}

#[test]
fn a_replaced_secret_keeps_its_bytes() {
    let keys = Keys { replacement: Some([0x88; 32]), ..super::messaging::keys() };
    check("replaced-secret.txt", vec![("keys", keys)]);
}
