//! `livedropd demo`: its process and its output.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;
use std::sync::mpsc::{Receiver, channel};
use std::time::Instant;

use anyhow::{Result, bail};
use rustix::process::{Pid, Signal, kill_process};

use super::{Ports, STATE_TIMEOUT, binary, conversion_timeout};
use crate::wait;

/// A demo of three nodes. It is stopped when this is dropped, and its nodes with it.
pub struct Demo {
    pub process: Child,
    /// Behind a lock, so that several tests can share a demo.
    lines: Mutex<Receiver<String>>,
}

impl Demo {
    /// The number of ports that it needs: first those for clients, then those for peers.
    pub const PORTS: u16 = 6;

    /// The command that starts it in `directory`; without ports, on those of its last start.
    pub fn command(directory: &Path, ports: Option<&Ports>) -> Result<Command> {
        let mut command = Command::new(binary::find("livedropd")?);
        command.args(["demo", "--dir"]).arg(directory);
        // For its nodes. To hash passwords at the usual cost would keep the processors busy.
        command.env("LIVEDROP_AUTH__PASSWORD_MEMORY_KIB", "64").env("LIVEDROP_AUTH__PASSWORD_PASSES", "1");
        command.env("LIVEDROP_PICTURES__CONVERSION_TIMEOUT_MS", conversion_timeout().as_millis().to_string());
        if let Some(ports) = ports {
            command.args(["--http-base", &ports.port(0).to_string(), "--peer-base", &ports.port(3).to_string()]);
        }
        Ok(command)
    }

    pub fn start(directory: &Path, ports: Option<&Ports>) -> Result<Self> {
        Self::run(Self::command(directory, ports)?)
    }

    /// Starts it by its [`command`](Self::command), which may have further settings.
    pub fn run(mut command: Command) -> Result<Self> {
        let mut process = command.stdout(Stdio::piped()).spawn()?;
        let output = BufReader::new(process.stdout.take().expect("its output is piped"));
        let (sender, lines) = channel();
        // Its output is read continuously, so that it never blocks.
        std::thread::spawn(move || output.lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
        Ok(Demo { process, lines: Mutex::new(lines) })
    }

    /// Waits for a line with this prefix, and returns all lines up to it.
    pub fn wait_line(&mut self, begins: &str) -> Result<Vec<String>> {
        let lines = self.lines.get_mut().expect("no panic while it is locked");
        let deadline = Instant::now() + wait::stretched(STATE_TIMEOUT);
        let mut lines_read = Vec::new();
        while !lines_read.last().is_some_and(|line: &String| line.starts_with(begins)) {
            match lines.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
                Ok(line) => lines_read.push(line),
                Err(error) => bail!("no line begins with {begins:?}: {error}; the output was {lines_read:#?}"),
            }
        }
        Ok(lines_read)
    }

    pub fn signal(&self, signal: Signal) -> Result<()> {
        Ok(kill_process(Pid::from_child(&self.process), signal)?)
    }
}

impl Drop for Demo {
    fn drop(&mut self) {
        // Both calls fail only if it has just exited.
        if let Ok(None) = self.process.try_wait() {
            let _ = self.signal(Signal::TERM);
            let _ = self.process.wait();
        }
    }
}
