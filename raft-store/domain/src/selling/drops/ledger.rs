//! The stock ledger: what became of each unit of a drop.
//!
//! It has what changes the units for sale besides purchases, which have rows of their own: `orders::movements` merges
//! the two. So a purchase writes nothing here.

use minicbor::{Decode, Decoder, Encode};

use super::{Drop, Stock};
use crate::foundation::transaction::Tx;
use crate::storage::view::{Row, ScanOrder};
use crate::storage::{codec, keys};
use crate::{AccountId, DropId, Entry, FatalError, Timestamp, View};

/// What changed the units for sale, besides orders.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct StockChange {
    #[n(0)]
    pub at: Timestamp,
    #[n(1)]
    pub kind: ChangeKind,
    /// The index in the stock.
    #[n(2)]
    pub item: u16,
    #[n(3)]
    pub quantity: u64,
    /// Whose units they were or are.
    #[n(4)]
    pub account_id: Option<AccountId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum ChangeKind {
    /// The first stock, all variants in order; a later one of a scheduled drop replaces it. Items that are added
    /// continue it.
    #[n(0)]
    Stocked,
    #[n(1)]
    Restocked,
    #[n(2)]
    SetAside,
    /// Not paid, cancelled, or refunded and for sale again.
    #[n(3)]
    GivenBack,
    /// Marks the order of this account and entry as an offer.
    #[n(4)]
    Offered,
    /// Added to an existing order.
    #[n(5)]
    Held,
    /// Offered to a waiter, as a part of an existing order.
    #[n(6)]
    OfferedToCart,
}

fn change_key(drop: DropId, index: u64) -> [u8; 25] {
    keys::of_id_at(keys::STOCK_CHANGE, drop.bytes(), index)
}

/// Appends to the row of this drop and entry, if the drop has a ledger.
pub(super) fn record(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    kind: ChangeKind,
    item: u16,
    quantity: u64,
    account: Option<AccountId>,
) {
    if drop.has_ledger != Some(true) {
        return;
    }
    let key = change_key(drop.id, entry.index);
    let change = StockChange { at: entry.now, kind, item, quantity, account_id: account };
    match (kind, item) {
        // Also replaces what the entry has done to an earlier stock.
        (ChangeKind::Stocked, 0) => tx.put(key, &change),
        _ => tx.append(key, &codec::encode(&change)),
    }
}

/// Records the first stock of a drop, or one that replaces it.
pub(super) fn record_stock(tx: &mut Tx, entry: &Entry, drop: &Drop, stock: &Stock) {
    for (index, item) in stock.0.iter().enumerate() {
        record(tx, entry, drop, ChangeKind::Stocked, index as u16, item.stock, None);
    }
}

/// The changes of at most `limit` log entries from `from` on, oldest first.
pub fn stock_changes(
    view: &dyn View,
    drop: DropId,
    from: u64,
    limit: usize,
) -> Result<Vec<(u64, Vec<StockChange>)>, FatalError> {
    let end = keys::prefix_end(&keys::of_id(keys::STOCK_CHANGE, drop.bytes()));
    decode_rows(&view.scan(&change_key(drop, from), &end, ScanOrder::Forward, limit)?)
}

/// The changes of at most `limit` log entries before `before`, newest first.
pub(crate) fn stock_changes_before(
    view: &dyn View,
    drop: DropId,
    before: u64,
    limit: usize,
) -> Result<Vec<(u64, Vec<StockChange>)>, FatalError> {
    decode_rows(&view.scan(&change_key(drop, 0), &change_key(drop, before), ScanOrder::Backward, limit)?)
}

fn decode_rows(rows: &[Row]) -> Result<Vec<(u64, Vec<StockChange>)>, FatalError> {
    rows.iter()
        .map(|(row, bytes)| {
            let index = keys::u64_at(row, 17);
            let index = index.ok_or_else(|| FatalError::new("reading a stock ledger", "a key without a log index"))?;
            Ok((index, decode_changes(bytes)?))
        })
        .collect()
}

/// The changes of one log entry. CBOR values are self-delimiting, so they are simply concatenated.
fn decode_changes(bytes: &[u8]) -> Result<Vec<StockChange>, FatalError> {
    let mut decoder = Decoder::new(bytes);
    let mut changes = Vec::new();
    while decoder.position() < bytes.len() {
        changes.push(decoder.decode().map_err(|error| FatalError::new("decoding a change of stock", error))?);
    }
    Ok(changes)
}
