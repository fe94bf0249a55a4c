//! Replays all purchases in log order with an independent implementation of the rules. Responses, rules and real time
//! must agree; so the log indices that nodes report are verified too.

use std::collections::{BTreeMap, HashMap};

use livedrop_harness::history::{Attempt, History, LiveStockRead};
use livedrop_harness::outcome::Outcome;

use crate::checker::Verdict;
use crate::checker::attempts::{PurchaseAttempts, PurchaseResult, purchases};

pub fn check(history: &History) -> Verdict {
    let purchases = purchases(history);
    let mut violations = order_violations(history, &purchases);
    violations.extend(history.attempts().filter_map(wrong_rejection));
    let mut by_drop: BTreeMap<&str, Vec<&PurchaseAttempts>> = BTreeMap::new();
    purchases.iter().for_each(|purchase| by_drop.entry(purchase.drop_id).or_default().push(purchase));
    let mut drops: HashMap<&str, ReplayedDrop> = HashMap::new();
    for offer in history.offers() {
        let purchases = by_drop.remove(offer.drop_id.as_str()).unwrap_or_default();
        let mut drop = ReplayedDrop { stock: offer.stock, limit: offer.per_customer_limit, taken: Vec::new() };
        violations.extend(drop.replay(purchases).into_iter().map(|what| format!("{}: {what}", offer.drop_id)));
        drops.insert(&offer.drop_id, drop);
    }
    for read in history.live_stock_reads() {
        violations.extend(drops.get(read.drop_id.as_str()).and_then(|drop| drop.contradiction(read)));
    }
    Verdict::from_violations(violations, purchases.len() + history.live_stock_reads().count(), "purchases")
}

/// All drops are on sale until the end, so only units and limits can prevent a purchase.
fn wrong_rejection(Attempt { key, outcome, .. }: &Attempt) -> Option<String> {
    match outcome {
        Outcome::Rejected { status, code, .. } if !matches!(code.as_str(), "sold_out" | "limit_reached") => {
            Some(format!("{key} was rejected with {status} {code}"))
        }
        _ => None,
    }
}

/// A drop, as replayed.
struct ReplayedDrop {
    stock: u64,
    /// 0 is none.
    limit: u64,
    /// Units taken by each index at which they changed.
    taken: Vec<(u64, u64)>,
}

impl ReplayedDrop {
    /// The order of the purchases within one log entry is unknown: a rejection must be possible in some order. Units
    /// are only taken, so the fewest are left at the end of the entry.
    fn replay(&mut self, mut attempts: Vec<&PurchaseAttempts>) -> Vec<String> {
        attempts.sort_by_key(|purchase| purchase.index);
        let (mut violations, mut taken, mut of) = (Vec::new(), 0, HashMap::<&str, u64>::new());
        for entry in attempts.chunk_by(|one, other| one.index == other.index) {
            let index = entry[0].index;
            for purchase in entry.iter().filter(|purchase| purchase.result == PurchaseResult::Ordered) {
                taken += purchase.quantity;
                *of.entry(purchase.account).or_default() += purchase.quantity;
            }
            self.taken.push((index, taken));
            if taken > self.stock {
                violations.push(format!("{taken} units of {} are sold at index {index}", self.stock));
            }
            for PurchaseAttempts { account, key, quantity, result, .. } in entry {
                let has = of.get(account).copied().unwrap_or_default();
                let is_over = self.limit > 0 && has + quantity > self.limit;
                match result {
                    PurchaseResult::Ordered if self.limit > 0 && has > self.limit => violations
                        .push(format!("{account} has {has} units at index {index}, with a limit of {}", self.limit)),
                    PurchaseResult::SoldOut if taken + quantity <= self.stock => violations.push(format!(
                        "{key} was rejected as sold out at index {index}, but {} units were left",
                        self.stock - taken
                    )),
                    PurchaseResult::LimitReached if !is_over => violations.push(format!(
                        "{key} was rejected by the limit at index {index}, but {account} has only {has}"
                    )),
                    _ => {}
                }
            }
        }
        violations
    }

    /// A read must match the state at its index exactly.
    fn contradiction(&self, read: &LiveStockRead) -> Option<String> {
        let LiveStockRead { drop_id, node, index, available, taken, .. } = read;
        let place = self.taken.partition_point(|(at, _)| at <= index);
        let truly = place.checked_sub(1).map_or(0, |place| self.taken[place].1);
        let is_right = *taken == truly && available + taken == self.stock;
        (!is_right).then(|| {
            format!(
                "{drop_id}: node {node} showed {available} left and {taken} taken at index {index}: {truly} were taken"
            )
        })
    }
}

/// An index that was observed, with its time.
struct Observation {
    at_ns: u64,
    index: u64,
}

/// A request that starts after a response must have a later index, and no read may reflect a later request.
fn order_violations(history: &History, purchases: &[PurchaseAttempts]) -> Vec<String> {
    let decided = purchases
        .iter()
        .filter_map(|purchase| Some(Observation { at_ns: purchase.returned_ns?, index: purchase.index }));
    let shown = history.live_stock_reads().map(|read| Observation { at_ns: read.returned_ns, index: read.index });
    let mut known: Vec<Observation> = decided.chain(shown).collect();
    known.sort_by_key(|seen| seen.at_ns);
    // From here on: the highest index observed before.
    for place in 1..known.len() {
        known[place].index = known[place].index.max(known[place - 1].index);
    }
    let highest_before = |at_ns: u64| {
        let place = known.partition_point(|seen| seen.at_ns < at_ns);
        place.checked_sub(1).map_or(0, |place| known[place].index)
    };
    let mut requests: Vec<Observation> =
        purchases.iter().map(|purchase| Observation { at_ns: purchase.invoked_ns, index: purchase.index }).collect();
    requests.sort_by_key(|seen| seen.at_ns);
    // And here: the lowest index of all later requests.
    for place in (1..requests.len()).rev() {
        requests[place - 1].index = requests[place - 1].index.min(requests[place].index);
    }
    let lowest_after = |at_ns: u64| {
        let place = requests.partition_point(|seen| seen.at_ns <= at_ns);
        requests.get(place).map_or(u64::MAX, |seen| seen.index)
    };
    let mut violations = Vec::new();
    for PurchaseAttempts { key, invoked_ns: called_ns, index, .. } in purchases {
        let before = highest_before(*called_ns);
        if *index <= before {
            violations.push(format!("{key} is at index {index}, but {before} had been seen before the request"));
        }
    }
    for LiveStockRead { drop_id, node, invoked_ns, returned_ns, linearizable, index, .. } in history.live_stock_reads()
    {
        let before = highest_before(*invoked_ns);
        if *linearizable && *index < before {
            violations.push(format!("{drop_id}: node {node} was read at index {index}, but {before} had been seen"));
        }
        if *index >= lowest_after(*returned_ns) {
            violations.push(format!("{drop_id}: node {node} showed index {index} before its request"));
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{DROP, Edit, live_stock_read};
    use livedrop_harness::history::{Offer, Record};

    /// Two units, a limit of one: three buyers in sequence, and a read in between.
    fn good() -> History {
        let mut history = History::default();
        history.push(Record::Offer(Offer { drop_id: DROP.into(), stock: 2, per_customer_limit: 1 }));
        history.push(attempt("k1", 0, ok(10)));
        history.push(stock_read(2, 10, 1));
        history.push(attempt("k2", 4, ok(11)));
        history.push(attempt("k3", 6, rejected("sold_out", 12)));
        history
    }

    fn ok(index: u64) -> Outcome {
        Outcome::Ok { order_id: format!("ord_{index}"), index, replayed: false }
    }

    fn rejected(code: &str, index: u64) -> Outcome {
        Outcome::Rejected { status: 409, code: code.into(), index }
    }

    fn attempt(key: &str, invoked_ns: u64, outcome: Outcome) -> Record {
        let (account, drop_id) = (format!("usr_of_{key}"), DROP.to_owned());
        let returned_ns = invoked_ns + 1;
        Record::Attempt(Attempt {
            drop_id,
            account,
            key: key.into(),
            quantity: 1,
            node: 1,
            invoked_ns,
            returned_ns,
            outcome,
        })
    }

    fn stock_read(invoked_ns: u64, index: u64, taken: u64) -> Record {
        live_stock_read(invoked_ns, index, 2 - taken, taken)
    }

    #[track_caller]
    fn expect_violation(history: &History, says: &str) {
        match check(history) {
            Verdict::Broken { violations } => assert!(violations.iter().any(|it| it.contains(says)), "{violations:?}"),
            other => panic!("{other}"),
        }
    }

    fn replace_attempt(key: &str, record: Record) -> History {
        good().without(|it| matches!(it, Record::Attempt(attempt) if attempt.key == key)).with(record)
    }

    #[test]
    fn a_consistent_run_passes() {
        assert_eq!(check(&good()), Verdict::Holds { examined: 4 });
    }

    #[test]
    fn an_index_that_contradicts_real_time_is_reported() {
        expect_violation(&replace_attempt("k2", attempt("k2", 4, ok(9))), "had been seen before");
    }

    #[test]
    fn an_oversold_unit_is_reported() {
        expect_violation(&replace_attempt("k3", attempt("k3", 6, ok(12))), "3 units of 2");
    }

    #[test]
    fn a_rejection_while_units_were_left_is_reported() {
        expect_violation(&replace_attempt("k2", attempt("k2", 4, rejected("sold_out", 11))), "1 units were left");
        expect_violation(&replace_attempt("k2", attempt("k2", 4, rejected("limit_reached", 11))), "has only 0");
        expect_violation(&replace_attempt("k2", attempt("k2", 4, rejected("drop_ended", 11))), "409 drop_ended");
    }

    #[test]
    fn a_stale_read_is_reported() {
        expect_violation(&good().with(stock_read(6, 10, 1)), "was read at index 10");
    }

    #[test]
    fn an_impossible_count_is_reported() {
        expect_violation(&good().with(stock_read(8, 12, 1)), "2 were taken");
    }

    #[test]
    fn a_read_from_the_future_is_reported() {
        expect_violation(&good().with(stock_read(2, 11, 2)), "before its request");
    }

    #[test]
    fn a_run_without_purchases_is_unproven() {
        assert!(matches!(check(&History::default()), Verdict::Unproven { .. }));
    }
}
