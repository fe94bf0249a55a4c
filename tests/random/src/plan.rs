//! The terms of a new drop.

use std::fmt;

use crate::people::Person;
use crate::steps::SKUS;

/// How long after publishing a drop opens, if not at once.
pub const LEAD_SECONDS: i64 = 900;

#[derive(Debug, Clone, PartialEq)]
pub struct Plan {
    pub seller: Person,
    /// Their skus are the first of [`SKUS`].
    pub items: Vec<PlannedItem>,
    /// Whether the items are variants of one product, instead of each having its own.
    pub has_sizes: bool,
    pub has_cart: bool,
    pub is_unlisted: bool,
    pub turn: Turn,
    /// The limit per customer; 0 is none.
    pub limit: u32,
    /// Whether a customer can have only one unit of the first item's product.
    pub limits_first_product: bool,
    /// Protection and shares per source take effect only with a limit.
    pub is_protected: bool,
    pub has_shares: bool,
    pub hold_seconds: u32,
    pub ships: bool,
    /// Whether the second item has its own shipping amount, the third needs no shipping, and the fourth is a download.
    pub has_item_shipping: bool,
    pub pickup_place: Option<&'static str>,
    pub has_tax: bool,
    pub adds_tax: bool,
    /// Whether it also ships to the United States, with rates by state.
    pub has_states: bool,
    /// Whether every other item has the reduced rate, the fourth has no tax, and California does not tax shipping.
    pub has_mixed_rates: bool,
    /// Whether shipping at home is free from a sum.
    pub has_free_shipping: bool,
    pub time_zone: Option<&'static str>,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct PlannedItem {
    pub stock: u32,
    pub cents: u64,
}

/// How buyers get their turn.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Turn {
    Now,
    Later,
    WaitingRoom,
    Draw,
    /// A timed edition, which ignores the stock of its items.
    Edition,
}

impl PlannedItem {
    pub const ONE_OFF: PlannedItem = PlannedItem { stock: 1, cents: 2_000 };
}

impl Default for Plan {
    /// The simplest drop, towards which shrinking works.
    fn default() -> Self {
        Plan {
            seller: Person::Sam,
            items: vec![PlannedItem::ONE_OFF],
            has_sizes: false,
            has_cart: false,
            is_unlisted: false,
            turn: Turn::Now,
            limit: 0,
            limits_first_product: false,
            is_protected: false,
            has_shares: false,
            hold_seconds: 600,
            ships: false,
            has_item_shipping: false,
            pickup_place: None,
            has_tax: false,
            adds_tax: false,
            has_states: false,
            has_mixed_rates: false,
            has_free_shipping: false,
            time_zone: None,
        }
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let items = self.items.iter().zip(SKUS);
        let mut terms: Vec<String> =
            items.map(|(item, sku)| format!("{} {sku} at {}", item.stock, item.cents)).collect();
        let mut mention = |applies: bool, term: &str| terms.extend(applies.then(|| term.to_owned()));
        mention(self.has_sizes, "as sizes of one product");
        mention(self.has_cart, "a cart");
        mention(self.is_unlisted, "unlisted");
        mention(self.turn == Turn::Later, "opening later");
        mention(self.turn == Turn::WaitingRoom, "a waiting room");
        mention(self.turn == Turn::Draw, "a draw");
        mention(self.turn == Turn::Edition, "as a timed edition");
        mention(self.limit > 0, &format!("a limit of {}", self.limit));
        mention(self.limits_first_product, "a limit of 1 for the first product");
        mention(self.limit > 0 && self.is_protected, "protected");
        mention(self.limit > 0 && self.has_shares, "shares per source");
        mention(self.hold_seconds != Plan::default().hold_seconds, &format!("holds of {} s", self.hold_seconds));
        mention(self.ships, "shipping");
        mention(self.ships && self.has_item_shipping, "own shipping for the second item and none for the third");
        mention(self.pickup_place.is_some(), &format!("pickup at {}", self.pickup_place.unwrap_or_default()));
        mention(self.has_tax, "tax");
        mention(self.adds_tax, "tax added to prices");
        mention(self.ships && self.has_states, "rates by state");
        mention(self.has_mixed_rates, "mixed tax rates");
        mention(self.ships && self.has_free_shipping, "free shipping from a sum");
        mention(self.time_zone.is_some(), &format!("in {}", self.time_zone.unwrap_or_default()));
        f.write_str(&terms.join(", "))
    }
}
