//! Detects a log that has lost its end.
//!
//! RocksDB cannot tell a write-ahead log that was cut short, for example by a repair of the file system, from one whose
//! last write was interrupted. A node that went on with it would vote as if it had never stored those entries, and
//! could elect a leader that lacks committed ones. So each synced write stores its number in the log, and the number is
//! copied to a file outside the database afterwards. The file is never ahead of an intact log.
//!
//! The file is not synced. After a power cut it may be older or unreadable, which only makes the check weaker.

use std::fs::{self, File};
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::time::{Duration, Instant};

use crate::{StoreError, codec};

/// The minimum time between two copies, so that a sale does not pay for one with each sync.
const COPY_INTERVAL: Duration = Duration::from_millis(20);

/// Fails when the file at `path` has a higher number than `in_log`.
pub(super) fn verify(path: &Path, in_log: u64) -> Result<(), StoreError> {
    let read = |bytes: Vec<u8>| codec::read_checksummed(&bytes, "the sync count", |input| input.u64()).ok();
    match fs::read(path).ok().and_then(read) {
        Some(copied) if copied > in_log => {
            let missing = copied - in_log;
            Err(StoreError::corrupt("the log", format!("it has lost its end, at least {missing} synced writes")))
        }
        _ => Ok(()),
    }
}

/// The number of synced writes to the log, and its copy.
pub(super) struct SyncCount {
    count: u64,
    /// `None` when the file cannot be created, as on a full disk.
    file: Option<File>,
    /// The number in the file, and when it was written.
    copied: Option<(u64, Instant)>,
}

impl SyncCount {
    pub(super) fn open(path: &Path, count: u64) -> Self {
        let file = File::options().create(true).truncate(false).write(true).open(path);
        let file = file.inspect_err(|error| tracing::warn!(%error, "cannot create {}", path.display())).ok();
        SyncCount { count, file, copied: None }
    }

    /// The number for the synced write that comes next.
    pub(super) fn increment(&mut self) -> u64 {
        self.count += 1;
        self.count
    }

    /// Updates the file, unless that was done a moment ago. All counted writes must have been synced.
    pub(super) fn copy(&mut self, now: Instant) {
        let Some(file) = &self.file else { return };
        if self.copied.is_some_and(|(count, at)| count == self.count || now < at + COPY_INTERVAL) {
            return;
        }
        let mut bytes = Vec::new();
        codec::write_checksummed(&mut bytes, |into| into.extend_from_slice(&self.count.to_be_bytes()));
        if let Err(error) = file.write_all_at(&bytes, 0) {
            tracing::debug!(%error, "cannot copy the sync count of the log");
        }
        self.copied = Some((self.count, now));
    }
}
