//! Reads that go through all orders of a creator or a drop. They run in steps on blocking threads, a few at a time, so
//! that they delay neither other requests nor the applying of entries.

use std::sync::Arc;
use std::time::Duration;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::{FatalError, View};
use livedrop_telemetry::spawn_blocking;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::AppState;
use super::problem::Problem;
use crate::auth::Overloaded;

/// Orders per step. Applying waits for a step.
pub const STEP_ORDERS: usize = 250;
/// Long reads that run at once on a node.
const CONCURRENT_MAX: usize = 3;
/// How long another one waits for its turn.
const WAIT_MAX: Duration = Duration::from_secs(8);

pub struct LongReads(Semaphore);

impl Default for LongReads {
    fn default() -> Self {
        LongReads(Semaphore::new(CONCURRENT_MAX))
    }
}

/// A long read whose turn it is. If its request is abandoned, it ends after the current step.
pub struct LongRead<'a> {
    backend: &'a Arc<dyn Backend>,
    _permit: SemaphorePermit<'a>,
}

impl AppState {
    /// Waits for a turn. Rejects with `overloaded` if that takes too long.
    pub(super) async fn begin_long_read(&self) -> Result<LongRead<'_>, Problem> {
        let permit = tokio::time::timeout(WAIT_MAX, self.0.long_reads.0.acquire()).await;
        let permit = permit.ok().and_then(Result::ok).ok_or(Overloaded)?;
        Ok(LongRead { backend: &self.backend, _permit: permit })
    }
}

impl LongRead<'_> {
    /// Reads the current state, which may be newer than in the step before.
    pub async fn step<T: Send + 'static>(
        &self,
        read: impl FnOnce(&dyn View) -> Result<T, FatalError> + Send + 'static,
    ) -> Result<T, Problem> {
        let backend = Arc::clone(self.backend);
        let read = spawn_blocking(move || read_state(&*backend, read)).await;
        Ok(read.map_err(|error| FatalError::new("reading orders", error))??.value)
    }
}
