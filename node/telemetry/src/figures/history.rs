//! The last hour of one node: by the second for three minutes, and by ten seconds before that.

use std::collections::VecDeque;

use livedrop_proto::watch as pb;

/// For how many seconds a period keeps its detail, and stays a single second, and is kept at all.
const DETAIL_SECONDS: u64 = 70;
const FINE_SECONDS: u64 = 180;
const KEPT_SECONDS: u64 = 3_660;
/// The length of the merged periods, which begin at multiples of it.
const COARSE_SECONDS: u64 = 10;

/// Periods in the order of time. A second in which the node was down has none.
#[derive(Debug, Clone, Default)]
pub struct History(VecDeque<pb::Period>);

impl History {
    /// If the clock was set back, what now lies in the future is forgotten.
    pub fn add(&mut self, period: pb::Period) {
        while self.0.back().is_some_and(|last| last.start >= period.start) {
            self.0.pop_back();
        }
        self.0.push_back(period);
    }

    /// Merges and forgets periods as they age.
    pub fn compact(&mut self, now: u64) {
        let fine_from = now.saturating_sub(FINE_SECONDS);
        for mut period in std::mem::take(&mut self.0) {
            if period.start + KEPT_SECONDS < now {
                continue;
            }
            if period.start + DETAIL_SECONDS < now {
                period.detail = None;
            }

            let is_same_period = |last: &&mut pb::Period| last.start / COARSE_SECONDS == period.start / COARSE_SECONDS;
            match self.0.back_mut().filter(is_same_period) {
                Some(last) if period.start < fine_from => merge(last, &period),
                _ => self.0.push_back(period),
            }
        }
    }

    /// The periods after the one with this number.
    pub fn after(&self, number: u64) -> Vec<pb::Period> {
        self.0.iter().filter(|period| period.number > number).cloned().collect()
    }

    /// Oldest first.
    pub fn periods(&self) -> impl DoubleEndedIterator<Item = &pb::Period> {
        self.0.iter()
    }
}

fn merge(sum: &mut pb::Period, next: &pb::Period) {
    sum.seconds += next.seconds;
    sum.visitors = sum.visitors.max(next.visitors);
    sum.busy_micros += next.busy_micros;
    sum.memory_bytes = next.memory_bytes;
    sum.errors += next.errors;
    sum.purchases_too_late += next.purchases_too_late;
    sum.purchases_refused += next.purchases_refused;
    sum.purchases_failed += next.purchases_failed;
    sum.is_full |= next.is_full;
}

#[cfg(test)]
mod tests {
    use super::*;

    fn second(start: u64) -> pb::Period {
        let detail = Some(pb::Detail::default());
        pb::Period { number: start, start, seconds: 1, errors: 2, detail, ..pb::Period::default() }
    }

    #[test]
    fn an_hour_is_bounded_and_loses_no_count() {
        let mut history = History::default();
        for start in 1..=5_000 {
            history.add(second(start));
            history.compact(start);
        }

        assert!(history.periods().count() <= 540, "{}", history.periods().count());
        assert_eq!(history.periods().filter(|period| period.detail.is_some()).count(), 71);
        let last_hour = history.periods().filter(|period| period.start >= 1_400);
        assert_eq!(last_hour.map(|period| period.errors).sum::<u64>(), 2 * 3_601);
        assert!(history.periods().rev().take(180).all(|period| period.seconds == 1));
    }

    #[test]
    fn a_clock_that_is_set_back_leaves_nothing_in_the_future() {
        let mut history = History::default();
        for start in [100, 101, 900, 901, 102] {
            history.add(second(start));
        }
        assert_eq!(history.periods().map(|period| period.start).collect::<Vec<_>>(), [100, 101, 102]);
    }
}
