//! What the `shelf` module reads from drops and does to them.
//!
//! Ledgers show units that leave as `SetAside` and those that arrive as `Restocked`, which released verifiers can check.

use std::collections::BTreeMap;

use minicbor::{Decode, Encode};

use super::hold::raise_stock_alerts;
use super::{ChangeKind, Drop, NewItem, STOCK_MAX, Stage, Stock, announcements, early, ledger, table};
use crate::foundation::transaction::Tx;
use crate::{DropId, Entry, FatalError, ProductId, View};

/// What a command of a drop means for the shelf.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct ShelfUse {
    /// How many of the units that the command adds to an item come from the shelf, at most. The others are new. An item
    /// that is not listed gets as many as the shelf has; before state version 10, only a one-off piece.
    #[n(0)]
    pub from_shelf: Vec<NewItem>,
    /// Whether all units that the command removes go on the shelf.
    #[n(1)]
    pub shelves_removed_units: bool,
    /// The items whose new price is only for this drop.
    #[n(2)]
    pub own_price_skus: Vec<String>,
    /// The items whose price becomes their product's although the command does not change it, as for a new item.
    #[n(3)]
    pub corrected_skus: Vec<String>,
    /// The items that get what the shelf lacks from the creator's other open drops.
    #[n(4)]
    pub takeover_skus: Option<Vec<String>>,
    /// The products that are made fresh.
    #[n(5)]
    pub fresh_products: Option<Vec<ProductId>>,
    #[n(6)]
    pub renamed: Option<Vec<RenamedVariant>>,
    /// Those of `takeover_skus` whose units stay where they are until the drop first takes picks or orders.
    #[n(7)]
    pub awaited_skus: Option<Vec<String>>,
}

/// A variant that keeps its count under another name.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RenamedVariant {
    #[n(0)]
    pub product_id: ProductId,
    #[n(1)]
    pub from: String,
    #[n(2)]
    pub to: String,
}

/// Replaces [`Drop::product_skus`]. The version stays, since no response about the drop has them.
pub(crate) fn set_product_skus(tx: &mut Tx, before: &Drop, skus: BTreeMap<String, String>) {
    let product_skus = if skus.is_empty() { None } else { Some(skus) };
    if product_skus != before.product_skus {
        table::put(tx, &Drop { product_skus, ..before.clone() }, Some(before));
    }
}

/// The stock of a main drop, with that of its early access added.
pub(crate) fn stock_with_early_access(view: &dyn View, drop: &Drop) -> Result<Stock, FatalError> {
    let mut stock = table::stock(view, drop.id)?;
    let Some(early_id) = drop.early_drop_id else { return Ok(stock) };

    let indices = early::indices(&stock);
    for part in &table::stock(view, early_id)?.0 {
        if let Some(index) = indices.get(&part.sku) {
            let item = &mut stock.0[*index];
            item.stock += part.stock;
            item.available += part.available;
            item.held += part.held;
            item.sold += part.sold;
        }
    }
    Ok(stock)
}

/// Whether the shelf has to count a drop again that is stored with these changes.
pub(super) fn concerns_shelf(before: &Drop, drop: &Drop) -> bool {
    (before.stage() == Stage::Ended) != (drop.stage() == Stage::Ended)
        || before.set_aside != drop.set_aside
        || before.moved_units != drop.moved_units
        || before.early_drop_id != drop.early_drop_id
        || before.run != drop.run
}

/// Sets available units aside in any phase: those of the drop first, and then those of its early access.
///
/// Emits `Edited`, and in a drop that sells `LowStock` and `SoldOut`.
pub(crate) fn set_aside(tx: &mut Tx, entry: &Entry, id: DropId, mut items: Vec<NewItem>) -> Result<(), FatalError> {
    let before = early::get_linked(tx, id)?;
    let mut drop = Drop { version: entry.index, ..before.clone() };
    let mut stock = table::stock(tx, id)?;
    let indices = early::indices(&stock);

    let mut lowered = Vec::new();
    for wanted in &mut items {
        let Some(index) = indices.get(&wanted.sku).copied() else { continue };
        let item = &mut stock.0[index];
        let units = wanted.stock.min(item.available);
        if units == 0 {
            continue;
        }

        wanted.stock -= units;
        item.stock -= units;
        item.available -= units;
        *drop.set_aside.get_or_insert_default() += units;
        ledger::record(tx, entry, &drop, ChangeKind::SetAside, index as u16, units, None);
        lowered.push(index);
    }

    if !lowered.is_empty() {
        let left = drop.for_sale(&stock);
        drop.sold_out |= drop.stage() != Stage::Live && left == 0;
        table::put(tx, &drop, Some(&before));
        table::put_stock(tx, id, &stock);
        early::emit_edited(tx, &drop, Some(lowered.iter().map(|index| stock.0[*index].clone()).collect()));

        if drop.stage() == Stage::Live {
            raise_stock_alerts(tx, entry, &drop, false, left);
            for index in lowered {
                announcements::after_units_left(tx, id, index as u16)?;
            }
        }
    }

    match drop.early_drop_id {
        Some(early_id) => set_aside(tx, entry, early_id, items),
        None => Ok(()),
    }
}

/// Adds units that a swap takes in the same command, so nobody is told. Returns whether the item had room for them.
pub(crate) fn add_for_swap(tx: &mut Tx, entry: &Entry, drop: &Drop, item: u16, units: u64) -> Result<bool, FatalError> {
    let mut stock = table::stock(tx, drop.id)?;
    let counts = &mut stock.0[usize::from(item)];
    if counts.stock + units > STOCK_MAX {
        return Ok(false);
    }

    counts.stock += units;
    counts.available += units;
    table::put_stock(tx, drop.id, &stock);
    ledger::record(tx, entry, drop, ChangeKind::Restocked, item, units, None);
    Ok(true)
}
