//! Until state version 6 a parcel was a link to its first order, which listed the others and alone kept it open.

use super::{JOINED_MAX, linked, same_parcel};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{Order, Status, table};
use crate::{Country, Entry, FatalError, Feature, OrderId};

pub(super) fn is_open(first: &Order) -> bool {
    first.status == Status::Confirmed && first.awaits_parcel() && first.withdrawn_at.is_none()
}

pub(super) fn takes(first: &Order, order: &Order, country: Country) -> bool {
    is_open(first)
        && first.shipping.as_ref().is_some_and(|shipping| shipping.country == Some(country))
        && first.joined_by().iter().filter(|id| **id != order.id).count() < JOINED_MAX
}

pub(super) fn join(tx: &mut Tx, entry: &Entry, order_id: OrderId, first: Order) {
    let joined_by = first.joined_by().iter().copied().chain([order_id]).collect();
    set_joined_by(tx, entry, first, joined_by);
}

pub(super) fn leave(tx: &mut Tx, entry: &Entry, order_id: OrderId, first: OrderId) -> Result<(), FatalError> {
    let first = linked(tx, first)?;
    let others = first.joined_by().iter().copied().filter(|id| *id != order_id).collect();
    set_joined_by(tx, entry, first, others);
    Ok(())
}

fn set_joined_by(tx: &mut Tx, entry: &Entry, mut first: Order, joined_by: Vec<OrderId>) {
    if let Some(shipping) = &mut first.shipping {
        shipping.joined_by = Some(joined_by).filter(|ids| !ids.is_empty());
    }
    table::put(tx, &Order { version: entry.index, ..first });
}

/// Makes two parcels of that of an order whose address changes: one for it and the paid orders that wait for it, and one
/// for the others.
pub(super) fn split(tx: &mut Tx, entry: &Entry, order: &mut Order) -> Result<(), FatalError> {
    let follow = |other: &Order| other.status == Status::Confirmed && other.awaits_parcel();
    let others = same_parcel(tx, order)?;
    if others.iter().all(follow) || !tx.has(Feature::ShipmentLines) {
        return Ok(());
    }
    let (mut moving, mut staying): (Vec<Order>, Vec<Order>) = others.into_iter().partition(follow);
    link(moving.iter_mut().chain([order]).collect());
    link(staying.iter_mut().collect());
    for other in moving.into_iter().chain(staying) {
        table::put(tx, &Order { version: entry.index, ..other });
    }
    Ok(())
}

/// Lets these orders join the oldest of them that was paid. Without one, each gets a parcel of its own.
fn link(orders: Vec<&mut Order>) {
    let paid = orders.iter().filter(|order| order.status.is_paid());
    let first = paid.map(|order| order.id).min();
    let later: Vec<OrderId> = orders.iter().map(|order| order.id).filter(|id| Some(*id) != first).collect();
    for order in orders {
        let is_first = first == Some(order.id);
        if let Some(shipping) = &mut order.shipping {
            shipping.ships_with = first.filter(|_| !is_first);
            shipping.joined_by = (is_first && !later.is_empty()).then(|| later.clone());
        }
    }
}
