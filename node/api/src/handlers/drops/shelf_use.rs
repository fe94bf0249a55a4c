//! What a request for a drop means for the shelf: the units that it takes, and the prices that it corrects.

use std::collections::BTreeSet;

use livedrop_consensus::backend::read_state;
use livedrop_domain::ProductId;
use livedrop_domain::catalogue::shelf::{self, Rejection};
use livedrop_domain::selling::drops::{Edit, NewItem, RenamedVariant, SKU_MAX, ShelfUse};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::items::{ITEMS_MAX, NewDropItem, NewDropItems};
use livedrop_proto::rest::models::NewDrop;
use livedrop_translations::text;

use crate::AppState;
use crate::handlers::shelf::problem;
use crate::problem::Problem;
use crate::validation::Validator;

pub fn of_items(validator: &mut Validator, items: &[NewDropItem]) -> ShelfUse {
    let mut shelf_use = ShelfUse::default();
    for (index, item) in items.iter().enumerate().take(ITEMS_MAX) {
        if let Some(units) = item.from_shelf {
            check_units(validator, units, item.stock, &format!("/items/{index}/from_shelf"));
            shelf_use.from_shelf.push(NewItem { sku: item.sku.clone(), stock: units });
        }
        if item.take_over || item.take_over_at_opening {
            add_takeover(&mut shelf_use, &item.sku, item.take_over_at_opening);
        }
        if item.corrects_price {
            shelf_use.corrected_skus.push(item.sku.clone());
        }
    }
    shelf_use
}

/// `items` were taken out of `body`. Without any, its item has `only_sku`.
pub fn of_new_drop(validator: &mut Validator, body: &NewDrop, items: &[NewDropItem], only_sku: &str) -> ShelfUse {
    let mut shelf_use = of_items(validator, items);
    if let Some(units) = body.from_shelf {
        validator.ensure(body.stock.is_some_and(|stock| units <= stock), "/from_shelf", text("field-from-shelf"));
        shelf_use.from_shelf.push(NewItem { sku: only_sku.to_owned(), stock: units });
    }
    shelf_use
}

pub fn of_additions(validator: &mut Validator, body: &NewDropItems) -> ShelfUse {
    let mut shelf_use = of_items(validator, &body.items);
    shelf_use.shelves_removed_units = body.to_shelf;
    for (index, change) in body.changes.iter().enumerate().take(ITEMS_MAX) {
        if let Some(units) = change.from_shelf {
            check_units(validator, units, change.stock, &format!("/changes/{index}/from_shelf"));
            shelf_use.from_shelf.push(NewItem { sku: change.sku.clone(), stock: units });
        }
        if change.take_over || change.take_over_at_opening {
            add_takeover(&mut shelf_use, &change.sku, change.take_over_at_opening);
        }
        if change.this_drop_only {
            shelf_use.own_price_skus.push(change.sku.clone());
        }
    }
    shelf_use
}

fn add_takeover(shelf_use: &mut ShelfUse, sku: &str, is_at_opening: bool) {
    shelf_use.takeover_skus.get_or_insert_default().push(sku.to_owned());
    if is_at_opening {
        shelf_use.awaited_skus.get_or_insert_default().push(sku.to_owned());
    }
}

/// Adds what the items say about their products. `cover` is the product of those that name none.
pub fn add_products(shelf_use: &mut ShelfUse, cover: ProductId, items: &[NewDropItem]) -> Result<(), Problem> {
    let mut fresh = BTreeSet::new();
    for (index, item) in items.iter().enumerate().take(ITEMS_MAX) {
        // An invalid id is reported with the item's terms.
        let Ok(product_id) = item.product_id.as_deref().map_or(Ok(cover), str::parse) else { continue };
        if item.fresh {
            fresh.insert(product_id);
        }

        let to = trim_invisible(item.variant.as_deref().unwrap_or(&item.sku));
        if let Some(from) = item.renamed_from.as_ref().filter(|from| *from != to) {
            let mut validator = Validator::default();
            validator.line(from, 1..=SKU_MAX, &format!("/items/{index}/renamed_from"));
            validator.finish()?;

            let renamed = RenamedVariant { product_id, from: from.clone(), to: to.to_owned() };
            shelf_use.renamed.get_or_insert_default().push(renamed);
        }
    }

    shelf_use.fresh_products = if fresh.is_empty() { None } else { Some(Vec::from_iter(fresh)) };
    Ok(())
}

fn check_units(validator: &mut Validator, from_shelf: u64, stock: Option<u64>, pointer: &str) {
    validator.ensure(from_shelf <= stock.unwrap_or_default(), pointer, text("field-from-shelf"));
}

/// The value for a command, which has none if the request says nothing about the shelf.
pub fn for_command(state: &AppState, shelf_use: ShelfUse) -> Result<Option<Box<ShelfUse>>, Problem> {
    if shelf_use == ShelfUse::default() {
        return Ok(None);
    }
    if_counted(state, shelf_use)
}

/// The value for an edit. Before the opening an edit corrects products only on request, because released clients give a
/// drop a price of its own that way.
pub fn for_edit(
    state: &AppState,
    edit: &Edit,
    mut shelf_use: ShelfUse,
    this_drop_only: Option<bool>,
) -> Result<Option<Box<ShelfUse>>, Problem> {
    match (&edit.changes, this_drop_only) {
        (Some(changes), Some(true)) => shelf_use.own_price_skus.extend(changes.iter().map(|change| change.sku.clone())),
        (Some(_), _) => {}
        (None, Some(false)) => return if_counted(state, shelf_use),
        (None, _) if shelf_use == ShelfUse::default() => {}
        (None, _) => shelf_use.own_price_skus.extend(edit.items.iter().flatten().map(|item| item.sku.clone())),
    }
    for_command(state, shelf_use)
}

/// Until the shop has counts, all units are new and no product is corrected. So only taking units must be refused.
fn if_counted(state: &AppState, shelf_use: ShelfUse) -> Result<Option<Box<ShelfUse>>, Problem> {
    if read_state(&*state.backend, shelf::is_ready)?.value {
        return Ok(Some(Box::new(shelf_use)));
    }
    if shelf_use.from_shelf.iter().any(|item| item.stock > 0) {
        return Err(problem(Rejection::NotReady));
    }
    Ok(None)
}
