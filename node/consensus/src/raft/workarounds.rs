//! Corrections for three bugs of the pinned openraft. Version 0.10.2 fixes them.

use std::io;

use livedrop_store::types::TypeConfig;
use livedrop_store::{LogStore, StateMachine};
use openraft::raft::{AppendEntriesRequest, VoteResponse};
use openraft::storage::{RaftLogStorage, RaftSnapshotBuilder, RaftStateMachine};

/// Removes a commit position that the sender did not reach as the leader.
///
/// A replication task checks that its node leads and then reads the commit position. In between the node can follow a
/// new leader, and the task sends that leader's position under the old vote. A follower that has not heard of the new
/// leader would apply uncommitted entries up to it. An entry of the sender's own term is in the log that it replicates,
/// so that position is always safe; it exists as soon as the first entry of the term is committed.
///
/// Senders and receivers both apply this, because either can run an older release.
pub(super) fn drop_foreign_commit(mut request: AppendEntriesRequest<TypeConfig>) -> AppendEntriesRequest<TypeConfig> {
    request.leader_commit = request.leader_commit.filter(|commit| commit.leader_id == request.vote.leader_id);
    request
}

/// Keeps a rejected pre-vote from restarting the election timer.
///
/// openraft adopts the responder's vote if it is greater than its own, as an uncommitted one. A committed vote for the
/// candidate that this node voted for is greater each time, so each response would postpone the next election.
pub(super) fn uncommit_pre_vote(mut response: VoteResponse<TypeConfig>) -> VoteResponse<TypeConfig> {
    response.vote.committed = false;
    response
}

/// Takes a snapshot of a state that is ahead of the log, before openraft starts.
///
/// A leader applies what its followers have synced, so a power cut can leave such a state. openraft then purges the log up
/// to it, but keeps an older snapshot. A follower that needs the entries in between could never catch up.
pub(super) async fn cover_state_ahead_of_log(log: &mut LogStore, machine: &mut StateMachine) -> io::Result<()> {
    let (applied, _) = machine.applied_state().await?;
    if applied > log.get_log_state().await?.last_log_id {
        machine.get_snapshot_builder().await.build_snapshot().await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use livedrop_store::types::{LeaderId, LogId, Vote};

    use super::*;

    #[test]
    fn only_a_commit_position_of_the_senders_own_term_is_kept() {
        let kept = |term, node_id| {
            let leader_commit = Some(LogId::new(LeaderId { term, node_id }, 9));
            let vote = Vote::new_committed(5, 2);
            let request = AppendEntriesRequest { vote, prev_log_id: None, entries: Vec::new(), leader_commit };
            drop_foreign_commit(request).leader_commit == leader_commit
        };
        assert!(kept(5, 2));
        assert!(!kept(6, 1), "a later leader");
        assert!(!kept(5, 3), "a later leader of the same term");
        assert!(!kept(4, 1), "a later leader can commit an earlier entry that the sender never had");
    }

    #[test]
    fn a_pre_vote_response_is_greater_only_for_another_candidate() {
        let own = Vote::new(5, 2);
        let seen = |vote| uncommit_pre_vote(VoteResponse { vote, vote_granted: false, last_log_id: None }).vote;
        assert_eq!(seen(Vote::new_committed(5, 2)), own);
        assert!(seen(Vote::new_committed(6, 1)) > own);
    }
}
