//! Row keys and typed reads.

use super::{Head, Record};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{FatalError, View};

fn record_key(number: u64) -> Vec<u8> {
    key(keys::AUDIT, &[&number.to_be_bytes()])
}

fn head_key() -> Vec<u8> {
    key(keys::AUDIT_HEAD, &[])
}

/// Stores a record as the newest.
pub(super) fn put(tx: &mut Tx, record: &Record) {
    tx.put(record_key(record.number), record);
    tx.put(head_key(), &Head { number: record.number, hash: record.hash });
}

/// Deletes a record.
pub(super) fn delete(tx: &mut Tx, number: u64) {
    tx.delete(record_key(number));
}

/// The number and the hash of the newest record.
pub fn head(view: &dyn View) -> Result<Head, FatalError> {
    Ok(rows::read_row(view, &head_key(), "the head of the audit trail")?.unwrap_or_default())
}

/// At most `limit` records with numbers after `number`, oldest first.
pub fn after(view: &dyn View, number: u64, limit: usize) -> Result<Vec<Record>, FatalError> {
    scan(view, &record_key(number.saturating_add(1)), &[keys::AUDIT + 1], ScanOrder::Forward, limit)
}

/// At most `limit` records with numbers before `number`, newest first.
pub fn before(view: &dyn View, number: u64, limit: usize) -> Result<Vec<Record>, FatalError> {
    scan(view, &[keys::AUDIT], &record_key(number), ScanOrder::Backward, limit)
}

fn scan(view: &dyn View, from: &[u8], to: &[u8], order: ScanOrder, limit: usize) -> Result<Vec<Record>, FatalError> {
    let rows = view.scan(from, to, order, limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a record of the audit trail")).collect()
}
