//! Groups the rows of a list that has no handles, as Square's: those with the same name are variants of one product.

use std::collections::{HashMap, HashSet};

use super::super::Record;
use super::columns::{ARCHIVED, DESCRIPTION, NAME, PUBLISHED, SQUARE, STATUS, VISIBILITY};
use super::rows::{is_grouped_by_name, variant_name};

/// How many of the latest products with its name a row is tried with. It bounds the work for a long list of one name.
const TRIED_MAX: usize = 8;

#[derive(Default)]
pub(super) struct ProductsByName(HashMap<String, Vec<Group>>);

struct Group {
    index: usize,
    variants: HashSet<String>,
    status: String,
    description: Option<blake3::Hash>,
}

/// The product that a row is a variant of.
pub(super) struct Found {
    pub index: usize,
    /// Whether the product is to be read from this row. Square has the description in only one, and the list may have
    /// been sorted.
    pub is_own_row: bool,
}

impl ProductsByName {
    /// Whether the rows with the name of this one have different options, and yet make several products.
    pub fn is_split(&self, record: &Record) -> bool {
        let groups = record.get(NAME).and_then(|name| self.0.get(&key(name)));
        let Some([first, second, ..]) = groups.map(Vec::as_slice) else { return false };
        first.variants.len() > 1 || first.variants != second.variants
    }

    /// Finds the product of a row. Without one, the row is remembered as the first of the product at `next_index`.
    pub fn add(&mut self, record: &Record, next_index: usize) -> Option<Found> {
        let name = record.get(NAME).filter(|_| is_grouped_by_name(record))?;
        let variant = Some(variant_name(record)).filter(|name| !name.is_empty())?;
        let columns = [STATUS, PUBLISHED, VISIBILITY, ARCHIVED];
        let status = columns.map(|names| record.get(names).unwrap_or_default().to_lowercase()).concat();
        let description = record.get(DESCRIPTION).map(|text| blake3::hash(text.as_bytes()));
        // Two products can share a name. Then they repeat a variant, or differ in what is said of a whole product.
        let fits = |group: &&mut Group| {
            let is_other_item = record.has(SQUARE) && description.zip(group.description).is_some_and(|(a, b)| a != b);
            !group.variants.contains(&variant) && (status.is_empty() || status == group.status) && !is_other_item
        };
        let groups = self.0.entry(key(name)).or_default();
        let Some(group) = groups.iter_mut().rev().take(TRIED_MAX).find(fits) else {
            groups.push(Group { index: next_index, variants: HashSet::from([variant]), status, description });
            return None;
        };
        let is_own_row = description.is_some() && group.description.is_none() && status == group.status;
        group.variants.insert(variant);
        group.description = group.description.or(description);
        Some(Found { index: group.index, is_own_row })
    }
}

/// A name that is typed again in each row often differs in case or spaces.
fn key(name: &str) -> String {
    name.chars().filter(|letter| !letter.is_whitespace()).flat_map(char::to_lowercase).collect()
}
