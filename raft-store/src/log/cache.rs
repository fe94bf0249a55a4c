//! The log in memory: its ends, and a cache of the newest entries, from which followers and apply are nearly always
//! served.

use std::collections::VecDeque;

use super::database::RecoveredLog;
use crate::types::{Entry, EntryPayload, LogId, Vote};

#[derive(Debug, Default)]
pub(super) struct InMemoryLog {
    pub vote: Option<Vote>,
    pub committed: Option<LogId>,
    pub purged: Option<LogId>,
    /// The index of the oldest entry, if there is one.
    pub first: Option<u64>,
    /// The newest entry, or the last purged one.
    pub last: Option<LogId>,
    pub cache: EntryCache,
}

impl InMemoryLog {
    pub(super) fn new(found: &RecoveredLog) -> Self {
        let RecoveredLog { vote, purged, committed, first, last, .. } = *found;
        InMemoryLog { vote, committed, purged, first, last, cache: EntryCache::default() }
    }

    /// The part of `from..to` that the log contains.
    pub(super) fn clamp(&self, from: u64, to: u64) -> std::ops::Range<u64> {
        match (self.first, self.last) {
            (Some(first), Some(last)) => from.max(first)..to.min(last.index + 1),
            _ => 0..0,
        }
    }

    /// The index of the first cached entry. All entries before it are on the disk.
    pub(super) fn cache_start(&self) -> u64 {
        self.cache.first().unwrap_or_else(|| self.last.map_or(0, |last| last.index + 1))
    }

    /// Removes the entries from `index` on; `last` is the id of the one before.
    pub(super) fn truncate(&mut self, index: u64, last: Option<LogId>) {
        if self.last.is_none_or(|last| last.index < index) {
            return;
        }
        self.cache.truncate(index);
        self.last = last.or(self.purged);
        if self.first.is_some_and(|first| first >= index) {
            self.first = None;
        }
    }

    pub(super) fn purge(&mut self, upto: LogId) {
        self.cache.purge(upto.index);
        self.purged = Some(upto);
        match self.last {
            Some(last) if last.index > upto.index => self.first = self.first.map(|first| first.max(upto.index + 1)),
            _ => {
                self.first = None;
                self.last = Some(upto);
            }
        }
    }
}

/// Consecutive entries up to the end of the log, oldest first.
#[derive(Debug, Default)]
pub(super) struct EntryCache {
    entries: VecDeque<CachedEntry>,
    bytes: usize,
}

#[derive(Debug)]
struct CachedEntry {
    entry: Entry,
    /// The number of the operation that writes it to the disk.
    write: u64,
}

impl EntryCache {
    pub(super) fn push(&mut self, entry: Entry, write: u64) {
        self.bytes += entry_size(&entry);
        self.entries.push_back(CachedEntry { entry, write });
    }

    /// The index of the oldest cached entry.
    pub(super) fn first(&self) -> Option<u64> {
        self.entries.front().map(|slot| slot.entry.log_id.index)
    }

    /// The cached entries with `from <= index < to`, oldest first.
    pub(super) fn range(&self, from: u64, to: u64) -> impl Iterator<Item = &Entry> {
        let first = self.first().unwrap_or(to);
        let place =
            |index: u64| usize::try_from(index.saturating_sub(first)).unwrap_or(usize::MAX).min(self.entries.len());
        let (start, end) = (place(from), place(to));
        self.entries.range(start..end.max(start)).map(|slot| &slot.entry)
    }

    /// Removes the entries from `index` on.
    pub(super) fn truncate(&mut self, index: u64) {
        while self.entries.back().is_some_and(|slot| slot.entry.log_id.index >= index) {
            let slot = self.entries.pop_back().expect("there was one a moment ago");
            self.bytes -= entry_size(&slot.entry);
        }
    }

    /// Removes the entries up to `index`.
    pub(super) fn purge(&mut self, index: u64) {
        while self.first().is_some_and(|first| first <= index) {
            self.pop_front();
        }
    }

    /// Evicts the oldest entries beyond `bytes_max`, but none that are not on the disk yet (written by an operation
    /// after `written`).
    pub(super) fn shrink(&mut self, bytes_max: usize, written: u64) {
        while self.bytes > bytes_max && self.entries.front().is_some_and(|slot| slot.write <= written) {
            self.pop_front();
        }
    }

    fn pop_front(&mut self) {
        if let Some(slot) = self.entries.pop_front() {
            self.bytes -= entry_size(&slot.entry);
        }
    }
}

/// The approximate memory size of an entry.
pub(super) fn entry_size(entry: &Entry) -> usize {
    let payload = match &entry.payload {
        EntryPayload::Blank => 0,
        EntryPayload::Normal(payload) => payload.0.len(),
        EntryPayload::Membership(membership) => 256 * membership.nodes().count(),
    };
    size_of::<CachedEntry>() + payload
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;

    use super::*;
    use crate::types::{LeaderId, Payload};

    fn entry(index: u64) -> Entry {
        let payload = EntryPayload::Normal(Payload(Bytes::from(vec![0; 1000])));
        Entry { log_id: LogId { leader_id: LeaderId { term: 1, node_id: 1 }, index }, payload }
    }

    fn cache(indices: std::ops::Range<u64>) -> EntryCache {
        let mut tail = EntryCache::default();
        indices.for_each(|index| tail.push(entry(index), index));
        tail
    }

    fn indices(tail: &EntryCache, from: u64, to: u64) -> Vec<u64> {
        tail.range(from, to).map(|entry| entry.log_id.index).collect()
    }

    #[test]
    fn a_range_is_clamped_to_the_cached_entries() {
        let tail = cache(5..10);
        assert_eq!(indices(&tail, 0, 7), [5, 6]);
        assert_eq!(indices(&tail, 6, 8), [6, 7]);
        assert_eq!(indices(&tail, 8, 99), [8, 9]);
        assert_eq!(indices(&tail, 10, 99), []);
        assert_eq!(indices(&EntryCache::default(), 0, 99), []);
    }

    #[test]
    fn unwritten_entries_are_never_evicted() {
        let mut tail = cache(0..10);
        tail.shrink(0, 6);
        assert_eq!(indices(&tail, 0, 10), [7, 8, 9]);
        tail.shrink(0, 9);
        assert_eq!((indices(&tail, 0, 10), tail.bytes), (vec![], 0));
    }

    #[test]
    fn entries_can_be_removed_at_both_ends() {
        let mut tail = cache(0..10);
        tail.truncate(8);
        tail.purge(2);
        assert_eq!(indices(&tail, 0, 10), [3, 4, 5, 6, 7]);
        assert_eq!(tail.bytes, 5 * entry_size(&entry(0)));
    }
}
