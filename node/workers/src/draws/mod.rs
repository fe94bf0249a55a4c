//! Brings the public beacon to the draws that wait for it.
//!
//! ```text
//!  entries close ─► log: their list is fixed ─► the announced round comes ─► log: its signature ─► the order of buyers
//! ```
//!
//! A round has one valid signature, so it does not matter who brings it: the leader does, and everybody else may.

mod beacon;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::clock;
use livedrop_consensus::raft::{Leadership, run_leader_term};
use livedrop_domain::selling::draws::{self, HandIn, Stage};
use livedrop_domain::selling::drops::{self, DrawTerms};
use livedrop_domain::{DropId, FatalError, View};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

pub use beacon::Beacon;

const INTERVAL: Duration = Duration::from_secs(1);
/// A round is also requested before its time, at every tenth poll: if it exists already, this shop's clock is late.
const EARLY_EVERY_POLLS: u64 = 10;
/// Draws per poll, the earliest first.
const DRAWS_MAX: usize = 100;

/// Hands the beacon in, while this node leads.
pub async fn run(
    backend: Arc<dyn Backend>,
    beacon: Arc<Beacon>,
    mut leadership: watch::Receiver<Leadership>,
    stop: CancellationToken,
) {
    metrics::describe_gauge!(
        "livedrop_draw_beacon_overdue_seconds",
        "On the leader: how long a draw has been waiting for its beacon."
    );
    set_overdue(0);
    while run_leader_term(&mut leadership, &stop, fetch_rounds(&*backend, &beacon)).await {
        set_overdue(0);
    }
}

async fn fetch_rounds(backend: &dyn Backend, beacon: &Beacon) {
    let mut interval = clock::interval(INTERVAL);
    for poll in 0_u64.. {
        interval.tick().await;
        let waiting = match read_state(backend, waiting_draws) {
            Ok(seen) => seen.value,
            Err(fault) => {
                tracing::error!(%fault, "draws could not be read");
                continue;
            }
        };
        let now = backend.now();
        set_overdue(waiting.iter().map(|(_, terms)| now.since_ms(terms.round_at)).max().unwrap_or_default());
        // Draws that close at the same time have the same round.
        let mut rounds: BTreeMap<_, Vec<DropId>> = BTreeMap::new();
        for (drop_id, terms) in waiting {
            if terms.round_at <= now || poll.is_multiple_of(EARLY_EVERY_POLLS) {
                rounds.entry((terms.round, terms.public_key)).or_default().push(drop_id);
            }
        }
        join_all(rounds.into_iter().map(|((round, key), drops)| submit_beacon(backend, beacon, key, round, drops)))
            .await;
    }
}

/// The drops whose draw waits for its beacon.
fn waiting_draws(view: &dyn View) -> Result<Vec<(DropId, Box<DrawTerms>)>, FatalError> {
    let mut waiting = Vec::new();
    for id in draws::awaiting_beacon(view, DRAWS_MAX)? {
        let terms = drops::get(view, id)?.and_then(|drop| drop.draw);
        waiting.extend(terms.map(|terms| (id, terms)));
    }
    Ok(waiting)
}

/// Hands a round in for the draws that it decides, if it is published.
async fn submit_beacon(backend: &dyn Backend, beacon: &Beacon, public_key: [u8; 96], round: u64, drops: Vec<DropId>) {
    let Some(signature) = beacon.fetch(&public_key, round).await else { return };
    for drop_id in drops {
        let command = HandIn { drop_id, round, signature };
        match backend.propose_typed("draws", command).await.map(|outcome| outcome.result) {
            Ok(Ok(Stage::Late)) => {
                tracing::error!(drop = %drop_id, round, "a draw has failed: this shop's clock is late");
            }
            Ok(Ok(_)) => tracing::info!(drop = %drop_id, round, "the beacon of a draw has come"),
            Ok(Err(rejection)) => tracing::error!(drop = %drop_id, ?rejection, "the beacon of a draw was refused"),
            // The next poll finds the draw again.
            Err(unanswered) => tracing::debug!(%unanswered, "the beacon of a draw could not be submitted"),
        }
    }
}

fn set_overdue(ms: u64) {
    metrics::gauge!("livedrop_draw_beacon_overdue_seconds").set(ms as f64 / 1e3);
}

#[cfg(test)]
mod tests;
