//! Decides how long a leader or a majority may be silent before this node gives up on it.
//!
//! No fixed time suits both a healthy cluster, which should fail over within a second, and one with busy machines or
//! distant nodes, which should keep its leader. So the configured timeout grows with the delays that were seen lately.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

use super::settings::ConsensusSettings;

/// How long a delay lengthens the timeout.
const MEMORY: Duration = Duration::from_secs(30);
/// The timeout grows to at most this multiple of the configured one, which is less than openraft's lease.
const GROWTH_MAX: u32 = 4;

pub(super) struct FailureDetector {
    heartbeat: Duration,
    configured_timeout: Duration,
    /// A longer delay was an outage, which says nothing about the next heartbeat.
    delay_max: Duration,
    seen: Mutex<Seen>,
}

struct Seen {
    /// The highest term in which a leader was heard.
    term: Option<u64>,
    /// When that leader was last heard, or else when this node started.
    heard_at: Instant,
    longest_delay: Duration,
    delayed_at: Instant,
    /// When this node first promised its vote after `heard_at`.
    promised_at: Option<Instant>,
}

impl FailureDetector {
    pub(super) fn new(settings: &ConsensusSettings, now: Instant) -> Self {
        let seen =
            Seen { term: None, heard_at: now, longest_delay: Duration::ZERO, delayed_at: now, promised_at: None };
        FailureDetector {
            heartbeat: settings.heartbeat(),
            configured_timeout: Duration::from_millis(settings.election_max_ms),
            delay_max: settings.lease(),
            seen: Mutex::new(seen),
        }
    }

    fn seen(&self) -> MutexGuard<'_, Seen> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a message from the leader of `term`.
    pub(super) fn record_leader(&self, term: u64, now: Instant) {
        let mut seen = self.seen();
        if Some(term) < seen.term {
            return;
        }

        let is_same_leader = seen.term == Some(term);
        let gap = now.saturating_duration_since(seen.heard_at);
        seen.term = Some(term);
        seen.heard_at = now;
        seen.promised_at = None;
        drop(seen);

        if is_same_leader {
            self.record_delay(gap.saturating_sub(self.heartbeat), now);
        }
    }

    /// Records how late a heartbeat, its response, or this process itself has been.
    pub(super) fn record_delay(&self, delay: Duration, now: Instant) {
        if delay <= self.heartbeat || delay > self.delay_max {
            return;
        }

        // A shorter delay takes over before the longest is forgotten, so the timeout of a slow network never drops back.
        let mut seen = self.seen();
        if delay >= seen.longest_delay || now > seen.delayed_at + MEMORY / 2 {
            seen.longest_delay = delay;
            seen.delayed_at = now;
        }
    }

    /// Records a granted pre-vote. Only the first counts, or a candidate that never wins would keep this node from
    /// standing itself.
    pub(super) fn record_promise(&self, now: Instant) {
        self.seen().promised_at.get_or_insert(now);
    }

    pub(super) fn heard_at(&self) -> Instant {
        self.seen().heard_at
    }

    /// The last sign that there is a leader, or will soon be one.
    pub(super) fn last_sign_at(&self) -> Instant {
        let seen = self.seen();
        seen.promised_at.unwrap_or(seen.heard_at)
    }

    /// The silence after which a leader, or a leader's majority, counts as lost.
    pub(super) fn timeout(&self, now: Instant) -> Duration {
        let seen = self.seen();
        if now > seen.delayed_at + MEMORY {
            return self.configured_timeout;
        }

        // One heartbeat is under way at a time, so the last acknowledged one gets two round trips old.
        (self.configured_timeout + 2 * seen.longest_delay).min(GROWTH_MAX * self.configured_timeout)
    }

    pub(super) fn is_leader_silent(&self, now: Instant) -> bool {
        now >= self.heard_at() + self.timeout(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    /// The timeout at `asked_ms`, after heartbeats with these terms and times.
    fn timeout_after(heartbeats: &[(u64, u32)], asked_ms: u32) -> Duration {
        let start = Instant::now();
        let detector = FailureDetector::new(&ConsensusSettings::default(), start);
        for (term, ms) in heartbeats {
            detector.record_leader(*term, start + *ms * MS);
        }
        detector.timeout(start + asked_ms * MS)
    }

    #[test]
    fn a_healthy_cluster_keeps_the_configured_timeout() {
        assert_eq!(timeout_after(&[(1, 900), (1, 1_050), (1, 1_300)], 1_400), 500 * MS);
    }

    #[test]
    fn a_late_heartbeat_lengthens_the_timeout_for_a_while_and_up_to_a_limit() {
        assert_eq!(timeout_after(&[(1, 0), (1, 550), (1, 700)], 800), 1_300 * MS);
        assert_eq!(timeout_after(&[(1, 0), (1, 2_500)], 2_600), 2_000 * MS);
        assert_eq!(timeout_after(&[(1, 0), (1, 550)], 31_000), 500 * MS);
    }

    #[test]
    fn neither_an_election_nor_an_outage_slows_the_next_failover() {
        assert_eq!(timeout_after(&[(1, 0), (2, 900)], 1_000), 500 * MS);
        assert_eq!(timeout_after(&[(1, 0), (1, 9_000)], 9_100), 500 * MS);
    }

    #[test]
    fn neither_a_deposed_leader_nor_a_persistent_candidate_postpones_an_election() {
        let start = Instant::now();
        let detector = FailureDetector::new(&ConsensusSettings::default(), start);
        detector.record_leader(2, start);
        detector.record_leader(1, start + 400 * MS);
        assert!(detector.is_leader_silent(start + 500 * MS));

        detector.record_promise(start + 700 * MS);
        detector.record_promise(start + 1_000 * MS);
        assert_eq!(detector.last_sign_at(), start + 700 * MS);
    }
}
