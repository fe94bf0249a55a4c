//! The cluster as seen by this node: its own current status, and the latest known status of the others.

use livedrop_domain::Timestamp;
use livedrop_domain::storage::state_version;
use livedrop_proto::rest::admin::{FollowerLag, Member, MemberState, NodeStatus};
use livedrop_proto::rest::cluster::{Cluster, ClusterNode, NodeRole};
use livedrop_proto::rest::health::{ClusterHealth, NodeHealth};

use super::NodeBackend;
use crate::backend::Backend;
use crate::health::MemberHealth;
use crate::raft::{self, MemberStatus, Role};
use crate::readiness::Check;
use crate::{clock, resources};
use livedrop_serializers::format::time as rfc3339;

impl NodeBackend {
    /// The public view of the cluster.
    pub(super) fn cluster_view(&self) -> Cluster {
        let status = self.consensus.status();
        // A state that cannot be read stops the node elsewhere.
        let rules = self.reads.reader().try_read(|view| state_version::current(view)).unwrap_or_default();
        let others = self.peer_statuses.load();
        let node = |(id, member): (&u64, &MemberStatus)| {
            let own = *id == status.node_id;
            let node_status = if own { Some(&status) } else { others.get(id) };
            ClusterNode {
                id: id.to_string(),
                role: role(status.leader == Some(*id), member.voter),
                http: member.member.http.clone(),
                peer: member.member.peer.clone(),
                applied_index: node_status.and_then(|node_status| node_status.applied_index).map(Into::into),
                reachable: node_status.is_some(),
                version: node_status.map(|node_status| node_status.version.clone()),
            }
        };
        Cluster {
            cluster_id: self.cluster_id.clone(),
            term: status.term.into(),
            leader: status.leader.map(|id| id.to_string()),
            rules,
            nodes: status.members.iter().map(node).collect(),
        }
    }

    /// The public view of the members' health.
    pub(super) fn health_view(&self) -> ClusterHealth {
        let assessment = self.consensus.health().latest();
        let node = |(id, member): (&u64, &MemberHealth)| {
            let mut node = NodeHealth::default();
            node.id = id.to_string();
            node.healthy = member.healthy;
            node.takes_entries = member.takes_entries;
            node.alarms.clone_from(&member.alarms);
            node
        };
        let mut health = ClusterHealth::default();
        health.cluster_id.clone_from(&self.cluster_id);
        health.leader = assessment.leader.map(|id| id.to_string());
        health.writes_blocked = assessment.writes_blocked;
        health.nodes = assessment.members.iter().map(node).collect();
        health
    }

    /// The status of this node for operators.
    pub(super) fn node_status(&self) -> NodeStatus {
        let status = self.consensus.status();
        let (disk, taken) = (resources::disk_space(&self.data_dir), self.reads.reader().metrics().snapshot_taken_at);
        let own = status.members.get(&status.node_id);
        let of = |voter: bool| {
            let ids = status.members.iter().filter(move |(_, member)| member.voter == voter);
            ids.map(|(id, _)| id.to_string()).collect()
        };
        NodeStatus {
            id: status.node_id.to_string(),
            cluster_id: self.cluster_id.clone(),
            role: match status.role {
                Role::Leader => NodeRole::Leader,
                Role::Learner => NodeRole::Learner,
                Role::Follower | Role::Candidate | Role::Stopped => NodeRole::Follower,
            },
            term: status.term.into(),
            leader: status.leader.map(|id| id.to_string()),
            voters: of(true),
            learners: of(false),
            http: own.map(|own| own.member.http.clone()).unwrap_or_default(),
            peer: own.map(|own| own.member.peer.clone()).unwrap_or_default(),
            committed_index: status.committed_index.unwrap_or(0).into(),
            applied_index: status.applied_index.unwrap_or(0).into(),
            last_log_index: status.last_log_index.unwrap_or(0).into(),
            purged_index: status.purged_index.map(Into::into),
            snapshot_index: status.snapshot_index.map(Into::into),
            followers: status
                .followers
                .iter()
                .map(|(id, follower)| FollowerLag {
                    id: id.to_string(),
                    matched_index: follower.matched_index.map(Into::into),
                    lag: follower.lag.into(),
                })
                .collect(),
            version: status.version,
            uptime_seconds: self.started.elapsed().as_secs(),
            alarms: self
                .checks()
                .into_iter()
                .filter_map(Check::describe_problem)
                .chain(self.consensus.disk().warnings())
                .chain(self.peer_services.missing().alarm())
                .collect(),
            disk_free_bytes: disk.map(|disk| disk.free_bytes),
            disk_bytes: disk.map(|disk| disk.bytes),
            snapshot_age_seconds: taken.map(|taken| clock::since_epoch().saturating_sub(taken).as_secs()),
            certificate_expires_at: self.peer_tls.as_ref().map(|tls| rfc3339(Timestamp(tls.expires_at() * 1_000))),
        }
    }

    /// The latest status of each member.
    pub(super) fn member_views(&self) -> Vec<Member> {
        let (own, others) = (self.consensus.status(), self.peer_statuses.load());
        let status = |id: u64| if id == own.node_id { Some(&own) } else { others.get(&id) };
        let known = own.members.keys().filter_map(|id| status(*id)?.committed_index);
        let decided = known.max().unwrap_or(0);
        let member = |(id, member): (&u64, &MemberStatus)| Member {
            id: id.to_string(),
            role: role(own.leader == Some(*id), member.voter),
            http: member.member.http.clone(),
            said: status(*id).map(|status| member_state(status, decided)),
        };
        own.members.iter().map(member).collect()
    }
}

fn role(leads: bool, votes: bool) -> NodeRole {
    match (leads, votes) {
        (true, _) => NodeRole::Leader,
        (false, true) => NodeRole::Follower,
        (false, false) => NodeRole::Learner,
    }
}

/// The status of a member, given the highest known commit index.
fn member_state(status: &raft::NodeStatus, decided: u64) -> MemberState {
    let applied = status.applied_index.unwrap_or(0);
    MemberState {
        term: status.term.into(),
        committed_index: status.committed_index.unwrap_or(0).into(),
        applied_index: applied.into(),
        lag: decided.saturating_sub(applied).into(),
        snapshot_index: status.snapshot_index.map(Into::into),
        version: status.version.clone(),
        disk_free_bytes: Some(status.disk_free_bytes).filter(|free| *free > 0),
        disk_full: status.disk.full,
        disk_slow: status.disk.slow,
    }
}
