//! Refunds of units, of the shipping cost or of any amount. Since state version 4.

use super::line_units::{check_lines, price};
use super::refund::{begin_refund, refund_lines, refundable, units_as_lines};
use super::{ItemizedRefund, Payment, REFUNDS_MAX, RefundItems, Rejection, Reply, table};
use crate::error::ensure;
use crate::orders::{self, LineUnits, Order, Status};
use crate::transaction::Tx;
use crate::{ApplyError, Entry, Feature, drops};

/// What a refund would be. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RefundQuote {
    pub amount: u64,
    /// The units that would count as refunded.
    pub units: u32,
    /// The lines of `units`, unless it is of all that is left.
    pub lines: Vec<LineUnits>,
    /// The part of `amount` that is shipping cost.
    pub shipping: u64,
    /// What has no completed or pending refund yet.
    pub refundable: u64,
    /// Units that have left the seller are not restocked.
    pub can_restock: bool,
}

/// The part of an order's shipping cost that can still be refunded.
pub fn refundable_shipping(order: &Order, payment: &Payment) -> u64 {
    let postage = order.shipping.as_ref().map_or(0, |shipping| shipping.postage);
    postage.saturating_sub(payment.refunds.iter().map(|refund| refund.shipping_part()).sum()).min(refundable(payment))
}

/// Computes a refund. The last units return all that is left, so earlier refunds by amount are not paid twice; once the
/// order is shipped, the seller may keep its shipping cost.
///
/// Rejects, in this order: `WrongStatus`, `Disputed`, `BadUnits` or `BadLine`, `LinesRequired`, `NoShippingLeft`,
/// `FreeUnits`, `BadAmount`, `TooManyRefunds`.
pub fn quote_refund(
    order: &Order,
    payment: &Payment,
    items: RefundItems,
    lines: &[LineUnits],
) -> Result<RefundQuote, Rejection> {
    let require = |holds: bool, rejection| if holds { Ok(()) } else { Err(rejection) };
    require(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    require(!payment.is_disputed(), Rejection::Disputed)?;
    let (left, shipping_left, units_left) =
        (refundable(payment), refundable_shipping(order, payment), order.units_left());
    let bad_units = || Rejection::BadUnits { left: units_left };
    let forms = [items.units.is_some(), !lines.is_empty(), items.amount.is_some()];
    require(forms.into_iter().filter(|is_used| *is_used).count() <= 1, bad_units())?;
    check_lines(order, lines).map_err(Rejection::BadLine)?;
    let lines = items.units.map_or_else(|| Ok(lines.to_vec()), |units| units_as_lines(order, units))?;
    let (amount, units, shipping) = match (lines.iter().map(|named| named.units).sum::<u32>(), items) {
        (0, RefundItems { shipping: false, amount, .. }) => match amount.unwrap_or(left) {
            all if all == left => (left, units_left, shipping_left),
            part => (part, 0, 0),
        },
        (_, RefundItems { amount: Some(_), .. }) => return Err(bad_units()),
        (0, _) => {
            require(shipping_left > 0, Rejection::NoShippingLeft)?;
            (shipping_left, 0, shipping_left)
        }
        (units, RefundItems { shipping, .. }) if units == units_left => {
            let shipping = if shipping || !order.is_shipped() { shipping_left } else { 0 };
            (left - shipping_left + shipping, units, shipping)
        }
        (units, RefundItems { shipping, .. }) => {
            let price = price(order, &lines);
            require(price > 0, if items.units.is_some() { bad_units() } else { Rejection::FreeUnits })?;
            let shipping = if shipping { shipping_left } else { 0 };
            (price + shipping, units, shipping)
        }
    };
    require(amount <= left && (amount > 0 || payment.amount.amount == 0), Rejection::BadAmount { left })?;
    require(payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)?;
    let lines = if amount == left && units == units_left { Vec::new() } else { lines };
    let can_restock = units > 0 && !order.is_handed_over();
    Ok(RefundQuote { amount, units, lines, shipping, refundable: left, can_restock })
}

/// Requests the refund that [`quote_refund`] computes, for the creator of the drop or an operator.
///
/// Rejects, in this order: `NotFound` (also for everybody else), what [`quote_refund`] does, `RefundableChanged`,
/// `RestockShipped`, `RestockNeedsAll`. Emits `Due`; for a free order `Refunded`.
pub(super) fn refund(tx: &mut Tx, entry: &Entry, command: ItemizedRefund) -> Result<Reply, ApplyError> {
    let ItemizedRefund { order_id, creator_id, items, restock, expected_refundable, lines } = command;
    ensure(Feature::ItemizedRefunds.is_active(tx)?, Rejection::NotFound)?;
    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let owner = drops::get_cached(tx, order.drop_id)?.map(|drop| drop.creator_id);
    ensure(creator_id.is_none() || creator_id == owner, Rejection::NotFound)?;
    let before = table::get(tx, order_id)?.ok_or(Rejection::WrongStatus { status: order.status })?;
    // Older programs do not know the field.
    let lines = if Feature::Carts.is_active(tx)? { lines.unwrap_or_default() } else { Vec::new() };
    let quote = quote_refund(&order, &before, items, &lines)?;
    ensure(expected_refundable.is_none_or(|expected| expected == quote.refundable), Rejection::RefundableChanged)?;
    ensure(!restock || !order.is_handed_over(), Rejection::RestockShipped)?;
    ensure(!restock || quote.can_restock, Rejection::RestockNeedsAll)?;
    // No rejections from here on. The units of a full refund are counted and restocked when it completes.
    let order = refund_lines(tx, entry, order, &quote.lines, restock)?;
    let restock = restock && quote.lines.is_empty();
    let (order, mut payment) = begin_refund(tx, entry, order, before.clone(), quote.amount, quote.lines, restock)?;
    if let Some(refund) = payment.refunds.last_mut() {
        refund.shipping = Some(quote.shipping).filter(|shipping| *shipping > 0);
    }
    let payment = table::put(tx, entry, payment, Some(&before));
    let number = payment.refunds.len() as u32;
    Ok(Reply::Refunding(order, payment.into(), number))
}
