//! Small files in the data directory, for what one node's checks remember across restarts. Losing one loses no data.

use std::fs;
use std::path::{Path, PathBuf};

use livedrop_store::run_blocking;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The default if the file is missing or damaged.
pub(super) fn read<T: DeserializeOwned + Default>(file: &Path) -> T {
    fs::read(file).ok().and_then(|text| serde_json::from_slice(&text).ok()).unwrap_or_default()
}

/// A failure is only logged: a full disk must not stop the checks that report it.
pub(super) async fn write(file: PathBuf, note: &impl Serialize) {
    let text = serde_json::to_vec(note).expect("notes are plain data");
    let write = move || {
        let unfinished = file.with_extension("new");
        if let Err(error) = fs::write(&unfinished, text).and_then(|()| fs::rename(&unfinished, &file)) {
            tracing::warn!(%error, file = %file.display(), "a note of the checks could not be saved");
        }
    };
    drop(run_blocking(write).await);
}
