//! Passes a corrected tax class on to the seller's other open drops, which were published with the same mistake.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalogue::products;
use crate::catalogue::shelf::{self, Good};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, AddItems, Command, Drop, ItemChange, Rejection};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, ProductId, TaxClass, View};

/// Before state version 10, a correction reached only so many of the newest drops with its products.
const DROPS_MAX_OF_VERSION_9: usize = 32;

/// The sku and the class of each item, with what it sells.
pub(super) type Classes = Vec<(String, Good, TaxClass)>;

pub(super) fn of(view: &dyn View, drop: &Drop) -> Result<Classes, FatalError> {
    let stock = drops::stock(view, drop.id)?;
    let mut classes = Vec::new();
    for (index, (item, good)) in stock.0.into_iter().zip(shelf::goods(view, drop)?).enumerate() {
        let class = drop.item_terms().get(index).map_or(TaxClass::Standard, |terms| terms.tax_class);
        classes.push((item.sku, good, class));
    }
    Ok(classes)
}

/// `before` has the classes that `drop` had before the command. Rejects: `NoReducedRateIn`.
pub(super) fn correct_other_drops(tx: &mut Tx, entry: &Entry, drop: &Drop, before: &Classes) -> Result<(), ApplyError> {
    let mut corrections: BTreeMap<&Good, (TaxClass, TaxClass)> = BTreeMap::new();
    for (sku, good, wrong) in before {
        let right = drop.tax_class(sku);
        if right != *wrong {
            corrections.insert(good, (*wrong, right));
        }
    }

    if corrections.is_empty() {
        return Ok(());
    }

    let products = corrections.keys().map(|good| good.product_id).collect();
    for id in drops_to_correct(tx, drop.creator_id, &products)? {
        // Early access follows its main drop by itself.
        let other = super::read(tx, id)?;
        if other.main_drop_id.is_some() || other.id == drop.limit_drop_id() || other.is_over_at(entry.now) {
            continue;
        }

        let mut changes = Vec::new();
        for (sku, good, class) in of(tx, &other)? {
            if let Some((wrong, right)) = corrections.get(&good)
                && class == *wrong
            {
                changes.push(ItemChange { sku, tax_class: Some(*right), ..ItemChange::default() });
            }
        }
        if !changes.is_empty() {
            correct(tx, entry, &other, changes)?;
        }
    }
    Ok(())
}

fn drops_to_correct(tx: &Tx, creator: AccountId, products: &BTreeSet<ProductId>) -> Result<Vec<DropId>, FatalError> {
    if tx.has(Feature::AllOpenDrops) {
        return drops::open_with_products(tx, creator, products);
    }

    let mut ids = BTreeSet::new();
    for product in products {
        ids.extend(drops::ids_of_product(tx, *product, DROPS_MAX_OF_VERSION_9)?);
    }
    Ok(ids.into_iter().rev().take(DROPS_MAX_OF_VERSION_9).collect())
}

fn correct(tx: &mut Tx, entry: &Entry, drop: &Drop, changes: Vec<ItemChange>) -> Result<(), ApplyError> {
    if changes.iter().any(|change| change.tax_class == Some(TaxClass::Reduced)) && drop.lacks_reduced_rate() {
        let product_name = products::get(tx, drop.product_id)?.map(|product| product.name);
        let name = drop.options.title.clone().or(product_name).unwrap_or_default();
        return Err(Rejection::NoReducedRateIn { drop_id: drop.id, name }.into());
    }

    let command = AddItems {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        items: Vec::new(),
        terms: Vec::new(),
        seller_terms: None,
        changes: Some(changes),
        shelf: None,
    };
    shelf::apply_to_drop(tx, entry, Command::AddItems(command))?;
    Ok(())
}
