//! Counts the drops from before state version 7, oldest first, one in each step. It changes no drop.
//!
//! A quantity that a seller typed may have included the leftovers of earlier drops. The backfill assumes that it did, which
//! gives the lower count, and asks the seller to check.

use super::recount::{self, Removed};
use super::types::{Record, Tally, Units};
use super::{Good, Reader, is_ready, pieces, table};
use crate::foundation::transaction::Tx;
use crate::selling::drops::{self, Drop, MovedItem};
use crate::storage::index_progress::{self, ShelfProgress};
use crate::storage::keys;
use crate::{Entry, FatalError, Feature, View};

/// A seller raised the quantity of a refunded piece when it came back. More units than these are a batch instead.
const PIECE_QUANTITY_MAX: u64 = 3;

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::Shelf.is_active(view)? && !is_ready(view)?)
}

/// Called when a state version is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_backfill_if_empty(tx: &mut Tx) -> Result<(), FatalError> {
    if needs_backfill(tx)? && drops::list_after(tx, None, 1)?.is_empty() {
        tx.put(keys::SHELF_BACKFILL, &ShelfProgress { last: None, is_done: true });
    }
    Ok(())
}

/// Counts the next drop, and returns the cost of that, at least 1. Earlier writes are flushed: only for ticks.
pub(crate) fn backfill(tx: &mut Tx, entry: &Entry) -> Result<usize, FatalError> {
    let last = index_progress::shelf_progress(tx)?.last;
    let next = drops::list_after(tx, last, 1)?.pop();
    tx.put(keys::SHELF_BACKFILL, &ShelfProgress { last: next.as_ref().map(|drop| drop.id), is_done: next.is_none() });
    let Some(drop) = next.filter(|drop| drop.main_drop_id.is_none()) else { return Ok(1) };

    let record = Record::of(tx, &drop)?;
    let mut shelves = Reader::new(tx);
    let mut listings = Vec::new();
    for (good, units) in record.by_good() {
        let mut items = record.lots.iter().enumerate().filter(|(_, lot)| lot.good == good);
        let moved = items.find_map(|(index, _)| drop.moved_item(index));
        listings.push(Listing {
            earlier: table::tally(tx, &good)?,
            was_piece: shelves.is_one_off(&good)?,
            good,
            units,
            moved,
        });
    }

    recount::store(tx, entry, &drop, &Record::default(), &record, Removed::Taken)?;
    tx.flush();

    let mut refunds = pieces::Refunds::default();
    if !drop.is_timed_edition() {
        for listing in &listings {
            listing.remove_doubles(tx, &drop, &mut refunds)?;
        }
    }
    Ok(1 + record.lots.len() + refunds.orders_read)
}

/// A good in the drop that is being counted.
struct Listing {
    good: Good,
    units: Units,
    /// What later drops have taken.
    moved: Option<MovedItem>,
    /// The tally of the older drops.
    earlier: Tally,
    was_piece: bool,
}

impl Listing {
    /// Takes the units out of the tally that it may have twice, now that it includes this drop.
    fn remove_doubles(&self, tx: &mut Tx, drop: &Drop, refunds: &mut pieces::Refunds) -> Result<(), FatalError> {
        let mut quantity = self.units.total() + self.moved.map_or(0, |moved| moved.units);
        let mut came_back = 0;
        if (2..=PIECE_QUANTITY_MAX).contains(&quantity)
            && self.units.sold + 1 >= quantity
            && refunds.units_kept(tx, drop.id, &self.good)? == Some(self.units.sold + 1 - quantity)
        {
            came_back = quantity - 1;
            quantity = 1;
        }

        let has_chosen_leftovers = self.earlier.moved_to == Some(drop.id);
        let mut doubles = if has_chosen_leftovers { 0 } else { self.earlier.on_shelf().min(quantity) };
        let mut doubted_in = self.earlier.doubted_in.clone();

        // An older drop can have got the piece from this one, as long as it was selling.
        if self.was_piece && quantity == 1 && doubles == 0 && !has_chosen_leftovers {
            let doubted = pieces::drops_to_doubt(tx, &self.good, self.earlier.last_sold_in, drop.id)?;
            let has_outlasted = match doubted.first().copied() {
                Some(id) if self.units.left > 0 => {
                    let older = table::main_drop(tx, id)?;
                    older.stage() != drops::Stage::Ended || older.version > drop.version
                }
                _ => false,
            };
            if has_outlasted {
                doubles = 1;
            } else {
                doubted_in = doubted;
            }
        }

        table::change_tally(tx, drop.creator_id, &self.good, |tally| {
            tally.returned += came_back;
            tally.doubt(doubles);
            tally.doubted_in = doubted_in;
            if let Some(moved) = self.moved {
                tally.moved_to = Some(moved.drop_id);
            }
        })
    }
}
