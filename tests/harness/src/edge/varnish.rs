//! Varnish with xkey, in front of a cluster that purges it.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, ensure};
use tempfile::TempDir;

use super::daemon::{Daemon, find};
use super::{NotInstalled, with_ports};
use crate::cluster::{Options, Ports};

/// Where Linux distributions install Varnish's modules.
const MODULE_PATHS: [&str; 4] =
    ["/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/lib", "/usr/local/lib"];

/// The limit in the configuration file.
const STREAMS: usize = 5_000;

/// Appended to the configuration. What is cached for longer than a drop outlasts every timeout, so only a purge removes it.
const NO_EXPIRY: &str = "sub vcl_backend_response { if (beresp.ttl > 2s) { set beresp.ttl = 1d; } }\n";

/// A Varnish for one run, stopped when dropped.
pub struct Varnish {
    program: PathBuf,
    ports: Ports,
    folder: TempDir,
    daemon: Option<Daemon>,
}

impl Varnish {
    /// Checks that it is installed with its modules. Errors: [`NotInstalled`].
    pub fn require() -> Result<()> {
        program().map(|_| ())
    }

    /// Reserves its port without starting it: the cluster must know the port before it starts.
    ///
    /// Errors: [`NotInstalled`].
    pub fn prepare() -> Result<Self> {
        let program = program()?;
        let folder = tempfile::Builder::new().prefix("livedrop-varnish-").tempdir()?;
        Ok(Varnish { program, ports: Ports::reserve(1)?, folder, daemon: None })
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }

    /// Configures a cluster to purge this cache.
    pub fn with_purges(&self, options: Options) -> Options {
        options.set_text("cdn", "provider", "generic").set_text("cdn", "base_url", self.url())
    }

    /// Starts it in front of the nodes at `urls`, and waits until it serves requests.
    pub async fn start(&mut self, urls: &[String]) -> Result<()> {
        self.start_with_max_streams(STREAMS, urls).await
    }

    /// As [`Varnish::start`], with another limit of streams.
    pub async fn start_with_max_streams(&mut self, streams: usize, urls: &[String]) -> Result<()> {
        let file = self.folder.path().join("varnish.vcl");
        std::fs::write(
            &file,
            with_ports(include_str!("../../../../cluster-config/edge/varnish.vcl"), urls) + NO_EXPIRY,
        )?;
        let mut command = Command::new(&self.program);
        command.arg("-F").arg("-n").arg(self.folder.path().join("work")).arg("-f").arg(file);
        command.args(["-j", "none", "-s", "malloc,64m", "-a", &format!("127.0.0.1:{}", self.ports.port(0))]);
        command.args(["-p", &format!("pipe_sess_max={streams}")]);
        let daemon = self.daemon.insert(Daemon::start("varnishd", &mut command, self.folder.path())?);
        daemon.wait_serving(&format!("http://127.0.0.1:{}/v1/products", self.ports.port(0))).await
    }
}

fn program() -> Result<PathBuf> {
    let program = find("varnishd")?;
    let has_xkey =
        MODULE_PATHS.iter().any(|folder| PathBuf::from(folder).join("varnish/vmods/libvmod_xkey.so").is_file());
    ensure!(has_xkey, NotInstalled("Varnish's module xkey".to_owned()));
    Ok(program)
}
