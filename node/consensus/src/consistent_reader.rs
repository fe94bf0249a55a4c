//! The read path: linearizable reads, and local reads that are at least as new as a given log index.

use std::time::Duration;

use livedrop_domain::checking::fault_injection::{self, Bug};
use livedrop_store::Reader;
use tokio::time::Instant;

use crate::propose::ProposeError;
use crate::raft::Consensus;

/// How long to wait until a lagging node reaches `Livedrop-Min-Index`.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(1);

/// Reads the state with a chosen consistency.
#[derive(Clone)]
pub struct ConsistentReader {
    consensus: Consensus,
    reader: Reader,
    deadline: Duration,
}

impl ConsistentReader {
    /// `deadline` bounds a linearizable read, including the wait until the index is applied.
    pub fn new(consensus: Consensus, reader: Reader, deadline: Duration) -> Self {
        ConsistentReader { consensus, reader, deadline }
    }

    /// Waits until this node's state includes every write that was acknowledged before the call (ReadIndex, Raft
    /// dissertation section 6.4), and returns the log index that it has at least reached. Errors: `NoQuorum`,
    /// `Overloaded` or `DiskHangs`.
    pub async fn linearizable(&self) -> Result<u64, ProposeError> {
        if fault_injection::is_active(Bug::LocalReads) {
            return Ok(self.reader.applied_index());
        }

        let deadline = Instant::now() + self.deadline;
        // All errors have the same consequence: nothing could confirm in time that the state is up to date.
        let index = self.consensus.read_index(deadline).await.map_err(|obstacle| {
            tracing::debug!(%obstacle, "a linearizable read failed");
            ProposeError::out_of_time(&self.consensus)
        })?;

        self.wait_applied_until(index, deadline).await?;
        Ok(index)
    }

    /// Waits until this node has applied `min_index`. Fails if that takes more than a second.
    pub async fn wait_applied(&self, min_index: Option<u64>) -> Result<(), ProposeError> {
        match min_index {
            Some(index) => self.wait_applied_until(index, Instant::now() + CATCH_UP_TIMEOUT).await,
            None => Ok(()),
        }
    }

    async fn wait_applied_until(&self, index: u64, deadline: Instant) -> Result<(), ProposeError> {
        if self.reader.applied_index() >= index {
            return Ok(());
        }

        let waited = tokio::time::timeout_at(deadline, self.reader.wait_applied(index)).await;
        waited.map_err(|_| ProposeError::out_of_time(&self.consensus))
    }

    /// This node's current state.
    pub fn reader(&self) -> &Reader {
        &self.reader
    }
}
