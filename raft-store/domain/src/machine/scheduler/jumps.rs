//! The time that deletions go by.
//!
//! A long stop and a wrong clock look the same: the leader's clock jumps. So deletions leave a jump out until the cluster
//! has run for some days after it, which gives an operator the time to correct the clock. Ticks record the leader's clock
//! every hour, so that a quiet shop is not taken for one that was stopped.

use minicbor::{Decode, Encode};

use crate::foundation::tick::LeaderClock;
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{FatalError, Feature, HOUR_MS, Timestamp, View};

const RECORD_EVERY_MS: u64 = HOUR_MS;
/// A longer step between two records is a jump, and does not count as running time.
const STEP_MAX_MS: u64 = 3 * HOUR_MS;
/// Further jumps are merged into the newest one.
const JUMPS_MAX: usize = 8;

/// The stored row.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
struct History {
    #[n(0)]
    clock: LeaderClock,
    /// Oldest first.
    #[n(1)]
    jumps: Vec<Jump>,
}

/// A forward jump that deletions have not followed yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
struct Jump {
    #[n(0)]
    ms: u64,
    /// The running time that is left.
    #[n(1)]
    wait_ms: u64,
}

impl History {
    fn advance(mut self, clock: LeaderClock) -> History {
        let step = clock.now.since_ms(self.clock.now);
        if step > STEP_MAX_MS {
            let merged = self.jumps.split_off(self.jumps.len().min(JUMPS_MAX - 1));
            let ms = merged.iter().fold(step, |sum, jump| sum.saturating_add(jump.ms));
            self.jumps.push(Jump { ms, wait_ms: clock.deletion_delay_ms });
        } else {
            self.jumps.iter_mut().for_each(|jump| jump.wait_ms = jump.wait_ms.saturating_sub(step));
        }
        // A corrected clock takes the newest jumps back.
        let mut back = self.clock.now.since_ms(clock.now);
        for jump in self.jumps.iter_mut().rev() {
            let undone = back.min(jump.ms);
            jump.ms -= undone;
            back -= undone;
            jump.wait_ms = jump.wait_ms.min(clock.deletion_delay_ms);
        }
        self.jumps.retain(|jump| jump.ms > 0 && jump.wait_ms > 0);
        History { clock, jumps: self.jumps }
    }

    fn deletion_time(&self) -> Timestamp {
        Timestamp(self.jumps.iter().fold(self.clock.now.0, |time, jump| time.saturating_sub(jump.ms)))
    }

    fn is_outdated(&self, clock: LeaderClock) -> bool {
        self.clock.now.0.abs_diff(clock.now.0) >= RECORD_EVERY_MS
            || self.clock.deletion_delay_ms != clock.deletion_delay_ms
    }
}

fn history_key() -> Vec<u8> {
    key(keys::META, &[&[4]])
}

fn history(view: &dyn View) -> Result<Option<History>, FatalError> {
    rows::read_row(view, &history_key(), "the jumps of the clock")
}

/// The time up to which expired data may be deleted, if the leader's clock shows `now`.
pub fn deletion_time(view: &dyn View, now: Timestamp) -> Result<Timestamp, FatalError> {
    Ok(history(view)?.map_or(now, |history| {
        let clock = LeaderClock { now, ..history.clock };
        history.advance(clock).deletion_time()
    }))
}

/// Whether a tick would record this clock.
pub fn needs_clock(view: &dyn View, clock: LeaderClock) -> Result<bool, FatalError> {
    Ok(Feature::ClockJumps.is_active(view)? && history(view)?.is_none_or(|history| history.is_outdated(clock)))
}

/// Records the clock if that is due.
pub(super) fn record(tx: &mut Tx, clock: LeaderClock) -> Result<(), FatalError> {
    if needs_clock(tx, clock)? {
        let history = history(tx)?.map_or(History { clock, jumps: Vec::new() }, |history| history.advance(clock));
        tx.put(history_key(), &history);
    }
    Ok(())
}

/// Lets deletions follow this clock at once.
pub(super) fn accept(tx: &mut Tx, clock: LeaderClock) {
    tx.put(history_key(), &History { clock, jumps: Vec::new() });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::DAY_MS;
    use crate::machine::scheduler::Tick;
    use crate::machine::state_machine::testing::Machine;
    use crate::operating::{audit, members};
    use crate::storage::state_version;

    const DELAY_MS: u64 = 3 * DAY_MS;
    const START: u64 = 1_000 * DAY_MS;

    fn clock(now: u64) -> LeaderClock {
        LeaderClock { now: Timestamp(now), deletion_delay_ms: DELAY_MS }
    }

    fn started() -> History {
        History { clock: clock(START), jumps: Vec::new() }
    }

    fn step(history: History, ms: u64) -> History {
        let now = history.clock.now.0 + ms;
        history.advance(clock(now))
    }

    fn run(history: History, hours: u64) -> History {
        (0..hours).fold(history, |history, _| step(history, HOUR_MS))
    }

    fn lag(history: &History) -> u64 {
        history.clock.now.since_ms(history.deletion_time())
    }

    #[test]
    fn deletions_follow_a_jump_after_days_of_running_time() {
        assert_eq!(lag(&run(started(), 100)), 0);
        let waiting = run(step(started(), 400 * DAY_MS), 71);
        assert_eq!(lag(&waiting), 400 * DAY_MS);
        let stopped_again = step(waiting, 10 * DAY_MS);
        assert_eq!(lag(&stopped_again), 410 * DAY_MS, "a stop is no running time");
        assert_eq!(lag(&run(stopped_again.clone(), 1)), 10 * DAY_MS);
        assert_eq!(lag(&run(stopped_again, 72)), 0);
    }

    #[test]
    fn corrected_clock_takes_its_jump_back_and_the_next_one_waits_again() {
        let corrected = step(started(), 400 * DAY_MS).advance(clock(START));
        assert_eq!(corrected, started());
        assert_eq!(step(corrected, 400 * DAY_MS).deletion_time(), Timestamp(START));
    }

    #[test]
    fn shop_that_stops_every_night_falls_no_further_behind() {
        let mut history = started();
        for day in 0..100 {
            history = run(step(history, 12 * HOUR_MS), 12);
            assert!(lag(&history) <= DELAY_MS, "day {day}");
        }
    }

    #[test]
    fn many_jumps_take_bounded_space_and_none_is_lost() {
        let history = (0..100).fold(started(), |history, _| step(history, DAY_MS));
        assert_eq!((history.jumps.len(), history.deletion_time()), (JUMPS_MAX, Timestamp(START)));
    }

    /// Whether the audit trail is trimmed after a jump beyond its retention, and after the delay.
    fn trimmed(version: u32) -> [bool; 2] {
        let mut machine = Machine { now: Timestamp(START), ..Machine::at_version(1) };
        let activate = members::Command::ActivateVersion(members::ActivateVersion { version });
        machine.run_unchecked(activate).expect("the version is supported");
        // The newest record is never trimmed.
        for node_id in [1, 2] {
            let register = members::Register { node_id, incarnation: [node_id as u8; 16], secret: None };
            machine.run_unchecked(members::Command::Register(register)).expect("the id is free");
        }
        let mut tick_after = |ms: u64| {
            machine.now.0 += ms;
            let tick = Tick::new(100).with_audit_retention(30 * DAY_MS).with_clock(clock(machine.now.0));
            machine.run_unchecked(tick).expect("ticks are never rejected");
            let floor = super::super::sweep_progress(&machine.view).expect("in-memory reads do not fail").audit;
            let is_expired = audit::needs_trim(&machine.view, floor.unwrap_or_default(), Timestamp(START + DAY_MS));
            !is_expired.expect("in-memory reads do not fail")
        };
        assert!(!tick_after(0), "there is a record to trim");
        let at_once = tick_after(400 * DAY_MS);
        [at_once, (0..72).any(|_| tick_after(HOUR_MS))]
    }

    #[test]
    fn audit_trail_outlasts_a_jump_once_every_node_knows_of_jumps() {
        assert_eq!(trimmed(Feature::ClockJumps.version() - 1), [true, true]);
        assert_eq!(trimmed(state_version::LATEST), [false, true]);
    }
}
