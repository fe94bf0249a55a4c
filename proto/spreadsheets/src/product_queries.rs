//! Which of a creator's products an import has to read.

use std::collections::BTreeSet;

use livedrop_proto::input::single_line;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::planning::ListOwnProducts;

use super::{CatalogProduct, Entry, ProductPlan, product_skus};

/// A list with more names and SKUs takes fewer requests if all products are read, a hundred at a time.
const QUERIES_MAX: usize = 100;
/// The longest search that the API accepts.
const SEARCH_MAX: usize = 200;

impl ProductPlan {
    /// The queries whose pages together have every product that the entries may mean. A short list reads only those with
    /// its SKUs and names. Ids come from an export, which has all products anyway.
    pub fn queries(entries: &[Entry<CatalogProduct>]) -> Vec<ListOwnProducts> {
        let mut names = BTreeSet::new();
        let mut skus = BTreeSet::new();
        for listed in entries.iter().filter_map(|entry| entry.result.as_ref().ok()) {
            let name = single_line(&listed.product.name);
            skus.extend(listed.product.skus().filter(|sku| product_skus::is_valid(sku)));
            if listed.id.is_some() || !is_searchable(&name) || names.len() + skus.len() >= QUERIES_MAX {
                return vec![Self::query_for_all()];
            }
            names.insert(name);
        }

        let mut queries = vec![Self::query_for_all(); names.len() + skus.len()];
        let (by_name, by_sku) = queries.split_at_mut(names.len());
        for (query, name) in by_name.iter_mut().zip(names) {
            query.q = Some(name);
        }
        for (query, sku) in by_sku.iter_mut().zip(skus) {
            query.sku = Some(sku.to_owned());
        }
        queries
    }

    /// Lists all products and drafts with their counts.
    pub fn query_for_all() -> ListOwnProducts {
        ListOwnProducts::builder().limit(100).units(true).consistency(Consistency::Linearizable).build()
    }

    /// Each product that the queries have found, once.
    pub fn newest_first(mut found: Vec<Product>) -> Vec<Product> {
        found.sort_by(|one, other| other.id.cmp(&one.id));
        found.dedup_by(|one, other| one.id == other.id);
        found
    }
}

/// Whether a search for a name finds its product. It ignores symbols, so the name needs a letter or a digit of a script.
fn is_searchable(name: &str) -> bool {
    let is_in_word = |letter: char| {
        letter.is_ascii_alphanumeric() || matches!(letter, '\u{370}'..='\u{1fff}' | '\u{3040}'..='\u{9fff}')
    };
    name.chars().count() <= SEARCH_MAX && name.contains(is_in_word)
}
