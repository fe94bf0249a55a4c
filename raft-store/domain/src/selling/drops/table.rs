//! Row keys and typed reads.

use super::{Drop, Phase, Stage, Stock, cache, creator_index, direct, listed};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, FatalError, ProductId, Timestamp, View};

fn drop_key(id: DropId) -> [u8; 17] {
    keys::of_id(keys::DROP, id.bytes())
}

pub(super) fn stock_key(id: DropId) -> [u8; 17] {
    keys::of_id(keys::STOCK, id.bytes())
}

fn stage_key(stage: Stage, id: DropId) -> Vec<u8> {
    key(keys::DROP_BY_STAGE, &[&[stage as u8], &id.bytes()])
}

fn product_key(product: ProductId, drop: DropId) -> [u8; 33] {
    keys::of_ids(keys::DROP_BY_PRODUCT, product.bytes(), drop.bytes())
}

fn customer_key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::CUSTOMER_UNITS, drop.bytes(), account.bytes())
}

fn due_key(at: Timestamp, id: DropId) -> Vec<u8> {
    key(keys::DROP_DUE, &[&at.0.to_be_bytes(), &id.bytes()])
}

/// The key from which on the drops are due later than `at`.
fn due_after(at: Timestamp) -> Vec<u8> {
    key(keys::DROP_DUE, &[&at.after_ms(1).0.to_be_bytes()])
}

/// The smallest key that is greater than this one.
fn next_key(key: &[u8]) -> Vec<u8> {
    [key, &[0]].concat()
}

/// When a tick next has to change the drop: at its start, its end, the closing of its draw or the end of its head start.
fn due_at(drop: &Drop) -> Option<Timestamp> {
    match drop.phase {
        Phase::Scheduled => return Some(drop.starts_at),
        Phase::Ended | Phase::Cancelled => return None,
        Phase::Live | Phase::Paused => {}
    }

    let mut at = drop.ends_at;
    if let Some(draw) = &drop.draw
        && draw.closed_at.is_none()
    {
        at = at.min(draw.closes_at);
    }
    if let Some(head_start) = drop.head_start {
        at = at.min(head_start.ends_at);
    }

    if at == Timestamp::NEVER { None } else { Some(at) }
}

/// When a tick has to bring in the units that the drop awaits, if that is before its start.
fn units_due_at(drop: &Drop) -> Option<Timestamp> {
    let is_due_earlier = drop.phase == Phase::Scheduled && drop.awaits_units() && drop.begins_at() < drop.starts_at;
    is_due_earlier.then(|| drop.begins_at())
}

/// Stores a drop and its index rows; `before` is the stored version.
///
/// The state hash covers the order of these writes, so it must not change.
pub(super) fn put(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    cache::invalidate_drop(tx);

    let old_stage = before.map(Drop::stage);
    let has_new_stage = old_stage != Some(drop.stage());
    let old_due_at = before.and_then(due_at);
    let new_due_at = due_at(drop);
    let has_new_due_at = old_due_at != new_due_at;
    let old_units_due_at = before.and_then(units_due_at);
    let new_units_due_at = units_due_at(drop);
    let has_new_units_due_at = old_units_due_at != new_units_due_at;

    if has_new_stage && let Some(stage) = old_stage {
        tx.delete(stage_key(stage, drop.id));
    }
    if has_new_due_at && let Some(at) = old_due_at {
        tx.delete(due_key(at, drop.id));
    }
    if has_new_units_due_at && let Some(at) = old_units_due_at {
        tx.delete(due_key(at, drop.id));
    }
    if before.is_some_and(|before| is_renamed(before, drop)) {
        tx.drop_renamed(drop.id);
    }
    if before.is_some_and(|before| super::shelf_link::concerns_shelf(before, drop)) {
        tx.count_again(drop.limit_drop_id());
    }

    tx.put(drop_key(drop.id), drop);

    direct::index(tx, drop, before);
    creator_index::update(tx, drop, before);
    listed::update(tx, drop, before);
    if has_new_stage {
        tx.put_empty(stage_key(drop.stage(), drop.id));
    }
    if before.is_none() {
        tx.put_empty(keys::of_ids(keys::DROP_BY_CREATOR, drop.creator_id.bytes(), drop.id.bytes()));
    }
    index_products(tx, drop, before);
    if has_new_due_at && let Some(at) = new_due_at {
        tx.put_empty(due_key(at, drop.id));
    }
    if has_new_units_due_at && let Some(at) = new_units_due_at {
        tx.put_empty(due_key(at, drop.id));
    }
}

/// Whether the title or the pickup place has changed.
fn is_renamed(before: &Drop, drop: &Drop) -> bool {
    before.options.title != drop.options.title || pickup_place(before) != pickup_place(drop)
}

fn pickup_place(drop: &Drop) -> Option<&str> {
    drop.pickup().map(|terms| terms.place.as_str())
}

/// Updates the index by product. Only a drop that has not opened can lose a product.
fn index_products(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    if before.is_some_and(|before| before.item_terms() == drop.item_terms()) {
        return;
    }

    let old = before.map(Drop::product_ids).unwrap_or_default();
    let new = drop.product_ids();
    for product in old.difference(&new) {
        tx.delete(product_key(*product, drop.id));
    }
    for product in new.difference(&old) {
        tx.put_empty(product_key(*product, drop.id));
    }
}

pub(super) fn put_stock(tx: &mut Tx, id: DropId, stock: &Stock) {
    cache::invalidate_stock(tx, id);
    tx.put(stock_key(id), stock);
}

/// The units that the account holds or has bought. They are counted only for drops with a limit, under
/// [`Drop::limit_drop_id`].
pub fn units_of(view: &dyn View, drop: DropId, account: AccountId) -> Result<u32, FatalError> {
    Ok(rows::read_row(view, &customer_key(drop, account), "a customer's units")?.unwrap_or(0))
}

pub(super) fn put_units(tx: &mut Tx, drop: DropId, account: AccountId, units: u32) {
    let key = customer_key(drop, account);
    if units == 0 {
        tx.delete(key);
    } else {
        tx.put(key, &units);
    }
}

/// The drop with this id.
pub fn get(view: &dyn View, id: DropId) -> Result<Option<Drop>, FatalError> {
    rows::read_row(view, &drop_key(id), "a drop")
}

/// Whether a drop is in this stage, without decoding it.
fn is_in_stage(view: &dyn View, id: DropId, stage: Stage) -> Result<bool, FatalError> {
    Ok(view.get(&stage_key(stage, id))?.is_some())
}

/// The stock of an existing drop.
pub fn stock(view: &dyn View, id: DropId) -> Result<Stock, FatalError> {
    rows::read_row(view, &stock_key(id), "the stock of a drop")?
        .ok_or_else(|| FatalError::new("reading stock", format!("{id} has no stock")))
}

/// Visits the rows of a drop and of its stock as they are stored. Comparing these bytes finds a change much faster than
/// decoding them.
pub fn visit_encoded(view: &dyn View, id: DropId, visit: &mut dyn FnMut(&[u8])) -> Result<(), FatalError> {
    view.read(&drop_key(id), visit)?;
    view.read(&stock_key(id), visit)
}

/// The drops that are due by `now`, longest overdue first.
pub(crate) fn due(view: &dyn View, now: Timestamp, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let rows = view.scan(&[keys::DROP_DUE], &due_after(now), ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, _)| due_drop(row)).collect()
}

/// At most `limit` scheduled drops that start after `after` and by `until`, earliest first.
pub fn starting(view: &dyn View, after: Timestamp, until: Timestamp, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let mut from = due_after(after);
    let end = due_after(until);

    // The index also has the drops that end or get their units in that time, so one scan may not find enough.
    let mut drops = Vec::new();
    while drops.len() < limit {
        let rows = view.scan(&from, &end, ScanOrder::Forward, limit - drops.len())?;
        let Some((last, _)) = rows.last() else { break };
        from = next_key(last);

        for (row, _) in &rows {
            let Some(drop) = get(view, due_drop(row)?)? else { continue };
            if drop.phase == Phase::Scheduled && *row == due_key(drop.starts_at, drop.id) {
                drops.push(drop);
            }
        }
    }
    Ok(drops)
}

/// The drop of a [`due_key`].
fn due_drop(row: &[u8]) -> Result<DropId, FatalError> {
    let id = keys::id_at(row, 9).ok_or_else(|| FatalError::new("reading due drops", "a key without a drop id"))?;
    Ok(DropId::from_bytes(id))
}

/// Which drops to list.
#[derive(Debug, Clone, Copy, Default)]
pub struct Filter {
    pub stage: Option<Stage>,
    pub creator: Option<AccountId>,
    pub product: Option<ProductId>,
}

impl Filter {
    pub fn of_product(id: ProductId) -> Self {
        Filter { product: Some(id), ..Filter::default() }
    }

    /// The prefix of the narrowest index that has all matching drops. In its keys, the id of a drop comes next.
    fn index_prefix(&self) -> Vec<u8> {
        if let Some(product) = self.product {
            return key(keys::DROP_BY_PRODUCT, &[&product.bytes()]);
        }
        if let Some(creator) = self.creator {
            return key(keys::DROP_BY_CREATOR, &[&creator.bytes()]);
        }
        if let Some(stage) = self.stage {
            return vec![keys::DROP_BY_STAGE, stage as u8];
        }
        vec![keys::DROP]
    }

    /// Whether a drop from that index is listed. The index has matched the product already.
    pub(super) fn matches(&self, drop: &Drop) -> bool {
        let has_stage = self.stage.is_none_or(|stage| drop.stage() == stage);
        let has_creator = self.creator.is_none_or(|creator| drop.creator_id == creator);
        has_stage && has_creator
    }
}

/// At most `limit` drops, newest first, older than `before`.
pub fn list(view: &dyn View, filter: Filter, before: Option<DropId>, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let prefix = filter.index_prefix();
    let mut cursor = before.map(|id| id.bytes());

    let mut drops = Vec::new();
    while drops.len() < limit {
        let remaining = limit - drops.len();
        let rows = rows::rows_before(view, &prefix, cursor.as_ref().map(|id| id.as_slice()), remaining)?;

        for (row, _) in &rows {
            let Some(id) = keys::id_at(row, prefix.len()) else {
                return Err(FatalError::new("listing drops", "a key without a drop id"));
            };
            cursor = Some(id);

            // Most drops of a product have ended, and one with many items takes long to decode.
            let id = DropId::from_bytes(id);
            if let (Some(stage), Some(_)) = (filter.stage, filter.product)
                && !is_in_stage(view, id, stage)?
            {
                continue;
            }

            let Some(drop) = get(view, id)? else { continue };
            if filter.matches(&drop) {
                drops.push(drop);
            }
        }

        if rows.len() < remaining {
            break;
        }
    }
    Ok(drops)
}

/// At most `limit` drops of a product, newest first, older than `before`.
pub fn of_product(
    view: &dyn View,
    product: ProductId,
    before: Option<DropId>,
    limit: usize,
) -> Result<Vec<Drop>, FatalError> {
    list(view, Filter::of_product(product), before, limit)
}

/// The ids of at most `limit` drops of a product, newest first.
pub fn ids_of_product(view: &dyn View, product: ProductId, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let prefix = keys::of_id(keys::DROP_BY_PRODUCT, product.bytes());
    let rows = rows::rows_before(view, &prefix, None, limit)?;

    let ids = rows.iter().filter_map(|(row, _)| keys::id_at(row, prefix.len()));
    Ok(ids.map(DropId::from_bytes).collect())
}

/// Whether there is a drop of a product, in any stage.
pub(crate) fn was_in_drop(view: &dyn View, product: ProductId) -> Result<bool, FatalError> {
    Ok(!of_product(view, product, None, 1)?.is_empty())
}

/// At most `limit` drops with ids after `after`, lowest first.
pub fn list_after(view: &dyn View, after: Option<DropId>, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let from = match after {
        Some(id) => next_key(&drop_key(id)),
        None => vec![keys::DROP],
    };

    let rows = view.scan(&from, &[keys::DROP + 1], ScanOrder::Forward, limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a drop")).collect()
}

/// Adds a drop to the index by product if it is missing: older versions did not write it.
pub(crate) fn ensure_product_index(tx: &mut Tx, drop: &Drop) -> Result<(), FatalError> {
    let key = product_key(drop.product_id, drop.id);
    if tx.get(&key)?.is_none() {
        tx.put_empty(key);
    }
    Ok(())
}

/// Every drop with its stock, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<(Drop, Stock)>, FatalError> {
    let mut all = Vec::new();
    for drop in list_after(view, None, usize::MAX)? {
        let stock = stock(view, drop.id)?;
        all.push((drop, stock));
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::selling::drops::{ChangeStatus, Command, Schedule};

    #[test]
    fn only_scheduled_drops_are_starting() {
        let mut machine = Machine::with_product();
        let now = machine.now;
        for (n, starts_ms, ends_ms) in [(1, 0, 20), (2, 30, 90), (3, 10, 90), (4, 0, 15), (5, 40, 90), (6, 50, 90)] {
            let (starts_at, ends_at) = (Some(now.after_ms(starts_ms)), Some(now.after_ms(ends_ms)));
            let schedule = Schedule { drop_id: DropId::from_u128(n), starts_at, ends_at, ..drop(1) };
            machine.run(Command::Schedule(schedule)).expect("the creator is allowed");
        }
        let starting = |after_ms, until_ms, limit| {
            let drops = starting(&machine.view, now.after_ms(after_ms), now.after_ms(until_ms), limit);
            drops.expect("in-memory reads do not fail").into_iter().map(|drop| drop.id).collect::<Vec<_>>()
        };
        assert_eq!(starting(0, 40, 9), [3, 2, 5].map(DropId::from_u128));
        assert_eq!(starting(10, 99, 2), [2, 5].map(DropId::from_u128), "drops that end are skipped");
    }

    #[test]
    fn page_is_filled_past_drops_of_other_stages() {
        let mut machine = Machine::with_product();
        for n in 1..=6 {
            let schedule = Schedule { drop_id: DropId::from_u128(n), ..drop(1) };
            machine.run(Command::Schedule(schedule)).expect("the creator is allowed");
        }
        for n in [2, 4, 5] {
            let change = ChangeStatus { drop_id: DropId::from_u128(n), creator_id: drop(1).creator_id };
            machine.run(Command::End(change)).expect("it is live");
        }
        let live = Filter { stage: Some(Stage::Live), ..Filter::default() };
        let (creator, product) = (Some(drop(1).creator_id), Some(drop(1).product_id));
        for filter in [Filter { creator, ..live }, Filter { product, ..live }, Filter { creator, product, ..live }] {
            let page = |before| {
                let drops = list(&machine.view, filter, before, 2).expect("in-memory reads do not fail");
                drops.into_iter().map(|drop| drop.id).collect::<Vec<_>>()
            };
            assert_eq!(page(None), [6, 3].map(DropId::from_u128));
            assert_eq!(page(Some(DropId::from_u128(3))), [DropId::from_u128(1)]);
        }
        let of_others = Filter { creator: Some(AccountId::from_u128(9)), product, ..live };
        assert_eq!(list(&machine.view, of_others, None, 9).expect("in-memory reads do not fail"), []);
    }
}
