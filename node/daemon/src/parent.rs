//! A supervised node, as in a demo, exits when its parent is gone.

use std::io::Read;
use std::time::Duration;

use rustix::process::{Signal, getpid, kill_process};

/// Timeout of the graceful shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(20);

/// Starts a thread that sends SIGTERM to this process when standard input ends, because then the parent is gone.
///
/// The kernel's own signal for this (PR_SET_PDEATHSIG) can only be set between fork and exec, which requires unsafe
/// code, and it refers to the forking thread instead of the process.
pub fn stop_when_stdin_closes() -> std::io::Result<()> {
    let watch = || {
        let mut nothing = [0; 64];
        let mut input = std::io::stdin().lock();
        // Input is ignored; an error counts as the end.
        while input.read(&mut nothing).is_ok_and(|length| length > 0) {}
        // Cannot fail: a process may signal itself.
        let _ = kill_process(getpid(), Signal::TERM);
        std::thread::sleep(SHUTDOWN_TIMEOUT);
        std::process::abort();
    };
    std::thread::Builder::new().name("parent-watch".to_owned()).spawn(watch).map(drop)
}
