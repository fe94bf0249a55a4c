//! Child processes of the benchmark. Each is stopped when the measurement ends, also after an error.

use std::fs::File;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, bail, ensure};
use rustix::process::{Pid, Resource, Rlimit, Signal, getrlimit, kill_process, setrlimit};

use crate::interrupt;
use crate::processor::{Part, Role};

/// How long a program may take to start or to stop.
const TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A running program, which is stopped when this is dropped.
pub struct Process {
    child: Child,
    name: String,
    stop_signal: StopSignal,
    log: Log,
}

/// The signal for an immediate, clean shutdown.
#[derive(Debug, Clone, Copy)]
pub enum StopSignal {
    Terminate,
    Interrupt,
}

impl StopSignal {
    /// Makes the kernel send the signal when this process is killed: an argument of `setpriv`.
    pub fn setpriv_flag(self) -> &'static str {
        match self {
            StopSignal::Terminate => "--pdeathsig=TERM",
            StopSignal::Interrupt => "--pdeathsig=INT",
        }
    }

    fn signal(self) -> Signal {
        match self {
            StopSignal::Terminate => Signal::TERM,
            StopSignal::Interrupt => Signal::INT,
        }
    }
}

/// The output of a program.
#[derive(Clone)]
pub struct Log(PathBuf);

impl Log {
    pub fn read(&self) -> String {
        std::fs::read_to_string(&self.0).unwrap_or_default()
    }
}

impl Process {
    /// Starts a program; its output goes to `<name>.log` in `folder`.
    pub fn start(name: &str, folder: &Path, stop_signal: StopSignal, command: &Command) -> anyhow::Result<Self> {
        let log = folder.join(format!("{name}.log"));
        let output = File::create(&log)?;
        let mut whole = Command::new("setpriv");
        whole.arg(stop_signal.setpriv_flag()).arg(command.get_program()).args(command.get_args());
        whole.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        whole.current_dir(command.get_current_dir().unwrap_or(Path::new(".")));
        whole.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
        let child = whole.spawn().with_context(|| format!("{name} cannot be started"))?;
        Ok(Process { child, name: name.to_owned(), stop_signal, log: Log(log) })
    }

    /// Polls until `is_so`, and fails when the program ends before.
    pub fn wait_until(&mut self, what: &str, mut is_so: impl FnMut() -> bool) -> anyhow::Result<()> {
        let began = Instant::now();
        while !is_so() {
            if let Some(status) = self.child.try_wait()? {
                bail!("{} ended with {status} before {what}:\n{}", self.name, self.log.read());
            }
            interrupt::check()?;
            ensure!(
                began.elapsed() < TIMEOUT,
                "{} is running, but it took too long until {what}:\n{}",
                self.name,
                self.log.read()
            );
            std::thread::sleep(POLL_INTERVAL);
        }
        Ok(())
    }

    pub fn wait_until_listening(&mut self, at: SocketAddr) -> anyhow::Result<()> {
        self.wait_until(&format!("it listened at {at}"), || TcpStream::connect(at).is_ok())
    }

    pub fn is_running(&mut self) -> anyhow::Result<bool> {
        Ok(self.child.try_wait()?.is_none())
    }

    pub fn log(&self) -> Log {
        self.log.clone()
    }

    /// This process as one whose processor time is measured.
    pub fn part(&self, role: Role) -> Part {
        Part { name: self.name.clone(), pid: self.child.id(), role }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let began = Instant::now();
        // Neither call can fail for a child that was not waited for yet.
        let _ = kill_process(Pid::from_child(&self.child), self.stop_signal.signal());
        while matches!(self.child.try_wait(), Ok(None)) {
            if began.elapsed() > TIMEOUT {
                eprintln!("{} does not stop; killing it", self.name);
                let _ = self.child.kill();
                let _ = self.child.wait();
                return;
            }
            std::thread::sleep(POLL_INTERVAL);
        }
    }
}

/// Raises the limit of open files, which child processes inherit, to at least `wanted`.
pub fn raise_open_files_limit(wanted: u64) -> anyhow::Result<()> {
    let limit = getrlimit(Resource::Nofile);
    if limit.current.is_some_and(|current| current < wanted) {
        let raised = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), ..limit });
        raised.with_context(|| format!("{wanted} open files are needed: raise the limit (ulimit -Hn)"))?;
    }
    Ok(())
}

/// Free addresses on loopback. Two calls may return the same ones, so request all at once.
pub fn free_addresses<const COUNT: usize>() -> anyhow::Result<[SocketAddr; COUNT]> {
    // All are bound until the last is found, so that they differ.
    let listeners = [(); COUNT].map(|()| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)));
    let addresses: Result<Vec<SocketAddr>, _> = listeners.iter().flatten().map(TcpListener::local_addr).collect();
    addresses?.try_into().ok().context("there are no free ports")
}

/// The first of `count` consecutive free ports. Outgoing connections have higher ones, so a cluster that starts again
/// finds its own free.
pub fn consecutive_free_ports(count: u16) -> anyhow::Result<u16> {
    let is_free = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
    let mut rows = (20_000..32_000).step_by(count.into());
    let first = rows.find(|first| (*first..first + count).all(is_free));
    first.with_context(|| format!("there are no {count} consecutive free ports"))
}

/// The path of an installed program, also outside of `PATH`.
pub fn find_program(program: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut folders: Vec<PathBuf> = std::env::split_paths(&path).collect();
    folders.extend(["/usr/sbin", "/usr/local/sbin"].map(PathBuf::from));
    // Each version of Postgres has its own folder, which is not in `PATH`.
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let mut versions: Vec<PathBuf> = versions.map(|version| version.path().join("bin")).collect();
    versions.sort();
    folders.extend(versions.into_iter().rev());
    folders.into_iter().map(|folder| folder.join(program)).find(|path| path.is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_is_stopped_when_it_is_dropped() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("sleep");
        command.arg("600");
        let process = Process::start("sleeper", folder.path(), StopSignal::Terminate, &command).unwrap();
        let entry = PathBuf::from(format!("/proc/{}", process.child.id()));
        assert!(entry.exists());
        drop(process);
        assert!(!entry.exists());
    }

    #[test]
    fn an_early_exit_is_reported_with_its_output() {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new("sh");
        command.args(["-c", "echo the disk is full; exit 3"]);
        let mut process = Process::start("store", folder.path(), StopSignal::Terminate, &command).unwrap();
        let error = process.wait_until("it listened", || false).unwrap_err().to_string();
        assert!(error.contains("exit status: 3 before it listened") && error.contains("the disk is full"), "{error}");
    }
}
