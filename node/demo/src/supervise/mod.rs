//! Supervises child processes: starts them, restarts them with backoff, and stops them on request.
//!
//! Only the parent holds the other end of a child's standard input. When the parent dies, even by SIGKILL, the child
//! reads the end of the input and exits, so no process is left behind.
//!
//! ```text
//!            start                exits
//!   (new) ─────────► running ──────────────► waiting (1 s … 5 s) ──► running …
//!                      │  stop  │ refused to start (exit 2, 78 or 79)
//!                      ▼        ▼
//!            SIGTERM, timeout, given up: a restart would fail in the same way
//!            SIGKILL
//! ```

mod backoff;

use std::ffi::OsString;
use std::fs::{File, OpenOptions};
use std::io;
use std::path::PathBuf;
use std::process::{ExitStatus, Stdio};
use std::time::Duration;

use livedrop_config::exit_codes::{EXIT_CONFIGURATION, EXIT_DATA_REFUSED, EXIT_REMOVED};
use rustix::process::{Pid, Signal, kill_process};
use tokio::process::{Child, Command};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use crate::lock_file;
use backoff::RestartBackoff;

const LOCK_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A child process to supervise.
#[derive(Clone, Debug)]
pub struct Program {
    /// Identifies the child in events.
    pub node: u64,
    pub executable: PathBuf,
    pub arguments: Vec<OsString>,
    /// Standard output and standard error are appended to this file.
    pub log: PathBuf,
    /// Contains the process id while the child runs. While another process has a [lock](lock_file) on it, a child that
    /// has exited is not restarted.
    pub pid_file: PathBuf,
}

/// A change of a child's state.
#[derive(Debug)]
pub enum Event {
    Started {
        node: u64,
        pid: u32,
    },
    /// It exited unexpectedly and is restarted after a delay.
    Ended {
        node: u64,
        pid: u32,
        status: ExitStatus,
    },
    /// It refused to start, and a restart would fail in the same way. It is not restarted.
    GivenUp {
        node: u64,
        pid: u32,
        status: ExitStatus,
    },
}

/// Keeps one child alive until `stop`; returns when the child has exited.
///
/// `kill_after` is the time between SIGTERM and SIGKILL. Errors: the program or its files cannot be opened.
pub async fn supervise(
    program: Program,
    kill_after: Duration,
    events: mpsc::Sender<Event>,
    stop: CancellationToken,
) -> io::Result<()> {
    let node = program.node;
    let mut backoff = RestartBackoff::default();
    while !stop.is_cancelled() {
        let began = Instant::now();
        let mut child = start(&program)?;
        // Kept open until the child has exited, since its end tells the child that the parent is gone. Taken out
        // because `wait` would close it.
        let lifeline = child.stdin.take();
        let pid = child.id().expect("a child has a process id until it was waited for");
        std::fs::write(&program.pid_file, format!("{pid}\n"))?;
        // The receiver may be gone while the child is being stopped.
        let _ = events.send(Event::Started { node, pid }).await;

        let status = tokio::select! {
            status = child.wait() => status?,
            () = stop.cancelled() => {
                end(&mut child, pid, kill_after).await?;
                break;
            }
        };
        drop(lifeline);
        if status.code().is_some_and(is_refusal) {
            let _ = events.send(Event::GivenUp { node, pid, status }).await;
            break;
        }
        let restart_in = backoff.delay_after(began.elapsed());
        let _ = events.send(Event::Ended { node, pid, status }).await;
        // Ends early on `stop`, which the loop condition checks.
        let _ = timeout(restart_in, stop.cancelled()).await;
        while lock_file::is_locked(&program.pid_file) && !stop.is_cancelled() {
            sleep(LOCK_POLL_INTERVAL).await;
        }
    }
    remove_if_there(&program.pid_file)
}

fn start(program: &Program) -> io::Result<Child> {
    let log = open_log(program)?;
    Command::new(&program.executable)
        .args(&program.arguments)
        .stdin(Stdio::piped())
        .stdout(log.try_clone()?)
        .stderr(log)
        // Its own process group, so that Ctrl-C only reaches the parent, which then stops the children in order.
        .process_group(0)
        .spawn()
        .map_err(|error| {
            io::Error::new(error.kind(), format!("cannot start {}: {error}", program.executable.display()))
        })
}

fn open_log(program: &Program) -> io::Result<File> {
    OpenOptions::new().create(true).append(true).open(&program.log)
}

/// Sends SIGTERM, and SIGKILL after the timeout.
async fn end(child: &mut Child, pid: u32, kill_after: Duration) -> io::Result<()> {
    let pid = Pid::from_raw(pid.cast_signed()).expect("a process id is not 0");
    // It may have exited just now, but the process id is reserved until it was waited for.
    let _ = kill_process(pid, Signal::TERM);
    if timeout(kill_after, child.wait()).await.is_err() {
        child.kill().await?;
    }
    Ok(())
}

fn is_refusal(code: i32) -> bool {
    [EXIT_CONFIGURATION, EXIT_DATA_REFUSED, EXIT_REMOVED].map(i32::from).contains(&code)
}

fn remove_if_there(path: &std::path::Path) -> io::Result<()> {
    match std::fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests;
