//! Connection handling: accepting, TLS, timeouts and shutdown.
//!
//! `axum::serve` has no timeouts, and hyper's timer costs an allocation per request. So each connection has one
//! [`ConnectionTimer`], which records its phase, and one task checks them all:
//!
//! ```text
//!  (connect) ─► head ──► body ──► working ──► idle ──first byte──► head
//!    TLS: 5 s   10 s     30 s    (deadlines     75 s, counted from the last byte written
//!                                 of its own)
//!                                   │
//!                                   └──► streaming, as long as the peer reads: 30 s
//! ```
//!
//! Over HTTP/2, each request has a timer as well. The rest of a refused body is read by `discard`, which has its own.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_consensus::tls::{self, HttpTls, TlsEndpoint, reject_reason};
use livedrop_telemetry::Meter;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_rustls::server::TlsStream;
use tokio_util::sync::CancellationToken;

use super::capacity::{Admission, ConnectionLimit};
use super::timed_stream::TimedStream;
use super::timeouts::{CoarseClock, ConnectionTimer};
use super::watchdog::Watchdog;
use super::{HttpService, http1, http2, proxy_protocol};
use crate::middleware::client_address::subnet;

/// Delay after a failed accept, such as when the process is out of file descriptors.
pub(crate) const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

/// Timeouts of a connection, and the maximum number of connections.
#[derive(Debug, Clone)]
pub struct Timeouts {
    /// From the first byte of a request, or the start of the connection, to the end of the head.
    pub head: Duration,
    /// From the end of the head to the end of the body, or for each MiB of a larger one: phones can take minutes to send
    /// a photo.
    pub body: Duration,
    /// Between two requests.
    pub idle: Duration,
    /// Between two successful writes to the reader of a stream. Heartbeats are more frequent than that.
    pub stalled: Duration,
    /// For requests in flight when the node stops.
    pub drain: Duration,
    pub connections: ConnectionLimit,
}

impl Default for Timeouts {
    fn default() -> Self {
        Timeouts {
            head: Duration::from_secs(10),
            body: Duration::from_secs(30),
            idle: Duration::from_secs(75),
            stalled: Duration::from_secs(30),
            drain: Duration::from_secs(10),
            connections: ConnectionLimit::new(10_000),
        }
    }
}

/// What the connections of a port share.
pub(super) struct Server {
    pub service: Arc<HttpService>,
    pub timeouts: Arc<Timeouts>,
    pub stop: CancellationToken,
    tls: Option<HttpTls>,
    clock: CoarseClock,
    watchdog: Watchdog,
}

impl Server {
    /// A new timer, which is checked for as long as it exists.
    pub fn timer(&self) -> Arc<ConnectionTimer> {
        self.watch(ConnectionTimer::new(self.clock.clone()))
    }

    /// Has a timer checked for as long as it exists.
    pub fn watch(&self, timer: ConnectionTimer) -> Arc<ConnectionTimer> {
        let timer = Arc::new(timer);
        self.watchdog.watch(&timer);
        timer
    }
}

/// A connection, without its socket.
pub(super) struct Accepted {
    pub server: Arc<Server>,
    pub peer: SocketAddr,
    /// Sees the reads and writes of the socket.
    pub timer: Arc<ConnectionTimer>,
    pub admission: Admission,
}

/// Serves connections until `stop`, then waits for requests in flight. With `tls`, plain connections are refused,
/// and HTTP/2 is offered.
pub fn serve(
    listener: impl Into<Arc<TcpListener>>,
    tls: Option<HttpTls>,
    service: Arc<HttpService>,
    timeouts: Timeouts,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    let listener: Arc<TcpListener> = listener.into();
    Box::pin(async move {
        metrics::gauge!("livedrop_http_connections_limit").set(timeouts.connections.max() as f64);
        let timeouts = Arc::new(timeouts);
        let server = Arc::new(Server {
            service,
            tls,
            clock: CoarseClock::start(),
            watchdog: Watchdog::start(timeouts.clone(), stop.clone()),
            timeouts,
            stop,
        });
        let mut connections = JoinSet::new();
        while let Some(accepted) = server.stop.run_until_cancelled(accept(&listener, &server)).await {
            match accepted {
                Ok((stream, accepted)) => {
                    let number = accepted.admission.number;
                    let task = connections.spawn(serve_connection(stream, accepted).metered_as_connection());
                    server.timeouts.connections.set_task(number, task);
                }
                // The client has hung up while it waited in the backlog.
                Err(error) if error.kind() == io::ErrorKind::ConnectionAborted => {}
                Err(error) => {
                    tracing::warn!(%error, "could not accept a connection");
                    tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
                }
            }
            while connections.try_join_next().is_some() {}
        }
        drop(listener);
        let drained = async { while connections.join_next().await.is_some() {} };
        if tokio::time::timeout(server.timeouts.drain, drained).await.is_err() {
            let open = connections.len();
            tracing::warn!(name: livedrop_telemetry::UNLISTED, open, "closed connections with unfinished requests");
        }
        connections.shutdown().await;
        server.service.large_bodies.wait_until_idle().await;
    })
}

/// The next connection, once there is room for it. The others wait in the backlog meanwhile.
async fn accept(listener: &TcpListener, server: &Arc<Server>) -> io::Result<(TcpStream, Accepted)> {
    // In this order, a port without visitors takes no room from the others.
    let (stream, peer) = listener.accept().await?;
    stream.set_nodelay(true)?;

    let Server { service, timeouts, .. } = &**server;
    let timer = server.timer();
    let network = service.network_of(peer.ip());
    let admission = timeouts.connections.admit(network, &service.state.0.fullness, &timer).await;
    Ok((stream, Accepted { server: server.clone(), peer, timer, admission }))
}

async fn serve_connection(mut stream: TcpStream, mut accepted: Accepted) {
    let Some(client) = identify_client(&mut stream, accepted.peer, &accepted.server).await else { return };
    if client != accepted.peer {
        accepted.peer = client;
        accepted.admission.set_network(accepted.server.service.network_of(client.ip()));
    }
    accepted.timer.set_network(subnet(client.ip()));

    // The futures are boxed, so that a connection has the memory of its own protocol only.
    let serving = Box::pin(choose_protocol(stream, &accepted)).await;
    if let Some(serving) = serving {
        serving.await;
    }
}

/// The peer, or the client that it names if it is a proxy; `None` if it fails to. Failures are counted.
async fn identify_client(stream: &mut TcpStream, peer: SocketAddr, server: &Server) -> Option<SocketAddr> {
    if !server.service.port.takes_proxy_header_from(peer.ip()) {
        return Some(peer);
    }
    if server.tls.is_none() {
        // The plain port only redirects, so it has no use for the client's address.
        Box::pin(proxy_protocol::skip_header(stream)).await.ok()?;
        return Some(peer);
    }

    match Box::pin(proxy_protocol::read_client(stream)).await {
        Ok(client) => Some(client.unwrap_or(peer)),
        Err(error) => {
            let (reason, message) = reject_reason(&error);
            tls::report(TlsEndpoint::HttpListener, reason, &peer, &message);
            None
        }
    }
}

/// The future that serves a connection until it closes; `None` if its handshake fails.
async fn choose_protocol(stream: TcpStream, accepted: &Accepted) -> Option<BoxFuture<'_, ()>> {
    let stream = TimedStream::new(stream, accepted.timer.clone());
    let Some(tls) = &accepted.server.tls else { return Some(Box::pin(http1::serve(stream, accepted))) };
    // A TLS stream has more than a kilobyte, and each future that it passes through would keep room for it.
    let stream = Box::new(tls_handshake(tls, stream, accepted.peer).await?);
    if stream.get_ref().1.alpn_protocol() == Some(tls::ALPN_HTTP2) {
        Some(Box::pin(http2::serve(stream, accepted)))
    } else {
        Some(Box::pin(http1::serve(stream, accepted)))
    }
}

/// The TLS handshake. Failures are counted and return `None`.
async fn tls_handshake(tls: &HttpTls, stream: TimedStream, peer: SocketAddr) -> Option<TlsStream<TimedStream>> {
    let handshake = tokio::time::timeout(tls::HANDSHAKE_TIMEOUT, tls.acceptor().accept(stream));
    match handshake.await.unwrap_or(Err(io::ErrorKind::TimedOut.into())) {
        Ok(stream) => {
            tls::count_handshake(stream.get_ref().1);
            Some(stream)
        }
        Err(error) => {
            let (reason, message) = reject_reason(&error);
            tls::report(TlsEndpoint::HttpListener, reason, &peer, &message);
            None
        }
    }
}
