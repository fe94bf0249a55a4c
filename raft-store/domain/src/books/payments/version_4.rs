//! Results of the gateway up to state version 4, in which no refund is given up, and every failed payment is a decline.
//!
//! Released logs are replayed with these rules, so they never change.

use super::refund::{complete_refund, is_fully_refunded, reopen_refund};
use super::{Event, Payment, RefundOutcome, Rejection, Reply, ReportRefund, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::selling::orders::{Order, Status};
use crate::{ApplyError, Entry, FatalError, Feature, Money};

/// Rejects, in this order: `NotFound`, `Stale`.
pub(super) fn report_refund(tx: &mut Tx, entry: &Entry, command: ReportRefund) -> Result<Reply, ApplyError> {
    let mut order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let before = table::get(tx, order.id)?.ok_or(Rejection::NotFound)?;
    let mut payment = before.clone();
    let refund = payment.refunds.iter_mut().find(|refund| refund.number == command.number);
    let refund = refund.ok_or(Rejection::NotFound)?;
    ensure(refund.attempt == command.attempt, Rejection::Stale { attempt: refund.attempt })?;

    // No rejections from here on.
    if refund.done_at.is_some() {
        // Refunds of free orders are not known to the gateway.
        let was_returned = matches!(command.result, RefundOutcome::Failed { .. }) && refund.refund_id.is_some();
        if !was_returned || !tx.has(Feature::RefundRetries) {
            return Ok(Reply::Changed(order, before.into()));
        }
        let (order, payment) = reopen_refund(tx, entry, order, before, command.number, false)?;
        return Ok(Reply::Changed(order, payment.into()));
    }

    match command.result {
        RefundOutcome::Done { refund_id } => {
            refund.refund_id = Some(refund_id);
            refund.done_at = Some(entry.now);
            refund.manual_amount = None;
        }
        RefundOutcome::DoneManually { refund_id, amount } => {
            refund.refund_id = Some(refund_id);
            refund.done_at = Some(entry.now);
            refund.manual_amount = Some(amount.min(refund.amount));
        }
        RefundOutcome::Failed { .. } => {
            refund.refund_id = None;
            refund.attempt += 1;
        }
    }

    if refund.done_at.is_some() {
        let refund = refund.clone();
        // A late charge was never counted as a sale.
        if payment.cancel_reason.is_none() {
            orders::record_refund(tx, &order, refund.amount)?;
        }
        if order.status == Status::Refunding && is_fully_refunded(&payment) {
            order = complete_refund(tx, entry, order, &payment)?;
        } else if refund.was_returned.is_none() && tx.has(Feature::PartialRefunds) {
            let amount = Money { amount: refund.amount, ..payment.amount };
            orders::report_partial_refund(tx, &order, amount, refund.units);
        }
    }

    if payment.account().is_some() && payment.refunded() > before.refunded() && payment.needs_gateway() {
        tx.emit(Event::Due { order_id: order.id });
    }
    let payment = table::put(tx, entry, payment, Some(&before));
    Ok(Reply::Changed(order, payment.into()))
}

/// Counts a declined payment against its order and its buyer, even if it was an error of the gateway.
pub(super) fn count_decline(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    payment: &mut Payment,
) -> Result<(), FatalError> {
    if !tx.has(Feature::HoldLimits) {
        return Ok(());
    }

    *payment.declines.get_or_insert_default() += 1;
    orders::record_decline(tx, entry, order.buyer_id)
}
