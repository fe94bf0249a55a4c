//! The errors of all nodes, as this node knows them.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::watch as pb;

use crate::errors::NEWEST_KEPT;
use crate::{Component, InlineRequestId, RecordKind, Telemetry, TraceRecord, clock};

/// The detail of a record that names the node which has made it.
pub const RECORDED_BY: &str = "recorded_by";

/// The errors of one cause on all nodes.
#[derive(Debug)]
pub struct Cause {
    pub component: Component,
    pub message: String,
    pub count: u64,
    pub first_micros: u64,
    pub nodes: BTreeSet<u64>,
    /// Newest first, and never empty.
    pub newest: Vec<pb::Occurrence>,
}

impl Telemetry {
    /// The causes of the last day's errors, most recent first.
    pub fn causes(&self) -> Vec<Cause> {
        let mut by_key: BTreeMap<(String, String, String), Cause> = BTreeMap::new();
        self.visit_errors(|node, group| {
            let key = (group.component.clone(), group.message.clone(), group.reason_key.clone());
            let cause = by_key.entry(key).or_insert_with(|| Cause {
                component: Component::from_name(&group.component),
                message: group.message.clone(),
                count: 0,
                first_micros: group.first_micros,
                nodes: BTreeSet::new(),
                newest: Vec::new(),
            });
            cause.count += group.count;
            cause.first_micros = cause.first_micros.min(group.first_micros);
            cause.nodes.insert(node);
            cause.newest.extend_from_slice(&group.newest);
        });

        let mut causes: Vec<Cause> = by_key.into_values().collect();
        for cause in &mut causes {
            let mut ids = BTreeSet::new();
            cause.newest.sort_by_key(|occurrence| Reverse(occurrence.at_micros));
            cause.newest.retain(|occurrence| ids.insert(occurrence.correlation_id.clone()));
            cause.newest.truncate(NEWEST_KEPT);
        }
        causes.sort_by_key(|cause| Reverse(cause.newest[0].at_micros));
        causes
    }

    /// What the list of errors has about a correlation id. It is all that is left of a trace once a flood has displaced
    /// its records, or its node is gone.
    pub fn listed_records_of(&self, id: &str) -> Vec<TraceRecord> {
        let mut records = Vec::new();
        self.visit_errors(|node, group| {
            for occurrence in group.newest.iter().filter(|occurrence| occurrence.correlation_id == id) {
                let details = [
                    ("component", group.component.clone()),
                    ("reason", occurrence.reason.clone()),
                    (RECORDED_BY, node.to_string()),
                ];
                let details = details.into_iter().filter(|(_, value)| !value.is_empty());
                records.push(TraceRecord {
                    at_micros: occurrence.at_micros,
                    request_id: InlineRequestId::new(id),
                    context: None,
                    kind: RecordKind::Log { level: "ERROR", message: group.message.clone() },
                    details: details.map(|(name, value)| (Cow::Borrowed(name), value)).collect(),
                });
            }
        });
        records
    }

    fn visit_errors(&self, mut visit: impl FnMut(u64, &pb::ErrorGroup)) {
        let now_micros = clock::since_epoch().as_micros() as u64;
        for group in self.errors().recent(now_micros) {
            visit(self.0.node_id, group);
        }
        for (node, peer) in self.peers().iter() {
            for group in peer.errors().flat_map(|errors| errors.recent(now_micros)) {
                visit(node, group);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ErrorReport, test_telemetry};

    fn fail(telemetry: &Telemetry, correlation_id: &str) {
        let (message, reason) = ("Stripe does not respond", "timed out");
        telemetry.record_error(&ErrorReport { component: Component::Payments, message, reason, correlation_id });
    }

    fn copy(from: &Telemetry, to: &Telemetry) -> usize {
        let report = from.report(&to.peers().entry(2).request());
        let changed = report.errors.len();
        to.peers().entry(2).receive(Some(report));
        changed
    }

    #[test]
    fn the_errors_of_another_node_are_counted_once_and_outlast_it() {
        let own = test_telemetry();
        let other = test_telemetry();
        fail(&own, "ord_1");
        fail(&other, "ord_2");
        assert_eq!([copy(&other, &own), copy(&other, &own)], [1, 0]);
        fail(&other, "ord_3");
        copy(&other, &own);

        let restarted = test_telemetry();
        fail(&restarted, "ord_4");
        copy(&restarted, &own);

        let [cause] = &own.causes()[..] else { panic!("there is one cause") };
        assert_eq!((cause.count, Vec::from_iter(cause.nodes.clone())), (4, vec![1, 2]));
        assert_eq!(cause.newest[0].correlation_id, "ord_4");
        assert_eq!(own.listed_records_of("ord_2")[0].detail(RECORDED_BY), Some("2"));
    }
}
