//! The units of a drop: held, released, sold, returned, restocked and withdrawn.

use std::rc::Rc;

use super::types::{EVENT_ITEMS_MAX, STOCK_MAX};
use super::{
    ChangeKind, Drop, Event, Item, Phase, Rejection, Reply, Restock, Withdraw, announcements, cache, early, edition,
    is_item_stopped_at, ledger, of_creator, product_limit, reconsider_shares, table, transitions, waitlist_link,
};
use crate::checking::fault_injection;
use crate::checking::fault_injection::Bug;
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::{
    AccountId, ApplyError, DropId, Entry, FatalError, Feature, Money, OrderId, ProductId, Timestamp, Unshipped,
};

/// Units of a drop that are held for an order.
pub(crate) struct HeldUnits {
    pub product_id: ProductId,
    pub sku: String,
    pub product_sku: Option<String>,
    pub unit_price: Money,
    pub expires_at: Timestamp,
    /// Whether the order needs an address.
    pub ships: bool,
    /// Whether it needs a slot instead.
    pub is_pickup_only: bool,
    /// Whether the item is never in a parcel.
    pub no_shipping: Option<Unshipped>,
}

/// Units that a buyer was admitted to hold.
pub(crate) struct Hold<'a> {
    pub drop: &'a Drop,
    /// The index of the item in the stock.
    pub item: u16,
    pub buyer_id: AccountId,
    pub quantity: u32,
    /// The units that the buyer holds or has bought already, if the drop has a limit.
    pub customer_units: u32,
}

/// Some units of one item.
#[derive(Clone, Copy)]
pub(crate) struct ItemUnits<'a> {
    pub sku: &'a str,
    pub quantity: u32,
}

/// The count that returned units come from.
#[derive(Clone, Copy)]
pub(crate) enum ReturnFrom {
    Held { by: OrderId },
    Sold { was_delivered: bool },
}

/// The index of an item in the stock. The sku may be omitted if there is only one item.
#[inline]
pub(crate) fn item_index(tx: &mut Tx, id: DropId, sku: Option<&str>) -> Result<Option<u16>, FatalError> {
    let stock = cache::stock(tx, id)?;
    Ok(stock.index_of(sku).map(|index| index as u16))
}

/// The units of an item that a purchase can get.
#[inline]
pub(crate) fn units_for_sale(tx: &mut Tx, drop: &Drop, item: u16) -> Result<u64, FatalError> {
    let item = usize::from(item);

    // While an item has waiters, its units are only for them.
    if drop.is_waitlisted(item) {
        return Ok(0);
    }

    let counts = &cache::stock(tx, drop.id)?.0[item];
    if drop.phase == Phase::Scheduled {
        // The purchase will open the drop, and early access then hands over what it has left.
        let counts = counts.clone();
        let incoming = early::incoming_units(tx, drop, &counts)?;
        return Ok(counts.available + incoming);
    }

    let kept_for_entrants = drop.kept_units(item);
    Ok(counts.available.saturating_sub(kept_for_entrants))
}

/// Holds the units until `entry.now + hold_ms`. Emits `Live` for the first purchase after the start, `LowStock` and
/// `SoldOut` when the thresholds are crossed.
pub(crate) fn hold(tx: &mut Tx, entry: &Entry, hold: &Hold) -> Result<HeldUnits, FatalError> {
    let mut drop = hold.drop;
    let mut opens_now = drop.phase == Phase::Scheduled;

    // The purchase may need units that early access hands over at the opening, so such a drop is opened first.
    let opened;
    if opens_now && drop.early_drop_id.is_some() {
        transitions::apply_schedule(tx, entry, drop.id)?;
        opened = waitlist_link::get_existing(tx, drop.id)?;
        drop = &opened;
        opens_now = false;
    }

    let hold_ms = drop.payable_ms(tx, entry.now, drop.hold_ms);
    let held = hold_units(tx, hold, entry.now.after_ms(hold_ms))?;

    let left = drop.for_sale(cache::stock(tx, drop.id)?);
    raise_stock_alerts(tx, entry, drop, opens_now, left);
    Ok(held)
}

/// [`hold`] for an existing order. The ledger finds only the units that an order was placed with, so these get a row.
pub(crate) fn hold_more(tx: &mut Tx, entry: &Entry, more: &Hold) -> Result<HeldUnits, FatalError> {
    ledger::record(tx, entry, more.drop, ChangeKind::Held, more.item, more.quantity.into(), Some(more.buyer_id));
    hold(tx, entry, more)
}

/// Counts the units against the buyer's limits, and moves them from available to held.
pub(super) fn hold_units(tx: &mut Tx, hold: &Hold, expires_at: Timestamp) -> Result<HeldUnits, FatalError> {
    let Hold { drop, buyer_id, quantity, customer_units, .. } = *hold;
    let item = usize::from(hold.item);

    if drop.per_customer_limit != 0 {
        table::put_units(tx, drop.limit_drop_id(), buyer_id, customer_units + quantity);
    }
    product_limit::count(tx, drop, item, buyer_id, quantity.into())?;

    let counts = &mut cache::stock(tx, drop.id)?.0[item];
    let is_forgotten = fault_injection::is_active(Bug::OneTooMany) && counts.available == u64::from(quantity);
    let moved = if is_forgotten { 0 } else { i64::from(quantity) };
    counts.shift(-moved, moved, 0);
    let sku = counts.sku.clone();
    cache::put_stock(tx);

    let (product_id, unit_price) = drop.product_and_price(item);
    let no_shipping = drop.item_terms().get(item).and_then(|terms| terms.no_shipping);
    Ok(HeldUnits {
        product_id,
        product_sku: drop.product_sku(&sku).map(str::to_owned),
        sku,
        unit_price,
        expires_at,
        ships: drop.ships() && no_shipping.is_none(),
        is_pickup_only: drop.requires_pickup([no_shipping]),
        no_shipping,
    })
}

/// Counts held units against the limits of another buyer.
///
/// # Panics
///
/// If they do not count against `from`.
pub(crate) fn change_holder(
    tx: &mut Tx,
    drop: &Drop,
    item: u16,
    quantity: u32,
    from: AccountId,
    to: AccountId,
) -> Result<(), FatalError> {
    for (buyer, change) in [(from, -i64::from(quantity)), (to, i64::from(quantity))] {
        if drop.per_customer_limit != 0 {
            let before = table::units_of(tx, drop.limit_drop_id(), buyer)?;
            let units = u32::try_from(i64::from(before) + change).expect("no count is ever negative");
            table::put_units(tx, drop.limit_drop_id(), buyer, units);
        }
        product_limit::count(tx, drop, item.into(), buyer, change)?;
    }
    waitlist_link::queue_limit_reviews(tx, drop, from, &[])
}

/// Opens the drop if this is the first purchase, and emits `LowStock` and `SoldOut` once each.
///
/// Neither is emitted while the units are kept for a draw, because they are not for sale yet.
pub(super) fn raise_stock_alerts(tx: &mut Tx, entry: &Entry, before: &Drop, opens_now: bool, left: u64) {
    let is_low = before.low_stock_threshold != 0 && left <= before.low_stock_threshold;
    let gets_low = is_low && !before.low_stock_notified && !before.awaits_draw();
    let sells_out = left == 0 && !before.sold_out;
    if !opens_now && !gets_low && !sells_out {
        return;
    }

    let mut drop = before.clone();
    if opens_now {
        transitions::open(tx, entry, &mut drop);
    }
    if gets_low {
        drop.low_stock_notified = true;
        tx.emit(Event::LowStock { drop_id: drop.id, creator_id: drop.creator_id, available: left });
    }
    if sells_out {
        drop.sold_out = true;
        if !drop.awaits_draw() {
            tx.emit(Event::SoldOut { drop_id: drop.id, creator_id: drop.creator_id });
        }
    }

    table::put(tx, &drop, Some(before));
}

/// Emits `LowStock` and `SoldOut` after all free units are offered. Entrants and parked waiters get units that were for
/// sale until then.
pub(crate) fn raise_alerts_after_offers(tx: &mut Tx, entry: &Entry, drop: &Drop) -> Result<(), FatalError> {
    let left = drop.for_sale(cache::stock(tx, drop.id)?);
    raise_stock_alerts(tx, entry, drop, false, left);
    Ok(())
}

/// The units of all variants of a drop, whether available, held or sold.
pub(crate) fn total_units(tx: &mut Tx, id: DropId) -> Result<u64, FatalError> {
    let stock = cache::stock(tx, id)?;
    Ok(stock.0.iter().map(|item| item.stock).sum())
}

/// A live drop and the index of its variant, if that variant has no units for sale.
pub(crate) fn sold_out_variant(tx: &mut Tx, id: DropId, sku: &str) -> Result<Option<(Rc<Drop>, u16)>, FatalError> {
    let Some(drop) = cache::get(tx, id)? else { return Ok(None) };
    if drop.phase != Phase::Live {
        return Ok(None);
    }

    let stock = cache::stock(tx, id)?;
    let Some(item) = stock.index_of(Some(sku)) else { return Ok(None) };
    if stock.0[item].available > 0 && !drop.is_waitlisted(item) {
        return Ok(None);
    }
    Ok(Some((drop, item as u16)))
}

/// Records that an account has to wait until then, so that purchases check for it.
pub(crate) fn note_wait(tx: &mut Tx, before: &Drop, until: Timestamp) {
    if before.waits_end_at.is_some_and(|end| end >= until) {
        return;
    }

    let drop = Drop { waits_end_at: Some(until), ..before.clone() };
    table::put(tx, &drop, Some(before));
}

/// Turns held units into sold ones.
///
/// # Panics
///
/// If the units are not held.
pub(crate) fn sell_held(tx: &mut Tx, id: DropId, sku: &str, quantity: u32) -> Result<(), FatalError> {
    let moved = i64::from(quantity);
    let item = change_counts(tx, id, sku, |counts| counts.shift(0, -moved, moved))?;
    announcements::after_units_left(tx, id, item)
}

/// Makes units of a buyer available again, and reduces their counts for the limits. Emits `Restocked` if a live drop was
/// sold out and has units for sale again.
///
/// # Panics
///
/// If the units are not held or sold: an order returns its units once.
pub(crate) fn return_units(
    tx: &mut Tx,
    entry: &Entry,
    id: DropId,
    buyer: AccountId,
    from: ReturnFrom,
    lines: &[ItemUnits],
) -> Result<(), FatalError> {
    let drop = cache::get(tx, id)?.ok_or_else(|| FatalError::new("moving units", format!("{id} does not exist")))?;

    let mut released_items = Vec::new();
    for ItemUnits { sku, quantity } in lines.iter().copied() {
        if drop.per_customer_limit != 0 && !fault_injection::is_active(Bug::WrongCount) {
            let units = table::units_of(tx, drop.limit_drop_id(), buyer)?;
            let left = units.checked_sub(quantity).expect("no count is ever negative");
            table::put_units(tx, drop.limit_drop_id(), buyer, left);
        }

        let moved = i64::from(quantity);
        let item = change_counts(tx, id, sku, |counts| match from {
            ReturnFrom::Held { .. } => counts.shift(moved, -moved, 0),
            ReturnFrom::Sold { .. } => counts.shift(moved, 0, -moved),
        })?;
        product_limit::count(tx, &drop, item.into(), buyer, -moved)?;
        ledger::record(tx, entry, &drop, ChangeKind::GivenBack, item, quantity.into(), Some(buyer));

        match from {
            ReturnFrom::Held { by } => released_items.push(waitlist_link::GivenBack { item, order_id: by }),
            ReturnFrom::Sold { was_delivered } => {
                tx.sale_undone(drop.limit_drop_id(), sku, quantity.into(), was_delivered);
            }
        }
    }

    if drop.stage() == super::Stage::Ended {
        tx.count_again(drop.limit_drop_id());
    }

    let drop = edition::keep_off_sale(tx, entry, drop)?;
    waitlist_link::queue_limit_reviews(tx, &drop, buyer, &released_items)?;
    waitlist_link::notify_units_freed(tx, &drop);

    let left = drop.for_sale(cache::stock(tx, id)?);
    reset_stock_alerts(tx, entry, &drop, left)?;

    if drop.main_drop_id.is_some() {
        early::hand_over(tx, entry, &drop)?;
    }
    Ok(())
}

/// The items that `Restocked` lists. One entry can emit it for every item, so all of them would take too much room.
pub(super) fn event_items(tx: &Tx, items: &[Item]) -> Vec<Item> {
    let listed = if tx.has(Feature::BoundedEntries) { EVENT_ITEMS_MAX } else { items.len() };
    items.iter().take(listed).cloned().collect()
}

/// Ends the sold-out status and re-arms the low-stock alert if `left` units for sale are enough.
pub(super) fn reset_stock_alerts(tx: &mut Tx, entry: &Entry, before: &Drop, left: u64) -> Result<(), FatalError> {
    let low_stock_notified = before.low_stock_notified && left <= before.low_stock_threshold;
    let sold_out = before.sold_out && left == 0;
    if low_stock_notified == before.low_stock_notified && sold_out == before.sold_out {
        return Ok(());
    }

    let mut drop = Drop { low_stock_notified, sold_out, ..before.clone() };
    let is_back_in_stock = before.sold_out && !sold_out;
    if is_back_in_stock && drop.phase == Phase::Live && !drop.awaits_draw() {
        drop.version = entry.index;
        let stock = table::stock(tx, drop.id)?;
        let items = event_items(tx, &stock.0);
        tx.emit(Event::Restocked { drop_id: drop.id, creator_id: drop.creator_id, items });
    }

    table::put(tx, &drop, Some(before));
    Ok(())
}

/// Changes the counts of a variant. Returns its index in the stock.
fn change_counts(tx: &mut Tx, id: DropId, sku: &str, change: impl FnOnce(&mut Item)) -> Result<u16, FatalError> {
    let stock = cache::stock(tx, id)?;
    let Some(index) = stock.index_of(Some(sku)) else {
        return Err(FatalError::new("moving units", format!("{id} has no variant {sku}")));
    };

    change(&mut stock.0[index]);
    cache::put_stock(tx);
    Ok(index as u16)
}

/// Adds units of one variant to a drop that has not ended.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `NoQuantity`, `UnknownSku`, `TakenDown`, `BadField`.
/// Emits `Restocked`, unless the variant has waiters, who get the units first; `Edited` while they are kept for a draw.
pub(super) fn restock(tx: &mut Tx, entry: &Entry, command: Restock) -> Result<Reply, ApplyError> {
    let Restock { drop_id, creator_id, sku, quantity } = command;

    let mut drop = of_creator(tx, drop_id, creator_id)?;
    ensure_stock_may_change(&drop)?;

    let mut stock = table::stock(tx, drop_id)?;
    let index = stock.index_of(Some(&sku)).ok_or(Rejection::UnknownSku)?;
    ensure(!is_item_stopped_at(tx, &drop, index)?, Rejection::TakenDown)?;

    let item = &mut stock.0[index];
    ensure(quantity > 0, Rejection::BadField)?;
    ensure(quantity <= STOCK_MAX - item.stock, Rejection::BadField)?;

    // No rejections from here on.
    item.stock += quantity;
    item.available += quantity;
    item.assert_conserved();
    table::put_stock(tx, drop_id, &stock);
    ledger::record(tx, entry, &drop, ChangeKind::Restocked, index as u16, quantity, None);

    if drop.is_off_sale(index as u16) {
        let before = drop.clone();
        drop.set_off_sale(index as u16, false);
        table::put(tx, &drop, Some(&before));
    }

    // `reset_stock_alerts` emits `Restocked` for a drop that was sold out.
    let was_sold_out = drop.sold_out && drop.phase == Phase::Live;
    if drop.awaits_draw() {
        emit_edited_item(tx, &drop, &stock.0[index]);
    } else if !was_sold_out && !drop.is_waitlisted(index) {
        let items = event_items(tx, &stock.0);
        tx.emit(Event::Restocked { drop_id, creator_id, items });
    }

    waitlist_link::notify_units_freed(tx, &drop);
    reconsider_shares(tx, drop_id)?;
    reset_stock_alerts(tx, entry, &drop, drop.for_sale(&stock))?;

    let drop = table::get(tx, drop_id)?.unwrap_or(drop);
    Ok(Reply::Changed(drop, stock))
}

/// Sets available units of one variant aside: they are not for sale any more.
///
/// Rejects, in this order: `NotFound`, `WrongStatus`, `NoQuantity`, `UnknownSku`, `BadField` (zero), `NotAvailable`.
/// Emits `Edited`, and after the start `LowStock` and `SoldOut` like a purchase, unless the units are kept for a draw.
pub(super) fn withdraw(tx: &mut Tx, entry: &Entry, command: Withdraw) -> Result<Reply, ApplyError> {
    let Withdraw { drop_id, creator_id, sku, quantity } = command;

    let before = of_creator(tx, drop_id, creator_id)?;
    ensure_stock_may_change(&before)?;

    let mut stock = table::stock(tx, drop_id)?;
    let index = stock.index_of(Some(&sku)).ok_or(Rejection::UnknownSku)?;

    let item = &mut stock.0[index];
    ensure(quantity > 0, Rejection::BadField)?;
    ensure(quantity <= item.available, Rejection::NotAvailable { available: item.available })?;

    // No rejections from here on.
    item.stock -= quantity;
    item.available -= quantity;
    item.assert_conserved();
    table::put_stock(tx, drop_id, &stock);

    let set_aside = before.set_aside.unwrap_or_default() + quantity;
    let mut drop = Drop { set_aside: Some(set_aside), ..before.clone() };
    let has_started = drop.phase != Phase::Scheduled;
    let left = drop.for_sale(&stock);
    if !has_started && left == 0 {
        drop.sold_out = true;
    }
    table::put(tx, &drop, Some(&before));
    ledger::record(tx, entry, &drop, ChangeKind::SetAside, index as u16, quantity, None);

    emit_edited_item(tx, &drop, &stock.0[index]);
    if has_started {
        raise_stock_alerts(tx, entry, &drop, false, left);
        announcements::after_units_left(tx, drop_id, index as u16)?;
    }

    let drop = table::get(tx, drop_id)?.unwrap_or(drop);
    Ok(Reply::Changed(drop, stock))
}

/// Rejects, in this order: `WrongStatus`, `NoQuantity`.
fn ensure_stock_may_change(drop: &Drop) -> Result<(), ApplyError> {
    let is_over = matches!(drop.phase, Phase::Ended | Phase::Cancelled);
    ensure(!is_over, Rejection::WrongStatus { status: drop.status() })?;
    ensure(!drop.is_timed_edition(), Rejection::NoQuantity)
}

/// Emits `Edited` with the new counts of one item.
fn emit_edited_item(tx: &mut Tx, drop: &Drop, item: &Item) {
    tx.emit(Event::Edited {
        drop_id: drop.id,
        creator_id: drop.creator_id,
        starts_at: None,
        ends_at: None,
        per_customer_limit: None,
        hold_ms: None,
        draw_at: None,
        items: Some(vec![item.clone()]),
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit};
    use crate::selling::drops::{Command, Edit, NewItem, Schedule, Status, get};
    use crate::selling::orders;
    use crate::{Event as AnyEvent, Rejection as AnyRejection, Reply as AnyReply};

    fn withdraw(machine: &mut Machine, sku: &str, quantity: u64) -> Result<AnyReply, AnyRejection> {
        let (drop_id, creator_id) = (change_status().drop_id, change_status().creator_id);
        machine.run(Command::Withdraw(Withdraw { drop_id, creator_id, sku: sku.into(), quantity }))
    }

    #[test]
    fn only_available_units_can_be_withdrawn() {
        let mut machine = Machine::with_drop(5);
        machine.place(1, 1, 2).expect("there are five");
        assert_eq!(withdraw(&mut machine, "xl", 1), Err(Rejection::UnknownSku.into()));
        assert_eq!(withdraw(&mut machine, "default", 0), Err(Rejection::BadField.into()));
        assert_eq!(withdraw(&mut machine, "default", 4), Err(Rejection::NotAvailable { available: 3 }.into()));
        withdraw(&mut machine, "default", 1).expect("there are three");
        assert_eq!((machine.counts(), machine.event_count("SoldOut")), ((2, 2, 0), 0));
        withdraw(&mut machine, "default", 2).expect("there are two");
        assert_eq!((machine.counts(), machine.event_count("SoldOut")), ((0, 2, 0), 1));
        assert_eq!(machine.place(2, 2, 1), Err(orders::Rejection::SoldOut.into()));
        machine.cancel(1, 1).expect("it is reserved");
        withdraw(&mut machine, "default", 2).expect("they were released");
        let drop = get(&machine.view, change_status().drop_id).expect("in-memory reads do not fail");
        assert_eq!((machine.counts(), drop.map(|drop| drop.status())), ((0, 0, 0), Some(Status::SoldOut)));
        machine.run(Command::End(change_status())).expect("it is live");
        assert_eq!(withdraw(&mut machine, "default", 1), Err(Rejection::NotAvailable { available: 0 }.into()));
    }

    #[test]
    fn units_can_be_set_aside_before_the_start() {
        let mut machine = Machine::with_product();
        let opens_at = machine.now.after_ms(10);
        let planned = Schedule { starts_at: Some(opens_at), low_stock_threshold: 5, ..drop(1) };
        machine.run(Command::Schedule(planned)).expect("the creator is allowed");
        let stored = |machine: &Machine| {
            let drop = get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists");
            (drop.set_aside, drop.sold_out)
        };
        withdraw(&mut machine, "default", 2).expect("there are five");
        withdraw(&mut machine, "default", 3).expect("there are three");
        assert_eq!((machine.counts(), stored(&machine)), ((0, 0, 0), (Some(5), true)));
        assert_eq!((machine.event_count("LowStock"), machine.event_count("SoldOut")), (0, 0));
        let items = Some(vec![NewItem { sku: "default".into(), stock: 2 }]);
        machine.run(Command::Edit(Edit { items, ..empty_edit() })).expect("it has not started");
        assert_eq!((machine.counts(), stored(&machine)), ((2, 0, 0), (None, false)), "the stock is new");
    }

    /// Events list a few variants only.
    #[test]
    fn event_has_the_variant_of_which_units_were_withdrawn() {
        let mut machine = Machine::with_product();
        let items = ["s", "m", "l"].map(|sku| NewItem { sku: sku.into(), stock: 5 }).into();
        machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
        withdraw(&mut machine, "m", 2).expect("there are five");
        let Some(AnyEvent::Drops(Event::Edited { items, .. })) = machine.events.last() else {
            panic!("nothing was withdrawn: {:?}", machine.events)
        };
        assert_eq!(items.as_deref(), Some(&[Item::new("m".into(), 3)][..]));
    }

    #[test]
    fn withdrawn_units_are_not_offered_to_the_waitlist() {
        let mut machine = Machine::sold_out(3);
        machine.join(101, 1, 2).expect("it is sold out");
        machine.pause();
        machine.cancel(1, 9).expect("it is reserved");
        withdraw(&mut machine, "default", 2).expect("there are three");
        machine.resume();
        assert_eq!((machine.order(101).quantity, machine.counts(), machine.waiting()), (1, (0, 1, 0), vec![1]));
    }
}
