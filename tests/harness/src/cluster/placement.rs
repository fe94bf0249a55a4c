//! Where the nodes run: their addresses, and how programs are started there.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use anyhow::Result;

use super::ports::Ports;
use super::topology::{Machines, Proxies, Topology};

/// Reserved for this cluster while the value lives.
pub enum Placement {
    /// On loopback. Each node has its ports in a block: for clients, for peers, and behind a proxy an additional one
    /// for peers.
    Loopback(Ports, Option<Arc<dyn Proxies>>),
    /// Each with IP addresses of its own.
    Machines(Arc<dyn Machines>),
}

impl Placement {
    /// Reserves addresses for `room` nodes.
    pub fn reserve(topology: Topology, room: usize) -> Result<Self> {
        let proxies = match topology {
            Topology::Machines(machines) => return Ok(Placement::Machines(machines)),
            Topology::Proxies(proxies) => Some(proxies),
            Topology::Loopback => None,
        };
        let ports = Ports::reserve(u16::try_from(ports_per_node(&proxies) * room)?)?;
        Ok(Placement::Loopback(ports, proxies))
    }

    /// Starts the proxies in front of the nodes, if there are any.
    pub async fn start_proxies(&self, nodes: usize) -> Result<()> {
        if let Placement::Loopback(ports, Some(proxies)) = self {
            for id in 1..=nodes {
                proxies.start(id, self.peer(id), proxied_peer(ports, id)).await?;
            }
        }
        Ok(())
    }

    /// Registers the process of a node with the proxies, if there are any.
    pub fn register_process(&self, process: u32, id: usize) {
        if let Placement::Loopback(_, Some(proxies)) = self {
            proxies.register_process(process, id);
        }
    }

    /// The address for clients.
    pub fn http(&self, id: usize) -> SocketAddr {
        match self {
            Placement::Loopback(ports, proxies) => loopback(ports, ports_per_node(proxies) * (id - 1)),
            Placement::Machines(machines) => machines.http(id),
        }
    }

    /// The address for other nodes.
    pub fn peer(&self, id: usize) -> SocketAddr {
        match self {
            Placement::Loopback(ports, proxies) => loopback(ports, ports_per_node(proxies) * (id - 1) + 1),
            Placement::Machines(machines) => machines.peer(id),
        }
    }

    /// The IP addresses at which the nodes 1 to `nodes` reach each other.
    pub fn peer_ips(&self, nodes: usize) -> Vec<IpAddr> {
        (1..=nodes).map(|id| self.peer(id).ip()).collect()
    }

    pub fn url(&self, id: usize) -> String {
        format!("http://{}", self.http(id))
    }

    /// A command that runs a program in a node's environment.
    pub fn command(&self, id: usize, program: &Path) -> Command {
        match self {
            Placement::Loopback(_, None) => Command::new(program),
            Placement::Loopback(ports, Some(_)) => {
                let mut command = Command::new(program);
                command.env("LIVEDROP_PEER__LISTEN", proxied_peer(ports, id).to_string());
                command
            }
            Placement::Machines(machines) => machines.command(id, program),
        }
    }

    /// Whether nodes can be added later.
    pub fn can_grow(&self) -> bool {
        !matches!(self, Placement::Loopback(_, Some(_)))
    }
}

/// The number of ports of a node.
fn ports_per_node(proxies: &Option<Arc<dyn Proxies>>) -> usize {
    if proxies.is_some() { 3 } else { 2 }
}

/// The peer address on which a node behind a proxy listens.
fn proxied_peer(ports: &Ports, id: usize) -> SocketAddr {
    loopback(ports, 3 * (id - 1) + 2)
}

fn loopback(ports: &Ports, offset: usize) -> SocketAddr {
    let place = u16::try_from(offset).expect("a handful of nodes");
    SocketAddr::from((Ipv4Addr::LOCALHOST, ports.port(place)))
}
