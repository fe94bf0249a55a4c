//! Row keys and typed reads.

use super::Profile;
use crate::foundation::transaction::Tx;
use crate::storage::codec;
use crate::storage::view::ScanOrder;
use crate::storage::{keys, rows};
use crate::{AccountId, FatalError, View};

fn profile_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::PROFILE, creator.bytes())
}

pub(super) fn put(tx: &mut Tx, creator: AccountId, profile: &Profile) {
    tx.put(profile_key(creator), profile);
}

pub(super) fn delete(tx: &mut Tx, creator: AccountId) {
    tx.delete(profile_key(creator));
}

pub(super) fn stored(view: &dyn View, creator: AccountId) -> Result<Option<Profile>, FatalError> {
    rows::read_row(view, &profile_key(creator), "a profile")
}

/// The profile of a creator, empty if none was set.
pub fn get(view: &dyn View, creator: AccountId) -> Result<Profile, FatalError> {
    Ok(stored(view, creator)?.unwrap_or_default())
}

/// Every profile, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<Profile>, FatalError> {
    let rows = view.scan(&[keys::PROFILE], &[keys::PROFILE + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a profile")).collect()
}
