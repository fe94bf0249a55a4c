//! Metrics of the log.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

/// Buckets of the histogram of group times: bucket `n` counts those below `2^n` microseconds.
pub(crate) const BUCKETS: usize = 24;

#[derive(Debug, Default)]
pub(super) struct LogMetricsRecorder {
    groups: AtomicU64,
    bytes: AtomicU64,
    micros: AtomicU64,
    buckets: [AtomicU64; BUCKETS],
    /// When the current write began.
    syncing: Mutex<Option<Instant>>,
}

/// Totals since the process started, and current values.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LogMetrics {
    pub first_index: Option<u64>,
    pub last_index: Option<u64>,
    /// Bytes on the disk.
    pub disk_bytes: u64,
    /// Groups written and synced.
    pub groups_total: u64,
    pub written_bytes_total: u64,
    /// Time spent writing and syncing groups, microseconds.
    pub group_micros_total: u64,
    /// How many groups took less than `2^n` microseconds and not less than `2^(n-1)`; the last one also counts longer
    /// ones.
    pub group_micros_buckets: [u64; BUCKETS],
    /// How long the current write has taken so far, microseconds; 0 when there is none.
    pub current_group_micros: u64,
}

/// The writes to a disk since the process started.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct WriteCounts {
    pub requested: u64,
    pub completed: u64,
}

impl LogMetricsRecorder {
    /// Records the start of a write that a caller waits for.
    pub(super) fn group_started(&self, now: Instant) {
        *self.syncing() = Some(now);
    }

    /// Records the end of the write.
    pub(super) fn group_finished(&self) {
        *self.syncing() = None;
    }

    fn syncing(&self) -> MutexGuard<'_, Option<Instant>> {
        self.syncing.lock().expect("no panic while it is locked")
    }

    pub(super) fn record_group(&self, took: Duration, bytes: usize) {
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        self.groups.fetch_add(1, Relaxed);
        self.bytes.fetch_add(bytes as u64, Relaxed);
        self.micros.fetch_add(micros, Relaxed);
        let bucket = (u64::BITS - micros.leading_zeros()) as usize;
        self.buckets[bucket.min(BUCKETS - 1)].fetch_add(1, Relaxed);
    }

    pub(super) fn snapshot(&self, first_index: Option<u64>, last_index: Option<u64>, disk_bytes: u64) -> LogMetrics {
        LogMetrics {
            first_index,
            last_index,
            disk_bytes,
            groups_total: self.groups.load(Relaxed),
            written_bytes_total: self.bytes.load(Relaxed),
            group_micros_total: self.micros.load(Relaxed),
            group_micros_buckets: std::array::from_fn(|bucket| self.buckets[bucket].load(Relaxed)),
            current_group_micros: self.syncing().map_or(0, |since| since.elapsed().as_micros() as u64),
        }
    }
}
