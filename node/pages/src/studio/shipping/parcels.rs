//! Finds the orders that share a parcel.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use livedrop_proto::rest::order_reference::order_reference;

use super::queue::OrderToShip;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::order::{SellerOrder, is_same_address};
use crate::studio::orders::row::{OrderRow, items_to_deliver};

/// Orders that are packed together.
pub struct Parcel {
    pub first: OrderToShip,
    pub others: Vec<OrderToShip>,
}

impl Parcel {
    pub fn orders(&self) -> impl Iterator<Item = &OrderToShip> {
        std::iter::once(&self.first).chain(&self.others)
    }

    /// With the id of its first order.
    pub fn to_row(&self, now: Timestamp) -> OrderRow {
        let references: Vec<String> = self.orders().map(|order| order_reference(&order.id)).collect();
        OrderRow {
            reference: references.join(" + "),
            items: items_to_deliver(&self.orders().flat_map(|order| order.lines.clone()).collect::<Vec<_>>()),
            warning: self.orders().find_map(|order| order.warning),
            ..self.first.to_row(now)
        }
    }
}

/// The other orders of the parcels of `orders` that are still to be shipped.
pub async fn missing(context: &RequestContext, orders: &[OrderToShip]) -> Result<Vec<OrderToShip>, PageError> {
    let mut known: BTreeSet<&String> = orders.iter().map(|order| &order.id).collect();
    let mut found = Vec::new();
    for order in orders {
        for id in &order.same_parcel {
            if !known.insert(id) {
                continue;
            }
            let other = SellerOrder::load(context, id).await?;
            if other.is_to_ship() && is_same_address(other.sale.address.as_ref(), order.address.as_ref()) {
                found.push(OrderToShip::of_sale(other.sale));
            }
        }
    }
    Ok(found)
}

/// In the order of their first orders.
pub fn group(orders: Vec<OrderToShip>) -> Vec<Parcel> {
    let (mut parcels, mut positions) = (Vec::<Parcel>::new(), BTreeMap::<String, usize>::new());
    for order in orders {
        let mut joined = order.same_parcel.iter().filter_map(|id| positions.get(id).copied());
        let position = joined.find(|at| is_same_address(parcels[*at].first.address.as_ref(), order.address.as_ref()));
        positions.insert(order.id.clone(), position.unwrap_or(parcels.len()));
        match position {
            Some(position) => parcels[position].others.push(order),
            None => parcels.push(Parcel { first: order, others: Vec::new() }),
        }
    }
    parcels
}
