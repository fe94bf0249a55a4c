//! What a request for a drop means for the shelf: the units that it takes, and the prices that it corrects.

use livedrop_consensus::backend::read_state;
use livedrop_domain::drops::{Edit, NewItem, ShelfUse};
use livedrop_domain::shelf::{self, Rejection};
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::items::{ITEMS_MAX, NewDropItem, NewDropItems};
use livedrop_proto::rest::models::NewDrop;
use livedrop_texts::text;

use crate::rest::AppState;
use crate::rest::handlers::shelf::problem;
use crate::rest::problem::Problem;
use crate::rest::validation::Validator;

pub fn of_items(validator: &mut Validator, items: &[NewDropItem]) -> ShelfUse {
    let mut shelf_use = ShelfUse::default();
    for (index, item) in items.iter().enumerate().take(ITEMS_MAX) {
        if let Some(units) = item.from_shelf {
            check_units(validator, units, item.stock, &format!("/items/{index}/from_shelf"));
            shelf_use.from_shelf.push(NewItem { sku: item.sku.clone(), stock: units });
        }
        if item.corrects_price {
            shelf_use.corrected_skus.push(item.sku.clone());
        }
    }
    shelf_use
}

/// `items` were taken out of `body`.
pub fn of_new_drop(validator: &mut Validator, body: &NewDrop, items: &[NewDropItem]) -> ShelfUse {
    let mut shelf_use = of_items(validator, items);
    if let Some(units) = body.from_shelf {
        validator.ensure(body.stock.is_some_and(|stock| units <= stock), "/from_shelf", text("field-from-shelf"));
        shelf_use.from_shelf.push(NewItem { sku: DEFAULT_SKU.to_owned(), stock: units });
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
        if change.this_drop_only {
            shelf_use.own_price_skus.push(change.sku.clone());
        }
    }
    shelf_use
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
