//! Which callers are rejected at the peer port, and with which reason.

use std::io::Write;
use std::sync::{Arc, Mutex};

use livedrop_certificates::{CertificateAndKey, Role, Validity};
use livedrop_consensus::raft::{Identity, PeerServices, serve};
use livedrop_proto::admin::HelloRequest;
use livedrop_proto::admin::admin_client::AdminClient;
use livedrop_proto::forward::forward_client::ForwardClient;
use livedrop_proto::limits::LeaseRequest;
use livedrop_proto::limits::limits_client::LimitsClient;
use livedrop_proto::operate::operate_client::OperateClient;
use livedrop_proto::operate::{MembersRequest, TransferLeaderRequest};
use livedrop_proto::raft::VoteRequest;
use livedrop_proto::raft::raft_client::RaftClient;
use metrics_exporter_prometheus::PrometheusBuilder;
use tokio::io::AsyncReadExt;
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::CancellationToken;
use tonic::metadata::MetadataMap;
use tonic::transport::{Certificate, Channel, ClientTlsConfig, Endpoint};
use tonic::{Code, Request, Status};

use super::certificates::{Certificates, today};
use super::cluster::CLUSTER;

/// The listener of node 1 before consensus starts: accepted callers get the error that it is starting.
struct PeerServer {
    certificates: Certificates,
    address: String,
    _stop: tokio_util::sync::DropGuard,
}

impl PeerServer {
    async fn start() -> Self {
        let certificates = Certificates::with_shared_authority(CLUSTER);
        certificates.issue_node(1);
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let identity = Identity { cluster_id: CLUSTER.into(), node_id: 1, incarnation: [1; 16] };
        let services = PeerServices::new(identity, Arc::new(|_| None), Some(certificates.tls(1)));
        let stop = CancellationToken::new();
        tokio::spawn(serve(listener, services, stop.clone()));
        Self { certificates, address, _stop: stop.drop_guard() }
    }

    /// A connection with this client certificate, if any.
    fn channel(&self, pair: Option<&CertificateAndKey>) -> Channel {
        let mut tls = ClientTlsConfig::new().ca_certificate(Certificate::from_pem(self.certificates.authority()));
        if let Some(pair) = pair {
            tls = tls.identity(tonic::transport::Identity::from_pem(&pair.certificate, &pair.key));
        }
        let endpoint = Endpoint::from_shared(format!("https://{}", self.address)).unwrap();
        endpoint.tls_config(tls).unwrap().connect_lazy()
    }

    fn node(&self, id: u64) -> CertificateAndKey {
        self.certificates.signed(|authority| authority.issue_node(Some(CLUSTER), id, &[], today()).unwrap())
    }

    fn person(&self, role: Role) -> CertificateAndKey {
        self.certificates.signed(|authority| authority.issue_client(Some(CLUSTER), role, "anna", today()).unwrap())
    }

    async fn hello(&self, pair: Option<&CertificateAndKey>, as_node: u64) -> Status {
        let hello = HelloRequest { cluster_id: CLUSTER.into(), node_id: as_node, incarnation: vec![2; 16].into() };
        AdminClient::new(self.channel(pair))
            .hello(with_identity(hello, as_node))
            .await
            .expect_err("the node has not started")
    }
}

/// A call to node 1 with the identity of node `from`.
fn with_identity<T>(message: T, from: u64) -> Request<T> {
    let mut request = Request::new(message);
    add_identity(request.metadata_mut(), from);
    request
}

fn add_identity(metadata: &mut MetadataMap, from: u64) {
    metadata.insert("livedrop-cluster", CLUSTER.parse().unwrap());
    metadata.insert("livedrop-node", from.into());
    metadata.insert("livedrop-incarnation", "02".repeat(16).parse().unwrap());
    metadata.insert("livedrop-to", 1.into());
}

fn is_authenticated(status: &Status) -> bool {
    status.code() == Code::Unavailable && status.message() == "node 1 is starting"
}

/// The log output of this thread.
#[derive(Clone, Default)]
struct CapturedLog(Arc<Mutex<Vec<u8>>>);

impl CapturedLog {
    fn take(&self) -> String {
        String::from_utf8(std::mem::take(&mut self.0.lock().unwrap())).unwrap()
    }
}

impl Write for CapturedLog {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

/// Single-threaded, so that metrics and logs can be captured.
#[tokio::test]
async fn rejected_peers_are_logged_and_counted_by_reason() {
    let recorder = PrometheusBuilder::new().build_recorder();
    let (handle, log) = (recorder.handle(), CapturedLog::default());
    let _metrics = metrics::set_default_local_recorder(&recorder);
    let subscriber = {
        let log = log.clone();
        tracing_subscriber::fmt().with_ansi(false).with_writer(move || log.clone()).finish()
    };
    let _log = tracing::subscriber::set_default(subscriber);

    let server = PeerServer::start().await;
    assert!(is_authenticated(&server.hello(Some(&server.node(2)), 2).await), "a node of the cluster is accepted");
    assert_eq!(log.take(), "");

    let ended = Validity { not_before: 1_000_000_000, not_after: 1_000_100_000 };
    let later = Validity { not_before: today().not_after - 7_200, not_after: today().not_after };
    let foreign = Certificates::of(CLUSTER);
    let of =
        |cluster: &str, period| server.certificates.signed(|it| it.issue_node(Some(cluster), 2, &[], period).unwrap());
    let cases = [
        ("no_certificate", None),
        ("other_authority", Some(foreign.signed(|it| it.issue_node(None, 2, &[], today()).unwrap()))),
        ("other_cluster", Some(of("other-shop", today()))),
        ("expired", Some(of(CLUSTER, ended))),
        ("not_yet_valid", Some(of(CLUSTER, later))),
        ("other_node", Some(server.node(3))),
        ("person", Some(server.person(Role::Operator))),
    ];
    let count = |reason: &str| {
        let line = format!("livedrop_tls_refused_total{{at=\"peer_listener\",reason=\"{reason}\"}} ");
        let rendered = handle.render();
        rendered.lines().find_map(|found| found.strip_prefix(&line)).map_or(0, |count| count.parse::<u64>().unwrap())
    };
    for (reason, pair) in cases {
        let status = server.hello(pair.as_ref(), 2).await;
        assert!(!is_authenticated(&status), "{reason}: {status:?}");
        // The response may arrive before the counter changes.
        while count(reason) == 0 {
            tokio::task::yield_now().await;
        }
        assert_eq!(count(reason), 1, "{reason}");
        let logged = log.take();
        assert!(logged.contains(&format!("reason=\"{reason}\"")), "{reason}: {logged}");
    }
    assert_rejects_operators(&server).await;
    assert_eq!(count("person"), 5);
    assert_eq!(log.take(), "", "the same reason is not logged again at once");
}

/// Operators may not use the calls between nodes. Part of the test above, because the rate limit for log messages is
/// global to the process.
async fn assert_rejects_operators(server: &PeerServer) {
    let operator = server.person(Role::Operator);
    let channel = server.channel(Some(&operator));
    let refused = [
        RaftClient::new(channel.clone()).vote(with_identity(VoteRequest::default(), 2)).await.map(drop),
        ForwardClient::new(channel.clone()).propose(with_identity(tokio_stream::empty(), 2)).await.map(drop),
        LimitsClient::new(channel.clone()).lease(with_identity(LeaseRequest::default(), 2)).await.map(drop),
    ];
    for status in refused.map(|response| response.expect_err("only nodes may call this")) {
        assert_eq!(status.code(), Code::PermissionDenied, "{status:?}");
        assert!(status.message().contains("livedrop://test-shop/client/operator/anna"), "{status:?}");
    }
    // Claiming to be a node that forwards a call does not help.
    let mut passed_on = with_identity(TransferLeaderRequest::default(), 2);
    passed_on.metadata_mut().insert("livedrop-caller", "operator".parse().unwrap());
    let viewer = server.channel(Some(&server.person(Role::Viewer)));
    let status =
        OperateClient::new(viewer).transfer_leader(passed_on).await.map(drop).expect_err("viewers may not do this");
    assert_eq!(status.code(), Code::PermissionDenied, "{status:?}");
}

#[tokio::test]
async fn the_role_comes_from_the_certificate() {
    let server = PeerServer::start().await;
    let ask = async |pair: &CertificateAndKey, change: bool| {
        let mut client = OperateClient::new(server.channel(Some(pair)));
        match change {
            true => client.transfer_leader(TransferLeaderRequest::default()).await.map(drop),
            false => client.members(MembersRequest {}).await.map(drop),
        }
        .expect_err("the node has not started")
    };
    let (viewer, operator, node) = (server.person(Role::Viewer), server.person(Role::Operator), server.node(2));
    assert!(is_authenticated(&ask(&viewer, false).await) && is_authenticated(&ask(&operator, false).await));
    assert!(is_authenticated(&ask(&operator, true).await));
    let refused = ask(&viewer, true).await;
    assert_eq!(refused.code(), Code::PermissionDenied);
    assert!(refused.message().contains("viewers have read-only access"), "{refused:?}");
    let refused = ask(&node, false).await;
    assert_eq!(refused.code(), Code::PermissionDenied);
    assert!(refused.message().contains("only operators may make this call"), "{refused:?}");
}

#[tokio::test]
async fn silent_connections_keep_no_node_out() {
    let server = PeerServer::start().await;
    let node = server.node(2);
    let mut silent = Vec::new();
    for _ in 0..256 {
        silent.push(TcpStream::connect(&server.address).await.unwrap());
    }

    assert!(is_authenticated(&server.hello(Some(&node), 2).await));
    assert_eq!(silent[0].read(&mut [0]).await.unwrap(), 0);
    assert!(silent[255].try_read(&mut [0]).is_err(), "the node did not have to wait until they timed out");
}
