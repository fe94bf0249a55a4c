//! Snapshots: consistent copies of the state, made of hard links.
//!
//! ```text
//!  DIR/snapshots/stage-4/                    being built or received; removed at start
//!  DIR/snapshots/T3-N1.000000000000012345/   published under the last log id that it reflects
//!      MANIFEST                              metadata, files and hashes (manifest.rs)
//!      state/                                a read-only RocksDB database
//! ```
//!
//! The metadata is read from the linked files themselves, so it always matches the rows. Only a snapshot that is newer
//! than the published one is published. Older ones are removed when their last reader has finished.

mod build;
mod manifest;
mod transfer;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

pub(crate) use self::manifest::Manifest;
pub use self::transfer::{SnapshotReader, SnapshotReceiver};
use crate::StoreError;
use crate::directory::DataDirectory;
use crate::directory::files::{file_names, remove_directory, rename_directory};
use crate::fail_stop::{FailPoint, FailStop};
use crate::types::{Snapshot, SnapshotMeta};

const STAGING_PREFIX: &str = "stage-";
const MANIFEST: &str = "MANIFEST";
const STATE_DIRECTORY: &str = "state";

/// The snapshots of this node.
#[derive(Debug, Clone)]
pub struct Snapshots {
    inner: Arc<Inner>,
}

#[derive(Debug)]
struct Inner {
    root: PathBuf,
    stop: FailStop,
    /// The newest one. The lock is held during a publication.
    published: Mutex<Option<SnapshotHandle>>,
    next_staging_number: AtomicU64,
    directory: Arc<DataDirectory>,
}

/// A complete snapshot. Its files exist as long as a clone of this.
#[derive(Debug, Clone)]
pub struct SnapshotHandle(Arc<RetainedSnapshot>);

#[derive(Debug)]
struct RetainedSnapshot {
    path: PathBuf,
    manifest: Manifest,
    /// Whether its directory is removed with the last handle.
    is_retired: AtomicBool,
    stop: FailStop,
}

impl Drop for RetainedSnapshot {
    fn drop(&mut self) {
        if self.is_retired.load(Ordering::Acquire)
            && let Err(error) = self.remove()
        {
            tracing::warn!(%error, "cannot remove an old snapshot before the next start");
        }
    }
}

impl RetainedSnapshot {
    /// Removes its directory, which is named as an incomplete one first: a crash may leave a part of the files, and a
    /// node does not start with a published snapshot that lacks some.
    fn remove(&self) -> Result<(), StoreError> {
        let mut path = self.path.clone();
        let name = self.path.file_name().expect("it is in a directory").to_string_lossy();
        if !name.starts_with(STAGING_PREFIX) {
            path.set_file_name(format!("{STAGING_PREFIX}{name}"));
            fs::rename(&self.path, &path).map_err(StoreError::file("renaming to", &path))?;
        }
        self.stop.fail_point(FailPoint::SnapshotRetired).map_err(StoreError::file("removing", &path))?;
        remove_directory(&path)
    }
}

impl SnapshotHandle {
    /// The last log id and the membership that it reflects.
    pub fn meta(&self) -> SnapshotMeta {
        self.0.manifest.meta()
    }

    /// The state's rolling hash.
    pub fn hash(&self) -> [u8; 32] {
        self.0.manifest.state.hash
    }

    /// When it was built here or received, since the Unix epoch; none if the system does not know.
    pub fn taken_at(&self) -> Option<std::time::Duration> {
        let modified = std::fs::metadata(&self.0.path).ok()?.modified().ok()?;
        modified.duration_since(std::time::UNIX_EPOCH).ok()
    }

    /// The total size of all files.
    pub fn bytes(&self) -> u64 {
        self.0.manifest.bytes()
    }

    /// The number of files.
    pub fn files(&self) -> usize {
        self.0.manifest.files.len()
    }

    pub(crate) fn manifest(&self) -> &Manifest {
        &self.0.manifest
    }

    /// The path of its database.
    pub(crate) fn state_path(&self) -> PathBuf {
        self.0.path.join(STATE_DIRECTORY)
    }

    fn new(path: PathBuf, manifest: Manifest, retired: bool, stop: &FailStop) -> Self {
        let is_retired = AtomicBool::new(retired);
        SnapshotHandle(Arc::new(RetainedSnapshot { path, manifest, is_retired, stop: stop.clone() }))
    }

    fn retire(&self, retired: bool) {
        self.0.is_retired.store(retired, Ordering::Release);
    }
}

impl Snapshots {
    /// Removes incomplete snapshots and finds the newest of the others.
    pub(crate) fn open(directory: Arc<DataDirectory>, stop: FailStop) -> Result<Self, StoreError> {
        let root = directory.snapshots();
        let mut newest: Option<SnapshotHandle> = None;
        for name in file_names(&root)? {
            let path = root.join(&name);
            if name.starts_with(STAGING_PREFIX) {
                remove_directory(&path)?;
                continue;
            }
            let found = SnapshotHandle::new(path.clone(), load_manifest(&path, &directory)?, false, &stop);
            let older = match &newest {
                Some(newest) if found.0.manifest.state.applied <= newest.0.manifest.state.applied => Some(found),
                _ => newest.replace(found),
            };
            if let Some(older) = older {
                older.retire(true);
            }
        }
        let shared =
            Inner { root, stop, published: Mutex::new(newest), next_staging_number: AtomicU64::new(0), directory };
        Ok(Snapshots { inner: Arc::new(shared) })
    }

    /// The newest snapshot.
    pub fn newest(&self) -> Option<Snapshot> {
        let published = self.inner.published.lock().expect("no panic while it is locked");
        published.as_ref().map(|newest| Snapshot { meta: newest.meta(), snapshot: newest.clone() })
    }

    /// Deletes the snapshots while no node runs.
    pub(crate) fn discard(self) -> Result<(), StoreError> {
        let root = &self.inner.root;
        for name in file_names(root)? {
            // Under this name, what a crash leaves of it is removed at the next start.
            let staged = root.join(format!("{STAGING_PREFIX}{name}"));
            rename_directory(&root.join(name), &staged)?;
            remove_directory(&staged)?;
        }
        Ok(())
    }

    /// Publishes a staged snapshot, unless there is one that is as new. Returns the newest one.
    pub(crate) fn publish(&self, staged: SnapshotHandle) -> Result<SnapshotHandle, StoreError> {
        let mut published = self.inner.published.lock().expect("no panic while it is locked");
        let applied = staged.0.manifest.state.applied;
        if let Some(newest) = &*published
            && applied <= newest.0.manifest.state.applied
        {
            return Ok(newest.clone());
        }
        let name = match applied {
            Some(id) => format!("T{}-N{}.{:020}", id.leader_id.term, id.leader_id.node_id, id.index),
            None => "empty".to_owned(),
        };
        let path = self.inner.root.join(name);
        rename_directory(&staged.0.path, &path)?;
        staged.retire(false);
        let newest = SnapshotHandle::new(path, staged.0.manifest.clone(), false, &self.inner.stop);
        let older = published.replace(newest.clone());
        // Deleting large files takes long, and others wait for the lock.
        drop(published);
        if let Some(older) = older {
            older.retire(true);
        }
        self.fail_point(FailPoint::SnapshotPublished)?;
        Ok(newest)
    }

    fn create_staging_directory(&self) -> Result<PathBuf, StoreError> {
        let number = self.inner.next_staging_number.fetch_add(1, Ordering::Relaxed);
        let path = self.inner.root.join(format!("{STAGING_PREFIX}{number}"));
        fs::create_dir(&path).map_err(StoreError::file("creating", &path))?;
        Ok(path)
    }

    fn fail_point(&self, step: FailPoint) -> Result<(), StoreError> {
        self.inner.stop.fail_point(step).map_err(StoreError::file("writing", &self.inner.root))
    }
}

/// Reads the manifest of a published snapshot and checks that its files exist.
fn load_manifest(path: &Path, directory: &DataDirectory) -> Result<Manifest, StoreError> {
    let refuse = |why: String| StoreError::DamagedSnapshot { path: path.to_owned(), why };
    let bytes = fs::read(path.join(MANIFEST)).map_err(|error| refuse(error.to_string()))?;
    let manifest = Manifest::decode(&bytes).map_err(|error| refuse(error.to_string()))?;
    if manifest.cluster_id != directory.identity.cluster_id {
        return Err(refuse(format!("it is of cluster {:?}", manifest.cluster_id)));
    }
    for file in &manifest.files {
        match fs::metadata(path.join(STATE_DIRECTORY).join(&file.name)) {
            Ok(found) if found.len() == file.bytes => {}
            Ok(found) => return Err(refuse(format!("{} has {} of {} bytes", file.name, found.len(), file.bytes))),
            Err(error) => return Err(refuse(format!("{}: {error}", file.name))),
        }
    }
    Ok(manifest)
}
