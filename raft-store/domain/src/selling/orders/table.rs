//! Row keys and typed reads.

use super::{Order, Status, id_filter};
use crate::foundation::transaction::{DueRow, Tx};
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, Entry, FatalError, OrderId, Timestamp, View};

pub(super) fn order_key(id: OrderId) -> [u8; 17] {
    keys::of_id(keys::ORDER, id.bytes())
}

pub(super) fn put(tx: &mut Tx, order: &Order) {
    put_internal_change(tx, order);
    super::bookings::update_booking(tx, order);
    if order.status.is_paid() {
        tx.sale_changed(order.id);
    }
}

/// Stores an order of which nothing visible has changed.
pub(super) fn put_internal_change(tx: &mut Tx, order: &Order) {
    tx.put(order_key(order.id), order);
}

/// Stores a new order and its index rows.
pub(super) fn insert(tx: &mut Tx, entry: &Entry, order: &Order) {
    let id = order.id.bytes();
    id_filter::observe(tx, order.id);
    put(tx, order);
    tx.put_empty(keys::of_ids(keys::ORDER_BY_BUYER, order.buyer_id.bytes(), id));
    tx.append(keys::of_id_at(keys::ORDER_BY_DROP, order.drop_id.bytes(), entry.index), &id);
    schedule_hold_check(tx, entry, order.id, order.hold_expires_at);
}

/// Stores an order that has another buyer than `before`.
pub(super) fn put_for_new_buyer(tx: &mut Tx, order: &Order, before: AccountId) {
    put(tx, order);
    tx.delete(keys::of_ids(keys::ORDER_BY_BUYER, before.bytes(), order.id.bytes()));
    tx.put_empty(keys::of_ids(keys::ORDER_BY_BUYER, order.buyer_id.bytes(), order.id.bytes()));
}

/// Schedules a check of an order's hold.
pub(crate) fn schedule_hold_check(tx: &mut Tx, entry: &Entry, id: OrderId, at: Timestamp) {
    tx.append(keys::of_time_at(keys::HOLD_DUE, at, entry.index), &id.bytes());
}

/// The order with this id.
pub fn get(view: &dyn View, id: OrderId) -> Result<Option<Order>, FatalError> {
    rows::read_row(view, &order_key(id), "an order")
}

/// The order as it was when it was placed, but without its metadata.
pub(crate) fn as_placed(view: &dyn View, id: OrderId) -> Result<Order, FatalError> {
    let mut order =
        get(view, id)?.ok_or_else(|| FatalError::new("reading a placed order", format!("{id} does not exist")))?;
    let has_physical_items = order.has_physical_items();
    let is_delivered = order.shipping.is_some() || order.pickup.is_some();
    let held_rate = rate_of_first_hold(&order);
    if let Some(placed) = order.placed_line.take() {
        order.set_lines(vec![*placed]);
    }
    // Since then the buyer may have chosen pickup instead of shipping, or removed all that needed either.
    let has_lost_rate = held_rate.is_none() && !is_delivered;
    let needs_drop = has_lost_rate || order.pickup.is_some() || !has_physical_items || order.no_shipping.is_some();
    let drop = if needs_drop { crate::selling::drops::get(view, order.drop_id)? } else { None };
    let is_pickup_only = drop.as_ref().is_some_and(|drop| drop.requires_pickup([order.no_shipping]));
    let ships = !is_pickup_only
        && order.no_shipping.is_none()
        && (is_delivered || drop.as_ref().is_some_and(|drop| drop.ships()));
    if ships {
        order.added_tax_rate = None;
    } else if let Some(rate) = held_rate {
        order.added_tax_rate = if rate > 0 { Some(rate) } else { None };
    } else if let Some(drop) = &drop {
        order.shipping = None;
        order.set_rate_of_hold(drop);
    }
    Ok(Order {
        buyer_id: order.first_buyer_id(),
        status: Status::Reserved,
        version: order.placed_index,
        extended_to: None,
        shipping: ships.then(Box::default),
        pickup: is_pickup_only.then(Box::default),
        refunded_units: None,
        restocked_units: None,
        withdrawn_at: None,
        claims: None,
        unpaid: None,
        more_lines: None,
        withdrawn_units: None,
        delivered_units: None,
        metadata: None,
        stored_bill: None,
        placed_by: None,
        discount: None,
        ..order
    })
}

/// The rate that is added to the item with which an order was placed, if the order still shows it. The drop's rate may have
/// been corrected since.
fn rate_of_first_hold(order: &Order) -> Option<u32> {
    if order.shipping.is_some() {
        return None;
    }
    let Some(bill) = order.stored_bill.as_ref().filter(|bill| bill.terms.adds_tax) else {
        return Some(order.added_tax_rate.unwrap_or(0));
    };

    let sku = order.as_first_held().sku;
    let (_, billed) = order.lines().zip(&bill.lines).find(|(line, _)| line.sku == sku)?;
    Some(billed.charge.rate)
}

/// At most `limit` orders of a buyer, newest first, older than `before`.
pub fn of_buyer(
    view: &dyn View,
    buyer: AccountId,
    before: Option<OrderId>,
    limit: usize,
) -> Result<Vec<Order>, FatalError> {
    of_buyer_within(view, buyer, before, limit, |_| 1)
}

/// [`of_buyer`], up to the order with which their costs reach the budget. Each costs at least 1.
pub(super) fn of_buyer_within(
    view: &dyn View,
    buyer: AccountId,
    before: Option<OrderId>,
    mut budget: usize,
    cost: impl Fn(&Order) -> usize,
) -> Result<Vec<Order>, FatalError> {
    let prefix = key(keys::ORDER_BY_BUYER, &[&buyer.bytes()]);
    let before = before.map(|id| id.bytes());
    let mut orders = Vec::new();
    // One scan is for many orders, since each one sorts the buyer's recent orders.
    for (row, _) in rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), budget)? {
        if budget == 0 {
            break;
        }
        let order = get_indexed(view, keys::id_at(&row, prefix.len()))?;
        budget = budget.saturating_sub(cost(&order));
        orders.push(order);
    }
    Ok(orders)
}

/// At most `limit` of a buyer's most recent orders. Only for reads: see [`View::recent`].
pub fn recent(view: &dyn View, buyer: AccountId, limit: usize) -> Result<Vec<Order>, FatalError> {
    let group = keys::of_id(keys::ORDER_BY_BUYER, buyer.bytes());
    view.recent(&group, limit)?.iter().map(|(row, _)| get_indexed(view, keys::id_at(row, group.len()))).collect()
}

/// The position of an order within its drop: the log index of its entry, and its ordinal in that entry.
pub type Position = (u64, u32);

/// At most `limit` orders of a drop, newest first, older than `before`.
pub fn of_drop(
    view: &dyn View,
    drop: DropId,
    before: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, Order)>, FatalError> {
    of_drop_within(view, drop, before, limit, |_| 1)
}

/// [`of_drop`], up to the order with which their costs reach the budget. Each costs at least 1.
pub(super) fn of_drop_within(
    view: &dyn View,
    drop: DropId,
    before: Option<Position>,
    mut budget: usize,
    cost: impl Fn(&Order) -> usize,
) -> Result<Vec<(Position, Order)>, FatalError> {
    let prefix = key(keys::ORDER_BY_DROP, &[&drop.bytes()]);
    let (mut before_index, mut before_ordinal) = before.unwrap_or((u64::MAX, u32::MAX));
    let mut orders = Vec::new();
    loop {
        // The row at the index of `before` may have older orders, too.
        let to = [&prefix[..], &before_index.saturating_add(1).to_be_bytes()].concat();
        let remaining = budget.max(1);
        let rows = view.scan(&prefix, &to, ScanOrder::Backward, remaining)?;
        for (row, ids) in &rows {
            let index = keys::u64_at(row, prefix.len());
            let index =
                index.ok_or_else(|| FatalError::new("listing orders of a drop", "a key without a log index"))?;
            for (ordinal, id) in ids.as_chunks::<16>().0.iter().enumerate().rev() {
                let position = (index, ordinal as u32);
                if position < (before_index, before_ordinal) {
                    if budget == 0 {
                        return Ok(orders);
                    }
                    let order = get_indexed(view, keys::id_at(id, 0))?;
                    budget = budget.saturating_sub(cost(&order));
                    orders.push((position, order));
                }
            }
        }
        match rows.last().and_then(|(row, _)| keys::u64_at(row, prefix.len())) {
            Some(index) if rows.len() == remaining && index > 0 => {
                (before_index, before_ordinal) = (index - 1, u32::MAX)
            }
            _ => return Ok(orders),
        }
    }
}

/// The oldest row of holds that end by `now`, starting at `from`: its key, its time and its order ids.
pub(crate) fn first_due_hold(view: &dyn View, from: Timestamp, now: Timestamp) -> Result<Option<DueRow>, FatalError> {
    let start = key(keys::HOLD_DUE, &[&from.0.to_be_bytes()]);
    let end = key(keys::HOLD_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    let Some((row, ids)) = view.scan(&start, &end, ScanOrder::Forward, 1)?.pop() else { return Ok(None) };
    let time = keys::u64_at(&row, 1).ok_or_else(|| FatalError::new("reading due holds", "a key without a time"))?;
    Ok(Some((row, Timestamp(time), ids)))
}

/// Whether an order of the drop was placed by the entry at `from` or a later one.
pub(crate) fn any_placed_from(view: &dyn View, drop: DropId, from: u64) -> Result<bool, FatalError> {
    Ok(!placed_from(view, drop, from, 1)?.is_empty())
}

/// At most `limit` rows of orders by log entry, from the entry at `from` on: its index, and the ids of its orders.
pub(super) fn placed_from(
    view: &dyn View,
    drop: DropId,
    from: u64,
    limit: usize,
) -> Result<Vec<(u64, Vec<u8>)>, FatalError> {
    let end = keys::prefix_end(&keys::of_id(keys::ORDER_BY_DROP, drop.bytes()));
    let rows = view.scan(&keys::of_id_at(keys::ORDER_BY_DROP, drop.bytes(), from), &end, ScanOrder::Forward, limit)?;
    let error = || FatalError::new("listing orders of a drop", "a key without a log index");
    rows.into_iter().map(|(row, ids)| Ok((keys::u64_at(&row, 17).ok_or_else(error)?, ids))).collect()
}

pub(super) fn get_indexed(view: &dyn View, id: Option<[u8; 16]>) -> Result<Order, FatalError> {
    let id =
        id.map(OrderId::from_bytes).ok_or_else(|| FatalError::new("reading an index", "a key without an order id"))?;
    get(view, id)?.ok_or_else(|| FatalError::new("reading an index", format!("{id} does not exist")))
}

/// Every order, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<Order>, FatalError> {
    view.scan(&[keys::ORDER], &[keys::ORDER + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(_, bytes)| codec::decode(bytes, "an order"))
        .collect()
}
