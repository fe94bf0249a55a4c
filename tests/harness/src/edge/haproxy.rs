//! HAProxy in front of a cluster, balancing over the ready nodes.

use std::process::Command;

use anyhow::Result;
use tempfile::TempDir;

use super::daemon::{Daemon, find};
use super::with_ports;
use crate::cluster::Ports;

/// An HAProxy for one run, stopped when dropped.
pub struct Haproxy {
    ports: Ports,
    _daemon: Daemon,
    _folder: TempDir,
}

impl Haproxy {
    /// Checks that it is installed. Errors: [`super::NotInstalled`].
    pub fn require() -> Result<()> {
        find("haproxy").map(|_| ())
    }

    /// Starts it in front of the nodes at `urls`, and waits until it serves requests.
    ///
    /// Errors: [`super::NotInstalled`].
    pub async fn start(urls: &[String]) -> Result<Self> {
        let (program, ports) = (find("haproxy")?, Ports::reserve(1)?);
        let folder = tempfile::Builder::new().prefix("livedrop-haproxy-").tempdir()?;
        let file = folder.path().join("haproxy.cfg");
        let text = with_ports(include_str!("../../../../cluster-config/edge/haproxy.cfg"), urls);
        let text = text.replace("bind 127.0.0.1:8080", &format!("bind 127.0.0.1:{}", ports.port(0)));
        std::fs::write(&file, text)?;
        // It has to start under a low limit of open files, too.
        let mut command = Command::new("sh");
        command.args(["-c", "ulimit -n 4096 && exec \"$0\" \"$@\""]).arg(program).arg("-db").arg("-f").arg(file);
        let mut daemon = Daemon::start("haproxy", &mut command, folder.path())?;
        daemon.wait_serving(&format!("http://127.0.0.1:{}/readyz", ports.port(0))).await?;
        Ok(Haproxy { ports, _daemon: daemon, _folder: folder })
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }
}
