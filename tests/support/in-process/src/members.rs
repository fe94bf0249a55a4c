//! What consensus would report about the nodes. Tests set it; node 1 leads.

use std::sync::{Arc, Mutex, MutexGuard};

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use livedrop_consensus::backend::{Backend, ReadFn, read_state};
use livedrop_consensus::propose::{Propose, ProposeError};
use livedrop_consensus::raft::OperatorCommand;
use livedrop_consensus::readiness::Check;
use livedrop_domain::storage::state_version;
use livedrop_domain::{FatalError, OperatorIdentity, Timestamp};
use livedrop_fakes::FakeBackend;
use livedrop_proto::rest::admin::{self, MemberState, NodeStatus};
use livedrop_proto::rest::cluster::{Cluster, ClusterNode, NodeRole};
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_telemetry::exposition::Exposition;
use serde_json::json;
use tonic::Status;

use crate::{Shop, lock};

pub const CLUSTER_ID: &str = "shop";
const TERM: u64 = 4;

/// A node, as the cluster sees it.
pub struct Member {
    pub url: String,
    /// Whether the other nodes reach it.
    pub is_reachable: bool,
    /// By how many log entries it is reported to be behind.
    pub lag: u64,
    /// Name and reason of a readiness check that fails.
    pub failing_check: Option<(&'static str, &'static str)>,
    /// What the other nodes have noticed about it.
    pub alarms: Vec<String>,
}

impl Member {
    pub(crate) fn new(index: usize) -> Self {
        let url = format!("http://node-{}.example", index + 1);
        Member { url, is_reachable: true, lag: 0, failing_check: None, alarms: Vec::new() }
    }
}

impl Shop {
    pub fn members(&self) -> MutexGuard<'_, Vec<Member>> {
        lock(&self.0.parts.members)
    }
}

/// The backend of one node: the state that all nodes share, and the members.
pub struct MemberBackend {
    pub shared: Arc<FakeBackend>,
    pub members: Arc<Mutex<Vec<Member>>>,
    pub index: usize,
}

impl MemberBackend {
    /// Describes each member, given its id and role.
    fn describe<T>(&self, describe: impl Fn(String, NodeRole, &Member) -> T) -> Vec<T> {
        let members = lock(&self.members);
        members.iter().enumerate().map(|(index, member)| describe(id(index), role(index), member)).collect()
    }
}

fn id(index: usize) -> String {
    (index + 1).to_string()
}

fn role(index: usize) -> NodeRole {
    if index == 0 { NodeRole::Leader } else { NodeRole::Follower }
}

impl Backend for MemberBackend {
    fn proposer(&self) -> &dyn Propose {
        self.shared.proposer()
    }

    fn linearizable(&self) -> BoxFuture<'_, Result<u64, ProposeError>> {
        self.shared.linearizable()
    }

    fn wait_applied(&self, index: u64) -> BoxFuture<'_, Result<(), ProposeError>> {
        self.shared.wait_applied(index)
    }

    fn read_state(&self, read: ReadFn) -> Result<(), FatalError> {
        self.shared.read_state(read)
    }

    fn now(&self) -> Timestamp {
        self.shared.now()
    }

    fn applied(&self) -> u64 {
        self.shared.applied()
    }

    fn leader(&self) -> Option<u64> {
        self.shared.leader()
    }

    fn collect(&self, to: &mut Exposition) {
        self.shared.collect(to);
    }

    fn cluster(&self) -> Cluster {
        let applied = self.applied();
        let nodes = self.describe(|id, role, member| ClusterNode {
            id,
            role,
            http: member.url.clone(),
            peer: String::new(),
            applied_index: Some((applied - member.lag).into()),
            reachable: member.is_reachable,
            version: None,
        });
        let rules = read_state(self, state_version::current).expect("the state is in memory").value;
        Cluster { cluster_id: CLUSTER_ID.to_owned(), term: TERM.into(), leader: Some(id(0)), rules, nodes }
    }

    fn health(&self) -> ClusterHealth {
        let nodes = self.describe(|id, _, member| {
            let is_up = member.is_reachable;
            json!({"id": id, "healthy": is_up, "takes_entries": is_up, "alarms": member.alarms})
        });
        let health = json!({"cluster_id": CLUSTER_ID, "leader": id(0), "writes_blocked": false, "nodes": nodes});
        serde_json::from_value(health).expect("these are its fields")
    }

    fn status(&self) -> NodeStatus {
        NodeStatus {
            id: id(self.index),
            cluster_id: CLUSTER_ID.to_owned(),
            role: role(self.index),
            term: TERM.into(),
            voters: self.describe(|id, _, _| id),
            ..self.shared.status()
        }
    }

    fn members(&self) -> Vec<admin::Member> {
        let applied = self.applied();
        self.describe(|id, role, member| {
            let said = member.is_reachable.then(|| MemberState {
                term: TERM.into(),
                committed_index: applied.into(),
                applied_index: (applied - member.lag).into(),
                lag: member.lag.into(),
                snapshot_index: None,
                version: env!("CARGO_PKG_VERSION").to_owned(),
                disk_free_bytes: Some(41_000_000_000),
                disk_full: false,
                disk_slow: false,
            });
            admin::Member { id, role, http: member.url.clone(), said }
        })
    }

    /// Confirms the command. The members stay as they are.
    fn operate(&self, _: OperatorIdentity, _: OperatorCommand) -> BoxFuture<'_, Result<String, Status>> {
        std::future::ready(Ok("done".to_owned())).boxed()
    }

    fn checks(&self) -> Vec<Check> {
        let failing = lock(&self.members)[self.index].failing_check;
        let mut checks = self.shared.checks();
        checks.extend(failing.map(|(name, reason)| Check { name, problem: Some(reason.to_owned()) }));
        checks
    }
}
