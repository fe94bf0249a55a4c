//! Entering and leaving a draw or a waiting room.

use super::{CHOICES_MAX, ENTRANTS_MAX, Enter, Entrant, EntrantStatus, Leave, Rejection, Reply, order, table};
use crate::claims::{Mailbox, Place, Sources};
use crate::drops::{Drop, Phase};
use crate::error::ensure;
use crate::fault_injection::{self, Bug};
use crate::orders::{Request, RequestKind};
use crate::transaction::Tx;
use crate::waitlist::Waiter;
use crate::{ApplyError, DropId, Entry, FatalError, accounts, drops, orders, waitlist};

/// Enters a draw or a waiting room. An account that has entered keeps its order id and its rank, and may change its choices
/// and the quantity. Entering a draw opens the drop if its time has come, as a purchase does.
///
/// Rejects, in this order: `DropNotFound`, `NoDraw`, `NotOpen`, `Paused` or `Ended`, `Closed`, `BadChoices`, `UnknownSku`,
/// `drops::TakenDown`, `BadQuantity`, `EmailNotVerified`, `AccessNeeded`, `LimitReached`,
/// `orders::ProductLimitReached`, `MailboxEntered`, `Full`, `IdTaken`. Emits nothing of its own.
pub(super) fn enter(tx: &mut Tx, entry: &Entry, command: Enter) -> Result<Reply, ApplyError> {
    let Enter { drop_id, alias, account_id, sku, quantity, order_id, is_verified, is_returning, choices, sources } =
        command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    ensure(drop.draw.is_some() || drop.has_room(), Rejection::NoDraw)?;
    let before = table::entrant(tx, drop_id, alias)?;
    let takes_part = before.as_ref().is_some_and(|before| before.status == EntrantStatus::In);
    let opens_at = if drop.has_room() { drop.room_opens_at() } else { drop.starts_at };
    match drop.phase {
        _ if drop.ends_at <= entry.now => return Err(Rejection::Ended.into()),
        // The entrants of a drop that was postponed can still change their choices.
        Phase::Scheduled if opens_at > entry.now && !takes_part => return Err(Rejection::NotOpen { opens_at }.into()),
        Phase::Scheduled | Phase::Live => {}
        Phase::Paused => return Err(Rejection::Paused.into()),
        Phase::Ended | Phase::Cancelled => return Err(Rejection::Ended.into()),
    }
    if drop.has_room() || !fault_injection::is_active(Bug::LateEntrant) {
        ensure_open(entry, &drop)?;
    }
    let items = chosen_items(tx, &drop, sku.as_deref(), choices.as_deref().filter(|_| tx.has_waiting_rooms))?;
    ensure((1..=waitlist::QUANTITY_MAX).contains(&quantity), Rejection::BadQuantity)?;
    let request = Request {
        kind: RequestKind::Entry { takes_part },
        drop: &drop,
        buyer_id: account_id,
        order_id,
        items: &items,
        quantity,
        sources: sources.as_deref(),
    };
    let mailbox = orders::admit(tx, entry, &request).map_err(Rejection::of_admission)?.mailbox;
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
    let (item, choices) = (items[0], Some(items[1..].to_vec()).filter(|choices| !choices.is_empty()));
    let price = |item: &u16| drop.product_and_price(usize::from(*item)).1.amount;
    let prices = drop.has_room().then(|| items.iter().map(price).collect());
    let entrant =
        Entrant { account_id, order_id, item, quantity, index, at, status, is_verified, is_returning, choices, prices };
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
    let sources = Sources::counted(tx, &drop, sources.as_deref());
    if drop.has_room() {
        let rank = order::place(&order::room_key(tx, drop_id)?, alias);
        let waiter = Waiter { is_unconfirmed: (!is_verified).then_some(true), ..entrant.waiter(sources) };
        waitlist::remove_waiter(tx, entry, &drop, account_id)?;
        waitlist::add_entrants(tx, entry, &drop, [(item, rank, waiter)])?;
        return Ok(Reply::Entered(entrant));
    }
    if let Some(sources) = sources {
        table::put_sources(tx, drop_id, alias, &sources);
    }
    if drop.phase == Phase::Scheduled {
        drops::apply_schedule(tx, entry, drop_id)?;
    }
    Ok(Reply::Entered(entrant))
}

/// The indices of the first choice and the further ones. Rejects: `BadChoices`, `UnknownSku`, `drops::TakenDown`.
fn chosen_items(tx: &Tx, drop: &Drop, first: Option<&str>, further: Option<&[String]>) -> Result<Vec<u16>, ApplyError> {
    let (stock, further) = (drops::stock(tx, drop.id)?, further.unwrap_or_default());
    ensure(further.len() < CHOICES_MAX, Rejection::BadChoices)?;
    let mut items = Vec::new();
    for sku in [first].into_iter().chain(further.iter().map(|sku| Some(sku.as_str()))) {
        let item = stock.index_of(sku).ok_or(Rejection::UnknownSku)?;
        ensure(!drops::is_item_stopped_at(tx, drop, item)?, drops::Rejection::TakenDown)?;
        ensure(!items.contains(&(item as u16)), Rejection::BadChoices)?;
        items.push(item as u16);
    }
    Ok(items)
}

/// Whether the account that took the place of a mailbox still takes part. A closed account is left out when the list is
/// fixed, but a disabled one may be enabled again before that.
fn has_mailbox_entered(tx: &Tx, drop: DropId, mailbox: &Mailbox) -> Result<bool, FatalError> {
    let Some(Place { account_id, alias: Some(alias) }) = mailbox.place(tx)? else { return Ok(false) };
    let is_in = table::entrant(tx, drop, alias)?.is_some_and(|entrant| entrant.status == EntrantStatus::In);
    Ok(is_in && accounts::is_open(tx, account_id)?)
}

/// Leaves a draw or a waiting room. The row stays, so that the list shows that the account left by itself.
///
/// Rejects, in this order: `DropNotFound`, `Closed`. Emits nothing.
pub(super) fn leave(tx: &mut Tx, entry: &Entry, command: Leave) -> Result<Reply, ApplyError> {
    let Leave { drop_id, alias, account_id } = command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    ensure_open(entry, &drop)?;
    let takes_part = |entrant: &Entrant| entrant.status == EntrantStatus::In;
    let Some(before) = table::entrant(tx, drop_id, alias)?.filter(takes_part) else { return Ok(Reply::Left) };
    // No rejections from here on.
    let entrant = Entrant { status: EntrantStatus::Left, index: entry.index, at: entry.now, ..before };
    table::put_entrant(tx, drop_id, alias, &entrant);
    let mut draw = table::get(tx, drop_id)?.unwrap_or_default();
    draw.entrants -= 1;
    draw.left_out += 1;
    table::put(tx, drop_id, &draw, draw.due_at);
    if drop.has_room() {
        waitlist::remove_waiter(tx, entry, &drop, account_id)?;
    }
    Ok(Reply::Left)
}

/// Whether the list of entrants can still change. Also the time closes it: ticks come later. A room stays open for leaving
/// while its drop is paused in place of opening.
fn ensure_open(entry: &Entry, drop: &Drop) -> Result<(), ApplyError> {
    let (closes_at, is_open) = match &drop.draw {
        Some(terms) => (terms.closes_at, terms.closed_at.is_none() && terms.closes_at > entry.now),
        None if drop.has_room() => {
            (drop.starts_at, drop.awaits_room() && (drop.starts_at > entry.now || drop.phase == Phase::Paused))
        }
        None => return Ok(()),
    };
    ensure(is_open, Rejection::Closed { closes_at })
}

#[cfg(test)]
mod tests;
