//! Processors for a leader alone, as if it had a machine of its own.

use anyhow::{Context, Result};
use rustix::io::Errno;
use rustix::process::Pid;
use rustix::thread::{CpuSet, sched_getaffinity, sched_setaffinity};

use super::Cluster;

impl Cluster {
    /// Leaves half of the processors to the leader. The followers share the others with the threads of this program that
    /// have this name. The clients use whatever is free. Returns whether there is more than one processor to divide.
    pub fn separate_leader(&self, leader: usize, thread_name: &str) -> Result<bool> {
        let Some((leaders, others)) = halves()? else { return Ok(false) };
        for id in self.running() {
            let processors = if id == leader { &leaders } else { &others };
            place_threads(self.process_id(id)?, None, processors)?;
        }
        place_threads(std::process::id(), Some(thread_name), &others)?;
        Ok(true)
    }
}

/// The processors that this program may use, in two parts. `None` if there is only one.
fn halves() -> Result<Option<(CpuSet, CpuSet)>> {
    let allowed = sched_getaffinity(None)?;
    let allowed: Vec<usize> = (0..CpuSet::MAX_CPU).filter(|cpu| allowed.is_set(*cpu)).collect();
    let set_of = |cpus: &[usize]| {
        let mut set = CpuSet::new();
        cpus.iter().for_each(|cpu| set.set(*cpu));
        set
    };
    let (first, second) = allowed.split_at(allowed.len() / 2);
    Ok((!first.is_empty()).then(|| (set_of(first), set_of(second))))
}

/// Moves the threads of a process, or those with a name. Threads that they start later begin where they are.
fn place_threads(process: u32, name: Option<&str>, processors: &CpuSet) -> Result<()> {
    for thread in std::fs::read_dir(format!("/proc/{process}/task"))? {
        let thread = thread?;
        // Threads end at any time.
        let Ok(its_name) = std::fs::read_to_string(thread.path().join("comm")) else { continue };
        if name.is_some_and(|name| name != its_name.trim_end()) {
            continue;
        }
        let id = Pid::from_raw(thread.file_name().to_string_lossy().parse()?);
        match sched_setaffinity(id, processors) {
            Ok(()) | Err(Errno::SRCH) => {}
            Err(error) => return Err(error).context("choosing the processors of a thread"),
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    #[test]
    fn threads_are_placed_by_their_name() {
        let Some((_, second)) = halves().unwrap() else { return };
        let before = sched_getaffinity(None).unwrap();
        let ((started, wait_start), (placed, wait_placed)) = (mpsc::channel(), mpsc::channel());
        let there = move || {
            started.send(()).unwrap();
            wait_placed.recv().unwrap();
            sched_getaffinity(None).unwrap()
        };
        let thread = std::thread::Builder::new().name("elsewhere".to_owned()).spawn(there).unwrap();
        wait_start.recv().unwrap();
        place_threads(std::process::id(), Some("elsewhere"), &second).unwrap();
        placed.send(()).unwrap();
        assert_eq!(thread.join().unwrap(), second);
        assert!(before != second && sched_getaffinity(None).unwrap() == before);
    }
}
