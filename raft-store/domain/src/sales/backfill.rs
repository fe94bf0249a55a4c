//! Adds the rows of orders that were paid before state version 4.

use minicbor::{Decode, Encode};

use crate::transaction::{self, Tx};
use crate::{FatalError, Feature, OrderId, View, keys, payments};

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The order that was processed last.
    #[n(0)]
    after: Option<OrderId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Progress, FatalError> {
    Ok(transaction::read_row(view, &[keys::SALE_BACKFILL], "the backfill of sales")?.unwrap_or_default())
}

/// Whether every paid order has its rows. Until then, lists and sums must not be shown.
pub fn is_complete(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view)?.is_done)
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::SalesIndex.is_active(view)? && !is_complete(view)?)
}

/// Called when state version 4 is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_backfill_if_empty(tx: &mut Tx) -> Result<(), FatalError> {
    if payments::list(tx, None, 1)?.is_empty() {
        tx.put([keys::SALE_BACKFILL], &Progress { after: None, is_done: true });
    }
    Ok(())
}

/// Processes at most `limit` orders, which must be at least 1, and returns their number, at least 1.
pub(crate) fn backfill(tx: &mut Tx, limit: usize) -> Result<usize, FatalError> {
    let page = payments::list(tx, progress(tx)?.after, limit)?;
    for (_, order) in page.iter().filter(|(_, order)| order.status.is_paid()) {
        tx.sale_changed(order.id);
    }
    let after = page.last().map(|(_, order)| order.id);
    tx.put([keys::SALE_BACKFILL], &Progress { after, is_done: page.len() < limit });
    Ok(page.len().max(1))
}
