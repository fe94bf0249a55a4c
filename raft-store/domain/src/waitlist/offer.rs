//! Offers freed units to waiters, in the order of their sequence numbers.

use super::close::close;
use super::lists::Lists;
use super::parked::{Parked, note_dropped_out};
use super::{Event, FIRST_BEHIND, OFFER_MIN_MS, Sequence, Waiter, WaitlistEntry, table};
use crate::drops::{self, Drop, Phase, Stage};
use crate::fault_injection::{self, Bug};
use crate::orders::{self, WaitlistOffer};
use crate::transaction::Tx;
use crate::{DropId, Entry, FatalError, Feature, HOUR_MS, View, accounts, claims, payments};

/// The maximum number of waiters read at a time.
const PAGE_SIZE: usize = 64;

/// Offers the units that the last operation has freed, at most `limit` times, and marks the drop as due if more
/// remains. Returns the number of processed waiters. Earlier writes are flushed: the command cannot be rejected any
/// more.
///
/// Emits `orders::Reserved` and `Offered` for each offer, and the events of the drop if units are left over.
pub(crate) fn offer_freed_units(tx: &mut Tx, entry: &Entry, limit: usize) -> Result<usize, FatalError> {
    if tx.waitlists_to_serve.is_empty() {
        return Ok(0);
    }
    let mut done = 0;
    for id in drops::take_queued_waitlists(tx) {
        done += offer_drop_units(tx, entry, id, limit - done)?;
        update_due(tx, id)?;
    }
    Ok(done)
}

/// Processes at most `limit` waiters of a drop that is due. Returns the number of processed waiters.
pub(crate) fn process_due(tx: &mut Tx, entry: &Entry, id: DropId, limit: usize) -> Result<usize, FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let done = match drop.phase {
        Phase::Ended | Phase::Cancelled => close(tx, entry, &drop, limit)?,
        _ => offer_drop_units(tx, entry, id, limit)?,
    };
    update_due(tx, id)?;
    Ok(done)
}

/// Whether a drop that is over still has waiters or sources.
pub(crate) fn needs_closing(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    Ok(!table::waitlists(view, id, 1)?.is_empty() || claims::has_sources(view, id)?)
}

/// Marks whether the waitlists of a drop are due for the next tick.
fn update_due(tx: &mut Tx, id: DropId) -> Result<(), FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let is_due = match drop.phase {
        Phase::Ended | Phase::Cancelled => needs_closing(tx, id)?,
        // Resuming or opening the drop queues its waitlists.
        Phase::Scheduled | Phase::Paused => false,
        Phase::Live => !drops::free_waitlisted_units(tx, &drop)?.is_empty(),
    };
    table::set_due(tx, id, is_due)
}

/// Offers the free units of all variants with waiters, while the drop is live. Returns the number of processed waiters.
fn offer_drop_units(tx: &mut Tx, entry: &Entry, id: DropId, limit: usize) -> Result<usize, FatalError> {
    drops::stop_if_fenced(tx, entry, id)?;
    let drop = table::existing_drop(tx, id)?;
    let is_selling = drop.phase == Phase::Live && drop.ends_at > entry.now;
    let free = if is_selling { drops::free_waitlisted_units(tx, &drop)? } else { Vec::new() };
    // Waiters with choices need one order over all variants. Earlier state versions serve one variant after the other.
    let groups = if tx.has_waiting_rooms { vec![&free[..]] } else { free.chunks(1).collect() };
    let mut done = 0;
    for group in groups {
        let mut lists = Lists::new(&drop);
        for (item, _) in group {
            lists.read(tx, *item)?;
        }
        add_new_waiters(tx, &drop, &mut lists)?;
        while is_selling && done < limit && serve_next(tx, entry, &drop, &mut lists, limit - done)? {
            done += 1;
            // Reads search all pending writes.
            tx.flush();
        }
        lists.store(tx, entry)?;
    }
    if tx.has_waiting_rooms {
        // Confirming free offers has queued it again.
        tx.freed_sources.retain(|(drop, _)| *drop != id);
        tx.waitlists_to_serve.retain(|drop| *drop != id);
    }
    if done > 0 && tx.has_waiting_rooms && drop.may_have_sources() {
        drops::raise_alerts_after_offers(tx, entry, id)?;
    }
    Ok(done)
}

/// Adds the waiters that the drop does not know yet: those of its waiting room when it opens, and parked ones whose
/// source may hold more.
fn add_new_waiters(tx: &mut Tx, drop: &Drop, lists: &mut Lists) -> Result<(), FatalError> {
    if drop.stage() != Stage::Live || drop.awaits_room() {
        return Ok(());
    }
    if drop.has_room() && drop.waitlisted_items.is_none() {
        for (item, _) in table::waitlists(tx, drop.id, usize::MAX)?.into_iter().filter(|(_, list)| list.waiting > 0) {
            lists.change(tx, item)?;
        }
    }
    for (_, source) in tx.freed_sources.clone().into_iter().filter(|(id, _)| *id == drop.id) {
        lists.bring_back(tx, claims::Digest(source))?;
    }
    Ok(())
}

/// Serves or passes over the first of all waiters who want a variant with free units. Returns `false` if there is none.
fn serve_next(tx: &mut Tx, entry: &Entry, drop: &Drop, lists: &mut Lists, left: usize) -> Result<bool, FatalError> {
    let mut first: Option<((u16, Sequence), Waiter)> = None;
    for item in lists.items() {
        // Each waiter takes at least one unit or is skipped, so no more waiters than units are needed.
        let units = usize::try_from(drops::free_units(tx, drop, item)?).unwrap_or(usize::MAX);
        if units > 0
            && let Some((sequence, waiter)) = lists.first(tx, item, units.min(PAGE_SIZE).min(left))?
            && first.as_ref().is_none_or(|((_, least), _)| sequence < least)
        {
            first = Some(((item, *sequence), waiter.clone()));
        }
    }
    let Some((mut spot, mut waiter)) = first else { return Ok(false) };
    if fault_injection::is_active(Bug::Overtaking)
        && let Some((sequence, second)) = table::waiters(tx, drop.id, spot.0, spot.1 + 1, 1)?.pop()
    {
        (spot.1, waiter) = (sequence, second);
    }
    if let Some(sources) = waiter.sources
        && spot.1 < FIRST_BEHIND
        && claims::has_lapsed_often(tx, drop, sources)?
    {
        lists.move_behind(tx, spot, &waiter)?;
    } else if let Some(source) = claims::exceeded_share(tx, drop, waiter.sources, 1)? {
        lists.park(tx, spot, &Parked { source, waiter })?;
    } else {
        offer_to_waiter(tx, entry, drop, lists, spot, &waiter)?;
    }
    Ok(true)
}

/// How long an offer lasts. Absent winners of an opening, and invented addresses, must not block units for a day.
fn offer_ms(view: &dyn View, entry: &Entry, drop: &Drop, waiter: &Waiter) -> Result<u64, FatalError> {
    if drop.room_closed_at.is_some_and(|opening| entry.now.since_ms(opening) < HOUR_MS) {
        return Ok(drop.hold_ms);
    }
    let usual = drop.hold_ms.max(OFFER_MIN_MS);
    let chosen = drop.options.offer_ms.unwrap_or(usual);
    let is_unconfirmed = waiter.is_unconfirmed.is_some() && !accounts::is_email_verified(view, waiter.account_id)?;
    Ok(if is_unconfirmed { chosen.min(usual) } else { chosen })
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
    let expires_at = entry.now.after_ms(offer_ms(tx, entry, drop, waiter)?);
    let (drop_id, creator_id) = (drop.id, drop.creator_id);
    let offer =
        WaitlistOffer { order_id, buyer_id: account_id, item, max_quantity: quantity, joined_at, expires_at, sources };
    let order = orders::reserve_offer(tx, entry, drop, offer)?;
    lists.remove(tx, (item, sequence), waiter)?;
    let Some(order) = order else {
        note_dropped_out(tx, drop, sequence, account_id);
        table::delete_entry(tx, drop_id, account_id);
        return Ok(());
    };
    table::put_entry(tx, drop_id, account_id, &WaitlistEntry { item, sequence, offered: Some(order_id) });
    let quantity = order.quantity;
    let needs_input = order.needs_address() || order.pickup.is_some();
    if order.unit_price.amount == 0 && !needs_input && Feature::FreeOrders.is_active(tx)? {
        payments::confirm_free(tx, entry, order)?;
        // The offer has filled the share only for a moment.
        for source in sources.unwrap_or_default().digests() {
            lists.bring_back(tx, source)?;
        }
    }
    tx.emit(Event::Offered { drop_id, creator_id, account_id, order_id, quantity, expires_at });
    Ok(())
}

#[cfg(test)]
mod tests;
