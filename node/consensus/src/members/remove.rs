//! Removes a member permanently.

use std::time::Duration;

use livedrop_domain::OperatorIdentity;
use livedrop_domain::operating::members::{Remove, Removed};
use livedrop_proto::operate as pb;
use tonic::Status;

use super::commands::propose;
use super::last_copies::Departure;
use super::progress::ProgressSender;
use super::quorum::Voters;
use super::{LOCK_TIMEOUT, Members, not_leader, operator_name, transfer};
use crate::raft::{LastCopies, MemberChange};

/// How long the removed node may take to receive the removal; it is not waited for any longer.
const NOTIFY_TIMEOUT: Duration = Duration::from_millis(300);

/// For an operator. A leader transfers its leadership first; the caller repeats the call at the new leader.
pub async fn remove(
    members: &Members,
    by: Option<&OperatorIdentity>,
    request: &pb::RemoveRequest,
    last_copies: LastCopies,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    let node = request.node_id;
    let reason = format!("node {node} is removed, for {}", operator_name(by));
    let turn = members.lock.try_lock(&reason)?;
    if !members.consensus.membership().nodes.contains_key(&node) {
        return remove_non_member(members, by, node, progress).await;
    }
    require_quorum_without(members, request).await?;
    drop(turn);

    let mut departure = Departure::new(node, None, last_copies);
    departure.secure_copies(members, progress).await?;

    // Another change may have begun meanwhile.
    let _turn = members.lock.lock(reason, LOCK_TIMEOUT).await?;
    if !members.consensus.membership().nodes.contains_key(&node) {
        return remove_non_member(members, by, node, progress).await;
    }
    require_quorum_without(members, request).await?;
    departure.secure_copies(members, progress).await?;
    if node == members.consensus.node_id() {
        progress.step(node, "this node is the leader; transferring leadership first").await;
        let to = transfer::transfer_away(members).await?;
        return Err(not_leader(Some(to)));
    }

    remove_locked(members, by, node, progress).await?;
    let voters = members.voters();
    let text =
        format!("node {node} was removed and stops automatically; its id is never used again. {}", voters.summary());
    progress.done(node, text).await;
    Ok(())
}

/// Records the removal, then changes the membership. The caller must hold the lock.
pub async fn remove_locked(
    members: &Members,
    by: Option<&OperatorIdentity>,
    node: u64,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    record_removal(members, by, node, progress).await?;
    members.change_members(MemberChange::Remove { node }).await
}

/// Records the removal in the state machine. A running node receives it before it leaves the membership.
pub async fn record_removal(
    members: &Members,
    by: Option<&OperatorIdentity>,
    node: u64,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    match propose(members, by, "remove", Remove { node_id: node }).await {
        // An initial member may never have registered.
        Ok(_) => {}
        Err(status) if status.code() == tonic::Code::NotFound => {}
        Err(status) => return Err(status),
    }
    progress.step(node, format!("the removal of node {node} is recorded")).await;
    let last = members.consensus.status().last_log_index;
    let has_it = async {
        while members.consensus.status().followers.get(&node).is_some_and(|it| it.matched_index < last) {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    let _late = tokio::time::timeout(NOTIFY_TIMEOUT, has_it).await;
    Ok(())
}

async fn require_quorum_without(members: &Members, request: &pb::RemoveRequest) -> Result<(), Status> {
    let node = request.node_id;
    if !members.consensus.membership().voters.contains(&node) {
        return Ok(());
    }
    check_quorum_after(node, &members.voters_after(Some(node), None).await, request.force)
}

/// The remaining voters must have a quorum.
fn check_quorum_after(node: u64, after: &Voters, force: bool) -> Result<(), Status> {
    if after.all.is_empty() {
        return Err(Status::failed_precondition(format!("node {node} is the only voter; add another one first")));
    }
    if after.has_quorum() || force {
        return Ok(());
    }
    Err(Status::failed_precondition(format!(
        "without node {node} the cluster would lose its quorum: {}. Restart or replace the others first; --force \
        removes it anyway, and the cluster is unavailable until enough of them are back",
        after.summary()
    )))
}

/// Revokes an invitation, or confirms that the node was removed before.
async fn remove_non_member(
    members: &Members,
    by: Option<&OperatorIdentity>,
    node: u64,
    progress: &ProgressSender<'_>,
) -> Result<(), Status> {
    match propose(members, by, "remove", Remove { node_id: node }).await? {
        Removed::Invitation => progress.done(node, format!("the invitation of node {node} was revoked")).await,
        Removed::Member => progress.done(node, format!("node {node} was removed; its id is never used again")).await,
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn voters(all: &[u64], up: &[u64]) -> Voters {
        Voters { all: all.iter().copied().collect(), up: up.iter().copied().collect() }
    }

    #[test]
    fn removals_that_lose_the_quorum_need_force() {
        let error = check_quorum_after(2, &voters(&[1, 3], &[1]), false).expect_err("one of two voters is no majority");
        assert!(error.message().contains("1 of 2 voters are up, which is no majority"), "{}", error.message());
        assert!(check_quorum_after(2, &voters(&[1, 3], &[1]), true).is_ok());
        assert!(check_quorum_after(3, &voters(&[1, 2], &[1, 2]), false).is_ok());
    }

    #[test]
    fn the_only_voter_cannot_be_removed() {
        assert!(check_quorum_after(1, &voters(&[], &[]), true).is_err());
    }
}
