//! Where the parcel of an order goes, and orders that share a parcel.
//!
//! In a drop with a cart, a reserved order can join the parcel of a confirmed one, and then pays the rate for further units
//! only. Both orders store the link, from the address on, and lose it if the later one is never paid. Since state version 5.
//!
//! A parcel has one address: orders that do not get a new one are split off. Since state version 6, from which
//! on the orders of a drop and of its early access share parcels too.

use super::{LeaveParcel, Order, Rejection, Shipping, Status, postage, table};
use crate::drops::Drop;
use crate::error::ensure;
use crate::transaction::Tx;
use crate::{ApplyError, Country, DropId, Entry, FatalError, Feature, Location, OrderId, View, drops};

/// The maximum number of orders that join one parcel.
pub const JOINED_MAX: usize = 20;
/// The number of a buyer's newest orders that are searched for a parcel to join.
const ORDERS_SEARCHED: usize = 50;

/// Sets where the units of an order go that are still to be shipped. A reserved order gets its postage, and joins the parcel
/// of `ships_with` if it can.
pub(crate) fn set_destination(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    location: Location,
    ships_with: Option<OrderId>,
) -> Result<Order, FatalError> {
    let Location { country, region } = location;
    if order.status == Status::Reserved {
        leave(tx, entry, &mut order)?;
        let ships_with = match ships_with {
            Some(first) => join(tx, entry, &order, country, first)?,
            None => None,
        };
        order.shipping = Some(Box::new(Shipping { country: Some(country), region, ships_with, ..Shipping::default() }));
        super::bookings::leave_slot(tx, &order);
        order.pickup = None;
        update_postage(tx, entry, &mut order)?;
    } else {
        if let Some(shipping) = &mut order.shipping {
            shipping.region = region;
        }
        split_parcel(tx, entry, &mut order, |_| false)?;
    }
    order.version = entry.index;
    table::put(tx, &order);
    Ok(order)
}

/// Computes the postage of a reserved order that has an address, and the rate of added tax. The caller stores the order.
pub(super) fn update_postage(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    if has_closed_parcel(tx, order)? {
        leave(tx, entry, order)?;
    }
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };
    let first = order.ships_with().map(|id| linked(tx, id)).transpose()?;
    if let Some(postage) = postage::of(&drop, order, first.as_ref())
        && let Some(shipping) = &mut order.shipping
    {
        shipping.postage = postage;
    }
    order.update_tax(&drop);
    Ok(())
}

/// Gives a reserved order the delivery that its changed lines need. A chosen slot suits any lines. The caller stores the
/// order.
pub(super) fn fit_delivery(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };
    let is_picked_up = order.slot().is_some() || drop.requires_pickup(order.has_item_without_shipping());
    let ships = !is_picked_up && drop.ships() && order.has_physical_items();
    if order.shipping.is_some() != ships || order.pickup.is_some() != is_picked_up {
        leave(tx, entry, order)?;
        order.shipping = ships.then(Box::default);
        order.pickup = is_picked_up.then(Box::default);
    }
    Ok(())
}

/// Makes two parcels of that of an order whose address changes: one for it and the orders that `follow` it there, and one
/// for the others. All keep their postage. The caller stores the order.
pub(crate) fn split_parcel(
    tx: &mut Tx,
    entry: &Entry,
    order: &mut Order,
    follow: fn(&Order) -> bool,
) -> Result<(), FatalError> {
    let others = same_parcel(tx, order)?;
    if others.iter().all(follow) || !tx.has(Feature::ShipmentLines) {
        return Ok(());
    }
    let (mut moving, mut staying): (Vec<Order>, Vec<Order>) = others.into_iter().partition(follow);
    link(moving.iter_mut().chain([order]).collect());
    link(staying.iter_mut().collect());
    for other in moving.into_iter().chain(staying) {
        table::put(tx, &Order { version: entry.index, ..other });
    }
    Ok(())
}

/// Lets these orders join the oldest of them that was paid. Without one, each gets a parcel of its own.
fn link(orders: Vec<&mut Order>) {
    let paid = orders.iter().filter(|order| order.status.is_paid());
    let first = paid.map(|order| order.id).min();
    let later: Vec<OrderId> = orders.iter().map(|order| order.id).filter(|id| Some(*id) != first).collect();
    for order in orders {
        let is_first = first == Some(order.id);
        if let Some(shipping) = &mut order.shipping {
            shipping.ships_with = first.filter(|_| !is_first);
            shipping.joined_by = (is_first && !later.is_empty()).then(|| later.clone());
        }
    }
}

/// The buyer's orders whose parcel a reserved order could join, oldest first. Addresses are encrypted, so the caller
/// compares them.
pub fn joinable_orders(view: &dyn View, order: &Order, country: Country) -> Result<Vec<Order>, FatalError> {
    if order.status != Status::Reserved {
        return Ok(Vec::new());
    }
    let Some(drop) = drops::get(view, order.drop_id)?.filter(Drop::has_cart) else { return Ok(Vec::new()) };
    let drop_ids = drops_shipped_with(view, &drop)?;
    let newest = table::of_buyer(view, order.buyer_id, None, ORDERS_SEARCHED)?;
    Ok(newest.into_iter().rev().filter(|first| can_join(order, &drop_ids, country, first)).collect())
}

/// The drops whose parcels an order of this one can join. To buyers, a drop and its early access are one sale.
fn drops_shipped_with(view: &dyn View, drop: &Drop) -> Result<Vec<DropId>, FatalError> {
    match drop.linked_drop_id() {
        Some(linked_id) if Feature::ShipmentLines.is_active(view)? => Ok(vec![drop.id, linked_id]),
        _ => Ok(vec![drop.id]),
    }
}

/// The other orders that are linked to the parcel of this one, in any status. The one that they join is first.
pub fn same_parcel(view: &dyn View, order: &Order) -> Result<Vec<Order>, FatalError> {
    let first = order.ships_with().map(|id| linked(view, id)).transpose()?;
    let later = first.as_ref().unwrap_or(order).joined_by().iter().filter(|id| **id != order.id);
    let later: Vec<Order> = later.map(|id| linked(view, *id)).collect::<Result<_, _>>()?;
    Ok(first.into_iter().chain(later).collect())
}

/// Rejects with `ParcelClosed` if the postage of the order is for a parcel that it can no longer join.
pub(crate) fn ensure_parcel_open(view: &dyn View, order: &Order) -> Result<(), ApplyError> {
    ensure(!has_closed_parcel(view, order)?, Rejection::ParcelClosed)?;
    Ok(())
}

/// Rejects: `NotFound` (also for other buyers). Emits nothing.
pub(super) fn leave_closed(tx: &mut Tx, entry: &Entry, command: LeaveParcel) -> Result<Order, ApplyError> {
    let order = table::get(tx, command.order_id)?.filter(|order| order.buyer_id == command.buyer_id);
    let mut order = order.ok_or(Rejection::NotFound)?;
    if order.status == Status::Reserved && has_closed_parcel(tx, &order)? {
        update_postage(tx, entry, &mut order)?;
        order.version = entry.index;
        table::put(tx, &order);
    }
    Ok(order)
}

/// Removes the link of an unpaid order, and leaves its postage as it is. The caller stores the order.
pub(super) fn leave(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    if let Some(first) = order.shipping.as_mut().and_then(|shipping| shipping.ships_with.take()) {
        let first = linked(tx, first)?;
        let others = first.joined_by().iter().copied().filter(|id| *id != order.id).collect();
        set_joined_by(tx, entry, first, others);
    }
    Ok(())
}

/// Returns `first` if the order has joined its parcel.
fn join(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    country: Country,
    first: OrderId,
) -> Result<Option<OrderId>, FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.has_cart()) else { return Ok(None) };
    let drop_ids = drops_shipped_with(tx, &drop)?;
    let Some(found) = table::get(tx, first)?.filter(|found| can_join(order, &drop_ids, country, found)) else {
        return Ok(None);
    };
    let joined_by = found.joined_by().iter().copied().chain([order.id]).collect();
    set_joined_by(tx, entry, found, joined_by);
    Ok(Some(first))
}

fn set_joined_by(tx: &mut Tx, entry: &Entry, mut first: Order, joined_by: Vec<OrderId>) {
    if let Some(shipping) = &mut first.shipping {
        shipping.joined_by = Some(joined_by).filter(|ids| !ids.is_empty());
    }
    table::put(tx, &Order { version: entry.index, ..first });
}

fn can_join(order: &Order, drop_ids: &[DropId], country: Country, first: &Order) -> bool {
    first.buyer_id == order.buyer_id
        && drop_ids.contains(&first.drop_id)
        && is_open(first)
        && first.shipping.as_ref().is_some_and(|shipping| shipping.country == Some(country))
        && first.ships_with().is_none()
        && first.joined_by().iter().filter(|id| **id != order.id).count() < JOINED_MAX
}

/// Whether the parcel of an order is paid for and will still be sent.
fn is_open(first: &Order) -> bool {
    first.status == Status::Confirmed && first.awaits_parcel() && first.withdrawn_at.is_none()
}

fn has_closed_parcel(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    order.ships_with().map_or(Ok(false), |first| Ok(!is_open(&linked(view, first)?)))
}

fn linked(view: &dyn View, id: OrderId) -> Result<Order, FatalError> {
    table::get_indexed(view, Some(id.bytes()))
}

#[cfg(test)]
mod tests;
