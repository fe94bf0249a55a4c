//! Waiters whose source holds its share. Since state version 6, also those who are held back by a limit or a wait of their
//! own, or because no pickup time is left.
//!
//! They leave their waitlist when their turn comes, so that they are passed over once and not for each offer. When a hold
//! of the source ends, its first waiter returns to the same place, and brings the next one back on leaving. The others return
//! after a `review`.

use minicbor::{Decode, Encode};

use super::{Sequence, Waiter};
use crate::claims::Digest;
use crate::keys::{self, key};
use crate::transaction::{self, Tx};
use crate::view::ScanOrder;
use crate::{AccountId, DropId, FatalError, View, codec};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Parked {
    /// The source that it waits for, if that is the reason.
    #[n(0)]
    pub source: Option<Digest>,
    #[n(1)]
    pub waiter: Waiter,
    /// The units that latecomers have to leave for an entrant whose source is full. Since state version 6.
    #[n(2)]
    pub kept: Option<u32>,
}

/// An item and a sequence number.
type Spot = (u16, Sequence);

fn row_key(drop: DropId, (item, sequence): Spot) -> Vec<u8> {
    key(keys::PARKED_WAITER, &[&drop.bytes(), &item.to_be_bytes(), &sequence.to_be_bytes()])
}

fn source_key(drop: DropId, source: Digest, (item, sequence): Spot) -> Vec<u8> {
    key(keys::PARKED_BY_SOURCE, &[&drop.bytes(), &source.0, &item.to_be_bytes(), &sequence.to_be_bytes()])
}

fn passed_over_key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::PASSED_OVER, drop.bytes(), account.bytes())
}

fn spot_at(row: &[u8], at: usize) -> Result<Spot, FatalError> {
    let item = row.get(at..).and_then(<[u8]>::first_chunk).map(|bytes| u16::from_be_bytes(*bytes));
    item.zip(keys::u64_at(row, at + 2)).ok_or_else(bad_key)
}

fn bad_key() -> FatalError {
    FatalError::new("reading parked waiters", "a short key")
}

pub(super) fn get(view: &dyn View, drop: DropId, spot: Spot) -> Result<Option<Parked>, FatalError> {
    transaction::read_row(view, &row_key(drop, spot), "a parked waiter")
}

pub(super) fn put(tx: &mut Tx, drop: DropId, spot: Spot, parked: &Parked) {
    tx.put(row_key(drop, spot), parked);
    if let Some(source) = parked.source {
        tx.put_empty(source_key(drop, source, spot));
    }
}

pub(super) fn delete(tx: &mut Tx, drop: DropId, spot: Spot, source: Option<Digest>) {
    tx.delete(row_key(drop, spot));
    if let Some(source) = source {
        tx.delete(source_key(drop, source, spot));
    }
}

/// The first parked waiter of a source for this item, or else for the next item that has one.
pub(super) fn first_of(view: &dyn View, drop: DropId, source: Digest, item: u16) -> Result<Option<Spot>, FatalError> {
    let end = keys::prefix_end(&keys::of_ids(keys::PARKED_BY_SOURCE, drop.bytes(), source.0));
    let rows = view.scan(&source_key(drop, source, (item, 0)), &end, ScanOrder::Forward, 1)?;
    rows.first().map(|(row, _)| spot_at(row, 33)).transpose()
}

/// At most `limit` parked waiters of an item, in order.
pub fn parked_waiters(
    view: &dyn View,
    drop: DropId,
    item: u16,
    limit: usize,
) -> Result<Vec<(Sequence, Parked)>, FatalError> {
    let prefix = key(keys::PARKED_WAITER, &[&drop.bytes(), &item.to_be_bytes()]);
    let rows = view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((spot_at(row, 17)?.1, codec::decode(bytes, "a parked waiter")?))).collect()
}

pub(super) fn note_passed_over(tx: &mut Tx, drop: DropId, account: AccountId) {
    tx.put_empty(passed_over_key(drop, account));
}

/// Whether an entrant of a draw or a waiting room was ever passed over because of a share, a limit or a wait, or has changed
/// or given up a pick before the drop was over.
pub fn was_passed_over(view: &dyn View, drop: DropId, account: AccountId) -> Result<bool, FatalError> {
    Ok(view.get(&passed_over_key(drop, account))?.is_some())
}

/// Every parked waiter, for invariant checks. Fails if the index by source does not match them.
pub(crate) fn all_parked(view: &dyn View) -> Result<Vec<(DropId, u16, Sequence, Parked)>, FatalError> {
    let all = |table: u8| view.scan(&[table], &[table + 1], ScanOrder::Forward, usize::MAX);
    let (mut parked, mut index) = (Vec::new(), Vec::new());
    for (row, bytes) in all(keys::PARKED_WAITER)? {
        let (drop, spot) = (DropId::from_bytes(keys::id_at(&row, 1).ok_or_else(bad_key)?), spot_at(&row, 17)?);
        let waiter: Parked = codec::decode(&bytes, "a parked waiter")?;
        index.extend(waiter.source.map(|source| source_key(drop, source, spot)));
        parked.push((drop, spot.0, spot.1, waiter));
    }
    index.sort();
    if !all(keys::PARKED_BY_SOURCE)?.into_iter().map(|(row, _)| row).eq(index) {
        return Err(FatalError::new("reading parked waiters", "the index by source is wrong"));
    }
    Ok(parked)
}

#[cfg(test)]
mod tests;
