//! A cluster in one process: real stores in temporary directories, real sockets on the loopback interface.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_blob_store::pictures::PictureFiles;
use livedrop_consensus::raft::{
    Consensus, ConsensusSettings, ForwardOutcome, ForwardedBatch, Forwarder, Identity, Incarnation, PeerServices,
    ProposeForwarded, Refusal, Registration, StartError, StartParams, WriteError, serve,
};
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::operating::members;
use livedrop_domain::storage::codec;
use livedrop_domain::{Outcome, Request, Timestamp};
use livedrop_proto::backup::backup_client::BackupClient;
use livedrop_serializers::format;
use livedrop_store::types::Member;
use livedrop_store::{Options, Reader, StoreError};
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::time::{Instant, timeout, timeout_at};
use tokio_util::sync::CancellationToken;
use tonic::service::Interceptor;
use tonic::service::interceptor::InterceptedService;
use tonic::transport::{Channel, Endpoint};

use super::certificates::Certificates;
use super::network::Network;
use super::proxy::{LinkState, Proxy};

pub const CLUSTER: &str = "test-shop";
/// A generous timeout for a busy machine; nothing waits for it to pass.
pub const TIMEOUT: Duration = Duration::from_secs(60);

pub fn deadline() -> Instant {
    Instant::now() + TIMEOUT
}

/// The registered incarnations.
pub type RegisteredIncarnations = Arc<Mutex<BTreeMap<u64, Incarnation>>>;

/// The configuration of a cluster before its nodes run.
pub struct ClusterPlan {
    pub members: BTreeMap<u64, Member>,
    pub register: RegisteredIncarnations,
    pub proxies: BTreeMap<u64, Proxy>,
    pub settings: ConsensusSettings,
    /// Enables TLS between the nodes.
    pub certificates: Option<Certificates>,
    /// Gives each pair of nodes its own proxy.
    pub network: Option<Arc<Network>>,
    listeners: BTreeMap<u64, TcpListener>,
}

impl ClusterPlan {
    /// `size` nodes, each behind a proxy.
    pub async fn of(size: u64) -> Self {
        let mut plan = Self {
            members: BTreeMap::new(),
            register: RegisteredIncarnations::default(),
            proxies: BTreeMap::new(),
            settings: ConsensusSettings::default(),
            certificates: None,
            network: None,
            listeners: BTreeMap::new(),
        };
        for id in 1..=size {
            let member = plan.address(id).await;
            plan.members.insert(id, member);
        }
        plan
    }

    /// Reserves an address for a future node.
    pub async fn address(&mut self, id: u64) -> Member {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let proxy = Proxy::to(listener.local_addr().unwrap()).await;
        let member = Member { peer: proxy.address.to_string(), http: format!("http://127.0.0.1:{id}") };
        self.listeners.insert(id, listener);
        self.proxies.insert(id, proxy);
        member
    }

    /// The node's own listener the first time; later a new one at the same address.
    async fn listener(&mut self, id: u64, address: Option<SocketAddr>) -> TcpListener {
        match (self.listeners.remove(&id), address) {
            (Some(listener), _) => listener,
            (None, Some(address)) => loop {
                match TcpListener::bind(address).await {
                    Ok(listener) => return listener,
                    Err(_) => tokio::task::yield_now().await,
                }
            },
            (None, None) => panic!("node {id} has no address"),
        }
    }

    /// Starts a node with an empty directory, which may wait for the others. `address` is its previous one.
    pub async fn launch(&mut self, id: u64, address: Option<SocketAddr>) -> StartingNode {
        self.launch_in(id, address, tempfile::tempdir().unwrap()).await
    }

    /// Starts a node with its existing directory.
    pub async fn launch_in(&mut self, id: u64, address: Option<SocketAddr>, directory: TempDir) -> StartingNode {
        let listener = self.listener(id, address).await;
        let address = listener.local_addr().unwrap();
        let identity = livedrop_store::Identity { cluster_id: CLUSTER.into(), node_id: id };
        // The connections of a stopped node keep its directory open until the other side has closed them.
        let store = loop {
            match livedrop_store::open(directory.path(), &identity, Options { ballast_bytes: 0, ..Options::default() })
            {
                Err(StoreError::InUse(_)) => tokio::time::sleep(Duration::from_millis(5)).await,
                opened => break opened.unwrap(),
            }
        };
        let incarnation = store.incarnation;
        let register = self.register.clone();
        let services = PeerServices::new(
            Identity { cluster_id: CLUSTER.into(), node_id: id, incarnation },
            Arc::new(move |node| {
                register.lock().unwrap().get(&node).map(|it| Registration { incarnation: *it, removed: false })
            }),
            self.certificates.as_ref().map(|certificates| certificates.tls(id)),
        );
        if let Some(ways) = &self.network {
            services.set_connector(ways.of(id));
        }
        let stop = CancellationToken::new();
        let served = tokio::spawn(serve(listener, services.clone(), stop.clone()));
        let fatal: Arc<Mutex<Vec<String>>> = Arc::default();
        let start_up = StartParams {
            reader: store.reader.clone(),
            log: store.log,
            machine: store.state_machine,
            snapshots: store.snapshots,
            members: self.members.clone(),
            settings: self.settings.clone(),
            services: services.clone(),
            on_fatal: Arc::new({
                let fatal = fatal.clone();
                move |reason| fatal.lock().unwrap().push(reason.to_owned())
            }),
        };
        let reader = store.reader;
        StartingNode { id, address, directory, services, stop, served, reader, incarnation, fatal, start_up }
    }
}

/// Unique for each call in this process.
fn fresh_number() -> u64 {
    static NEXT: AtomicU64 = AtomicU64::new(1);
    NEXT.fetch_add(1, Ordering::Relaxed)
}

/// A node whose listener is served already.
pub struct StartingNode {
    pub id: u64,
    pub address: SocketAddr,
    pub incarnation: Incarnation,
    directory: TempDir,
    services: PeerServices,
    stop: CancellationToken,
    served: tokio::task::JoinHandle<Result<(), tonic::transport::Error>>,
    reader: Reader,
    fatal: Arc<Mutex<Vec<String>>>,
    start_up: StartParams,
}

impl StartingNode {
    pub async fn start(self) -> Result<Node, StartError> {
        let consensus = Consensus::start(self.start_up).await?;
        self.services.set_proposer(Arc::new(DirectProposer(consensus.clone())));
        let address_keys = AddressKeys::open(self.directory.path(), 90, 0).unwrap();
        address_keys.set_peers(Arc::new(consensus.clone()));
        self.services.set_address_keys(address_keys.clone());
        let pictures = PictureFiles::open(self.directory.path()).unwrap();
        pictures.set_peers(Arc::new(consensus.clone()));
        self.services.set_pictures(pictures.clone());
        Ok(Node {
            id: self.id,
            address: self.address,
            incarnation: self.incarnation,
            forwarder: consensus.forwarder(),
            consensus,
            address_keys,
            pictures,
            reader: self.reader,
            fatal: self.fatal,
            stop: self.stop,
            served: self.served,
            directory: self.directory,
        })
    }
}

/// A running node.
pub struct Node {
    pub id: u64,
    pub address: SocketAddr,
    pub incarnation: Incarnation,
    pub consensus: Consensus,
    pub forwarder: Forwarder,
    pub address_keys: AddressKeys,
    pub pictures: PictureFiles,
    pub reader: Reader,
    pub fatal: Arc<Mutex<Vec<String>>>,
    stop: CancellationToken,
    served: tokio::task::JoinHandle<Result<(), tonic::transport::Error>>,
    pub directory: TempDir,
}

impl Node {
    /// Stops the node and returns its directory.
    pub async fn stop(self) -> TempDir {
        self.consensus.shutdown().await;
        self.stop.cancel();
        timeout(TIMEOUT, self.served).await.unwrap().unwrap().unwrap();
        assert_eq!(*self.fatal.lock().unwrap(), Vec::<String>::new(), "node {} ended by itself", self.id);
        self.directory
    }

    /// Waits until this node knows a leader with a quorum that `suits`, and returns it.
    pub async fn wait_leader(&self, suits: impl Fn(u64) -> bool) -> u64 {
        let mut leadership = self.consensus.leadership();
        let known = timeout(TIMEOUT, leadership.wait_for(|now| now.has_quorum && now.leader.is_some_and(&suits)));
        known.await.expect("a leader is elected").unwrap().leader.unwrap()
    }
}

/// A minimal write path that proposes every batch unchanged.
struct DirectProposer(Consensus);

#[tonic::async_trait]
impl ProposeForwarded for DirectProposer {
    async fn propose_forwarded(&self, batch: ForwardedBatch) -> ForwardOutcome {
        match timeout_at(batch.deadline, self.0.propose(payload(&batch.requests))).await {
            Ok(Ok(outcomes)) => ForwardOutcome::Answered(outcomes),
            Ok(Err(WriteError::NotLeader { leader })) => ForwardOutcome::Refused(Refusal::NotLeader { leader }),
            Ok(Err(WriteError::NoQuorum)) => ForwardOutcome::Refused(Refusal::NoQuorum),
            Ok(Err(WriteError::Stopped)) => ForwardOutcome::Refused(Refusal::Stopping),
            Ok(Err(WriteError::Unknown)) | Err(_) => ForwardOutcome::Unknown,
        }
    }
}

/// A log entry with encoded requests.
pub fn payload(requests: &[Bytes]) -> Bytes {
    let mut batch = BatchBuilder::new();
    for request in requests {
        batch.push(request);
    }
    batch.finish(Timestamp(1_700_000_000_000)).into()
}

/// A request that changes the state, different at each call.
pub fn request() -> Bytes {
    let register = members::Register { node_id: 1_000_000 + fresh_number(), incarnation: [7; 16], secret: None };
    codec::encode(&Request::new("req", members::Command::Register(register))).into()
}

/// The running nodes of one cluster.
pub struct Cluster {
    pub plan: ClusterPlan,
    pub nodes: BTreeMap<u64, Node>,
}

impl Cluster {
    /// Starts `size` nodes and waits for a leader.
    pub async fn of(size: u64) -> Self {
        Self::with(size, ConsensusSettings::default()).await
    }

    pub async fn with(size: u64, settings: ConsensusSettings) -> Self {
        let mut plan = ClusterPlan::of(size).await;
        plan.settings = settings;
        Self::start(plan).await
    }

    /// Like `of`, with TLS.
    pub async fn with_tls(size: u64) -> Self {
        let mut plan = ClusterPlan::of(size).await;
        let certificates = Certificates::of(CLUSTER);
        (1..=size).for_each(|id| certificates.issue_node(id));
        plan.certificates = Some(certificates);
        Self::start(plan).await
    }

    /// Starts the members of a plan and waits for a leader.
    pub async fn start(mut plan: ClusterPlan) -> Self {
        let size = plan.members.len() as u64;
        let mut launches = Vec::new();
        for id in 1..=size {
            launches.push(plan.launch(id, None).await);
        }
        let started = futures_util::future::join_all(launches.into_iter().map(StartingNode::start)).await;
        let nodes: BTreeMap<u64, Node> =
            started.into_iter().map(|node| node.unwrap()).map(|node| (node.id, node)).collect();
        for node in nodes.values() {
            plan.register.lock().unwrap().insert(node.id, node.incarnation);
        }
        let cluster = Self { plan, nodes };
        cluster.leader().await;
        // Each founder writes a first entry of its own, and a follower deletes that before it receives the leader's. In
        // between it knows who leads, but no member's address.
        for node in cluster.nodes.values() {
            timeout(TIMEOUT, node.reader.wait_applied(1)).await.expect("every node receives the leader's log");
        }
        cluster
    }

    /// The leader, once all nodes agree on it.
    pub async fn leader(&self) -> u64 {
        loop {
            let first =
                self.nodes.values().next().unwrap().wait_leader(|leader| self.nodes.contains_key(&leader)).await;
            let mut agreed = true;
            for node in self.nodes.values() {
                agreed &= node.consensus.leadership().borrow().leader == Some(first);
            }
            if agreed && self.nodes[&first].consensus.leadership().borrow().has_quorum {
                return first;
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    }

    pub fn followers_of(&self, leader: u64) -> Vec<u64> {
        self.nodes.keys().copied().filter(|id| *id != leader).collect()
    }

    pub fn set_link(&self, node: u64, state: LinkState) {
        self.plan.proxies[&node].set(state);
    }

    /// A client for backups of node `to`, of an operator whom another node has authenticated.
    pub fn backup_client(&self, to: u64) -> BackupClient<InterceptedService<Channel, impl Interceptor + use<>>> {
        let channel = Endpoint::from_shared(format!("http://{}", self.nodes[&to].address)).unwrap().connect_lazy();
        let from: u64 = if to == 1 { 2 } else { 1 };
        let incarnation = format::hex(&self.nodes[&from].incarnation);
        BackupClient::with_interceptor(channel, move |mut call: tonic::Request<()>| {
            call.metadata_mut().insert("livedrop-cluster", CLUSTER.parse().unwrap());
            call.metadata_mut().insert("livedrop-node", from.into());
            call.metadata_mut().insert("livedrop-incarnation", incarnation.parse().unwrap());
            call.metadata_mut().insert("livedrop-to", to.into());
            call.metadata_mut().insert("livedrop-caller", "operator".parse().unwrap());
            Ok(call)
        })
    }

    /// Proposes a request that changes the state.
    pub async fn write(&self) -> Outcome {
        self.propose(request()).await
    }

    /// Proposes one request at the current leader until it succeeds.
    pub async fn propose(&self, request: Bytes) -> Outcome {
        let requests = [request];
        loop {
            let leader = self.leader().await;
            if let Ok(mut outcomes) = self.nodes[&leader].consensus.propose(payload(&requests)).await {
                return outcomes.remove(0);
            }
        }
    }

    /// Waits until every node has applied `index`, and checks that their states are equal.
    pub async fn assert_states_equal(&self, index: u64) {
        let mut hashes = Vec::new();
        for node in self.nodes.values() {
            timeout(TIMEOUT, node.reader.wait_applied(index)).await.expect("every node catches up");
            hashes.push(node.reader.hash_at(index).unwrap());
        }
        assert!(hashes[0].is_some() && hashes.windows(2).all(|pair| pair[0] == pair[1]), "{hashes:?}");
    }

    pub async fn stop(self) {
        for (_, node) in self.nodes {
            node.stop().await;
        }
    }
}
