//! Results of the gateway, and what follows from them.

use super::cancel::{begin_cancelling, close};
use super::{
    CancelReason, Outcome, Payment, Rejection, Reply, Report, Stage, card, free_shipping, history, redirect, refund,
    table,
};
use crate::checking::fault_injection;
use crate::checking::fault_injection::Bug;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::Phase;
use crate::selling::orders::Order;
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, FatalError};

/// Records a result of the gateway for the current attempt.
///
/// | stage | result | what follows |
/// |---|---|---|
/// | Creating | Created | Confirming |
/// | | Unknown | Creating again: an intent that was created anyway is never confirmed and charges nothing |
/// | | Refused | Closed, the order failed |
/// | | CreatedWithCard | as Created, or as Refused if the card has reached the limit |
/// | | CreatedWithMethod | as Created, or as Refused if the method is not offered for the amount |
/// | Confirming, RequiresAction, Unknown | Succeeded | Charged, the order confirmed |
/// | | Declined | Cancelling: the intent could still be confirmed |
/// | | ActionRequired | RequiresAction |
/// | | Processing, Unknown | Unknown |
/// | | NotConfirmed | Confirming again |
/// | | Canceled | Closed, the order failed |
/// | Cancelling | Canceled, Refused | Closed, the order ends with the cancel reason |
/// | | Succeeded | Charged, the order confirmed |
/// | Abandoned | Canceled, Refused | Closed |
/// | | Succeeded | Charged, and refunded in full |
///
/// All other results change nothing. If the drop was cancelled, a charge is refunded as well.
///
/// Rejects, in this order: `NotFound`, `Stale`. Emits the event of the new order status; `Due` only for a refund, since
/// the reporting leader continues with the reply.
pub(super) fn report(tx: &mut Tx, entry: &Entry, command: Report) -> Result<Reply, ApplyError> {
    let mut order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let mut before = table::get(tx, order.id)?.ok_or(Rejection::NotFound)?;
    ensure(before.attempt == command.attempt, Rejection::Stale { attempt: before.attempt })?;
    // No rejections from here on.
    let result = redirect::interpret(tx, entry, &mut order, &mut before, command.result)?;
    let result = card::check(tx, entry, &mut order, &mut before, result)?;
    use Outcome::*;
    let payment = match (before.stage, result) {
        (Stage::Creating, Created { intent_id }) => {
            Payment { intent_id: Some(intent_id), ..next_attempt(&before, Stage::Confirming) }
        }
        (Stage::Creating, Unknown) => next_attempt(&before, Stage::Creating),
        (Stage::Creating, Refused { code }) => {
            let before = Payment { decline_code: Some(code), ..before };
            let (order, payment) = close(tx, entry, order, before, CancelReason::Declined)?;
            return Ok(Reply::Changed(order, payment.into()));
        }
        (Stage::Confirming | Stage::RequiresAction | Stage::Unknown, Declined { code }) => {
            let payment = begin_cancelling(tx, entry, &order, before.clone(), CancelReason::Declined)?;
            Payment { decline_code: Some(code), ..payment }
        }
        (Stage::RequiresAction, ActionRequired { url }) if before.next_action.as_ref() == Some(&url) => before.clone(),
        (Stage::Confirming | Stage::RequiresAction | Stage::Unknown, ActionRequired { url }) => {
            Payment { next_action: Some(url), ..next_attempt(&before, Stage::RequiresAction) }
        }
        (Stage::Confirming, Unknown) if fault_injection::is_active(Bug::UnknownIsDeclined) => {
            let (order, payment) = close(tx, entry, order, before, CancelReason::Declined)?;
            return Ok(Reply::Changed(order, payment.into()));
        }
        (Stage::Confirming, Unknown) if fault_injection::is_active(Bug::ChargedAgain) => {
            Payment { intent_id: None, ..next_attempt(&before, Stage::Creating) }
        }
        (Stage::Confirming | Stage::RequiresAction, Processing | Unknown) => next_attempt(&before, Stage::Unknown),
        (Stage::Confirming | Stage::RequiresAction | Stage::Unknown, NotConfirmed) => {
            next_attempt(&before, Stage::Confirming)
        }
        (Stage::Confirming | Stage::RequiresAction | Stage::Unknown, Canceled) => {
            let declined = before.decline_code.clone().or(Some("canceled".into()));
            let (order, payment) =
                close(tx, entry, order, Payment { decline_code: declined, ..before }, CancelReason::Declined)?;
            return Ok(Reply::Changed(order, payment.into()));
        }
        (Stage::Cancelling | Stage::Abandoned, Canceled | Refused { .. }) => {
            let (order, payment) = close(tx, entry, order, before, CancelReason::Cancelled)?;
            return Ok(Reply::Changed(order, payment.into()));
        }
        (
            Stage::Confirming | Stage::RequiresAction | Stage::Unknown | Stage::Cancelling | Stage::Abandoned,
            Succeeded,
        ) => {
            let (order, payment) = on_charged(tx, entry, order, before.clone())?;
            return Ok(Reply::Changed(order, table::put(tx, entry, payment, Some(&before)).into()));
        }
        _ => before.clone(),
    };
    Ok(Reply::Changed(order, table::put(tx, entry, payment, Some(&before)).into()))
}

/// The payment with its next attempt.
fn next_attempt(payment: &Payment, stage: Stage) -> Payment {
    Payment { stage, attempt: payment.attempt + 1, next_action: None, ..payment.clone() }
}

#[cfg(test)]
mod tests;

/// Confirms the order of a charged payment. The charge is refunded at once if the units were released before, or if the
/// drop was cancelled in the meantime.
///
/// Emits `Confirmed` if the units are still held, and `Due` or `Refunded` for a refund.
pub(super) fn on_charged(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    payment: Payment,
) -> Result<(Order, Payment), FatalError> {
    let is_late = payment.stage == Stage::Abandoned;
    let mut payment = Payment { stage: Stage::Charged, give_up_at: None, next_action: None, ..payment };
    if is_late && fault_injection::is_active(Bug::LateChargeKept) {
        return Ok((order, payment));
    }
    if is_late {
        return refund::refund_remaining(tx, entry, order, payment, false);
    }
    (payment.cancel_reason, payment.decline_code) = (None, None);
    history::record_charge(tx, entry, &payment)?;
    let order = orders::confirm(tx, entry, order)?;
    let drop = drops::get_cached(tx, order.drop_id)?;
    if drop.is_some_and(|drop| drop.phase == Phase::Cancelled) {
        return refund::refund_remaining(tx, entry, order, payment, true);
    }
    if order.ships_with().is_some() {
        return free_shipping::refund_parcel(tx, entry, order, payment);
    }
    Ok((order, payment))
}
