//! The items of a main drop whose stock says more than the seller has put into it.
//!
//! A planned drop lists the units that it *awaits*, while they still sell in other drops or lie on the shelf. The `shelf`
//! module ends the wait before the drop takes a pick or an order, so no buyer ever gets an awaited unit.

use std::collections::{BTreeMap, BTreeSet};

use minicbor::{Decode, Encode};

use super::{Drop, Phase, early, ledger, table};
use crate::foundation::transaction::Tx;
use crate::{DropId, Entry, FatalError, Timestamp, View};

#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct ShelfMarks {
    /// The awaited units of each sku that has any. They are part of its stock, in the drop or its early access.
    #[n(0)]
    pub awaited: BTreeMap<String, u64>,
    /// The skus of downloads without a limit, which have no count.
    #[n(1)]
    pub uncounted: BTreeSet<String>,
}

impl Drop {
    pub fn awaits_units(&self) -> bool {
        self.shelf_marks.as_ref().is_some_and(|marks| !marks.awaited.is_empty())
    }

    pub fn awaited_units(&self, sku: &str) -> u64 {
        self.shelf_marks.as_ref().and_then(|marks| marks.awaited.get(sku)).copied().unwrap_or_default()
    }

    pub fn is_uncounted(&self, sku: &str) -> bool {
        self.shelf_marks.as_ref().is_some_and(|marks| marks.uncounted.contains(sku))
    }

    pub(crate) fn marks(&self) -> ShelfMarks {
        self.shelf_marks.as_deref().cloned().unwrap_or_default()
    }

    /// When it first takes picks or orders.
    pub(crate) fn begins_at(&self) -> Timestamp {
        if self.has_room() { self.room_opens_at() } else { self.starts_at }
    }

    fn with_marks(&self, mut marks: ShelfMarks) -> Drop {
        marks.awaited.retain(|_, units| *units > 0);
        let shelf_marks = if marks == ShelfMarks::default() { None } else { Some(Box::new(marks)) };
        Drop { shelf_marks, ..self.clone() }
    }
}

/// Whether neither a main drop nor its early access has begun to take picks or orders.
pub(crate) fn is_still_planned(view: &dyn View, main: &Drop, now: Timestamp) -> Result<bool, FatalError> {
    let is_ahead = |drop: &Drop| drop.phase == Phase::Scheduled && drop.begins_at() > now;
    match main.early_drop_id {
        Some(early_id) => Ok(is_ahead(main) && is_ahead(&early::get_linked(view, early_id)?)),
        None => Ok(is_ahead(main)),
    }
}

/// Returns whether the marks have changed. The drop keeps its version, so that an edit that is under way stays valid.
pub(crate) fn set_shelf_marks(tx: &mut Tx, id: DropId, marks: ShelfMarks) -> Result<bool, FatalError> {
    let before = early::get_linked(tx, id)?;
    let drop = before.with_marks(marks);
    if drop.shelf_marks == before.shelf_marks {
        return Ok(false);
    }

    table::put(tx, &drop, Some(&before));
    Ok(true)
}

/// Marks further units in the stock of a main drop as awaited.
pub(crate) fn await_units(tx: &mut Tx, id: DropId, units: BTreeMap<String, u64>) -> Result<(), FatalError> {
    let mut marks = early::get_linked(tx, id)?.marks();
    for (sku, units) in units {
        *marks.awaited.entry(sku).or_default() += units;
    }
    set_shelf_marks(tx, id, marks)?;
    Ok(())
}

/// Lets a planned main drop await units that it has had so far, because another one needs them first. Emits `Edited`.
pub(crate) fn give_way(
    tx: &mut Tx,
    entry: &Entry,
    main: &Drop,
    units: BTreeMap<String, u64>,
) -> Result<(), FatalError> {
    table::put(tx, &Drop { version: entry.index, ..main.clone() }, Some(main));
    early::emit_edited(tx, main, None);
    await_units(tx, main.id, units)
}

/// Ends the wait of a main drop, and strikes the `missing` units out of it and then out of its early access. Emits `Edited`.
pub(crate) fn end_wait(
    tx: &mut Tx,
    entry: &Entry,
    main: &Drop,
    mut missing: BTreeMap<String, u64>,
) -> Result<(), FatalError> {
    set_shelf_marks(tx, main.id, ShelfMarks { awaited: BTreeMap::new(), ..main.marks() })?;
    for id in [Some(main.id), main.early_drop_id].into_iter().flatten() {
        strike_out(tx, entry, id, &mut missing)?;
    }
    Ok(())
}

/// Nobody has set these units aside, and nothing was ordered yet. So the ledger begins anew, as it does after an edit.
fn strike_out(tx: &mut Tx, entry: &Entry, id: DropId, missing: &mut BTreeMap<String, u64>) -> Result<(), FatalError> {
    let before = early::get_linked(tx, id)?;
    let mut drop = Drop { version: entry.index, ..before.clone() };
    let mut stock = table::stock(tx, id)?;

    let mut lowered = Vec::new();
    for item in &mut stock.0 {
        let Some(missing) = missing.get_mut(&item.sku) else { continue };
        let units = item.available.min(*missing);
        if units > 0 {
            *missing -= units;
            item.stock -= units;
            item.available -= units;
            lowered.push(item.clone());
        }
    }

    if !lowered.is_empty() {
        drop.set_aside = None;
        drop.moved_units = None;
        drop.sold_out |= drop.for_sale(&stock) == 0;
        table::put_stock(tx, id, &stock);
        ledger::record_stock(tx, entry, &drop, &stock);
    }
    table::put(tx, &drop, Some(&before));
    early::emit_edited(tx, &drop, if lowered.is_empty() { None } else { Some(lowered) });
    Ok(())
}
