//! Atomic file operations: after a crash a file has either its old or its new content.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use crate::StoreError;

/// Writes `bytes` to a temporary file, syncs it, renames it to `path`, and syncs the directory.
pub(crate) fn write_atomically(path: &Path, bytes: &[u8]) -> Result<(), StoreError> {
    let temporary = path.with_extension("tmp");
    let mut file = File::create(&temporary).map_err(StoreError::file("creating", &temporary))?;
    file.write_all(bytes).map_err(StoreError::file("writing", &temporary))?;
    file.sync_all().map_err(StoreError::file("syncing", &temporary))?;
    fs::rename(&temporary, path).map_err(StoreError::file("renaming to", path))?;
    sync_directory(parent(path))
}

/// The text of a small file; `None` when it does not exist. Bytes that are not UTF-8 are replaced, so that the caller
/// reports the file as corrupt and not as unreadable.
pub(crate) fn read_text(path: &Path) -> Result<Option<String>, StoreError> {
    match fs::read(path) {
        Ok(bytes) => Ok(Some(String::from_utf8_lossy(&bytes).into_owned())),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(StoreError::file("reading", path)(error)),
    }
}

/// Makes created, renamed and removed entries of `directory` durable.
pub(crate) fn sync_directory(directory: &Path) -> Result<(), StoreError> {
    File::open(directory).and_then(|file| file.sync_all()).map_err(StoreError::file("syncing", directory))
}

pub(crate) fn create_directory(path: &Path) -> Result<(), StoreError> {
    fs::create_dir_all(path).map_err(StoreError::file("creating", path))
}

/// Renames a directory durably. After a crash it has one of the two names.
pub(crate) fn rename_directory(from: &Path, to: &Path) -> Result<(), StoreError> {
    fs::rename(from, to).map_err(StoreError::file("renaming to", to))?;
    sync_directory(parent(to))
}

/// Removes a directory with its contents. It is no error when it does not exist.
pub(crate) fn remove_directory(path: &Path) -> Result<(), StoreError> {
    match fs::remove_dir_all(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(StoreError::file("removing", path)(error)),
        _ => Ok(()),
    }
}

/// The sorted names of the entries of a directory.
pub(crate) fn file_names(directory: &Path) -> Result<Vec<String>, StoreError> {
    let mut names = Vec::new();
    for entry in fs::read_dir(directory).map_err(StoreError::file("listing", directory))? {
        let entry = entry.map_err(StoreError::file("listing", directory))?;
        names.push(entry.file_name().to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}

fn parent(path: &Path) -> &Path {
    path.parent().expect("files of the store are in a directory")
}
