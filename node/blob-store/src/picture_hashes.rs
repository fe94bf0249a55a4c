//! Remembers the hashes of picture files, so that a check reads only the files that have changed.

use std::collections::BTreeMap;
use std::fs::Metadata;
use std::os::unix::fs::MetadataExt;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use livedrop_domain::PictureId;

/// A failing disk changes a file without a trace, so each is read again after this time.
const TRUST_TIME: Duration = Duration::from_secs(24 * 3_600);

/// What changes whenever a program writes to a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Version {
    bytes: u64,
    modified_at: (i64, i64),
    changed_at: (i64, i64),
}

impl Version {
    pub fn of(file: &Metadata) -> Self {
        Version {
            bytes: file.len(),
            modified_at: (file.mtime(), file.mtime_nsec()),
            changed_at: (file.ctime(), file.ctime_nsec()),
        }
    }
}

struct Hashed {
    version: Version,
    hash: [u8; 32],
    read_at: Instant,
}

/// Has at most one entry for each file.
#[derive(Default)]
pub(crate) struct PictureHashes(Mutex<BTreeMap<PictureId, Hashed>>);

impl PictureHashes {
    pub fn get(&self, id: PictureId, version: Version) -> Option<[u8; 32]> {
        let entries = self.entries();
        let known = entries.get(&id)?;
        (known.version == version && known.read_at.elapsed() < TRUST_TIME).then_some(known.hash)
    }

    pub fn insert(&self, id: PictureId, version: Version, hash: [u8; 32]) {
        self.entries().insert(id, Hashed { version, hash, read_at: Instant::now() });
    }

    pub fn forget(&self, id: PictureId) {
        self.entries().remove(&id);
    }

    fn entries(&self) -> MutexGuard<'_, BTreeMap<PictureId, Hashed>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
