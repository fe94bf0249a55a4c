//! Where the orders of a pickup time go when an edit changes or removes it. Since state version 6.
//!
//! An order whose time is still offered never moves. The edit only decides, and ticks move the orders: see
//! `notifications::continue_announcement`.

use minicbor::{Decode, Encode};

use super::{Drop, Event, Rejection, Slot, early, pickup, table};
use crate::error::ensure;
use crate::transaction::Tx;
use crate::view::ScanOrder;
use crate::{ApplyError, DAY_MS, DropId, Entry, FatalError, Feature, Timestamp, View, keys};

/// A seller who is late can replace a time for this long after its end. After that, its orders count as forgotten, and
/// stay where they are when the list of times is tidied up.
const LATE_MS: u64 = 3 * DAY_MS;

/// A time that a drop no longer offers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub(crate) struct SlotChange {
    #[n(0)]
    pub from: Slot,
    /// The time that has taken its place. Without one, each order gets the nearest time that has room.
    #[n(1)]
    pub to: Option<Slot>,
}

/// The times of `before` whose orders have to move. A time is replaced by a new one with the same start. If as many
/// others were added as removed, they replace them in their order.
pub(super) fn between(before: &Drop, drop: &Drop, now: Timestamp) -> Vec<SlotChange> {
    let Some((old, new)) = before.pickup().zip(drop.pickup()) else { return Vec::new() };
    let mut added: Vec<Slot> = new.open_slots(now).filter(|slot| !before.offers_slot(*slot)).collect();
    let is_recent = |slot: &Slot| slot.ends_at.after_ms(LATE_MS) > now;
    let mut changes = Vec::new();
    let mut removed = Vec::new();
    for from in old.slots.iter().copied().filter(|slot| is_recent(slot) && !drop.offers_slot(*slot)) {
        match added.iter().position(|slot| slot.starts_at == from.starts_at) {
            Some(index) => changes.push(SlotChange { from, to: Some(added.remove(index)) }),
            None => removed.push(from),
        }
    }
    // A time that is over was only tidied away, unless the edit adds one for it.
    if added.len() <= removed.iter().filter(|slot| slot.ends_at > now).count() {
        removed.retain(|slot| slot.ends_at > now);
    }
    let has_pairs = added.len() == removed.len();
    for (index, from) in removed.into_iter().enumerate() {
        changes.push(SlotChange { from, to: added.get(index).copied().filter(|_| has_pairs) });
    }
    changes
}

fn booking_prefix(drop: DropId, starts_at: Timestamp) -> [u8; 25] {
    keys::of_id_at(keys::PICKUP_BOOKING, drop.bytes(), starts_at.0)
}

/// The held and paid orders of a slot, in the drop and in its linked one. Counting stops at `limit`.
pub fn booked_orders(view: &dyn View, drop: &Drop, starts_at: Timestamp, limit: u32) -> Result<u32, FatalError> {
    let mut count = 0;
    for id in [Some(drop.id), drop.linked_drop_id()].into_iter().flatten() {
        if count < limit {
            let prefix = booking_prefix(id, starts_at);
            let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, (limit - count) as usize)?;
            count += rows.len() as u32;
        }
    }
    Ok(count)
}

/// Whether a slot takes no further order. Those that it has stay, also if its capacity was lowered.
pub fn is_slot_full(view: &dyn View, drop: &Drop, starts_at: Timestamp) -> Result<bool, FatalError> {
    let Some(capacity) = drop.pickup().and_then(|pickup| pickup.capacity(starts_at)) else { return Ok(false) };
    Ok(booked_orders(view, drop, starts_at, capacity)? >= capacity)
}

/// Rejects with `NoSlotLeft` if the edit removes a time that has orders, and leaves none that they could move to.
pub(super) fn ensure_slot_left(tx: &Tx, entry: &Entry, before: &Drop, drop: &Drop) -> Result<(), ApplyError> {
    let Some(terms) = drop.pickup().filter(|_| tx.has(Feature::PickupChanges)) else { return Ok(()) };
    if terms.open_slots(entry.now).next().is_none() {
        for change in between(before, drop, entry.now) {
            ensure(booked_orders(tx, drop, change.from.starts_at, 1)? == 0, Rejection::NoSlotLeft)?;
        }
    }
    Ok(())
}

/// Checks the new times of a drop that has ended, and passes them on to its early access.
///
/// Rejects, in this order: `PickupFixed`, `NoSlotLeft`. Emits `Edited` for the early access.
pub(super) fn after_end(tx: &mut Tx, entry: &Entry, before: &Drop, drop: &Drop) -> Result<(), ApplyError> {
    if drop.pickup() == before.pickup() {
        return Ok(());
    }
    ensure(drop.main_drop_id.is_none(), Rejection::PickupFixed)?;
    pickup::ensure_same_place(drop, before)?;
    ensure_slot_left(tx, entry, before, drop)?;
    // No rejections from here on.
    if let Some(early_id) = drop.early_drop_id {
        let stored = early::get_linked(tx, early_id)?;
        let mut early = Drop { version: entry.index, ..stored.clone() };
        early.options.pickup.clone_from(&drop.options.pickup);
        table::put(tx, &early, Some(&stored));
        tx.emit(Event::Edited {
            drop_id: early.id,
            creator_id: early.creator_id,
            starts_at: None,
            ends_at: None,
            per_customer_limit: None,
            hold_ms: None,
            items: None,
        });
    }
    Ok(super::announcements::after_edit(tx, entry, before, drop)?)
}
