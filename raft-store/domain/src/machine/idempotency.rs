//! Idempotency keys and the outcomes that are replayed for them.

use minicbor::{Decode, Encode, Encoder};

use crate::books::payments;
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::commands::{Idempotency, Outcome, Reply};
use crate::foundation::transaction::{DueRow, Tx};
use crate::people::sellers;
use crate::selling::orders;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DAY_MS, Entry, FatalError, Feature, HOUR_MS, OrderId, Timestamp, View};

/// The minimum retention of a key: 24 hours.
pub const RETENTION_MS: u64 = DAY_MS;
/// The retention is extended by this while the order is not final: one hour at a time.
const RETENTION_EXTENSION_MS: u64 = HOUR_MS;
/// An account id and the hash of an idempotency key.
const SCOPED_KEY_BYTES: usize = 32;

/// The request and the outcome of an idempotency key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdempotencyRecord {
    pub body_hash: [u8; 16],
    pub outcome: Outcome,
}

/// [`IdempotencyRecord`] as it is stored.
#[derive(Decode)]
struct StoredRecord {
    #[cbor(n(0), with = "minicbor::bytes")]
    body_hash: [u8; 16],
    #[n(1)]
    outcome: StoredOutcome<Outcome>,
}

/// An outcome, as compact as it can be restored.
#[derive(Encode, Decode)]
enum StoredOutcome<O> {
    /// Restored from the order's row, which is never deleted and has all fields as they were when it was placed.
    #[n(0)]
    Placed(#[n(0)] OrderId),
    #[n(1)]
    Other(#[n(0)] O),
}

impl StoredOutcome<Outcome> {
    /// The id of the placed order, if one was placed.
    fn placed_order_id(&self) -> Option<OrderId> {
        match self {
            StoredOutcome::Placed(id) => Some(*id),
            StoredOutcome::Other(Outcome {
                result: Ok(Reply::Payments(payments::Reply::Placed(order, _))), ..
            }) => Some(order.id),
            StoredOutcome::Other(_) => None,
        }
    }
}

impl StoredOutcome<&Outcome> {
    fn of(outcome: &Outcome) -> StoredOutcome<&Outcome> {
        match &outcome.result {
            Ok(Reply::Orders(orders::Reply::Placed(order))) => StoredOutcome::Placed(order.id),
            _ => StoredOutcome::Other(outcome),
        }
    }
}

/// The row key. Without its prefix it is the scoped key in expiry rows.
fn row_key(account: AccountId, key_hash: &[u8; 16]) -> [u8; 1 + SCOPED_KEY_BYTES] {
    keys::of_ids(keys::IDEMPOTENCY, account.bytes(), *key_hash)
}

/// The record of an idempotency key, if it was used and has not expired.
pub fn idempotency_record(
    view: &dyn View,
    account: AccountId,
    key_hash: &[u8; 16],
) -> Result<Option<IdempotencyRecord>, FatalError> {
    let Some(StoredRecord { body_hash, outcome: stored }) = read_stored_record(view, &row_key(account, key_hash))?
    else {
        return Ok(None);
    };
    let outcome = match stored {
        StoredOutcome::Placed(id) => {
            let now = if fault_injection::is_active(Bug::ReplayAsItIsNow) { orders::get(view, id)? } else { None };
            let order = now.map_or_else(|| orders::as_placed(view, id), Ok)?;
            Outcome { index: order.placed_index, replayed: false, result: Ok(orders::Reply::Placed(order).into()) }
        }
        StoredOutcome::Other(outcome) => outcome,
    };
    Ok(Some(IdempotencyRecord { body_hash, outcome }))
}

fn read_stored_record(view: &dyn View, key: &[u8]) -> Result<Option<StoredRecord>, FatalError> {
    rows::read_row(view, key, "an idempotency key")
}

/// Stores the outcome of a request under its idempotency key.
pub(crate) fn store(
    tx: &mut Tx,
    entry: &Entry,
    idempotency: &Idempotency,
    outcome: &Outcome,
) -> Result<(), FatalError> {
    let row_key = row_key(idempotency.account, &idempotency.key_hash);
    tx.put_with(row_key, |row| {
        Encoder::new(&mut *row)
            .array(2)
            .and_then(|e| e.bytes(&idempotency.body_hash))
            .expect("encoding into memory cannot fail");
        codec::encode_into(&StoredOutcome::of(outcome), row);
    });
    tx.append(due_key(entry.now.after_ms(RETENTION_MS), entry.index), &row_key[1..]);

    match counted_bytes(tx, outcome) {
        Some(bytes) => sellers::add_stored_bytes(tx, idempotency.account, bytes),
        None => Ok(()),
    }
}

/// What a kept outcome adds to the stored bytes of its account. One with a whole product or drop counts, or a seller could
/// fill the disk by creating and deleting the same product all day.
fn counted_bytes(tx: &Tx, outcome: &Outcome) -> Option<i64> {
    let is_large = matches!(outcome.result, Ok(Reply::Products(_) | Reply::Drops(_) | Reply::Shelf(_)));
    (is_large && tx.has(Feature::AccountQuotas)).then(|| codec::encode(outcome).len() as i64)
}

/// Appends an outcome to the hash input of an entry, which has the row of every placed order already.
pub(crate) fn encode_outcome(outcome: &Outcome, record: &mut Vec<u8>) {
    record.push(if outcome.replayed { b'r' } else { b'f' });
    codec::encode_into(&StoredOutcome::of(outcome), record);
}

fn due_key(at: Timestamp, index: u64) -> [u8; 17] {
    keys::of_time_at(keys::IDEMPOTENCY_EXPIRY, at, index)
}

/// The oldest row of keys that expire by `now`, starting at `from`: its key, its time and its scoped keys.
pub(crate) fn first_due(view: &dyn View, from: Timestamp, now: Timestamp) -> Result<Option<DueRow>, FatalError> {
    let rows = view.scan(&due_key(from, 0), &due_key(now.after_ms(1), 0), ScanOrder::Forward, 1)?;
    let Some((row, scoped_keys)) = rows.into_iter().next() else { return Ok(None) };
    let at = keys::u64_at(&row, 1)
        .ok_or_else(|| FatalError::new("deleting expired idempotency keys", "a key without a time"))?;
    Ok(Some((row, Timestamp(at), scoped_keys)))
}

/// Splits an expiry row into its scoped keys.
pub(crate) fn split_keys(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.as_chunks::<SCOPED_KEY_BYTES>().0.iter().map(|key| key.as_slice())
}

/// Deletes an idempotency key. While its order is still open, the expiry is postponed by an hour.
pub(crate) fn expire_key(tx: &mut Tx, entry: &Entry, scoped_key: &[u8]) -> Result<(), FatalError> {
    let key = key(keys::IDEMPOTENCY, &[scoped_key]);
    let Some(record) = read_stored_record(tx, &key)? else { return Ok(()) };
    if let Some(id) = record.outcome.placed_order_id()
        && orders::get(tx, id)?.is_some_and(|order| !order.status.is_final())
    {
        tx.append(due_key(entry.now.after_ms(RETENTION_EXTENSION_MS), entry.index), scoped_key);
        return Ok(());
    }

    tx.delete(key);
    if let StoredOutcome::Other(outcome) = &record.outcome
        && let Some(bytes) = counted_bytes(tx, outcome)
        && let Some(account) = keys::id_at(scoped_key, 0)
    {
        sellers::add_stored_bytes(tx, AccountId::from_bytes(account), -bytes)?;
    }
    Ok(())
}
