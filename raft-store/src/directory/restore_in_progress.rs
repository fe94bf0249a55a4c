//! A data directory during a restore from a backup. IDENTITY is written last: until then no node starts in it, and an
//! interrupted restore can be repeated.

use std::path::Path;
use std::sync::Arc;

use super::DirectoryLock;
use super::files::{create_directory, file_names, remove_directory, sync_directory, write_atomically};
use super::{DataDirectory, Identity, SET_ASIDE, identity, remove_file, write_current_file};
use crate::StoreError;

pub(super) const MARKER_FILE: &str = "RESTORING";
/// What a restore creates, besides the marker files.
const RESTORED_PARTS: [&str; 3] = ["log", "state-1", "snapshots"];

pub(crate) struct RestoreInProgress {
    directory: Arc<DataDirectory>,
    identity: Identity,
}

impl RestoreInProgress {
    /// Removes what an earlier restore left. Only snapshots of `backup_cluster_id` are accepted here.
    ///
    /// Errors: `InUse`, `NotEmpty` for the directory of a node, `NotADataDirectory` for any other content.
    pub(crate) fn begin(path: &Path, identity: &Identity, backup_cluster_id: &str) -> Result<Self, StoreError> {
        create_directory(path)?;
        let lock = DirectoryLock::acquire(path)?;
        if path.join("IDENTITY").exists() {
            return Err(StoreError::NotEmpty(path.to_owned()));
        }
        let is_known =
            |name: &str| matches!(name, "LOCK" | "BALLAST" | "lost+found" | SET_ASIDE) || name.ends_with(".tmp");
        if path.join(MARKER_FILE).exists() {
            for part in RESTORED_PARTS {
                remove_directory(&path.join(part))?;
            }
            remove_file(&path.join("CURRENT"))?;
        } else if let Some(found) = file_names(path)?.into_iter().find(|name| !is_known(name)) {
            return Err(StoreError::NotADataDirectory { directory: path.to_owned(), found });
        }
        write_atomically(&path.join(MARKER_FILE), b"")?;
        create_directory(&path.join("snapshots"))?;
        sync_directory(path)?;
        let of_backup = Identity { cluster_id: backup_cluster_id.to_owned(), node_id: identity.node_id };
        let directory = DataDirectory {
            path: path.to_owned(),
            identity: of_backup,
            incarnation: [0; 16],
            is_new: true,
            _lock: lock,
        };
        Ok(RestoreInProgress { directory: Arc::new(directory), identity: identity.clone() })
    }

    pub(crate) fn directory(&self) -> &Arc<DataDirectory> {
        &self.directory
    }

    /// Writes the identity of the new cluster's node, with a new incarnation.
    pub(crate) fn write_identity(&self) -> Result<(), StoreError> {
        let path = self.directory.path();
        write_current_file(path, 1)?;
        sync_directory(path)?;
        let mut incarnation = [0; 16];
        getrandom::fill(&mut incarnation).expect("the operating system has random bytes");
        identity::write(&path.join("IDENTITY"), &self.identity, &incarnation)
    }

    /// Removes the marker: the directory is now that of an ordinary node.
    pub(crate) fn finish(self) -> Result<(), StoreError> {
        remove_file(&self.directory.path().join(MARKER_FILE))
    }
}
