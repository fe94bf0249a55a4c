//! Lets a new member start from a snapshot.
//!
//! openraft sends a snapshot only for entries that were purged, and the log is kept for long. A new node would otherwise
//! execute every order of the shop's history, which takes many times longer than copying the state.

use std::time::Duration;

use tokio::time::Instant;

use super::consensus::Consensus;

/// A new node may execute this many entries, which is not worth a snapshot.
const REPLAYED_ENTRIES_MAX: u64 = 1_000;
/// The joining node waits for its response meanwhile. After this time it starts from an older snapshot, or from the log.
const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(8);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

impl Consensus {
    /// Takes a snapshot, and purges only the start of the log, so that members that are behind still find their entries.
    pub(super) async fn prepare_snapshot_for_new_member(&self) {
        let applied = self.status().applied_index.unwrap_or(0);
        let Some(wanted) = applied.checked_sub(REPLAYED_ENTRIES_MAX) else { return };

        let deadline = Instant::now() + SNAPSHOT_TIMEOUT;
        while self.status().snapshot_index < Some(wanted) && Instant::now() < deadline {
            self.trigger_snapshot().await;
            tokio::time::sleep(POLL_INTERVAL).await;
        }

        if self.status().purged_index.is_none() {
            self.purge_log(1).await;
        }
    }
}
