//! Items that go from one unpaid offer to the next, and what their seller can do about it.
//!
//! Such an item is always held, so its quantity cannot be lowered. The seller can take it off sale, which sets its units aside
//! as they come back, or close its waitlist, which puts them on general sale. Neither touches an open order.

use std::collections::BTreeSet;

use minicbor::{Decode, Encode};

use super::{Drop, cache, table, waitlist_link};
use crate::foundation::transaction::Tx;
use crate::notifying::updates;
use crate::storage::{keys, rows};
use crate::{DAY_MS, DropId, Entry, FatalError, Feature, Timestamp};

/// The seller is told when each unsold unit of an item was offered this many times without any sale.
const OFFERS_UNTIL_ALERT: u64 = 3;

/// Items are named by their indices in the stock.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct BlockedItems {
    /// The items whose offers have ended unpaid again and again.
    #[n(0)]
    pub unpaid: BTreeSet<u16>,
    /// When the seller was last told of those.
    #[n(1)]
    pub told_at: Option<Timestamp>,
    #[n(2)]
    pub off_sale: BTreeSet<u16>,
    #[n(3)]
    pub closed_waitlists: BTreeSet<u16>,
}

/// The row of an item.
#[derive(Default, Encode, Decode)]
struct UnpaidOffers {
    /// The units that were offered in vain.
    #[n(0)]
    units: u64,
    /// The item's sold units at that time. Comparing them saves each sale a write.
    #[n(1)]
    sold: u64,
}

impl Drop {
    pub fn is_waitlist_closed(&self, item: u16) -> bool {
        self.blocked_items.as_ref().is_some_and(|blocked| blocked.closed_waitlists.contains(&item))
    }

    /// Whether an item with a quantity is off sale. In a timed edition the stock says that.
    pub(crate) fn is_off_sale(&self, item: u16) -> bool {
        self.blocked_items.as_ref().is_some_and(|blocked| blocked.off_sale.contains(&item))
    }

    pub(super) fn set_off_sale(&mut self, item: u16, is_off_sale: bool) {
        if is_off_sale {
            self.blocked_items.get_or_insert_default().off_sale.insert(item);
        } else if let Some(blocked) = &mut self.blocked_items {
            blocked.off_sale.remove(&item);
        }
    }

    pub(super) fn set_waitlist_closed(&mut self, item: u16, is_closed: bool) {
        if is_closed {
            self.blocked_items.get_or_insert_default().closed_waitlists.insert(item);
        } else if let Some(blocked) = &mut self.blocked_items {
            blocked.closed_waitlists.remove(&item);
        }
    }
}

/// Counts offered units that have just come back unpaid. Emits `ForCreator`, at most once a day for each drop.
pub(crate) fn count_unpaid_offer(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    item: u16,
    units: u32,
) -> Result<(), FatalError> {
    if !tx.has(Feature::BlockedItems) {
        return Ok(());
    }

    let before = waitlist_link::get_existing(tx, id)?;
    if before.is_off_sale(item) || before.is_waitlist_closed(item) || before.is_item_marked(item.into()) {
        return Ok(());
    }

    let counts = &cache::stock(tx, id)?.0[usize::from(item)];
    let sold = counts.sold;
    let unsold = (counts.available + counts.held).max(1);

    let key = keys::key(keys::UNPAID_OFFERS, &[&id.bytes(), &item.to_be_bytes()]);
    let mut offers: UnpaidOffers = rows::read_row(tx, &key, "the unpaid offers of an item")?.unwrap_or_default();
    if offers.sold != sold {
        offers = UnpaidOffers { units: 0, sold };
    }
    offers.units += u64::from(units).min(unsold);

    if offers.units >= OFFERS_UNTIL_ALERT * unsold && report(tx, entry, &before, item)? {
        offers.units = 0;
    }
    tx.put(key, &offers);
    Ok(())
}

/// Marks an item, and returns whether its seller was told.
fn report(tx: &mut Tx, entry: &Entry, before: &Drop, item: u16) -> Result<bool, FatalError> {
    let mut blocked = before.blocked_items.clone().unwrap_or_default();
    let is_new = blocked.unpaid.insert(item);

    // The time may have been set back since.
    let is_told = blocked.told_at.is_none_or(|at| at.0.abs_diff(entry.now.0) >= DAY_MS);
    if is_told {
        blocked.told_at = Some(entry.now);
        updates::tell_of_unpaid_offers(tx, before.id, before.creator_id)?;
    }

    if is_new || is_told {
        table::put(tx, &Drop { blocked_items: Some(blocked), version: entry.index, ..before.clone() }, Some(before));
    }
    Ok(is_told)
}
