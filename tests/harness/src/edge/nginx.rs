//! nginx in front of a cluster.

use std::process::Command;

use anyhow::{Context, Result, ensure};
use tempfile::TempDir;

use super::daemon::{Daemon, find};
use super::with_ports;
use crate::cluster::Ports;

/// An nginx for one run, stopped when dropped.
pub struct Nginx {
    ports: Ports,
    _daemon: Daemon,
    _folder: TempDir,
}

impl Nginx {
    /// Checks that it is installed. Errors: [`super::NotInstalled`].
    pub fn require() -> Result<()> {
        find("nginx").map(|_| ())
    }

    /// Validates its configuration, starts it in front of the nodes at `urls`, and waits until it serves requests.
    ///
    /// Errors: [`super::NotInstalled`].
    pub async fn start(urls: &[String]) -> Result<Self> {
        let (program, ports) = (find("nginx")?, Ports::reserve(1)?);
        let folder = tempfile::Builder::new().prefix("livedrop-nginx-").tempdir()?;
        let file = folder.path().join("nginx.conf");
        let text = with_ports(include_str!("../../../../cluster-config/edge/nginx.conf"), urls);
        let text = text.replace("listen 127.0.0.1:8080", &format!("listen 127.0.0.1:{}", ports.port(0)));
        // Writable paths, and no more open files than a test machine allows.
        let here = |name: &str| folder.path().join(name).display().to_string();
        let mut text = text.replace("/run/nginx.pid", &here("pid")).replace("65536", "4096").replace("16384", "1024");
        let folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        let folders: String = folders.iter().map(|kind| format!("    {kind}_temp_path {};\n", here(kind))).collect();
        text = text.replace("http {\n", &format!("http {{\n{folders}"));
        std::fs::write(&file, text)?;
        let arguments = ["-e", "stderr", "-p", &here(""), "-c", &here("nginx.conf")].map(str::to_owned);
        let checked = Command::new(&program).arg("-t").args(&arguments).output().context("running nginx -t")?;
        ensure!(checked.status.success(), "nginx -t: {}", String::from_utf8_lossy(&checked.stderr));
        let mut command = Command::new(program);
        let mut daemon = Daemon::start("nginx", command.args(&arguments).args(["-g", "daemon off;"]), folder.path())?;
        daemon.wait_serving(&format!("http://127.0.0.1:{}/readyz", ports.port(0))).await?;
        Ok(Nginx { ports, _daemon: daemon, _folder: folder })
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }
}
