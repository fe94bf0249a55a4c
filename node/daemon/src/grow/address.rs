//! This machine's private address, and tests of ports.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use anyhow::{Context, bail};
use tokio::net::TcpStream;

pub(super) const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

/// Loopback counts, for several nodes on one machine.
pub(super) fn is_private(address: IpAddr) -> bool {
    match address {
        // 100.64.0.0/10 is the shared address space, which overlay networks use.
        IpAddr::V4(v4) => v4.is_loopback() || v4.is_private() || matches!(v4.octets(), [100, 64..=127, ..]),
        IpAddr::V6(v6) => v6.is_loopback() || v6.is_unique_local(),
    }
}

/// The private HTTP port serves metrics, so it must not be on a public address.
pub(crate) fn parse_private(text: &str) -> Result<IpAddr, String> {
    match text.parse() {
        Ok(address) if is_private(address) => Ok(address),
        Ok(_) => {
            Err("use an address in a private network, such as 10.0.0.1: the HTTP port must not be public".to_owned())
        }
        Err(_) => Err("this is not an IP address".to_owned()),
    }
}

/// This machine's address in a private network, if it has exactly one.
pub(super) fn only_private() -> anyhow::Result<IpAddr> {
    let interfaces = if_addrs::get_if_addrs().context("listing this machine's addresses")?;
    choose(interfaces.iter().map(if_addrs::Interface::ip).collect())
}

fn choose(mut addresses: Vec<IpAddr>) -> anyhow::Result<IpAddr> {
    addresses.retain(|address| is_private(*address) && !address.is_loopback());
    if addresses.iter().any(IpAddr::is_ipv4) {
        addresses.retain(IpAddr::is_ipv4);
    }
    addresses.sort();
    addresses.dedup();
    match addresses[..] {
        [only] => Ok(only),
        [] => bail!(
            "this machine has no address in a private network: connect the machines by one, such as your provider's or \
             WireGuard"
        ),
        _ => {
            let list: Vec<String> = addresses.iter().map(ToString::to_string).collect();
            bail!("this machine has the private addresses {}: choose one with --address", list.join(", "))
        }
    }
}

/// Fails unless a port of another machine accepts connections.
pub(super) async fn require_open(address: &str, whose: &str) -> anyhow::Result<()> {
    let why = match tokio::time::timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await {
        Ok(Ok(_)) => return Ok(()),
        Ok(Err(error)) => error.to_string(),
        Err(_) => "no response".to_owned(),
    };
    bail!("{address} of {whose} cannot be reached ({why}): allow that port between all machines in their firewalls")
}

pub(super) fn url(address: SocketAddr, has_tls: bool) -> String {
    format!("{}://{address}", if has_tls { "https" } else { "http" })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_unambiguous_private_address_is_chosen() {
        let chosen = |list: &str| {
            let addresses = list.split(' ').map(|address| address.parse().unwrap()).collect();
            choose(addresses).map_or_else(|error| error.to_string(), |address| address.to_string())
        };
        assert_eq!(chosen("127.0.0.1 ::1 203.0.113.5 10.0.0.1 fd00::1"), "10.0.0.1");
        assert_eq!(chosen("127.0.0.1 2001:db8::1 fd00::1"), "fd00::1");
        assert!(chosen("172.17.0.1 10.0.0.1").contains("10.0.0.1, 172.17.0.1: choose one with --address"));
        assert!(chosen("127.0.0.1 203.0.113.5").contains("no address in a private network"));
        assert!(parse_private("203.0.113.5").is_err() && parse_private("0.0.0.0").is_err());
    }

    #[tokio::test]
    async fn a_closed_port_is_named() {
        let socket = tokio::net::TcpSocket::new_v4().unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let address = socket.local_addr().unwrap().to_string();
        let error = require_open(&address, "node 2").await.unwrap_err().to_string();
        assert!(error.starts_with(&format!("{address} of node 2")) && error.contains("firewalls"), "{error}");
        let _listener = socket.listen(1).unwrap();
        require_open(&address, "node 2").await.unwrap();
    }
}
