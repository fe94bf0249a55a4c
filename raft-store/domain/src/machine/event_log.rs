//! The event log: per log entry its time, the state hash after it, and its events in order, in one row.

use std::ops::Range;

use minicbor::{Decode, Encoder};

use crate::foundation::commands::Event;
use crate::foundation::entry::meta_key;
pub use crate::foundation::entry::{Meta, meta};
pub use crate::foundation::tick::Retention;
use crate::foundation::transaction;
use crate::machine::scheduler;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::write_buffer::{RowKey, WriteBuffer};
use crate::storage::{codec, rows};
use crate::{Entry, FatalError, Timestamp, View};

/// The minimum number of retained log indices: nodes compare their state hashes with them.
const MIN_ENTRIES: u64 = 1_000;
/// Rows beyond the maximum count are trimmed in steps of this size, to avoid a tick for every entry.
const TRIM_STEP: u64 = 1_000;
/// Rows beyond the maximum age are trimmed when the oldest exceeds it by this fraction, for the same reason.
const AGE_TRIM_FRACTION: u64 = 64;

impl Retention {
    /// The end of the rows beyond the maximum count once the entry at `index` is applied.
    fn count_cutoff(&self, index: u64) -> u64 {
        index.saturating_sub(self.entries.max(MIN_ENTRIES)) / TRIM_STEP * TRIM_STEP
    }
}

/// Expired rows.
pub(crate) struct ExpiredRows {
    /// In ascending order.
    pub indices: Vec<u64>,
    /// The lowest index of a row after they are deleted.
    pub floor: u64,
}

/// The part of a row that has its age.
#[derive(Decode)]
struct RowTimestamp {
    #[n(0)]
    at: Timestamp,
}

/// What one log entry did.
#[derive(Debug, Clone, PartialEq, Eq, Decode)]
pub struct EntryRecord {
    /// The time that its commands saw.
    #[n(0)]
    pub at: Timestamp,
    /// The rolling state hash after it.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub hash: [u8; 32],
    /// The index of an event is the ordinal in its id.
    #[n(2)]
    pub events: Vec<Event>,
}

fn record_key(index: u64) -> Vec<u8> {
    key(keys::EVENT_LOG, &[&index.to_be_bytes()])
}

/// Like [`meta`], after the last entry of an apply batch.
pub(crate) fn pending_meta(writes: &WriteBuffer) -> Result<Option<Meta>, FatalError> {
    let row = writes.get(&RowKey::new(&meta_key())).flatten();
    row.map(|bytes| codec::decode(bytes, "the global values")).transpose()
}

/// Writes the row of an entry and the global values. The events are in the arena already, because they are hashed.
pub(crate) fn write_record(writes: &mut WriteBuffer, meta: Meta, events: Range<usize>) {
    let mut row = Vec::with_capacity(48 + events.len());
    Encoder::new(&mut row)
        .array(3)
        .and_then(|e| e.u64(meta.clock.0))
        .and_then(|e| e.bytes(&meta.hash))
        .expect("encoding into memory cannot fail");
    row.extend_from_slice(writes.arena_slice(events));
    writes.put(RowKey::new(&record_key(meta.index)), row);
    writes.put(RowKey::new(&meta_key()), codec::encode(&meta));
}

/// The record of the entry with this log index; entries without commands have none.
pub fn get(view: &dyn View, index: u64) -> Result<Option<EntryRecord>, FatalError> {
    rows::read_row(view, &record_key(index), "an event log row")
}

/// The state hash as of `index`: that of the last entry with commands up to there. `None` if it was trimmed.
pub fn hash_at(view: &dyn View, index: u64) -> Result<Option<[u8; 32]>, FatalError> {
    let rows = view.scan(&[keys::EVENT_LOG], &record_key(index.saturating_add(1)), ScanOrder::Backward, 1)?;
    match rows.first() {
        Some((_, bytes)) => Ok(Some(codec::decode::<EntryRecord>(bytes, "an event log row")?.hash)),
        None => Ok(None),
    }
}

/// At most `limit` encoded records of entries after `index`, oldest first, with their log indices. [`decode`] them
/// where no snapshot of the state is held.
pub fn list_encoded_after(view: &dyn View, index: u64, limit: usize) -> Result<Vec<(u64, Vec<u8>)>, FatalError> {
    let rows = view.scan(&record_key(index.saturating_add(1)), &[keys::EVENT_LOG + 1], ScanOrder::Forward, limit)?;
    rows.into_iter().map(|(row, bytes)| Ok((index_of(&row)?, bytes))).collect()
}

/// Decodes a record of [`list_encoded_after`].
pub fn decode(stored: &[u8]) -> Result<EntryRecord, FatalError> {
    codec::decode(stored, "an event log row")
}

/// The lowest index that was not trimmed: every entry with commands from there on has its record.
pub fn floor(view: &dyn View) -> Result<u64, FatalError> {
    scheduler::event_log_floor(view)
}

/// Whether enough rows from `floor` on have expired by `now` to justify a tick.
pub(crate) fn needs_trim(
    view: &dyn View,
    floor: u64,
    now: Timestamp,
    retention: Retention,
) -> Result<bool, FatalError> {
    let index = meta(view)?.index;
    if floor < retention.count_cutoff(index) {
        return Ok(true);
    }
    let lenient = Retention { ms: retention.ms.saturating_add(retention.ms / AGE_TRIM_FRACTION), ..retention };
    Ok(!expired_rows(view, floor, &Entry { index, now }, lenient, 1)?.indices.is_empty())
}

/// At most `limit` of the oldest expired rows from `floor` on, as of this entry.
pub(crate) fn expired_rows(
    view: &dyn View,
    floor: u64,
    entry: &Entry,
    retention: Retention,
    limit: usize,
) -> Result<ExpiredRows, FatalError> {
    let by_count = retention.count_cutoff(entry.index);
    let end = entry.index.saturating_sub(MIN_ENTRIES);
    let mut expired = ExpiredRows { indices: Vec::new(), floor: floor.max(by_count) };
    if floor >= end {
        return Ok(ExpiredRows { floor, ..expired });
    }
    let rows = view.scan(&record_key(floor), &record_key(end), ScanOrder::Forward, limit)?;
    let limit_reached = rows.len() == limit;
    for (row, bytes) in &rows {
        let index = index_of(row)?;
        let is_expired = || {
            Ok(codec::decode::<RowTimestamp>(bytes, "an event log row")?.at.0.saturating_add(retention.ms)
                <= entry.now.0)
        };
        if index >= by_count && !is_expired()? {
            return Ok(expired);
        }
        expired.indices.push(index);
        expired.floor = expired.floor.max(index + 1);
    }
    if limit_reached {
        // There may be more: the next tick continues after the last of these.
        expired.floor = expired.indices.last().map_or(floor, |last| last + 1);
    }
    Ok(expired)
}

pub(crate) fn delete(tx: &mut transaction::Tx, index: u64) {
    tx.delete(record_key(index));
}

fn index_of(row: &[u8]) -> Result<u64, FatalError> {
    keys::u64_at(row, 1).ok_or_else(|| FatalError::new("reading the event log", "a key without a log index"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::scheduler::event_log_needs_trim;
    use crate::machine::state_machine::testing::Machine;

    #[test]
    fn entry_without_commands_has_the_hash_of_the_last_one_with_commands() {
        let mut machine = Machine::with_drop(5);
        let (index, before) = (machine.index, meta(&machine.view).expect("in-memory reads do not fail"));
        machine.index += 10;
        machine.place(1, 1, 1).expect("there are five");
        let hash = |index| hash_at(&machine.view, index).expect("in-memory reads do not fail");
        assert_eq!((hash(0), hash(index)), (None, Some(before.hash)));
        assert_eq!((hash(index + 10), before.index), (Some(before.hash), index));
        assert_eq!(hash(index + 11), Some(meta(&machine.view).expect("in-memory reads do not fail").hash));
        assert_ne!(hash(index + 11), hash(index));
    }

    #[test]
    fn rows_beyond_the_maximum_count_are_trimmed_a_thousand_at_a_time() {
        let retention = Retention { entries: 5_000, ms: u64::MAX };
        for (index, end) in [(4_000, 0), (5_999, 0), (6_000, 1_000), (8_500, 3_000)] {
            assert_eq!(retention.count_cutoff(index), end, "{index}");
        }
        assert_eq!(Retention { entries: 1, ms: 0 }.count_cutoff(5_000), 4_000, "a minimum is always kept");
    }

    #[test]
    fn trimmed_rows_are_not_scanned_again() {
        let mut machine = Machine::with_drop(5);
        let first = machine.index;
        machine.index = 10_000;
        machine.now.0 += 1;
        machine.tick();
        let retention = Retention { entries: 5_000, ms: u64::MAX };
        let entry = Entry { index: machine.index, now: machine.now };
        let expired = expired_rows(&machine.view, 0, &entry, retention, 100).expect("in-memory reads do not fail");
        assert_eq!((expired.indices, expired.floor), ((1..=first).collect(), 5_000));
        let one = expired_rows(&machine.view, 0, &entry, Retention { ms: 0, entries: u64::MAX }, 1)
            .expect("in-memory reads do not fail");
        assert_eq!((one.indices, one.floor), (vec![1], 2), "the next scan starts after it");
        assert_eq!(event_log_needs_trim(&machine.view, machine.now, retention).ok(), Some(true));
        machine.tick_keeping(100, retention);
        assert_eq!(event_log_needs_trim(&machine.view, machine.now, retention).ok(), Some(false));
        assert_eq!(floor(&machine.view).ok(), Some(5_000));
    }
}
