//! Adding, changing and removing the lines of a reserved order. Since state version 5.

use std::cmp::Ordering;

use super::{
    Event, LINES_MAX, Order, QUANTITY_MAX, Rejection, Request, RequestKind, SetLine, Status, StoredLine, admit,
    conduct, item_on_sale, parcel, release_units, summary, table, unpaid,
};
use crate::claims::HoldChange;
use crate::drops::{self, Drop, Hold, ItemUnits, ReturnFrom};
use crate::error::ensure;
use crate::transaction::Tx;
use crate::{ApplyError, Entry, FatalError, claims};

/// Holds or releases units until the order has `quantity` of the item. The hold ends when it would have. Removing the last
/// line cancels the order, which keeps that line. Repeating the command changes nothing.
///
/// Rejects, in this order: `BadQuantity`, `NotFound` (also for other buyers), `NoCart`, `WrongStatus`, `HoldOver`, and for
/// more units `LongHold`, `CartFull` and the rejections of placing an order. Emits `Changed` or `Cancelled`, after the
/// events of the drop.
pub(super) fn set_line(tx: &mut Tx, entry: &Entry, command: SetLine) -> Result<Order, ApplyError> {
    let SetLine { order_id, buyer_id, sku, quantity } = command;
    ensure(quantity <= QUANTITY_MAX, Rejection::BadQuantity)?;
    let mut order = table::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    let drop = drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.has_cart()).ok_or(Rejection::NoCart)?;
    if order.status == Status::Cancelled && quantity == 0 {
        return Ok(order);
    }
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    ensure(order.held_until() > entry.now, Rejection::HoldOver)?;
    let before = order.line(&sku).map_or(0, |line| line.quantity);
    let mut lines = order.stored_lines();
    let first = lines[0].clone();
    match quantity.cmp(&before) {
        Ordering::Equal => return Ok(order),
        Ordering::Less if quantity == 0 && lines.len() == 1 => {
            return Ok(release_units(tx, entry, order, Status::Cancelled)?);
        }
        Ordering::Less => release_some(tx, entry, &mut order, &sku, before - quantity)?,
        Ordering::Greater => {
            let added = hold_more(tx, entry, &drop, &mut order, &sku, quantity - before)?;
            if before == 0 {
                lines.push(added);
            }
        }
    }
    if let Some(line) = lines.iter_mut().find(|line| line.sku == sku) {
        line.quantity = quantity;
    }
    lines.retain(|line| line.quantity > 0);
    if first.sku == sku && order.placed_line.is_none() {
        order.placed_line = Some(Box::new(first));
    }
    order.set_lines(lines);
    order.version = entry.index;
    parcel::update_postage(tx, entry, &mut order)?;
    table::put(tx, &order);
    tx.emit(Event::Changed(summary(&order)));
    Ok(order)
}

/// Holds further units under the rules of a new order, and returns them as a line.
fn hold_more(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    order: &mut Order,
    sku: &str,
    quantity: u32,
) -> Result<StoredLine, ApplyError> {
    // Shortening the hold instead would cost the buyer the offer that they have waited for.
    ensure(order.hold_expires_at <= entry.now.after_ms(drop.hold_ms), Rejection::LongHold)?;
    let has_room = order.line(sku).is_some() || order.lines().count() < LINES_MAX;
    ensure(has_room && order.units() + quantity <= QUANTITY_MAX, Rejection::CartFull)?;
    let item = item_on_sale(tx, entry, drop, Some(sku))?;
    let sources = order.sources();
    let request = Request {
        kind: RequestKind::Line { order },
        drop,
        buyer_id: order.buyer_id,
        order_id: order.id,
        items: &[item],
        quantity,
        sources: sources.as_ref(),
    };
    let admitted = admit(tx, entry, &request)?;
    // No rejections from here on.
    if let Some(mailbox) = admitted.mailbox
        && let Some(claims) = &mut order.claims
    {
        mailbox.claim_more(tx, claims, quantity);
    }
    let hold = Hold { drop, item, buyer_id: order.buyer_id, quantity, customer_units: admitted.customer_units };
    let held = drops::hold_more(tx, entry, &hold)?;
    unpaid::change(tx, order, HoldChange::Added(quantity))?;
    Ok(StoredLine {
        product_id: held.product_id,
        sku: held.sku,
        quantity,
        unit_price: held.unit_price,
        refunded_units: None,
        restocked_units: None,
        withdrawn_units: None,
    })
}

/// Releases some of the units of an order. It is a lapse, or units could be moved from hold to hold without end.
fn release_some(tx: &mut Tx, entry: &Entry, order: &mut Order, sku: &str, units: u32) -> Result<(), FatalError> {
    conduct::record_lapse(tx, entry, order, [sku])?;
    let line = ItemUnits { sku, quantity: units };
    drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Held, &[line])?;
    unpaid::change(tx, order, HoldChange::Removed(units))?;
    claims::release(tx, order.drop_id, &mut order.claims, units)
}

#[cfg(test)]
mod tests;
