//! Before a node without consensus state starts: checks that its peers do not know it with another data directory.
//!
//! A node that lost its disk has forgotten its votes and acknowledged entries; under its old id it could help to form a
//! second majority. Its previous incarnation is registered in the replicated state. A majority has applied that
//! registration, so at least one of any `members - majority + 1` peers knows it. That many responses are sufficient;
//! waiting for more would block the start of a new cluster.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use livedrop_domain::operating::members::EVICTED;
use livedrop_proto::admin as pb;
use livedrop_store::types::Member;
use tonic::Code;

use super::identity::Identity;
use super::network::describe;
use super::peers::{Link, PeerError, Peers};

/// The pause before a peer is asked again.
const RETRY_PAUSE: Duration = Duration::from_millis(300);
/// Timeout of one call.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);

/// Why a node may not take part in the cluster.
#[derive(Debug, thiserror::Error)]
pub enum JoinError {
    #[error(
        "node {by} reports that node {node} was part of this cluster with another data directory. Check the path in \
        node.data_dir, and that its disk is mounted; a wiped node must return with a new id"
    )]
    Wiped { node: u64, by: u64 },
    #[error(
        "node {by} calls node {node} as a member, but this data directory knows no other node. Check the path in \
        node.data_dir, and that its disk is mounted. If the directory was emptied or is \
        an older copy, join as a new node (`livedropctl member invite --replace` or `member replace`). If node {by} \
        is left over from an earlier cluster, stop it and start this node again; nothing was changed"
    )]
    LostData { node: u64, by: u64 },
    #[error("node {node} has acknowledged entry {index} to node {by} and no longer has it")]
    LostEntries { node: u64, by: u64, index: u64 },
    #[error(
        "node {node} was removed from this cluster, as node {by} reports; its id is never used again: to return, run \
        `livedropd leave` and join as a new node (`livedropctl member invite` or `add`)"
    )]
    Removed { node: u64, by: u64 },
    #[error(
        "node {by} reports that the cluster was recovered without node {node} after the loss of its majority: this \
        directory may have changes that the cluster lacks. `livedropd leave` compares them, and moves the data aside. \
        The machine can then join with a new id"
    )]
    Evicted { node: u64, by: u64 },
    #[error("node {by} rejects this node: {reason}")]
    Refused { by: u64, reason: String },
    #[error(transparent)]
    Peer(#[from] PeerError),
}

/// The number of peers that must respond. A single node has none to ask; see `lone_node.rs`.
fn answers_needed(members: usize) -> usize {
    let majority = members / 2 + 1;
    match members {
        0 | 1 => 0,
        _ => members - majority + 1,
    }
}

/// Returns when enough `members` have confirmed that they do not know this node with another incarnation. Waits without
/// a timeout; fails as soon as one of them disagrees.
pub(super) async fn confirm_identity(peers: &Peers, members: &BTreeMap<u64, Member>) -> Result<(), JoinError> {
    let own = peers.identity();
    let mut asking = FuturesUnordered::new();
    for (id, member) in members.iter().filter(|(id, _)| **id != own.node_id) {
        asking.push(confirm_with_peer(own, *id, peers.link(*id, &member.peer)?));
    }
    let mut needed = answers_needed(members.len());
    while needed > 0 {
        let Some(response) = asking.next().await else { break };
        response?;
        needed -= 1;
    }
    Ok(())
}

pub(super) fn hello_request(own: &Identity) -> pb::HelloRequest {
    pb::HelloRequest {
        cluster_id: own.cluster_id.clone(),
        node_id: own.node_id,
        incarnation: own.incarnation.to_vec().into(),
    }
}

/// Asks one peer until it responds.
async fn confirm_with_peer(own: &Identity, peer: u64, link: Arc<Link>) -> Result<(), JoinError> {
    let hello = hello_request(own);
    let mut logged = false;
    loop {
        let mut client = link.admin();
        match tokio::time::timeout(ANSWER_TIMEOUT, client.hello(hello.clone())).await {
            Ok(Ok(response)) => {
                let response = response.into_inner();
                if response.removed {
                    return Err(JoinError::Removed { node: own.node_id, by: peer });
                }
                let registered = response.registered;
                return match registered.is_empty() || registered[..] == own.incarnation {
                    true => Ok(()),
                    false => Err(JoinError::Wiped { node: own.node_id, by: peer }),
                };
            }
            Ok(Err(status)) if matches!(status.code(), Code::PermissionDenied | Code::FailedPrecondition) => {
                return Err(JoinError::Refused { by: peer, reason: status.message().to_owned() });
            }
            Ok(Err(status)) if !logged => tracing::info!(peer, error = %describe(&status), "waiting for a peer"),
            Err(_) if !logged => tracing::info!(peer, "waiting for a peer that does not respond"),
            _ => {}
        }
        logged = true;
        tokio::time::sleep(RETRY_PAUSE).await;
    }
}

/// Asks all members once whether this node was removed; returns the first that says so.
pub(super) async fn removed_by(peers: &Peers, members: &BTreeMap<u64, Member>) -> Option<u64> {
    let own = peers.identity();
    let hello = hello_request(own);
    let mut asking: FuturesUnordered<_> = members
        .iter()
        .filter(|(id, _)| **id != own.node_id)
        .filter_map(|(id, member)| Some((*id, peers.link(*id, &member.peer).ok()?)))
        .map(|(id, link)| {
            let hello = hello.clone();
            async move {
                let response = tokio::time::timeout(ANSWER_TIMEOUT, link.admin().hello(hello)).await.ok()?.ok()?;
                // Unlike a removed node, an evicted one may have entries that the cluster lacks.
                if response.get_ref().registered[..] == EVICTED {
                    peers.note_eviction(id);
                    return None;
                }
                response.into_inner().removed.then_some(id)
            }
        })
        .collect();
    while let Some(response) = asking.next().await {
        if response.is_some() {
            return response;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::answers_needed;

    #[test]
    fn the_required_responses_intersect_every_majority() {
        for members in 2..=9usize {
            let majority = members / 2 + 1;
            // The previous incarnation may itself belong to the majority that applied the registration.
            let others_that_know = majority - 1;
            let others_that_may_not = members - 1 - others_that_know;
            assert_eq!(answers_needed(members), others_that_may_not + 1, "{members} members");
        }
    }

    #[test]
    fn a_single_node_needs_no_responses() {
        assert_eq!(answers_needed(1), 0);
    }
}
