//! The invariants of the shelf: records differ from their drops only by purchases, and tallies and indexes are their sums.

use std::collections::{BTreeMap, BTreeSet};

use super::Good;
use super::stocked::{self, Stocked};
use super::table::{self, DropList};
use super::types::{Lot, Record, Units};
use crate::catalogue::products;
use crate::selling::drops::{self, Drop, Phase};
use crate::storage::view::ScanOrder;
use crate::storage::{index_progress, keys};
use crate::{FatalError, View};

/// Describes the first violation.
pub(crate) fn check(view: &dyn View) -> Result<Option<String>, FatalError> {
    let progress = index_progress::shelf_progress(view)?;
    let mut sums: BTreeMap<Good, Units> = BTreeMap::new();
    let mut index_keys = BTreeSet::new();

    for drop in drops::list_after(view, None, usize::MAX)? {
        let record = table::record(view, drop.id)?;
        let is_counted = drop.main_drop_id.is_none() && (progress.is_done || Some(drop.id) <= progress.last);
        let now = if is_counted { Record::of(view, &drop)? } else { Record::default() };
        let mut pairs = record.lots.iter().zip(&now.lots);
        if record.lots.len() != now.lots.len() || !pairs.all(|(old, new)| differs_by_purchases(&drop, old, new)) {
            return Ok(Some(format!("{} was counted as {record:?}, but is {now:?}", drop.id)));
        }

        if drop.awaits_units() && has_begun(view, &drop)? {
            return Ok(Some(format!("{} has begun, and still awaits units", drop.id)));
        }

        if record.is_unsettled {
            index_keys.insert(table::unsettled_key(&drop));
        }
        for (good, units) in record.by_good() {
            for (list, count) in [(DropList::Open, units.open_items), (DropList::Leftovers, units.left)] {
                if count > 0 {
                    index_keys.insert(table::list_key(&good, list, drop.id));
                }
            }
            sums.entry(good).or_default().include(&units);
        }
    }

    for (good, tally) in table::tallies_after(view, None, usize::MAX)? {
        let sum = sums.remove(&good).unwrap_or_default();
        if tally.in_drops != sum
            || !(tally.unrefunded..=sum.sold).contains(&tally.returned)
            || sum.left.checked_add_signed(tally.loose).is_none()
        {
            return Ok(Some(format!("{good:?} has {tally:?}, but its drops have {sum:?}")));
        }
        if tally.needs_check
            && let Some(product) = products::get(view, good.product_id)?
        {
            index_keys.insert(table::check_key(product.creator_id, &good));
        }
        for list in Stocked::ALL {
            if list.lists(&tally)
                && let Some(product) = products::get(view, good.product_id)?
            {
                let key = list.key(product.creator_id, &good);
                if stocked::has_stocked_index(view)? || view.get(&key)?.is_some() {
                    index_keys.insert(key);
                }
            }
        }
    }
    if let Some((good, _)) = sums.iter().find(|(_, sum)| **sum != Units::default()) {
        return Ok(Some(format!("{good:?} is in a drop, and has no tally")));
    }

    let mut stored_keys = BTreeSet::new();
    for prefix in [keys::SHELF_DROP, keys::SHELF_CHECK, keys::SHELF_UNSETTLED, keys::SHELF_STOCKED] {
        let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, usize::MAX)?;
        stored_keys.extend(rows.into_iter().map(|(key, _)| key));
    }
    let wrong_key = stored_keys.symmetric_difference(&index_keys).next();
    Ok(wrong_key.map(|key| format!("the index row {key:02x?} is missing or left over")))
}

/// A restore pauses a planned drop, which then keeps waiting.
fn has_begun(view: &dyn View, main: &Drop) -> Result<bool, FatalError> {
    let early = main.early_drop_id.map(|id| drops::get(view, id)).transpose()?.flatten();
    let is_early_access_live = early.is_some_and(|early| early.phase == Phase::Live);
    Ok(is_early_access_live || !matches!(main.phase, Phase::Scheduled | Phase::Paused))
}

fn differs_by_purchases(drop: &Drop, counted: &Lot, now: &Lot) -> bool {
    let old = counted.units;
    let new = now.units;
    counted.sku == now.sku
        && counted.good == now.good
        && counted.from_shelf <= old.total()
        && (old.open_items > 0 || old == new)
        && (old.total() == new.total() || drop.is_timed_edition())
        && old.sold <= new.sold
        && old.left == new.left
        && old.perished == new.perished
        && old.batches == new.batches
}
