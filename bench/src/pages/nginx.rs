//! nginx serving a page as a compressed file: the limit for such a page on this machine.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use anyhow::{Context, ensure};
use tempfile::TempDir;

use crate::process::{Process, StopSignal, find_program, free_addresses};

pub const PATH: &str = "/drop.html";

pub struct Nginx {
    pub port: u16,
    pub process: Process,
    _folder: TempDir,
}

impl Nginx {
    pub fn serve(page: &str) -> anyhow::Result<Self> {
        let folder = TempDir::with_prefix("livedrop-bench-nginx-")?;
        let file = folder.path().join(&PATH[1..]);
        fs::write(&file, page)?;
        // The workers of root's nginx run as another user.
        fs::set_permissions(folder.path(), Permissions::from_mode(0o755))?;
        fs::set_permissions(&file, Permissions::from_mode(0o644))?;
        ensure!(
            Command::new("gzip").arg("--keep").arg(&file).status().context("running gzip")?.success(),
            "gzip failed"
        );

        let [address] = free_addresses()?;
        // The default folders are writable only for root.
        let folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(|kind| format!("{kind}_temp_path .;"));
        let config = format!(
            "daemon off; worker_processes auto; pid nginx.pid; error_log stderr; events {{ worker_connections 4096; }}
             http {{
               access_log off; keepalive_requests 10000000; open_file_cache max=10; {}
               server {{ listen {address}; root .; gzip_static on; }}
             }}",
            folders.join(" ")
        );
        fs::write(folder.path().join("nginx.conf"), config)?;
        let mut command = Command::new(find_program("nginx").context("nginx is not installed")?);
        command.arg("-p").arg(folder.path()).args(["-c", "nginx.conf"]);
        let mut process = Process::start("nginx", folder.path(), StopSignal::Terminate, &command)?;
        process.wait_until_listening(address)?;
        Ok(Nginx { port: address.port(), process, _folder: folder })
    }
}
