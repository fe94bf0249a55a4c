//! Refunds that make no progress at the gateway, and the end of that wait.
//!
//! | the gateway | after a day |
//! |---|---|
//! | refuses each attempt | the refund is given up |
//! | gives no answer about it | the same, or at once if the creator's account is disconnected |
//! | has accepted it, and not paid it | the creator is told. It is not given up, since the gateway may pay it at any time |
//!
//! The refund of a redirect is pending as a rule, so its day begins only after a week.
//!
//! Only a report ends the wait, and never a tick, so a shop that was down for a day asks the gateway again first.

use minicbor::{Decode, Encode};

use super::{Dispute, Event, Obstacle, Payment, Refund, Rejection, Reply, ReportStall, table, undeliverable};
use crate::books::connect;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders::Order;
use crate::selling::{drops, orders};
use crate::{ApplyError, DAY_MS, Entry, FatalError, Feature, Timestamp, View};

/// How long the refund of a redirect is ordinarily pending, in milliseconds.
const ORDINARY_WAIT_MS: u64 = 7 * DAY_MS;

/// For how long the due refunds of a payment have made no progress.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Stall {
    /// The time of the first obstacle.
    #[n(0)]
    pub since: Timestamp,
    /// Since when the gateway has given no answer. This has its own day, so that one failed read does not give up a
    /// refund that has been pending for a week.
    #[n(1)]
    pub unanswered_since: Option<Timestamp>,
    /// Whether a refund was still pending after a day.
    #[n(2)]
    pub is_overdue: bool,
}

impl Stall {
    /// The stall after another obstacle.
    fn after(before: Option<Stall>, obstacle: Obstacle, now: Timestamp) -> Stall {
        let mut stall = before.unwrap_or(Stall { since: now, unanswered_since: None, is_overdue: false });
        stall.unanswered_since = match obstacle {
            Obstacle::NoAnswer => stall.unanswered_since.or(Some(now)),
            Obstacle::Refused | Obstacle::Pending => None,
        };
        if obstacle == Obstacle::Pending && is_a_day_ago(stall.since, now) {
            stall.is_overdue = true;
        }
        stall
    }

    /// Whether the next report of the same obstacle ends the wait, or tells the creator of it.
    pub fn has_run_out(&self, now: Timestamp) -> bool {
        match self.unanswered_since {
            Some(since) => is_a_day_ago(since, now),
            None => !self.is_overdue && is_a_day_ago(self.since, now),
        }
    }
}

/// A time that was recorded under a clock that was far ahead must not prolong the wait until then.
fn is_a_day_ago(since: Timestamp, now: Timestamp) -> bool {
    now.0.abs_diff(since.0) >= DAY_MS
}

impl Payment {
    /// The sum of the refunds that have been pending for over a day, in minor units. Those of late charges count too.
    pub fn overdue(&self) -> u64 {
        let charges = self.late_charges().chain([self]);
        let overdue = charges.filter(|charge| charge.stall.is_some_and(|stall| stall.is_overdue));
        overdue.map(|charge| charge.refund_requested() - charge.refunded()).sum()
    }
}

/// Whether it is no obstacle, but only the time that the payment's method takes for this refund.
fn is_ordinary_wait(payment: &Payment, refund: &Refund, obstacle: Obstacle, now: Timestamp) -> bool {
    let is_recent = refund.pending_since.is_none_or(|since| now.0.abs_diff(since.0) < ORDINARY_WAIT_MS);
    obstacle == Obstacle::Pending && payment.has_redirect() && is_recent
}

/// Whether the payment is on a creator's account to which the shop has lost access.
pub fn is_disconnected(view: &dyn View, payment: &Payment) -> Result<bool, FatalError> {
    let Some(account_id) = payment.account() else { return Ok(false) };
    let account = connect::account(view, account_id)?;
    Ok(account.is_some_and(|account| account.status == connect::Status::Disconnected))
}

/// Whether a report of this obstacle would change the payment. Most would not, and they are kept out of the log.
pub fn is_stall_news(
    view: &dyn View,
    payment: &Payment,
    obstacle: Obstacle,
    now: Timestamp,
) -> Result<bool, FatalError> {
    if !Feature::StalledRefunds.is_active(view)? || payment.dispute == Some(Dispute::Open) {
        return Ok(false);
    }

    if Feature::PendingRefunds.is_active(view)?
        && let Some(refund) = payment.next_due_refund()
        && is_ordinary_wait(payment, refund, obstacle, now)
    {
        return Ok(refund.pending_since.is_none() || payment.stall.is_some());
    }

    let stall = Stall::after(payment.stall, obstacle, now);
    Ok(payment.stall != Some(stall) || gives_up(view, payment, obstacle, now)?)
}

fn gives_up(view: &dyn View, payment: &Payment, obstacle: Obstacle, now: Timestamp) -> Result<bool, FatalError> {
    let stall = Stall::after(payment.stall, obstacle, now);
    Ok(match obstacle {
        Obstacle::Pending => false,
        Obstacle::Refused => is_a_day_ago(stall.since, now),
        Obstacle::NoAnswer => stall.has_run_out(now) || is_disconnected(view, payment)?,
    })
}

/// Records why a refund has no result. One that was given up and turns out to be pending is awaited again, so that nobody
/// pays it in another way.
///
/// Rejects, in this order: `NotFound`, `Stale`. Emits what [`note`] or [`note_ordinary_wait`] does.
pub(super) fn report(tx: &mut Tx, entry: &Entry, command: ReportStall) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::StalledRefunds), Rejection::NotFound)?;
    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let before = table::get(tx, order.id)?.ok_or(Rejection::NotFound)?;
    let mut payment = before.clone();
    let owner = payment.owner_of_refund(command.number).ok_or(Rejection::NotFound)?;
    let refund = owner.refunds.iter_mut().find(|refund| refund.number == command.number);
    let refund = refund.ok_or(Rejection::NotFound)?;
    let is_current = refund.attempt == command.attempt && refund.done_at.is_none();
    ensure(is_current, Rejection::Stale { attempt: refund.attempt })?;

    // No rejections from here on.
    if command.obstacle == Obstacle::Pending {
        refund.resume();
    }
    let refund = refund.clone();
    if tx.has(Feature::PendingRefunds) && is_ordinary_wait(owner, &refund, command.obstacle, entry.now) {
        note_ordinary_wait(tx, entry, &order, owner, &refund);
    } else {
        note(tx, entry, &order, owner, command.number, command.obstacle)?;
    }
    if !owner.needs_gateway() {
        owner.stall = None;
    }

    let payment = table::put(tx, entry, payment, Some(&before));
    Ok(Reply::Changed(order, payment.into()))
}

/// Notes that a refund is on its way. The caller stores the payment.
///
/// Emits `RefundPending` the first time for the refund of a sale, and `Due` for the next refund.
fn note_ordinary_wait(tx: &mut Tx, entry: &Entry, order: &Order, payment: &mut Payment, pending: &Refund) {
    payment.stall = None;
    if pending.pending_since.is_some() {
        return;
    }

    for refund in payment.refunds.iter_mut().filter(|refund| refund.number == pending.number) {
        refund.pending_since = Some(entry.now);
    }
    if pending.attempt == 1 && payment.cancel_reason.is_none() {
        tx.emit(Event::RefundPending { order_id: order.id, buyer_id: order.buyer_id });
    }
    if payment.next_due_refund().is_some_and(|next| next.pending_since.is_none()) {
        tx.emit(Event::Due { order_id: order.id });
    }
}

/// Notes an obstacle of a due refund, and gives the refund up if it has waited long enough. The caller stores the payment.
///
/// Emits `RefundOverdue`, or `RefundUndeliverable` and then `Due` for the next refund.
pub(super) fn note(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    payment: &mut Payment,
    number: u32,
    obstacle: Obstacle,
) -> Result<(), FatalError> {
    if !tx.has(Feature::StalledRefunds) {
        return Ok(());
    }

    // During a dispute, refunds wait for the bank and not for the gateway.
    let is_due = payment.due_refunds().any(|refund| refund.number == number);
    if !is_due || payment.dispute == Some(Dispute::Open) {
        return Ok(());
    }

    let was_overdue = payment.stall.is_some_and(|stall| stall.is_overdue);
    let stall = Stall::after(payment.stall, obstacle, entry.now);
    payment.stall = Some(stall);

    // A creator with an account of their own is reminded of all its pending refunds to cards together.
    if stall.is_overdue
        && !was_overdue
        && (payment.account().is_none() || payment.has_redirect())
        && let Some(drop) = drops::get(tx, order.drop_id)?
    {
        tx.emit(Event::RefundOverdue { order_id: order.id, creator_id: drop.creator_id });
    }

    if gives_up(tx, payment, obstacle, entry.now)? {
        for refund in payment.refunds.iter_mut().filter(|refund| refund.number == number) {
            refund.given_up_for = Some(obstacle);
            undeliverable::give_up(tx, order, refund)?;
        }
        if payment.needs_gateway() {
            tx.emit(Event::Due { order_id: order.id });
        }
    }
    Ok(())
}

/// Whether a change of a payment ends its stall.
pub(super) fn is_over(before: &Payment, after: &Payment) -> bool {
    !after.needs_gateway() || after.refunded() != before.refunded() || after.dispute != before.dispute
}

#[cfg(test)]
mod tests;
