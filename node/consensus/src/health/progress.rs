//! Tells a log index that has stopped from one that trails under load.
//!
//! The number of missing entries says little: a busy follower lacks thousands for a moment, and one that will never
//! catch up may lack a single one. So time is measured instead.

use std::time::Duration;

/// An index that is behind and does not move for this long has stalled.
pub(super) const STALLED_AFTER: Duration = Duration::from_secs(5);
/// An index that moves, but takes this long to get where its target was, is slow.
pub(super) const SLOW_AFTER: Duration = Duration::from_secs(15);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Pace {
    InTime,
    Slow,
    Stalled,
}

/// The history of one index since it was last at its target.
#[derive(Debug, Default)]
pub(super) struct Progress(Option<Lag>);

#[derive(Debug)]
struct Lag {
    highest: u64,
    without_progress: Duration,
    /// An earlier value of the target, and the time since then.
    milestone: u64,
    milestone_age: Duration,
    /// The previous milestone was reached late.
    was_slow: bool,
}

impl Progress {
    /// Records a sample that was taken `elapsed` after the previous one.
    pub(super) fn observe(&mut self, index: u64, target: u64, elapsed: Duration) -> Pace {
        if index >= target {
            self.0 = None;
            return Pace::InTime;
        }
        let Some(lag) = &mut self.0 else {
            let (without_progress, milestone_age) = (Duration::ZERO, Duration::ZERO);
            self.0 = Some(Lag { highest: index, without_progress, milestone: target, milestone_age, was_slow: false });
            return Pace::InTime;
        };
        lag.without_progress = if index > lag.highest { Duration::ZERO } else { lag.without_progress + elapsed };
        lag.highest = lag.highest.max(index);
        lag.milestone_age += elapsed;
        if index >= lag.milestone {
            lag.was_slow = lag.milestone_age >= SLOW_AFTER;
            lag.milestone = target;
            lag.milestone_age = Duration::ZERO;
        }
        if lag.without_progress >= STALLED_AFTER {
            Pace::Stalled
        } else if lag.was_slow || lag.milestone_age >= SLOW_AFTER {
            Pace::Slow
        } else {
            Pace::InTime
        }
    }

    /// For how long the index has been behind without moving.
    pub(super) fn pause(&self) -> Duration {
        self.0.as_ref().map_or(Duration::ZERO, |lag| lag.without_progress)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The pace in each of 60 seconds, given index and target by the second.
    fn paces(sample: impl Fn(u64) -> (u64, u64)) -> Vec<Pace> {
        let mut progress = Progress::default();
        (0..60).map(sample).map(|(index, target)| progress.observe(index, target, Duration::from_secs(1))).collect()
    }

    #[test]
    fn an_index_that_trails_by_seconds_under_load_is_in_time() {
        assert_eq!(paces(|second| (second * 5_000, (second + 3) * 5_000)), [Pace::InTime; 60]);
        assert_eq!(paces(|second| (second / 4 * 20_000, (second + 1) * 5_000)), [Pace::InTime; 60], "in bursts");
    }

    #[test]
    fn one_entry_that_stays_missing_is_a_stall_until_it_arrives() {
        let paces = paces(|second| (if second < 30 { 40 } else { 41 }, 41));
        assert_eq!(
            [paces[4], paces[5], paces[29], paces[30]],
            [Pace::InTime, Pace::Stalled, Pace::Stalled, Pace::InTime]
        );
    }

    #[test]
    fn an_index_that_falls_back_and_returns_makes_no_progress() {
        assert_eq!(paces(|second| (if second % 2 == 0 { 40 } else { 0 }, 41))[5..], [Pace::Stalled; 55]);
    }

    #[test]
    fn an_index_that_moves_but_stays_far_behind_is_slow_without_flapping() {
        assert_eq!(paces(|second| (second * 100, (second + 20) * 100))[15..], [Pace::Slow; 45]);
    }
}
