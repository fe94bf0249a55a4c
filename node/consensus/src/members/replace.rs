//! Replaces a lost member with a new node.

use livedrop_domain::OperatorIdentity;
use livedrop_domain::operating::members::Promote;
use livedrop_proto::operate as pb;
use tonic::Status;

use super::add::{NewNode, add_learner};
use super::commands::propose;
use super::last_copies::Departure;
use super::progress::ProgressSender;
use super::{LOCK_TIMEOUT, Members, not_leader, operator_name, remove, transfer};
use crate::raft::{LastCopies, MemberChange};

/// Adds the new node, then promotes it and removes the old one in a single change. The majority never grows, so this
/// works while one voter is down.
pub async fn replace(
    members: &Members,
    by: Option<&OperatorIdentity>,
    request: pb::ReplaceRequest,
    last_copies: LastCopies,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    let pb::ReplaceRequest { old, peer, http, node_id } = request;
    let now = members.consensus.membership();
    let at_address = now.nodes.iter().find(|(_, member)| member.peer == peer).map(|(id, _)| *id);
    if at_address == Some(old) {
        return Err(Status::invalid_argument(format!(
            "{peer} is the address of node {old}, which is still a member; use another port for the new node, or \
            remove node {old} first and then add the new one"
        )));
    }
    let was_member = members.member(old)?.is_some_and(|member| member.removed_index.is_some());
    if !now.nodes.contains_key(&old) && !was_member {
        return Err(Status::not_found(format!("node {old} is not a member")));
    }
    let new = add_learner(members, by, NewNode { peer, http, to_vote: true, node_id }, progress).await?;
    let mut departure = Departure::new(old, Some(new), last_copies);
    departure.secure_copies(members, progress).await?;

    let _turn =
        members.lock.lock(format!("node {new} replaces node {old}, for {}", operator_name(by)), LOCK_TIMEOUT).await?;
    let after = members.voters_after(Some(old), Some(new)).await;
    if !after.has_quorum() {
        return Err(Status::failed_precondition(format!(
            "after this change {}; restart the others first",
            after.summary()
        )));
    }
    departure.secure_copies(members, progress).await?;
    if old == members.consensus.node_id() {
        progress.step(old, "this node is the leader; transferring leadership first").await;
        return Err(not_leader(Some(transfer::transfer_away(members).await?)));
    }
    propose(members, by, "promote", Promote { node_id: new }).await?;
    if members.consensus.membership().nodes.contains_key(&old) {
        remove::record_removal(members, by, old, progress).await?;
    }
    members.change_members(MemberChange::Replace { old, new }).await?;
    let voters = members.voters();
    let text = format!("node {new} has replaced node {old}, whose id is never used again; {}", voters.summary());
    progress.done(new, text).await;
    Ok(())
}
