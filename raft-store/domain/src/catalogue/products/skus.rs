//! The seller's own article numbers. Each belongs to one of her products or variants, until that is deleted or changed.

use std::collections::BTreeSet;

use super::{Product, Rejection, renamed_variants, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{AccountId, ApplyError, FatalError, ProductId, View};

/// The longest SKU of a product or a variant, and of a drop's item, in characters.
pub const SKU_MAX: usize = 64;

/// Whether a text can be a SKU. It becomes the key of items, so it must work as a segment of a path, and differ from
/// the key of an item that has no name.
pub fn is_sku(sku: &str) -> bool {
    (1..=SKU_MAX).contains(&sku.chars().count())
        && !sku.contains(char::is_control)
        && !matches!(sku, "." | ".." | "default")
}

fn index_key(creator: AccountId, sku: &str) -> Vec<u8> {
    key(keys::PRODUCT_BY_SKU, &[&creator.bytes(), sku.as_bytes()])
}

/// The keys of a product's rows in the index.
pub(crate) fn keys_of(product: &Product) -> BTreeSet<Vec<u8>> {
    if product.retired {
        return BTreeSet::new();
    }
    product.skus().map(|sku| index_key(product.creator_id, sku)).collect()
}

/// Replaces the rows of `before` with those of `product`.
pub(super) fn index(tx: &mut Tx, product: &Product, before: Option<&Product>) {
    let old = before.map(keys_of).unwrap_or_default();
    let new = keys_of(product);

    for row in old.difference(&new) {
        tx.delete(row.clone());
    }
    for row in new.difference(&old) {
        tx.put(row.clone(), &product.id);
    }
}

/// The product of this creator that has the SKU, itself or in a variant.
pub fn id_with_sku(view: &dyn View, creator: AccountId, sku: &str) -> Result<Option<ProductId>, FatalError> {
    rows::read_row(view, &index_key(creator, sku), "the product of a SKU")
}

/// Gives the variants that state no SKU the one that they had in `before`, also under a former name. Removes empty ones.
pub(super) fn complete(product: &mut Product, before: Option<&Product>) {
    if let Some(before) = before.filter(|before| before.skus().next().is_some()) {
        let stated = product.clone();
        let renamed = renamed_variants(before, &stated);
        for variant in product.variants.iter_mut().flatten().filter(|variant| variant.sku.is_none()) {
            let rename = renamed.iter().find(|rename| rename.to == variant.name);
            let former_name = rename.map_or(variant.name.as_str(), |rename| rename.from);
            variant.sku = before.sku_of(former_name).map(str::to_owned);
        }
    }

    product.sku.take_if(|sku| sku.is_empty());
    for variant in product.variants.iter_mut().flatten() {
        variant.sku.take_if(|sku| sku.is_empty());
    }
}

/// Rejects: `SkuTaken`.
pub(super) fn ensure_free(view: &dyn View, product: &Product) -> Result<(), ApplyError> {
    let taken = |sku: &str, owner: &Product| Rejection::SkuTaken {
        sku: sku.to_owned(),
        product_id: owner.id,
        name: owner.name.clone(),
    };

    let mut seen = BTreeSet::new();
    for sku in product.skus() {
        if !seen.insert(sku) {
            return Err(taken(sku, product).into());
        }
        if let Some(id) = id_with_sku(view, product.creator_id, sku)?
            && id != product.id
            && let Some(other) = table::get(view, id)?
        {
            return Err(taken(sku, &other).into());
        }
    }
    Ok(())
}
