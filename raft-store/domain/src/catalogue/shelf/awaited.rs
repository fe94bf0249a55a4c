//! A planned drop gets the units that it awaits when it first takes picks or orders.
//!
//! Nothing is reserved for it until then. It gets what is on the shelf or free in other drops at that time, up to the
//! planned quantity. So of two planned drops that want the same goods, the later one gets what the earlier one has left.

use std::collections::BTreeMap;

use super::recount::{self, Removed};
use super::take::{self, Purpose, Wanted};
use super::takeover::OpenDrops;
use super::{Good, Reader, Rejection, loans, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Phase, ShelfMarks, Stage};
use crate::{ApplyError, DropId, Entry, FatalError, Feature, View};

pub(super) struct AwaitedItem {
    pub sku: String,
    pub good: Good,
    pub units: u64,
}

/// What a main drop awaits. Units that were withdrawn since are left out.
pub(super) fn items(view: &dyn View, main: &Drop) -> Result<Vec<AwaitedItem>, FatalError> {
    let mut items = Vec::new();
    if !main.awaits_units() {
        return Ok(items);
    }

    for (index, item) in drops::stock_with_early_access(view, main)?.0.into_iter().enumerate() {
        let units = main.awaited_units(&item.sku).min(item.available);
        if units > 0 {
            items.push(AwaitedItem { good: Good::of_item(main, index, &item.sku), sku: item.sku, units });
        }
    }
    Ok(items)
}

fn by_sku(items: Vec<AwaitedItem>) -> BTreeMap<String, u64> {
    items.into_iter().map(|item| (item.sku, item.units)).collect()
}

/// Whether a drop has units, or the seller still has some of those that it awaits.
pub fn may_have_units(view: &dyn View, drop: &Drop) -> Result<bool, FatalError> {
    let main = drops::main_drop(view, drop.clone())?;
    let awaited = items(view, &main)?;
    if awaited.is_empty() {
        return Ok(!drops::has_no_units(view, drop)?);
    }

    let mut shelves = Reader::new(view);
    for item in &awaited {
        let counts = shelves.counts(&item.good)?;
        if counts.on_shelf + counts.available + counts.held > 0 {
            return Ok(true);
        }
    }
    let listed = drops::stock_with_early_access(view, &main)?.available();
    Ok(listed > awaited.iter().map(|item| item.units).sum())
}

/// Runs before anything that can open a drop or its waiting room.
#[inline]
pub(crate) fn bring_in_if_due(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    // A drop whose purchases share writes has opened.
    if tx.shares_writes() || !tx.has(Feature::StatedCounts) {
        return Ok(());
    }

    let Some(drop) = drops::get_cached(tx, id)? else { return Ok(()) };
    if drop.phase == Phase::Scheduled && drop.begins_at() <= entry.now {
        follow_plan(tx, entry, id)?;
    }
    Ok(())
}

/// Checks a command that has asked to leave units on sale. They may move at once only if anybody can then buy them.
/// Rejects: `MovesAtOnce`.
pub(crate) fn ensure_units_stay_on_sale(tx: &Tx, entry: &Entry, id: DropId) -> Result<(), ApplyError> {
    let main = table::main_drop(tx, id)?;
    if !main.awaits_units() || drops::is_still_planned(tx, &main, entry.now)? {
        return Ok(());
    }
    ensure(main.starts_at <= entry.now && !main.awaits_draw(), Rejection::MovesAtOnce)
}

/// Does what the times and the quantities of a drop now mean for the units that its main drop awaits.
pub(crate) fn follow_plan(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    give_up_if_over(tx, entry, id)?;
    let main = table::main_drop(tx, id)?;
    if !main.awaits_units() {
        return Ok(());
    }

    if drops::is_still_planned(tx, &main, entry.now)? {
        let awaited = by_sku(items(tx, &main)?);
        drops::set_shelf_marks(tx, main.id, ShelfMarks { awaited, ..main.marks() })?;
        return Ok(());
    }
    recount::update(tx, entry)?;
    bring_in(tx, entry, &main)
}

/// A drop that is over before it has begun leaves everything where it is.
pub(super) fn give_up_if_over(tx: &mut Tx, entry: &Entry, id: DropId) -> Result<(), FatalError> {
    if !tx.has(Feature::StatedCounts) {
        return Ok(());
    }

    let main = table::main_drop(tx, id)?;
    if main.awaits_units() && main.stage() == Stage::Ended {
        let missing = by_sku(items(tx, &main)?);
        drops::end_wait(tx, entry, &main, missing)?;
    }
    Ok(())
}

fn bring_in(tx: &mut Tx, entry: &Entry, main: &Drop) -> Result<(), FatalError> {
    let mut from_shelf = Wanted::new();
    let mut open_drops = OpenDrops::default();
    let mut found = BTreeMap::new();
    let mut missing = BTreeMap::new();
    for AwaitedItem { sku, good, units } in items(tx, main)? {
        // A product that has been called fresh since is made for this drop.
        if main.is_fresh(good.product_id) {
            continue;
        }

        let good = table::current(tx, &good)?;
        let taken = from_shelf.entry(good.clone()).or_default();
        let on_shelf = (table::tally(tx, &good)?.on_shelf() - *taken).min(units);
        *taken += on_shelf;

        let in_drops = open_drops.reserve(tx, main.id, &good, units - on_shelf)?;
        found.insert(sku.clone(), on_shelf + in_drops);
        missing.insert(sku, units - on_shelf - in_drops);
    }

    drops::end_wait(tx, entry, main, missing)?;
    recount::recount(tx, entry, main.id, Removed::Taken)?;
    let counted = table::record(tx, main.id)?;
    let mut stocked = counted.clone();
    for lot in &mut stocked.lots {
        lot.from_shelf += found.get(&lot.sku).copied().unwrap_or_default();
    }
    table::put_record(tx, main, &counted, &stocked);

    take::from_shelf(tx, entry, main.creator_id, from_shelf, Purpose::Sale(main))?;
    let taken = open_drops.take_ahead_of_plans(tx, entry)?;
    loans::note(tx, main, taken)?;
    recount::update(tx, entry)?;
    Ok(())
}
