//! What comes back goes on sale again in the drop that sold it, and so to its waitlist.

use std::collections::BTreeSet;

use super::loans::{self, Loan};
use super::types::{Origin, Tally};
use super::{Good, Reader, apply_to_drop, elsewhere, read, table};
use crate::catalogue::products::Product;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, AddItems, Command, Drop, ItemChange, NewItem, STOCK_MAX, ShelfUse};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, View};

/// Whether units of these items of a drop may be among those that the seller has recorded as returned, which only she
/// can tell. Her buyers may have had them if they `were_delivered`.
pub fn may_have_come_back(
    view: &dyn View,
    drop_id: DropId,
    skus: &BTreeSet<&str>,
    were_delivered: bool,
) -> Result<bool, FatalError> {
    if !Feature::StatedReturns.is_active(view)? {
        return Ok(false);
    }

    let main_id = table::main_drop(view, drop_id)?.id;
    let mut shelves = Reader::new(view);
    for lot in table::record(view, main_id)?.lots.iter().filter(|lot| skus.contains(lot.sku.as_str())) {
        let tally = table::tally(view, &lot.good)?;
        let is_possible = tally.unrefunded_of(main_id) > 0 || (were_delivered && tally.maybe_returned.is_some());

        // If all sold units are back, these are certainly among them.
        if is_possible && shelves.counts(&lot.good)?.sold > 0 {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The drop for a buyer's return. An unlisted one is left out, because it was made for one sale.
pub(super) fn selling_drop(
    tx: &Tx,
    creator_id: AccountId,
    good: &Good,
    tally: &Tally,
) -> Result<Option<DropId>, FatalError> {
    if !tx.has(Feature::StatedReturns) {
        return Ok(tally.last_sold_in);
    }

    let mut newest = None;
    for id in drops::open_with_products(tx, creator_id, &BTreeSet::from([good.product_id]))? {
        let main = table::main_drop(tx, id)?;
        let has_sold = table::record(tx, main.id)?.lots.iter().any(|lot| lot.good == *good && lot.units.sold > 0);
        if has_sold && !main.is_unlisted() {
            newest = newest.max(Some((main.starts_at, main.id)));
        }
    }
    Ok(newest.map(|(_, id)| id))
}

/// Moves units from the shelf into the drops that they had left, if those still sell the good. Returns how many have moved.
pub(super) fn put_back(tx: &mut Tx, entry: &Entry, good: &Good, origins: &[Origin]) -> Result<u64, FatalError> {
    let shelved = table::current(tx, good)?;
    let mut moved = 0;
    for &Origin { drop_id, units } in origins {
        let Some(drop_id) = drop_id else { continue };
        let main = table::main_drop(tx, drop_id)?;
        if item_on_sale(tx, entry, &main, good)?.is_none() {
            continue;
        }

        if loans::restock(tx, entry, &Loan { lender_id: drop_id, good: good.clone(), units }, units)? {
            table::change_tally(tx, main.creator_id, &shelved, |tally| tally.loose -= units as i64)?;
            moved += units;
        }
    }
    Ok(moved)
}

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

/// Undoes a sale elsewhere of fresh goods, which belong to their drop and have no use on the shelf.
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
