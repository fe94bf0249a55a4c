//! Payments agree with their orders, and the drop statistics with both.

use std::collections::BTreeMap;

use super::Violation;
use crate::books::payments;
use crate::books::payments::{Payment, Stage};
use crate::selling::orders;
use crate::selling::orders::{Bill, DropStats, Line, Order, RateSum, Status};
use crate::{DropId, OrderId, View};

/// How the units of an order are accounted for, except for those that were refunded while others were kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum UnitsState {
    Held,
    Sold,
    /// Released: for sale again, or sold to another buyer.
    Released,
}

impl UnitsState {
    /// The units of a line that are held or sold, and count against limits.
    pub(super) fn counted(self, line: &Line) -> u32 {
        match self {
            UnitsState::Held | UnitsState::Sold => line.quantity - line.restocked_units,
            // Units that were refunded before, and not restocked, stay sold.
            UnitsState::Released => line.refunded_units - line.restocked_units,
        }
    }
}

/// How the units of an order must be accounted for.
pub(super) fn units_state(order: &Order, payment: Option<&Payment>) -> UnitsState {
    match order.status {
        Status::Reserved | Status::Paying => UnitsState::Held,
        Status::Confirmed => UnitsState::Sold,
        Status::Cancelled | Status::Expired | Status::Failed => UnitsState::Released,
        // A late charge of a cancelled payment: the units were released before.
        Status::Refunding | Status::Refunded if payment.is_none_or(|payment| payment.cancel_reason.is_some()) => {
            UnitsState::Released
        }
        Status::Refunding if payment.is_some_and(|payment| payment.units_restocked == Some(true)) => {
            UnitsState::Released
        }
        Status::Refunding => UnitsState::Sold,
        Status::Refunded => match payment.is_some_and(|payment| payment.refunds.iter().any(|refund| refund.restock)) {
            true => UnitsState::Released,
            false => UnitsState::Sold,
        },
    }
}

/// Checks that orders and payments agree, no refund exceeds its charge, and every open payment is in the index.
pub(super) fn check(view: &dyn View, orders: &[Order], payments: &BTreeMap<OrderId, Payment>) -> Result<(), Violation> {
    let mut with_payment = 0;
    for order in orders {
        let payment = payments.get(&order.id);
        with_payment += usize::from(payment.is_some());
        let violation = |rule| Err(Violation::Payment { order: order.id, rule });
        if !status_matches(order.status, payment) {
            return violation("the order's status matches its payment's stage");
        }
        if order.lines().any(|line| line.restocked_units > line.refunded_units || line.refunded_units > line.quantity) {
            return violation("no more units are refunded than ordered, and no more restocked than refunded");
        }
        if order.stored_bill.as_ref().is_some_and(|bill| !is_bill_of(bill, order)) {
            return violation("its bill has its lines");
        }
        let Some(payment) = payment else { continue };
        if payment.refunds.iter().filter_map(|refund| refund.units).sum::<u32>() != order.units() - order.units_left() {
            return violation("its refunds are of as many units as the order counts");
        }
        let of_line = |sku: &str| -> u32 { payment.refunds.iter().map(|refund| refund.units_of(order, sku)).sum() };
        if order.lines().any(|line| line.refunded_units != of_line(line.sku)) {
            return violation("its refunds name the lines that count them");
        }
        // After a decline, the buyer may have chosen another country or other lines.
        if payment.amount != order.amount() && payment.stage != Stage::Declined {
            return violation("its amount is the order's");
        }
        if payment.added_tax.unwrap_or(0) != order.added_tax() && payment.stage != Stage::Declined {
            return violation("its added tax is the order's");
        }
        if payment.refund_requested() > payment.charged() {
            return violation("the refunds do not exceed the charge");
        }
        if order.stored_bill.as_ref().is_some_and(|bill| !are_refunds_within(bill, payment)) {
            return violation("its refunds and what they leave add up to the net and the tax of its bill");
        }
        let is_all_requested = payment.refund_requested() == payment.charged() && !payment.refunds.is_empty();
        let has_ended = matches!(order.status, Status::Refunding | Status::Refunded);
        if has_ended && !is_all_requested {
            return violation("an order is refunding or refunded only if all its money was requested");
        }
        if is_all_requested && !has_ended && order.units_left() == 0 {
            return violation("an order ends when neither money nor units are left");
        }
        if (order.status == Status::Refunded) != (has_ended && payment.open_refunds().next().is_none()) {
            return violation("the order is refunded if the full refund is done");
        }
        if payment.refunds_before_withdrawal.is_some_and(|count| count as usize > payment.refunds.len()) {
            return violation("the refunds before its withdrawal exist");
        }
        if payment.stall.is_some() && payment.due_refunds().next().is_none() {
            return violation("only refunds that are due are stalled");
        }
        if payment.late_charges().any(|late| late.refund_requested() != late.charged()) {
            return violation("a redirect that was approved too late is refunded in full");
        }
        let involves_gateway = payment.settlement.is_some() || payment.intent_id.is_some() || payment.dispute.is_some();
        let is_open = payment.stage != Stage::Charged || payment.open_refunds().next().is_some();
        if payment.is_outside() && (involves_gateway || is_open) {
            return violation("what was paid outside the shop has no fee, and waits for no gateway");
        }
        let cancelled = matches!(payment.stage, Stage::Cancelling | Stage::Closed | Stage::Abandoned);
        if cancelled && payment.cancel_reason.is_none() {
            return violation("a cancelled payment has a reason");
        }
        if (payment.stage == Stage::Cancelling) != payment.give_up_at.is_some() {
            return violation("the wait for the gateway is limited while it is cancelled");
        }
        if (payment.stage == Stage::RequiresAction) != payment.next_action.is_some() {
            return violation("there is a URL if the buyer has to authenticate");
        }
    }
    if with_payment != payments.len() {
        return Err(Violation::Counted { what: "payments of orders", counted: payments.len(), summed: with_payment });
    }
    let open: Vec<OrderId> = payments::open(view, None, usize::MAX)?.iter().map(|open| open.order_id).collect();
    if !open.iter().eq(payments.values().filter(|payment| payment.needs_gateway()).map(|payment| &payment.order_id)) {
        return Err(Violation::OpenPayments { marked: open });
    }
    let owed = payments::with_undeliverable_refund(view, None, usize::MAX)?;
    if !owed.iter().eq(payments.values().filter(|payment| payment.undeliverable() > 0)) {
        return Err(Violation::OpenPayments { marked: owed.iter().map(|payment| payment.order_id).collect() });
    }
    let watched = payments::watched(view, None, usize::MAX)?;
    if !watched.iter().eq(payments.values().filter(|payment| payment.is_watched())) {
        return Err(Violation::OpenPayments { marked: watched.iter().map(|payment| payment.order_id).collect() });
    }
    check_stats(view, orders, payments)
}

fn is_bill_of(bill: &Bill, order: &Order) -> bool {
    bill.lines.iter().map(|line| line.charge.amount).eq(order.lines().map(|line| line.amount().amount))
}

fn are_refunds_within(bill: &Bill, payment: &Payment) -> bool {
    let mut parts = payments::kept_rates(bill, &payment.refunds);
    for refund in &payment.refunds {
        let rates = payments::refund_rates(bill, payment, refund);
        if rates.iter().map(RateSum::gross).sum::<u64>() != refund.amount {
            return false;
        }
        parts.extend(rates);
    }

    let gross: u64 = parts.iter().map(RateSum::gross).sum();
    let tax: u64 = parts.iter().map(|part| part.tax).sum();
    gross == bill.total() && tax == bill.tax()
}

/// Whether an order with this status may have this payment, or none.
fn status_matches(status: Status, payment: Option<&Payment>) -> bool {
    let Some(payment) = payment else {
        return matches!(status, Status::Reserved | Status::Cancelled | Status::Expired);
    };
    let ended = payment.cancel_reason.map(|end| end.order_status());
    match payment.stage {
        Stage::Creating | Stage::Confirming | Stage::RequiresAction | Stage::Unknown | Stage::Cancelling => {
            status == Status::Paying
        }
        Stage::Closed | Stage::Abandoned => Some(status) == ended,
        Stage::Declined => matches!(status, Status::Reserved | Status::Cancelled | Status::Expired),
        Stage::Charged if ended.is_some() => matches!(status, Status::Refunding | Status::Refunded),
        Stage::Charged => matches!(status, Status::Confirmed | Status::Refunding | Status::Refunded),
    }
}

/// Checks that the statistics of each drop match its orders.
fn check_stats(view: &dyn View, orders: &[Order], payments: &BTreeMap<OrderId, Payment>) -> Result<(), Violation> {
    let mut summed: BTreeMap<DropId, DropStats> = BTreeMap::new();
    for order in orders {
        let stats = summed.entry(order.drop_id).or_default();
        let payment = payments.get(&order.id);
        // The first final status counts: a cancelled order stays cancelled, even if a charge arrived later.
        let ended = payment.and_then(|payment| payment.cancel_reason).map(|end| end.order_status());
        match ended.filter(|_| order.status.is_final() || order.status == Status::Refunding).unwrap_or(order.status) {
            Status::Reserved | Status::Paying => {}
            Status::Failed => stats.failed_orders += 1,
            Status::Expired => stats.expired_orders += 1,
            Status::Cancelled => stats.cancelled_orders += 1,
            status @ (Status::Confirmed | Status::Refunding | Status::Refunded) => {
                stats.confirmed_orders += 1;
                stats.confirmed_units += u64::from(order.units());
                // Saturating, like the stored value.
                stats.revenue = stats.revenue.saturating_add(order.amount().amount);
                stats.refunded = stats.refunded.saturating_add(payment.map_or(0, Payment::refunded));
                stats.refunded_units += u64::from(order.units() - order.units_left());
                if status == Status::Refunded {
                    stats.refunded_orders += 1;
                    stats.refunded_units += u64::from(order.units_left());
                }
            }
        }
    }
    for (drop, summed) in summed {
        let counted = orders::stats(view, drop)?;
        if counted != summed {
            let (counted, summed) = (Box::new(counted), Box::new(summed));
            return Err(Violation::Stats { drop, counted, summed });
        }
        let minutes = orders::minute_buckets(view, drop, 0, usize::MAX)?;
        let in_minutes = minutes.iter().fold((0, 0, 0_u64), |(orders, units, revenue), (_, minute)| {
            (orders + minute.confirmed_orders, units + minute.confirmed_units, revenue.saturating_add(minute.revenue))
        });
        if in_minutes != (summed.confirmed_orders, summed.confirmed_units, summed.revenue) {
            return Err(Violation::Minutes { drop });
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checking::invariants;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::storage::{codec, keys};

    /// Corrupts the payment of a paid order and checks the state.
    fn check_with_payment(change: impl FnOnce(&mut Payment)) -> Result<(), Violation> {
        let mut machine = Machine::with_drop(5);
        machine.paid(1, 1, 1);
        let mut payment = machine.payment(1);
        change(&mut payment);
        machine.view.0.insert(keys::of_id(keys::PAYMENT, payment.order_id.bytes()).to_vec(), codec::encode(&payment));
        invariants::check(&machine.view)
    }

    #[test]
    fn confirmed_order_without_a_charge_is_detected() {
        assert!(check_with_payment(|_| {}).is_ok());
        for stage in [Stage::Closed, Stage::Unknown] {
            assert!(matches!(check_with_payment(|payment| payment.stage = stage), Err(Violation::Payment { .. })));
        }
    }

    #[test]
    fn refunds_above_the_charge_are_detected() {
        let refund = payments::Refund {
            number: 1,
            amount: 5_000,
            restock: false,
            attempt: 1,
            requested_at: crate::Timestamp(1_000_000),
            refund_id: None,
            done_at: None,
            units: None,
            was_returned: None,
            manual_amount: None,
            shipping: None,
            undeliverable: None,
            given_up_for: None,
            rates: None,
            overpaid: None,
            units_cost: None,
            is_for_free_shipping: None,
            reduced_lines: None,
            keeps_shipping: None,
            pending_since: None,
            reversal: None,
            came_back: None,
            lines: None,
        };
        assert!(matches!(check_with_payment(|payment| payment.refunds.push(refund)), Err(Violation::Payment { .. })));
    }

    #[test]
    fn wrong_count_of_refunded_units_is_detected() {
        for (refunded_units, restocked_units) in [(Some(1), None), (Some(3), None), (Some(1), Some(2))] {
            let mut machine = Machine::with_drop(5);
            let (order, _) = machine.paid(1, 1, 2);
            let order = Order { refunded_units, restocked_units, ..order };
            machine.view.0.insert(keys::of_id(keys::ORDER, order.id.bytes()).to_vec(), codec::encode(&order));
            assert!(matches!(invariants::check(&machine.view), Err(Violation::Payment { .. })));
        }
    }

    #[test]
    fn open_payment_missing_from_the_index_is_detected() {
        let mut machine = Machine::with_drop(5);
        let (order, _) = machine.confirming(1, 1, 1);
        machine.view.0.remove(&keys::of_id(keys::PAYMENT_OPEN, order.id.bytes())[..]);
        assert!(matches!(invariants::check(&machine.view), Err(Violation::OpenPayments { .. })));
    }

    #[test]
    fn sale_missing_from_the_stats_is_detected() {
        let mut machine = Machine::with_drop(5);
        machine.paid(1, 1, 1);
        machine.view.0.remove(&keys::of_id(keys::DROP_STATS, drop(1).drop_id.bytes())[..]);
        assert!(matches!(invariants::check(&machine.view), Err(Violation::Stats { .. })));
    }
}
