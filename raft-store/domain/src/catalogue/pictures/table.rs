//! Row keys and typed reads.

use minicbor::{Decode, Encode};

use super::Picture;
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, FatalError, PictureId, Timestamp, View};

/// The stored row of what a creator's pictures take.
#[derive(Debug, Default, Encode, Decode)]
struct UsedBytes {
    #[n(0)]
    bytes: u64,
}

fn picture_key(id: PictureId) -> [u8; 17] {
    keys::of_id(keys::PICTURE, id.bytes())
}

fn due_key(picture: &Picture) -> Option<Vec<u8>> {
    picture.due_at.map(|at| key(keys::PICTURE_DUE, &[&at.0.to_be_bytes(), &picture.id.bytes()]))
}

fn bytes_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::PICTURE_BYTES, creator.bytes())
}

/// Stores a picture, and updates the due index and the bytes of its creator; `before` is the stored version.
pub(super) fn put(tx: &mut Tx, picture: &Picture, before: Option<&Picture>) -> Result<(), FatalError> {
    let (old, new) = (before.and_then(due_key), due_key(picture));
    if old != new {
        if let Some(key) = old {
            tx.delete(key);
        }
        if let Some(key) = new {
            tx.put_empty(key);
        }
    }
    tx.put(picture_key(picture.id), picture);
    change_bytes(tx, picture.creator_id, before.map_or(0, bytes_of), bytes_of(picture))
}

pub(super) fn delete(tx: &mut Tx, picture: &Picture) -> Result<(), FatalError> {
    if let Some(key) = due_key(picture) {
        tx.delete(key);
    }
    tx.delete(picture_key(picture.id));
    change_bytes(tx, picture.creator_id, bytes_of(picture), 0)
}

pub(super) fn bytes_of(picture: &Picture) -> u64 {
    picture.file.map_or(0, |file| file.bytes)
}

fn change_bytes(tx: &mut Tx, creator: AccountId, before: u64, after: u64) -> Result<(), FatalError> {
    if before != after {
        match used_bytes(tx, creator)? - before + after {
            0 => tx.delete(bytes_key(creator)),
            bytes => tx.put(bytes_key(creator), &UsedBytes { bytes }),
        }
    }
    Ok(())
}

/// The picture with this id, in any state.
pub fn get(view: &dyn View, id: PictureId) -> Result<Option<Picture>, FatalError> {
    rows::read_row(view, &picture_key(id), "a picture")
}

/// At most `limit` pictures after `after`, oldest first, in every state.
pub fn list(view: &dyn View, after: Option<PictureId>, limit: usize) -> Result<Vec<Picture>, FatalError> {
    let from = after.map_or(vec![keys::PICTURE], |after| [&picture_key(after)[..], &[0]].concat());
    let rows = view.scan(&from, &[keys::PICTURE + 1], ScanOrder::Forward, limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a picture")).collect()
}

/// At most `limit` pictures that are due by `now`, longest overdue first.
pub fn due(view: &dyn View, now: Timestamp, limit: usize) -> Result<Vec<Picture>, FatalError> {
    let end = key(keys::PICTURE_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&[keys::PICTURE_DUE], &end, ScanOrder::Forward, limit)?;
    let picture = |row: &[u8]| {
        let (_, id) = parse_due(row)?;
        get(view, id)?.ok_or_else(|| FatalError::new("reading due pictures", format!("{id} does not exist")))
    };
    rows.iter().map(|(row, _)| picture(row)).collect()
}

/// The time and the picture of a row of the due index.
fn parse_due(row: &[u8]) -> Result<(Timestamp, PictureId), FatalError> {
    match (keys::u64_at(row, 1), keys::id_at(row, 9)) {
        (Some(at), Some(id)) => Ok((Timestamp(at), PictureId::from_bytes(id))),
        _ => Err(FatalError::new("reading due pictures", "a key without a picture")),
    }
}

/// What the pictures of a creator take, in every state.
pub fn used_bytes(view: &dyn View, creator: AccountId) -> Result<u64, FatalError> {
    let stored: Option<UsedBytes> = rows::read_row(view, &bytes_key(creator), "the bytes of pictures")?;
    Ok(stored.unwrap_or_default().bytes)
}

/// Every row of the due index, for invariant checks.
pub(crate) fn all_due(view: &dyn View) -> Result<Vec<(Timestamp, PictureId)>, FatalError> {
    let rows = view.scan(&[keys::PICTURE_DUE], &[keys::PICTURE_DUE + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, _)| parse_due(row)).collect()
}

/// The bytes of every creator with pictures, for invariant checks.
pub(crate) fn all_bytes(view: &dyn View) -> Result<Vec<(AccountId, u64)>, FatalError> {
    let rows = view.scan(&[keys::PICTURE_BYTES], &[keys::PICTURE_BYTES + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter()
        .map(|(row, bytes)| {
            let creator = keys::id_at(row, 1).map(AccountId::from_bytes);
            let creator = creator.ok_or_else(|| FatalError::new("reading pictures", "a key without a creator"))?;
            Ok((creator, codec::decode::<UsedBytes>(bytes, "the bytes of pictures")?.bytes))
        })
        .collect()
}
