//! Tracks the current leader in a watch channel that is updated only on changes.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use livedrop_store::types::Raft;
use openraft::Instant as _;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::sync::watch;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::consensus::{Consensus, Inner};
use super::failure_detector::FailureDetector;

/// What this node knows about the leader.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Leadership {
    pub term: u64,
    /// `None` during an election. A follower that lost its leader keeps its id until an election starts.
    pub leader: Option<u64>,
    pub is_leader: bool,
    /// On the leader: a quorum responded recently, so commands are accepted. On others: the leader was heard recently.
    pub has_quorum: bool,
}

/// Waits until this node leads, then runs `work` until it ends, this node no longer leads, or `stop` is cancelled.
/// Returns `false` if this node was stopped before it led.
pub async fn run_leader_term(
    leadership: &mut watch::Receiver<Leadership>,
    stop: &CancellationToken,
    work: impl Future<Output = ()>,
) -> bool {
    if stop.run_until_cancelled(wait_for_leadership(leadership, true)).await != Some(true) {
        return false;
    }
    tokio::select! {
        () = work => {}
        _ = wait_for_leadership(leadership, false) => {}
        () = stop.cancelled() => {}
    }
    true
}

/// Waits until this node leads, or until it does not; `false` when consensus has ended.
async fn wait_for_leadership(leadership: &mut watch::Receiver<Leadership>, wanted: bool) -> bool {
    leadership.wait_for(|seen| seen.is_leader == wanted).await.is_ok()
}

/// Called with the reason when consensus ended unexpectedly. It must end the process.
pub type OnFatal = Arc<dyn Fn(&str) + Send + Sync>;

/// Aborts the process without flushing anything. The supervisor restarts it, and it recovers from what is really on
/// disk.
pub fn abort_process() -> OnFatal {
    Arc::new(|reason| {
        tracing::error!(reason, "the process stops");
        // The log may be buffered; standard error is not.
        eprintln!("livedropd: {reason}; stopping");
        std::process::abort()
    })
}

/// Keeps `leadership` up to date until consensus ends; an unexpected end is fatal.
pub(super) async fn watch_leadership(consensus: Consensus, leadership: watch::Sender<Leadership>, on_fatal: OnFatal) {
    let Inner { raft, detector, leader_id, settings, stopping, .. } = &*consensus.0;
    let (mut server, mut data) = (raft.server_metrics(), raft.data_metrics());
    let mut interval = crate::clock::interval(settings.heartbeat());
    loop {
        let now = current_leadership(raft, consensus.node_id(), detector);
        // A new leader accepts commands only after a quorum has responded, so it reacts to that at once.
        let awaits_quorum = now.is_leader && !now.has_quorum;
        leader_id.store(now.leader.unwrap_or(0), Ordering::Relaxed);
        leadership.send_if_modified(|known| {
            let changed = *known != now;
            *known = now;
            changed
        });
        let running = tokio::select! {
            changed = server.changed() => changed.is_ok(),
            changed = data.changed(), if awaits_quorum => changed.is_ok(),
            _ = interval.tick() => true,
        };
        if !running {
            break;
        }
    }
    leader_id.store(0, Ordering::Relaxed);
    leadership.send_replace(Leadership::default());
    if !stopping.load(Ordering::Acquire) {
        let state = raft.metrics().borrow_watched().running_state.clone();
        let reason = state.err().map_or_else(|| "consensus ended".to_owned(), |fatal| fatal.to_string());
        on_fatal(&format!("consensus cannot go on: {reason}"));
    }
}

fn current_leadership(raft: &Raft, own: u64, detector: &FailureDetector) -> Leadership {
    let (vote, leader, is_leader, voters) = {
        let server = raft.server_metrics();
        let server = server.borrow_watched();
        let voters = server.membership_config.membership().voter_ids().count();
        (server.vote, server.current_leader, server.state.is_leader(), voters)
    };
    let quorum_age_max = detector.timeout(Instant::now());
    let has_quorum = match (is_leader, voters) {
        // A single voter is its own quorum.
        (true, 1) => true,
        (true, _) => quorum_age(raft).is_some_and(|age| age < quorum_age_max),
        // Twice the election timeout, so that one late heartbeat does not matter.
        (false, _) => leader.is_some() && detector.heard_at().elapsed() < 2 * quorum_age_max,
    };
    Leadership { term: vote.leader_id.term, leader, is_leader: is_leader && leader == Some(own), has_quorum }
}

/// The age of the latest message that a quorum has acknowledged.
fn quorum_age(raft: &Raft) -> Option<Duration> {
    let data = raft.data_metrics();
    let data = data.borrow_watched();
    data.last_quorum_acked.map(|at| at.elapsed())
}
