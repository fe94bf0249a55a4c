//! A port that ends its connections when the node lets its visitors go, and may refuse new ones.

use std::net::SocketAddr;
use std::sync::Arc;

use futures_util::stream::{FuturesUnordered, StreamExt};
use livedrop_api::HttpService;
use livedrop_api::server::{self, Timeouts};
use livedrop_consensus::tls::HttpTls;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::visitors::Reception;

type Listen = fn(SocketAddr) -> anyhow::Result<TcpListener>;

pub(super) struct ClientPort {
    pub tls: Option<HttpTls>,
    pub service: Arc<HttpService>,
    pub timeouts: Timeouts,
    pub reception: watch::Receiver<Reception>,
    /// Whether it refuses connections while the node is cut off. Only then does a browser try the next address in DNS.
    pub closes: bool,
    /// Opens the port after it was closed.
    pub listen: Listen,
}

impl ClientPort {
    /// Serves until `stop`. Errors: another program has taken the port while it was closed.
    ///
    /// Connections are ended as at a shutdown, by stopping their server, so requests in flight are completed. The next
    /// server has the same socket, and the port is open throughout.
    pub async fn serve(mut self, listener: TcpListener, stop: CancellationToken) -> anyhow::Result<()> {
        let address = listener.local_addr()?;
        let mut socket = Some(Arc::new(listener));
        let mut servers = FuturesUnordered::new();

        while !stop.is_cancelled() {
            let reception = *self.reception.borrow_and_update();
            if self.closes && reception == Reception::CutOff {
                socket = None;
            } else if socket.is_none() {
                socket = Some(Arc::new((self.listen)(address)?));
            }

            let server_stop = stop.child_token();
            if let Some(socket) = socket.clone() {
                let service = self.service.clone();
                servers.push(server::serve(
                    socket,
                    self.tls.clone(),
                    service,
                    self.timeouts.clone(),
                    server_stop.clone(),
                ));
            }

            let mut before = reception;
            loop {
                tokio::select! {
                    // A stopped server must give up its socket before the port can be opened again.
                    biased;
                    Some(()) = servers.next() => {}
                    () = stop.cancelled() => break,
                    Ok(()) = self.reception.changed() => {
                        let now = *self.reception.borrow_and_update();
                        if now > before || socket.is_none() {
                            break;
                        }
                        before = now;
                    }
                }
            }
            server_stop.cancel();
        }

        drop(socket);
        while servers.next().await.is_some() {}
        Ok(())
    }
}
