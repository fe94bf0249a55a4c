//! Entering and leaving a draw or a waiting room.

use super::{
    CHOICES_MAX, ENTRANTS_MAX, Enter, Entrant, EntrantPicks, EntrantStatus, Leave, Rejection, Reply, order, table,
};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims::{Mailbox, MailboxPlace, Sources};
use crate::selling::drops::{Drop, Phase};
use crate::selling::orders::{Request, RequestKind};
use crate::selling::waitlist::{Pick, RankedEntrant, Wanted};
use crate::selling::{drops, orders, waitlist};
use crate::{ApplyError, DropId, Entry, FatalError, Feature};

/// Enters a draw or a waiting room. An account that has entered keeps its order id and its rank, and may change its
/// picks. Entering a draw opens the drop if its time has come, as a purchase does.
///
/// Rejects, in this order: `DropNotFound`, `NoDraw`, `NotOpen`, `Paused` or `Ended`, `Closed`, `BadChoices`, `UnknownSku`,
/// `drops::TakenDown`, `BadQuantity`, those of a [`waitlist::PickRequest`], `EmailNotVerified`, `AccessNeeded`,
/// `LimitReached`, `orders::ProductLimitReached`, `MailboxEntered`, `Full`, `IdTaken`, `waitlist::PicksChanged`.
/// Emits nothing of its own.
pub(super) fn enter(tx: &mut Tx, entry: &Entry, mut command: Enter) -> Result<Reply, ApplyError> {
    // A state version ignores the fields that it does not know.
    if !tx.has(Feature::Picks) {
        command.picks = None;
    }
    if !tx.has(Feature::WaitingRooms) {
        command.choices = None;
    }

    let Enter { drop_id, alias, account_id, order_id, is_verified, is_returning, .. } = command;
    let drop = drops::get(tx, drop_id)?.ok_or(Rejection::DropNotFound)?;
    ensure(drop.draw.is_some() || drop.has_room(), Rejection::NoDraw)?;
    let before = table::entrant(tx, drop_id, alias)?;
    let current = before.as_ref().filter(|before| before.status == EntrantStatus::In);
    let takes_part = current.is_some();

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

    let entered = current.map(|current| current.wanted().picks).unwrap_or_default();
    let request = command.picks.as_deref();
    let wanted = match request {
        Some(request) => request.resolve(tx, &drop, &entered)?,
        None => chosen_items(tx, &drop, &command)?,
    };

    let mailbox = admit(tx, entry, &drop, &command, &wanted, &entered)?;
    if let Some(mailbox) = &mailbox {
        ensure(!has_mailbox_entered(tx, drop_id, mailbox)?, Rejection::MailboxEntered)?;
    }
    let mut draw = table::get(tx, drop_id)?.unwrap_or_default();
    ensure(takes_part || draw.entrants < ENTRANTS_MAX, Rejection::Full)?;
    ensure(before.is_some() || !orders::is_taken(tx, order_id)?, Rejection::IdTaken)?;

    let further = &wanted.picks[1..];
    let price = |pick: &Pick| drop.product_and_price(usize::from(pick.item)).1.amount;
    let quantities = further.iter().map(|pick| pick.quantity).collect();
    let entrant = Entrant {
        account_id,
        order_id: before.as_ref().map_or(order_id, |before| before.order_id),
        item: wanted.picks[0].item,
        quantity: wanted.picks[0].quantity,
        index: before.as_ref().map_or(entry.index, |before| before.index),
        at: before.as_ref().map_or(entry.now, |before| before.at),
        status: EntrantStatus::In,
        is_verified,
        is_returning,
        choices: (!further.is_empty()).then(|| further.iter().map(|pick| pick.item).collect()),
        prices: drop.has_room().then(|| wanted.picks.iter().map(price).collect()),
        picks: request.map(|_| EntrantPicks { quantities, up_to: wanted.up_to }),
    };
    if before.as_ref() == Some(&entrant) {
        return Ok(Reply::Entered(entrant));
    }
    if let Some(request) = request {
        request.ensure_version(current.map_or(0, |current| current.index))?;
    }

    // No rejections from here on.
    let entrant = Entrant { index: entry.index, at: entry.now, ..entrant };
    table::put_entrant(tx, drop_id, alias, &entrant);
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, account_id, Some(alias))?;
    }
    if !takes_part {
        draw.entrants += 1;
        draw.left_out -= u64::from(before.is_some());
        table::put(tx, drop_id, &draw, draw.due_at);
    }

    let sources = Sources::counted(tx, &drop, command.sources.as_deref());
    if drop.has_room() {
        let rank = order::place(&order::room_key(tx, drop_id)?, alias);
        let ranked = RankedEntrant { is_unconfirmed: !is_verified, ..entrant.ranked(rank, sources) };
        waitlist::remove_waiter(tx, entry, &drop, account_id)?;
        waitlist::add_entrants(tx, entry, &drop, [ranked])?;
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

/// Checks the picks against the limits, and returns the entrant's mailbox. Picks that are `entered` already may stay, since
/// what the entrant has bought in early access meanwhile must not cost them the others.
fn admit(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    command: &Enter,
    wanted: &Wanted,
    entered: &[Pick],
) -> Result<Option<Mailbox>, ApplyError> {
    let mut admit = |items: &[u16], quantity: u32| {
        let request = Request {
            kind: RequestKind::Entry { takes_part: !entered.is_empty() },
            drop,
            buyer_id: command.account_id,
            order_id: command.order_id,
            items,
            quantity,
            sources: command.sources.as_deref(),
        };
        orders::admit(tx, entry, &request).map(|admitted| admitted.mailbox).map_err(Rejection::of_admission)
    };
    if !wanted.joins_cart {
        return admit(&wanted.picks.iter().map(|pick| pick.item).collect::<Vec<_>>(), command.quantity);
    }
    let mut mailbox = None;
    for pick in &wanted.picks {
        if entered.iter().all(|old| old.item != pick.item || old.quantity < pick.quantity) {
            mailbox = admit(&[pick.item], pick.quantity)?;
        }
    }
    Ok(mailbox)
}

/// What a command without picks asks for. Rejects: `BadChoices`, `UnknownSku`, `drops::TakenDown`, `BadQuantity`.
fn chosen_items(tx: &Tx, drop: &Drop, command: &Enter) -> Result<Wanted, ApplyError> {
    let stock = drops::stock(tx, drop.id)?;
    let first = command.sku.as_deref();
    let further = command.choices.as_deref().unwrap_or_default();
    ensure(further.len() < CHOICES_MAX, Rejection::BadChoices)?;
    let mut items = Vec::new();
    for sku in [first].into_iter().chain(further.iter().map(|sku| Some(sku.as_str()))) {
        let item = stock.index_of(sku).ok_or(Rejection::UnknownSku)?;
        ensure(!drops::is_item_stopped_at(tx, drop, item)?, drops::Rejection::TakenDown)?;
        ensure(!items.contains(&(item as u16)), Rejection::BadChoices)?;
        items.push(item as u16);
    }
    ensure((1..=waitlist::QUANTITY_MAX).contains(&command.quantity), Rejection::BadQuantity)?;
    Ok(Wanted::one_of(items, command.quantity))
}

/// Whether the account that took the place of a mailbox still takes part. A closed account is left out when the list is
/// fixed, but a disabled one may be enabled again before that.
fn has_mailbox_entered(tx: &Tx, drop: DropId, mailbox: &Mailbox) -> Result<bool, FatalError> {
    let Some(MailboxPlace { account_id, alias: Some(alias), .. }) = mailbox.place(tx)? else { return Ok(false) };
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
