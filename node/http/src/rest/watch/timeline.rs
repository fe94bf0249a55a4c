//! Cuts a range of time into points, and adds up what the nodes did in each.

use livedrop_domain::Timestamp;
use livedrop_proto::rest::now::NowPoint;
use livedrop_proto::watch::Period;
use livedrop_schema::format;

use super::nodes::Node;
use super::sales::Sales;

/// The second that has just ended has not arrived from all nodes yet.
const REPORT_DELAY_SECONDS: u64 = 1;

#[derive(Debug, Clone, Copy)]
pub(in crate::rest) struct Range {
    pub(super) seconds: u64,
    pub(super) step_seconds: u64,
}

impl Range {
    pub fn parse(name: &str) -> Option<Range> {
        match name {
            "2m" => Some(Range { seconds: 120, step_seconds: 1 }),
            "15m" => Some(Range { seconds: 900, step_seconds: 10 }),
            "1h" => Some(Range { seconds: 3_600, step_seconds: 30 }),
            _ => None,
        }
    }
}

/// All times are seconds since the epoch.
pub(super) struct Timeline {
    range: Range,
    start: u64,
    /// The last point may be cut short by it.
    end: u64,
}

impl Timeline {
    pub fn new(range: Range, now: Timestamp) -> Self {
        let end = (now.0 / 1_000).saturating_sub(REPORT_DELAY_SECONDS);
        Timeline { range, start: end.next_multiple_of(range.step_seconds).saturating_sub(range.seconds), end }
    }

    pub fn start(&self) -> Timestamp {
        Timestamp(self.start * 1_000)
    }

    pub fn seconds(&self) -> std::ops::Range<u64> {
        self.start..self.end
    }

    pub fn len(&self) -> usize {
        (self.range.seconds / self.range.step_seconds) as usize
    }

    /// The point that a period belongs to, which is beyond the last for the newest periods.
    pub fn index_of(&self, period: &Period) -> Option<usize> {
        Some((period.start.checked_sub(self.start)? / self.range.step_seconds) as usize)
    }

    /// The periods of a node that belong to a point, each with the index of that point.
    pub fn periods<'a>(&'a self, node: &'a Node) -> impl Iterator<Item = (usize, &'a Period)> {
        let reported = node.history.periods().filter(|period| period.start < self.end);
        reported.filter_map(|period| Some((self.index_of(period)?, period)))
    }

    pub fn points(&self, nodes: &[Node], sales: &Sales) -> Vec<NowPoint> {
        let start_of = |index: usize| self.start + index as u64 * self.range.step_seconds;
        let mut points = Vec::new();
        for start in (0..self.len()).map(start_of) {
            let counts = sales.within(start..(start + self.range.step_seconds).min(self.end).max(start));
            let point = NowPoint::builder()
                .at(format::time(Timestamp(start * 1_000)))
                .maybe_reserved(counts.map(|counts| counts.reserved))
                .maybe_paid(counts.map(|counts| counts.paid));
            points.push(point.is_complete(true).build());
        }

        for node in nodes {
            let mut has_reported = vec![false; points.len()];
            for (index, period) in self.periods(node) {
                let point = &mut points[index];
                *point.too_late.get_or_insert(0) += period.purchases_too_late;
                *point.refused.get_or_insert(0) += period.purchases_refused;
                *point.failed.get_or_insert(0) += period.purchases_failed;
                has_reported[index] = true;
            }
            for (index, point) in points.iter_mut().enumerate() {
                point.is_complete &= has_reported[index] || !node.is_expected_at(start_of(index));
            }
        }
        points
    }
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::cluster::NodeRole;

    use super::*;

    fn node(id: u64, seconds: std::ops::Range<u64>) -> Node {
        let mut node = Node { role: Some(NodeRole::Follower), ..Node::departed(id) };
        for start in seconds {
            node.history.add(Period { start, seconds: 1, purchases_too_late: 10, ..Period::default() });
        }
        node
    }

    #[test]
    fn what_a_dead_node_did_is_unknown_and_what_a_learner_did_before_it_joined_is_nothing() {
        let timeline = Timeline::new(Range::parse("2m").unwrap(), Timestamp(1_001_500));
        let learner = Node { role: None, has_joined: true, ..node(4, 996..998) };
        let nodes = [node(1, 995..1_001), node(2, 995..999), learner];

        let points = timeline.points(&nodes, &Sales::default());
        let last: Vec<_> = points[114..].iter().map(|point| (point.too_late, point.is_complete)).collect();
        let expected =
            [(None, false), (Some(20), true), (Some(30), true), (Some(30), true), (Some(20), true), (Some(10), false)];
        assert_eq!(last, expected);
        assert!(points.iter().all(|point| point.reserved.is_none()), "the log was not read");
    }
}
