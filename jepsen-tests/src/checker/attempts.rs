//! Purchases with their results: combines all attempts with one key, and resolves unknown outcomes by the final reads.

use std::collections::BTreeMap;

use livedrop_harness::history::{FoundOrder, History};
use livedrop_harness::outcome::Outcome;

/// One purchase with all its attempts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PurchaseAttempts<'a> {
    pub drop_id: &'a str,
    pub account: &'a str,
    pub key: &'a str,
    pub quantity: u64,
    /// The earliest time at which it was decided.
    pub invoked_ns: u64,
    /// The latest time at which it was decided; none if no attempt got a decision.
    pub returned_ns: Option<u64>,
    pub result: PurchaseResult,
    /// The log index of the decision, by the nodes.
    pub index: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PurchaseResult {
    Ordered,
    SoldOut,
    LimitReached,
}

/// All purchases with a result. An unknown one without an order on any node had none.
pub fn purchases(history: &History) -> Vec<PurchaseAttempts<'_>> {
    let mut found: BTreeMap<(&str, &str), &FoundOrder> = BTreeMap::new();
    for read in history.key_reads() {
        if let Some(order) = &read.order {
            found.insert((&read.account, &read.key), order);
        }
    }
    let mut keys: BTreeMap<(&str, &str), Vec<_>> = BTreeMap::new();
    for attempt in history.attempts().filter(|attempt| !matches!(attempt.outcome, Outcome::Refused { .. })) {
        keys.entry((&attempt.account, &attempt.key)).or_default().push(attempt);
    }
    let mut purchases = Vec::with_capacity(keys.len());
    for ((account, key), attempts) in keys {
        let called_ns = attempts.iter().map(|attempt| attempt.invoked_ns).min().unwrap_or_default();
        let answers = attempts.iter().filter_map(|attempt| Some((attempt.returned_ns, result_of(&attempt.outcome)?)));
        let (returned_ns, result, index) = match answers.min_by_key(|(returned_ns, _)| *returned_ns) {
            Some((returned_ns, (result, index))) => (Some(returned_ns), result, index),
            None => match found.get(&(account, key)) {
                Some(order) => (None, PurchaseResult::Ordered, order.index),
                None => continue,
            },
        };
        let (drop_id, quantity) = (attempts[0].drop_id.as_str(), attempts[0].quantity);
        purchases.push(PurchaseAttempts {
            drop_id,
            account,
            key,
            quantity,
            invoked_ns: called_ns,
            returned_ns,
            result,
            index,
        });
    }
    purchases
}

fn result_of(outcome: &Outcome) -> Option<(PurchaseResult, u64)> {
    match outcome {
        Outcome::Ok { index, .. } => Some((PurchaseResult::Ordered, *index)),
        Outcome::Rejected { code, index, .. } => match code.as_str() {
            "sold_out" => Some((PurchaseResult::SoldOut, *index)),
            "limit_reached" => Some((PurchaseResult::LimitReached, *index)),
            _ => None,
        },
        Outcome::Refused { .. } | Outcome::Unknown { .. } => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{Edit, good};

    #[test]
    fn attempts_with_one_key_are_one_purchase() {
        let history = good();
        let purchases = purchases(&history);
        let seen: Vec<_> =
            purchases.iter().map(|purchase| (purchase.key, purchase.result, purchase.returned_ns)).collect();
        let order = |key| (key, PurchaseResult::Ordered, Some(1));
        assert_eq!(seen, [order("k1"), order("k2"), order("k3"), ("k4", PurchaseResult::SoldOut, Some(1))]);
    }

    #[test]
    fn unknown_outcomes_are_resolved_by_the_final_reads() {
        let unanswered = |record: &livedrop_harness::history::Record| match record {
            livedrop_harness::history::Record::Attempt(attempt) => attempt.key == "k2" && attempt.outcome.is_ok(),
            _ => false,
        };
        let history = good().without(unanswered);
        let purchases = purchases(&history);
        assert_eq!(
            (purchases[1].key, purchases[1].result, purchases[1].returned_ns),
            ("k2", PurchaseResult::Ordered, None)
        );
    }
}
