//! Transfers leadership, but only to a node that can take over.
//!
//! openraft accepts any target and gives up its lease immediately; a target that is down or far behind would leave the
//! cluster without a leader until an election. So the target is checked first, and the transfer is monitored.

use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use tokio::time::{Instant, timeout};

use super::consensus::Consensus;
use super::leadership::Leadership;
use super::status::NodeStatus;
use crate::health::{self, Candidate, Departure, Rank};

/// The largest lag of a target, which catches up during the transfer.
const LAG_MAX: u64 = 100;
/// Timeout of the transfer.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(3);
/// A candidate that takes longer to report its symptoms is unfit.
const REPORT_TIMEOUT: Duration = Duration::from_secs(1);
/// How often a leader looks whether the other members have reported its successor.
const SUCCESSOR_POLL_INTERVAL: Duration = Duration::from_millis(100);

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
    #[error("node {to} {}", .rank.describe())]
    Unfit { to: u64, rank: Rank },
    #[error("no other voter is fit to lead")]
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

impl Consensus {
    /// Transfers leadership to node `to` and waits until it leads, for at most three seconds.
    ///
    /// Fails when this node does not lead, or when the target is no voter, lags by more than 100 entries, has not
    /// responded to a heartbeat within an election timeout, or is less fit than this node and would not keep the lead.
    pub async fn transfer_leader(&self, to: u64) -> Result<(), TransferError> {
        let _turn = self.0.transferring.lock().await;
        let known = self.leadership_by_all_reports();
        if !known.is_leader {
            return Err(TransferError::NotLeader { leader: known.leader });
        }
        if to == self.node_id() {
            return Ok(());
        }

        check_target(&self.status(), to, self.alive_ms())?;
        let rank = self.ask_rank(to).await;
        if rank.makes_way() && rank > self.rank() {
            return Err(TransferError::Unfit { to, rank });
        }
        self.transfer_to(to, known.term).await
    }

    /// Transfers leadership to the best successor, if this node leads. Returns the current leader, if known.
    pub fn hand_over(&self, departure: Departure) -> BoxFuture<'_, Result<Option<u64>, TransferError>> {
        Box::pin(async move {
            let _turn = self.0.transferring.lock().await;
            let known = self.leadership_by_all_reports();
            if !known.is_leader {
                return Ok(known.leader);
            }

            let candidates = self.candidates().await;
            let to = health::successor(self.rank(), &candidates, departure).ok_or(TransferError::NoCandidate)?;
            self.transfer_to(to, known.term).await?;
            Ok(Some(to))
        })
    }

    /// How well this node leads, or would.
    pub fn rank(&self) -> Rank {
        self.health().latest().rank(self.node_id(), &self.health().symptoms())
    }

    /// Asks another member for its symptoms, since it may have been drained or started after the last poll.
    async fn ask_rank(&self, id: u64) -> Rank {
        match timeout(REPORT_TIMEOUT, self.report_of(id)).await {
            Ok(Ok(report)) => self.health().latest().rank(id, &report.symptoms),
            Ok(Err(_)) | Err(_) => Rank::Unfit,
        }
    }

    async fn candidates(&self) -> Vec<Candidate> {
        let status = self.status();
        let alive_ms = self.alive_ms();
        let mut asked = Vec::new();
        for (&id, follower) in &status.followers {
            if check_target(&status, id, alive_ms).is_ok() {
                let lag = follower.lag;
                asked.push(async move { Candidate { rank: self.ask_rank(id).await, lag, id } });
            }
        }
        join_all(asked).await
    }

    fn alive_ms(&self) -> u64 {
        self.0.detector.timeout(Instant::now()).as_millis() as u64
    }

    /// A node whose disk hangs cannot store the next term, and learns of its successor only by polling the others.
    fn leadership_by_all_reports(&self) -> Leadership {
        let known = self.0.leadership.borrow().clone();
        let polled = self.health().latest();
        match polled.leader_after(known.term) {
            Some(leader) if leader != self.node_id() => {
                Leadership { term: polled.term, leader: Some(leader), is_leader: false, has_quorum: false }
            }
            _ => known,
        }
    }

    /// Transfers the leadership of `term`.
    async fn transfer_to(&self, to: u64, term: u64) -> Result<(), TransferError> {
        let transfer = async {
            self.0.raft.trigger().transfer_leader(to).await.map_err(|_| TransferError::Stopped)?;
            self.wait_for_leader_after(term).await
        };

        // If the target fails now, the others elect any leader.
        let leader = timeout(TRANSFER_TIMEOUT, transfer).await.ok().transpose()?;
        if leader == Some(to) { Ok(()) } else { Err(TransferError::NotTaken { to, leader }) }
    }

    async fn wait_for_leader_after(&self, term: u64) -> Result<u64, TransferError> {
        let mut leadership = self.leadership();
        loop {
            let known = self.leadership_by_all_reports();
            if let Some(leader) = known.leader
                && known.term > term
            {
                return Ok(leader);
            }
            if let Ok(Err(_ended)) = timeout(SUCCESSOR_POLL_INTERVAL, leadership.changed()).await {
                return Err(TransferError::Stopped);
            }
        }
    }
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
        let not_heard = FollowerStatus { matched_index: None, lag: 1001, heartbeat_age_ms: None };
        let status = leader_of_three(not_heard, follower(0, 5));
        assert_eq!(check_target(&status, 2, 400), Err(TransferError::Unresponsive(2)), "its lag is not known");
    }
}
