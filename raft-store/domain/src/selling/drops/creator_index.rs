//! The index of each creator's drops by stage, so that listing the live ones does not read all that have ended.

use std::collections::BTreeSet;

use super::{Drop, Filter, Stage, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::{index_progress, rows};
use crate::{AccountId, DropId, FatalError, Feature, ProductId, View};

fn prefix(creator: AccountId, stage: Stage) -> Vec<u8> {
    key(keys::DROP_BY_CREATOR_STAGE, &[&creator.bytes(), &[stage as u8]])
}

pub(crate) fn creator_stage_key(drop: &Drop) -> Vec<u8> {
    [&prefix(drop.creator_id, drop.stage())[..], &drop.id.bytes()].concat()
}

/// Updates the index; `before` is the stored version of the drop.
pub(super) fn update(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    if tx.has(Feature::CreatorIndexes) && before.is_none_or(|before| before.stage() != drop.stage()) {
        if let Some(before) = before {
            tx.delete(creator_stage_key(before));
        }
        tx.put_empty(creator_stage_key(drop));
    }
}

/// At most `limit` drops of a creator, newest first, older than `before`.
pub fn list_of_creator(
    view: &dyn View,
    creator: AccountId,
    stage: Option<Stage>,
    before: Option<DropId>,
    limit: usize,
) -> Result<Vec<Drop>, FatalError> {
    let prefix = match stage {
        Some(stage) if index_progress::has_creator_indexes(view)? => prefix(creator, stage),
        _ => return table::list(view, Filter { stage, creator: Some(creator), product: None }, before, limit),
    };
    let before = before.map(|id| id.bytes());
    let read = |row: &[u8]| match keys::id_at(row, prefix.len()) {
        Some(id) => table::get(view, DropId::from_bytes(id)),
        None => Ok(None),
    };
    rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), limit)?
        .iter()
        .map(|(row, _)| read(row)?.ok_or_else(|| FatalError::new("listing a creator's drops", "a key without a drop")))
        .collect()
}

/// The ids of all drops of a creator that have not ended and sell one of these products.
pub(crate) fn open_with_products(
    view: &dyn View,
    creator: AccountId,
    products: &BTreeSet<ProductId>,
) -> Result<Vec<DropId>, FatalError> {
    let mut ids = Vec::new();
    for stage in [Stage::Upcoming, Stage::Live] {
        let open = list_of_creator(view, creator, Some(stage), None, usize::MAX)?;
        ids.extend(open.iter().filter(|drop| !drop.product_ids().is_disjoint(products)).map(|drop| drop.id));
    }
    Ok(ids)
}
