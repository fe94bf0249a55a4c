//! How the nodes of a cluster reach each other. A test that injects network faults implements one of the traits here.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use anyhow::Result;
use futures_util::future::BoxFuture;

/// What is between the nodes.
#[derive(Clone)]
pub enum Topology {
    /// Nothing: all nodes are on loopback.
    Loopback,
    /// All nodes are on loopback, with a proxy in front of each peer port.
    Proxies(Arc<dyn Proxies>),
    /// Each node has IP addresses of its own.
    Machines(Arc<dyn Machines>),
}

impl std::fmt::Debug for Topology {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Loopback => "Loopback",
            Self::Proxies(_) => "Proxies",
            Self::Machines(_) => "Machines",
        })
    }
}

/// Proxies for the connections between nodes.
pub trait Proxies: Send + Sync {
    /// Starts the proxy at `at` for a node that listens on `to`.
    fn start(&self, node: usize, at: SocketAddr, to: SocketAddr) -> BoxFuture<'_, Result<()>>;

    /// Registers the process of a node, so that a proxy can tell which node has connected to it.
    fn register_process(&self, process: u32, node: usize);
}

/// A separate network environment for each node, such as a network namespace.
pub trait Machines: Send + Sync {
    /// The address at which clients reach a node.
    fn http(&self, node: usize) -> SocketAddr;

    /// The address at which other nodes reach a node.
    fn peer(&self, node: usize) -> SocketAddr;

    /// A command that runs a program in the environment of a node.
    fn command(&self, node: usize, program: &Path) -> Command;
}
