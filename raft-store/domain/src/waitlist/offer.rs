//! Offers freed units to waiters, in the order of their sequence numbers.

use super::close::close;
use super::early::{self, Fate};
use super::lists::Lists;
use super::{OFFER_MIN_MS, Sequence, Waiter, before_picks, entrants, losses, places, review, table, turn};
use crate::drops::{self, Drop, Phase, Stage};
use crate::fault_injection::{self, Bug};
use crate::orders::Order;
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
        Phase::Ended | Phase::Cancelled => match early::fate(tx, &drop)? {
            Fate::Removed => close(tx, entry, &drop, limit)?,
            Fate::Kept => 0,
            Fate::MovedTo(main_id) => return process_due(tx, entry, main_id, limit),
        },
        _ => offer_drop_units(tx, entry, id, limit)?,
    };
    update_due(tx, id)?;
    Ok(done)
}

/// Whether a drop that is over still has waiters or sources.
pub(crate) fn needs_closing(view: &dyn View, id: DropId) -> Result<bool, FatalError> {
    Ok(!table::waitlists(view, id, 1)?.is_empty()
        || claims::has_sources(view, id)?
        || losses::has_known_losses(view, id)?)
}

/// Marks whether the waitlists of a drop are due for the next tick, and those of its early access, which depend on it.
fn update_due(tx: &mut Tx, id: DropId) -> Result<(), FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let is_due = match drop.phase {
        Phase::Ended | Phase::Cancelled => needs_closing(tx, id)? && !early::keeps_waiters(tx, &drop)?,
        // Resuming or opening the drop queues its waitlists.
        Phase::Scheduled | Phase::Paused => false,
        Phase::Live => has_offers_to_make(tx, &drop)?,
    };
    table::set_due(tx, id, is_due)?;
    match drop.early_drop_id {
        Some(early_id) if tx.has(Feature::Picks) && (table::is_due(tx, early_id)? || needs_closing(tx, early_id)?) => {
            update_due(tx, early_id)
        }
        _ => Ok(()),
    }
}

/// Whether a drop has free units that a waiter can get.
pub(crate) fn has_offers_to_make(tx: &mut Tx, drop: &Drop) -> Result<bool, FatalError> {
    for (item, units) in drops::free_waitlisted_units(tx, drop)? {
        if can_offer(tx, drop, item, units)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether the first waiter of an item can get one of its free units. A latecomer cannot if all are kept for entrants.
pub(crate) fn can_offer(view: &dyn View, drop: &Drop, item: u16, free: u64) -> Result<bool, FatalError> {
    if free > drop.kept_units(item.into()) {
        return Ok(true);
    }
    let first = table::waiters(view, drop.id, item, table::get(view, drop.id, item)?.first, 1)?.pop();
    Ok(free > 0 && first.is_some_and(|(sequence, _)| places::is_of_entrant(drop, sequence)))
}

/// Offers the free units of all variants with waiters, while the drop is live. Returns the number of processed waiters.
fn offer_drop_units(tx: &mut Tx, entry: &Entry, id: DropId, limit: usize) -> Result<usize, FatalError> {
    drops::stop_if_fenced(tx, entry, id)?;
    let drop = table::existing_drop(tx, id)?;
    if tx.has(Feature::WaitingRooms) {
        return serve(tx, entry, Lists::new(&drop), limit);
    }
    // Earlier state versions serve one variant after the other.
    let free = if is_selling(entry, &drop) { drops::free_waitlisted_units(tx, &drop)? } else { Vec::new() };
    let mut done = 0;
    for (item, _) in free {
        let mut lists = Lists::new(&drop);
        lists.read(tx, item)?;
        done += take_turns(tx, entry, &mut lists, limit - done)?;
        lists.store(tx, entry)?;
    }
    Ok(done)
}

fn is_selling(entry: &Entry, drop: &Drop) -> bool {
    drop.phase == Phase::Live && drop.ends_at > entry.now
}

/// Serves the waiters of all variants in one order, and stores the lists. Returns the number of processed waiters.
pub(super) fn serve(tx: &mut Tx, entry: &Entry, mut lists: Lists, limit: usize) -> Result<usize, FatalError> {
    let id = lists.drop().id;
    let is_selling = is_selling(entry, lists.drop());
    if is_selling {
        for (item, _) in drops::free_waitlisted_units(tx, lists.drop())? {
            lists.read(tx, item)?;
        }
    }
    add_new_waiters(tx, &mut lists)?;
    let mut done = early::take_over(tx, entry, &mut lists, limit)?;
    if is_selling {
        done += take_turns(tx, entry, &mut lists, limit - done)?;
    }
    let has_missed_pick = lists.has_missed_pick;
    lists.store(tx, entry)?;
    // Confirming free offers has queued it again.
    tx.freed_sources.retain(|(drop, _)| *drop != id);
    tx.reviews.retain(|review| review.drop_id != id);
    tx.waitlists_to_serve.retain(|drop| *drop != id);
    if is_selling && entrants::decide_head_start(tx, entry, id, has_missed_pick)? {
        done += offer_drop_units(tx, entry, id, limit - done)?;
    }
    let drop = table::existing_drop(tx, id)?;
    if is_selling && done > 0 && (tx.has(Feature::Picks) || drop.may_have_sources()) && !has_offers_to_make(tx, &drop)?
    {
        drops::raise_alerts_after_offers(tx, entry, &drop)?;
    }
    Ok(done)
}

/// Adds the waiters that the drop does not know yet: those of its waiting room when it opens, and parked ones whose
/// source or whose own limit may allow more.
fn add_new_waiters(tx: &mut Tx, lists: &mut Lists) -> Result<(), FatalError> {
    let drop = lists.drop();
    if drop.stage() != Stage::Live || drop.awaits_room() {
        return Ok(());
    }
    if drop.has_room() && drop.waitlisted_items.is_none() {
        lists.change_all(tx)?;
    }
    review::run_queued(tx, lists)?;
    for (_, source) in tx.freed_sources.clone().into_iter().filter(|(id, _)| *id == drop.id) {
        lists.bring_back(tx, claims::Digest(source))?;
    }
    Ok(())
}

/// Serves or passes over at most `limit` waiters, and returns their number.
fn take_turns(tx: &mut Tx, entry: &Entry, lists: &mut Lists, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    while done < limit
        && let Some((spot, waiter)) = first_waiter(tx, lists, limit - done)?
    {
        if tx.has(Feature::Picks) {
            turn::take(tx, entry, lists, spot, waiter)?;
        } else {
            before_picks::take_turn(tx, entry, lists, spot, waiter)?;
        }
        done += 1;
        // Reads search all pending writes.
        tx.flush();
    }
    Ok(done)
}

/// An item and a place in its waitlist.
type Spot = (u16, Sequence);

/// The first of all waiters who can get free units. At most `left` more will be needed.
fn first_waiter(tx: &mut Tx, lists: &mut Lists, left: usize) -> Result<Option<(Spot, Waiter)>, FatalError> {
    let drop = lists.drop();
    let mut first: Option<(Spot, Waiter)> = None;
    for item in lists.items() {
        // Each waiter takes at least one unit or is skipped, so no more waiters than units are needed.
        let units = usize::try_from(drops::free_units(tx, drop, item)?).unwrap_or(usize::MAX);
        if units > 0
            && let Some((sequence, waiter)) = lists.first(tx, item, units.min(PAGE_SIZE).min(left))?
            && first.as_ref().is_none_or(|((_, least), _)| sequence < least)
        {
            let candidate = ((item, *sequence), waiter.clone());
            if lists.units_at(tx, item, candidate.0.1)? > 0 {
                first = Some(candidate);
            }
        }
    }
    if fault_injection::is_active(Bug::Overtaking)
        && let Some(((item, sequence), _)) = first
        && let Some((second, waiter)) = table::waiters(tx, drop.id, item, sequence + 1, 1)?.pop()
        && lists.units_at(tx, item, second)? > 0
    {
        return Ok(Some(((item, second), waiter)));
    }
    Ok(first)
}

/// How long an offer lasts. Absent winners of an opening, and invented addresses, must not block units for a day.
pub(super) fn duration_ms(view: &dyn View, entry: &Entry, drop: &Drop, waiter: &Waiter) -> Result<u64, FatalError> {
    if drop.room_closed_at.is_some_and(|opening| entry.now.since_ms(opening) < HOUR_MS) {
        return Ok(drop.hold_ms);
    }
    let usual = drop.hold_ms.max(OFFER_MIN_MS);
    let chosen = drop.options.offer_ms.unwrap_or(usual);
    let is_unconfirmed = waiter.is_unconfirmed.is_some() && !accounts::is_email_verified(view, waiter.account_id)?;
    Ok(if is_unconfirmed { chosen.min(usual) } else { chosen })
}

/// Confirms a new offer at once if it is free and needs no address.
pub(super) fn confirm_if_free(
    tx: &mut Tx,
    entry: &Entry,
    lists: &mut Lists,
    order: Order,
    sources: Option<claims::Sources>,
) -> Result<(), FatalError> {
    let needs_input = order.needs_address() || order.pickup.is_some();
    if order.unit_price.amount == 0 && !needs_input && Feature::FreeOrders.is_active(tx)? {
        payments::confirm_free(tx, entry, order)?;
        // The offer has filled the share only for a moment.
        for source in sources.unwrap_or_default().digests() {
            lists.bring_back(tx, source)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests;
