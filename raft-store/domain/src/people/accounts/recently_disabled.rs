//! The accounts that were disabled or closed a short time ago.
//!
//! An access token is valid until it expires, and a lagging node may accept it after its account was disabled. So the
//! state machine refuses what these accounts do. Anybody can add one by closing an account, also while a drop sells:
//! therefore they are listed, and no purchase reads the account of another buyer.

use super::{Release, TOKEN_LIFETIME_MAX_MS, is_disabled, put_release, table};
use crate::foundation::transaction::Tx;
use crate::storage::{keys, rows};
use crate::{AccountId, Entry, FatalError, Feature, Timestamp, View};

/// The maximum number of listed accounts. While there are any, each entry reads the list, which has 24 KB then.
const LISTED_MAX: usize = 1_000;
/// An id and a time.
const LISTED_BYTES: usize = 24;

/// The accounts whose tokens may be valid although they were disabled.
#[derive(Debug, Default)]
pub(crate) struct RecentlyDisabled {
    /// By id, each with the time when its last token expires.
    listed: Vec<(AccountId, Timestamp)>,
    /// Until then there may be others that are not listed: from before state version 3, or because there were too many.
    unlisted_until: Timestamp,
}

/// Records that an account was disabled. It cannot pay any more, so ticks release the units that it holds.
pub(super) fn record_disabled(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<(), FatalError> {
    let until = entry.now.after_ms(TOKEN_LIFETIME_MAX_MS);
    if Feature::DisabledAccountList.is_active(tx)? {
        let mut recent = RecentlyDisabled::load(tx, entry.now)?;
        recent.add(id, until, entry.now);
        recent.put(tx);
        table::mark_disabled(tx, id);
    }
    if Feature::ReleaseOnClosing.is_active(tx)? {
        put_release(tx, id, Some(Release::Orders { before: None }));
    }
    tx.put([keys::REVOKED_TOKENS_EXPIRY], &until);
    tx.recently_disabled = None;
    Ok(())
}

/// Whether the account was disabled so short a time ago that its tokens may be valid. The list is read once for each
/// entry, and the account only if it may be among them.
pub(crate) fn is_recently_disabled(tx: &mut Tx, entry: &Entry, id: AccountId) -> Result<bool, FatalError> {
    let recent = match tx.recently_disabled.take() {
        Some(known) => known,
        None => RecentlyDisabled::load(tx, entry.now)?,
    };
    let may_be_disabled = recent.may_include(id, entry.now);
    tx.recently_disabled = Some(recent);
    // A listed account may have been enabled again.
    Ok(may_be_disabled && is_disabled(tx, id)?)
}

impl RecentlyDisabled {
    fn load(view: &dyn View, now: Timestamp) -> Result<Self, FatalError> {
        let what = "the expiry of tokens of disabled accounts";
        let until: Option<Timestamp> = rows::read_row(view, &[keys::REVOKED_TOKENS_EXPIRY], what)?;
        // Nearly always no account was disabled lately, and this small row is all that an entry reads.
        let Some(until) = until.filter(|until| *until > now) else { return Ok(RecentlyDisabled::default()) };
        let mut stored = None;
        view.read(&[keys::RECENTLY_DISABLED], &mut |row| stored = Some(Self::decode(row)))?;
        stored.unwrap_or(Ok(RecentlyDisabled { listed: Vec::new(), unlisted_until: until }))
    }

    fn may_include(&self, id: AccountId, now: Timestamp) -> bool {
        let place = || self.listed.binary_search_by_key(&id, |(listed, _)| *listed);
        self.unlisted_until > now || place().is_ok_and(|place| self.listed[place].1 > now)
    }

    /// Adds an account that was disabled now. If there are too many, the one whose tokens expire first is no longer
    /// listed, so that the list is complete again as soon as possible.
    fn add(&mut self, id: AccountId, until: Timestamp, now: Timestamp) {
        self.listed.retain(|(listed, until)| *listed != id && *until > now);
        if self.listed.len() >= LISTED_MAX {
            let first = (0..self.listed.len()).min_by_key(|place| self.listed[*place].1).expect("the list is full");
            self.unlisted_until = self.unlisted_until.max(self.listed.remove(first).1);
        }
        let place = self.listed.partition_point(|(listed, _)| *listed < id);
        self.listed.insert(place, (id, until));
    }

    /// The row is `unlisted until (8 bytes)`, then `account, until` for each, concatenated.
    fn put(&self, tx: &mut Tx) {
        tx.put_with([keys::RECENTLY_DISABLED], |row| {
            row.extend_from_slice(&self.unlisted_until.0.to_be_bytes());
            for (id, until) in &self.listed {
                row.extend_from_slice(&id.bytes());
                row.extend_from_slice(&until.0.to_be_bytes());
            }
        });
    }

    fn decode(row: &[u8]) -> Result<Self, FatalError> {
        let invalid = || FatalError::new("reading recently disabled accounts", "a row of another length");
        let unlisted_until = keys::u64_at(row, 0).map(Timestamp).ok_or_else(invalid)?;
        let listed = row[8..].chunks(LISTED_BYTES).map(|listed| {
            let (id, until) = keys::id_at(listed, 0).zip(keys::u64_at(listed, 16))?;
            Some((AccountId::from_bytes(id), Timestamp(until)))
        });
        let listed = listed.collect::<Option<_>>().ok_or_else(invalid)?;
        Ok(RecentlyDisabled { listed, unlisted_until })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_000_000);

    #[test]
    fn full_list_forgets_the_account_whose_tokens_expire_first() {
        let id = |n: usize| AccountId::from_u128(n as u128);
        let mut recent = RecentlyDisabled::default();
        // In another order than their ids.
        for n in (0..LISTED_MAX).rev() {
            recent.add(id(n), NOW.after_ms((LISTED_MAX - n) as u64), NOW);
        }
        assert!((0..LISTED_MAX).all(|n| recent.may_include(id(n), NOW)));
        assert!(!recent.may_include(id(LISTED_MAX), NOW));

        recent.add(id(LISTED_MAX + 1), NOW.after_ms(5_000), NOW);
        assert_eq!((recent.listed.len(), recent.unlisted_until), (LISTED_MAX, NOW.after_ms(1)));
        assert!(recent.may_include(id(LISTED_MAX), NOW), "it may be the one that is not listed");
        let later = NOW.after_ms(1);
        assert!(!recent.may_include(id(LISTED_MAX), later) && recent.may_include(id(LISTED_MAX - 2), later));

        recent.add(id(1), NOW.after_ms(9_000), NOW.after_ms(5_000));
        assert_eq!(recent.listed, [(id(1), NOW.after_ms(9_000))], "the tokens of all others have expired");
    }

    #[test]
    fn row_of_another_length_is_an_error() {
        for length in [0, 7, 9, 31, 33] {
            assert!(RecentlyDisabled::decode(&vec![0; length]).is_err(), "{length}");
        }
        assert!(RecentlyDisabled::decode(&[0; 32]).is_ok_and(|recent| recent.listed.len() == 1));
    }
}
