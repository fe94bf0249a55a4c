//! Slugs of products, and their backfill for products from before state version 4.

use minicbor::{Decode, Encode};

use super::slug::candidates;
use super::table;
use super::types::{ProductSlug, SLUG_MAX, SLUGS_MAX};
use crate::products::{self, Product};
use crate::transaction::{self, Tx};
use crate::view::ScanOrder;
use crate::{FatalError, Feature, ProductId, View, accounts, codec, drops, keys};

/// Gives a product the slug of its name, unless links to another product of its creator may have that.
pub(crate) fn follow_product(tx: &mut Tx, product: &Product) -> Result<(), FatalError> {
    let (creator, id) = (product.creator_id, product.id);
    if !Feature::Handles.is_active(tx)? || !accounts::is_open(tx, creator)? {
        return Ok(());
    }
    let before = table::product_slug(tx, creator, id)?;
    let count = before.as_ref().map_or(0, |before| before.count);
    for current in candidates(&product.name, "item", id.bytes(), SLUG_MAX) {
        let count = match table::product_with(tx, creator, &current)? {
            Some(holder) if holder == id => count,
            Some(holder) if count < SLUGS_MAX && release(tx, holder, &current)? => count + 1,
            Some(_) => continue,
            None if count < SLUGS_MAX => count + 1,
            None => break,
        };
        let slug = ProductSlug { current, count };
        if before.as_ref() != Some(&slug) {
            table::put_slug(tx, creator, id, &slug);
        }
        break;
    }
    Ok(())
}

/// Frees a slug if its holder never had a drop, and was deleted or is a draft with another slug by now.
fn release(tx: &mut Tx, holder: ProductId, slug: &str) -> Result<bool, FatalError> {
    let found = if Feature::SlugReuse.is_active(tx)? { products::get(tx, holder)? } else { None };
    let Some(product) = found else { return Ok(false) };
    let is_current = table::slug(tx, product.creator_id, holder)?.is_some_and(|current| current == slug);
    let is_free = (product.retired || product.is_draft() && !is_current) && !drops::was_in_drop(tx, holder)?;
    if is_free && is_current {
        table::delete_product_slug(tx, product.creator_id, holder);
    }
    Ok(is_free)
}

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The product that was processed last.
    #[n(0)]
    after: Option<ProductId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(transaction::read_row(view, &keys::SLUG_BACKFILL, "the backfill of slugs")?.unwrap_or_default())
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::Handles.is_active(view)? && !progress(view)?.is_done)
}

/// Processes at most `limit` products, oldest first, and returns their number, at least 1. Earlier writes are flushed:
/// only for ticks. Handles need no step here: creators get them with their standing (`sellers/backfill.rs`).
pub(crate) fn backfill(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let from = progress(tx)?.after.map_or(vec![keys::PRODUCT], |id| keys::key(keys::PRODUCT, &[&id.bytes(), &[0]]));
    let rows = tx.scan(&from, &[keys::PRODUCT + 1], ScanOrder::Forward, limit)?;
    let mut after = None;
    for (_, bytes) in &rows {
        let product: Product = codec::decode(bytes, "a product")?;
        after = Some(product.id);
        // A retired product would take the plain slug from the product that replaced it.
        if !product.retired {
            follow_product(tx, &product)?;
            tx.flush();
        }
    }
    tx.put(keys::SLUG_BACKFILL, &Progress { after, is_done: rows.len() < limit });
    Ok(rows.len().max(1))
}
