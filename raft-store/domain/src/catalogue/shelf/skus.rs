//! Copies the SKUs of products and variants into the drops that sell them. The keys of their items never change by that.

use std::collections::{BTreeMap, BTreeSet};

use super::{Good, table};
use crate::catalogue::products::{self, Product};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop};
use crate::{DropId, FatalError, Feature, View};

/// Gives a drop, and its early access or its main drop, the SKUs that their products have now.
pub(crate) fn copy_skus(tx: &mut Tx, id: DropId) -> Result<(), FatalError> {
    if !tx.has(Feature::ProductSkus) {
        return Ok(());
    }

    let main = table::main_drop(tx, id)?;
    let early = main.early_drop_id.map(|id| drops::get(tx, id)).transpose()?.flatten();
    for drop in [main].into_iter().chain(early) {
        let skus = of_items(tx, &drop)?;
        drops::set_product_skus(tx, &drop, skus);
    }
    Ok(())
}

/// Passes an edit of a product on to its open drops.
pub(super) fn follow_product(tx: &mut Tx, before: &Product, product: &Product) -> Result<(), FatalError> {
    if named_skus(before) == named_skus(product) {
        return Ok(());
    }

    for id in drops::open_with_products(tx, product.creator_id, &BTreeSet::from([product.id]))? {
        copy_skus(tx, id)?;
    }
    Ok(())
}

/// By the names of variants. The product's own has the empty name.
fn named_skus(product: &Product) -> BTreeMap<&str, &str> {
    let names = product.variants().iter().map(|variant| variant.name.as_str()).chain([""]);
    names.filter_map(|name| Some((name, product.sku_of(name)?))).collect()
}

/// The present SKU of the item with this index and key, also if the drop is over.
pub(crate) fn sku_of_item(view: &dyn View, drop: &Drop, index: usize, key: &str) -> Result<Option<String>, FatalError> {
    let good = Good::of_item(drop, index, key);
    match products::get(view, good.product_id)? {
        Some(product) => of_good(view, &product, &good, drop.product_sku(key)),
        None => Ok(None),
    }
}

fn of_items(view: &dyn View, drop: &Drop) -> Result<BTreeMap<String, String>, FatalError> {
    let mut with_skus = BTreeMap::new();
    for id in drop.product_ids() {
        let product = products::get(view, id)?.filter(|product| product.skus().next().is_some());
        with_skus.extend(product.map(|product| (id, product)));
    }

    let mut skus = BTreeMap::new();
    if with_skus.is_empty() {
        return Ok(skus);
    }
    for (index, item) in drops::stock(view, drop.id)?.0.into_iter().enumerate() {
        let good = Good::of_item(drop, index, &item.sku);
        if let Some(product) = with_skus.get(&good.product_id)
            && let Some(sku) = of_good(view, product, &good, drop.product_sku(&item.sku))?
        {
            skus.insert(item.sku, sku);
        }
    }
    Ok(skus)
}

/// The SKU of its variant, or else of its product. `copied` is the one that its item has had so far.
fn of_good(
    view: &dyn View,
    product: &Product,
    good: &Good,
    copied: Option<&str>,
) -> Result<Option<String>, FatalError> {
    let name = table::current(view, good)?.variant;
    if name.is_empty() {
        return Ok(product.sku.clone());
    }

    // An item without terms has its key for a name, and that may be a SKU. A variant that was renamed before it had a
    // count has left no trace on the shelf, and only its SKU finds it.
    let variant = product.variants().iter().find(|variant| variant.name == name);
    let variant = variant.or_else(|| product.variant_with_sku(&name)).or_else(|| product.variant_with_sku(copied?));
    Ok(variant.and_then(|variant| variant.sku.clone()).or_else(|| product.sku.clone()))
}
