//! Row keys and typed reads.

use super::{Drop, Phase, Stage, Stock, cache};
use crate::keys::{self, key};
use crate::transaction::Tx;
use crate::view::ScanOrder;
use crate::{AccountId, DropId, FatalError, ProductId, Timestamp, View, codec, transaction};

fn drop_key(id: DropId) -> [u8; 17] {
    keys::of_id(keys::DROP, id.bytes())
}

pub(super) fn stock_key(id: DropId) -> [u8; 17] {
    keys::of_id(keys::STOCK, id.bytes())
}

fn stage_key(drop: &Drop) -> Vec<u8> {
    key(keys::DROP_BY_STAGE, &[&[drop.stage() as u8], &drop.id.bytes()])
}

fn product_key(product: ProductId, drop: DropId) -> [u8; 33] {
    keys::of_ids(keys::DROP_BY_PRODUCT, product.bytes(), drop.bytes())
}

fn customer_key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::CUSTOMER_UNITS, drop.bytes(), account.bytes())
}

/// The time of the next scheduled transition, if any: also the closing of a draw, and the end of a head start.
fn due_at(drop: &Drop) -> Option<Timestamp> {
    match drop.phase {
        Phase::Scheduled => Some(drop.starts_at),
        Phase::Live | Phase::Paused => {
            let open_draw = drop.draw.as_ref().filter(|draw| draw.closed_at.is_none());
            let closes_at = open_draw.map_or(Timestamp::NEVER, |draw| draw.closes_at);
            let head_start_ends_at = drop.head_start.map_or(Timestamp::NEVER, |head_start| head_start.ends_at);
            Some(drop.ends_at.min(closes_at).min(head_start_ends_at)).filter(|at| *at != Timestamp::NEVER)
        }
        Phase::Ended | Phase::Cancelled => None,
    }
}

fn due_key(drop: &Drop) -> Option<Vec<u8>> {
    due_at(drop).map(|at| key(keys::DROP_DUE, &[&at.0.to_be_bytes(), &drop.id.bytes()]))
}

/// Stores a drop and its index rows; `before` is the stored version.
pub(super) fn put(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    cache::invalidate_drop(tx);
    if let Some(before) = before {
        if stage_key(before) != stage_key(drop) {
            tx.delete(stage_key(before));
        }
        if let Some(due) = due_key(before).filter(|due| Some(due) != due_key(drop).as_ref()) {
            tx.delete(due);
        }
        if before.options.title != drop.options.title || pickup_place(before) != pickup_place(drop) {
            tx.drop_renamed(drop.id);
        }
    }
    tx.put(drop_key(drop.id), drop);
    super::direct::index(tx, drop, before);
    super::creator_index::update(tx, drop, before);
    if before.is_none_or(|before| stage_key(before) != stage_key(drop)) {
        tx.put_empty(stage_key(drop));
    }
    if before.is_none() {
        tx.put_empty(keys::of_ids(keys::DROP_BY_CREATOR, drop.creator_id.bytes(), drop.id.bytes()));
    }
    index_products(tx, drop, before);
    if let Some(due) = due_key(drop).filter(|due| before.and_then(due_key).as_ref() != Some(due)) {
        tx.put_empty(due);
    }
}

fn pickup_place(drop: &Drop) -> Option<&str> {
    drop.pickup().map(|terms| terms.place.as_str())
}

/// Only a drop that has not opened can lose a product.
fn index_products(tx: &mut Tx, drop: &Drop, before: Option<&Drop>) {
    if before.is_some_and(|before| before.item_terms() == drop.item_terms()) {
        return;
    }
    let (old, new) = (before.map(Drop::product_ids).unwrap_or_default(), drop.product_ids());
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

/// Units that the account holds or bought; counted only for drops with a limit, under [`Drop::limit_drop_id`].
pub fn units_of(view: &dyn View, drop: DropId, account: AccountId) -> Result<u32, FatalError> {
    Ok(transaction::read_row(view, &customer_key(drop, account), "a customer's units")?.unwrap_or(0))
}

pub(super) fn put_units(tx: &mut Tx, drop: DropId, account: AccountId, units: u32) {
    match units {
        0 => tx.delete(customer_key(drop, account)),
        units => tx.put(customer_key(drop, account), &units),
    }
}

/// The drop with this id.
pub fn get(view: &dyn View, id: DropId) -> Result<Option<Drop>, FatalError> {
    transaction::read_row(view, &drop_key(id), "a drop")
}

/// The stock of an existing drop.
pub fn stock(view: &dyn View, id: DropId) -> Result<Stock, FatalError> {
    transaction::read_row(view, &stock_key(id), "the stock of a drop")?
        .ok_or_else(|| FatalError::new("reading stock", format!("{id} has no stock")))
}

/// Visits the rows of a drop and of its stock as they are stored. That tells a change much faster than decoding them.
pub fn visit_encoded(view: &dyn View, id: DropId, visit: &mut dyn FnMut(&[u8])) -> Result<(), FatalError> {
    view.read(&drop_key(id), visit)?;
    view.read(&stock_key(id), visit)
}

/// The drops that are due by `now`, longest overdue first.
pub(crate) fn due(view: &dyn View, now: Timestamp, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let end = key(keys::DROP_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    view.scan(&[keys::DROP_DUE], &end, ScanOrder::Forward, limit)?.iter().map(|(row, _)| due_drop(row)).collect()
}

/// At most `limit` scheduled drops that start after `after` and by `until`, earliest first.
pub fn starting(view: &dyn View, after: Timestamp, until: Timestamp, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let due_after = |at: Timestamp| key(keys::DROP_DUE, &[&at.after_ms(1).0.to_be_bytes()]);
    let (mut from, end) = (due_after(after), due_after(until));
    let mut drops: Vec<Drop> = Vec::new();
    while drops.len() < limit {
        let rows = view.scan(&from, &end, ScanOrder::Forward, limit - drops.len())?;
        let Some((last, _)) = rows.last() else { break };
        // Drops that end then are in between.
        from = [&last[..], &[0]].concat();
        for (row, _) in &rows {
            drops.extend(get(view, due_drop(row)?)?.filter(|drop| drop.phase == Phase::Scheduled));
        }
    }
    Ok(drops)
}

/// Scheduled drops, in no order: all, if there are at most `limit`, else about `limit` of the newest and as many of those
/// that open first. Unlike [`starting`] it reads a bounded number of rows, however many drops end before the next opens.
pub fn next_to_open(view: &dyn View, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let mut drops = list(view, Filter { stage: Some(Stage::Upcoming), ..Filter::default() }, None, limit + 1)?;
    if drops.len() <= limit {
        return Ok(drops);
    }
    for (row, _) in view.scan(&[keys::DROP_DUE], &[keys::DROP_DUE + 1], ScanOrder::Forward, 4 * limit)? {
        let id = due_drop(&row)?;
        let is_upcoming = view.get(&key(keys::DROP_BY_STAGE, &[&[Stage::Upcoming as u8], &id.bytes()]))?.is_some();
        if is_upcoming && drops.iter().all(|known| known.id != id) {
            drops.extend(get(view, id)?);
        }
        if drops.len() > 2 * limit {
            break;
        }
    }
    Ok(drops)
}

fn due_drop(row: &[u8]) -> Result<DropId, FatalError> {
    let id = keys::id_at(row, 9).map(DropId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading due drops", "a key without a drop id"))
}

/// Which drops to list.
#[derive(Debug, Clone, Copy, Default)]
pub struct Filter {
    pub stage: Option<Stage>,
    pub creator: Option<AccountId>,
    pub product: Option<ProductId>,
}

/// At most `limit` drops, newest first, older than `before`.
pub fn list(view: &dyn View, filter: Filter, before: Option<DropId>, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let prefix = match filter {
        Filter { product: Some(product), .. } => key(keys::DROP_BY_PRODUCT, &[&product.bytes()]),
        Filter { creator: Some(creator), .. } => key(keys::DROP_BY_CREATOR, &[&creator.bytes()]),
        Filter { stage: Some(stage), .. } => vec![keys::DROP_BY_STAGE, stage as u8],
        Filter { stage: None, .. } => vec![keys::DROP],
    };
    let is_listed = |drop: &Drop| {
        filter.stage.is_none_or(|stage| drop.stage() == stage)
            && filter.creator.is_none_or(|creator| drop.creator_id == creator)
    };
    let mut drops: Vec<Drop> = Vec::new();
    let mut before = before;
    while drops.len() < limit {
        let remaining = limit - drops.len();
        let rows =
            transaction::rows_before(view, &prefix, before.map(|id| id.bytes()).as_ref().map(|id| &id[..]), remaining)?;
        for (row, _) in &rows {
            let id = keys::id_at(row, prefix.len()).map(DropId::from_bytes);
            let id = id.ok_or_else(|| FatalError::new("listing drops", "a key without a drop id"))?;
            before = Some(id);
            drops.extend(get(view, id)?.filter(is_listed));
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
    list(view, Filter { product: Some(product), ..Filter::default() }, before, limit)
}

/// The ids of at most `limit` drops of a product, newest first.
pub fn ids_of_product(view: &dyn View, product: ProductId, limit: usize) -> Result<Vec<DropId>, FatalError> {
    let prefix = keys::of_id(keys::DROP_BY_PRODUCT, product.bytes());
    let rows = transaction::rows_before(view, &prefix, None, limit)?;
    Ok(rows.iter().filter_map(|(row, _)| keys::id_at(row, prefix.len())).map(DropId::from_bytes).collect())
}

/// Whether there is a drop of a product, in any stage.
pub(crate) fn was_in_drop(view: &dyn View, product: ProductId) -> Result<bool, FatalError> {
    Ok(!of_product(view, product, None, 1)?.is_empty())
}

/// At most `limit` drops with ids after `after`, lowest first.
pub(crate) fn list_after(view: &dyn View, after: Option<DropId>, limit: usize) -> Result<Vec<Drop>, FatalError> {
    let from = after.map_or(vec![keys::DROP], |id| [&drop_key(id)[..], &[0]].concat());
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
    view.scan(&[keys::DROP], &[keys::DROP + 1], ScanOrder::Forward, usize::MAX)?
        .into_iter()
        .map(|(_, bytes)| {
            let drop: Drop = codec::decode(&bytes, "a drop")?;
            let stock = stock(view, drop.id)?;
            Ok((drop, stock))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drops::{ChangeStatus, Command, Schedule};
    use crate::state_machine::testing::{Machine, drop};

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
