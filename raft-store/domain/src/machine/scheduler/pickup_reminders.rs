//! Reminds buyers of their pickup, a day before it.

use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::selling::{drops, orders, sales};
use crate::{Entry, FatalError};

/// Sends the first due reminder, unless there is nothing to pick up any more. Returns the cost, or 0 if none is due.
pub(super) fn send_first(tx: &mut Tx, entry: &Entry) -> Result<usize, FatalError> {
    let Some((key, order)) = orders::first_due_reminder(tx, entry.now)? else { return Ok(0) };
    tx.delete(key);
    if let Some(drop) = drops::get_cached(tx, order.drop_id)?
        && order.slot().is_some_and(|slot| slot.starts_at > entry.now && drop.offers_slot(slot))
        && drop.phase != drops::Phase::Cancelled
        && !drops::is_taken_down(tx, &drop)?
        && sales::is_expected_for_pickup(tx, &order)?
    {
        updates::tell(tx, order.drop_id, order.buyer_id, Some(order.id), Reason::PickupSoon)?;
    }
    Ok(orders::cost(tx, &order))
}
