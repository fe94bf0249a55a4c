//! Row keys and typed reads.

use super::{Digest, DropClaims, Kind, MailboxPlace};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{DropId, FatalError, Timestamp, View};

/// What a claim counts: the drop whose limit applies, and a mailbox or a card.
pub(crate) type ClaimId = (DropId, Kind, Digest);

fn claim_key((drop, kind, digest): ClaimId) -> [u8; 34] {
    let mut key = [keys::CLAIM; 34];
    key[1..17].copy_from_slice(&drop.bytes());
    key[17] = kind as u8;
    key[18..].copy_from_slice(&digest.0);
    key
}

fn drop_key(drop: DropId) -> [u8; 17] {
    keys::of_id(keys::DROP_CLAIMS, drop.bytes())
}

fn place_key(drop: DropId, mailbox: Digest) -> [u8; 33] {
    keys::of_ids(keys::MAILBOX_PLACE, drop.bytes(), mailbox.0)
}

pub(super) fn due_key(at: Timestamp, drop: DropId) -> Vec<u8> {
    key(keys::CLAIMS_DUE, &[&at.0.to_be_bytes(), &drop.bytes()])
}

pub(super) fn units(view: &dyn View, claim: ClaimId) -> Result<u32, FatalError> {
    Ok(rows::read_row(view, &claim_key(claim), "a claim")?.unwrap_or(0))
}

pub(super) fn put_units(tx: &mut Tx, claim: ClaimId, units: u32) {
    match units {
        0 => tx.delete(claim_key(claim)),
        units => tx.put(claim_key(claim), &units),
    }
}

pub(super) fn of_drop(view: &dyn View, drop: DropId) -> Result<Option<DropClaims>, FatalError> {
    rows::read_row(view, &drop_key(drop), "the claims of a drop")
}

pub(super) fn put_drop(tx: &mut Tx, drop: DropId, row: &DropClaims) {
    tx.put(drop_key(drop), row);
}

pub(super) fn place(view: &dyn View, drop: DropId, mailbox: Digest) -> Result<Option<MailboxPlace>, FatalError> {
    rows::read_row(view, &place_key(drop, mailbox), "the place of a mailbox")
}

pub(super) fn put_place(tx: &mut Tx, drop: DropId, mailbox: Digest, place: &MailboxPlace) {
    tx.put(place_key(drop, mailbox), place);
}

/// The drop whose retention has been due longest by `now`, with the due time.
pub(crate) fn first_due(view: &dyn View, now: Timestamp) -> Result<Option<(Timestamp, DropId)>, FatalError> {
    let end = key(keys::CLAIMS_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    view.scan(&[keys::CLAIMS_DUE], &end, ScanOrder::Forward, 1)?
        .first()
        .map(|(row, _)| Ok((Timestamp(keys::u64_at(row, 1).ok_or_else(bad_key)?), drop_at(row, 9)?)))
        .transpose()
}

/// Every claim with its units, for invariant checks.
pub(crate) fn all_claims(view: &dyn View) -> Result<Vec<(ClaimId, u32)>, FatalError> {
    all(view, keys::CLAIM, |row, bytes| {
        let kind = if row.get(17) == Some(&(Kind::Card as u8)) { Kind::Card } else { Kind::Mailbox };
        let digest = Digest(keys::id_at(row, 18).ok_or_else(bad_key)?);
        Ok(((drop_at(row, 1)?, kind, digest), codec::decode(bytes, "a claim")?))
    })
}

/// The row of every drop, for invariant checks.
pub(crate) fn all_drops(view: &dyn View) -> Result<Vec<(DropId, DropClaims)>, FatalError> {
    all(view, keys::DROP_CLAIMS, |row, bytes| Ok((drop_at(row, 1)?, codec::decode(bytes, "the claims of a drop")?)))
}

/// The drop of every place, for invariant checks.
pub(crate) fn all_places(view: &dyn View) -> Result<Vec<DropId>, FatalError> {
    all(view, keys::MAILBOX_PLACE, |row, _| drop_at(row, 1))
}

/// The drop of every row in the due index, for invariant checks.
pub(crate) fn all_due(view: &dyn View) -> Result<Vec<DropId>, FatalError> {
    all(view, keys::CLAIMS_DUE, |row, _| drop_at(row, 9))
}

fn all<T>(
    view: &dyn View,
    prefix: u8,
    read: impl Fn(&[u8], &[u8]) -> Result<T, FatalError>,
) -> Result<Vec<T>, FatalError> {
    let rows = view.scan(&[prefix], &[prefix + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, bytes)| read(row, bytes)).collect()
}

fn drop_at(row: &[u8], at: usize) -> Result<DropId, FatalError> {
    keys::id_at(row, at).map(DropId::from_bytes).ok_or_else(bad_key)
}

fn bad_key() -> FatalError {
    FatalError::new("reading claims", "a key is too short")
}
