//! What a copy of a drop has of each item. Duplicates and the studio's repeats both start from this.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_domain::catalogue::shelf::{self, Good};
use livedrop_domain::selling::drops::{self, Drop, Item, Stage};
use livedrop_domain::{FatalError, View};
use livedrop_proto::rest::shelf::ItemOnShelf;

use super::counts::variant_of;
use super::version_6;

/// The units of an item in a drop and its early access.
pub struct ItemUnits {
    pub sku: String,
    pub good: Good,
    pub is_one_off: bool,
    /// All that it had, also those that later drops have taken.
    pub offered: u64,
    /// What the seller last planned.
    pub batch: u64,
    /// What later drops have taken.
    pub moved: u64,
    pub held: u64,
    pub sold: u64,
    /// What it has not sold and is still on the shelf. It is 0 until the drop is over.
    pub left: u64,
    pub on_shelf: u64,
}

impl ItemUnits {
    pub fn of_drop(view: &dyn View, drop: &Drop) -> Result<Vec<ItemUnits>, FatalError> {
        let stock = drops::stock(view, drop.id)?;
        let early_stock = drop.early_drop_id.map(|id| drops::stock(view, id)).transpose()?;
        let early_items: BTreeMap<&str, &Item> =
            early_stock.iter().flat_map(|stock| &stock.0).map(|item| (item.sku.as_str(), item)).collect();
        let has_leftovers = drop.stage() == Stage::Ended && !drop.is_timed_edition();
        let leftovers = if has_leftovers { shelf::leftovers(view, drop)? } else { Vec::new() };
        let batches = shelf::batches(view, drop.limit_drop_id())?;

        let mut items = Vec::new();
        for (index, (item, good)) in stock.0.iter().zip(shelf::goods(view, drop)?).enumerate() {
            let early = early_items.get(item.sku.as_str()).copied();
            let sum = |units: fn(&Item) -> u64| units(item) + early.map_or(0, units);
            let left =
                if drop.is_fresh(good.product_id) { 0 } else { leftovers.get(index).copied().unwrap_or_default() };
            let moved = drop.moved_item(index).map_or(0, |moved| moved.units);
            let offered = sum(|part| part.stock) + moved;
            items.push(ItemUnits {
                sku: item.sku.clone(),
                good,
                is_one_off: false,
                offered,
                batch: batches.get(&item.sku).copied().unwrap_or(offered),
                moved,
                held: sum(|part| part.held),
                sold: sum(|part| part.sold),
                left,
                on_shelf: left,
            });
        }

        if drop.is_timed_edition() {
            return Ok(items);
        }
        if !shelf::is_ready(view)? {
            version_6::mark_pieces(view, drop, &mut items)?;
            return Ok(items);
        }

        let mut shelves = shelf::Reader::new(view);
        let mut claimed: BTreeSet<Good> =
            items.iter().filter(|item| item.left > 0).map(|item| item.good.clone()).collect();
        for item in &mut items {
            item.is_one_off = shelves.is_one_off(&item.good)?;
            item.on_shelf = shelves.counts(&item.good)?.on_shelf;

            // Several items can stand for the same piece, and only one of them gets it.
            if item.is_one_off && item.left == 0 && !claimed.insert(item.good.clone()) {
                item.on_shelf = 0;
            }
        }
        Ok(items)
    }

    /// Its units in a copy with the same quantities. A one-off piece cannot be made again.
    pub fn quantity(&self) -> u64 {
        if self.is_one_off { self.on_shelf.min(1) } else { self.offered }
    }

    /// Whether it is a one-off piece that has left this drop, and has reached the shelf by another way.
    pub fn is_returned_piece(&self) -> bool {
        self.is_one_off && self.left == 0 && self.on_shelf > 0
    }

    pub(super) fn shape(&self, free_elsewhere: u64) -> ItemOnShelf {
        ItemOnShelf::builder()
            .sku(self.sku.as_str())
            .product_id(self.good.product_id.to_string())
            .maybe_variant(variant_of(&self.good))
            .one_off(self.is_one_off)
            .quantity(self.quantity())
            .batch(self.batch)
            .left(self.left)
            .on_shelf(self.on_shelf)
            .free_elsewhere(free_elsewhere)
            .build()
    }
}
