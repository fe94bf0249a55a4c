//! Keeps the history of a node, whether or not anybody watches, so that a page has one when it is opened.

use std::time::Duration;

use livedrop_consensus::backend::read_event_log;
use livedrop_domain::FatalError;
use livedrop_proto::rest::cluster::NodeRole;
use livedrop_store::EventReceiver;
use livedrop_telemetry::figures::Gauges;
use livedrop_telemetry::peers::Peer;
use tokio::sync::broadcast::error::RecvError;
use tokio_util::sync::CancellationToken;

use super::events::{Observation, SeenMember};
use crate::rest::AppState;

/// How often the cluster is looked at. A second is a multiple of it.
const TICK_MS: u64 = 250;
const EVENTS_WAKE_INTERVAL: Duration = Duration::from_millis(50);
/// The most entries whose events are read from the disk, after a start or a gap. A node may restart during a sale.
const CATCH_UP_ENTRIES: u64 = 2_000;
const ENTRIES_PER_READ: usize = 32;
/// While one of these readiness checks fails, this node may lack entries.
const CHECKS_OF_COMPLETE_LOG: [&str; 4] = ["recovered", "leader", "quorum", "applied_lag"];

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
        stop.run_until_cancelled(async { tokio::join!(sampling, follow_sales(&state, events)) }).await;
    }

    /// Does at once what [`Sampler::run`] does over time, for tests with a clock of their own.
    pub async fn catch_up(&mut self) -> Result<(), FatalError> {
        read_missed_sales(&self.state).await?;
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
        self.second = second;

        let checks = state.backend.checks();
        let may_lack_entries =
            checks.iter().any(|check| check.problem.is_some() && CHECKS_OF_COMPLETE_LOG.contains(&check.name));
        let mut sales = watch.sales();
        if !may_lack_entries {
            sales.known.end = second;
        }
        sales.trim(second);
    }
}

fn observe(state: &AppState) -> Observation {
    let cluster = state.backend.cluster();
    let leader = cluster.leader.and_then(|id| id.parse().ok());
    let mut seen = Observation { leader: leader.map(|id| (id, cluster.term.0)), ..Observation::default() };

    let peers = state.telemetry.peers();
    for node in cluster.nodes {
        let Ok(id) = node.id.parse() else { continue };
        let contact = peers.get(id).and_then(Peer::contact);
        seen.members.insert(id, SeenMember { is_voter: node.role != NodeRole::Learner, contact });
    }
    seen
}

async fn follow_sales(state: &AppState, mut events: EventReceiver) {
    events.set_wake_interval(EVENTS_WAKE_INTERVAL);
    loop {
        if let Err(fault) = read_missed_sales(state).await {
            tracing::error!(%fault, "recent sales could not be counted");
        }
        loop {
            match events.recv().await {
                Ok(entry) if !entry.resync => {
                    state.0.watch.sales().count(entry.index, entry.proposed_at, &entry.events)
                }
                Ok(_) | Err(RecvError::Lagged(_)) => break,
                Err(RecvError::Closed) => return,
            }
        }
    }
}

/// Counts the entries that this node has applied without being told of them.
async fn read_missed_sales(state: &AppState) -> Result<(), FatalError> {
    let watch = &state.0.watch;
    let applied = state.backend.applied();
    let counted_through = watch.sales().counted_through;
    let mut after = counted_through.max(applied.saturating_sub(CATCH_UP_ENTRIES));
    let mut has_gap = after > counted_through;

    while after < applied {
        let page = read_event_log(&*state.backend, after, ENTRIES_PER_READ)?.value;
        let Some((_, first)) = page.records.first() else { break };
        if std::mem::take(&mut has_gap) || page.floor > after + 1 {
            watch.sales().known.start = first.at.0 / 1_000 + 1;
        }

        for (index, record) in &page.records {
            watch.sales().count(*index, record.at, &record.events);
            after = *index;
        }
        tokio::task::yield_now().await;
    }
    Ok(())
}
