//! Which pickup times have room for an order. Capacities exist since state version 6.
//!
//! A full time still takes further orders of a buyer who comes then anyway. And if all times are full, any of them takes
//! an offer, because the shop has promised those units to somebody who could not have chosen earlier.

use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, Order};
use crate::{FatalError, Timestamp, View};

/// The number of a buyer's newest orders that are searched for a time to join.
const ORDERS_SEARCHED: usize = 50;

/// The starts of the times in which the order or another one of its buyer has a place. Without capacities no place matters.
pub(super) fn own_starts(view: &dyn View, drop: &Drop, order: &Order) -> Result<Vec<Timestamp>, FatalError> {
    let Some(terms) = drop.pickup().filter(|terms| terms.capacities.is_some()) else { return Ok(Vec::new()) };
    let newest = orders::of_buyer(view, order.buyer_id, None, ORDERS_SEARCHED)?;
    let has_place = |own: &&Order| {
        (own.drop_id == drop.id || Some(own.drop_id) == drop.linked_drop_id())
            && orders::expected_booking(own).is_some()
    };
    let places = newest.iter().chain([order]).filter(has_place).filter_map(Order::slot);

    // An unpaid order keeps its place in a time that has moved, until its buyer agrees to the new hours.
    let offered = places.filter_map(|own| terms.slots.iter().find(|slot| slot.id() == own.id()));
    Ok(offered.map(|slot| slot.starts_at).collect())
}

/// The starts of the times that are not over, and have no room for the order.
pub fn full_slots(view: &dyn View, drop: &Drop, order: &Order, now: Timestamp) -> Result<Vec<Timestamp>, FatalError> {
    let Some(terms) = drop.pickup() else { return Ok(Vec::new()) };
    let own = own_starts(view, drop, order)?;
    let mut full = Vec::new();
    for slot in terms.open_slots(now) {
        if !own.contains(&slot.starts_at) && drops::is_slot_full(view, drop, slot.starts_at)? {
            full.push(slot.starts_at);
        }
    }
    if order.is_unpaid_offer() && full.len() == terms.open_slots(now).count() {
        full.clear();
    }
    Ok(full)
}

/// Whether a time that is not over is missing from [`full_slots`]. Only for an offer does this count the other times.
pub(super) fn has_room(
    view: &dyn View,
    drop: &Drop,
    order: &Order,
    starts_at: Timestamp,
    now: Timestamp,
) -> Result<bool, FatalError> {
    Ok(!drops::is_slot_full(view, drop, starts_at)?
        || own_starts(view, drop, order)?.contains(&starts_at)
        || order.is_unpaid_offer() && full_slots(view, drop, order, now)?.is_empty())
}
