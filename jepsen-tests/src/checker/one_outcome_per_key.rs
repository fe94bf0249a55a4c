//! Every idempotency key has one outcome: all responses have the same order or rejection, all nodes agree, and a key
//! whose attempts were all refused has no order.

use std::collections::BTreeMap;

use livedrop_harness::history::{History, KeyRead};
use livedrop_harness::outcome::Outcome;

use crate::checker::Verdict;

/// All observations of one key.
#[derive(Default)]
struct KeyObservations<'a> {
    decided: Vec<&'a Outcome>,
    may_have_happened: bool,
    reads: Vec<&'a KeyRead>,
}

pub fn check(history: &History) -> Verdict {
    let mut keys: BTreeMap<(&str, &str), KeyObservations> = BTreeMap::new();
    for attempt in history.attempts() {
        let observations = keys.entry((&attempt.account, &attempt.key)).or_default();
        if attempt.outcome.is_decided() {
            observations.decided.push(&attempt.outcome);
        }
        observations.may_have_happened |= !matches!(attempt.outcome, Outcome::Refused { .. });
    }
    for read in history.key_reads() {
        keys.entry((&read.account, &read.key)).or_default().reads.push(read);
    }
    let examined = keys.values().filter(|observations| !observations.decided.is_empty()).count();
    let violations = keys.iter().filter_map(|((account, key), observations)| {
        contradiction(observations).map(|why| format!("key {key} of {account}: {why}"))
    });
    Verdict::from_violations(violations.collect(), examined, "decided keys")
}

/// A contradiction between the observations of a key.
fn contradiction(observations: &KeyObservations) -> Option<String> {
    if let Some(first) = observations.decided.first()
        && let Some(other) = observations.decided.iter().find(|other| identity(other) != identity(first))
    {
        return Some(format!("the responses are {first:?} and {other:?}"));
    }
    if let Some(first) = observations.reads.first()
        && let Some(other) = observations.reads.iter().find(|other| other.order != first.order)
    {
        return Some(format!(
            "node {} has {:?} and node {} has {:?}",
            first.node, first.order, other.node, other.order
        ));
    }
    let read = observations.reads.first()?;
    match (observations.decided.first(), &read.order) {
        (Some(Outcome::Ok { order_id, .. }), Some(found)) if *order_id != found.order_id => {
            Some(format!("acknowledged as {order_id}, found as {}", found.order_id))
        }
        (Some(Outcome::Rejected { code, .. }), Some(found)) => {
            Some(format!("rejected with {code}, found as {}", found.order_id))
        }
        (None, Some(found)) if !observations.may_have_happened => {
            Some(format!("refused every time, found as {}", found.order_id))
        }
        // An acknowledged order that is missing is left to the checker of lost orders.
        _ => None,
    }
}

/// The outcome without the details of its response.
fn identity(outcome: &Outcome) -> (&str, &str) {
    match outcome {
        Outcome::Ok { order_id, .. } => ("order", order_id),
        Outcome::Rejected { code, .. } => ("rejected", code),
        Outcome::Refused { .. } | Outcome::Unknown { .. } => ("", ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{Edit, attempt, good, key_read, ok};

    #[test]
    fn keys_with_one_outcome_pass() {
        assert_eq!(check(&good()), Verdict::Holds { examined: 4 });
    }

    #[test]
    fn a_key_with_two_orders_is_reported() {
        let history = good().with(attempt("usr_1", "k1", 2, ok("ord_9", false)));
        assert!(matches!(check(&history), Verdict::Broken { .. }));
    }

    #[test]
    fn a_key_both_acknowledged_and_rejected_is_reported() {
        let no = Outcome::Rejected { status: 409, code: "sold_out".into(), index: 12 };
        assert!(matches!(check(&good().with(attempt("usr_1", "k1", 2, no))), Verdict::Broken { .. }));
    }

    #[test]
    fn a_node_with_a_different_order_is_reported() {
        assert!(matches!(check(&good().with(key_read(3, "usr_1", "k1", Some("ord_9")))), Verdict::Broken { .. }));
    }

    #[test]
    fn a_rejected_key_with_an_order_is_reported() {
        let history = good()
            .without(|record| {
                *record == key_read(1, "usr_4", "k4", None) || *record == key_read(2, "usr_4", "k4", None)
            })
            .with(key_read(1, "usr_4", "k4", Some("ord_4")));
        assert!(matches!(check(&history), Verdict::Broken { .. }));
    }

    #[test]
    fn a_refused_key_with_an_order_is_reported() {
        let history = good()
            .without(|record| {
                *record == key_read(1, "usr_5", "k5", None) || *record == key_read(2, "usr_5", "k5", None)
            })
            .with(key_read(1, "usr_5", "k5", Some("ord_5")));
        assert!(matches!(check(&history), Verdict::Broken { .. }));
    }
}
