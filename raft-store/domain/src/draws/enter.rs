//! Entering and leaving a draw.

use super::{ENTRANTS_MAX, Enter, Entrant, EntrantStatus, Leave, Rejection, Reply, table};
use crate::claims::{Mailbox, Place};
use crate::drops::{DrawTerms, Phase};
use crate::error::ensure;
use crate::fault_injection::{self, Bug};
use crate::transaction::Tx;
use crate::{ApplyError, DropId, Entry, FatalError, accounts, drops, orders, waitlist};

/// Enters a draw. An account that has entered keeps its order id, and may change variant and quantity. This opens the
/// drop if its time has come, as a purchase does.
///
/// Rejects, in this order: `DropNotFound`, `NoDraw`, `NotOpen`, `Paused` or `Ended`, `Closed`, `UnknownSku`,
/// `drops::TakenDown`, `BadQuantity`, `EmailNotVerified`, `AccessNeeded`, `LimitReached`,
/// `orders::ProductLimitReached`, `MailboxEntered`, `Full`, `IdTaken`. Emits nothing of its own.
pub(super) fn enter(tx: &mut Tx, entry: &Entry, command: Enter) -> Result<Reply, ApplyError> {
    let Enter { drop_id, alias, account_id, sku, quantity, order_id, is_verified, is_returning } = command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    let terms = drop.draw.as_deref().ok_or(Rejection::NoDraw)?;
    match drop.phase {
        _ if drop.ends_at <= entry.now => return Err(Rejection::Ended.into()),
        Phase::Scheduled if drop.starts_at > entry.now => {
            return Err(Rejection::NotOpen { opens_at: drop.starts_at }.into());
        }
        Phase::Scheduled | Phase::Live => {}
        Phase::Paused => return Err(Rejection::Paused.into()),
        Phase::Ended | Phase::Cancelled => return Err(Rejection::Ended.into()),
    }
    if !fault_injection::is_active(Bug::LateEntrant) {
        ensure_open(entry, terms)?;
    }
    let item = drops::stock(tx, drop_id)?.index_of(sku.as_deref()).ok_or(Rejection::UnknownSku)? as u16;
    ensure(!drops::is_item_stopped_at(tx, &drop, item.into())?, drops::Rejection::TakenDown)?;
    ensure((1..=waitlist::QUANTITY_MAX).contains(&quantity), Rejection::BadQuantity)?;
    let email = orders::check_access(tx, &drop, account_id)?.map_err(Rejection::from)?;
    // Nothing is sold before the draw, so the account has no units yet.
    let limit = drop.per_customer_limit;
    ensure(limit == 0 || quantity <= limit, Rejection::LimitReached { limit })?;
    if let Some(limit) = drop.exceeded_product_limit(tx, item.into(), account_id, quantity)? {
        return Err(orders::Rejection::ProductLimitReached { limit }.into());
    }
    let before = table::entrant(tx, drop_id, alias)?;
    let takes_part = before.as_ref().is_some_and(|before| before.status == EntrantStatus::In);
    // An entry keeps the mailbox that it was made with.
    let mailbox = if takes_part { None } else { Mailbox::read(tx, &drop, email.as_deref())? };
    if let Some(mailbox) = &mailbox {
        ensure(!has_mailbox_entered(tx, drop_id, mailbox)?, Rejection::MailboxEntered)?;
    }
    let mut draw = table::get(tx, drop_id)?.unwrap_or_default();
    ensure(takes_part || draw.entrants < ENTRANTS_MAX, Rejection::Full)?;
    ensure(before.is_some() || !orders::is_taken(tx, order_id)?, Rejection::IdTaken)?;
    // No rejections from here on.
    let (order_id, index, at) =
        before.as_ref().map_or((order_id, entry.index, entry.now), |before| (before.order_id, before.index, before.at));
    let status = EntrantStatus::In;
    let entrant = Entrant { account_id, order_id, item, quantity, index, at, status, is_verified, is_returning };
    if before.as_ref() == Some(&entrant) {
        return Ok(Reply::Entered(entrant));
    }
    let entrant = Entrant { index: entry.index, at: entry.now, ..entrant };
    table::put_entrant(tx, drop_id, alias, &entrant);
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, Place { account_id, alias: Some(alias) });
    }
    if !takes_part {
        draw.entrants += 1;
        draw.left_out -= u64::from(before.is_some());
        table::put(tx, drop_id, &draw, draw.due_at);
    }
    if drop.phase == Phase::Scheduled {
        drops::apply_schedule(tx, entry, drop_id)?;
    }
    Ok(Reply::Entered(entrant))
}

/// Whether the account that took the place of a mailbox still takes part. A closed account is left out when the list is
/// fixed, but a disabled one may be enabled again before that.
fn has_mailbox_entered(tx: &Tx, drop: DropId, mailbox: &Mailbox) -> Result<bool, FatalError> {
    let Some(Place { account_id, alias: Some(alias) }) = mailbox.place(tx)? else { return Ok(false) };
    let is_in = table::entrant(tx, drop, alias)?.is_some_and(|entrant| entrant.status == EntrantStatus::In);
    Ok(is_in && accounts::is_open(tx, account_id)?)
}

/// Leaves a draw. The row stays, so that the list shows that the account left by itself.
///
/// Rejects, in this order: `DropNotFound`, `Closed`. Emits nothing.
pub(super) fn leave(tx: &mut Tx, entry: &Entry, command: Leave) -> Result<Reply, ApplyError> {
    let Leave { drop_id, alias, .. } = command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    if let Some(terms) = &drop.draw {
        ensure_open(entry, terms)?;
    }
    let takes_part = |entrant: &Entrant| entrant.status == EntrantStatus::In;
    let Some(before) = table::entrant(tx, drop_id, alias)?.filter(takes_part) else { return Ok(Reply::Left) };
    // No rejections from here on.
    let entrant = Entrant { status: EntrantStatus::Left, index: entry.index, at: entry.now, ..before };
    table::put_entrant(tx, drop_id, alias, &entrant);
    let mut draw = table::get(tx, drop_id)?.unwrap_or_default();
    draw.entrants -= 1;
    draw.left_out += 1;
    table::put(tx, drop_id, &draw, draw.due_at);
    Ok(Reply::Left)
}

/// Whether entrants are taken. Also the time closes a draw: ticks come later.
fn ensure_open(entry: &Entry, terms: &DrawTerms) -> Result<(), ApplyError> {
    let closes_at = terms.closes_at;
    ensure(terms.closed_at.is_none() && closes_at > entry.now, Rejection::Closed { closes_at })
}
