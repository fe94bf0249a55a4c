//! A drop takes over units that are free in the seller's other open drops.

use std::collections::{BTreeMap, btree_map};

use super::loans::Loan;
use super::recount::{self, Removed};
use super::table::{self, DropList};
use super::take::{self, Wanted};
use super::types::Record;
use super::{DROPS_MAX, Good, swap};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, ITEMS_MAX, Stage};
use crate::{DropId, Entry, FatalError, Feature, View};

/// No further drop is read after so many items, which bounds the work of a command.
const ITEMS_READ_MAX: usize = DROPS_MAX * ITEMS_MAX;

/// The free units of open drops. Each drop is read once.
#[derive(Default)]
pub(super) struct OpenDrops {
    free: BTreeMap<DropId, BTreeMap<Good, u64>>,
    items_read: usize,
    reserved: BTreeMap<DropId, Wanted>,
}

impl OpenDrops {
    /// The drops that have free units of a good under any of its names, the oldest first.
    pub(super) fn with_free(&mut self, view: &dyn View, good: &Good) -> Result<Vec<(DropId, Good, u64)>, FatalError> {
        let mut found = Vec::new();
        for good in table::spellings(view, good)? {
            for id in table::drop_ids(view, &good, DropList::Open)? {
                let free = match self.free.entry(id) {
                    btree_map::Entry::Occupied(known) => known.into_mut(),
                    btree_map::Entry::Vacant(_) if self.items_read >= ITEMS_READ_MAX => continue,
                    btree_map::Entry::Vacant(unknown) => {
                        let free = unknown.insert(free_units(view, id)?);
                        self.items_read += free.len();
                        free
                    }
                };
                if let Some(units) = free.get(&good).filter(|units| **units > 0) {
                    found.push((id, good.clone(), *units));
                }
            }
        }
        found.sort();
        Ok(found)
    }

    /// Reserves up to `units` for the drop `own_id`, and returns how many there were.
    pub(super) fn reserve(
        &mut self,
        view: &dyn View,
        own_id: DropId,
        good: &Good,
        units: u64,
    ) -> Result<u64, FatalError> {
        let mut missing = units;
        for (id, good, free) in self.with_free(view, good)? {
            let taken = free.min(missing);
            if id == own_id || taken == 0 {
                continue;
            }
            missing -= taken;
            self.free.entry(id).or_default().insert(good.clone(), free - taken);
            *self.reserved.entry(id).or_default().entry(good).or_default() += taken;
        }
        Ok(units - missing)
    }

    /// The reserved units, by their drops.
    pub(super) fn as_loans(&self) -> Vec<Loan> {
        let mut loans = Vec::new();
        for (id, wanted) in &self.reserved {
            for (good, units) in wanted {
                loans.push(Loan { lender_id: *id, good: good.clone(), units: *units });
            }
        }
        loans
    }

    /// Takes the reserved units out of their drops.
    pub(super) fn take(self, tx: &mut Tx, entry: &Entry) -> Result<(), FatalError> {
        for (id, mut wanted) in self.reserved {
            take::from_drop(tx, entry, id, &mut wanted, None)?;
        }
        Ok(())
    }

    /// As [`take`](Self::take), but a drop that is only planned keeps listing its units, and awaits what will be left.
    /// Returns what the other drops have given.
    pub(super) fn take_ahead_of_plans(self, tx: &mut Tx, entry: &Entry) -> Result<Vec<Loan>, FatalError> {
        let mut loans = self.as_loans();
        for (id, mut wanted) in self.reserved {
            let source = table::main_drop(tx, id)?;
            if !drops::is_still_planned(tx, &source, entry.now)? {
                take::from_drop(tx, entry, id, &mut wanted, None)?;
                continue;
            }

            let mut given = BTreeMap::new();
            for lot in Record::of(tx, &source)?.lots {
                let Some(missing) = wanted.get_mut(&lot.good) else { continue };
                let units = lot.units.available.min(*missing);
                *missing -= units;
                given.insert(lot.sku, units);
            }
            drops::give_way(tx, entry, &source, given)?;
            recount::recount(tx, entry, id, Removed::Taken)?;
            loans.retain(|loan| loan.lender_id != id);
        }
        Ok(loans)
    }
}

fn free_units(view: &dyn View, id: DropId) -> Result<BTreeMap<Good, u64>, FatalError> {
    // Those who have joined a waiting room would otherwise wait for nothing.
    let main = table::main_drop(view, id)?;
    if drops::has_room_entrants(view, &main)? {
        return Ok(BTreeMap::new());
    }

    // The fresh goods of a planned drop are not made yet.
    let mut free = swap::spare_units(view, id)?;
    if main.stage() == Stage::Upcoming && Feature::StatedReturns.is_active(view)? {
        for (_, units) in free.iter_mut().filter(|(good, _)| main.is_fresh(good.product_id)) {
            *units = 0;
        }
    }
    Ok(free)
}
