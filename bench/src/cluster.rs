//! A new cluster on this machine.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, ensure};
use serde_json::Value;

use crate::process::{Process, StopSignal, consecutive_free_ports};
use crate::processor::{Part, Role};

pub struct Cluster {
    ctl: PathBuf,
    ports: Vec<u16>,
    /// The folder of the demo.
    nodes: PathBuf,
    _demo: Process,
}

impl Cluster {
    /// Starts three nodes with the programs in `bin`. Their data goes to `folder`; an earlier cluster there goes on.
    pub fn start(bin: &Path, folder: &Path) -> anyhow::Result<Self> {
        Self::with_nodes(3, &[], bin, folder)
    }

    /// `options` are environment variables of the nodes.
    pub fn with_nodes(count: u16, options: &[(&str, &str)], bin: &Path, folder: &Path) -> anyhow::Result<Self> {
        // Half of the ports are for clients, half for the nodes themselves. They are a part of a cluster's data.
        let port = folder.join("port");
        let first = match std::fs::read_to_string(&port) {
            Ok(first) => first.parse::<u16>()?,
            Err(_) => consecutive_free_ports(2 * count)?,
        };
        std::fs::write(port, first.to_string())?;
        let nodes = folder.join("nodes");
        let mut command = Command::new(bin.join("livedropd"));
        command.args(["demo", "--empty", "--nodes", &count.to_string()]).arg("--dir").arg(&nodes);
        command.args(["--http-base", &first.to_string(), "--peer-base", &(first + count).to_string()]);
        command.envs(options.iter().copied());
        let mut demo = Process::start("demo", folder, StopSignal::Terminate, &command)?;
        let log = demo.log();
        demo.wait_until("it was ready", || log.read().lines().any(|line| line.starts_with("ready")))?;
        Ok(Cluster { ctl: bin.join("livedropctl"), ports: (first..first + count).collect(), nodes, _demo: demo })
    }

    pub fn ports(&self) -> &[u16] {
        &self.ports
    }

    /// The token of the node with this HTTP port, which no other node accepts.
    pub fn operator_token_file(&self, port: u16) -> String {
        self.nodes.join(format!("node-{}/operator.token", 1 + port - self.ports[0])).display().to_string()
    }

    /// The nodes' processes.
    pub fn parts(&self) -> anyhow::Result<Vec<Part>> {
        let part = |id: usize| {
            let name = format!("node-{id}");
            let pid = std::fs::read_to_string(self.nodes.join(format!("{name}.pid")))?.trim().parse()?;
            anyhow::Ok(Part { name, pid, role: Role::Node })
        };
        (1..=self.ports.len()).map(part).collect()
    }

    /// The HTTP port of the leader.
    pub fn leader(&self) -> anyhow::Result<u16> {
        let status = self.ctl(&self.ports, &["status"])?;
        let nodes = status["nodes"].as_array().context("the status has no nodes")?;
        let leader = nodes.iter().find(|node| node["role"] == "leader").context("there is no leader")?;
        let port = leader["http"].as_str().and_then(|http| http.rsplit(':').next()).and_then(|port| port.parse().ok());
        port.context("the leader has no address")
    }

    /// Runs `livedropctl` against some nodes, and returns its JSON output.
    pub fn ctl(&self, ports: &[u16], arguments: &[&str]) -> anyhow::Result<Value> {
        let output = self.command(ports, arguments).output().context("livedropctl cannot be started")?;
        // A failed run may print its report to standard output as well.
        let (report, messages) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        ensure!(output.status.success(), "livedropctl {} failed: {messages}{report}", arguments.join(" "));
        Ok(serde_json::from_slice(&output.stdout)?)
    }

    /// The `livedropctl` command, without any environment variables.
    pub fn command(&self, ports: &[u16], arguments: &[&str]) -> Command {
        let endpoints: Vec<String> = ports.iter().map(|port| format!("http://127.0.0.1:{port}")).collect();
        let mut command = Command::new(&self.ctl);
        command.env_clear().args(["--output", "json", "--endpoints", &endpoints.join(",")]).args(arguments);
        command
    }
}
