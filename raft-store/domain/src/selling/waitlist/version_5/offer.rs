//! Offers freed units to waiters.

use super::waiters;
use crate::foundation::transaction::Tx;
use crate::selling::claims;
use crate::selling::drops::{self, Drop};
use crate::selling::orders::{self, WaitlistOffer};
use crate::selling::waitlist::lists::Lists;
use crate::selling::waitlist::{Event, FIRST_BEHIND, Parked, Spot, Waiter, WaitlistEntry, offer, table};
use crate::{ApplyError, Entry, FatalError, Feature};

/// Serves the waiters of all variants in one order. Returns the number of processed waiters.
pub(in crate::selling::waitlist) fn serve(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    limit: usize,
) -> Result<usize, FatalError> {
    if !tx.has(Feature::WaitingRooms) {
        return serve_each_variant(tx, entry, drop, limit);
    }

    let mut lists = Lists::new(drop);
    let is_selling = offer::is_selling(entry, drop);
    if is_selling {
        lists.read_with_free_units(tx)?;
    }
    offer::add_new_waiters(tx, entry, &mut lists)?;

    let done = if is_selling { take_turns(tx, entry, &mut lists, limit)? } else { 0 };
    lists.store(tx, entry)?;
    offer::dequeue(tx, drop.id);

    let drop = table::existing_drop(tx, drop.id)?;
    if done > 0 && drop.may_have_sources() && !offer::has_offers_to_make(tx, &drop)? {
        drops::raise_alerts_after_offers(tx, entry, &drop)?;
    }
    Ok(done)
}

/// Up to state version 4 one variant is served after the other.
fn serve_each_variant(tx: &mut Tx, entry: &Entry, drop: &Drop, limit: usize) -> Result<usize, FatalError> {
    if !offer::is_selling(entry, drop) {
        return Ok(0);
    }

    let mut done = 0;
    for (item, _) in drops::free_waitlisted_units(tx, drop)? {
        let mut lists = Lists::new(drop);
        lists.read(tx, item)?;
        done += take_turns(tx, entry, &mut lists, limit - done)?;
        lists.store(tx, entry)?;
    }
    Ok(done)
}

/// Serves or passes over at most `limit` waiters, and returns their number.
fn take_turns(tx: &mut Tx, entry: &Entry, lists: &mut Lists, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    while done < limit {
        let Some((spot, waiter)) = offer::first_waiter(tx, lists, limit - done)? else { break };
        take_turn(tx, entry, lists, spot, waiter)?;
        done += 1;
        // Reads search all pending writes.
        tx.flush();
    }
    Ok(done)
}

/// Serves or passes over the first of all waiters.
fn take_turn(tx: &mut Tx, entry: &Entry, lists: &mut Lists, spot: Spot, waiter: Waiter) -> Result<(), FatalError> {
    let drop = lists.drop();

    if let Some(sources) = waiter.sources
        && spot.sequence < FIRST_BEHIND
        && claims::has_lapsed_often(tx, drop, sources)?
    {
        return waiters::move_behind(tx, lists, spot, &waiter);
    }

    if let Some(source) = claims::exceeded_share(tx, drop, waiter.sources, 1)? {
        return lists.park(tx, spot, &Parked { source: Some(source), waiter, kept: None });
    }

    offer_to_waiter(tx, entry, lists, spot, &waiter)
}

/// Offers a waiter the first of their choices that has free units, and removes them from the waitlists; a free order that
/// needs no address is confirmed at once. There is no offer if no unit is admitted.
fn offer_to_waiter(
    tx: &mut Tx,
    entry: &Entry,
    lists: &mut Lists,
    mut spot: Spot,
    waiter: &Waiter,
) -> Result<(), FatalError> {
    let drop = lists.drop();
    let Waiter { account_id, order_id, quantity, joined_at, sources, .. } = *waiter;

    for &choice in waiter.choices.iter().flatten() {
        if drops::free_units(tx, drop, choice)? > 0 {
            spot.item = choice;
            break;
        }
    }

    let expires_at = entry.now.after_ms(offer::duration_ms(tx, entry, drop, waiter)?);
    let offer = WaitlistOffer {
        order_id,
        buyer_id: account_id,
        item: spot.item,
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

    waiters::remove(tx, lists, spot, waiter)?;
    let Some(order) = order else {
        waiters::note_dropped_out(tx, drop, spot.sequence, account_id);
        table::delete_entry(tx, drop.id, account_id);
        return Ok(());
    };

    let served = WaitlistEntry { item: spot.item, sequence: spot.sequence, offered: Some(order_id), list: None };
    table::put_entry(tx, drop.id, account_id, &served);

    let event = Event::Offered {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        account_id,
        order_id,
        quantity: order.quantity,
        expires_at,
        turn: None,
    };
    if tx.has(Feature::FreeOrders) {
        offer::confirm_if_free(tx, entry, lists, order, sources)?;
    }
    tx.emit(event);
    Ok(())
}
