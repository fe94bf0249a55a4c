//! Goes through the orders of a drop or a buyer, newest first, as far as the budget of a tick allows.

use super::Order;
use super::table::{self, Position};
use crate::foundation::budget::Meter;
use crate::foundation::transaction::Tx;
use crate::{AccountId, DropId, FatalError, Feature, OrderId};

/// How far one step has got.
pub(crate) struct Swept<P> {
    /// The used budget. The last order may have exceeded it.
    pub cost: usize,
    /// The last order, if the budget is used up. Without it there are no more orders.
    pub stopped_at: Option<P>,
}

/// The budget that it takes to read and change an order.
pub(crate) fn cost(tx: &Tx, order: &Order) -> usize {
    if tx.has(Feature::BoundedEntries) { order.lines().count() } else { 1 }
}

/// Visits the orders of a drop that are older than `before`. The budget is at least 1. Earlier writes are flushed.
pub(crate) fn sweep_drop(
    tx: &mut Tx,
    drop: DropId,
    before: Option<Position>,
    budget: usize,
    visit: impl FnMut(&mut Tx, Order) -> Result<(), FatalError>,
) -> Result<Swept<Position>, FatalError> {
    let orders = table::of_drop_within(tx, drop, before, budget, |order| cost(tx, order))?;
    sweep(tx, orders, budget, visit)
}

/// [`sweep_drop`] for the orders of a buyer.
pub(crate) fn sweep_buyer(
    tx: &mut Tx,
    buyer: AccountId,
    before: Option<OrderId>,
    budget: usize,
    visit: impl FnMut(&mut Tx, Order) -> Result<(), FatalError>,
) -> Result<Swept<OrderId>, FatalError> {
    let orders = table::of_buyer_within(tx, buyer, before, budget, |order| cost(tx, order))?;
    sweep(tx, orders.into_iter().map(|order| (order.id, order)), budget, visit)
}

fn sweep<P>(
    tx: &mut Tx,
    orders: impl IntoIterator<Item = (P, Order)>,
    budget: usize,
    mut visit: impl FnMut(&mut Tx, Order) -> Result<(), FatalError>,
) -> Result<Swept<P>, FatalError> {
    let meter = Meter::start(tx);
    let mut units = 0;
    for (position, order) in orders {
        units += cost(tx, &order);
        visit(tx, order)?;
        // Reads search all pending writes.
        tx.flush();
        if meter.cost(tx, units) >= budget {
            return Ok(Swept { cost: meter.cost(tx, units), stopped_at: Some(position) });
        }
    }
    Ok(Swept { cost: meter.cost(tx, units), stopped_at: None })
}
