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
//! In this file an entry passes `append`, the queue and the writer. Opening and closing the log come last.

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

use livedrop_domain::fault_injection::{self, Bug};
use openraft::OptionalSend;
use openraft::storage::{IOFlushed, LogState, RaftLogStorage};
use tokio::sync::{Notify, oneshot};

use self::cache::InMemoryLog;
pub(crate) use self::database::create;
use self::database::{LogBatch, LogDatabase, RecoveredLog};
pub use self::metrics::LogMetrics;
use self::metrics::LogMetricsRecorder;
pub(crate) use self::offline::{OfflineLog, create_after, open_offline};
use self::sync_count::SyncCount;
use crate::directory::{DataDirectory, check_log_damage};
use crate::fail_stop::{FailPoint, FailStop, Worker};
use crate::state::CurrentState;
use crate::types::{Entry, LeaderId, LogId, TypeConfig, Vote};
use crate::{Options, StoreError};

/// How long a commit position may wait for another write to join.
const MAX_LAZY_DELAY: Duration = Duration::from_millis(250);

/// Purged entries after which whole files are deleted: each time costs a synced write of RocksDB's own.
const DELETE_FILES_EVERY: u64 = 4096;

/// The log of this node. Clones share it; the writer thread ends with the last one.
#[derive(Clone)]
pub struct LogStore {
    handle: Arc<Handle>,
    /// Of a reader: who led when it was opened.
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
    /// Bytes that are not written yet, and the notification when they get fewer.
    pending_bytes: AtomicUsize,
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
        shared.reserve(entries.iter().map(cache::entry_size).sum()).await;
        let mut waiting = shared.queue.lock();
        let write = waiting.next_write();
        for entry in &entries {
            let memory = &mut waiting.memory;
            memory.first = memory.first.or(Some(entry.log_id.index));
            memory.last = Some(entry.log_id);
            memory.cache.push(entry.clone(), write);
        }
        shared.queue.push(waiting, Operation::Append(entries, callback));
        Ok(())
    }

    /// Returns when the vote and every entry before it are durable.
    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;
        let (sender, done) = oneshot::channel();
        {
            let mut waiting = shared.queue.lock();
            waiting.memory.vote = Some(*vote);
            shared.queue.push(waiting, Operation::Vote(*vote, sender));
        }
        completed(done).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;
        let (sender, done) = oneshot::channel();
        let index = last.map_or(0, |last| last.index + 1);
        {
            let mut waiting = shared.queue.lock();
            waiting.memory.truncate(index, last);
            shared.queue.push(waiting, Operation::Truncate(index, sender));
        }
        completed(done).await
    }

    /// Written with the next group: if it is lost, a restart has more to do, and nothing acknowledged is affected.
    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;
        let mut waiting = shared.queue.lock();
        waiting.memory.committed = committed;
        shared.queue.push(waiting, Operation::Committed(committed));
        Ok(())
    }

    /// The entries disappear for readers at once; on the disk they are deleted when the state has flushed their
    /// effects.
    async fn purge(&mut self, upto: LogId) -> Result<(), io::Error> {
        let shared = &self.handle.inner;
        shared.stop.check()?;
        let mut waiting = shared.queue.lock();
        waiting.memory.purge(upto);
        shared.queue.push(waiting, Operation::Purge(upto));
        Ok(())
    }

    async fn get_log_state(&mut self) -> Result<LogState<TypeConfig>, io::Error> {
        let waiting = self.handle.inner.queue.lock();
        Ok(LogState { last_purged_log_id: waiting.memory.purged, last_log_id: waiting.memory.last })
    }

    async fn get_log_reader(&mut self) -> LogReader {
        let leader = self.handle.inner.queue.lock().memory.vote.map(|vote| vote.leader_id);
        LogStore { handle: self.handle.clone(), leader }
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        Ok(self.handle.inner.queue.lock().memory.committed)
    }
}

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
    urgent: bool,
    closed: bool,
    /// The writer has been idle for a while and must be notified of new operations.
    writer_is_idle: bool,
    /// The number of the next operation, from 1.
    next: u64,
}

impl QueueState {
    /// The number of the next operation.
    fn next_write(&self) -> u64 {
        self.next + 1
    }

    fn group(&mut self) -> Option<WriteGroup> {
        if self.operations.is_empty() {
            return None;
        }
        let operations = std::mem::take(&mut self.operations);
        Some(WriteGroup { operations, last: self.next, urgent: std::mem::take(&mut self.urgent) })
    }
}

/// Operations that are written together.
struct WriteGroup {
    operations: Vec<Operation>,
    /// The number of its last operation.
    last: u64,
    /// Whether a caller waits for it.
    urgent: bool,
}

impl Queue {
    fn new(memory: InMemoryLog) -> Self {
        let waiting = QueueState { memory, ..QueueState::default() };
        Queue { state: Mutex::new(waiting), arrived: Condvar::new() }
    }

    fn lock(&self) -> MutexGuard<'_, QueueState> {
        self.state.lock().expect("no panic while it is locked")
    }

    /// Appends an operation. `state` is the lock guard under which the in-memory log was changed accordingly.
    fn push(&self, mut state: MutexGuard<'_, QueueState>, operation: Operation) {
        state.next += 1;
        // The newer commit position replaces the older one, as nothing came in between.
        if let (Operation::Committed(new), Some(Operation::Committed(old))) = (&operation, state.operations.last_mut())
        {
            *old = *new;
            return;
        }
        let wake = operation.is_urgent() && !state.urgent || state.writer_is_idle && state.operations.is_empty();
        state.urgent |= operation.is_urgent();
        state.operations.push(operation);
        drop(state);
        if wake {
            self.arrived.notify_one();
        }
    }

    /// Waits for operations and takes all of them; `None` once the queue is closed and empty.
    fn recv(&self) -> Option<WriteGroup> {
        const NOT_POISONED: &str = "no panic while it is locked";
        let mut waiting = self.lock();
        while !waiting.urgent && !waiting.closed {
            if waiting.writer_is_idle {
                waiting = self.arrived.wait(waiting).expect(NOT_POISONED);
                waiting.writer_is_idle = waiting.operations.is_empty();
                continue;
            }
            // Operations that are not urgent do not wake the writer in the meantime.
            let (guard, waited) = self.arrived.wait_timeout(waiting, MAX_LAZY_DELAY).expect(NOT_POISONED);
            waiting = guard;
            if waited.timed_out() && !waiting.operations.is_empty() {
                break;
            }
            waiting.writer_is_idle = waited.timed_out();
        }
        waiting.writer_is_idle = false;
        waiting.group()
    }

    /// Takes all queued operations without waiting.
    fn try_recv(&self) -> Option<WriteGroup> {
        self.lock().group()
    }

    /// Lets the writer end after it has written everything.
    fn close(&self) {
        self.lock().closed = true;
        self.arrived.notify_one();
    }
}

/// The state of the disk after everything taken from the queue is written.
struct Writer {
    log: Arc<Inner>,
    first: Option<u64>,
    last: Option<u64>,
    purged: Option<LogId>,
    /// A purge that waits until the state has flushed those entries.
    pending_purge: Option<LogId>,
    files_deleted_up_to: u64,
    syncs: SyncCount,
}

impl Worker for Writer {
    /// Runs until the queue is closed and empty. Nothing is written after a failure.
    fn run(mut self) {
        let mut goes_on = true;
        while let Some(group) = self.log.queue.recv() {
            match goes_on {
                true => goes_on = self.commit(group),
                false => self.reject(group),
            }
        }
    }

    fn run_pending(&mut self) {
        while let Some(group) = self.log.queue.try_recv() {
            match self.log.stop.check() {
                Ok(()) => drop(self.commit(group)),
                Err(_) => self.reject(group),
            }
        }
    }
}

impl Writer {
    fn new(shared: Arc<Inner>, found: &RecoveredLog) -> Self {
        let last = found.first.and(found.last).map(|last| last.index);
        Writer {
            syncs: SyncCount::open(&shared.directory.sync_count(), found.syncs),
            log: shared,
            first: found.first,
            last,
            purged: found.purged,
            pending_purge: None,
            files_deleted_up_to: 0,
        }
    }

    /// Writes a group and completes its operations. Returns whether to go on.
    fn commit(&mut self, group: WriteGroup) -> bool {
        let started = Instant::now();
        let (purged, synced) = (self.purged, group.urgent);
        if synced {
            self.log.metrics.group_started(started);
        }
        let written = self.write(&group);
        self.log.metrics.group_finished();
        match written {
            Ok(bytes) => {
                self.complete(group);
                if synced {
                    self.log.metrics.record_group(started.elapsed(), bytes);
                }
                self.syncs.copy(started);
                if self.purged != purged {
                    self.delete_files();
                }
                true
            }
            Err(error) => {
                self.fail(group, error);
                false
            }
        }
    }

    fn write(&mut self, group: &WriteGroup) -> Result<usize, StoreError> {
        let shared = self.log.clone();
        shared.stop.fail_point(FailPoint::LogWrite).map_err(StoreError::file("writing", &shared.path))?;
        let mut batch = shared.database.batch();
        for operation in &group.operations {
            match operation {
                Operation::Vote(vote, _) => batch.vote(vote),
                Operation::Committed(committed) => batch.committed(committed.as_ref()),
                Operation::Append(entries, _) => {
                    for entry in entries {
                        self.check_contiguous(&mut batch, entry.log_id.index)?;
                        batch.append(entry);
                        self.first = self.first.or(Some(entry.log_id.index));
                        self.last = Some(entry.log_id.index);
                    }
                }
                Operation::Truncate(index, _) => {
                    batch.truncate(*index);
                    self.first = self.first.filter(|first| first < index);
                    self.last = self.first.and(self.last).map(|last| last.min(index - 1));
                }
                Operation::Purge(upto) => {
                    self.pending_purge = Some(*upto);
                    // Nearly always the snapshot that caused the purge has flushed the state already.
                    if shared.state.flushed_index()? < Some(upto.index) {
                        shared.state.flush_soon();
                    }
                }
            }
        }
        self.purge(&mut batch)?;
        let synced = group.urgent && !skips_sync(group);
        if synced {
            batch.syncs(self.syncs.increment());
        }
        let bytes = batch.bytes();
        shared.database.write(batch, synced).map_err(StoreError::database("writing the log"))?;
        shared.stop.fail_point(FailPoint::LogWritten).map_err(StoreError::file("writing", &shared.path))?;
        Ok(bytes)
    }

    /// Checks that the entry at `index` directly follows the last one.
    fn check_contiguous(&mut self, batch: &mut LogBatch<'_>, index: u64) -> Result<(), StoreError> {
        let next = |writer: &Self| writer.last.or(writer.purged.map(|purged| purged.index)).map(|last| last + 1);
        if next(self).is_some_and(|next| next == index) {
            return Ok(());
        }
        // A snapshot was installed beyond the end of the log: the purge that closes the gap goes first.
        if self.pending_purge.is_some_and(|upto| upto.index + 1 == index) {
            self.log.state.flush()?;
            self.purge(batch)?;
        }
        match next(self) {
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
                    self.log.release(entries.iter().map(cache::entry_size).sum());
                }
                Operation::Purge(_) | Operation::Committed(_) => {}
            }
        }
        self.log.queue.lock().memory.cache.shrink(self.log.cache_bytes, group.last);
    }

    /// Stops the node: nothing is written after the first failure, and all waiting operations fail.
    fn fail(&self, group: WriteGroup, error: StoreError) {
        self.log.stop.fail_stop(format_args!("the log: {error}"));
        self.reject(group);
    }

    fn reject(&self, group: WriteGroup) {
        for operation in group.operations {
            let stopped = || self.log.stop.check();
            match operation {
                Operation::Vote(_, done) | Operation::Truncate(_, done) => drop(done.send(stopped())),
                Operation::Append(entries, callback) => {
                    callback.io_completed(stopped().map_err(Into::into));
                    self.log.release(entries.iter().map(cache::entry_size).sum());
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
        self.first = self.last.filter(|last| *last > upto.index).map(|_| upto.index + 1);
        self.last = self.last.filter(|last| *last > upto.index);
        Ok(())
    }

    fn delete_files(&mut self) {
        let Some(purged) = self.purged.map(|purged| purged.index) else { return };
        if purged >= self.files_deleted_up_to + DELETE_FILES_EVERY {
            self.files_deleted_up_to = purged;
            if let Err(error) = self.log.database.delete_files(purged) {
                // A later compaction frees the space.
                tracing::warn!(%error, "cannot delete the files of purged log entries yet");
            }
        }
    }
}

fn skips_sync(group: &WriteGroup) -> bool {
    let has_vote = || group.operations.iter().any(|operation| matches!(operation, Operation::Vote(..)));
    fault_injection::is_active(Bug::UnsyncedEntries) && !has_vote()
        || fault_injection::is_active(Bug::UnsyncedVotes) && has_vote()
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
        let (disk, found) = LogDatabase::open(&path, options)?;
        sync_count::verify(&directory.sync_count(), found.syncs)?;
        let shared = Arc::new(Inner {
            database: disk,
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

    /// Current metrics.
    pub(crate) fn metrics(&self) -> LogMetrics {
        let shared = &self.handle.inner;
        let waiting = shared.queue.lock();
        let (first, last) = (waiting.memory.first, waiting.memory.last.map(|last| last.index));
        drop(waiting);
        shared.metrics.snapshot(first, last, shared.database.bytes())
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        self.inner.queue.close();
        if let Some(Err(_)) = self.writer.take().map(JoinHandle::join) {
            tracing::error!("the log writer panicked");
        }
    }
}
