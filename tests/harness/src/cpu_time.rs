//! The CPU time of processes, from the kernel's accounting.

use std::time::Duration;

use anyhow::{Context, Result};

/// The unit of times in `/proc` (`USER_HZ`).
const TICK: Duration = Duration::from_millis(10);

/// What a process has used since it started, in user mode and in the kernel.
pub fn of_process(id: u32) -> Result<Duration> {
    let path = format!("/proc/{id}/stat");
    let stat = std::fs::read_to_string(&path).with_context(|| format!("reading {path}"))?;
    // The second field is the name, which may contain spaces; the times are fields 14 and 15.
    let (_, fields) = stat.rsplit_once(") ").with_context(|| format!("{path}: {stat}"))?;
    Ok(TICK * fields.split(' ').skip(11).take(2).map(str::parse::<u32>).sum::<Result<u32, _>>()?)
}
