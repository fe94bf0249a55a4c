//! Membership changes, one at a time and each to its end.
//!
//! openraft changes voters in two steps (joint consensus), and the leader may fail in between. So each change first
//! completes an unfinished one, is conditional on the membership that it was based on, and waits until the new
//! membership is committed and no longer joint.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use livedrop_store::types::{Member, TypeConfig};
use openraft::ChangeMembers;
use openraft::async_runtime::watch::WatchReceiver;
use openraft::errors::{ChangeMembershipError, ClientWriteError, RaftError};
use openraft::raft::Precondition;
use openraft::type_config::alias::LogIdOf;
use tokio::time::{Instant, timeout_at};

use super::consensus::Consensus;

/// Poll interval.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The membership as this node knows it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Membership {
    /// The union of both configurations during joint consensus.
    pub voters: BTreeSet<u64>,
    pub nodes: BTreeMap<u64, Member>,
    /// Committed and not joint.
    pub settled: bool,
}

impl Membership {
    /// Whether `node` is the only member, and is recorded with other addresses than these.
    pub fn is_only_member_elsewhere(&self, node: u64, addresses: &Member) -> bool {
        self.nodes.len() == 1 && self.nodes.get(&node).is_some_and(|recorded| recorded != addresses)
    }
}

/// One membership change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MemberChange {
    AddLearner {
        node: u64,
        member: Member,
    },
    Promote {
        node: u64,
    },
    /// Promotes a learner and removes a voter.
    Replace {
        old: u64,
        new: u64,
    },
    Remove {
        node: u64,
    },
    /// Changes the addresses of the only member. Does nothing if there are others, which could miss the change.
    MoveOnlyMember {
        node: u64,
        member: Member,
    },
}

/// Why a change failed or was not completed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChangeError {
    #[error("this node is not the leader")]
    NotLeader { leader: Option<u64> },
    #[error("no majority has confirmed the change in time; it may still succeed")]
    TimedOut,
    #[error("{0}")]
    Refused(String),
}

impl Consensus {
    /// The latest membership of this node, committed or not.
    pub fn membership(&self) -> Membership {
        self.current_membership().0
    }

    /// Makes a change and waits until it is committed. Does nothing if it was made before.
    ///
    /// Errors: `NotLeader` when this node does not lead, or no longer; `Refused` when consensus rejects the change;
    /// `TimedOut`.
    pub async fn change_members(&self, change: &MemberChange, deadline: Instant) -> Result<(), ChangeError> {
        self.settle(deadline).await?;
        let (now, based_on) = self.current_membership();
        if let Some(changes) = membership_changes(&now, change) {
            if matches!(change, MemberChange::AddLearner { .. }) {
                self.prepare_snapshot_for_new_member().await;
            }
            self.write_members(changes, based_on, deadline).await?;
        }
        self.settle(deadline).await
    }

    /// Completes an unfinished change, and waits until the membership is committed.
    ///
    /// Errors: `NotLeader`, `Refused`, `TimedOut`.
    pub async fn settle(&self, deadline: Instant) -> Result<(), ChangeError> {
        loop {
            let leadership = self.leadership().borrow().clone();
            if !leadership.is_leader {
                return Err(ChangeError::NotLeader { leader: leadership.leader });
            }
            let (now, based_on) = self.current_membership();
            if now.settled {
                return Ok(());
            }
            if Instant::now() >= deadline {
                return Err(ChangeError::TimedOut);
            }
            if self.is_joint_and_committed() {
                tracing::info!("completing an unfinished membership change");
                // Safety depends on completing a joint change in the direction in which it began: its first leader may
                // have appended the final membership already, and a majority of that one need not meet one of the old.
                let nothing = ChangeMembers::AddVoterIds(BTreeSet::new());
                match self.write_members(nothing, based_on, deadline).await {
                    // The initiator has completed it meanwhile.
                    Ok(()) | Err(ChangeError::Refused(_)) => {}
                    Err(error) => return Err(error),
                }
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// The latest membership and the log id of its entry.
    fn current_membership(&self) -> (Membership, Option<LogIdOf<TypeConfig>>) {
        let server = self.raft().server_metrics();
        let server = server.borrow_watched();
        let stored = &server.membership_config;
        let membership = stored.membership();
        let committed = server.committed_membership_config.log_id() == stored.log_id();
        let seen = Membership {
            voters: membership.voter_ids().collect(),
            nodes: membership.nodes().map(|(id, member)| (*id, member.clone())).collect(),
            settled: committed && membership.get_joint_config().len() == 1,
        };
        (seen, *stored.log_id())
    }

    fn is_joint_and_committed(&self) -> bool {
        let server = self.raft().server_metrics();
        let server = server.borrow_watched();
        let stored = &server.membership_config;
        let committed = server.committed_membership_config.log_id() == stored.log_id();
        committed && stored.membership().get_joint_config().len() > 1
    }

    /// Removed voters do not stay as learners.
    async fn write_members(
        &self,
        changes: ChangeMembers<u64, Member>,
        based_on: Option<LogIdOf<TypeConfig>>,
        deadline: Instant,
    ) -> Result<(), ChangeError> {
        loop {
            let unchanged = Precondition::LastMembershipLogId { last_membership_log_id: based_on };
            let write = self.raft().change_membership_if(changes.clone(), false, [unchanged]);
            match timeout_at(deadline, write).await {
                Ok(Ok(_)) => return Ok(()),
                Ok(Err(error)) if is_too_early(&error) => {}
                Ok(Err(error)) => return Err(change_error(error)),
                Err(_) => return Err(ChangeError::TimedOut),
            }
            if Instant::now() + POLL_INTERVAL >= deadline {
                return Err(ChangeError::TimedOut);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// A new leader may change the membership only once the first entry of its term is committed.
fn is_too_early(error: &RaftError<TypeConfig, ClientWriteError<TypeConfig>>) -> bool {
    matches!(
        error,
        RaftError::APIError(ClientWriteError::ChangeMembershipError(ChangeMembershipError::UncommittedLeaderLog(_)))
    )
}

/// A change that lost its leader may still be committed. Callers repeat it at the next one, which skips what was done.
fn change_error(error: RaftError<TypeConfig, ClientWriteError<TypeConfig>>) -> ChangeError {
    match error {
        RaftError::APIError(
            ClientWriteError::ForwardToLeader(forward) | ClientWriteError::LogEntryDiscarded(forward),
        ) => ChangeError::NotLeader { leader: forward.leader_id },
        RaftError::Fatal(_) => ChangeError::NotLeader { leader: None },
        RaftError::APIError(refused) => ChangeError::Refused(refused.to_string()),
    }
}

/// The changes for openraft; `None` when there is nothing to do.
fn membership_changes(now: &Membership, change: &MemberChange) -> Option<ChangeMembers<u64, Member>> {
    let one = |id: u64| BTreeSet::from([id]);
    match change {
        MemberChange::AddLearner { node, member } => {
            let new = !now.nodes.contains_key(node);
            new.then(|| ChangeMembers::AddNodes(BTreeMap::from([(*node, member.clone())])))
        }
        MemberChange::Promote { node } => (!now.voters.contains(node)).then(|| ChangeMembers::AddVoterIds(one(*node))),
        MemberChange::Replace { old, new } => {
            let (comes, goes) = (!now.voters.contains(new), now.nodes.contains_key(old));
            let promote = comes.then(|| ChangeMembers::AddVoterIds(one(*new)));
            let remove = goes.then(|| remove(now, *old));
            let changes: Vec<_> = promote.into_iter().chain(remove).collect();
            (!changes.is_empty()).then_some(ChangeMembers::Batch(changes))
        }
        MemberChange::Remove { node } => now.nodes.contains_key(node).then(|| remove(now, *node)),
        MemberChange::MoveOnlyMember { node, member } => {
            let has_moved = now.is_only_member_elsewhere(*node, member);
            has_moved.then(|| ChangeMembers::SetNodes(BTreeMap::from([(*node, member.clone())])))
        }
    }
}

fn remove(now: &Membership, node: u64) -> ChangeMembers<u64, Member> {
    match now.voters.contains(&node) {
        true => ChangeMembers::RemoveVoters(BTreeSet::from([node])),
        false => ChangeMembers::RemoveNodes(BTreeSet::from([node])),
    }
}

#[cfg(test)]
mod tests {
    use openraft::errors::{EmptyMembership, Fatal, ForwardToLeader};

    use super::*;

    fn membership() -> Membership {
        let member = || Member { peer: String::new(), http: String::new() };
        let nodes = (1..=4).map(|id| (id, member())).collect();
        Membership { voters: [1, 2, 3].into(), nodes, settled: true }
    }

    #[test]
    fn changes_that_were_made_before_do_nothing() {
        let member = Member { peer: "elsewhere:1".into(), http: String::new() };
        for change in [
            MemberChange::AddLearner { node: 4, member },
            MemberChange::Promote { node: 3 },
            MemberChange::Replace { old: 9, new: 2 },
            MemberChange::Remove { node: 9 },
        ] {
            assert_eq!(membership_changes(&membership(), &change), None, "{change:?}");
        }
    }

    #[test]
    fn a_voter_is_replaced_in_one_change() {
        let change = membership_changes(&membership(), &MemberChange::Replace { old: 1, new: 4 });
        let one = |id: u64| BTreeSet::from([id]);
        let both = vec![ChangeMembers::AddVoterIds(one(4)), ChangeMembers::RemoveVoters(one(1))];
        assert_eq!(change, Some(ChangeMembers::Batch(both)));
        let half_done = MemberChange::Replace { old: 1, new: 2 };
        let rest = ChangeMembers::Batch(vec![ChangeMembers::RemoveVoters(one(1))]);
        assert_eq!(membership_changes(&membership(), &half_done), Some(rest));
    }

    #[test]
    fn a_change_that_lost_its_leader_was_not_refused() {
        let forward = || ForwardToLeader::<TypeConfig> { leader_id: Some(2), ..ForwardToLeader::empty() };
        for (error, leader) in [
            (RaftError::APIError(ClientWriteError::ForwardToLeader(forward())), Some(2)),
            (RaftError::APIError(ClientWriteError::LogEntryDiscarded(forward())), Some(2)),
            (RaftError::Fatal(Fatal::Stopped), None),
        ] {
            assert_eq!(change_error(error), ChangeError::NotLeader { leader });
        }
        let empty = ClientWriteError::ChangeMembershipError(EmptyMembership {}.into());
        assert!(matches!(change_error(RaftError::APIError(empty)), ChangeError::Refused(_)));
    }

    #[test]
    fn removing_a_learner_does_not_change_the_voters() {
        let change = membership_changes(&membership(), &MemberChange::Remove { node: 4 });
        assert_eq!(change, Some(ChangeMembers::RemoveNodes(BTreeSet::from([4]))));
    }
}
