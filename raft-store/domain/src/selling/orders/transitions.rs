//! Changes of orders, made by payments, parcels and ticks.

use super::billing::{self, Terms};
use super::{
    Event, LINES_MAX, LineUnits, Order, OrderSummary, Pickup, Status, bookings, conduct, discount, limits,
    network_share, parcel, stats, summary, table, unpaid,
};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::transaction::Tx;
use crate::notifying::updates::{self, Reason};
use crate::selling::claims::HoldChange;
use crate::selling::drops::{ItemUnits, ReturnFrom};
use crate::selling::{claims, discounts, drops};
use crate::{Entry, FatalError, Feature, Money};

/// Sets when an order that is not collected is picked up. It is not shipped then, and is no longer a no-show.
/// Emits `PickupMoved`, unless its buyer is still choosing.
pub(crate) fn set_slot(tx: &mut Tx, entry: &Entry, mut order: Order, slot: drops::Slot) -> Result<Order, FatalError> {
    parcel::leave(tx, entry, &mut order)?;
    bookings::leave_slot(tx, &order);

    let pickup = Box::new(Pickup { slot: Some(slot), ..Pickup::default() });
    let mut order = Order { shipping: None, pickup: Some(pickup), version: entry.index, ..order };
    bookings::schedule_reminder(tx, entry, &order);
    billing::update(tx, entry, &mut order, Terms::Current)?;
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
    let collected_at = if is_collected { Some(entry.now) } else { None };
    let pickup = Box::new(Pickup { slot: order.slot(), collected_at, no_show_at: None });
    table::put(tx, &Order { pickup: Some(pickup), version: entry.index, ..order });
}

/// Closes an order that is not collected as a no-show, or opens it again.
pub(crate) fn set_no_show(tx: &mut Tx, entry: &Entry, order: Order, is_no_show: bool) {
    let no_show_at = if is_no_show { Some(entry.now) } else { None };
    let pickup = Box::new(Pickup { slot: order.slot(), collected_at: None, no_show_at });
    table::put(tx, &Order { pickup: Some(pickup), version: entry.index, ..order });
}

/// Marks an order when a parcel was sent; the time of the first one counts. Emits `Shipped`.
pub(crate) fn mark_shipped(tx: &mut Tx, entry: &Entry, order: Order) -> Order {
    let mut order = Order { version: entry.index, ..order };
    if let Some(shipping) = &mut order.shipping
        && shipping.shipped_at.is_none()
    {
        shipping.shipped_at = Some(entry.now);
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

/// Emits the event of an order whose dispute has changed. The dispute itself is stored with the payment.
pub(crate) fn report_dispute(tx: &mut Tx, order: &Order, event: fn(OrderSummary) -> Event) {
    tx.emit(event(summary(order)));
}

/// Flags an order as withdrawn, or removes the flag. Without `lines` the notice is for the whole order. Emits `Withdrawn` or
/// `WithdrawalRevoked`.
pub(crate) fn set_withdrawn(tx: &mut Tx, entry: &Entry, order: Order, is_withdrawn: bool, lines: &[LineUnits]) {
    let withdrawn_at = if is_withdrawn { Some(entry.now) } else { None };
    let mut order = Order { withdrawn_at, version: entry.index, ..order };

    let mut stored = order.stored_lines();
    for line in &mut stored {
        line.withdrawn_units = if is_withdrawn { units_of(lines, &line.sku) } else { None };
    }
    order.set_lines(stored);
    table::put(tx, &order);

    if is_withdrawn {
        tx.emit(Event::Withdrawn(summary(&order)));
    } else {
        tx.emit(Event::WithdrawalRevoked(summary(&order)));
    }
}

/// Starts the payment of a reserved order and extends its hold to `hold_ms` from now, if that is later and its network may
/// hold it that long. Emits `Paying`.
pub(crate) fn begin_payment(tx: &mut Tx, entry: &Entry, order: Order, hold_ms: u64) -> Result<Order, FatalError> {
    debug_assert_eq!(order.status, Status::Reserved);

    // A payment after a declined one extends the hold no further than the first one could have. Otherwise a buyer could
    // hold units forever by paying again and again.
    let mut wanted = entry.now.after_ms(hold_ms);
    if order.extended_to.is_some() {
        wanted = wanted.min(order.unpaid_hold_end().after_ms(hold_ms));
    }

    let mut held_until = order.held_until();
    if wanted > held_until
        && tx.has(Feature::BoundedPayments)
        && let Some(latest) = network_share::latest_hold_end(tx, entry, &order)?
    {
        wanted = wanted.min(latest);
    }
    if wanted > held_until {
        held_until = wanted;
        table::schedule_hold_check(tx, entry, order.id, held_until);
    }

    let order = Order { status: Status::Paying, extended_to: Some(held_until), version: entry.index, ..order };
    table::put(tx, &order);
    tx.emit(Event::Paying(summary(&order)));
    Ok(order)
}

/// Extends the hold of an order, unless it lasts that long already.
pub(crate) fn extend_hold(tx: &mut Tx, entry: &Entry, order: &mut Order, until: crate::Timestamp) {
    if until <= order.held_until() {
        return;
    }

    order.extended_to = Some(until);
    order.version = entry.index;
    table::schedule_hold_check(tx, entry, order.id, until);
    table::put(tx, order);
}

/// Like [`extend_hold`], unless this has extended the order before. Emits `Changed` if its hold ends later.
pub(crate) fn extend_hold_once(tx: &mut Tx, entry: &Entry, mut order: Order, until: crate::Timestamp) -> Order {
    let was_extended = order.unpaid.as_ref().is_some_and(|unpaid| unpaid.was_extended.is_some());
    if was_extended || until <= order.held_until() {
        return order;
    }

    order.unpaid.get_or_insert_default().was_extended = Some(true);
    extend_hold(tx, entry, &mut order, until);
    tx.emit(Event::Changed(summary(&order)));
    order
}

/// Stores what an unpaid order gets back after an outage. Emits `Changed` if its hold ends later.
pub(crate) fn return_time(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    held_until: crate::Timestamp,
    returned: unpaid::ReturnedTime,
) {
    order.unpaid.get_or_insert_default().returned_time = Some(returned);
    if held_until <= order.held_until() {
        return table::put_internal_change(tx, &order);
    }

    extend_hold(tx, entry, &mut order, held_until);
    tx.emit(Event::Changed(summary(&order)));
}

/// Reserves an order again after its payment was declined, until the hold expires.
pub(crate) fn reserve_again(tx: &mut Tx, entry: &Entry, order: Order) -> Result<Order, FatalError> {
    let mut order = Order { status: Status::Reserved, version: entry.index, ..order };
    claims::release_card(tx, order.drop_id, &mut order.claims)?;
    if let Some(unpaid) = &mut order.unpaid {
        unpaid.card = None;
    }
    if let Some(applied) = &mut order.discount {
        discounts::release_customers(tx, applied);
    }
    table::put(tx, &order);
    Ok(order)
}

/// Turns the held units of a paid order into sold ones. Emits `Confirmed`.
pub(crate) fn confirm(tx: &mut Tx, entry: &Entry, order: Order) -> Result<Order, FatalError> {
    for line in order.lines() {
        drops::sell_held(tx, order.drop_id, line.sku, line.quantity)?;
    }

    let mut order = Order { status: Status::Confirmed, version: entry.index, ..order };
    limits::claim_paid_address(tx, entry, &mut order)?;
    network_share::count_payment(tx, entry, &order)?;
    unpaid::end(tx, &mut order, HoldChange::Paid)?;
    parcel::count_payment(tx, &order)?;
    discount::count_payment(tx, &mut order)?;
    table::put(tx, &order);

    bookings::schedule_reminder(tx, entry, &order);
    stats::record_sale(tx, entry, &order)?;
    tx.emit(Event::Confirmed(summary(&order)));
    Ok(order)
}

/// Ends an unpaid order as `Cancelled`, `Expired` or `Failed`, releases its units and emits the event.
pub(crate) fn release_units(tx: &mut Tx, entry: &Entry, mut order: Order, status: Status) -> Result<Order, FatalError> {
    conduct::record_unpaid_end(tx, entry, &order)?;
    unpaid::count_delay(tx, entry, &mut order, None)?;
    for line in order.lines() {
        network_share::count_blocking(tx, entry, &order, line.sku, line.quantity)?;
    }
    let is_lapse = conduct::is_lapse_of_sources(tx, entry, &order)?;
    if status == Status::Cancelled {
        tell_of_cancelled_hold(tx, &order)?;
    }

    let mut held: Vec<ItemUnits> =
        order.lines().map(|line| ItemUnits { sku: line.sku, quantity: line.quantity }).collect();
    if order.has_several_lines() && fault_injection::is_active(Bug::LineNotReleased) {
        held.remove(0);
    }
    for lines in held.chunks(lines_at_once(tx)) {
        drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Held { by: order.id }, lines)?;
    }

    let units = order.units();
    let mut order = Order { status, version: entry.index, ..order };
    claims::release(tx, order.drop_id, &mut order.claims, units)?;
    unpaid::end(tx, &mut order, if is_lapse { HoldChange::Lapsed } else { HoldChange::PutBack })?;
    parcel::leave(tx, entry, &mut order)?;
    if let Some(applied) = &mut order.discount {
        discounts::release_use(tx, applied)?;
        applied.forget_networks();
    }
    table::put(tx, &order);
    stats::record_unsold(tx, &order)?;

    let event = match status {
        Status::Expired => Event::Expired(summary(&order)),
        Status::Failed => Event::Failed(summary(&order)),
        _ => Event::Cancelled(summary(&order)),
    };
    tx.emit(event);
    Ok(order)
}

/// Tells the buyer of an unpaid order that is about to be cancelled, unless they have cancelled it themselves.
fn tell_of_cancelled_hold(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    if !tx.has(Feature::ExcusedHolds) {
        return Ok(());
    }

    if order.is_excused() || is_drop_cancelled(tx, order)? {
        updates::tell(tx, order.drop_id, order.buyer_id, Some(order.id), Reason::HoldCancelled)?;
    }
    Ok(())
}

fn is_drop_cancelled(tx: &mut Tx, order: &Order) -> Result<bool, FatalError> {
    let drop = drops::get_cached(tx, order.drop_id)?;
    Ok(drop.is_some_and(|drop| drop.phase == drops::Phase::Cancelled))
}

/// The number of lines whose units return in one step. After each step the drop announces them, and early access hands
/// them over.
fn lines_at_once(tx: &Tx) -> usize {
    if tx.has(Feature::BoundedEntries) { LINES_MAX } else { 1 }
}

/// Marks an order whose full refund was requested.
pub(crate) fn begin_refund(tx: &mut Tx, entry: &Entry, mut order: Order) -> Result<Order, FatalError> {
    discount::return_use(tx, &mut order)?;

    let order = Order { status: Status::Refunding, version: entry.index, ..order };
    table::put(tx, &order);
    Ok(order)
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
    let was_delivered = order.lines().any(|line| line.units_in(lines) > line.undelivered_units());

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
    let refunded_units = total_units(&refunded);

    if restock {
        for lines in refunded.chunks(lines_at_once(tx)) {
            drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Sold { was_delivered }, lines)?;
            claims::release(tx, order.drop_id, &mut order.claims, total_units(lines))?;
        }
    }

    order.set_lines(stored);
    table::put(tx, &order);
    stats::record_refunded_units(tx, &order, refunded_units)?;
    Ok(order)
}

fn total_units(lines: &[ItemUnits]) -> u32 {
    lines.iter().map(|line| line.quantity).sum()
}

/// The units that are named for a line, if any are.
fn units_of(lines: &[LineUnits], sku: &str) -> Option<u32> {
    let named = lines.iter().find(|named| named.sku == sku)?;
    if named.units == 0 { None } else { Some(named.units) }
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
    begin_refund(tx, entry, order)
}

/// Confirms a refunding order again, because the refund that had ended it is void. Emits `Changed`.
pub(crate) fn confirm_again(tx: &mut Tx, entry: &Entry, mut order: Order) -> Result<Order, FatalError> {
    discount::count_again(tx, &mut order)?;

    let order = Order { status: Status::Confirmed, version: entry.index, ..order };
    table::put(tx, &order);
    tx.emit(Event::Changed(summary(&order)));
    Ok(order)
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
    let units_left = order.units_left();
    if units == UnitsAfterRefund::Restocked && units_left > 0 {
        let mut sold = Vec::new();
        for line in order.lines() {
            if line.units_left() > 0 {
                sold.push(ItemUnits { sku: line.sku, quantity: line.units_left() });
            }
        }
        let was_delivered = order.is_handed_over();
        for lines in sold.chunks(lines_at_once(tx)) {
            drops::return_units(tx, entry, order.drop_id, order.buyer_id, ReturnFrom::Sold { was_delivered }, lines)?;
        }
        claims::release(tx, order.drop_id, &mut order.claims, units_left)?;
    }

    discount::return_use(tx, &mut order)?;
    let order = Order { status: Status::Refunded, version: entry.index, ..order };
    table::put(tx, &order);

    // An order whose charge came late was never counted as a sale.
    if units != UnitsAfterRefund::AlreadyReleased {
        stats::record_full_refund(tx, &order)?;
    }
    tx.emit(Event::Refunded(summary(&order)));
    Ok(order)
}
