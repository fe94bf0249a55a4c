//! The descriptions in the table of items. They belong to the products, which get those that were changed.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use livedrop_proto::rest::models::ChangeProduct;

use super::drafts;
use super::items::{Cell, ItemRow, Origin};
use crate::serving::request_context::RequestContext;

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

/// The first row of each product that has a new description, with its index.
pub fn edited(rows: &[ItemRow]) -> impl Iterator<Item = (usize, &ItemRow)> {
    let mut seen = BTreeSet::new();
    let firsts = rows.iter().enumerate().filter(move |(_, row)| !row.product.is_empty() && seen.insert(&row.product));
    firsts.filter(|(_, row)| row.new_description().is_some())
}

/// Saves the new descriptions of published products, and returns `next_url`, which says so if one is missing. They are
/// public at once, so this follows the drop: a refused form must change nothing.
pub async fn save(context: &RequestContext, rows: &[ItemRow], next_url: String) -> String {
    let mut changes = Vec::new();
    for (_, row) in edited(rows).filter(|(_, row)| row.origin == Origin::Catalog) {
        let change = ChangeProduct::builder().maybe_description(row.new_description()).build();
        changes.push((row.product.as_str(), change));
    }
    if changes.is_empty() || drafts::change_all(context, changes).await.is_ok_and(|failed| failed.is_empty()) {
        return next_url;
    }
    format!("{next_url}&undescribed=1")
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
