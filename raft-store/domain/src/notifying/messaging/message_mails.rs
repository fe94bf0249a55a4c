//! The emails of a creator's message that take the mail queue, where they outlive a leader and a relay's outage: those
//! about open orders, and those that the relay has deferred.

use super::{BATCH_MAX, Kind, Mail, MailState, RecordMessage, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::notifying::creator_messages::{self, QueuedMails};
use crate::{ApplyError, Entry, FatalError, Feature, MailId};

/// Records who got a message, and queues a mail for each of the others. Repeating it changes nothing.
///
/// Rejects: `BadField`.
pub(super) fn record(tx: &mut Tx, entry: &Entry, command: RecordMessage) -> Result<Reply, ApplyError> {
    let RecordMessage { message_id, sent, queue } = command;
    let are_few = sent.len() <= BATCH_MAX && queue.len() <= BATCH_MAX;
    ensure(tx.has(Feature::MessageMails) && are_few, Rejection::BadField)?;
    // No rejections from here on.
    let Some(message) = creator_messages::get(tx, message_id)? else { return Ok(Reply::Accepted) };
    creator_messages::count_sent(tx, entry, &message, &sent)?;

    let mut added = 0;
    for account in queue {
        let Some(recipient) = creator_messages::recipient(tx, &message, account)? else { continue };
        let mut mail = Mail::new(entry, MailId::of_message(message_id, account), Kind::Message, account);
        mail.message_id = Some(message_id);
        if recipient.awaits_goods {
            mail.order_id = recipient.order_id;
        }
        added += u64::from(table::insert(tx, entry, &mail)?);
        tx.flush();
    }
    if added > 0 {
        creator_messages::count_queued(tx, message_id, |queued| queued.pending += added)?;
    }
    Ok(Reply::Accepted)
}

/// Updates the counts of a message when one of its mails gets a new state. Does nothing for other mails.
pub(super) fn count_change(tx: &mut Tx, entry: &Entry, before: &Mail, state: MailState) -> Result<(), FatalError> {
    let Some(id) = before.message_id else { return Ok(()) };
    let Some(message) = creator_messages::get(tx, id)? else { return Ok(()) };
    match state {
        MailState::Sent => creator_messages::count_sent(tx, entry, &message, &[before.account_id])?,
        MailState::Dropped => creator_messages::stop_if_obstructed(tx, entry, id)?,
        _ => {}
    }

    creator_messages::count_queued(tx, id, |queued| {
        let former = count_of(queued, before.state);
        *former = former.saturating_sub(1);
        *count_of(queued, state) += 1;
    })
}

fn count_of(queued: &mut QueuedMails, state: MailState) -> &mut u64 {
    match state {
        MailState::Pending | MailState::Sending => &mut queued.pending,
        MailState::Sent => &mut queued.sent,
        // A mail is also dropped if its address has bounced, and the creator must know that this buyer was not reached.
        MailState::Failed | MailState::Dropped => &mut queued.failed,
        MailState::Unknown => &mut queued.unknown,
    }
}
