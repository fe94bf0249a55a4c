//! Row keys and typed reads.

use super::types::UNINDEXED;
use super::{Application, ApplicationState, NameKeys, Position, Seller, Subject, Takedown};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, FatalError, PictureId, View};

fn takedown_key(subject: &[u8]) -> Vec<u8> {
    key(keys::TAKEDOWN, &[subject])
}

fn takedown_index(takedown: &Takedown) -> Vec<Vec<u8>> {
    let (Position(position), subject) = (takedown.position(), takedown.subject.bytes());
    let mut rows = vec![
        key(keys::TAKEDOWN_BY_TIME, &[&position]),
        key(keys::TAKEDOWN_BY_CREATOR, &[&takedown.creator_id.bytes(), &position]),
    ];
    rows.extend(takedown.pictures.iter().map(|picture| key(keys::TAKEDOWN_PICTURE, &[&picture.bytes(), &subject])));
    rows
}

fn seller_index(id: AccountId, seller: &Seller) -> Vec<Vec<u8>> {
    let pending = seller.application.iter().filter(|application| application.state == ApplicationState::Pending);
    let pending = pending.map(|application| key(keys::PENDING_APPLICATION, &[&application.position(id).0]));
    let name_keys = seller.name_keys.into_iter().flatten();
    pending.chain(name_keys.map(|name| key(keys::CREATOR_NAME, &[&name.to_be_bytes(), &id.bytes()]))).collect()
}

fn replace_index(tx: &mut Tx, before: Vec<Vec<u8>>, after: Vec<Vec<u8>>) {
    for row in before.iter().filter(|row| !after.contains(row)) {
        tx.delete(row);
    }
    for row in after.iter().filter(|row| !before.contains(row)) {
        tx.put_empty(row);
    }
}

/// The takedown of exactly this subject.
pub fn takedown(view: &dyn View, subject: Subject) -> Result<Option<Takedown>, FatalError> {
    rows::read_row(view, &takedown_key(&subject.bytes()), "a takedown")
}

pub(super) fn has_takedown(view: &dyn View, subject: Subject) -> Result<bool, FatalError> {
    let mut exists = false;
    view.read(&takedown_key(&subject.bytes()), &mut |_| exists = true)?;
    Ok(exists)
}

pub(super) fn put_takedown(tx: &mut Tx, takedown: &Takedown, before: Option<&Takedown>) {
    tx.put(takedown_key(&takedown.subject.bytes()), takedown);
    replace_index(tx, before.map(takedown_index).unwrap_or_default(), takedown_index(takedown));
}

pub(super) fn delete_takedown(tx: &mut Tx, takedown: &Takedown) {
    tx.delete(takedown_key(&takedown.subject.bytes()));
    replace_index(tx, takedown_index(takedown), Vec::new());
}

/// At most `limit` takedowns, of one creator or of all, newest first, older than `before`.
pub fn takedowns(
    view: &dyn View,
    creator: Option<AccountId>,
    before: Option<&Position>,
    limit: usize,
) -> Result<Vec<Takedown>, FatalError> {
    let prefix = creator.map_or(vec![keys::TAKEDOWN_BY_TIME], |id| key(keys::TAKEDOWN_BY_CREATOR, &[&id.bytes()]));
    let rows = rows::rows_before(view, &prefix, before.map(|position| &position.0[..]), limit)?;
    let read = |row: &[u8]| {
        let subject = row.get(prefix.len() + size_of::<u64>()..).unwrap_or_default();
        let takedown = rows::read_row(view, &takedown_key(subject), "a takedown")?;
        takedown.ok_or_else(|| FatalError::new("listing takedowns", "a listed takedown does not exist"))
    };
    rows.iter().map(|(row, _)| read(row)).collect()
}

/// Whether a product that is taken down had this picture.
pub(super) fn is_picture_taken_down(view: &dyn View, id: PictureId) -> Result<bool, FatalError> {
    Ok(!rows::rows_before(view, &keys::of_id(keys::TAKEDOWN_PICTURE, id.bytes()), None, 1)?.is_empty())
}

/// The standing of an account; the default if nothing is stored.
pub fn seller(view: &dyn View, id: AccountId) -> Result<Seller, FatalError> {
    Ok(rows::read_row(view, &keys::of_id(keys::SELLER, id.bytes()), "a seller")?.unwrap_or_default())
}

pub(super) fn put_seller(tx: &mut Tx, id: AccountId, seller: &Seller, before: &Seller) {
    let row = keys::of_id(keys::SELLER, id.bytes());
    if *seller == Seller::default() {
        tx.delete(row);
    } else {
        tx.put(row, seller);
    }
    replace_index(tx, seller_index(id, before), seller_index(id, seller));
}

/// The account at the end of a key.
fn last_account(row: &[u8]) -> Result<AccountId, FatalError> {
    let id = row.last_chunk().copied().map(AccountId::from_bytes);
    id.ok_or_else(|| FatalError::new("listing sellers", "a key without an account id"))
}

/// At most `limit` applications that wait for a decision, oldest first, newer than `after`.
pub fn pending_applications(
    view: &dyn View,
    after: Option<&Position>,
    limit: usize,
) -> Result<Vec<(AccountId, Application)>, FatalError> {
    let prefix = keys::PENDING_APPLICATION;
    let from = after.map_or(vec![prefix], |position| key(prefix, &[&position.0, &[0]]));
    let mut found = Vec::new();
    for (row, _) in view.scan(&from, &[prefix + 1], ScanOrder::Forward, limit)? {
        let id = last_account(&row)?;
        found.extend(seller(view, id)?.application.map(|application| (id, application)));
    }
    Ok(found)
}

fn creators_named(view: &dyn View, name_key: u64, limit: usize) -> Result<Vec<AccountId>, FatalError> {
    let rows = rows::rows_before(view, &key(keys::CREATOR_NAME, &[&name_key.to_be_bytes()]), None, limit)?;
    rows.iter().map(|(row, _)| last_account(row)).collect()
}

/// At most `limit` creators whose names have no keys yet: they were stored before state version 4, by an operator, or
/// while the shop required no approval. A name can only be compared with all others when there are none.
pub fn unindexed_creators(view: &dyn View, limit: usize) -> Result<Vec<AccountId>, FatalError> {
    creators_named(view, UNINDEXED[0], limit)
}

/// Whether a creator other than `id` has a name with one of these keys.
pub(super) fn is_name_taken(view: &dyn View, id: AccountId, name_keys: NameKeys) -> Result<bool, FatalError> {
    for name_key in name_keys {
        if creators_named(view, name_key, 2)?.into_iter().any(|holder| holder != id) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Every stored standing, for invariant checks.
pub(crate) fn all_sellers(view: &dyn View) -> Result<Vec<(AccountId, Seller)>, FatalError> {
    let rows = view.scan(&[keys::SELLER], &[keys::SELLER + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, bytes)| Ok((last_account(row)?, codec::decode(bytes, "a seller")?))).collect()
}

/// The keys that the indexes of this module must have, for invariant checks.
pub(crate) fn index_rows(view: &dyn View) -> Result<Vec<Vec<u8>>, FatalError> {
    let mut rows: Vec<_> = all_sellers(view)?.iter().flat_map(|(id, seller)| seller_index(*id, seller)).collect();
    for (_, bytes) in view.scan(&[keys::TAKEDOWN], &[keys::TAKEDOWN + 1], ScanOrder::Forward, usize::MAX)? {
        rows.extend(takedown_index(&codec::decode(&bytes, "a takedown")?));
    }
    Ok(rows)
}
