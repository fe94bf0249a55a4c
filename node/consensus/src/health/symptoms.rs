//! What only a node itself can tell about its condition.

use std::collections::BTreeSet;

use super::Rank;
use super::progress::{SLOW_AFTER, STALLED_AFTER};
use crate::readiness::Check;

/// The largest lag in log entries at which a node is ready. Under load an entry holds about a hundred purchases, so this
/// is a few seconds of them.
pub(super) const READY_LAG_ENTRIES: u64 = 1_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Symptom {
    /// It has not caught up since its start.
    Recovering,
    /// Its state differs from that of the majority.
    Diverged,
    /// An operator has drained it, or it is stopping.
    Drained,
    /// It has no key for the shop's payments.
    CannotCharge,
    /// Its work has paused, but not for long enough to call that a hang.
    Waiting,
    DiskHangs,
    AppliesNothing,
    AppliesSlowly,
    /// It lacks more than [`READY_LAG_ENTRIES`] entries.
    FarBehind,
}

impl Symptom {
    const ALL: [Symptom; 9] = [
        Symptom::Recovering,
        Symptom::Diverged,
        Symptom::Drained,
        Symptom::CannotCharge,
        Symptom::Waiting,
        Symptom::DiskHangs,
        Symptom::AppliesNothing,
        Symptom::AppliesSlowly,
        Symptom::FarBehind,
    ];

    /// Its name between nodes.
    fn name(self) -> &'static str {
        match self {
            Symptom::Recovering => "recovering",
            Symptom::Diverged => "diverged",
            Symptom::Drained => "drained",
            Symptom::CannotCharge => "cannot-charge",
            Symptom::Waiting => "waiting",
            Symptom::DiskHangs => "disk-hangs",
            Symptom::AppliesNothing => "applies-nothing",
            Symptom::AppliesSlowly => "applies-slowly",
            Symptom::FarBehind => "far-behind",
        }
    }

    /// The readiness check that it fails, which is also its alarm. `None` if the node is healthy in spite of it.
    fn failure(self) -> Option<Check> {
        let stalled = STALLED_AFTER.as_secs();
        let slow = SLOW_AFTER.as_secs();
        let (name, problem) = match self {
            Symptom::Drained | Symptom::CannotCharge | Symptom::Waiting => return None,
            Symptom::Recovering => ("recovered", "catching up with the entries from before the start".to_owned()),
            Symptom::Diverged => ("hash", "its state differs from that of the majority".to_owned()),
            Symptom::DiskHangs => ("progress", format!("its disk hangs: a write has waited for over {stalled} s")),
            Symptom::AppliesNothing => ("progress", format!("it has applied no committed entry for over {stalled} s")),
            Symptom::AppliesSlowly => ("progress", format!("it applies committed entries over {slow} s late")),
            Symptom::FarBehind => ("applied_lag", format!("more than {READY_LAG_ENTRIES} entries behind")),
        };
        Some(Check { name, problem: Some(problem) })
    }

    fn rank(self) -> Rank {
        match self {
            Symptom::Recovering => Rank::Recovering,
            Symptom::Drained => Rank::Drained,
            Symptom::CannotCharge => Rank::CannotCharge,
            Symptom::Waiting => Rank::Waiting,
            Symptom::Diverged
            | Symptom::DiskHangs
            | Symptom::AppliesNothing
            | Symptom::AppliesSlowly
            | Symptom::FarBehind => Rank::Unfit,
        }
    }
}

/// The symptoms of one node.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Symptoms(pub BTreeSet<Symptom>);

impl Symptoms {
    pub(crate) fn has(&self, symptom: Symptom) -> bool {
        self.0.contains(&symptom)
    }

    pub(super) fn set(&mut self, symptom: Symptom, is_present: bool) {
        if is_present {
            self.0.insert(symptom);
        } else {
            self.0.remove(&symptom);
        }
    }

    /// The readiness check with this name.
    pub(crate) fn check(&self, name: &'static str) -> Check {
        let failure = self.failures().find(|check| check.name == name);
        failure.unwrap_or(Check { name, problem: None })
    }

    pub(super) fn failures(&self) -> impl Iterator<Item = Check> {
        self.0.iter().filter_map(|symptom| symptom.failure())
    }

    pub(super) fn rank(&self) -> Rank {
        self.0.iter().map(|symptom| symptom.rank()).max().unwrap_or(Rank::Fit)
    }

    pub(crate) fn to_pb(&self) -> Vec<String> {
        self.0.iter().map(|symptom| symptom.name().to_owned()).collect()
    }

    /// Later releases may report some that this one does not know.
    pub(crate) fn from_pb(names: &[String]) -> Self {
        let is_reported = |symptom: &Symptom| names.iter().any(|name| name == symptom.name());
        Symptoms(Symptom::ALL.into_iter().filter(is_reported).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn symptoms_are_read_as_they_were_written_and_unknown_ones_are_skipped() {
        assert_eq!(Symptoms::from_pb(&["of-a-later-release".to_owned()]), Symptoms::default());

        let all = Symptoms(Symptom::ALL.into());
        assert_eq!(Symptoms::from_pb(&all.to_pb()), all);
    }
}
