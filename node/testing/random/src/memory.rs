//! What people know because they did it themselves, and no response shows.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::orders::OrderStatus;

use crate::changes::{Changes, Movement};
use crate::people::Person;
use crate::site::seconds_of;
use crate::steps::{Checkout, Label, Sku, Step, Subject};
use crate::view::{OrderView, View};
use crate::wishes::Wishes;

/// Orders are named by their ids.
#[derive(Default)]
pub struct Memory {
    pub drops: BTreeMap<Label, Published>,
    /// The units that exist in a seller's workshop, by shelf.
    pub made: BTreeMap<Label, BTreeMap<Sku, u64>>,
    pub wishes: Wishes,
    pub taken_down: Vec<Subject>,
    pub disabled: BTreeSet<Person>,
    /// The sellers whose account the gateway has restricted.
    pub restricted: BTreeSet<Person>,
    pub is_gateway_stalled: bool,
    /// The orders that the shop has made for somebody who waited.
    pub offers: BTreeSet<String>,
    /// The orders that have given units back, for any reason.
    pub gave_back: BTreeSet<String>,
    /// Those of them whose buyer let the hold run out, or gave units back in its second half.
    pub held_for_long: BTreeSet<String>,
    /// What the last step has released.
    pub just_released: Vec<Movement>,
    /// The units that have left the seller with each order.
    pub delivered: BTreeMap<String, BTreeMap<Sku, u32>>,
    /// The orders on the last packing slip that was printed for an order.
    pub slips: BTreeMap<String, BTreeSet<String>>,
    /// The orders whose withdrawn units were paid back as an amount.
    pub paid_back: BTreeSet<String>,
    /// The orders whose address the seller has corrected.
    pub corrected: BTreeSet<String>,
    order_numbers: BTreeMap<String, usize>,
}

#[derive(Clone)]
pub struct Published {
    pub id: String,
    pub seller: Person,
    /// The main drop if this is its early access, and otherwise this drop.
    pub family: Label,
    /// The drop for which its units were made. An early access and a rerun sell from the shelf of another drop.
    pub shelf: Label,
    /// The drop whose leftovers it sells.
    pub rerun_of: Option<Label>,
}

impl Published {
    /// A drop with units of its own, which has yet to get its id.
    pub fn new(seller: Person, label: Label) -> Self {
        Published { id: String::new(), seller, family: label, shelf: label, rerun_of: None }
    }
}

impl Memory {
    pub fn number_of(&mut self, order_id: &str) -> usize {
        let next = self.order_numbers.len() + 1;
        *self.order_numbers.entry(order_id.to_owned()).or_insert(next)
    }

    /// Notes that the seller has made further units for a drop.
    pub fn make(&mut self, drop: Label, sku: Sku, units: u64) {
        let shelf = self.drops[&drop].shelf;
        *self.made.entry(shelf).or_default().entry(sku).or_default() += units;
    }

    /// Notes what a step has led to.
    pub fn learn(&mut self, before: &View, after: &View, step: &Step, changes: &Changes) {
        self.wishes.update(before, after, changes);
        self.just_released.clone_from(&changes.released);
        let new_offers = changes.offered.iter().filter(|offer| before.order(&offer.order_id).is_none());
        self.offers.extend(new_offers.map(|offer| offer.order_id.clone()));
        for order in changes.released.iter().filter_map(|released| after.order(&released.order_id)) {
            self.gave_back.insert(order.id.clone());
            if was_held_for_long(order, step, before.now) {
                self.held_for_long.insert(order.id.clone());
            }
        }
        for drop in after.drops.values() {
            for order in drop.orders.iter().filter(|order| order.status == OrderStatus::Confirmed) {
                if order.is_delivered() {
                    let units = drop.skus().into_iter().map(|sku| (sku, order.units_left_of(sku)));
                    self.delivered.entry(order.id.clone()).or_insert_with(|| units.collect());
                } else {
                    self.delivered.remove(&order.id);
                }
            }
        }
    }
}

fn was_held_for_long(order: &OrderView, step: &Step, now: i64) -> bool {
    let is_in_second_half = 2 * now >= seconds_of(&order.created_at) + seconds_of(&order.hold_expires_at);
    let is_by_seller = matches!(step, Step::Checkout { action: Checkout::CancelBySeller, .. });
    order.status == OrderStatus::Expired || is_in_second_half && !is_by_seller
}
