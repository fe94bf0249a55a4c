//! Waiters whose source holds its share. Since state version 6, also those who are held back by a limit or a wait of their
//! own, or because no pickup time is left.
//!
//! They leave their waitlist when their turn comes, so that they are passed over once and not for each offer. When a hold
//! of the source ends, its first waiter returns to the same place, and brings the next one back on leaving. The others return
//! after a `review`.

use minicbor::{Decode, Encode};

use super::{Sequence, Spot, Waiter};
use crate::foundation::transaction::Tx;
use crate::selling::claims::Digest;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, FatalError, View};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Parked {
    /// The source that it waits for, if that is the reason.
    #[n(0)]
    pub source: Option<Digest>,
    #[n(1)]
    pub waiter: Waiter,
    /// The units that latecomers have to leave for an entrant whose source is full.
    #[n(2)]
    pub kept: Option<u32>,
}

fn row_key(drop: DropId, spot: Spot) -> Vec<u8> {
    key(keys::PARKED_WAITER, &[&drop.bytes(), &spot.item.to_be_bytes(), &spot.sequence.to_be_bytes()])
}

fn source_key(drop: DropId, source: Digest, spot: Spot) -> Vec<u8> {
    key(keys::PARKED_BY_SOURCE, &[&drop.bytes(), &source.0, &spot.item.to_be_bytes(), &spot.sequence.to_be_bytes()])
}

fn passed_over_key(drop: DropId, account: AccountId) -> [u8; 33] {
    keys::of_ids(keys::PASSED_OVER, drop.bytes(), account.bytes())
}

/// The spot with which a [`row_key`] or a [`source_key`] ends.
fn spot_of(row: &[u8]) -> Result<Spot, FatalError> {
    let (rest, sequence) = row.split_last_chunk().ok_or_else(bad_key)?;
    let item = rest.last_chunk().ok_or_else(bad_key)?;
    Ok(Spot { item: u16::from_be_bytes(*item), sequence: u64::from_be_bytes(*sequence) })
}

fn bad_key() -> FatalError {
    FatalError::new("reading parked waiters", "a short key")
}

pub(super) fn get(view: &dyn View, drop: DropId, spot: Spot) -> Result<Option<Parked>, FatalError> {
    rows::read_row(view, &row_key(drop, spot), "a parked waiter")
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
    let from = source_key(drop, source, Spot { item, sequence: 0 });
    let end = keys::prefix_end(&keys::of_ids(keys::PARKED_BY_SOURCE, drop.bytes(), source.0));

    let Some((row, _)) = view.scan(&from, &end, ScanOrder::Forward, 1)?.pop() else { return Ok(None) };
    Ok(Some(spot_of(&row)?))
}

/// Counts at most `limit` parked waiters who are ahead of a spot.
pub(super) fn count_before(view: &dyn View, drop: DropId, spot: Spot, limit: usize) -> Result<u64, FatalError> {
    let from = row_key(drop, Spot { sequence: 0, ..spot });
    Ok(view.scan(&from, &row_key(drop, spot), ScanOrder::Forward, limit)?.len() as u64)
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

    let mut waiters = Vec::with_capacity(rows.len());
    for (row, bytes) in rows {
        waiters.push((spot_of(&row)?.sequence, codec::decode(&bytes, "a parked waiter")?));
    }
    Ok(waiters)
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
    let all_rows = |table: u8| view.scan(&[table], &[table + 1], ScanOrder::Forward, usize::MAX);

    let mut waiters = Vec::new();
    let mut expected_index = Vec::new();
    for (row, bytes) in all_rows(keys::PARKED_WAITER)? {
        let drop = DropId::from_bytes(keys::id_at(&row, 1).ok_or_else(bad_key)?);
        let spot = spot_of(&row)?;
        let parked: Parked = codec::decode(&bytes, "a parked waiter")?;

        if let Some(source) = parked.source {
            expected_index.push(source_key(drop, source, spot));
        }
        waiters.push((drop, spot.item, spot.sequence, parked));
    }
    expected_index.sort();

    let stored_index = all_rows(keys::PARKED_BY_SOURCE)?.into_iter().map(|(row, _)| row);
    if stored_index.ne(expected_index) {
        return Err(FatalError::new("reading parked waiters", "the index by source is wrong"));
    }
    Ok(waiters)
}

#[cfg(test)]
mod tests;
