//! Opens the listening sockets for clients and for other nodes.

use std::net::SocketAddr;

use anyhow::Context;
use tokio::net::{TcpListener, TcpSocket};

/// Listen backlog; the system may limit it (`net.core.somaxconn`). When a drop opens, thousands of connections arrive
/// at once, and one that does not fit is retried a second later.
pub const BACKLOG: u32 = 4_096;

/// Listens on an address. Must be called within a runtime.
pub fn listen(address: SocketAddr) -> anyhow::Result<TcpListener> {
    let listening = || {
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        // A restarted node can bind its address again immediately.
        socket.set_reuseaddr(true)?;
        socket.bind(address)?;
        socket.listen(BACKLOG)
    };
    listening().with_context(|| format!("listening on {address}; is another node running?"))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::net::TcpStream;

    use super::*;

    #[tokio::test]
    async fn the_backlog_holds_a_burst_of_connections() {
        let allowed = std::fs::read_to_string("/proc/sys/net/core/somaxconn").unwrap_or_default();
        let backlog = allowed.trim().parse().unwrap_or(100).min(1_000);
        let listener = listen("127.0.0.1:0".parse().unwrap()).unwrap();
        let address = listener.local_addr().unwrap();
        let mut waiting = Vec::new();
        while waiting.len() < backlog {
            // A connection that does not fit is delayed, not refused.
            let connected = tokio::time::timeout(Duration::from_secs(60), TcpStream::connect(address)).await;
            waiting.push(connected.expect("the backlog has capacity").unwrap());
        }
    }
}
