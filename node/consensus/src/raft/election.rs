//! Decides when this node stands for election, and when a leader makes way for one.
//!
//! openraft derives all its timers from one lease, which is fixed at the start. A short lease stops a cluster with slow
//! disks or links, and a long one slows every failover. So openraft gets a long lease, and this file ends it early, as
//! the [failure detector](super::failure_detector) says. That cannot harm safety, since no read relies on a lease.

use std::collections::BTreeSet;
use std::pin::pin;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use livedrop_proto::admin as admin_pb;
use livedrop_store::types::{Raft, TypeConfig, Vote};
use openraft::async_runtime::watch::WatchReceiver;
use openraft::errors::Fatal;
use openraft::raft::TransferLeaderRequest;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::consensus::{Consensus, Inner};
use super::peer_client::call_peer;
use super::settings::ConsensusSettings;
use crate::backoff::random_u32;

/// The wait doubles after at most this many failed elections. Beyond that, openraft's own timer comes first.
const DOUBLINGS_MAX: u32 = 2;
/// No node has this id.
const NOBODY: u64 = 0;

/// Ends this node's lease for the leader with `vote`, so that it can vote for another. openraft offers that only as a
/// part of a transfer.
pub(super) async fn end_lease(raft: &Raft, vote: Vote) -> Result<(), Fatal<TypeConfig>> {
    let _only_a_target_refuses = raft.handle_transfer_leader(TransferLeaderRequest::new(vote, NOBODY, None)).await?;
    Ok(())
}

/// Starts a pre-vote whenever neither a leader nor an election has made progress for too long. Returns when consensus
/// has ended.
pub(super) async fn run_timer(consensus: &Consensus) -> Result<(), Fatal<TypeConfig>> {
    let Inner { raft, detector, settings, lost_entries, .. } = &*consensus.0;
    let current_vote = || raft.server_metrics().borrow_watched().vote;
    let mut timer = Timer::new(current_vote(), random_wait(settings), Instant::now());
    let due_at = |timer: &Timer| timer.due_at(detector.last_sign_at(), detector.timeout(Instant::now()));

    loop {
        let now = Instant::now();
        let leads = consensus.leader() == Some(consensus.node_id());
        let next_check = now + settings.heartbeat();
        let wake_at = if leads { next_check } else { due_at(&timer).clamp(now, next_check) };
        sleep_until(wake_at).await;

        let stall = wake_at.elapsed();
        if stall > settings.heartbeat() {
            detector.record_delay(stall, Instant::now());
            if !leads {
                // It has not read its messages yet, and the leader may have been stalled with it.
                sleep(2 * settings.heartbeat()).await;
            }
        }

        timer.observe(current_vote(), Instant::now());
        if leads || Instant::now() < due_at(&timer) {
            continue;
        }

        // The metrics do not show a vote while it is being synced. The core answers only afterwards.
        let vote = raft.with_raft_state(|state| *state.vote_ref()).await?;
        timer.observe(vote, Instant::now());
        if Instant::now() < due_at(&timer) {
            continue;
        }

        if lost_entries.ensure_none().is_ok() {
            end_lease(raft, vote).await?;
            raft.trigger().elect(true).await?;
        }
        timer.stood_at = Instant::now();
        timer.random_wait = random_wait(settings);
    }
}

/// Keeps the nodes from standing at the same moment.
fn random_wait(settings: &ConsensusSettings) -> Duration {
    let range_ms = settings.election_max_ms.saturating_sub(settings.election_min_ms).max(1);
    Duration::from_millis(settings.election_min_ms + u64::from(random_u32()) % range_ms)
}

struct Timer {
    vote: Vote,
    voted_at: Instant,
    /// The terms in a row that have had no leader.
    failed_elections: u32,
    /// When this node last began a pre-vote.
    stood_at: Instant,
    random_wait: Duration,
}

impl Timer {
    fn new(vote: Vote, random_wait: Duration, now: Instant) -> Self {
        Timer { vote, voted_at: now, failed_elections: 0, stood_at: now, random_wait }
    }

    /// Each step of an election takes a sync on some node, so each change of the vote restarts the timer.
    fn observe(&mut self, vote: Vote, now: Instant) {
        if vote == self.vote {
            return;
        }

        if vote.committed {
            self.failed_elections = 0;
        } else if !self.vote.committed && vote.leader_id.term > self.vote.leader_id.term {
            self.failed_elections += 1;
        }
        self.vote = vote;
        self.voted_at = now;
    }

    /// A failed pre-vote disturbs nobody, so it is repeated soon, and a majority that returns has a leader at once.
    fn due_at(&self, last_sign_at: Instant, timeout: Duration) -> Instant {
        let wait = (timeout + self.random_wait) * 2_u32.pow(self.failed_elections.min(DOUBLINGS_MAX));
        let after_silence = last_sign_at.max(self.voted_at) + wait;
        after_silence.max(self.stood_at + self.random_wait)
    }
}

/// Silences a leader for as long as it cannot call a majority. The followers that still heard it would grant no votes,
/// and could so keep the others from electing a leader. Returns when consensus has ended.
pub(super) async fn silence_without_majority(consensus: &Consensus) {
    let Inner { peers, detector, settings, .. } = &*consensus.0;
    let mut leadership = consensus.leadership();

    while leadership.wait_for(|now| now.is_leader && !now.has_quorum).await.is_ok() {
        let keep_asking = async {
            loop {
                let mut asking = pin!(can_call_majority(consensus));
                let has_majority = match timeout(detector.timeout(Instant::now()), &mut asking).await {
                    Ok(has_majority) => has_majority,
                    Err(_) => {
                        peers.set_silenced(true);
                        asking.await
                    }
                };
                peers.set_silenced(!has_majority);
                sleep(settings.heartbeat()).await;
            }
        };
        tokio::select! {
            biased;
            _ = leadership.wait_for(|now| !now.is_leader || now.has_quorum) => {}
            _ = keep_asking => {}
        }
        peers.set_silenced(false);
    }
}

/// Asks the voters for their status, which waits for no disk and does not count as a heartbeat.
async fn can_call_majority(consensus: &Consensus) -> bool {
    let stored = consensus.raft().server_metrics().borrow_watched().membership_config.clone();
    let own = consensus.node_id();
    let mut calls = FuturesUnordered::new();
    for id in stored.membership().voter_ids().filter(|id| *id != own) {
        calls.push(async move { (id, responds(consensus, id).await) });
    }

    let mut responding = BTreeSet::from([own]);
    loop {
        let has_majority = |voters: &BTreeSet<u64>| voters.intersection(&responding).count() > voters.len() / 2;
        if stored.membership().get_joint_config().iter().all(has_majority) {
            return true;
        }

        let Some((id, has_responded)) = calls.next().await else { return false };
        if has_responded {
            responding.insert(id);
        }
    }
}

async fn responds(consensus: &Consensus, node: u64) -> bool {
    let Some(link) = consensus.link(node) else { return false };
    let call = async {
        let response = link.admin().status(admin_pb::StatusRequest {}).await;
        // A silenced leader makes no other call that would tell it of its eviction.
        response.inspect_err(|status| consensus.0.peers.check_evicted(node, status))
    };
    call_peer(node, call).await.is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    #[test]
    fn the_wait_grows_with_each_failed_election_until_there_is_a_leader() {
        let start = Instant::now();
        let mut timer = Timer::new(Vote::new_committed(1, 1), 300 * MS, start);
        let mut now = start;
        let mut wait_after = |vote| {
            now += 5_000 * MS;
            timer.observe(vote, now);
            (timer.due_at(start, 500 * MS) - now).as_millis()
        };

        assert_eq!(wait_after(Vote::new(2, 2)), 800);
        assert_eq!(wait_after(Vote::new(2, 3)), 800, "another candidate in the same election");
        assert_eq!(wait_after(Vote::new(3, 2)), 1_600);
        assert_eq!(wait_after(Vote::new(4, 2)), 3_200);
        assert_eq!(wait_after(Vote::new(5, 2)), 3_200);
        assert_eq!(wait_after(Vote::new_committed(5, 2)), 800);
    }
}
