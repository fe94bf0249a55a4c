//! Recognizes the first node of a cluster when it returns without its data.
//!
//! A cluster that begins with one node has no peers to ask at its start (`identity_check.rs`). If it has grown since and
//! that node loses its disk, the node would begin a second cluster under the same names: it would sell units that are
//! sold, and then vote although it has forgotten what it acknowledged. But the other members go on calling it, and
//! no node may call one that is alone: each is registered there before it becomes a member.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use livedrop_domain::operating::members;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::sync::watch;
use tonic::Status;

use super::identity_check::JoinError;
use super::peer_services::{ConsensusHandles, PeerServices};

/// How long a node that begins a cluster alone waits for calls first. Others try to reach a member that is down several
/// times a second, or once a second while its machine does not respond.
const FIRST_CALL_TIMEOUT: Duration = Duration::from_secs(2);

/// What calls have shown to a node that is alone in its cluster.
#[derive(Default)]
pub(super) struct LoneNode {
    /// It began its cluster in this process, or is about to.
    is_founder: AtomicBool,
    /// The node whose call shows that this one has lost its data.
    detected_by: watch::Sender<Option<u64>>,
}

impl LoneNode {
    /// Returns when this node `own` may begin a cluster alone.
    ///
    /// Errors: `LostData`, when another node calls it.
    pub(super) async fn confirm_founder(&self, own: u64) -> Result<(), JoinError> {
        self.is_founder.store(true, Ordering::Release);
        match tokio::time::timeout(FIRST_CALL_TIMEOUT, self.wait_for_detection()).await {
            Ok(by) => Err(JoinError::LostData { node: own, by }),
            Err(_) => Ok(()),
        }
    }

    /// Returns when a call has shown that this node has lost its data, with the caller.
    pub(super) async fn wait_for_detection(&self) -> u64 {
        let mut calls = self.detected_by.subscribe();
        let detected_by = calls.wait_for(Option::is_some).await.expect("the sender lives as long as this");
        detected_by.expect("`wait_for` returns only with a value")
    }
}

/// Whether this node is the only member of its cluster, or about to be.
pub(super) fn is_alone(services: &PeerServices) -> bool {
    let is_founder = services.lone_node().is_founder.load(Ordering::Acquire);
    let Ok(opened) = services.consensus() else { return is_founder };
    let own = services.identity().node_id;
    let server = opened.raft.server_metrics();
    let server = server.borrow_watched();
    let membership = server.membership_config.membership();
    // A node that joins has no members at all before it receives the log.
    (is_founder || membership.get_node(&own).is_some()) && membership.nodes().all(|(id, _)| *id == own)
}

/// Checks the call of a node that is not registered here.
///
/// Errors, when this node is alone: `UNAVAILABLE` while the registration may be in its log only; `PERMISSION_DENIED`.
pub(super) fn check_unregistered(services: &PeerServices, caller: u64) -> Result<(), Status> {
    if !is_alone(services) {
        return Ok(());
    }
    let own = services.identity().node_id;
    if let Ok(opened) = services.consensus() {
        if !has_applied_log(opened) || services.registration(caller).is_some() {
            return Err(Status::unavailable(format!("node {own} is still applying its log")));
        }
        let known = opened.reader.try_read(|view| members::all(view));
        let known = known.map_err(|error| Status::internal(error.to_string()))?;
        // Its cluster was recovered or has shrunk: the data is here, and the caller's is outdated.
        if known.iter().any(|member| member.node_id != own) {
            let why = format!("node {own} is the only member of its cluster, which does not know node {caller}");
            return Err(Status::permission_denied(why));
        }
    }
    services.lone_node().detected_by.send_if_modified(|detected_by| detected_by.replace(caller).is_none());
    let why = format!("node {own} has lost its data: it knows no other node, but node {caller} calls it as a member");
    Err(Status::permission_denied(why))
}

/// Whether this node leads and its state has all that was in its log before: the first entry of its own term comes
/// after that.
fn has_applied_log(opened: &ConsensusHandles) -> bool {
    let (leads, term) = {
        let server = opened.raft.server_metrics();
        let server = server.borrow_watched();
        (server.state.is_leader(), server.vote.leader_id.term)
    };
    let data = opened.raft.data_metrics();
    let data = data.borrow_watched();
    leads && data.last_applied.as_ref().is_some_and(|last| last.leader_id.term == term)
}
