//! A `livedropd` process, which ends at the latest with the value that holds it.

use std::fs::OpenOptions;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process, waitid};

use crate::wait;

/// A process that is killed when this is dropped.
pub struct KilledOnDrop(pub Child);

impl Drop for KilledOnDrop {
    fn drop(&mut self) {
        // SIGKILL also ends a paused process. Both calls fail only if it has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A node's process and its log file.
pub struct Process {
    child: KilledOnDrop,
    paused: bool,
    log: PathBuf,
}

impl Process {
    /// Starts `livedropd --config CONFIG` with the flags of this node. Both output streams are appended to `log`.
    pub fn start(mut command: Command, config: &Path, own: &[String], log: &Path) -> Result<Self> {
        let words = OpenOptions::new().create(true).append(true).open(log)?;
        // The environment of the shell must not configure the node.
        let inherited = std::env::vars().map(|(name, _)| name).filter(|name| name.starts_with("LIVEDROP"));
        inherited.for_each(|name| {
            command.env_remove(name);
        });
        command.arg("--config").arg(config).args(own);
        // If this process is killed, the pipe is closed and the node stops.
        command.arg("--exit-with-parent").stdin(Stdio::piped());
        command.stdout(words.try_clone()?).stderr(words);
        let child = command.spawn().with_context(|| format!("starting {command:?}"))?;
        Ok(Self { child: KilledOnDrop(child), paused: false, log: log.to_owned() })
    }

    /// Sends SIGKILL and waits for the exit.
    pub fn kill(mut self) -> Result<()> {
        self.child.0.kill()?;
        self.child.0.wait()?;
        Ok(())
    }

    /// Sends SIGTERM and waits for the exit.
    pub async fn stop(mut self, deadline: Duration) -> Result<ExitStatus> {
        self.signal(Signal::TERM)?;
        self.wait_exit(deadline).await
    }

    /// Sends SIGSTOP and waits until the process has stopped or exited. It keeps its connections and answers nothing.
    ///
    /// The signal goes to one thread, and all others keep running until that one gets a CPU.
    pub async fn pause(&mut self, deadline: Duration) -> Result<()> {
        self.paused = true;
        self.signal(Signal::STOP)?;
        let pid = self.pid()?;
        // NOWAIT leaves the exit status to `Child`.
        let options = WaitIdOptions::STOPPED | WaitIdOptions::EXITED | WaitIdOptions::NOHANG | WaitIdOptions::NOWAIT;
        wait::until(&format!("process {} to stop", self.id()), deadline, async || {
            waitid(WaitId::Pid(pid), options)?.map(drop).context("it still runs")
        })
        .await
    }

    pub fn resume(&mut self) -> Result<()> {
        self.paused = false;
        self.signal(Signal::CONT)
    }

    /// The process id.
    pub fn id(&self) -> u32 {
        self.child.0.id()
    }

    pub fn is_paused(&self) -> bool {
        self.paused
    }

    /// Its exit status, if it has exited.
    pub fn try_exit_status(&mut self) -> Result<Option<ExitStatus>> {
        Ok(self.child.0.try_wait()?)
    }

    /// Waits until it exits by itself.
    pub async fn wait_exit(&mut self, deadline: Duration) -> Result<ExitStatus> {
        let what = format!("process {} to end (log: {})", self.child.0.id(), self.log.display());
        wait::until(&what, deadline, async || match self.child.0.try_wait()? {
            Some(status) => Ok(status),
            None => bail!("it still runs"),
        })
        .await
    }

    fn signal(&self, signal: Signal) -> Result<()> {
        let pid = self.pid()?;
        kill_process(pid, signal).with_context(|| format!("signalling process {pid:?}"))
    }

    fn pid(&self) -> Result<Pid> {
        i32::try_from(self.id()).ok().and_then(Pid::from_raw).context("a child has a process id")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::STATE_TIMEOUT;

    #[tokio::test]
    async fn a_process_has_stopped_when_its_pause_returns() {
        let folder = tempfile::tempdir().unwrap();
        // It waits for its input, so each signal has to wake it up first.
        let mut command = Command::new("sh");
        command.args(["-c", "read -r line", "sh"]);
        let mut process = Process::start(command, folder.path(), &[], &folder.path().join("log")).unwrap();
        for _ in 0..50 {
            process.pause(STATE_TIMEOUT).await.unwrap();
            let status = std::fs::read_to_string(format!("/proc/{}/status", process.id())).unwrap();
            assert!(status.contains("State:\tT"), "{status}");
            process.resume().unwrap();
        }
    }
}
