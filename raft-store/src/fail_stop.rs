//! Fail-stop: the node exits at the first failed write.
//!
//! After a failed write or sync the content of the disk is unknown, and a retry may falsely succeed. So nothing is
//! retried: the process exits, its supervisor restarts it, and it reads what is really on the disk.

use std::io;
use std::path::Path;
use std::sync::{Arc, OnceLock};
use std::thread::JoinHandle;
use std::time::Duration;

use crate::mark_diverged;

/// A point before or after a change on the disk, at which tests can inject failures and crashes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FailPoint {
    /// Before a group of the log is written and synced.
    LogWrite,
    /// After that, before anything is acknowledged.
    LogWritten,
    /// Before an apply batch changes the memtable.
    StateWrite,
    /// After that, before anything is acknowledged.
    StateWritten,
    /// Before a memtable is written to a file.
    TableWrite,
    /// The file is synced, and not yet part of the database.
    TableWritten,
    /// The file is part of the database.
    StateFlushed,
    SnapshotLinked,
    SnapshotManifested,
    SnapshotPublished,
    /// Before the files of a snapshot that is replaced or not published are removed.
    SnapshotRetired,
    ChunkReceived,
    InstallStaged,
    InstallOpened,
    InstallSwapped,
    InstallPublished,
    /// The directory is marked as restoring, and is otherwise empty.
    RestoreBegun,
    /// The state of the backup is complete.
    RestoreReceived,
    /// The metadata of the state is that of the new cluster.
    RestoreRewritten,
    /// The log begins after the state.
    RestoreLogged,
    /// The identity is written.
    RestoreIdentified,
    /// Before and after a recovery is written.
    RecoverWrite,
    RecoverWritten,
}

type FailPointHook = dyn Fn(FailPoint) -> io::Result<()> + Send + Sync;
type StopHook = dyn Fn(&str) + Send + Sync;
type SpawnHook = dyn Fn(BackgroundTask) + Send + Sync;
type SyncTimeHook = dyn Fn() -> Duration + Send + Sync;

/// Runs everything that is pending of one background worker, without waiting for more.
pub type BackgroundTask = Box<dyn FnMut() + Send>;

/// A worker that runs beside apply and consensus.
pub(crate) trait Worker: Send + 'static {
    /// Runs until there is no more work to come.
    fn run(self);

    /// Does all pending work without waiting for more.
    fn run_pending(&mut self);
}

/// How the store stops, and hooks for tests. By default it aborts the process.
#[derive(Clone, Default)]
pub struct Hooks {
    stop: Option<Arc<StopHook>>,
    fail_points: Option<Arc<FailPointHook>>,
    spawn: Option<Arc<SpawnHook>>,
    sync_time: Option<Arc<SyncTimeHook>>,
    allow_gaps: bool,
}

impl Hooks {
    /// For tests: calls `stop` instead of aborting the process.
    pub fn with_stop(mut self, stop: impl Fn(&str) + Send + Sync + 'static) -> Self {
        self.stop = Some(Arc::new(stop));
        self
    }

    /// For tests: calls `probe` at every fail point; its error is returned as that of the write.
    pub fn with_fail_points(mut self, probe: impl Fn(FailPoint) -> io::Result<()> + Send + Sync + 'static) -> Self {
        self.fail_points = Some(Arc::new(probe));
        self
    }

    /// For simulations: passes background work to `take` instead of starting threads.
    pub fn without_threads(mut self, take: impl Fn(BackgroundTask) + Send + Sync + 'static) -> Self {
        self.spawn = Some(Arc::new(take));
        self
    }

    /// For simulations without threads, where nothing can block: how long the next sync of the log takes.
    pub fn with_sync_time(mut self, sync_time: impl Fn() -> Duration + Send + Sync + 'static) -> Self {
        self.sync_time = Some(Arc::new(sync_time));
        self
    }

    /// For openraft's test suite, which applies entries with gaps between the indices; otherwise gaps are an error.
    pub fn with_gaps_allowed(mut self) -> Self {
        self.allow_gaps = true;
        self
    }
}

impl Hooks {
    /// Runs `work` on a thread of its own, or passes it to the hook.
    pub(crate) fn spawn(&self, name: &str, work: impl Worker) -> io::Result<Option<JoinHandle<()>>> {
        match &self.spawn {
            Some(take) => {
                let mut work = work;
                take(Box::new(move || work.run_pending()));
                Ok(None)
            }
            None => std::thread::Builder::new().name(name.to_owned()).spawn(move || work.run()).map(Some),
        }
    }

    pub(crate) fn has_threads(&self) -> bool {
        self.spawn.is_none()
    }
}

impl std::fmt::Debug for Hooks {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Hooks")
    }
}

/// A latch that is closed by the first failure.
#[derive(Debug, Default, Clone)]
pub(crate) struct FailStop {
    hooks: Hooks,
    stop_reason: Arc<OnceLock<String>>,
}

impl FailStop {
    pub(crate) fn new(hooks: Hooks) -> Self {
        FailStop { hooks, stop_reason: Arc::default() }
    }

    pub(crate) fn simulated_sync_time(&self) -> Duration {
        self.hooks.sync_time.as_ref().map_or(Duration::ZERO, |sync_time| sync_time())
    }

    /// Why the store stopped, if it did.
    pub(crate) fn stop_reason(&self) -> Option<&str> {
        self.stop_reason.get().map(String::as_str)
    }

    /// Fails after the first failure.
    pub(crate) fn check(&self) -> Result<(), crate::StoreError> {
        match self.stop_reason() {
            Some(reason) => Err(crate::StoreError::Stopped(reason.to_owned())),
            None => Ok(()),
        }
    }

    /// Closes the latch and ends the process, without unwinding or writing anything more.
    pub(crate) fn fail_stop(&self, reason: impl std::fmt::Display) {
        let reason = reason.to_string();
        if self.stop_reason.set(reason.clone()).is_err() {
            return;
        }
        match &self.hooks.stop {
            Some(stop) => stop(&reason),
            None => abort(&reason),
        }
    }

    /// As [`FailStop::fail_stop`], for a corrupted state. Marks the data directory as diverged, because a restarted
    /// node would find the same files and serve them.
    pub(crate) fn fail_corrupted(&self, state: &Path, error: impl std::fmt::Display) {
        if self.stop_reason().is_some() {
            return;
        }
        let why = format!("its disk returned corrupted data: {error}");
        let marked = state.parent().map(|directory| mark_diverged(directory, &why));
        if let Some(Err(error)) = marked {
            tracing::error!(%error, "the data directory cannot be marked");
        }
        self.fail_stop(why);
    }

    pub(crate) fn allows_gaps(&self) -> bool {
        self.hooks.allow_gaps
    }

    pub(crate) fn fail_point(&self, step: FailPoint) -> io::Result<()> {
        match &self.hooks.fail_points {
            Some(probe) => probe(step),
            None => Ok(()),
        }
    }
}

/// Ends the process at once because its memory or its disk cannot be trusted. Nothing is unwound, flushed or sent any
/// more.
pub fn fail_stop(reason: &str) -> ! {
    abort(reason)
}

fn abort(reason: &str) -> ! {
    tracing::error!(%reason, "the process stops");
    // The logger may buffer; this does not.
    eprintln!("the process stops: {reason}");
    std::process::abort();
}
