//! What the checkout knows about the lines that it sells: which can change, and which are no longer for sale.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::orders::OrderStatus;

pub struct Cart {
    /// Identifies the lines that the page shows. Absent if the drop has no cart, so that they cannot change.
    pub version: Option<String>,
    is_reserved: bool,
    taken_down: BTreeSet<String>,
    /// The skus of which the buyer may ask for one more unit.
    available: BTreeSet<String>,
}

impl Cart {
    pub fn new(order: &Order, drop: &Drop) -> Self {
        let skus: BTreeSet<&String> = order.lines.iter().map(|line| &line.sku).collect();
        let taken_down = drop.item_details.iter().filter(|item| item.taken_down).map(|item| &item.sku);
        let is_on_sale = drop.has_cart() && drop.status == DropStatus::Live;
        let available = drop.items.iter().filter(|item| is_on_sale && item.available > 0).map(|item| &item.sku);
        Cart {
            version: drop.has_cart().then(|| version(order)),
            is_reserved: order.status == OrderStatus::Reserved,
            taken_down: taken_down.filter(|sku| skus.contains(sku)).cloned().collect(),
            available: available.filter(|sku| skus.contains(sku)).cloned().collect(),
        }
    }

    pub fn can_change(&self) -> bool {
        self.version.is_some() && self.is_reserved
    }

    /// Whether a line keeps the order from being paid.
    pub fn is_blocked(&self) -> bool {
        !self.taken_down.is_empty()
    }

    pub fn is_taken_down(&self, sku: &str) -> bool {
        self.taken_down.contains(sku)
    }

    pub fn has_more_of(&self, sku: &str) -> bool {
        self.is_reserved && self.available.contains(sku) && !self.is_taken_down(sku)
    }
}

/// The total alone would not show that an item was exchanged for another at the same price.
pub fn version(order: &Order) -> String {
    let mut hasher = DefaultHasher::new();
    for line in &order.lines {
        (&line.sku, line.quantity).hash(&mut hasher);
    }
    format!("{:x}", hasher.finish())
}
