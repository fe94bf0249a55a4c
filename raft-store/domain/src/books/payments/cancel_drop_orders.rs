use super::cancel::request_cancellation;
use super::{CancelReason, Payment, RefundQuote, refund, table};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{self, LineUnits, Order, Status};
use crate::{Entry, FatalError, Feature};

/// Cancels an order of a cancelled drop: held units are released, and a charge is refunded.
///
/// Emits `Cancelled`, or `Due` if the gateway must be asked first.
pub(crate) fn cancel_drop_order(tx: &mut Tx, entry: &Entry, order: Order) -> Result<(), FatalError> {
    match order.status {
        Status::Reserved => {
            orders::release_units(tx, entry, order, Status::Cancelled)?;
        }
        Status::Paying => {
            let payment = table::get_existing(tx, &order)?;
            request_cancellation(tx, entry, order, payment, CancelReason::DropCancelled)?;
        }
        Status::Confirmed => {
            // Orders that were confirmed before payments existed have none, and nothing is refunded.
            let Some(before) = table::get(tx, order.id)? else { return Ok(()) };
            // Ticks read many orders at once, and those that were cancelled since have left its parcel.
            let order = if order.joined_by().is_empty() { order } else { orders::get(tx, order.id)?.unwrap_or(order) };
            let has_delivered_units = order.lines().any(|line| line.undelivered_units() < line.units_left());
            if has_delivered_units && tx.has(Feature::MovedUnits) {
                return refund_delivered(tx, entry, order, before);
            }
            let (_, payment) = refund::refund_remaining(tx, entry, order, before.clone(), true)?;
            table::put(tx, entry, payment, Some(&before));
        }
        Status::Cancelled | Status::Expired | Status::Failed | Status::Refunding | Status::Refunded => {}
    }
    Ok(())
}

/// Refunds all of an order whose buyer has some units. These stay sold, and only the others come back.
fn refund_delivered(tx: &mut Tx, entry: &Entry, order: Order, payment: Payment) -> Result<(), FatalError> {
    let undelivered = order.lines().filter(|line| line.undelivered_units() > 0);
    let lines: Vec<LineUnits> =
        undelivered.map(|line| LineUnits { sku: line.sku.to_owned(), units: line.undelivered_units() }).collect();
    let restock = !lines.is_empty();
    let quote = RefundQuote { amount: refund::refundable(&payment), lines, ends_order: true, ..RefundQuote::default() };
    refund::request_refund(tx, entry, order, payment, quote, restock)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::{ItemizedRefund, Outcome, RefundItems, RefundOutcome, ReportRefund, Stage};
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, change_status};
    use crate::selling::drops;
    use crate::selling::shipping::{NewParcel, Ship};

    fn cancel_drop(machine: &mut Machine) {
        machine.run(drops::Command::Cancel(change_status())).expect("it is live");
    }

    #[test]
    fn every_order_of_a_cancelled_drop_is_cancelled_or_refunded() {
        let mut machine = Machine::with_drop(10);
        machine.place(1, 1, 1).expect("there are ten");
        machine.place(2, 2, 1).expect("there are ten");
        machine.pay(2, 2).expect("it is reserved");
        machine.confirming(3, 3, 1);
        machine.paid(4, 4, 2);
        machine.place(5, 5, 1).expect("there are ten");
        machine.cancel(5, 5).expect("it is reserved");
        cancel_drop(&mut machine);
        machine.tick();

        let statuses = |machine: &Machine| [1, 2, 3, 4, 5].map(|order| machine.order(order).status);
        use Status::*;
        assert_eq!(statuses(&machine), [Cancelled, Cancelled, Paying, Refunding, Cancelled]);
        assert_eq!(
            (machine.payment(3).stage, machine.payment(3).cancel_reason),
            (Stage::Cancelling, Some(CancelReason::DropCancelled))
        );
        assert_eq!(machine.counts(), (7, 1, 2));
        machine.report(3, Outcome::Canceled).expect("the attempt is current");
        let done = RefundOutcome::Done { refund_id: "re_1".into() };
        let report = ReportRefund { order_id: machine.order(4).id, number: 1, attempt: 1, result: done };
        machine.run(crate::books::payments::Command::ReportRefund(report)).expect("the attempt is current");
        assert_eq!(statuses(&machine), [Cancelled, Cancelled, Cancelled, Refunded, Cancelled]);
        assert_eq!(machine.counts(), (10, 0, 0));
    }

    #[test]
    fn money_that_was_kept_for_restocked_units_is_refunded_too() {
        let mut machine = Machine::with_parcels(1);
        let (order, payment) = machine.paid_parcel(1, 1, 1);
        let without_money = ItemizedRefund {
            order_id: order.id,
            creator_id: None,
            items: RefundItems { units: Some(1), shipping: false, amount: Some(0), ..RefundItems::default() },
            restock: true,
            expected_refundable: None,
            lines: None,
            expected_amount: None,
        };
        machine.run(without_money).expect("it is confirmed");
        assert_eq!(machine.counts(), (1, 0, 0));
        cancel_drop(&mut machine);
        machine.tick();
        let last_refund = machine.payment(1).refunds.pop();
        assert_eq!(last_refund.map(|refund| refund.amount), Some(refund::refundable(&payment)));
    }

    #[test]
    fn shipped_units_of_a_cancelled_drop_stay_sold() {
        for shipped in 1..=3 {
            let mut machine = Machine::with_parcels(5);
            let (order, _) = machine.paid_parcel(1, 1, 3);
            let lines = Some(vec![LineUnits { sku: order.sku.clone(), units: shipped }]);
            let parcels = vec![NewParcel { lines, ..NewParcel::new(order.id, "DHL", None) }];
            machine.run(Ship { creator_id: change_status().creator_id, parcels }).expect("it is confirmed");
            cancel_drop(&mut machine);
            machine.tick();
            let result = RefundOutcome::Done { refund_id: "re_1".into() };
            let report = ReportRefund { order_id: order.id, number: 1, attempt: 1, result };
            machine.run(crate::books::payments::Command::ReportRefund(report)).expect("the attempt is current");
            let sold = u64::from(shipped);
            assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, (5 - sold, 0, sold)));
        }
    }

    #[test]
    fn orders_of_a_cancelled_drop_are_cancelled_in_bounded_ticks() {
        let mut machine = Machine::with_drop(10);
        for order in 1..=5 {
            machine.place(order, 1, 1).expect("there are ten");
        }
        cancel_drop(&mut machine);
        let mut held = Vec::new();
        while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
            machine.tick_with(2);
            held.push(machine.counts().1);
        }
        assert_eq!(held, [3, 1, 0]);
        assert_eq!(machine.event_count("Cancelled"), 6, "five orders and a drop");
    }

    #[test]
    fn cancelled_drop_without_orders_leaves_nothing_due() {
        let mut machine = Machine::with_drop(10);
        cancel_drop(&mut machine);
        // One tick finds that nobody is to be told.
        machine.tick();
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
    }

    #[test]
    fn earlier_cancel_reason_is_kept() {
        let mut machine = Machine::with_drop(10);
        machine.confirming(1, 1, 1);
        machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
        cancel_drop(&mut machine);
        machine.tick();
        assert_eq!(machine.payment(1).cancel_reason, Some(CancelReason::Declined));
    }
}
