//! Postage goes back when a later order brings its parcel up to the sum for free shipping. Since state version 7.
//!
//! It is an ordinary refund of shipping, so each order keeps its bill and its receipt, and gets a credit note.

use super::refund::begin_refund;
use super::{Payment, RefundItems, RefundQuote, Refundable, refundable_shipping, table};
use crate::orders::{self, Order, Status};
use crate::transaction::Tx;
use crate::{Entry, FatalError, Feature, View, drops};

/// What the other orders in its parcel get back once this one is paid, in minor units and with tax.
pub fn free_shipping_refund(view: &dyn View, order: &Order) -> Result<u64, FatalError> {
    let mut amount = 0;
    for other in others_in_free_parcel(view, order)? {
        let payment = table::get_existing(view, &other)?;
        amount += quote(view, &other, &payment)?.map_or(0, |quote| quote.amount);
    }
    Ok(amount)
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
    // A shipment has used up the postage.
    if others.is_empty() || order.is_shipped() || others.iter().any(Order::is_shipped) {
        return Ok(Vec::new());
    }

    let mut goods = Vec::new();
    let mut all_rates = Vec::new();
    for member in others.iter().chain([order]) {
        let Some(drop) = drops::get(view, member.drop_id)? else { return Ok(Vec::new()) };
        let Some(rates) = member.bill(&drop).terms.postage else { return Ok(Vec::new()) };
        all_rates.push(rates);
        if member.units_to_deliver() > 0 {
            goods.extend(member.goods_left(&drop));
        }
    }

    let is_free = all_rates.iter().all(|rates| rates.reaches_free_sum(&goods));
    Ok(if is_free { others } else { Vec::new() })
}
