//! Refunds of charged payments.

use super::refund_rates::record_rates;
use super::{
    Event, Obstacle, Payment, REFUNDS_MAX, Refund, RefundItems, RefundOutcome, RefundQuote, Refundable, Rejection,
    Reply, ReportRefund, RequestRefund, history, kept_shipping, outside, reversal, stall, table, undeliverable,
    version_4, version_5,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders::{LineUnits, Order, Status, UnitsAfterRefund};
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, FatalError, Feature, Money, Timestamp};

/// Refunds a part of a charge, some units without their postage, or all that remains, for the creator of the drop or an
/// operator. Some units are for sale again at once; the gateway is asked until the refund is done. Only nodes of 0.8.0 and
/// earlier propose this command.
///
/// Rejects, in this order: `NotFound` (also for everybody else), `WrongStatus`, `Disputed`, `BadUnits`,
/// `LinesRequired`, `BadAmount`, `RestockNeedsAll`, `RestockShipped` (if it was collected), `TooManyRefunds`. Emits
/// `Due`; without money `Refunded` or `PartiallyRefunded`.
pub(super) fn refund(tx: &mut Tx, entry: &Entry, command: RequestRefund) -> Result<Reply, ApplyError> {
    if !tx.has(Feature::GivenUpUnits) {
        return version_5::refund(tx, entry, command);
    }

    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let drop = drops::get(tx, order.drop_id)?;
    let is_allowed = command.is_operator || drop.is_some_and(|drop| drop.creator_id == command.requested_by);
    ensure(is_allowed, Rejection::NotFound)?;
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    // Orders that were confirmed before payments existed have none.
    let before = table::get(tx, order.id)?.ok_or(Rejection::WrongStatus { status: order.status })?;
    ensure(!before.is_disputed(), Rejection::Disputed)?;
    let refundable = Refundable::read(tx, order, before)?;
    let Refundable { order, payment, .. } = &refundable;
    ensure(command.units.is_none() || command.amount.is_none(), Rejection::BadUnits { left: order.units_left() })?;
    // Here the last units return all that is left, also the shipping cost of an order that was shipped.
    let units = command.units.filter(|units| *units == 0 || *units != order.units_left());
    let items = RefundItems { units, amount: command.amount, ..RefundItems::default() };
    let quote = refundable.quote(if command.restock { refundable.with_restock(items, &[]) } else { items }, &[])?;
    ensure(!command.restock || quote.ends_order || !quote.lines.is_empty(), Rejection::RestockNeedsAll)?;
    // Released state versions let this command restock a shipped order, so only pickups are checked.
    ensure(!command.restock || order.collected_at().is_none(), Rejection::RestockShipped)?;
    ensure(payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)?;
    // No rejections from here on.
    Ok(request_refund(tx, entry, refundable.order, refundable.payment, quote, command.restock)?)
}

/// The lines that a mere number of units stands for. Rejects: `BadUnits`, `LinesRequired`.
pub(super) fn units_as_lines(order: &Order, units: u32) -> Result<Vec<LineUnits>, Rejection> {
    let left = order.units_left();
    if !(1..=left).contains(&units) {
        return Err(Rejection::BadUnits { left });
    }
    if units < left && order.has_several_lines() {
        return Err(Rejection::LinesRequired);
    }
    let lines = order.lines().filter(|line| line.units_left() > 0);
    Ok(lines.map(|line| LineUnits { sku: line.sku.to_owned(), units: line.units_left().min(units) }).collect())
}

/// Gives up the units of a quote and requests its money. The units of a full refund are counted and restocked when it
/// completes.
pub(super) fn request_refund(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    before: Payment,
    quote: RefundQuote,
    restock: bool,
) -> Result<Reply, FatalError> {
    if !quote.lines.is_empty() {
        order = tx.undo_sales(quote.came_back, |tx| orders::refund_units(tx, entry, order, &quote.lines, restock))?;
    }
    let restock = restock && quote.lines.is_empty();
    let (order, payment) = begin_refund(tx, entry, order, before.clone(), quote, restock)?;
    let payment = table::put(tx, entry, payment, Some(&before));
    kept_shipping::release(tx, entry, &order)?;

    let number = payment.refunds.len() as u32;
    Ok(Reply::Refunding(order, payment.into(), number))
}

/// The part of the charge without a requested refund.
pub(super) fn refundable(payment: &Payment) -> u64 {
    payment.charged() - payment.refund_requested()
}

/// Requests a refund of the remaining charge. The caller stores the payment.
pub(super) fn refund_remaining(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    payment: Payment,
    restock: bool,
) -> Result<(Order, Payment), FatalError> {
    let quote = RefundQuote { amount: refundable(&payment), ends_order: true, ..RefundQuote::default() };
    begin_refund(tx, entry, order, payment, quote, restock)
}

/// Adds the refund of a quote. The caller gives up its units, and stores the payment.
pub(super) fn begin_refund(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    mut payment: Payment,
    quote: RefundQuote,
    restock: bool,
) -> Result<(Order, Payment), FatalError> {
    let keeps_shipping = (quote.kept_shipping > 0 && tx.has(Feature::Bills)).then_some(true);
    let RefundQuote { amount, lines, reduced_lines, shipping, ends_order, came_back, .. } = quote;
    // The gateway is not asked for a refund without money.
    let done_at = (amount == 0).then_some(entry.now);
    let units = Some(lines.iter().map(|named| named.units).sum::<u32>()).filter(|units| *units > 0);
    let lines = Some(lines).filter(|lines| !lines.is_empty() && order.has_several_lines());
    let shipping = Some(shipping).filter(|shipping| *shipping > 0);
    let reduced_lines = if reduced_lines.is_empty() { None } else { Some(reduced_lines) };
    let mut refund = Refund {
        restock,
        units,
        lines,
        reduced_lines,
        shipping,
        keeps_shipping,
        came_back,
        done_at,
        ..next_refund(entry.now, &payment, amount)
    };
    if payment.is_outside() && amount > 0 {
        outside::record_refund(tx, entry, &order, &mut refund)?;
    }
    let is_done = refund.done_at.is_some();
    let known = payment.refunds.len();
    payment.refunds.push(refund);
    record_rates(tx, &order, &mut payment, known)?;

    if ends_order && is_fully_refunded(&payment) {
        order = complete_refund(tx, entry, order, &payment)?;
    } else if ends_order {
        order = orders::begin_refund(tx, entry, order)?;
    } else if is_done {
        orders::report_partial_refund(tx, &order, Money { amount, ..payment.amount }, units);
    }
    if !is_done {
        tx.emit(Event::Due { order_id: order.id });
    }
    Ok((order, payment))
}

/// The next refund of a payment.
pub(super) fn next_refund(requested_at: Timestamp, payment: &Payment, amount: u64) -> Refund {
    Refund {
        number: payment.refunds.len() as u32 + 1,
        amount,
        restock: false,
        attempt: 1,
        requested_at,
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
    }
}

/// Completes the full refund of an order. Emits `Refunded`.
pub(super) fn complete_refund(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    payment: &Payment,
) -> Result<Order, FatalError> {
    let units = match payment.cancel_reason {
        Some(_) => UnitsAfterRefund::AlreadyReleased,
        // They were restocked by an earlier full refund.
        None if payment.units_restocked == Some(true) => UnitsAfterRefund::NotRestocked,
        None if payment.refunds.iter().any(|refund| refund.restock) => UnitsAfterRefund::Restocked,
        None => UnitsAfterRefund::NotRestocked,
    };
    let came_back = payment.refunds.iter().rfind(|refund| refund.restock).and_then(|refund| refund.came_back);
    tx.undo_sales(came_back, |tx| orders::complete_refund(tx, entry, order, units))
}

/// Records a result of the gateway for a refund. An order that has ended is refunded once the whole charge is. A
/// completed refund that fails later is retried, unless the card cannot receive it or it was [cancelled](reversal).
///
/// Rejects, in this order: `NotFound`, `Stale`. Emits `Refunded` at the end, `PartiallyRefunded` once for each refund
/// before it, and `Due` for a retry or `RefundUndeliverable` instead.
pub(super) fn report_refund(tx: &mut Tx, entry: &Entry, command: ReportRefund) -> Result<Reply, ApplyError> {
    if !tx.has(Feature::UndeliverableRefunds) {
        return version_4::report_refund(tx, entry, command);
    }

    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let before = table::get(tx, order.id)?.ok_or(Rejection::NotFound)?;
    let mut payment = before.clone();
    let refund = payment.refunds.iter_mut().find(|refund| refund.number == command.number);
    let refund = refund.ok_or(Rejection::NotFound)?;
    ensure(refund.attempt == command.attempt, Rejection::Stale { attempt: refund.attempt })?;
    // A late failure must not reopen a refund that the buyer has got in another way.
    let is_settled = tx.has(Feature::StalledRefunds) && refund.is_paid_outside();
    ensure(!is_settled, Rejection::Stale { attempt: refund.attempt })?;
    // No rejections from here on.
    let is_at_gateway = refund.done_at.is_none() || (refund.refund_id.is_some() && !refund.is_by_bank());
    if is_at_gateway && reversal::is_cancellation(tx, &command.result) {
        let (order, payment) = reversal::cancel_refund(tx, entry, order, before, command.number as usize - 1)?;
        return Ok(Reply::Changed(order, payment.into()));
    }

    let gives_up = undeliverable::is_final(refund, &command.result);
    if refund.done_at.is_some() {
        // Refunds of free orders are not known to the gateway.
        let was_returned = matches!(command.result, RefundOutcome::Failed { .. }) && refund.refund_id.is_some();
        if !was_returned {
            return Ok(Reply::Changed(order, before.into()));
        }
        let (order, payment) = reopen_refund(tx, entry, order, before, command.number, gives_up)?;
        return Ok(Reply::Changed(order, payment.into()));
    }
    match command.result {
        RefundOutcome::Done { refund_id } => {
            (refund.refund_id, refund.done_at, refund.manual_amount) = (Some(refund_id), Some(entry.now), None);
        }
        RefundOutcome::DoneManually { refund_id, amount } => {
            (refund.refund_id, refund.done_at) = (Some(refund_id), Some(entry.now));
            refund.manual_amount = Some(amount.min(refund.amount));
        }
        // With the same idempotency key the gateway would return the same result.
        RefundOutcome::Failed { .. } => {
            refund.refund_id = None;
            refund.pending_since = None;
            refund.attempt += 1;
        }
    }
    if gives_up {
        undeliverable::give_up(tx, &order, refund)?;
    }
    // The gateway has paid it after all.
    if tx.has(Feature::StalledRefunds) && refund.done_at.is_some() && !refund.is_paid_outside() {
        refund.resume();
    }
    let done = refund.done_at.map(|_| refund.clone());
    let mut order = order;
    if let Some(refund) = done {
        // A late charge was never counted as a sale.
        if payment.cancel_reason.is_none() {
            orders::record_refund(tx, &order, refund.amount)?;
        }
        if order.status == Status::Refunding && is_fully_refunded(&payment) {
            order = complete_refund(tx, entry, order, &payment)?;
        } else if refund.was_returned.is_none() {
            // Reported amounts can be added up, and a repeated refund was reported before.
            let amount = Money { amount: refund.amount, ..payment.amount };
            orders::report_partial_refund(tx, &order, amount, refund.units);
        }
    } else {
        stall::note(tx, entry, &order, &mut payment, command.number, Obstacle::Refused)?;
    }
    // After a refund that waited for funds, the worker may not look at the next one for hours.
    if payment.account().is_some() && payment.refunded() > before.refunded() && payment.needs_gateway() {
        tx.emit(Event::Due { order_id: order.id });
    }
    let payment = table::put(tx, entry, payment, Some(&before));
    Ok(Reply::Changed(order, payment.into()))
}

/// Makes a refund owed again that was completed and failed later.
pub(super) fn reopen_refund(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    before: Payment,
    number: u32,
    gives_up: bool,
) -> Result<(Order, Payment), FatalError> {
    let mut payment = before.clone();
    let order = reopen(tx, entry, order, &mut payment, number, gives_up)?;
    if payment.needs_gateway() {
        tx.emit(Event::Due { order_id: order.id });
    }
    Ok((order, table::put(tx, entry, payment, Some(&before))))
}

/// The same for a caller who stores the payment.
pub(super) fn reopen(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    payment: &mut Payment,
    number: u32,
    gives_up: bool,
) -> Result<Order, FatalError> {
    let was_counted = payment.cancel_reason.is_none();
    if order.status == Status::Refunded && was_counted && payment.refunds.iter().any(|refund| refund.restock) {
        payment.units_restocked = Some(true);
    }
    let mut amount = 0;
    for refund in payment.refunds.iter_mut().filter(|refund| refund.number == number) {
        history::record_failed_refund(tx, entry, order.id, refund)?;
        (refund.refund_id, refund.done_at, refund.was_returned) = (None, None, Some(true));
        refund.pending_since = None;
        refund.attempt += 1;
        amount += refund.amount;
        if gives_up {
            undeliverable::give_up(tx, &order, refund)?;
        }
    }
    orders::revert_refund(tx, entry, order, amount, was_counted)
}

/// Whether the whole charge was refunded.
pub(super) fn is_fully_refunded(payment: &Payment) -> bool {
    payment.refunded() == payment.charged()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::Command;
    use crate::machine::state_machine::testing::{Machine, change_status, drop};
    use crate::notifying::notifications;
    use crate::{AccountId, Event as AnyEvent, OrderId, Rejection as AnyRejection, Reply as AnyReply};

    const PRICE: u64 = 4_999;

    fn request(amount: Option<u64>, restock: bool) -> RequestRefund {
        let order_id = OrderId::from_u128(1);
        let requested_by = drop(1).creator_id;
        RequestRefund { order_id, requested_by, is_operator: false, amount, restock, units: None }
    }

    fn request_units(units: u32, restock: bool) -> RequestRefund {
        RequestRefund { units: Some(units), ..request(None, restock) }
    }

    fn refund(machine: &mut Machine, request: RequestRefund) -> Result<(Order, Payment, u32), AnyRejection> {
        machine.run(Command::Refund(request)).map(|reply| match reply {
            crate::Reply::Payments(Reply::Refunding(order, payment, number)) => (order, *payment, number),
            other => panic!("not refunding: {other:?}"),
        })
    }

    fn complete(machine: &mut Machine, number: u32) {
        let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
        let report = ReportRefund { order_id: OrderId::from_u128(1), number, attempt: 1, result };
        machine.run(Command::ReportRefund(report)).expect("the attempt is current");
    }

    #[test]
    fn order_is_refunded_once_the_full_refund_is_done() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        let (order, payment, number) = refund(&mut machine, request(None, true)).expect("it is confirmed");
        assert_eq!((order.status, payment.refund_requested(), number), (Status::Refunding, PRICE, 1));
        assert_eq!((machine.counts(), payment.needs_gateway()), ((0, 0, 1), true));
        complete(&mut machine, 1);
        assert_eq!((machine.order(1).status, machine.payment(1).refunded()), (Status::Refunded, PRICE));
        assert_eq!(machine.order(1).version, machine.index, "the version shows that the order changed");
        assert_eq!(
            (machine.counts(), machine.event_count("Refunded"), machine.event_count("Restocked")),
            ((1, 0, 0), 1, 1)
        );
        machine.place(2, 2, 1).expect("it is for sale again");
    }

    #[test]
    fn refund_without_restock_keeps_units_sold() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        refund(&mut machine, request(None, false)).expect("it is confirmed");
        complete(&mut machine, 1);
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, (0, 0, 1)));
    }

    #[test]
    fn partial_refund_leaves_the_order_confirmed() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        let (order, ..) = refund(&mut machine, request(Some(1_000), false)).expect("it is confirmed");
        assert_eq!(order.status, Status::Confirmed);
        let (order, _, number) = refund(&mut machine, request(None, true)).expect("a part is not refunded");
        assert_eq!((order.status, number), (Status::Refunding, 2));
        complete(&mut machine, 2);
        assert_eq!(machine.order(1).status, Status::Refunding, "the first refund is not done");
        assert_eq!(machine.event_count("PartiallyRefunded"), 1);
        complete(&mut machine, 1);
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, (1, 0, 0)));
        let stats = orders::stats(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail");
        assert_eq!((stats.revenue, stats.refunded, stats.refunded_orders, stats.refunded_units), (PRICE, PRICE, 1, 1));
    }

    fn stats(machine: &Machine) -> (u64, u64, u64) {
        let stats = orders::stats(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail");
        (stats.refunded, stats.refunded_orders, stats.refunded_units)
    }

    #[test]
    fn units_are_refunded_one_by_one_and_the_last_with_the_postage() {
        for restock in [false, true] {
            let mut machine = Machine::with_parcels(3);
            machine.paid_parcel(1, 1, 3);
            let back = |units: u64| if restock { (units, 0, 3 - units) } else { (0, 0, 3) };
            for number in [1, 2] {
                let (order, payment, _) =
                    refund(&mut machine, request_units(1, restock)).expect("there are units left");
                assert_eq!((order.status, order.units_left()), (Status::Confirmed, 3 - number));
                assert_eq!(payment.refund_requested(), u64::from(number) * PRICE);
                assert_eq!(machine.counts(), back(number.into()), "they are for sale at once");
                complete(&mut machine, number);
            }
            assert_eq!(stats(&machine), (2 * PRICE, 0, 2));
            let (order, payment, _) = refund(&mut machine, request_units(1, restock)).expect("there is one left");
            assert_eq!((order.status, payment.refund_requested()), (Status::Refunding, 3 * PRICE + 490));
            assert_eq!(machine.counts(), back(2), "the last unit waits for the gateway");
            complete(&mut machine, 3);
            assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, back(3)));
            assert_eq!(stats(&machine), (3 * PRICE + 490, 1, 3));
        }
    }

    #[test]
    fn refund_that_fails_later_restocks_no_unit_twice() {
        for (first_restocks, rest_restocks, counts) in
            [(true, true, (3, 0, 0)), (true, false, (1, 0, 2)), (false, true, (2, 0, 1)), (false, false, (0, 0, 3))]
        {
            let mut machine = Machine::with_parcels(3);
            machine.paid_parcel(1, 1, 3);
            refund(&mut machine, request_units(1, first_restocks)).expect("there are three");
            refund(&mut machine, request(None, rest_restocks)).expect("there are two left");
            complete(&mut machine, 2);
            complete(&mut machine, 1);
            assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, counts));
            for number in [1, 2] {
                report(&mut machine, number, 1, failed()).expect("the attempt is current");
                assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunding, counts));
            }
            assert_eq!(stats(&machine), (0, 0, 1), "the order is not refunded any more");
            for number in [1, 2] {
                report(&mut machine, number, 2, done()).expect("the attempt is current");
            }
            assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, counts));
            assert_eq!(stats(&machine), (3 * PRICE + 490, 1, 3));
        }
    }

    /// The amounts and units of the partial refunds that the buyer is notified of.
    fn reported(machine: &Machine) -> Vec<(u64, Option<u32>)> {
        let all = notifications::all(&machine.view).expect("in-memory reads do not fail").into_iter();
        all.filter_map(|(_, notification)| match notification.event {
            AnyEvent::Orders(orders::Event::PartiallyRefunded { amount, units, .. }) => Some((amount.amount, units)),
            _ => None,
        })
        .collect()
    }

    #[test]
    fn each_partial_refund_is_reported_once_when_it_is_done() {
        let mut machine = Machine::with_parcels(3);
        machine.paid_parcel(1, 1, 3);
        refund(&mut machine, request_units(1, true)).expect("there are three");
        refund(&mut machine, request(Some(500), false)).expect("a part is not refunded");
        report(&mut machine, 1, 1, failed()).expect("the attempt is current");
        assert!(reported(&machine).is_empty(), "none is done");
        report(&mut machine, 1, 2, done()).expect("the attempt is current");
        assert_eq!(reported(&machine), [(PRICE, Some(1))]);
        for (attempt, result) in [(2, done()), (2, failed()), (3, done())] {
            report(&mut machine, 1, attempt, result).expect("the attempt is current");
        }
        assert_eq!(reported(&machine), [(PRICE, Some(1))], "the buyer has got it once");
        // What is left is refunded before the amount.
        refund(&mut machine, request_units(2, true)).expect("there are two left");
        complete(&mut machine, 3);
        assert_eq!(machine.event_count("Refunded"), 0);
        complete(&mut machine, 2);
        assert_eq!(reported(&machine), [(PRICE, Some(1)), (2 * PRICE + 490 - 500, None)]);
        assert_eq!((machine.event_count("Refunded"), machine.counts()), (1, (3, 0, 0)));
    }

    #[test]
    fn refunded_unit_can_be_bought_again_by_a_customer_with_a_limit() {
        let mut machine = Machine::with_product();
        let limited = drops::Schedule { per_customer_limit: 2, ..drop(1) };
        machine.run(drops::Command::Schedule(limited)).expect("the creator is allowed");
        machine.paid(1, 1, 2);
        refund(&mut machine, request_units(1, false)).expect("there are two");
        assert_eq!(machine.place(2, 1, 1), Err(orders::Rejection::LimitReached { limit: 2 }.into()));
        machine.paid(3, 2, 2);
        let other = RequestRefund { order_id: OrderId::from_u128(3), ..request_units(1, true) };
        refund(&mut machine, other).expect("there are two");
        machine.place(4, 2, 1).expect("the unit was returned");
    }

    #[test]
    fn units_return_at_most_the_money_that_is_left_and_only_the_last_end_the_order() {
        let mut machine = Machine::with_parcels(5);
        machine.paid_parcel(1, 1, 3);
        for invalid in [
            request_units(0, false),
            request_units(4, false),
            RequestRefund { amount: Some(1), ..request_units(1, false) },
        ] {
            assert_eq!(refund(&mut machine, invalid), Err(Rejection::BadUnits { left: 3 }.into()));
        }
        refund(&mut machine, request(Some(2 * PRICE + 490), false)).expect("a part is not refunded");
        refund(&mut machine, request_units(2, true)).expect("there are three");
        assert_eq!(machine.payment(1).refunds[1].amount, PRICE - 490, "the third unit needs the shipping cost");
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Confirmed, (4, 0, 1)));
        refund(&mut machine, request_units(1, false)).expect("there is one");
        (1..=3).for_each(|number| complete(&mut machine, number));
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, (4, 0, 1)));

        let mut machine = Machine::with_free_product();
        machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
        machine.place(1, 1, 2).expect("there are five");
        machine.pay(1, 1).expect("it is reserved");
        refund(&mut machine, request_units(1, true)).expect("there are two");
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Confirmed, (4, 0, 1)));
        refund(&mut machine, request_units(1, true)).expect("there is one");
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, (5, 0, 0)));
    }

    #[test]
    fn units_of_a_refund_are_ignored_before_state_version_3() {
        let state_after = |units| {
            let mut machine = Machine::at_version(2).and_drop(3);
            machine.paid(1, 1, 3);
            let request = RequestRefund { units, ..request(None, true) };
            refund(&mut machine, request).expect("it is confirmed");
            machine.view
        };
        assert_eq!(state_after(Some(1)), state_after(None), "also the hash, and what is audited");
    }

    #[test]
    fn refund_cannot_exceed_the_charge() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        let bad_amount = |left| Err(Rejection::BadAmount { left }.into());
        assert_eq!(refund(&mut machine, request(Some(PRICE + 1), false)), bad_amount(PRICE));
        assert_eq!(refund(&mut machine, request(Some(0), false)), bad_amount(PRICE));
        refund(&mut machine, request(Some(PRICE - 1), false)).expect("it is confirmed");
        assert_eq!(refund(&mut machine, request(Some(2), false)), bad_amount(1));
        assert_eq!(refund(&mut machine, request(Some(u64::MAX), false)), bad_amount(1));
    }

    #[test]
    fn restock_requires_a_full_refund() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        assert_eq!(refund(&mut machine, request(Some(1), true)), Err(Rejection::RestockNeedsAll.into()));
        refund(&mut machine, request(Some(PRICE), true)).expect("that is all");
    }

    #[test]
    fn only_the_creator_and_operators_may_refund() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        let other_account = RequestRefund { requested_by: AccountId::from_u128(9), ..request(Some(1), false) };
        assert_eq!(refund(&mut machine, other_account.clone()), Err(Rejection::NotFound.into()));
        let buyer = RequestRefund { requested_by: machine.buyer(1), ..other_account.clone() };
        assert_eq!(refund(&mut machine, buyer), Err(Rejection::NotFound.into()));
        refund(&mut machine, RequestRefund { is_operator: true, ..other_account.clone() })
            .expect("an operator is allowed");
        refund(&mut machine, request(Some(1), false)).expect("the creator is allowed");
        let missing = RequestRefund { order_id: OrderId::from_u128(7), ..other_account };
        assert_eq!(refund(&mut machine, missing), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn only_confirmed_orders_can_be_refunded_and_only_once() {
        let mut machine = Machine::with_drop(1);
        let wrong_status = |status| Err(Rejection::WrongStatus { status }.into());
        machine.place(1, 1, 1).expect("there is one");
        assert_eq!(refund(&mut machine, request(None, false)), wrong_status(Status::Reserved));
        machine.pay(1, 1).expect("it is reserved");
        assert_eq!(refund(&mut machine, request(None, false)), wrong_status(Status::Paying));
        let created = crate::books::payments::Outcome::Created { intent_id: "pi_1".into() };
        machine.report(1, created).expect("the attempt is current");
        machine.report(1, crate::books::payments::Outcome::Succeeded).expect("the attempt is current");
        refund(&mut machine, request(None, false)).expect("it is confirmed");
        assert_eq!(refund(&mut machine, request(None, false)), wrong_status(Status::Refunding));
    }

    #[test]
    fn number_of_refunds_is_limited_except_for_a_cancelled_drop() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        for _ in 0..REFUNDS_MAX {
            refund(&mut machine, request(Some(1), false)).expect("a part is not refunded");
        }
        assert_eq!(refund(&mut machine, request(Some(1), false)), Err(Rejection::TooManyRefunds.into()));
        machine.run(drops::Command::Cancel(change_status())).expect("it is live");
        machine.tick();
        assert_eq!(machine.payment(1).refund_requested(), PRICE);
    }

    #[test]
    fn free_order_is_refunded_at_once() {
        let mut machine = Machine::with_free_product();
        machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
        machine.place(1, 1, 1).expect("there are five");
        machine.pay(1, 1).expect("it is reserved");
        assert_eq!(refund(&mut machine, request(Some(1), true)), Err(Rejection::BadAmount { left: 0 }.into()));
        let (order, payment, number) = refund(&mut machine, request(None, true)).expect("it is confirmed");
        assert_eq!((order.status, number, payment.needs_gateway()), (Status::Refunded, 1, false));
        assert_eq!(machine.counts(), (5, 0, 0));
    }

    fn refunding() -> Machine {
        refunding_and(false)
    }

    fn refunding_and(restock: bool) -> Machine {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        refund(&mut machine, request(None, restock)).expect("it is confirmed");
        machine
    }

    fn report(
        machine: &mut Machine,
        number: u32,
        attempt: u32,
        result: RefundOutcome,
    ) -> Result<AnyReply, AnyRejection> {
        let order_id = OrderId::from_u128(1);
        machine.run(Command::ReportRefund(ReportRefund { order_id, number, attempt, result }))
    }

    fn done() -> RefundOutcome {
        RefundOutcome::Done { refund_id: "re_1".into() }
    }

    fn failed() -> RefundOutcome {
        RefundOutcome::Failed { code: "merchant_request".into() }
    }

    #[test]
    fn failed_refund_is_retried_as_another_attempt() {
        let mut machine = refunding();
        report(&mut machine, 1, 1, failed()).expect("the attempt is current");
        assert_eq!((machine.order(1).status, machine.payment(1).refunds[0].attempt), (Status::Refunding, 2));
        assert_eq!(report(&mut machine, 1, 1, done()), Err(Rejection::Stale { attempt: 2 }.into()));
        report(&mut machine, 1, 2, done()).expect("the attempt is current");
        assert_eq!(machine.order(1).status, Status::Refunded);
    }

    #[test]
    fn completed_refund_is_final_before_state_version_3() {
        let mut machine = Machine::at_version(2).and_drop(1);
        machine.paid(1, 1, 1);
        refund(&mut machine, request(None, false)).expect("it is confirmed");
        report(&mut machine, 1, 1, done()).expect("the attempt is current");
        let payment = machine.payment(1);
        machine.now.0 += 1;
        for again in [done(), failed()] {
            report(&mut machine, 1, 1, again).expect("the attempt is current");
            assert_eq!((machine.payment(1), machine.event_count("Refunded")), (payment.clone(), 1));
        }
    }

    #[test]
    fn refund_that_fails_after_completion_is_retried() {
        for restock in [false, true] {
            let mut machine = refunding_and(restock);
            report(&mut machine, 1, 1, done()).expect("the attempt is current");
            let (due, counts) = (machine.event_count("Due"), machine.counts());
            report(&mut machine, 1, 1, failed()).expect("the attempt is current");
            let payment = machine.payment(1);
            assert_eq!((machine.order(1).status, payment.refunded()), (Status::Refunding, 0));
            assert_eq!((payment.refunds[0].attempt, payment.needs_gateway()), (2, true));
            assert_eq!((machine.event_count("Due") - due, machine.counts()), (1, counts), "the stock does not change");
            assert_eq!(report(&mut machine, 1, 1, failed()), Err(Rejection::Stale { attempt: 2 }.into()));
            report(&mut machine, 1, 2, done()).expect("the attempt is current");
            assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, counts));
        }
    }

    #[test]
    fn partial_refund_that_fails_after_completion_leaves_the_order_confirmed() {
        let mut machine = Machine::with_drop(1);
        machine.paid(1, 1, 1);
        refund(&mut machine, request(Some(1_000), false)).expect("it is confirmed");
        for (attempt, refunded) in [(1, 0), (2, 1_000)] {
            report(&mut machine, 1, attempt, done()).expect("the attempt is current");
            if attempt == 1 {
                report(&mut machine, 1, attempt, failed()).expect("the attempt is current");
            }
            assert_eq!((machine.order(1).status, machine.payment(1).refunded()), (Status::Confirmed, refunded));
        }
    }

    #[test]
    fn report_of_an_unknown_refund_is_rejected() {
        let mut machine = refunding();
        assert_eq!(report(&mut machine, 2, 1, done()), Err(Rejection::NotFound.into()));
        assert_eq!(report(&mut machine, 0, 1, done()), Err(Rejection::NotFound.into()));
        let mut machine = Machine::with_drop(1);
        assert_eq!(report(&mut machine, 1, 1, done()), Err(Rejection::NotFound.into()));
    }
}
