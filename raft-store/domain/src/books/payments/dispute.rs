//! Disputes of charged payments: what the buyer's bank has decided about the money.

use super::refund::{complete_refund, is_fully_refunded, next_refund, refundable};
use super::refund_rates::record_rates;
use super::types::BY_BANK;
use super::{Dispute, Event, Payment, Refund, Rejection, Reply, ReportDispute, Stage, free_shipping, reversal, table};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{Order, Status};
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, FatalError, Feature};

/// Records that the buyer disputes a charge, or the result of the dispute. Changes nothing if another report came
/// first.
///
/// After a lost dispute the bank has returned the money, which counts as refunded. If that was all, nothing is sent any
/// more. In rare cases the bank [gives it back](reversal) later.
///
/// Rejects: `NotFound`. Emits `DisputeChanged` and the order's event for it, `Refunded` if nothing of the charge is left,
/// and `Due` if a refund is pending, which may now proceed.
pub(super) fn report_dispute(tx: &mut Tx, entry: &Entry, command: ReportDispute) -> Result<Reply, ApplyError> {
    let mut order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let before = table::get(tx, order.id)?.filter(|payment| !payment.is_outside()).ok_or(Rejection::NotFound)?;
    // No rejections from here on.
    let reinstated = reversal::reinstated_refunds(tx, &before, command.still_lost);
    let is_changed = before.dispute != Some(command.to);
    let is_news = before.dispute == command.from && (is_changed || !reinstated.is_empty());
    if before.stage != Stage::Charged || !is_news {
        return Ok(Reply::Changed(order, before.into()));
    }
    if tx.has(Feature::MoneyMails)
        && let Some(drop) = drops::get(tx, order.drop_id)?
    {
        tx.emit(Event::DisputeChanged { order_id: order.id, creator_id: drop.creator_id });
    }
    if is_changed && tx.has(Feature::DisputeEvents) {
        let event = match command.to {
            Dispute::Open => orders::Event::DisputeOpened,
            Dispute::Won => orders::Event::DisputeWon,
            Dispute::Lost => orders::Event::DisputeLost,
        };
        orders::report_dispute(tx, &order, event);
    }

    let mut payment = Payment { dispute: Some(command.to), ..before.clone() };
    for index in reinstated {
        order = reversal::reinstate(tx, entry, order, &mut payment, index)?;
    }

    let (order, payment) = match command.to {
        Dispute::Lost if is_changed => record_lost(tx, entry, order, payment, command.amount)?,
        // Its parcel may have reached the sum for free shipping while nothing could be refunded.
        Dispute::Won if order.status == Status::Confirmed => free_shipping::refund_parcel(tx, entry, order, payment)?,
        Dispute::Open | Dispute::Won | Dispute::Lost => (order, payment),
    };
    let payment = table::put(tx, entry, payment, Some(&before));
    if payment.needs_gateway() {
        tx.emit(Event::Due { order_id: order.id });
    }
    Ok(Reply::Changed(order, payment.into()))
}

/// Records what the bank has returned: the disputed part, or all that was not refunded. Units are not restocked.
fn record_lost(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    mut payment: Payment,
    disputed: Option<u64>,
) -> Result<(Order, Payment), FatalError> {
    let left = payment.charged() - payment.refunded();
    let returned = disputed.map_or(left, |amount| amount.min(left));
    if returned == 0 {
        return Ok((order, payment));
    }

    let known = payment.refunds.len();
    add_bank_refund(tx, entry, &mut payment, returned);
    record_rates(tx, &order, &mut payment, known)?;

    // A late charge was never counted as a sale.
    if payment.cancel_reason.is_none() {
        orders::record_refund(tx, &order, returned)?;
    }
    let order = match refundable(&payment) {
        0 if is_fully_refunded(&payment) => complete_refund(tx, entry, order, &payment)?,
        0 => orders::begin_refund(tx, entry, order)?,
        _ => order,
    };
    Ok((order, payment))
}

/// Adds a completed refund. What exceeds the part without a requested refund takes the place of pending refunds, oldest
/// first: the gateway has less to refund then.
fn add_bank_refund(tx: &Tx, entry: &Entry, payment: &mut Payment, returned: u64) {
    let (refund_id, done_at) = (Some(BY_BANK.to_owned()), Some(entry.now));
    let mut amount = returned.min(refundable(payment));
    let mut excess = returned - amount;
    let mut requested_part = 0;
    for refund in payment.refunds.iter_mut().filter(|refund| refund.done_at.is_none()) {
        if excess == 0 {
            break;
        }
        // A result that the gateway still reports is about the former amount.
        refund.attempt += 1;
        let share = excess.min(refund.amount);
        excess -= share;
        if share == refund.amount {
            (refund.refund_id, refund.done_at) = (refund_id.clone(), done_at);
        } else {
            refund.amount -= share;
            requested_part += share;
        }
    }

    // That part is owed again if the dispute is won after all, so it is kept apart.
    if requested_part > 0 && tx.has(Feature::Reversals) {
        let part = next_refund(entry.now, payment, requested_part);
        payment.refunds.push(Refund { attempt: 2, refund_id: refund_id.clone(), done_at, ..part });
    } else {
        amount += requested_part;
    }
    if amount > 0 {
        let refund = Refund { refund_id, done_at, ..next_refund(entry.now, payment, amount) };
        payment.refunds.push(refund);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::{Command, RefundOutcome, ReportRefund, RequestRefund};
    use crate::machine::state_machine::testing::{Machine, change_status, drop};
    use crate::selling::drops;
    use crate::{OrderId, Rejection as AnyRejection};

    const ORDER: OrderId = OrderId::from_u128(1);
    /// Of three units with their postage.
    const CHARGE: u64 = 3 * 4_999 + 490;

    /// A paid order of three units, which wait for their parcel.
    fn paid() -> Machine {
        let mut machine = Machine::with_parcels(3);
        machine.paid_parcel(1, 1, 3);
        machine
    }

    fn report_part(machine: &mut Machine, from: Option<Dispute>, to: Dispute, amount: Option<u64>) {
        let report = ReportDispute { order_id: ORDER, from, to, amount, still_lost: None };
        machine.run(Command::ReportDispute(report)).expect("it is paid");
    }

    fn report(machine: &mut Machine, from: Option<Dispute>, to: Dispute) {
        report_part(machine, from, to, None);
    }

    fn lose(machine: &mut Machine, amount: u64) {
        report_part(machine, None, Dispute::Lost, Some(amount));
    }

    fn request_refund(machine: &mut Machine, amount: Option<u64>) -> Result<(), AnyRejection> {
        let requested_by = drop(1).creator_id;
        let request =
            RequestRefund { order_id: ORDER, requested_by, is_operator: false, amount, restock: false, units: None };
        machine.run(Command::Refund(request)).map(|_| ())
    }

    fn complete(machine: &mut Machine, number: u32, attempt: u32) -> Result<(), AnyRejection> {
        let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
        machine.run(Command::ReportRefund(ReportRefund { order_id: ORDER, number, attempt, result })).map(|_| ())
    }

    fn cancel_drop(machine: &mut Machine) {
        machine.run(drops::Command::Cancel(change_status())).expect("it is live");
        machine.tick();
    }

    /// The amount of each refund, whether it was the bank's, and whether it is done.
    fn refunds(machine: &Machine) -> Vec<(u64, bool, bool)> {
        let refunds = machine.payment(1).refunds.into_iter();
        refunds.map(|refund| (refund.amount, refund.is_by_bank(), refund.done_at.is_some())).collect()
    }

    /// The refunded money, orders and units of the drop.
    fn stats(machine: &Machine) -> (u64, u64, u64) {
        let stats = orders::stats(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail");
        (stats.refunded, stats.refunded_orders, stats.refunded_units)
    }

    #[test]
    fn disputed_charge_cannot_be_refunded_unless_the_dispute_is_won() {
        let mut machine = paid();
        report(&mut machine, None, Dispute::Open);
        assert_eq!(machine.order(1).status, Status::Confirmed);
        assert_eq!(request_refund(&mut machine, None), Err(Rejection::Disputed.into()));
        report(&mut machine, None, Dispute::Lost);
        assert_eq!(machine.payment(1).dispute, Some(Dispute::Open), "the expected dispute is outdated");
        report(&mut machine, Some(Dispute::Open), Dispute::Won);
        request_refund(&mut machine, None).expect("the charge is not disputed");
    }

    #[test]
    fn order_whose_dispute_is_lost_is_refunded_and_needs_no_parcel() {
        // The disputed amount can exceed the charge.
        for amount in [None, Some(CHARGE), Some(CHARGE + 1)] {
            let mut machine = paid();
            report(&mut machine, None, Dispute::Open);
            let due = machine.event_count("Due");
            report_part(&mut machine, Some(Dispute::Open), Dispute::Lost, amount);
            assert_eq!((machine.order(1).status, machine.event_count("Refunded")), (Status::Refunded, 1));
            assert_eq!((refunds(&machine), stats(&machine)), (vec![(CHARGE, true, true)], (CHARGE, 1, 3)));
            assert_eq!((machine.event_count("Due"), machine.counts()), (due, (0, 0, 3)), "the gateway is not asked");
        }
    }

    #[test]
    fn order_goes_on_if_a_part_was_lost() {
        let mut machine = paid();
        lose(&mut machine, 1_000);
        assert_eq!((machine.order(1).status, machine.payment(1).needs_gateway()), (Status::Confirmed, false));
        assert_eq!((refunds(&machine), stats(&machine)), (vec![(1_000, true, true)], (1_000, 0, 0)));
        assert_eq!(machine.event_count("PartiallyRefunded"), 0, "the shop has sent no money");
        assert_eq!(request_refund(&mut machine, Some(1)), Err(Rejection::Disputed.into()));
        // Another dispute, of the rest.
        report(&mut machine, Some(Dispute::Lost), Dispute::Open);
        report_part(&mut machine, Some(Dispute::Open), Dispute::Lost, Some(CHARGE));
        assert_eq!((machine.order(1).status, stats(&machine)), (Status::Refunded, (CHARGE, 1, 3)));
    }

    #[test]
    fn cancelled_drop_refunds_what_the_bank_has_left() {
        for is_lost_first in [true, false] {
            let mut machine = paid();
            if is_lost_first {
                lose(&mut machine, 1_000);
                cancel_drop(&mut machine);
            } else {
                cancel_drop(&mut machine);
                lose(&mut machine, 1_000);
            }
            let mut seen = refunds(&machine);
            seen.sort_unstable();
            assert_eq!(seen, [(1_000, true, true), (CHARGE - 1_000, false, false)]);
            assert_eq!((machine.order(1).status, machine.payment(1).needs_gateway()), (Status::Refunding, true));
            let (number, attempt) = if is_lost_first { (2, 1) } else { (1, 2) };
            complete(&mut machine, number, attempt).expect("the attempt is current");
            assert_eq!((machine.order(1).status, stats(&machine)), (Status::Refunded, (CHARGE, 1, 3)));
            assert_eq!(machine.counts(), (3, 0, 0));
        }
    }

    #[test]
    fn lost_dispute_takes_the_place_of_pending_refunds() {
        let mut machine = paid();
        for amount in [1_000, 2_000] {
            request_refund(&mut machine, Some(amount)).expect("a part is not refunded");
        }
        lose(&mut machine, CHARGE - 500);
        let rest = CHARGE - 3_000;
        assert_eq!(
            refunds(&machine),
            [(1_000, true, true), (500, false, false), (1_500, true, true), (rest, true, true)]
        );
        assert_eq!(machine.order(1).status, Status::Refunding, "nothing else can be refunded");
        assert_eq!(complete(&mut machine, 2, 1), Err(Rejection::Stale { attempt: 2 }.into()));
        complete(&mut machine, 2, 2).expect("the attempt is current");
        assert_eq!((machine.order(1).status, stats(&machine)), (Status::Refunded, (CHARGE, 1, 3)));
    }

    #[test]
    fn pending_refund_continues_when_the_dispute_is_won_and_ends_when_it_is_lost() {
        for (decision, status, events) in [(Dispute::Won, Status::Refunding, 1), (Dispute::Lost, Status::Refunded, 0)] {
            let mut machine = paid();
            report(&mut machine, None, Dispute::Open);
            cancel_drop(&mut machine);
            let due = machine.event_count("Due");
            report(&mut machine, Some(Dispute::Open), decision);
            assert_eq!((machine.order(1).status, machine.event_count("Due") - due), (status, events));
        }
    }

    #[test]
    fn refund_of_the_shop_is_not_repeated_if_the_dispute_is_won_after_it_was_lost() {
        let mut machine = paid();
        request_refund(&mut machine, None).expect("it is confirmed");
        complete(&mut machine, 1, 1).expect("the attempt is current");
        for (from, to) in [(None, Dispute::Lost), (Some(Dispute::Lost), Dispute::Won)] {
            report(&mut machine, from, to);
            assert_eq!((machine.order(1).status, refunds(&machine)), (Status::Refunded, vec![(CHARGE, false, true)]));
        }
    }
}
