//! HAProxy in front of a cluster, balancing over the ready nodes.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use tempfile::TempDir;

use super::daemon::{Daemon, find};
use super::with_ports;
use crate::cluster::Ports;

const CONFIGURATION: &str = include_str!("../../../../cluster-config/edge/haproxy.cfg");
const RELAY: &str = include_str!("../../../../cluster-config/edge/varnish-tls.cfg");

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
        Self::start_with(urls, None).await
    }

    /// As [`Haproxy::start`], for nodes with TLS whose CA is in this file.
    pub async fn start_with_tls(urls: &[String], authority: &Path) -> Result<Self> {
        Self::start_with(urls, Some(authority)).await
    }

    async fn start_with(urls: &[String], authority: Option<&Path>) -> Result<Self> {
        let ports = Ports::reserve(1)?;
        let folder = tempfile::Builder::new().prefix("livedrop-haproxy-").tempdir()?;
        let text = with_ports(CONFIGURATION, urls);
        let text = text.replace("bind 127.0.0.1:8080", &format!("bind 127.0.0.1:{}", ports.port(0)));
        let mut command = command(&text, folder.path())?;
        if let Some(authority) = authority {
            command.env("LIVEDROP_AUTHORITY", authority);
        }
        let mut daemon = Daemon::start("haproxy", &mut command, folder.path())?;
        daemon.wait_serving(&format!("http://127.0.0.1:{}/readyz", ports.port(0))).await?;
        Ok(Haproxy { ports, _daemon: daemon, _folder: folder })
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }
}

/// An HAProxy that offers three nodes with TLS in plain HTTP, for Varnish. It is stopped when dropped.
pub struct TlsRelay {
    /// One for each node.
    pub urls: Vec<String>,
    _daemon: Daemon,
    _ports: Ports,
    _folder: TempDir,
}

impl TlsRelay {
    /// Errors: [`super::NotInstalled`].
    pub async fn start(nodes: &[SocketAddr], authority: &Path) -> Result<Self> {
        let ports = Ports::reserve(3)?;
        let urls: Vec<String> = (0..3).map(|place| format!("http://127.0.0.1:{}", ports.port(place))).collect();
        let mut text = with_ports(RELAY, &urls);
        for (id, node) in (1..=3).zip(nodes) {
            text = text.replace(&format!("10.0.0.{id}:8080"), &node.to_string());
        }
        ensure_replaced(&text)?;

        let folder = tempfile::Builder::new().prefix("livedrop-haproxy-").tempdir()?;
        let mut command = command(&text, folder.path())?;
        let mut daemon = Daemon::start("haproxy", command.env("LIVEDROP_AUTHORITY", authority), folder.path())?;
        daemon.wait_serving(&format!("{}/readyz", urls[0])).await?;
        Ok(TlsRelay { urls, _daemon: daemon, _ports: ports, _folder: folder })
    }
}

/// The two public ports of a shop with `[https]`.
#[derive(Clone, Copy)]
pub struct PortPair {
    pub https: u16,
    pub http: u16,
}

/// An HAProxy that passes TLS through, stopped when dropped.
pub struct HaproxyForHttps {
    _daemon: Daemon,
    _folder: TempDir,
}

impl HaproxyForHttps {
    /// It listens on 127.0.0.1. The voters are expected at 127.0.0.2 to 4, and the learners from 127.0.0.101.
    ///
    /// Errors: [`super::NotInstalled`].
    pub fn start(own: PortPair, nodes: PortPair) -> Result<Self> {
        let mut text = CONFIGURATION
            .replace("[::]:443 v4v6", &format!("127.0.0.1:{}", own.https))
            .replace("[::]:80 v4v6", &format!("127.0.0.1:{}", own.http));
        for listed in (1..=3).chain(101..=105) {
            let machine = if listed <= 3 { listed + 1 } else { listed };
            text = text
                .replace(&format!("10.0.0.{listed}:443"), &format!("127.0.0.{machine}:{}", nodes.https))
                .replace(&format!("10.0.0.{listed}:80"), &format!("127.0.0.{machine}:{}", nodes.http));
        }
        ensure_replaced(&text)?;
        let folder = tempfile::Builder::new().prefix("livedrop-haproxy-").tempdir()?;
        let daemon =
            Daemon::start("haproxy", command(&text, folder.path())?.env("LIVEDROP_HTTPS", "1"), folder.path())?;
        Ok(HaproxyForHttps { _daemon: daemon, _folder: folder })
    }
}

/// Writes the configuration into `folder`, and returns the command that runs it.
fn command(configuration: &str, folder: &Path) -> Result<Command> {
    let file = folder.join("haproxy.cfg");
    std::fs::write(&file, configuration)?;
    // It has to start under a low limit of open files, too.
    let mut command = Command::new("sh");
    command.args(["-c", "ulimit -n 4096 && exec \"$0\" \"$@\""]).arg(find("haproxy")?).arg("-db").arg("-f").arg(file);
    command.env_remove("LIVEDROP_HTTPS").env_remove("LIVEDROP_AUTHORITY");
    Ok(command)
}

/// Fails if a configuration would still use one of the example's addresses.
fn ensure_replaced(text: &str) -> Result<()> {
    let settings = text.lines().map(str::trim_start);
    let mut addresses = settings.filter(|line| line.starts_with("server ") || line.starts_with("bind "));
    let left = addresses.find(|line| line.contains("10.0.0.") || line.contains("[::]"));
    ensure!(left.is_none(), "an address was not replaced: {left:?}");
    Ok(())
}
