//! A node's part in scaling: it reports its load, publishes how many nodes are needed, lets streams go when it is
//! crowded, and as a learner may leave the cluster when it stops.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;

use livedrop_api::AppState;
use livedrop_api::event_streams::Shedder;
use livedrop_config::{NodeConfig, Scaling};
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::health::Load;
use livedrop_consensus::raft::{Consensus, LastCopies, OperatorCommand};
use livedrop_domain::{OperatorIdentity, Timestamp};
use livedrop_proto::operate as pb;
use livedrop_workers::scaling::{Member, Outlook, Peak, Planner, Schedule};
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::settings;

/// As often as the other nodes ask.
const PERIOD: Duration = Duration::from_secs(1);
const SCHEDULE_PERIOD: Duration = Duration::from_secs(5);
/// No stream is let go this long before an opening and after it, when its reader must not miss a moment.
const QUIET_MS: u64 = 60_000;
/// For this time, a learner repeats a removal that is refused.
const LEAVE_RETRY_TIME: Duration = Duration::from_secs(15);
/// A removal that has begun may be copying pictures that only this learner has.
const LEAVE_TIMEOUT: Duration = Duration::from_secs(600);
const LEAVE_RETRY_DELAY: Duration = Duration::from_millis(250);

pub(super) struct Scaler {
    state: AppState,
    consensus: Consensus,
    settings: Scaling,
    capacity: u64,
    schedule: Schedule,
    schedule_read_at: Option<Instant>,
    /// The last totals of open streams. A stream that moves is counted twice for a moment, so the smallest one counts.
    recent_streams: [u64; 3],
    peak: Peak,
    planner: Planner,
    shedder: Shedder,
    quiet_until: Timestamp,
}

impl Scaler {
    pub fn new(config: &NodeConfig, state: AppState, consensus: Consensus) -> Self {
        let scaling = &config.scaling;
        let streams_max = settings::event_streams(config).streams_max as u64;
        Scaler {
            state,
            consensus,
            settings: scaling.clone(),
            capacity: scaling.visitors_per_node.min(streams_max / 2),
            schedule: Schedule::default(),
            schedule_read_at: None,
            recent_streams: [0; 3],
            peak: Peak::new(Duration::from_secs(scaling.linger_seconds)),
            planner: Planner::new(scaling),
            shedder: Shedder::new(config.node.id, scaling.visitors_per_node / 10),
            quiet_until: Timestamp(0),
        }
    }

    /// Runs on every node, until stopped.
    pub async fn run(mut self, outlooks: watch::Sender<Outlook>, stop: CancellationToken) {
        let mut interval = clock::interval(PERIOD);
        while stop.run_until_cancelled(interval.tick()).await.is_some() {
            let now = Instant::now();
            self.read_schedule(now);
            let loads = self.exchange_loads(now);
            // Before the first poll, a node that has just started would publish that nothing is needed.
            if let Some(members) = self.members(&loads) {
                let outlook = self.planner.outlook(&members, &self.schedule, now);
                outlook.record_metrics();
                outlooks.send_replace(outlook);
            }
            self.shed_streams(&loads, now);
        }
    }

    fn read_schedule(&mut self, now: Instant) {
        if self.schedule_read_at.is_some_and(|at| now - at < SCHEDULE_PERIOD) {
            return;
        }
        self.schedule_read_at = Some(now);
        let backend = &*self.state.backend;
        let time = backend.now();
        // A state that cannot be read stops the node elsewhere.
        if let Ok(read) = read_state(backend, |view| Schedule::read(view, time, self.settings.follower_percent)) {
            self.schedule = read.value;
        }
    }

    /// Sets what this node reports. Returns the loads of all members that report one.
    fn exchange_loads(&mut self, now: Instant) -> BTreeMap<u64, Load> {
        let health = self.consensus.health();
        let mut loads = health.peer_loads();
        let streams = self.state.event_hub.open_streams() as u64;
        self.recent_streams.rotate_right(1);
        self.recent_streams[0] = streams + loads.values().map(|load| load.streams).sum::<u64>();
        let all_streams = self.recent_streams.into_iter().min().unwrap_or(0);
        let passes_checks = self.state.backend.checks().into_iter().all(|check| check.describe_problem().is_none());
        let own = Load {
            streams,
            capacity: self.capacity,
            visitors: self.peak.record(all_streams.max(self.schedule.visitors), now),
            is_ready: passes_checks && !self.state.draining.load(Ordering::Relaxed),
        };
        health.set_load(own);
        loads.insert(self.consensus.node_id(), own);
        loads
    }

    /// `None` until they have been polled.
    fn members(&self, loads: &BTreeMap<u64, Load>) -> Option<Vec<Member>> {
        let voters = self.consensus.membership().voters;
        let assessment = self.consensus.health().latest();
        let members = assessment.members.iter().map(|(id, health)| Member {
            is_voter: voters.contains(id),
            is_healthy: health.healthy,
            load: loads.get(id).copied(),
        });
        (!assessment.members.is_empty()).then(|| members.collect())
    }

    fn shed_streams(&mut self, loads: &BTreeMap<u64, Load>, now: Instant) {
        let time = self.state.backend.now();
        if let Some(opening) = self.schedule.next_opening_at.filter(|at| at.since_ms(time) <= QUIET_MS) {
            self.quiet_until = opening.after_ms(QUIET_MS).max(self.quiet_until);
        }
        if time < self.quiet_until {
            return;
        }
        let ready: BTreeMap<u64, u64> =
            loads.iter().filter(|(_, load)| load.is_ready).map(|(id, load)| (*id, load.streams)).collect();
        let count = self.shedder.decide(&ready, now);
        if count > 0 {
            self.state.event_hub.shed(count as usize);
        }
    }
}

/// Removes this node from the cluster if it is a learner, so that the others do not miss it.
pub(super) async fn leave_as_learner(backend: &dyn Backend, consensus: &Consensus) {
    let node_id = consensus.node_id();
    let is_learner = || {
        let membership = consensus.membership();
        membership.nodes.contains_key(&node_id) && !membership.voters.contains(&node_id)
    };

    let retry_until = Instant::now() + LEAVE_RETRY_TIME;
    let leaving = async {
        while is_learner() {
            let by = OperatorIdentity::certificate(format!("node-{node_id}"));
            let removal = OperatorCommand::Remove(pb::RemoveRequest { node_id, force: false }, LastCopies::Keep);
            match backend.operate(by, removal).await {
                Ok(_) => {
                    tracing::info!("this learner has left the cluster");
                    break;
                }
                Err(status) if Instant::now() >= retry_until => return Err(status.message().to_owned()),
                // The cluster makes one change at a time, and several learners may be leaving.
                Err(status) => tracing::debug!(why = status.message(), "this learner cannot leave yet"),
            }
            sleep(LEAVE_RETRY_DELAY).await;
        }
        Ok(())
    };

    let left = timeout(LEAVE_TIMEOUT, leaving).await.unwrap_or_else(|_| Err("it has taken too long".to_owned()));
    if let Err(why) = left {
        tracing::warn!(why, "this learner could not leave the cluster; run `livedropctl member remove {node_id}`");
    }
}
