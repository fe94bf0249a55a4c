//! Transfers leadership, but only to a node that can take over.
//!
//! openraft accepts any target and gives up its lease immediately; a target that is down or far behind would leave the
//! cluster without a leader until an election. So the target is checked first, and the transfer is monitored.

use std::collections::BTreeSet;
use std::time::Duration;

use livedrop_store::types::Raft;
use tokio::sync::watch;

use super::leadership::Leadership;
use super::status::NodeStatus;
use crate::health::Health;

/// The largest lag of a target, which catches up during the transfer.
const LAG_MAX: u64 = 100;
/// Timeout of the transfer.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(3);

/// Why leadership was not transferred.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TransferError {
    #[error("this node is not the leader")]
    NotLeader { leader: Option<u64> },
    #[error("node {0} is not a voter, or is the leader itself")]
    NotAVoter(u64),
    #[error("node {to} lags by {lag} entries; the limit is {LAG_MAX}")]
    Behind { to: u64, lag: u64 },
    #[error("node {0} has not responded to a heartbeat recently")]
    Unresponsive(u64),
    #[error("no follower is alive and up to date")]
    NoCandidate,
    #[error(
        "node {to} has not taken over in time; {}",
        .leader.map_or("no new leader is known yet".to_owned(), |id| format!("node {id} is the leader now"))
    )]
    NotTaken { to: u64, leader: Option<u64> },
    #[error("the node is stopping")]
    Stopped,
}

/// Whether `to` can take over, according to the leader's status.
fn check_target(status: &NodeStatus, to: u64, alive_ms: u64) -> Result<(), TransferError> {
    let voter = status.members.get(&to).is_some_and(|member| member.voter);
    let follower = status.followers.get(&to).filter(|_| voter && to != status.node_id);
    let follower = follower.ok_or(TransferError::NotAVoter(to))?;
    // Its lag is known only if it responds.
    match follower.heartbeat_age_ms {
        Some(age) if age <= alive_ms && follower.lag <= LAG_MAX => Ok(()),
        Some(age) if age <= alive_ms => Err(TransferError::Behind { to, lag: follower.lag }),
        _ => Err(TransferError::Unresponsive(to)),
    }
}

/// The most up-to-date follower that can take over and is not in `excluded`.
pub(super) fn best_follower(status: &NodeStatus, alive_ms: u64, excluded: &BTreeSet<u64>) -> Option<u64> {
    let able = status
        .followers
        .iter()
        .filter(|(id, _)| !excluded.contains(id) && check_target(status, **id, alive_ms).is_ok());
    able.min_by_key(|(_, follower)| follower.lag).map(|(id, _)| *id)
}

pub(super) async fn transfer_to(
    raft: &Raft,
    status: &NodeStatus,
    health: &Health,
    mut leadership: watch::Receiver<Leadership>,
    to: u64,
    alive_ms: u64,
) -> Result<(), TransferError> {
    let known = leadership.borrow_and_update().clone();
    if !known.is_leader {
        return Err(TransferError::NotLeader { leader: known.leader });
    }
    if to == status.node_id {
        return Ok(());
    }
    check_target(status, to, alive_ms)?;
    raft.trigger().transfer_leader(to).await.map_err(|_| TransferError::Stopped)?;
    // If the target fails now, the others elect any leader.
    let changed = leadership.wait_for(|now| now.term > known.term && now.leader.is_some());
    let leader = match tokio::time::timeout(TRANSFER_TIMEOUT, changed).await {
        Ok(Ok(now)) => now.leader,
        Ok(Err(_)) => return Err(TransferError::Stopped),
        Err(_) => health.latest().leader_after(known.term),
    };
    if leader == Some(to) { Ok(()) } else { Err(TransferError::NotTaken { to, leader }) }
}

#[cfg(test)]
mod tests {
    use livedrop_store::types::Member;

    use super::super::status::{FollowerStatus, MemberStatus, Role};
    use super::*;
    use crate::disk::DiskAlarms;

    fn leader_of_three(second: FollowerStatus, third: FollowerStatus) -> NodeStatus {
        let member = MemberStatus { member: Member { peer: String::new(), http: String::new() }, voter: true };
        NodeStatus {
            node_id: 1,
            incarnation: vec![1; 16],
            version: "0".into(),
            term: 3,
            voted_for: Some(1),
            leader: Some(1),
            role: Role::Leader,
            last_log_index: Some(1000),
            synced_index: None,
            committed_index: Some(1000),
            applied_index: Some(1000),
            snapshot_index: None,
            purged_index: None,
            members: [(1, member.clone()), (2, member.clone()), (3, member)].into(),
            followers: [(2, second), (3, third)].into(),
            quorum_age_ms: Some(3),
            disk: DiskAlarms::default(),
            disk_free_bytes: 0,
            state_version: 2,
        }
    }

    fn follower(lag: u64, heartbeat_age_ms: u64) -> FollowerStatus {
        FollowerStatus { matched_index: Some(1000 - lag), lag, heartbeat_age_ms: Some(heartbeat_age_ms) }
    }

    #[test]
    fn a_lagging_or_unresponsive_follower_cannot_take_over() {
        let status = leader_of_three(follower(101, 5), follower(0, 900));
        assert_eq!(check_target(&status, 2, 400), Err(TransferError::Behind { to: 2, lag: 101 }));
        assert_eq!(check_target(&status, 3, 400), Err(TransferError::Unresponsive(3)));
        assert_eq!(check_target(&status, 4, 400), Err(TransferError::NotAVoter(4)));
        assert_eq!(best_follower(&status, 400, &BTreeSet::new()), None);
        let not_heard = FollowerStatus { matched_index: None, lag: 1001, heartbeat_age_ms: None };
        let status = leader_of_three(not_heard, follower(0, 5));
        assert_eq!(check_target(&status, 2, 400), Err(TransferError::Unresponsive(2)), "its lag is not known");
    }

    #[test]
    fn the_most_up_to_date_follower_is_the_best() {
        let status = leader_of_three(follower(7, 5), follower(2, 5));
        assert_eq!(best_follower(&status, 400, &BTreeSet::new()), Some(3));
        assert_eq!(best_follower(&status, 400, &BTreeSet::from([3])), Some(2), "its disk is full");
    }
}
