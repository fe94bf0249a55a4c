//! Drafts have no drops, and the indexes of words and of SKUs agree with the products.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use crate::catalogue::products;
use crate::selling::drops;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys};
use crate::{ProductId, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    check_skus(view)?;

    let rows = view.scan(&[keys::PRODUCT_BY_WORD], &[keys::PRODUCT_BY_WORD + 1], ScanOrder::Forward, usize::MAX)?;
    let mut unexplained: BTreeSet<Vec<u8>> = rows.iter().map(|(row, _)| row.clone()).collect();
    let is_complete = products::is_word_index_complete(view)?;
    for product in products::all(view)? {
        if product.is_draft() && drops::was_in_drop(view, product.id)? {
            return Err(Violation::Product { product: product.id, what: "is a draft, but has a drop" });
        }
        for row in products::word_keys(&product) {
            if !unexplained.remove(&row) && is_complete {
                return Err(Violation::Product { product: product.id, what: "is missing from the word index" });
            }
        }
    }
    match unexplained.len() {
        0 => Ok(()),
        extra => Err(Violation::Counted { what: "words of products", counted: rows.len(), summed: rows.len() - extra }),
    }
}

fn check_skus(view: &dyn View) -> Result<(), Violation> {
    let mut owners: BTreeMap<Vec<u8>, ProductId> = BTreeMap::new();
    for (row, bytes) in
        view.scan(&[keys::PRODUCT_BY_SKU], &[keys::PRODUCT_BY_SKU + 1], ScanOrder::Forward, usize::MAX)?
    {
        owners.insert(row, codec::decode(&bytes, "the product of a SKU")?);
    }

    for product in products::all(view)? {
        let rows = products::sku_keys(&product);
        if !product.retired && rows.len() != product.skus().count() {
            return Err(Violation::Product { product: product.id, what: "has a SKU twice" });
        }
        if rows.iter().any(|row| owners.remove(row) != Some(product.id)) {
            return Err(Violation::Product { product: product.id, what: "has a SKU that the index does not give it" });
        }
    }
    match owners.into_values().next() {
        Some(product) => Err(Violation::Product { product, what: "keeps a SKU in the index that it has given up" }),
        None => Ok(()),
    }
}
