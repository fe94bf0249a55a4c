//! Row keys and typed reads.

use minicbor::Decoder;

use super::{Intent, IntentId, Kind, LedgerEntry};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{Entry, FatalError, Money, View};

fn intent_key(id: IntentId) -> [u8; 17] {
    keys::of_id(keys::SANDBOX_INTENT, id.bytes())
}

fn ledger_key(index: u64) -> Vec<u8> {
    key(keys::SANDBOX_LEDGER, &[&index.to_be_bytes()])
}

pub(super) fn put(tx: &mut Tx, intent: &Intent) {
    tx.put(intent_key(intent.id), intent);
}

/// Appends an entry to the ledger. CBOR values are self-delimiting, so they are simply concatenated.
pub(super) fn append_ledger_entry(tx: &mut Tx, entry: &Entry, intent: &Intent, kind: Kind, amount: u64) {
    let ledger_entry = LedgerEntry {
        at: entry.now,
        intent: intent.id,
        order_id: intent.order_id,
        kind,
        amount: Money { amount, ..intent.amount },
    };
    tx.append(ledger_key(entry.index), &codec::encode(&ledger_entry));
}

/// The intent with this id.
pub fn get(view: &dyn View, id: IntentId) -> Result<Option<Intent>, FatalError> {
    rows::read_row(view, &intent_key(id), "an intent")
}

/// Every intent, for invariant checks.
pub fn all_intents(view: &dyn View) -> Result<Vec<Intent>, FatalError> {
    view.scan(&[keys::SANDBOX_INTENT], &[keys::SANDBOX_INTENT + 1], ScanOrder::Forward, usize::MAX)?
        .iter()
        .map(|(_, bytes)| codec::decode(bytes, "an intent"))
        .collect()
}

/// The position of a ledger entry: its log index, and its ordinal there.
pub type Position = (u64, u32);

/// At most `limit` ledger entries, oldest first, after `after`.
pub fn ledger(
    view: &dyn View,
    after: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, LedgerEntry)>, FatalError> {
    let from = ledger_key(after.map_or(0, |(index, _)| index));
    // Every row has at least one entry, but in the first row all may be before `after`.
    let rows = view.scan(&from, &[keys::SANDBOX_LEDGER + 1], ScanOrder::Forward, limit.saturating_add(1))?;
    let mut ledger_entries = Vec::new();
    for (row, bytes) in &rows {
        let index = keys::u64_at(row, 1)
            .ok_or_else(|| FatalError::new("reading the sandbox ledger", "a key without a log index"))?;
        let entries =
            decode_entries(bytes)?.into_iter().enumerate().map(|(ordinal, entry)| ((index, ordinal as u32), entry));
        ledger_entries.extend(entries.filter(|(position, _)| after.is_none_or(|after| *position > after)));
        if ledger_entries.len() >= limit {
            break;
        }
    }
    ledger_entries.truncate(limit);
    Ok(ledger_entries)
}

/// The ledger entries of one log entry.
fn decode_entries(bytes: &[u8]) -> Result<Vec<LedgerEntry>, FatalError> {
    let mut decoder = Decoder::new(bytes);
    let mut entries = Vec::new();
    while decoder.position() < bytes.len() {
        entries.push(decoder.decode().map_err(|error| FatalError::new("decoding a ledger entry", error))?);
    }
    Ok(entries)
}
