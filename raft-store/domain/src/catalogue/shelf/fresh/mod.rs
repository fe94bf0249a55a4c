//! A product either keeps or is made fresh.
//!
//! Each drop stores which of its products are fresh, because its counts must follow from the drop alone. A product of which
//! the seller has said nothing is what its newest drop calls it, so a series keeps the answer that it was given.

mod version_9;

use std::collections::{BTreeMap, BTreeSet};

use super::{DROPS_MAX, Rejection, recount, table};
use crate::catalogue::products::{self, Product};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Filter, ITEMS_MAX, Stage};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature, ProductId, View};

/// A sale by link tells neither whether a product keeps nor how large its batch is, unless it has had no other drop.
pub(super) fn newest_drop_id(view: &dyn View, product_id: ProductId) -> Result<Option<DropId>, FatalError> {
    let ids = drops::ids_of_product(view, product_id, 2)?;
    let [newest, _] = ids[..] else { return Ok(ids.first().copied()) };
    let newest_listed = if Feature::ListedIndexes.is_active(view)? {
        drops::listed(view, Filter::of_product(product_id), None, 1)?.pop()
    } else {
        version_9::newest_listed(view, product_id)?
    };
    Ok(Some(newest_listed.map_or(newest, |drop| drop.id)))
}

/// Calls the products fresh that a command of a drop names. Rejects: `NotFound`. Emits `products::Edited`.
pub(super) fn mark(tx: &mut Tx, entry: &Entry, creator: AccountId, ids: &[ProductId]) -> Result<(), ApplyError> {
    ensure(ids.len() <= ITEMS_MAX, Rejection::NotFound)?;
    let mut newest: BTreeMap<DropId, Drop> = BTreeMap::new();
    let mut changed = BTreeSet::new();
    for id in ids {
        let product = products::get(tx, *id)?.filter(|product| product.creator_id == creator);
        let product = product.ok_or(Rejection::NotFound)?;

        let mut is_fresh = product.fresh == Some(true);
        if product.fresh.is_none()
            && let Some(drop_id) = newest_drop_id(tx, *id)?
        {
            let drop = match newest.remove(&drop_id) {
                Some(known) => known,
                None => table::main_drop(tx, drop_id)?,
            };
            is_fresh = drop.is_fresh(*id);
            newest.insert(drop_id, drop);
        }
        if !is_fresh {
            products::store_correction(tx, entry, &product, Product { fresh: Some(true), ..product.clone() })?;
            changed.insert(*id);
        }
    }
    Ok(pass_on(tx, entry, creator, &changed, true)?)
}

/// Tells their open and their newest drops that these products are fresh now, or keep. Fresh leftovers are written off. Only the very
/// last drop gets its leftovers back, since those of the others may have been thrown away or counted as new.
pub(super) fn pass_on(
    tx: &mut Tx,
    entry: &Entry,
    creator: AccountId,
    products: &BTreeSet<ProductId>,
    is_fresh: bool,
) -> Result<(), FatalError> {
    let mut ids = BTreeSet::new();
    for id in products {
        ids.extend(drops::ids_of_product(tx, *id, DROPS_MAX)?);
    }

    let mut ids: BTreeSet<DropId> = ids.into_iter().rev().take(DROPS_MAX).collect();
    if tx.has(Feature::AllOpenDrops) && !products.is_empty() {
        ids.extend(drops::open_with_products(tx, creator, products)?);
        for id in products {
            ids.extend(newest_drop_id(tx, *id)?);
        }
    }

    for (age, id) in ids.into_iter().rev().enumerate() {
        let drop = table::main_drop(tx, id)?;
        if is_fresh || age == 0 || drop.stage() != Stage::Ended {
            drops::mark_products(tx, &drop, |id| if products.contains(&id) { is_fresh } else { drop.is_fresh(id) });
        }
    }
    recount::update(tx, entry)?;
    Ok(())
}

/// Gives a main drop what its `added` products say of themselves, and what the command has `named` as fresh.
pub(super) fn follow_products(
    tx: &mut Tx,
    drop: &Drop,
    added: &BTreeSet<ProductId>,
    named: &[ProductId],
) -> Result<(), FatalError> {
    let mut answers: BTreeMap<ProductId, bool> = named.iter().map(|id| (*id, true)).collect();
    for id in added {
        if let Some(is_fresh) = products::get(tx, *id)?.and_then(|product| product.fresh) {
            answers.insert(*id, is_fresh);
        }
    }
    drops::mark_products(tx, drop, |id| answers.get(&id).copied().unwrap_or(drop.is_fresh(id)));
    Ok(())
}

/// A new answer of a series replaces what its products have said. Emits `products::Edited`.
pub(super) fn follow_series(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    for id in drop.product_ids() {
        if let Some(product) = products::get(tx, id)?
            && product.fresh.is_some()
        {
            let corrected = Product { fresh: Some(drop.is_fresh(id)), ..product.clone() };
            products::store_correction(tx, entry, &product, corrected)?;
        }
    }
    Ok(())
}
