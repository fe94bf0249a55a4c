//! Every acknowledged order is found at the end, on every node that was read.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_harness::history::History;
use livedrop_harness::outcome::Outcome;

use crate::checker::Verdict;

pub fn check(history: &History) -> Verdict {
    let nodes: BTreeSet<usize> = history.key_reads().map(|read| read.node).collect();
    if nodes.is_empty() {
        return Verdict::Unproven { why: "there are no final reads".to_owned() };
    }
    let found: BTreeMap<(usize, &str, &str), Option<&str>> = history
        .key_reads()
        .map(|read| {
            let order = read.order.as_ref().map(|order| order.order_id.as_str());
            ((read.node, read.account.as_str(), read.key.as_str()), order)
        })
        .collect();
    let mut violations = Vec::new();
    let mut acknowledged = BTreeSet::new();
    for attempt in history.attempts() {
        let Outcome::Ok { order_id, .. } = &attempt.outcome else {
            continue;
        };
        if !acknowledged.insert(order_id) {
            continue;
        }
        for node in &nodes {
            match found.get(&(*node, attempt.account.as_str(), attempt.key.as_str())) {
                Some(Some(order)) if order == order_id => {}
                Some(Some(order)) => violations.push(format!("{order_id}: node {node} has {order} under its key")),
                Some(None) => violations.push(format!("{order_id}: acknowledged, but node {node} does not have it")),
                None => {
                    return Verdict::Unproven { why: format!("node {node} has no final read of {order_id}") };
                }
            }
        }
    }
    Verdict::from_violations(violations, acknowledged.len(), "acknowledged purchases")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{Edit, attempt, good, key_read, ok};

    #[test]
    fn orders_present_on_every_node_pass() {
        assert_eq!(check(&good()), Verdict::Holds { examined: 3 });
    }

    #[test]
    fn an_order_missing_on_one_node_is_reported() {
        let history = good()
            .without(|record| *record == key_read(2, "usr_1", "k1", Some("ord_1")))
            .with(key_read(2, "usr_1", "k1", None));
        assert!(matches!(check(&history), Verdict::Broken { .. }));
    }

    #[test]
    fn an_order_that_was_never_read_back_is_unproven() {
        let history = good().with(attempt("usr_9", "k9", 1, ok("ord_9", false)));
        assert!(matches!(check(&history), Verdict::Unproven { .. }));
    }
}
