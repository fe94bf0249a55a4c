//! Starts Redis or Valkey, alone or with two replicas.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;

use ::redis::{Client, Connection, InfoDict, cmd};
use anyhow::Context;

use crate::process::{Process, StopSignal, find_program, free_addresses};

/// A server program.
pub struct Server(PathBuf);

/// A primary and two replicas, all of which sync each write.
pub struct Replicas {
    /// The primary is the first.
    pub addresses: [SocketAddr; 3],
    pub processes: Vec<Process>,
}

impl Server {
    pub fn redis() -> Option<Self> {
        find_program("redis-server").map(Server)
    }

    pub fn valkey_or_redis() -> Option<Self> {
        find_program("valkey-server").map(Server).or_else(Self::redis)
    }

    /// What it calls itself, such as `redis 7.0.15`. Valkey also installs itself as `redis-server`.
    pub fn name(&self) -> anyhow::Result<String> {
        let output = Command::new(&self.0).arg("--version").output()?;
        let text = String::from_utf8_lossy(&output.stdout);
        let version = text.split(' ').find_map(|word| word.strip_prefix("v="));
        let version = version.with_context(|| format!("{} reports no version", self.0.display()))?;
        let name = if text.starts_with("Redis") { "redis" } else { "valkey" };
        Ok(format!("{name} {version}"))
    }

    /// Starts a server that syncs its log before it responds.
    pub fn start(&self, folder: &Path, name: &str, at: SocketAddr, flags: &[&str]) -> anyhow::Result<Process> {
        let data = folder.join(name);
        std::fs::create_dir(&data)?;
        let mut command = Command::new(&self.0);
        command.args(["--bind", "127.0.0.1", "--port", &at.port().to_string(), "--save", ""]).arg("--dir").arg(data);
        command.args(["--appendonly", "yes", "--appendfsync", "always"]).args(flags);

        let mut process = Process::start(name, folder, StopSignal::Terminate, &command)?;
        process.wait_until_listening(at)?;
        Ok(process)
    }

    pub fn start_with_replicas(&self, folder: &Path) -> anyhow::Result<Replicas> {
        // A rewrite of the log would fork in some rounds only, so it is off, which favours this peer. Replicas are
        // synchronised at once, and not after five seconds.
        let flags = ["--auto-aof-rewrite-percentage", "0", "--repl-diskless-sync-delay", "0"];
        let addresses: [SocketAddr; 3] = free_addresses()?;
        let [primary, replicas @ ..] = addresses;
        let mut processes = vec![self.start(folder, "primary", primary, &flags)?];

        let port = primary.port().to_string();
        let flags = [&flags[..], &["--replicaof", "127.0.0.1", &port]].concat();
        for (number, at) in replicas.into_iter().enumerate() {
            let mut replica = self.start(folder, &format!("replica-{}", number + 1), at, &flags)?;
            replica.wait_until("it synced its own log", || syncs_writes(at).unwrap_or(false))?;
            processes.push(replica);
        }
        Ok(Replicas { addresses, processes })
    }
}

/// After its first copy a replica writes a new log. Until that is done, it acknowledges writes that it has not synced.
fn syncs_writes(replica: SocketAddr) -> anyhow::Result<bool> {
    let info: InfoDict = cmd("INFO").query(&mut connect(replica)?)?;
    let ready = [
        ("master_link_status", "up"),
        ("aof_enabled", "1"),
        ("aof_rewrite_scheduled", "0"),
        ("aof_rewrite_in_progress", "0"),
        ("aof_last_bgrewrite_status", "ok"),
    ];
    Ok(ready.iter().all(|(field, value)| info.get::<String>(field).as_deref() == Some(value)))
}

pub fn connect(at: SocketAddr) -> anyhow::Result<Connection> {
    Ok(Client::open((at.ip().to_string(), at.port()))?.get_connection()?)
}
