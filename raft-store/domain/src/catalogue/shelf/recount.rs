//! Brings the tallies up to date with a drop. Repeating it changes nothing.

use std::collections::{BTreeMap, BTreeSet};

use super::pieces::Refunds;
use super::spoilage::Spoilage;
use super::table::{self, DropList};
use super::types::{Record, Tally, Units};
use super::{Good, awaited, loans, take};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{Drop, Phase};
use crate::storage::index_progress;
use crate::{DropId, Entry, FatalError, Feature, View};

/// What has become of the units that a drop has lost since it was last counted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Removed {
    Gone,
    /// The caller has taken them, and counts them where they are now.
    Taken,
}

/// Counts the drops again that were changed by anything but a purchase. Returns the number of changed tallies.
pub(crate) fn update(tx: &mut Tx, entry: &Entry) -> Result<usize, FatalError> {
    let mut changed = 0;
    let mut counted = Vec::new();
    while let Some(id) = tx.drops_to_count.pop() {
        counted.push(id);
        awaited::give_up_if_over(tx, entry, id)?;

        let progress = index_progress::shelf_progress(tx)?;
        if progress.is_done {
            changed += recount(tx, entry, id, Removed::Gone)?;
        } else if Some(id) <= progress.last {
            // The units may have moved to a drop that the backfill has yet to count.
            changed += recount(tx, entry, id, Removed::Taken)?;
        }
    }

    // Units move only now, when both of their drops are counted.
    if tx.has(Feature::UnlistedDrops) && !counted.is_empty() {
        for id in counted {
            loans::give_back(tx, entry, id)?;
        }
        changed += update(tx, entry)?;
    }
    Ok(changed)
}

/// Counts a drop again whose items have kept their indices. Returns the number of changed tallies.
pub(super) fn recount(tx: &mut Tx, entry: &Entry, id: DropId, removed: Removed) -> Result<usize, FatalError> {
    let drop = table::main_drop(tx, id)?;
    let before = table::record(tx, drop.id)?;

    let mut record = Record::of(tx, &drop)?;
    for (lot, old) in record.lots.iter_mut().zip(&before.lots) {
        lot.from_shelf = old.from_shelf.min(lot.units.total());
        if tx.has(Feature::StatedCounts) && !drop.is_timed_edition() {
            lot.batch = old.known_batch();
        }
    }
    store(tx, entry, &drop, &before, &record, removed)
}

/// Replaces the record of a main drop, and its part in the tallies. Returns the number of changed tallies.
pub(super) fn store(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    before: &Record,
    record: &Record,
    removed: Removed,
) -> Result<usize, FatalError> {
    if record != before {
        table::put_record(tx, drop, before, record);
    }
    let undone = take_undone_sales(tx, drop.id, record);

    let old_units = before.by_good();
    let new_units = record.by_good();
    let goods: BTreeSet<&Good> = old_units.keys().chain(new_units.keys()).collect();

    let mut changed = 0;
    let mut refunds = Refunds::default();
    let mut back_twice = take::Wanted::new();
    for good in goods {
        let old = old_units.get(good).copied().unwrap_or_default();
        let new = new_units.get(good).copied().unwrap_or_default();
        let undone = undone.get(good).copied().unwrap_or_default();
        if old == new && undone.units == 0 {
            continue;
        }

        changed += 1;
        table::set_listed(tx, table::list_key(good, DropList::Open, drop.id), old.open_items > 0, new.open_items > 0);
        table::set_listed(tx, table::list_key(good, DropList::Leftovers, drop.id), old.left > 0, new.left > 0);

        let mut refunded = 0;
        if undone.units > 0 && undone.came_back != Some(true) {
            refunded = refunded_since_return(tx, &mut refunds, drop, good, new.sold)?;
        }
        let spoilage = Spoilage::between(tx, good, &old, &new)?;
        table::change_tally(tx, drop.creator_id, good, |tally| {
            tally.unrefunded -= refunded;
            let units = follow(tally, drop, &old, &new, undone, removed);
            spoilage.settle(tally);
            if units > 0 {
                back_twice.insert(good.clone(), units);
            }
        })?;
        spoilage.clear_renamed_shelf(tx, drop.creator_id, good)?;
    }

    if !back_twice.is_empty() {
        take::from_drop(tx, entry, drop.id, &mut back_twice, None)?;
        take::retract_restock(tx, drop.id)?;
    }
    Ok(changed)
}

/// How many of the units that came back before their refund have been refunded by now, without being restocked. `sold` is
/// what `drop` counts as sold.
fn refunded_since_return(
    view: &dyn View,
    refunds: &mut Refunds,
    drop: &Drop,
    good: &Good,
    sold: u64,
) -> Result<u64, FatalError> {
    let tally = table::tally(view, good)?;
    // The refunds of a cancelled drop that are under way will restock their units.
    if tally.unrefunded == 0 || drop.phase == Phase::Cancelled {
        return Ok(0);
    }

    let kept = refunds.units_kept(view, drop.id, good)?.unwrap_or(sold);
    let refunded_earlier = tally.returned - tally.unrefunded;
    Ok(sold.saturating_sub(kept + refunded_earlier).min(tally.unrefunded))
}

/// The sold units of a good that a drop has got back.
#[derive(Clone, Copy, Default)]
struct Undone {
    units: u64,
    /// Those of them that had left the seller.
    delivered: u64,
    /// Whether the seller has recorded their return before, if she has said so.
    came_back: Option<bool>,
}

fn take_undone_sales(tx: &mut Tx, id: DropId, record: &Record) -> BTreeMap<Good, Undone> {
    let mut by_good: BTreeMap<Good, Undone> = BTreeMap::new();
    for sale in tx.undone_sales.iter().filter(|sale| sale.main_id == id) {
        let Some(lot) = record.lots.iter().find(|lot| lot.sku == sale.sku) else { continue };
        let undone = by_good.entry(lot.good.clone()).or_default();
        undone.units += sale.units;
        undone.came_back = undone.came_back.or(sale.came_back);
        if sale.was_delivered {
            undone.delivered += sale.units;
        }
    }
    tx.undone_sales.retain(|sale| sale.main_id != id);
    by_good
}

/// Replaces a drop's part in a tally. Returns how many units a refund or a swap has restocked that the seller had put on
/// the shelf already: they must leave the drop again.
fn follow(tally: &mut Tally, drop: &Drop, old: &Units, new: &Units, undone: Undone, removed: Removed) -> u64 {
    tally.in_drops.replace(old, new);
    // Leftovers that turn out to be fresh may have been taken from the shelf already.
    tally.loose = tally.loose.max(-(tally.in_drops.left as i64));
    if new.sold > old.sold {
        tally.last_sold_in = Some(drop.id);
    }

    let mut back_twice = settle_returns(tally, drop.id, new, undone);
    if drop.is_timed_edition() {
        return 0;
    }
    back_twice += settle_possible_returns(tally, undone.delivered.saturating_sub(back_twice), undone.came_back);

    let lost = if removed == Removed::Gone { old.total().saturating_sub(new.total()) } else { 0 };
    tally.gone += lost.saturating_sub(back_twice);

    if tally.doubted_in.contains(&drop.id) && new.left > old.left {
        tally.doubted_in.clear();
        if tally.made() > 1 && back_twice == 0 {
            tally.doubt(1);
        }
    }
    back_twice.saturating_sub(lost)
}

/// Returns how many of a drop's undone sales are of units that had come back before. If they could also be another buyer's
/// and the seller has not said, it takes the lower count and asks her to check it.
fn settle_returns(tally: &mut Tally, id: DropId, in_drop: &Units, undone: Undone) -> u64 {
    let mut units = tally.returned.saturating_sub(tally.in_drops.sold);
    let possible = undone.units.min(tally.unrefunded_of(id));
    if possible > units && undone.came_back != Some(false) {
        units = possible;
        tally.needs_check |= undone.came_back.is_none() && (tally.unrefunded_in.is_none() || in_drop.sold > 0);
    }

    tally.returned -= units;
    tally.unrefunded = tally.unrefunded.saturating_sub(units);
    units
}

/// Returns how many of the `delivered` units that a buyer has returned may be those that were taken for gone ones when
/// they came back. Then the gone ones are still gone, which is the lower count. The seller is asked to check it
/// unless she has said whether they `came_back`.
fn settle_possible_returns(tally: &mut Tally, delivered: u64, came_back: Option<bool>) -> u64 {
    let possible = tally.maybe_returned.unwrap_or_default();
    let units = if came_back == Some(false) { 0 } else { delivered.min(possible) };
    tally.set_maybe_returned(possible - units);
    tally.gone += units;
    tally.needs_check |= units > 0 && came_back.is_none();
    units
}
