//! Offers freed units to waiters, first come, first served.

use super::close::close;
use super::{Event, OFFER_MIN_MS, Waiter, WaitlistEntry, table};
use crate::drops::{self, Drop, Phase};
use crate::orders::{self, WaitlistOffer};
use crate::transaction::Tx;
use crate::{DropId, Entry, FatalError, Feature, payments};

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

/// Marks whether the waitlists of a drop are due for the next tick.
fn update_due(tx: &mut Tx, id: DropId) -> Result<(), FatalError> {
    let drop = table::existing_drop(tx, id)?;
    let is_due = match drop.phase {
        _ if drop.waitlisted_items.is_none() => false,
        Phase::Ended | Phase::Cancelled => true,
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
    if drop.phase != Phase::Live || drop.ends_at <= entry.now {
        return Ok(0);
    }
    let mut done = 0;
    for (item, available) in drops::free_waitlisted_units(tx, &drop)? {
        done += offer_variant_units(tx, entry, &drop, (item, available), limit - done)?;
    }
    Ok(done)
}

/// Offers the `available` units of one variant to its waiters, in order.
fn offer_variant_units(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    (item, mut available): (u16, u64),
    limit: usize,
) -> Result<usize, FatalError> {
    let mut waitlist = table::get(tx, drop.id, item)?;
    let mut done = 0;
    while done < limit && available > 0 && waitlist.waiting > 0 {
        // Each waiter takes at least one unit or is skipped, so no more waiters than units are needed.
        let units = usize::try_from(available).unwrap_or(usize::MAX);
        let next = table::first_waiters(tx, drop.id, item, waitlist.first, units.min(PAGE_SIZE).min(limit - done))?;
        if next.is_empty() {
            return Err(FatalError::new(
                "offering units to a waitlist",
                format!("{} waiters of {} do not exist", waitlist.waiting, drop.id),
            ));
        }
        for (sequence, waiter) in next {
            if available == 0 {
                break;
            }
            available -= offer_to_waiter(tx, entry, drop, (item, sequence), waiter)?;
            waitlist.first = sequence + 1;
            waitlist.waiting -= 1;
            done += 1;
            // Reads search all pending writes.
            tx.flush();
        }
    }
    if done > 0 {
        table::put_waitlist(tx, drop.id, item, &waitlist);
        if waitlist.waiting == 0 {
            drops::set_waitlist_demand(tx, entry, drop.id, item, false)?;
        }
    }
    Ok(done)
}

/// Offers units to a waiter, who is removed from the waitlist; a free order that needs no address is confirmed at once.
/// Returns the number of units: 0 if the per-customer limit is reached, the account is disabled or passed over, or the
/// order id is taken.
fn offer_to_waiter(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    (item, sequence): (u16, u64),
    waiter: Waiter,
) -> Result<u64, FatalError> {
    let Waiter { account_id, order_id, quantity, joined_at } = waiter;
    let expires_at = entry.now.after_ms(drop.options.offer_ms.unwrap_or(drop.hold_ms.max(OFFER_MIN_MS)));
    let (drop_id, creator_id) = (drop.id, drop.creator_id);
    let offer = WaitlistOffer { order_id, buyer_id: account_id, drop_id, item, max_quantity: quantity, expires_at };
    let is_passed_over = orders::is_passed_over(tx, entry, (drop_id, item), account_id, joined_at)?;
    let order = if is_passed_over { None } else { orders::reserve_offer(tx, entry, offer)? };
    table::delete_waiter(tx, drop_id, (item, sequence));
    let Some(order) = order else {
        table::delete_entry(tx, drop_id, account_id);
        return Ok(0);
    };
    table::put_entry(tx, drop_id, account_id, &WaitlistEntry { item, sequence, offered: Some(order_id) });
    let quantity = order.quantity;
    let needs_input = order.needs_address() || order.pickup.is_some();
    if order.unit_price.amount == 0 && !needs_input && Feature::FreeOrders.is_active(tx)? {
        payments::confirm_free(tx, entry, order)?;
    }
    tx.emit(Event::Offered { drop_id, creator_id, account_id, order_id, quantity, expires_at });
    Ok(u64::from(quantity))
}

#[cfg(test)]
mod tests;
