//! Process limits and disk space.

use std::path::Path;

use rustix::fs::statvfs;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the limit of open files to the maximum, since every connection and every database table needs one, and
/// disables core dumps, because memory contains passwords and keys.
///
/// Errors are logged only.
pub fn set_process_limits() {
    let files = getrlimit(Resource::Nofile);
    let all = Rlimit { current: files.maximum, maximum: files.maximum };
    if let Err(error) = setrlimit(Resource::Nofile, all) {
        // Nothing has failed yet. A node that reaches the limit reports that it is full.
        let allowed = files.current;
        tracing::warn!(name: livedrop_telemetry::UNLISTED, %error, allowed, "cannot raise the number of open files");
    }
    let maximum = getrlimit(Resource::Core).maximum;
    if let Err(error) = setrlimit(Resource::Core, Rlimit { current: Some(0), maximum }) {
        tracing::warn!(%error, "cannot disable core dumps");
    }
}

/// Files that are no connections of clients: tables of the databases, the search index, other nodes and services.
const OTHER_FILES: u64 = 2_000;

/// How many connections of clients the limit of open files allows. A node would end if its databases could not open a
/// table.
pub fn connections_max() -> usize {
    connections_within(getrlimit(Resource::Nofile).current)
}

fn connections_within(files: Option<u64>) -> usize {
    let connections = files.map_or(u64::MAX, |files| files - OTHER_FILES.min(files / 2));
    usize::try_from(connections).unwrap_or(usize::MAX)
}

/// The space on a disk, as far as this process may use it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DiskSpace {
    pub free_bytes: u64,
    pub bytes: u64,
}

/// The disk space of a folder's file system; `None` if unknown.
pub fn disk_space(folder: &Path) -> Option<DiskSpace> {
    let stats = statvfs(folder).ok()?;
    Some(DiskSpace { free_bytes: stats.f_bavail * stats.f_frsize, bytes: stats.f_blocks * stats.f_frsize })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_file_limit_is_raised_and_core_dumps_are_disabled() {
        set_process_limits();
        let files = getrlimit(Resource::Nofile);
        assert_eq!(files.current, files.maximum);
        assert_eq!(getrlimit(Resource::Core).current, Some(0));
    }

    #[test]
    fn connections_leave_files_for_the_databases() {
        let allowed = [Some(1_048_576), Some(20_000), Some(1_024), None].map(connections_within);
        assert_eq!(allowed, [1_046_576, 18_000, 512, usize::MAX]);
    }
}
