//! Refunds of units, of the shipping cost or of any amount. Since state version 4.

use super::refund::request_refund;
use super::{ItemizedRefund, Refundable, Rejection, Reply, table};
use crate::error::ensure;
use crate::transaction::Tx;
use crate::{ApplyError, Entry, Feature, drops, orders};

/// Requests the refund that [`Refundable::quote`] computes, for the creator of the drop or an operator.
///
/// Rejects, in this order: `NotFound` (also for everybody else), what [`Refundable::quote`] does, `RefundableChanged`,
/// `RestockShipped`, `RestockNeedsAll`. Emits `Due`; without money `Refunded` or `PartiallyRefunded`.
pub(super) fn refund(tx: &mut Tx, entry: &Entry, command: ItemizedRefund) -> Result<Reply, ApplyError> {
    let ItemizedRefund { order_id, creator_id, items, restock, expected_refundable, lines, expected_amount } = command;
    ensure(Feature::ItemizedRefunds.is_active(tx)?, Rejection::NotFound)?;
    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let owner = drops::get_cached(tx, order.drop_id)?.map(|drop| drop.creator_id);
    ensure(creator_id.is_none() || creator_id == owner, Rejection::NotFound)?;
    let payment = table::get(tx, order_id)?.ok_or(Rejection::WrongStatus { status: order.status })?;
    // Older programs do not know these fields.
    let lines = if Feature::Carts.is_active(tx)? { lines.unwrap_or_default() } else { Vec::new() };
    let expected_amount = if Feature::GivenUpUnits.is_active(tx)? { expected_amount } else { None };
    let refundable = Refundable::read(tx, order, payment)?;
    let items = if restock { refundable.with_restock(items, &lines) } else { items };
    let quote = refundable.quote(items, &lines)?;
    ensure(expected_refundable.is_none_or(|expected| expected == quote.refundable), Rejection::RefundableChanged)?;
    ensure(expected_amount.is_none_or(|expected| expected == quote.amount), Rejection::RefundableChanged)?;
    if restock && !quote.can_restock {
        ensure(!refundable.order.is_handed_over(), Rejection::RestockShipped)?;
        return Err(Rejection::RestockNeedsAll.into());
    }
    // No rejections from here on.
    Ok(request_refund(tx, entry, refundable.order, refundable.payment, quote, restock)?)
}
