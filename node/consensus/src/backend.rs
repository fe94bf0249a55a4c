//! The backend of the HTTP API: write path, reads, and the status of the node and its cluster.

mod cluster_view;
mod interface;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use arc_swap::ArcSwap;
use futures_util::future::{BoxFuture, join, join_all};
use livedrop_domain::operating::backups;
use livedrop_domain::{FatalError, OperatorIdentity, Timestamp, View};
use livedrop_proto::rest::admin::{Happened, Member, NodeStatus};
use livedrop_proto::rest::cluster::Cluster;
use livedrop_proto::rest::health::ClusterHealth;
use livedrop_telemetry::Telemetry;
use livedrop_telemetry::exposition::Exposition;
use livedrop_telemetry::peers::{Contact, Peer};
use tonic::Status;

use crate::consistent_reader::ConsistentReader;
use crate::health::{Agreement, Assessor, Digests, Poll, Reported, Unreached};
use crate::propose::{Propose, ProposeError, Proposer};
use crate::raft::{
    self, Consensus, LeaseProvider, OperatorCaller, OperatorCommand, OperatorRole, PeerReport, PeerServices,
    merge_moments, own_trace, to_rest,
};
use crate::readiness::{Check, Readiness};
use crate::tls::PeerTls;
use crate::{clock, collector, upgrade};
pub use interface::{Backend, EventLogPage, ReadFn, Versioned, read_event_log, read_state};

/// How often the status of the other members is polled.
const PEER_POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The pause after a leader has tried to hand over to a better one.
const HAND_OVER_RETRY: Duration = Duration::from_secs(10);
/// Largest lag in log entries at which a node is ready. Under load an entry holds about a hundred purchases, so this is
/// a few seconds of them.
const READY_LAG_ENTRIES: u64 = 1_000;
/// Poll interval until a starting node has caught up with its leader.
const CATCH_UP_POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The production implementation of [`Backend`].
pub struct NodeBackend {
    consensus: Consensus,
    proposer: Proposer,
    reads: ConsistentReader,
    cluster_id: String,
    started: Instant,
    recovered: AtomicBool,
    /// Set once the state was seen to be served, so that requests need not read its version.
    served: AtomicBool,
    /// The latest status of each member that responded to the last poll.
    peer_statuses: ArcSwap<BTreeMap<u64, raft::NodeStatus>>,
    reported_settings: ArcSwap<Reported>,
    peer_services: PeerServices,
    /// Notified about which members respond.
    limits: OnceLock<Arc<dyn LeaseProvider>>,
    telemetry: Telemetry,
    readiness: Readiness,
    data_dir: PathBuf,
    peer_tls: Option<PeerTls>,
}

/// The parts of a [`NodeBackend`].
pub struct Parts {
    pub cluster_id: String,
    pub data_dir: PathBuf,
    pub consensus: Consensus,
    /// Forwards operator commands to the leader.
    pub peer_services: PeerServices,
    pub proposer: Proposer,
    pub reads: ConsistentReader,
    pub telemetry: Telemetry,
    pub readiness: Readiness,
    /// `None` without TLS between nodes.
    pub peer_tls: Option<PeerTls>,
}

impl NodeBackend {
    pub fn new(parts: Parts) -> Self {
        let Parts { cluster_id, data_dir, consensus, peer_services, proposer, reads, telemetry, readiness, peer_tls } =
            parts;
        let (started, recovered) = (Instant::now(), AtomicBool::new(false));
        let (others, limits) = (ArcSwap::default(), OnceLock::new());
        NodeBackend {
            consensus,
            proposer,
            reads,
            cluster_id,
            started,
            recovered,
            served: AtomicBool::new(false),
            peer_statuses: others,
            reported_settings: ArcSwap::default(),
            peer_services,
            limits,
            telemetry,
            readiness,
            data_dir,
            peer_tls,
        }
    }

    /// From now on the rate limits are notified about which members respond.
    pub fn set_rate_limiter(&self, limits: Arc<dyn LeaseProvider>) {
        let _first = self.limits.set(limits);
    }

    /// Returns when this node has applied its own log and has once caught up with the leader. It is unready before.
    pub fn wait_recovered(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.consensus.wait_recovered().await;
            // A new node, or one that was down, lacks the entries that were committed meanwhile.
            while self.reads.linearizable().await.is_err() {
                tokio::time::sleep(CATCH_UP_POLL_INTERVAL).await;
            }
            self.recovered.store(true, Ordering::Release);
        })
    }

    /// Polls the status of the other members, for the cluster view and their health.
    pub fn poll_peers(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let mut interval = clock::interval(PEER_POLL_INTERVAL);
            let mut assessor = Assessor::default();
            let mut polled_at = tokio::time::Instant::now();
            let mut hand_over_from = polled_at;
            loop {
                interval.tick().await;
                let members = self.consensus.members();
                let others = members.keys().copied().filter(|id| *id != self.consensus.node_id());
                let requests = others.map(async |id| (id, self.poll_peer(id).await));
                let (mut statuses, mut settings) = (BTreeMap::new(), BTreeMap::new());
                let mut loads = BTreeMap::new();
                let mut unreached = BTreeMap::new();
                let mut steadiness = BTreeMap::new();
                let mut own_unreached = Unreached::default();
                for (id, (report, digests)) in join_all(requests).await {
                    if let Some(report) = report {
                        statuses.insert(id, report.status);
                        loads.extend(report.load.map(|load| (id, load)));
                        unreached.insert(id, report.unreached);
                        steadiness.insert(id, report.steadiness);
                    } else {
                        own_unreached.0.insert(id);
                    }
                    settings.extend(digests.map(|digests| (id, digests)));
                }
                let own = self.consensus.status();
                let health = self.consensus.health();
                settings.extend(health.settings().map(|digests| (own.node_id, digests.clone())));
                health.set_unreached(own_unreached.clone());
                unreached.insert(own.node_id, own_unreached);
                steadiness.insert(own.node_id, health.stalls().steadiness(tokio::time::Instant::now()));
                let mut assessment = assessor.assess(&Poll {
                    own: &own,
                    others: &statuses,
                    settings: settings.iter().map(|(id, digests)| (*id, digests)).collect(),
                    unreached,
                    steadiness,
                    elapsed: polled_at.elapsed(),
                });
                for (id, alarm) in self.consensus.clock().alarms() {
                    assessment.members.entry(id).and_modify(|member| member.alarms.push(alarm));
                }
                health.set_peer_loads(loads);
                health.publish(assessment);
                let voters = self.consensus.membership().voters.into_iter().collect();
                self.reported_settings.store(Reported { digests: settings, voters }.into());
                polled_at = tokio::time::Instant::now();
                let voters = own.members.into_iter().filter(|(_, member)| member.voter);
                let disks = statuses.iter().map(|(id, status)| (*id, status.disk)).collect();
                self.consensus.disk().update_peers(
                    self.consensus.node_id(),
                    &voters.map(|(id, _)| id).collect(),
                    disks,
                );
                if let Some(limits) = self.limits.get() {
                    // Only voters grant rate-limit leases: learners come and go, and each change would redistribute the
                    // callers.
                    let voters = self.consensus.membership().voters;
                    let owns = voters.contains(&self.consensus.node_id());
                    let answering: Vec<u64> = statuses.keys().copied().filter(|id| voters.contains(id)).collect();
                    limits.set_owners(voters.len(), &answering, owns);
                }
                self.peer_statuses.store(statuses.into());

                if polled_at >= hand_over_from && self.hand_over_to_better_leader().await {
                    hand_over_from = polled_at + HAND_OVER_RETRY;
                }
            }
        })
    }
}

impl NodeBackend {
    async fn poll_peer(&self, id: u64) -> (Option<PeerReport>, Option<Digests>) {
        let asking = async {
            let (report, digests) = join(self.consensus.report_of(id), self.consensus.settings_of(id)).await;
            (report.ok(), digests)
        };

        // With the usual timeout, a member that stays silent would delay all news of the others.
        if self.consensus.health().unreached().0.contains(&id) {
            return tokio::time::timeout(PEER_POLL_INTERVAL, asking).await.unwrap_or_default();
        }
        asking.await
    }

    /// A leader that is behind, that stutters, or that its followers cannot call, keeps them from selling, and its
    /// heartbeats keep them from electing another. Returns whether it has tried to hand over.
    async fn hand_over_to_better_leader(&self) -> bool {
        let assessment = self.consensus.health().latest();
        if assessment.leader != Some(self.consensus.node_id()) || assessment.better_leaders.is_empty() {
            return false;
        }

        let excluded =
            assessment.members.keys().copied().filter(|id| !assessment.better_leaders.contains(id)).collect();
        match self.consensus.hand_over_excluding(&excluded).await {
            Err(raft::TransferError::NoCandidate) => false,
            outcome if assessment.behind.contains(&self.consensus.node_id()) => {
                tracing::warn!(?outcome, "this leader is still applying older entries, and has tried to hand over");
                true
            }
            outcome if assessment.stuttering.contains(&self.consensus.node_id()) => {
                tracing::warn!(?outcome, "this leader is stalled most of the time, and has tried to hand over");
                true
            }
            // The new leader cannot call this node either, so the outcome says nothing.
            _ => {
                tracing::warn!("no majority can call this leader, so it has asked another node to take over");
                true
            }
        }
    }

    /// The records of all members about a request; names the members that did not respond.
    async fn trace_request_on_all_nodes(&self, request_id: &str) -> Happened {
        let own = self.consensus.node_id();
        let is_silent =
            |node| matches!(self.telemetry.peers().get(node).and_then(Peer::contact), Some(Contact::Silent(_)));
        let requests = self.consensus.members().into_keys().map(async |node| {
            if node == own {
                (node, Some(own_trace(&self.telemetry, request_id)))
            } else if is_silent(node) {
                // A node that hangs would delay the trace by the timeout of the call.
                (node, None)
            } else {
                (node, self.consensus.trace_from(node, request_id).await.ok())
            }
        });
        let (mut moments, mut silent) = (Vec::new(), Vec::new());
        for (node, response) in join_all(requests).await {
            match response {
                Some(recorded) => moments.extend(recorded.into_iter().map(|moment| to_rest(node, moment))),
                None => silent.push(node.to_string()),
            }
        }
        Happened { moments: merge_moments(moments), silent }
    }
}

impl Backend for NodeBackend {
    fn proposer(&self) -> &dyn Propose {
        &self.proposer
    }

    fn trace_request<'a>(&'a self, request_id: &'a str) -> BoxFuture<'a, Happened> {
        Box::pin(self.trace_request_on_all_nodes(request_id))
    }

    fn agreement(&self, paths: &[&str]) -> Agreement {
        self.reported_settings.load().agreement(self.consensus.node_id(), paths)
    }

    fn linearizable(&self) -> BoxFuture<'_, Result<u64, ProposeError>> {
        Box::pin(self.reads.linearizable())
    }

    fn wait_applied(&self, index: u64) -> BoxFuture<'_, Result<(), ProposeError>> {
        Box::pin(self.reads.wait_applied(Some(index)))
    }

    fn read_state(&self, read_fn: ReadFn) -> Result<(), FatalError> {
        let seen = self.reads.reader().read(|view| read_fn(view as &dyn View, view.index()));
        seen.map_err(|error| FatalError::new("reading the state", error))?
    }

    fn now(&self) -> Timestamp {
        self.consensus.clock().now()
    }

    fn applied(&self) -> u64 {
        self.reads.reader().applied_index()
    }

    fn published(&self) -> u64 {
        self.reads.reader().published_index()
    }

    fn leader(&self) -> Option<u64> {
        self.consensus.leader()
    }

    fn cluster(&self) -> Cluster {
        self.cluster_view()
    }

    fn health(&self) -> ClusterHealth {
        self.health_view()
    }

    fn status(&self) -> NodeStatus {
        self.node_status()
    }

    fn members(&self) -> Vec<Member> {
        self.member_views()
    }

    fn operate(&self, by: OperatorIdentity, change: OperatorCommand) -> BoxFuture<'_, Result<String, Status>> {
        Box::pin(self.peer_services.execute_as(OperatorCaller { operator: by, role: OperatorRole::Operator }, change))
    }

    fn collect(&self, to: &mut Exposition) {
        let has_quorum = self.consensus.knows_quorum();
        let status = self.consensus.status();
        collector::collect(&status, has_quorum, &self.reads.reader().metrics(), to);
        let leads = has_quorum && status.role == raft::Role::Leader;
        collector::health(&self.consensus.health().latest(), leads, to);
        self.consensus.disk().collect(to);
        if let Ok(state) = read_state(self, backups::status) {
            collector::backups(&state.value, self.now(), to);
        }
        if let Ok(index) = read_state(self, backups::last_sale_index) {
            collector::last_sale(index.value, to);
        }
        if let Ok(last) = read_state(self, livedrop_domain::operating::members::last_restore) {
            collector::restore_notice(last.value.is_some_and(|restore| !restore.is_dismissed), to);
        }
    }

    fn is_served(&self) -> bool {
        if self.served.load(Ordering::Acquire) {
            return true;
        }

        let is_served = upgrade::is_served(self.reads.reader());
        if is_served {
            self.served.store(true, Ordering::Release);
        }
        is_served
    }

    fn checks(&self) -> Vec<Check> {
        let recovered = self.recovered.load(Ordering::Acquire);
        let member = self.consensus.members().contains_key(&self.consensus.node_id());
        let [leader, quorum] = self.consensus.leader_checks();
        let stutters = self.consensus.health().latest().stuttering.contains(&self.consensus.node_id());
        let behind = self.applied_lag();
        let mut checks = vec![
            Check::new("recovered", recovered, || "catching up with the entries from before the start".to_owned()),
            Check::new("member", member, || "this node is not a member of the cluster (yet)".to_owned()),
            leader,
            quorum,
            Check::new("stalls", !stutters, || "its process is stalled most of the time".to_owned()),
            Check::new("applied_lag", behind <= READY_LAG_ENTRIES, || {
                format!("{behind} entries behind; the limit is {READY_LAG_ENTRIES}")
            }),
            Check::new("state_version", self.is_served(), || {
                "a new cluster, or one with the data of an older release, waits for all of its members".to_owned()
            }),
        ];
        checks.extend(self.readiness.checks());
        checks
    }

    fn transfer_leadership(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            if let Err(error) = self.consensus.hand_over().await {
                tracing::warn!(%error, "leadership was not transferred");
            }
        })
    }
}
