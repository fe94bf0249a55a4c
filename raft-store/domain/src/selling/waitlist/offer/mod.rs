//! Offers freed units to waiters, in the order of their sequence numbers.

use super::close::close;
use super::early::{self, Fate};
use super::lists::Lists;
use super::{Spot, Waiter, entrants, losses, places, review, table, turn, version_5};
use crate::books::payments;
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::selling::claims;
use crate::selling::drops::{self, Drop, Phase, Stage};
use crate::selling::orders::Order;
use crate::{DropId, Entry, FatalError, Feature, HOUR_MS, View};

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
        Phase::Scheduled | Phase::Live | Phase::Paused => offer_drop_units(tx, entry, id, limit)?,
        Phase::Ended | Phase::Cancelled => match early::fate(tx, &drop)? {
            Fate::Removed => close(tx, entry, &drop, limit)?,
            Fate::Kept => 0,
            Fate::MovedTo(main_id) => return process_due(tx, entry, main_id, limit),
        },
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

    let Some(early_id) = drops::early_access_to_take_over(tx, &drop) else { return Ok(()) };
    if table::is_due(tx, early_id)? || needs_closing(tx, early_id)? {
        update_due(tx, early_id)?;
    }
    Ok(())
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
    if free == 0 {
        return Ok(false);
    }
    if free > drop.kept_units(item.into()) {
        return Ok(true);
    }

    let waitlist = table::get(view, drop.id, item)?;
    let Some((sequence, _)) = table::waiters(view, drop.id, item, waitlist.first, 1)?.pop() else { return Ok(false) };
    Ok(places::is_of_entrant(drop, sequence))
}

/// Offers the free units of all variants with waiters, while the drop is live. Returns the number of processed waiters.
fn offer_drop_units(tx: &mut Tx, entry: &Entry, id: DropId, limit: usize) -> Result<usize, FatalError> {
    drops::stop_if_fenced(tx, entry, id)?;
    let drop = table::existing_drop(tx, id)?;

    if !tx.has(Feature::Picks) {
        return version_5::serve(tx, entry, &drop, limit);
    }
    serve(tx, entry, Lists::new(&drop), limit)
}

pub(super) fn is_selling(entry: &Entry, drop: &Drop) -> bool {
    drop.phase == Phase::Live && drop.ends_at > entry.now
}

/// Serves the waiters of all variants in one order, and stores the lists. Returns the number of processed waiters.
pub(super) fn serve(tx: &mut Tx, entry: &Entry, mut lists: Lists, limit: usize) -> Result<usize, FatalError> {
    let id = lists.drop().id;
    let is_selling = is_selling(entry, lists.drop());

    if is_selling {
        lists.read_with_free_units(tx)?;
    }
    add_new_waiters(tx, entry, &mut lists)?;
    let mut done = early::take_over(tx, entry, &mut lists, limit)?;
    if is_selling {
        done += take_turns(tx, entry, &mut lists, limit - done)?;
    }

    let has_missed_pick = lists.has_missed_pick;
    lists.store(tx, entry)?;
    dequeue(tx, id);
    if !is_selling {
        return Ok(done);
    }

    // Once the head start has ended, latecomers get what is left.
    let has_head_start_ended = entrants::decide_head_start(tx, entry, id, has_missed_pick)?;
    if has_head_start_ended {
        done += offer_drop_units(tx, entry, id, limit - done)?;
    }

    let drop = table::existing_drop(tx, id)?;
    if done > 0 && !has_offers_to_make(tx, &drop)? {
        drops::raise_alerts_after_offers(tx, entry, &drop)?;
    }
    Ok(done)
}

/// Adds the waiters that the drop does not know yet: those of its waiting room when it opens, and parked ones whose
/// source or whose own limit may allow more.
pub(super) fn add_new_waiters(tx: &mut Tx, entry: &Entry, lists: &mut Lists) -> Result<(), FatalError> {
    let drop = lists.drop();
    if drop.stage() != Stage::Live || drop.awaits_room() {
        return Ok(());
    }

    if drop.has_room() && drop.waitlisted_items.is_none() {
        lists.change_all(tx)?;
    }

    review::run_queued(tx, entry, lists)?;

    for (drop_id, source) in tx.freed_sources.clone() {
        if drop_id == drop.id {
            lists.bring_back(tx, claims::Digest(source))?;
        }
    }
    Ok(())
}

/// Takes a drop that has just been served from the queue, where confirming its free offers has put it again.
pub(super) fn dequeue(tx: &mut Tx, id: DropId) {
    tx.freed_sources.retain(|(drop_id, _)| *drop_id != id);
    tx.reviews.retain(|review| review.drop_id != id);
    tx.waitlists_to_serve.retain(|drop_id| *drop_id != id);
}

/// Serves or passes over at most `limit` waiters, and returns their number.
fn take_turns(tx: &mut Tx, entry: &Entry, lists: &mut Lists, limit: usize) -> Result<usize, FatalError> {
    let mut done = 0;
    while done < limit {
        let Some((spot, waiter)) = first_waiter(tx, lists, limit - done)? else { break };
        turn::take(tx, entry, lists, spot, waiter)?;
        done += 1;
        // Reads search all pending writes.
        tx.flush();
    }
    Ok(done)
}

/// The first of all waiters who can get free units. At most `left` more will be needed.
pub(super) fn first_waiter(tx: &mut Tx, lists: &mut Lists, left: usize) -> Result<Option<(Spot, Waiter)>, FatalError> {
    let drop = lists.drop();
    let mut first: Option<(Spot, Waiter)> = None;

    for item in lists.items() {
        let units = drops::free_units(tx, drop, item)?;
        if units == 0 {
            continue;
        }

        // Each waiter takes at least one unit or is skipped, so no more waiters than units are needed.
        let page_size = usize::try_from(units).unwrap_or(usize::MAX).min(PAGE_SIZE).min(left);
        let Some((sequence, waiter)) = lists.first(tx, item, page_size)? else { continue };
        let spot = Spot { item, sequence: *sequence };
        if let Some((earliest, _)) = &first
            && earliest.sequence <= spot.sequence
        {
            continue;
        }

        let waiter = waiter.clone();
        if lists.units_at(tx, spot)? > 0 {
            first = Some((spot, waiter));
        }
    }

    if fault_injection::is_active(Bug::Overtaking)
        && let Some((spot, _)) = first
        && let Some((sequence, waiter)) = table::waiters(tx, drop.id, spot.item, spot.sequence + 1, 1)?.pop()
        && lists.units_at(tx, Spot { sequence, ..spot })? > 0
    {
        return Ok(Some((Spot { sequence, ..spot }, waiter)));
    }

    Ok(first)
}

/// How long an offer to this waiter may last.
pub(super) fn duration_ms(view: &dyn View, entry: &Entry, drop: &Drop, waiter: &Waiter) -> Result<u64, FatalError> {
    // Absent winners of an opening must not block units for a day.
    if let Some(opened_at) = drop.room_closed_at
        && entry.now.since_ms(opened_at) < HOUR_MS
    {
        return Ok(drop.hold_ms);
    }

    let usual_ms = drop.short_offer_ms();
    let chosen_ms = drop.options.offer_ms.unwrap_or(usual_ms);

    // Neither must accounts with invented addresses.
    if waiter.is_unconfirmed.is_some() && !accounts::is_email_verified(view, waiter.account_id)? {
        return Ok(chosen_ms.min(usual_ms));
    }

    Ok(chosen_ms)
}

/// Confirms a new offer at once if it is free, and needs neither an address nor a tick.
pub(super) fn confirm_if_free(
    tx: &mut Tx,
    entry: &Entry,
    lists: &mut Lists,
    order: Order,
    sources: Option<claims::Sources>,
) -> Result<(), FatalError> {
    let needs_input = order.needs_address() || order.pickup.is_some();
    if order.unit_price.amount != 0 || needs_input || payments::terms_version(tx, order.drop_id)?.needs_tick {
        return Ok(());
    }

    payments::confirm_free(tx, entry, order)?;

    // The offer has filled the share only for a moment.
    for source in sources.unwrap_or_default().digests() {
        lists.bring_back(tx, source)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests;
