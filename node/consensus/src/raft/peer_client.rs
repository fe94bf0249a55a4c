//! Calls to individual members.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use livedrop_domain::Timestamp;
use livedrop_proto::admin as admin_pb;
use livedrop_store::types::{Member, Raft};
use livedrop_store::{Reader, run_blocking};
use openraft::async_runtime::watch::WatchReceiver;

use super::consensus::Consensus;
use super::identity_check;
use super::network::describe;
use super::peers::{Link, Peers};
use super::release_0_8;
use super::status::{self, NodeStatus};
use crate::health::{Load, Steadiness, Symptoms, Unreached};

/// Timeout of a call with small messages.
const PEER_TIMEOUT: Duration = Duration::from_secs(2);

/// Why a call to another node failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PeerCallError {
    #[error("node {0} is not a member")]
    NotAMember(u64),
    #[error("node {node} does not respond: {reason}")]
    NoAnswer { node: u64, reason: String },
}

/// A node's state hash at an index.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StateHash {
    /// `None` when the node has not applied the index yet, or no longer has its hash.
    pub hash: Option<[u8; 32]>,
    pub applied: u64,
}

/// What a member says about itself.
pub(crate) struct PeerReport {
    pub status: NodeStatus,
    pub load: Option<Load>,
    pub unreached: Unreached,
    pub steadiness: Steadiness,
    pub symptoms: Symptoms,
}

impl Consensus {
    /// All members, by id.
    pub fn members(&self) -> BTreeMap<u64, Member> {
        let server = self.0.raft.server_metrics();
        let server = server.borrow_watched();
        server.membership_config.membership().nodes().map(|(id, member)| (*id, member.clone())).collect()
    }

    /// Asks the known members whether this node was removed; returns the one that says so.
    pub async fn removed_by(&self) -> Option<u64> {
        identity_check::removed_by(&self.0.peers, &self.members()).await
    }

    /// The status of any member, queried from that member.
    pub async fn status_of(&self, node: u64) -> Result<NodeStatus, PeerCallError> {
        if node == self.node_id() {
            return Ok(self.status());
        }
        Ok(self.report_of(node).await?.status)
    }

    /// The status and the load of another member.
    pub(crate) async fn report_of(&self, node: u64) -> Result<PeerReport, PeerCallError> {
        let status = self.ask_for_status(node).await?;
        self.0.relay_rate.merge(status.relay_rate);
        Ok(PeerReport {
            load: status.load.map(Load::from_pb),
            unreached: Unreached(status.unreached.iter().copied().collect()),
            steadiness: Steadiness::from_pb(&status.stalls),
            symptoms: Symptoms::from_pb(&status.symptoms),
            status: status::from_pb(status),
        })
    }

    /// The system clock of another member; `None` if it does not respond.
    pub(crate) async fn clock_of(&self, node: u64) -> Option<Timestamp> {
        self.ask_for_status(node).await.ok()?.clock_ms.map(Timestamp)
    }

    async fn ask_for_status(&self, node: u64) -> Result<admin_pb::StatusResponse, PeerCallError> {
        let mut client = self.link(node).ok_or(PeerCallError::NotAMember(node))?.admin();
        let call = async {
            let response = client.status(admin_pb::StatusRequest {}).await?;
            Ok(tonic::Response::new(release_0_8::message(response)))
        };
        call_peer(node, call).await
    }

    /// The state hash of any member at `index`, queried from that member.
    pub async fn state_hash(&self, node: u64, index: u64) -> Result<StateHash, PeerCallError> {
        let no_answer = |reason| PeerCallError::NoAnswer { node, reason };
        if node == self.node_id() {
            let (hash, applied) = hash_at(self.0.reader.clone(), index).await.map_err(no_answer)?;
            return Ok(StateHash { hash, applied });
        }
        let mut client = self.link(node).ok_or(PeerCallError::NotAMember(node))?.admin();
        let response = call_peer(node, client.state_hash(admin_pb::StateHashRequest { index })).await?;
        let hash = match response.hash.is_empty() {
            true => None,
            false => {
                let hash = response.hash[..].try_into();
                Some(hash.map_err(|_| no_answer(format!("its hash has {} bytes", response.hash.len())))?)
            }
        };
        Ok(StateHash { hash, applied: response.applied_index })
    }

    pub(super) fn link(&self, node: u64) -> Option<Arc<Link>> {
        link(&self.0.raft, &self.0.peers, node)
    }
}

pub(super) fn link(raft: &Raft, peers: &Peers, node: u64) -> Option<Arc<Link>> {
    let address = {
        let server = raft.server_metrics();
        let server = server.borrow_watched();
        server.membership_config.membership().get_node(&node)?.peer.clone()
    };
    peers.link(node, &address).inspect_err(|error| tracing::error!(node, %error, "a member cannot be reached")).ok()
}

pub(super) async fn call_peer<T>(
    node: u64,
    call: impl Future<Output = Result<tonic::Response<T>, tonic::Status>>,
) -> Result<T, PeerCallError> {
    call_within(PEER_TIMEOUT, node, call).await
}

pub(super) async fn call_within<T>(
    timeout: Duration,
    node: u64,
    call: impl Future<Output = Result<tonic::Response<T>, tonic::Status>>,
) -> Result<T, PeerCallError> {
    let no_answer = |reason| PeerCallError::NoAnswer { node, reason };
    match tokio::time::timeout(timeout, call).await {
        Ok(response) => Ok(response.map_err(|status| no_answer(describe(&status)))?.into_inner()),
        Err(_) => Err(no_answer(format!("no response within {timeout:?}"))),
    }
}

/// This node's state hash at `index` and its applied index. Reads the database on a blocking thread.
pub(super) async fn hash_at(reader: Reader, index: u64) -> Result<(Option<[u8; 32]>, u64), String> {
    let read = run_blocking(move || {
        let applied = reader.applied_index();
        let hash = if index <= applied { reader.hash_at(index)? } else { None };
        Ok::<_, livedrop_store::StoreError>((hash, applied))
    });
    read.await.map_err(|error| error.to_string())?.map_err(|error| error.to_string())
}
