//! The tick that says of a product that it is made fresh. A rerun offers it for those that do not have it yet.

use std::collections::BTreeSet;

use livedrop_proto::rest::items::ITEMS_MAX;
use livedrop_proto::rest::models::Drop;

use super::form::PlanForm;
use super::items::Cell;
use crate::studio::added_units::Kind;
use crate::studio::wording::item_details;

/// The name of a checkbox is this, followed by the id of its product.
const PREFIX: &str = "is_fresh_";

pub struct FreshBox {
    pub name: String,
    pub label: String,
    pub is_checked: bool,
}

/// The original's items at `missing_pieces` are offered too, because the only cake of a menu looks like a one-off piece.
pub fn boxes(form: &PlanForm, original: &Drop, missing_pieces: &[usize]) -> Vec<FreshBox> {
    let details = item_details(original);
    let kept = form.items.iter().filter(|row| row.shelf.shown().kind != Kind::Fresh);
    let mut products: Vec<(&str, &str)> = kept.map(|row| (row.product.as_str(), row.get(Cell::Name))).collect();
    for item in missing_pieces.iter().filter_map(|index| details.get(*index)) {
        products.push((item.product_id.as_str(), item.name.as_str()));
    }

    let mut shown = BTreeSet::new();
    let mut boxes = Vec::new();
    for (id, name) in products {
        if !id.is_empty() && !name.is_empty() && shown.insert(id) {
            let is_checked = form.made_fresh.contains(id);
            boxes.push(FreshBox { name: format!("{PREFIX}{id}"), label: name.to_owned(), is_checked });
        }
    }
    boxes
}

/// The ids of the ticked products.
pub fn receive(fields: &[(String, String)]) -> BTreeSet<String> {
    let ids = fields.iter().filter_map(|(name, _)| name.strip_prefix(PREFIX));
    ids.take(2 * ITEMS_MAX).map(str::to_owned).collect()
}
