//! Ring buffer of the newest log entries, bounded in bytes. Streams that resume soon read from it.

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::Position;
use super::entry::Entry;

pub struct Ring {
    entries: VecDeque<Arc<Entry>>,
    /// All entries with events after this log index are in the buffer.
    evicted_through: u64,
    bytes_max: usize,
    held_bytes: Arc<AtomicUsize>,
}

impl Ring {
    /// Holds the events after log index `reaches`.
    pub fn new(reaches: u64, bytes_max: usize) -> Self {
        Ring { entries: VecDeque::new(), evicted_through: reaches, bytes_max, held_bytes: Arc::default() }
    }

    /// Clears the buffer; it then holds the events after log index `reaches`. Old entries that readers still hold stay
    /// counted.
    pub fn reset(&mut self, reaches: u64) {
        (self.entries, self.evicted_through) = (VecDeque::new(), reaches);
    }

    /// The counter of the memory held by entries.
    pub fn held_bytes(&self) -> Arc<AtomicUsize> {
        self.held_bytes.clone()
    }

    /// Adds the next entry and evicts the oldest ones beyond the byte limit. The newest entry always stays.
    pub fn push(&mut self, entry: Arc<Entry>) {
        self.entries.push_back(entry);
        while self.held_bytes.load(Ordering::Relaxed) > self.bytes_max && self.entries.len() > 1 {
            if let Some(oldest) = self.entries.pop_front() {
                self.evicted_through = oldest.index();
            }
        }
    }

    /// At most `limit` entries, starting with the entry of `after`, of which a part may follow `after`. `None` if that
    /// entry was evicted.
    pub fn entries_from(&self, after: Position, limit: usize) -> Option<Vec<Arc<Entry>>> {
        if after.0 <= self.evicted_through {
            return None;
        }
        let first = self.entries.partition_point(|entry| entry.index() < after.0);
        Some(self.entries.iter().skip(first).take(limit).cloned().collect())
    }
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use livedrop_domain::selling::drops;
    use livedrop_domain::{AccountId, DropId, Timestamp};
    use livedrop_store::CommittedEvents;

    use super::*;

    fn entry(ring: &Ring, index: u64) -> Arc<Entry> {
        let live = drops::Event::Live { drop_id: DropId::from_u128(1), creator_id: AccountId::from_u128(2) };
        let committed = CommittedEvents {
            index,
            proposed_at: Timestamp(0),
            events: vec![live.into()],
            applied_at: Instant::now(),
            resync: false,
        };
        Arc::new(Entry::new(Arc::new(committed), ring.held_bytes()))
    }

    fn indices(ring: &Ring, after: Position) -> Option<Vec<u64>> {
        Some(ring.entries_from(after, 10)?.iter().map(|entry| entry.index()).collect())
    }

    #[test]
    fn positions_before_the_oldest_entry_are_not_served() {
        let mut ring = Ring::new(4, usize::MAX);
        for index in [5, 7, 8] {
            ring.push(entry(&ring, index));
        }
        assert_eq!(indices(&ring, (4, 0)), None, "entry 4 was never complete here");
        assert_eq!(indices(&ring, (5, 0)), Some(vec![5, 7, 8]));
        assert_eq!(indices(&ring, (6, 0)), Some(vec![7, 8]));
        assert_eq!(indices(&ring, (9, 0)), Some(vec![]));
    }

    #[test]
    fn after_a_reset_entries_held_by_readers_still_count() {
        let mut ring = Ring::new(0, usize::MAX);
        let held = ring.held_bytes();
        ring.push(entry(&ring, 1));
        let read = ring.entries_from((1, 0), 10).expect("it is there");
        ring.reset(5);
        assert_eq!((indices(&ring, (5, 0)), indices(&ring, (6, 0))), (None, Some(vec![])));
        assert!(held.load(Ordering::Relaxed) > 0, "a reader still holds it");
        drop(read);
        ring.push(entry(&ring, 6));
        assert!(held.load(Ordering::Relaxed) > 0, "new entries use the same counter");
    }

    #[test]
    fn the_oldest_entries_are_evicted_and_all_bytes_released() {
        let mut ring = Ring::new(0, 1_000);
        for index in 1..=100 {
            let entry = entry(&ring, index);
            entry.frame((index, 0));
            ring.push(entry);
            assert!(ring.held_bytes.load(Ordering::Relaxed) <= 2_000);
        }
        assert_eq!(indices(&ring, (50, 0)), None);
        assert_eq!(indices(&ring, (100, 0)), Some(vec![100]));
        let held = ring.held_bytes();
        drop(ring);
        assert_eq!(held.load(Ordering::Relaxed), 0);
    }
}
