//! The index of the goods that have units on the shelf. Most products of a seller with a history have none.

use minicbor::{Decode, Encode};

use super::types::Tally;
use super::{Good, table};
use crate::catalogue::products::{self, Product};
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{AccountId, FatalError, Feature, ProductId, View};

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The tallies up to this good are indexed.
    #[n(0)]
    last: Option<Good>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(rows::read_row(view, &keys::SHELF_STOCKED_BACKFILL, "the backfill of stocked goods")?.unwrap_or_default())
}

pub(super) fn key(creator: AccountId, good: &Good) -> Vec<u8> {
    [&keys::SHELF_STOCKED[..], &creator.bytes(), &good.product_id.bytes(), good.variant.as_bytes()].concat()
}

pub(super) fn update(tx: &mut Tx, creator: AccountId, good: &Good, before: &Tally, after: &Tally) {
    if tx.has(Feature::StockedIndex) {
        table::set_listed(tx, key(creator, good), before.on_shelf() > 0, after.on_shelf() > 0);
    }
}

/// Whether [`stocked_products`] finds all of them.
pub fn has_stocked_index(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view)?.is_done)
}

/// At most `limit` of a creator's products that have units on the shelf, newest first, without retired ones.
pub fn stocked_products(
    view: &dyn View,
    creator: AccountId,
    before: Option<ProductId>,
    limit: usize,
) -> Result<Vec<Product>, FatalError> {
    table::listed_products(view, &[&keys::SHELF_STOCKED[..], &creator.bytes()].concat(), before, limit)
}

pub(crate) fn needs_stocked_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::StockedIndex.is_active(view)? && !has_stocked_index(view)?)
}

/// Called when a state version is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_stocked_backfill_if_empty(tx: &mut Tx) -> Result<(), FatalError> {
    if needs_stocked_backfill(tx)? && table::tallies_after(tx, None, 1)?.is_empty() {
        tx.put(keys::SHELF_STOCKED_BACKFILL, &Progress { last: None, is_done: true });
    }
    Ok(())
}

/// Indexes at most `limit` tallies of older state versions. Returns the number of operations, at least 1.
pub(crate) fn backfill_stocked(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let tallies = table::tallies_after(tx, progress(tx)?.last.as_ref(), limit)?;
    for (good, tally) in &tallies {
        if tally.on_shelf() > 0
            && let Some(product) = products::get(tx, good.product_id)?
        {
            tx.put_empty(key(product.creator_id, good));
            tx.flush();
        }
    }

    let last = tallies.last().map(|(good, _)| good.clone());
    tx.put(keys::SHELF_STOCKED_BACKFILL, &Progress { last, is_done: tallies.len() < limit });
    Ok(tallies.len().max(1))
}
