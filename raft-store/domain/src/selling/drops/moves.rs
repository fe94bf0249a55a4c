//! A new drop takes units from another one, in the entry that schedules it.
//!
//! Early access takes them from its main drop. Any other drop takes them from one that is over, together with what is
//! left in the early access of that one. The ledger of the source shows the move as `SetAside`, which released verifiers
//! can check.

use minicbor::{Decode, Encode};

use super::{ChangeKind, Drop, NewItem, Rejection, Stage, Stock, early, ledger, table, version_6};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, DropId, Entry, FatalError, View};

/// The part of a new drop's stock that comes out of another drop.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct UnitsFrom {
    #[n(0)]
    pub drop_id: DropId,
    /// Each sku once, with at most its stock in the new drop.
    #[n(1)]
    pub items: Vec<NewItem>,
}

/// The units of an item that reruns have taken from a drop and its early access.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct MovedItem {
    /// The index of the item in the stock.
    #[n(0)]
    pub item: u16,
    #[n(1)]
    pub units: u64,
    /// The last drop that took some.
    #[n(2)]
    pub drop_id: DropId,
}

impl Drop {
    /// What reruns have taken of the item at this index in the stock.
    pub fn moved_item(&self, item: usize) -> Option<MovedItem> {
        let moved = self.moved_items.as_deref().unwrap_or_default();
        moved.binary_search_by_key(&item, |moved| usize::from(moved.item)).ok().map(|index| moved[index])
    }

    fn record_move(&mut self, new: MovedItem) {
        let moved = self.moved_items.get_or_insert_default();
        match moved.binary_search_by_key(&new.item, |moved| moved.item) {
            Ok(index) => moved[index] = MovedItem { units: moved[index].units + new.units, ..new },
            Err(index) => moved.insert(index, new),
        }
    }
}

/// The available units of a drop's early access, for each item of `stock`. They will be the drop's, unless they are
/// bought first.
pub fn early_units(view: &dyn View, drop: &Drop, stock: &Stock) -> Result<Vec<u64>, FatalError> {
    let mut units = vec![0; stock.0.len()];
    let Some(early_id) = drop.early_drop_id else { return Ok(units) };
    let indices = early::indices(stock);
    for from in &table::stock(view, early_id)?.0 {
        if let Some(index) = indices.get(&from.sku) {
            units[*index] = early::movable(from, &stock.0[*index]);
        }
    }
    Ok(units)
}

/// The stock of a drop as buyers can expect it: with the units of its early access that are not sold.
pub fn expected_stock(view: &dyn View, drop: &Drop) -> Result<Stock, FatalError> {
    let mut stock = table::stock(view, drop.id)?;
    let may_get_units = drop.stage() != Stage::Ended && !drop.is_timed_edition();
    let Some(early_id) = drop.early_drop_id.filter(|_| may_get_units) else { return Ok(stock) };
    let indices = early::indices(&stock);
    for from in &table::stock(view, early_id)?.0 {
        if let Some(index) = indices.get(&from.sku) {
            let item = &mut stock.0[*index];
            item.stock += from.available + from.held;
            item.available += from.available;
            item.held += from.held;
        }
    }
    Ok(stock)
}

/// Checks that a new drop, which is not stored yet, can take these units.
///
/// Rejects, in this order: `BadSource`, `NoQuantity`, `WrongStatus`, and for the first flawed item `BadSource` or
/// `UnitsGone`.
pub(super) fn check(view: &dyn View, from: &UnitsFrom, drop: &Drop, stock: &Stock) -> Result<(), ApplyError> {
    let is_source = |source: &Drop| source.creator_id == drop.creator_id && source.main_drop_id.is_none();
    let source = table::get(view, from.drop_id)?.filter(is_source).ok_or(Rejection::BadSource)?;
    ensure(drop.main_drop_id.is_none_or(|main_id| main_id == source.id), Rejection::BadSource)?;
    ensure(!source.is_timed_edition(), Rejection::NoQuantity)?;
    let may_give = drop.main_drop_id.is_some() || source.stage() == Stage::Ended;
    ensure(may_give, Rejection::WrongStatus { status: source.status() })?;
    let source_stock = table::stock(view, source.id)?;
    let source_indices = early::indices(&source_stock);
    let early_units = early_units(view, &source, &source_stock)?;
    let elsewhere = version_6::pieces_elsewhere(view, &source)?;
    let mut unnamed = early::indices(stock);
    for wanted in &from.items {
        let index = unnamed.remove(&wanted.sku).ok_or(Rejection::BadSource)?;
        let source_index = *source_indices.get(&wanted.sku).ok_or(Rejection::BadSource)?;
        let is_same_product = drop.product_and_price(index).0 == source.product_and_price(source_index).0;
        ensure(is_same_product && (1..=stock.0[index].stock).contains(&wanted.stock), Rejection::BadSource)?;
        if let Some(holder_id) = elsewhere.get(&wanted.sku) {
            return Err(Rejection::UnitsGone { sku: wanted.sku.clone(), left: 0, moved_to: Some(*holder_id) }.into());
        }
        let left = source_stock.0[source_index].available + early_units[source_index];
        let moved_to = source.moved_item(source_index).map(|moved| moved.drop_id);
        ensure(wanted.stock <= left, Rejection::UnitsGone { sku: wanted.sku.clone(), left, moved_to })?;
    }
    Ok(())
}

/// Takes the units that [`check`] has found out of their drop. Emits `Edited` for the drops that lose units.
pub(crate) fn take(tx: &mut Tx, entry: &Entry, from: &UnitsFrom, drop: &Drop) -> Result<(), FatalError> {
    if from.items.is_empty() {
        return Ok(());
    }
    let is_rerun = drop.main_drop_id.is_none();
    if is_rerun {
        early::collect_units(tx, entry, from.drop_id)?;
    }
    let before = early::get_linked(tx, from.drop_id)?;
    let mut source = Drop { version: entry.index, ..before.clone() };
    let mut stock = table::stock(tx, source.id)?;
    let indices = early::indices(&stock);
    let mut emptied = Vec::new();
    for NewItem { sku, stock: units } in &from.items {
        let index = indices[sku];
        let item = &mut stock.0[index];
        // Units from early access were set aside on their way here if the item is off sale.
        let units = item.available.min(*units);
        if units == 0 {
            continue;
        }

        item.stock -= units;
        item.available -= units;
        emptied.push(item.clone());
        if is_rerun && drop.is_unlisted() {
            // Anybody can read where moved units went.
            *source.set_aside.get_or_insert_default() += units;
        } else {
            *source.moved_units.get_or_insert_default() += units;
            if is_rerun {
                source.record_move(MovedItem { item: index as u16, units, drop_id: drop.id });
            }
        }
        ledger::record(tx, entry, &source, ChangeKind::SetAside, index as u16, units, None);
    }
    table::put(tx, &source, Some(&before));
    table::put_stock(tx, source.id, &stock);
    early::emit_edited(tx, &source, Some(emptied));
    Ok(())
}
