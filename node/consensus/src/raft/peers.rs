//! Connections to the other nodes: one channel per peer for small, urgent calls and one for snapshots and pictures, so
//! that a large transfer never delays a heartbeat. Channels connect lazily and reconnect automatically.

use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures_util::future::BoxFuture;
use hyper_util::rt::TokioIo;
use livedrop_proto::admin::admin_client::AdminClient;
use livedrop_proto::copies::copies_client::CopiesClient;
use livedrop_proto::forward::forward_client::ForwardClient;
use livedrop_proto::join::join_client::JoinClient;
use livedrop_proto::limits::limits_client::LimitsClient;
use livedrop_proto::operate::operate_client::OperateClient;
use livedrop_proto::raft::raft_client::RaftClient;
use livedrop_proto::settings::settings_client::SettingsClient;
use livedrop_proto::tickets::tickets_client::TicketsClient;
use livedrop_proto::watch::watch_client::WatchClient;
use rustls::pki_types::ServerName;
use tokio::io::{AsyncRead, AsyncWrite, BufReader};
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio_rustls::client::TlsStream;
use tonic::Status;
use tonic::service::interceptor::InterceptedService;
use tonic::transport::{Channel, Endpoint, Uri};
use tower::service_fn;

use super::accept::READ_BYTES;
use super::identity::{self, Identity, IdentityHeaders, InvalidClusterId};
use crate::tls::{self, PeerTls, TlsEndpoint, reject_reason};

/// The timeout for connecting, which takes two round trips with TLS.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(1_500);
/// Interval and timeout of HTTP/2 keep-alive pings.
pub(super) const KEEPALIVE: Duration = Duration::from_secs(2);
/// HTTP/2 flow-control windows per stream and per connection. A slow receiver blocks only its own stream, not the
/// heartbeats on the same connection.
pub(super) const STREAM_WINDOW: u32 = 4 << 20;
pub(super) const CONNECTION_WINDOW: u32 = 16 << 20;
/// The largest accepted message: an append request with several entries, each with a batch of commands.
pub(super) const MESSAGE_BYTES_MAX: usize = 64 << 20;

pub(super) type PeerChannel = InterceptedService<Channel, IdentityHeaders>;

#[derive(Debug, thiserror::Error)]
pub enum PeerError {
    #[error(transparent)]
    ClusterId(#[from] InvalidClusterId),
    #[error("{address:?} is not a valid node address")]
    Address { address: String, source: tonic::transport::Error },
}

/// The connections of one node to all its peers.
pub(super) struct Peers {
    identity: Arc<Identity>,
    tls: Option<PeerTls>,
    connector: Option<Arc<dyn Connector>>,
    links: Mutex<BTreeMap<u64, Arc<Link>>>,
    /// The peer that reported that the cluster was recovered without this node.
    evicted_by: watch::Sender<Option<u64>>,
    is_silenced: AtomicBool,
}

impl Peers {
    /// With `tls` every connection is encrypted and verified to reach the intended node. With `connector` a custom
    /// transport replaces TCP.
    pub(super) fn new(identity: Arc<Identity>, tls: Option<PeerTls>, connector: Option<Arc<dyn Connector>>) -> Self {
        Self {
            identity,
            tls,
            connector,
            links: Mutex::default(),
            evicted_by: watch::Sender::new(None),
            is_silenced: AtomicBool::new(false),
        }
    }

    /// Whether this leader must send neither heartbeats nor entries (see `election.rs`).
    pub(super) fn is_silenced(&self) -> bool {
        self.is_silenced.load(Ordering::Relaxed)
    }

    pub(super) fn set_silenced(&self, is_silenced: bool) {
        let was_silenced = self.is_silenced.swap(is_silenced, Ordering::Relaxed);
        if is_silenced && !was_silenced {
            tracing::warn!("this leader reaches no majority, and sends no heartbeats until it does");
        }
    }

    /// Records a rejection by a cluster that was recovered without this node.
    pub(super) fn check_evicted(&self, peer: u64, status: &Status) {
        if identity::is_evicted(status) {
            self.note_eviction(peer);
        }
    }

    pub(super) fn note_eviction(&self, peer: u64) {
        self.evicted_by.send_if_modified(|reported_by| reported_by.replace(peer).is_none());
    }

    /// Returns when a peer has reported it.
    pub(super) async fn wait_until_evicted(&self) -> u64 {
        let mut reports = self.evicted_by.subscribe();
        let reported_by = reports.wait_for(Option::is_some).await.expect("the sender lives as long as this");
        reported_by.expect("`wait_for` returns only with a value")
    }

    pub(super) fn identity(&self) -> &Identity {
        &self.identity
    }

    /// The connection to node `to` at `address` (host:port). A new address creates a new connection.
    ///
    /// Must be called on the runtime that will run the connection.
    pub(super) fn link(&self, to: u64, address: &str) -> Result<Arc<Link>, PeerError> {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(link) = links.get(&to).filter(|link| link.address == address) {
            return Ok(link.clone());
        }
        let link = Arc::new(Link {
            address: address.to_owned(),
            identity: IdentityHeaders::new(&self.identity, to)?,
            urgent: self.channel(to, address)?,
            bulk: self.channel(to, address)?,
        });
        links.insert(to, link.clone());
        Ok(link)
    }

    fn channel(&self, to: u64, address: &str) -> Result<Channel, PeerError> {
        let Some(dial) = self.connector.clone() else { return channel(Some(to), address, self.tls.as_ref()) };
        let endpoint = endpoint(address)?;
        let address = address.to_owned();
        let connect = move |_: Uri| {
            let transport = dial.connect(&address);
            async move { transport.await.map(TokioIo::new) }
        };
        Ok(endpoint.connect_with_connector_lazy(service_fn(connect)))
    }
}

/// The two channels to one peer.
pub(super) struct Link {
    address: String,
    identity: IdentityHeaders,
    urgent: Channel,
    bulk: Channel,
}

impl Link {
    pub(super) fn address(&self) -> &str {
        &self.address
    }

    pub(super) fn raft(&self) -> RaftClient<PeerChannel> {
        RaftClient::new(self.with_identity(&self.urgent)).max_decoding_message_size(MESSAGE_BYTES_MAX)
    }

    pub(super) fn snapshots(&self) -> RaftClient<PeerChannel> {
        RaftClient::new(self.with_identity(&self.bulk))
    }

    pub(super) fn forward(&self) -> ForwardClient<PeerChannel> {
        ForwardClient::new(self.with_identity(&self.urgent)).max_decoding_message_size(MESSAGE_BYTES_MAX)
    }

    pub(super) fn admin(&self) -> AdminClient<PeerChannel> {
        AdminClient::new(self.with_identity(&self.urgent))
    }

    pub(super) fn settings(&self) -> SettingsClient<PeerChannel> {
        SettingsClient::new(self.with_identity(&self.urgent))
    }

    pub(super) fn watch(&self) -> WatchClient<PeerChannel> {
        WatchClient::new(self.with_identity(&self.urgent))
    }

    pub(super) fn tickets(&self) -> TicketsClient<PeerChannel> {
        TicketsClient::new(self.with_identity(&self.urgent))
    }

    pub(super) fn copies(&self) -> CopiesClient<PeerChannel> {
        CopiesClient::new(self.with_identity(&self.bulk))
    }

    /// For calls with pictures.
    pub(super) fn pictures(&self) -> AdminClient<PeerChannel> {
        AdminClient::new(self.with_identity(&self.bulk)).max_decoding_message_size(MESSAGE_BYTES_MAX)
    }

    pub(super) fn limits(&self) -> LimitsClient<PeerChannel> {
        LimitsClient::new(self.with_identity(&self.urgent))
    }

    pub(super) fn join(&self) -> JoinClient<PeerChannel> {
        JoinClient::new(self.with_identity(&self.urgent))
    }

    pub(super) fn operate(&self) -> OperateClient<PeerChannel> {
        OperateClient::new(self.with_identity(&self.urgent))
    }

    fn with_identity(&self, channel: &Channel) -> PeerChannel {
        InterceptedService::new(channel.clone(), self.identity.clone())
    }
}

fn endpoint(address: &str) -> Result<Endpoint, PeerError> {
    let endpoint = Endpoint::from_shared(format!("http://{address}"))
        .map_err(|source| PeerError::Address { address: address.to_owned(), source })?;
    Ok(endpoint
        .tcp_nodelay(true)
        .connect_timeout(CONNECT_TIMEOUT)
        .http2_keep_alive_interval(KEEPALIVE)
        .keep_alive_timeout(KEEPALIVE)
        .keep_alive_while_idle(true)
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(CONNECTION_WINDOW))
}

/// A lazy channel to node `to`, or to any node of the cluster at that address.
pub(super) fn channel(to: Option<u64>, address: &str, tls: Option<&PeerTls>) -> Result<Channel, PeerError> {
    let endpoint = endpoint(address)?;
    let Some(tls) = tls else { return Ok(endpoint.connect_lazy()) };
    let (tls, address) = (tls.clone(), address.to_owned());
    let connect = move |_: Uri| {
        let (tls, address) = (tls.clone(), address.clone());
        async move { connect_tls(&tls, to, &address).await.map(TokioIo::new) }
    };
    Ok(endpoint.connect_with_connector_lazy(service_fn(connect)))
}

/// Connects with TLS and fails if another node than `to` responds.
async fn connect_tls(tls: &PeerTls, to: Option<u64>, address: &str) -> io::Result<TlsStream<BufReader<TcpStream>>> {
    let stream = TcpStream::connect(address).await?;
    stream.set_nodelay(true)?;
    let connector = tls.connector(to).map_err(io::Error::other)?;
    // The node id in the certificate is verified; host names are neither sent nor checked.
    let name = ServerName::try_from("livedrop").expect("the name is valid");
    let connected = connector.connect(name, BufReader::with_capacity(READ_BYTES, stream)).await;
    connected.map_err(|error| {
        let (reason, detail) = reject_reason(&error);
        tls::report(
            TlsEndpoint::PeerConnection,
            reason,
            &format_args!("{} at {address}", to.map_or("a node".to_owned(), |to| format!("node {to}"))),
            &detail,
        );
        io::Error::new(error.kind(), detail)
    })
}

/// An ordered byte stream to another node.
pub trait Transport: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Transport for T {}

/// Connects to other nodes.
pub trait Connector: Send + Sync + 'static {
    /// Connects to the node at `address`, as named in the membership.
    fn connect(&self, address: &str) -> BoxFuture<'static, io::Result<Box<dyn Transport>>>;
}
