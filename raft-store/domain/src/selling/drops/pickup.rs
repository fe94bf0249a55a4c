//! Where and when the orders of a drop can be picked up.

use minicbor::{Decode, Encode};

use super::{Drop, DropOptions, Rejection};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, Feature, Timestamp, Unshipped};

/// The maximum number of slots of a drop.
pub const SLOTS_MAX: usize = 50;
/// The longest name of a place, in characters.
pub const PLACE_MAX: usize = 100;
/// The largest capacity of a slot. Choosing a slot reads up to this many index rows.
pub const CAPACITY_MAX: u32 = 1_000;

#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct PickupTerms {
    /// Public.
    #[n(0)]
    pub place: String,
    /// Earliest first. No two have the same start.
    #[n(1)]
    pub slots: Vec<Slot>,
    /// How many orders each slot takes, in the order of the slots. Absent if all take any number.
    #[n(2)]
    pub capacities: Option<Vec<Option<u32>>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Slot {
    #[n(0)]
    pub starts_at: Timestamp,
    #[n(1)]
    pub ends_at: Timestamp,
    /// A stored slot has it only if it differs from the start: see [`Slot::id()`]. In an edit it names the slot that gets
    /// these times.
    #[n(2)]
    pub id: Option<u64>,
}

impl Slot {
    /// Identifies the slot within its drop. It begins as the start, so slots and orders from before state version 7 have
    /// one too.
    pub fn id(self) -> u64 {
        self.id.unwrap_or(self.starts_at.0)
    }

    pub(super) fn set_id(&mut self, id: u64) {
        self.id = if id == self.starts_at.0 { None } else { Some(id) };
    }
}

impl PickupTerms {
    pub(super) fn is_valid(&self) -> bool {
        self.slots.len() <= SLOTS_MAX
            && self.slots.iter().all(|slot| slot.starts_at < slot.ends_at)
            && self.slots.is_sorted_by(|one, other| one.starts_at < other.starts_at)
            && self.place.chars().count() <= PLACE_MAX
            && self.place.is_empty() == self.slots.is_empty()
            && self.capacities.as_ref().is_none_or(|capacities| {
                capacities.len() == self.slots.len()
                    && capacities.iter().flatten().all(|capacity| (1..=CAPACITY_MAX).contains(capacity))
            })
    }

    /// How many orders the slot with this start takes, if that is limited.
    pub fn capacity(&self, starts_at: Timestamp) -> Option<u32> {
        let index = self.slots.iter().position(|slot| slot.starts_at == starts_at)?;
        *self.capacities.as_ref()?.get(index)?
    }

    /// The slots that are not over, earliest first.
    pub fn open_slots(&self, now: Timestamp) -> impl Iterator<Item = Slot> + '_ {
        self.slots.iter().copied().filter(move |slot| slot.ends_at > now)
    }

    /// The slot with this id, unless it is over.
    pub(crate) fn open_slot(&self, id: u64, now: Timestamp) -> Option<Slot> {
        self.open_slots(now).find(|slot| slot.id() == id)
    }

    fn last_end(&self) -> Option<Timestamp> {
        self.slots.iter().map(|slot| slot.ends_at).max()
    }
}

impl DropOptions {
    /// Without the capacities and ids that programs of this state version would not read.
    pub(super) fn with_pickup_of(mut self, version: u32) -> Self {
        if let Some(pickup) = self.pickup.as_mut().filter(|_| !Feature::PickupChanges.is_in(version)) {
            pickup.capacities = None;
        }
        if Feature::PickupIds.is_in(version) { self } else { self.without_slot_ids() }
    }

    /// Ids that were copied from one drop mean nothing in another.
    pub(super) fn without_slot_ids(mut self) -> Self {
        for slot in self.pickup.iter_mut().flat_map(|pickup| &mut pickup.slots) {
            slot.id = None;
        }
        self
    }
}

impl Drop {
    pub fn pickup(&self) -> Option<&PickupTerms> {
        self.options.pickup.as_deref()
    }

    /// Whether its orders are picked up, and never shipped.
    pub fn is_pickup_only(&self) -> bool {
        self.pickup().is_some() && !self.ships()
    }

    /// Whether an order with these items can only be picked up. One that must be takes the rest of its order along,
    /// because an order has one delivery.
    pub fn requires_pickup(&self, items: impl IntoIterator<Item = Option<Unshipped>>) -> bool {
        let must_be_picked_up = |item| match item {
            None => !self.ships(),
            Some(Unshipped::PickedUp) => true,
            Some(Unshipped::Download) => false,
        };
        self.pickup().is_some() && items.into_iter().any(must_be_picked_up)
    }

    /// Whether the item at this index can only be picked up, and all times are over.
    #[inline]
    pub fn lacks_pickup_time(&self, item: usize, now: Timestamp) -> bool {
        self.pickup().is_some_and(|pickup| pickup.last_end() <= Some(now))
            && self.requires_pickup([self.item_terms().get(item).and_then(|terms| terms.no_shipping)])
    }

    /// Shortens a hold or an offer that begins now, so that it ends while its order can still be picked up.
    #[inline]
    pub(crate) fn payable_ms(&self, tx: &Tx, now: Timestamp, wanted_ms: u64) -> u64 {
        let pickup = self.pickup().filter(|_| tx.has(Feature::PickupChanges) && !self.ships());
        let last_end = pickup.and_then(PickupTerms::last_end).filter(|end| *end > now);
        last_end.map_or(wanted_ms, |end| wanted_ms.min(end.since_ms(now)))
    }

    /// The latest end of the sale, if orders can only be picked up: later ones could not be paid.
    fn latest_end(&self) -> Option<Timestamp> {
        self.pickup().filter(|_| !self.ships() && self.main_drop_id.is_none())?.last_end()
    }
}

/// Makes a new or edited drop end with its last slot if it ships nothing, unless it was given an end. `before` is the
/// stored drop, if the edit names no end: one that came from its slots follows them.
///
/// Rejects: `BadPickup`.
pub(super) fn fit_end(drop: &mut Drop, before: Option<&Drop>) -> Result<(), ApplyError> {
    if let Some(latest) = drop.latest_end() {
        if drop.ends_at == Timestamp::NEVER || before.and_then(Drop::latest_end) == Some(drop.ends_at) {
            drop.ends_at = latest;
        }
        ensure(drop.ends_at <= latest, Rejection::BadPickup)?;
    }
    ensure(drop.pickup().is_none_or(|pickup| pickup.last_end() > Some(drop.starts_at)), Rejection::BadPickup)
}

/// Once a drop has opened only its slots can change, since orders copy their slot, but not the place.
///
/// Rejects: `PickupFixed`.
pub(super) fn ensure_same_place(drop: &Drop, before: &Drop) -> Result<(), ApplyError> {
    let is_same = drop.pickup().map(|pickup| &pickup.place) == before.pickup().map(|pickup| &pickup.place);
    ensure(is_same || before.phase == super::Phase::Scheduled, Rejection::PickupFixed)
}
