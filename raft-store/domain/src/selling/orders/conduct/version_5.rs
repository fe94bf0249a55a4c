//! Unpaid holds up to state version 5, in which a hold counts however soon it ends, and whoever ends it.
//!
//! Released logs are replayed with these rules, so they never change.

use super::{lapses, record_lapse, sold_out_item, sold_out_items};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::selling::orders::Order;
use crate::{AccountId, Entry, FatalError, Feature, Timestamp, View};

pub(super) fn record_unpaid_end(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    if !tx.has(Feature::HoldLimits) {
        return Ok(());
    }

    let items = sold_out_items(tx, order)?;
    record_lapse(tx, entry, order, items)
}

/// Units that are removed from a cart count at once.
pub(super) fn record_removal(tx: &mut Tx, entry: &Entry, order: &Order, sku: &str) -> Result<(), FatalError> {
    if !tx.has(Feature::HoldLimits) {
        return Ok(());
    }

    let Some(item) = sold_out_item(tx, order.drop_id, sku)? else { return Ok(()) };
    record_lapse(tx, entry, order, vec![item])
}

/// A waiter who has released units of this item since they joined gets no offer, even if their wait is 0. Otherwise an
/// account could prolong its hold by queueing for its own units.
pub(super) fn wait_ms_of_waiter(
    view: &dyn View,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
    item: u16,
    joined_at: Timestamp,
) -> Result<Option<u64>, FatalError> {
    let Some(lapses) = lapses(view, account, drop.id)? else { return Ok(None) };

    let is_waiting = lapses.waits_until > entry.now;
    let was_of_item = lapses.item == item || lapses.more_items.as_ref().is_some_and(|more| more.contains(&item));
    let has_released_item = was_of_item && lapses.at >= joined_at;
    if is_waiting || has_released_item {
        return Ok(Some(lapses.wait_ms(entry)));
    }
    Ok(None)
}
