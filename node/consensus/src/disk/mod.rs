//! Disk space and speed: the alarms of this node and its peers.
//!
//! ```text
//!  full    less free space than the reserve    unfit; on a majority: writes are rejected
//!  slow    syncs take too long for a while     is a late choice in a transfer of leadership
//!  tight   less free space than the state      only reported
//! ```
//!
//! All alarms clear themselves, with hysteresis. A write that fails nevertheless ends the process
//! (raft-store/src/fail_stop.rs), because the state after a failed write is unknown. The next start checks the free
//! space. So that it does not come to this, a snapshot that does not fit is refused.

mod alarm;
pub mod space;
mod watch;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_store::WriteCounts;
use livedrop_telemetry::exposition::Exposition;
use tokio::time::Instant;

pub use self::watch::{Settings, watch};

/// What must stay free beside a snapshot, at most: a node starts with as much.
const SPARE_BYTES_MAX: u64 = 32 << 20;
/// How long a refused snapshot is reported. The leader offers it again several times a second.
const REFUSAL_SHOWN: Duration = Duration::from_secs(10);

/// The disk alarms of a node.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct DiskAlarms {
    pub full: bool,
    pub slow: bool,
}

/// Shared by the monitor and those who react to it.
#[derive(Debug, Default)]
pub struct DiskHealth {
    /// Free bytes at the last poll.
    free_bytes: AtomicU64,
    reserve_bytes: AtomicU64,
    full: AtomicBool,
    slow: AtomicBool,
    /// Merging all files of the state, which needs room for another copy, could fill the disk.
    tight: AtomicBool,
    /// The syncs that test whether the disk responds.
    probes: Mutex<WriteCounts>,
    refuses_writes: AtomicBool,
    /// When a snapshot did not fit, and the free bytes that it needs.
    refused_snapshot: Mutex<Option<(Instant, u64)>>,
}

impl DiskHealth {
    /// The alarms of this node, as reported to its peers.
    pub fn alarms(&self) -> DiskAlarms {
        DiskAlarms { full: self.full.load(Ordering::Relaxed), slow: self.slow.load(Ordering::Relaxed) }
    }

    /// Free bytes at the last poll; 0 before the first.
    pub fn free_bytes(&self) -> u64 {
        self.free_bytes.load(Ordering::Relaxed)
    }

    /// Whether writes are rejected: fewer than a majority of the voters have free space.
    pub fn refuses_writes(&self) -> bool {
        self.refuses_writes.load(Ordering::Relaxed)
    }

    /// Why this node is unready, if it is.
    pub fn problem(&self) -> Option<String> {
        let (free, reserve) = (self.free_bytes.load(Ordering::Relaxed), self.reserve_bytes.load(Ordering::Relaxed));
        let refused = *self.refused_snapshot.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, needed)) = refused.filter(|(at, _)| at.elapsed() < REFUSAL_SHOWN) {
            return Some(format!(
                "{free} bytes are free on the data disk; the snapshot that this node needs takes {needed}"
            ));
        }
        self.alarms().full.then(|| format!("{free} bytes are free on the data disk; the reserve is {reserve}"))
    }

    /// Refuses a snapshot of this size if it would fill the disk, where `free` bytes are free or taken by it. Otherwise
    /// another write would fail, which ends the process, and the next start would receive the same snapshot.
    ///
    /// Errors: how many bytes must be free. The leader offers it again, so the node catches up when there is room.
    pub fn check_snapshot(&self, size: u64, free: u64) -> Result<(), String> {
        let spare = (self.reserve_bytes.load(Ordering::Relaxed) / 2).min(SPARE_BYTES_MAX);
        let needed = size.saturating_add(spare);
        if free >= needed {
            return Ok(());
        }
        let mut refused = self.refused_snapshot.lock().unwrap_or_else(PoisonError::into_inner);
        let before = refused.replace((Instant::now(), needed));
        drop(refused);
        if before.is_none_or(|(at, _)| at.elapsed() >= REFUSAL_SHOWN) {
            tracing::error!(
                free,
                needed,
                "disk_full: a snapshot does not fit; this node catches up when there is room"
            );
        }
        Err(format!("the snapshot needs {needed} free bytes on the data disk, and {free} are free"))
    }

    /// Warnings for operators that do not make the node unready.
    pub fn warnings(&self) -> impl Iterator<Item = String> {
        let slow = "disk_slow: syncs take longer than storage.slow_sync_ms";
        let tight = "disk_tight: less space is free than the state takes; merging its files can need as much";
        let raised = [(self.alarms().slow, slow), (self.tight.load(Ordering::Relaxed), tight)];
        raised.into_iter().filter(|(is_raised, _)| *is_raised).map(|(_, text)| text.to_owned())
    }

    /// Compares the free space with the size of the state.
    fn update_tight(&self, free: u64, state_bytes: u64) {
        let was_tight = self.tight.load(Ordering::Relaxed);
        let is_tight = alarm::is_full(was_tight, free, state_bytes);
        self.tight.store(is_tight, Ordering::Relaxed);
        if is_tight && !was_tight {
            tracing::warn!(free, state_bytes, "disk_tight: less space is free than merging the state's files can need");
        }
    }

    /// Decides whether writes are rejected. Peers that did not respond count as healthy.
    pub fn update_peers(&self, own: u64, voters: &BTreeSet<u64>, others: &BTreeMap<u64, DiskAlarms>) {
        let is_full = |id: &&u64| match **id == own {
            true => self.alarms().full,
            false => others.get(id).is_some_and(|flags| flags.full),
        };
        let with_room = voters.len() - voters.iter().filter(is_full).count();
        let refusing = with_room < voters.len() / 2 + 1 && !voters.is_empty();
        if self.refuses_writes.swap(refusing, Ordering::Relaxed) != refusing {
            match refusing {
                true => tracing::error!(with_room, voters = voters.len(), "disk_full: writes are rejected"),
                false => tracing::info!(
                    with_room,
                    voters = voters.len(),
                    "there is enough disk space again; writes are accepted"
                ),
            }
        }
    }

    pub(crate) fn probes(&self) -> MutexGuard<'_, WriteCounts> {
        self.probes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn collect(&self, to: &mut Exposition) {
        let (flags, one_if) = (self.alarms(), |is: bool| f64::from(u8::from(is)));
        let number = |number: &AtomicU64| number.load(Ordering::Relaxed) as f64;
        to.gauge("livedrop_disk_free_bytes", "Free space on the data disk.", number(&self.free_bytes));
        to.gauge(
            "livedrop_disk_reserve_bytes",
            "Free space below which the alarm disk_full is raised.",
            number(&self.reserve_bytes),
        );
        to.gauge("livedrop_disk_full", "1 while the alarm disk_full is raised on this node.", one_if(flags.full));
        to.gauge("livedrop_disk_slow", "1 while the alarm disk_slow is raised on this node.", one_if(flags.slow));
        let help = "1 while writes are rejected because a majority has no free disk space.";
        to.gauge("livedrop_disk_writes_refused", help, one_if(self.refuses_writes()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use livedrop_fakes::assert_conventional;

    const FULL: DiskAlarms = DiskAlarms { full: true, slow: false };

    #[test]
    fn writes_are_rejected_while_a_majority_has_no_free_space() {
        let (disk, voters) = (DiskHealth::default(), BTreeSet::from([1, 2, 3]));
        for (own_full, others, refuses) in [
            (false, vec![], false),
            (true, vec![], false),
            (true, vec![(2, FULL)], true),
            (false, vec![(2, FULL), (3, FULL)], true),
            (false, vec![(2, FULL), (9, FULL)], false),
            (false, vec![(2, FULL), (3, DiskAlarms { full: false, slow: true })], false),
        ] {
            disk.full.store(own_full, Ordering::Relaxed);
            disk.update_peers(1, &voters, &others.iter().copied().collect());
            assert_eq!(disk.refuses_writes(), refuses, "{own_full} {others:?}");
        }
    }

    #[test]
    fn a_single_node_rejects_writes_when_its_disk_is_full() {
        let disk = DiskHealth::default();
        disk.update_peers(1, &BTreeSet::new(), &BTreeMap::new());
        assert!(!disk.refuses_writes(), "the node is no member yet");
        disk.full.store(true, Ordering::Relaxed);
        disk.update_peers(1, &BTreeSet::from([1]), &BTreeMap::new());
        assert!(disk.refuses_writes() && disk.problem().is_some());
    }

    #[test]
    fn a_snapshot_that_does_not_fit_is_refused_and_reported_with_its_size() {
        let disk = DiskHealth::default();
        assert_eq!(disk.check_snapshot(1_000, 1_000), Ok(()));
        disk.reserve_bytes.store(128 << 20, Ordering::Relaxed);
        let needed = 1_000 + (32 << 20);
        assert_eq!((disk.check_snapshot(1_000, needed), disk.problem()), (Ok(()), None));
        let refused = disk.check_snapshot(1_000, needed - 1).expect_err("one byte is missing");
        for text in [refused, disk.problem().expect("this node cannot catch up")] {
            assert!(text.contains(&needed.to_string()), "{text}");
        }
    }

    #[test]
    fn space_for_another_copy_of_the_state_is_missed_without_an_alarm_of_the_node() {
        let disk = DiskHealth::default();
        for (free, is_tight) in [(1_000, false), (999, true), (1_249, true), (1_250, false)] {
            disk.update_tight(free, 1_000);
            assert_eq!(disk.warnings().any(|text| text.starts_with("disk_tight: ")), is_tight, "{free} bytes");
        }
        disk.update_tight(0, 1_000);
        assert_eq!((disk.alarms(), disk.problem()), (DiskAlarms::default(), None));
    }

    #[test]
    fn metrics_follow_the_conventions() {
        let mut exposition = Exposition::default();
        DiskHealth::default().collect(&mut exposition);
        assert_conventional(exposition.text());
    }
}
