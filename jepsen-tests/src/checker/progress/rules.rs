//! What a cluster owes its buyers while a fault lasts. The simulation includes this file, so it uses no other.
//!
//! Times are nanoseconds.

use std::collections::BTreeSet;
use std::ops::Range;

const SECOND: u64 = 1_000_000_000;
/// The time between two probes of a node.
pub const PROBE_INTERVAL: u64 = SECOND / 4;
/// The time that nodes get to notice a fault and to elect a leader.
const SETTLING: u64 = 5 * SECOND;
/// The longest time without a sale after that.
pub const PATIENCE: u64 = 3 * SECOND;

/// How long a fault is kept up to be judged.
pub const fn fault_duration(patience: u64) -> u64 {
    SETTLING + patience + 2 * SECOND
}

/// The part of a fault that is judged. None if the fault is too short to break a rule.
pub fn judged_period(fault: Range<u64>, patience: u64) -> Option<Range<u64>> {
    let settled = fault.start + SETTLING;
    (settled + patience < fault.end).then_some(settled..fault.end)
}

/// A node was asked whether it is ready, and was sent a new purchase at the same time.
pub struct Probe {
    pub node: usize,
    pub sent: u64,
    pub is_ready: bool,
    /// When the purchase was acknowledged, if it was.
    pub sold: Option<u64>,
}

/// What clients saw of one fault. Nodes are numbered from 1.
pub struct Observed<'a> {
    pub probes: &'a [Probe],
    pub nodes: usize,
    pub period: Range<u64>,
    pub patience: u64,
}

impl Observed<'_> {
    /// Most nodes keep selling. Only ready nodes count, because a balancer sends no buyer to the others.
    pub fn majority_sells(&self) -> Result<(), String> {
        let last_start = self.period.end - self.patience;
        for start in (self.period.start..=last_start).step_by(PROBE_INTERVAL as usize) {
            let window = start..start + self.patience;
            let sales = self.probes.iter().filter(|probe| probe.sold.is_some_and(|at| window.contains(&at)));
            let sellers: BTreeSet<usize> = sales.filter(|probe| probe.is_ready).map(|probe| probe.node).collect();
            if sellers.len() <= self.nodes / 2 {
                return Err(format!("{}, the nodes that were ready and sold are {sellers:?}", self.describe(&window)));
            }
        }
        Ok(())
    }

    /// No node is ready for long without a sale. The time adds up, so that a readiness that flaps does not pass.
    pub fn ready_nodes_sell(&self) -> Result<(), String> {
        for node in 1..=self.nodes {
            let probes = || self.probes.iter().filter(|probe| probe.node == node);
            let sales = probes().filter_map(|probe| probe.sold).filter(|at| self.period.contains(at));
            let mut moments: Vec<u64> = sales.chain([self.period.start, self.period.end]).collect();
            moments.sort_unstable();

            for gap in moments.windows(2).map(|pair| pair[0]..pair[1]) {
                let times_ready = probes().filter(|probe| probe.is_ready && gap.contains(&probe.sent)).count();
                if times_ready as u64 * PROBE_INTERVAL > self.patience {
                    let when = self.describe(&gap);
                    return Err(format!(
                        "{when}, node {node} was ready {times_ready} times, and no such request succeeded"
                    ));
                }
            }
        }
        Ok(())
    }

    fn describe(&self, part: &Range<u64>) -> String {
        let seconds = |at: u64| (at - self.period.start + SETTLING) as f64 / SECOND as f64;
        format!("from {:.1} to {:.1} s into the fault", seconds(part.start), seconds(part.end))
    }
}
