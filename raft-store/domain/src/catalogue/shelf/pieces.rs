//! A drop gets one unit of a one-off piece, and the command does not say where from.
//!
//! The unit is that piece if the seller can have it in hand. Otherwise it is a second one, but the shelf doubts that.

use std::collections::{BTreeMap, BTreeSet};

use super::read::{self, ORDERS_MAX};
use super::recount::{self, Removed};
use super::table::{self, DropList};
use super::types::Record;
use super::{DROPS_MAX, Good};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::selling::orders::Status;
use crate::{DropId, Entry, FatalError, View};

/// Puts the pieces for these items of a stored record on the shelf, if they were gone or refunded. Returns the items whose
/// piece is on the shelf then.
pub(super) fn gather(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    record: &Record,
    items: &[usize],
) -> Result<Vec<usize>, FatalError> {
    let pieces: BTreeMap<&Good, usize> = items.iter().map(|index| (&record.lots[*index].good, *index)).collect();

    let mut open = BTreeSet::new();
    for good in pieces.keys() {
        open.extend(other_open_drop(tx, good, drop.id)?);
    }
    for id in open.into_iter().take(table::open_drops_max(tx)?) {
        recount::recount(tx, entry, id, Removed::Gone)?;
    }

    let mut refunds = Refunds::default();
    let mut gathered = Vec::new();
    for (good, index) in pieces {
        let tally = table::tally(tx, good)?;
        let sold_in = if tally.sold() > 0 { tally.last_sold_in } else { None };
        let is_refunded = match sold_in {
            Some(id) => refunds.units_kept(tx, id, good)? == Some(0),
            None => false,
        };

        if tally.on_shelf() > 0 {
            gathered.push(index);
        } else if tally.gone > 0 || is_refunded {
            table::change_tally(tx, drop.creator_id, good, |tally| tally.take_back(1))?;
            gathered.push(index);
        } else {
            let doubted_in = drops_to_doubt(tx, good, sold_in, drop.id)?;
            table::change_tally(tx, drop.creator_id, good, |tally| tally.doubted_in = doubted_in)?;
        }
    }
    Ok(gathered)
}

/// The drop that had a piece when a second drop got it, followed by the second one unless the piece was sold by then.
pub(super) fn drops_to_doubt(
    view: &dyn View,
    good: &Good,
    sold_in: Option<DropId>,
    second_id: DropId,
) -> Result<Vec<DropId>, FatalError> {
    match other_open_drop(view, good, second_id)? {
        Some(first_id) => Ok(vec![first_id, second_id]),
        None => Ok(sold_in.into_iter().filter(|id| *id != second_id).collect()),
    }
}

fn other_open_drop(view: &dyn View, good: &Good, own_id: DropId) -> Result<Option<DropId>, FatalError> {
    Ok(table::drop_ids(view, good, DropList::Open)?.into_iter().find(|id| *id != own_id))
}

/// Finds refunded units, which drops count as sold unless they were restocked. It reads orders, because the sales by item
/// lack the changes of the current entry.
#[derive(Default)]
pub(super) struct Refunds {
    kept: BTreeMap<DropId, BTreeMap<Good, u64>>,
    pub orders_read: usize,
}

impl Refunds {
    /// The units that the buyers of a counted drop have paid for and kept. `None` if that takes too much reading.
    pub(super) fn units_kept(&mut self, view: &dyn View, id: DropId, good: &Good) -> Result<Option<u64>, FatalError> {
        if let Some(kept) = self.kept.get(&id) {
            return Ok(kept.get(good).copied());
        }
        if self.orders_read >= ORDERS_MAX || self.kept.len() >= DROPS_MAX {
            return Ok(None);
        }

        let orders = read::newest_orders(view, id)?;
        self.orders_read += orders.len();
        if orders.len() >= ORDERS_MAX {
            return Ok(None);
        }

        let mut by_sku: BTreeMap<&str, u64> = BTreeMap::new();
        for line in orders.iter().filter(|order| order.status == Status::Confirmed).flat_map(|order| order.lines()) {
            *by_sku.entry(line.sku).or_default() += u64::from(line.units_left());
        }
        let kept = self.kept.entry(id).or_default();
        for lot in table::record(view, id)?.lots {
            *kept.entry(lot.good).or_default() += by_sku.get(lot.sku.as_str()).copied().unwrap_or_default();
        }
        Ok(kept.get(good).copied())
    }
}
