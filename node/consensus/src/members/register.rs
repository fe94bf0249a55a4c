//! Registers a new node: consumes its token and adds it as a learner.

use std::time::Duration;

use livedrop_domain::operating::members::{Register, Rejection, invitation};
use livedrop_proto::join as pb;
use livedrop_store::types::Member;
use tonic::Status;

use super::Members;
use super::commands::{propose, rejection_status};
use super::invite::check_addresses;
use crate::raft::MemberChange;

/// How long a new node waits for another membership change.
const LOCK_TIMEOUT: Duration = Duration::from_secs(30);

/// Looks up the invitation of a token.
///
/// Errors: `PERMISSION_DENIED` for a token that is unknown, used or expired.
pub fn look_up_invitation(members: &Members, request: &pb::LookRequest) -> Result<pb::LookResponse, Status> {
    let invited = members.read(|view| invitation(view, request.node_id))?;
    let good = invited.as_ref().is_some_and(|it| it.secret_hash == *blake3::hash(&request.secret).as_bytes());
    if !good {
        tracing::warn!(node = request.node_id, "a node presented an unknown token");
        let used = members.member(request.node_id)?.is_some();
        return Err(Status::permission_denied(match used {
            true => format!(
                "the token was used already: node {} has joined with another data directory; ask for a new one with \
                 `livedropctl member add`, or `member replace {}` when that directory is lost",
                request.node_id, request.node_id
            ),
            false => "the token is unknown: it expired long ago, belongs to another cluster, or was replaced by a \
                newer one; create a new one with `livedropctl member add`"
                .to_owned(),
        }));
    }
    let now = members.consensus.clock().now();
    if invited.as_ref().is_some_and(|it| it.expires_at <= now) {
        return Err(rejection_status(&Rejection::InvitationExpired { expired_at: now }));
    }
    let (peer, http) = invited.map(|it| (it.peer, it.http)).unwrap_or_default();
    let peers = members.consensus.membership().nodes.into_values().map(|member| member.peer).collect();
    Ok(pb::LookResponse { cluster_id: members.cluster_id.clone(), peer, http, peers, active_state_version: None })
}

/// Binds the id to the data directory and adds the node as a learner. Idempotent for the same node.
///
/// Errors: `INVALID_ARGUMENT` for invalid addresses, `PERMISSION_DENIED` for an invalid token, `ALREADY_EXISTS` for an
/// address of another member, `UNAVAILABLE` when the node should retry.
pub async fn register(members: &Members, request: pb::EnterRequest) -> Result<pb::EnterResponse, Status> {
    let pb::EnterRequest { cluster_id, node_id, secret, incarnation, peer, http } = request;
    if cluster_id != members.cluster_id {
        let ours = &members.cluster_id;
        return Err(Status::permission_denied(format!(
            "this is cluster {ours:?}, but the node belongs to {cluster_id:?}"
        )));
    }
    if peer.is_empty() {
        return Err(Status::invalid_argument("the address of the node is missing"));
    }
    check_addresses(&peer, &http)?;
    let incarnation =
        incarnation[..].try_into().map_err(|_| Status::invalid_argument("an incarnation has 16 bytes"))?;
    let node = members.consensus.membership().nodes;
    if let Some((other, _)) = node.iter().find(|(id, member)| **id != node_id && member.peer == peer) {
        return Err(Status::already_exists(format!(
            "{peer} is the address of node {other}; remove that one first, or use `livedropctl member replace {other}`"
        )));
    }
    let register = Register { node_id, incarnation, secret: Some(secret.to_vec()) };
    propose(members, None, "register", register).await?;
    let _turn = members.lock.lock(format!("node {node_id} joins as a learner"), LOCK_TIMEOUT).await?;
    members.change_members(MemberChange::AddLearner { node: node_id, member: Member { peer, http } }).await?;
    tracing::info!(node = node_id, "a new node has joined as a learner");
    Ok(pb::EnterResponse { leader: members.consensus.node_id() })
}
