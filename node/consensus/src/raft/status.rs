//! The status that a node reports to operators and peers.

use std::collections::BTreeMap;
use std::time::Duration;

use livedrop_domain::storage::state_version;
use livedrop_proto::admin as pb;
use livedrop_store::types::{Member, Raft};
use openraft::async_runtime::watch::WatchReceiver;
use openraft::{Instant as _, LogIdOptionExt, ServerState};

use super::identity::Identity;
use crate::disk::{DiskAlarms, DiskHealth};

/// The consensus status of one node. Indexes are log indexes; they are absent before the first entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeStatus {
    pub node_id: u64,
    pub incarnation: Vec<u8>,
    pub version: String,
    pub term: u64,
    /// The node that it voted for in this term, possibly itself.
    pub voted_for: Option<u64>,
    pub leader: Option<u64>,
    pub role: Role,
    pub last_log_index: Option<u64>,
    /// On the leader: the newest entry on its own disk. Its followers can commit without that disk.
    pub synced_index: Option<u64>,
    pub committed_index: Option<u64>,
    pub applied_index: Option<u64>,
    pub snapshot_index: Option<u64>,
    pub purged_index: Option<u64>,
    pub members: BTreeMap<u64, MemberStatus>,
    /// On the leader: the replication progress of the other members.
    pub followers: BTreeMap<u64, FollowerStatus>,
    /// On the leader: the age of the latest message that a quorum has acknowledged, in milliseconds.
    pub quorum_age_ms: Option<u64>,
    /// Its disk alarms.
    pub disk: DiskAlarms,
    /// Free disk space; 0 before the first check.
    pub disk_free_bytes: u64,
    /// The newest state-machine version that its program supports.
    pub state_version: u32,
}

impl NodeStatus {
    /// The age of the latest message that a quorum has acknowledged; `None` unless it leads and there is one.
    pub fn quorum_age(&self) -> Option<Duration> {
        if self.role != Role::Leader {
            return None;
        }

        // A single voter is its own quorum.
        let voters = self.members.values().filter(|member| member.voter).count();
        if voters == 1 { Some(Duration::ZERO) } else { self.quorum_age_ms.map(Duration::from_millis) }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberStatus {
    pub member: Member,
    pub voter: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FollowerStatus {
    /// The newest entry that it is known to have.
    pub matched_index: Option<u64>,
    /// Entries that it may lack.
    pub lag: u64,
    /// Milliseconds since its last heartbeat response.
    pub heartbeat_age_ms: Option<u64>,
}

impl FollowerStatus {
    /// The entries that it may lack; `None` until this leader has heard from it. Before that, `lag` is the whole log.
    pub fn known_lag(&self) -> Option<u64> {
        self.heartbeat_age_ms.or(self.matched_index).map(|_| self.lag)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    Candidate,
    Learner,
    Stopped,
}

impl Role {
    pub fn name(self) -> &'static str {
        match self {
            Role::Leader => "leader",
            Role::Follower => "follower",
            Role::Candidate => "candidate",
            Role::Learner => "learner",
            Role::Stopped => "stopped",
        }
    }

    fn from_name(name: &str) -> Self {
        let known = [Role::Leader, Role::Follower, Role::Candidate, Role::Learner];
        known.into_iter().find(|role| role.name() == name).unwrap_or(Role::Stopped)
    }
}

/// The status of this node, from openraft's metrics.
pub(super) fn local_status(raft: &Raft, identity: &Identity, disk: &DiskHealth) -> NodeStatus {
    let metrics = raft.metrics();
    let metrics = metrics.borrow_watched();
    let membership = metrics.membership_config.membership();
    let voters: Vec<u64> = membership.voter_ids().collect();
    let members = membership
        .nodes()
        .map(|(id, member)| (*id, MemberStatus { member: member.clone(), voter: voters.contains(id) }));
    let last_log = metrics.last_log_index;
    let heartbeat_age_ms = |id: &u64| {
        let at = metrics.heartbeat.as_ref()?.get(id)?.as_ref()?;
        Some(at.elapsed().as_millis() as u64)
    };
    let followers = metrics.replication.iter().flatten().filter(|(id, _)| **id != identity.node_id);
    let followers = followers.map(|(id, matched)| {
        let matched_index = matched.index();
        let lag = last_log.map_or(0, |last| last + 1).saturating_sub(matched_index.map_or(0, |index| index + 1));
        (*id, FollowerStatus { matched_index, lag, heartbeat_age_ms: heartbeat_age_ms(id) })
    });
    let own_progress = metrics.replication.as_ref().and_then(|all| all.get(&identity.node_id));
    NodeStatus {
        node_id: identity.node_id,
        incarnation: identity.incarnation.to_vec(),
        version: crate::version::get().to_owned(),
        term: metrics.current_term,
        voted_for: (metrics.current_term > 0).then_some(metrics.vote.leader_id.node_id),
        leader: metrics.current_leader,
        role: match metrics.state {
            ServerState::Leader => Role::Leader,
            ServerState::Follower => Role::Follower,
            ServerState::Candidate => Role::Candidate,
            ServerState::Learner => Role::Learner,
            ServerState::Shutdown => Role::Stopped,
        },
        last_log_index: last_log,
        synced_index: own_progress.map(|matched| matched.index().unwrap_or(0)),
        committed_index: metrics.local_committed.index(),
        applied_index: metrics.last_applied.index(),
        snapshot_index: metrics.snapshot.index(),
        purged_index: metrics.purged.index(),
        members: members.collect(),
        followers: followers.collect(),
        quorum_age_ms: metrics.last_quorum_acked.map(|at| at.elapsed().as_millis() as u64),
        disk: disk.alarms(),
        disk_free_bytes: disk.free_bytes(),
        state_version: state_version::LATEST,
    }
}

pub(super) fn to_pb(status: NodeStatus) -> pb::StatusResponse {
    let members = status.members.into_iter().map(|(id, MemberStatus { member, voter })| {
        (id, pb::MemberStatus { peer: member.peer, http: member.http, voter })
    });
    let followers = status.followers.into_iter().map(|(id, follower)| {
        let FollowerStatus { matched_index, lag, heartbeat_age_ms } = follower;
        (id, pb::FollowerStatus { matched_index, lag, heartbeat_age_ms })
    });
    pb::StatusResponse {
        node_id: status.node_id,
        version: status.version,
        term: status.term,
        leader: status.leader.unwrap_or(0),
        role: status.role.name().to_owned(),
        last_log_index: status.last_log_index,
        committed_index: status.committed_index,
        applied_index: status.applied_index,
        snapshot_index: status.snapshot_index,
        purged_index: status.purged_index,
        members: members.collect(),
        followers: followers.collect(),
        quorum_age_ms: status.quorum_age_ms,
        incarnation: status.incarnation.into(),
        voted_for: status.voted_for.unwrap_or(0),
        disk_full: status.disk.full,
        disk_slow: status.disk.slow,
        disk_free_bytes: status.disk_free_bytes,
        rules: status.state_version,
        synced_index: status.synced_index,
        ..pb::StatusResponse::default()
    }
}

pub(super) fn from_pb(status: pb::StatusResponse) -> NodeStatus {
    let members = status.members.into_iter().map(|(id, pb::MemberStatus { peer, http, voter })| {
        (id, MemberStatus { member: Member { peer, http }, voter })
    });
    let followers = status.followers.into_iter().map(|(id, follower)| {
        let pb::FollowerStatus { matched_index, lag, heartbeat_age_ms } = follower;
        (id, FollowerStatus { matched_index, lag, heartbeat_age_ms })
    });
    NodeStatus {
        node_id: status.node_id,
        incarnation: status.incarnation.to_vec(),
        version: status.version,
        term: status.term,
        voted_for: (status.voted_for != 0).then_some(status.voted_for),
        leader: (status.leader != 0).then_some(status.leader),
        role: Role::from_name(&status.role),
        last_log_index: status.last_log_index,
        synced_index: status.synced_index,
        committed_index: status.committed_index,
        applied_index: status.applied_index,
        snapshot_index: status.snapshot_index,
        purged_index: status.purged_index,
        members: members.collect(),
        followers: followers.collect(),
        quorum_age_ms: status.quorum_age_ms,
        disk: DiskAlarms { full: status.disk_full, slow: status.disk_slow },
        disk_free_bytes: status.disk_free_bytes,
        // Older programs do not report it and support version 1.
        state_version: status.rules.max(1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_leader_knows_no_lag_before_it_has_heard_from_a_follower() {
        let silent = FollowerStatus { matched_index: None, lag: 1_001, heartbeat_age_ms: None };
        assert_eq!(silent.known_lag(), None);
        let empty = FollowerStatus { heartbeat_age_ms: Some(7), ..silent.clone() };
        assert_eq!(empty.known_lag(), Some(1_001), "it has no entry yet");
        assert_eq!(FollowerStatus { matched_index: Some(1_000), lag: 0, ..silent }.known_lag(), Some(0));
    }
}
