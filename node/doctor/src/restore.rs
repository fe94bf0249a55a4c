//! Names the last restore or recovery, and warns of what it may have lost until an operator dismisses that.

use livedrop_consensus::backend::read_state;
use livedrop_domain::operating::members::{self, RestoreSource};
use livedrop_proto::rest::doctor::Finding;
use livedrop_serializers::format;

use super::Doctor;
use super::finding::Check;

pub(super) fn check(doctor: &Doctor) -> Option<Finding> {
    let restore = read_state(&*doctor.parts.backend, members::last_restore).ok()?.value?;
    let what = match restore.source {
        RestoreSource::Backup => "restored from a backup",
        RestoreSource::Survivor => "recovered from one node",
    };
    let named = format!("The shop was {what} at {} (id {}).", format::time(restore.at), restore.id);
    if restore.is_dismissed {
        return Some(Check::Restore.ok(named));
    }

    let audit_since = format::time(restore.audit_since());
    Some(Check::Restore.warning(
        format!("{named} Any changes between {} and then are lost.", format::time(restore.kept_until)),
        format!(
            "Settle what `livedropctl payments audit --since {audit_since}` lists, repeat your own changes, and have \
             creators resume their drops and discount codes. Then run `livedropctl doctor --dismiss-restore`."
        ),
    ))
}
