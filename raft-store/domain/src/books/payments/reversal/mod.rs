//! Money that was on its way to a buyer, and has come back because somebody else decided so: a refund was cancelled at the
//! gateway, or a bank has reversed a lost dispute.
//!
//! | The refund | What becomes of it |
//! |---|---|
//! | was only of money | It is void, and an order that it had ended is confirmed again. The seller can refund anew |
//! | pays for something that the buyer no longer gets | It stays owed, and the seller is asked |
//! | was the bank's, in place of one that the shop owes | The shop sends that now |

use std::cmp::Reverse;

use minicbor::{Decode, Encode};

use super::refund::{next_refund, reopen};
use super::refund_rates::record_rates;
use super::{Event, Payment, Refund, RefundOutcome, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Phase};
use crate::selling::orders::{self, Order, Status};
use crate::{Entry, FatalError, Feature, Timestamp};

/// The code with which a refund fails if it was cancelled at the gateway.
pub const REFUND_CANCELLED: &str = "canceled";

/// When the money of a refund has last come back in one of these ways.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Reversal {
    #[n(0)]
    pub at: Timestamp,
    /// The refund as it was until then.
    #[n(1)]
    pub former: Refund,
}

impl Refund {
    /// Whether it was reversed and is not owed. It keeps its number, and is completed with an amount of 0.
    pub fn is_void(&self) -> bool {
        self.reversal.is_some() && self.amount == 0
    }

    /// Its last reversal, if that was a cancellation at the gateway.
    pub fn cancellation(&self) -> Option<&Reversal> {
        self.reversal.as_deref().filter(|reversal| !reversal.former.is_by_bank())
    }

    /// Whether the bank has paid it in place of a refund that the shop had requested. The bank's own has only one attempt.
    fn was_requested(&self) -> bool {
        self.attempt > 1
    }
}

impl Payment {
    /// Its refunds that are not void.
    pub fn valid_refunds(&self) -> impl DoubleEndedIterator<Item = &Refund> {
        self.refunds.iter().filter(|refund| !refund.is_void())
    }

    /// What the buyer's bank has taken back after lost disputes, in minor units.
    pub fn lost(&self) -> u64 {
        self.refunds.iter().filter(|refund| refund.is_by_bank()).map(|refund| refund.amount).sum()
    }

    /// The sum of the refunds that were cancelled at the gateway, and not requested again since, in minor units.
    pub fn cancelled_refunds(&self) -> u64 {
        let mut sum = 0;
        for refund in &self.refunds {
            let Some(Reversal { at, former }) = refund.cancellation() else { continue };
            let is_unanswered = if refund.is_void() {
                self.valid_refunds().all(|other| other.number < refund.number || other.requested_at < *at)
            } else {
                refund.is_undeliverable() && refund.attempt == former.attempt + 1
            };
            if is_unanswered {
                sum += former.amount;
            }
        }
        sum
    }
}

pub(super) fn is_cancellation(tx: &Tx, result: &RefundOutcome) -> bool {
    tx.has(Feature::Reversals) && matches!(result, RefundOutcome::Failed { code } if code == REFUND_CANCELLED)
}

/// Takes back the refund with this index, which was cancelled at the gateway. It is never sent again unasked.
///
/// Emits `RefundCancelled`, `RefundRevoked` if the buyer was told of the refund, `Changed` if the order is confirmed again,
/// and `Due` for the next refund.
pub(super) fn cancel_refund(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    before: Payment,
    index: usize,
) -> Result<(Order, Payment), FatalError> {
    let drop = drop_of(tx, &order)?;
    let refund = &before.refunds[index];
    let was_announced = refund.done_at.is_some() || refund.pending_since.is_some();
    // The shop would make the refunds of postage again by itself.
    let is_owed = is_all_owed(&drop, &before)
        || pays_for_units(&order, &before, refund)
        || refund.is_for_free_shipping == Some(true)
        || order.units_left() == 0;

    let mut payment = before.clone();
    let order = reverse(tx, entry, order, &mut payment, index, is_owed)?;
    if is_owed {
        let refund = &mut payment.refunds[index];
        refund.undeliverable = Some(true);
        refund.given_up_for = None;
    }

    tx.emit(Event::RefundCancelled { order_id: order.id, creator_id: drop.creator_id });
    if was_announced {
        tx.emit(Event::RefundRevoked { order_id: order.id, buyer_id: order.buyer_id });
    }
    if payment.needs_gateway() {
        tx.emit(Event::Due { order_id: order.id });
    }
    Ok((order, table::put(tx, entry, payment, Some(&before))))
}

/// The indices of the bank's refunds that it has reversed, newest first, if it keeps only `still_lost`.
pub(super) fn reinstated_refunds(tx: &Tx, payment: &Payment, still_lost: Option<u64>) -> Vec<usize> {
    let Some(still_lost) = still_lost.filter(|_| tx.has(Feature::Reversals)) else { return Vec::new() };

    // A charge can have several disputes, which only their amounts tell apart.
    let mut by_size: Vec<(usize, &Refund)> = payment.refunds.iter().enumerate().collect();
    by_size.sort_by_key(|(_, refund)| Reverse(refund.amount));

    let mut returned = payment.lost().saturating_sub(still_lost);
    let mut indices = Vec::new();
    for (index, refund) in by_size {
        if refund.is_by_bank() && (1..=returned).contains(&refund.amount) {
            returned -= refund.amount;
            indices.push(index);
        }
    }
    indices.sort_by_key(|index| Reverse(*index));
    indices
}

/// Takes back the bank's refund with this index. The caller stores the payment.
///
/// Emits `Changed` if the order is confirmed again, or `RefundUndeliverable` if the seller has to decide.
pub(super) fn reinstate(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    payment: &mut Payment,
    index: usize,
) -> Result<Order, FatalError> {
    let drop = drop_of(tx, &order)?;
    let refund = &payment.refunds[index];
    let is_due = refund.was_requested() || is_all_owed(&drop, payment);
    let is_owed = is_due || pays_for_units(&order, payment, refund);

    let order = reverse(tx, entry, order, payment, index, is_owed)?;
    if is_owed && !is_due {
        super::undeliverable::give_up(tx, &order, &mut payment.refunds[index])?;
    }
    Ok(order)
}

/// Whether nothing of the charge can stay with the seller: it came too late, or its drop was cancelled.
fn is_all_owed(drop: &Drop, payment: &Payment) -> bool {
    payment.cancel_reason.is_some() || drop.phase == Phase::Cancelled
}

/// Whether the buyer goes without units even if this refund is taken back: it has named them, they are for sale again, or
/// a later refund has ended the order.
fn pays_for_units(order: &Order, payment: &Payment, refund: &Refund) -> bool {
    let is_restocked = payment.units_restocked == Some(true)
        || (order.status == Status::Refunded && payment.refunds.iter().any(|refund| refund.restock));
    let is_last = payment.valid_refunds().next_back().is_some_and(|last| last.number == refund.number);
    refund.units.is_some() || is_restocked || (order.status != Status::Confirmed && !is_last)
}

/// Takes a refund out of the books, and leaves it open if it is owed, or else void.
fn reverse(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    payment: &mut Payment,
    index: usize,
    is_owed: bool,
) -> Result<Order, FatalError> {
    let former = Refund { reversal: None, ..payment.refunds[index].clone() };
    if former.done_at.is_some() {
        order = reopen(tx, entry, order, payment, former.number, false)?;
    }

    // With the next attempt, the gateway gets another idempotency key, and reports about this one are stale.
    let attempt = former.attempt + 1;
    let reversal = Some(Box::new(Reversal { at: entry.now, former: former.clone() }));
    if is_owed {
        let refund = payment.refunds[index].clone();
        payment.refunds[index] = Refund { attempt, reversal, refund_id: None, pending_since: None, ..refund };
        return Ok(order);
    }

    payment.refunds[index] = Refund {
        number: former.number,
        attempt,
        reversal,
        done_at: Some(entry.now),
        ..next_refund(former.requested_at, payment, 0)
    };
    if order.status == Status::Refunding {
        order = orders::confirm_again(tx, entry, order)?;
    }
    let known = payment.refunds.len();
    record_rates(tx, &order, payment, known)?;
    Ok(order)
}

fn drop_of(tx: &Tx, order: &Order) -> Result<Drop, FatalError> {
    drops::get(tx, order.drop_id)?
        .ok_or_else(|| FatalError::new("reversing a refund", format!("{} has no drop", order.id)))
}

#[cfg(test)]
mod tests;
