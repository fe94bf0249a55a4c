//! Enters the orders that were charged before the journal began.

use minicbor::{Decode, Encode};

use crate::books::payments;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::storage::{keys, rows};
use crate::{FatalError, Feature, OrderId, View};

/// The most orders that one step reads.
const ORDERS_AT_ONCE: usize = 32;
/// What a row costs of a tick's budget. It is written after the tick, together with the order's sums.
const ROW_COST: usize = 4;

#[derive(Debug, Default, Encode, Decode)]
struct Progress {
    /// The order that was processed last.
    #[n(0)]
    after: Option<OrderId>,
    #[n(1)]
    is_done: bool,
}

fn progress(view: &dyn View) -> Result<Option<Progress>, FatalError> {
    rows::read_row(view, &keys::JOURNAL_BACKFILL, "the backfill of the journal")
}

/// Whether new payments are entered. That begins with the backfill, before which the leader stores the zones of all drops.
pub fn has_begun(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view)?.is_some())
}

/// Whether every charged order has its rows. Until then past months still grow, and must not be shown.
pub fn is_complete(view: &dyn View) -> Result<bool, FatalError> {
    Ok(progress(view)?.is_some_and(|progress| progress.is_done))
}

pub(crate) fn needs_backfill(view: &dyn View) -> Result<bool, FatalError> {
    Ok(Feature::Journal.is_active(view)? && !is_complete(view)?)
}

/// Called when a state version is activated, so that a new shop need not wait for a tick.
pub(crate) fn skip_backfill_if_empty(tx: &mut Tx) -> Result<(), FatalError> {
    if needs_backfill(tx)? && drops::list_after(tx, None, 1)?.is_empty() {
        tx.put(keys::JOURNAL_BACKFILL, &Progress { after: None, is_done: true });
    }
    Ok(())
}

/// Has the next orders entered until `budget` is spent, which must be at least 1. Returns their cost, at least 1.
pub(crate) fn backfill(tx: &mut Tx, budget: usize) -> Result<usize, FatalError> {
    let mut progress = progress(tx)?.unwrap_or_default();
    let page = payments::list(tx, progress.after, budget.min(ORDERS_AT_ONCE))?;
    progress.is_done = page.is_empty();

    let mut cost = 0;
    for (payment, order) in &page {
        cost += order.lines().count();
        for (charge, _) in super::charges(payment) {
            tx.sale_changed(order.id);
            cost += ROW_COST * (1 + charge.refunds.len());
        }

        progress.after = Some(order.id);
        if cost >= budget {
            break;
        }
    }

    tx.put(keys::JOURNAL_BACKFILL, &progress);
    Ok(cost.max(1))
}
