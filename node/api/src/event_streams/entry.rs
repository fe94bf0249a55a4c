//! The events of one log entry. Each is rendered once, on first use.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Instant;

use bytes::Bytes;
use livedrop_domain::Event;
use livedrop_domain::machine::event_log::EntryRecord;
use livedrop_store::CommittedEvents;

use super::{Position, frame};

/// The events of a log entry and their rendered frames.
pub struct Entry {
    committed: Arc<CommittedEvents>,
    frames: Box<[OnceLock<Bytes>]>,
    /// Shared counter of the memory held by all entries, including this one.
    held_bytes: Arc<AtomicUsize>,
}

impl Entry {
    /// `held_bytes` is the shared counter of the memory held by entries.
    pub fn new(committed: Arc<CommittedEvents>, held_bytes: Arc<AtomicUsize>) -> Self {
        let frames = committed.events.iter().map(|_| OnceLock::new()).collect();
        let entry = Entry { committed, frames, held_bytes };
        entry.held_bytes.fetch_add(entry.base_bytes(), Ordering::Relaxed);
        entry
    }

    pub fn index(&self) -> u64 {
        self.committed.index
    }

    pub fn applied_at(&self) -> Instant {
        self.committed.applied_at
    }

    /// The position of the last event. An entry without events counts as if it had one.
    pub fn last_position(&self) -> Position {
        self.position(self.committed.events.len().saturating_sub(1))
    }

    /// The events with their positions.
    pub fn events(&self) -> impl Iterator<Item = (Position, &Event)> {
        let events = self.committed.events.iter().enumerate();
        events.map(|(ordinal, event)| (self.position(ordinal), event))
    }

    fn position(&self, ordinal: usize) -> Position {
        (self.index(), u32::try_from(ordinal).unwrap_or(u32::MAX))
    }

    /// The rendered frame of an event of this entry.
    pub fn frame(&self, (_, ordinal): Position) -> Bytes {
        let ordinal = ordinal as usize;
        let rendered = self.frames[ordinal].get_or_init(|| {
            let event = &self.committed.events[ordinal];
            let frame = frame::event(self.position(ordinal), self.committed.proposed_at, event);
            self.held_bytes.fetch_add(frame.len(), Ordering::Relaxed);
            frame
        });
        rendered.clone()
    }

    /// The memory that the entry holds before any of its frames is rendered.
    fn base_bytes(&self) -> usize {
        let bytes_per_event = size_of::<Event>() + size_of::<OnceLock<Bytes>>();
        size_of::<Entry>() + self.committed.events.len() * bytes_per_event
    }
}

/// Rebuilds the committed events of an entry from its record in the event log.
pub fn committed_events_from(index: u64, record: EntryRecord) -> CommittedEvents {
    let EntryRecord { at, events, .. } = record;
    CommittedEvents { index, proposed_at: at, events, applied_at: Instant::now(), resync: false }
}

impl Drop for Entry {
    fn drop(&mut self) {
        let rendered: usize = self.frames.iter().filter_map(OnceLock::get).map(Bytes::len).sum();
        self.held_bytes.fetch_sub(self.base_bytes() + rendered, Ordering::Relaxed);
    }
}
