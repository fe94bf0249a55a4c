//! Row keys and typed reads.

use std::collections::BTreeMap;

use super::types::FirstKeyDay;
use super::{CorrectionKind, Shipment, StoredAddress};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{self, Order};
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, FatalError, OrderId, View};

/// The number of an account's newest addresses that are read to find the parcels it waits for.
const AWAITED_MAX: usize = 64;
/// The number of them that are read to find one for the next order.
const LATEST_MAX: usize = 4;

fn address_key(order: &Order) -> [u8; 33] {
    keys::of_ids(keys::ADDRESS, order.buyer_id.bytes(), order.id.bytes())
}

fn day_key(day: u32, order: &Order) -> Vec<u8> {
    key(keys::ADDRESS_BY_DAY, &[&day.to_be_bytes(), &order.buyer_id.bytes(), &order.id.bytes()])
}

fn shipments_key(order: OrderId) -> [u8; 17] {
    keys::of_id(keys::SHIPMENTS, order.bytes())
}

fn first_key_day_key() -> Vec<u8> {
    key(keys::FIRST_ADDRESS_KEY_DAY, &[])
}

/// Stores, replaces or deletes the address of an order, with its index row; `before` is the stored one.
pub(super) fn put_address(tx: &mut Tx, order: &Order, before: Option<&StoredAddress>, address: Option<&StoredAddress>) {
    let day = |stored: &StoredAddress| stored.address.day;
    let (old, new) = (before.map(day), address.map(day));
    if old != new {
        if let Some(day) = old {
            tx.delete(day_key(day, order));
        }
        if let Some(day) = new {
            tx.put_empty(day_key(day, order));
        }
    }
    match address {
        Some(address) => tx.put(address_key(order), address),
        None => tx.delete(address_key(order)),
    }
}

/// Takes the address of an order from the guest that has given the order away, since addresses are stored by buyer.
pub(crate) fn follow_take_over(tx: &mut Tx, order: &Order, command: &orders::TakeOver) -> Result<(), FatalError> {
    let before = Order { buyer_id: command.guest_id, ..order.clone() };
    let Some(stored) = address(tx, &before)? else { return Ok(()) };

    put_address(tx, &before, Some(&stored), None);
    if command.kind != Some(orders::TakeOverKind::BareCart) {
        put_address(tx, order, None, Some(&stored));
    }
    Ok(())
}

pub(super) fn put_shipments(tx: &mut Tx, order: OrderId, shipments: Vec<Shipment>) {
    tx.put(shipments_key(order), &shipments);
}

pub(super) fn put_first_key_day(tx: &mut Tx, day: u32) {
    tx.put(first_key_day_key(), &FirstKeyDay { day });
}

/// The address of an order, or the name for its pickup, unless there is none or it was deleted.
pub fn address(view: &dyn View, order: &Order) -> Result<Option<StoredAddress>, FatalError> {
    rows::read_row(view, &address_key(order), "an address")
}

/// The address that an account gave last and that still exists: that of its newest order with one. Orders whose address
/// a seller has corrected, or that a stranger may have placed, are skipped, so that neither decides where the next order
/// goes.
pub fn latest_address(view: &dyn View, account: AccountId) -> Result<Option<(OrderId, StoredAddress)>, FatalError> {
    for (order, bytes) in newest_addresses(view, account, LATEST_MAX)? {
        let is_corrected = super::corrections(view, order)?.iter().any(|it| it.kind == CorrectionKind::Address);
        let placed = existing_order(view, order)?;
        // An order that is picked up has only a name.
        if placed.pickup.is_none() && !is_corrected && !orders::may_be_of_stranger(view, &placed)? {
            return Ok(Some((order, codec::decode(&bytes, "an address")?)));
        }
    }
    Ok(None)
}

/// At most `limit` encoded addresses of an account, newest order first.
fn newest_addresses(view: &dyn View, account: AccountId, limit: usize) -> Result<Vec<(OrderId, Vec<u8>)>, FatalError> {
    let rows = rows::rows_before(view, &keys::of_id(keys::ADDRESS, account.bytes()), None, limit)?;
    rows.into_iter().map(|(row, bytes)| Ok((order_at(&row, 17)?, bytes))).collect()
}

/// The drops whose goods an account waits for, each with the log index of its oldest such order, from its newest 64
/// addresses.
pub fn awaited_drops(view: &dyn View, account: AccountId) -> Result<Vec<(DropId, u64)>, FatalError> {
    let mut drops: BTreeMap<DropId, u64> = BTreeMap::new();
    for (id, _) in newest_addresses(view, account, AWAITED_MAX)? {
        let order = existing_order(view, id)?;
        if order.awaits_parcel() || order.awaits_pickup() {
            let oldest = drops.entry(order.drop_id).or_insert(order.placed_index);
            *oldest = order.placed_index.min(*oldest);
        }
    }
    Ok(drops.into_iter().collect())
}

/// The shipments of an order, in the order in which they were recorded.
pub fn shipments(view: &dyn View, order: OrderId) -> Result<Vec<Shipment>, FatalError> {
    Ok(rows::read_row(view, &shipments_key(order), "the shipments of an order")?.unwrap_or_default())
}

/// At most `limit` addresses whose key ends on `through` or before, the earliest first.
pub fn due_addresses(view: &dyn View, through: u32, limit: usize) -> Result<Vec<(Order, StoredAddress)>, FatalError> {
    let end = keys::prefix_end(&key(keys::ADDRESS_BY_DAY, &[&through.to_be_bytes()]));
    view.scan(&[keys::ADDRESS_BY_DAY], &end, ScanOrder::Forward, limit)?
        .iter()
        .map(|(row, _)| {
            let order = existing_order(view, order_at(row, 21)?)?;
            let stored = address(view, &order)?;
            let stored = stored
                .ok_or_else(|| FatalError::new("reading due addresses", format!("{} has no address", order.id)))?;
            Ok((order, stored))
        })
        .collect()
}

/// Keys of earlier days must be destroyed. 0 at first.
pub fn first_key_day(view: &dyn View) -> Result<u32, FatalError> {
    let stored: Option<FirstKeyDay> = rows::read_row(view, &first_key_day_key(), "the first day of address keys")?;
    Ok(stored.unwrap_or_default().day)
}

/// Every address with its buyer and order, for invariant checks.
pub(crate) fn all_addresses(view: &dyn View) -> Result<Vec<(AccountId, OrderId, StoredAddress)>, FatalError> {
    view.scan(&[keys::ADDRESS], &[keys::ADDRESS + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, bytes)| Ok((account_at(row, 1)?, order_at(row, 17)?, codec::decode(bytes, "an address")?)))
        .collect()
}

/// Every row of the index by day, for invariant checks.
pub(crate) fn all_days(view: &dyn View) -> Result<Vec<(u32, AccountId, OrderId)>, FatalError> {
    view.scan(&[keys::ADDRESS_BY_DAY], &[keys::ADDRESS_BY_DAY + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, _)| {
            let day = row.get(1..5).and_then(|bytes| bytes.try_into().ok()).map(u32::from_be_bytes);
            let day = day.ok_or_else(|| FatalError::new("reading addresses by day", "a key without a day"))?;
            Ok((day, account_at(row, 5)?, order_at(row, 21)?))
        })
        .collect()
}

/// The shipments of every order, for invariant checks.
pub(crate) fn all_shipments(view: &dyn View) -> Result<Vec<(OrderId, Vec<Shipment>)>, FatalError> {
    view.scan(&[keys::SHIPMENTS], &[keys::SHIPMENTS + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(row, bytes)| Ok((order_at(row, 1)?, codec::decode(bytes, "the shipments of an order")?)))
        .collect()
}

fn existing_order(view: &dyn View, id: OrderId) -> Result<Order, FatalError> {
    orders::get(view, id)?.ok_or_else(|| FatalError::new("reading addresses", format!("{id} does not exist")))
}

fn account_at(row: &[u8], at: usize) -> Result<AccountId, FatalError> {
    let id = keys::id_at(row, at).map(AccountId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading addresses", "a key without an account id"))
}

fn order_at(row: &[u8], at: usize) -> Result<OrderId, FatalError> {
    let id = keys::id_at(row, at).map(OrderId::from_bytes);
    id.ok_or_else(|| FatalError::new("reading addresses", "a key without an order id"))
}
