//! Adding, changing and removing the lines of a reserved order.

use std::cmp::Ordering;

use super::{
    Event, LINES_MAX, Order, QUANTITY_MAX, Rejection, Request, RequestKind, SetLine, Status, StoredLine, admit,
    billing, conduct, item_on_sale, network_share, parcel, release_units, summary, table, unpaid,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::claims;
use crate::selling::claims::{HoldChange, Mailbox};
use crate::selling::drops::{self, Drop, HeldUnits, Hold, ItemUnits, ReturnFrom};
use crate::{ApplyError, Entry, FatalError};

/// Holds or releases units until the order has `quantity` of the item. The hold ends when it would have. Removing the last
/// line cancels the order, which keeps that line. Repeating the command changes nothing.
///
/// Rejects, in this order: `BadQuantity`, `NotFound` (also for other buyers), `NoCart`, `WrongStatus`, `HoldOver`, and for
/// more units `LongHold`, `CartFull` and the rejections of placing an order. Emits `Changed` or `Cancelled`, after the
/// events of the drop.
pub(super) fn set_line(tx: &mut Tx, entry: &Entry, command: SetLine) -> Result<Order, ApplyError> {
    let SetLine { order_id, buyer_id, sku, quantity } = command;
    ensure(quantity <= QUANTITY_MAX, Rejection::BadQuantity)?;
    let order = table::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    let drop = drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.has_cart()).ok_or(Rejection::NoCart)?;
    if order.status == Status::Cancelled && quantity == 0 {
        return Ok(order);
    }
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    ensure(order.held_until() > entry.now, Rejection::HoldOver)?;
    let before = order.line(&sku).map_or(0, |line| line.quantity);
    match quantity.cmp(&before) {
        Ordering::Equal => Ok(order),
        Ordering::Less => Ok(reduce_line(tx, entry, order, &sku, before - quantity)?),
        Ordering::Greater => hold_more(tx, entry, &drop, order, &sku, quantity - before),
    }
}

/// Releases `units` of a line of a reserved order. The last unit of the order cancels it.
pub(super) fn reduce_line(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    sku: &str,
    units: u32,
) -> Result<Order, FatalError> {
    if units == order.units() {
        return release_units(tx, entry, order, Status::Cancelled);
    }

    let left = order.line(sku).map_or(0, |line| line.quantity) - units;
    release_some(tx, entry, &mut order, sku, units)?;
    let lines = order.stored_lines();
    store_line(tx, entry, order, lines, sku, left)
}

/// Stores an order with these lines, of which one gets a new quantity. Emits `Changed`.
fn store_line(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    mut lines: Vec<StoredLine>,
    sku: &str,
    quantity: u32,
) -> Result<Order, FatalError> {
    if lines[0].sku == sku && order.placed_line.is_none() {
        order.placed_line = Some(Box::new(lines[0].clone()));
    }
    if let Some(line) = lines.iter_mut().find(|line| line.sku == sku) {
        line.quantity = quantity;
    }
    lines.retain(|line| line.quantity > 0);
    let had_item_without_shipping = order.has_item_without_shipping();
    billing::set_lines(tx, &mut order, lines)?;
    order.version = entry.index;
    if had_item_without_shipping || order.has_item_without_shipping() {
        parcel::fit_delivery(tx, entry, &mut order)?;
    }
    parcel::update_postage(tx, entry, &mut order)?;
    table::put(tx, &order);
    tx.emit(Event::Changed(summary(&order)));
    Ok(order)
}

/// Holds further units under the rules of a new order.
fn hold_more(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    mut order: Order,
    sku: &str,
    quantity: u32,
) -> Result<Order, ApplyError> {
    // Shortening the hold instead would cost the buyer the offer that they have waited for.
    let latest_end = entry.now.after_ms(drop.hold_ms).max(drop.longer_holds_end_at.unwrap_or_default());
    if order.hold_expires_at > latest_end {
        ensure(drops::is_won_in_draw(tx, drop, order.buyer_id, order.created_at)?, Rejection::LongHold)?;
    }

    let has_room = order.line(sku).is_some() || order.lines().count() < LINES_MAX;
    ensure(has_room && order.units() + quantity <= QUANTITY_MAX, Rejection::CartFull)?;
    let item = item_on_sale(tx, entry, drop, Some(sku))?;
    let sources = order.sources();
    let request = Request {
        kind: RequestKind::Line { order: &order },
        drop,
        buyer_id: order.buyer_id,
        order_id: order.id,
        items: &[item],
        quantity,
        sources: sources.as_ref(),
    };
    let admitted = admit(tx, entry, &request)?;
    // No rejections from here on.
    claim_more(tx, &mut order, admitted.mailbox, quantity);
    let hold = Hold { drop, item, buyer_id: order.buyer_id, quantity, customer_units: admitted.customer_units };
    let held = drops::hold_more(tx, entry, &hold)?;
    Ok(add_held(tx, entry, order, quantity, held)?)
}

/// Counts further units against the mailbox of an order.
pub(super) fn claim_more(tx: &mut Tx, order: &mut Order, mailbox: Option<Mailbox>, quantity: u32) {
    if let Some(mailbox) = mailbox
        && let Some(claims) = &mut order.claims
    {
        mailbox.claim_more(tx, claims, quantity);
    }
}

/// Adds units that were just held and claimed to a reserved order. Emits `Changed`.
pub(super) fn add_held(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    quantity: u32,
    held: HeldUnits,
) -> Result<Order, FatalError> {
    unpaid::change(tx, &order, HoldChange::Added(quantity))?;
    let before = order.line(&held.sku).map_or(0, |line| line.quantity);
    let mut lines = order.stored_lines();
    if before == 0 {
        lines.push(StoredLine {
            product_id: held.product_id,
            sku: held.sku.clone(),
            product_sku: held.product_sku,
            quantity,
            unit_price: held.unit_price,
            refunded_units: None,
            restocked_units: None,
            withdrawn_units: None,
            delivered_units: None,
            no_shipping: held.no_shipping,
        });
    }
    store_line(tx, entry, order, lines, &held.sku, before + quantity)
}

/// Releases some of the units of an order.
fn release_some(tx: &mut Tx, entry: &Entry, order: &mut Order, sku: &str, units: u32) -> Result<(), FatalError> {
    conduct::record_removal(tx, entry, order, sku)?;
    unpaid::count_delay(tx, entry, order, Some(sku))?;
    network_share::count_blocking(tx, entry, order, sku, units)?;
    let line = ItemUnits { sku, quantity: units };
    drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Held { by: order.id }, &[line])?;
    unpaid::change(tx, order, HoldChange::Removed(units))?;
    claims::release(tx, order.drop_id, &mut order.claims, units)
}

#[cfg(test)]
mod tests;
