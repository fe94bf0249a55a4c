//! What becomes of an unpaid order when its time is up.

use super::cancel::request_cancellation;
use super::{CancelReason, Event, Payment, Stage, table};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{self, Order, Status};
use crate::values::time::Rewind;
use crate::{Entry, FatalError, OrderId, Timestamp};

/// Handles the end of an order's hold or of its wait for the gateway: an order without a payment expires, a payment is
/// cancelled, and a payment that is being cancelled is abandoned.
///
/// Emits the final event of the order, or `Due` if the gateway must be called.
pub(crate) fn expire_hold(tx: &mut Tx, entry: &Entry, order: Order) -> Result<(), FatalError> {
    // A payment may have extended the hold since this check was scheduled.
    let is_expired = order.held_until() <= entry.now;

    match order.status {
        Status::Reserved => {
            if is_expired {
                orders::release_units(tx, entry, order, Status::Expired)?;
            }
        }
        Status::Paying => {
            let payment = table::get_existing(tx, &order)?;
            if payment.stage == Stage::Cancelling {
                abandon(tx, entry, order, payment)?;
            } else if is_expired {
                request_cancellation(tx, entry, order, payment, CancelReason::Expired)?;
            }
        }
        Status::Confirmed
        | Status::Cancelled
        | Status::Expired
        | Status::Failed
        | Status::Refunding
        | Status::Refunded => {}
    }
    Ok(())
}

/// Releases the units without the gateway's confirmation that it cannot charge any more, if they have waited long
/// enough.
fn abandon(tx: &mut Tx, entry: &Entry, order: Order, before: Payment) -> Result<(), FatalError> {
    let not_cancelling =
        || FatalError::new("abandoning a payment", format!("the payment of {} is not being cancelled", order.id));
    let give_up_at = before.give_up_at.ok_or_else(not_cancelling)?;
    let reason = before.cancel_reason.ok_or_else(not_cancelling)?;
    if give_up_at > entry.now {
        return Ok(());
    }

    let order = orders::release_units(tx, entry, order, reason.order_status())?;

    // The gateway is still polled, because a charge that arrives later must be refunded.
    let payment = Payment { stage: Stage::Abandoned, attempt: before.attempt + 1, give_up_at: None, ..before.clone() };
    table::put(tx, entry, payment, Some(&before));
    tx.emit(Event::Due { order_id: order.id });
    Ok(())
}

/// Lets a payment that is being cancelled wait longer for the gateway, and returns by how many milliseconds.
pub(crate) fn move_give_up(
    tx: &mut Tx,
    entry: &Entry,
    id: OrderId,
    moved: impl Fn(Timestamp) -> Timestamp,
) -> Result<u64, FatalError> {
    let Some(before) = table::get(tx, id)? else { return Ok(0) };
    let Some(deadline) = before.give_up_at else { return Ok(0) };

    let give_up_at = moved(deadline);
    if give_up_at > deadline {
        table::put(tx, entry, Payment { give_up_at: Some(give_up_at), ..before.clone() }, Some(&before));
        orders::schedule_hold_check(tx, entry, id, give_up_at);
    }
    Ok(give_up_at.since_ms(deadline))
}

/// Lets a payment that is being cancelled wait no longer than it would have, although the time is set back.
pub(crate) fn rewind_payment(tx: &mut Tx, entry: &Entry, id: OrderId, rewind: Rewind) -> Result<(), FatalError> {
    let Some(before) = table::get(tx, id)? else { return Ok(()) };
    let Some(deadline) = before.give_up_at else { return Ok(()) };

    let give_up_at = rewind.deadline(deadline);
    let payment = Payment { give_up_at: Some(give_up_at), ..before.clone() };
    table::put(tx, entry, payment, Some(&before));
    orders::schedule_hold_check(tx, entry, id, give_up_at);
    tx.flush();
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::Outcome;
    use crate::machine::scheduler::is_due;
    use crate::machine::state_machine::testing::{Machine, payment_terms};

    #[test]
    fn unconfirmed_payment_expires_with_its_order() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        let (order, _) = machine.pay(1, 1).expect("it is reserved");
        machine.now = order.hold_expires_at;
        machine.tick();
        assert_eq!(machine.order(1).status, Status::Paying, "starting the payment extended the hold");
        machine.now = order.held_until();
        machine.tick();
        assert_eq!((machine.order(1).status, machine.payment(1).stage), (Status::Expired, Stage::Closed));
        assert_eq!((machine.counts(), machine.event_count("Expired")), ((5, 0, 0), 1));
    }

    #[test]
    fn payment_with_an_expired_hold_is_cancelled_and_then_abandoned() {
        let mut machine = Machine::with_drop(5);
        let (order, _) = machine.confirming(1, 1, 1);
        machine.now = order.held_until();
        machine.tick();
        let payment = machine.payment(1);
        assert_eq!((payment.stage, payment.cancel_reason), (Stage::Cancelling, Some(CancelReason::Expired)));
        assert_eq!(payment.give_up_at, Some(machine.now.after_ms(payment_terms().give_up_ms)));
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Paying, (4, 1, 0)));
        machine.now.0 += payment_terms().give_up_ms - 1;
        machine.tick();
        assert_eq!(machine.payment(1), payment, "the grace period has not ended");
        machine.now.0 += 1;
        machine.tick();
        let abandoned = machine.payment(1);
        assert_eq!((abandoned.stage, abandoned.attempt), (Stage::Abandoned, payment.attempt + 1));
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Expired, (5, 0, 0)));
        assert!(abandoned.needs_gateway(), "it must not charge later");
        assert_eq!(machine.event_count("Due"), 3, "for paying, cancelling and polling");
        machine.report(1, Outcome::Canceled).expect("the attempt is current");
        assert_eq!(machine.payment(1).stage, Stage::Closed);
    }

    #[test]
    fn paid_order_does_not_expire() {
        let mut machine = Machine::with_drop(5);
        let (order, payment) = machine.paid(1, 1, 1);
        machine.now = order.held_until();
        machine.tick();
        assert_eq!((machine.order(1), machine.payment(1)), (order, payment));
    }

    #[test]
    fn payment_without_a_grace_period_is_abandoned_by_the_next_tick() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 1).expect("there are five");
        let terms = crate::books::payments::PaymentTerms { hold_ms: 0, give_up_ms: 0, ..payment_terms() };
        let (order_id, buyer_id) = (OrderId::from_u128(1), machine.buyer(1));
        let pay = crate::books::payments::Pay { order_id, buyer_id, terms };
        machine.run(crate::books::payments::Command::Pay(pay)).expect("it is reserved");
        machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
        machine.now = machine.order(1).held_until();
        machine.tick();
        assert_eq!(machine.payment(1).stage, Stage::Cancelling);
        assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
        machine.now.0 += 1;
        machine.tick();
        assert_eq!(machine.payment(1).stage, Stage::Abandoned);
    }
}
