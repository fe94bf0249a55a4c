//! Row keys and typed reads.

use std::collections::BTreeSet;

use super::{Content, Message, Recipient};
use crate::foundation::transaction::Tx;
use crate::people::follows;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{AccountId, FatalError, MessageId, Timestamp, View};

fn message_key(id: MessageId) -> [u8; 17] {
    keys::of_id(keys::MESSAGE, id.bytes())
}

fn content_key(id: MessageId) -> [u8; 17] {
    keys::of_id(keys::MESSAGE_CONTENT, id.bytes())
}

fn creator_key(message: &Message) -> [u8; 33] {
    keys::of_ids(keys::MESSAGE_BY_CREATOR, message.creator_id.bytes(), message.id.bytes())
}

fn due_key(message: &Message) -> Vec<u8> {
    key(keys::MESSAGE_DUE, &[&message.due_at.0.to_be_bytes(), &message.id.bytes()])
}

fn recipients_prefix(id: MessageId) -> [u8; 17] {
    keys::of_id(keys::MESSAGE_RECIPIENT, id.bytes())
}

/// Buyers have the order of followers, so that a broadcast divides both into ranges alike.
fn recipient_key(id: MessageId, account: AccountId) -> Vec<u8> {
    let (bucket, _) = follows::position(account);
    key(keys::MESSAGE_RECIPIENT, &[&id.bytes(), &[bucket], &account.bytes()])
}

pub(super) fn insert(tx: &mut Tx, message: &Message, content: &Content) {
    tx.put(message_key(message.id), message);
    tx.put(content_key(message.id), content);
    tx.put_empty(creator_key(message));
    tx.put_empty(due_key(message));
}

/// Stores a changed message and updates the due index. `before` is the stored version.
pub(super) fn update(tx: &mut Tx, message: &Message, before: &Message) {
    if message.due_at != before.due_at {
        tx.delete(due_key(before));
        tx.put_empty(due_key(message));
    }
    tx.put(message_key(message.id), message);
}

/// Deletes at most `limit` recipients of a message, and the message once they are gone. Returns the cost, which is at
/// most `limit`. Earlier writes are flushed.
pub(super) fn delete(tx: &mut Tx, message: &Message, limit: usize) -> Result<usize, FatalError> {
    let deleted = tx.delete_rows(&recipients_prefix(message.id), limit)?;
    if deleted == limit {
        return Ok(deleted);
    }
    tx.delete(message_key(message.id));
    tx.delete(content_key(message.id));
    tx.delete(creator_key(message));
    tx.delete(due_key(message));
    tx.flush();
    Ok(deleted + 1)
}

pub(super) fn put_buyer(tx: &mut Tx, id: MessageId, account: AccountId, recipient: Recipient) {
    tx.put(recipient_key(id, account), &recipient);
}

pub fn get(view: &dyn View, id: MessageId) -> Result<Option<Message>, FatalError> {
    rows::read_row(view, &message_key(id), "a message")
}

pub fn content(view: &dyn View, id: MessageId) -> Result<Option<Content>, FatalError> {
    rows::read_row(view, &content_key(id), "the content of a message")
}

/// The message whose id is at this offset of an index key.
fn get_indexed(view: &dyn View, row: &[u8], offset: usize) -> Result<Message, FatalError> {
    let error = || FatalError::new("reading messages", "an index row without a message");
    let id = keys::id_at(row, offset).ok_or_else(error)?;
    get(view, MessageId::from_bytes(id))?.ok_or_else(error)
}

/// At most `limit` messages of a creator, including tests, newest first, older than `before`.
pub fn of_creator(
    view: &dyn View,
    creator: AccountId,
    before: Option<MessageId>,
    limit: usize,
) -> Result<Vec<Message>, FatalError> {
    let prefix = keys::of_id(keys::MESSAGE_BY_CREATOR, creator.bytes());
    let before = before.map(|id| id.bytes());
    let rows = rows::rows_before(view, &prefix, before.as_ref().map(|id| &id[..]), limit)?;
    rows.iter().map(|(row, _)| get_indexed(view, row, prefix.len())).collect()
}

/// The message that has been due for the longest time at `now`.
pub(crate) fn first_due(view: &dyn View, now: Timestamp) -> Result<Option<Message>, FatalError> {
    let end = key(keys::MESSAGE_DUE, &[&now.after_ms(1).0.to_be_bytes()]);
    let rows = view.scan(&[keys::MESSAGE_DUE], &end, ScanOrder::Forward, 1)?;
    rows.first().map(|(row, _)| get_indexed(view, row, 9)).transpose()
}

pub(super) fn buyer(view: &dyn View, id: MessageId, account: AccountId) -> Result<Option<Recipient>, FatalError> {
    rows::read_row(view, &recipient_key(id, account), "a recipient of a message")
}

/// At most `limit` collected buyers after `after`, in the order of [`follows::position`].
pub(super) fn collected_buyers(
    view: &dyn View,
    id: MessageId,
    after: Option<AccountId>,
    limit: usize,
) -> Result<Vec<AccountId>, FatalError> {
    let prefix = recipients_prefix(id);
    // A key followed by a zero byte is its direct successor.
    let from = after.map_or(prefix.to_vec(), |after| [recipient_key(id, after), vec![0]].concat());
    let rows = view.scan(&from, &keys::prefix_end(&prefix), ScanOrder::Forward, limit)?;
    let error = || FatalError::new("reading the recipients of a message", "a key without an account id");
    rows.iter().map(|(row, _)| keys::id_at(row, 18).map(AccountId::from_bytes).ok_or_else(error)).collect()
}

/// The keys of all rows that belong to the stored messages, besides their own, for invariant checks. A message has at
/// most as many buyers as it counts.
pub(crate) fn expected_index_keys(view: &dyn View) -> Result<BTreeSet<Vec<u8>>, FatalError> {
    let mut expected = BTreeSet::new();
    for (_, bytes) in view.scan(&[keys::MESSAGE], &[keys::MESSAGE + 1], ScanOrder::Forward, usize::MAX)? {
        let message: Message = codec::decode(&bytes, "a message")?;
        expected.extend([content_key(message.id).to_vec(), creator_key(&message).to_vec(), due_key(&message)]);
        let counted = usize::try_from(message.recipients + message.left_out.unwrap_or(0)).unwrap_or(usize::MAX);
        let buyers = collected_buyers(view, message.id, None, counted)?;
        expected.extend(buyers.into_iter().map(|buyer| recipient_key(message.id, buyer)));
    }
    Ok(expected)
}
