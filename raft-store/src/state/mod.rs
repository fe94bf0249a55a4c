//! The state machine's storage: the state as of the last applied entry.
//!
//! ```text
//!  consensus ── committed entries ──► apply: commands on a write buffer ──► rows and applied log id, atomically ──► responses
//!                                                                          │    └──► events, applied index
//!                                                           memtable ◄─────┘ ──(flush)──► the database
//! ```
//!
//! In this file, entries pass through `apply`, `apply_batch` and `publish`. Startup and snapshots come last.

mod database;
mod executor;
mod flush;
mod hash_index;
mod install;
mod key_filter;
mod memtable;
mod merged_view;
mod metrics;
mod row_cache;
mod snapshot_rows;

use std::hash::BuildHasher;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Instant;

use bytes::Bytes;
use foldhash::fast::RandomState;
use futures_util::{Stream, TryStreamExt};
use livedrop_domain::machine::state_machine;
use livedrop_domain::{Applied, WriteBuffer};
use openraft::OptionalSend;
use openraft::storage::{ApplyResponder, EntryResponder, RaftSnapshotBuilder, RaftStateMachine};
use tokio::sync::watch;

pub(crate) use self::database::{
    CurrentState, StateChanges, StateDatabase, StateMetadata, create, read_applied, read_metadata,
};
use self::executor::Executor;
pub(crate) use self::merged_view::MergedView;
use self::metrics::ApplyMetricsRecorder;
pub use self::metrics::{ApplyMetrics, ApplyTiming};
use crate::blocking::run_blocking_in_place;
use crate::directory::DataDirectory;
use crate::event_group::EventChannels;
use crate::fail_stop::{FailPoint, FailStop};
use crate::reader::CommittedEvents;
use crate::snapshot::{SnapshotHandle, Snapshots};
use crate::types::{
    Entry, EntryPayload, LogId, Member, Response, Snapshot, SnapshotMeta, StoredMembership, TypeConfig,
};
use crate::{Options, StoreError, run_blocking};

/// Entries and payload bytes after which a backlog is written: some hundred purchases, or a few milliseconds on an idle
/// machine. A batch must be short on a busy one too. It holds the rows for reading, so once a flush waits to write, every
/// request waits behind it until the batch ends.
const BATCH_ENTRIES: usize = 64;
const BATCH_BYTES: usize = 32 * 1024;

/// The state machine for openraft. There is one; everybody else uses [`crate::Reader`].
pub struct StateMachine {
    shared: Arc<SharedState>,
    applied: Option<LogId>,
    membership: StoredMembership,
}

/// What the state machine shares with readers and the snapshot builder.
pub(crate) struct SharedState {
    pub current: Arc<CurrentState>,
    executor: Mutex<Executor>,
    pub snapshots: Snapshots,
    /// The index of the last applied entry.
    pub applied: watch::Sender<u64>,
    pub events: EventChannels,
    pub metrics: ApplyMetricsRecorder,
    pub stop: FailStop,
    options: Options,
    directory: Arc<DataDirectory>,
}

impl RaftStateMachine<TypeConfig> for StateMachine {
    type SnapshotData = SnapshotHandle;
    type SnapshotBuilder = SnapshotBuilder;

    async fn apply<Strm>(&mut self, mut entries: Strm) -> Result<(), io::Error>
    where
        Strm: Stream<Item = Result<EntryResponder<TypeConfig>, io::Error>> + Unpin + OptionalSend,
    {
        let mut batch = Vec::with_capacity(entries.size_hint().0.min(BATCH_ENTRIES));
        let mut bytes = 0;
        while let Some((entry, responder)) = entries.try_next().await? {
            bytes += payload_bytes(&entry);
            batch.push((entry, responder));
            if batch.len() >= BATCH_ENTRIES || bytes >= BATCH_BYTES {
                let result = self.apply_batch(&mut batch);
                self.or_fail_stop("applying entries", result)?;
                bytes = 0;
                // Yielding lets a node that is catching up still answer heartbeats.
                tokio::task::yield_now().await;
            }
        }

        let result = self.apply_batch(&mut batch);
        self.or_fail_stop("applying entries", result)
    }

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        Ok((self.applied, self.membership.clone()))
    }

    async fn try_create_snapshot_builder(&mut self, _force: bool) -> Option<SnapshotBuilder> {
        Some(SnapshotBuilder { shared: self.shared.clone() })
    }

    async fn get_snapshot_builder(&mut self) -> SnapshotBuilder {
        SnapshotBuilder { shared: self.shared.clone() }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, snapshot: SnapshotHandle) -> Result<(), io::Error> {
        let result = self.install(meta, snapshot).await;
        self.or_fail_stop("installing a snapshot", result)
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        Ok(self.shared.snapshots.newest())
    }
}

fn payload_bytes(entry: &Entry) -> usize {
    match &entry.payload {
        EntryPayload::Normal(payload) => payload.0.len(),
        EntryPayload::Blank | EntryPayload::Membership(_) => 0,
    }
}

/// What a batch of entries has produced, apart from its changes of rows.
struct ExecutedBatch {
    responses: Vec<(ApplyResponder<TypeConfig>, Response)>,
    events: Vec<CommittedEvents>,
    commands: usize,
    /// The last membership in the batch, if it has one.
    membership: Option<StoredMembership>,
}

/// Executes the entries in order, and leaves `batch` empty and their changes in the executor. The rows are locked for
/// reading until this returns.
fn execute_batch(
    executor: &mut Executor,
    state: &StateDatabase,
    batch: &mut Vec<EntryResponder<TypeConfig>>,
    started: Instant,
) -> Result<ExecutedBatch, StoreError> {
    let mut executed_ahead = executor.begin(batch);
    let mut executed =
        ExecutedBatch { responses: Vec::with_capacity(batch.len()), events: Vec::new(), commands: 0, membership: None };

    let (view, writes) = executor.open(state.rows_or_fail_stop(), started);
    for (entry, responder) in batch.drain(..) {
        let response = match entry.payload {
            EntryPayload::Blank => Response::default(),
            EntryPayload::Membership(changed) => {
                executed.membership = Some(StoredMembership::new(Some(entry.log_id), changed));
                Response::default()
            }
            EntryPayload::Normal(payload) => {
                let Applied { index, at, outcomes, events, .. } = match executed_ahead.take() {
                    Some(applied) => applied,
                    None => state_machine::apply(&view, writes, entry.log_id.index, &payload.0)?,
                };
                executed.commands += outcomes.len();
                if !events.is_empty() {
                    let events = CommittedEvents { index, proposed_at: at, events, applied_at: started, resync: false };
                    executed.events.push(events);
                }
                Response(outcomes)
            }
        };

        if let Some(responder) = responder {
            executed.responses.push((responder, response));
        }
    }
    Ok(executed)
}

impl StateMachine {
    /// Applies the entries atomically and in order, and leaves `batch` empty.
    fn apply_batch(&mut self, batch: &mut Vec<EntryResponder<TypeConfig>>) -> Result<(), StoreError> {
        let Some((last, _)) = batch.last() else { return Ok(()) };
        let last = last.log_id;
        let started = Instant::now();
        self.shared.stop.check()?;
        self.check_contiguous(batch)?;

        let state = self.shared.current.get();
        let mut executor = self.shared.executor();
        let ExecutedBatch { responses, events, commands, membership } =
            execute_batch(&mut executor, &state, batch, started)?;
        executor.finish(last.index);

        self.fail_point(FailPoint::StateWrite)?;
        state.write(StateChanges { writes: &executor.writes, applied: &last, membership: membership.as_ref() })?;
        drop(executor);
        self.fail_point(FailPoint::StateWritten)?;

        self.applied = Some(last);
        if let Some(membership) = membership {
            self.membership = membership;
        }

        self.shared.metrics.record_timing(last.index, started);
        for (responder, response) in responses {
            responder.send(response);
        }
        self.publish(last, events);
        self.shared.metrics.record_batch(commands, started.elapsed());
        Ok(())
    }

    /// Lets tests inject a failure at this step of a write.
    fn fail_point(&self, step: FailPoint) -> Result<(), StoreError> {
        self.shared.stop.fail_point(step).map_err(StoreError::file("writing", self.shared.directory.path()))
    }

    /// A skipped or repeated entry would make this state diverge from the cluster's.
    fn check_contiguous(&self, batch: &[EntryResponder<TypeConfig>]) -> Result<(), StoreError> {
        let mut previous = self.applied.map(|id| id.index);
        for (entry, _) in batch {
            let index = entry.log_id.index;
            if let Some(previous) = previous {
                let goes_back = index <= previous;
                let leaves_gap = index > previous + 1 && !self.shared.stop.allows_gaps();
                if goes_back || leaves_gap {
                    let why = format!("entry {index} comes after entry {previous}");
                    return Err(StoreError::corrupt("the run of committed entries", why));
                }
            }
            previous = Some(index);
        }
        Ok(())
    }

    /// Notifies readers and subscribers.
    fn publish(&self, last: LogId, events: Vec<CommittedEvents>) {
        self.shared.applied.send_replace(last.index);

        let applied_at = Instant::now();
        for committed in events {
            self.shared.events.send(CommittedEvents { applied_at, ..committed });
        }
        self.shared.events.set_published(last.index);
    }

    /// Ends the process at the first error: later entries would be applied to a wrong state.
    fn or_fail_stop<T>(&self, doing: &str, result: Result<T, StoreError>) -> Result<T, io::Error> {
        if let Err(error) = &result {
            self.shared.stop.fail_stop(format_args!("{doing}: {error}"));
        }
        Ok(result?)
    }
}

impl SharedState {
    /// Locks the executor, and so waits while an entry is executed ahead. That may take long, so the other tasks of
    /// this thread, such as heartbeats, move to another thread meanwhile.
    fn executor(&self) -> MutexGuard<'_, Executor> {
        // The error of a poisoned lock holds its guard, so it must be dropped before locking again.
        if let Ok(executor) = self.executor.try_lock() {
            return executor;
        }
        run_blocking_in_place(|| self.executor.lock().expect("no panic while it is locked"))
    }

    pub fn execute_ahead(&self, payload: Bytes) {
        // If the executor is locked, an earlier entry is being applied and may be waiting for the disk. This entry is
        // not the next one then.
        let Ok(mut executor) = self.executor.try_lock() else { return };

        let started = Instant::now();
        executor.execute_ahead(self.current.get().rows_or_fail_stop(), payload);
        self.metrics.record_time(started.elapsed());
    }
}

impl StateMachine {
    pub(crate) fn new(
        directory: Arc<DataDirectory>,
        current: Arc<CurrentState>,
        snapshots: Snapshots,
        stop: FailStop,
        options: &Options,
    ) -> Result<Self, StoreError> {
        let StateMetadata { applied, membership, .. } = current.get().metadata()?;
        let applied_index = applied.map_or(0, |id| id.index);
        let next_index = applied.map_or(0, |id| id.index + 1);

        let writes = WriteBuffer::with_seed(RandomState::default().hash_one(0u8));
        let executor = Executor::new(options.row_cache_bytes, writes, next_index);
        let shared = SharedState {
            current,
            executor: Mutex::new(executor),
            snapshots,
            applied: watch::Sender::new(applied_index),
            events: EventChannels::new(options.events_capacity, applied_index),
            metrics: ApplyMetricsRecorder::default(),
            stop,
            options: options.clone(),
            directory,
        };
        Ok(StateMachine { shared: Arc::new(shared), applied, membership })
    }

    pub(crate) fn shared(&self) -> Arc<SharedState> {
        self.shared.clone()
    }

    /// A member as of the last applied entry.
    pub fn member(&self, node_id: u64) -> Option<&Member> {
        self.membership.membership().get_node(&node_id)
    }
}

/// Builds a snapshot while apply goes on.
pub struct SnapshotBuilder {
    shared: Arc<SharedState>,
}

impl RaftSnapshotBuilder<TypeConfig> for SnapshotBuilder {
    type SnapshotData = SnapshotHandle;

    async fn build_snapshot(&mut self) -> Result<Snapshot, io::Error> {
        let shared = self.shared.clone();
        shared.stop.check()?;

        let built = run_blocking(move || shared.snapshots.build(&shared.current.get())).await;
        let snapshot = built.map_err(io::Error::other)?.inspect_err(|error| {
            self.shared.stop.fail_stop(format_args!("building a snapshot: {error}"));
        })?;
        Ok(Snapshot { meta: snapshot.meta(), snapshot })
    }
}
