//! Every buyer has a pickup time that exists, and no time gets more orders than it takes.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::pickup::PickupSlot;

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person;
use crate::site::seconds_of_text;
use crate::steps::{Manage, Step};
use crate::view::{DropView, OrderView, View};

pub const TIME_IS_OFFERED: Expectation = Expectation("Nobody is left with a pickup time that is gone");
pub const CAPACITY_HOLDS: Expectation = Expectation("Nobody gets a place in a pickup time that is full");
pub const TIME_IS_LEFT: Expectation = Expectation("Nobody gets units that can no longer be picked up");
pub const ORDER_FOLLOWS_TIME: Expectation = Expectation("An order follows its pickup time when that moves");

pub const RULES: &[Rule] = &[order_follows_time, time_is_offered, capacity_holds, time_is_left];

pub fn slot_of(order: &OrderView) -> Option<&PickupSlot> {
    order.pickup.as_ref()?.slot.as_ref()
}

pub fn offers(drop: &DropView, slot: &PickupSlot) -> bool {
    let mut slots = drop.pickup.iter().flat_map(|pickup| &pickup.slots);
    slots.any(|offered| offered.starts_at == slot.starts_at && offered.ends_at == slot.ends_at)
}

/// Whether the seller waits for its buyer.
pub fn is_awaited(order: &OrderView) -> bool {
    let is_open =
        order.pickup.as_ref().is_some_and(|pickup| pickup.collected_at.is_none() && pickup.no_show_at.is_none());
    is_open && order.status == OrderStatus::Confirmed && order.units_left() > 0
}

/// The held and paid orders of a slot, in a drop and its early access.
fn booked<'a>(view: &'a View, drop: &DropView, slot: &PickupSlot) -> Vec<&'a OrderView> {
    let orders = view.family(drop).flat_map(|member| &member.orders);
    let open =
        orders.filter(|order| (order.is_held() || order.status == OrderStatus::Confirmed) && order.units_left() > 0);
    open.filter(|order| slot_of(order).is_some_and(|own| own.starts_at == slot.starts_at)).collect()
}

/// Whether a slot has all the orders that it takes, and none of this buyer's.
pub fn is_full_for(view: &View, drop: &DropView, slot: &PickupSlot, buyer: Person) -> bool {
    let orders = booked(view, drop, slot);
    slot.capacity.is_some_and(|capacity| orders.len() >= capacity as usize)
        && orders.iter().all(|order| order.buyer != buyer)
}

/// Whether all slots that outlast the step were full before it.
pub fn are_all_full_for(moment: &Moment, drop: &DropView, buyer: Person) -> bool {
    let slots = drop.pickup.iter().flat_map(|pickup| &pickup.slots);
    let mut open = slots.filter(|slot| seconds_of_text(&slot.ends_at) > moment.after.now);
    open.all(|slot| is_full_for(moment.before, drop, slot, buyer))
}

fn time_is_offered(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values().filter(|drop| drop.status != DropStatus::Cancelled) {
        for order in drop.orders.iter().filter(|order| is_awaited(order)) {
            if slot_of(order)
                .is_some_and(|slot| seconds_of_text(&slot.ends_at) > moment.after.now && !offers(drop, slot))
            {
                findings.push(TIME_IS_OFFERED.broken_in(drop, format!("{order} is for a time that is not offered")));
            }
        }
    }
}

/// An edit may put more orders into a slot than it takes, because every paid order needs a time. So may an offer that
/// finds all slots full.
fn capacity_holds(moment: &Moment, findings: &mut Vec<Finding>) {
    if matches!(moment.step, Step::Manage { .. }) {
        return;
    }
    for drop in moment.after.drops.values().filter(|drop| drop.family == drop.label) {
        for slot in drop.pickup.iter().flat_map(|pickup| &pickup.slots) {
            let Some(capacity) = slot.capacity else { continue };
            let orders = booked(moment.after, drop, slot);
            let count = orders.len();
            let is_excess = |order: &&OrderView| {
                // Offered units can join any cart.
                let may_be_offer = moment.memory.offers.contains(&order.id)
                    || moment.after.family(drop).any(|member| member.has_cart());
                is_full_for(moment.before, drop, slot, order.buyer)
                    && !(may_be_offer && are_all_full_for(moment, drop, order.buyer))
            };
            if count > booked(moment.before, drop, slot).len() && orders.iter().any(is_excess) {
                findings.push(CAPACITY_HOLDS.broken_in(drop, format!("a time for {capacity} has {count} orders")));
            }
        }
    }
}

fn time_is_left(moment: &Moment, findings: &mut Vec<Finding>) {
    for gain in moment.changes.taken.iter().chain(&moment.changes.offered) {
        let drop = &moment.after.drops[&gain.drop];
        if drop.lacks_pickup_time(gain.sku, moment.before.now) {
            let text = format!("{} gets {} after the last pickup time", gain.buyer, gain.sku);
            findings.push(TIME_IS_LEFT.broken_in(drop, text).for_buyer(gain.buyer));
        }
    }
}

fn order_follows_time(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action: Manage::ShiftPickup } = moment.step else { return };
    let drop = &moment.before.drops[label];
    let expected = if moment.act.refusal.is_none() { 1_800 } else { 0 };

    for order in drop.orders.iter().filter(|order| is_awaited(order)) {
        let Some((old, new)) = slot_of(order).zip(moment.after.order(&order.id).and_then(slot_of)) else { continue };
        let moved = seconds_of_text(&new.starts_at) - seconds_of_text(&old.starts_at);
        if offers(drop, old) && seconds_of_text(&old.ends_at) > moment.after.now && moved != expected {
            findings.push(ORDER_FOLLOWS_TIME.broken_in(drop, format!("{order} moves by {moved} seconds")));
        }
    }
}
