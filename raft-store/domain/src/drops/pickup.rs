//! Where and when the orders of a drop can be picked up. Since state version 5.

use minicbor::{Decode, Encode};

use super::{Drop, Rejection};
use crate::error::ensure;
use crate::{ApplyError, Timestamp};

/// The maximum number of slots of a drop.
pub const SLOTS_MAX: usize = 50;
/// The longest name of a place, in characters.
pub const PLACE_MAX: usize = 100;

#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct PickupTerms {
    /// Public.
    #[n(0)]
    pub place: String,
    /// Earliest first. No two have the same start, which identifies them.
    #[n(1)]
    pub slots: Vec<Slot>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Slot {
    #[n(0)]
    pub starts_at: Timestamp,
    #[n(1)]
    pub ends_at: Timestamp,
}

impl PickupTerms {
    pub(super) fn is_valid(&self) -> bool {
        self.slots.len() <= SLOTS_MAX
            && self.slots.iter().all(|slot| slot.starts_at < slot.ends_at)
            && self.slots.is_sorted_by(|one, other| one.starts_at < other.starts_at)
            && self.place.chars().count() <= PLACE_MAX
            && self.place.is_empty() == self.slots.is_empty()
    }

    fn last_end(&self) -> Option<Timestamp> {
        self.slots.iter().map(|slot| slot.ends_at).max()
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
