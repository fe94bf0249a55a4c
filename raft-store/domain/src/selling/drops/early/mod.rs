//! Early access that is linked to its main drop.
//!
//! Both are drops with their own stock, orders and waitlists. They share one limit, and early access ends when the main
//! sale starts. From then on its available units move to the main drop, also those that come back later. The ledgers
//! show a move as `SetAside` in one drop and `Restocked` in the other, which released verifiers can check.
//!
//! Each has its own item terms, but the same sku means the same product in both.
//!
//! Since state version 6, early access that is cancelled before its start returns its units at once. It still names its
//! main drop, which no longer names it.

mod version_5;

use std::collections::BTreeMap;

use super::early_offer::MainEdit;
use super::hold::{raise_stock_alerts, reset_stock_alerts};
use super::schedule::items_max;
use super::{
    ChangeKind, Drop, Event, Item, ItemTerms, Phase, Rejection, STOCK_MAX, Stage, Stock, corrections, item_terms,
    ledger, table, transitions, waitlist_link,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{ApplyError, DropId, Entry, FatalError, Feature, Timestamp, View};

impl Drop {
    /// Its main drop, or its early access.
    pub fn linked_drop_id(&self) -> Option<DropId> {
        self.main_drop_id.or(self.early_drop_id)
    }

    /// When its early access ends: at its start, or when its draw closes. Early access that has this drop's own units
    /// always ends at the start, so that nobody enters a draw for a piece that is still on sale.
    fn early_access_ends_at(&self, early: &Drop) -> Timestamp {
        let draw = self.draw.as_ref().filter(|_| early.has_main_units.is_none());
        draw.map_or(self.starts_at, |draw| draw.closes_at)
    }

    fn protection(&self) -> (Option<bool>, Option<bool>) {
        self.terms.as_ref().map_or((None, None), |terms| (terms.verified_email, terms.per_card))
    }

    /// Whether both drops count orders against the limit in the same way.
    pub(crate) fn has_limit_of(&self, other: &Drop) -> bool {
        self.per_customer_limit == other.per_customer_limit && self.protection() == other.protection()
    }
}

pub(super) fn get_linked(view: &dyn View, id: DropId) -> Result<Drop, FatalError> {
    table::get(view, id)?.ok_or_else(|| FatalError::new("reading a linked drop", format!("{id} does not exist")))
}

/// Links a new drop, which is not stored yet, to its main drop, and sets its end and its pickup.
///
/// Rejects: `BadEarlyAccess`, `TakenDown`, `PickupFixed`, `SkuTaken`. Emits `Edited` for the main drop.
pub(super) fn link(tx: &mut Tx, entry: &Entry, early: &mut Drop, stock: &Stock) -> Result<(), ApplyError> {
    let Some(main_id) = early.main_drop_id else { return Ok(()) };
    let before = table::get(tx, main_id)?.ok_or(Rejection::BadEarlyAccess)?;
    if early.ends_at == Timestamp::NEVER {
        early.ends_at = before.early_access_ends_at(early);
    }

    let is_free = before.linked_drop_id().is_none() && before.stage() != Stage::Ended;
    ensure(is_free && fits(early, &before), Rejection::BadEarlyAccess)?;
    ensure(!super::is_stopped(tx, &before)?, Rejection::TakenDown)?;
    let main_pickup = before.options.clone().without_slot_ids().pickup;
    ensure(early.pickup().is_none() || early.options.pickup == main_pickup, Rejection::PickupFixed)?;

    early.options.pickup.clone_from(&before.options.pickup);
    early.options.limit_per_card = before.options.limit_per_card;
    if Feature::MovedUnits.is_active(tx)? {
        early.inherit_product_limits(stock, &before);
    }

    let mut main = Drop { early_drop_id: Some(early.id), version: entry.index, ..before.clone() };
    extend_main_stock(tx, entry, &mut main, (early, stock), 0)?;
    table::put(tx, &main, Some(&before));
    emit_edited(tx, &main, None);
    Ok(())
}

fn fits(early: &Drop, main: &Drop) -> bool {
    (early.creator_id, early.product_id) == (main.creator_id, main.product_id)
        && early.unit_price.currency == main.unit_price.currency
        && early.is_timed_edition() == main.is_timed_edition()
        && early.is_early_access()
        && early.draw.is_none()
        && early.has_limit_of(main)
        && early.starts_at < early.ends_at
        && early.ends_at == main.early_access_ends_at(early)
}

/// Keeps the linked drop in step with an edited one, which is not stored yet. The limit, the protection, the pickup
/// and the end of early access follow the main drop, and cannot be changed on their own. So do its price and its rates,
/// unless it has its own, and since state version 6 the rest of its offer: see `early_offer`.
///
/// Rejects: `BadEarlyAccess`, `PickupFixed`, `SkuTaken`, `EarlyItemLimit`, `LimitNotRaised`, `HasEntrants`,
/// `ItemChange`. Emits `Edited` for the linked drop if it changes.
pub(super) fn follow_edit(
    tx: &mut Tx,
    entry: &Entry,
    unedited: &Drop,
    edited: &mut Drop,
    stock: &mut Stock,
) -> Result<(), ApplyError> {
    let Some(linked_id) = edited.linked_drop_id() else { return Ok(()) };
    let linked = get_linked(tx, linked_id)?;

    if edited.main_drop_id.is_some() {
        ensure(fits(edited, &linked), Rejection::BadEarlyAccess)?;
        ensure(edited.pickup() == linked.pickup(), Rejection::PickupFixed)?;
        ensure(edited.options.limit_per_card == linked.options.limit_per_card, Rejection::BadEarlyAccess)?;
        if tx.has(Feature::Bills) && edited.phase != Phase::Scheduled {
            return Ok(corrections::pass_on(tx, entry, unedited, edited)?);
        }
        return extend_main(tx, entry, &linked, (edited, stock), 0);
    }

    if !tx.has(Feature::EarlyOfferEdits) {
        return version_5::follow_main_edit(tx, entry, unedited, edited, stock, &linked);
    }
    follow_main_edit(tx, entry, unedited, edited, stock, &linked)
}

/// Keeps early access, which is `before` so far, in step with an edit of its main drop.
fn follow_main_edit(
    tx: &mut Tx,
    entry: &Entry,
    unedited: &Drop,
    main: &mut Drop,
    main_stock: &mut Stock,
    before: &Drop,
) -> Result<(), ApplyError> {
    let listed = main_stock.0.len();
    let early_stock = cover_early_items(tx, main, main_stock, before)?;

    let mut early = Drop { per_customer_limit: main.per_customer_limit, ..before.clone() };
    early.follow_price(unedited, main);
    if tx.has(Feature::Bills) {
        early.follow_corrections(unedited, main);
    } else if early.phase == Phase::Scheduled {
        early.follow_rates(unedited, main);
    }
    if early.stage() != Stage::Ended {
        early.follow_product_limits(&early_stock, unedited, main)?;
    }
    follow_shared_rules(&mut early, before, main)?;

    let edit = MainEdit::read(tx, unedited, main, main_stock, listed)?;
    edit.empty_removed_items(before, main_stock);
    edit.pass_on_settings(entry, &mut early, &early_stock);
    let changes = edit.item_changes(entry, before, &early_stock);

    store_followed(tx, entry, &mut early, before, &early_stock)?;
    super::change_items::in_early_access(tx, entry, early, &changes, main)
}

/// Gives an edited main drop the items of its early access that the edit has left out. Returns the stock of early access.
///
/// Rejects: `BadEarlyAccess`, `SkuTaken`.
fn cover_early_items(tx: &Tx, main: &mut Drop, main_stock: &mut Stock, early: &Drop) -> Result<Stock, ApplyError> {
    ensure(main.is_timed_edition() == early.is_timed_edition(), Rejection::BadEarlyAccess)?;

    let early_stock = table::stock(tx, early.id)?;
    ensure_same_products((main, main_stock), 0, (early, &early_stock))?;
    add_missing_variants(tx, (main, main_stock), (early, &early_stock))?;
    Ok(early_stock)
}

/// Gives early access the pickup, the protection and the end that its main drop asks for, and checks that it can take
/// them and its new limit.
///
/// Rejects: `PickupFixed`, `BadEarlyAccess`, `LimitNotRaised`.
fn follow_shared_rules(early: &mut Drop, before: &Drop, main: &Drop) -> Result<(), ApplyError> {
    early.options.pickup.clone_from(&main.options.pickup);
    early.options.limit_per_card = main.options.limit_per_card;
    super::pickup::ensure_same_place(early, before)?;

    if let Some(terms) = &mut early.terms {
        (terms.verified_email, terms.per_card) = main.protection();
    }
    if early.stage() != Stage::Ended {
        early.ends_at = main.early_access_ends_at(before);
    }

    if early.phase == Phase::Scheduled {
        return ensure(early.starts_at < early.ends_at, Rejection::BadEarlyAccess);
    }

    // Its orders so far were counted under the former limit and checks.
    let limit = before.per_customer_limit;
    let is_raised = limit != 0 && early.per_customer_limit > limit;
    ensure(early.per_customer_limit == limit || is_raised, Rejection::LimitNotRaised { limit })?;
    ensure(early.protection() == before.protection(), Rejection::BadEarlyAccess)?;
    ensure(early.limits_cards() == before.limits_cards(), Rejection::BadEarlyAccess)
}

/// Stores early access if an edit of its main drop has changed it. Rejects: `HasEntrants`. Emits `Edited`.
fn store_followed(
    tx: &mut Tx,
    entry: &Entry,
    early: &mut Drop,
    before: &Drop,
    stock: &Stock,
) -> Result<(), ApplyError> {
    super::room::ensure_entrants_stay(tx, before, early, stock)?;
    if early == before {
        return Ok(());
    }

    early.version = entry.index;
    corrections::remember(tx, entry, before, early)?;
    table::put(tx, early, Some(before));
    tx.emit(Event::Edited {
        drop_id: early.id,
        creator_id: early.creator_id,
        starts_at: None,
        ends_at: if_changed(before.ends_at, early.ends_at),
        per_customer_limit: if_changed(before.per_customer_limit, early.per_customer_limit),
        hold_ms: if_changed(before.hold_ms, early.hold_ms),
        draw_at: None,
        items: None,
    });
    Ok(())
}

fn if_changed<T: PartialEq>(old: T, new: T) -> Option<T> {
    if new == old { None } else { Some(new) }
}

/// The index of each sku.
pub(super) fn indices(stock: &Stock) -> BTreeMap<String, usize> {
    stock.0.iter().enumerate().map(|(index, item)| (item.sku.clone(), index)).collect()
}

/// Checks the items of a command, which begin at `first` in the stock of its drop. Rejects: `SkuTaken`.
fn ensure_same_products(
    (drop, stock): (&Drop, &Stock),
    first: usize,
    (linked, linked_stock): (&Drop, &Stock),
) -> Result<(), ApplyError> {
    let linked_indices = indices(linked_stock);
    for (item, (index, counts)) in (0..).zip(stock.0.iter().enumerate().skip(first)) {
        let linked_product = linked_indices.get(&counts.sku).map(|index| linked.product_and_price(*index).0);
        let is_same = linked_product.is_none_or(|product| product == drop.product_and_price(index).0);
        ensure(is_same, Rejection::SkuTaken { item })?;
    }
    Ok(())
}

/// Gives the main drop every item of early access, so that all units can move. An item keeps its terms, except that a
/// variant of the cover at the price of its drop gets that of the main drop. Rejects: `BadEarlyAccess`.
fn add_missing_variants(
    view: &dyn View,
    (main, stock): (&mut Drop, &mut Stock),
    (early, early_stock): (&Drop, &Stock),
) -> Result<(), ApplyError> {
    let (known, was_paid) = (indices(stock), main.is_paid());
    let has_terms = !main.item_terms().is_empty() || !early.item_terms().is_empty();
    let mut limits = item_terms::limits(main.item_terms());
    if limits.is_empty() {
        limits.insert(main.product_id, None);
    }
    for (index, item) in early_stock.0.iter().enumerate().filter(|(_, item)| !known.contains_key(&item.sku)) {
        if has_terms {
            let terms = early.terms_at(index, &item.sku);
            let is_implied = (terms.product_id, terms.price) == (early.product_id, early.unit_price);
            let price = if is_implied { main.unit_price } else { terms.price };
            let product_limit = limits.get(&terms.product_id).copied().unwrap_or(terms.product_limit);
            main.item_terms_mut(stock).push(ItemTerms { price, product_limit, ..terms });
        }
        stock.0.push(main.new_item(item.sku.clone(), 0));
    }
    if main.is_paid() && !was_paid {
        // Without a settlement the shop would be paid in place of the creator, and take no fee.
        ensure(early.is_paid(), Rejection::BadEarlyAccess)?;
        main.settlement.clone_from(&early.settlement);
    }
    ensure(stock.0.len() <= items_max(view)?, Rejection::BadEarlyAccess)
}

/// Gives a stored main drop the items that a command has given its early access, from index `first` on.
///
/// Rejects: `SkuTaken`, `BadEarlyAccess`. Emits `Edited` for the main drop if any was missing.
pub(super) fn extend_main(
    tx: &mut Tx,
    entry: &Entry,
    before: &Drop,
    early: (&Drop, &Stock),
    first: usize,
) -> Result<(), ApplyError> {
    let mut main = Drop { version: entry.index, ..before.clone() };
    if extend_main_stock(tx, entry, &mut main, early, first)? {
        table::put(tx, &main, Some(before));
        emit_edited(tx, &main, None);
    }
    Ok(())
}

/// [`add_missing_variants`] for the stored stock. Returns whether any was missing. The caller stores the drop.
fn extend_main_stock(
    tx: &mut Tx,
    entry: &Entry,
    main: &mut Drop,
    early: (&Drop, &Stock),
    first: usize,
) -> Result<bool, ApplyError> {
    let mut stock = table::stock(tx, main.id)?;
    let known = stock.0.len();
    ensure_same_products(early, first, (main, &stock))?;
    add_missing_variants(tx, (main, &mut stock), early)?;
    if stock.0.len() == known {
        return Ok(false);
    }
    main.sold_out &= main.for_sale(&stock) == 0;
    table::put_stock(tx, main.id, &stock);
    for (index, item) in stock.0.iter().enumerate().skip(known) {
        ledger::record(tx, entry, main, ChangeKind::Stocked, index as u16, item.stock, None);
    }
    Ok(true)
}

/// The units that a variant of a scheduled drop gets from early access when the drop opens.
pub(super) fn incoming_units(view: &dyn View, main: &Drop, item: &Item) -> Result<u64, FatalError> {
    let awaits_units = main.phase == Phase::Scheduled && !main.is_timed_edition();
    let Some(early_id) = main.early_drop_id.filter(|_| awaits_units) else { return Ok(0) };
    Ok(table::stock(view, early_id)?.item(&item.sku).map_or(0, |from| movable(from, item)))
}

pub(super) fn movable(from: &Item, to: &Item) -> u64 {
    from.available.min(STOCK_MAX - to.stock)
}

/// Once the main sale has started, ends early access and moves its available units. `drop` is either of the two; both
/// are read again. Repeating it changes nothing.
///
/// Emits `Ended`, `Edited` for both drops, `Restocked` if the main drop was sold out, and `SoldOut` if it has no
/// units after all.
pub(super) fn hand_over(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    let (main_id, early_id) = match (drop.main_drop_id, drop.early_drop_id) {
        (Some(main_id), _) => (main_id, drop.id),
        (None, Some(early_id)) => (drop.id, early_id),
        (None, None) => return Ok(()),
    };

    let main = get_linked(tx, main_id)?;
    let before = get_linked(tx, early_id)?;
    let is_selling = main.stage() == Stage::Live && main.early_access_ends_at(&before) <= entry.now;
    if main.early_drop_id != Some(early_id) {
        return Ok(());
    }
    if !is_selling && main.stage() != Stage::Ended {
        return Ok(());
    }

    let mut early = before.clone();
    if early.stage() != Stage::Ended {
        transitions::end(tx, entry, &mut early);
    }
    if is_selling {
        move_units(tx, entry, &mut early, &main)?;
    }
    if early != before {
        table::put(tx, &early, Some(&before));
    }

    // Early access may have had all units, and sold them.
    let may_be_empty = is_selling && main.phase == Phase::Live && !main.sold_out;
    if may_be_empty && Feature::MovedUnits.is_active(tx)? && table::stock(tx, main_id)?.available() == 0 {
        let main = get_linked(tx, main_id)?;
        raise_stock_alerts(tx, entry, &main, false, 0);
    }
    Ok(())
}

/// Moves the available units of a drop's early access to the drop, if it has one. The early access must be over.
pub(super) fn collect_units(tx: &mut Tx, entry: &Entry, main_id: DropId) -> Result<(), FatalError> {
    let main = get_linked(tx, main_id)?;
    let Some(early_id) = main.early_drop_id else { return Ok(()) };
    let before = get_linked(tx, early_id)?;
    let mut early = before.clone();
    move_units(tx, entry, &mut early, &main)?;
    if early != before {
        table::put(tx, &early, Some(&before));
    }
    Ok(())
}

/// Returns the units of early access that was cancelled before its start, and lets the main drop change or get another
/// one. Emits `Edited`.
pub(super) fn unlink(tx: &mut Tx, entry: &Entry, main_id: DropId) -> Result<(), FatalError> {
    collect_units(tx, entry, main_id)?;
    let before = get_linked(tx, main_id)?;
    let sold_out = before.for_sale(&table::stock(tx, main_id)?) == 0;
    let main = Drop { early_drop_id: None, sold_out, version: entry.index, ..before.clone() };
    table::put(tx, &main, Some(&before));
    emit_edited(tx, &main, None);
    Ok(())
}

fn move_units(tx: &mut Tx, entry: &Entry, early: &mut Drop, main: &Drop) -> Result<(), FatalError> {
    // They would put a variant that is off sale back on sale.
    if main.is_timed_edition() {
        return Ok(());
    }
    let (mut source, mut target) = (table::stock(tx, early.id)?, table::stock(tx, main.id)?);
    let (mut emptied, mut filled) = (Vec::new(), Vec::new());
    let to_indices = indices(&target);
    for (from_index, from) in source.0.iter_mut().enumerate() {
        let to_index = to_indices.get(&from.sku).copied();
        let to_index = to_index
            .ok_or_else(|| FatalError::new("moving units", format!("{} has no variant {}", main.id, from.sku)))?;
        let to = &mut target.0[to_index];
        let units = movable(from, to);
        if units == 0 {
            continue;
        }
        (from.stock, from.available) = (from.stock - units, from.available - units);
        (to.stock, to.available) = (to.stock + units, to.available + units);
        *early.moved_units.get_or_insert_default() += units;
        ledger::record(tx, entry, early, ChangeKind::SetAside, from_index as u16, units, None);
        ledger::record(tx, entry, main, ChangeKind::Restocked, to_index as u16, units, None);
        emptied.push(from.clone());
        filled.push(to.clone());
    }
    if filled.is_empty() {
        return Ok(());
    }
    early.sold_out = early.for_sale(&source) == 0;
    table::put_stock(tx, early.id, &source);
    table::put_stock(tx, main.id, &target);
    emit_edited(tx, early, Some(emptied));
    emit_edited(tx, main, Some(filled));
    waitlist_link::notify_units_freed(tx, main);
    super::reconsider_shares(tx, main.id)?;

    if main.blocked_items.is_some() {
        let main = super::edition::keep_off_sale(tx, entry, main.clone().into())?;
        let left = main.for_sale(super::cache::stock(tx, main.id)?);
        return reset_stock_alerts(tx, entry, &main, left);
    }
    reset_stock_alerts(tx, entry, main, main.for_sale(&target))
}

pub(super) fn emit_edited(tx: &mut Tx, drop: &Drop, items: Option<Vec<Item>>) {
    tx.emit(Event::Edited {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        starts_at: None,
        ends_at: None,
        per_customer_limit: None,
        hold_ms: None,
        draw_at: None,
        items,
    });
}

#[cfg(test)]
mod tests;
