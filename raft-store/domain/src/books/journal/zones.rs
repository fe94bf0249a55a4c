//! The offsets of time zones. Nodes may have different time zone databases, so the offsets come through the log.

use minicbor::{Decode, Encode};

use crate::foundation::transaction::Tx;
use crate::foundation::typed::replies;
use crate::storage::{keys, rows};
use crate::{FatalError, Feature, Timestamp, View};

/// The most offsets of one zone. Summer time takes two in a year.
pub const OFFSETS_MAX: usize = 500;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    SetZone(#[n(0)] SetZone),
}

/// Stores the offsets of a zone for all sellers. Existing rows keep their dates.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SetZone {
    /// The name as drops have it.
    #[n(0)]
    pub name: String,
    /// Oldest first.
    #[n(1)]
    pub offsets: Vec<Offset>,
}

/// How far a zone is ahead of UTC, until its next offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Offset {
    #[n(0)]
    pub since: Timestamp,
    #[n(1)]
    pub seconds: i32,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    /// Whether the offsets were stored.
    #[n(0)]
    ZoneSet(#[n(0)] bool),
}

replies! {
    Journal:
    SetZone(SetZone) -> bool { Reply::ZoneSet(is_stored) => is_stored }
}

fn zone_key(name: &str) -> Vec<u8> {
    [&keys::JOURNAL_ZONE[..], name.as_bytes()].concat()
}

pub(crate) fn apply(tx: &mut Tx, command: Command) -> Reply {
    let Command::SetZone(SetZone { name, offsets }) = command;
    if !tx.has(Feature::Journal) || offsets.len() > OFFSETS_MAX {
        return Reply::ZoneSet(false);
    }

    tx.put(zone_key(&name), &offsets);
    Reply::ZoneSet(true)
}

/// The stored offsets of a zone. An unknown zone has none.
pub fn offsets(view: &dyn View, name: &str) -> Result<Vec<Offset>, FatalError> {
    Ok(rows::read_row(view, &zone_key(name), "a time zone")?.unwrap_or_default())
}

/// The date in a zone, or in UTC without a known one.
pub(super) fn local_day(view: &dyn View, zone: Option<&str>, at: Timestamp) -> Result<u32, FatalError> {
    let Some(name) = zone else { return Ok(at.day()) };
    let offset = offsets(view, name)?.into_iter().rfind(|offset| offset.since <= at);
    let ahead_ms = offset.map_or(0, |offset| i64::from(offset.seconds) * 1_000);
    Ok(Timestamp(at.0.saturating_add_signed(ahead_ms)).day())
}
