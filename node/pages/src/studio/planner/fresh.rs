//! Which products of a rerun are made fresh, if not all of them are.

use std::collections::BTreeSet;

use livedrop_proto::rest::items::ITEMS_MAX;
use livedrop_proto::rest::models::Drop;

use super::field::Field;
use super::form::{PlanForm, submitted};
use super::items::Cell;
use crate::studio::wording::item_details;

/// The field that lists the products that had a checkbox.
const SHOWN: &str = "shown_fresh";
/// The name of a checkbox is this, followed by the id of its product.
const PREFIX: &str = "is_fresh_";

pub struct FreshChoice {
    pub boxes: Vec<FreshBox>,
    /// The ids of their products, with commas between them.
    pub shown: String,
}

pub struct FreshBox {
    pub name: String,
    pub label: String,
    pub is_checked: bool,
}

impl FreshChoice {
    /// `None` if there is nothing to choose between. The original's items at `missing_pieces` are offered too, because the
    /// only cake of a menu looks like a one-off piece.
    pub fn of(form: &PlanForm, original: &Drop, missing_pieces: &[usize]) -> Option<Self> {
        let details = item_details(original);
        let mut products: Vec<(&str, &str)> =
            form.items.iter().map(|row| (row.product.as_str(), row.get(Cell::Name))).collect();
        for item in missing_pieces.iter().filter_map(|index| details.get(*index)) {
            products.push((item.product_id.as_str(), item.name.as_str()));
        }

        let mut shown = BTreeSet::new();
        let mut boxes = Vec::new();
        for (id, name) in products {
            if !id.is_empty() && !name.is_empty() && shown.insert(id) {
                let is_checked = form.fresh_ids().any(|fresh| fresh == id);
                boxes.push(FreshBox { name: format!("{PREFIX}{id}"), label: name.to_owned(), is_checked });
            }
        }

        if boxes.len() < 2 && !form.has(Field::FreshProducts) {
            return None;
        }
        Some(FreshChoice { boxes, shown: Vec::from_iter(shown).join(",") })
    }
}

impl PlanForm {
    /// Whether no units of a product come from the shelf.
    pub fn is_fresh(&self, product_id: &str) -> bool {
        self.ignores_shelf || self.fresh_ids().any(|id| id == product_id)
    }

    /// The list for a request. It is absent if everything is made fresh, or nothing.
    pub fn fresh_products(&self) -> Option<Vec<String>> {
        if self.ignores_shelf || !self.has(Field::FreshProducts) {
            return None;
        }
        Some(self.fresh_ids().map(str::to_owned).collect())
    }

    /// Reads the checkboxes. A product that is not on this menu stays as it was.
    pub fn receive_fresh(&mut self, fields: &[(String, String)]) {
        let Some(shown) = submitted(fields, SHOWN) else { return };
        let shown: BTreeSet<&str> = shown.split(',').take(2 * ITEMS_MAX).collect();
        let checked: BTreeSet<&str> = fields.iter().filter_map(|(name, _)| name.strip_prefix(PREFIX)).collect();
        let (before, others): (BTreeSet<&str>, BTreeSet<&str>) = self.fresh_ids().partition(|id| shown.contains(id));
        if checked == before {
            return;
        }

        let chosen = checked.into_iter().chain(others).collect::<Vec<_>>().join(",");
        self.set(Field::FreshProducts, chosen);
        // A changed list is a new answer.
        if !self.has(Field::Fresh) {
            self.set(Field::Fresh, "no");
        }
    }

    fn fresh_ids(&self) -> impl Iterator<Item = &str> {
        self.get(Field::FreshProducts).split(',').take(ITEMS_MAX).filter(|id| !id.is_empty())
    }
}
