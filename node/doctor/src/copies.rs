//! Names the pictures and address keys that this node needs and gets from no other.

use livedrop_consensus::copies::{MISSING_ALARM, RESTORE_ADVICE};
use livedrop_proto::rest::doctor::Finding;

use super::Doctor;
use super::finding::Check;

pub(super) fn check(doctor: &Doctor) -> Finding {
    let alarms = doctor.parts.backend.status().alarms;
    let alarm = alarms.iter().find_map(|alarm| alarm.strip_prefix(MISSING_ALARM)?.strip_prefix(": "));
    // The alarm ends by referring to this check.
    match alarm.and_then(|alarm| alarm.split(';').next()) {
        Some(missing) => Check::Copies.error(format!("Data is missing: {missing}."), RESTORE_ADVICE),
        None => Check::Copies.ok("This node has found no picture or address key missing."),
    }
}
