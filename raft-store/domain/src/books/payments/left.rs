//! Redirects that were cancelled, and that a bank may approve nevertheless.
//!
//! The bank's page can stay open after the gateway has cancelled the intent. So the order's payment keeps a copy of each
//! such attempt, which is watched for a while. If it is charged after all, it is refunded in full:
//!
//! - If the order has ended with it, it becomes the order's late charge, like an abandoned payment.
//! - Otherwise the order may be paid in another way, and stays as it is. The copy gets the refund.

use minicbor::{Decode, Encode};

use super::{
    CancelReason, Event, Obstacle, Payment, Refund, RefundOutcome, Rejection, Reply, ReportLeft, ReportRefund, Stage,
    refund, report, reversal, stall, table, undeliverable,
};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders;
use crate::{ApplyError, DAY_MS, Entry, Timestamp};

/// For how long the gateway is polled. An event of the gateway is acted on at any time.
const WATCH_MS: u64 = 2 * DAY_MS;
/// The refund of a copy has this number plus its attempt, so it shares no idempotency key with the order's other refunds.
const REFUND_NUMBER_BASE: u32 = 1_000_000;

/// A cancelled redirect.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct LeftPayment {
    /// `Closed`, or `Charged` with one refund. Its attempt identifies it within the order.
    #[n(0)]
    pub payment: Payment,
    #[n(1)]
    pub left_at: Timestamp,
    /// Whether the gateway is still polled for a charge.
    #[n(2)]
    pub is_watched: bool,
}

impl LeftPayment {
    /// Whether the next poll is the last. A time that was recorded under a clock that was far ahead prolongs nothing.
    pub fn is_old(&self, now: Timestamp) -> bool {
        now.0.abs_diff(self.left_at.0) >= WATCH_MS
    }
}

impl Payment {
    /// The cancelled redirects of its order, oldest first.
    pub fn left(&self) -> &[LeftPayment] {
        match &self.choice {
            Some(choice) => &choice.left,
            None => &[],
        }
    }

    /// Those of them that were charged nevertheless. They pay for nothing.
    pub fn late_charges(&self) -> impl Iterator<Item = &Payment> {
        self.left().iter().map(|left| &left.payment).filter(|payment| payment.stage == Stage::Charged)
    }

    /// The cancelled redirect with this intent.
    pub fn left_with(&self, intent_id: &str) -> Option<&Payment> {
        self.left().iter().map(|left| &left.payment).find(|payment| payment.intent_id.as_deref() == Some(intent_id))
    }

    /// The cancelled redirect with this intent, or else this payment if it has the intent.
    pub fn of_intent(&self, intent_id: &str) -> Option<&Payment> {
        let is_own = self.intent_id.as_deref() == Some(intent_id);
        self.left_with(intent_id).or(is_own.then_some(self))
    }

    /// Its own refunds, and those of its late charges.
    pub fn all_refunds(&self) -> impl Iterator<Item = &Refund> {
        self.refunds.iter().chain(self.late_charges().flat_map(|late| &late.refunds))
    }

    /// Whether a cancelled redirect requires a call of the gateway.
    pub fn is_watched(&self) -> bool {
        self.left().iter().any(|left| left.is_watched) || self.has_late_refund()
    }

    /// Whether the gateway is asked to refund a late charge.
    pub fn has_late_refund(&self) -> bool {
        self.late_charges().any(Payment::needs_gateway)
    }

    fn left_mut(&mut self, attempt: u32) -> Option<&mut LeftPayment> {
        self.choice.as_mut()?.left.iter_mut().find(|left| left.payment.attempt == attempt)
    }

    /// The payment that a refund with this number would belong to: this one, or a cancelled redirect.
    pub(super) fn owner_of_refund(&mut self, number: u32) -> Option<&mut Payment> {
        if !is_late_refund(number) {
            return Some(self);
        }
        Some(&mut self.left_mut(number - REFUND_NUMBER_BASE)?.payment)
    }
}

pub(super) fn is_late_refund(number: u32) -> bool {
    number > REFUND_NUMBER_BASE
}

/// A payment that the gateway has just cancelled, with a copy to watch if it was a redirect.
pub(super) fn with_watch(entry: &Entry, mut payment: Payment) -> Payment {
    if !payment.has_redirect() {
        return payment;
    }

    let mut copy = Payment { stage: Stage::Closed, version: 0, ..payment.clone() };
    copy.cancel_reason.get_or_insert(CancelReason::Declined);
    copy.choice.get_or_insert_default().left.clear();

    let left = LeftPayment { payment: copy, left_at: entry.now, is_watched: true };
    payment.choice.get_or_insert_default().left.push(left);
    payment
}

/// Refunds a cancelled redirect that was charged, or ends the watch of an old one that was not. Idempotent.
///
/// Rejects, in this order: `NotFound`, `Stale`. Emits `Due` if it becomes the order's late charge.
pub(super) fn report_left(tx: &mut Tx, entry: &Entry, command: ReportLeft) -> Result<Reply, ApplyError> {
    let mut order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let before = table::get(tx, order.id)?.ok_or(Rejection::NotFound)?;
    let mut payment = before.clone();
    let left = payment.left_mut(command.attempt).ok_or(Rejection::Stale { attempt: before.attempt })?;

    // No rejections from here on.
    if command.is_charged || left.is_old(entry.now) {
        left.is_watched = false;
    }
    let is_new_charge = command.is_charged
        && left.payment.stage != Stage::Charged
        && !fault_injection::is_active(Bug::LateApprovalKept);
    let has_ended_order = before.stage == Stage::Closed && before.attempt == command.attempt;

    if is_new_charge && has_ended_order {
        payment.choice.get_or_insert_default().left.pop();
        payment.stage = Stage::Abandoned;
        (order, payment) = report::on_charged(tx, entry, order, payment)?;
    } else if is_new_charge {
        let late = &mut left.payment;
        let refund = refund::next_refund(entry.now, late, late.amount.amount);
        late.stage = Stage::Charged;
        late.refunds.push(Refund { number: REFUND_NUMBER_BASE + command.attempt, ..refund });
    }
    Ok(Reply::Changed(order, table::put(tx, entry, payment, Some(&before)).into()))
}

/// Records a result for the refund of a copy. It is retried and given up like any other, but changes no order.
///
/// Rejects, in this order: `NotFound`, `Stale`. Emits `LateChargeRefunded` once, or `RefundUndeliverable`.
pub(super) fn report_refund(tx: &mut Tx, entry: &Entry, command: ReportRefund) -> Result<Reply, ApplyError> {
    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let before = table::get(tx, order.id)?.ok_or(Rejection::NotFound)?;
    let mut payment = before.clone();
    let late = payment.owner_of_refund(command.number).ok_or(Rejection::NotFound)?;
    let refund = late.refunds.first_mut().ok_or(Rejection::NotFound)?;
    let is_current = refund.attempt == command.attempt && !refund.is_paid_outside();
    ensure(is_current, Rejection::Stale { attempt: refund.attempt })?;

    // No rejections from here on.
    let gives_up = undeliverable::is_final(refund, &command.result) || reversal::is_cancellation(tx, &command.result);
    match command.result {
        RefundOutcome::Failed { .. } => {
            if refund.done_at.take().is_some() {
                refund.was_returned = Some(true);
            }
            refund.refund_id = None;
            refund.attempt += 1;
            if gives_up {
                undeliverable::give_up(tx, &order, refund)?;
            }
            stall::note(tx, entry, &order, late, command.number, Obstacle::Refused)?;
        }
        _ if refund.done_at.is_some() => {}
        RefundOutcome::Done { refund_id } | RefundOutcome::DoneManually { refund_id, .. } => {
            refund.refund_id = Some(refund_id);
            refund.done_at = Some(entry.now);
            refund.resume();
            if refund.was_returned.is_none() && !refund.is_paid_outside() {
                tx.emit(Event::LateChargeRefunded { order_id: order.id, buyer_id: order.buyer_id });
            }
        }
    }

    if !late.needs_gateway() {
        late.stall = None;
    }
    Ok(Reply::Changed(order, table::put(tx, entry, payment, Some(&before)).into()))
}
