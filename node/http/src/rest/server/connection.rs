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

use std::convert::Infallible;
use std::future::poll_fn;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use futures_util::future::BoxFuture;
use http::Request;
use http::header::{self, HeaderValue};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use livedrop_consensus::tls::{self, HttpTls, TlsEndpoint, reject_reason};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinSet;
use tokio_rustls::server::TlsStream;
use tokio_util::sync::CancellationToken;

use super::HttpService;
use super::error_rewriter::{HTTP2, ProblemRewriter, refuse_http2};
use super::timeouts::{CoarseClock, ConnectionTimer, Streaming, TimedOut, TimedStream, Watchdog};
use crate::event_streams;

/// Read buffer of hyper beyond our own limit for a request head, so that oversized heads are rejected by us and not by
/// hyper.
const SPARE_BYTES: usize = 64 << 10;
/// Delay after a failed accept, such as when the process is out of file descriptors.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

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
    pub connections: usize,
}

impl Default for Timeouts {
    fn default() -> Self {
        Timeouts {
            head: Duration::from_secs(10),
            body: Duration::from_secs(30),
            idle: Duration::from_secs(75),
            stalled: Duration::from_secs(30),
            drain: Duration::from_secs(10),
            connections: 10_000,
        }
    }
}

/// Serves connections until `stop`, then waits for requests in flight. With `tls`, plain connections are refused.
pub fn serve(
    listener: TcpListener,
    tls: Option<HttpTls>,
    http_service: Arc<HttpService>,
    timeouts: Timeouts,
    stop: CancellationToken,
) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let slots = Arc::new(Semaphore::new(timeouts.connections));
        let open = metrics::gauge!("livedrop_http_connections");
        let (clock, timeouts) = (CoarseClock::start(), Arc::new(timeouts));
        let watchdog = Watchdog::start(timeouts.clone(), stop.clone());
        let mut connections = JoinSet::new();
        while let Some(accepted) = stop.run_until_cancelled(accept(&listener, &slots)).await {
            // Connections beyond the limit are not accepted. They wait in the kernel's backlog until one closes.
            match accepted {
                Ok((stream, peer, permit)) => {
                    let (http_service, clock, timeouts, stop) =
                        (http_service.clone(), clock.clone(), timeouts.clone(), stop.clone());
                    let (open, tls) = (open.clone(), tls.clone());
                    let timer = Arc::new(ConnectionTimer::new(clock));
                    watchdog.watch(&timer);
                    connections.spawn(async move {
                        open.increment(1.0);
                        let stream = TimedStream::new(stream, timer.clone());
                        match tls {
                            None => serve_connection(stream, peer.ip(), &http_service, timer, &timeouts, stop).await,
                            Some(tls) => {
                                if let Some(stream) = tls_handshake(&tls, stream, peer).await {
                                    serve_connection(stream, peer.ip(), &http_service, timer, &timeouts, stop).await;
                                }
                            }
                        }
                        open.decrement(1.0);
                        drop(permit);
                    });
                }
                Err(error) => {
                    tracing::warn!(%error, "could not accept a connection");
                    tokio::time::sleep(ACCEPT_RETRY_DELAY).await;
                }
            }
            while connections.try_join_next().is_some() {}
        }
        drop(listener);
        let drained = async { while connections.join_next().await.is_some() {} };
        if tokio::time::timeout(timeouts.drain, drained).await.is_err() {
            tracing::warn!(open = connections.len(), "closed connections with unfinished requests");
        }
        connections.shutdown().await;
        http_service.large_bodies.wait_until_idle().await;
    })
}

async fn accept(
    listener: &TcpListener,
    slots: &Arc<Semaphore>,
) -> io::Result<(TcpStream, SocketAddr, OwnedSemaphorePermit)> {
    let permit = slots.clone().acquire_owned().await.expect("the semaphore is never closed");
    let (stream, peer) = listener.accept().await?;
    stream.set_nodelay(true)?;
    Ok((stream, peer, permit))
}

/// The TLS handshake. Failures are counted and return `None`.
async fn tls_handshake(tls: &HttpTls, stream: TimedStream, peer: SocketAddr) -> Option<TlsStream<TimedStream>> {
    let handshake = tokio::time::timeout(tls::HANDSHAKE_TIMEOUT, tls.acceptor().accept(stream));
    match handshake.await.unwrap_or(Err(io::ErrorKind::TimedOut.into())) {
        Ok(stream) => Some(stream),
        Err(error) => {
            let (reason, message) = reject_reason(&error);
            tls::report(TlsEndpoint::HttpListener, reason, &peer, &message);
            None
        }
    }
}

/// Serves one connection until it closes.
async fn serve_connection(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    peer: IpAddr,
    http_service: &HttpService,
    timer: Arc<ConnectionTimer>,
    timeouts: &Timeouts,
    stop: CancellationToken,
) {
    let service = service_fn(|request: Request<Incoming>| {
        let (watch, stop) = (timer.clone(), &stop);
        async move {
            watch.work_begins();
            let mut response = http_service.serve(request, &watch, peer).await;
            match response.extensions().get::<Streaming>() {
                Some(Streaming) => watch.stream_begins(),
                None => watch.work_ends(),
            }
            if stop.is_cancelled() {
                let close = HeaderValue::from_static("close");
                response.headers_mut().insert(header::CONNECTION, close);
            }
            Ok::<_, Infallible>(response)
        }
    });
    let mut connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(None)
        // Responses are small: writing head and body as one buffer is cheaper than a vectored write.
        .writev(false)
        .max_buf_size(http_service.head_bytes() + SPARE_BYTES)
        .serve_connection(TokioIo::new(ProblemRewriter::new(stream, http_service, timer.clone())), service);
    let mut closing = false;
    loop {
        let ended_or_woken = poll_fn(|context| match Pin::new(&mut connection).poll(context) {
            Poll::Ready(ended) => Poll::Ready(Some(ended)),
            Poll::Pending => timer.poll_needs_check(context).map(|()| None),
        });
        if let Some(ended) = ended_or_woken.await {
            if let Err(error) = ended {
                tracing::debug!(%error, "a connection failed");
                let parts = connection.into_parts();
                if parts.read_buf.starts_with(HTTP2) {
                    refuse_http2(parts.io.into_inner()).await;
                }
            }
            return;
        }
        if stop.is_cancelled() && !closing {
            closing = true;
            Pin::new(&mut connection).graceful_shutdown();
        }
        // The task that reads the body handles its timeout and sends a response.
        match timer.check(timeouts) {
            Some(TimedOut::Head | TimedOut::Idle | TimedOut::Disconnected) => return,
            Some(TimedOut::Stalled) => return event_streams::count_cut("stalled"),
            Some(TimedOut::Body) | None => {}
        }
    }
}
