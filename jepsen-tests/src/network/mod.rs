//! The network of a cluster under test, with fault injection on every link between nodes.
//!
//! With network namespaces, each node has one of its own. Clients reach the nodes over a bridge; the nodes reach each
//! other through a [`switch`] in this process. Everything is created in this process's namespaces
//! ([`livedrop_harness::sandbox`]) and removed with them.
//!
//! ```text
//!                 bridge 10.77.1.0/24                        switch 10.77.2.0/24
//!   clients ───┬── node 1 ── 10.77.1.1          node 1 ──┐
//!   (here)     ├── node 2 ── 10.77.1.2          node 2 ──┼── links: cut, loss, duplicates, delay, rate
//!              └── node 3 ── 10.77.1.3          node 3 ──┘
//! ```
//!
//! Without namespaces all nodes are on loopback, with a [`proxy`] in front of each node's peer port.

pub mod links;
mod proxy;
mod switch;

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use anyhow::{Context, Result, bail};
use futures_util::future::BoxFuture;
use livedrop_harness::cluster::{Machines, Proxies, Topology};
use livedrop_harness::rng::SeededRng;

use crate::ioctl;
use links::{Direction, LinkQuality, Links};
use proxy::Proxy;

/// The host number of this process on both networks.
const HOST_NUMBER: u8 = 250;
const HTTP_PORT: u16 = 8080;
const PEER_PORT: u16 = 9090;
/// Larger than usual, so that fewer packets pass the switch.
const MTU: &str = "9000";

/// Nodes are numbered from 1; 0 is this process.
pub struct Network {
    links: Arc<Links>,
    /// None with network namespaces.
    proxy: Option<Arc<Proxy>>,
    nodes: usize,
}

impl std::fmt::Debug for Network {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "a network of {} nodes", self.nodes)
    }
}

/// Faults on some links, which end when this is dropped.
pub struct LinkFaults {
    links: Arc<Links>,
    number: u64,
    affected_before: u64,
}

impl LinkFaults {
    /// The number of packets affected since the faults began.
    pub fn affected_count(&self) -> u64 {
        self.links.affected_count() - self.affected_before
    }
}

impl Drop for LinkFaults {
    fn drop(&mut self) {
        self.links.remove_faults(self.number);
    }
}

impl Network {
    /// Creates a network namespace for each node. This process must be in a network namespace of its own.
    pub fn with_namespaces(nodes: usize, seed: &mut SeededRng) -> Result<Arc<Self>> {
        if nodes >= usize::from(HOST_NUMBER) {
            bail!("at most {} nodes are possible", HOST_NUMBER - 1);
        }
        ip("link set lo up")?;
        ip("link add clients type bridge")?;
        ip(&format!("addr add 10.77.1.{HOST_NUMBER}/24 dev clients"))?;
        ip("link set clients up")?;
        let mut ports = vec![ioctl::tunnel("peers")?];
        ip(&format!("addr add 10.77.2.{HOST_NUMBER}/24 dev peers"))?;
        ip(&format!("link set peers mtu {MTU} up"))?;
        for id in 1..=nodes {
            ip(&format!("netns add node-{id}"))?;
            ip(&format!("link add to-{id} type veth peer name clients netns node-{id}"))?;
            ip(&format!("link set to-{id} master clients up"))?;
            let tunnel = format!("peers-{id}");
            ports.push(ioctl::tunnel(&tunnel)?);
            ip(&format!("link set {tunnel} netns node-{id}"))?;
            ip(&format!("-n node-{id} addr add 10.77.1.{id}/24 dev clients"))?;
            ip(&format!("-n node-{id} addr add 10.77.2.{id}/24 dev {tunnel}"))?;
            ip(&format!("-n node-{id} link set {tunnel} mtu {MTU} up"))?;
            ip(&format!("-n node-{id} link set clients up"))?;
            ip(&format!("-n node-{id} link set lo up"))?;
        }
        let links = Arc::new(Links::new(nodes + 1));
        switch::start(ports, links.clone(), seed, node_of_address).context("starting the switch")?;
        Ok(Arc::new(Network { links, proxy: None, nodes }))
    }

    /// A network of proxies on loopback.
    pub fn with_proxies(nodes: usize) -> Arc<Self> {
        let links = Arc::new(Links::new(nodes + 1));
        Arc::new(Network { proxy: Some(Proxy::new(links.clone())), links, nodes })
    }

    pub fn has_namespaces(&self) -> bool {
        self.proxy.is_none()
    }

    /// What a cluster needs to run on this network.
    pub fn topology(&self) -> Topology {
        match &self.proxy {
            Some(proxy) => Topology::Proxies(Arc::new(PeerProxies(proxy.clone()))),
            None => Topology::Machines(Arc::new(Namespaces)),
        }
    }

    /// The address at which nodes reach this process.
    pub fn host_address(&self) -> IpAddr {
        match self.has_namespaces() {
            true => IpAddr::V4(Ipv4Addr::new(10, 77, 1, HOST_NUMBER)),
            false => IpAddr::V4(Ipv4Addr::LOCALHOST),
        }
    }

    /// Adds faults to links until the returned value is dropped.
    pub fn add_faults(&self, links: Vec<(Direction, LinkQuality)>) -> LinkFaults {
        LinkFaults {
            affected_before: self.links.affected_count(),
            number: self.links.add_faults(links),
            links: self.links.clone(),
        }
    }

    /// Resets every connection between nodes, and returns how many there were.
    pub fn reset(&self) -> u64 {
        match &self.proxy {
            Some(proxy) => proxy.reset(),
            None => (1..=self.nodes).map(|id| self.reset_at(id)).sum(),
        }
    }

    fn reset_at(&self, id: usize) -> u64 {
        let mut command = Namespaces.command(id, Path::new("ss"));
        command.args(["-K", "-H", "-t", "state", "established", "dst", "10.77.2.0/24"]);
        // It prints one line for each closed connection.
        let closed = command.output().map(|output| output.stdout).unwrap_or_default();
        closed.iter().filter(|byte| **byte == b'\n').count() as u64
    }
}

/// The network namespaces of the nodes.
struct Namespaces;

impl Machines for Namespaces {
    fn http(&self, node: usize) -> SocketAddr {
        address_in(1, node, HTTP_PORT)
    }

    fn peer(&self, node: usize) -> SocketAddr {
        address_in(2, node, PEER_PORT)
    }

    fn command(&self, node: usize, program: &Path) -> Command {
        // `ip netns exec` would also create a mount namespace, which would keep file systems busy.
        let mut command = Command::new("nsenter");
        command.arg(format!("--net=/run/netns/node-{node}")).arg(program);
        command
    }
}

/// The proxies in front of the nodes' peer ports.
struct PeerProxies(Arc<Proxy>);

impl Proxies for PeerProxies {
    fn start(&self, node: usize, at: SocketAddr, to: SocketAddr) -> BoxFuture<'_, Result<()>> {
        Box::pin(async move { self.0.clone().serve(node, at, to).await.with_context(|| format!("listening at {at}")) })
    }

    fn register_process(&self, process: u32, node: usize) {
        self.0.register_process(process, node);
    }
}

fn address_in(network: u8, id: usize, port: u16) -> SocketAddr {
    let id = u8::try_from(id).expect("fewer machines than addresses");
    SocketAddr::from((Ipv4Addr::new(10, 77, network, id), port))
}

fn node_of_address(address: [u8; 4]) -> Option<usize> {
    match address {
        [10, 77, 2, HOST_NUMBER] => Some(0),
        [10, 77, 2, id] if id < HOST_NUMBER => Some(usize::from(id)),
        _ => None,
    }
}

/// Runs `ip` of iproute2.
fn ip(line: &str) -> Result<()> {
    let output = Command::new("ip").args(line.split(' ')).output().context("running ip (Debian: iproute2)")?;
    if !output.status.success() {
        bail!("ip {line}: {}", String::from_utf8_lossy(&output.stderr).trim());
    }
    Ok(())
}
