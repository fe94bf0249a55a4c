//! Orders that are picked up.

use super::corrections::own_order;
use super::steps::{self, Sender, StepKind};
use super::{
    CorrectPickup, Rejection, Reply, SEALED_MAX, SealedAddress, SetCollected, SetNoShow, SetPickup, StoredAddress,
    closed_buyers, slot_room, table,
};
use crate::books::payments;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::selling::drops;
use crate::selling::drops::{Drop, Slot, SlotChange, Stage};
use crate::selling::orders::{self, LineUnits, Order, Status};
use crate::{ApiKeyId, ApplyError, Entry, FatalError, Feature, OrderId, Timestamp};

/// Sets the slot and the name of a reserved order. Since state version 6 the buyer of a confirmed one can move it until
/// the drop ends, and change the name until it is collected.
///
/// Rejects, in this order: `NotFound` (also for other buyers), `NoPickup`, `WrongStatus`, `AlreadyCollected`,
/// `SellerMoves`, `SlotNotOffered`, `SlotFull`, `KeyDestroyed`, `BadField`. Emits `PickupMoved` for a confirmed order.
pub(super) fn set_pickup(tx: &mut Tx, entry: &Entry, command: SetPickup) -> Result<Reply, ApplyError> {
    let SetPickup { order_id, buyer_id, starts_at, name } = command;
    let order = orders::get(tx, order_id)?.filter(|order| order.buyer_id == buyer_id).ok_or(Rejection::NotFound)?;
    let drop =
        drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.pickup().is_some()).ok_or(Rejection::NoPickup)?;
    if order.status != Status::Reserved {
        ensure(tx.has(Feature::PickupChanges), Rejection::WrongStatus { status: order.status })?;
        let own = uncollected_slot(&order)?;
        if own.starts_at == starts_at {
            return store(tx, entry, order, own, name);
        }
        // Early access ends when the main sale starts, and has its times.
        let sale = drops::get_cached(tx, drop.main_drop_id.unwrap_or(drop.id))?;
        let is_on_sale = sale.is_some_and(|sale| sale.stage() != Stage::Ended && sale.ends_at > entry.now);
        ensure(is_on_sale && order.no_show_at().is_none(), Rejection::SellerMoves)?;
    }
    let slot = available_slot(tx, entry, &drop, &order, starts_at)?;
    store(tx, entry, order, slot, name)
}

/// Moves a confirmed order or corrects its name, until it is collected. A no-show that is moved is expected again.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `NoPickup`, `AlreadyCollected`, `SlotNotOffered`, `SlotFull`,
/// `KeyDestroyed`, `BadField`. Tells the buyer of a new time.
pub(super) fn correct_pickup(tx: &mut Tx, entry: &Entry, command: CorrectPickup) -> Result<Reply, ApplyError> {
    let CorrectPickup { creator_id, order_id, starts_at, name } = command;
    ensure(tx.has(Feature::PickupChanges), Rejection::NotFound)?;
    let order = own_order(tx, creator_id, order_id)?;
    let own = uncollected_slot(&order)?;
    if own.starts_at == starts_at {
        return store(tx, entry, order, own, name);
    }
    let drop = drops::get_cached(tx, order.drop_id)?.ok_or(Rejection::NotFound)?;
    let slot = available_slot(tx, entry, &drop, &order, starts_at)?;
    let buyer_id = order.buyer_id;
    let reply = store(tx, entry, order, slot, name)?;
    updates::tell(tx, drop.id, buyer_id, Some(order_id), Reason::PickupMoved)?;
    Ok(reply)
}

/// The slot of a confirmed order that has units to collect.
fn uncollected_slot(order: &Order) -> Result<Slot, ApplyError> {
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    let slot = order.slot().ok_or(Rejection::NoPickup)?;
    ensure(order.collected_at().is_none(), Rejection::AlreadyCollected)?;
    ensure(order.units_left() > 0, Rejection::WrongStatus { status: Status::Refunded })?;
    Ok(slot)
}

/// The drop's slot with this start, if it is not over and has room for the order.
fn available_slot(
    tx: &Tx,
    entry: &Entry,
    drop: &Drop,
    order: &Order,
    starts_at: Timestamp,
) -> Result<Slot, ApplyError> {
    let terms = drop.pickup().ok_or(Rejection::NoPickup)?;
    let slot = terms.open_slots(entry.now).find(|slot| slot.starts_at == starts_at).ok_or(Rejection::SlotNotOffered)?;
    ensure(slot_room::has_room(tx, drop, order, starts_at, entry.now)?, Rejection::SlotFull)?;
    Ok(slot)
}

/// Rejects, in this order: `KeyDestroyed`, `BadField`.
fn store(tx: &mut Tx, entry: &Entry, order: Order, slot: Slot, name: SealedAddress) -> Result<Reply, ApplyError> {
    ensure(name.day >= table::first_key_day(tx)?, Rejection::KeyDestroyed)?;
    ensure(name.sealed.len() <= SEALED_MAX, Rejection::BadField)?;
    // No rejections from here on.
    let before = table::address(tx, &order)?;
    let stored = StoredAddress { version: entry.index, address: name };
    table::put_address(tx, &order, before.as_ref(), Some(&stored));
    if order.status == Status::Confirmed && order.slot() == Some(slot) {
        return Ok(Reply::AddressSet(orders::renew(tx, entry, order)));
    }
    Ok(Reply::AddressSet(orders::set_slot(tx, entry, order, slot)?))
}

/// Moves a paid order whose time an edit has replaced or removed, and tells its buyer. A reserved order stays, since the
/// checkout asks for another time.
pub(crate) fn follow_slot_changes(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    changes: &[SlotChange],
    order: Order,
) -> Result<(), FatalError> {
    let is_awaited = matches!(order.status, Status::Paying | Status::Confirmed)
        && order.collected_at().or(order.no_show_at()).is_none()
        && order.units_left() > 0;
    let gone = order.slot().filter(|slot| is_awaited && !drop.offers_slot(*slot));
    let Some(change) = changes.iter().find(|change| Some(change.from) == gone) else {
        orders::update_booking(tx, &order);
        return Ok(());
    };
    let (buyer_id, order_id) = (order.buyer_id, order.id);
    let mut replacement = change.to.filter(|slot| slot.ends_at > entry.now && drop.offers_slot(*slot));
    if replacement.is_none() && tx.has(Feature::PickupIds) {
        // Its time may have moved again, or while the order was marked as collected.
        replacement = drop.pickup().and_then(|terms| terms.open_slot(change.from.id(), entry.now));
    }
    let slot = match replacement {
        Some(slot) => Some(slot),
        None => nearest_slot(tx, entry, drop, &order, change.from)?,
    };
    let reason = match slot {
        Some(slot) => {
            orders::set_slot(tx, entry, order, slot)?;
            Reason::PickupMoved
        }
        None => Reason::PickupRemoved,
    };
    updates::tell(tx, drop.id, buyer_id, Some(order_id), reason)
}

/// Moves an order that is awaited again if its time was removed while it was marked as collected or as a no-show.
fn leave_removed_slot(tx: &mut Tx, entry: &Entry, id: OrderId) -> Result<(), FatalError> {
    if tx.has(Feature::PickupChanges)
        && let Some(order) = orders::get(tx, id)?
        && let Some(from) = order.slot().filter(|slot| slot.ends_at > entry.now)
        && let Some(drop) = drops::get_cached(tx, order.drop_id)?
    {
        follow_slot_changes(tx, entry, &drop, &[SlotChange { from, to: None }], order)?;
    }
    Ok(())
}

/// The next slot with room, or else the last earlier one. If all are full, one of them gets more orders than it takes,
/// because a paid order needs a time.
fn nearest_slot(tx: &Tx, entry: &Entry, drop: &Drop, order: &Order, gone: Slot) -> Result<Option<Slot>, FatalError> {
    let mut slots: Vec<Slot> = drop.pickup().into_iter().flat_map(|terms| terms.open_slots(entry.now)).collect();
    slots.sort_by_key(|slot| (slot.ends_at <= gone.starts_at, slot.starts_at.0.abs_diff(gone.starts_at.0)));
    let own = slot_room::own_starts(tx, drop, order)?;
    for slot in &slots {
        if own.contains(&slot.starts_at) || !drops::is_slot_full(tx, drop, slot.starts_at)? {
            return Ok(Some(*slot));
        }
    }
    Ok(slots.first().copied())
}

/// Closes a confirmed order once its slot has begun, or undoes that. Repeating either changes nothing. Its units stay
/// sold and its money stays paid: only a refund changes those.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `NoPickup`, `AlreadyCollected`, `SlotNotBegun`.
pub(super) fn set_no_show(
    tx: &mut Tx,
    entry: &Entry,
    command: SetNoShow,
    api_key: Option<ApiKeyId>,
) -> Result<Reply, ApplyError> {
    let SetNoShow { creator_id, order_id, is_no_show } = command;
    ensure(tx.has(Feature::PickupChanges), Rejection::NotFound)?;
    let order = own_order(tx, creator_id, order_id)?;
    let slot = uncollected_slot(&order)?;
    if order.no_show_at().is_some() != is_no_show {
        ensure(!is_no_show || slot.starts_at <= entry.now, Rejection::SlotNotBegun)?;
        closed_buyers::forget_recipient(tx, entry, &order)?;
        let step = if is_no_show { StepKind::NoShow } else { StepKind::NoShowUndone };
        steps::record(tx, entry, Sender { creator_id, api_key }, order_id, step)?;
        orders::set_no_show(tx, entry, order, is_no_show);
        leave_removed_slot(tx, entry, order_id)?;
    }
    Ok(Reply::Corrected)
}

/// Marks a confirmed order as collected, at any time, or undoes that. Repeating either changes nothing. The buyer is not
/// notified of that, so it can be undone any number of times.
///
/// Rejects, in this order: `NotFound`, `NoPickup`, `WrongStatus` (also if all units were refunded).
pub(super) fn set_collected(
    tx: &mut Tx,
    entry: &Entry,
    command: SetCollected,
    api_key: Option<ApiKeyId>,
) -> Result<Reply, ApplyError> {
    let SetCollected { creator_id, order_id, is_collected } = command;
    let mut order = own_order(tx, creator_id, order_id)?;
    ensure(order.pickup.is_some(), Rejection::NoPickup)?;
    ensure(order.status == Status::Confirmed, Rejection::WrongStatus { status: order.status })?;
    if order.collected_at().is_some() != is_collected {
        ensure(order.units_left() > 0, Rejection::WrongStatus { status: Status::Refunded })?;
        closed_buyers::forget_recipient(tx, entry, &order)?;
        if !is_collected {
            order.clear_delivered();
        } else if Feature::ShipmentLines.is_active(tx)? {
            let lines = handed_over(tx, &order)?;
            order.add_delivered(&lines);
        }
        let step = if is_collected { StepKind::Collected } else { StepKind::CollectionUndone };
        steps::record(tx, entry, Sender { creator_id, api_key }, order_id, step)?;
        orders::set_collected(tx, entry, order, is_collected);
        leave_removed_slot(tx, entry, order_id)?;
    }
    Ok(Reply::Corrected)
}

/// The units that the buyer gets at the pickup. Withdrawn ones are not on the seller's list, and stay with the seller. If
/// the list has nothing, the mark can only mean that the buyer has taken everything after all.
fn handed_over(tx: &Tx, order: &Order) -> Result<Vec<LineUnits>, FatalError> {
    let withdrawn = payments::unrefunded_withdrawal(order, payments::get(tx, order.id)?.as_ref()).unwrap_or_default();
    let mut kept = order.lines_to_deliver();
    for line in &mut kept {
        let named = withdrawn.iter().find(|named| named.sku == line.sku);
        line.units = line.units.saturating_sub(named.map_or(0, |named| named.units));
    }
    kept.retain(|line| line.units > 0);
    Ok(if kept.is_empty() { order.lines_to_deliver() } else { kept })
}

#[cfg(test)]
mod tests;
