//! Pebble, the ACME server that Let's Encrypt makes for tests.

use std::fs;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use livedrop_certificates::{CertificateAuthority, CertificateFiles, Validity, write_pair};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::Api;
use crate::cluster::{Ports, STATE_TIMEOUT};
use crate::edge::{Daemon, find};
use crate::gateway::now_s;
use crate::wait;

pub struct Settings {
    /// Where it listens. The test must reach it there too.
    pub address: IpAddr,
    /// The port of a domain at which it fetches the answers to challenges.
    pub http_port: u16,
    /// By default it resolves names as the system does.
    pub dns_server: Option<SocketAddr>,
    /// Of the certificates that it issues.
    pub lifetime: Duration,
}

impl Settings {
    /// On loopback, with certificates for 90 days.
    pub fn new(http_port: u16) -> Self {
        let lifetime = Duration::from_secs(90 * 86_400);
        Settings { address: Ipv4Addr::LOCALHOST.into(), http_port, dns_server: None, lifetime }
    }
}

/// A Pebble for one run, stopped when dropped. It validates the challenge of every order, and rejects no good nonce.
pub struct Pebble {
    directory: String,
    management: SocketAddr,
    daemon: Option<Daemon>,
    folder: TempDir,
    _ports: Ports,
}

impl Pebble {
    /// Checks that it is installed. Errors: [`crate::edge::NotInstalled`].
    pub fn require() -> Result<()> {
        find("pebble").map(drop)
    }

    pub async fn start(http_port: u16) -> Result<Self> {
        Self::start_with(Settings::new(http_port), |program| Command::new(program)).await
    }

    /// `command` makes the command that runs a program, for example in a network namespace.
    pub async fn start_with(settings: Settings, command: impl FnOnce(&Path) -> Command) -> Result<Self> {
        let (program, ports) = (find("pebble")?, Ports::reserve(3)?);
        let folder = tempfile::Builder::new().prefix("livedrop-pebble-").tempdir()?;
        let [acme, management] = [0, 1].map(|offset| SocketAddr::new(settings.address, ports.port(offset)));
        let period = Validity::from_days(now_s(), 30);
        let (issuer, own_authority) = CertificateAuthority::create("pebble", period)?;
        let files = CertificateFiles::in_directory(folder.path(), "server");
        write_pair(&files, &issuer.issue_node(None, 1, &[settings.address.to_string()], period)?)?;
        let config = json!({"pebble": {
            "listenAddress": acme.to_string(),
            "managementListenAddress": management.to_string(),
            "certificate": files.certificate,
            "privateKey": files.key,
            "httpPort": settings.http_port,
            "tlsPort": ports.port(2),
            "certificateValidityPeriod": settings.lifetime.as_secs(),
        }});
        let config_file = folder.path().join("pebble.json");
        fs::write(&config_file, config.to_string())?;

        let mut command = command(&program);
        command.arg("-strict").arg("-config").arg(config_file);
        if let Some(server) = settings.dns_server {
            command.arg("-dnsserver").arg(server.to_string());
        }
        command.envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_AUTHZREUSE", "0"), ("PEBBLE_WFE_NONCEREJECT", "0")]);
        let mut daemon = Daemon::start("pebble", &mut command, folder.path())?;

        let (authority, directory) = (folder.path().join("authority.pem"), format!("https://{acme}/dir"));
        fs::write(&authority, &own_authority.certificate)?;
        let api = Api::trusting(&authority)?;
        let root = wait::until("Pebble to serve requests", STATE_TIMEOUT, async || {
            daemon.require_running()?;
            api.get_bytes(&directory).await.context("asking for its directory")?;
            api.get_bytes(&format!("https://{management}/roots/0")).await.context("asking for its root")
        })
        .await?;
        fs::write(&authority, [own_authority.certificate.as_bytes(), &root].concat())?;
        Ok(Pebble { directory, management, daemon: Some(daemon), folder, _ports: ports })
    }

    /// The value for `https.acme_directory`.
    pub fn directory(&self) -> &str {
        &self.directory
    }

    /// A PEM file with the CA of the directory and the root of the certificates that it issues.
    pub fn authority(&self) -> PathBuf {
        self.folder.path().join("authority.pem")
    }

    /// How many orders it has created.
    pub fn orders(&self) -> Result<usize> {
        Ok(fs::read_to_string(self.folder.path().join("pebble.log"))?.matches("Added order ").count())
    }

    /// How many accounts it has created.
    pub fn accounts(&self) -> Result<usize> {
        Ok(fs::read_to_string(self.folder.path().join("pebble.log"))?.matches(" accounts in memory").count())
    }

    /// Whether it has revoked one of its certificates, given in DER.
    pub async fn has_revoked(&self, certificate: &[u8]) -> Result<bool> {
        // The serial number follows the heads of two sequences and the version (RFC 5280, section 4.1).
        let Some([0x02, length, rest @ ..]) = certificate.get(13..) else {
            bail!("the certificate has no serial number")
        };
        let serial: String = rest.iter().take((*length).into()).map(|byte| format!("{byte:02x}")).collect();
        let url = format!("https://{}/cert-status-by-serial/{serial}", self.management);
        let status: Value = serde_json::from_slice(&Api::trusting(&self.authority())?.get_bytes(&url).await?)?;
        Ok(status["Status"] == "Revoked")
    }

    /// Ends the process. Its files stay, and nothing else gets its ports.
    pub fn stop(&mut self) {
        self.daemon = None;
    }
}
