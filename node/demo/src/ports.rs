//! Checks that all ports are free before anything is started.

use std::net::{SocketAddr, TcpListener};

use anyhow::bail;

use crate::plan::Plan;

/// Errors: every port that cannot be bound, with advice.
pub(super) fn check(plan: &Plan) -> anyhow::Result<()> {
    let ports = plan.nodes.iter().flat_map(|node| {
        [(node.http.listen, node.node.id, "HTTP"), (node.peer.listen, node.node.id, "the other nodes")]
    });
    let taken: Vec<String> =
        ports.filter_map(|(address, node, purpose)| port_problem(address, node, purpose)).collect();
    if !taken.is_empty() {
        let with = if plan.is_new { "" } else { ", with another --dir" };
        bail!(
            "{}\nstop the processes that use them, or choose other ports with --http-base and --peer-base{with}",
            taken.join("\n")
        );
    }
    Ok(())
}

fn port_problem(address: SocketAddr, node: u64, purpose: &str) -> Option<String> {
    let error = TcpListener::bind(address).err()?;
    let why = match error.kind() {
        std::io::ErrorKind::AddrInUse => "is taken".to_owned(),
        _ => format!("cannot be used: {error}"),
    };
    Some(format!("port {} (node {node}, for {purpose}) {why}", address.port()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_in_use_is_reported() {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let address = listener.local_addr().expect("the socket is bound");
        let problem = port_problem(address, 2, "HTTP").expect("the port is taken");
        assert_eq!(problem, format!("port {} (node 2, for HTTP) is taken", address.port()));
        drop(listener);
        assert_eq!(port_problem(address, 2, "HTTP"), None);
    }
}
