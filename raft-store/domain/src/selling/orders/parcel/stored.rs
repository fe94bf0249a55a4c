//! The row of a parcel.
//!
//! It is written when an order joins or a refund is made, so that an ordinary purchase costs no further row. Until then
//! the orders say all there is to know, also those that were linked at an earlier state version.

use minicbor::{Decode, Encode};

use super::linked;
use crate::foundation::transaction::Tx;
use crate::selling::orders::Order;
use crate::storage::{keys, rows};
use crate::{FatalError, Location, OrderId, View};

/// Orders of one buyer that are shipped together.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Parcel {
    /// The id of its first order, which the others have in `ships_with`. It stays when that order is refunded.
    #[n(0)]
    pub id: OrderId,
    /// Where it goes. The rest of the address is encrypted for each order, with that order's note and retention.
    #[n(1)]
    pub location: Location,
    /// In the order in which they have joined, also unpaid ones.
    #[n(2)]
    pub orders: Vec<ParcelOrder>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct ParcelOrder {
    #[n(0)]
    pub id: OrderId,
    /// The postage that was paid and not refunded, in minor units and without added tax.
    #[n(1)]
    pub postage_paid: u64,
}

impl Parcel {
    /// The parcel of an order; `None` until it has an address.
    pub fn of(view: &dyn View, order: &Order) -> Result<Option<Parcel>, FatalError> {
        let Some(location) = order.location() else { return Ok(None) };
        let id = order.ships_with().unwrap_or(order.id);
        if let Some(stored) = rows::read_row(view, &key(id), "a parcel")? {
            return Ok(Some(stored));
        }

        let earlier = order.ships_with().map(|id| linked(view, id)).transpose()?;
        let first = earlier.as_ref().unwrap_or(order);
        let mut orders = vec![ParcelOrder::without_row(first)];
        for later in first.joined_by() {
            orders.push(ParcelOrder::without_row(&linked(view, *later)?));
        }
        Ok(Some(Parcel { id, location, orders }))
    }

    /// Reads all its orders but one.
    pub(super) fn others(&self, view: &dyn View, own: OrderId) -> Result<Vec<Order>, FatalError> {
        self.orders.iter().filter(|member| member.id != own).map(|member| linked(view, member.id)).collect()
    }

    pub fn postage_paid_by(&self, order: OrderId) -> u64 {
        self.orders.iter().find(|member| member.id == order).map_or(0, |member| member.postage_paid)
    }

    pub(super) fn put(&self, tx: &mut Tx) {
        tx.put(key(self.id), self);
    }

    pub(super) fn delete(&self, tx: &mut Tx) {
        tx.delete(key(self.id));
    }
}

impl ParcelOrder {
    fn without_row(order: &Order) -> Self {
        // An earlier state version has made that refund, and may have returned postage with it. Later orders then get no
        // credit, and pay what they add.
        let has_refunded_units = order.units_left() < order.units();
        let postage_paid = if order.status.is_paid() && !has_refunded_units { super::postage_of(order) } else { 0 };
        ParcelOrder { id: order.id, postage_paid }
    }
}

fn key(id: OrderId) -> [u8; 17] {
    keys::of_id(keys::PARCEL, id.bytes())
}
