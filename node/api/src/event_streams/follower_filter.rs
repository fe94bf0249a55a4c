//! Selects the accounts that are notified of a creator's drops: those that followed the creator when the event happened
//! and have not muted it, or of a delay those that wait for a parcel.
//!
//! Both are read from the state when an event is sent, only for accounts with an open stream, and in small batches
//! because applying waits for each read. So after an unfollow, earlier events that were not sent yet are left out.

use std::collections::BTreeMap;

use livedrop_domain::notifying::notifications::{self, Kind};
use livedrop_domain::people::{accounts, follows};
use livedrop_domain::selling::{drops, shipping};
use livedrop_domain::{AccountId, DropId, FatalError, View};

use livedrop_consensus::backend::{Backend, read_state};

/// Accounts or creators looked up per read of the state. Each costs three row reads.
const ACCOUNTS_PER_READ: usize = 128;
/// Buyers looked up per read of the state. Each costs a read for each of its latest orders with an address.
const BUYERS_PER_READ: usize = 8;

/// Those of `accounts` that are notified of this event of a creator, which happened at log index `index`.
pub fn followers_to_notify(
    shop: &dyn Backend,
    creator: AccountId,
    kind: Option<Kind>,
    index: u64,
    accounts: &[AccountId],
) -> Result<Vec<AccountId>, FatalError> {
    select(shop, accounts, ACCOUNTS_PER_READ, |view, account| {
        Ok(notified_since(view, account, creator, kind)?.is_some_and(|since| since <= index))
    })
}

/// Whether followers get no events of this drop.
pub fn is_unlisted(shop: &dyn Backend, drop: DropId) -> Result<bool, FatalError> {
    Ok(read_state(shop, |view| drops::is_unlisted(view, drop))?.value)
}

/// Those of `accounts` that wait for a parcel of this drop.
pub fn buyers_to_notify(
    shop: &dyn Backend,
    drop: DropId,
    accounts: &[AccountId],
) -> Result<Vec<AccountId>, FatalError> {
    select(shop, accounts, BUYERS_PER_READ, |view, account| {
        Ok(shipping::awaited_drops(view, account)?.iter().any(|(awaited, _)| *awaited == drop))
    })
}

/// The accounts that pass a test of the state, of which `per_read` are tested at once.
fn select(
    shop: &dyn Backend,
    accounts: &[AccountId],
    per_read: usize,
    test: impl Fn(&dyn View, AccountId) -> Result<bool, FatalError>,
) -> Result<Vec<AccountId>, FatalError> {
    let mut selected = Vec::new();
    for chunk in accounts.chunks(per_read) {
        let passing = |view: &dyn View| {
            let mut passing = Vec::new();
            for account in chunk {
                if test(view, *account)? {
                    passing.push(*account);
                }
            }
            Ok(passing)
        };
        selected.append(&mut read_state(shop, passing)?.value);
    }
    Ok(selected)
}

/// For each creator and kind of event, the log index since which the account is notified; `None` if it is not.
pub type FollowedSince = BTreeMap<(AccountId, Option<Kind>), Option<u64>>;

/// For each creator and kind of event, the log index since which the account is notified; `None` if it is not.
pub fn followed_since(
    shop: &dyn Backend,
    account: AccountId,
    topics: &[(AccountId, Option<Kind>)],
) -> Result<FollowedSince, FatalError> {
    let mut since = BTreeMap::new();
    for chunk in topics.chunks(ACCOUNTS_PER_READ) {
        let found = |view: &dyn View| {
            let since_of = |(creator, kind): &(AccountId, Option<Kind>)| {
                Ok(((*creator, *kind), notified_since(view, account, *creator, *kind)?))
            };
            chunk.iter().map(since_of).collect::<Result<Vec<_>, FatalError>>()
        };
        since.extend(read_state(shop, found)?.value);
    }
    Ok(since)
}

/// The log index since which an account is notified of such events of a creator; `None` if it is not.
fn notified_since(
    view: &dyn View,
    account: AccountId,
    creator: AccountId,
    kind: Option<Kind>,
) -> Result<Option<u64>, FatalError> {
    let Some(edge) = follows::edge(view, account, creator)? else { return Ok(None) };
    // Drops of a disabled creator are not announced, but their cancellation is.
    let is_cancellation = kind == Some(Kind::DropCancelled);
    if !is_cancellation && accounts::get(view, creator)?.is_some_and(|creator| creator.disabled_at.is_some()) {
        return Ok(None);
    }
    // Events without a notification kind cannot be muted by kind, only by creator.
    let wants = match kind {
        Some(kind) => notifications::wants(view, account, Some(creator), kind)?,
        None => !notifications::inbox(view, account)?.muted.contains(&creator),
    };
    Ok(wants.then_some(edge.index))
}
