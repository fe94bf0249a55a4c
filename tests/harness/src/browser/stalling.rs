//! Clients at one address that begin requests and never finish them.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::Result;
use bytes::Bytes;
use futures_util::future::try_join;
use tokio::io::{AsyncWriteExt, Interest};
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio_rustls::client::TlsStream;

use super::Tls;

/// As many as a node allows.
const STREAMS: usize = 100;
/// A client whose connection was closed comes back after this. Without a pause, handshakes would take all of the CPU.
const PAUSE: Duration = Duration::from_secs(1);
/// A sign-in, a purchase and a payment of the API, and a form.
const PATHS: [&str; 4] = ["/v1/sessions", "/v1/orders", "/v1/orders/ord_1/pay", "/sign-in"];

/// Where the requests stop.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stall {
    /// After the first byte of a body.
    Http1Body,
    /// The same for a body that is too large, which the node refuses and then discards.
    Http1RefusedBody,
    /// The same on every stream of a connection.
    Http2Body,
    /// Every stream asks for a page, and lets the node send none of it.
    Http2Response,
}

/// They go on until this is dropped.
pub struct StallingClients {
    stalled: Arc<AtomicUsize>,
    _tasks: JoinSet<()>,
}

impl StallingClients {
    /// Keeps so many connections from `from` to `node` stalled, and replaces those that the node closes.
    pub fn start(tls: &Tls, from: IpAddr, node: SocketAddr, stall: Stall, connections: usize) -> Self {
        let is_http2 = matches!(stall, Stall::Http2Body | Stall::Http2Response);
        let tls = if is_http2 { tls.with_http2() } else { tls.clone() };
        let stalled = Arc::new(AtomicUsize::new(0));

        let mut tasks = JoinSet::new();
        for path in PATHS.into_iter().cycle().take(connections) {
            let (tls, stalled) = (tls.clone(), stalled.clone());
            tasks.spawn(async move {
                loop {
                    if let Ok(stream) = tls.connect(from, node).await {
                        stalled.fetch_add(1, Ordering::Relaxed);
                        let _closed = if is_http2 {
                            stall_http2(stream, path, stall).await
                        } else {
                            stall_http1(stream, path, stall).await
                        };
                    }
                    tokio::time::sleep(PAUSE).await;
                }
            });
        }
        StallingClients { stalled, _tasks: tasks }
    }

    /// How many connections the node has accepted so far.
    pub fn accepted(&self) -> usize {
        self.stalled.load(Ordering::Relaxed)
    }
}

/// Returns when the node has closed the connection.
async fn stall_http1(mut stream: TlsStream<TcpStream>, path: &str, stall: Stall) -> Result<()> {
    let length = if stall == Stall::Http1RefusedBody { 8 << 20 } else { 900 };
    let head = format!("POST {path} HTTP/1.1\r\nhost: shop\r\ncontent-length: {length}\r\n\r\n{{");
    stream.write_all(head.as_bytes()).await?;
    tokio::io::copy(&mut stream, &mut tokio::io::sink()).await?;

    // The node has closed only its own side, and reads on. A byte now and then finds out when it has stopped.
    if stall == Stall::Http1RefusedBody {
        let (socket, _) = stream.get_mut();
        while tokio::time::timeout(PAUSE, socket.ready(Interest::ERROR)).await.is_err() {
            socket.write_all(b" ").await?;
        }
    }
    Ok(())
}

/// Returns when the node has closed the connection.
async fn stall_http2(stream: TlsStream<TcpStream>, path: &str, stall: Stall) -> Result<()> {
    let (sender, connection) = h2::client::Builder::new().initial_window_size(0).handshake::<_, Bytes>(stream).await?;
    let opening = async {
        let mut open = Vec::new();
        for _ in 0..STREAMS {
            let has_body = stall == Stall::Http2Body;
            let request = if has_body {
                http::Request::post(format!("https://shop{path}"))
            } else {
                http::Request::get("https://shop/")
            };
            let request = request.body(()).expect("the request is valid");
            open.push(sender.clone().ready().await?.send_request(request, !has_body)?);
        }
        Ok(open)
    };
    try_join(opening, connection).await?;
    Ok(())
}
