//! Row keys and typed reads.

use super::types::Recipient;
use super::{Inbox, Kind, Notification, Position, RETENTION_MS};
use crate::foundation::transaction::{DueRow, Tx};
use crate::storage::codec;
use crate::storage::view::ScanOrder;
use crate::storage::{keys, rows};
use crate::{AccountId, Entry, FatalError, Timestamp, View};

/// The length of a row key, which also identifies the notification in expiry rows.
pub(super) const KEY_BYTES: usize = 29;

impl Recipient {
    /// The key prefix of all notifications of a recipient.
    pub(super) fn prefix(self) -> [u8; 17] {
        match self {
            Recipient::Followers(id) => keys::of_id(keys::CREATOR_NOTIFICATION, id.bytes()),
            Recipient::Account(id) => keys::of_id(keys::ACCOUNT_NOTIFICATION, id.bytes()),
            Recipient::Buyers(id) => keys::of_id(keys::DROP_NOTIFICATION, id.bytes()),
        }
    }
}

fn notification_key(recipient: Recipient, (index, ordinal): Position) -> [u8; KEY_BYTES] {
    let mut name = [0; KEY_BYTES];
    name[..17].copy_from_slice(&recipient.prefix());
    name[17..25].copy_from_slice(&index.to_be_bytes());
    name[25..].copy_from_slice(&ordinal.to_be_bytes());
    name
}

fn parse_position(name: &[u8]) -> Result<Position, FatalError> {
    let ordinal = name.get(25..KEY_BYTES).and_then(|bytes| bytes.try_into().ok()).map(u32::from_be_bytes);
    let position = keys::u64_at(name, 17).zip(ordinal);
    position.ok_or_else(|| FatalError::new("reading notifications", "a key without the position of an event"))
}

fn expiry_key(at: Timestamp, index: u64) -> [u8; 17] {
    keys::of_time_at(keys::NOTIFICATION_EXPIRY, at, index)
}

fn inbox_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::INBOX, account.bytes())
}

/// Stores a notification and its expiry.
pub(super) fn insert(tx: &mut Tx, entry: &Entry, recipient: Recipient, ordinal: u32, notification: &Notification) {
    let name = notification_key(recipient, (entry.index, ordinal));
    tx.put(name, notification);
    tx.append(expiry_key(notification.at.after_ms(RETENTION_MS), entry.index), &name);
}

/// Deletes a notification and its expiry.
pub(super) fn delete(tx: &mut Tx, name: &[u8], notification: &Notification) -> Result<(), FatalError> {
    let (index, _) = parse_position(name)?;
    let expiry = expiry_key(notification.at.after_ms(RETENTION_MS), index);
    let names = tx.get(&expiry)?.unwrap_or_default();
    let others: Vec<&[u8]> = names.chunks(KEY_BYTES).filter(|other| *other != name).collect();
    if others.is_empty() {
        tx.delete(expiry);
    } else {
        tx.put_bytes(expiry, &others.concat());
    }
    tx.delete(name);
    Ok(())
}

pub(super) fn put_inbox(tx: &mut Tx, account: AccountId, inbox: &Inbox) {
    tx.put(inbox_key(account), inbox);
}

/// The read position and the preferences of an account.
pub fn inbox(view: &dyn View, account: AccountId) -> Result<Inbox, FatalError> {
    Ok(rows::read_row(view, &inbox_key(account), "an inbox")?.unwrap_or_default())
}

/// Whether an account wants notifications of this kind, with one read. `creator` is the creator of the drop; `None` for
/// the account's own orders. Does not check whether the account follows the creator.
pub fn wants(view: &dyn View, account: AccountId, creator: Option<AccountId>, kind: Kind) -> Result<bool, FatalError> {
    Ok(inbox(view, account)?.wants(creator, kind))
}

/// At most `limit` notifications of a recipient, newest first: since log index `since`, and before `before`.
pub(super) fn list_before(
    view: &dyn View,
    recipient: Recipient,
    since: u64,
    before: Option<Position>,
    limit: usize,
) -> Result<Vec<(Position, Notification)>, FatalError> {
    let to = before
        .map_or_else(|| keys::prefix_end(&recipient.prefix()), |before| notification_key(recipient, before).to_vec());
    let rows = view.scan(&notification_key(recipient, (since, 0)), &to, ScanOrder::Backward, limit)?;
    rows.iter().map(|(row, bytes)| Ok((parse_position(row)?, codec::decode(bytes, "a notification")?))).collect()
}

/// At most `limit` notifications for an account or for its followers from before `end`, with their keys, oldest first of
/// each kind.
pub(crate) fn list_until(
    view: &dyn View,
    account: AccountId,
    end: Timestamp,
    limit: usize,
) -> Result<Vec<(Vec<u8>, Notification)>, FatalError> {
    let mut found = Vec::new();
    for recipient in [Recipient::Account(account), Recipient::Followers(account)] {
        let prefix = recipient.prefix();
        for (name, bytes) in view.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, limit - found.len())? {
            let notification: Notification = codec::decode(&bytes, "a notification")?;
            if notification.at >= end {
                break;
            }
            found.push((name, notification));
        }
    }
    Ok(found)
}

/// The oldest row of notifications that expire by `now`, starting at `from`.
pub(crate) fn first_expired(view: &dyn View, from: Timestamp, now: Timestamp) -> Result<Option<DueRow>, FatalError> {
    let rows = view.scan(&expiry_key(from, 0), &expiry_key(now.after_ms(1), 0), ScanOrder::Forward, 1)?;
    let Some((row, names)) = rows.into_iter().next() else { return Ok(None) };
    let at = keys::u64_at(&row, 1)
        .ok_or_else(|| FatalError::new("deleting expired notifications", "a key without a time"))?;
    Ok(Some((row, Timestamp(at), names)))
}

/// Every notification with its key, for invariant checks.
pub(crate) fn all(view: &dyn View) -> Result<Vec<(Vec<u8>, Notification)>, FatalError> {
    let of = |first, last: u8| view.scan(&[first], &[last + 1], ScanOrder::Forward, usize::MAX);
    let mut rows = of(keys::CREATOR_NOTIFICATION, keys::ACCOUNT_NOTIFICATION)?;
    rows.extend(of(keys::DROP_NOTIFICATION, keys::DROP_NOTIFICATION)?);
    rows.into_iter().map(|(row, bytes)| Ok((row, codec::decode(&bytes, "a notification")?))).collect()
}

/// Every notification key with its expiry, for invariant checks.
pub(crate) fn all_expiries(view: &dyn View) -> Result<Vec<(Timestamp, Vec<u8>)>, FatalError> {
    let rows =
        view.scan(&[keys::NOTIFICATION_EXPIRY], &[keys::NOTIFICATION_EXPIRY + 1], ScanOrder::Forward, usize::MAX)?;
    let mut all = Vec::new();
    for (row, names) in rows {
        let at =
            keys::u64_at(&row, 1).ok_or_else(|| FatalError::new("reading notifications", "a key without a time"))?;
        all.extend(names.chunks(KEY_BYTES).map(|name| (Timestamp(at), name.to_vec())));
    }
    Ok(all)
}

/// Every inbox, for invariant checks.
pub(crate) fn all_inboxes(view: &dyn View) -> Result<Vec<(AccountId, Inbox)>, FatalError> {
    let rows = view.scan(&[keys::INBOX], &[keys::INBOX + 1], ScanOrder::Forward, usize::MAX)?;
    let account = |row: &[u8]| keys::id_at(row, 1).map(AccountId::from_bytes);
    let error = || FatalError::new("reading inboxes", "a key without an account id");
    rows.iter().map(|(row, bytes)| Ok((account(row).ok_or_else(error)?, codec::decode(bytes, "an inbox")?))).collect()
}
