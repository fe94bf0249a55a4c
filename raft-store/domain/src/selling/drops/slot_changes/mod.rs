//! Where the orders of a pickup time go when an edit changes or removes it.
//!
//! Orders follow the id of their time. The edit only decides, and ticks move the orders: see
//! `notifications::continue_announcement`.

mod version_6;

use std::collections::BTreeSet;

use minicbor::{Decode, Encode};

use super::{Drop, DropOptions, PickupTerms, Rejection, Slot, early, pickup, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{ApplyError, DAY_MS, DropId, Entry, FatalError, Feature, Timestamp, View};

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

/// Gives the times of an edited drop their ids, and returns the former times whose orders have to move. `given` has the
/// options of the command.
///
/// Rejects: `NoSlotLeft`, if a time with orders is removed and none is left that they could move to.
pub(super) fn decide(
    tx: &Tx,
    entry: &Entry,
    before: &Drop,
    drop: &mut Drop,
    given: &DropOptions,
) -> Result<Vec<SlotChange>, ApplyError> {
    let Some(given) = &given.pickup else { return Ok(Vec::new()) };
    let known = before.pickup().map(|terms| terms.slots.as_slice()).unwrap_or_default();
    if tx.has(Feature::PickupIds)
        && let Some(terms) = &mut drop.options.pickup
    {
        assign_ids(known, &mut terms.slots);
    }

    let Some(terms) = drop.pickup() else { return Ok(Vec::new()) };
    let changes = if given.slots.iter().any(|slot| slot.id.is_some()) {
        changes_by_id(known, terms, entry.now)
    } else {
        version_6::between(before, drop, entry.now)
    };

    if tx.has(Feature::PickupChanges) && terms.open_slots(entry.now).next().is_none() {
        for change in &changes {
            ensure(booked_orders(tx, drop, change.from.starts_at, 1)? == 0, Rejection::NoSlotLeft)?;
        }
    }
    Ok(changes)
}

/// A slot continues the known one that it names, or else the one with its start. Any other is new.
///
/// Clients from before ids add a time by copying one from a response. So an id may come twice, and then belongs to the
/// slot that has kept its start.
fn assign_ids(known: &[Slot], slots: &mut [Slot]) {
    let rules: [fn(Slot, Slot) -> bool; 3] = [
        |slot, old| slot.id == Some(old.id()) && slot.starts_at == old.starts_at,
        |slot, old| slot.id == Some(old.id()),
        |slot, old| slot.starts_at == old.starts_at,
    ];
    let mut unclaimed = known.to_vec();
    let mut ids = vec![None; slots.len()];
    for continues in rules {
        for (slot, id) in slots.iter().zip(&mut ids) {
            if id.is_none()
                && let Some(index) = unclaimed.iter().position(|old| continues(*slot, *old))
            {
                *id = Some(unclaimed.remove(index).id());
            }
        }
    }

    let mut used: BTreeSet<u64> = known.iter().map(|slot| slot.id()).collect();
    for (slot, id) in slots.iter_mut().zip(ids) {
        let id = id.unwrap_or_else(|| take_unused_id(&mut used, slot.starts_at));
        slot.set_id(id);
    }
}

fn take_unused_id(used: &mut BTreeSet<u64>, starts_at: Timestamp) -> u64 {
    let mut id = starts_at.0;
    while !used.insert(id) {
        id = id.wrapping_add(1);
    }
    id
}

fn changes_by_id(known: &[Slot], terms: &PickupTerms, now: Timestamp) -> Vec<SlotChange> {
    let mut changes = Vec::new();
    for &from in known {
        if terms.slots.contains(&from) || from.ends_at.after_ms(LATE_MS) <= now {
            continue;
        }

        // Removing a time that is over only tidies the list.
        let to = terms.open_slot(from.id(), now);
        if to.is_some() || from.ends_at > now {
            changes.push(SlotChange { from, to });
        }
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

/// Whether the drop has pickup times that are not over, and all of them are full.
pub fn is_fully_booked(view: &dyn View, drop: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    let Some(terms) = drop.pickup() else { return Ok(false) };
    for slot in terms.open_slots(now) {
        if !is_slot_full(view, drop, slot.starts_at)? {
            return Ok(false);
        }
    }
    Ok(terms.open_slots(now).next().is_some())
}

/// Checks the new times of a drop that has ended, and passes them on to its early access.
///
/// Rejects, in this order: `PickupFixed`, `NoSlotLeft`. Emits `Edited` for the early access.
pub(super) fn after_end(
    tx: &mut Tx,
    entry: &Entry,
    before: &Drop,
    drop: &mut Drop,
    given: &DropOptions,
) -> Result<(), ApplyError> {
    let changes = decide(tx, entry, before, drop, given);
    if drop.pickup() == before.pickup() {
        return Ok(());
    }
    ensure(drop.main_drop_id.is_none(), Rejection::PickupFixed)?;
    pickup::ensure_same_place(drop, before)?;
    let changes = changes?;

    // No rejections from here on.
    if let Some(early_id) = drop.early_drop_id {
        let stored = early::get_linked(tx, early_id)?;
        let mut early = Drop { version: entry.index, ..stored.clone() };
        early.options.pickup.clone_from(&drop.options.pickup);
        table::put(tx, &early, Some(&stored));
        early::emit_edited(tx, &early, None);
    }
    Ok(super::announcements::after_edit(tx, before, drop, &changes)?)
}
