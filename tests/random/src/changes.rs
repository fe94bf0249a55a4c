//! The units that buyers got in a step, from the views before and after it.

use livedrop_proto::rest::orders::OrderStatus;

use crate::actors::Act;
use crate::people::{GUEST, Person};
use crate::steps::{Checkout, Label, Sku, Step, Version, Visit};
use crate::view::{OrderView, View};

/// Units of one item that have entered an order.
pub struct Movement {
    pub drop: Label,
    pub buyer: Person,
    pub order_id: String,
    pub sku: Sku,
    pub units: u32,
}

#[derive(Default)]
pub struct Changes {
    /// What buyers have reserved themselves, or have paid outside the shop after their hold.
    pub taken: Vec<Movement>,
    /// What the shop has reserved for those who wait.
    pub offered: Vec<Movement>,
    /// What has come from the guest.
    pub inherited: Vec<Movement>,
    /// The buyer who may have changed their list of picks, with each drop in which they may have.
    edits: Vec<(Person, Label)>,
}

impl Changes {
    pub fn between(before: &View, after: &View, step: &Step, act: &Act) -> Changes {
        let mut changes = Changes::default();
        if let Step::Visit { buyer, drop, action } = step {
            let keeps_list = matches!(action, Visit::Order { .. } | Visit::SendPicks { version: Version::Stale, .. });
            changes.edits.extend((act.refusal.is_none() && !keeps_list).then_some((*buyer, *drop)));
        }
        if let Step::HandOver { to, .. } = step
            && after.disabled.contains(&GUEST)
        {
            let waited_in = before.drops.values().filter(|drop| drop.queue.contains(&GUEST));
            changes.edits.extend(waited_in.map(|drop| (*to, drop.label)));
        }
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
                    let is_paid_late =
                        has > had && matches!(step, Step::Outside { .. }) && act.order_id.as_ref() == Some(&order.id);
                    if is_paid_late || has_gained && act.refusal.is_none() && asks_for(before, step, &movement) {
                        changes.taken.push(movement);
                    } else if has_gained {
                        changes.offered.push(movement);
                    } else if has > 0 && earlier.is_some_and(|earlier| earlier.buyer != order.buyer) {
                        changes.inherited.push(Movement { units: has, ..movement });
                    }
                }
            }
        }
        changes
    }

    /// Whether the step was a request of this buyer that may have changed their list of picks in this drop.
    pub fn has_edited(&self, buyer: Person, drop: Label) -> bool {
        self.edits.contains(&(buyer, drop))
    }
}

fn kept_units(order: &OrderView, sku: Sku) -> u32 {
    let has_ended = matches!(order.status, OrderStatus::Cancelled | OrderStatus::Expired | OrderStatus::Failed);
    if has_ended { 0 } else { order.units_of(sku) }
}

fn asks_for(before: &View, step: &Step, gain: &Movement) -> bool {
    match step {
        Step::Visit {
            buyer,
            drop,
            action: Visit::Order { sku, .. } | Visit::Press { sku } | Visit::Tap { sku, .. },
        } => *buyer == gain.buyer && *drop == gain.drop && *sku == gain.sku,
        // The page puts an item that is chosen while it is for sale into the cart.
        Step::Visit { buyer, drop, action: Visit::Choose { sku } } => {
            *buyer == gain.buyer && *drop == gain.drop && *sku == gain.sku && before.drops[drop].free_units(sku) > 0
        }
        Step::Checkout { order, action: Checkout::SetLine { sku, .. } } => {
            order.buyer == gain.buyer && order.drop == gain.drop && *sku == gain.sku
        }
        _ => false,
    }
}
