//! Linearizability of each small drop, with purchases and stock reads as operations.

use std::collections::BTreeMap;

use livedrop_harness::history::{History, Offer};

use super::{Model, Operation, SearchResult, search};
use crate::checker::Verdict;
use crate::checker::attempts::{PurchaseResult, purchases};

/// Larger drops have too many concurrent operations for the search; the replay checks them.
const UNITS_MAX: u64 = 20;
const STATES_MAX: usize = 200_000;

/// The parameters of a drop, and its number of buyers.
struct DropModel {
    stock: u64,
    /// 0 is none.
    limit: u64,
    buyers: usize,
}

#[derive(Debug, Clone)]
enum DropOp {
    Take { buyer: usize, quantity: u64 },
    FindSoldOut { buyer: usize, quantity: u64 },
    FindLimit { buyer: usize, quantity: u64 },
    See { available: u64, taken: u64 },
}

/// The remaining units, and those of each buyer.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct DropState {
    left: u64,
    of: Vec<u64>,
}

impl Model for DropModel {
    type State = DropState;
    type Op = DropOp;

    fn initial_state(&self) -> DropState {
        DropState { left: self.stock, of: vec![0; self.buyers] }
    }

    fn apply(&self, units: &DropState, done: &DropOp) -> Option<DropState> {
        let may = |buyer: usize, quantity: u64| self.limit == 0 || units.of[buyer] + quantity <= self.limit;
        match *done {
            DropOp::Take { buyer, quantity } => (may(buyer, quantity) && quantity <= units.left).then(|| {
                let mut after = units.clone();
                after.left -= quantity;
                after.of[buyer] += quantity;
                after
            }),
            // The limit is checked before the stock.
            DropOp::FindSoldOut { buyer, quantity } => {
                (may(buyer, quantity) && quantity > units.left).then(|| units.clone())
            }
            DropOp::FindLimit { buyer, quantity } => (!may(buyer, quantity)).then(|| units.clone()),
            DropOp::See { available, taken } => {
                (available == units.left && available + taken == self.stock).then(|| units.clone())
            }
        }
    }
}

/// The operations of one drop, and the numbers of its buyers.
#[derive(Default)]
struct DropHistory<'a> {
    buyers: BTreeMap<&'a str, usize>,
    operations: Vec<Operation<DropOp>>,
}

/// Checks every small drop.
pub fn check(history: &History) -> Verdict {
    let mut by_drop: BTreeMap<&str, DropHistory> = BTreeMap::new();
    for purchase in purchases(history) {
        let DropHistory { buyers, operations } = by_drop.entry(purchase.drop_id).or_default();
        let next = buyers.len();
        let (buyer, quantity) = (*buyers.entry(purchase.account).or_insert(next), purchase.quantity);
        let done = match purchase.result {
            PurchaseResult::Ordered => DropOp::Take { buyer, quantity },
            PurchaseResult::SoldOut => DropOp::FindSoldOut { buyer, quantity },
            PurchaseResult::LimitReached => DropOp::FindLimit { buyer, quantity },
        };
        // One without an answer is here because its order was found, so it did happen.
        let returned_at = Some(purchase.returned_ns.unwrap_or(u64::MAX));
        operations.push(Operation { op: done, invoked_at: purchase.invoked_ns, returned_at });
    }
    for read in history.live_stock_reads().filter(|read| read.linearizable) {
        let DropHistory { operations, .. } = by_drop.entry(&read.drop_id).or_default();
        let done = DropOp::See { available: read.available, taken: read.taken };
        operations.push(Operation { op: done, invoked_at: read.invoked_ns, returned_at: Some(read.returned_ns) });
    }
    let offers: BTreeMap<&str, &Offer> = history.offers().map(|offer| (offer.drop_id.as_str(), offer)).collect();
    let (mut violations, mut searched, mut too_many) = (Vec::new(), 0, 0);
    for (drop_id, DropHistory { buyers, operations }) in by_drop {
        let Some(offer) = offers.get(drop_id).filter(|offer| offer.stock <= UNITS_MAX) else { continue };
        let model = DropModel { stock: offer.stock, limit: offer.per_customer_limit, buyers: buyers.len() };
        match search(&model, &operations, STATES_MAX) {
            SearchResult::Linearizable => searched += 1,
            SearchResult::LimitReached => too_many += 1,
            SearchResult::NotLinearizable { stuck } => {
                let Operation { op: done, invoked_at: called, returned_at: returned } = &operations[stuck];
                violations.push(format!(
                    "{drop_id}: its {} operations are not linearizable; stuck at {done:?}, called at \
                     {called} ns, answered at {returned:?}",
                    operations.len()
                ));
            }
        }
    }
    if violations.is_empty() && too_many * 20 > searched {
        return Verdict::Unproven {
            why: format!("{too_many} drops were too complex to check, {searched} were checked"),
        };
    }
    Verdict::from_violations(violations, searched, "small drop")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checker::sample::{Edit, attempt, good, key_read, live_stock_read};
    use livedrop_harness::history::Record;
    use livedrop_harness::outcome::Outcome;

    fn see(invoked_ns: u64, available: u64) -> Record {
        live_stock_read(invoked_ns, 10, available, 3 - available)
    }

    #[test]
    fn a_linearizable_history_passes() {
        assert_eq!(check(&good().with(see(0, 2)).with(see(5, 0))), Verdict::Holds { examined: 1 });
    }

    #[test]
    fn a_stale_read_is_reported() {
        assert!(matches!(check(&good().with(see(5, 1))), Verdict::Broken { .. }));
    }

    #[test]
    fn a_premature_rejection_is_reported() {
        let sold_out = Outcome::Rejected { status: 409, code: "sold_out".into(), index: 9 };
        let history = good().without(|record| matches!(record, Record::Attempt(it) if it.key == "k3"));
        // One unit is left, so the rejections of k4 and of this one are wrong.
        assert!(matches!(check(&history.with(attempt("usr_6", "k6", 1, sold_out))), Verdict::Broken { .. }));
    }

    #[test]
    fn an_unanswered_purchase_whose_order_exists_needs_a_unit() {
        let history = good().with(attempt("usr_6", "k6", 1, Outcome::Unknown { reason: "gone".into() }));
        assert_eq!(check(&history), Verdict::Holds { examined: 1 });
        assert!(matches!(check(&history.with(key_read(1, "usr_6", "k6", Some("ord_6")))), Verdict::Broken { .. }));
    }

    #[test]
    fn a_run_without_drops_is_unproven() {
        assert!(matches!(check(&History::default()), Verdict::Unproven { .. }));
    }
}
