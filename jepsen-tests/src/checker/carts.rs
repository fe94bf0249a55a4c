//! Carts have the lines that their buyers were told, and once all have ended, the sold units of each item are those of
//! the confirmed carts and none is held. Needs a load without refunds by the seller.

use std::collections::BTreeMap;

use livedrop_harness::workload::cart_load::{FinalCart, NodeCounts};
use livedrop_harness::workload::carts::ItemCounts;

use crate::checker::Verdict;

pub fn check(carts: &[FinalCart], nodes: &[NodeCounts]) -> Verdict {
    let (mut violations, mut sold) = (Vec::new(), BTreeMap::<&str, u64>::new());
    for FinalCart { report, lines, acknowledged } in carts {
        if let Some(acknowledged) = acknowledged.as_ref().filter(|acknowledged| *acknowledged != lines) {
            violations.push(format!("{} has {lines:?}, but {acknowledged:?} were acknowledged", report.order_id));
        }
        for (sku, units) in lines.iter().filter(|_| report.status == "confirmed") {
            *sold.entry(sku).or_default() += units;
        }
    }
    for (node, items) in nodes {
        for (sku, counts @ ItemCounts { stock, available, held, sold: counted }) in items {
            let bought = sold.get(sku.as_str()).copied().unwrap_or(0);
            if *held != 0 || *counted != bought || available + counted != *stock {
                violations.push(format!("{sku}: carts hold none and have bought {bought}; node {node} has {counts:?}"));
            }
        }
    }
    // Only a cart with several lines that ends unpaid shows whether all of them are released.
    let has_released = carts.iter().any(|cart| cart.lines.len() > 1 && cart.report.status != "confirmed");
    let examined = if has_released && !nodes.is_empty() { carts.len() } else { 0 };
    Verdict::from_violations(violations, examined, "unpaid carts with several lines")
}

#[cfg(test)]
mod tests {
    use livedrop_harness::workload::carts::Lines;
    use livedrop_harness::workload::payments::OrderReport;

    use super::*;

    /// A cart with one unit each of `a` and `b`.
    fn cart(status: &str) -> FinalCart {
        let lines = Lines::from([("a".into(), 1), ("b".into(), 1)]);
        let report = OrderReport { order_id: format!("ord_{status}"), status: status.into(), amount: 9, refunded: 0 };
        FinalCart { report, acknowledged: Some(lines.clone()), lines }
    }

    /// One node, on which one unit of `a` is sold.
    fn with_b(held: u64, sold: u64) -> [NodeCounts; 1] {
        let counts = |held, sold| ItemCounts { stock: 5, available: 5 - held - sold, held, sold };
        [(1, BTreeMap::from([("a".into(), counts(0, 1)), ("b".into(), counts(held, sold))]))]
    }

    #[test]
    fn counts_must_be_those_of_the_confirmed_carts() {
        let carts = [cart("confirmed"), cart("expired")];
        assert_eq!(check(&carts, &with_b(0, 1)), Verdict::Holds { examined: 2 });
        assert!(matches!(check(&carts, &with_b(1, 1)), Verdict::Broken { .. }), "a line was not released");
        assert!(matches!(check(&carts, &with_b(0, 0)), Verdict::Broken { .. }), "a line was not sold");
    }

    #[test]
    fn a_lost_change_is_reported_unless_its_outcome_was_unknown() {
        let mut carts = [cart("confirmed"), cart("expired")];
        carts[1].acknowledged = Some(Lines::from([("a".into(), 2)]));
        assert!(matches!(check(&carts, &with_b(0, 1)), Verdict::Broken { .. }));
        carts[1].acknowledged = None;
        assert!(check(&carts, &with_b(0, 1)).holds());
    }

    #[test]
    fn a_run_without_an_unpaid_cart_is_unproven() {
        assert!(matches!(check(&[cart("confirmed")], &with_b(0, 1)), Verdict::Unproven { .. }));
    }
}
