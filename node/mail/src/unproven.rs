//! Limits the mails to a mailbox whose owner may not have asked for them. Anybody can type any address, and tags give one
//! mailbox any number of accounts, so limits per account or per route do not protect it.
//!
//! The leader counts in memory, so a new leader begins at zero.

use std::sync::{Mutex, PoisonError};

use livedrop_domain::notifying::messaging::{Kind, Mail};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::claims::canonical_mailbox;
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, DAY_MS, FatalError, HOUR_MS, MailId, Timestamp, View};
use quick_cache::sync::Cache;

/// Mailboxes whose mails are counted.
const MAILBOXES_MAX: usize = 100_000;
/// A day allows this many times the mails of an hour.
const HOURS_PER_DAY: usize = 3;

/// Each has a limit of its own, so that a flood of tags, invitations or updates does not keep a code from the owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Group {
    Plain,
    Tagged,
    Invitations,
    Updates,
    Messages,
}

impl Group {
    fn of(mail: &Mail, to: &str) -> Self {
        match mail.kind {
            Kind::Invitation => Group::Invitations,
            Kind::Update => Group::Updates,
            _ if to.contains('+') => Group::Tagged,
            _ => Group::Plain,
        }
    }

    fn per_hour(self) -> usize {
        match self {
            Group::Plain | Group::Updates => 10,
            Group::Tagged | Group::Invitations | Group::Messages => 5,
        }
    }
}

#[derive(Clone, Copy)]
struct Counted {
    /// Absent for the message of a creator, which is counted only at its first try.
    id: Option<MailId>,
    account_id: AccountId,
    at: Timestamp,
}

pub struct UnprovenMailboxes {
    /// The mails of the last day.
    recent: Cache<(Vec<u8>, Group), Vec<Counted>>,
    /// Serializes updates, so that concurrent mails all count.
    lock: Mutex<()>,
}

impl UnprovenMailboxes {
    pub fn new() -> Self {
        UnprovenMailboxes { recent: Cache::new(MAILBOXES_MAX), lock: Mutex::new(()) }
    }

    /// Counts a mail, once for all its tries. Returns `false` if the mailbox has got enough.
    pub fn admit(&self, view: &dyn View, mail: &Mail, to: &str, now: Timestamp) -> Result<bool, FatalError> {
        let new = Counted { id: Some(mail.id), account_id: mail.account_id, at: now };
        Ok(!costs_nothing(view, mail)? || self.count(view, to, Group::of(mail, to), new)?)
    }

    /// The same for the message of a creator, who may have placed free orders for many tags of a stranger's mailbox.
    pub fn admit_message(
        &self,
        view: &dyn View,
        account_id: AccountId,
        to: &str,
        now: Timestamp,
    ) -> Result<bool, FatalError> {
        self.count(view, to, Group::Messages, Counted { id: None, account_id, at: now })
    }

    fn count(&self, view: &dyn View, to: &str, group: Group, new: Counted) -> Result<bool, FatalError> {
        let key = (canonical_mailbox(to), group);
        let now = new.at;
        if has_proven(view, new.account_id, &key.0)? {
            return Ok(true);
        }
        let _counting = self.lock.lock().unwrap_or_else(PoisonError::into_inner);
        let mut recent = Vec::new();
        for counted in self.recent.get(&key).unwrap_or_default() {
            if new.id.is_some() && counted.id == new.id {
                return Ok(true);
            }
            // What has led to a confirmation was wanted.
            if now.since_ms(counted.at) < DAY_MS && !has_proven(view, counted.account_id, &key.0)? {
                recent.push(counted);
            }
        }
        let in_last_hour = recent.iter().filter(|counted| now.since_ms(counted.at) < HOUR_MS).count();
        let has_room = in_last_hour < key.1.per_hour() && recent.len() < HOURS_PER_DAY * key.1.per_hour();
        if has_room {
            recent.push(new);
            self.recent.insert(key, recent);
        }
        Ok(has_room)
    }
}

/// Whether a stranger can cause the mail without paying. Abuse reports have their own quota per mailbox.
fn costs_nothing(view: &dyn View, mail: &Mail) -> Result<bool, FatalError> {
    Ok(match mail.order_id {
        _ if mail.reason.is_some_and(|reason| !reason.is_about_pickup()) => true,
        Some(id) => orders::get(view, id)?.is_some_and(|order| order.amount().amount == 0),
        None => mail.kind.is_on_request() || matches!(mail.kind, Kind::SignInChanged | Kind::Invitation),
    })
}

/// Whether the account has confirmed an address of this mailbox.
fn has_proven(view: &dyn View, id: AccountId, mailbox: &[u8]) -> Result<bool, FatalError> {
    let confirmed = accounts::get(view, id)?.filter(|account| account.email_verified_at.is_some());
    Ok(confirmed.is_some_and(|account| canonical_mailbox(&account.email) == mailbox))
}

#[cfg(test)]
mod tests {
    use livedrop_consensus::backend::read_state;
    use livedrop_domain::notifying::messaging::MailState;
    use livedrop_fakes::FakeBackend;

    use super::*;

    #[test]
    fn a_mailbox_has_a_limit_per_hour_and_per_day_and_retries_are_free() {
        let start = Timestamp(1_800_000_000_000);
        let (backend, mailboxes) = (FakeBackend::at(start), UnprovenMailboxes::new());
        let admit = |n: u64, now: Timestamp| {
            let mail = Mail {
                id: MailId::from_u128(n.into()),
                kind: Kind::NewEmail,
                account_id: AccountId::from_u128(n.into()),
                order_id: None,
                invitation_id: None,
                state: MailState::Sending,
                tries: 1,
                due_at: None,
                created_at: now,
                answer: None,
                subject: None,
                reason: None,
                goes_first: None,
                wakes: None,
                message_id: None,
                report_id: None,
            };
            let to = ["mara@gmail.com", "M.a.ra@googlemail.com"][n as usize % 2];
            read_state(&backend, |view| mailboxes.admit(view, &mail, to, now)).unwrap().value
        };
        let admitted = |hour: u64| (0..20).filter(|n| admit(hour * 100 + n, start.after_ms(hour * HOUR_MS))).count();
        assert_eq!([0, 0, 1, 2, 3, 24].map(admitted), [10, 10, 10, 10, 0, 10]);
    }
}
