//! A swap takes its units wherever they are free: in its own drop, on the shelf, or in other drops.

use std::collections::{BTreeMap, btree_map};

use super::recount::{self, Removed};
use super::table::{self, DropList};
use super::take::{self, Purpose, Wanted};
use super::types::Record;
use super::{Good, is_ready, read};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, Stage};
use crate::{DropId, Entry, FatalError, View};

/// For each item of a drop, the units that a swap can get besides those that the drop has.
pub fn units_elsewhere(view: &dyn View, drop: &Drop) -> Result<Vec<u64>, FatalError> {
    let goods = read::goods(view, drop)?;
    if !is_ready(view)? {
        return Ok(vec![0; goods.len()]);
    }

    let main = table::main_drop(view, drop.id)?;
    let own = table::record(view, main.id)?.by_good();
    let mut others = OtherDrops { own_id: main.id, spare: BTreeMap::new() };

    let mut all = Vec::new();
    for (item, good) in goods.iter().enumerate() {
        let mut units = 0;
        if may_get_units(drop, item) {
            units = table::tally(view, good)?.on_shelf().saturating_sub(own.get(good).map_or(0, |own| own.left));
            units += others.with_spare(view, good)?.iter().map(|(_, spare)| spare).sum::<u64>();
        }
        all.push(units);
    }
    Ok(all)
}

/// Brings the units that an item lacks for a swap into its drop, and returns how many the swap can have. If those are too
/// few, the caller must reject the command.
pub(crate) fn provide_for_swap(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    item: u16,
    units: u64,
) -> Result<u64, FatalError> {
    let mut own = drops::units_for_swap(tx, drop, item)?;
    if !is_ready(tx)? {
        return Ok(own);
    }

    let main = table::main_drop(tx, drop.id)?;
    let good = read::goods(tx, drop)?.swap_remove(item.into());
    let mut on_shelf = table::tally(tx, &good)?.on_shelf();
    let sku = drops::stock(tx, drop.id)?.0.swap_remove(item.into()).sku;
    if read::is_shelved(&main, &good) && !main.is_uncounted(&sku) {
        own = own.min(on_shelf);
        on_shelf -= own;
    }
    if units <= own || !may_get_units(drop, item.into()) {
        return Ok(own);
    }

    let mut brought = on_shelf.min(units - own);
    take::from_shelf(tx, entry, main.creator_id, Wanted::from([(good.clone(), brought)]), Purpose::Swap(main.id))?;

    let mut others = OtherDrops { own_id: main.id, spare: BTreeMap::new() };
    for (id, spare) in others.with_spare(tx, &good)? {
        let taken = spare.min(units - own - brought);
        take::from_drop(tx, entry, id, &mut Wanted::from([(good.clone(), taken)]), None)?;
        brought += taken;
    }

    if own + brought < units {
        return Ok(own + brought);
    }
    if !drops::add_for_swap(tx, entry, drop, item, brought)? {
        return Ok(own);
    }
    recount::recount(tx, entry, main.id, Removed::Gone)?;
    Ok(units)
}

/// A timed edition makes its own units. In a draw or a waiting room, verifiers would take a unit that passes those who wait
/// for it as proof of cheating.
fn may_get_units(drop: &Drop, item: usize) -> bool {
    let has_ranks = drop.draw.is_some() || drop.room_closed_at.is_some();
    let is_awaited = drop.stage() != Stage::Ended && (drop.is_waitlisted(item) || drop.kept_units(item) > 0);
    let would_overtake = has_ranks && is_awaited;
    !drop.is_timed_edition() && !would_overtake
}

/// The spare units of the drops besides that of the swap. Each drop is read once.
struct OtherDrops {
    own_id: DropId,
    spare: BTreeMap<DropId, BTreeMap<Good, u64>>,
}

impl OtherDrops {
    fn with_spare(&mut self, view: &dyn View, good: &Good) -> Result<Vec<(DropId, u64)>, FatalError> {
        let mut found = Vec::new();
        for id in table::drop_ids(view, good, DropList::Open)? {
            if id == self.own_id {
                continue;
            }
            let spare = match self.spare.entry(id) {
                btree_map::Entry::Occupied(known) => known.into_mut(),
                btree_map::Entry::Vacant(unknown) => unknown.insert(spare_units(view, id)?),
            };
            found.extend(spare.get(good).map(|units| (id, *units)));
        }
        Ok(found)
    }
}

/// The available units of a main drop that neither a waiter nor the entrants of a draw are owed.
pub(super) fn spare_units(view: &dyn View, id: DropId) -> Result<BTreeMap<Good, u64>, FatalError> {
    let drop = table::main_drop(view, id)?;
    let mut spare: BTreeMap<Good, u64> = BTreeMap::new();
    if drop.stage() == Stage::Live && drop.awaits_draw() {
        return Ok(spare);
    }
    // Its units are kept for whoever has its link.
    if drop.is_unlisted() {
        return Ok(spare);
    }

    for (index, lot) in Record::of(view, &drop)?.lots.into_iter().enumerate() {
        *spare.entry(lot.good).or_default() += drop.unclaimed_units(index, lot.units.available);
    }
    Ok(spare)
}
