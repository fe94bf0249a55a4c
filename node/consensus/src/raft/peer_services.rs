//! The services behind the peer listener, and which callers may use them.
//!
//! ```text
//!   new ──► hello is answered ──────► consensus is available ──► forwarded commands are accepted
//!            (a new node first asks    (its identity was            (the write path has started)
//!             its peers)                confirmed)
//! ```

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use livedrop_store::types::Raft;
use livedrop_store::{Reader, Snapshots};
use livedrop_telemetry::Telemetry;
use openraft::async_runtime::watch::WatchReceiver;
use tokio_util::sync::CancellationToken;
use tonic::{Request, Status};

use super::failure_detector::FailureDetector;
use super::forward::ProposeForwarded;
use super::identity::{self, Identity, Registration, RegistrationLookup};
use super::join_service::JoinHandler;
use super::limits::LeaseProvider;
use super::lone_node::{self, LoneNode};
use super::lost_entries::LostEntries;
use super::operator_auth::OperatorAuth;
use super::operator_service::OperatorHandler;
use super::peers::{Connector, Link, Peers};
use super::read_index::ReadIndex;
use super::{accept, peer_client};
use crate::copies::Items;
use crate::disk::DiskHealth;
use crate::health::Health;
use crate::relay_rate::RelayRate;
use crate::tls::{PeerTls, TicketKeys};
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_blob_store::pictures::PictureFiles;

/// Shared by the gRPC services and by the startup code, which provides their backends one after the other.
#[derive(Clone)]
pub struct PeerServices(Arc<Inner>);

struct Inner {
    identity: Arc<Identity>,
    registrations: RegistrationLookup,
    tls: Option<PeerTls>,
    connector: OnceLock<Arc<dyn Connector>>,
    without_state: AtomicBool,
    consensus: OnceLock<ConsensusHandles>,
    proposer: OnceLock<Arc<dyn ProposeForwarded>>,
    limits: OnceLock<Arc<dyn LeaseProvider>>,
    operator_auth: OnceLock<Arc<dyn OperatorAuth>>,
    operator_handler: OnceLock<Arc<dyn OperatorHandler>>,
    join_handler: OnceLock<Arc<dyn JoinHandler>>,
    telemetry: OnceLock<Telemetry>,
    address_keys: OnceLock<AddressKeys>,
    ticket_keys: OnceLock<TicketKeys>,
    pictures: OnceLock<PictureFiles>,
    closing: CancellationToken,
    lone_node: Arc<LoneNode>,
    lost_entries: Arc<LostEntries>,
    disk: Arc<DiskHealth>,
    health: Arc<Health>,
    relay_rate: Arc<RelayRate>,
}

/// The consensus handles that the services use.
pub(super) struct ConsensusHandles {
    pub(super) raft: Raft,
    pub(super) reader: Reader,
    pub(super) snapshots: Snapshots,
    pub(super) read_index: ReadIndex,
    pub(super) peers: Arc<Peers>,
    pub(super) detector: Arc<FailureDetector>,
}

impl PeerServices {
    /// `registered` looks up a node's registration in the replicated state. With `tls` only nodes of this cluster are
    /// accepted, each under its own id.
    pub fn new(identity: Identity, registered: RegistrationLookup, tls: Option<PeerTls>) -> Self {
        let identity = Arc::new(identity);
        Self(Arc::new(Inner {
            identity,
            registrations: registered,
            tls,
            connector: OnceLock::new(),
            without_state: AtomicBool::new(false),
            consensus: OnceLock::new(),
            proposer: OnceLock::new(),
            limits: OnceLock::new(),
            operator_auth: OnceLock::new(),
            operator_handler: OnceLock::new(),
            join_handler: OnceLock::new(),
            telemetry: OnceLock::new(),
            address_keys: OnceLock::new(),
            ticket_keys: OnceLock::new(),
            pictures: OnceLock::new(),
            closing: CancellationToken::new(),
            lone_node: Arc::default(),
            lost_entries: Arc::default(),
            disk: Arc::default(),
            health: Arc::default(),
            relay_rate: Arc::default(),
        }))
    }

    /// Replaces TCP for connections to other nodes. Must be called before consensus starts; the first call counts.
    pub fn set_connector(&self, dial: Arc<dyn Connector>) {
        let _ = self.0.connector.set(dial);
    }

    /// Sets the receiver of forwarded batches. The first call counts.
    pub fn set_proposer(&self, proposer: Arc<dyn ProposeForwarded>) {
        let _ = self.0.proposer.set(proposer);
    }

    /// Sets the provider of rate-limit leases. The first call counts.
    pub fn set_limits(&self, limits: Arc<dyn LeaseProvider>) {
        let _ = self.0.limits.set(limits);
    }

    /// Sets the authentication of operator tokens. The first call counts.
    pub fn set_operator_auth(&self, operators: Arc<dyn OperatorAuth>) {
        let _ = self.0.operator_auth.set(operators);
    }

    /// Sets the handler of operator commands. The first call counts.
    pub fn set_operator_handler(&self, operate: Arc<dyn OperatorHandler>) {
        let _ = self.0.operator_handler.set(operate);
    }

    /// Sets the handler of joining nodes. The first call counts.
    pub fn set_join_handler(&self, handler: Arc<dyn JoinHandler>) {
        let _ = self.0.join_handler.set(handler);
    }

    /// Sets the trace lookup for other nodes. The first call counts.
    pub fn set_telemetry(&self, telemetry: Telemetry) {
        let _ = self.0.telemetry.set(telemetry);
    }

    /// Sets the keys that other nodes ask for. The first call counts.
    pub fn set_address_keys(&self, keys: AddressKeys) {
        let _ = self.0.address_keys.set(keys);
    }

    /// Sets the keys of session tickets that other nodes ask for. The first call counts.
    pub fn set_ticket_keys(&self, keys: TicketKeys) {
        let _ = self.0.ticket_keys.set(keys);
    }

    /// Sets the pictures that other nodes ask for. The first call counts.
    pub fn set_pictures(&self, files: PictureFiles) {
        let _ = self.0.pictures.set(files);
    }

    /// Marks this node as new: it has no registrations and may respond to hello before consensus starts.
    pub(super) fn mark_without_state(&self) {
        self.0.without_state.store(true, Ordering::Release);
    }

    pub(super) fn set_consensus(&self, handles: ConsensusHandles) {
        let _ = self.0.consensus.set(handles);
    }

    /// The connection to the leader; `None` when this node leads.
    pub(super) fn remote_leader(&self) -> Result<Option<Arc<Link>>, Status> {
        let ConsensusHandles { raft, peers, .. } = self.consensus()?;
        let known = raft.server_metrics().borrow_watched().clone();
        let successor = self.health().latest().leader_after(known.vote.leader_id.term);

        let no_leader = || Status::unavailable("no leader is known; try again in a moment");
        let leader = successor.or(known.current_leader).ok_or_else(no_leader)?;
        if leader == self.identity().node_id {
            return Ok(None);
        }
        peer_client::link(raft, peers, leader).ok_or_else(no_leader).map(Some)
    }

    /// What calls have shown while this node is alone in its cluster.
    pub(super) fn lone_node(&self) -> &Arc<LoneNode> {
        &self.0.lone_node
    }

    pub(super) fn lost_entries(&self) -> &Arc<LostEntries> {
        &self.0.lost_entries
    }

    /// The disk alarms of this node and its peers.
    pub fn disk(&self) -> &Arc<DiskHealth> {
        &self.0.disk
    }

    /// This node's shared options, and the health of all members.
    pub fn health(&self) -> &Arc<Health> {
        &self.0.health
    }

    pub fn relay_rate(&self) -> &Arc<RelayRate> {
        &self.0.relay_rate
    }

    pub(super) fn identity(&self) -> &Arc<Identity> {
        &self.0.identity
    }

    pub(super) fn tls(&self) -> Option<&PeerTls> {
        self.0.tls.as_ref()
    }

    pub(super) fn connector(&self) -> Option<Arc<dyn Connector>> {
        self.0.connector.get().cloned()
    }

    pub(super) fn registration(&self, node: u64) -> Option<Registration> {
        (self.0.registrations)(node)
    }

    /// Accepts any node of this cluster, with any incarnation, if the call is meant for this node. Fails while this
    /// node still reads its log.
    pub(super) fn authenticate<T>(&self, request: &Request<T>) -> Result<(), Status> {
        let (node, _) = identity::caller(&self.0.identity, request.metadata())?;
        accept::ensure_from_node(request, node)?;
        match self.0.consensus.get().is_some() || self.0.without_state.load(Ordering::Acquire) {
            true => Ok(()),
            false => Err(self.starting()),
        }
    }

    /// Whether a node was removed and has left the membership, as far as this node knows.
    pub(super) fn is_removed(&self, node: u64) -> bool {
        self.registration(node).is_some_and(|known| known.removed) && !self.is_member(node)
    }

    fn is_member(&self, node: u64) -> bool {
        let Some(opened) = self.0.consensus.get() else { return true };
        let server = opened.raft.server_metrics();
        let server = server.borrow_watched();
        server.committed_membership_config.membership().get_node(&node).is_some()
    }

    /// Like `authenticate`, but rejects a caller that is registered with another incarnation or was removed, and one
    /// that is unknown while this node is alone. Returns the caller's id.
    pub(super) fn authorize<T>(&self, request: &Request<T>) -> Result<u64, Status> {
        let (node, incarnation) = identity::caller(&self.0.identity, request.metadata())?;
        accept::ensure_from_node(request, node)?;
        let is_registered =
            identity::check_registration(&self.0.registrations, node, incarnation, || self.is_member(node))?;
        if !is_registered {
            lone_node::check_unregistered(self, node)?;
        }
        Ok(node)
    }

    pub(super) fn consensus(&self) -> Result<&ConsensusHandles, Status> {
        self.0.consensus.get().ok_or_else(|| self.starting())
    }

    pub(super) fn proposer(&self) -> Result<Arc<dyn ProposeForwarded>, Status> {
        self.0.proposer.get().cloned().ok_or_else(|| self.starting())
    }

    pub(super) fn limits(&self) -> Result<Arc<dyn LeaseProvider>, Status> {
        self.0.limits.get().cloned().ok_or_else(|| self.starting())
    }

    pub(super) fn operator_auth(&self) -> Option<Arc<dyn OperatorAuth>> {
        self.0.operator_auth.get().cloned()
    }

    pub(super) fn join_handler(&self) -> Result<Arc<dyn JoinHandler>, Status> {
        self.0.join_handler.get().cloned().ok_or_else(|| self.starting())
    }

    pub(super) fn operator_handler(&self) -> Result<Arc<dyn OperatorHandler>, Status> {
        self.0.operator_handler.get().cloned().ok_or_else(|| self.starting())
    }

    pub(super) fn telemetry(&self) -> Result<Telemetry, Status> {
        self.0.telemetry.get().cloned().ok_or_else(|| self.starting())
    }

    pub(super) fn address_keys(&self) -> Result<&AddressKeys, Status> {
        self.0.address_keys.get().ok_or_else(|| self.starting())
    }

    pub(super) fn ticket_keys(&self) -> Result<&TicketKeys, Status> {
        self.0.ticket_keys.get().ok_or_else(|| self.starting())
    }

    pub(super) fn pictures(&self) -> Result<&PictureFiles, Status> {
        self.0.pictures.get().ok_or_else(|| self.starting())
    }

    /// What this node needs, and has got from no other.
    pub(crate) fn missing(&self) -> Items {
        Items {
            pictures: self.0.pictures.get().map(|files| files.missing().to_vec()).unwrap_or_default(),
            keys: self.0.address_keys.get().map(AddressKeys::lost).unwrap_or_default(),
        }
    }

    /// Ends the long-lived streams, which would block the shutdown of the listener.
    pub(super) fn close(&self) {
        self.0.closing.cancel();
    }

    /// Resolves when the listener shuts down.
    pub(super) fn closing(&self) -> impl Future<Output = ()> + Send + 'static {
        self.0.closing.clone().cancelled_owned()
    }

    fn starting(&self) -> Status {
        Status::unavailable(format!("node {} is starting", self.0.identity.node_id))
    }
}
