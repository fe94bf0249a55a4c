//! What a statement needs to know of a drop. Pages take it from the API's drop, and emails from the stored one.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_translations::Value;

use crate::engine::{Pick, Picks};

pub struct Sale {
    pub kind: SaleKind,
    pub status: DropStatus,
    /// Whether the opening of a waiting room has made all its offers. It must not have been read after the picks.
    pub is_settled: bool,
    /// Whether the drop has item details or a cart, so that a place in line names its item.
    pub has_items: bool,
    /// The end of the entrants' head start while that lasts, as the reader is to see it.
    pub entrants_first_until: Option<Value>,
    /// The items of the buyer's picks, in any order.
    pub items: Vec<PickedItem>,
}

/// What decides who is served first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaleKind {
    FirstCome,
    Room,
    Draw,
}

pub struct PickedItem {
    /// Its index in the drop.
    pub index: usize,
    pub sku: String,
    /// With its variant, as in "Heron Tee · M". A page passes markup.
    pub name: Value,
    pub price: Money,
    pub stock: u64,
    pub held: u64,
    pub sold: u64,
    /// Whether its product is taken down, or it has no stock.
    pub is_withdrawn: bool,
    /// Whether it can only be picked up, and all pickup times are over.
    pub lacks_pickup_time: bool,
}

impl Sale {
    /// Each pick with its item, in order of preference.
    pub(super) fn with_items<'a>(&'a self, picks: &'a Picks) -> impl Iterator<Item = (&'a Pick, &'a PickedItem)> {
        picks.picks.iter().filter_map(|pick| Some((pick, self.items.iter().find(|item| item.index == pick.item)?)))
    }
}

impl PickedItem {
    pub(super) fn free_units(&self) -> u64 {
        self.stock.saturating_sub(self.held + self.sold)
    }
}
