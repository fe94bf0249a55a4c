//! Judges whether this node gets its own work done: the writes to its disk, and the entries that it has to apply.
//!
//! The others cannot see all of that. Without a leader, or in a quiet shop, they see none of it.

use std::time::Duration;

use livedrop_store::WriteCounts;

use super::progress::{Pace, Progress};
use super::symptoms::READY_LAG_ENTRIES;
use super::{POLL_TIME_MAX, Symptom, Symptoms};

/// Work that has paused for this long may turn out to hang. All disks can hang at once, and each node notices that at
/// another moment, so the first must not take the others for fit.
const WAITING_AFTER: Duration = Duration::from_secs(2);
/// A hang is over once the work has gone on for this long without such a pause, so that a disk which completes a write
/// every ten seconds does not call the visitors back each time.
const RECOVERED_AFTER: Duration = Duration::from_secs(3);

/// How far this node's work has got.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Work {
    pub log: WriteCounts,
    /// The syncs that test the disk, which show a hang while the log has nothing to write.
    pub probes: WriteCounts,
    pub applied: u64,
    /// The newest entry that is known to be committed.
    pub committed: u64,
    /// The newest entry that a leader has told this node to apply.
    pub received: u64,
}

/// Remembers the earlier samples.
#[derive(Debug, Default)]
pub(crate) struct OwnProgress {
    log: Progress,
    probes: Progress,
    applied: Progress,
    hang: Option<Symptom>,
    /// The hang began because no entries arrived, so nothing is wrong with this node once they do.
    lacked_entries: bool,
    since_last_pause: Duration,
}

impl OwnProgress {
    /// Updates the symptoms that concern progress, by a sample that was taken `elapsed` after the previous one.
    pub(crate) fn observe(&mut self, work: Work, elapsed: Duration, symptoms: &mut Symptoms) {
        let elapsed = elapsed.min(POLL_TIME_MAX);
        let log = self.log.observe(work.log.completed, work.log.requested, elapsed);
        // A disk that completes the log's writes does not hang, however long a probe waits behind them.
        let written = work.log.completed;
        let probes = self.probes.observe(written + work.probes.completed, written + work.probes.requested, elapsed);
        let applied = self.applied.observe(work.applied, work.committed, elapsed);

        let longest_pause = self.log.pause().max(self.probes.pause()).max(self.applied.pause());
        let is_waiting = longest_pause >= WAITING_AFTER;
        self.since_last_pause = if is_waiting { Duration::ZERO } else { self.since_last_pause + elapsed };

        if log == Pace::Stalled || probes == Pace::Stalled {
            self.hang = Some(Symptom::DiskHangs);
            self.lacked_entries = false;
        } else if applied == Pace::Stalled {
            if self.hang.is_none() {
                self.lacked_entries = work.applied >= work.received;
            }
            self.hang = Some(Symptom::AppliesNothing);
        } else if self.lacked_entries || self.since_last_pause >= RECOVERED_AFTER {
            self.hang = None;
        }

        symptoms.set(Symptom::Waiting, is_waiting);
        symptoms.set(Symptom::DiskHangs, self.hang == Some(Symptom::DiskHangs));
        symptoms.set(Symptom::AppliesNothing, self.hang == Some(Symptom::AppliesNothing));
        symptoms.set(Symptom::AppliesSlowly, self.hang.is_none() && applied == Pace::Slow);
        symptoms.set(Symptom::FarBehind, work.committed > work.applied + READY_LAG_ENTRIES);
    }
}

#[cfg(test)]
mod tests {
    use super::Symptom::{AppliesNothing, AppliesSlowly, DiskHangs, Waiting};
    use super::*;

    /// The symptoms in each of 40 seconds.
    fn symptoms(work: impl Fn(u64) -> Work) -> Vec<Vec<Symptom>> {
        let mut progress = OwnProgress::default();
        let mut symptoms = Symptoms::default();
        let mut seen = Vec::new();
        for second in 0..40 {
            progress.observe(work(second), Duration::from_secs(1), &mut symptoms);
            seen.push(symptoms.0.iter().copied().collect());
        }
        seen
    }

    fn one_pending_after(completed: u64) -> WriteCounts {
        WriteCounts { requested: completed + 1, completed }
    }

    #[test]
    fn one_write_that_waits_for_five_seconds_is_a_hang_until_the_disk_works_again() {
        let writes = |second: u64| one_pending_after(second.saturating_sub(20));
        let of_log = symptoms(|second| Work { log: writes(second), ..Work::default() });
        let of_probe = symptoms(|second| Work { probes: writes(second), ..Work::default() });

        for seen in [of_log, of_probe] {
            assert_eq!(seen[1], []);
            assert_eq!(seen[4], [Waiting]);
            assert_eq!(seen[5], [Waiting, DiskHangs]);
            assert_eq!(seen[22], [DiskHangs]);
            assert_eq!(seen[23], []);
        }
    }

    #[test]
    fn one_entry_that_is_not_applied_is_a_hang() {
        let seen = symptoms(|_| Work { applied: 40, committed: 41, ..Work::default() });
        assert_eq!(seen[5], [Waiting, AppliesNothing]);
    }

    #[test]
    fn a_node_that_only_lacked_entries_is_fit_as_soon_as_it_applies_them() {
        let applied = |second: u64| if second < 10 { 40 } else { 50 };
        let work = |second: u64| Work { applied: applied(second), committed: 50, ..Work::default() };
        let cut_off = symptoms(|second| Work { received: applied(second), ..work(second) });
        let stuck = symptoms(|second| Work { received: 50, ..work(second) });

        assert_eq!(cut_off[9], [Waiting, AppliesNothing]);
        assert_eq!(cut_off[10], []);
        assert_eq!(stuck[10], [AppliesNothing]);
        assert_eq!(stuck[12], []);
    }

    #[test]
    fn slow_is_not_hung_even_if_a_probe_starves() {
        let seen = symptoms(|second| Work {
            log: WriteCounts { requested: 100 * second + 300, completed: 100 * second },
            probes: one_pending_after(0),
            applied: second,
            committed: second + 3,
            received: second + 3,
        });
        assert!(seen.iter().all(Vec::is_empty), "{seen:?}");
    }

    #[test]
    fn a_node_that_applies_entries_long_after_their_commit_is_unfit() {
        let seen = symptoms(|second| Work { applied: second, committed: second + 20, ..Work::default() });
        assert_eq!(seen[15], [AppliesSlowly]);
    }

    #[test]
    fn a_disk_that_completes_a_write_now_and_then_does_not_flap() {
        let seen = symptoms(|second| Work { log: one_pending_after(second / 8), ..Work::default() });
        assert!(seen[5..].iter().all(|symptoms| symptoms.contains(&DiskHangs)), "{seen:?}");
    }

    #[test]
    fn a_pause_of_the_process_is_no_hang_of_its_disk() {
        let mut progress = OwnProgress::default();
        let mut symptoms = Symptoms::default();
        let work = Work { log: one_pending_after(7), ..Work::default() };
        progress.observe(work, Duration::ZERO, &mut symptoms);
        progress.observe(work, Duration::from_secs(60), &mut symptoms);
        assert!(!symptoms.has(DiskHangs));
    }
}
