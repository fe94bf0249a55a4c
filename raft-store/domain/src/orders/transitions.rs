//! Changes of orders, made by payments, parcels and ticks.

use super::{
    Event, LINES_MAX, LineUnits, Order, OrderSummary, Pickup, Status, bookings, conduct, parcel, stats, summary, table,
    unpaid,
};
use crate::claims::HoldChange;
use crate::drops::{ItemUnits, ReturnFrom};
use crate::fault_injection::{self, Bug};
use crate::transaction::Tx;
use crate::updates::{self, Reason};
use crate::{Entry, FatalError, Feature, Money, claims, drops};

/// Sets when an order that is not collected is picked up. It is not shipped then, and is no longer a no-show.
/// Emits `PickupMoved`, unless its buyer is still choosing.
pub(crate) fn set_slot(tx: &mut Tx, entry: &Entry, mut order: Order, slot: drops::Slot) -> Result<Order, FatalError> {
    parcel::leave(tx, entry, &mut order)?;
    bookings::leave_slot(tx, &order);
    let pickup = Box::new(Pickup { slot: Some(slot), ..Pickup::default() });
    let mut order = Order { shipping: None, pickup: Some(pickup), version: entry.index, ..order };
    bookings::schedule_reminder(tx, entry, &order);
    parcel::update_postage(tx, entry, &mut order)?;
    table::put(tx, &order);
    if tx.has(Feature::PickupChanges) && order.status != Status::Reserved {
        tx.emit(Event::PickupMoved(summary(&order)));
    }
    Ok(order)
}

/// Gives an order a new version, because something that is stored beside it has changed.
pub(crate) fn renew(tx: &mut Tx, entry: &Entry, order: Order) -> Order {
    let order = Order { version: entry.index, ..order };
    table::put(tx, &order);
    order
}

/// Marks an order as collected now, or removes the mark.
pub(crate) fn set_collected(tx: &mut Tx, entry: &Entry, order: Order, is_collected: bool) {
    let pickup =
        Box::new(Pickup { slot: order.slot(), collected_at: is_collected.then_some(entry.now), no_show_at: None });
    table::put(tx, &Order { pickup: Some(pickup), version: entry.index, ..order });
}

/// Closes an order that is not collected as a no-show, or opens it again.
pub(crate) fn set_no_show(tx: &mut Tx, entry: &Entry, order: Order, is_no_show: bool) {
    let pickup =
        Box::new(Pickup { slot: order.slot(), collected_at: None, no_show_at: is_no_show.then_some(entry.now) });
    table::put(tx, &Order { pickup: Some(pickup), version: entry.index, ..order });
}

/// Marks an order when a parcel was sent; the time of the first one counts. Emits `Shipped`.
pub(crate) fn mark_shipped(tx: &mut Tx, entry: &Entry, order: Order) -> Order {
    let mut order = Order { version: entry.index, ..order };
    if let Some(shipping) = &mut order.shipping {
        shipping.shipped_at = shipping.shipped_at.or(Some(entry.now));
    }
    table::put(tx, &order);
    tx.emit(Event::Shipped(summary(&order)));
    order
}

/// Stores an order whose shipments or address were corrected, and emits the event.
pub(crate) fn record_correction(tx: &mut Tx, entry: &Entry, order: Order, event: fn(OrderSummary) -> Event) {
    let order = Order { version: entry.index, ..order };
    table::put(tx, &order);
    tx.emit(event(summary(&order)));
}

/// Flags an order as withdrawn, or removes the flag. Without `lines` the notice is for the whole order. Emits `Withdrawn` or
/// `WithdrawalRevoked`.
pub(crate) fn set_withdrawn(tx: &mut Tx, entry: &Entry, order: Order, is_withdrawn: bool, lines: &[LineUnits]) {
    let mut order = Order { withdrawn_at: is_withdrawn.then_some(entry.now), version: entry.index, ..order };
    let mut stored = order.stored_lines();
    for line in &mut stored {
        line.withdrawn_units = units_of(lines, &line.sku).filter(|_| is_withdrawn);
    }
    order.set_lines(stored);
    table::put(tx, &order);
    let summary = summary(&order);
    tx.emit(if is_withdrawn { Event::Withdrawn(summary) } else { Event::WithdrawalRevoked(summary) });
}

/// Starts the payment of a reserved order and extends its hold to `hold_ms` from now, if that is later. Another payment
/// after a declined one extends it no further than the first one could have, so that units cannot be held forever by
/// paying again and again. Emits `Paying`.
pub(crate) fn begin_payment(tx: &mut Tx, entry: &Entry, order: Order, hold_ms: u64) -> Order {
    debug_assert_eq!(order.status, Status::Reserved);
    let wanted = entry.now.after_ms(hold_ms);
    let held_until = order.held_until().max(match order.extended_to {
        None => wanted,
        Some(_) => wanted.min(order.hold_expires_at.after_ms(hold_ms)),
    });
    if held_until > order.held_until() {
        table::schedule_hold_check(tx, entry, order.id, held_until);
    }
    let order = Order { status: Status::Paying, extended_to: Some(held_until), version: entry.index, ..order };
    table::put(tx, &order);
    tx.emit(Event::Paying(summary(&order)));
    order
}

/// Reserves an order again after its payment was declined, until the hold expires.
pub(crate) fn reserve_again(tx: &mut Tx, entry: &Entry, order: Order) -> Result<Order, FatalError> {
    let mut order = Order { status: Status::Reserved, version: entry.index, ..order };
    claims::release_card(tx, order.drop_id, &mut order.claims)?;
    table::put(tx, &order);
    Ok(order)
}

/// Turns the held units of a paid order into sold ones. Emits `Confirmed`.
pub(crate) fn confirm(tx: &mut Tx, entry: &Entry, order: Order) -> Result<Order, FatalError> {
    for line in order.lines() {
        drops::sell_held(tx, order.drop_id, line.sku, line.quantity)?;
    }
    let mut order = Order { status: Status::Confirmed, version: entry.index, ..order };
    unpaid::end(tx, &mut order, HoldChange::Paid)?;
    table::put(tx, &order);
    bookings::schedule_reminder(tx, entry, &order);
    stats::record_sale(tx, entry, &order)?;
    tx.emit(Event::Confirmed(summary(&order)));
    Ok(order)
}

/// Ends an unpaid order as `Cancelled`, `Expired` or `Failed`, releases its units and emits the event.
pub(crate) fn release_units(tx: &mut Tx, entry: &Entry, order: Order, status: Status) -> Result<Order, FatalError> {
    conduct::record_unpaid_end(tx, entry, &order)?;
    tell_of_released_hold(tx, &order, status)?;
    let kept = usize::from(order.has_several_lines() && fault_injection::is_active(Bug::LineNotReleased));
    let held: Vec<ItemUnits> =
        order.lines().skip(kept).map(|line| ItemUnits { sku: line.sku, quantity: line.quantity }).collect();
    for lines in held.chunks(lines_at_once(tx)) {
        drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Held, lines)?;
    }
    let units = order.units();
    let mut order = Order { status, version: entry.index, ..order };
    claims::release(tx, order.drop_id, &mut order.claims, units)?;
    unpaid::end(tx, &mut order, HoldChange::Lapsed)?;
    parcel::leave(tx, entry, &mut order)?;
    table::put(tx, &order);
    stats::record_unsold(tx, &order)?;
    let summary = summary(&order);
    tx.emit(match status {
        Status::Expired => Event::Expired(summary),
        Status::Failed => Event::Failed(summary),
        _ => Event::Cancelled(summary),
    });
    Ok(order)
}

/// The number of lines whose units return in one step. After each step the drop announces them, and early access hands
/// them over.
fn lines_at_once(tx: &Tx) -> usize {
    if tx.has(Feature::BoundedEntries) { LINES_MAX } else { 1 }
}

/// Marks an order whose full refund was requested.
pub(crate) fn begin_refund(tx: &mut Tx, entry: &Entry, order: Order) -> Order {
    let order = Order { status: Status::Refunding, version: entry.index, ..order };
    table::put(tx, &order);
    order
}

/// Counts refunded units of an order that is not refunded in full, and puts them back on sale if `restock`.
pub(crate) fn refund_units(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    lines: &[LineUnits],
    restock: bool,
) -> Result<Order, FatalError> {
    let mut order = Order { version: entry.index, ..order };
    let mut stored = order.stored_lines();
    let mut refunded = Vec::new();
    for line in &mut stored {
        let Some(units) = units_of(lines, &line.sku) else { continue };
        *line.refunded_units.get_or_insert_default() += units;
        debug_assert!(line.refunded_units <= Some(line.quantity));
        if restock {
            *line.restocked_units.get_or_insert_default() += units;
        }
        refunded.push(ItemUnits { sku: &line.sku, quantity: units });
    }
    let units_in = |lines: &[ItemUnits]| lines.iter().map(|line| line.quantity).sum::<u32>();
    if restock {
        for lines in refunded.chunks(lines_at_once(tx)) {
            drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Sold, lines)?;
            claims::release(tx, order.drop_id, &mut order.claims, units_in(lines))?;
        }
    }
    let total = units_in(&refunded);
    order.set_lines(stored);
    table::put(tx, &order);
    stats::record_refunded_units(tx, &order, total)?;
    Ok(order)
}

/// The units that are named for a line, if any are.
fn units_of(lines: &[LineUnits], sku: &str) -> Option<u32> {
    lines.iter().find(|named| named.sku == sku).map(|named| named.units).filter(|units| *units > 0)
}

/// Counts a refund of a sold order, in minor units.
pub(crate) fn record_refund(tx: &mut Tx, order: &Order, amount: u64) -> Result<(), FatalError> {
    stats::record_refund(tx, order, amount)
}

/// Reports a completed refund of an order that is not fully refunded yet. Emits `PartiallyRefunded`.
pub(crate) fn report_partial_refund(tx: &mut Tx, order: &Order, amount: Money, units: Option<u32>) {
    tx.emit(Event::PartiallyRefunded { order: summary(order), amount, units });
}

/// Reverts a refund that failed after it was done, in minor units. A refunded order is refunding again.
pub(crate) fn revert_refund(
    tx: &mut Tx,
    entry: &Entry,
    order: Order,
    amount: u64,
    was_counted: bool,
) -> Result<Order, FatalError> {
    if was_counted {
        stats::revert_refund(tx, &order, amount)?;
    }
    if order.status != Status::Refunded {
        return Ok(order);
    }
    if was_counted {
        stats::revert_full_refund(tx, &order)?;
    }
    Ok(begin_refund(tx, entry, order))
}

/// What happens to the units of a fully refunded order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnitsAfterRefund {
    /// They were released before the late charge arrived.
    AlreadyReleased,
    /// They stay sold.
    NotRestocked,
    /// They are for sale again.
    Restocked,
}

/// Completes the full refund of an order. Units that were refunded before stay as they are. Emits `Refunded`, after the
/// events of the drop.
pub(crate) fn complete_refund(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    units: UnitsAfterRefund,
) -> Result<Order, FatalError> {
    if units == UnitsAfterRefund::Restocked && order.units_left() > 0 {
        let returned = order.units_left();
        let lines_left = order.lines().filter(|line| line.units_left() > 0);
        let sold: Vec<ItemUnits> =
            lines_left.map(|line| ItemUnits { sku: line.sku, quantity: line.units_left() }).collect();
        for lines in sold.chunks(lines_at_once(tx)) {
            drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Sold, lines)?;
        }
        claims::release(tx, order.drop_id, &mut order.claims, returned)?;
    }
    let order = Order { status: Status::Refunded, version: entry.index, ..order };
    table::put(tx, &order);
    if units != UnitsAfterRefund::AlreadyReleased {
        stats::record_full_refund(tx, &order)?;
    }
    tx.emit(Event::Refunded(summary(&order)));
    Ok(order)
}

/// Tells the buyer of an unpaid order that is about to get this status, if somebody else has cancelled it.
fn tell_of_released_hold(tx: &mut Tx, order: &Order, status: Status) -> Result<(), FatalError> {
    if !tx.has(Feature::Picks) || status != Status::Cancelled {
        return Ok(());
    }
    let is_excused = order.unpaid.as_ref().is_some_and(|unpaid| unpaid.is_excused.is_some());
    if is_excused || drops::get_cached(tx, order.drop_id)?.is_some_and(|drop| drop.phase == drops::Phase::Cancelled) {
        updates::tell(tx, order.drop_id, order.buyer_id, Some(order.id), Reason::HoldCancelled)?;
    }
    Ok(())
}
