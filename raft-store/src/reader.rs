//! Reads concurrent with apply: consistent rows, the applied index, and the committed events.

use std::sync::Arc;
use std::time::{Duration, Instant};

use livedrop_domain::machine::event_log;
use livedrop_domain::storage::changes::Table;
use livedrop_domain::storage::keys::{self, SCAN_PREFIX_BYTES};
use livedrop_domain::storage::view::{Row, ScanOrder};
use livedrop_domain::{Event, FatalError, Timestamp, View};
use tokio::sync::broadcast;

use crate::log::{LogMetrics, LogStore, WriteCounts};
use crate::state::{ApplyMetrics, ApplyTiming, MergedView, SharedState, StateDatabase, read_applied};
use crate::{EventGroup, Payload, StoreError};

/// Reads the state. Clones are cheap and follow installed snapshots.
#[derive(Clone)]
pub struct Reader {
    state: Arc<SharedState>,
    log: LogStore,
}

/// A consistent view of the rows, as of the entry at [`ReadView::index`].
pub struct ReadView<'a> {
    state: &'a StateDatabase,
    rows: MergedView<'a>,
    index: u64,
}

/// The events of one log entry, in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CommittedEvents {
    /// The log index of the entry.
    pub index: u64,
    /// The time at which its commands were proposed.
    pub proposed_at: Timestamp,
    pub events: Vec<Event>,
    /// When this node applied it.
    pub applied_at: Instant,
    /// A snapshot was installed: everything up to `index` may have changed without events.
    pub resync: bool,
}

/// Metrics of the store. Sizes are bytes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StoreMetrics {
    pub log: LogMetrics,
    pub apply: ApplyMetrics,
    /// The last applied log index.
    pub applied_index: u64,
    pub state_bytes: u64,
    /// The log index of the newest snapshot.
    pub snapshot_index: Option<u64>,
    pub snapshot_bytes: u64,
    /// When it was built here or received, since the Unix epoch.
    pub snapshot_taken_at: Option<Duration>,
}

impl Reader {
    pub(crate) fn new(state: Arc<SharedState>, log: LogStore) -> Self {
        Reader { state, log }
    }

    /// Runs `read` on a consistent view. No entry is applied meanwhile, so `read` must be short, and must not use a
    /// reader again.
    pub fn read<T>(&self, read: impl FnOnce(&ReadView<'_>) -> T) -> Result<T, StoreError> {
        let state = self.state.current.get();
        let rows = state.rows_or_fail_stop();
        let index = read_applied(&rows)?.map_or(0, |id| id.index);
        Ok(read(&ReadView { state: &state, rows, index }))
    }

    /// Like [`Reader::read`], for a `read` that can fail.
    pub fn try_read<T>(&self, read: impl FnOnce(&ReadView<'_>) -> Result<T, FatalError>) -> Result<T, StoreError> {
        Ok(self.read(read)??)
    }

    /// The index of the last applied entry.
    pub fn applied_index(&self) -> u64 {
        *self.state.applied.borrow()
    }

    /// Returns when the entry at `index` is applied. There is no timeout.
    pub async fn wait_applied(&self, index: u64) {
        let mut applied = self.state.applied.subscribe();
        applied.wait_for(|applied| *applied >= index).await.expect("the sender lives as long as this reader");
    }

    /// Subscribes to the events of later entries, each sent at once. A slow receiver learns how many messages it
    /// missed. Use an [`EventReceiver`](crate::EventReceiver) where a short delay does not matter.
    pub fn subscribe(&self) -> broadcast::Receiver<Arc<CommittedEvents>> {
        self.state.events.subscribe(None)
    }

    /// Like [`Reader::subscribe`], but only for entries with an event of `group`, each with all of its events, and for
    /// installed snapshots.
    pub fn subscribe_to(&self, group: EventGroup) -> broadcast::Receiver<Arc<CommittedEvents>> {
        self.state.events.subscribe(Some(group))
    }

    /// The events of all entries up to this index were sent. A receiver that is emptied after reading this has missed
    /// none of them, whatever its group.
    pub fn published_index(&self) -> u64 {
        self.state.events.published_index()
    }

    /// Executes the entry that was just proposed, while it is being committed, so that applying it takes less time.
    /// This changes no state, and takes as long as applying the entry would. It only helps if no other entry is being
    /// committed.
    pub fn execute_ahead(&self, payload: Payload) {
        self.state.execute_ahead(payload.0);
    }

    /// The rolling hash of the state as of `index`, while the event log reaches back that far.
    pub fn hash_at(&self, index: u64) -> Result<Option<[u8; 32]>, StoreError> {
        self.try_read(|view| event_log::hash_at(view, index))
    }

    /// Returns when everything that is applied now is durable in the state, so that a restart need not apply it again.
    /// This blocks the thread.
    pub fn flush(&self) -> Result<(), StoreError> {
        self.state.current.flush()
    }

    /// When the entry at `index` was applied here, if it is recent.
    pub fn apply_timing(&self, index: u64) -> Option<ApplyTiming> {
        self.state.metrics.timing_of(index)
    }

    /// Unlike [`Reader::metrics`], this asks no database, so it also returns while the disk hangs.
    pub fn log_writes(&self) -> WriteCounts {
        self.log.writes()
    }

    pub fn metrics(&self) -> StoreMetrics {
        let snapshot = self.state.snapshots.newest();
        StoreMetrics {
            log: self.log.metrics(),
            apply: self.state.metrics.snapshot(),
            applied_index: self.applied_index(),
            state_bytes: self.state.current.get().bytes(),
            snapshot_index: snapshot.as_ref().and_then(|newest| newest.meta.last_log_id).map(|id| id.index),
            snapshot_taken_at: snapshot.as_ref().and_then(|newest| newest.snapshot.taken_at()),
            snapshot_bytes: snapshot.map_or(0, |newest| newest.snapshot.bytes()),
        }
    }
}

impl ReadView<'_> {
    /// The index of the last entry that these rows reflect.
    pub fn index(&self) -> u64 {
        self.index
    }
}

impl View for ReadView<'_> {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, FatalError> {
        self.rows.get(key)
    }

    fn read(&self, key: &[u8], with: &mut dyn FnMut(&[u8])) -> Result<(), FatalError> {
        self.rows.read(key, with)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Row>, FatalError> {
        debug_assert!(!keys::is_within_point_lookups(from, to), "the rows at {from:02x?} must be read by key");
        self.rows.scan(from, to, order, limit)
    }

    fn recent(&self, group: &[u8; SCAN_PREFIX_BYTES], limit: usize) -> Result<Vec<Row>, FatalError> {
        self.rows.recent(group, limit)
    }

    fn changed(&self, table: Table, after: u64, limit: usize) -> Option<Vec<[u8; 16]>> {
        self.state.recent_changes().list(table, after, limit)
    }
}
