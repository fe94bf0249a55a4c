//! The time of log entries.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use livedrop_domain::Timestamp;
use livedrop_domain::machine::batch::BatchBuilder;

use crate::raft::Consensus;

/// The timestamp for entries that this node proposes.
///
/// Only an operator sets the state's clock back. After a leader whose clock was ahead, it would stand still until the other clocks
/// have caught up, and no hold would expire and no drop would open. So it runs at half speed until then, as clocks are
/// slewed (RFC 5905, clock discipline).
#[derive(Debug, Clone, Default)]
pub struct EntryClock(Arc<Mutex<Option<ClockLead>>>);

/// The state's clock when it was found to be ahead of this node's, and when that was.
#[derive(Debug, Clone, Copy)]
struct ClockLead {
    reached: Timestamp,
    observed_at: Instant,
}

impl EntryClock {
    /// The timestamp for an entry that is proposed now, when this node's time is `own`.
    pub fn stamp(&self, own: Timestamp) -> Timestamp {
        self.at(own, Instant::now())
    }

    /// The payload of an entry that is proposed now. It has a mark if it may end an outage. `None` while an outage
    /// lasts, because this node's earlier entries are not applied.
    pub fn finish(&self, mut batch: BatchBuilder, consensus: &Consensus) -> Option<Vec<u8>> {
        let now = self.stamp(consensus.clock().observe());

        let mut silence = consensus.clock().silence();
        if let Some(stamp) = silence.stamp_if_short(now) {
            return Some(batch.finish(stamp.at));
        }

        let status = consensus.status();
        let has_backlog = status.last_log_index > status.applied_index;
        // Another task stops the node when the state cannot be read.
        let stamp = consensus.reader().try_read(|view| silence.stamp(view, now, has_backlog)).ok()??;
        if let Some(since) = stamp.silent_since {
            batch.set_silent_since(since);
        }
        Some(batch.finish(stamp.at))
    }

    fn at(&self, own: Timestamp, moment: Instant) -> Timestamp {
        let ahead = *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let slewed = |ClockLead { reached, observed_at: seen }| {
            let half = moment.saturating_duration_since(seen) / 2;
            Timestamp(reached.0.saturating_add(half.as_millis() as u64))
        };
        ahead.map_or(own, |ahead| own.max(slewed(ahead)))
    }

    /// Compares the state's clock with this node's, while this node leads.
    pub(super) fn observe(&self, reached: Timestamp, own: Timestamp, moment: Instant) {
        let mut ahead = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match reached > own {
            true => drop(ahead.get_or_insert(ClockLead { reached, observed_at: moment })),
            false => *ahead = None,
        }
    }

    pub(super) fn reset(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn time_runs_at_half_speed_until_it_has_caught_up_with_a_clock_that_was_ahead() {
        let (clock, begin) = (EntryClock::default(), Instant::now());
        let after = |seconds: u64| (Timestamp(1_000_000 + seconds * 1_000), begin + Duration::from_secs(seconds));
        let at = |seconds: u64| {
            let (own, moment) = after(seconds);
            clock.at(own, moment).0 - 1_000_000
        };
        assert_eq!(at(0), 0);
        let minutes_ahead = Timestamp(1_000_000 + 300_000);
        clock.observe(minutes_ahead, after(0).0, after(0).1);
        assert_eq!((at(0), at(10), at(100)), (300_000, 305_000, 350_000));
        // The state's clock has advanced as expected, which changes nothing.
        clock.observe(Timestamp(1_000_000 + 350_000), after(100).0, after(100).1);
        assert_eq!(at(110), 355_000);
        assert_eq!((at(600), at(700)), (600_000, 700_000));
        clock.observe(Timestamp(1_000_000 + 700_000), after(701).0, after(701).1);
        assert_eq!(at(702), 702_000);
    }
}
