//! Every buyer has a pickup time that exists, and no time gets more orders than it takes.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::pickup::PickupSlot;

use super::{Expectation, Finding, Moment, Rule};
use crate::site::seconds_of;
use crate::steps::Step;
use crate::view::{DropView, OrderView, View};

pub const TIME_IS_OFFERED: Expectation = Expectation("Nobody is left with a pickup time that is gone");
pub const CAPACITY_HOLDS: Expectation = Expectation("Nobody gets a place in a pickup time that is full");

pub const RULES: &[Rule] = &[time_is_offered, capacity_holds];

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
pub fn booked(view: &View, drop: &DropView, slot: &PickupSlot) -> u32 {
    let orders = view.family(drop).flat_map(|member| &member.orders);
    let open =
        orders.filter(|order| (order.is_held() || order.status == OrderStatus::Confirmed) && order.units_left() > 0);
    open.filter(|order| slot_of(order).is_some_and(|own| own.starts_at == slot.starts_at)).count() as u32
}

fn time_is_offered(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values().filter(|drop| drop.status != DropStatus::Cancelled) {
        for order in drop.orders.iter().filter(|order| is_awaited(order)) {
            if slot_of(order).is_some_and(|slot| seconds_of(&slot.ends_at) > moment.after.now && !offers(drop, slot)) {
                findings.push(TIME_IS_OFFERED.broken_in(drop, format!("{order} is for a time that is not offered")));
            }
        }
    }
}

/// An edit may put more orders into a slot than it takes, because every paid order needs a time.
fn capacity_holds(moment: &Moment, findings: &mut Vec<Finding>) {
    if matches!(moment.step, Step::Manage { .. }) {
        return;
    }
    for drop in moment.after.drops.values().filter(|drop| drop.family == drop.label) {
        for slot in drop.pickup.iter().flat_map(|pickup| &pickup.slots) {
            let Some(capacity) = slot.capacity else { continue };
            let count = booked(moment.after, drop, slot);
            if count > capacity.max(booked(moment.before, drop, slot)) {
                findings.push(CAPACITY_HOLDS.broken_in(drop, format!("a time for {capacity} has {count} orders")));
            }
        }
    }
}
