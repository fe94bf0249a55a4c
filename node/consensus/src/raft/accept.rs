//! Accepts connections of the peer listener and identifies the other side.

use std::collections::VecDeque;
use std::io::{self, IoSlice};
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use livedrop_certificates::{Holder, Role};
use tokio::io::{AsyncRead, AsyncWrite, BufReader, ReadBuf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::task::AbortHandle;
use tokio_rustls::server::TlsStream;
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::either::Either;
use tonic::transport::server::Connected;
use tonic::{Request, Status};

use crate::tls::{self, ClientTrust, PeerTls, RejectReason, TlsEndpoint, reject_reason};

/// Most concurrent handshakes. A further one ends the oldest, so that silent connections keep no node out.
const HANDSHAKES_MAX: usize = 256;
/// The pause after a failed `accept`, for example when the process is out of file descriptors.
const ACCEPT_RETRY: Duration = Duration::from_millis(100);
/// Read buffer size. TLS itself reads only a few kilobytes per system call.
pub(super) const READ_BYTES: usize = 64 << 10;

/// Who is at the other end of a connection.
#[derive(Clone, Debug)]
pub(super) enum PeerIdentity {
    /// Unknown, because the port does not use TLS.
    Unverified,
    /// The verified holder of the certificate.
    Certified(Arc<Holder>),
}

type PeerStream = Either<TcpStream, Box<TlsStream<BufReader<TcpStream>>>>;

/// An accepted connection with its identity.
pub(super) struct PeerConnection<S = PeerStream> {
    stream: S,
    identity: PeerIdentity,
    /// `None` without TLS.
    trust: Option<ClientTrust>,
}

impl<S> PeerConnection<S> {
    /// Without a verified identity.
    pub(super) fn unverified(stream: S) -> Self {
        PeerConnection { stream, identity: PeerIdentity::Unverified, trust: None }
    }
}

/// Accepts connections until the stream is dropped. With `tls` a certificate of this cluster is required.
pub(super) fn accept_peers(listener: TcpListener, tls: Option<PeerTls>) -> ReceiverStream<io::Result<PeerConnection>> {
    let (sender, arrived) = mpsc::channel(16);
    tokio::spawn(accept_loop(listener, tls, sender));
    ReceiverStream::new(arrived)
}

async fn accept_loop(listener: TcpListener, tls: Option<PeerTls>, arrived: mpsc::Sender<io::Result<PeerConnection>>) {
    let mut handshakes: VecDeque<AbortHandle> = VecDeque::new();
    loop {
        let accepted = tokio::select! {
            accepted = listener.accept() => accepted,
            () = arrived.closed() => return,
        };
        let (stream, from) = match accepted.and_then(|(stream, from)| stream.set_nodelay(true).map(|()| (stream, from)))
        {
            Ok(accepted) => accepted,
            Err(error) => {
                tracing::warn!(%error, "could not accept a connection of another node");
                tokio::time::sleep(ACCEPT_RETRY).await;
                continue;
            }
        };

        handshakes.retain(|handshake| !handshake.is_finished());
        if handshakes.len() >= HANDSHAKES_MAX
            && let Some(oldest) = handshakes.pop_front()
        {
            oldest.abort();
        }

        let (tls, arrived) = (tls.clone(), arrived.clone());
        let task = tokio::spawn(async move {
            let one = match tls {
                None => Some(PeerConnection::unverified(Either::Left(stream))),
                Some(tls) => handshake(&tls, stream, from).await,
            };
            if let Some(one) = one {
                // The receiver is gone while the listener shuts down.
                let _ = arrived.send(Ok(one)).await;
            }
        });
        handshakes.push_back(task.abort_handle());
    }
}

/// Performs the TLS handshake. A rejected connection is logged, counted and closed.
async fn handshake(tls: &PeerTls, stream: TcpStream, from: SocketAddr) -> Option<PeerConnection> {
    let handshake = tls.acceptor().accept(BufReader::with_capacity(READ_BYTES, stream));
    let outcome =
        tokio::time::timeout(tls::HANDSHAKE_TIMEOUT, handshake).await.unwrap_or(Err(io::ErrorKind::TimedOut.into()));
    let stream = match outcome {
        Ok(stream) => stream,
        Err(error) => {
            let (reason, detail) = reject_reason(&error);
            tls::report(TlsEndpoint::PeerListener, reason, &from, &detail);
            return None;
        }
    };
    let certificate = stream.get_ref().1.peer_certificates().and_then(<[_]>::first);
    let Some(holder) = certificate.and_then(|certificate| tls.holder(certificate)) else {
        // The handshake has verified this already; this is a second line of defence.
        tls::report(
            TlsEndpoint::PeerListener,
            RejectReason::UnknownName,
            &from,
            "the certificate has no name of this cluster",
        );
        return None;
    };
    let trust = tls.client_trust(stream.get_ref().1.peer_certificates()?);
    Some(PeerConnection {
        trust,
        stream: Either::Right(Box::new(stream)),
        identity: PeerIdentity::Certified(Arc::new(holder)),
    })
}

/// Rejects a call that claims to come from `node` unless the certificate is that node's.
pub(super) fn ensure_from_node<T>(request: &Request<T>, node: u64) -> Result<(), Status> {
    let (reason, detail) = match request.extensions().get::<PeerIdentity>() {
        Some(PeerIdentity::Unverified) => return Ok(()),
        Some(PeerIdentity::Certified(holder)) => match **holder {
            Holder::Node { node: named, .. } if named == node => return Ok(()),
            Holder::Node { .. } => (
                RejectReason::OtherNode,
                format!("a call claims to come from node {node}, but the certificate belongs to {holder}"),
            ),
            _ => (
                RejectReason::OperatorCertificate,
                format!("only nodes may make this call, but the certificate belongs to {holder}"),
            ),
        },
        None => (RejectReason::NoCertificate, "the call has no connection information".to_owned()),
    };
    tls::report(TlsEndpoint::PeerListener, reason, &format_args!("node {node}"), &detail);
    Err(Status::permission_denied(detail))
}

/// The operator in the connection's client certificate; `None` where the port does not use TLS.
///
/// Errors: permission denied for a node's certificate, which may not be used for operator calls.
pub(super) fn operator_certificate<T>(request: &Request<T>) -> Result<Option<(Role, String)>, Status> {
    match request.extensions().get::<PeerIdentity>() {
        Some(PeerIdentity::Unverified) => Ok(None),
        Some(PeerIdentity::Certified(holder)) => match &**holder {
            Holder::Client { role, name: who, .. } => Ok(Some((*role, who.clone()))),
            other => Err(Status::permission_denied(format!(
                "only operators may make this call, but the certificate belongs to {other}; create one with \
                `livedropctl cert client`"
            ))),
        },
        None => Err(Status::permission_denied("the call has no connection information")),
    }
}

impl<S> Connected for PeerConnection<S> {
    type ConnectInfo = PeerIdentity;

    fn connect_info(&self) -> PeerIdentity {
        self.identity.clone()
    }
}

/// Ends the connection once its CA is no longer trusted, so that whoever has stolen that CA keeps none open.
impl<S: AsyncRead + Unpin> AsyncRead for PeerConnection<S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        if self.trust.as_mut().is_some_and(|trust| !trust.holds()) {
            return Poll::Ready(Err(io::Error::new(
                io::ErrorKind::ConnectionAborted,
                "the certificate is no longer trusted",
            )));
        }
        Pin::new(&mut self.stream).poll_read(cx, buf)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for PeerConnection<S> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(cx, bytes)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
