//! The rows that follow from the slot of an order: its booking, which capacities count, and its reminder. An order from
//! before has no booking until it changes or its drop gets a capacity.

use super::{Order, Status, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{DAY_MS, Entry, FatalError, Feature, Timestamp, View};

fn booking_key(order: &Order) -> Option<Vec<u8>> {
    let starts_at = order.slot()?.starts_at.0.to_be_bytes();
    Some(keys::key(keys::PICKUP_BOOKING, &[&order.drop_id.bytes(), &starts_at, &order.id.bytes()]))
}

fn reminder_time(order: &Order) -> Option<Timestamp> {
    order.slot()?.starts_at.0.checked_sub(DAY_MS).map(Timestamp)
}

/// The key of the reminder that an order may have.
pub(crate) fn reminder_key(order: &Order) -> Option<Vec<u8>> {
    Some(keys::key(keys::PICKUP_REMINDER, &[&reminder_time(order)?.0.to_be_bytes(), &order.id.bytes()]))
}

/// The key of an order's booking, if it takes room in a slot.
pub(crate) fn expected_booking(order: &Order) -> Option<Vec<u8>> {
    let is_open = matches!(order.status, Status::Reserved | Status::Paying | Status::Confirmed);
    booking_key(order).filter(|_| is_open && order.units_left() > 0)
}

/// Writes or deletes the booking. Storing an order does this, so that no change of its status can forget it.
#[inline]
pub(crate) fn update_booking(tx: &mut Tx, order: &Order) {
    if order.pickup.is_none() || !tx.has(Feature::PickupChanges) {
        return;
    }
    if let Some(key) = expected_booking(order) {
        tx.put_empty(key);
    } else if let Some(key) = booking_key(order) {
        tx.delete(key);
    }
}

/// Deletes both rows of an order that is about to get another slot, or an address.
pub(super) fn leave_slot(tx: &mut Tx, order: &Order) {
    if tx.has(Feature::PickupChanges) {
        booking_key(order).into_iter().chain(reminder_key(order)).for_each(|key| tx.delete(key));
    }
}

/// Schedules the reminder of a confirmed order. Within the last day none is needed: the buyer has just seen the time.
pub(super) fn schedule_reminder(tx: &mut Tx, entry: &Entry, order: &Order) {
    let is_ahead = reminder_time(order).is_some_and(|at| at > entry.now);
    if tx.has(Feature::PickupChanges)
        && is_ahead
        && order.status == Status::Confirmed
        && let Some(key) = reminder_key(order)
    {
        tx.put_empty(key);
    }
}

/// The first reminder that is due at `now`: its key and its order.
pub(crate) fn first_due_reminder(view: &dyn View, now: Timestamp) -> Result<Option<(Vec<u8>, Order)>, FatalError> {
    let end = keys::key(keys::PICKUP_REMINDER, &[&now.after_ms(1).0.to_be_bytes()]);
    let Some((key, _)) = view.scan(&[keys::PICKUP_REMINDER], &end, ScanOrder::Forward, 1)?.pop() else {
        return Ok(None);
    };
    let order = table::get_indexed(view, keys::id_at(&key, 9))?;
    Ok(Some((key, order)))
}
