//! What comes back goes on sale again in the drop that sold it, and so to its waitlist. Since state version 8.

use super::{Good, Reader, apply_to_drop, elsewhere, read, table};
use crate::catalogue::products::Product;
use crate::machine::transaction::Tx;
use crate::selling::drops::{self, AddItems, Command, Drop, ItemChange, NewItem, STOCK_MAX, ShelfUse};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature};

/// Moves units from the shelf into a drop. They stay where they are if it no longer sells the good.
pub(super) fn put_on_sale(
    tx: &mut Tx,
    entry: &Entry,
    creator_id: AccountId,
    drop_id: DropId,
    good: &Good,
    units: u64,
) -> Result<(), ApplyError> {
    let Some(drop) = drops::get(tx, drop_id)?.filter(|drop| drop.creator_id == creator_id) else { return Ok(()) };
    let main = table::main_drop(tx, drop.id)?;
    if main.is_fresh(good.product_id) {
        return Ok(());
    }

    let open = if drop.is_over_at(entry.now) { main } else { drop };
    add_from_shelf(tx, entry, &open, good, units)
}

/// Undoes a sale elsewhere of fresh goods, which belong to their drop and have no use on the shelf. Since state version 9.
pub(super) fn put_into_batch(
    tx: &mut Tx,
    entry: &Entry,
    product: &Product,
    good: &Good,
    units: u64,
) -> Result<(), ApplyError> {
    if units == 0 || !tx.has(Feature::StatedCounts) || !Reader::new(tx).is_fresh(product)? {
        return Ok(());
    }

    let Some(batch) = elsewhere::present_batch(tx, entry, product, &table::spellings(tx, good)?)? else {
        return Ok(());
    };
    let main = table::main_drop(tx, batch.drop_id)?;
    add_from_shelf(tx, entry, &main, good, units)
}

fn add_from_shelf(tx: &mut Tx, entry: &Entry, drop: &Drop, good: &Good, units: u64) -> Result<(), ApplyError> {
    let Some(index) = item_on_sale(tx, entry, drop, good)? else { return Ok(()) };
    let item = drops::stock(tx, drop.id)?.0.swap_remove(index);
    if item.stock + units > STOCK_MAX {
        return Ok(());
    }

    let change = ItemChange { sku: item.sku.clone(), stock: Some(item.stock + units), ..ItemChange::default() };
    let shelf = ShelfUse { from_shelf: vec![NewItem { sku: item.sku, stock: units }], ..ShelfUse::default() };
    let command = AddItems {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        items: Vec::new(),
        terms: Vec::new(),
        seller_terms: None,
        changes: Some(vec![change]),
        shelf: Some(Box::new(shelf)),
    };
    apply_to_drop(tx, entry, Command::AddItems(command))?;
    Ok(())
}

fn item_on_sale(tx: &Tx, entry: &Entry, drop: &Drop, good: &Good) -> Result<Option<usize>, FatalError> {
    if drop.is_over_at(entry.now) || drop.is_timed_edition() || drops::is_stopped(tx, drop)? {
        return Ok(None);
    }

    let names = table::spellings(tx, good)?;
    let Some(index) = read::goods(tx, drop)?.iter().position(|other| names.contains(other)) else { return Ok(None) };
    if drop.is_off_sale(index as u16) || drops::is_item_stopped_at(tx, drop, index)? {
        return Ok(None);
    }
    Ok(Some(index))
}
