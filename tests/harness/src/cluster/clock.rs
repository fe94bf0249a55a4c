//! Changes a node's wall clock while it runs, with a preloaded library that overrides the system's functions. The
//! monotonic clock is unchanged, as on any machine.

use std::fs::OpenOptions;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result};

use super::Cluster;
use crate::gateway::since_epoch;

/// libfaketime would deadlock with an allocator that reads the clock during startup.
const SOURCE: &str = include_str!("clock.c");

/// Compiles the library into a folder; none without a C compiler.
pub(super) fn build_library(folder: &Path) -> Option<PathBuf> {
    let library = folder.join("clock.so");
    let mut compiler = Command::new("cc");
    compiler.args(["-shared", "-fPIC", "-O2", "-x", "c", "-", "-o"]).arg(&library);
    let mut compiler = compiler.stdin(Stdio::piped()).stderr(Stdio::null()).spawn().ok()?;
    compiler.stdin.take()?.write_all(SOURCE.as_bytes()).ok()?;
    compiler.wait().ok()?.success().then_some(library)
}

/// Makes a program read the wall clock offset from a file.
pub(super) fn use_clock_file(command: &mut Command, library: &Path, file: &Path) {
    command.env("LD_PRELOAD", library).env("MOVED_CLOCK", file);
}

impl Cluster {
    pub fn has_own_clocks(&self) -> bool {
        self.clocks.is_some()
    }

    /// Whether its nodes ignore a clock that is wrong.
    pub fn has_guarded_clocks(&self) -> bool {
        self.guarded_clocks
    }

    /// Sets the offset of a node's clock to the system's, in seconds, at once.
    pub fn move_clock(&self, id: usize, by_seconds: i64) -> Result<()> {
        // In place: the node has the file mapped, and eight bytes are written at once.
        let file = OpenOptions::new().create(true).truncate(false).write(true).open(self.clock_file(id));
        let by_ns = (by_seconds * 1_000_000_000).to_ne_bytes();
        file.and_then(|mut file| file.write_all(&by_ns)).context("putting a clock")
    }

    /// Sets the clocks of all running nodes to a time since the Unix epoch, less a part of a second. Returns how far they
    /// are ahead of this machine's.
    pub fn set_clocks(&self, to: Duration) -> Result<Duration> {
        let seconds = to.saturating_sub(since_epoch()).as_secs();
        self.running().into_iter().try_for_each(|id| self.move_clock(id, i64::try_from(seconds)?))?;
        Ok(Duration::from_secs(seconds))
    }

    pub(super) fn clock_file(&self, id: usize) -> PathBuf {
        self.folder().join(format!("clock-{id}"))
    }
}
