//! Takes free units from the shelf or out of drops. The caller checks that there are enough, and counts them where they go.

use std::collections::{BTreeMap, BTreeSet};

use super::recount::{self, Removed};
use super::table::{self, DropList};
use super::types::Record;
use super::{DROPS_MAX, Good};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, NewItem, UnitsFrom};
use crate::{AccountId, DropId, Entry, Event, FatalError};

/// The units that are still to be taken.
pub(super) type Wanted = BTreeMap<Good, u64>;

/// What units are taken from the shelf for.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'a> {
    /// This main drop sells them, so the drops that had them link to it.
    Sale(&'a Drop),
    /// A swap needs them in this main drop, besides its own leftovers.
    Swap(DropId),
    Removal,
}

/// Takes leftovers, newest first, and then loose units. If the leftovers are in too many drops, the older ones keep
/// listing theirs, and the loose units go below zero instead.
pub(super) fn from_shelf(
    tx: &mut Tx,
    entry: &Entry,
    creator: AccountId,
    mut wanted: Wanted,
    purpose: Purpose,
) -> Result<(), FatalError> {
    wanted.retain(|_, units| *units > 0);
    let mut sources = BTreeSet::new();
    for good in wanted.keys() {
        sources.extend(table::drop_ids(tx, good, DropList::Leftovers)?);
    }

    for id in sources.into_iter().rev().take(DROPS_MAX) {
        // A drop can have fresh leftovers beside those on the shelf, and they must not be taken in place of good units.
        let mut wanted_elsewhere = Wanted::new();
        for lot in table::record(tx, id)?.lots.iter().filter(|lot| lot.units.perished > 0) {
            wanted_elsewhere.extend(wanted.remove_entry(&lot.good));
        }

        match purpose {
            Purpose::Swap(own_id) if own_id == id => {}
            Purpose::Sale(target) => from_drop(tx, entry, id, &mut wanted, Some(target))?,
            Purpose::Swap(_) | Purpose::Removal => from_drop(tx, entry, id, &mut wanted, None)?,
        }
        wanted.extend(wanted_elsewhere);
    }

    for (good, units) in wanted {
        table::change_tally(tx, creator, &good, |tally| tally.loose -= units as i64)?;
    }
    Ok(())
}

/// Takes as many of the wanted units as a main drop and its early access have unsold. Only a drop that is over can give
/// them to a `target`; without one they are set aside.
pub(super) fn from_drop(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    wanted: &mut Wanted,
    target: Option<&Drop>,
) -> Result<(), FatalError> {
    if wanted.values().all(|units| *units == 0) {
        return Ok(());
    }

    let mut items = Vec::new();
    for lot in Record::of(tx, &table::main_drop(tx, id)?)?.lots {
        let Some(missing) = wanted.get_mut(&lot.good) else { continue };
        let units = (lot.units.available + lot.units.left + lot.units.perished).min(*missing);
        if units > 0 {
            *missing -= units;
            items.push(NewItem { sku: lot.sku, stock: units });
        }
    }
    if items.is_empty() {
        return Ok(());
    }

    match target {
        Some(target) => drops::move_units(tx, entry, &UnitsFrom { drop_id: id, items }, target)?,
        None => drops::set_aside(tx, entry, id, items)?,
    }
    recount::recount(tx, entry, id, Removed::Taken)?;
    Ok(())
}

/// Keeps followers from hearing that a drop is back in stock, if the same command has taken those units again.
pub(super) fn retract_restock(tx: &mut Tx, drop_id: DropId) -> Result<(), FatalError> {
    for drop in [drops::get(tx, drop_id)?, Some(table::main_drop(tx, drop_id)?)].into_iter().flatten() {
        let is_restock = |event: &Event| matches!(event, Event::Drops(drops::Event::Restocked { drop_id, .. }) if *drop_id == drop.id);
        let is_sell_out =
            |event: &Event| matches!(event, Event::Drops(drops::Event::SoldOut { drop_id, .. }) if *drop_id == drop.id);
        if drop.sold_out && tx.retract_events(is_restock) {
            tx.retract_events(is_sell_out);
        }
    }
    Ok(())
}
