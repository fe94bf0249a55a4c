//! Refunds that were made at the gateway without a request of the shop, as in Stripe's dashboard.

use super::line_units::keeps_only_free_units;
use super::refund::{next_refund, refundable, report_refund};
use super::refund_rates::record_rates;
use super::{Event, Payment, Refund, Rejection, Reply, ReportExternalRefunds, ReportRefund, Stage, table, version_5};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::selling::orders::Order;
use crate::{ApplyError, Entry, Feature};

/// Records refunds as if the seller had requested them by amount, without restocking. One that the gateway has not
/// completed stays open, with its id. What exceeds the part without a requested refund is left out: the open refunds
/// cover it, and end when the gateway has nothing left to return.
///
/// Rejects, in this order: `NotFound`, `Stale`. Emits what `ReportRefund` does, and `Due` if a refund is open.
pub(super) fn report_external_refunds(
    tx: &mut Tx,
    entry: &Entry,
    command: ReportExternalRefunds,
) -> Result<Reply, ApplyError> {
    let order_id = command.order_id;
    let mut order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let mut payment = table::get(tx, order_id)?.filter(|payment| !payment.is_outside()).ok_or(Rejection::NotFound)?;
    // A refund that the shop has requested since would be counted twice. Versions alone do not show that, since an
    // entry has many commands.
    let is_current = (payment.version, payment.refunds.len()) == (command.version, command.known as usize);
    ensure(is_current && payment.stage == Stage::Charged, Rejection::Stale { attempt: payment.attempt })?;
    // No rejections from here on.
    for external in command.refunds {
        let amount = external.amount.min(refundable(&payment));
        if amount == 0 {
            continue;
        }
        let refund = Refund { refund_id: Some(external.refund_id.clone()), ..next_refund(entry.now, &payment, amount) };
        let (number, attempt) = (refund.number, refund.attempt);
        let before = payment.clone();
        payment.refunds.push(refund);
        record_rates(tx, &order, &mut payment, before.refunds.len())?;
        payment = table::put(tx, entry, payment, Some(&before));
        if ends_order(tx, &order, &payment) {
            order = orders::begin_refund(tx, entry, order)?;
        }
        let result = payment.refund_outcome(external.refund_id, amount);
        if external.is_done
            && let Reply::Changed(changed, paid) =
                report_refund(tx, entry, ReportRefund { order_id, number, attempt, result })?
        {
            (order, payment) = (changed, *paid);
        }
    }
    if payment.needs_gateway() {
        tx.emit(Event::Due { order_id });
    }
    Ok(Reply::Changed(order, payment.into()))
}

/// Whether the order ends with the refund that was just added to its payment.
fn ends_order(tx: &Tx, order: &Order, payment: &Payment) -> bool {
    if !tx.has(Feature::GivenUpUnits) {
        return version_5::external_refund_ends_order(payment);
    }

    refundable(payment) == 0 && !keeps_only_free_units(order, payment)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OrderId;
    use crate::books::payments::{Command, ExternalRefund, RefundOutcome, RequestRefund};
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::selling::orders::Status;

    const ORDER: OrderId = OrderId::from_u128(1);
    /// Of one unit with its postage.
    const CHARGE: u64 = 4_999 + 490;

    fn paid() -> Machine {
        let mut machine = Machine::with_parcels(1);
        machine.paid_parcel(1, 1, 1);
        machine
    }

    fn external(machine: &Machine, amount: u64, is_done: bool) -> Command {
        let payment = machine.payment(1);
        let known = payment.refunds.len() as u32;
        let refunds = vec![ExternalRefund { refund_id: format!("re_{known}"), amount, is_done }];
        Command::ReportExternalRefunds(ReportExternalRefunds {
            order_id: ORDER,
            version: payment.version,
            known,
            refunds,
        })
    }

    fn request(machine: &mut Machine, amount: u64) {
        let (requested_by, amount) = (drop(1).creator_id, Some(amount));
        let request =
            RequestRefund { order_id: ORDER, requested_by, is_operator: false, amount, restock: false, units: None };
        machine.run(Command::Refund(request)).expect("it is confirmed");
    }

    #[test]
    fn external_refunds_count_and_notify_like_requested_ones() {
        let mut machine = paid();
        let first = external(&machine, 1_000, true);
        machine.run(first.clone()).expect("it is current");
        assert!(machine.run(first).is_err(), "it is recorded once");
        assert_eq!((machine.order(1).status, machine.event_count("PartiallyRefunded")), (Status::Confirmed, 1));
        machine.run(external(&machine, CHARGE - 1_000, true)).expect("it is current");
        assert_eq!((machine.order(1).status, machine.event_count("Refunded")), (Status::Refunded, 1));
        assert_eq!((machine.payment(1).needs_gateway(), machine.counts()), (false, (0, 0, 1)));
    }

    #[test]
    fn external_refund_that_fails_is_owed_and_repeated_by_the_shop() {
        for is_done in [false, true] {
            let mut machine = paid();
            machine.run(external(&machine, CHARGE, is_done)).expect("it is current");
            assert_eq!(machine.order(1).status, if is_done { Status::Refunded } else { Status::Refunding });
            let result = RefundOutcome::Failed { code: "merchant_request".into() };
            let failed = ReportRefund { order_id: ORDER, number: 1, attempt: 1, result };
            machine.run(Command::ReportRefund(failed)).expect("the attempt is current");
            let refund = machine.payment(1).refunds.remove(0);
            assert_eq!((machine.order(1).status, refund.attempt, refund.refund_id), (Status::Refunding, 2, None));
        }
    }

    #[test]
    fn external_refund_leaves_room_for_requested_ones() {
        let mut machine = paid();
        let outdated = external(&machine, 1_000, true);
        request(&mut machine, 1_000);
        assert!(machine.run(outdated).is_err(), "it may be the one that was requested");
        machine.run(external(&machine, CHARGE, true)).expect("it is current");
        assert_eq!((machine.order(1).status, machine.payment(1).refunded()), (Status::Refunding, CHARGE - 1_000));
    }
}
