//! Describes the machine, which belongs to every result.

use std::path::Path;

use serde::Serialize;

#[derive(Debug, Clone, Serialize)]
pub struct Machine {
    pub processor: String,
    pub processors: usize,
    pub memory_gib: u64,
    pub system: String,
    /// The file system that all stores write to.
    pub disk: String,
}

impl Machine {
    /// This machine; `folder` is where the stores have their data.
    pub fn read(folder: &Path) -> Self {
        let read = |path: &str| std::fs::read_to_string(path).unwrap_or_default();
        let value = |text: &str, name: &str| {
            let line = text.lines().find(|line| line.starts_with(name));
            line.and_then(|line| line.split_once(':')).map(|(_, value)| value.trim().to_owned())
        };
        let memory_kib: Option<u64> = value(&read("/proc/meminfo"), "MemTotal")
            .and_then(|text| text.split(' ').next().and_then(|number| number.parse().ok()));
        Machine {
            processor: value(&read("/proc/cpuinfo"), "model name").unwrap_or_else(|| std::env::consts::ARCH.to_owned()),
            processors: std::thread::available_parallelism().map_or(1, usize::from),
            memory_gib: memory_kib.unwrap_or_default().div_ceil(1 << 20),
            system: format!("Linux {}", read("/proc/sys/kernel/osrelease").trim()),
            // Mount points have no symbolic links.
            disk: file_system(&read("/proc/mounts"), &folder.canonicalize().unwrap_or_default()),
        }
    }

    /// Whether the stores write to memory.
    pub fn has_data_in_memory(&self) -> bool {
        ["tmpfs", "ramfs"].contains(&self.disk.as_str())
    }

    pub fn summary(&self) -> String {
        let Machine { processor, processors, memory_gib, system, disk } = self;
        format!("{processor}, {processors} processors, {memory_gib} GiB, {system}, data on {disk}")
    }
}

/// The type of the file system of a folder: that of the longest matching mount point.
fn file_system(mounts: &str, folder: &Path) -> String {
    let mounts = mounts.lines().filter_map(|line| {
        let mut words = line.split(' ').skip(1);
        Some((words.next()?, words.next()?))
    });
    let above = mounts.filter(|(point, _)| folder.starts_with(point));
    above.max_by_key(|(point, _)| point.len()).map_or("an unknown disk", |(_, kind)| kind).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_file_system_is_that_of_the_nearest_mount() {
        let mounts = "/dev/vda / ext4 rw 0 0\ntmpfs /tmp tmpfs rw 0 0\n/dev/vdb /tmpest xfs rw 0 0\n";
        assert_eq!(file_system(mounts, Path::new("/tmp/run")), "tmpfs");
        assert_eq!(file_system(mounts, Path::new("/var/tmp")), "ext4");
    }
}
