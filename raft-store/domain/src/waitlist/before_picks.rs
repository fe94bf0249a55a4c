//! The waitlist before state version 6: a waiter has one place for all their choices, gets one offer, and is removed.
//!
//! Released logs replay through this file, so its behaviour never changes.

use super::join::{ensure_mailbox_is_free, ensure_room_in_line, is_open_offer, single_item};
use super::lists::Lists;
use super::parked::{Parked, note_passed_over};
use super::{
    Event, FIRST_AFTER_DRAW, FIRST_BEHIND, Join, Rejection, Reply, Sequence, Waiter, WaitlistEntry, offer, table,
};
use crate::claims::{self, Place, Sources};
use crate::drops::{self, Drop, Phase};
use crate::error::ensure;
use crate::orders::{self, Request, RequestKind, Status, WaitlistOffer};
use crate::transaction::Tx;
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature};

/// An account that waits already keeps its position and order id, and may lower the quantity. An account with an open
/// offer of the variant gets it as the reply, so that a repeated request does not join again behind its own offer.
pub(super) fn join(tx: &mut Tx, entry: &Entry, drop: &Drop, command: Join) -> Result<Reply, ApplyError> {
    let item = single_item(tx, drop, &command)?;
    let Join { drop_id, account_id, quantity, order_id, sources, is_unconfirmed, .. } = command;
    if let Some(before) = table::account_entry(tx, drop_id, account_id)?
        && is_still_valid(tx, entry, &before, item)?
    {
        // The account gets nothing that it does not have, so no limit applies.
        orders::ensure_access(tx, drop, account_id).map_err(Rejection::of_admission)?;
        return rejoin(tx, drop_id, &before, item, quantity);
    }
    let request = Request {
        kind: RequestKind::Waitlist,
        drop,
        buyer_id: account_id,
        order_id,
        items: &[item],
        quantity,
        sources: sources.as_deref(),
    };
    let mailbox = orders::admit(tx, entry, &request).map_err(Rejection::of_admission)?.mailbox;
    if let Some(mailbox) = &mailbox {
        ensure_mailbox_is_free(tx, drop_id, mailbox, account_id)?;
    }
    let sources = Sources::counted(tx, drop, sources.as_deref());
    let is_for_sale = drops::units_for_sale(tx, drop, item)? > 0;
    let full_source = if is_for_sale { claims::exceeded_share(tx, drop, sources, quantity)? } else { None };
    ensure(!is_for_sale || full_source.is_some(), Rejection::UnitsAvailable)?;
    let mut lists = Lists::new(drop);
    ensure_room_in_line(tx, drop_id, item)?;
    ensure(!orders::is_taken(tx, order_id)?, Rejection::IdTaken)?;
    // No rejections from here on.
    if drop.phase == Phase::Scheduled {
        // All units were set aside before the start, and no tick has opened the drop yet. Opening makes no offers, so
        // it comes before the first waiter.
        drops::apply_schedule(tx, entry, drop_id)?;
    }
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, Place { account_id, alias: None });
    }
    let is_unconfirmed = is_unconfirmed.filter(|is_unconfirmed| *is_unconfirmed && tx.has(Feature::WaitingRooms));
    let waiter =
        Waiter { account_id, order_id, quantity, joined_at: entry.now, choices: None, sources, is_unconfirmed };
    let waitlist = lists.change(tx, item)?;
    let sequence = waitlist.next;
    waitlist.next += 1;
    match full_source {
        Some(source) => {
            lists.insert_parked(tx, (item, sequence), &Parked { source: Some(source), waiter, kept: None })?
        }
        None => lists.insert(tx, (item, sequence), &waiter)?,
    }
    table::put_entry(tx, drop_id, account_id, &WaitlistEntry { item, sequence, offered: None, list: None });
    lists.store(tx, entry)?;
    Ok(Reply::Waiting { item, sequence, quantity })
}

/// Whether an account that joins for an item still waits, or has an offer that stands in the way of a new place.
fn is_still_valid(tx: &Tx, entry: &Entry, before: &WaitlistEntry, item: u16) -> Result<bool, FatalError> {
    let Some(order_id) = before.offered else { return Ok(true) };
    let Some(order) = orders::get(tx, order_id)? else { return Ok(false) };
    Ok(is_open_offer(tx, entry, &order)? && (before.item == item || order.status != Status::Confirmed))
}

/// Keeps the position of an account that joins again, and lowers its quantity if requested. One that has an offer gets
/// it as the reply.
fn rejoin(
    tx: &mut Tx,
    drop: DropId,
    waitlist_entry: &WaitlistEntry,
    item: u16,
    quantity: u32,
) -> Result<Reply, ApplyError> {
    if let Some(order_id) = waitlist_entry.offered {
        // The offer would look like an answer about the other variant.
        ensure(waitlist_entry.item == item || !Feature::OfferedVariant.is_active(tx)?, Rejection::AlreadyWaiting)?;
        return Ok(Reply::Offered { order_id });
    }
    let sequence = waitlist_entry.sequence;
    let (waiter, _) = table::waiter(tx, drop, (waitlist_entry.item, sequence))?;
    ensure(waitlist_entry.item == item && quantity <= waiter.quantity, Rejection::AlreadyWaiting)?;
    // No rejections from here on.
    if quantity < waiter.quantity {
        table::replace_waiter(tx, drop, (item, sequence), &Waiter { quantity, ..waiter })?;
        drops::reconsider_shares(tx, drop)?;
    }
    Ok(Reply::Waiting { item, sequence, quantity })
}

/// Marks an entrant who is about to leave for good.
pub(super) fn note_leaving(tx: &mut Tx, drop: &Drop, account: AccountId) -> Result<(), FatalError> {
    if let Some(WaitlistEntry { sequence, offered: None, .. }) = table::account_entry(tx, drop.id, account)? {
        note_dropped_out(tx, drop, sequence, account);
    }
    Ok(())
}

/// Marks an entrant of a waiting room who stops waiting without an offer, so that verifiers let later ones pass them.
fn note_dropped_out(tx: &mut Tx, drop: &Drop, sequence: Sequence, account: AccountId) {
    if drop.has_room() && sequence < FIRST_AFTER_DRAW {
        note_passed_over(tx, drop.id, account);
    }
}

/// Removes an account from the waitlists of a drop, if it waits.
pub(super) fn remove_waiter(tx: &mut Tx, entry: &Entry, drop: &Drop, account: AccountId) -> Result<(), FatalError> {
    let waiting = table::account_entry(tx, drop.id, account)?.filter(|entry| entry.offered.is_none());
    let Some(spot) = waiting.map(|entry| (entry.item, entry.sequence)) else { return Ok(()) };
    let (mut lists, (waiter, _)) = (Lists::new(drop), table::waiter(tx, drop.id, spot)?);
    lists.remove(tx, spot, &waiter)?;
    table::delete_entry(tx, drop.id, account);
    // The drop may be marked as due, or have to be.
    if lists.store(tx, entry)? || waiter.sources.is_some() || waiter.choices.is_some() || drop.awaits_room() {
        drops::queue_waitlists(tx, drop.id);
    }
    Ok(())
}

/// Serves or passes over the first of all waiters.
pub(super) fn take_turn(
    tx: &mut Tx,
    entry: &Entry,
    lists: &mut Lists,
    spot: (u16, Sequence),
    waiter: Waiter,
) -> Result<(), FatalError> {
    let drop = lists.drop();
    if let Some(sources) = waiter.sources
        && spot.1 < FIRST_BEHIND
        && claims::has_lapsed_often(tx, drop, sources)?
    {
        lists.move_behind(tx, spot, &waiter)
    } else if let Some(source) = claims::exceeded_share(tx, drop, waiter.sources, 1)? {
        lists.park(tx, spot, &Parked { source: Some(source), waiter, kept: None })
    } else {
        offer_to_waiter(tx, entry, drop, lists, spot, &waiter)
    }
}

/// Offers a waiter the first of their choices that has free units, and removes them from the waitlists; a free order that
/// needs no address is confirmed at once. There is no offer if no unit is admitted.
fn offer_to_waiter(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    lists: &mut Lists,
    (mut item, sequence): (u16, Sequence),
    waiter: &Waiter,
) -> Result<(), FatalError> {
    let Waiter { account_id, order_id, quantity, joined_at, sources, .. } = *waiter;
    for choice in waiter.choices.iter().flatten() {
        if drops::free_units(tx, drop, *choice)? > 0 {
            item = *choice;
            break;
        }
    }
    let expires_at = entry.now.after_ms(offer::duration_ms(tx, entry, drop, waiter)?);
    let (drop_id, creator_id) = (drop.id, drop.creator_id);
    let offer = WaitlistOffer {
        order_id,
        buyer_id: account_id,
        item,
        max_quantity: quantity,
        joined_at,
        expires_at,
        sources,
        cart: None,
    };
    let order = match orders::admit_offer(tx, entry, drop, &offer) {
        Ok(admitted) => Some(orders::hold_offer(tx, entry, drop, offer, admitted)?),
        Err(ApplyError::Rejected(_)) => None,
        Err(ApplyError::Fatal(fault)) => return Err(fault),
    };
    lists.remove(tx, (item, sequence), waiter)?;
    let Some(order) = order else {
        note_dropped_out(tx, drop, sequence, account_id);
        table::delete_entry(tx, drop_id, account_id);
        return Ok(());
    };
    table::put_entry(tx, drop_id, account_id, &WaitlistEntry { item, sequence, offered: Some(order_id), list: None });
    let quantity = order.quantity;
    offer::confirm_if_free(tx, entry, lists, order, sources)?;
    tx.emit(Event::Offered { drop_id, creator_id, account_id, order_id, quantity, expires_at, turn: None });
    Ok(())
}
