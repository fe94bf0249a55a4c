//! Finds the binaries under test.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};

/// The path of `name`: from the variable with its name in capitals (`LIVEDROPD`, `LIVEDROPCTL`), else in this program's
/// folder or above it. Cargo puts a test program into `build/PACKAGE/HASH/out`, below the binaries of the same build.
pub fn find(name: &str) -> Result<PathBuf> {
    if let Some(path) = std::env::var_os(name.to_uppercase()) {
        let path = PathBuf::from(path);
        if !path.is_file() {
            bail!("{} names {}, which is not a file", name.to_uppercase(), path.display());
        }
        return Ok(path);
    }
    let own = std::env::current_exe().context("finding this program")?;
    let folders = own.ancestors().skip(1).take(5);
    let found = folders.map(|folder: &Path| folder.join(name)).find(|path| path.is_file());
    found.with_context(|| {
        format!("{name} is not beside {}; Cargo builds it unless `--package` or `--lib` leaves it out", own.display())
    })
}
