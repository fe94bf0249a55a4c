//! The log: votes and entries, written in order and synced before they are acknowledged.
//!
//! ```text
//!  consensus ── append ──► memory ──► queue ──► log-writer thread: one batch, one sync ──► callbacks, in order
//!                            │
//!  followers, apply ◄── read ┘ (older entries: from the disk)
//! ```
//!
//! An entry can be read when `append` returns, and is durable when its callback is called.
//!
//! In this file, an entry passes through `append`, the queue and the writer. Opening and closing the log come last.

mod cache;
mod database;
mod metrics;
mod offline;
mod reader;
mod sync_count;

use std::io;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use livedrop_domain::checking::fault_injection::{self, Bug};
use openraft::OptionalSend;
use openraft::storage::{IOFlushed, LogState, RaftLogStorage};
use tokio::sync::{Notify, oneshot};

use self::cache::InMemoryLog;
pub(crate) use self::database::create;
use self::database::{LogBatch, LogDatabase, RecoveredLog};
use self::metrics::LogMetricsRecorder;
pub use self::metrics::{LogMetrics, WriteCounts};
pub(crate) use self::offline::{OfflineLog, create_after, open_offline};
use self::sync_count::SyncCount;
use crate::directory::{DataDirectory, check_log_damage};
use crate::fail_stop::{FailPoint, FailStop, Worker};
use crate::state::CurrentState;
use crate::types::{Entry, LeaderId, LogId, TypeConfig, Vote};
use crate::{Options, StoreError};

/// How long a commit position may wait for another write to join.
const MAX_LAZY_DELAY: Duration = Duration::from_millis(250);

/// Whole files are deleted once per this many purged entries, because RocksDB makes a synced write each time.
const DELETE_FILES_EVERY: u64 = 4096;

/// The log of this node. Clones share it; the writer thread ends with the last one.
#[derive(Clone)]
pub struct LogStore {
    handle: Arc<Handle>,
    /// For a reader, the leader at the time when it was opened.
    leader: Option<LeaderId>,
}

/// A reader of the log. There may be many.
pub type LogReader = LogStore;

struct Handle {
    inner: Arc<Inner>,
    writer: Option<JoinHandle<()>>,
}

struct Inner {
    database: LogDatabase,
    queue: Queue,
    /// Decides which entries may be deleted.
    state: Arc<CurrentState>,
    stop: FailStop,
    metrics: LogMetricsRecorder,
    path: PathBuf,
    cache_bytes: usize,
    max_read_bytes: usize,
    /// Bytes that are not written yet.
    pending_bytes: AtomicUsize,
    /// Notified when `pending_bytes` has decreased.
    space_freed: Notify,
    /// Keeps the directory locked while one of its databases is open.
    directory: Arc<DataDirectory>,
}

impl RaftLogStorage<TypeConfig> for LogStore {
    type LogReader = LogReader;

    async fn append<I>(&mut self, entries: I, callback: IOFlushed<TypeConfig>) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = Entry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let shared = &self.handle.inner;
        shared.stop.check()?;

        let entries: Vec<Entry> = entries.into_iter().collect();
        shared.reserve(total_size(&entries)).await;

        let mut locked = shared.queue.lock();
        let operation_number = locked.last_number + 1;
        for entry in &entries {
            let memory = &mut locked.memory;
            if memory.first.is_none() {
                memory.first = Some(entry.log_id.index);
            }
            memory.last = Some(entry.log_id);
            memory.cache.push(entry.clone(), operation_number);
        }
        shared.queue.push(locked, Operation::Append(entries, callback));
        Ok(())
    }

    /// Returns when the vote and every entry before it are durable.
    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;

        let (sender, done) = oneshot::channel();
        {
            let mut locked = shared.queue.lock();
            locked.memory.vote = Some(*vote);
            shared.queue.push(locked, Operation::Vote(*vote, sender));
        }
        completed(done).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;

        let (sender, done) = oneshot::channel();
        let index = last.map_or(0, |last| last.index + 1);
        {
            let mut locked = shared.queue.lock();
            locked.memory.truncate(index, last);
            shared.queue.push(locked, Operation::Truncate(index, sender));
        }
        completed(done).await
    }

    /// The position is written with the next group. If it is lost, a restart has more to do, but nothing that was
    /// acknowledged is affected.
    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;

        let mut locked = shared.queue.lock();
        locked.memory.committed = committed;
        shared.queue.push(locked, Operation::Committed(committed));
        Ok(())
    }

    /// The entries disappear for readers at once; on the disk they are deleted when the state has flushed their
    /// effects.
    async fn purge(&mut self, upto: LogId) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;

        let mut locked = shared.queue.lock();
        locked.memory.purge(upto);
        shared.queue.push(locked, Operation::Purge(upto));
        Ok(())
    }

    async fn get_log_state(&mut self) -> Result<LogState<TypeConfig>, io::Error> {
        let locked = self.handle.inner.queue.lock();
        Ok(LogState { last_purged_log_id: locked.memory.purged, last_log_id: locked.memory.last })
    }

    async fn get_log_reader(&mut self) -> LogReader {
        let leader = self.handle.inner.queue.lock().memory.vote.map(|vote| vote.leader_id);
        LogStore { handle: self.handle.clone(), leader }
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        Ok(self.handle.inner.queue.lock().memory.committed)
    }
}

fn total_size(entries: &[Entry]) -> usize {
    entries.iter().map(cache::entry_size).sum()
}

/// Waits until the writer has completed an operation.
async fn completed(done: oneshot::Receiver<Result<(), StoreError>>) -> io::Result<()> {
    match done.await {
        Ok(result) => Ok(result?),
        // The writer has ended.
        Err(_) => Err(StoreError::Stopped("the log is closed".to_owned()).into()),
    }
}

impl Inner {
    /// Waits until the pending writes fit into the cache size, then adds `bytes` to them.
    async fn reserve(&self, bytes: usize) {
        loop {
            let room = self.space_freed.notified();
            if self.pending_bytes.load(Ordering::Acquire) <= self.cache_bytes {
                self.pending_bytes.fetch_add(bytes, Ordering::AcqRel);
                return;
            }
            room.await;
        }
    }

    /// Subtracts `bytes` from the pending writes.
    fn release(&self, bytes: usize) {
        self.pending_bytes.fetch_sub(bytes, Ordering::AcqRel);
        self.space_freed.notify_waiters();
    }
}

type Completion = oneshot::Sender<Result<(), StoreError>>;

enum Operation {
    Vote(Vote, Completion),
    Append(Vec<Entry>, IOFlushed<TypeConfig>),
    /// Deletes the entries from this index on.
    Truncate(u64, Completion),
    /// Deletes the entries up to this one, eventually.
    Purge(LogId),
    Committed(Option<LogId>),
}

impl Operation {
    /// Whether a caller waits for it. A commit position only saves work after a crash.
    fn is_urgent(&self) -> bool {
        !matches!(self, Operation::Committed(_))
    }
}

/// The in-memory log and the queued writes, behind one lock so that both have the same order.
#[derive(Default)]
struct Queue {
    state: Mutex<QueueState>,
    arrived: Condvar,
}

#[derive(Default)]
struct QueueState {
    memory: InMemoryLog,
    operations: Vec<Operation>,
    /// Whether a caller waits for one of the operations.
    urgent: bool,
    closed: bool,
    /// The writer has been idle for a while and must be notified of new operations.
    writer_is_idle: bool,
    /// The number of the last operation that was queued. Operations are numbered from 1.
    last_number: u64,
    /// The number of the last operation that was completed.
    completed_number: u64,
}

impl QueueState {
    /// Takes all queued operations, if there are any.
    fn take_group(&mut self) -> Option<WriteGroup> {
        if self.operations.is_empty() {
            return None;
        }

        let operations = std::mem::take(&mut self.operations);
        let urgent = std::mem::take(&mut self.urgent);
        Some(WriteGroup { operations, last_number: self.last_number, urgent })
    }
}

/// Operations that are written together.
struct WriteGroup {
    operations: Vec<Operation>,
    /// The number of its last operation.
    last_number: u64,
    /// Whether a caller waits for it.
    urgent: bool,
}

impl Queue {
    fn new(memory: InMemoryLog) -> Self {
        let state = QueueState { memory, ..QueueState::default() };
        Queue { state: Mutex::new(state), arrived: Condvar::new() }
    }

    fn lock(&self) -> MutexGuard<'_, QueueState> {
        self.state.lock().expect("no panic while it is locked")
    }

    /// Appends an operation. `state` is the lock guard under which the in-memory log was changed accordingly.
    fn push(&self, mut state: MutexGuard<'_, QueueState>, operation: Operation) {
        state.last_number += 1;

        // A commit position replaces the previous one if nothing came in between.
        if let Operation::Committed(new) = &operation
            && let Some(Operation::Committed(old)) = state.operations.last_mut()
        {
            *old = *new;
            return;
        }

        let is_first_urgent = operation.is_urgent() && !state.urgent;
        let is_first_for_idle_writer = state.writer_is_idle && state.operations.is_empty();
        state.urgent |= operation.is_urgent();
        state.operations.push(operation);
        drop(state);

        if is_first_urgent || is_first_for_idle_writer {
            self.arrived.notify_one();
        }
    }

    /// Waits for operations and takes all of them; `None` once the queue is closed and empty.
    fn recv(&self) -> Option<WriteGroup> {
        const NOT_POISONED: &str = "no panic while it is locked";

        let mut state = self.lock();
        while !state.urgent && !state.closed {
            // An idle writer sleeps without a timeout, and any operation wakes it.
            if state.writer_is_idle {
                state = self.arrived.wait(state).expect(NOT_POISONED);
                state.writer_is_idle = state.operations.is_empty();
                continue;
            }

            // Operations that are not urgent do not wake the writer here. They are written when the delay is over.
            let (guard, waited) = self.arrived.wait_timeout(state, MAX_LAZY_DELAY).expect(NOT_POISONED);
            state = guard;
            if waited.timed_out() && !state.operations.is_empty() {
                break;
            }
            state.writer_is_idle = waited.timed_out();
        }

        state.writer_is_idle = false;
        state.take_group()
    }

    /// Takes all queued operations without waiting.
    fn try_recv(&self) -> Option<WriteGroup> {
        self.lock().take_group()
    }

    /// Lets the writer end after it has written everything.
    fn close(&self) {
        self.lock().closed = true;
        self.arrived.notify_one();
    }
}

/// Writes the queued operations. Its indices describe the disk as it is once everything taken from the queue is
/// written.
struct Writer {
    log: Arc<Inner>,
    first: Option<u64>,
    last: Option<u64>,
    purged: Option<LogId>,
    /// A purge that waits until the state has flushed those entries.
    pending_purge: Option<LogId>,
    files_deleted_up_to: u64,
    syncs: SyncCount,
    /// In a simulation: the group that waits for a slow disk, and since when.
    syncing: Option<(WriteGroup, Instant)>,
}

impl Worker for Writer {
    /// Runs until the queue is closed and empty. Nothing is written after a failure.
    fn run(mut self) {
        let mut is_healthy = true;
        while let Some(group) = self.log.queue.recv() {
            if is_healthy {
                is_healthy = self.commit(group, Instant::now());
            } else {
                self.reject(group);
            }
        }
    }

    fn run_pending(&mut self) {
        loop {
            let next = self.syncing.take().or_else(|| Some((self.log.queue.try_recv()?, Instant::now())));
            let Some((group, started)) = next else { return };
            if group.urgent && started.elapsed() < self.log.stop.simulated_sync_time() {
                self.log.metrics.group_started(started);
                self.syncing = Some((group, started));
                return;
            }

            if self.log.stop.check().is_ok() {
                self.commit(group, started);
            } else {
                self.reject(group);
            }
        }
    }
}

impl Writer {
    fn new(shared: Arc<Inner>, found: &RecoveredLog) -> Self {
        let last = if found.first.is_some() { found.last.map(|last| last.index) } else { None };
        Writer {
            syncs: SyncCount::open(&shared.directory.sync_count(), found.syncs),
            log: shared,
            first: found.first,
            last,
            purged: found.purged,
            pending_purge: None,
            files_deleted_up_to: 0,
            syncing: None,
        }
    }

    /// Writes a group and completes its operations. Returns `false` after a failure, when nothing more may be written.
    fn commit(&mut self, group: WriteGroup, started: Instant) -> bool {
        let purged_before = self.purged;
        let is_urgent = group.urgent;

        if is_urgent {
            self.log.metrics.group_started(started);
        }
        let written = self.write(&group);
        self.log.metrics.group_finished();

        let bytes = match written {
            Ok(bytes) => bytes,
            Err(error) => {
                self.fail(group, error);
                return false;
            }
        };
        self.complete(group);

        if is_urgent {
            self.log.metrics.record_group(started.elapsed(), bytes);
        }
        self.syncs.copy(started);
        if self.purged != purged_before {
            self.delete_files();
        }
        true
    }

    /// Writes a group as one batch, which is synced if a caller waits for it. Returns the size of the batch.
    fn write(&mut self, group: &WriteGroup) -> Result<usize, StoreError> {
        let shared = self.log.clone();
        shared.stop.fail_point(FailPoint::LogWrite).map_err(StoreError::file("writing", &shared.path))?;

        let mut batch = shared.database.batch();
        for operation in &group.operations {
            match operation {
                Operation::Vote(vote, _) => batch.vote(vote),
                Operation::Committed(committed) => batch.committed(committed.as_ref()),
                Operation::Append(entries, _) => self.append(&mut batch, entries)?,
                Operation::Truncate(index, _) => self.truncate(&mut batch, *index),
                Operation::Purge(upto) => self.schedule_purge(*upto)?,
            }
        }
        self.purge(&mut batch)?;

        let synced = group.urgent && !injected_bug_skips_sync(group);
        if synced {
            batch.syncs(self.syncs.increment());
        }
        let bytes = batch.bytes();
        shared.database.write(batch, synced).map_err(StoreError::database("writing the log"))?;

        shared.stop.fail_point(FailPoint::LogWritten).map_err(StoreError::file("writing", &shared.path))?;
        Ok(bytes)
    }

    fn append(&mut self, batch: &mut LogBatch<'_>, entries: &[Entry]) -> Result<(), StoreError> {
        for entry in entries {
            let index = entry.log_id.index;
            self.check_contiguous(batch, index)?;
            batch.append(entry);

            if self.first.is_none() {
                self.first = Some(index);
            }
            self.last = Some(index);
        }
        Ok(())
    }

    /// Deletes the entries from `index` on.
    fn truncate(&mut self, batch: &mut LogBatch<'_>, index: u64) {
        batch.truncate(index);

        let has_entries_left = self.first.is_some_and(|first| first < index);
        if has_entries_left {
            self.last = self.last.map(|last| last.min(index - 1));
        } else {
            self.first = None;
            self.last = None;
        }
    }

    /// Remembers a purge, which has to wait until the state has flushed those entries.
    fn schedule_purge(&mut self, upto: LogId) -> Result<(), StoreError> {
        self.pending_purge = Some(upto);

        // Nearly always the snapshot that caused the purge has flushed the state already.
        if self.log.state.flushed_index()? < Some(upto.index) {
            self.log.state.flush_soon();
        }
        Ok(())
    }

    /// The index that the next entry must have. `None` if the log has no entries and has never purged any.
    fn next_index(&self) -> Option<u64> {
        if let Some(last) = self.last {
            return Some(last + 1);
        }
        self.purged.map(|purged| purged.index + 1)
    }

    /// Checks that the entry at `index` directly follows the last one.
    fn check_contiguous(&mut self, batch: &mut LogBatch<'_>, index: u64) -> Result<(), StoreError> {
        if self.next_index() == Some(index) {
            return Ok(());
        }

        // If a snapshot was installed beyond the end of the log, the purge that closes the gap has to go first.
        if self.pending_purge.is_some_and(|upto| upto.index + 1 == index) {
            self.log.state.flush()?;
            self.purge(batch)?;
        }

        match self.next_index() {
            Some(next) if next != index => {
                Err(StoreError::corrupt("the log", format!("entry {index} would come after entry {}", next - 1)))
            }
            None if self.pending_purge.is_some() => {
                Err(StoreError::corrupt("the log", format!("entry {index} would come first, and the state is older")))
            }
            _ => Ok(()),
        }
    }

    fn complete(&self, group: WriteGroup) {
        for operation in group.operations {
            match operation {
                // The receiver may be gone.
                Operation::Vote(_, done) | Operation::Truncate(_, done) => drop(done.send(Ok(()))),
                Operation::Append(entries, callback) => {
                    callback.io_completed(Ok(()));
                    self.log.release(total_size(&entries));
                }
                Operation::Purge(_) | Operation::Committed(_) => {}
            }
        }

        let mut locked = self.log.queue.lock();
        locked.completed_number = group.last_number;
        locked.memory.cache.shrink(self.log.cache_bytes, group.last_number);
    }

    /// Stops the node: nothing is written after the first failure, and all waiting operations fail.
    fn fail(&self, group: WriteGroup, error: StoreError) {
        self.log.stop.fail_stop(format_args!("the log: {error}"));
        self.reject(group);
    }

    /// Fails the operations of a group with the reason why the node has stopped.
    fn reject(&self, group: WriteGroup) {
        for operation in group.operations {
            let stopped = || self.log.stop.check();
            match operation {
                Operation::Vote(_, done) | Operation::Truncate(_, done) => drop(done.send(stopped())),
                Operation::Append(entries, callback) => {
                    callback.io_completed(stopped().map_err(Into::into));
                    self.log.release(total_size(&entries));
                }
                Operation::Purge(_) | Operation::Committed(_) => {}
            }
        }
    }

    /// Performs the pending purge if the state does not need these entries after a crash.
    fn purge(&mut self, batch: &mut LogBatch<'_>) -> Result<(), StoreError> {
        let Some(mut upto) = self.pending_purge else { return Ok(()) };
        if fault_injection::is_active(Bug::PurgeBeforeFlush) {
            upto.index = upto.index.max(self.last.unwrap_or_default());
        } else if self.log.state.flushed_index()? < Some(upto.index) {
            return Ok(());
        }

        self.pending_purge = None;
        batch.purge(self.first.unwrap_or(upto.index), &upto);
        self.purged = Some(upto);

        let has_entries_left = self.last.is_some_and(|last| last > upto.index);
        if has_entries_left {
            self.first = Some(upto.index + 1);
        } else {
            self.first = None;
            self.last = None;
        }
        Ok(())
    }

    fn delete_files(&mut self) {
        let Some(purged) = self.purged.map(|purged| purged.index) else { return };
        if purged < self.files_deleted_up_to + DELETE_FILES_EVERY {
            return;
        }

        self.files_deleted_up_to = purged;
        if let Err(error) = self.log.database.delete_files(purged) {
            // A later compaction frees the space.
            tracing::warn!(%error, "cannot delete the files of purged log entries yet");
        }
    }
}

/// Whether a bug that tests have injected leaves this group unsynced. Released programs have no such bugs.
fn injected_bug_skips_sync(group: &WriteGroup) -> bool {
    let has_vote = || group.operations.iter().any(|operation| matches!(operation, Operation::Vote(..)));
    let skips_entries = fault_injection::is_active(Bug::UnsyncedEntries) && !has_vote();
    let skips_vote = fault_injection::is_active(Bug::UnsyncedVotes) && has_vote();
    skips_entries || skips_vote
}

impl LogStore {
    pub(crate) fn open(
        directory: Arc<DataDirectory>,
        state: Arc<CurrentState>,
        stop: FailStop,
        options: &Options,
    ) -> Result<Self, StoreError> {
        let path = directory.log();
        check_log_damage(directory.path())?;
        let (database, found) = LogDatabase::open(&path, options)?;
        sync_count::verify(&directory.sync_count(), found.syncs)?;

        let shared = Arc::new(Inner {
            database,
            queue: Queue::new(InMemoryLog::new(&found)),
            state,
            stop,
            metrics: LogMetricsRecorder::default(),
            path,
            cache_bytes: options.log_cache_bytes,
            max_read_bytes: options.log_read_bytes,
            pending_bytes: AtomicUsize::new(0),
            space_freed: Notify::new(),
            directory,
        });

        let writer = options.hooks.spawn("log-writer", Writer::new(shared.clone(), &found));
        let writer = writer.map_err(StoreError::file("starting the writer of", &shared.path))?;
        Ok(LogStore { handle: Arc::new(Handle { inner: shared, writer }), leader: None })
    }

    /// The last entry that was deleted from the start of the log.
    pub(crate) fn purged(&self) -> Option<LogId> {
        self.handle.inner.queue.lock().memory.purged
    }

    pub(crate) fn writes(&self) -> WriteCounts {
        let locked = self.handle.inner.queue.lock();
        WriteCounts { requested: locked.last_number, completed: locked.completed_number }
    }

    /// Current metrics.
    pub(crate) fn metrics(&self) -> LogMetrics {
        let shared = &self.handle.inner;

        let locked = shared.queue.lock();
        let first = locked.memory.first;
        let last = locked.memory.last.map(|last| last.index);
        drop(locked);

        shared.metrics.snapshot(first, last, shared.database.bytes())
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        self.inner.queue.close();
        if let Some(writer) = self.writer.take()
            && writer.join().is_err()
        {
            tracing::error!("the log writer panicked");
        }
    }
}
