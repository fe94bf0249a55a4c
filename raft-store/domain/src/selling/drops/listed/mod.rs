//! The indexes that public lists read. They have no drop that is unlisted or taken down, so no number of those can crowd
//! out a public drop, slow a list down, or end up in a cursor.
//!
//! Until the backfill is complete, readers get the same results from the indexes of all drops, only more slowly.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use minicbor::{Decode, Encode};

use super::{Drop, Filter, Stage, list_of_creator, table};
use crate::foundation::transaction::Tx;
use crate::storage::view::{Row, ScanOrder};
use crate::storage::{keys, rows};
use crate::{AccountId, DropId, FatalError, Feature, ProductId, View};

const STAGES: [Stage; 3] = [Stage::Upcoming, Stage::Live, Stage::Ended];
/// In place of a stage, this begins the rows of upcoming drops by their start.
const BY_START: u8 = 0;
/// How many drops are read at a time from the indexes of all drops.
const DROPS_PER_READ: usize = 32;

impl Drop {
    /// Whether public lists may have it. They must also ask [`is_taken_down`](super::is_taken_down), because a takedown
    /// of a creator or a product takes effect before it has marked each drop.
    fn is_listed(&self) -> bool {
        !self.is_unlisted() && self.takedown.is_none()
    }
}

#[derive(Clone, Copy)]
enum Scope {
    Shop,
    Creator(AccountId),
    Product(ProductId),
}

impl Scope {
    fn narrowest(filter: Filter) -> Scope {
        match (filter.product, filter.creator) {
            (Some(product), _) => Scope::Product(product),
            (None, Some(creator)) => Scope::Creator(creator),
            (None, None) => Scope::Shop,
        }
    }

    /// `list` is a stage, or [`BY_START`].
    fn prefix(self, list: u8) -> Vec<u8> {
        match self {
            Scope::Shop => [&keys::LISTED_DROP[..], &[0, list]].concat(),
            Scope::Creator(id) => [&keys::LISTED_DROP[..], &[1], &id.bytes(), &[list]].concat(),
            Scope::Product(id) => [&keys::LISTED_DROP[..], &[2], &id.bytes(), &[list]].concat(),
        }
    }
}

fn index_keys(drop: &Drop) -> BTreeSet<Vec<u8>> {
    let mut all = BTreeSet::new();
    if !drop.is_listed() {
        return all;
    }

    let id = drop.id.bytes();
    let of_products = drop.product_ids().into_iter().map(Scope::Product);
    for scope in [Scope::Shop, Scope::Creator(drop.creator_id)].into_iter().chain(of_products) {
        all.insert([&scope.prefix(drop.stage() as u8)[..], &id].concat());
        if drop.stage() == Stage::Upcoming {
            all.insert([&scope.prefix(BY_START)[..], &drop.starts_at.0.to_be_bytes(), &id].concat());
        }
    }
    all
}

/// Updates the indexes; `before` is the stored version of the drop.
pub(super) fn update(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    if !tx.has(Feature::ListedIndexes) || before.is_some_and(|before| has_same_keys(before, drop)) {
        return;
    }

    let old = before.map(index_keys).unwrap_or_default();
    let new = index_keys(drop);
    for key in old.difference(&new) {
        tx.delete(key.clone());
    }
    for key in new.difference(&old) {
        tx.put_empty(key.clone());
    }
}

/// A purchase that sells an item out stores its drop, and must not pay for building the keys.
fn has_same_keys(before: &Drop, drop: &Drop) -> bool {
    before.is_listed() == drop.is_listed()
        && before.stage() == drop.stage()
        && before.starts_at == drop.starts_at
        && before.product_id == drop.product_id
        && before.item_terms() == drop.item_terms()
}

/// At most `limit` listed drops, newest first, older than `before`.
pub fn listed(view: &dyn View, filter: Filter, before: Option<DropId>, limit: usize) -> Result<Vec<Drop>, FatalError> {
    load(view, filter, ids(view, filter, before, limit)?)
}

/// At most `limit` listed drops that are upcoming, the next to open first. The filter's stage is ignored.
pub fn next_to_open(view: &dyn View, filter: Filter, limit: usize) -> Result<Vec<Drop>, FatalError> {
    load(view, Filter { stage: None, ..filter }, next_ids(view, filter, limit)?)
}

/// The ids of a product's newest `limit` listed drops that are live, and of as many that open next. The products of a menu
/// are mostly in the same few drops, so a caller with many products should read each of those once.
pub fn live_and_next_ids(view: &dyn View, product: ProductId, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let filter = Filter::of_product(product);
    let mut found = ids(view, Filter { stage: Some(Stage::Live), ..filter }, None, limit)?;
    found.extend(next_ids(view, filter, limit)?);
    Ok(found)
}

pub(super) fn ids(
    view: &dyn View,
    filter: Filter,
    before: Option<DropId>,
    limit: usize,
) -> Result<Vec<DropId>, FatalError> {
    if !progress(view)?.is_done {
        return Ok(among_all(view, filter, before, limit)?.iter().map(|drop| drop.id).collect());
    }

    let scope = Scope::narrowest(filter);
    let before = before.map(|id| id.bytes());
    let mut ids = Vec::new();
    for stage in STAGES {
        if filter.stage.is_none_or(|wanted| wanted == stage) {
            let prefix = scope.prefix(stage as u8);
            ids.extend(ids_in(&rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), limit)?));
        }
    }
    ids.sort_by_key(|id| Reverse(*id));
    ids.truncate(limit);
    Ok(ids)
}

pub(super) fn next_ids(view: &dyn View, filter: Filter, limit: usize) -> Result<Vec<DropId>, FatalError> {
    if !progress(view)?.is_done {
        let mut upcoming = among_all(view, Filter { stage: Some(Stage::Upcoming), ..filter }, None, usize::MAX)?;
        upcoming.sort_by_key(|drop| (drop.starts_at, drop.id));
        return Ok(upcoming.iter().take(limit).map(|drop| drop.id).collect());
    }

    let prefix = Scope::narrowest(filter).prefix(BY_START);
    Ok(ids_in(&view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?))
}

fn ids_in(rows: &[Row]) -> Vec<DropId> {
    rows.iter().filter_map(|(key, _)| key.last_chunk().copied()).map(DropId::from_bytes).collect()
}

/// The drops of a product have one creator, so the filter removes all of them or none.
fn load(view: &dyn View, filter: Filter, ids: Vec<DropId>) -> Result<Vec<Drop>, FatalError> {
    let mut drops = Vec::new();
    for id in ids {
        let drop = table::get(view, id)?.ok_or_else(|| FatalError::new("listing drops", format!("{id} is missing")))?;
        if filter.matches(&drop) {
            drops.push(drop);
        }
    }
    Ok(drops)
}

/// [`listed`] without its indexes.
fn among_all(
    view: &dyn View,
    filter: Filter,
    mut before: Option<DropId>,
    limit: usize,
) -> Result<Vec<Drop>, FatalError> {
    let step = limit.min(DROPS_PER_READ);
    let mut found = Vec::new();
    while found.len() < limit {
        let page = match Scope::narrowest(filter) {
            Scope::Creator(creator) => list_of_creator(view, creator, filter.stage, before, step)?,
            Scope::Shop | Scope::Product(_) => table::list(view, filter, before, step)?,
        };
        let is_last = page.len() < step;

        before = page.last().map(|drop| drop.id);
        found.extend(page.into_iter().filter(Drop::is_listed));
        if is_last {
            break;
        }
    }
    found.truncate(limit);
    Ok(found)
}

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The drops up to this id are indexed.
    #[n(0)]
    last: Option<DropId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(rows::read_row(view, &keys::LISTED_DROP_BACKFILL, "the backfill of listed drops")?.unwrap_or_default())
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::ListedIndexes.is_active(view)? && !progress(view)?.is_done)
}

/// Called when a state version is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_backfill_if_empty(tx: &mut Tx) -> Result<(), FatalError> {
    if needs_backfill(tx)? && table::list_after(tx, None, 1)?.is_empty() {
        backfill(tx)?;
    }
    Ok(())
}

/// Indexes the next drop.
pub(crate) fn backfill(tx: &mut Tx) -> Result<(), FatalError> {
    let last = progress(tx)?.last;
    let next = table::list_after(tx, last, 1)?.pop();
    if let Some(drop) = &next {
        update(tx, drop, None);
    }

    let progress = Progress { is_done: next.is_none(), last: next.map(|drop| drop.id) };
    tx.put(keys::LISTED_DROP_BACKFILL, &progress);
    Ok(())
}

/// A row that is left over, or that is missing although the backfill has passed its drop. For invariant checks.
pub(crate) fn wrong_index_key(view: &dyn View) -> Result<Option<Vec<u8>>, FatalError> {
    let progress = progress(view)?;
    let rows = view.scan(&keys::LISTED_DROP, &keys::prefix_end(&keys::LISTED_DROP), ScanOrder::Forward, usize::MAX)?;
    let mut stored: BTreeSet<Vec<u8>> = rows.into_iter().map(|(key, _)| key).collect();

    for drop in table::list_after(view, None, usize::MAX)? {
        let is_indexed = progress.is_done || Some(drop.id) <= progress.last;
        for key in index_keys(&drop) {
            if !stored.remove(&key) && is_indexed {
                return Ok(Some(key));
            }
        }
    }
    Ok(stored.pop_first())
}

#[cfg(test)]
mod tests;
