//! Requests for refunds up to state version 5, in which every refund has money, and all the money ends the order.
//!
//! Released logs are replayed with these rules, so they never change.

use super::line_units::check_lines;
use super::quote::require;
use super::refund::{refundable, request_refund, units_as_lines};
use super::{
    ItemizedRefund, Payment, REFUNDS_MAX, RefundItems, RefundQuote, Rejection, Reply, RequestRefund,
    refundable_shipping, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders::{LineUnits, Order, Status};
use crate::selling::{drops, orders};
use crate::{ApplyError, Entry, Feature};

/// Rejects, in this order: `NotFound`, `WrongStatus`, `Disputed`, `BadUnits`, `LinesRequired`, `BadAmount`,
/// `RestockNeedsAll`, `RestockShipped`, `TooManyRefunds`.
pub(super) fn refund(tx: &mut Tx, entry: &Entry, command: RequestRefund) -> Result<Reply, ApplyError> {
    let order = orders::get(tx, command.order_id)?.ok_or(Rejection::NotFound)?;
    let drop = drops::get(tx, order.drop_id)?;
    let is_allowed = command.is_operator || drop.is_some_and(|drop| drop.creator_id == command.requested_by);
    ensure(is_allowed, Rejection::NotFound)?;
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;

    // Orders that were confirmed before payments existed have none.
    let payment = table::get(tx, order.id)?.ok_or(Rejection::WrongStatus { status: order.status })?;
    ensure(!payment.is_disputed(), Rejection::Disputed)?;

    let left = refundable(&payment);
    let lines = units_of_part(tx, &order, &command)?;
    let amount = if lines.is_empty() { command.amount.unwrap_or(left) } else { order.price_of(&lines) };
    let is_free = payment.amount.amount == 0;
    ensure(amount <= left && (amount > 0 || is_free), Rejection::BadAmount { left })?;

    let quote = RefundQuote { amount, lines, ends_order: amount == left, ..RefundQuote::default() };
    ensure(!command.restock || quote.ends_order || !quote.lines.is_empty(), Rejection::RestockNeedsAll)?;
    ensure(!command.restock || order.collected_at().is_none(), Rejection::RestockShipped)?;
    ensure(payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)?;

    // No rejections from here on.
    Ok(request_refund(tx, entry, order, payment, quote, command.restock)?)
}

/// The units to refund while the buyer keeps others; none if the refund is by amount or of all that remains. Rejects:
/// `BadUnits`, `LinesRequired`.
fn units_of_part(tx: &Tx, order: &Order, command: &RequestRefund) -> Result<Vec<LineUnits>, ApplyError> {
    let Some(units) = command.units else { return Ok(Vec::new()) };
    // Older programs do not know the field.
    if !tx.has(Feature::PartialRefunds) {
        return Ok(Vec::new());
    }

    let left = order.units_left();
    ensure(command.amount.is_none(), Rejection::BadUnits { left })?;
    let lines = units_as_lines(order, units)?;
    if units == left {
        return Ok(Vec::new());
    }
    ensure(order.price_of(&lines) > 0, Rejection::BadUnits { left })?;
    Ok(lines)
}

/// Rejects, in this order: `NotFound`, what [`quote`] does, `RefundableChanged`, `RestockShipped`, `RestockNeedsAll`.
pub(super) fn itemized_refund(tx: &mut Tx, entry: &Entry, command: ItemizedRefund) -> Result<Reply, ApplyError> {
    let ItemizedRefund { order_id, creator_id, items, restock, expected_refundable, lines, .. } = command;
    ensure(tx.has(Feature::ItemizedRefunds), Rejection::NotFound)?;

    let order = orders::get(tx, order_id)?.ok_or(Rejection::NotFound)?;
    let owner = drops::get_cached(tx, order.drop_id)?.map(|drop| drop.creator_id);
    ensure(creator_id.is_none() || creator_id == owner, Rejection::NotFound)?;
    let payment = table::get(tx, order_id)?.ok_or(Rejection::WrongStatus { status: order.status })?;

    // Older programs do not know the field.
    let lines = if tx.has(Feature::Carts) { lines.unwrap_or_default() } else { Vec::new() };
    let quote = quote(&order, &payment, items, &lines)?;
    ensure(expected_refundable.is_none_or(|expected| expected == quote.refundable), Rejection::RefundableChanged)?;
    if restock && !quote.can_restock {
        ensure(!order.is_handed_over(), Rejection::RestockShipped)?;
        return Err(Rejection::RestockNeedsAll.into());
    }

    // No rejections from here on.
    Ok(request_refund(tx, entry, order, payment, quote, restock)?)
}

/// Computes an itemized refund.
pub(super) fn quote(
    order: &Order,
    payment: &Payment,
    items: RefundItems,
    lines: &[LineUnits],
) -> Result<RefundQuote, Rejection> {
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
            let price = order.price_of(&lines);
            require(price > 0, if items.units.is_some() { bad_units() } else { Rejection::FreeUnits })?;
            let shipping = if shipping { shipping_left } else { 0 };
            (price + shipping, units, shipping)
        }
    };
    require(amount <= left && (amount > 0 || payment.amount.amount == 0), Rejection::BadAmount { left })?;
    require(payment.refunds.len() < REFUNDS_MAX, Rejection::TooManyRefunds)?;
    let lines = if amount == left && units == units_left { Vec::new() } else { lines };
    let can_restock = units > 0 && !order.is_handed_over();
    let ends_order = amount == left;
    Ok(RefundQuote {
        amount,
        units,
        lines,
        shipping,
        refundable: left,
        ends_order,
        can_restock,
        ..RefundQuote::default()
    })
}

/// A refund of all the money ends an order, even if its buyer still waits for free units.
pub(super) fn external_refund_ends_order(payment: &Payment) -> bool {
    refundable(payment) == 0
}
