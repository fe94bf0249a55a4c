//! The stock's part in a swap: sold units of one item are exchanged for available ones of another.

use super::hold::{raise_alerts_after_offers, reset_stock_alerts};
use super::{
    ChangeKind, Drop, Event, Item, Phase, Stage, cache, early, ledger, product_limit, units_for_sale, version_6,
    waitlist_link,
};
use crate::foundation::transaction::Tx;
use crate::{AccountId, DropId, Entry, FatalError, Feature};

/// Items are given by their indices in the stock.
pub(crate) struct ItemSwap {
    pub buyer_id: AccountId,
    pub old_item: u16,
    pub new_item: u16,
    pub units: u32,
    /// Whether the old units go on sale again. Otherwise they are set aside.
    pub restock: bool,
    /// Whether the buyer has had any of the old units.
    pub was_delivered: bool,
}

/// An item of a main drop, from which its early access can take units back.
struct MainItem {
    drop: Drop,
    item: u16,
}

/// The units of an item that a swap can get. Early access also has those that it has handed over to its main drop.
pub(crate) fn units_for_swap(tx: &mut Tx, drop: &Drop, item: u16) -> Result<u64, FatalError> {
    let sku = cache::stock(tx, drop.id)?.0[usize::from(item)].sku.clone();
    let main = early::get_linked(tx, drop.limit_drop_id())?;
    if version_6::pieces_elsewhere(tx, &main)?.contains_key(&sku) {
        return Ok(0);
    }
    let own = units_for_sale(tx, drop, item)?;
    match main_item(tx, drop, item)? {
        Some(main) => Ok(own + units_for_sale(tx, &main.drop, main.item)?),
        None => Ok(own),
    }
}

/// Exchanges the units. The buyer has as many as before, so only the limits of products count anything.
///
/// Emits `Edited`, and in a drop that still sells the events of a purchase or of returned units.
///
/// # Panics
///
/// If [`units_for_swap`] has fewer units, or the old ones are not sold.
pub(crate) fn swap_items(tx: &mut Tx, entry: &Entry, id: DropId, swap: &ItemSwap) -> Result<(), FatalError> {
    let ItemSwap { buyer_id, old_item, new_item, .. } = *swap;
    let units = u64::from(swap.units);
    let moved = i64::from(swap.units);
    take_missing_units(tx, entry, id, new_item, units)?;
    let before = waitlist_link::get_existing(tx, id)?;

    let taken = change_item(tx, id, new_item, |item| item.shift(-moved, 0, moved))?;
    ledger::record(tx, entry, &before, ChangeKind::Held, new_item, units, Some(buyer_id));
    product_limit::count(tx, &before, new_item.into(), buyer_id, moved)?;

    let mut returned = change_item(tx, id, old_item, |item| item.shift(moved, 0, -moved))?;
    ledger::record(tx, entry, &before, ChangeKind::GivenBack, old_item, units, Some(buyer_id));
    product_limit::count(tx, &before, old_item.into(), buyer_id, -moved)?;
    tx.sale_undone(before.limit_drop_id(), &returned.sku, units, swap.was_delivered);
    if !swap.restock && !before.is_timed_edition() {
        returned = remove_units(tx, entry, &before, old_item, units)?;
        let set_aside = Some(before.set_aside.unwrap_or_default() + units);
        super::table::put(tx, &Drop { set_aside, ..Drop::clone(&before) }, Some(&before));
    }

    if before.is_timed_edition() || before.is_off_sale(old_item) {
        let drop = waitlist_link::get_existing(tx, id)?;
        super::edition::keep_off_sale(tx, entry, drop)?;
        returned = cache::stock(tx, id)?.0[usize::from(old_item)].clone();
    }

    waitlist_link::queue_limit_reviews(tx, &before, buyer_id, &[])?;
    waitlist_link::notify_units_freed(tx, &before);
    announce(tx, entry, id, vec![returned, taken], new_item)?;
    if before.main_drop_id.is_some() {
        early::hand_over(tx, entry, &before)?;
    }
    Ok(())
}

fn main_item(tx: &mut Tx, early: &Drop, item: u16) -> Result<Option<MainItem>, FatalError> {
    let Some(main_id) = early.main_drop_id.filter(|_| early.stage() == Stage::Ended) else { return Ok(None) };
    let drop = early::get_linked(tx, main_id)?;
    if matches!(drop.phase, Phase::Scheduled | Phase::Cancelled) || drop.awaits_draw() {
        return Ok(None);
    }
    let sku = cache::stock(tx, early.id)?.0[usize::from(item)].sku.clone();
    Ok(super::item_index(tx, main_id, Some(&sku))?.map(|item| MainItem { drop, item }))
}

/// Moves the units that early access lacks back from its main drop. The ledgers show that like any other move.
fn take_missing_units(tx: &mut Tx, entry: &Entry, id: DropId, item: u16, units: u64) -> Result<(), FatalError> {
    let early = waitlist_link::get_existing(tx, id)?;
    let mut own = units_for_sale(tx, &early, item)?;
    if tx.has(Feature::Shelf) {
        // Units from the shelf are here already, even if a waitlist that is being closed seems to claim them.
        own = cache::stock(tx, id)?.0[usize::from(item)].available;
    }
    let missing = units.saturating_sub(own);
    let Some(main) = main_item(tx, &early, item)?.filter(|_| missing > 0) else { return Ok(()) };
    let emptied = remove_units(tx, entry, &main.drop, main.item, missing)?;
    announce(tx, entry, main.drop.id, vec![emptied], main.item)?;
    change_item(tx, id, item, |counts| {
        counts.stock += missing;
        counts.available += missing;
    })?;
    ledger::record(tx, entry, &early, ChangeKind::Restocked, item, missing, None);
    // The head of a ledger states the sum of its `SetAside` lines, so these counts only grow.
    let before = waitlist_link::get_existing(tx, main.drop.id)?;
    let moved_units = Some(before.moved_units.unwrap_or_default() + missing);
    super::table::put(tx, &Drop { moved_units, ..Drop::clone(&before) }, Some(&before));
    Ok(())
}

/// Takes available units out of the stock.
fn remove_units(tx: &mut Tx, entry: &Entry, drop: &Drop, item: u16, units: u64) -> Result<Item, FatalError> {
    ledger::record(tx, entry, drop, ChangeKind::SetAside, item, units, None);
    change_item(tx, drop.id, item, |counts| {
        counts.stock -= units;
        counts.available -= units;
    })
}

/// Returns the new counts.
fn change_item(tx: &mut Tx, id: DropId, item: u16, change: impl FnOnce(&mut Item)) -> Result<Item, FatalError> {
    let counts = &mut cache::stock(tx, id)?.0[usize::from(item)];
    change(counts);
    counts.assert_conserved();
    let changed = counts.clone();
    cache::put_stock(tx);
    Ok(changed)
}

/// Emits the new counts, and brings the drop's status up to date. `taken` is the item that has lost units.
fn announce(tx: &mut Tx, entry: &Entry, id: DropId, items: Vec<Item>, taken: u16) -> Result<(), FatalError> {
    let drop = waitlist_link::get_existing(tx, id)?;
    tx.emit(Event::Edited {
        drop_id: id,
        creator_id: drop.creator_id,
        starts_at: None,
        ends_at: None,
        per_customer_limit: None,
        hold_ms: None,
        draw_at: None,
        items: Some(items),
    });
    if drop.stage() == Stage::Live {
        raise_alerts_after_offers(tx, entry, &drop)?;
        super::announcements::after_units_left(tx, id, taken)?;
    }
    let drop = waitlist_link::get_existing(tx, id)?;
    let left = drop.for_sale(cache::stock(tx, id)?);
    if left == 0 && !drop.sold_out && drop.stage() == Stage::Ended && tx.has(Feature::Shelf) {
        super::table::put(tx, &Drop { sold_out: true, ..Drop::clone(&drop) }, Some(&drop));
        return Ok(());
    }
    reset_stock_alerts(tx, entry, &drop, left)
}
