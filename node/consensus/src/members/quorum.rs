//! Checks that a membership change leaves a quorum.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::raft::NodeStatus;

/// The fewest voters that automatic removal leaves.
const MIN_VOTERS_AFTER_REAPING: usize = 3;

/// The voters, and which of them are up, according to the leader's status.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Voters {
    pub all: BTreeSet<u64>,
    pub up: BTreeSet<u64>,
}

impl Voters {
    /// `stalled` are the members that take no entries. They are not up, even if they respond to heartbeats.
    pub fn from_status(status: &NodeStatus, alive_within: Duration, stalled: &BTreeSet<u64>) -> Self {
        let all: BTreeSet<u64> = status.members.iter().filter(|(_, member)| member.voter).map(|(id, _)| *id).collect();
        let up = all.difference(stalled).copied().filter(|id| is_up(status, *id, alive_within)).collect();
        Voters { all, up }
    }

    /// These voters after one was removed and others were added, which are assumed to be up.
    pub fn after(&self, removed: Option<u64>, added: impl IntoIterator<Item = u64>) -> Self {
        let mut after = self.clone();
        if let Some(id) = removed {
            after.all.remove(&id);
            after.up.remove(&id);
        }
        for id in added {
            after.all.insert(id);
            after.up.insert(id);
        }
        after
    }

    /// Whether a majority is up.
    pub fn has_quorum(&self) -> bool {
        2 * self.up.len() > self.all.len()
    }

    /// How many more voters may fail.
    pub fn failures_tolerated(&self) -> usize {
        self.up.len().saturating_sub(self.all.len() / 2 + 1)
    }

    /// Whether a dead voter may be removed automatically: at least three voters remain, and all of them are up.
    pub fn may_reap(&self, dead: u64) -> bool {
        let after = self.after(Some(dead), []);
        after.all.len() >= MIN_VOTERS_AFTER_REAPING && after.up == after.all
    }

    /// A summary for users.
    pub fn summary(&self) -> String {
        let counted = format!("{} of {} voters are up", self.up.len(), self.all.len());
        match (self.has_quorum(), self.failures_tolerated()) {
            (false, _) => format!("{counted}, which is no majority"),
            (true, 0) => format!("{counted}; the cluster survives no failure"),
            (true, 1) => format!("{counted}; the cluster survives 1 failure"),
            (true, more) => format!("{counted}; the cluster survives {more} failures"),
        }
    }
}

/// Whether a member responded recently; the leader itself is up.
pub fn is_up(status: &NodeStatus, id: u64, alive_within: Duration) -> bool {
    let age = status.followers.get(&id).and_then(|follower| follower.heartbeat_age_ms);
    id == status.node_id || age.is_some_and(|age| u128::from(age) <= alive_within.as_millis())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn voters(all: &[u64], up: &[u64]) -> Voters {
        Voters { all: all.iter().copied().collect(), up: up.iter().copied().collect() }
    }

    #[test]
    fn removing_a_healthy_voter_while_another_is_down_loses_the_quorum() {
        let three = voters(&[1, 2, 3], &[1, 2]);
        assert!(!three.after(Some(2), []).has_quorum(), "one of two voters would be left");
        assert!(three.after(Some(3), []).has_quorum(), "the voter that is down may be removed");
        assert!(voters(&[1, 2, 3], &[1, 2, 3]).after(Some(3), []).has_quorum());
    }

    #[test]
    fn a_new_voter_counts_as_up() {
        let three = voters(&[1, 2, 3], &[1, 2]);
        assert!(three.after(None, [4]).has_quorum(), "three of four voters are up");
        assert_eq!(three.after(Some(3), [4]).failures_tolerated(), 1);
        assert!(!voters(&[1, 2, 3], &[1]).after(None, [4]).has_quorum(), "two of four voters are up");
    }

    #[test]
    fn voters_are_reaped_only_if_three_healthy_ones_remain() {
        assert!(voters(&[1, 2, 3, 4], &[1, 2, 3]).may_reap(4));
        assert!(!voters(&[1, 2, 3], &[1, 2]).may_reap(3));
        assert!(!voters(&[1, 2, 3, 4, 5], &[1, 2, 3]).may_reap(5));
    }

    #[test]
    fn the_summary_tells_how_many_failures_are_tolerated() {
        assert_eq!(voters(&[1, 2, 3], &[1, 2]).summary(), "2 of 3 voters are up; the cluster survives no failure");
        assert_eq!(voters(&[1, 2], &[1]).summary(), "1 of 2 voters are up, which is no majority");
    }
}
