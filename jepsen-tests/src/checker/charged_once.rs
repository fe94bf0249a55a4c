//! No order is charged twice, and the payments reconcile: charges minus refunds in the gateway's ledger are exactly
//! what the shop reports as paid.

use std::collections::BTreeMap;

use livedrop_harness::gateway::ledger::{MovementKind, PaymentLedger};
use livedrop_harness::workload::payments::OrderReport;

use crate::checker::Verdict;

/// The totals of one payment in the ledger.
#[derive(Default)]
struct PaymentTotals {
    charges: u64,
    charged: u64,
    refunded: u64,
}

/// The payments of one order in the ledger, by their ids.
type Payments<'a> = BTreeMap<&'a str, PaymentTotals>;

pub fn check(ledger: &PaymentLedger, orders: &[OrderReport]) -> Verdict {
    let mut by_order: BTreeMap<&str, Payments> = BTreeMap::new();
    for movement in &ledger.movements {
        let taken = by_order.entry(&movement.order_id).or_default().entry(&movement.intent_id).or_default();
        match movement.kind {
            MovementKind::Charge => {
                taken.charges += 1;
                taken.charged += movement.amount;
            }
            MovementKind::Refund => taken.refunded += movement.amount,
            MovementKind::RefundFailed => taken.refunded -= movement.amount,
        }
    }
    let mut violations = Vec::new();
    for order in orders {
        let payments = by_order.remove(order.order_id.as_str()).unwrap_or_default();
        violations.extend(
            violations_of_order(order, &payments).into_iter().map(|what| format!("{}: {what}", order.order_id)),
        );
    }
    let strangers = by_order.keys().map(|order| format!("`{order}` was charged, but the shop has no such order"));
    violations.extend(strangers);
    Verdict::from_violations(violations, orders.len(), "orders")
}

fn violations_of_order(order: &OrderReport, payments: &Payments) -> Vec<String> {
    let mut violations = Vec::new();
    for (intent, taken) in payments {
        if taken.charges > 1 {
            violations.push(format!("{intent} was charged {} times", taken.charges));
        }
        if taken.refunded > taken.charged {
            violations.push(format!("{intent}: {} of {} charged were refunded", taken.refunded, taken.charged));
        }
    }
    let kept = payments.values().filter(|taken| taken.charged > taken.refunded).count();
    if kept > 1 {
        violations.push(format!("{kept} payments were charged for it, without a refund"));
    }
    let charged: u64 = payments.values().map(|taken| taken.charged).sum();
    let refunded: u64 = payments.values().map(|taken| taken.refunded).sum();
    // What must be refunded for this order, besides what the shop reports as refunded.
    let paid = match order.status.as_str() {
        "confirmed" | "refunded" => order.amount,
        "failed" | "expired" | "cancelled" | "reserved" => order.refunded,
        unsettled => {
            violations.push(format!("it is still {unsettled}"));
            return violations;
        }
    };
    if charged != paid || refunded != order.refunded {
        let OrderReport { status, amount, refunded: says, .. } = order;
        violations.push(format!(
            "it is {status} at {amount} with {says} refunded; the gateway charged {charged} and refunded {refunded}"
        ));
    }
    if order.status == "refunded" && order.refunded != order.amount {
        violations.push(format!("it is refunded, but only {} of {} were", order.refunded, order.amount));
    }
    violations
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use livedrop_harness::gateway::ledger::Movement;

    fn order(order_id: &str, status: &str, refunded: u64) -> OrderReport {
        OrderReport { order_id: order_id.to_owned(), status: status.to_owned(), amount: 4_999, refunded }
    }

    fn movement(kind: MovementKind, order: &str, intent: &str, amount: u64) -> Movement {
        let (order_id, intent_id) = (order.to_owned(), intent.to_owned());
        Movement { at: Duration::ZERO, kind, intent_id, order_id, amount, currency: "eur".to_owned() }
    }

    /// ord_1 is paid, ord_2 refunded, ord_3 refunded in part, ord_4 declined.
    fn good() -> (PaymentLedger, Vec<OrderReport>) {
        let movements = vec![
            movement(MovementKind::Charge, "ord_1", "pi_1", 4_999),
            movement(MovementKind::Charge, "ord_2", "pi_2", 4_999),
            movement(MovementKind::Refund, "ord_2", "pi_2", 4_999),
            movement(MovementKind::Charge, "ord_3", "pi_3", 4_999),
            movement(MovementKind::Refund, "ord_3", "pi_3", 500),
        ];
        let orders = vec![
            order("ord_1", "confirmed", 0),
            order("ord_2", "refunded", 4_999),
            order("ord_3", "confirmed", 500),
            order("ord_4", "failed", 0),
        ];
        (PaymentLedger { movements }, orders)
    }

    #[track_caller]
    fn expect_violation(ledger: &PaymentLedger, orders: &[OrderReport], says: &str) {
        match check(ledger, orders) {
            Verdict::Broken { violations } => {
                assert!(violations.iter().any(|line| line.contains(says)), "{violations:?}")
            }
            other => panic!("{other}"),
        }
    }

    #[test]
    fn matching_ledger_and_orders_pass() {
        let (ledger, orders) = good();
        assert_eq!(check(&ledger, &orders), Verdict::Holds { examined: 4 });
    }

    #[test]
    fn every_kind_of_double_charge_is_reported() {
        let (mut ledger, orders) = good();
        ledger.movements.push(movement(MovementKind::Charge, "ord_1", "pi_1", 4_999));
        expect_violation(&ledger, &orders, "charged 2 times");
        let (mut ledger, orders) = good();
        ledger.movements.push(movement(MovementKind::Charge, "ord_1", "pi_9", 4_999));
        expect_violation(&ledger, &orders, "2 payments were charged");
    }

    #[test]
    fn a_wrong_amount_is_reported() {
        for amount in [4_998, 5_000] {
            let (mut ledger, orders) = good();
            ledger.movements[0].amount = amount;
            expect_violation(&ledger, &orders, "ord_1: it is confirmed at 4999");
        }
    }

    #[test]
    fn a_charge_for_a_failed_order_is_reported() {
        for status in ["failed", "expired", "cancelled", "reserved"] {
            let (mut ledger, mut orders) = good();
            orders[3].status = status.to_owned();
            ledger.movements.push(movement(MovementKind::Charge, "ord_4", "pi_4", 4_999));
            expect_violation(&ledger, &orders, "ord_4");
        }
    }

    #[test]
    fn a_confirmed_order_without_a_charge_is_reported() {
        let (mut ledger, orders) = good();
        ledger.movements.remove(0);
        expect_violation(&ledger, &orders, "the gateway charged 0");
    }

    #[test]
    fn a_refund_larger_than_the_charge_is_reported() {
        let (mut ledger, orders) = good();
        ledger.movements.push(movement(MovementKind::Refund, "ord_2", "pi_2", 4_999));
        expect_violation(&ledger, &orders, "9998 of 4999 charged were refunded");
    }

    #[test]
    fn refunds_on_one_side_only_are_reported() {
        let (mut ledger, orders) = good();
        ledger.movements.push(movement(MovementKind::Refund, "ord_1", "pi_1", 1));
        expect_violation(&ledger, &orders, "refunded 1");
        let (mut ledger, orders) = good();
        ledger.movements.remove(2);
        expect_violation(&ledger, &orders, "refunded 0");
    }

    #[test]
    fn a_charge_for_an_unknown_order_is_reported() {
        let (mut ledger, orders) = good();
        ledger.movements.push(movement(MovementKind::Charge, "ord_9", "pi_9", 4_999));
        expect_violation(&ledger, &orders, "no such order");
    }

    #[test]
    fn an_unsettled_order_is_reported() {
        for status in ["paying", "refunding"] {
            let (ledger, mut orders) = good();
            orders[0].status = status.to_owned();
            expect_violation(&ledger, &orders, status);
        }
    }

    #[test]
    fn a_run_without_orders_is_unproven() {
        assert!(matches!(check(&PaymentLedger::default(), &[]), Verdict::Unproven { .. }));
    }
}
