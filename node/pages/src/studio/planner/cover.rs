//! The items that can be the cover of a drop that has opened. Until then it is chosen in the table.

use livedrop_proto::rest::models::Drop;

use super::field::Field;
use super::form::PlanForm;
use crate::studio::wording::item_name;

pub struct CoverChoice<'a> {
    pub sku: &'a str,
    pub label: String,
    pub is_selected: bool,
}

pub fn choices<'a>(form: &PlanForm, drop: &'a Drop) -> Vec<CoverChoice<'a>> {
    let shown = drop.item_details.iter().enumerate().filter(|(_, item)| !item.taken_down);
    shown
        .map(|(index, item)| CoverChoice {
            sku: &item.sku,
            label: item_name(drop, index),
            is_selected: form.is(Field::Cover, &item.sku),
        })
        .collect()
}
