//! Following and unfollowing creators, and imports of followers.

use super::{Edge, Event, FOLLOWING_MAX, Follow, IMPORT_MAX, Import, Rejection, Reply, Unfollow, history, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::people::accounts::Role;
use crate::{AccountId, ApplyError, Entry, FatalError};

/// Makes an account follow a creator. If it does already, nothing is written or emitted.
///
/// Rejects, in this order: `Yourself`, `CreatorNotFound`, `TooMany`, `accounts::Guest`. Emits `Followed`. The
/// follower need not exist: the request had a valid token of that account.
pub(crate) fn follow(tx: &mut Tx, entry: &Entry, command: &Follow) -> Result<Reply, ApplyError> {
    let &Follow { follower_id, creator_id } = command;
    ensure(follower_id != creator_id, Rejection::Yourself)?;
    if let Some(edge) = table::edge(tx, follower_id, creator_id)? {
        return Ok(Reply::Followed(edge));
    }
    ensure(is_creator(tx, creator_id)?, Rejection::CreatorNotFound)?;
    let mut own = table::counts(tx, follower_id)?;
    ensure(own.following < FOLLOWING_MAX, Rejection::TooMany)?;
    let is_limited = own.following >= accounts::GUEST_FOLLOWING_MAX && accounts::is_unconfirmed_guest(tx, follower_id)?;
    ensure(!is_limited, accounts::Rejection::Guest)?;
    // No rejections from here on.
    let edge = Edge { at: entry.now, index: entry.index, email_shared_at: None };
    table::put(tx, follower_id, creator_id, edge)?;
    own.following += 1;
    table::put_counts(tx, follower_id, own);
    let mut counts = table::counts(tx, creator_id)?;
    counts.followers += 1;
    table::put_counts(tx, creator_id, counts);
    history::record(tx, entry, creator_id, 1, 0)?;
    tx.emit(Event::Followed { creator_id, follower_id });
    Ok(Reply::Followed(edge))
}

/// Whether the account exists and is a creator.
pub(super) fn is_creator(tx: &Tx, id: AccountId) -> Result<bool, FatalError> {
    Ok(accounts::get(tx, id)?.is_some_and(|account| account.role == Role::Creator))
}

/// Makes an account unfollow a creator. If it does not follow, nothing is written or emitted.
///
/// Never rejected. Emits `Unfollowed`.
pub(crate) fn unfollow(tx: &mut Tx, entry: &Entry, command: &Unfollow) -> Result<Reply, ApplyError> {
    let &Unfollow { follower_id, creator_id } = command;
    if table::edge(tx, follower_id, creator_id)?.is_some() {
        delete(tx, follower_id, creator_id)?;
        history::record(tx, entry, creator_id, 0, 1)?;
        tx.emit(Event::Unfollowed { creator_id, follower_id });
    }
    Ok(Reply::Unfollowed)
}

/// Deletes at most `limit` follow relationships of a closed account, in both directions. Emits nothing: programs would
/// see an account that is gone.
///
/// Followers up to `after` were deleted before. Returns how many relationships were deleted now, and the new `after`:
/// without it, each call would pass the tombstones of all earlier ones, which can be a million.
pub(crate) fn forget(
    tx: &mut Tx,
    entry: &Entry,
    account: AccountId,
    after: Option<AccountId>,
    limit: usize,
) -> Result<(usize, Option<AccountId>), FatalError> {
    let followers = table::followers(tx, account, after, limit)?;
    for follower in &followers {
        delete(tx, *follower, account)?;
        tx.flush();
    }
    let followed = table::following(tx, account, None, limit - followers.len())?;
    for (creator, _) in &followed {
        delete(tx, account, *creator)?;
        history::record(tx, entry, *creator, 0, 1)?;
        tx.flush();
    }
    Ok((followers.len() + followed.len(), followers.last().copied().or(after)))
}

/// Deletes an existing follow relationship, and updates both counts.
fn delete(tx: &mut Tx, follower_id: AccountId, creator_id: AccountId) -> Result<(), FatalError> {
    let underflow = || FatalError::new("updating follow counts", "a count would become negative");
    let mut own = table::counts(tx, follower_id)?;
    own.following = own.following.checked_sub(1).ok_or_else(underflow)?;
    let mut counts = table::counts(tx, creator_id)?;
    counts.followers = counts.followers.checked_sub(1).ok_or_else(underflow)?;
    table::delete(tx, follower_id, creator_id)?;
    table::put_counts(tx, follower_id, own);
    table::put_counts(tx, creator_id, counts);
    Ok(())
}

/// Imports followers of a creator. Accounts that follow already, do not exist, are closed or may not follow are counted
/// and skipped, so an import can be repeated.
///
/// Rejects, in this order: `BadField`, `CreatorNotFound`. Emits `Imported` once if any follower was added.
pub(super) fn import(tx: &mut Tx, entry: &Entry, command: &Import) -> Result<Reply, ApplyError> {
    let Import { creator_id, followers } = command;
    ensure(followers.len() <= IMPORT_MAX, Rejection::BadField)?;
    ensure(is_creator(tx, *creator_id)?, Rejection::CreatorNotFound)?;
    // No rejections from here on.
    let edge = Edge { at: entry.now, index: entry.index, email_shared_at: None };
    let (mut added, mut already, mut unknown, mut refused) = (0_u32, 0, 0, 0);
    for follower in followers {
        if follower == creator_id {
            refused += 1;
        } else if table::edge(tx, *follower, *creator_id)?.is_some() {
            already += 1;
        } else if !accounts::is_open(tx, *follower)? {
            unknown += 1;
        } else {
            let mut own = table::counts(tx, *follower)?;
            if own.following >= FOLLOWING_MAX {
                refused += 1;
                continue;
            }
            own.following += 1;
            table::put(tx, *follower, *creator_id, edge)?;
            table::put_counts(tx, *follower, own);
            tx.flush();
            added += 1;
        }
    }
    if added > 0 {
        let mut counts = table::counts(tx, *creator_id)?;
        counts.followers += u64::from(added);
        table::put_counts(tx, *creator_id, counts);
        history::record(tx, entry, *creator_id, added.into(), 0)?;
        tx.emit(Event::Imported { creator_id: *creator_id, added });
    }
    Ok(Reply::Imported { added, already, unknown, refused })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::foundation::commands;
    use crate::machine::state_machine::testing::{Machine, account};
    use crate::people::follows::{Command, Counts, counts, edge, followers, following};
    use crate::storage::keys;

    const CREATOR: AccountId = AccountId::from_u128(1);

    fn follow(machine: &mut Machine, follower: u128, creator: u128) -> Result<commands::Reply, commands::Rejection> {
        let (follower_id, creator_id) = (AccountId::from_u128(follower), AccountId::from_u128(creator));
        machine.run(Command::Follow(Follow { follower_id, creator_id }))
    }

    #[test]
    fn following_again_changes_nothing() {
        let mut machine = Machine::with_creator();
        let first = follow(&mut machine, 7, 1);
        let (follower, since) =
            (AccountId::from_u128(7), Edge { at: machine.now, index: machine.index, email_shared_at: None });
        machine.now.0 += 5;
        assert_eq!(follow(&mut machine, 7, 1), first, "the existing row");
        assert_eq!(machine.event_count("Followed"), 1);
        assert_eq!(edge(&machine.view, follower, CREATOR).ok(), Some(Some(since)));
        assert_eq!(counts(&machine.view, CREATOR).ok(), Some(Counts { followers: 1, following: 0 }));
        assert_eq!(counts(&machine.view, follower).ok(), Some(Counts { followers: 0, following: 1 }));
        assert_eq!(followers(&machine.view, CREATOR, None, 9).ok(), Some(vec![follower]));
        assert_eq!(following(&machine.view, follower, None, 9).ok(), Some(vec![(CREATOR, since)]));
    }

    #[test]
    fn only_other_accounts_can_follow_and_only_creators_be_followed() {
        let mut machine = Machine::with_creator();
        machine.run(accounts::Command::Register(account(2, Role::Buyer))).expect("the address is free");
        assert_eq!(follow(&mut machine, 1, 1), Err(Rejection::Yourself.into()));
        assert_eq!(follow(&mut machine, 7, 2), Err(Rejection::CreatorNotFound.into()));
        assert_eq!(follow(&mut machine, 7, 3), Err(Rejection::CreatorNotFound.into()));
    }

    #[test]
    fn number_of_followed_creators_is_limited() {
        let mut machine = Machine::with_creator();
        let full = Counts { followers: 0, following: FOLLOWING_MAX };
        let key = crate::storage::keys::of_id(crate::storage::keys::FOLLOW_COUNTS, AccountId::from_u128(7).bytes());
        machine.view.0.insert(key.to_vec(), crate::storage::codec::encode(&full));
        let mut writes = crate::WriteBuffer::default();
        let none = crate::OrderId::from_u128(0);
        let newest = crate::selling::orders::NewestOrderIds { stored: none, applied: none };
        let mut tx = Tx::new(&machine.view, &mut writes, 0, newest).expect("in-memory reads do not fail");
        let entry = Entry { index: 9, now: machine.now };
        let command = Follow { follower_id: AccountId::from_u128(7), creator_id: CREATOR };
        let refused = super::follow(&mut tx, &entry, &command);
        assert!(matches!(refused, Err(ApplyError::Rejected(commands::Rejection::Follows(Rejection::TooMany)))));
    }

    #[test]
    fn follower_pages_cover_every_bucket_while_followers_leave() {
        let mut machine = Machine::with_creator();
        for follower in 2..60 {
            follow(&mut machine, follower, 1).expect("the creator exists");
        }
        let (mut listed, mut after) = (Vec::new(), None);
        loop {
            let page = followers(&machine.view, CREATOR, after, 7).expect("in-memory reads do not fail");
            let Some(last) = page.last().copied() else { break };
            listed.extend(page);
            let unfollow = crate::people::follows::Unfollow { follower_id: last, creator_id: CREATOR };
            machine.run(Command::Unfollow(unfollow)).expect("it is never rejected");
            after = Some(last);
        }
        let mut all: Vec<_> = (2..60).map(AccountId::from_u128).collect();
        assert_ne!(listed, all, "buckets come first");
        listed.sort();
        all.sort();
        assert_eq!(listed, all);
    }

    const FOLLOWER: AccountId = AccountId::from_u128(7);

    fn unfollow(machine: &mut Machine) {
        let unfollow = Unfollow { follower_id: FOLLOWER, creator_id: CREATOR };
        let result = machine.run(Command::Unfollow(unfollow));
        assert_eq!(result, Ok(Reply::Unfollowed.into()));
    }

    #[test]
    fn unfollowing_deletes_every_row() {
        let mut machine = Machine::with_creator();
        let follow = Command::Follow(Follow { follower_id: FOLLOWER, creator_id: CREATOR });
        machine.run(follow.clone()).expect("the creator exists");
        unfollow(&mut machine);
        unfollow(&mut machine);
        assert_eq!(machine.event_count("Unfollowed"), 1);
        assert_eq!(edge(&machine.view, FOLLOWER, CREATOR).ok(), Some(None));
        assert_eq!(followers(&machine.view, CREATOR, None, 9).ok(), Some(vec![]));
        assert_eq!(counts(&machine.view, CREATOR).ok(), Some(Counts::default()));
        let left = machine.view.0.keys().filter(|key| (keys::FOLLOWER..=keys::FOLLOW_COUNTS).contains(&key[0]));
        assert_eq!(left.count(), 0);
        machine.run(follow).expect("following again is allowed");
        assert_eq!(counts(&machine.view, CREATOR).ok(), Some(Counts { followers: 1, following: 0 }));
    }

    fn import(
        machine: &mut Machine,
        followers: impl IntoIterator<Item = u128>,
    ) -> Result<commands::Reply, commands::Rejection> {
        let followers = followers.into_iter().map(AccountId::from_u128).collect();
        machine.run(Command::Import(Import { creator_id: CREATOR, followers }))
    }

    fn imported(added: u32, already: u32, unknown: u32, refused: u32) -> Result<commands::Reply, commands::Rejection> {
        Ok(Reply::Imported { added, already, unknown, refused }.into())
    }

    #[test]
    fn import_is_idempotent() {
        let mut machine = Machine::with_creator();
        for n in 2..40 {
            machine.run(accounts::Command::Register(account(n, Role::Buyer))).expect("the address is free");
        }
        assert_eq!(import(&mut machine, 1..50), imported(38, 0, 10, 1));
        assert_eq!(import(&mut machine, 1..50), imported(0, 38, 10, 1));
        assert_eq!(import(&mut machine, [7, 7, 99]), imported(0, 2, 1, 0));
        assert_eq!(machine.event_count("Imported"), 1, "one event for all of them");
        assert_eq!(counts(&machine.view, CREATOR).ok(), Some(Counts { followers: 38, following: 0 }));
        assert_eq!(counts(&machine.view, AccountId::from_u128(7)).ok(), Some(Counts { followers: 0, following: 1 }));
    }

    #[test]
    fn duplicate_follower_in_an_import_is_added_once() {
        let mut machine = Machine::with_creator();
        machine.run(accounts::Command::Register(account(2, Role::Buyer))).expect("the address is free");
        assert_eq!(import(&mut machine, [2, 2]), imported(1, 1, 0, 0));
    }

    #[test]
    fn import_of_too_many_followers_or_to_a_missing_creator_is_rejected() {
        let mut machine = Machine::with_creator();
        assert_eq!(import(&mut machine, 0..1_001), Err(Rejection::BadField.into()));
        let creator_id = AccountId::from_u128(9);
        let unknown_creator = machine.run(Command::Import(Import { creator_id, followers: vec![] }));
        assert_eq!(unknown_creator, Err(Rejection::CreatorNotFound.into()));
    }
}
