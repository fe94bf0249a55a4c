//! The fields of requests for timed editions.

use std::collections::BTreeSet;

use livedrop_domain::selling::drops::{ITEMS_MAX, NewItem, STOCK_MAX};
use livedrop_proto::rest::items::NewDropItem;
use livedrop_proto::rest::models::NewDrop;
use livedrop_translations::text;

use super::items;
use crate::validation::Validator;

/// The variants of a new timed edition. Records the fields that contradict it.
pub fn checked_new(
    validator: &mut Validator,
    body: &NewDrop,
    given: Option<&[NewDropItem]>,
    only_sku: &str,
) -> Vec<NewItem> {
    let has_end = body.ends_at.is_some() || body.main_drop_id.is_some();
    validator.ensure(has_end, "/ends_at", text("planner-error-edition-end"));
    validator.ensure(body.draw_at.is_none(), "/draw_at", text("planner-error-edition-draw"));
    for (is_given, pointer) in
        [(body.stock.is_some(), "/stock"), (body.low_stock_threshold > Some(0), "/low_stock_threshold")]
    {
        validator.ensure(!is_given, pointer, text("field-not-in-edition"));
    }
    if let Some(given) = given {
        validator.ensure(body.skus.is_none(), "/skus", text("field-skus-and-items"));
        items::check_quantities(validator, given, true);
        return items::checked(validator, given);
    }
    checked_skus(validator, body.skus.clone().unwrap_or_else(|| vec![only_sku.to_owned()]))
}

pub fn checked_skus(validator: &mut Validator, skus: Vec<String>) -> Vec<NewItem> {
    items::check_count(validator, skus.len(), "/skus");
    let mut seen = BTreeSet::new();
    for (position, sku) in skus.iter().enumerate().take(ITEMS_MAX) {
        let pointer = format!("/skus/{position}");
        validator.sku(sku, &pointer);
        validator.ensure(seen.insert(sku), &pointer, text("field-unique"));
    }
    skus.into_iter().map(|sku| NewItem { sku, stock: STOCK_MAX }).collect()
}
