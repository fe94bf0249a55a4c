//! Taking down and restoring.

use super::{Event, REASON_MAX, Rejection, Reply, Restore, Seller, Subject, TakeDown, Takedown, sweep, table};
use crate::catalogue::products;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts::{self, Role};
use crate::selling::drops;
use crate::values::length;
use crate::{AccountId, ApplyError, Entry, FatalError, View};

/// The creator of a drop or a product, or the account itself if it sells or has sold. `None` if there is no such subject.
pub fn creator_of(view: &dyn View, subject: Subject) -> Result<Option<AccountId>, FatalError> {
    Ok(match subject {
        Subject::Drop(id) => drops::get(view, id)?.map(|drop| drop.creator_id),
        Subject::Product(id) => products::get(view, id)?.map(|product| product.creator_id),
        Subject::Creator(id) => {
            let own_drops = drops::Filter { creator: Some(id), ..drops::Filter::default() };
            let has_sold = accounts::get(view, id)?.is_some_and(|account| account.role == Role::Creator)
                || table::seller(view, id)? != Seller::default()
                || !drops::list(view, own_drops, None, 1)?.is_empty();
            has_sold.then_some(id)
        }
    })
}

/// Takes something down. From this command on none of its drops sells, makes offers or starts a payment. Repeating it
/// with the same ground and reason changes nothing.
///
/// Rejects, in this order: `BadField`, `NotFound`. Emits `TakenDown`, and for a new takedown the events of
/// [`sweep::begin`].
pub(crate) fn take_down(tx: &mut Tx, entry: &Entry, command: TakeDown) -> Result<Takedown, ApplyError> {
    let TakeDown { subject, ground, reason } = command;
    ensure(!reason.is_empty() && length::at_most(tx, REASON_MAX, &reason)?, Rejection::BadField)?;
    let creator_id = creator_of(tx, subject)?.ok_or(Rejection::NotFound)?;
    // No rejections from here on.
    let before = table::takedown(tx, subject)?;
    let takedown = match &before {
        Some(before) => Takedown { ground, reason, ..before.clone() },
        None => {
            let pictures = match subject {
                Subject::Product(id) => products::get(tx, id)?.and_then(|product| product.pictures),
                Subject::Drop(_) | Subject::Creator(_) => None,
            };
            Takedown { subject, creator_id, ground, reason, at: entry.now, pictures: pictures.unwrap_or_default() }
        }
    };
    if before.as_ref() != Some(&takedown) {
        table::put_takedown(tx, &takedown, before.as_ref());
        tx.emit(Event::TakenDown { subject, creator_id });
    }
    if before.is_none() {
        sweep::begin(tx, entry, subject)?;
    }
    Ok(takedown)
}

/// Ends the takedown of a subject, if it has one. What is hidden for another reason too stays hidden.
///
/// Rejects: `NotFound`. Emits `Restored`, and the events of [`sweep::begin`].
pub(super) fn restore(tx: &mut Tx, entry: &Entry, command: &Restore) -> Result<Reply, ApplyError> {
    let subject = command.subject;
    let Some(takedown) = table::takedown(tx, subject)? else {
        ensure(creator_of(tx, subject)?.is_some(), Rejection::NotFound)?;
        return Ok(Reply::Done);
    };
    table::delete_takedown(tx, &takedown);
    tx.emit(Event::Restored { subject, creator_id: takedown.creator_id });
    sweep::begin(tx, entry, subject)?;
    Ok(Reply::Done)
}
