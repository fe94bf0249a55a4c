//! The descriptions in the table of items. They belong to the products, which get those that were changed.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::items::{Cell, ItemRow, Origin};

/// What the unchanged descriptions may add to a form, in bytes. A form with more than a mebibyte is refused.
const CARRIED_BYTES_MAX: usize = 300_000;

/// Stands for a description in the form, which can then tell whether the seller has changed it.
pub fn digest(description: &str) -> String {
    if description.trim().is_empty() {
        return String::new();
    }
    let mut hasher = DefaultHasher::new();
    // Browsers change the line breaks.
    for line in description.trim().replace("\r\n", "\n").split(['\r', '\n']) {
        line.hash(&mut hasher);
    }
    format!("{:x}", hasher.finish())
}

impl ItemRow {
    /// The description, if it differs from the one that the row began with.
    pub fn new_description(&self) -> Option<&str> {
        Some(self.get(Cell::Description)).filter(|typed| self.has_description && digest(typed) != self.described)
    }
}

/// Gives each row the description of its product, which is submitted only once.
pub fn share(rows: &mut [ItemRow]) {
    let mut by_product = BTreeMap::<String, String>::new();
    for row in rows.iter_mut().filter(|row| !row.product.is_empty()) {
        if let Some(description) = by_product.get(&row.product) {
            row.set(Cell::Description, description);
            row.has_description = true;
        } else if row.has_description {
            by_product.insert(row.product.clone(), row.get(Cell::Description).to_owned());
        }
    }
}

/// The products whose descriptions the form leaves out: those that it does not know, and those beyond its size.
pub fn left_out(rows: &[ItemRow]) -> BTreeSet<&str> {
    let mut seen = BTreeSet::new();
    let mut left_out = BTreeSet::new();
    let mut bytes = 0;
    for row in rows.iter().filter(|row| !row.product.is_empty() && seen.insert(row.product.as_str())) {
        let length = row.get(Cell::Description).len();
        bytes += length;
        let is_unknown = !row.has_description && (row.origin == Origin::Catalog || !row.described.is_empty());
        if is_unknown || bytes > CARRIED_BYTES_MAX && length > 0 && row.new_description().is_none() {
            left_out.insert(row.product.as_str());
        }
    }
    left_out
}
