//! Measures for how long no entry was applied, which is how [outages](livedrop_domain::selling::outages) are found.

use std::time::Instant;

use livedrop_domain::machine::event_log;
use livedrop_domain::selling::outages::{self, PULSE_MS, SILENCE_MS};
use livedrop_domain::{FatalError, Timestamp, View};

/// A node's time has jumped if it gains more than this on the monotonic clock between two readings.
const GAIN_MAX_MS: u64 = 1_000;

#[derive(Debug, Default)]
pub(super) struct Silence {
    /// The last reading of the node's time, and a moment before it.
    last: Option<(Timestamp, Instant)>,
    /// Where the last forward jump has led. The time that it skipped never passed, so it is no silence.
    jumped_to: Timestamp,
    /// The state's time when it was last read. It saves a busy leader a read for each entry.
    reached: Timestamp,
    /// The time of this node's newest proposal.
    proposed_at: Timestamp,
    /// The time of the proposal with which this node has last tried to end an outage.
    ended_at: Timestamp,
}

/// The times of an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Stamp {
    pub at: Timestamp,
    /// The mark of an entry that may end an outage.
    pub silent_since: Option<Timestamp>,
}

impl Silence {
    /// Takes a reading of the node's time between two moments. With only one, a freeze beside it would look like a jump.
    pub fn observe(&mut self, before: Instant, now: Timestamp, after: Instant) {
        if let Some((then, moment)) = self.last.replace((now, before)) {
            let passed_ms = after.saturating_duration_since(moment).as_millis() as u64;
            if now.since_ms(then) > passed_ms + GAIN_MAX_MS {
                self.jumped_to = now;
            }
        }

        // The time may also have been set back.
        self.jumped_to = self.jumped_to.min(now);
        self.reached = self.reached.min(now);
        self.proposed_at = self.proposed_at.min(now);
        self.ended_at = self.ended_at.min(now);
    }

    /// The stamp of an entry that is proposed `now`, unless the state has to be read to rule out an outage.
    pub fn stamp_if_short(&mut self, now: Timestamp) -> Option<Stamp> {
        if now.since_ms(self.start()) >= SILENCE_MS {
            return None;
        }
        self.proposed_at = now;
        Some(Stamp { at: now, silent_since: None })
    }

    /// The stamp of an entry that is proposed `now`. `has_backlog` is whether the log has entries that are not applied.
    ///
    /// Each marked entry with a later time gives the holds another deadline. So while an outage lasts, there is no
    /// stamp, and nothing is proposed.
    pub fn stamp(&mut self, view: &dyn View, now: Timestamp, has_backlog: bool) -> Result<Option<Stamp>, FatalError> {
        self.reached = event_log::meta(view)?.clock;
        if let Some(stamp) = self.stamp_if_short(now) {
            return Ok(Some(stamp));
        }

        let silent_since = Some(self.start());
        // Without a near deadline, the shop may just have been quiet, and its first buyers must not wait.
        if outages::needs_pulse(view, now)? {
            // The entry that ends the outage is on its way. This one has the same effect if that one is lost, and none
            // otherwise.
            if self.ended_at > self.reached && now.since_ms(self.ended_at) < PULSE_MS {
                return Ok(Some(Stamp { at: self.ended_at, silent_since }));
            }
            if self.proposed_at > self.reached && has_backlog {
                return Ok(None);
            }
            self.ended_at = now;
        }

        self.proposed_at = now;
        Ok(Some(Stamp { at: now, silent_since }))
    }

    fn start(&self) -> Timestamp {
        self.reached.max(self.jumped_to)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use livedrop_domain::MINUTE_MS;
    use livedrop_domain::machine::state_machine::testing::{self, Machine};
    use livedrop_domain::selling::drops::{self, Schedule};

    use super::*;

    /// The silence after these readings, each in seconds since the last entry: by the node's time, and in truth.
    fn seconds_of_silence(machine: &Machine, readings: &[(u64, u64)]) -> Option<u64> {
        let start = Instant::now();
        let mut silence = Silence::default();
        let mut now = machine.now;
        for (shown, passed) in readings {
            let moment = start + Duration::from_secs(*passed);
            now = machine.now.after_ms(shown * 1_000);
            silence.observe(moment, now, moment);
        }
        let stamp = silence.stamp(&machine.view, now, false).expect("in-memory reads do not fail")?;
        Some(now.since_ms(stamp.silent_since?) / 1_000)
    }

    #[test]
    fn only_time_that_has_passed_is_silence() {
        let machine = Machine::with_creator();
        for (name, readings, expected) in [
            ("an election", &[(0, 0), (3, 3)][..], None),
            ("a freeze", &[(0, 0), (30, 30)][..], Some(30)),
            ("a restart", &[(30, 30)][..], Some(30)),
            ("a jump", &[(0, 0), (600, 1)][..], None),
            ("a freeze after a jump", &[(0, 0), (600, 1), (630, 31)][..], Some(30)),
            ("a freeze after a corrected jump", &[(0, 0), (600, 1), (2, 2), (32, 32)][..], Some(30)),
        ] {
            assert_eq!(seconds_of_silence(&machine, readings), expected, "{name}");
        }
    }

    /// A leader that tries to propose an entry every 100 ms. Its shop has a hold.
    struct Leader {
        machine: Machine,
        silence: Silence,
        now: Timestamp,
        backlog: Vec<Stamp>,
    }

    impl Leader {
        fn new() -> Self {
            let mut machine = Machine::with_product();
            machine.run(drops::Command::Schedule(Schedule { hold_ms: MINUTE_MS, ..testing::drop(1) })).unwrap();
            machine.place(1, 1, 1).unwrap();
            Leader { now: machine.now, machine, silence: Silence::default(), backlog: Vec::new() }
        }

        fn propose_for(&mut self, ms: u64) {
            for _ in 0..ms / 100 {
                self.now = self.now.after_ms(100);
                let stamp = self.silence.stamp(&self.machine.view, self.now, !self.backlog.is_empty()).unwrap();
                self.backlog.extend(stamp);
            }
        }

        fn apply(&mut self) {
            for stamp in self.backlog.drain(..) {
                self.machine.now = stamp.at;
                self.machine.silent_since = stamp.silent_since;
                self.machine.tick();
            }
        }

        fn extensions(&self) -> usize {
            self.machine.event_count("Changed")
        }

        fn left_ms(&self) -> u64 {
            self.machine.order(1).held_until().since_ms(self.machine.now)
        }
    }

    #[test]
    fn a_disk_that_hangs_for_half_a_minute_extends_a_hold_once() {
        let mut leader = Leader::new();
        leader.propose_for(30_000);
        leader.apply();
        assert_eq!(leader.extensions(), 0);

        leader.propose_for(700);
        assert_eq!(leader.backlog.len(), 7, "buyers do not wait for the entry that ends the outage");
        leader.apply();
        assert_eq!(leader.extensions(), 1);
        assert_eq!(leader.left_ms(), MINUTE_MS - SILENCE_MS + 100);
    }

    #[test]
    fn a_hold_is_extended_although_the_first_entries_after_the_outage_are_lost() {
        for (lost_ms, kept_ms) in [(100, 100), (10_000, 100)] {
            let mut leader = Leader::new();
            leader.now = leader.now.after_ms(5 * MINUTE_MS);
            leader.propose_for(lost_ms);
            leader.backlog.clear();
            leader.propose_for(kept_ms);
            leader.apply();
            assert_eq!((leader.extensions(), leader.left_ms()), (1, MINUTE_MS));
        }
    }

    #[test]
    fn without_a_near_deadline_each_entry_has_its_own_time() {
        let mut leader = Leader::new();
        leader.machine.cancel(1, 1).unwrap();
        leader.propose_for(30_000);
        assert_eq!(leader.backlog.len(), 300);
        assert!(leader.backlog.is_sorted_by(|earlier, later| earlier.at < later.at));
    }
}
