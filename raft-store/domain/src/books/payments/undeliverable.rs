//! Refunds that were given up, because the buyer's card cannot receive them or because they have stalled. They stay owed,
//! and are not sent again until somebody asks for that or records them as paid in another way.

use super::types::OUTSIDE;
use super::{
    Dispute, Event, Payment, RecordOutsideRefund, Refund, RefundOutcome, Rejection, Reply, ReportRefund, RetryRefunds,
    report_refund, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders::Order;
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, FatalError, Feature};

/// The attempt at which a refund is given up if it fails without a clear reason before it is completed.
const ATTEMPTS_MAX: u32 = 3;

/// Whether this result shows that another attempt would fail too. The shop's own obstacles, such as its balance, never do.
pub(super) fn is_final(refund: &Refund, result: &RefundOutcome) -> bool {
    let RefundOutcome::Failed { code } = result else { return false };
    match code.as_str() {
        "expired_or_canceled_card" | "lost_or_stolen_card" => true,
        "declined" | "unknown" | "failed" if refund.done_at.is_some() => refund.was_returned.is_some(),
        "declined" | "unknown" | "failed" => refund.attempt >= ATTEMPTS_MAX,
        _ => false,
    }
}

/// Stops sending a refund. Emits `RefundUndeliverable`.
pub(super) fn give_up(tx: &mut Tx, order: &Order, refund: &mut Refund) -> Result<(), FatalError> {
    refund.undeliverable = Some(true);
    if let Some(drop) = drops::get(tx, order.drop_id)? {
        tx.emit(Event::RefundUndeliverable { order_id: order.id, creator_id: drop.creator_id });
    }
    Ok(())
}

/// Completes the undeliverable refunds of an order, for the creator of the drop or an operator.
///
/// Rejects, in this order: `NotFound` (also for everybody else), `Disputed`, `RefundableChanged`. Emits what
/// `ReportRefund` does.
pub(super) fn record(tx: &mut Tx, entry: &Entry, command: RecordOutsideRefund) -> Result<Reply, ApplyError> {
    let RecordOutsideRefund { order_id, creator_id, amount } = command;
    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let drop = drops::get(tx, order.drop_id)?;
    ensure(drop.is_some_and(|drop| creator_id.is_none_or(|id| id == drop.creator_id)), Rejection::NotFound)?;
    let payment = table::get(tx, order_id)?.ok_or(Rejection::RefundableChanged)?;
    // The bank may yet return the same money.
    ensure(payment.dispute != Some(Dispute::Open), Rejection::Disputed)?;
    ensure(amount > 0 && amount == payment.undeliverable(), Rejection::RefundableChanged)?;
    // No rejections from here on.
    let mut reply = Reply::Changed(order, payment.clone().into());
    for &Refund { number, attempt, .. } in payment.all_refunds().filter(|refund| refund.is_undeliverable()) {
        let result = RefundOutcome::Done { refund_id: OUTSIDE.to_owned() };
        reply = report_refund(tx, entry, ReportRefund { order_id, number, attempt, result })?;
    }
    Ok(reply)
}

/// Has the gateway asked again for the undeliverable refunds of an order, for the creator of the drop or an operator.
/// They cannot be recorded as paid in another way until they are given up again.
///
/// Rejects, in this order: `NotFound` (also for everybody else), `RefundableChanged`. Emits `Due`.
pub(super) fn retry(tx: &mut Tx, entry: &Entry, command: RetryRefunds) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::StalledRefunds), Rejection::NotFound)?;
    let RetryRefunds { order_id, creator_id } = command;
    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let drop = drops::get(tx, order.drop_id)?;
    ensure(drop.is_some_and(|drop| creator_id.is_none_or(|id| id == drop.creator_id)), Rejection::NotFound)?;
    let before = table::get(tx, order_id)?.ok_or(Rejection::RefundableChanged)?;
    ensure(before.undeliverable() > 0, Rejection::RefundableChanged)?;

    // No rejections from here on.
    let mut payment = Payment { stall: None, ..before.clone() };
    let left = payment.choice.iter_mut().flat_map(|choice| &mut choice.left);
    let refunds = payment.refunds.iter_mut().chain(left.flat_map(|left| &mut left.payment.refunds));
    for refund in refunds.filter(|refund| refund.is_undeliverable()) {
        refund.resume();
    }
    tx.emit(Event::Due { order_id });
    Ok(Reply::Changed(order, table::put(tx, entry, payment, Some(&before)).into()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::{Command, ReportDispute, RequestRefund};
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::selling::orders::Status;
    use crate::{AccountId, OrderId};

    const ORDER: OrderId = OrderId::from_u128(1);
    const PRICE: u64 = 4_999;

    fn refunding(version: u32) -> Machine {
        let mut machine = Machine::at_version(version).and_drop(1);
        machine.paid(1, 1, 1);
        let requested_by = drop(1).creator_id;
        let request = RequestRefund {
            order_id: ORDER,
            requested_by,
            is_operator: false,
            amount: None,
            restock: true,
            units: None,
        };
        machine.run(Command::Refund(request)).expect("it is confirmed");
        machine
    }

    /// Reports `done`, or a failure with this code.
    fn report(machine: &mut Machine, word: &str) {
        let result = match word {
            "done" => RefundOutcome::Done { refund_id: "re_1".into() },
            code => RefundOutcome::Failed { code: code.into() },
        };
        let attempt = machine.payment(1).refunds[0].attempt;
        machine.run(ReportRefund { order_id: ORDER, number: 1, attempt, result }).expect("the attempt is current");
    }

    fn record(creator_id: Option<AccountId>, amount: u64) -> RecordOutsideRefund {
        RecordOutsideRefund { order_id: ORDER, creator_id, amount }
    }

    #[test]
    fn refund_is_given_up_once_the_card_has_shown_that_it_cannot_receive_it() {
        for (version, results, gives_up) in [
            (5, &["expired_or_canceled_card"][..], true),
            (5, &["done", "lost_or_stolen_card"], true),
            (5, &["done", "unknown"], false),
            (5, &["done", "unknown", "done", "unknown"], true),
            (5, &["declined"; 3], true),
            (5, &["insufficient_funds"; 9], false),
            (4, &["done", "expired_or_canceled_card"], false),
        ] {
            let mut machine = refunding(version);
            results.iter().for_each(|word| report(&mut machine, word));
            assert_eq!(machine.order(1).status, Status::Refunding, "{results:?}");
            assert_eq!(machine.payment(1).needs_gateway(), !gives_up, "{results:?}");
            let listed = table::with_undeliverable_refund(&machine.view, None, 9).expect("no fault");
            assert_eq!(listed.len(), usize::from(gives_up), "{results:?}");
            assert_eq!(machine.event_count("RefundUndeliverable"), usize::from(gives_up), "{results:?}");
        }
    }

    #[test]
    fn only_an_undeliverable_refund_is_recorded_and_only_once() {
        let (mut machine, creator) = (refunding(5), Some(drop(1).creator_id));
        let changed = Err(Rejection::RefundableChanged.into());
        assert_eq!(machine.run(record(creator, PRICE)), changed, "the gateway may still pay it");
        ["done", "expired_or_canceled_card"].iter().for_each(|word| report(&mut machine, word));
        assert_eq!(machine.run(record(Some(machine.buyer(1)), PRICE)), Err(Rejection::NotFound.into()));
        assert_eq!(machine.run(record(creator, PRICE - 1)), changed);
        machine.run(record(creator, PRICE)).expect("that is owed");
        assert_eq!((machine.order(1).status, machine.counts()), (Status::Refunded, (1, 0, 0)));
        assert!(machine.payment(1).refunds[0].is_paid_outside());
        assert_eq!(machine.run(record(None, PRICE)), changed);
    }

    #[test]
    fn undeliverable_refund_is_left_to_the_bank_during_a_dispute() {
        let mut machine = refunding(5);
        report(&mut machine, "lost_or_stolen_card");
        let dispute = |from, to| ReportDispute { order_id: ORDER, from, to, amount: None, still_lost: None };
        machine.run(dispute(None, Dispute::Open)).expect("it is charged");
        assert_eq!(machine.run(record(None, PRICE)), Err(Rejection::Disputed.into()));
        machine.run(dispute(Some(Dispute::Open), Dispute::Lost)).expect("it is charged");
        assert_eq!((machine.order(1).status, machine.payment(1).undeliverable()), (Status::Refunded, 0));
    }
}
