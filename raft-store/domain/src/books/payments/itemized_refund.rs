//! Refunds of units, of the shipping cost or of any amount.

use super::refund::request_refund;
use super::{ItemizedRefund, Refundable, Rejection, Reply, table, version_5};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, Feature};

/// Requests the refund that [`Refundable::quote`] computes, for the creator of the drop or an operator.
///
/// Rejects, in this order: `NotFound` (also for everybody else), what [`Refundable::quote`] does, `RefundableChanged`,
/// `RestockShipped`, `RestockNeedsAll`. Emits `Due`; without money `Refunded` or `PartiallyRefunded`.
pub(super) fn refund(tx: &mut Tx, entry: &Entry, command: ItemizedRefund) -> Result<Reply, ApplyError> {
    if !tx.has(Feature::GivenUpUnits) {
        return version_5::itemized_refund(tx, entry, command);
    }

    let ItemizedRefund { order_id, creator_id, items, restock, expected_refundable, lines, expected_amount } = command;
    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let owner = drops::get_cached(tx, order.drop_id)?.map(|drop| drop.creator_id);
    ensure(creator_id.is_none() || creator_id == owner, Rejection::NotFound)?;
    let payment = table::get(tx, order_id)?.ok_or(Rejection::WrongStatus { status: order.status })?;
    let lines = lines.unwrap_or_default();
    let refundable = Refundable::read(tx, order, payment)?;
    let items = if restock { refundable.with_restock(items, &lines) } else { items };
    let mut quote = refundable.quote(items, &lines)?;
    ensure(expected_refundable.is_none_or(|expected| expected == quote.refundable), Rejection::RefundableChanged)?;
    ensure(expected_amount.is_none_or(|expected| expected == quote.amount), Rejection::RefundableChanged)?;

    let are_returned = items.are_returned == Some(true) && tx.has(Feature::StatedCounts);
    let can_restock = quote.can_restock || (are_returned && quote.units > 0);
    if restock && !can_restock {
        ensure(are_returned || !refundable.order.is_handed_over(), Rejection::RestockShipped)?;
        return Err(Rejection::RestockNeedsAll.into());
    }
    // No rejections from here on.
    if restock && tx.has(Feature::StatedReturns) {
        quote.came_back = items.came_back;
    }
    Ok(request_refund(tx, entry, refundable.order, refundable.payment, quote, restock)?)
}
