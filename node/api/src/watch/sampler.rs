//! Keeps the history of a node, whether or not anybody watches, so that a page has one when it is opened.

use std::time::Duration;

use livedrop_domain::FatalError;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_store::EventReceiver;
use livedrop_telemetry::figures::Gauges;
use livedrop_telemetry::peers::Peer;
use tokio_util::sync::CancellationToken;

use super::events::{Observation, SeenMember};
use super::sales_reader;
use crate::AppState;

/// How often the cluster is looked at. A second is a multiple of it.
const TICK_MS: u64 = 250;

pub struct Sampler {
    state: AppState,
    /// The second that is being counted.
    second: u64,
}

impl Sampler {
    pub fn new(state: AppState) -> Self {
        state.telemetry.figures().begin_second();
        Sampler { second: state.now().0 / 1_000, state }
    }

    /// Runs on every node, until stopped.
    pub async fn run(mut self, events: EventReceiver, stop: CancellationToken) {
        let state = self.state.clone();
        let sampling = async {
            loop {
                tokio::time::sleep(Duration::from_millis(TICK_MS - self.state.now().0 % TICK_MS)).await;
                self.sample();
            }
        };
        stop.run_until_cancelled(async { tokio::join!(sampling, sales_reader::follow(&state, events)) }).await;
    }

    /// Does at once what [`Sampler::run`] does over time, for tests with a clock of their own.
    pub async fn catch_up(&mut self) -> Result<(), FatalError> {
        sales_reader::catch_up(&self.state).await?;
        self.sample();
        Ok(())
    }

    fn sample(&mut self) {
        let state = &self.state;
        let watch = &state.0.watch;
        let now = state.now();
        let seen = observe(state);
        let members: Vec<u64> = seen.members.keys().copied().collect();
        watch.events().observe(now, seen);

        let second = now.0 / 1_000;
        if second == self.second {
            return;
        }
        let gauges = Gauges {
            visitors: state.event_hub.open_streams() as u64,
            visitors_by_drop: watch.visits.by_drop(),
            is_full: state.is_full(),
        };
        // After the clock was set back, the second that has ended is the one before the new time.
        state.telemetry.figures().end_second(self.second.min(second.saturating_sub(1)), gauges);
        state.telemetry.peers().compact(second, &members);
        watch.sales().trim(second);
        self.second = second;
    }
}

fn observe(state: &AppState) -> Observation {
    let cluster = state.backend.cluster();
    let leader = cluster.leader.and_then(|id| id.parse().ok());
    let mut seen = Observation { leader: leader.map(|id| (id, cluster.term.0)), ..Observation::default() };

    let health = state.backend.health();
    let peers = state.telemetry.peers();
    for node in cluster.nodes {
        let Ok(id) = node.id.parse() else { continue };
        let contact = peers.get(id).and_then(Peer::contact);
        let is_healthy = health.node(&node.id).is_some_and(|verdict| verdict.healthy);
        seen.members.insert(id, SeenMember { is_voter: node.role != NodeRole::Learner, is_healthy, contact });
    }
    seen
}
