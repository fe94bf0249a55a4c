//! The units that buyers got or gave up in a step, from the views before and after it.

use livedrop_proto::rest::orders::OrderStatus;

use crate::actors::Act;
use crate::people::Person;
use crate::steps::{Checkout, Label, Sku, Step, Visit};
use crate::view::{OrderView, View};

/// Units of one item that have entered or left an order.
#[derive(Clone)]
pub struct Movement {
    pub drop: Label,
    pub buyer: Person,
    pub order_id: String,
    pub sku: Sku,
    pub units: u32,
}

#[derive(Default)]
pub struct Changes {
    /// What buyers have reserved themselves.
    pub taken: Vec<Movement>,
    /// What the shop has reserved for those who wait.
    pub offered: Vec<Movement>,
    /// Held units that were given back without being paid.
    pub released: Vec<Movement>,
}

impl Changes {
    pub fn between(before: &View, after: &View, step: &Step, act: &Act) -> Changes {
        let mut changes = Changes::default();
        for drop in after.drops.values() {
            for order in &drop.orders {
                let earlier = before.order(&order.id);
                for sku in drop.skus() {
                    let had = earlier.map_or(0, |earlier| kept_units(earlier, sku));
                    let has = kept_units(order, sku);
                    let order_id = order.id.clone();
                    let movement =
                        Movement { drop: drop.label, buyer: order.buyer, order_id, sku, units: has.abs_diff(had) };
                    // A charge that comes too late makes an order `refunding`, and gives it no units.
                    let has_gained = has > had && (order.is_held() || earlier.is_none());
                    if has_gained && act.refusal.is_none() && asks_for(step, &movement) {
                        changes.taken.push(movement);
                    } else if has_gained {
                        changes.offered.push(movement);
                    } else if has < had {
                        changes.released.push(movement);
                    }
                }
            }
        }
        changes
    }
}

fn kept_units(order: &OrderView, sku: Sku) -> u32 {
    let has_ended = matches!(order.status, OrderStatus::Cancelled | OrderStatus::Expired | OrderStatus::Failed);
    if has_ended { 0 } else { order.units_of(sku) }
}

fn asks_for(step: &Step, gain: &Movement) -> bool {
    match step {
        Step::Visit { buyer, drop, action: Visit::Order { sku, .. } | Visit::Press { sku } } => {
            *buyer == gain.buyer && *drop == gain.drop && *sku == gain.sku
        }
        Step::Checkout { order, action: Checkout::SetLine { sku, .. } } => {
            order.buyer == gain.buyer && order.drop == gain.drop && *sku == gain.sku
        }
        _ => false,
    }
}
