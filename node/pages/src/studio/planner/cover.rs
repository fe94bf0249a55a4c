//! The items that the planner offers for a drop's cover.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::Drop;

use super::field::Field;
use super::form::PlanForm;
use super::items::Cell;

pub struct CoverChoice<'a> {
    pub sku: &'a str,
    pub label: String,
    pub is_selected: bool,
}

/// The items of a drop that has opened, or else the rows of the table. A row has no sku until it is in a drop, so a new
/// table has no choices, and its first row stands for the drop.
pub fn choices<'a>(form: &'a PlanForm, edited: Option<&'a Drop>) -> Vec<CoverChoice<'a>> {
    let choice = |sku: &'a str, name: &str, variant: &str| CoverChoice {
        sku,
        label: if variant.is_empty() { name.to_owned() } else { format!("{name} · {variant}") },
        is_selected: form.is(Field::Cover, sku),
    };
    match edited.filter(|drop| drop.status != DropStatus::Upcoming) {
        Some(drop) => {
            let shown = drop.item_details.iter().filter(|item| !item.taken_down);
            shown.map(|item| choice(&item.sku, &item.name, item.variant.as_deref().unwrap_or_default())).collect()
        }
        None => {
            let listed = form.items.iter().filter(|row| !row.sku.is_empty());
            listed.map(|row| choice(&row.sku, row.get(Cell::Name), row.get(Cell::Variant))).collect()
        }
    }
}
