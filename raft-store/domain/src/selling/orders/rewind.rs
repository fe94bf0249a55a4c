//! Holds when the time is set back.

use std::collections::BTreeSet;

use super::{Order, Status, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::values::time::Rewind;
use crate::{Entry, FatalError, OrderId, Timestamp, View};

/// Gives each open hold the time that it had left, and returns their orders. No check is scheduled before `from`.
pub(crate) fn rewind_holds(
    tx: &mut Tx,
    entry: &Entry,
    from: Timestamp,
    rewind: Rewind,
) -> Result<Vec<OrderId>, FatalError> {
    let first = keys::of_time_at(keys::HOLD_DUE, from, 0);
    let mut ids = BTreeSet::new();
    for (row, listed) in tx.scan(&first, &[keys::HOLD_DUE + 1], ScanOrder::Forward, usize::MAX)? {
        ids.extend(listed.as_chunks::<16>().0.iter().map(|id| keys::id_at(id, 0)));
        tx.delete(row);
    }
    tx.flush();
    let mut open = Vec::new();
    for id in ids {
        let order = table::get_indexed(tx, id)?;
        if matches!(order.status, Status::Reserved | Status::Paying) {
            let mut order = Order {
                hold_expires_at: rewind.deadline(order.hold_expires_at),
                extended_to: order.extended_to.map(|at| rewind.deadline(at)),
                version: entry.index,
                ..order
            };
            if let Some(returned) = order.unpaid.as_mut().and_then(|unpaid| unpaid.returned_time.as_mut()) {
                returned.counted_until = rewind.to;
            }
            table::put(tx, &order);
            table::schedule_hold_check(tx, entry, order.id, order.held_until());
            tx.flush();
            open.push(order.id);
        }
    }
    Ok(open)
}
