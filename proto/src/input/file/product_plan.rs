//! Matches the products of a list with those that a creator has, so that an import can be repeated.

use std::collections::{HashMap, HashSet, VecDeque};

use super::{CatalogProduct, Entry, EntryLocation, InputError};
use crate::input::single_line;
use crate::rest::models::{ChangeProduct, NewProduct, Product};
use crate::rest::product_batches::{BATCH_MAX, BatchItem};

/// With the largest product after it, a batch stays below the nodes' limit of 1 MiB.
const BATCH_BYTES: usize = 512 << 10;

/// What an import has to do.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct ProductPlan {
    /// Products to create or change.
    pub items: Vec<(EntryLocation, BatchItem)>,
    /// Products that exist and are the same.
    pub already: u64,
    /// Products that exist and differ, but are not to be updated.
    pub different: u64,
    pub invalid: Vec<(EntryLocation, InputError)>,
}

impl ProductPlan {
    /// An entry matches the product with its id, or else the oldest one with its name that no other entry has matched.
    /// `existing` is newest first. `update` changes products that differ, and `as_drafts` hides all new ones.
    pub fn new(entries: &[Entry<CatalogProduct>], existing: &[Product], update: bool, as_drafts: bool) -> Self {
        let named: HashSet<&str> =
            entries.iter().filter_map(|entry| entry.result.as_ref().ok()?.id.as_deref()).collect();
        let (mut by_id, mut by_name) = (HashMap::new(), HashMap::<String, VecDeque<&Product>>::new());
        for product in existing.iter().rev() {
            if named.contains(product.id.as_str()) {
                by_id.insert(product.id.as_str(), product);
            } else {
                // An earlier version may have imported the name with its line breaks.
                by_name.entry(single_line(&product.name)).or_default().push_back(product);
            }
        }
        let mut plan = ProductPlan::default();
        for Entry { location, result, .. } in entries {
            let listed = match result {
                Ok(listed) => listed,
                Err(error) => {
                    plan.invalid.push((*location, error.clone()));
                    continue;
                }
            };
            let with_id = listed.id.as_deref().and_then(|id| by_id.remove(id));
            let Some(before) = with_id.or_else(|| by_name.get_mut(&single_line(&listed.product.name))?.pop_front())
            else {
                let product = NewProduct { draft: listed.product.draft || as_drafts, ..listed.product.clone() };
                plan.items.push((*location, BatchItem { id: listed.id.clone(), create: Some(product), change: None }));
                continue;
            };
            let change = difference(before, listed);
            if change == ChangeProduct::default() {
                plan.already += 1;
            } else if update {
                plan.items
                    .push((*location, BatchItem { id: Some(before.id.clone()), create: None, change: Some(change) }));
            } else {
                plan.different += 1;
            }
        }
        plan
    }

    /// Whether some entry matches no product.
    pub fn creates_products(&self) -> bool {
        self.items.iter().any(|(_, item)| item.create.is_some())
    }

    /// The items, in parts that each fit into a request.
    pub fn batches(&self) -> impl Iterator<Item = &[(EntryLocation, BatchItem)]> {
        let mut rest = &self.items[..];
        std::iter::from_fn(move || {
            let mut bytes = 0;
            let fits = |(_, item): &&(EntryLocation, BatchItem)| {
                let fits = bytes < BATCH_BYTES;
                bytes += serde_json::to_vec(item).map_or(0, |json| json.len());
                fits
            };
            let (batch, later) = rest.split_at(rest.iter().take(BATCH_MAX).take_while(fits).count());
            rest = later;
            Some(batch).filter(|batch| !batch.is_empty())
        })
    }
}

/// The changes that the file makes to a product. Empty fields and prices in doubt change nothing.
fn difference(before: &Product, listed: &CatalogProduct) -> ChangeProduct {
    let NewProduct {
        name,
        description,
        image_url,
        price,
        tags,
        safety_information,
        draft,
        variants,
        more_image_urls,
        ..
    } = listed.product.clone();
    // The product may be public, and then could be scheduled at a wrong price.
    let (price, variants) =
        if listed.is_price_in_doubt { (before.price.clone(), Vec::new()) } else { (price, variants) };
    ChangeProduct::builder()
        .maybe_safety_information(safety_information.filter(|new| Some(new) != before.safety_information.as_ref()))
        .maybe_draft(Some(draft).filter(|new| listed.has_status && *new != before.draft))
        .maybe_description(Some(description).filter(|new| !new.is_empty() && *new != before.description))
        .maybe_image_url(image_url.filter(|new| Some(new) != before.image_url.as_ref()))
        .maybe_more_image_urls(Some(more_image_urls).filter(|new| !new.is_empty() && *new != before.more_image_urls))
        .maybe_variants(Some(variants).filter(|new| !new.is_empty() && *new != before.new_variants()))
        .maybe_price(Some(price).filter(|new| *new != before.price))
        // Compared as the text of a table cell.
        .maybe_tags(Some(tags).filter(|new| !new.is_empty() && new.join(", ") != before.tags.join(", ")))
        .maybe_name(Some(name).filter(|new| *new != before.name))
        .build()
}

#[cfg(test)]
mod tests {
    use super::super::{ImportFile, PRODUCT_COLUMNS};
    use super::*;
    use crate::rest::Money;

    fn product(id: &str, name: &str) -> Product {
        let product = Product::builder().id(id.to_owned()).creator_id("usr_1").name(name.to_owned());
        let product = product.description(String::new()).price(Money { amount: 100, currency: "EUR".to_owned() });
        product.tags(vec![]).retired(false).created_at("2026-11-23T13:18:00.000Z").build()
    }

    fn plan(table: &str, existing: &[Product], update: bool) -> ProductPlan {
        let file = ImportFile::read(table.into(), PRODUCT_COLUMNS).expect("it is not empty");
        ProductPlan::new(&file.catalog(Some("EUR")), existing, update, false)
    }

    #[test]
    fn products_are_matched_by_id_then_once_by_name() {
        let existing = [product("prd_3", "Map"), product("prd_2", "Mug"), product("prd_1", "Mug")];
        let table = "id,name,price\n,Mug,2\n,Mug,2\nprd_1,Cup,1\nprd_elsewhere,Map,1\n,,1\n";
        let updating = plan(table, &existing, true);
        let items: Vec<_> =
            updating.items.iter().map(|(_, item)| (item.id.as_deref(), item.create.is_some())).collect();
        assert_eq!(items, [(Some("prd_2"), false), (None, true), (Some("prd_1"), false)]);
        assert_eq!((updating.already, updating.different, updating.invalid.len()), (1, 0, 1));
        let adding = plan(table, &existing, false);
        assert_eq!((adding.items.len(), adding.different), (1, 2));
    }

    #[test]
    fn an_update_adds_variants_but_makes_nothing_free() {
        let existing = [product("prd_2", "Map"), product("prd_1", "Mug")];
        let updating = plan("name,price,variants\nMug,1,S;M\nMap,0,\n", &existing, true);
        let [(_, item)] = &updating.items[..] else { panic!("{updating:?}") };
        assert_eq!(item.change.as_ref().and_then(|change| change.variants.as_ref()).map(Vec::len), Some(2));
        assert_eq!(updating.already, 1);
    }

    #[test]
    fn batches_are_limited_by_count_and_by_size() {
        for (description, sizes) in [(String::new(), vec![500, 100]), ("x".repeat(2_000), vec![251, 251, 98])] {
            let table = format!("name,price,description\n{}", format!("Mug,1,{description}\n").repeat(600));
            assert_eq!(plan(&table, &[], false).batches().map(<[_]>::len).collect::<Vec<_>>(), sizes);
        }
    }
}
