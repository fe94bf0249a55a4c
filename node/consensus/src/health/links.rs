//! Finds links that work in one direction only, or between some nodes only.
//!
//! Each node reports the members that did not respond to its last poll.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// A link is broken once it has been reported for this long, since the reports are outdated when a node has just returned.
const BROKEN_AFTER: Duration = Duration::from_millis(1_500);

/// The members that one node could not call.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Unreached(pub BTreeSet<u64>);

/// For how long calls have been reported to fail, by the calling and the called node.
#[derive(Debug, Default)]
pub(super) struct Links(BTreeMap<(u64, u64), Duration>);

impl Links {
    /// `reports` are those of the nodes that responded, `elapsed` after the previous ones.
    pub(super) fn observe(&mut self, reports: &BTreeMap<u64, Unreached>, elapsed: Duration) {
        let before = std::mem::take(&mut self.0);
        for (from, Unreached(unreached)) in reports {
            for to in unreached {
                let failing_for = before.get(&(*from, *to)).map_or(Duration::ZERO, |earlier| *earlier + elapsed);
                self.0.insert((*from, *to), failing_for);
            }
        }
    }

    /// Forgets the calls to a node that has only just responded again. They failed because it was down.
    pub(super) fn forget_calls_to(&mut self, node: u64) {
        self.0.retain(|(_, to), _| *to != node);
    }

    pub(super) fn is_broken(&self, from: u64, to: u64) -> bool {
        self.0.get(&(from, to)).is_some_and(|failing_for| *failing_for >= BROKEN_AFTER)
    }

    pub(super) fn has_failed(&self, from: u64, to: u64) -> bool {
        self.0.contains_key(&(from, to))
    }

    /// Whether the links between `leader` and each majority are broken, in at least one direction.
    pub(super) fn lacks_majority(&self, leader: u64, voters: &BTreeSet<u64>) -> bool {
        self.linked_to(leader, voters, Self::is_broken) <= voters.len() / 2
    }

    /// Whether the links between `candidate` and a majority work in both directions. Only `able` voters can store a vote.
    pub(super) fn could_win(&self, candidate: u64, able: &BTreeSet<u64>, voters: usize) -> bool {
        self.linked_to(candidate, able, Self::has_failed) > voters / 2
    }

    fn linked_to(&self, id: u64, among: &BTreeSet<u64>, fails: fn(&Self, u64, u64) -> bool) -> usize {
        among.iter().filter(|other| !fails(self, id, **other) && !fails(self, **other, id)).count()
    }
}
