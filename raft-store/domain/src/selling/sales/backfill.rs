//! Adds the rows of orders that were paid before state version 4, and the items of those before version 6.

use minicbor::{Decode, Encode};

use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{FatalError, Feature, OrderId, View};

/// The most orders whose items are counted in one step. Each can have a hundred lines.
const ORDERS_AT_ONCE: usize = 32;

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The order that was processed last.
    #[n(0)]
    after: Option<OrderId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View, key: u8) -> Result<Progress, FatalError> {
    Ok(rows::read_row(view, &[key], "the backfill of sales")?.unwrap_or_default())
}

/// Whether every paid order has its rows. Until then, lists and sums must not be shown.
pub fn is_complete(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view, keys::SALE_BACKFILL)?.is_done)
}

/// Whether every paid order is in the sales by item.
pub(super) fn has_items(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view, keys::SALE_ITEM_BACKFILL)?.is_done)
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::SalesIndex.is_active(view)? && !is_complete(view)?
        || Feature::ItemSales.is_active(view)? && !has_items(view)?)
}

/// Called when a newer state version is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_backfill_if_empty(tx: &mut Tx, before: u32, version: u32) -> Result<(), FatalError> {
    for (feature, key) in [(Feature::SalesIndex, keys::SALE_BACKFILL), (Feature::ItemSales, keys::SALE_ITEM_BACKFILL)] {
        if !feature.is_in(before) && feature.is_in(version) && payments::list(tx, None, 1)?.is_empty() {
            tx.put([key], &Progress { after: None, is_done: true });
        }
    }
    Ok(())
}

/// Processes at most `limit` orders, which must be at least 1, and returns the cost of that, at least 1.
pub(crate) fn backfill(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let key = if is_complete(tx)? { keys::SALE_ITEM_BACKFILL } else { keys::SALE_BACKFILL };
    let counts_items = Feature::ItemSales.is_active(tx)?;
    let limit = if counts_items { limit.min(ORDERS_AT_ONCE) } else { limit };
    let page = payments::list(tx, progress(tx, key)?.after, limit)?;
    for (_, order) in page.iter().filter(|(_, order)| order.status.is_paid()) {
        tx.sale_changed(order.id);
    }
    let after = page.last().map(|(_, order)| order.id);
    tx.put([key], &Progress { after, is_done: page.len() < limit });
    let cost = if counts_items { page.iter().map(|(_, order)| order.lines().count()).sum() } else { page.len() };
    Ok(cost.max(1))
}
