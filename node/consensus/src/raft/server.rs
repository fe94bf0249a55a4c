//! The gRPC server of the peer port: consensus, forwarding, rate limits, administration, operator commands and backups.

use std::io;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;
use futures_util::{Stream, StreamExt};
use livedrop_proto::admin::admin_server::AdminServer;
use livedrop_proto::backup::backup_server::BackupServer;
use livedrop_proto::copies::copies_server::CopiesServer;
use livedrop_proto::forward::forward_server::ForwardServer;
use livedrop_proto::join::join_server::JoinServer;
use livedrop_proto::limits::limits_server::LimitsServer;
use livedrop_proto::operate::operate_server::OperateServer;
use livedrop_proto::raft::raft_server::RaftServer;
use livedrop_proto::results::results_server::ResultsServer;
use livedrop_proto::settings::settings_server::SettingsServer;
use livedrop_proto::tickets::tickets_server::TicketsServer;
use livedrop_proto::watch::watch_server::WatchServer;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio_util::sync::CancellationToken;
use tonic::transport::Server;

use super::accept::{PeerConnection, accept_peers};
use super::backup::BackupService;
use super::copies_service::CopiesService;
use super::forward::ForwardService;
use super::join_service::JoinService;
use super::limits::LimitsService;
use super::operator_service::OperateService;
use super::peer_services::PeerServices;
use super::peers::{CONNECTION_WINDOW, KEEPALIVE, MESSAGE_BYTES_MAX, STREAM_WINDOW, Transport};
use super::results_service::ResultsService;
use super::service::{AdminService, RaftService};
use super::settings_service::SettingsService;
use super::ticket_service::TicketService;
use super::watch_service::WatchService;

/// How long the shutdown waits for running calls.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(1);
/// Most concurrent streams per connection.
const STREAMS_MAX: u32 = 1024;

/// Serves the peer port until `stop` and at most a second longer; with TLS if certificates are configured.
///
/// Should run before consensus starts, so that this node can respond to the hello of other nodes.
// Boxed like `Consensus::start`, so that the services are compiled in this crate and not by every caller.
pub fn serve(listener: TcpListener, services: PeerServices, stop: CancellationToken) -> PeerServer {
    Box::pin(async move { serve_connections(accept_peers(listener, services.tls().cloned()), services, stop).await })
}

/// Like [`serve`], for other transports than TCP.
pub fn serve_transports(
    transports: BoxStream<'static, Box<dyn Transport>>,
    services: PeerServices,
    stop: CancellationToken,
) -> PeerServer {
    Box::pin(serve_connections(transports.map(|line| Ok(PeerConnection::unverified(line))), services, stop))
}

/// The future of a running peer server.
pub type PeerServer = BoxFuture<'static, Result<(), tonic::transport::Error>>;

async fn serve_connections<S: AsyncRead + AsyncWrite + Send + Unpin + 'static>(
    connections: impl Stream<Item = io::Result<PeerConnection<S>>>,
    services: PeerServices,
    stop: CancellationToken,
) -> Result<(), tonic::transport::Error> {
    let raft = RaftServer::new(RaftService::new(services.clone())).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let forward =
        ForwardServer::new(ForwardService::new(services.clone())).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let admin = AdminServer::new(AdminService::new(services.clone())).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let limits = LimitsServer::new(LimitsService::new(services.clone()));
    let operate = OperateServer::new(OperateService::new(services.clone()));
    let join = JoinServer::new(JoinService::new(services.clone()));
    let backup = BackupServer::new(BackupService::new(services.clone())).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let copies = CopiesServer::new(CopiesService(services.clone()));
    let settings = SettingsServer::new(SettingsService(services.clone()));
    let results = ResultsServer::new(ResultsService(services.clone()));
    let tickets = TicketsServer::new(TicketService(services.clone()));
    let watch = WatchServer::new(WatchService(services.clone()));
    let (close, closing) = oneshot::channel::<()>();
    let server = Server::builder()
        .http2_keepalive_interval(Some(KEEPALIVE))
        .http2_keepalive_timeout(Some(KEEPALIVE))
        .initial_stream_window_size(STREAM_WINDOW)
        .initial_connection_window_size(CONNECTION_WINDOW)
        .max_concurrent_streams(STREAMS_MAX)
        .add_service(raft)
        .add_service(forward)
        .add_service(admin)
        .add_service(limits)
        .add_service(operate)
        .add_service(join)
        .add_service(backup)
        .add_service(copies)
        .add_service(settings)
        .add_service(results)
        .add_service(tickets)
        .add_service(watch)
        .serve_with_incoming_shutdown(connections, async {
            let _ = closing.await;
        });
    tokio::pin!(server);
    tokio::select! {
        served = &mut server => return served,
        () = stop.cancelled() => {}
    }
    services.close();
    drop(close);
    tokio::time::timeout(DRAIN_TIMEOUT, server).await.unwrap_or(Ok(()))
}
