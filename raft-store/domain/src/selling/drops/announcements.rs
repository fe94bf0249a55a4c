//! Changes that the waiters, entrants or buyers of a drop have yet to be told of.
//!
//! A command stores one row, however many people there are. Ticks tell them: see `notifications::continue_announcement`.

use minicbor::{Decode, Encode};

use super::{Drop, Item, Slot, SlotChange, cache};
use crate::foundation::transaction::Tx;
use crate::notifying::updates::Reason;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{AccountId, AliasId, DropId, FatalError, Feature, View};

/// An announcement that has not begun collects the slots of further edits, up to this many.
const SLOTS_MAX: usize = 1_000;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub(crate) struct Announcement {
    #[n(0)]
    pub drop_id: DropId,
    #[n(1)]
    pub reason: Reason,
    /// The pickup times that were replaced or removed.
    #[n(2)]
    pub slots: Vec<SlotChange>,
    /// Absent until it has begun.
    #[n(3)]
    pub progress: Option<Progress>,
    /// The indices of the items that have a new price, in order.
    #[n(6)]
    pub items: Option<Vec<u16>>,
}

/// Who was looked at last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub(crate) enum Progress {
    #[n(0)]
    Waiter(#[n(0)] AccountId),
    #[n(1)]
    Entrant(#[n(0)] AliasId),
    #[n(2)]
    Order {
        #[n(0)]
        index: u64,
        #[n(1)]
        ordinal: u32,
    },
}

impl Announcement {
    /// Whether it is for somebody who has picked this item.
    pub fn concerns(&self, item: u16) -> bool {
        self.items.as_ref().is_none_or(|items| items.binary_search(&item).is_ok())
    }
}

impl Item {
    /// Whether no unit is free, and none can come back from a hold.
    pub(crate) fn is_gone(&self) -> bool {
        self.available == 0 && self.held == 0
    }
}

impl Drop {
    pub fn offers_slot(&self, slot: Slot) -> bool {
        self.pickup().is_some_and(|pickup| pickup.slots.contains(&slot))
    }
}

fn prefix(drop: DropId, reason: Reason) -> Vec<u8> {
    keys::key(keys::ANNOUNCEMENT, &[&drop.bytes(), &[reason as u8]])
}

fn key(drop: DropId, reason: Reason, number: u64) -> Vec<u8> {
    [prefix(drop, reason), number.to_be_bytes().to_vec()].concat()
}

fn has_rows(view: &dyn View, prefix: &[u8]) -> Result<bool, FatalError> {
    Ok(!view.scan(prefix, &keys::prefix_end(prefix), ScanOrder::Forward, 1)?.is_empty())
}

/// Joins an announcement with this reason that has not begun, so a drop has at most two of each.
fn add(tx: &mut Tx, drop_id: DropId, reason: Reason, slots: &[SlotChange]) -> Result<(), FatalError> {
    join(tx, Announcement { drop_id, reason, slots: slots.to_vec(), progress: None, items: None })
}

fn join(tx: &mut Tx, mut announcement: Announcement) -> Result<(), FatalError> {
    let Announcement { drop_id, reason, .. } = announcement;
    let prefix = prefix(drop_id, reason);
    let slots = announcement.slots.clone();
    let mut number = 0;
    if let Some((row, bytes)) = rows::rows_before(tx, &prefix, None, 1)?.pop() {
        let last: Announcement = codec::decode(&bytes, "an announcement")?;
        let short_key = || FatalError::new("reading announcements", "a key without a number");
        number = keys::u64_at(&row, prefix.len()).ok_or_else(short_key)?;
        if last.progress.is_some() {
            number += 1;
        } else {
            for earlier in last.slots.iter().filter(|earlier| slots.iter().all(|new| new.from != earlier.from)) {
                // The time that took its place may have been replaced in turn.
                let again = slots.iter().find(|new| Some(new.from) == earlier.to);
                announcement.slots.push(SlotChange { from: earlier.from, to: again.map_or(earlier.to, |new| new.to) });
            }
            announcement.slots.truncate(SLOTS_MAX);
            if let Some(items) = &mut announcement.items {
                items.extend(last.items.into_iter().flatten());
                items.sort_unstable();
                items.dedup();
            }
        }
    }
    tx.put(key(drop_id, reason, number), &announcement);
    Ok(())
}

/// Announces a change to all who have a place in the drop, if there may be any.
pub(super) fn to_waiters(tx: &mut Tx, drop: &Drop, reason: Reason) -> Result<(), FatalError> {
    if tx.has(Feature::ChangeAnnouncements) && may_have_places(tx, drop)? {
        add(tx, drop.id, reason, &[])?;
    }
    Ok(())
}

fn may_have_places(tx: &Tx, drop: &Drop) -> Result<bool, FatalError> {
    let table = if drop.awaits_draw() { keys::DRAW_ENTRANT } else { keys::WAITLIST };
    has_rows(tx, &keys::of_id(table, drop.id.bytes()))
}

/// Announces the new prices of these items to those who have picked one of them.
pub(super) fn after_new_prices(tx: &mut Tx, drop: &Drop, items: &[u16]) -> Result<(), FatalError> {
    if items.is_empty() || !may_have_places(tx, drop)? {
        return Ok(());
    }
    let mut items = items.to_vec();
    items.sort_unstable();
    let reason = Reason::PriceChanged;
    join(tx, Announcement { drop_id: drop.id, reason, slots: Vec::new(), progress: None, items: Some(items) })
}

/// Announces the end of a drop that awaits its draw. Other waiters are told as the waitlists are closed.
pub(super) fn after_end(tx: &mut Tx, drop: &Drop) {
    if !tx.has(Feature::ChangeAnnouncements) || !drop.awaits_draw() {
        return;
    }

    let reason = Reason::DrawCalledOff;
    let announcement = Announcement { drop_id: drop.id, reason, slots: Vec::new(), progress: None, items: None };
    tx.put(key(drop.id, reason, 0), &announcement);
}

/// Announces a loss if the last units of an item with waiters have just been sold or withdrawn.
pub(super) fn after_units_left(tx: &mut Tx, id: DropId, item: u16) -> Result<(), FatalError> {
    if !tx.has(Feature::ChangeAnnouncements) {
        return Ok(());
    }
    if !cache::stock(tx, id)?.0.get(usize::from(item)).is_some_and(Item::is_gone) {
        return Ok(());
    }

    // The drop does not know of waiters who are parked.
    if tx.get(&keys::key(keys::WAITLIST, &[&id.bytes(), &item.to_be_bytes()]))?.is_some() {
        add(tx, id, Reason::PicksGone, &[])?;
    }
    Ok(())
}

/// Announces new prices in a waiting room, a new start or closing, and pickup times whose orders have to move.
pub(super) fn after_edit(tx: &mut Tx, before: &Drop, drop: &Drop, changes: &[SlotChange]) -> Result<(), FatalError> {
    if !tx.has(Feature::ChangeAnnouncements) {
        return Ok(());
    }

    if drop.awaits_room() {
        let count = cache::stock(tx, drop.id)?.0.len() as u16;
        let price = |of: &Drop, item: u16| of.product_and_price(item.into()).1;
        let repriced: Vec<u16> = (0..count).filter(|item| price(drop, *item) != price(before, *item)).collect();
        after_new_prices(tx, drop, &repriced)?;
    }

    if drop.starts_at != before.starts_at {
        to_waiters(tx, drop, Reason::StartMoved)?;
    }
    if drop.draw != before.draw {
        to_waiters(tx, drop, Reason::DrawMoved)?;
    }

    // Going through the orders also books those from before state version 6, which a first capacity has to count.
    let has_capacities = |drop: &Drop| drop.pickup().is_some_and(|pickup| pickup.capacities.is_some());
    let gets_capacities = has_capacities(drop) && !has_capacities(before);
    if changes.is_empty() && !gets_capacities {
        return Ok(());
    }

    // Early access has the pickup times of its main drop.
    for id in [Some(drop.id), drop.early_drop_id].into_iter().flatten() {
        add(tx, id, Reason::PickupMoved, changes)?;
    }
    Ok(())
}

/// The announcement that ticks continue next, with its key.
pub(crate) fn first_announcement(
    view: &dyn View,
    of: Option<DropId>,
) -> Result<Option<(Vec<u8>, Announcement)>, FatalError> {
    let prefix = of.map_or(vec![keys::ANNOUNCEMENT], |id| keys::key(keys::ANNOUNCEMENT, &[&id.bytes()]));
    let row = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?.pop();
    row.map(|(key, bytes)| Ok((key, codec::decode(&bytes, "an announcement")?))).transpose()
}

/// The drops of the first `limit` announcements.
pub(crate) fn with_announcements(view: &dyn View, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let rows = view.scan(&[keys::ANNOUNCEMENT], &[keys::ANNOUNCEMENT + 1], ScanOrder::Forward, limit)?;
    let mut ids: Vec<_> = rows.iter().filter_map(|(key, _)| keys::id_at(key, 1)).map(DropId::from_bytes).collect();
    ids.dedup();
    Ok(ids)
}
