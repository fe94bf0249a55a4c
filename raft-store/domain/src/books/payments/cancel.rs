//! Cancels payments for any reason: the buyer, a timeout, a decline, or a cancelled drop.

use super::{
    Cancel, CancelHold, CancelReason, DECLINES_PER_ORDER, Event, GATEWAY_ERROR, Payment, Rejection, Reply, Stage, left,
    redirect, table, version_4,
};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Phase;
use crate::selling::orders::{Order, Status};
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, FatalError, Feature};

/// After this many calls of the gateway for one order, its errors and abandoned redirects count as declines of that
/// order. A buyer can cause both, and each call uses up a part of the gateway's rate limit.
const FREE_ATTEMPTS: u32 = 60;

/// Cancels an order and releases its units, at once or when the gateway can no longer charge for it. Idempotent.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `WrongStatus`. Emits `Cancelled`, or `Due` if the
/// gateway must be asked first.
pub(super) fn cancel(tx: &mut Tx, entry: &Entry, command: Cancel) -> Result<Reply, ApplyError> {
    let order = orders::get(tx, command.order_id)?
        .filter(|order| order.buyer_id == command.buyer_id)
        .ok_or(Rejection::NotFound)?;
    match order.status {
        Status::Reserved => {
            let order = orders::release_units(tx, entry, order, Status::Cancelled)?;
            // There is one if another method was declined.
            let payment = table::get(tx, order.id)?;
            Ok(Reply::Cancelled(order, payment.map(Box::new)))
        }
        Status::Paying => {
            let payment = table::get_existing(tx, &order)?;
            let (order, payment) = request_cancellation(tx, entry, order, payment, CancelReason::Cancelled)?;
            Ok(Reply::Cancelled(order, Some(payment.into())))
        }
        Status::Cancelled => {
            let payment = table::get(tx, order.id)?;
            Ok(Reply::Cancelled(order, payment.map(Box::new)))
        }
        status => Err(Rejection::WrongStatus { status }.into()),
    }
}

/// [`cancel`] for the drop's creator or an operator. Other creators get `NotFound`.
pub(super) fn cancel_hold(tx: &mut Tx, entry: &Entry, command: CancelHold) -> Result<Reply, ApplyError> {
    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let drop = drops::get(tx, order.drop_id)?;
    drop.filter(|drop| command.creator_id.is_none_or(|id| id == drop.creator_id)).ok_or(Rejection::NotFound)?;
    let order = orders::excuse(tx, order);
    cancel(tx, entry, Cancel { order_id: order.id, buyer_id: order.buyer_id })
}

/// Cancels an order that is reserved or paying, on behalf of the shop. Others stay as they are.
///
/// Emits `Cancelled`, or `Due` if the gateway must be asked first.
pub(crate) fn cancel_unpaid(tx: &mut Tx, entry: &Entry, order: Order) -> Result<(), FatalError> {
    let order = orders::excuse(tx, order);
    match order.status {
        Status::Reserved => {
            orders::release_units(tx, entry, order, Status::Cancelled)?;
        }
        Status::Paying => {
            let payment = table::get_existing(tx, &order)?;
            request_cancellation(tx, entry, order, payment, CancelReason::Cancelled)?;
        }
        _ => {}
    }
    Ok(())
}

/// Cancels the payment of an order that is paying. A payment that was never confirmed is closed at once, with its
/// order; otherwise the gateway must first confirm that it cannot be charged any more. The first reason is kept.
///
/// Emits the final event of the order, or `Due` once.
pub(super) fn request_cancellation(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    before: Payment,
    reason: CancelReason,
) -> Result<(Order, Payment), FatalError> {
    match before.stage {
        Stage::Creating => close(tx, entry, order, before, reason),
        // No other method will be tried any more.
        Stage::Cancelling
            if before.hold_on_decline == Some(true) && before.cancel_reason == Some(CancelReason::Declined) =>
        {
            let payment = Payment { cancel_reason: Some(reason), hold_on_decline: None, ..before.clone() };
            Ok((order, table::put(tx, entry, payment, Some(&before))))
        }
        Stage::Cancelling => Ok((order, before)),
        _ => {
            let payment = begin_cancelling(tx, entry, &order, before.clone(), reason)?;
            tx.emit(Event::Due { order_id: order.id });
            Ok((order, table::put(tx, entry, payment, Some(&before))))
        }
    }
}

/// The payment while the gateway is asked to cancel it. Schedules a check for when the units have waited long enough.
pub(super) fn begin_cancelling(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    payment: Payment,
    reason: CancelReason,
) -> Result<Payment, FatalError> {
    let mut wait_ms = payment.give_up_ms;
    if let Some(latest) = redirect::latest_release(tx, entry, order, &payment)? {
        wait_ms = wait_ms.min(latest.0.saturating_sub(entry.now.0));
    }

    // At least one millisecond later, so that the current tick does not process it again.
    let give_up_at = entry.now.after_ms(wait_ms.max(1));
    orders::schedule_hold_check(tx, entry, payment.order_id, give_up_at);
    Ok(Payment {
        stage: Stage::Cancelling,
        attempt: payment.attempt + 1,
        give_up_at: Some(give_up_at),
        cancel_reason: Some(reason),
        next_action: None,
        ..payment
    })
}

/// Closes a payment that will never be charged, and its order. An earlier reason takes precedence over `reason`. After a
/// decline the buyer may try another method, if that was requested.
pub(super) fn close(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    mut before: Payment,
    reason: CancelReason,
) -> Result<(Order, Payment), FatalError> {
    let mut reason = before.cancel_reason.unwrap_or(reason);
    let is_hold_over = before.stage != Stage::Abandoned && order.held_until() <= entry.now;
    if reason == CancelReason::Declined && is_hold_over && is_blameless(tx, &before) {
        reason = CancelReason::Expired;
    }

    // It is not the buyer's doing if the seller cannot be paid.
    let is_card_declined =
        reason == CancelReason::Declined && before.decline_code.as_deref() != Some("seller_unavailable");
    if is_card_declined {
        count_decline(tx, entry, &order, &mut before)?;
    }
    if reason == CancelReason::Declined && may_retry(tx, entry, &order, &before)? {
        let payment = Payment {
            stage: Stage::Declined,
            cancel_reason: None,
            give_up_at: None,
            next_action: None,
            ..before.clone()
        };
        let order = orders::reserve_again(tx, entry, order)?;
        return Ok((order, table::put(tx, entry, left::with_watch(entry, payment), Some(&before))));
    }
    let order = match before.stage {
        // The units were released when it was abandoned.
        Stage::Abandoned => order,
        _ => orders::release_units(tx, entry, order, reason.order_status())?,
    };
    let payment = Payment {
        stage: Stage::Closed,
        cancel_reason: Some(reason),
        give_up_at: None,
        next_action: None,
        ..before.clone()
    };
    Ok((order, table::put(tx, entry, left::with_watch(entry, payment), Some(&before))))
}

fn is_blameless(tx: &Tx, payment: &Payment) -> bool {
    tx.has(Feature::PaymentMethods) && payment.decline_code.as_deref().is_some_and(redirect::is_blameless)
}

/// Counts a declined payment against its order and its buyer. An error of the gateway is not the buyer's doing.
fn count_decline(tx: &mut Tx, entry: &Entry, order: &Order, payment: &mut Payment) -> Result<(), FatalError> {
    if !tx.has(Feature::GatewayErrors) {
        return version_4::count_decline(tx, entry, order, payment);
    }

    let is_about_card = payment.decline_code.as_deref() != Some(GATEWAY_ERROR) && !is_blameless(tx, payment);
    if is_about_card || payment.attempt > FREE_ATTEMPTS {
        *payment.declines.get_or_insert_default() += 1;
    }
    if is_about_card {
        orders::record_decline(tx, entry, order.buyer_id)?;
    }
    Ok(())
}

/// Whether the units stay held after a decline: the hold has not expired, the order has tries left and the drop was not
/// cancelled.
fn may_retry(tx: &Tx, entry: &Entry, order: &Order, payment: &Payment) -> Result<bool, FatalError> {
    if payment.declines >= Some(DECLINES_PER_ORDER) {
        return Ok(false);
    }
    if payment.hold_on_decline != Some(true) || payment.stage == Stage::Abandoned || order.held_until() <= entry.now {
        return Ok(false);
    }
    Ok(drops::get(tx, order.drop_id)?.is_some_and(|drop| drop.phase != Phase::Cancelled))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::{Outcome, Pay, PaymentTerms};
    use crate::machine::state_machine::testing::{Machine, drop, payment_terms};

    #[test]
    fn gateway_errors_end_an_order_only_after_many_and_never_make_the_account_wait() {
        for (version, tries, waits) in [(4, DECLINES_PER_ORDER, true), (5, FREE_ATTEMPTS + DECLINES_PER_ORDER, false)] {
            let mut machine = Machine::at_version(version).and_product();
            let schedule = drops::Schedule { per_customer_limit: 0, ..drop(1) };
            machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
            for order in [1, 2] {
                let placed = machine.place(order, 1, 1).expect("the unit is free");
                for _ in 0..tries {
                    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
                    machine.run(Pay { order_id: placed.id, buyer_id: placed.buyer_id, terms }).expect("it is reserved");
                    machine.report(order, Outcome::Refused { code: GATEWAY_ERROR.into() }).expect("it is current");
                }
                assert_eq!(machine.order(order).status, Status::Failed);
            }
            let wait = orders::wait_after_declines(&machine.view, machine.buyer(1), machine.now).expect("no fault");
            assert_eq!(wait.is_some(), waits, "version {version}");
        }
    }

    #[test]
    fn cancelled_units_are_released_once() {
        let mut machine = Machine::with_drop(2);
        machine.place(1, 1, 2).expect("there are two");
        for _ in 0..2 {
            let (order, payment) = machine.cancel(1, 1).expect("it is idempotent");
            assert_eq!((order.status, payment), (Status::Cancelled, None));
            assert_eq!(machine.counts(), (2, 0, 0));
        }
        assert_eq!(
            (machine.event_count("SoldOut"), machine.event_count("Restocked"), machine.event_count("Cancelled")),
            (1, 1, 1)
        );
        machine.place(2, 2, 2).expect("the units were released");
    }

    #[test]
    fn cancelled_order_does_not_count_against_the_limit() {
        let mut machine = Machine::with_product();
        let limited = drops::Schedule { per_customer_limit: 1, ..drop(1) };
        machine.run(drops::Command::Schedule(limited)).expect("the creator is allowed");
        machine.place(1, 1, 1).expect("one is allowed");
        machine.cancel(1, 1).expect("it is reserved");
        machine.place(2, 1, 1).expect("one is allowed again");
    }

    #[test]
    fn order_of_another_buyer_is_not_found() {
        let mut machine = Machine::with_drop(2);
        machine.place(1, 1, 1).expect("there are two");
        assert_eq!(machine.cancel(1, 2), Err(Rejection::NotFound.into()));
    }

    #[test]
    fn unconfirmed_payment_is_cancelled_at_once() {
        let mut machine = Machine::with_drop(2);
        machine.place(1, 1, 1).expect("there are two");
        machine.pay(1, 1).expect("it is reserved");
        let (order, payment) = machine.cancel(1, 1).expect("it is paying");
        let payment = payment.expect("the payment was started");
        assert_eq!(
            (order.status, payment.stage, payment.cancel_reason),
            (Status::Cancelled, Stage::Closed, Some(CancelReason::Cancelled))
        );
        assert_eq!((machine.counts(), machine.event_count("Due")), ((2, 0, 0), 1));
        let (_, late) =
            machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
        assert_eq!(late, payment, "the created intent is never confirmed");
    }

    #[test]
    fn units_stay_held_until_the_gateway_confirms_the_cancellation() {
        let mut machine = Machine::with_drop(2);
        machine.confirming(1, 1, 1);
        for _ in 0..2 {
            let (order, payment) = machine.cancel(1, 1).expect("it is idempotent");
            let payment = payment.expect("the payment was started");
            assert_eq!((order.status, payment.stage, payment.attempt), (Status::Paying, Stage::Cancelling, 3));
        }
        assert_eq!((machine.counts(), machine.event_count("Due")), ((1, 1, 0), 2));
        machine.report(1, Outcome::Canceled).expect("the attempt is current");
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Cancelled, (2, 0, 0)));
        machine.cancel(1, 1).expect("it is cancelled");
    }

    #[test]
    fn first_cancel_reason_is_kept() {
        let mut machine = Machine::with_drop(2);
        machine.confirming(1, 1, 1);
        machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
        machine.cancel(1, 1).expect("it is paying");
        machine.report(1, Outcome::Canceled).expect("the attempt is current");
        assert_eq!(machine.order(1).status, Status::Failed);
        assert_eq!(machine.cancel(1, 1), Err(Rejection::WrongStatus { status: Status::Failed }.into()));
    }

    #[test]
    fn paid_order_cannot_be_cancelled() {
        let mut machine = Machine::with_drop(2);
        machine.paid(1, 1, 1);
        assert_eq!(machine.cancel(1, 1), Err(Rejection::WrongStatus { status: Status::Confirmed }.into()));
    }
}
