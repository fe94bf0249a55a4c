//! Postage goes back when a later order brings its parcel up to the sum for free shipping.
//!
//! It is an ordinary refund of shipping, so each order keeps its bill and its receipt, and gets a credit note.

use super::refund::begin_refund;
use super::{Payment, RefundItems, RefundQuote, Refundable, refundable_shipping, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, Order, Status};
use crate::{Entry, FatalError, Feature, View};

/// What the other orders in its parcel get back once this one is paid, in minor units and with tax.
pub fn free_shipping_refund(view: &dyn View, order: &Order) -> Result<u64, FatalError> {
    let mut amount = 0;
    for other in others_in_free_parcel(view, order)? {
        let payment = table::get_existing(view, &other)?;
        amount += quote(view, &other, &payment)?.map_or(0, |quote| quote.amount);
    }
    Ok(amount)
}

/// What one cart of the units that stay in an order's parcel costs to ship, if a refund takes it below its sum for free
/// shipping. Otherwise 0.
pub fn postage_after_free_shipping(view: &dyn View, order: &Order, quote: &RefundQuote) -> Result<u64, FatalError> {
    let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(0) };
    let Some(rates) = order.bill(&drop).terms.postage else { return Ok(0) };

    let mut others = Vec::new();
    for other in orders::same_parcel(view, order)?.iter().filter(|other| other.status == Status::Confirmed) {
        let Some(drop) = drops::get(view, other.drop_id)? else { continue };
        others.extend(other.goods_kept(&drop, &[]));
    }

    let before = [others.clone(), order.goods_kept(&drop, &[])].concat();
    let after = if quote.ends_order { others } else { [others, order.goods_kept(&drop, &quote.lines)].concat() };
    Ok(if rates.reaches_free_sum(&before) { rates.of_parcel(&after) } else { 0 })
}

/// Refunds all postage that is still paid for the parcel of a confirmed order, if it ships for free. The caller stores the
/// payment. Emits `Due` for each refund.
pub(super) fn refund_parcel(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    payment: Payment,
) -> Result<(Order, Payment), FatalError> {
    let others = others_in_free_parcel(tx, &order)?;
    if others.is_empty() {
        return Ok((order, payment));
    }

    for other in others {
        let before = table::get_existing(tx, &other)?;
        let (_, after) = refund_order(tx, entry, other, before.clone())?;
        table::put(tx, entry, after, Some(&before));
    }

    // It has postage of its own if the parcel reached the sum while it was being paid or disputed.
    refund_order(tx, entry, order, payment)
}

fn refund_order(tx: &mut Tx, entry: &Entry, order: Order, payment: Payment) -> Result<(Order, Payment), FatalError> {
    let Some(quote) = quote(tx, &order, &payment)? else { return Ok((order, payment)) };

    let (order, mut payment) = begin_refund(tx, entry, order, payment, quote, false)?;
    if let Some(refund) = payment.refunds.last_mut() {
        refund.is_for_free_shipping = Some(true);
    }
    Ok((order, payment))
}

/// `None` if the seller could not refund the shipping either, as during a dispute.
fn quote(view: &dyn View, order: &Order, payment: &Payment) -> Result<Option<RefundQuote>, FatalError> {
    if refundable_shipping(order, payment) == 0 {
        return Ok(None);
    }

    let refundable = Refundable::read(view, order.clone(), payment.clone())?;
    Ok(refundable.quote(RefundItems { shipping: true, ..RefundItems::default() }, &[]).ok())
}

/// The other paid orders in the parcel, if it ships for free with this one. That must hold at the terms of each of them,
/// so that a new offer takes nothing from sales that were made without it.
fn others_in_free_parcel(view: &dyn View, order: &Order) -> Result<Vec<Order>, FatalError> {
    if !Feature::Bills.is_active(view)? {
        return Ok(Vec::new());
    }

    let mut others = orders::same_parcel(view, order)?;
    others.retain(|other| other.status == Status::Confirmed);
    let counts_shipped = Feature::ParcelBalance.is_active(view)?;
    let is_shipped = order.is_shipped() || others.iter().any(Order::is_shipped);
    if others.is_empty() || is_shipped && !counts_shipped {
        return Ok(Vec::new());
    }

    let mut goods = Vec::new();
    let mut all_rates = Vec::new();
    for member in others.iter().chain([order]) {
        let Some(drop) = drops::get(view, member.drop_id)? else { return Ok(Vec::new()) };
        let Some(rates) = member.bill(&drop).terms.postage else { return Ok(Vec::new()) };
        all_rates.push(rates);
        if counts_shipped {
            goods.extend(member.goods_kept(&drop, &[]));
        } else if member.units_to_deliver() > 0 {
            goods.extend(member.goods_left(&drop));
        }
    }

    let is_free = all_rates.iter().all(|rates| rates.reaches_free_sum(&goods));
    Ok(if is_free { others } else { Vec::new() })
}
