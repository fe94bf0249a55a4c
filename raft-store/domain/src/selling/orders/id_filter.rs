//! Checks whether an order id is taken, mostly without reading from disk.
//!
//! Ids begin with their creation time, and the state has the greatest one, so a greater id is free. Late ids are looked
//! up. If a node's clock was ahead once, all ids are looked up until the time has caught up; the result is the same.

use super::table;
use crate::foundation::transaction::Tx;
use crate::{FatalError, OrderId, View};

/// The greatest order ids.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NewestOrderIds {
    /// Of all stored orders.
    pub stored: OrderId,
    /// Including the current apply batch.
    pub applied: OrderId,
}

/// Whether the order id is taken.
pub(crate) fn is_taken(tx: &Tx, id: OrderId) -> Result<bool, FatalError> {
    let key = table::order_key(id);
    if id > tx.newest_order_ids.applied {
        return Ok(false);
    }
    if id > tx.newest_order_ids.stored {
        return Ok(tx.is_pending(&key));
    }
    let mut found = false;
    tx.read(&key, &mut |_| found = true)?;
    Ok(found)
}

/// Records the id of a placed order. After a rollback it stays recorded, which only causes unnecessary lookups.
pub(super) fn observe(tx: &mut Tx, id: OrderId) {
    tx.newest_order_ids.applied = tx.newest_order_ids.applied.max(id);
}
