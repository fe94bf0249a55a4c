//! A creator sends a message, or stops one.

use super::{
    DELAY_MAX_MS, Message, Rejection, Reply, SUBJECT_MAX, SendMessage, Status, StopMessage, TEXT_MAX, deliver, limits,
    table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::drops;
use crate::{ApplyError, Entry, FatalError, Feature, HOUR_MS};

/// The same words to the same audience within this time are one message, as when a form is sent from two tabs.
const REPEAT_MS: u64 = HOUR_MS;
/// The longest name of a pickup place, in characters.
const PLACE_MAX: usize = 100;

/// Stores a message, which a tick starts after its delay. A repetition gets the first message.
///
/// Rejects, in this order: `BadField`, `DropNotFound`, `NotVerified`, `Reported`, and what the limits reject.
pub(super) fn send(tx: &mut Tx, entry: &Entry, command: SendMessage) -> Result<Reply, ApplyError> {
    ensure(!command.audience.item().is_set() || tx.has(Feature::ItemAudiences), Rejection::BadField)?;

    let is_new = table::get(tx, command.message_id)?.is_none();
    ensure(Feature::CreatorMessages.is_active(tx)? && is_valid(&command) && is_new, Rejection::BadField)?;
    if let Some(id) = command.audience.drop_id {
        let is_own = drops::get(tx, id)?.is_some_and(|drop| drop.creator_id == command.creator_id);
        ensure(is_own, Rejection::DropNotFound)?;
    }
    ensure(!command.is_test || accounts::is_email_verified(tx, command.creator_id)?, Rejection::NotVerified)?;
    let is_news = command.audience.is_followers() && !command.is_test;
    ensure(!is_news || !super::is_news_stopped(tx, command.creator_id)?, Rejection::Reported)?;
    let recent = limits::recent(tx, command.creator_id)?;
    for earlier in &recent {
        if repeats(tx, entry, &command, earlier)? {
            return Ok(Reply::Message(Box::new(earlier.clone())));
        }
    }
    let SendMessage { message_id, creator_id, audience, content, is_test, delay_ms } = command;
    if let Some(refusal) = limits::after(&recent, (!is_test).then_some(&audience), entry.now).refusal {
        return Err(refusal.into());
    }
    let starts_at = entry.now.after_ms(delay_ms);
    let bookings = if is_test || !tx.has(Feature::PickupIds) {
        None
    } else {
        super::audience::bookings(tx, creator_id, &audience)?
    };
    let message = Message {
        id: message_id,
        creator_id,
        audience,
        is_test,
        status: Status::Waiting,
        created_at: entry.now,
        starts_at,
        due_at: starts_at,
        has_started: false,
        recipients: 0,
        collected_through: None,
        last_restore: deliver::last_restore(tx)?,
        left_out: None,
        queued: None,
        bookings,
    };
    table::insert(tx, &message, &content);
    Ok(Reply::Message(Box::new(message)))
}

fn is_valid(command: &SendMessage) -> bool {
    let SendMessage { audience, content, .. } = command;
    let fits = |text: &str, max: usize| (1..=max).contains(&text.chars().count());
    let is_place_valid = |place: &str| audience.pickup_at.is_some() && fits(place, PLACE_MAX);
    fits(&content.subject, SUBJECT_MAX)
        && fits(&content.text, TEXT_MAX)
        && audience.place.as_deref().is_none_or(is_place_valid)
        && audience.sku.as_deref().is_none_or(|sku| fits(sku, drops::SKU_MAX))
        && command.delay_ms <= DELAY_MAX_MS
}

fn repeats(tx: &Tx, entry: &Entry, command: &SendMessage, earlier: &Message) -> Result<bool, FatalError> {
    // A creator whose test has not arrived asks for another one on purpose.
    let is_alike = !command.is_test
        && !earlier.is_test
        && !earlier.status.is_stopped()
        && earlier.audience == command.audience
        && entry.now.since_ms(earlier.starts_at) < REPEAT_MS;
    Ok(is_alike && table::content(tx, earlier.id)?.as_ref() == Some(&command.content))
}

/// Withdraws a message, also one that has reached everybody. Repeating it changes nothing.
///
/// Rejects: `NotFound`.
pub(super) fn stop(tx: &mut Tx, command: &StopMessage) -> Result<Reply, ApplyError> {
    let own = table::get(tx, command.message_id)?.filter(|message| message.creator_id == command.creator_id);
    let mut message = own.ok_or(Rejection::NotFound)?;
    if !matches!(message.status, Status::Withdrawn | Status::TakenDown) {
        message = deliver::stop(tx, &message, Status::Withdrawn);
    }
    Ok(Reply::Message(Box::new(message)))
}
