//! Row keys and typed reads.

use super::types::Cursor;
use super::{Broadcast, Channels, Invitation, InvitationCounts, Keys, Kind, Mail, RETENTION_MS, Requests, failed};
use crate::foundation::transaction::{DueRow, Tx};
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, DropId, Entry, FatalError, InvitationId, MailId, Timestamp, View};

fn mail_key(id: MailId) -> [u8; 17] {
    keys::of_id(keys::MAIL, id.bytes())
}

fn due_key(mail: &Mail) -> Option<Vec<u8>> {
    let due_at = mail.due_at?.0.to_be_bytes();
    Some(key(keys::MAIL_DUE, &[&[mail.urgency()], &due_at, &mail.id.bytes()]))
}

fn expiry_key(at: Timestamp, index: u64) -> [u8; 17] {
    keys::of_time_at(keys::MAIL_EXPIRY, at, index)
}

fn requests_key(account: AccountId, kind: Kind) -> Vec<u8> {
    key(keys::MAIL_REQUESTS, &[&account.bytes(), &[kind as u8]])
}

fn channels_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::CHANNELS, account.bytes())
}

fn broadcast_key(drop: DropId, kind: Kind) -> Vec<u8> {
    key(keys::BROADCAST, &[&drop.bytes(), &[kind as u8]])
}

fn open_key(drop: DropId, kind: Kind) -> Vec<u8> {
    key(keys::BROADCAST_OPEN, &[&[kind as u8], &drop.bytes()])
}

fn invitation_key(id: InvitationId) -> [u8; 17] {
    keys::of_id(keys::FOLLOWER_INVITATION, id.bytes())
}

fn no_invitations_key(anyone: InvitationId) -> [u8; 17] {
    keys::of_id(keys::NO_INVITATIONS, anyone.bytes())
}

fn invitation_counts_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::INVITATION_COUNTS, creator.bytes())
}

pub(super) fn put_keys(tx: &mut Tx, keys: &Keys) {
    tx.put([keys::MESSAGING_KEYS], keys);
}

pub(super) fn put_cursor(tx: &mut Tx, through: u64) {
    tx.put([keys::MESSAGING_CURSOR], &Cursor { through });
}

/// Stores a new mail and its expiry. Returns `false`, and writes nothing, if its id is taken: the same mail was created
/// before.
pub(super) fn insert(tx: &mut Tx, entry: &Entry, new: &Mail) -> Result<bool, FatalError> {
    if mail(tx, new.id)?.is_some() {
        return Ok(false);
    }
    put(tx, new, None);
    tx.append(expiry_key(new.created_at.after_ms(RETENTION_MS), entry.index), &new.id.bytes());
    Ok(true)
}

/// Stores a mail and updates its indexes; `before` is the stored version.
pub(super) fn put(tx: &mut Tx, mail: &Mail, before: Option<&Mail>) {
    let (old, new) = (before.and_then(due_key), due_key(mail));
    if old != new {
        if let Some(key) = old {
            tx.delete(key);
        }
        if let Some(key) = new {
            tx.put_empty(key);
        }
    }
    failed::update_index(tx, before, Some(mail));
    tx.put(mail_key(mail.id), mail);
}

/// Deletes an expired mail in any state.
pub(crate) fn expire_mail(tx: &mut Tx, id: MailId) -> Result<(), FatalError> {
    if let Some(mail) = mail(tx, id)? {
        if let Some(key) = due_key(&mail) {
            tx.delete(key);
        }
        failed::update_index(tx, Some(&mail), None);
        tx.delete(mail_key(id));
    }
    Ok(())
}

pub(super) fn put_requests(tx: &mut Tx, account: AccountId, kind: Kind, requests: &Requests) {
    tx.put(requests_key(account, kind), requests);
}

pub(super) fn delete_requests(tx: &mut Tx, account: AccountId, kind: Kind) {
    tx.delete(requests_key(account, kind));
}

pub(super) fn put_channels(tx: &mut Tx, account: AccountId, channels: &Channels) {
    if *channels == Channels::default() {
        tx.delete(channels_key(account));
    } else {
        tx.put(channels_key(account), channels);
    }
}

/// Stores a broadcast and updates the index of open ones; `was_open` tells whether it is there.
pub(super) fn put_broadcast(tx: &mut Tx, broadcast: &Broadcast, was_open: bool) {
    let open_key = open_key(broadcast.drop_id, broadcast.kind);
    match (was_open, broadcast.is_open()) {
        (false, true) => tx.put_empty(open_key),
        (true, false) => tx.delete(open_key),
        _ => {}
    }
    tx.put(broadcast_key(broadcast.drop_id, broadcast.kind), broadcast);
}

pub(super) fn put_invitation(tx: &mut Tx, id: InvitationId, invitation: &Invitation) {
    tx.put(invitation_key(id), invitation);
}

pub(super) fn delete_invitation(tx: &mut Tx, id: InvitationId) {
    tx.delete(invitation_key(id));
}

pub(super) fn put_no_invitations(tx: &mut Tx, anyone: InvitationId) {
    tx.put_empty(no_invitations_key(anyone));
}

pub(super) fn put_invitation_counts(tx: &mut Tx, creator: AccountId, counts: &InvitationCounts) {
    tx.put(invitation_counts_key(creator), counts);
}

/// The keys that sign pushes and links, once a leader has added them.
pub fn keys(view: &dyn View) -> Result<Option<Keys>, FatalError> {
    rows::read_row(view, &[keys::MESSAGING_KEYS], "the keys of messages")
}

/// The log index up to which events were turned into mails and broadcasts.
pub fn cursor(view: &dyn View) -> Result<Option<u64>, FatalError> {
    let stored: Option<Cursor> = rows::read_row(view, &[keys::MESSAGING_CURSOR], "the cursor of messages")?;
    Ok(stored.map(|stored| stored.through))
}

pub fn mail(view: &dyn View, id: MailId) -> Result<Option<Mail>, FatalError> {
    rows::read_row(view, &mail_key(id), "a mail")
}

/// At most `limit` mails, newest first, older than `before`.
pub fn mails(view: &dyn View, before: Option<MailId>, limit: usize) -> Result<Vec<Mail>, FatalError> {
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &[keys::MAIL], before.as_ref().map(|id| &id[..]), limit)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a mail")).collect()
}

/// At most `limit` mails that are due by `now`, the most urgent first, then the oldest. The result of a `Sending`
/// one among them may be lost.
pub fn due_mails(view: &dyn View, now: Timestamp, limit: usize) -> Result<Vec<Mail>, FatalError> {
    let mut due = Vec::new();
    // Mostly no mail waits, and this is asked ten times a second.
    if view.scan(&[keys::MAIL_DUE], &[keys::MAIL_DUE + 1], ScanOrder::Forward, 1)?.is_empty() {
        return Ok(due);
    }
    let end = now.after_ms(1).0.to_be_bytes();
    for urgency in Kind::URGENCIES {
        let to = key(keys::MAIL_DUE, &[&[urgency], &end]);
        for (row, _) in view.scan(&[keys::MAIL_DUE, urgency], &to, ScanOrder::Forward, limit - due.len())? {
            let (_, _, id) = parse_due(&row)?;
            let mail = mail(view, id)?;
            due.push(mail.ok_or_else(|| FatalError::new("reading due mails", format!("{id} does not exist")))?);
        }
    }
    Ok(due)
}

/// The times and ids of at most `limit` mails of one urgency that are due by `now`, from `first` on.
pub fn due_from(
    view: &dyn View,
    urgency: u8,
    first: (Timestamp, MailId),
    now: Timestamp,
    limit: usize,
) -> Result<Vec<(Timestamp, MailId)>, FatalError> {
    let (at, id) = first;
    if at > now {
        return Ok(Vec::new());
    }

    let from = key(keys::MAIL_DUE, &[&[urgency], &at.0.to_be_bytes(), &id.bytes()]);
    let to = key(keys::MAIL_DUE, &[&[urgency], &now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&from, &to, ScanOrder::Forward, limit)?;
    rows.iter().map(|(row, _)| parse_due(row).map(|(_, at, id)| (at, id))).collect()
}

/// The ids of at most `limit` mails of one urgency that are due after `now`, the latest first.
pub fn deferred_mails(view: &dyn View, urgency: u8, now: Timestamp, limit: usize) -> Result<Vec<MailId>, FatalError> {
    let from = key(keys::MAIL_DUE, &[&[urgency], &now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&from, &[keys::MAIL_DUE, urgency + 1], ScanOrder::Backward, limit)?;
    rows.iter().map(|(row, _)| parse_due(row).map(|(_, _, id)| id)).collect()
}

/// The urgency, the time and the mail of a row of the due index.
fn parse_due(row: &[u8]) -> Result<(u8, Timestamp, MailId), FatalError> {
    match (row.get(1), keys::u64_at(row, 2), keys::id_at(row, 10)) {
        (Some(urgency), Some(at), Some(id)) => Ok((*urgency, Timestamp(at), MailId::from_bytes(id))),
        _ => Err(FatalError::new("reading due mails", "a key without a mail")),
    }
}

/// The oldest row of mails that expire by `now`, starting at `from`: its key, its time and its mail ids.
pub(crate) fn first_expired(view: &dyn View, from: Timestamp, now: Timestamp) -> Result<Option<DueRow>, FatalError> {
    let rows = view.scan(&expiry_key(from, 0), &expiry_key(now.after_ms(1), 0), ScanOrder::Forward, 1)?;
    let Some((row, ids)) = rows.into_iter().next() else { return Ok(None) };
    let at = keys::u64_at(&row, 1).ok_or_else(|| FatalError::new("deleting expired mails", "a key without a time"))?;
    Ok(Some((row, Timestamp(at), ids)))
}

/// How an account is reached.
pub fn channels(view: &dyn View, account: AccountId) -> Result<Channels, FatalError> {
    Ok(rows::read_row(view, &channels_key(account), "the channels of an account")?.unwrap_or_default())
}

/// The requests of an account for mails of this kind, and what the last one opens.
pub fn requests(view: &dyn View, account: AccountId, kind: Kind) -> Result<Option<Requests>, FatalError> {
    rows::read_row(view, &requests_key(account, kind), "requests for mails")
}

pub fn broadcast(view: &dyn View, drop: DropId, kind: Kind) -> Result<Option<Broadcast>, FatalError> {
    rows::read_row(view, &broadcast_key(drop, kind), "a broadcast")
}

/// At most `limit` broadcasts that are not complete, after that of a drop and a kind.
pub fn open_broadcasts(
    view: &dyn View,
    after: Option<(DropId, Kind)>,
    limit: usize,
) -> Result<Vec<Broadcast>, FatalError> {
    let error = || FatalError::new("reading open broadcasts", "a row without a broadcast");
    let from = after.map_or(vec![keys::BROADCAST_OPEN], |(drop, kind)| [open_key(drop, kind), vec![0]].concat());
    view.scan(&from, &[keys::BROADCAST_OPEN + 1], ScanOrder::Forward, limit)?
        .iter()
        .map(|(row, _)| {
            let kind = row.get(1).and_then(|number| Kind::ALL.into_iter().find(|kind| *kind as u8 == *number));
            let (kind, drop) = kind.zip(keys::id_at(row, 2)).ok_or_else(error)?;
            broadcast(view, DropId::from_bytes(drop), kind)?.ok_or_else(error)
        })
        .collect()
}

pub fn invitation(view: &dyn View, id: InvitationId) -> Result<Option<Invitation>, FatalError> {
    rows::read_row(view, &invitation_key(id), "an invitation")
}

/// Whether the person may be invited: not after they have declined an invitation of any creator.
pub fn may_invite(view: &dyn View, anyone: InvitationId) -> Result<bool, FatalError> {
    Ok(view.get(&no_invitations_key(anyone))?.is_none())
}

pub fn invitation_counts(view: &dyn View, creator: AccountId) -> Result<InvitationCounts, FatalError> {
    Ok(rows::read_row(view, &invitation_counts_key(creator), "counts of invitations")?.unwrap_or_default())
}

/// Every row of the due index, for invariant checks.
pub(crate) fn all_due(view: &dyn View) -> Result<Vec<(u8, Timestamp, MailId)>, FatalError> {
    let rows = view.scan(&[keys::MAIL_DUE], &[keys::MAIL_DUE + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(row, _)| parse_due(row)).collect()
}

/// Every mail id with its expiry, for invariant checks.
pub(crate) fn all_expiries(view: &dyn View) -> Result<Vec<(Timestamp, MailId)>, FatalError> {
    let mut all = Vec::new();
    for (row, ids) in view.scan(&[keys::MAIL_EXPIRY], &[keys::MAIL_EXPIRY + 1], ScanOrder::Forward, usize::MAX)? {
        let at = keys::u64_at(&row, 1).ok_or_else(|| FatalError::new("reading mails", "a key without a time"))?;
        all.extend(
            ids.as_chunks::<16>()
                .0
                .iter()
                .filter_map(|id| keys::id_at(id, 0))
                .map(|id| (Timestamp(at), MailId::from_bytes(id))),
        );
    }
    Ok(all)
}

/// Every broadcast, for invariant checks.
pub(crate) fn all_broadcasts(view: &dyn View) -> Result<Vec<Broadcast>, FatalError> {
    let rows = view.scan(&[keys::BROADCAST], &[keys::BROADCAST + 1], ScanOrder::Forward, usize::MAX)?;
    rows.iter().map(|(_, bytes)| codec::decode(bytes, "a broadcast")).collect()
}
