//! How many nodes the next hour needs. An opening lasts seconds, so the nodes must be there before the load is.
//!
//! ```text
//!  scheduled drops ──► schedule ─┐                  ┌─ peaks of the other nodes
//!                                ├─ larger ─► peak ─┴─ largest ─► visitors ─► nodes, up to a ceiling
//!  open streams of all nodes ────┘
//! ```
//!
//! Each node keeps its own peak and takes the largest of all, so a node that has just started gives the same answer as
//! the others.

mod peak;
mod schedule;

use std::time::Duration;

use livedrop_config::Scaling;
use livedrop_consensus::health::Load;
use tokio::time::Instant;

pub use self::peak::Peak;
pub use self::schedule::{Opening, Schedule};

/// How long an autoscaler may take to add the next node. The doctor's own patience is added before an email.
const REACTION_TIME: Duration = Duration::from_secs(180);

/// A member of the cluster, as this node has last seen it.
#[derive(Debug, Clone, Copy)]
pub struct Member {
    pub is_voter: bool,
    pub is_healthy: bool,
    /// `None` if it has not reported any.
    pub load: Option<Load>,
}

/// What the next hour needs, and what the cluster has.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Outlook {
    pub visitors: u64,
    /// The nodes that they would need without the ceiling.
    pub nodes_wanted: u64,
    pub nodes_needed: u64,
    pub learners_needed: u64,
    pub nodes_serving: u64,
    /// Nodes are missing, and none has been added for longer than an autoscaler takes.
    pub is_overdue: bool,
    pub largest_opening: Option<Opening>,
}

impl Outlook {
    pub fn record_metrics(&self) {
        metrics::gauge!("livedrop_visitors_expected").set(self.visitors as f64);
        metrics::gauge!("livedrop_nodes_needed").set(self.nodes_needed as f64);
        metrics::gauge!("livedrop_learners_needed").set(self.learners_needed as f64);
        metrics::gauge!("livedrop_nodes_serving").set(self.nodes_serving as f64);
    }
}

fn describe_metrics() {
    metrics::describe_gauge!("livedrop_visitors_expected", "The most visitors expected at once within the next hour.");
    metrics::describe_gauge!("livedrop_nodes_needed", "Nodes that the next hour needs; the same on every node.");
    metrics::describe_gauge!("livedrop_learners_needed", "Needed nodes beyond the voters; what autoscalers follow.");
    metrics::describe_gauge!("livedrop_nodes_serving", "Nodes that are healthy and ready.");
    metrics::describe_gauge!(
        "livedrop_learner_slot",
        "The slot in which livedrop-learners has started this node, or 0."
    );
}

/// Turns the members' reports into outlooks.
pub struct Planner {
    learners_max: u64,
    shortage: Option<Shortage>,
}

struct Shortage {
    /// When it began, or when the last node was added.
    since: Instant,
    most_serving: u64,
    /// It stays overdue until it ends, so that operators are not told that it is over while nodes are still missing.
    is_overdue: bool,
}

impl Planner {
    pub fn new(settings: &Scaling) -> Self {
        describe_metrics();
        metrics::gauge!("livedrop_learner_slot").set(settings.slot as f64);
        Planner { learners_max: settings.learners_max, shortage: None }
    }

    pub fn outlook(&mut self, members: &[Member], schedule: &Schedule, now: Instant) -> Outlook {
        let loads = || members.iter().filter_map(|member| member.load);
        let visitors = loads().map(|load| load.visitors).max().unwrap_or(0);
        // Load balancers give every node the same share, so the smallest one sets the limit.
        let capacity = loads().map(|load| load.capacity).min().unwrap_or(1).max(1);
        let voters = members.iter().filter(|member| member.is_voter).count() as u64;
        let serves = |member: &&Member| member.is_healthy && member.load.is_none_or(|load| load.is_ready);
        let nodes_serving = members.iter().filter(serves).count() as u64;
        let nodes_wanted = visitors.div_ceil(capacity).max(1);
        let nodes_needed = nodes_wanted.min(voters.max(1) + self.learners_max);
        Outlook {
            visitors,
            nodes_wanted,
            nodes_needed,
            learners_needed: nodes_needed.saturating_sub(voters.max(1)),
            nodes_serving,
            is_overdue: self.is_overdue(nodes_needed, nodes_serving, now),
            largest_opening: schedule.largest,
        }
    }

    fn is_overdue(&mut self, needed: u64, serving: u64, now: Instant) -> bool {
        // A cluster in which no node serves has another problem than its size.
        if serving.max(1) >= needed {
            self.shortage = None;
            return false;
        }
        let shortage = self.shortage.get_or_insert(Shortage { since: now, most_serving: serving, is_overdue: false });
        if serving > shortage.most_serving {
            shortage.most_serving = serving;
            shortage.since = now;
        }
        shortage.is_overdue |= now - shortage.since >= REACTION_TIME;
        shortage.is_overdue
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Three voters and some learners, of which only the first node expects the visitors.
    fn members(learners: usize, visitors: u64) -> Vec<Member> {
        let member = |place: usize| {
            let visitors = if place == 0 { visitors } else { 0 };
            let load = Load { streams: 0, capacity: 10_000, visitors, is_ready: true };
            Member { is_voter: place < 3, is_healthy: true, load: Some(load) }
        };
        (0..3 + learners).map(member).collect()
    }

    fn planner() -> Planner {
        Planner { learners_max: 5, shortage: None }
    }

    fn outlook_of(members: &[Member]) -> Outlook {
        planner().outlook(members, &Schedule::default(), Instant::now())
    }

    #[test]
    fn the_nodes_follow_the_visitors_up_to_the_ceiling() {
        for (visitors, nodes, learners) in [(0, 1, 0), (30_000, 3, 0), (30_001, 4, 1), (50_000, 5, 2), (u64::MAX, 8, 5)]
        {
            let outlook = outlook_of(&members(0, visitors));
            assert_eq!([outlook.nodes_needed, outlook.learners_needed], [nodes, learners], "{visitors}");
        }
    }

    #[test]
    fn the_smallest_node_counts_and_an_older_one_serves() {
        let mut members = members(1, 20_000);
        members[1].load = None;
        members[2].load = Some(Load { streams: 0, capacity: 5_000, visitors: 0, is_ready: false });
        members[3].is_healthy = false;
        let outlook = outlook_of(&members);
        assert_eq!([outlook.nodes_needed, outlook.nodes_serving], [4, 2]);
    }

    #[test]
    fn a_shortage_is_overdue_only_when_no_node_is_added() {
        let start = Instant::now();
        let mut planner = planner();
        let mut is_overdue = |second: u64, learners: usize| {
            let now = start + Duration::from_secs(second);
            planner.outlook(&members(learners, 60_000), &Schedule::default(), now).is_overdue
        };
        assert!(!is_overdue(0, 0) && !is_overdue(170, 0) && !is_overdue(175, 1) && !is_overdue(350, 1));
        assert!(is_overdue(355, 1) && is_overdue(400, 2));
        assert!(!is_overdue(410, 3));
    }
}
