//! Row keys and typed reads.

use std::collections::BTreeMap;

use super::types::CurrentSlug;
use super::{HANDLES_MAX, Handles, SlugOwner, slugify};
use crate::foundation::transaction::Tx;
use crate::storage::keys::{self, key};
use crate::storage::view::{Row, ScanOrder};
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, FatalError, ProductId, View};

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Holder {
    Nobody,
    Creator(AccountId),
    ClosedAccount,
}

/// The form in which handles that look alike are equal: `no-ra`, `n0ra` and `nora`.
pub(super) fn skeleton(handle: &str) -> String {
    handle.replace('-', "").replace('0', "o").replace('1', "l")
}

/// The key has a digest, so that the row can outlive the account without its name.
fn handle_key(handle: &str) -> Vec<u8> {
    key(keys::HANDLE, &[&blake3::hash(skeleton(handle).as_bytes()).as_bytes()[..16]])
}

fn handles_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::HANDLES_OF_CREATOR, creator.bytes())
}

fn slug_key(creator: AccountId, slug: &str) -> Vec<u8> {
    key(keys::SLUG, &[&creator.bytes(), slug.as_bytes()])
}

fn current_slug_key(creator: AccountId, owner: SlugOwner) -> Vec<u8> {
    let prefix = match owner {
        SlugOwner::Product(_) => keys::SLUG_OF_PRODUCT,
        SlugOwner::Drop(_) => keys::SLUG_OF_DROP,
    };
    [&prefix[..], &creator.bytes(), &owner.id_bytes()].concat()
}

pub(super) fn holder(view: &dyn View, handle: &str) -> Result<Holder, FatalError> {
    let Some(value) = view.get(&handle_key(handle))? else { return Ok(Holder::Nobody) };
    Ok(keys::id_at(&value, 0).map_or(Holder::ClosedAccount, |id| Holder::Creator(AccountId::from_bytes(id))))
}

/// The creator who has or had this handle, in any spelling.
pub fn creator_with(view: &dyn View, handle: &str) -> Result<Option<AccountId>, FatalError> {
    Ok(match holder(view, &slugify(handle))? {
        Holder::Creator(id) => Some(id),
        Holder::Nobody | Holder::ClosedAccount => None,
    })
}

pub fn handles(view: &dyn View, creator: AccountId) -> Result<Option<Handles>, FatalError> {
    rows::read_row(view, &handles_key(creator), "the handles of a creator")
}

pub(super) fn put_handles(tx: &mut Tx, creator: AccountId, handles: &Handles) {
    tx.put(handles_key(creator), handles);
    tx.put_bytes(handle_key(&handles.current), &creator.bytes());
}

pub(super) fn retire_handles(tx: &mut Tx, creator: AccountId, handles: &Handles) {
    tx.delete(handles_key(creator));
    for handle in handles.all() {
        tx.put_empty(handle_key(handle));
    }
}

/// The product or drop of a creator that has or had this slug, in any spelling.
pub fn slug_owner(view: &dyn View, creator: AccountId, slug: &str) -> Result<Option<SlugOwner>, FatalError> {
    rows::read_row(view, &slug_key(creator, &slugify(slug)), "a slug")
}

/// The current slug of a product or a drop.
pub fn slug(view: &dyn View, creator: AccountId, owner: SlugOwner) -> Result<Option<String>, FatalError> {
    Ok(current_slug(view, creator, owner)?.map(|slug| slug.current))
}

pub(super) fn current_slug(
    view: &dyn View,
    creator: AccountId,
    owner: SlugOwner,
) -> Result<Option<CurrentSlug>, FatalError> {
    rows::read_row(view, &current_slug_key(creator, owner), "a current slug")
}

pub(super) fn put_slug(tx: &mut Tx, creator: AccountId, owner: SlugOwner, slug: &CurrentSlug) {
    tx.put(current_slug_key(creator, owner), slug);
    tx.put(slug_key(creator, &slug.current), &owner);
}

pub(super) fn delete_current_slug(tx: &mut Tx, creator: AccountId, owner: SlugOwner) {
    tx.delete(current_slug_key(creator, owner));
}

fn scan(view: &dyn View, prefix: &[u8], limit: usize) -> Result<Vec<Row>, FatalError> {
    view.scan(prefix, &keys::prefix_end(prefix), ScanOrder::Forward, limit)
}

/// Deletes at most `limit` rows with slugs of a creator, and returns how many.
pub(super) fn delete_slugs(tx: &mut Tx, creator: AccountId, limit: usize) -> Result<usize, FatalError> {
    let mut done = tx.delete_rows(&[&keys::SLUG_OF_PRODUCT[..], &creator.bytes()].concat(), limit)?;
    done += tx.delete_rows(&[&keys::SLUG_OF_DROP[..], &creator.bytes()].concat(), limit - done)?;
    Ok(done + tx.delete_rows(&slug_key(creator, ""), limit - done)?)
}

/// A creator whose rows disagree, and how, for invariant checks.
pub(crate) fn check(view: &dyn View) -> Result<Option<(AccountId, &'static str)>, FatalError> {
    let id_at = |bytes: &[u8], at| keys::id_at(bytes, at).unwrap_or_default();
    let mut held: BTreeMap<AccountId, usize> = BTreeMap::new();
    for (_, value) in scan(view, &[keys::HANDLE], usize::MAX)?.iter().filter(|(_, value)| !value.is_empty()) {
        *held.entry(AccountId::from_bytes(id_at(value, 0))).or_default() += 1;
    }
    for (row, bytes) in scan(view, &[keys::HANDLES_OF_CREATOR], usize::MAX)? {
        let (creator, handles): (_, Handles) =
            (AccountId::from_bytes(id_at(&row, 1)), codec::decode(&bytes, "handles")?);
        for handle in handles.all() {
            if creator_with(view, handle)? != Some(creator) {
                return Ok(Some((creator, "has a handle that does not lead to it")));
            }
        }
        if held.remove(&creator) != Some(handles.all().count()) || handles.all().count() > HANDLES_MAX {
            return Ok(Some((creator, "holds the wrong number of handles")));
        }
    }
    for prefix in [keys::SLUG_OF_PRODUCT, keys::SLUG_OF_DROP] {
        for (row, bytes) in scan(view, &prefix, usize::MAX)? {
            let creator = AccountId::from_bytes(id_at(&row, 2));
            let owner = if prefix == keys::SLUG_OF_DROP {
                SlugOwner::Drop(DropId::from_bytes(id_at(&row, 18)))
            } else {
                SlugOwner::Product(ProductId::from_bytes(id_at(&row, 18)))
            };
            let slug: CurrentSlug = codec::decode(&bytes, "a current slug")?;
            if slug_owner(view, creator, &slug.current)? != Some(owner) {
                return Ok(Some((creator, "has a product or drop whose slug does not lead to it")));
            }
        }
    }
    Ok(held.into_keys().next().map(|creator| (creator, "holds a handle without listing it")))
}
