//! Whether an inbox has anything unread, which the header of every page shows.

use std::collections::BTreeMap;

use super::inbox_query::{READ_AHEAD, SCANNED_MAX, SOURCES_PER_STEP, is_enabled, is_readable};
use super::types::Recipient;
use super::{Inbox, table};
use crate::foundation::entry;
use crate::people::follows;
use crate::selling::shipping;
use crate::storage::changes::Table;
use crate::{AccountId, FatalError, View};

/// Looks for an unread notification of one account, in short steps like an [`InboxQuery`](super::InboxQuery).
///
/// It is meant to be kept and begun again: a followed creator with nothing unread is not read again until they have news.
#[derive(Debug, Clone, Default)]
pub struct UnreadCheck {
    /// The log index at which it was last begun.
    index: Option<u64>,
    inbox: Inbox,
    /// The account itself and the drops whose parcels it awaits, each with the log index from which on it is a recipient.
    personal: Vec<(Recipient, u64)>,
    /// The followed creators who may have something unread, likewise.
    creators: BTreeMap<AccountId, u64>,
    /// Those whose unread message is hidden. It can come back without a new notification.
    hidden: Vec<(AccountId, u64)>,
}

#[derive(PartialEq, Eq)]
enum Found {
    Unread,
    Hidden,
    Nothing,
}

impl UnreadCheck {
    /// Takes note of what has changed since the last time. Counts as one step.
    pub fn begin(&mut self, view: &dyn View, account: AccountId) -> Result<(), FatalError> {
        let inbox = table::inbox(view, account)?;
        self.creators.extend(self.hidden.drain(..));

        let mut followed = Vec::new();
        if let Some(creators) = self.creators_with_news(view, account, &inbox)? {
            for creator in creators.into_iter().map(AccountId::from_bytes) {
                followed.extend(follows::edge(view, account, creator)?.map(|edge| (creator, edge)));
            }
        } else {
            self.creators.clear();
            followed = follows::following(view, account, None, follows::FOLLOWING_MAX as usize)?;
        }
        let unmuted = followed.into_iter().filter(|(creator, _)| inbox.is_unmuted(*creator));
        self.creators.extend(unmuted.map(|(creator, edge)| (creator, edge.index)));

        let awaited = shipping::awaited_drops(view, account)?.into_iter();
        self.personal = awaited.map(|(drop, since)| (Recipient::Buyers(drop), since)).collect();
        self.personal.push((Recipient::Account(account), 0));

        self.inbox = inbox;
        self.index = Some(entry::meta(view)?.index);
        Ok(())
    }

    /// Reads a bounded number of rows. Returns the answer once it is known; otherwise call it again.
    pub fn step(&mut self, view: &dyn View) -> Result<Option<bool>, FatalError> {
        let mut scans = 0;
        while scans < SOURCES_PER_STEP {
            if let Some((recipient, since)) = self.personal.pop() {
                if self.search(view, recipient, since, &mut scans)? == Found::Unread {
                    return Ok(Some(true));
                }
                continue;
            }

            let Some((&creator, &since)) = self.creators.first_key_value() else { return Ok(Some(false)) };
            match self.search(view, Recipient::Followers(creator), since, &mut scans)? {
                Found::Unread => return Ok(Some(true)),
                Found::Hidden => self.hidden.push((creator, since)),
                Found::Nothing => {}
            }
            self.creators.remove(&creator);
        }
        Ok(None)
    }

    /// How many ids it holds, which decides about its memory.
    pub fn id_count(&self) -> usize {
        self.personal.capacity() + self.creators.len() + self.hidden.len() + self.inbox.muted.len()
    }

    /// Of the whole shop. `None` if all followed creators must be read, or if that is less work.
    fn creators_with_news(
        &self,
        view: &dyn View,
        account: AccountId,
        inbox: &Inbox,
    ) -> Result<Option<Vec<[u8; 16]>>, FatalError> {
        let Some(index) = self.index else { return Ok(None) };
        if *inbox != self.inbox || !follows::is_unchanged_after(view, account, index)? {
            return Ok(None);
        }
        Ok(view.changed(Table::News, index, follows::counts(view, account)?.following as usize))
    }

    fn search(
        &self,
        view: &dyn View,
        recipient: Recipient,
        since: u64,
        scans: &mut usize,
    ) -> Result<Found, FatalError> {
        let mut found = Found::Nothing;
        let mut before = None;
        for _ in 0..SCANNED_MAX / READ_AHEAD {
            // The newest one usually decides.
            let limit = if before.is_none() { 1 } else { READ_AHEAD };
            let page = table::list_before(view, recipient, since, before, limit)?;
            *scans += 1;

            for (position, notification) in &page {
                before = Some(*position);
                if before <= self.inbox.read_through {
                    return Ok(found);
                }
                if !is_enabled(&self.inbox, notification) {
                    continue;
                }
                if is_readable(view, &notification.event)? {
                    return Ok(Found::Unread);
                }
                found = Found::Hidden;
            }
            if page.len() < limit {
                break;
            }
        }
        Ok(found)
    }
}
