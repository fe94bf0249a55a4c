//! The parcel of an order: where it goes, and which orders share it.
//!
//! In a drop with a cart, a reserved order can join a parcel that its buyer has paid for, also one of the drop's early
//! access. It pays what it adds to the whole parcel, and leaves again if it is never paid. A parcel has one address:
//! orders that do not get a new one are split off.

mod stored;
mod version_6;

pub use stored::{Parcel, ParcelOrder};

use super::billing::{self, Terms};
use super::{Goods, LeaveParcel, Order, Rejection, Shipping, Status, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::drops::Drop;
use crate::{ApplyError, Country, DropId, Entry, FatalError, Feature, Location, OrderId, Region, View};

/// The maximum number of orders that join one parcel.
pub const JOINED_MAX: usize = 20;
/// The number of a buyer's newest orders that are searched for a parcel to join.
const ORDERS_SEARCHED: usize = 50;

/// Sets where the units of an order go that are still to be shipped. A reserved order gets its postage, and joins the parcel
/// of `ships_with` if it can.
pub(crate) fn set_destination(
    tx: &mut Tx,
    entry: &Entry,
    mut order: Order,
    location: Location,
    ships_with: Option<OrderId>,
) -> Result<Order, FatalError> {
    let Location { country, region } = location;
    if order.status == Status::Reserved {
        leave(tx, entry, &mut order)?;
        let ships_with = match ships_with {
            Some(first) => join(tx, entry, &order, country, first)?,
            None => None,
        };
        order.shipping = Some(Box::new(Shipping { country: Some(country), region, ships_with, ..Shipping::default() }));
        super::bookings::leave_slot(tx, &order);
        order.pickup = None;
        billing::update(tx, entry, &mut order, Terms::Current)?;
    } else {
        order = with_region(tx, order, region)?;
        move_parcel(tx, entry, &mut order)?;
    }
    order.version = entry.index;
    table::put(tx, &order);
    Ok(order)
}

/// A paid order in another region with the same rates. An order of an earlier release first gets its bill stored, which
/// would otherwise follow its location.
pub(crate) fn with_region(tx: &mut Tx, order: Order, region: Option<Region>) -> Result<Order, FatalError> {
    if order.location().is_none_or(|location| location.region == region) {
        return Ok(order);
    }

    let mut order = billing::with_final_bill(tx, order)?;
    if let Some(shipping) = &mut order.shipping {
        shipping.region = region;
    }
    Ok(order)
}

/// Bills a reserved order again after its lines or its parcel have changed. The caller stores the order.
pub(super) fn update_postage(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    if has_closed_parcel(tx, order)? {
        leave(tx, entry, order)?;
    }
    billing::update(tx, entry, order, Terms::Kept)
}

/// Gives a reserved order the delivery that its changed lines need. A chosen slot suits any lines. The caller stores the
/// order.
pub(super) fn fit_delivery(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)? else { return Ok(()) };
    let is_picked_up = order.slot().is_some() || drop.requires_pickup(order.unshipped());
    let ships = !is_picked_up && drop.ships() && order.has_physical_items();
    if order.shipping.is_some() != ships || order.pickup.is_some() != is_picked_up {
        leave(tx, entry, order)?;
        order.shipping = ships.then(Box::default);
        order.pickup = is_picked_up.then(Box::default);
    }
    Ok(())
}

/// What the bill of an order takes from its parcel.
#[derive(Debug, Clone, Default)]
pub struct ParcelShare {
    /// The units that the other paid orders keep, whether or not they were shipped.
    pub(crate) kept: Vec<Goods>,
    /// Further orders, which count with the units that they have yet to ship. Before state version 8, these are all.
    pub others: Vec<Order>,
    /// What the other orders have paid for it, in minor units and without added tax.
    pub postage_paid: u64,
    /// When a parcel is billed again order by order: the value of those that follow, which counts towards free shipping.
    pub later_value: u64,
}

impl ParcelShare {
    pub(super) fn goods(&self, drop: &Drop) -> Vec<Goods> {
        let waiting = self.others.iter().flat_map(|other| other.goods_left(drop));
        self.kept.iter().copied().chain(waiting).collect()
    }
}

/// The share of the other orders in the parcel that this one has joined.
pub fn share(view: &dyn View, order: &Order) -> Result<ParcelShare, FatalError> {
    match order.ships_with() {
        Some(first) => share_if_joined(view, order, first),
        None => Ok(ParcelShare::default()),
    }
}

/// The same, if the order were in the parcel of `first`.
pub fn share_if_joined(view: &dyn View, order: &Order, first: OrderId) -> Result<ParcelShare, FatalError> {
    let first = linked(view, first)?;
    if !Feature::Parcels.is_active(view)? {
        return Ok(ParcelShare { others: vec![first], ..ParcelShare::default() });
    }

    let Some(parcel) = Parcel::of(view, &first)? else { return Ok(ParcelShare::default()) };
    let mut others = parcel.others(view, order.id)?;
    others.retain(|other| other.status == Status::Confirmed);
    if Feature::ParcelBalance.is_active(view)? {
        let mut share = ParcelShare::default();
        for other in others {
            let Some(drop) = drops::get(view, other.drop_id)? else { continue };
            share.kept.extend(other.goods_kept(&drop, &[]));
            share.postage_paid += parcel.postage_paid_by(other.id);
        }
        return Ok(share);
    }

    // A shipment has used up the postage, so none is left for the rest or for an exchange.
    let postage_paid = if others.iter().any(Order::is_shipped) {
        0
    } else {
        others.iter().map(|other| parcel.postage_paid_by(other.id)).sum()
    };
    others.retain(Order::awaits_parcel);
    Ok(ParcelShare { others, postage_paid, ..ParcelShare::default() })
}

/// Counts the postage of an order that was just paid.
pub(super) fn count_payment(tx: &mut Tx, order: &Order) -> Result<(), FatalError> {
    if order.ships_with().is_none() {
        return Ok(());
    }
    set_postage_paid(tx, order, postage_of(order))
}

/// Records what a confirmed order has paid for its parcel, less refunds.
pub(crate) fn set_postage_paid(tx: &mut Tx, order: &Order, postage: u64) -> Result<(), FatalError> {
    if !tx.has(Feature::Parcels) || order.status != Status::Confirmed {
        return Ok(());
    }

    let Some(mut parcel) = Parcel::of(tx, order)? else { return Ok(()) };
    for member in parcel.orders.iter_mut().filter(|member| member.id == order.id) {
        member.postage_paid = postage;
    }
    parcel.put(tx);
    Ok(())
}

/// Sends a parcel to the new location of one of its orders. Shipped orders stay behind, and so do unpaid ones, which keep
/// the address that their buyer sees. The caller stores the order.
pub(crate) fn move_parcel(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    if !tx.has(Feature::Parcels) {
        return version_6::split(tx, entry, order);
    }

    let Some(location) = order.location() else { return Ok(()) };
    let Some(parcel) = Parcel::of(tx, order)? else { return Ok(()) };
    let follows = |other: &Order| other.status.is_paid() && !other.is_fully_shipped();
    let (mut moving, mut staying): (Vec<Order>, Vec<Order>) =
        parcel.others(tx, order.id)?.into_iter().partition(follows);
    if staying.is_empty() && order.status.is_paid() {
        Parcel { location, ..parcel }.put(tx);
        return Ok(());
    }

    parcel.delete(tx);
    split_off(tx, &parcel, location, moving.iter_mut().chain([order]).collect());
    if let Some(former) = staying.first().and_then(Order::location) {
        split_off(tx, &parcel, former, staying.iter_mut().collect());
    }
    for other in moving.into_iter().chain(staying) {
        table::put(tx, &Order { version: entry.index, ..other });
    }
    Ok(())
}

/// Makes a parcel of some orders of another one. If none of them is paid, each is shipped alone.
fn split_off(tx: &mut Tx, whole: &Parcel, location: Location, orders: Vec<&mut Order>) {
    let mut members = whole.orders.clone();
    members.retain(|member| orders.iter().any(|order| order.id == member.id));
    let is_paid = |id: &OrderId| orders.iter().any(|order| order.id == *id && order.status.is_paid());
    let first = members.iter().map(|member| member.id).find(is_paid);

    for order in orders {
        let ships_with = if first == Some(order.id) { None } else { first };
        if let Some(shipping) = &mut order.shipping {
            shipping.ships_with = ships_with;
            shipping.joined_by = None;
        }
    }
    if let Some(id) = first {
        Parcel { id, location, orders: members }.put(tx);
    }
}

/// The buyer's waiting orders whose parcel a reserved order could join, oldest first. Addresses are encrypted, so the
/// caller compares them.
pub fn joinable_orders(view: &dyn View, order: &Order, country: Country) -> Result<Vec<Order>, FatalError> {
    if order.status != Status::Reserved {
        return Ok(Vec::new());
    }
    let Some(drop) = drops::get(view, order.drop_id)?.filter(Drop::has_cart) else { return Ok(Vec::new()) };
    let drop_ids = drops_shipped_with(view, &drop)?;
    let newest = table::of_buyer(view, order.buyer_id, None, ORDERS_SEARCHED)?;
    let has_stored_parcels = Feature::Parcels.is_active(view)?;

    let mut joinable = Vec::new();
    for other in newest.into_iter().rev() {
        if !is_wanted(&other) || other.ships_with().is_some() && !has_stored_parcels {
            continue;
        }
        let first = other.ships_with().map(|id| linked(view, id)).transpose()?;
        if can_join(view, order, &drop_ids, country, first.as_ref().unwrap_or(&other))? {
            joinable.push(other);
        }
    }
    Ok(joinable)
}

/// The drops whose parcels an order of this one can join. To buyers, a drop and its early access are one sale.
fn drops_shipped_with(view: &dyn View, drop: &Drop) -> Result<Vec<DropId>, FatalError> {
    match drop.linked_drop_id() {
        Some(linked_id) if Feature::ShipmentLines.is_active(view)? => Ok(vec![drop.id, linked_id]),
        _ => Ok(vec![drop.id]),
    }
}

/// The other orders in the parcel of this one, in any status, as they have joined.
pub fn same_parcel(view: &dyn View, order: &Order) -> Result<Vec<Order>, FatalError> {
    match Parcel::of(view, order)? {
        Some(parcel) => parcel.others(view, order.id),
        None => Ok(Vec::new()),
    }
}

/// Checks before a payment that the order's postage is what it adds to its parcel now, and will still be when it is paid.
///
/// Rejects, in this order: `ParcelClosed`, `ParcelBusy`.
pub(crate) fn ensure_parcel_open(view: &dyn View, order: &Order) -> Result<(), ApplyError> {
    ensure(!has_outdated_postage(view, order)?, Rejection::ParcelClosed)?;
    if order.ships_with().is_none() || !Feature::Parcels.is_active(view)? {
        return Ok(());
    }

    // Counting on a payment that then fails would charge too little, and ignoring one that succeeds too much.
    let mut once_paid = share(view, order)?;
    for other in same_parcel(view, order)? {
        if other.status == Status::Paying {
            once_paid.postage_paid += postage_of(&other);
            once_paid.others.push(other);
            ensure(postage_with(view, order, &once_paid)? == postage_of(order), Rejection::ParcelBusy)?;
        }
    }
    Ok(())
}

/// Whether a reserved order was billed for a parcel that has left or changed since.
fn has_outdated_postage(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    if has_closed_parcel(view, order)? {
        return Ok(true);
    }
    if order.ships_with().is_none() || !Feature::Parcels.is_active(view)? {
        return Ok(false);
    }
    Ok(postage_with(view, order, &share(view, order)?)? != postage_of(order))
}

fn postage_with(view: &dyn View, order: &Order, share: &ParcelShare) -> Result<u64, FatalError> {
    let mut billed = order.clone();
    if let Some(drop) = drops::get(view, order.drop_id)? {
        billed.update_bill(&drop, Terms::Kept, share);
    }
    Ok(postage_of(&billed))
}

/// Rejects: `NotFound` (also for other buyers). Emits nothing.
pub(super) fn leave_closed(tx: &mut Tx, entry: &Entry, command: LeaveParcel) -> Result<Order, ApplyError> {
    let order = table::get(tx, command.order_id)?.filter(|order| order.buyer_id == command.buyer_id);
    let mut order = order.ok_or(Rejection::NotFound)?;
    if order.status == Status::Reserved && (order.has_waiting_code() || has_outdated_postage(tx, &order)?) {
        update_postage(tx, entry, &mut order)?;
        order.version = entry.index;
        table::put(tx, &order);
    }
    Ok(order)
}

/// Takes an unpaid order out of the parcel that it has joined, and leaves its postage as it is. The caller stores the
/// order.
pub(super) fn leave(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    let Some(first) = order.shipping.as_mut().and_then(|shipping| shipping.ships_with.take()) else { return Ok(()) };
    if !tx.has(Feature::Parcels) {
        return version_6::leave(tx, entry, order.id, first);
    }

    if let Some(mut parcel) = Parcel::of(tx, &linked(tx, first)?)? {
        parcel.orders.retain(|member| member.id != order.id);
        parcel.put(tx);
    }
    Ok(())
}

/// Returns `first` if the order has joined its parcel.
fn join(
    tx: &mut Tx,
    entry: &Entry,
    order: &Order,
    country: Country,
    first: OrderId,
) -> Result<Option<OrderId>, FatalError> {
    let Some(drop) = drops::get_cached(tx, order.drop_id)?.filter(|drop| drop.has_cart()) else { return Ok(None) };
    let drop_ids = drops_shipped_with(tx, &drop)?;
    let Some(found) = table::get(tx, first)? else { return Ok(None) };
    if !can_join(tx, order, &drop_ids, country, &found)? {
        return Ok(None);
    }

    if !tx.has(Feature::Parcels) {
        version_6::join(tx, entry, order.id, found);
    } else if let Some(mut parcel) = Parcel::of(tx, &found)? {
        parcel.orders.push(ParcelOrder { id: order.id, postage_paid: 0 });
        parcel.put(tx);
    }
    Ok(Some(first))
}

fn can_join(
    view: &dyn View,
    order: &Order,
    drop_ids: &[DropId],
    country: Country,
    first: &Order,
) -> Result<bool, FatalError> {
    if first.buyer_id != order.buyer_id || !drop_ids.contains(&first.drop_id) || first.ships_with().is_some() {
        return Ok(false);
    }
    if !Feature::Parcels.is_active(view)? {
        return Ok(version_6::takes(first, order, country));
    }

    let Some(parcel) = Parcel::of(view, first)? else { return Ok(false) };
    let has_room = parcel.orders.iter().filter(|member| member.id != order.id).count() <= JOINED_MAX;
    Ok(has_room && parcel.location.country == country && is_open(view, first)?)
}

/// Whether the parcel that is named for this order has yet to leave, with any paid order in it.
fn is_open(view: &dyn View, first: &Order) -> Result<bool, FatalError> {
    if !Feature::Parcels.is_active(view)? {
        return Ok(version_6::is_open(first));
    }
    if first.is_fully_shipped() {
        return Ok(false);
    }
    Ok(is_wanted(first) || same_parcel(view, first)?.iter().any(is_wanted))
}

/// Whether an order is paid, and has units to ship from which its buyer has not withdrawn.
fn is_wanted(order: &Order) -> bool {
    let is_wholly_withdrawn = order.withdrawn_at.is_some() && order.lines().all(|line| line.withdrawn_units == 0);
    if order.status != Status::Confirmed || order.shipping.is_none() || is_wholly_withdrawn {
        return false;
    }
    order.lines().any(|line| line.units_to_deliver() > line.withdrawn_units.saturating_sub(line.refunded_units))
}

fn has_closed_parcel(view: &dyn View, order: &Order) -> Result<bool, FatalError> {
    let Some(first) = order.ships_with() else { return Ok(false) };
    Ok(!is_open(view, &linked(view, first)?)?)
}

fn postage_of(order: &Order) -> u64 {
    order.shipping.as_ref().map_or(0, |shipping| shipping.postage)
}

fn linked(view: &dyn View, id: OrderId) -> Result<Order, FatalError> {
    table::get_indexed(view, Some(id.bytes()))
}

#[cfg(test)]
mod tests;
