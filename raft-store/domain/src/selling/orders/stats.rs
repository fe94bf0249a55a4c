//! Order statistics of drops: totals, and sales per minute.
//!
//! Placing an order does not write these rows; later status changes do.

use minicbor::{Decode, Encode};

use super::{Order, Status};
use crate::foundation::transaction::Tx;
use crate::storage::view::ScanOrder;
use crate::storage::{codec, keys, rows};
use crate::{DropId, Entry, FatalError, MINUTE_MS, View};

/// Totals of the orders of a drop. Amounts are in minor units of its currency.
///
/// An order is counted by its first final status. A late charge, after the units were released, is refunded in full and
/// counted neither as revenue nor as refunded.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct DropStats {
    #[n(0)]
    pub confirmed_orders: u64,
    #[n(1)]
    pub confirmed_units: u64,
    /// The revenue of all confirmed orders, refunded or not.
    #[n(2)]
    pub revenue: u64,
    #[n(3)]
    pub failed_orders: u64,
    #[n(4)]
    pub expired_orders: u64,
    #[n(5)]
    pub cancelled_orders: u64,
    /// Confirmed orders that were refunded in full.
    #[n(6)]
    pub refunded_orders: u64,
    /// Their units, and those that were refunded while others were kept.
    #[n(7)]
    pub refunded_units: u64,
    /// The refunded part of the revenue.
    #[n(8)]
    pub refunded: u64,
}

/// Sales in one minute.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct MinuteBucket {
    #[n(0)]
    pub confirmed_orders: u64,
    #[n(1)]
    pub confirmed_units: u64,
    #[n(2)]
    pub revenue: u64,
}

fn stats_key(drop: DropId) -> [u8; 17] {
    keys::of_id(keys::DROP_STATS, drop.bytes())
}

fn minute_bucket_key(drop: DropId, minute: u64) -> [u8; 25] {
    keys::of_id_at(keys::DROP_MINUTE, drop.bytes(), minute)
}

/// The statistics of a drop.
pub fn stats(view: &dyn View, drop: DropId) -> Result<DropStats, FatalError> {
    Ok(rows::read_row(view, &stats_key(drop), "the statistics of a drop")?.unwrap_or_default())
}

/// At most `limit` minutes with sales, oldest first, from `from_minute` on, in minutes since the Unix epoch.
pub fn minute_buckets(
    view: &dyn View,
    drop: DropId,
    from_minute: u64,
    limit: usize,
) -> Result<Vec<(u64, MinuteBucket)>, FatalError> {
    let end = keys::prefix_end(&minute_buckets_prefix(drop));
    view.scan(&minute_bucket_key(drop, from_minute), &end, ScanOrder::Forward, limit)?
        .iter()
        .map(|(row, bytes)| {
            let minute = keys::u64_at(row, 17);
            let minute =
                minute.ok_or_else(|| FatalError::new("listing the sales of a drop", "a key without a minute"))?;
            Ok((minute, codec::decode(bytes, "the sales of a minute")?))
        })
        .collect()
}

fn minute_buckets_prefix(drop: DropId) -> [u8; 17] {
    keys::of_id(keys::DROP_MINUTE, drop.bytes())
}

/// Counts a confirmed order.
pub(super) fn record_sale(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    let (units, amount) = (u64::from(order.units()), order.amount().amount);
    let key = minute_bucket_key(order.drop_id, entry.now.0 / MINUTE_MS);
    let mut minute: MinuteBucket = rows::read_row(tx, &key, "the sales of a minute")?.unwrap_or_default();
    add(&mut minute.confirmed_orders, 1);
    add(&mut minute.confirmed_units, units);
    add(&mut minute.revenue, amount);
    tx.put(key, &minute);
    update(tx, order.drop_id, |stats| {
        add(&mut stats.confirmed_orders, 1);
        add(&mut stats.confirmed_units, units);
        add(&mut stats.revenue, amount);
    })
}

/// Counts an order whose units were released without a sale.
pub(super) fn record_unsold(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| match order.status {
        Status::Failed => add(&mut stats.failed_orders, 1),
        Status::Expired => add(&mut stats.expired_orders, 1),
        _ => add(&mut stats.cancelled_orders, 1),
    })
}

/// Reverts [`record_unsold`] for an expired order.
pub(super) fn revert_expiry(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| stats.expired_orders = stats.expired_orders.saturating_sub(1))
}

/// Counts a refund of a sold order.
pub(super) fn record_refund(tx: &mut Tx, order: &Order, amount: u64) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| add(&mut stats.refunded, amount))
}

/// Counts refunded units of an order that keeps others.
pub(super) fn record_refunded_units(tx: &mut Tx, order: &Order, units: u32) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| add(&mut stats.refunded_units, units.into()))
}

/// Counts a fully refunded order. Units that were refunded before are counted already.
pub(super) fn record_full_refund(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| {
        add(&mut stats.refunded_orders, 1);
        add(&mut stats.refunded_units, order.units_left().into());
    })
}

/// Reverts [`record_refund`].
pub(super) fn revert_refund(tx: &mut Tx, order: &Order, amount: u64) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| stats.refunded = stats.refunded.saturating_sub(amount))
}

/// Reverts [`record_full_refund`].
pub(super) fn revert_full_refund(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    update(tx, order.drop_id, |stats| {
        stats.refunded_orders = stats.refunded_orders.saturating_sub(1);
        stats.refunded_units = stats.refunded_units.saturating_sub(order.units_left().into());
    })
}

fn update(tx: &mut Tx, drop: DropId, change: impl FnOnce(&mut DropStats)) -> Result<(), FatalError> {
    let mut stats = stats(tx, drop)?;
    change(&mut stats);
    tx.put(stats_key(drop), &stats);
    Ok(())
}

/// Saturating: statistics must not stop a node.
fn add(count: &mut u64, more: u64) {
    *count = count.saturating_add(more);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::payments::Outcome;
    use crate::machine::state_machine::testing::{Machine, drop};

    #[test]
    fn orders_are_counted_by_their_first_final_status() {
        let mut machine = Machine::with_drop(20);
        machine.paid(1, 1, 2);
        machine.confirming(2, 2, 1);
        machine.report(2, Outcome::Canceled).expect("the attempt is current");
        machine.place(3, 3, 1).expect("there are twenty");
        machine.cancel(3, 3).expect("it is reserved");
        machine.place(4, 4, 1).expect("there are twenty");
        machine.now.0 += drop(1).hold_ms;
        machine.tick();
        machine.place(5, 5, 1).expect("there are twenty");
        let stats = stats(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail");
        let (confirmed_orders, confirmed_units, revenue) = (1, 2, 2 * 4_999);
        let (failed_orders, expired_orders, cancelled_orders) = (1, 1, 1);
        let sold = DropStats { confirmed_orders, confirmed_units, revenue, ..DropStats::default() };
        assert_eq!(stats, DropStats { failed_orders, expired_orders, cancelled_orders, ..sold });
    }

    #[test]
    fn sales_are_counted_per_minute() {
        let mut machine = Machine::with_drop(20);
        let start = machine.now.0 / MINUTE_MS;
        for order in 1..=4_u64 {
            machine.now.0 = (start + order / 2 * 3) * MINUTE_MS + order;
            machine.paid(order.into(), order.into(), 1);
        }
        let minutes = |from, limit| {
            let minutes =
                minute_buckets(&machine.view, drop(1).drop_id, from, limit).expect("in-memory reads do not fail");
            minutes.into_iter().map(|(at, minute)| (at - start, minute.confirmed_units)).collect::<Vec<_>>()
        };
        assert_eq!(minutes(0, 10), [(0, 1), (3, 2), (6, 1)]);
        assert_eq!((minutes(start + 1, 1), minutes(start + 7, 10)), (vec![(3, 2)], vec![]));
    }
}
