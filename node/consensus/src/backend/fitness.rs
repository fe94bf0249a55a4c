//! Keeps the judgement of this node current, and acts on it.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::NodeBackend;
use crate::clock;
use crate::health::{Departure, OwnProgress, Work};
use crate::raft::TransferError;

const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// The pause after a leader has tried to hand over to a better one.
const HAND_OVER_RETRY: Duration = Duration::from_secs(10);
/// The pause after it has found none.
const SEARCH_RETRY: Duration = Duration::from_millis(500);

impl NodeBackend {
    /// Runs until it is dropped. It waits for neither the disk nor other nodes.
    pub(super) async fn watch_own_progress(&self) {
        let health = self.consensus.health();
        let mut progress = OwnProgress::default();
        let mut interval = clock::interval(CHECK_INTERVAL);
        let mut sampled_at = Instant::now();
        loop {
            interval.tick().await;
            let before = health.symptoms().check("progress").problem;
            health.observe_work(&mut progress, self.work(), sampled_at.elapsed());
            sampled_at = Instant::now();

            match health.symptoms().check("progress").problem {
                now if now == before => {}
                Some(problem) => tracing::error!("this node is unfit: {problem}"),
                None => tracing::info!("this node makes progress again"),
            }
        }
    }

    fn work(&self) -> Work {
        let reader = self.reads.reader();
        // A node that gets no entries does not learn from the leader that they are committed.
        let applied_by_others = self.peer_statuses.load().values().filter_map(|other| other.applied_index).max();
        let received = self.consensus.status().committed_index;
        Work {
            log: reader.log_writes(),
            probes: *self.consensus.disk().probes(),
            applied: reader.applied_index(),
            committed: received.max(applied_by_others).unwrap_or(0),
            received: received.unwrap_or(0),
        }
    }

    /// Raft replaces only a leader that is silent. This makes every other one that should not lead hand over. Runs until
    /// it is dropped.
    pub(super) async fn make_way_for_better_leaders(&self) {
        let own = self.consensus.node_id();
        loop {
            sleep(CHECK_INTERVAL).await;
            let assessment = self.consensus.health().latest();
            let rank = self.consensus.rank();
            let leads = assessment.leader == Some(own) && self.consensus.leader() == Some(own);
            if !leads || !rank.makes_way() {
                continue;
            }

            let outcome = self.consensus.hand_over(Departure::Optional).await;
            if outcome == Err(TransferError::NoCandidate) {
                sleep(SEARCH_RETRY).await;
                continue;
            }

            // A successor that cannot call this node may have taken over, whatever the outcome says.
            let alarms = assessment.members.get(&own).map_or(&[][..], |member| &member.alarms);
            let symptoms = self.consensus.health().symptoms().0;
            tracing::warn!(?outcome, ?alarms, ?symptoms, "this leader {}, and has tried to hand over", rank.describe());
            sleep(HAND_OVER_RETRY).await;
        }
    }
}
