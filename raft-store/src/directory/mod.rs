//! The data directory of one node.
//!
//! ```text
//!  DIR/IDENTITY      node and cluster; written last when the directory is initialized
//!  DIR/LOCK          locked by the process that uses the directory
//!  DIR/BALLAST       reserved space, deleted when the disk is full
//!  DIR/CURRENT       the name of the current state database, as in "state-3"
//!  DIR/log/          RocksDB: vote, log, purge marker; every write synced
//!  DIR/SYNCED        the number of synced writes to the log, to detect a log that has lost its end
//!  DIR/state-3/      RocksDB: the state as of some applied entry
//!  DIR/snapshots/    one directory each; names that begin with "stage-" are incomplete
//!  DIR/DIVERGED      exists only when the state is corrupted or differs from the majority's; contains the reason
//!  DIR/LOG-DAMAGED   exists only when the log is corrupt or lacks acknowledged entries; contains the reason
//!  DIR/MAKING        exists only during the first initialization
//!  DIR/RESTORING     exists only during a restore from a backup
//! ```
//!
//! Unreferenced files are removed at start. Anything else that is missing, corrupt or unknown is an error.

pub(crate) mod files;
mod identity;
mod restore_in_progress;

use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use rustix::fs::{FallocateFlags, fallocate};
use rustix::io::{Errno, retry_on_intr};

use self::files::{create_directory, file_names, remove_directory, sync_directory, write_atomically};
pub use self::identity::{FORMAT, Identity};
pub(crate) use self::restore_in_progress::RestoreInProgress;
use crate::StoreError;

const DIVERGED_FILE: &str = "DIVERGED";
const LOG_DAMAGED_FILE: &str = "LOG-DAMAGED";

/// Marks the directory as diverged, so that no node starts in it again. Blocks.
pub fn mark_diverged(directory: &Path, why: &str) -> Result<(), StoreError> {
    write_atomically(&directory.join(DIVERGED_FILE), format!("{why}\n").as_bytes())
}

/// Marks the log in the directory as damaged, so that no node starts in it again unless it is recovered. Blocks.
pub fn mark_log_damaged(directory: &Path, why: &str) -> Result<(), StoreError> {
    write_atomically(&directory.join(LOG_DAMAGED_FILE), format!("{why}\n").as_bytes())
}

/// Fails with [`StoreError::Corrupt`] when the log in the directory is marked as damaged.
pub fn check_log_damage(directory: &Path) -> Result<(), StoreError> {
    read_mark(&directory.join(LOG_DAMAGED_FILE))?.map_or(Ok(()), |why| Err(StoreError::corrupt("the log", why)))
}

/// The reason in a mark, if the mark exists. A disk that damaged the data may fail to read the mark too, which is no
/// permission to start.
fn read_mark(path: &Path) -> Result<Option<String>, StoreError> {
    Ok(files::read_text(path)?.map(|why| why.trim_end().to_owned()))
}

/// The file in a data directory that only reserves disk space.
pub const BALLAST: &str = "BALLAST";

/// The folder in a data directory that has the files of former nodes, if they could not be moved off its disk.
pub const SET_ASIDE: &str = "old";

/// The incarnation in a data directory; none when it is unused. Nothing is locked or changed.
pub fn read_incarnation(path: &Path) -> Result<Option<[u8; 16]>, StoreError> {
    Ok(identity::load(&path.join("IDENTITY"))?.map(|(_, incarnation)| incarnation))
}

/// The identity in a data directory; none when it is unused.
pub(crate) fn read_identity(path: &Path) -> Result<Option<Identity>, StoreError> {
    Ok(identity::load(&path.join("IDENTITY"))?.map(|(identity, _)| identity))
}

/// An opened data directory, locked until this is dropped.
#[derive(Debug)]
pub(crate) struct DataDirectory {
    path: PathBuf,
    pub(crate) identity: Identity,
    /// Random, set when the directory was initialized: distinguishes a node from an earlier one with the same id.
    pub(crate) incarnation: [u8; 16],
    /// Whether the directory was initialized just now.
    pub(crate) is_new: bool,
    _lock: DirectoryLock,
}

impl DataDirectory {
    /// Opens the directory, or initializes it when it is empty: `create_databases` is then called with the paths of the
    /// log and of the first state database.
    pub(crate) fn open(
        path: &Path,
        identity: &Identity,
        ballast_bytes: u64,
        create_databases: impl FnOnce(&Path, &Path) -> Result<(), StoreError>,
    ) -> Result<Self, StoreError> {
        create_directory(path)?;
        let lock = DirectoryLock::acquire(path)?;
        let found = identity::load_and_verify(&path.join("IDENTITY"), identity)?;
        if let Some(why) = read_mark(&path.join(DIVERGED_FILE))? {
            return Err(StoreError::Diverged { directory: path.to_owned(), why });
        }
        let incarnation = match found {
            Some(incarnation) => incarnation,
            None if path.join(restore_in_progress::MARKER_FILE).exists() => {
                return Err(StoreError::IncompleteRestore(path.to_owned()));
            }
            None => initialize(path, identity, create_databases)?,
        };
        remove_file(&path.join("MAKING"))?;
        remove_file(&path.join(restore_in_progress::MARKER_FILE))?;
        let directory = DataDirectory {
            path: path.to_owned(),
            identity: identity.clone(),
            incarnation,
            is_new: found.is_none(),
            _lock: lock,
        };
        directory.remove_leftovers()?;
        if let Err(error) = create_ballast(&directory.path, ballast_bytes) {
            tracing::warn!(%error, "cannot create the ballast file: on a full disk this node cannot be drained");
        }
        Ok(directory)
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    pub(crate) fn log(&self) -> PathBuf {
        self.path.join("log")
    }

    pub(crate) fn sync_count(&self) -> PathBuf {
        self.path.join("SYNCED")
    }

    /// Accepts the log as it is, although it may have lost entries. Only for a node that continues alone.
    pub(crate) fn accept_log(&self) -> Result<(), StoreError> {
        remove_file(&self.sync_count())?;
        remove_file(&self.path.join(LOG_DAMAGED_FILE))?;
        sync_directory(&self.path)
    }

    pub(crate) fn snapshots(&self) -> PathBuf {
        self.path.join("snapshots")
    }

    /// The path of the state database with this number.
    pub(crate) fn state(&self, number: u64) -> PathBuf {
        self.path.join(state_name(number))
    }

    /// The number of the current state database.
    pub(crate) fn current_state(&self) -> Result<u64, StoreError> {
        let path = self.path.join("CURRENT");
        let Some(text) = files::read_text(&path)? else { return Err(StoreError::Missing(path)) };
        state_number(text.trim_end())
            .ok_or_else(|| StoreError::corrupt(path.display().to_string(), "it names no state database"))
    }

    /// Makes the state database with this number the current one, durably.
    pub(crate) fn set_current_state(&self, number: u64) -> Result<(), StoreError> {
        write_current_file(&self.path, number)
    }

    /// Removes what an interrupted install left, and fails when a part is missing.
    fn remove_leftovers(&self) -> Result<(), StoreError> {
        let current = self.current_state()?;
        for part in [self.log().join("CURRENT"), self.snapshots(), self.state(current).join("CURRENT")] {
            if !part.exists() {
                return Err(StoreError::Missing(part));
            }
        }
        for name in file_names(&self.path)? {
            if state_number(&name).is_some_and(|number| number != current) {
                tracing::info!(%name, "removing an unreferenced state database");
                remove_directory(&self.path.join(name))?;
            }
        }
        Ok(())
    }
}

/// Initializes the directory. IDENTITY is written last, so an interrupted initialization is started again.
fn initialize(
    path: &Path,
    identity: &Identity,
    create_databases: impl FnOnce(&Path, &Path) -> Result<(), StoreError>,
) -> Result<[u8; 16], StoreError> {
    let making = path.join("MAKING");
    // A machine that joins a shop gets its operator token before the node's first start.
    let is_known = |name: &str| {
        matches!(name, "LOCK" | "BALLAST" | "lost+found" | SET_ASIDE | "operator.token") || name.ends_with(".tmp")
    };
    if making.exists() {
        // Without an identity this node has never answered a request.
        for name in file_names(path)?.iter().filter(|name| matches!(name.as_str(), "log" | "state-1" | "snapshots")) {
            remove_directory(&path.join(name))?;
        }
    } else if let Some(found) = file_names(path)?.into_iter().find(|name| !is_known(name)) {
        return Err(StoreError::NotADataDirectory { directory: path.to_owned(), found });
    }
    write_atomically(&making, b"")?;
    for name in ["log", "state-1", "snapshots"] {
        create_directory(&path.join(name))?;
    }
    create_databases(&path.join("log"), &path.join("state-1"))?;
    write_current_file(path, 1)?;
    sync_directory(path)?;
    let mut incarnation = [0; 16];
    getrandom::fill(&mut incarnation).expect("the operating system has random bytes");
    identity::write(&path.join("IDENTITY"), identity, &incarnation)?;
    Ok(incarnation)
}

/// Creates the ballast file unless it exists; on a full disk there is none. Blocks.
pub fn create_ballast(directory: &Path, bytes: u64) -> Result<(), StoreError> {
    let path = &directory.join(BALLAST);
    if bytes == 0 || fs::metadata(path).is_ok_and(|found| found.len() == bytes) {
        return Ok(());
    }
    write_ballast(path, bytes).inspect_err(|_| {
        // A partial ballast file would only take the remaining space.
        remove_file(path).ok();
    })
}

fn write_ballast(path: &Path, bytes: u64) -> Result<(), StoreError> {
    let mut file = File::create(path).map_err(StoreError::file("creating", path))?;
    match retry_on_intr(|| fallocate(&file, FallocateFlags::empty(), 0, bytes)) {
        Ok(()) => {}
        // Not every file system can reserve space. A sparse file would take none, so it gets real data.
        Err(Errno::OPNOTSUPP | Errno::NOSYS) => fill(&mut file, bytes).map_err(StoreError::file("writing", path))?,
        Err(error) => return Err(StoreError::file("reserving space for", path)(error.into())),
    }
    file.sync_all().map_err(StoreError::file("syncing", path))
}

fn fill(file: &mut File, bytes: u64) -> io::Result<()> {
    let block = vec![0x5a; 1 << 20];
    let mut left = bytes;
    while left > 0 {
        let now = left.min(block.len() as u64);
        file.write_all(&block[..now as usize])?;
        left -= now;
    }
    Ok(())
}

fn write_current_file(path: &Path, number: u64) -> Result<(), StoreError> {
    write_atomically(&path.join("CURRENT"), format!("{}\n", state_name(number)).as_bytes())
}

fn remove_file(path: &Path) -> Result<(), StoreError> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(StoreError::file("removing", path)(error)),
        _ => Ok(()),
    }
}

fn state_name(number: u64) -> String {
    format!("state-{number}")
}

fn state_number(name: &str) -> Option<u64> {
    name.strip_prefix("state-")?.parse().ok()
}

/// Holds a lock on the file LOCK until it is dropped.
#[derive(Debug)]
pub(super) struct DirectoryLock(File);

impl DirectoryLock {
    /// Errors: `InUse` when another process holds it.
    pub(super) fn acquire(directory: &Path) -> Result<Self, StoreError> {
        let name = directory.join("LOCK");
        let file = File::options()
            .create(true)
            .truncate(false)
            .write(true)
            .open(&name)
            .map_err(StoreError::file("opening", &name))?;
        match file.try_lock() {
            Ok(()) => Ok(DirectoryLock(file)),
            Err(TryLockError::WouldBlock) => Err(StoreError::InUse(directory.to_owned())),
            Err(TryLockError::Error(error)) => Err(StoreError::file("locking", &name)(error)),
        }
    }
}

impl Drop for DirectoryLock {
    /// Closing the file is not enough: a child process that was just forked has a copy of the descriptor until it calls
    /// exec, and the lock lasts as long as any copy (flock(2)).
    fn drop(&mut self) {
        self.0.unlock().ok();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lock_is_released_even_if_a_child_process_inherited_it() {
        let directory = tempfile::tempdir().expect("there is room");
        let lock = DirectoryLock::acquire(directory.path()).expect("it is free");
        let copy = lock.0.try_clone().expect("there are files left");
        assert!(matches!(DirectoryLock::acquire(directory.path()), Err(StoreError::InUse(_))));
        drop(lock);
        DirectoryLock::acquire(directory.path()).expect("it is free again");
        drop(copy);
    }
}
