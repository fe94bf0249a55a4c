//! Joining and leaving a waitlist.

use super::waiters;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::claims::{self, Sources};
use crate::selling::drops::{self, Drop, Phase};
use crate::selling::orders::{self, Request, RequestKind, Status};
use crate::selling::waitlist::join::{ensure_mailbox_is_free, ensure_room_in_line, is_open_offer, single_item};
use crate::selling::waitlist::lists::Lists;
use crate::selling::waitlist::{
    FIRST_AFTER_DRAW, Join, Parked, RankedEntrant, Rejection, Reply, Spot, Waiter, WaitlistEntry, table,
};
use crate::{AccountId, ApplyError, DropId, Entry, FatalError, Feature};

/// An account that waits already keeps its position and order id, and may lower the quantity. An account with an open
/// offer of the variant gets it as the reply, so that a repeated request does not join again behind its own offer.
pub(in crate::selling::waitlist) fn join(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    command: Join,
) -> Result<Reply, ApplyError> {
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
    ensure_room_in_line(tx, drop_id, item)?;
    ensure(!orders::is_taken(tx, order_id)?, Rejection::IdTaken)?;

    // No rejections from here on.
    if drop.phase == Phase::Scheduled {
        // All units were set aside before the start, and no tick has opened the drop yet. Opening makes no offers, so
        // it comes before the first waiter.
        drops::apply_schedule(tx, entry, drop_id)?;
    }
    if let Some(mailbox) = mailbox {
        mailbox.take_place(tx, entry, account_id, None)?;
    }

    let mut lists = Lists::new(drop);
    let waitlist = lists.change(tx, item)?;
    let sequence = waitlist.next;
    waitlist.next += 1;

    let is_unconfirmed = is_unconfirmed == Some(true) && tx.has(Feature::WaitingRooms);
    let waiter = Waiter {
        account_id,
        order_id,
        quantity,
        joined_at: entry.now,
        choices: None,
        sources,
        is_unconfirmed: is_unconfirmed.then_some(true),
    };
    let spot = Spot { item, sequence };
    match full_source {
        Some(source) => lists.insert_parked(tx, spot, &Parked { source: Some(source), waiter, kept: None })?,
        None => lists.insert(tx, spot, &waiter)?,
    }

    table::put_entry(tx, drop_id, account_id, &WaitlistEntry { item, sequence, offered: None, list: None });
    lists.store(tx, entry)?;
    Ok(Reply::Waiting { item, sequence, quantity })
}

/// Whether an account that joins for an item still waits, or has an offer that stands in the way of a new place.
fn is_still_valid(tx: &Tx, entry: &Entry, before: &WaitlistEntry, item: u16) -> Result<bool, FatalError> {
    let Some(order_id) = before.offered else { return Ok(true) };
    let Some(order) = orders::get(tx, order_id)? else { return Ok(false) };

    if order.status == Status::Confirmed && (before.item != item || !tx.has(Feature::FreeOrders)) {
        return Ok(false);
    }
    Ok(is_open_offer(entry, &order))
}

/// Keeps the position of an account that joins again, and lowers its quantity if requested. One that has an offer gets
/// it as the reply.
fn rejoin(tx: &mut Tx, drop: DropId, before: &WaitlistEntry, item: u16, quantity: u32) -> Result<Reply, ApplyError> {
    if let Some(order_id) = before.offered {
        // The offer would look like an answer about the other variant.
        ensure(before.item == item || !tx.has(Feature::OfferedVariant), Rejection::AlreadyWaiting)?;
        return Ok(Reply::Offered { order_id });
    }

    let spot = Spot { item: before.item, sequence: before.sequence };
    let waiter = table::waiter(tx, drop, spot)?;
    ensure(spot.item == item && quantity <= waiter.quantity, Rejection::AlreadyWaiting)?;

    // No rejections from here on.
    if quantity < waiter.quantity {
        waiters::replace(tx, drop, spot, &Waiter { quantity, ..waiter })?;
        drops::reconsider_shares(tx, drop)?;
    }
    Ok(Reply::Waiting { item, sequence: spot.sequence, quantity })
}

/// Puts entrants into the waitlists of their choices. Those who join later are behind all of them.
pub(in crate::selling::waitlist) fn add_entrants(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    entrants: impl IntoIterator<Item = RankedEntrant>,
) -> Result<(), FatalError> {
    let mut lists = Lists::new(drop);
    for entrant in entrants {
        for pick in &entrant.wanted.picks {
            lists.change(tx, pick.item)?.next = FIRST_AFTER_DRAW;
        }

        let spot = Spot { item: entrant.wanted.picks[0].item, sequence: entrant.place };
        waiters::add(tx, &mut lists, spot, &waiter_of(&entrant))?;
        // Reads search all pending writes.
        tx.flush();
    }

    if tx.has(Feature::WaitingRooms) {
        lists.store(tx, entry)?;
        return Ok(());
    }

    // Up to state version 4 the drop is written once for each item.
    for item in lists.take_changed_items() {
        lists.store_items(tx, entry, [item])?;
    }
    Ok(())
}

/// The row that is stored for each choice of an entrant.
fn waiter_of(entrant: &RankedEntrant) -> Waiter {
    let picks = &entrant.wanted.picks;
    let choices = if picks.len() > 1 { Some(picks.iter().map(|pick| pick.item).collect()) } else { None };

    Waiter {
        account_id: entrant.account_id,
        order_id: entrant.order_id,
        quantity: picks[0].quantity,
        joined_at: entrant.entered_at,
        choices,
        sources: entrant.sources,
        is_unconfirmed: entrant.is_unconfirmed.then_some(true),
    }
}

/// Removes a waiter for good. An entrant stays in the published list.
pub(in crate::selling::waitlist) fn drop_out(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
) -> Result<(), FatalError> {
    if let Some(WaitlistEntry { sequence, offered: None, .. }) = table::account_entry(tx, drop.id, account)? {
        waiters::note_dropped_out(tx, drop, sequence, account);
    }
    remove_waiter(tx, entry, drop, account)
}

/// Removes an account from the waitlists of a drop, if it waits.
pub(in crate::selling::waitlist) fn remove_waiter(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    account: AccountId,
) -> Result<(), FatalError> {
    let Some(WaitlistEntry { item, sequence, offered: None, .. }) = table::account_entry(tx, drop.id, account)? else {
        return Ok(());
    };
    let spot = Spot { item, sequence };
    let waiter = table::waiter(tx, drop.id, spot)?;

    let mut lists = Lists::new(drop);
    waiters::remove(tx, &mut lists, spot, &waiter)?;
    table::delete_entry(tx, drop.id, account);
    let has_new_demand = lists.store(tx, entry)?;

    // The drop may be marked as due, or have to be.
    if has_new_demand || waiter.sources.is_some() || waiter.choices.is_some() || drop.awaits_room() {
        drops::queue_waitlists(tx, drop.id);
    }
    Ok(())
}
