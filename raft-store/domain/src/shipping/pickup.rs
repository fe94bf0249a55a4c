//! Orders that are picked up. Since state version 5.

use super::corrections::own_order;
use super::{Rejection, Reply, SEALED_MAX, SetCollected, SetPickup, StoredAddress, table};
use crate::error::ensure;
use crate::orders::{self, Status};
use crate::transaction::Tx;
use crate::{ApplyError, Entry, Feature, drops};

/// Sets the slot and the name of a reserved order. Both stay once its payment was started, since the seller prepares for
/// each slot.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `NoPickup`, `WrongStatus`, `SlotNotOffered`,
/// `KeyDestroyed`, `BadField`. Emits nothing.
pub(super) fn set_pickup(tx: &mut Tx, entry: &Entry, command: SetPickup) -> Result<Reply, ApplyError> {
    let SetPickup { order_id, buyer_id, starts_at, name } = command;
    let order = orders::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    let drop = drops::get_cached(tx, order.drop_id)?;
    let terms = drop.as_ref().and_then(|drop| drop.pickup()).ok_or(Rejection::NoPickup)?;
    ensure(order.has_physical_items(), Rejection::NoPickup)?;
    ensure(order.status == Status::Reserved, Rejection::WrongStatus { status: order.status })?;
    let slot = terms.slots.iter().find(|slot| slot.starts_at == starts_at && slot.ends_at > entry.now);
    let slot = *slot.ok_or(Rejection::SlotNotOffered)?;
    ensure(name.day >= table::first_key_day(tx)?, Rejection::KeyDestroyed)?;
    ensure(name.sealed.len() <= SEALED_MAX, Rejection::BadField)?;
    // No rejections from here on.
    let (before, stored) = (table::address(tx, &order)?, StoredAddress { version: entry.index, address: name });
    table::put_address(tx, &order, before.as_ref(), Some(&stored));
    Ok(Reply::AddressSet(orders::set_slot(tx, entry, order, slot)?))
}

/// Marks a confirmed order as collected, at any time, or undoes that. Repeating either changes nothing. The buyer is not
/// notified, so it can be undone any number of times.
///
/// Rejects, in this order: `NotFound`, `NoPickup`, `WrongStatus` (also if all units were refunded). Emits nothing.
pub(super) fn set_collected(tx: &mut Tx, entry: &Entry, command: SetCollected) -> Result<Reply, ApplyError> {
    let SetCollected { creator_id, order_id, is_collected } = command;
    let mut order = own_order(tx, creator_id, order_id)?;
    ensure(order.pickup.is_some(), Rejection::NoPickup)?;
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    if order.collected_at().is_some() != is_collected {
        ensure(order.units_left() > 0, Rejection::WrongStatus { status: Status::Refunded })?;
        if !is_collected {
            order.clear_delivered();
        } else if Feature::ShipmentLines.is_active(tx)? {
            order.add_delivered(&order.lines_to_deliver());
        }
        orders::set_collected(tx, entry, order, is_collected);
    }
    Ok(Reply::Corrected)
}

#[cfg(test)]
mod tests;
