//! Records the history of a run from many tasks, with one clock.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use tokio::sync::watch;

use crate::history::{Attempt, Fault, History, Record};
use crate::outcome::Outcome;
use crate::wait;

/// Clones record into the same history.
#[derive(Clone)]
pub struct Recorder {
    inner: Arc<Inner>,
}

struct Inner {
    started_at: Instant,
    history: Mutex<History>,
    acknowledged: watch::Sender<u64>,
}

impl Default for Recorder {
    fn default() -> Self {
        let shared =
            Inner { started_at: Instant::now(), history: Mutex::default(), acknowledged: watch::Sender::new(0) };
        Self { inner: Arc::new(shared) }
    }
}

impl Recorder {
    /// Nanoseconds since the run began.
    pub fn now_ns(&self) -> u64 {
        u64::try_from(self.inner.started_at.elapsed().as_nanos()).expect("a run takes less than five centuries")
    }

    pub fn push(&self, record: Record) {
        self.with_history(|history| history.push(record));
    }

    /// Records an attempt, and counts acknowledgements.
    pub fn attempt(&self, attempt: Attempt) {
        let counts = matches!(attempt.outcome, Outcome::Ok { .. });
        self.push(Record::Attempt(attempt));
        if counts {
            self.inner.acknowledged.send_modify(|count| *count += 1);
        }
    }

    /// Records a fault of a node, and returns its time.
    pub fn fault(&self, what: &str, node: usize) -> u64 {
        let at_ns = self.now_ns();
        self.push(Record::Fault(Fault { what: what.to_owned(), node, at_ns }));
        at_ns
    }

    /// The number of acknowledgements so far.
    pub fn acknowledged(&self) -> u64 {
        *self.inner.acknowledged.borrow()
    }

    /// Waits for `count` acknowledgements. It does not poll, so that a fault can follow before a short sale is over.
    pub async fn wait_acknowledged(&self, count: u64, deadline: Duration) -> Result<()> {
        let mut acknowledged = self.inner.acknowledged.subscribe();
        let enough = acknowledged.wait_for(|so_far| *so_far >= count);
        let timeout = wait::stretched(deadline);
        if tokio::time::timeout(timeout, enough).await.is_err() {
            bail!("waited {timeout:?} for {count} acknowledged purchases: there are {}", self.acknowledged());
        }
        Ok(())
    }

    /// Runs a function on the current history.
    pub fn with_history<T>(&self, look: impl FnOnce(&mut History) -> T) -> T {
        look(&mut self.inner.history.lock().expect("no panic while it is locked"))
    }

    /// A copy of the current history.
    pub fn history(&self) -> History {
        self.with_history(|history| history.clone())
    }
}
