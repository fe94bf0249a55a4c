//! A count follows the new name of its variant.
//!
//! Drops keep the name that their buyers saw, and so does the tally that sums them. That tally hands on whatever reaches its
//! shelf, and readers add the rest of it to the count under the new name.

use super::types::Tally;
use super::{Good, Rejection, table};
use crate::catalogue::products::{self, Product, Rename, VARIANT_NAME_MAX};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{ITEMS_MAX, RenamedVariant};
use crate::{AccountId, ApplyError, Entry, FatalError};

/// The most former names of a variant. Each is read with its count.
const NAMES_MAX: usize = 16;

/// Renames variants for a command of a drop. Rejects: `NotFound`, `NameTaken`. Emits `products::Edited`.
pub(super) fn in_drop(
    tx: &mut Tx,
    entry: &Entry,
    creator: AccountId,
    renamed: &[RenamedVariant],
) -> Result<(), ApplyError> {
    ensure(renamed.len() <= ITEMS_MAX, Rejection::NotFound)?;
    for RenamedVariant { product_id, from, to } in renamed {
        let before = products::get(tx, *product_id)?.filter(|product| product.creator_id == creator);
        let before = before.ok_or(Rejection::NotFound)?;
        let is_name = |name: &str| (1..=VARIANT_NAME_MAX).contains(&name.chars().count());
        ensure(is_name(from) && is_name(to) && from != to && !to.contains(char::is_control), Rejection::NotFound)?;

        let lists = |name: &str| before.variants().iter().any(|variant| variant.name == name);
        let taken = Rejection::NameTaken { variant: to.clone() };
        ensure(!(lists(from) && lists(to)), taken.clone())?;
        ensure(rename(tx, &before, from, to)?, taken)?;

        let mut product = before.clone();
        if let Some(variant) = product.variants.iter_mut().flatten().find(|variant| variant.name == *from) {
            variant.name.clone_from(to);
        }
        products::store_correction(tx, entry, &before, product)?;
    }
    Ok(())
}

/// Follows an edit of a product's variants. A renamed one keeps its count.
pub(super) fn in_product(tx: &mut Tx, before: &Product, product: &Product) -> Result<(), FatalError> {
    for Rename { from, to } in products::renamed_variants(before, product) {
        rename(tx, product, from, to)?;
    }

    // A former name that is listed again is a variant of its own.
    for name in products::names_only_in(product, before).into_values().flatten() {
        let good = Good { product_id: product.id, variant: name.to_owned() };
        let Some(present) = table::tally(tx, &good)?.renamed_to else { continue };
        table::change_tally(tx, product.creator_id, &good, |tally| tally.renamed_to = None)?;
        table::change_tally(tx, product.creator_id, &good.named(&present), |tally| {
            tally.former_names.iter_mut().for_each(|names| names.retain(|former| former != name));
        })?;
    }
    Ok(())
}

/// Returns `false`, and changes nothing, if another count has the new name.
fn rename(tx: &mut Tx, product: &Product, from: &str, to: &str) -> Result<bool, FatalError> {
    let old = Good { product_id: product.id, variant: from.to_owned() };
    let new = old.named(to);
    let present = table::current(tx, &old)?;
    let source = table::tally(tx, &present)?;
    if present == new || source == Tally::default() {
        return Ok(true);
    }

    let target = table::tally(tx, &new)?;
    let mut former = source.former_names.unwrap_or_default();
    let is_own_name = former.iter().any(|name| name == to);
    former.retain(|name| name != to);
    former.push(present.variant);
    if (target != Tally::default() && !is_own_name) || former.len() > NAMES_MAX {
        return Ok(false);
    }

    table::change_tally(tx, product.creator_id, &new, |tally| {
        tally.renamed_to = None;
        tally.former_names = Some(former.clone());
        tally.needs_check |= source.needs_check;
    })?;
    for name in &former {
        table::change_tally(tx, product.creator_id, &old.named(name), |tally| {
            tally.renamed_to = Some(to.to_owned());
            tally.former_names = None;
            tally.needs_check = false;
        })?;
    }
    Ok(true)
}
