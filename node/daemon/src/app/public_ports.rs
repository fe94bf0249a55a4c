//! The listeners of `[https]`.

use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;

use anyhow::anyhow;
use livedrop_config::{IpNetwork, NodeConfig};
use rustix::io::Errno;
use socket2::SockRef;
use tokio::net::{TcpListener, TcpSocket};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::client_port::ClientPort;
use super::visitors::Reception;
use livedrop_api::HttpService;
use livedrop_api::server::{self, Port, Timeouts};
use livedrop_consensus::listen::BACKLOG;
use livedrop_consensus::tls::PublicTls;

/// The two ports, bound at the start so that a mistake shows at once. They refuse connections until they can be served:
/// a browser then tries the next node, which it would not do after a failed handshake.
pub(super) struct PublicPorts {
    secure: BoundPort,
    redirect: BoundPort,
    hsts_seconds: u64,
    /// Those that may use the PROXY protocol.
    proxies: Vec<IpNetwork>,
}

impl PublicPorts {
    /// `None` if `[https]` is off. Must be called within a runtime.
    pub fn bind(config: &NodeConfig) -> anyhow::Result<Option<Self>> {
        let https = &config.https;
        let Some(address) = https.listen else { return Ok(None) };
        Ok(Some(PublicPorts {
            secure: BoundPort::new("https.listen", address)?,
            redirect: BoundPort::new("https.redirect_listen", https.redirect_listen)?,
            hsts_seconds: https.hsts_seconds,
            proxies: if https.proxy_protocol { config.http.trusted_proxies.clone() } else { Vec::new() },
        }))
    }

    /// Serves until `stop`. Errors: another program has taken a port since it was bound.
    pub async fn serve(
        self,
        tls: PublicTls,
        service: &HttpService,
        timeouts: &Timeouts,
        reception: watch::Receiver<Reception>,
        stop: &CancellationToken,
    ) -> anyhow::Result<()> {
        let PublicPorts { secure, redirect, hsts_seconds, proxies } = self;
        let redirects = Arc::new(service.at(Port::Redirect { proxies: proxies.clone() }));
        let redirecting = async {
            server::serve(redirect.listen()?, None, redirects, timeouts.clone(), stop.clone()).await;
            anyhow::Ok(())
        };
        let serving = async {
            if let Some(acceptor) = stop.run_until_cancelled(tls.installed()).await {
                tracing::info!(https = %secure.address, "serving HTTPS");
                let port = ClientPort {
                    tls: Some(acceptor),
                    service: Arc::new(service.at(Port::secure(hsts_seconds, tls.clone(), proxies))),
                    timeouts: timeouts.clone(),
                    reception,
                    closes: true,
                    listen: |address| BoundPort::new("https.listen", address)?.listen(),
                };
                port.serve(secure.listen()?, stop.clone()).await?;
            }
            anyhow::Ok(())
        };
        tokio::try_join!(redirecting, serving).map(drop)
    }
}

struct BoundPort {
    option: &'static str,
    address: SocketAddr,
    socket: TcpSocket,
}

impl BoundPort {
    fn new(option: &'static str, address: SocketAddr) -> anyhow::Result<Self> {
        let socket = bind(address).map_err(|error| explain(option, address, &error))?;
        Ok(BoundPort { option, address, socket })
    }

    fn listen(self) -> anyhow::Result<TcpListener> {
        self.socket.listen(BACKLOG).map_err(|error| explain(self.option, self.address, &error))
    }
}

/// `[::]` stands for all addresses, whatever the system's default is, and also if it has no IPv6.
fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = match if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() } {
        Err(error) if Errno::from_io_error(&error) == Some(Errno::AFNOSUPPORT) && is_dual_stack(address) => {
            return bind((Ipv4Addr::UNSPECIFIED, address.port()).into());
        }
        socket => socket?,
    };
    if is_dual_stack(address) {
        SockRef::from(&socket).set_only_v6(false)?;
    }
    // A restarted node can bind its address again immediately.
    socket.set_reuseaddr(true)?;
    socket.bind(address)?;
    Ok(socket)
}

fn is_dual_stack(address: SocketAddr) -> bool {
    address.is_ipv6() && address.ip().is_unspecified()
}

fn explain(option: &str, address: SocketAddr, error: &io::Error) -> anyhow::Error {
    let port = address.port();
    let advice = match error.kind() {
        ErrorKind::AddrInUse => format!(
            "Stop and disable the program that has this port, such as Caddy or nginx; `ss -ltnp 'sport = :{port}'` \
             names it. To keep it as a proxy in front of the node, remove https.listen."
        ),
        ErrorKind::PermissionDenied => {
            "Ports below 1024 need the capability CAP_NET_BIND_SERVICE: start the node with \
             the package's systemd unit, or set AmbientCapabilities=CAP_NET_BIND_SERVICE in yours."
                .to_owned()
        }
        _ => format!("Write an address of this machine, or \"[::]:{port}\" for all of them."),
    };
    anyhow!("{option}: cannot listen on {address}: {error}. {advice}")
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpStream;

    use super::*;

    #[tokio::test]
    async fn a_bound_port_refuses_connections_until_it_listens_and_is_then_in_use() {
        let bound = BoundPort::new("https.listen", (Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        let address = bound.socket.local_addr().unwrap();
        assert_eq!(TcpStream::connect(address).await.unwrap_err().kind(), ErrorKind::ConnectionRefused);
        let _listener = bound.listen().unwrap();
        TcpStream::connect(address).await.unwrap();
        let error = BoundPort::new("https.listen", address).err().unwrap().to_string();
        assert!(error.starts_with("https.listen: cannot listen on") && error.contains("such as Caddy"), "{error}");
    }

    #[test]
    fn a_port_that_is_not_permitted_names_the_capability() {
        let error = explain("https.listen", (Ipv4Addr::LOCALHOST, 443).into(), &ErrorKind::PermissionDenied.into());
        assert!(error.to_string().contains("AmbientCapabilities=CAP_NET_BIND_SERVICE"), "{error}");
    }
}
