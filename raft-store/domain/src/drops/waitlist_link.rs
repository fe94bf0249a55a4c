//! The link between a drop and the waitlists of its variants, which are kept by the `waitlist` module.

use std::rc::Rc;

use super::hold::{HeldUnits, Hold, event_items, hold_units, reset_stock_alerts};
use super::{ChangeKind, Drop, Event, Phase, Reply, cache, ledger, table};
use crate::transaction::Tx;
use crate::view::ScanOrder;
use crate::{DropId, Entry, FatalError, Timestamp, View, keys};

/// Queues the waitlists of a live drop after units may have been freed.
pub(super) fn notify_units_freed(tx: &mut Tx, drop: &Drop) {
    if drop.waitlisted_items.is_some() && drop.phase == Phase::Live {
        queue_waitlists(tx, drop.id);
    }
}

/// Queues the waitlists of a drop that is over, to be closed.
pub(super) fn notify_drop_over(tx: &mut Tx, drop: &Drop) {
    if drop.waitlisted_items.is_some() || tx.has_waiting_rooms && drop.may_have_sources() {
        queue_waitlists(tx, drop.id);
    }
}

/// Queues the waitlists of a drop to be processed after the command.
pub(crate) fn queue_waitlists(tx: &mut Tx, id: DropId) {
    if !tx.waitlists_to_serve.contains(&id) {
        tx.waitlists_to_serve.push(id);
    }
}

/// Queues the parked waiters of a drop whose share may have grown, as if a hold of each of their sources had ended.
pub(crate) fn reconsider_shares(tx: &mut Tx, drop: DropId) -> Result<(), FatalError> {
    let prefix = keys::of_id(keys::PARKED_BY_SOURCE, drop.bytes());
    let (mut from, end) = (prefix.to_vec(), keys::prefix_end(&prefix));
    while tx.has_waiting_rooms
        && let Some((row, _)) = tx.scan(&from, &end, ScanOrder::Forward, 1)?.pop()
    {
        let source =
            keys::id_at(&row, prefix.len()).ok_or_else(|| FatalError::new("reading sources", "a short key"))?;
        from = keys::prefix_end(&keys::of_ids(keys::PARKED_BY_SOURCE, drop.bytes(), source));
        tx.freed_sources.push((drop, source));
        queue_waitlists(tx, drop);
    }
    Ok(())
}

/// Takes the drops with queued waitlists.
pub(crate) fn take_queued_waitlists(tx: &mut Tx) -> Vec<DropId> {
    std::mem::take(&mut tx.waitlists_to_serve)
}

/// Sets for some variants whether they have waiters. Without waiters available units are for sale again. Emits
/// `Restocked` if that makes units of a live drop available.
pub(crate) fn set_waitlist_demand(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    changes: &[(u16, bool)],
) -> Result<(), FatalError> {
    if changes.is_empty() {
        return Ok(());
    }
    let before = get_existing(tx, id)?;
    let mut items = before.waitlisted_items.clone().unwrap_or_default();
    items.retain(|item| changes.iter().all(|(changed, _)| changed != item));
    items.extend(changes.iter().filter(|(_, has_waiters)| *has_waiters).map(|(item, _)| *item));
    items.sort_unstable();
    let waitlisted_items = Some(items).filter(|items| !items.is_empty());
    let drop = Drop { waitlisted_items, ..(*before).clone() };
    table::put(tx, &drop, Some(&before));
    let stock = cache::stock(tx, id)?.clone();
    let freed = drop.for_sale(&stock) > before.for_sale(&stock);
    // `reset_stock_alerts` emits this event for a drop that was sold out.
    if freed && drop.phase == Phase::Live && !drop.sold_out && !drop.awaits_draw() {
        tx.emit(Event::Restocked { drop_id: id, creator_id: drop.creator_id, items: event_items(tx, &stock.0) });
    }
    reset_stock_alerts(tx, entry, &drop, drop.for_sale(&stock))
}

/// Free units of a live drop that are reserved for waitlists: variants in order, with their numbers of units. There are
/// none while the drop awaits its draw, or of an item that is taken down. The stock is decoded once per entry.
pub(crate) fn free_waitlisted_units(tx: &mut Tx, drop: &Drop) -> Result<Vec<(u16, u64)>, FatalError> {
    let Some(items) = drop.waitlisted_items.as_ref().filter(|_| !drop.awaits_draw()) else { return Ok(Vec::new()) };
    let stock = cache::stock(tx, drop.id)?;
    let available = |item: u16| stock.0.get(usize::from(item)).map_or(0, |counts| counts.available);
    let items = items.iter().filter(|item| !drop.is_item_marked(usize::from(**item)));
    Ok(items.map(|item| (*item, available(*item))).filter(|(_, available)| *available > 0).collect())
}

/// The units of a variant that can be offered: see [`free_waitlisted_units`].
pub(crate) fn free_units(tx: &mut Tx, drop: &Drop, item: u16) -> Result<u64, FatalError> {
    let counts = cache::stock(tx, drop.id)?.0.get(usize::from(item));
    let is_kept = drop.awaits_draw() || drop.is_item_marked(usize::from(item));
    Ok(counts.filter(|_| !is_kept).map_or(0, |counts| counts.available))
}

/// Holds units for the next waiter.
pub(crate) fn hold_for_waitlist(
    tx: &mut Tx,
    entry: &Entry,
    hold: &Hold,
    expires_at: Timestamp,
) -> Result<HeldUnits, FatalError> {
    let held = hold_units(tx, hold, expires_at)?;
    ledger::record(tx, entry, hold.drop, ChangeKind::Offered, hold.item, hold.quantity.into(), Some(hold.buyer_id));
    Ok(held)
}

/// Updates the drop in a reply after freed units were offered to waiters.
pub(crate) fn refresh_reply(tx: &mut Tx, reply: Reply) -> Result<Reply, FatalError> {
    Ok(match reply {
        Reply::Changed(drop, _) => {
            Reply::Changed(Rc::unwrap_or_clone(get_existing(tx, drop.id)?), table::stock(tx, drop.id)?)
        }
        Reply::Scheduled(..) => reply,
    })
}

pub(super) fn get_existing(tx: &mut Tx, id: DropId) -> Result<Rc<Drop>, FatalError> {
    cache::get(tx, id)?.ok_or_else(|| FatalError::new("reading a drop with waiters", format!("{id} does not exist")))
}
