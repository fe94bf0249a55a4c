//! Whose news an account gets by email. Its [`Channels`] say which kinds it wants, and this says from whom.

use minicbor::{Decode, Encode};

use super::{BATCH_MAX, ChangeNews, Channel, Channels, Kind, NewsChange, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::people::follows::{self, FOLLOWING_MAX};
use crate::storage::{keys, rows};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, View};

/// The settings that cover the news of creators.
const NEWS: u32 = Kind::Opening.bit() | Kind::Reminder.bit();
const EXCEPTIONS_MAX: usize = FOLLOWING_MAX as usize;

/// There is no row for an account that has never unsubscribed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Subscriptions {
    #[n(0)]
    has_left_all: bool,
    /// The creators whom it has left or, after it has left all, those whom it has followed since. Oldest first.
    #[n(1)]
    exceptions: Vec<AccountId>,
    /// Whether the relay has reported an unsubscription or a complaint. The relay then discards news to this address,
    /// so following cannot subscribe.
    #[n(2)]
    pub is_suppressed: bool,
}

impl Subscriptions {
    pub fn has_left(&self, creator: AccountId) -> bool {
        self.has_left_all != self.exceptions.contains(&creator)
    }

    /// Beyond the maximum of exceptions, the account gets less news than it has chosen, and never more.
    fn set_has_left(&mut self, creator: AccountId, has_left: bool) {
        self.exceptions.retain(|other| *other != creator);
        if has_left != self.has_left_all {
            self.exceptions.push(creator);
        }

        if self.exceptions.len() <= EXCEPTIONS_MAX {
            return;
        }
        if self.has_left_all {
            self.exceptions.remove(0);
        } else {
            self.leave_all();
        }
    }

    fn leave_all(&mut self) {
        self.has_left_all = true;
        self.exceptions.clear();
    }
}

fn key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::SUBSCRIPTIONS, account.bytes())
}

pub fn subscriptions(view: &dyn View, account: AccountId) -> Result<Subscriptions, FatalError> {
    Ok(rows::read_row(view, &key(account), "the subscriptions of an account")?.unwrap_or_default())
}

/// How the news of one creator reaches an account.
pub fn channels_for(view: &dyn View, account: AccountId, creator: AccountId) -> Result<Channels, FatalError> {
    let mut channels = table::channels(view, account)?;
    if subscriptions(view, account)?.has_left(creator) {
        channels.mail_off |= NEWS;
    }
    Ok(channels)
}

fn wants_no_news(channels: &Channels) -> bool {
    channels.mail_off & NEWS == NEWS
}

/// Writes only what `change` changes, and nothing before state version 7.
fn update(
    tx: &mut Tx,
    account: AccountId,
    change: impl FnOnce(&mut Subscriptions, &mut Channels),
) -> Result<(), FatalError> {
    if !tx.has(Feature::Subscriptions) {
        return Ok(());
    }

    let lists_before = subscriptions(tx, account)?;
    let channels_before = table::channels(tx, account)?;
    let mut lists = lists_before.clone();
    let mut channels = channels_before.clone();
    change(&mut lists, &mut channels);

    if channels != channels_before {
        table::put_channels(tx, account, &channels);
    }
    if lists == lists_before {
        return Ok(());
    }
    if lists == Subscriptions::default() {
        tx.delete(key(account));
    } else {
        tx.put(key(account), &lists);
    }
    Ok(())
}

/// Skips closed accounts. Repeating it changes nothing.
///
/// Rejects, in this order: `BadField`, `NotFound` (there is no such creator).
pub(super) fn change(tx: &mut Tx, command: ChangeNews) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::Subscriptions) && command.accounts.len() <= BATCH_MAX, Rejection::BadField)?;
    if let NewsChange::LeaveCreator(creator) = command.change {
        ensure(accounts::get(tx, creator)?.is_some(), Rejection::NotFound)?;
    }
    // No rejections from here on.
    for account in command.accounts {
        if accounts::is_open(tx, account)? {
            change_one(tx, account, command.change)?;
            tx.flush();
        }
    }
    Ok(Reply::Accepted)
}

pub(super) fn change_one(tx: &mut Tx, account: AccountId, change: NewsChange) -> Result<(), FatalError> {
    let all_news = NEWS | Kind::Draw.bit();
    update(tx, account, |lists, channels| match change {
        NewsChange::LeaveCreator(creator) => lists.set_has_left(creator, true),
        NewsChange::LeaveAll | NewsChange::Suppress => {
            lists.leave_all();
            lists.is_suppressed |= change == NewsChange::Suppress;
            channels.mail_off |= all_news;
        }
        // The relay does not know which creators the person had left before, so they choose again by following.
        NewsChange::Reactivate => lists.is_suppressed = false,
    })
}

/// Applies a command of the `follows` module, which cannot call this one. An import subscribes nobody, because it is
/// not the follower's own choice.
pub(crate) fn apply_to_follows(
    tx: &mut Tx,
    entry: &Entry,
    command: follows::Command,
) -> Result<follows::Reply, ApplyError> {
    let followed = match &command {
        follows::Command::Follow(it) => Some((it.follower_id, it.creator_id)),
        follows::Command::ShareEmail(it) if it.is_shared => Some((it.follower_id, it.creator_id)),
        _ => None,
    };
    let reply = follows::apply(tx, entry, command)?;
    if let Some((follower, creator)) = followed {
        subscribe(tx, follower, creator)?;
    }
    Ok(reply)
}

/// Subscribes a follower to one creator, and to nobody else.
pub(super) fn subscribe(tx: &mut Tx, account: AccountId, creator: AccountId) -> Result<(), FatalError> {
    update(tx, account, |lists, channels| {
        if lists.is_suppressed {
            return;
        }

        // Whoever has chosen pushes instead of emails in the settings hears of the drops anyway.
        let gets_pushes = !channels.devices.is_empty() && channels.wants(Channel::Push, Kind::Opening);
        if wants_no_news(channels) && (lists.has_left_all || !gets_pushes) {
            lists.leave_all();
            channels.mail_off &= !NEWS;
        }
        lists.set_has_left(creator, false);
    })
}

/// Turning news on again in the settings takes back an unsubscription from all of it.
pub(super) fn follow_settings(tx: &mut Tx, account: AccountId, before: &Channels) -> Result<(), FatalError> {
    update(tx, account, |lists, channels| {
        let was_off = lists.is_suppressed || lists.has_left_all && wants_no_news(before);
        if was_off && !wants_no_news(channels) {
            *lists = Subscriptions::default();
        }
    })
}

#[cfg(test)]
mod tests;
