//! Spam complaints about the messages of creators.
//!
//! A report names only an address, so it counts against the creator whose message that address got last.

use minicbor::{Decode, Encode};

use super::Message;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::storage::{keys, rows};
use crate::{AccountId, DAY_MS, Entry, FatalError, MessageId, Timestamp, View};

/// Gmail blocks senders at 0.3 % complaints.
const COMPLAINTS_PER_MILLE: u64 = 3;
/// Fewer than these say nothing about a list.
const COMPLAINTS_MIN: u64 = 3;
/// A later complaint is more likely to be about another email.
const ATTRIBUTION_MS: u64 = 7 * DAY_MS;

/// What became of the emails of a creator's messages since an operator last resumed them.
#[derive(Debug, Default, Encode, Decode)]
struct Complaints {
    #[n(0)]
    sent: u64,
    #[n(1)]
    complaints: u64,
    #[n(2)]
    is_stopped: bool,
}

#[derive(Debug, Encode, Decode)]
struct LastMessage {
    #[n(0)]
    id: MessageId,
    #[n(1)]
    creator_id: AccountId,
    #[n(2)]
    sent_at: Timestamp,
}

fn complaints_key(creator: AccountId) -> [u8; 17] {
    keys::of_id(keys::MESSAGE_COMPLAINTS, creator.bytes())
}

fn last_message_key(account: AccountId) -> [u8; 17] {
    keys::of_id(keys::LAST_MESSAGE, account.bytes())
}

fn complaints(view: &dyn View, creator: AccountId) -> Result<Complaints, FatalError> {
    Ok(rows::read_row(view, &complaints_key(creator), "complaints about messages")?.unwrap_or_default())
}

fn last_message(view: &dyn View, account: AccountId) -> Result<Option<LastMessage>, FatalError> {
    rows::read_row(view, &last_message_key(account), "the last message to an account")
}

/// The threshold for both messages and invitations.
pub(crate) fn are_too_many_complaints(complaints: u64, sent: u64) -> bool {
    complaints >= COMPLAINTS_MIN && complaints * 1_000 >= sent * COMPLAINTS_PER_MILLE
}

/// Whether there were so many complaints that a creator's messages reach only buyers who wait for goods.
pub fn is_news_stopped(view: &dyn View, creator: AccountId) -> Result<bool, FatalError> {
    Ok(complaints(view, creator)?.is_stopped)
}

/// Records that the relay has taken a message for these accounts. Earlier writes are flushed.
pub(crate) fn count_sent(
    tx: &mut Tx,
    entry: &Entry,
    message: &Message,
    recipients: &[AccountId],
) -> Result<(), FatalError> {
    let creator_id = message.creator_id;
    if recipients.is_empty() || message.is_test || !accounts::is_open(tx, creator_id)? {
        return Ok(());
    }

    let mut counts = complaints(tx, creator_id)?;
    for &account in recipients {
        let is_repeated = last_message(tx, account)?.is_some_and(|last| last.id == message.id);
        if !is_repeated && accounts::is_open(tx, account)? {
            counts.sent += 1;
            tx.put(last_message_key(account), &LastMessage { id: message.id, creator_id, sent_at: entry.now });
            tx.flush();
        }
    }
    tx.put(complaints_key(creator_id), &counts);
    Ok(())
}

/// Counts the complaint of an account, if it has lately got a message.
pub(crate) fn count_complaint(tx: &mut Tx, entry: &Entry, account: AccountId) -> Result<(), FatalError> {
    let Some(last) = last_message(tx, account)? else { return Ok(()) };
    tx.delete(last_message_key(account));
    if entry.now.since_ms(last.sent_at) >= ATTRIBUTION_MS || !accounts::is_open(tx, last.creator_id)? {
        return Ok(());
    }

    let mut counts = complaints(tx, last.creator_id)?;
    counts.complaints += 1;
    counts.is_stopped |= are_too_many_complaints(counts.complaints, counts.sent);
    tx.put(complaints_key(last.creator_id), &counts);
    Ok(())
}

/// Lets a creator write to everybody again. The counts begin anew.
pub(crate) fn resume_news(tx: &mut Tx, creator: AccountId) {
    tx.delete(complaints_key(creator));
}
