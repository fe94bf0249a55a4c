//! Decides which time a node uses, from its monotonic clock and the system clocks of the voters.
//!
//! The time runs with the monotonic clock. It leaves it only where a majority of the voters says that it is too early or
//! too late, and only after they have said so for a while, because one bad time server can mislead them all.

use std::time::{Duration, Instant};

use livedrop_domain::Timestamp;

use super::ClockSettings;

/// What a node knows at one moment.
pub(super) struct Readings {
    pub moment: Instant,
    /// The time that it has used so far, continued by the monotonic clock.
    pub steady: Timestamp,
    /// Its system clock.
    pub own: Timestamp,
    /// The system clocks of the voters that responded, with its own if it votes.
    pub voters: Vec<Timestamp>,
    pub quorum: usize,
    /// The time of the newest applied entry.
    pub reached: Timestamp,
}

#[derive(Debug, Default)]
pub(super) struct Agreement {
    /// Whether a majority has confirmed the time. Before that, the monotonic clock continues a time that may be wrong.
    is_confirmed: bool,
    /// Since when a majority disagrees.
    jumped_at: Option<Instant>,
}

impl Agreement {
    /// The time to continue from.
    pub fn decide(&mut self, settings: &ClockSettings, readings: Readings) -> Timestamp {
        let Readings { moment, steady, own, mut voters, quorum, reached } = readings;
        let tolerance = settings.tolerance_ms;
        let prefer_own = |time: Timestamp| if own.0.abs_diff(time.0) <= tolerance { own } else { time };
        voters.sort();
        // A majority says that it is no earlier than the first of these, and a majority no later than the last.
        let plausible = voters.len().checked_sub(quorum).and_then(|first| voters.get(first..quorum));
        let Some((plausible, &first, &last)) = plausible.and_then(|all| Some((all, all.first()?, all.last()?))) else {
            self.jumped_at = None;
            return prefer_own(steady);
        };
        if !self.is_confirmed {
            self.is_confirmed = last.since_ms(first) <= tolerance;
            // Without a majority for one time, the newest entry is the only other witness.
            let closest = plausible.iter().min_by_key(|time| time.0.abs_diff(reached.0));
            return prefer_own(closest.copied().unwrap_or(first));
        }
        let target = steady.clamp(first, last);
        let is_jump = target.0.abs_diff(steady.0) > settings.wrong_beyond_ms();
        // As after a start with an unset clock, or when the leader has followed the jump first.
        let catches_up = target > steady && target.0.abs_diff(reached.0) < reached.since_ms(steady);
        if is_jump && !catches_up && moment - *self.jumped_at.get_or_insert(moment) < settings.settle {
            return steady;
        }
        self.jumped_at = None;
        prefer_own(target)
    }

    /// How long a majority must go on disagreeing until this node follows it; `None` if it agrees.
    pub fn follows_in(&self, settings: &ClockSettings, moment: Instant) -> Option<Duration> {
        self.jumped_at.map(|at| settings.settle.saturating_sub(moment - at))
    }
}

#[cfg(test)]
mod tests {
    use livedrop_domain::{DAY_MS, HOUR_MS};

    use super::*;

    const RIGHT: u64 = 20_000 * DAY_MS;
    const HOUR: i64 = HOUR_MS as i64;
    const JUMPS: [i64; 6] = [HOUR, 24 * HOUR, 9_600 * HOUR, -HOUR, -24 * HOUR, -9_600 * HOUR];

    /// A node, with all times as differences to the right one.
    struct Node {
        agreement: Agreement,
        moment: Instant,
        steady: i64,
        reached: i64,
        quorum: usize,
    }

    impl Node {
        /// Starts with this error, a minute after the newest entry.
        fn start(error: i64, voters: usize) -> Node {
            let quorum = voters / 2 + 1;
            Node { agreement: Agreement::default(), moment: Instant::now(), steady: error, reached: -60_000, quorum }
        }

        fn running(voters: usize) -> Node {
            let mut node = Node::start(0, voters);
            assert_eq!(node.poll(&vec![0; voters]), 0);
            node
        }

        /// The first clock is its own.
        fn poll(&mut self, clocks: &[i64]) -> i64 {
            let time = |error: i64| Timestamp(RIGHT.saturating_add_signed(error));
            let readings = Readings {
                moment: self.moment,
                steady: time(self.steady),
                own: time(clocks[0]),
                voters: clocks.iter().copied().map(time).collect(),
                quorum: self.quorum,
                reached: time(self.reached),
            };
            self.steady = self.agreement.decide(&ClockSettings::default(), readings).0 as i64 - RIGHT as i64;
            self.steady
        }

        /// Polls at once, and again when a jump has settled.
        fn poll_until_settled(&mut self, clocks: &[i64]) -> [i64; 2] {
            let at_once = self.poll(clocks);
            self.moment += ClockSettings::default().settle;
            [at_once, self.poll(clocks)]
        }
    }

    #[test]
    fn a_minority_never_moves_the_time() {
        for by in JUMPS {
            for clocks in [&[by, 0, 0][..], &[0, by, 0], &[by, 0], &[0, by], &[by]] {
                assert_eq!(Node::running(3).poll_until_settled(clocks), [0, 0], "{clocks:?}");
            }
            for clocks in [&[by, by, 0, 0, 0][..], &[by, by, 0]] {
                assert_eq!(Node::running(5).poll_until_settled(clocks), [0, 0], "{clocks:?}");
            }
        }
    }

    #[test]
    fn a_jump_of_all_clocks_is_followed_only_if_it_lasts() {
        for (by, voters) in JUMPS.into_iter().flat_map(|by| [(by, 1), (by, 3)]) {
            let mut node = Node::running(voters);
            assert_eq!(node.poll(&vec![by; voters]), 0);
            assert_eq!(node.poll_until_settled(&vec![0; voters]), [0, 0]);
            assert_eq!(node.poll_until_settled(&vec![by; voters]), [0, by], "the wait begins anew");
        }
    }

    #[test]
    fn a_node_that_starts_with_a_wrong_clock_takes_the_right_time_at_once() {
        for by in JUMPS {
            for clocks in [&[by, 0, 0][..], &[by, 0], &[0, by]] {
                assert_eq!(Node::start(clocks[0], 3).poll(clocks), 0, "{clocks:?}");
            }
        }
    }

    #[test]
    fn a_single_node_starts_by_its_clock_and_catches_up_with_its_entries() {
        for by in JUMPS {
            let mut node = Node::start(by, 1);
            assert_eq!(node.poll(&[by]), by);
            assert_eq!(node.poll_until_settled(&[0]), [by.max(0), 0], "{by}");
        }
    }

    #[test]
    fn small_corrections_of_the_own_clock_apply_at_once() {
        assert_eq!(Node::running(3).poll(&[700, 0, -300]), 700);
        assert_eq!(Node::running(1).poll(&[-1_500]), -1_500);
    }
}
