//! Row keys and typed reads.

use std::collections::BTreeMap;

use super::types::EndpointCleanup;
use super::{Delivery, DueDelivery, Endpoint, Position, RETENTION_MS};
use crate::foundation::transaction::{DueRow, Tx};
use crate::storage::keys::{self, key};
use crate::storage::view::{Row, ScanOrder};
use crate::storage::{codec, rows};
use crate::values::time::Rewind;
use crate::{AccountId, Entry, FatalError, Timestamp, View, WebhookId};

/// The length of a delivery key: the endpoint and the position of the event.
pub(super) const DELIVERY_KEY_BYTES: usize = 28;

fn endpoint_key(creator: AccountId, id: WebhookId) -> [u8; 33] {
    keys::of_ids(keys::WEBHOOK_ENDPOINT, creator.bytes(), id.bytes())
}

fn for_all_sellers_key(endpoint: &Endpoint) -> [u8; 33] {
    keys::of_ids(keys::WEBHOOK_FOR_ALL_SELLERS, endpoint.creator_id.bytes(), endpoint.id.bytes())
}

/// Identifies a delivery in row keys and in expiry rows.
fn encode_delivery_key(endpoint: WebhookId, (index, ordinal): Position) -> [u8; DELIVERY_KEY_BYTES] {
    let mut key = [0; DELIVERY_KEY_BYTES];
    key[..16].copy_from_slice(&endpoint.bytes());
    key[16..24].copy_from_slice(&index.to_be_bytes());
    key[24..].copy_from_slice(&ordinal.to_be_bytes());
    key
}

/// Decodes the delivery key at offset `at`.
pub(super) fn decode_delivery_key(bytes: &[u8], at: usize) -> Result<(WebhookId, Position), FatalError> {
    let ordinal =
        bytes.get(at + 24..at + DELIVERY_KEY_BYTES).and_then(|bytes| bytes.try_into().ok()).map(u32::from_be_bytes);
    match (keys::id_at(bytes, at), keys::u64_at(bytes, at + 16), ordinal) {
        (Some(id), Some(index), Some(ordinal)) => Ok((WebhookId::from_bytes(id), (index, ordinal))),
        _ => Err(FatalError::new("reading deliveries", "a key without a delivery")),
    }
}

fn row_key(endpoint: WebhookId, position: Position) -> Vec<u8> {
    key(keys::WEBHOOK_DELIVERY, &[&encode_delivery_key(endpoint, position)])
}

fn due_key(at: Timestamp, endpoint: WebhookId, position: Position) -> Vec<u8> {
    key(keys::WEBHOOK_DUE, &[&at.0.to_be_bytes(), &encode_delivery_key(endpoint, position)])
}

fn expiry_key(at: Timestamp, index: u64) -> [u8; 17] {
    keys::of_time_at(keys::WEBHOOK_EXPIRY, at, index)
}

fn cleanup_key(endpoint: WebhookId) -> [u8; 17] {
    keys::of_id(keys::WEBHOOK_CLEANUP, endpoint.bytes())
}

fn cursor_key() -> Vec<u8> {
    key(keys::WEBHOOK_CURSOR, &[])
}

pub(super) fn put_endpoint(tx: &mut Tx, endpoint: &Endpoint) {
    tx.put(endpoint_key(endpoint.creator_id, endpoint.id), endpoint);
    if endpoint.is_for_all_sellers() {
        tx.put_empty(for_all_sellers_key(endpoint));
    }
}

pub(super) fn delete_endpoint(tx: &mut Tx, endpoint: &Endpoint) {
    tx.delete(endpoint_key(endpoint.creator_id, endpoint.id));
    if endpoint.is_for_all_sellers() {
        tx.delete(for_all_sellers_key(endpoint));
    }
}

/// Stores a new delivery and its expiry.
pub(super) fn insert(tx: &mut Tx, entry: &Entry, endpoint: (AccountId, WebhookId), position: Position, row: &Delivery) {
    put(tx, endpoint, position, row, None);
    tx.append(
        expiry_key(row.created_at.after_ms(RETENTION_MS), entry.index),
        &encode_delivery_key(endpoint.1, position),
    );
}

/// Stores a delivery and updates the due index; `before` is the stored version.
pub(super) fn put(
    tx: &mut Tx,
    (creator, endpoint): (AccountId, WebhookId),
    position: Position,
    delivery: &Delivery,
    before: Option<&Delivery>,
) {
    let due_before = before.and_then(|before| before.due_at);
    if let Some(at) = due_before.filter(|_| due_before != delivery.due_at) {
        tx.delete(due_key(at, endpoint, position));
    }
    if let Some(at) = delivery.due_at.filter(|_| due_before != delivery.due_at) {
        tx.put_bytes(due_key(at, endpoint, position), &creator.bytes());
    }
    tx.put(row_key(endpoint, position), delivery);
}

/// Deletes a delivery and its entry in the due index.
pub(super) fn delete(tx: &mut Tx, endpoint: WebhookId, position: Position, delivery: &Delivery) {
    if let Some(at) = delivery.due_at {
        tx.delete(due_key(at, endpoint, position));
    }
    tx.delete(row_key(endpoint, position));
}

pub(super) fn put_cursor(tx: &mut Tx, cursor: u64) {
    tx.put(cursor_key(), &cursor);
}

/// Schedules the cleanup of an endpoint's deliveries.
pub(super) fn put_cleanup(tx: &mut Tx, endpoint: WebhookId, cleanup: &EndpointCleanup) {
    tx.put(cleanup_key(endpoint), cleanup);
}

pub(super) fn delete_cleanup(tx: &mut Tx, endpoint: WebhookId) {
    tx.delete(cleanup_key(endpoint));
}

/// Whether deliveries of the endpoint are still to be cleaned up.
pub(super) fn has_pending_cleanup(view: &dyn View, endpoint: WebhookId) -> Result<bool, FatalError> {
    Ok(view.get(&cleanup_key(endpoint))?.is_some())
}

/// The endpoints whose deliveries are to be cleaned up.
pub(crate) fn pending_cleanups(view: &dyn View, limit: usize) -> Result<Vec<(WebhookId, EndpointCleanup)>, FatalError> {
    view.scan(&[keys::WEBHOOK_CLEANUP], &[keys::WEBHOOK_CLEANUP + 1], ScanOrder::Forward, limit)?
        .iter()
        .map(|(row, bytes)| {
            let id = keys::id_at(row, 1).map(WebhookId::from_bytes);
            let id = id.ok_or_else(|| FatalError::new("reading webhook cleanups", "a key without an endpoint id"))?;
            Ok((id, codec::decode(bytes, "a webhook cleanup")?))
        })
        .collect()
}

/// The endpoint with this id, if it belongs to the creator.
pub fn endpoint(view: &dyn View, creator: AccountId, id: WebhookId) -> Result<Option<Endpoint>, FatalError> {
    rows::read_row(view, &endpoint_key(creator, id), "a webhook endpoint")
}

/// All endpoints of a creator, oldest first.
pub fn endpoints(view: &dyn View, creator: AccountId) -> Result<Vec<Endpoint>, FatalError> {
    endpoints_from(view, &key(keys::WEBHOOK_ENDPOINT, &[&creator.bytes()]))
}

/// The endpoints that get the events of a creator: their own, and those for all sellers.
pub fn receivers(view: &dyn View, creator: AccountId) -> Result<Vec<Endpoint>, FatalError> {
    let mut found = endpoints(view, creator)?;
    // An operator who once sold would get the events of their old orders twice.
    found.retain(|endpoint| !endpoint.is_for_all_sellers());
    found.extend(endpoints_for_all_sellers(view)?);
    Ok(found)
}

/// The endpoints of all operators.
pub(crate) fn endpoints_for_all_sellers(view: &dyn View) -> Result<Vec<Endpoint>, FatalError> {
    let error = || FatalError::new("reading the endpoints for all sellers", "a key without an endpoint");
    let from = [keys::WEBHOOK_FOR_ALL_SELLERS];
    let to = [keys::WEBHOOK_FOR_ALL_SELLERS + 1];
    let mut found = Vec::new();
    for (row, _) in view.scan(&from, &to, ScanOrder::Forward, usize::MAX)? {
        let (owner, id) = keys::id_at(&row, 1).zip(keys::id_at(&row, 17)).ok_or_else(error)?;
        found.push(endpoint(view, AccountId::from_bytes(owner), WebhookId::from_bytes(id))?.ok_or_else(error)?);
    }
    Ok(found)
}

/// Whether there is any endpoint.
pub fn any_endpoint(view: &dyn View) -> Result<bool, FatalError> {
    let rows = view.scan(&[keys::WEBHOOK_ENDPOINT], &[keys::WEBHOOK_ENDPOINT + 1], ScanOrder::Forward, 1)?;
    Ok(!rows.is_empty())
}

/// Every endpoint of every creator.
pub fn all_endpoints(view: &dyn View) -> Result<Vec<Endpoint>, FatalError> {
    endpoints_from(view, &[keys::WEBHOOK_ENDPOINT])
}

fn endpoints_from(view: &dyn View, prefix: &[u8]) -> Result<Vec<Endpoint>, FatalError> {
    let rows = view.scan(prefix, &keys::prefix_end(prefix), ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a webhook endpoint")).collect()
}

/// The log index up to which all events have been enqueued.
pub fn cursor(view: &dyn View) -> Result<u64, FatalError> {
    Ok(rows::read_row(view, &cursor_key(), "the webhook cursor")?.unwrap_or(0))
}

/// The delivery of an event to an endpoint.
pub fn delivery(view: &dyn View, endpoint: WebhookId, position: Position) -> Result<Option<Delivery>, FatalError> {
    rows::read_row(view, &row_key(endpoint, position), "a delivery")
}

/// At most `limit` deliveries to an endpoint, newest event first, older than `before`.
pub fn deliveries(
    view: &dyn View,
    endpoint: WebhookId,
    before: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, Delivery)>, FatalError> {
    let prefix = key(keys::WEBHOOK_DELIVERY, &[&endpoint.bytes()]);
    let before = before.map(|position| encode_delivery_key(endpoint, position));
    let rows = rows::rows_before(view, &prefix, before.as_ref().map(|name| &name[16..]), limit)?;
    rows.iter().map(decode_delivery).map(|row| row.map(|(_, position, delivery)| (position, delivery))).collect()
}

/// At most `limit` deliveries to an endpoint, oldest event first, after `after`.
pub(super) fn deliveries_after(
    view: &dyn View,
    endpoint: WebhookId,
    after: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, Delivery)>, FatalError> {
    let prefix = key(keys::WEBHOOK_DELIVERY, &[&endpoint.bytes()]);
    let from = after.map_or(prefix.clone(), |position| next_after(row_key(endpoint, position)));
    let rows = view.scan(&from, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    rows.iter().map(decode_delivery).map(|row| row.map(|(_, position, delivery)| (position, delivery))).collect()
}

/// Every delivery, for invariant checks.
pub(crate) fn all_deliveries(view: &dyn View) -> Result<Vec<(WebhookId, Position, Delivery)>, FatalError> {
    let (from, to) = ([keys::WEBHOOK_DELIVERY], [keys::WEBHOOK_DELIVERY + 1]);
    view.scan(&from, &to, ScanOrder::Forward, usize::MAX)?.iter().map(decode_delivery).collect()
}

fn decode_delivery((row, bytes): &Row) -> Result<(WebhookId, Position, Delivery), FatalError> {
    let (endpoint, position) = decode_delivery_key(row, 1)?;
    Ok((endpoint, position, codec::decode(bytes, "a delivery")?))
}

/// At most `limit` deliveries that are due by `now`, longest overdue first, except to disabled endpoints.
pub fn due(view: &dyn View, now: Timestamp, limit: usize) -> Result<Vec<DueDelivery>, FatalError> {
    let (mut from, end) = (vec![keys::WEBHOOK_DUE], due_end(now));
    let mut enabled: BTreeMap<WebhookId, bool> = BTreeMap::new();
    let mut due = Vec::new();
    while due.len() < limit {
        let remaining = limit - due.len();
        let rows = view.scan(&from, &end, ScanOrder::Forward, remaining)?;
        for row in &rows {
            let delivery = decode_due(row)?;
            let id = delivery.endpoint_id;
            let is_enabled = match enabled.get(&id) {
                Some(creator) => *creator,
                None => endpoint(view, delivery.creator_id, id)?.is_some_and(|endpoint| endpoint.enabled),
            };
            enabled.insert(id, is_enabled);
            due.extend(is_enabled.then_some(delivery));
        }
        match rows.into_iter().next_back() {
            // Deliveries to disabled endpoints are in between until they are cleaned up.
            Some((row, _)) => from = next_after(row),
            None => break,
        }
    }
    Ok(due)
}

/// At most `limit` deliveries that are due by `now`, in due order, starting at `from`, which is included if it is still
/// due. Includes deliveries to disabled endpoints until they are cleaned up, since an endpoint may be enabled again
/// before.
pub fn due_from(
    view: &dyn View,
    from: &DueDelivery,
    now: Timestamp,
    limit: usize,
) -> Result<Vec<DueDelivery>, FatalError> {
    let from = due_key(from.due_at, from.endpoint_id, (from.index, from.ordinal));
    view.scan(&from, &due_end(now), ScanOrder::Forward, limit)?.iter().map(decode_due).collect()
}

/// The first key after all deliveries that are due by `now`.
fn due_end(now: Timestamp) -> Vec<u8> {
    key(keys::WEBHOOK_DUE, &[&now.after_ms(1).0.to_be_bytes()])
}

/// Every entry of the due index, for invariant checks.
pub(crate) fn all_due(view: &dyn View) -> Result<Vec<DueDelivery>, FatalError> {
    view.scan(&[keys::WEBHOOK_DUE], &[keys::WEBHOOK_DUE + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(decode_due)
        .collect()
}

fn decode_due((row, creator): &Row) -> Result<DueDelivery, FatalError> {
    let error = || FatalError::new("reading due deliveries", "a row without a time or a creator");
    let at = keys::u64_at(row, 1).map(Timestamp).ok_or_else(error)?;
    let creator_id = keys::id_at(creator, 0).map(AccountId::from_bytes).ok_or_else(error)?;
    let (endpoint_id, (index, ordinal)) = decode_delivery_key(row, 9)?;
    Ok(DueDelivery { due_at: at, creator_id, endpoint_id, index, ordinal })
}

/// The oldest row of deliveries that expire by `now`, starting at `from`.
pub(crate) fn first_expired(view: &dyn View, from: Timestamp, now: Timestamp) -> Result<Option<DueRow>, FatalError> {
    let rows = view.scan(&expiry_key(from, 0), &expiry_key(now.after_ms(1), 0), ScanOrder::Forward, 1)?;
    let Some((row, names)) = rows.into_iter().next() else { return Ok(None) };
    let at =
        keys::u64_at(&row, 1).ok_or_else(|| FatalError::new("deleting expired deliveries", "a key without a time"))?;
    Ok(Some((row, Timestamp(at), names)))
}

/// The first key that sorts after this one.
fn next_after(mut key: Vec<u8>) -> Vec<u8> {
    key.push(0);
    key
}

/// Gives the deliveries that wait the delay that they had left, when the time is set back.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    for due in all_due(tx)? {
        let position = (due.index, due.ordinal);
        if let Some(before) = delivery(tx, due.endpoint_id, position)? {
            let moved = Delivery { due_at: Some(rewind.deadline(due.due_at)), ..before.clone() };
            put(tx, (due.creator_id, due.endpoint_id), position, &moved, Some(&before));
            tx.flush();
        }
    }
    Ok(())
}
