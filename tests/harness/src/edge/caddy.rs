//! Caddy in front of a shop, on loopback and with its internal CA.

use std::net::Ipv4Addr;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use tempfile::TempDir;
use tokio::net::TcpStream;

use super::daemon::{Daemon, find};
use crate::cluster::{Ports, STATE_TIMEOUT};
use crate::wait;

/// A Caddy for one run, stopped when dropped.
pub struct Caddy {
    ports: Ports,
    _daemon: Daemon,
    folder: TempDir,
}

impl Caddy {
    /// Checks that it is installed. Errors: [`super::NotInstalled`].
    pub fn require() -> Result<()> {
        find("caddy").map(|_| ())
    }

    /// Starts it with the site blocks of a Caddyfile, and waits until it accepts connections. It contacts no public CA
    /// and changes no trust store.
    pub async fn start(sites: &str) -> Result<Self> {
        let (program, ports) = (find("caddy")?, Ports::reserve(2)?);
        let folder = tempfile::Builder::new().prefix("livedrop-caddy-").tempdir()?;
        let (http, https) = (ports.port(0), ports.port(1));
        let options = "admin off\nlocal_certs\nskip_install_trust\ndefault_bind 127.0.0.1\ngrace_period 100ms";
        let file = folder.path().join("Caddyfile");
        std::fs::write(&file, format!("{{\n{options}\nhttp_port {http}\nhttps_port {https}\n}}\n{sites}"))?;
        let mut command = Command::new(program);
        command.arg("run").arg("--config").arg(file);
        command.env("XDG_DATA_HOME", folder.path()).env("XDG_CONFIG_HOME", folder.path());
        let mut daemon = Daemon::start("caddy", &mut command, folder.path())?;
        wait::until("Caddy to accept connections", STATE_TIMEOUT, async || {
            daemon.require_running()?;
            TcpStream::connect((Ipv4Addr::LOCALHOST, http)).await.context("connecting to it")?;
            ensure!(folder.path().join("caddy/autosave.json").exists(), "it has not loaded its configuration");
            Ok(())
        })
        .await?;
        Ok(Caddy { ports, _daemon: daemon, folder })
    }

    /// The URL for plain HTTP.
    pub fn http_url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }

    /// A curl that reaches this Caddy for `domain`, and trusts its CA.
    pub fn curl(&self, domain: &str) -> Command {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--show-error", "--noproxy", "*", "--max-time", "60"]);
        for (public, own) in [(80, self.ports.port(0)), (443, self.ports.port(1))] {
            curl.arg("--connect-to").arg(format!("{domain}:{public}:127.0.0.1:{own}"));
        }
        curl.arg("--cacert").arg(self.folder.path().join("caddy/pki/authorities/local/root.crt"));
        curl
    }
}
