//! Whether the node will be able to listen on its ports.

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

use super::https::Https;
use super::{Options, UsageError};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);

/// Fails if a port is in use or an address is not this machine's. Returns whether this user may listen on all ports.
pub(super) fn require_free(options: &Options, https: &Https) -> Result<bool, UsageError> {
    let web_server = "leave out --https and put the shop behind a proxy";
    let ports = [
        ("--https-listen", https.listen, web_server),
        ("--redirect-listen", https.redirect_listen, web_server),
        ("--http-port", SocketAddr::new(options.address, options.http_port), "choose another with --http-port"),
        ("--peer-port", SocketAddr::new(options.address, options.peer_port), "choose another with --peer-port"),
    ];
    for (index, (flag, address, _)) in ports.iter().enumerate() {
        if let Some((other, ..)) = ports[..index].iter().find(|(_, other, _)| other.port() == address.port()) {
            return Err(UsageError(format!("the ports of {other} and {flag} must differ")));
        }
    }
    let mut is_permitted = true;
    for (_, address, alternative) in ports {
        let port = address.port();
        match probe(address) {
            Port::Free => {}
            Port::Privileged => is_permitted = false,
            Port::InUse => {
                let program = format!("`sudo ss -ltnp sport = :{port}` shows the program");
                return Err(UsageError(format!("port {port} is in use ({program}). Stop it, or {alternative}")));
            }
            Port::Unusable(error) => {
                let advice = "Choose one of this machine's addresses, which `ip address` lists";
                return Err(UsageError(format!("the node cannot listen on {address}: {error}. {advice}")));
            }
        }
    }
    Ok(is_permitted)
}

enum Port {
    Free,
    InUse,
    /// This user may not listen on it, and no program was found there.
    Privileged,
    Unusable(std::io::Error),
}

fn probe(address: SocketAddr) -> Port {
    let Err(error) = TcpListener::bind(address) else { return Port::Free };
    let is_any = address.ip().is_unspecified();
    match error.kind() {
        ErrorKind::AddrInUse => Port::InUse,
        // The kernel checks the permission first, so only a connection shows whether the port is taken.
        ErrorKind::PermissionDenied => {
            let local = if is_any { (Ipv4Addr::LOCALHOST, address.port()).into() } else { address };
            if TcpStream::connect_timeout(&local, CONNECT_TIMEOUT).is_ok() { Port::InUse } else { Port::Privileged }
        }
        // Without IPv6, the node does the same.
        _ if is_any && address.is_ipv6() => probe((Ipv4Addr::UNSPECIFIED, address.port()).into()),
        _ => Port::Unusable(error),
    }
}
