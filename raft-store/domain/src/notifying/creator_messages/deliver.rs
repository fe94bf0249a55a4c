//! What ticks do with a message, and what ends it early.

use super::{BuyerLimit, Message, QueuedMails, Recipient, SENDING_MS, Status, audience, table};
use crate::foundation::transaction::{self, Tx};
use crate::notifying::updates;
use crate::operating::restore_marker;
use crate::people::{accounts, follows, sellers};
use crate::selling::{drops, sales};
use crate::storage::keys;
use crate::values::time::Rewind;
use crate::{AccountId, Entry, FatalError, MessageId, Timestamp, View};

/// Why no more emails and pushes of a message may be sent, if there is a reason.
pub fn obstacle(view: &dyn View, message: &Message, now: Timestamp) -> Result<Option<Status>, FatalError> {
    Ok(if message.status.is_stopped() {
        Some(message.status)
    } else if is_hidden(view, message)? {
        Some(Status::TakenDown)
    } else if last_restore(view)? != message.last_restore {
        Some(Status::Restored)
    } else if message.is_for_followers() && super::is_news_stopped(view, message.creator_id)? {
        Some(Status::Reported)
    } else {
        (now.since_ms(message.starts_at) >= SENDING_MS).then_some(Status::Outdated)
    })
}

/// Whether the recipients of a message can read it, in their inbox and on its page.
pub fn is_readable(view: &dyn View, message: &Message) -> Result<bool, FatalError> {
    let is_withheld = matches!(message.status, Status::Withdrawn | Status::TakenDown);
    Ok(message.has_started && !is_withheld && !is_hidden(view, message)?)
}

fn is_hidden(view: &dyn View, message: &Message) -> Result<bool, FatalError> {
    if sellers::is_creator_hidden(view, message.creator_id)? || accounts::is_disabled(view, message.creator_id)? {
        return Ok(true);
    }
    let drop = message.audience.drop_id.map(|id| drops::get(view, id)).transpose()?.flatten();
    drop.map_or(Ok(false), |drop| drops::is_taken_down(view, &drop))
}

pub(super) fn last_restore(view: &dyn View) -> Result<Option<u64>, FatalError> {
    Ok(restore_marker::get(view)?.map(|marker| marker.to))
}

pub(super) fn stop(tx: &mut Tx, before: &Message, status: Status) -> Message {
    let message =
        Message { status, due_at: before.expires_at(), collected_through: None, bookings: None, ..before.clone() };
    table::update(tx, &message, before);
    message
}

/// Records why the broadcast of a message is closed early, so that lifting a takedown does not hide the reason.
pub(crate) fn stop_if_obstructed(tx: &mut Tx, entry: &Entry, id: MessageId) -> Result<(), FatalError> {
    if let Some(message) = table::get(tx, id)?.filter(|message| !message.status.is_stopped())
        && let Some(status) = obstacle(tx, &message, entry.now)?
    {
        stop(tx, &message, status);
    }
    Ok(())
}

/// Changes the counts of a message's queued emails, unless the message was deleted.
pub(crate) fn count_queued(
    tx: &mut Tx,
    id: MessageId,
    change: impl FnOnce(&mut QueuedMails),
) -> Result<(), FatalError> {
    if let Some(before) = table::get(tx, id)? {
        let mut message = before.clone();
        change(message.queued.get_or_insert_default());
        table::update(tx, &message, &before);
    }
    Ok(())
}

/// Starts or deletes the first due message, for at most `limit` orders or recipients. Returns the cost, or 0 if none is
/// due. Earlier writes are flushed: only for ticks.
pub(crate) fn continue_first(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    let Some(before) = table::first_due(tx, entry.now)? else { return Ok(0) };
    if !matches!(before.status, Status::Waiting | Status::Collecting) {
        return table::delete(tx, &before, limit);
    }
    if let Some(status) = obstacle(tx, &before, entry.now)? {
        stop(tx, &before, status);
        return Ok(1);
    }
    let mut message = Message { has_started: true, ..before.clone() };
    let message_id = message.id;
    let creator_id = message.creator_id;
    let mut cost = 1;
    if message.is_test {
        message.recipients = 1;
    } else if message.audience.is_followers() {
        message.recipients = follows::counts(tx, creator_id)?.followers;
        tx.emit(updates::Event::MessageToFollowers { message_id, creator_id });
    } else {
        cost = collect_buyers(tx, entry, &mut message, limit)?.max(1);
    }
    if message.collected_through.is_some() || message.bookings.is_some() {
        message.status = Status::Collecting;
        // Other messages that are due get their turn first.
        message.due_at = entry.now;
    } else {
        message.status = Status::Started;
        message.due_at = message.expires_at();
        tx.emit(updates::Event::MessageStarted { message_id, creator_id });
    }
    table::update(tx, &message, &before);
    Ok(cost)
}

/// Adds the buyers of the next `limit` orders, and returns the number of these orders.
fn collect_buyers(tx: &mut Tx, entry: &Entry, message: &mut Message, limit: usize) -> Result<usize, FatalError> {
    // Orders that were paid earlier in this entry are not listed yet.
    sales::update(tx, entry)?;
    let page = audience::next_buyers(tx, message, limit)?;
    let buyer_limit = BuyerLimit::read(tx, message.creator_id, entry.now)?;
    for (account_id, recipient) in page.buyers {
        collect_buyer(tx, message, &buyer_limit, account_id, recipient)?;
        // Reads search all pending writes.
        tx.flush();
    }
    message.collected_through = page.next;
    Ok(page.orders)
}

/// Adds the buyer of one order. Of a buyer's several orders, one that waits for goods decides.
fn collect_buyer(
    tx: &mut Tx,
    message: &mut Message,
    limit: &BuyerLimit,
    account_id: AccountId,
    recipient: Recipient,
) -> Result<(), FatalError> {
    let known = table::buyer(tx, message.id, account_id)?;
    if known.is_some_and(|known| known.awaits_goods || !recipient.awaits_goods) {
        return Ok(());
    }
    if known.is_some_and(|known| known.is_left_out.is_none()) {
        table::put_buyer(tx, message.id, account_id, recipient);
        return Ok(());
    }

    if !limit.admits(tx, account_id, recipient)? {
        if known.is_none() {
            *message.left_out.get_or_insert(0) += 1;
            table::put_buyer(tx, message.id, account_id, Recipient { is_left_out: Some(true), ..recipient });
        }
        return Ok(());
    }

    if known.is_some() {
        message.left_out = message.left_out.map(|count| count - 1);
    }
    message.recipients += 1;
    table::put_buyer(tx, message.id, account_id, recipient);
    tx.emit(updates::Event::MessageToBuyer { message_id: message.id, creator_id: message.creator_id, account_id });
    Ok(())
}

/// Deletes at most `limit` rows of the messages that a closed account has written. Returns how many.
pub(crate) fn forget(tx: &mut Tx, _: &Entry, account: AccountId, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    while done < limit {
        let Some(message) = table::of_creator(tx, account, None, 1)?.pop() else { break };
        done += table::delete(tx, &message, limit - done)?;
    }
    Ok(done)
}

/// Moves the messages that were written or worked on after the time to which the clock is set back.
pub(crate) fn rewind(tx: &mut Tx, rewind: Rewind) -> Result<(), FatalError> {
    transaction::visit_rows(tx, keys::MESSAGE, "a message", |tx, _, before: Message| {
        let mut message = Message { created_at: rewind.past(before.created_at), ..before.clone() };
        if before.status == Status::Waiting {
            message.starts_at = rewind.deadline(before.starts_at);
            message.due_at = message.starts_at;
        } else {
            message.starts_at = rewind.past(before.starts_at);
            message.due_at = if before.status == Status::Collecting { rewind.to } else { message.expires_at() };
        }
        if message != before {
            table::update(tx, &message, &before);
        }
    })
}
