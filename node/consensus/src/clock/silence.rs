//! Measures for how long no entry was applied, which is how [outages](livedrop_domain::selling::outages) are found.

use std::time::Instant;

use livedrop_domain::machine::event_log;
use livedrop_domain::selling::outages::SILENCE_MS;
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
    }

    /// Whether the state has to be read to rule out an outage.
    pub fn may_be_long(&self, now: Timestamp) -> bool {
        now.since_ms(self.start()) >= SILENCE_MS
    }

    /// The mark for an entry with the time `now`.
    pub fn since(&mut self, view: &dyn View, now: Timestamp) -> Result<Option<Timestamp>, FatalError> {
        self.reached = event_log::meta(view)?.clock;
        Ok(self.may_be_long(now).then_some(self.start()))
    }

    fn start(&self) -> Timestamp {
        self.reached.max(self.jumped_to)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use livedrop_domain::machine::state_machine::testing::Machine;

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
        let since = silence.since(&machine.view, now).expect("in-memory reads do not fail")?;
        Some(now.since_ms(since) / 1_000)
    }

    #[test]
    fn only_time_that_has_passed_is_silence() {
        let mut machine = Machine::with_creator();
        machine.activate_latest_version();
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
}
