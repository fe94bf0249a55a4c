//! The backend of the HTTP API: write path, reads, and the status of the node and its cluster.

mod cluster_view;
mod fitness;
mod interface;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use arc_swap::ArcSwap;
use futures_util::future::{BoxFuture, join, join_all, join3};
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
use crate::health::{Agreement, Assessor, Departure, Digests, Poll, Reported, Symptom, Unreached};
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
/// Poll interval until a starting node has caught up with its leader.
const CATCH_UP_POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The production implementation of [`Backend`].
pub struct NodeBackend {
    consensus: Consensus,
    proposer: Proposer,
    reads: ConsistentReader,
    cluster_id: String,
    started: Instant,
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
        consensus.health().set_symptom(Symptom::Recovering, true);
        let started = Instant::now();
        let (others, limits) = (ArcSwap::default(), OnceLock::new());
        NodeBackend {
            consensus,
            proposer,
            reads,
            cluster_id,
            started,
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
            self.consensus.health().set_symptom(Symptom::Recovering, false);
        })
    }

    /// Judges this node and the other members, and hands over if this one should not lead. Runs until it is dropped.
    pub fn watch_health(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            join3(self.watch_own_progress(), self.poll_peers(), self.make_way_for_better_leaders()).await;
        })
    }

    /// Polls the status of the other members, for the cluster view and their health.
    fn poll_peers(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let mut interval = clock::interval(PEER_POLL_INTERVAL);
            let mut assessor = Assessor::default();
            let mut polled_at = tokio::time::Instant::now();
            loop {
                interval.tick().await;
                let members = self.consensus.members();
                let others = members.keys().copied().filter(|id| *id != self.consensus.node_id());
                let requests = others.map(async |id| (id, self.poll_peer(id).await));
                let (mut statuses, mut settings) = (BTreeMap::new(), BTreeMap::new());
                let mut loads = BTreeMap::new();
                let mut unreached = BTreeMap::new();
                let mut steadiness = BTreeMap::new();
                let mut symptoms = BTreeMap::new();
                let mut own_unreached = Unreached::default();
                for (id, (report, digests)) in join_all(requests).await {
                    if let Some(report) = report {
                        statuses.insert(id, report.status);
                        loads.extend(report.load.map(|load| (id, load)));
                        unreached.insert(id, report.unreached);
                        steadiness.insert(id, report.steadiness);
                        symptoms.insert(id, report.symptoms);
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
                symptoms.insert(own.node_id, health.symptoms());
                let mut assessment = assessor.assess(&Poll {
                    own: &own,
                    others: &statuses,
                    settings: settings.iter().map(|(id, digests)| (*id, digests)).collect(),
                    unreached,
                    steadiness,
                    symptoms,
                    wrong_clocks: self.consensus.clock().wrong_clocks(),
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
                    &disks,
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
        let own = self.consensus.node_id();
        let member = self.consensus.members().contains_key(&own);
        let [leader, quorum] = self.consensus.leader_checks();
        let symptoms = self.consensus.health().symptoms();
        let mut checks = vec![
            symptoms.check("recovered"),
            Check::new("member", member, || "this node is not a member of the cluster (yet)".to_owned()),
            leader,
            quorum,
            self.consensus.health().latest().stalls_check(own),
            symptoms.check("progress"),
            symptoms.check("applied_lag"),
            Check::new("state_version", self.is_served(), || {
                "a new cluster, or one with the data of an older release, waits for all of its members".to_owned()
            }),
        ];
        checks.extend(self.readiness.checks());
        checks
    }

    fn is_another_node_fit(&self) -> bool {
        self.consensus.health().latest().has_fit_member_besides(self.consensus.node_id())
    }

    fn set_drained(&self, is_drained: bool) {
        self.consensus.health().set_symptom(Symptom::Drained, is_drained);
    }

    fn transfer_leadership(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            if let Err(error) = self.consensus.hand_over(Departure::Optional).await {
                tracing::warn!(%error, "leadership was not transferred");
            }
        })
    }
}
