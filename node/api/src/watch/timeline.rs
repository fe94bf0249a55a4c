//! Cuts a range of time into points, and adds up what the nodes did in each.

use livedrop_domain::Timestamp;
use livedrop_proto::rest::now::NowPoint;
use livedrop_proto::watch::Period;
use livedrop_serializers::format;

use super::nodes::{Node, overlaps};
use super::sales::Sales;

/// The second that has just ended has not arrived from all nodes yet.
const REPORT_DELAY_SECONDS: u64 = 1;

#[derive(Debug, Clone, Copy)]
pub(crate) struct Range {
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
        let gaps: Vec<_> = nodes.iter().flat_map(Node::gaps).collect();
        let mut points = Vec::new();
        for index in 0..self.len() as u64 {
            let start = self.start + index * self.range.step_seconds;
            let seconds = start..(start + self.range.step_seconds).min(self.end).max(start);
            let is_reported_by_all = !overlaps(&gaps, &seconds);
            let attempts = if is_reported_by_all { Some(0) } else { None };
            let orders = sales.within(seconds.clone());

            let point = NowPoint::builder()
                .at(format::time(Timestamp(start * 1_000)))
                .maybe_reserved(orders.map(|orders| orders.reserved))
                .maybe_paid(orders.map(|orders| orders.paid))
                .maybe_too_late(attempts)
                .maybe_refused(attempts)
                .maybe_failed(attempts)
                .is_complete(is_reported_by_all && sales.covers(&seconds));
            points.push(point.build());
        }

        for (index, period) in nodes.iter().flat_map(|node| self.periods(node)) {
            let point = &mut points[index];
            *point.too_late.get_or_insert(0) += period.purchases_too_late;
            *point.refused.get_or_insert(0) += period.purchases_refused;
            *point.failed.get_or_insert(0) += period.purchases_failed;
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
            node.history.add(Period { number: start, start, seconds: 1, purchases_too_late: 10, ..Period::default() });
        }
        node
    }

    fn counted_sales() -> Sales {
        let mut sales = Sales::default();
        sales.known = 0..1_000;
        sales
    }

    #[test]
    fn a_restart_within_a_step_leaves_it_incomplete_and_a_skipped_second_does_not() {
        let timeline = Timeline::new(Range::parse("15m").unwrap(), Timestamp(1_001_500));
        let last_steps_after = |first_number: u64| {
            let mut node = node(1, 970..984);
            for (number, start) in (first_number..).zip(986..1_000) {
                node.history.add(Period { number, start, seconds: 1, ..Period::default() });
            }
            let points = timeline.points(&[node], &counted_sales());
            points[87..].iter().map(|point| point.is_complete).collect::<Vec<_>>()
        };
        assert_eq!(last_steps_after(1), [true, false, true]);
        assert_eq!(last_steps_after(984), [true, true, true]);
    }

    #[test]
    fn what_a_dead_node_did_is_unknown_and_what_a_learner_did_before_it_joined_is_nothing() {
        let timeline = Timeline::new(Range::parse("2m").unwrap(), Timestamp(1_001_500));
        let learner = Node { role: None, has_joined: true, ..node(4, 996..998) };
        let nodes = [node(1, 995..1_001), node(2, 995..999), learner];

        let points = timeline.points(&nodes, &counted_sales());
        let last: Vec<_> = points[114..].iter().map(|point| (point.too_late, point.is_complete)).collect();
        let expected =
            [(None, false), (Some(20), true), (Some(30), true), (Some(30), true), (Some(20), true), (Some(10), false)];
        assert_eq!(last, expected);

        let points = timeline.points(&nodes, &Sales::default());
        assert!(points.iter().all(|point| point.reserved.is_none() && !point.is_complete), "the log was not read");
    }
}
