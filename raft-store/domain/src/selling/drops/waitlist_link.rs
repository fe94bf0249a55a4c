//! The link between a drop and the waitlists of its variants, which are kept by the `waitlist` module.

use std::rc::Rc;

use super::hold::{HeldUnits, Hold, event_items, hold_units, reset_stock_alerts};
use super::{ChangeKind, Drop, Event, KeptUnits, Phase, Reply, cache, ledger, table};
use crate::foundation::transaction::Tx;
use crate::storage::keys;
use crate::storage::view::ScanOrder;
use crate::{AccountId, DropId, Entry, FatalError, Feature, OrderId, Timestamp, View};

/// Queues the waitlists of a live drop after units may have been freed.
pub(super) fn notify_units_freed(tx: &mut Tx, drop: &Drop) {
    if drop.waitlisted_items.is_some() && drop.phase == Phase::Live {
        queue_waitlists(tx, drop.id);
    }
}

/// The early access whose waiters this drop takes over when it begins to sell.
pub(crate) fn early_access_to_take_over(tx: &Tx, drop: &Drop) -> Option<DropId> {
    if !tx.has(Feature::EarlyWaiters) {
        return None;
    }
    drop.early_drop_id
}

/// Queues the waitlists of a drop that begins to sell, so that they take over the waiters of its early access.
pub(super) fn notify_sale_begun(tx: &mut Tx, drop: &Drop) {
    if early_access_to_take_over(tx, drop).is_some() {
        queue_waitlists(tx, drop.id);
    }
}

/// Whether waiters of a drop's early access have yet to move to it.
pub(crate) fn awaits_early_waiters(tx: &Tx, drop: &Drop) -> Result<bool, FatalError> {
    let Some(early_id) = early_access_to_take_over(tx, drop) else { return Ok(false) };
    let prefix = keys::of_id(keys::WAITLIST, early_id.bytes());
    if tx.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?.is_empty() {
        return Ok(false);
    }

    Ok(match super::early::get_linked(tx, early_id)?.phase {
        Phase::Ended => true,
        Phase::Cancelled => false,
        // The opening of the main drop is about to end it.
        Phase::Scheduled | Phase::Live | Phase::Paused => drop.phase == Phase::Scheduled,
    })
}

/// Queues the waitlists of a drop that is over, to be closed.
pub(super) fn notify_drop_over(tx: &mut Tx, drop: &Drop) {
    if !tx.has(Feature::Picks) && !needs_closing_in_version_5(tx, drop) {
        return;
    }
    queue_waitlists(tx, drop.id);
}

/// Up to state version 5 a waiter is parked only for a source, so the drop knows whether anything may be left.
fn needs_closing_in_version_5(tx: &Tx, drop: &Drop) -> bool {
    drop.waitlisted_items.is_some() || (tx.has(Feature::WaitingRooms) && drop.may_have_sources())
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
    let end = keys::prefix_end(&prefix);
    let short_key = || FatalError::new("reading sources", "a short key");

    let mut from = prefix.to_vec();
    while let Some((row, _)) = tx.scan(&from, &end, ScanOrder::Forward, 1)?.pop() {
        let source = keys::id_at(&row, prefix.len()).ok_or_else(short_key)?;
        tx.freed_sources.push((drop, source));
        queue_waitlists(tx, drop);

        from = keys::prefix_end(&keys::of_ids(keys::PARKED_BY_SOURCE, drop.bytes(), source));
    }
    Ok(())
}

/// Looks at the parked waiters of an edited drop and of its linked drop again, if the edit may allow them more.
pub(super) fn reconsider_after_edit(tx: &mut Tx, entry: &Entry, before: &Drop, drop: &Drop) -> Result<(), FatalError> {
    // Up to state version 5 no share depends on the limit, and there are no reviews.
    let has_picks = tx.has(Feature::Picks);
    let has_new_limit = has_picks && drop.per_customer_limit != before.per_customer_limit;
    let has_new_pickup = has_picks && drop.pickup() != before.pickup();
    let has_new_share_rule = drop.share_rule() != before.share_rule();

    for id in [Some(drop.id), drop.main_drop_id, drop.early_drop_id].into_iter().flatten() {
        if has_new_limit || has_new_share_rule {
            reconsider_shares(tx, id)?;
        }
        if has_new_share_rule && tx.has(Feature::SourceLapses) {
            review_all_places(tx, id)?;
        }
        if has_new_limit || has_new_pickup {
            schedule_review_of_all(tx, entry, id)?;
        }
    }
    Ok(())
}

/// A buyer whose picks are looked at again after the command.
pub(crate) struct Review {
    pub drop_id: DropId,
    pub account_id: AccountId,
    /// The items of which the buyer has just given up held units.
    pub given_back: Vec<GivenBack>,
}

#[derive(Clone, Copy)]
pub(crate) struct GivenBack {
    pub item: u16,
    /// The order that held the units.
    pub order_id: OrderId,
}

/// Queues a review of an account's picks, if it has any.
pub(crate) fn queue_review(
    tx: &mut Tx,
    drop_id: DropId,
    account_id: AccountId,
    given_back: &[GivenBack],
) -> Result<(), FatalError> {
    if !tx.has(Feature::Picks) {
        return Ok(());
    }

    if tx.get(&keys::of_ids(keys::WAITLIST_ENTRY, drop_id.bytes(), account_id.bytes()))?.is_some() {
        tx.reviews.push(Review { drop_id, account_id, given_back: given_back.to_vec() });
        queue_waitlists(tx, drop_id);
    }
    Ok(())
}

/// Queues reviews for a buyer who is further from the limit now, also in the drop that shares it.
pub(super) fn queue_limit_reviews(
    tx: &mut Tx,
    drop: &Drop,
    account: AccountId,
    given_back: &[GivenBack],
) -> Result<(), FatalError> {
    queue_review(tx, drop.id, account, given_back)?;
    for linked in drop.main_drop_id.into_iter().chain(drop.early_drop_id) {
        queue_review(tx, linked, account, &[])?;
    }
    Ok(())
}

pub(crate) fn review_key(at: Timestamp, drop: DropId, account: AccountId) -> Vec<u8> {
    keys::key(keys::PICKS_REVIEW, &[&at.0.to_be_bytes(), &drop.bytes(), &account.bytes()])
}

/// Lets the next ticks review the picks of all waiters, after the limit or the pickup times have changed.
fn schedule_review_of_all(tx: &mut Tx, entry: &Entry, drop: DropId) -> Result<(), FatalError> {
    let prefix = keys::of_id(keys::PARKED_WAITER, drop.bytes());
    if !tx.scan(&prefix, &keys::prefix_end(&prefix), ScanOrder::Forward, 1)?.is_empty() {
        tx.put(review_key(entry.now, drop, AccountId::from_u128(0)), &true);
    }
    Ok(())
}

/// Lets the next ticks review the picks of all waiters, after a rule has begun to move or end some of them. A review for
/// this reason that is under way starts again, so a drop has at most one.
pub(crate) fn review_all_places(tx: &mut Tx, drop: DropId) -> Result<(), FatalError> {
    let waitlists = keys::of_id(keys::WAITLIST, drop.bytes());
    if tx.scan(&waitlists, &keys::prefix_end(&waitlists), ScanOrder::Forward, 1)?.is_empty() {
        return Ok(());
    }

    let at_once = Timestamp(0);
    let reviews = keys::key(keys::PICKS_REVIEW, &[&at_once.0.to_be_bytes(), &drop.bytes()]);
    if let Some((under_way, _)) = tx.scan(&reviews, &keys::prefix_end(&reviews), ScanOrder::Forward, 1)?.pop() {
        tx.delete(&under_way);
    }
    tx.put(review_key(at_once, drop, AccountId::from_u128(0)), &true);
    Ok(())
}

/// The units of an item that are free or held.
pub(crate) fn unsold_units(view: &dyn View, drop: &Drop, item: u16) -> Result<u64, FatalError> {
    let stock = super::stock(view, drop.id)?;
    Ok(stock.0.get(usize::from(item)).map_or(0, |item| item.available + item.held))
}

/// Whether an item is being sold and has waiters, parked or not.
pub(crate) fn is_awaited(tx: &mut Tx, id: DropId, sku: &str) -> Result<bool, FatalError> {
    let drop = get_existing(tx, id)?;
    let Some(item) = super::item_index(tx, id, Some(sku))? else { return Ok(false) };
    if drop.phase != Phase::Live || drop.is_item_marked(item.into()) {
        return Ok(false);
    }
    Ok(tx.get(&keys::key(keys::WAITLIST, &[&id.bytes(), &item.to_be_bytes()]))?.is_some())
}

/// Takes the drops with queued waitlists.
pub(crate) fn take_queued_waitlists(tx: &mut Tx) -> Vec<DropId> {
    std::mem::take(&mut tx.waitlists_to_serve)
}

/// Sets for some variants whether they have waiters, and how many units are kept for parked entrants. Without waiters
/// available units are for sale again. Emits `Restocked` if that makes units of a live drop available.
pub(crate) fn set_waitlist_demand(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    changes: &[(u16, bool)],
    kept_changes: &[KeptUnits],
) -> Result<(), FatalError> {
    if changes.is_empty() && kept_changes.is_empty() {
        return Ok(());
    }
    let before = get_existing(tx, id)?;
    let mut items = before.waitlisted_items.clone().unwrap_or_default();
    items.retain(|item| changes.iter().all(|(changed, _)| changed != item));
    items.extend(changes.iter().filter(|(_, has_waiters)| *has_waiters).map(|(item, _)| *item));
    items.sort_unstable();
    let waitlisted_items = Some(items).filter(|items| !items.is_empty());
    let mut kept = before.kept_units.clone().unwrap_or_default();
    kept.retain(|kept| kept_changes.iter().all(|changed| changed.item != kept.item));
    kept.extend(kept_changes.iter().filter(|changed| changed.units > 0));
    kept.sort_unstable_by_key(|kept| kept.item);
    let mut drop = Drop { kept_units: Some(kept).filter(|kept| !kept.is_empty()), ..(*before).clone() };
    let stock = cache::stock(tx, id)?.clone();
    // Fewer kept units are no news: they have gone to those for whom they were kept.
    let for_sale_before = drop.for_sale(&stock);
    drop.waitlisted_items = waitlisted_items;
    table::put(tx, &drop, Some(&before));
    let freed = drop.for_sale(&stock) > for_sale_before && drop.head_start.is_none();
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
    joins_order: bool,
) -> Result<HeldUnits, FatalError> {
    let held = hold_units(tx, hold, expires_at)?;
    let kind = if joins_order { ChangeKind::OfferedToCart } else { ChangeKind::Offered };
    ledger::record(tx, entry, hold.drop, kind, hold.item, hold.quantity.into(), Some(hold.buyer_id));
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
