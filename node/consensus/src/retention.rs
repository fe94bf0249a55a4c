//! Size limits of the Raft log and the event log.
//!
//! Each node purges its own Raft log after taking a snapshot. The event log is replicated and must be the same
//! everywhere, so the leader converts the size limit into a number of entries and passes it with each tick.

use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::machine::event_log;
use livedrop_domain::machine::scheduler::Retention;
use livedrop_domain::operating::restore_marker;
use livedrop_domain::{FatalError, View};
use livedrop_store::{Reader, StoreMetrics};
use tokio_util::sync::CancellationToken;

use crate::raft::Consensus;

const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// The average row size is estimated from this many samples with this many rows each.
const SAMPLES: u64 = 8;
const ROWS_PER_SAMPLE: usize = 32;

/// Keeps this node's log at about `keep_bytes`, until stopped.
pub fn run_log_trimmer(
    consensus: Consensus,
    reader: Reader,
    keep_bytes: u64,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let mut interval = crate::clock::interval(POLL_INTERVAL);
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            let now = reader.metrics();
            let Some(upto) = purge_target(&now, keep_bytes) else { continue };
            if now.snapshot_index < Some(upto) {
                consensus.trigger_snapshot().await;
            }
            // Entries that the snapshot does not cover yet are kept until the next check.
            let upto = upto.min(now.snapshot_index.unwrap_or(0));
            if now.log.first_index.is_some_and(|first| first < upto) {
                tracing::info!(upto, bytes = now.log.disk_bytes, keep_bytes, "purging the log");
                consensus.purge_log(upto).await;
            }
        }
    })
}

/// The index up to which an oversized log should be purged, assuming entries of equal size.
fn purge_target(now: &StoreMetrics, keep_bytes: u64) -> Option<u64> {
    let (first, last) = (now.log.first_index?, now.log.last_index?);
    if now.log.disk_bytes <= keep_bytes || last <= first {
        return None;
    }
    let entries = last + 1 - first;
    let retention = (u128::from(entries) * u128::from(keep_bytes) / u128::from(now.log.disk_bytes)) as u64;
    // Never entries that this node has not applied yet.
    Some(last.saturating_sub(retention).min(now.applied_index))
}

/// The retention that keeps the event log at about `bytes`; `None` if it cannot be read now.
pub fn event_log_retention(reader: &Reader, retention: Retention, bytes: u64) -> Option<Retention> {
    let estimated = reader.try_read(|view| estimate_retention(view, retention, bytes));
    estimated.inspect_err(|error| tracing::error!(%error, "the size of the event log cannot be determined")).ok()
}

fn estimate_retention(view: &dyn View, retention: Retention, bytes: u64) -> Result<Retention, FatalError> {
    let newest = event_log::meta(view)?.index;
    // A restored cluster has a gap in its log indexes.
    let shortened = |retention: Retention| {
        Ok(restore_marker::get(view)?.map_or(retention, |restored| restored.extend_retention(retention, newest)))
    };
    let floor = event_log::floor(view)?.max(newest.saturating_sub(retention.entries));
    let (mut rows, mut sum) = (0_u64, 0_u64);
    for sample in 0..SAMPLES {
        let after = floor + (newest - floor) / SAMPLES * sample;
        for (_, stored) in event_log::list_encoded_after(view, after, ROWS_PER_SAMPLE)? {
            rows += 1;
            sum += stored.len() as u64;
        }
    }
    match (bytes * rows).checked_div(sum) {
        Some(fit) => shortened(Retention { entries: retention.entries.min(fit), ..retention }),
        None => shortened(retention),
    }
}

#[cfg(test)]
mod tests {
    use livedrop_store::LogMetrics;

    use super::*;

    fn log(first: u64, last: u64, disk_bytes: u64) -> StoreMetrics {
        let log = LogMetrics { first_index: Some(first), last_index: Some(last), disk_bytes, ..LogMetrics::default() };
        StoreMetrics { log, applied_index: last, ..StoreMetrics::default() }
    }

    #[test]
    fn an_oversized_log_is_purged_in_proportion() {
        assert_eq!(purge_target(&log(101, 1_100, 5_000), 5_000), None);
        assert_eq!(purge_target(&log(101, 1_100, 10_000), 5_000), Some(600));
        assert_eq!(purge_target(&log(1_100, 1_100, 10_000), 5_000), None, "at least one entry is kept");
        let behind = StoreMetrics { applied_index: 300, ..log(101, 1_100, 10_000) };
        assert_eq!(purge_target(&behind, 5_000), Some(300));
        assert_eq!(purge_target(&StoreMetrics::default(), 1), None, "there is no log yet");
    }
}
