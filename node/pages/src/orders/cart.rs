//! What the checkout knows about the lines that it sells: which can change, and which are no longer for sale.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::orders::OrderStatus;

use crate::drop_page::item_labels;
use crate::text;

pub struct Cart {
    /// Identifies the lines that the page shows. Absent if the drop has no cart, so that they cannot change.
    pub version: Option<String>,
    /// The units of each sku, which the form sends back so that a change can be named.
    pub contents: String,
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
            contents: serde_json::to_string(&units_by_sku(order)).expect("a map of numbers serializes to JSON"),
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

fn units_by_sku(order: &Order) -> BTreeMap<String, u32> {
    order.lines.iter().map(|line| (line.sku.clone(), line.quantity)).collect()
}

/// Sentences that name what differs from the [`Cart::contents`] that a form has shown. Empty if those cannot be read.
pub fn describe_changes(shown: &str, order: &Order, drop: &Drop) -> String {
    let Ok(before) = serde_json::from_str::<BTreeMap<String, u32>>(shown) else { return String::new() };
    let now = units_by_sku(order);

    let mut added = Vec::new();
    let mut removed = Vec::new();
    for (sku, label) in item_labels(drop) {
        let units_before = before.get(&sku).copied().unwrap_or(0);
        let units_now = now.get(&sku).copied().unwrap_or(0);
        if units_now == units_before {
            continue;
        }

        let difference = units_now.abs_diff(units_before);
        let is_only_unit = units_now.max(units_before) == 1;
        let name = if is_only_unit { label } else { format!("{difference} × {label}") };
        if units_now > units_before {
            added.push(name);
        } else {
            removed.push(name);
        }
    }

    let mut sentences = Vec::new();
    if !added.is_empty() {
        sentences.push(text("cart-added-items").with("items", added.join(", ")).to_string());
    }
    if !removed.is_empty() {
        sentences.push(text("cart-removed-items").with("items", removed.join(", ")).to_string());
    }
    sentences.join(" ")
}
