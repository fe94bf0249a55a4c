//! A cluster of real `livedropd` processes with fault injection.

pub mod binary;
mod certificates;
mod clock;
mod demo;
mod operator;
mod options;
mod placement;
mod ports;
mod process;
mod processors;
mod slow_sync;
mod status;
mod topology;

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::api::Api;
use crate::wait::GiveUp;
pub(crate) use certificates::Certificates;
use placement::Placement;
use process::Process;
use slow_sync::SlowSync;

pub use demo::Demo;
pub(crate) use options::CLUSTER;
pub use options::{Options, conversion_timeout};
pub use ports::Ports;
pub use process::KilledOnDrop;
pub use topology::{Machines, Proxies, Topology};

/// The timeout for states that are reached in a second or two on an idle machine.
pub const STATE_TIMEOUT: Duration = Duration::from_secs(60);

/// The running cluster. Nodes are numbered from 1. When dropped, it ends its processes and removes its folder.
pub struct Cluster {
    nodes: Vec<Option<Process>>,
    urls: Vec<String>,
    binary: PathBuf,
    config: PathBuf,
    folder: tempfile::TempDir,
    data: PathBuf,
    api: Api,
    authority: PathBuf,
    placement: Placement,
    /// The library that gives nodes their own clocks.
    clocks: Option<PathBuf>,
    guarded_clocks: bool,
    /// The maximum number of nodes.
    nodes_max: usize,
    /// The configuration of nodes that join later, and the flags of those that have joined.
    joining_config: PathBuf,
    joined_flags: BTreeMap<usize, Vec<String>>,
    /// Nodes that were removed from the cluster.
    removed: BTreeSet<usize>,
    slow_sync: Option<SlowSync>,
    trusted_cas: Option<PathBuf>,
    own_settings: options::OwnSettings,
}

impl Cluster {
    /// Starts a cluster, runs `body` with it, and stops it. When `body` fails, the folder with data, logs and history
    /// is kept, and its path and the end of every log are printed.
    pub async fn with<T>(options: Options, body: impl AsyncFnOnce(&mut Cluster) -> Result<T>) -> Result<T> {
        let start_and_run = async |cluster: &mut Cluster| {
            for id in cluster.ids() {
                cluster.start(id)?;
            }
            cluster.wait_ready(STATE_TIMEOUT).await?;
            // Programs up to 0.4.0 are ready before a new cluster has left the first state version for their newest.
            cluster.wait_state_version(2, STATE_TIMEOUT).await?;
            body(cluster).await
        };
        Self::before_start(options, start_and_run).await
    }

    /// Like [`Self::with`], but `body` starts the nodes.
    pub async fn before_start<T>(options: Options, body: impl AsyncFnOnce(&mut Cluster) -> Result<T>) -> Result<T> {
        let mut cluster = Self::prepare(&options)?;
        let result = async {
            cluster.placement.start_proxies(options.nodes).await?;
            body(&mut cluster).await
        };
        let result = result.await;
        if result.is_err() {
            cluster.keep_folder();
        }
        result
    }

    fn prepare(options: &Options) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("livedrop-test-").tempdir()?;
        let site = Placement::reserve(options.topology.clone(), options.nodes_max())?;
        let config = folder.path().join("cluster.toml");
        let data = options.folder.clone().unwrap_or_else(|| folder.path().join("data"));
        let create = if options.guarded_clocks { Certificates::create_for_wrong_clocks } else { Certificates::create };
        let certificates = create(folder.path().join("certificates"), &site.peer_ips(options.nodes_max()))?;
        std::fs::write(&config, options.config_file(&site, &data, &certificates))?;
        let joins = folder.path().join("joining.toml");
        std::fs::write(&joins, options.joining_file(&certificates))?;
        let clocks = options.own_clocks.then(|| clock::build_library(folder.path())).flatten();
        let slow_sync = options.slow_disks.then(|| SlowSync::build(folder.path())).transpose()?;
        Ok(Self {
            nodes: (0..options.nodes).map(|_| None).collect(),
            urls: (1..=options.nodes).map(|id| options.url(&site, id)).collect(),
            binary: options.program.clone().map_or_else(|| binary::find("livedropd"), Ok)?,
            config,
            api: if options.client_tls { Api::trusting(&certificates.authority())? } else { Api::new()? },
            authority: certificates.authority(),
            folder,
            placement: site,
            clocks,
            guarded_clocks: options.guarded_clocks,
            nodes_max: options.nodes_max(),
            joining_config: joins,
            joined_flags: BTreeMap::new(),
            removed: BTreeSet::new(),
            data,
            slow_sync,
            trusted_cas: options.trusted_cas.clone(),
            own_settings: options.own_settings.clone(),
        })
    }

    /// The numbers of all nodes, without removed ones.
    pub fn ids(&self) -> Vec<usize> {
        (1..=self.nodes.len()).filter(|id| !self.removed.contains(id)).collect()
    }

    /// The numbers of the nodes that run and are not paused.
    pub fn running(&self) -> Vec<usize> {
        let answers = |node: &Option<Process>| node.as_ref().is_some_and(|process| !process.is_paused());
        self.ids().into_iter().filter(|id| answers(&self.nodes[id - 1])).collect()
    }

    pub fn url(&self, id: usize) -> &str {
        &self.urls[id - 1]
    }

    pub fn urls(&self) -> &[String] {
        &self.urls
    }

    /// The nodes' addresses for clients.
    pub fn http_addresses(&self) -> Vec<SocketAddr> {
        (1..=self.nodes.len()).map(|id| self.placement.http(id)).collect()
    }

    /// A client that trusts the nodes' certificates.
    pub fn api(&self) -> &Api {
        &self.api
    }

    /// The PEM file of the cluster's CA.
    pub fn authority(&self) -> PathBuf {
        self.authority.clone()
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    pub fn log_file(&self, id: usize) -> PathBuf {
        self.folder.path().join(format!("node-{id}.log"))
    }

    pub fn data_directory(&self, id: usize) -> PathBuf {
        self.data.join(id.to_string())
    }

    /// Uses this program for all later starts.
    pub fn use_program(&mut self, program: &Path) {
        self.binary = program.to_owned();
    }

    /// As [`Options::set_for`], for later starts of a node.
    pub fn set_for(&mut self, id: usize, path: &str, value: impl std::fmt::Display) {
        self.own_settings.insert((id, path.to_owned()), value.to_string());
    }

    /// Starts a stopped node, without waiting for it.
    pub fn start(&mut self, id: usize) -> Result<()> {
        if self.nodes[id - 1].is_some() {
            bail!("node {id} runs already");
        }
        let mut named = vec!["--node-id".to_owned(), id.to_string()];
        for ((_, path), value) in self.own_settings.iter().filter(|((of, _), _)| *of == id) {
            named.extend(["--set".to_owned(), format!("{path}={value}")]);
        }
        let (config, own) = match self.joined_flags.get(&id) {
            Some(own) => (&self.joining_config, own.as_slice()),
            None => (&self.config, named.as_slice()),
        };
        let process = Process::start(self.command(id)?, config, own, &self.log_file(id))?;
        self.placement.register_process(process.id(), id);
        self.nodes[id - 1] = Some(process);
        Ok(())
    }

    /// The `livedropd` command in the node's environment.
    fn command(&self, id: usize) -> Result<Command> {
        let mut command = self.placement.command(id, &self.binary);
        if let Some(library) = &self.clocks {
            if !(self.guarded_clocks && self.clock_file(id).exists()) {
                self.move_clock(id, 0)?;
            }
            clock::use_clock_file(&mut command, library, &self.clock_file(id));
        }
        if let Some(file) = &self.trusted_cas {
            command.env("SSL_CERT_FILE", file);
        }
        if let Some(slow) = &self.slow_sync {
            command.envs(slow.environment(id));
        }
        Ok(command)
    }

    /// Sets the additional time of each sync on a node's disk. Needs [`Options::with_slow_disks`].
    pub fn set_sync_delay(&self, id: usize, wait: Duration) -> Result<()> {
        self.slow_sync.as_ref().context("the disks of this cluster have no configurable delay")?.set(id, wait)
    }

    /// Whether a node has exited by itself; afterwards it counts as stopped.
    pub fn has_ended(&mut self, id: usize) -> Result<bool> {
        let ended = match &mut self.nodes[id - 1] {
            Some(process) => process.try_exit_status()?.is_some(),
            None => true,
        };
        if ended {
            self.nodes[id - 1] = None;
        }
        Ok(ended)
    }

    /// Whether its process was started and not stopped by this program.
    pub fn is_running(&self, id: usize) -> bool {
        self.nodes[id - 1].is_some()
    }

    /// The nodes that have exited by themselves since the last call, with their exit status. They count as stopped.
    pub fn take_exited(&mut self) -> Result<Vec<(usize, ExitStatus)>> {
        let mut dead = Vec::new();
        for (place, node) in self.nodes.iter_mut().enumerate() {
            if let Some(process) = node
                && let Some(status) = process.try_exit_status()?
            {
                *node = None;
                dead.push((place + 1, status));
            }
        }
        Ok(dead)
    }

    /// SIGKILL.
    pub fn kill(&mut self, id: usize) -> Result<()> {
        self.take_process(id)?.kill()
    }

    /// SIGTERM; fails unless the node stops by itself with exit code 0.
    pub async fn stop(&mut self, id: usize) -> Result<()> {
        let status = self.take_process(id)?.stop(STATE_TIMEOUT).await?;
        if !status.success() {
            bail!("node {id} exited with {status} after SIGTERM");
        }
        Ok(())
    }

    /// SIGSTOP. Returns when all threads of the node have stopped.
    pub async fn pause(&mut self, id: usize) -> Result<()> {
        self.process(id)?.pause(STATE_TIMEOUT).await
    }

    /// SIGCONT.
    pub fn resume(&mut self, id: usize) -> Result<()> {
        self.process(id)?.resume()
    }

    /// Waits until a node exits by itself, and returns its status.
    pub async fn wait_exit(&mut self, id: usize) -> Result<ExitStatus> {
        self.take_process(id)?.wait_exit(STATE_TIMEOUT).await
    }

    /// Fails when a node that should run has exited.
    fn require_running(&mut self) -> Result<()> {
        for (place, node) in self.nodes.iter_mut().enumerate() {
            if let Some(process) = node
                && let Some(status) = process.try_exit_status()?
            {
                bail!(GiveUp(format!("node {} exited: {status}", place + 1)));
            }
        }
        Ok(())
    }

    fn take_process(&mut self, id: usize) -> Result<Process> {
        self.nodes[id - 1].take().with_context(|| format!("node {id} does not run"))
    }

    fn process(&mut self, id: usize) -> Result<&mut Process> {
        self.nodes[id - 1].as_mut().with_context(|| format!("node {id} does not run"))
    }

    /// Keeps data, logs and history for debugging, and prints their path.
    fn keep_folder(&mut self) {
        self.nodes.iter_mut().for_each(|node| *node = None);
        self.folder.disable_cleanup(true);
        eprintln!("kept for debugging: {}", self.folder.path().display());
        for id in self.ids() {
            let log = self.log_file(id);
            let words = std::fs::read_to_string(&log).unwrap_or_default();
            let lines: Vec<&str> = words.lines().collect();
            eprintln!("--- the end of {}", log.display());
            lines[lines.len().saturating_sub(15)..].iter().for_each(|line| eprintln!("    {line}"));
        }
    }
}
