//! The index of the goods that have units on the shelf or in an open drop. Most products of a seller with a history have
//! neither.

use minicbor::{Decode, Encode};

use super::types::Tally;
use super::{Good, table};
use crate::catalogue::products::{self, Product};
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{AccountId, FatalError, Feature, ProductId, View};

/// The two lists of goods that a creator has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stocked {
    OnShelf = 0,
    /// As last counted. Purchases write no index, so these may have sold out since.
    InOpenDrop = 1,
}

impl Stocked {
    pub(super) const ALL: [Stocked; 2] = [Stocked::OnShelf, Stocked::InOpenDrop];

    pub(super) fn lists(self, tally: &Tally) -> bool {
        match self {
            Stocked::OnShelf => tally.on_shelf() > 0,
            Stocked::InOpenDrop => tally.in_drops.open_items > 0,
        }
    }

    fn prefix(self, creator: AccountId) -> Vec<u8> {
        [&keys::SHELF_STOCKED[..], &creator.bytes(), &[self as u8]].concat()
    }

    pub(super) fn key(self, creator: AccountId, good: &Good) -> Vec<u8> {
        [&self.prefix(creator)[..], &good.product_id.bytes(), good.variant.as_bytes()].concat()
    }
}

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

pub(super) fn update(tx: &mut Tx, creator: AccountId, good: &Good, before: &Tally, after: &Tally) {
    if !tx.has(Feature::StockedIndex) {
        return;
    }

    for list in Stocked::ALL {
        table::set_listed(tx, list.key(creator, good), list.lists(before), list.lists(after));
    }
}

/// Whether [`stocked_products`] finds all of them.
pub fn has_stocked_index(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view)?.is_done)
}

/// At most `limit` of a creator's products in a list, newest first, without retired ones.
pub fn stocked_products(
    view: &dyn View,
    creator: AccountId,
    list: Stocked,
    before: Option<ProductId>,
    limit: usize,
) -> Result<Vec<Product>, FatalError> {
    table::listed_products(view, &list.prefix(creator), before, limit)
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
        for list in Stocked::ALL {
            if list.lists(tally)
                && let Some(product) = products::get(tx, good.product_id)?
            {
                tx.put_empty(list.key(product.creator_id, good));
                tx.flush();
            }
        }
    }

    let last = tallies.last().map(|(good, _)| good.clone());
    tx.put(keys::SHELF_STOCKED_BACKFILL, &Progress { last, is_done: tallies.len() < limit });
    Ok(tallies.len().max(1))
}
