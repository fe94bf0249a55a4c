//! Finds out whether this node could have an order committed, by asking the leader for its status twice a second.
//!
//! Heartbeats do not show that: they arrive on the leader's connection, and orders leave on this node's own. A trial
//! write would wait behind the orders, and so fail on all nodes together when they are busy.

use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_domain::checking::fault_injection::{self, Bug};
use tokio::time::{Instant, sleep};

use super::consensus::Consensus;
use super::status::NodeStatus;
use crate::readiness::Check;

const INTERVAL: Duration = Duration::from_millis(500);
/// The interval while no leader with a majority is known.
const RETRY_INTERVAL: Duration = Duration::from_millis(100);
/// A node stays ready for this long, and for the time of one election, without a round trip.
const READY_GRACE: Duration = Duration::from_secs(2);

/// What the round trips have shown.
#[derive(Debug, Default)]
pub(super) struct RoundTrips {
    /// The last moment at which this node and a majority are known to have been in touch with a leader.
    in_touch_at: Option<Instant>,
    /// The leader's commit index, and since when it has later entries that it does not commit.
    stuck: Option<(Option<u64>, Instant)>,
}

impl RoundTrips {
    fn record(&mut self, leader: &NodeStatus, asked_at: Instant, heard_at: Instant) {
        let Some(acknowledged_at) = leader.quorum_age().and_then(|age| asked_at.checked_sub(age)) else { return };
        self.in_touch_at = self.in_touch_at.max(Some(acknowledged_at.min(heard_at)));

        if leader.committed_index >= leader.last_log_index {
            self.stuck = None;
        } else if self.stuck.is_none_or(|(index, _)| index != leader.committed_index) {
            self.stuck = Some((leader.committed_index, asked_at));
        }
    }

    fn is_in_touch(&self, within: Duration) -> bool {
        self.in_touch_at.is_some_and(|at| at.elapsed() < within)
    }
}

/// Returns when consensus has ended.
pub(super) async fn run(consensus: &Consensus) {
    let mut leadership = consensus.leadership();
    loop {
        let leader = leadership.borrow_and_update().leader;
        let ask_and_pause = async {
            if let Some(leader) = leader {
                ask(consensus, leader).await;
            }
            sleep(if consensus.knows_quorum() { INTERVAL } else { RETRY_INTERVAL }).await;
        };

        tokio::select! {
            biased;
            changed = leadership.changed() => {
                if changed.is_err() {
                    return;
                }
            }
            () = ask_and_pause => {}
        }
    }
}

async fn ask(consensus: &Consensus, leader: u64) {
    let asked_at = Instant::now();
    let Ok(status) = consensus.status_of(leader).await else { return };

    // A node that the leader cannot call could forward an order, but would never see it.
    let heard_at = if leader == consensus.node_id() { asked_at } else { consensus.0.detector.heard_at() };
    consensus.round_trips().record(&status, asked_at, heard_at);
}

impl Consensus {
    fn round_trips(&self) -> MutexGuard<'_, RoundTrips> {
        self.0.round_trips.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether this node is in touch with a leader that has a majority, as far as it can tell right now.
    pub fn knows_quorum(&self) -> bool {
        let known = self.0.leadership.borrow().clone();
        if !known.has_quorum {
            return false;
        }
        known.is_leader || self.round_trips().is_in_touch(2 * INTERVAL + self.0.detector.timeout(Instant::now()))
    }

    /// The readiness checks that concern the leader. They keep passing during a quick election, which requests wait for.
    pub fn leader_checks(&self) -> [Check; 2] {
        let known = self.0.leadership.borrow().clone();
        let grace = READY_GRACE + 2 * Duration::from_millis(self.0.settings.election_max_ms);
        let round_trips = self.round_trips();
        let is_in_touch = if fault_injection::is_active(Bug::ReadyWithoutRoundTrip) {
            known.has_quorum
        } else {
            round_trips.is_in_touch(grace)
        };
        let is_stuck = is_in_touch && round_trips.stuck.is_some_and(|(_, since)| since.elapsed() >= grace);

        [
            Check::new("leader", is_in_touch || known.leader.is_some(), || "no leader is known".to_owned()),
            // What fails on all nodes together must have one of these two names, which probes for the catalogue exclude.
            Check::new("quorum", is_in_touch && !is_stuck, || match known.leader {
                _ if is_stuck => "the leader commits no entries".to_owned(),
                Some(leader) if known.has_quorum && !known.is_leader => {
                    format!("this node hears node {leader}, which leads, but reaches no majority through it")
                }
                _ => "the leader has no quorum or does not respond".to_owned(),
            }),
        ]
    }
}
