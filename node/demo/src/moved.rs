//! A demo whose directory was moved or copied. Its configuration has absolute paths, so that a node can be started by
//! hand from anywhere; they still lead to the former directory.

use std::path::{Path, PathBuf};

use super::certificates;
use super::plan::toml_string;

/// What the demo's configuration names in its directory: the data, and below the files in the certificate folder.
pub(super) const DATA_DIR: &str = "node-{id}";
pub(super) const TLS_FILES: [&str; 3] = ["authority.pem", "node-{id}.pem", "node-{id}.key"];

/// The configuration with the paths of `directory`, if it was written for another one. Paths that were edited stay.
pub(super) fn relocated(configuration: &str, directory: &Path) -> Option<String> {
    let data_dir = configuration.lines().find_map(|line| line.strip_prefix("data_dir = "))?;
    let data_dir: PathBuf = serde_json::from_str(data_dir).ok()?;
    let former = data_dir.parent().filter(|former| data_dir.ends_with(DATA_DIR) && *former != directory)?;
    let (from, to) = (quoted_paths(former)?, quoted_paths(directory)?);
    // Otherwise `data_dir` was edited to keep the data elsewhere.
    let is_unedited = from.iter().all(|path| configuration.contains(path));
    let has_moved = directory.join("node-1").is_dir() && !former.join("node-1").exists();
    let replace = |text: String, (from, to): (&String, &String)| text.replace(from, to);
    (is_unedited || has_moved).then(|| from.iter().zip(&to).fold(configuration.to_owned(), replace))
}

/// The paths of a demo in `directory`, as its configuration has them.
fn quoted_paths(directory: &Path) -> Option<Vec<String>> {
    let files = TLS_FILES.map(|name| certificates::folder(directory).join(name));
    files.iter().chain([&directory.join(DATA_DIR)]).map(|path| path.to_str().map(toml_string)).collect()
}
