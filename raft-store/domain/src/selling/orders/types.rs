//! The stored row and its limit.

use minicbor::{Decode, Encode};

use super::{Bill, Metadata, StoredLine};
use crate::selling::claims::Claims;
use crate::selling::discounts::AppliedCode;
use crate::selling::drops::Slot;
use crate::{AccountId, Country, DropId, Location, Money, OrderId, ProductId, Region, Timestamp, Unshipped};

/// The maximum number of units of an order, in all its lines.
pub const QUANTITY_MAX: u32 = 1_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
#[cbor(index_only)]
pub enum Status {
    #[n(0)]
    Reserved,
    #[n(1)]
    Confirmed,
    #[n(2)]
    Cancelled,
    #[n(3)]
    Expired,
    /// The payment was started; the units stay held until its result is known.
    #[n(4)]
    Paying,
    /// The payment failed.
    #[n(5)]
    Failed,
    /// The full refund was requested.
    #[n(6)]
    Refunding,
    #[n(7)]
    Refunded,
}

impl Status {
    /// Whether the order was paid or is free, even if it was refunded since.
    pub fn is_paid(self) -> bool {
        matches!(self, Status::Confirmed | Status::Refunding | Status::Refunded)
    }

    /// Whether the order will not change by itself any more.
    pub fn is_final(self) -> bool {
        !matches!(self, Status::Reserved | Status::Paying | Status::Refunding)
    }
}

/// `product_id`, `sku`, `product_sku`, `quantity`, `unit_price`, `no_shipping` and the `_units` fields are those of the
/// first line: read [`Order::lines`] instead.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Order {
    #[n(0)]
    pub id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub drop_id: DropId,
    #[n(3)]
    pub product_id: ProductId,
    #[n(4)]
    pub sku: String,
    #[n(5)]
    pub quantity: u32,
    #[n(6)]
    pub unit_price: Money,
    #[n(7)]
    pub status: Status,
    #[n(8)]
    pub created_at: Timestamp,
    /// When the hold ends without a payment and without an outage. Changes only if the time is set back.
    #[n(9)]
    pub hold_expires_at: Timestamp,
    /// The log index of the entry that placed it.
    #[n(10)]
    pub placed_index: u64,
    /// The log index of the last change.
    #[n(11)]
    pub version: u64,
    /// When the hold ends since a payment was started, or an outage has extended it.
    #[n(12)]
    pub extended_to: Option<Timestamp>,
    /// Present if it needs a parcel.
    #[n(13)]
    pub shipping: Option<Box<Shipping>>,
    /// Units that were refunded while the order stayed confirmed.
    #[n(14)]
    pub refunded_units: Option<u32>,
    /// Those of them that are for sale again.
    #[n(15)]
    pub restocked_units: Option<u32>,
    /// Its mailbox and its card, while its units count against them. Never sent to clients.
    #[n(16)]
    pub claims: Option<Box<Claims>>,
    /// When a withdrawal notice was received, unless the buyer revoked it.
    #[n(17)]
    pub withdrawn_at: Option<Timestamp>,
    /// Present if it is picked up, and then `shipping` is absent.
    #[n(18)]
    pub pickup: Option<Box<Pickup>>,
    /// The lines after the first; absent without any.
    #[n(19)]
    pub more_lines: Option<Vec<StoredLine>>,
    /// The units that a withdrawal notice names, if it is not for the whole order.
    #[n(20)]
    pub withdrawn_units: Option<u32>,
    /// The line that it was placed with, once the first line has changed: see [`Order::as_first_held`].
    #[n(21)]
    pub placed_line: Option<Box<StoredLine>>,
    /// What it counts against until its hold ends. Never sent to clients.
    #[n(22)]
    pub unpaid: Option<Box<super::Unpaid>>,
    /// The units that were shipped or collected.
    #[n(23)]
    pub delivered_units: Option<u32>,
    /// Whether the item needs no shipping. Absent for `false`.
    #[n(24)]
    pub no_shipping: Option<Unshipped>,
    /// The rate of the tax that is added to its units and its postage, in thousandths of a percent. Absent if prices include
    /// the tax, if the rate is 0, and while the address is missing. Beside a stored bill it is the
    /// highest rate that was charged.
    #[n(25)]
    pub added_tax_rate: Option<u32>,
    /// Absent without any key.
    #[n(26)]
    pub metadata: Option<Box<Metadata>>,
    /// Read it through [`Order::bill`].
    #[n(27)]
    pub stored_bill: Option<Box<Bill>>,
    /// The guest that has placed it, if an account has taken it over.
    #[n(28)]
    pub placed_by: Option<Box<AccountId>>,
    /// An order with a code always stores its bill.
    #[n(29)]
    pub discount: Option<Box<AppliedCode>>,
    #[n(31)]
    pub product_sku: Option<String>,
}

/// The pickup of an order. The buyer's name is stored in place of an address.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Pickup {
    /// Absent until the buyer has chosen one. A copy: ticks move a paid order when the drop's slots change.
    #[n(0)]
    pub slot: Option<Slot>,
    #[n(1)]
    pub collected_at: Option<Timestamp>,
    /// When the seller stopped waiting for the buyer. Its units stay sold, and its money stays paid.
    #[n(2)]
    pub no_show_at: Option<Timestamp>,
}

/// The parcel of an order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Shipping {
    /// Absent until the buyer has given an address.
    #[n(0)]
    pub country: Option<Country>,
    /// In minor units; part of the charge.
    #[n(1)]
    pub postage: u64,
    /// When the first parcel was sent.
    #[n(2)]
    pub shipped_at: Option<Timestamp>,
    /// The buyer's earlier order whose parcel this one joins, at the rate for further units.
    #[n(3)]
    pub ships_with: Option<OrderId>,
    /// The orders whose `ships_with` is this one, also unpaid ones; absent without any. Only state versions 5 and 6
    /// keep it up to date: read [`Parcel`](super::Parcel).
    #[n(4)]
    pub joined_by: Option<Vec<OrderId>>,
    /// Present if the drop's rates or the tax report depend on it.
    #[n(5)]
    pub region: Option<Region>,
}

impl Order {
    /// Its buyer when it was placed.
    pub(super) fn first_buyer_id(&self) -> AccountId {
        self.placed_by.as_deref().copied().unwrap_or(self.buyer_id)
    }

    /// When the hold ends.
    pub fn held_until(&self) -> Timestamp {
        self.extended_to.unwrap_or(self.hold_expires_at)
    }

    /// Where its parcel goes, once the buyer has given an address.
    pub fn location(&self) -> Option<Location> {
        let shipping = self.shipping.as_ref()?;
        Some(Location { country: shipping.country?, region: shipping.region })
    }

    /// Whether it cannot be paid before the buyer gives an address.
    pub fn needs_address(&self) -> bool {
        self.shipping.as_ref().is_some_and(|shipping| shipping.country.is_none())
    }

    /// The order whose parcel this one joins.
    pub fn ships_with(&self) -> Option<OrderId> {
        self.shipping.as_ref()?.ships_with
    }

    /// The orders that have joined its parcel before state version 7, also unpaid ones.
    pub fn joined_by(&self) -> &[OrderId] {
        self.shipping.as_ref().and_then(|shipping| shipping.joined_by.as_deref()).unwrap_or_default()
    }

    /// When it is picked up, once the buyer has chosen that.
    pub fn slot(&self) -> Option<Slot> {
        self.pickup.as_ref()?.slot
    }

    pub fn collected_at(&self) -> Option<Timestamp> {
        self.pickup.as_ref()?.collected_at
    }

    pub fn no_show_at(&self) -> Option<Timestamp> {
        self.pickup.as_ref()?.no_show_at
    }

    /// Whether any of its units have left the seller: shipped or collected.
    pub fn is_handed_over(&self) -> bool {
        self.is_shipped() || self.collected_at().is_some()
    }

    /// Whether a parcel was sent.
    pub fn is_shipped(&self) -> bool {
        self.shipping.as_ref().is_some_and(|shipping| shipping.shipped_at.is_some())
    }

    /// Whether a parcel was sent, and no other one follows.
    pub fn is_fully_shipped(&self) -> bool {
        self.is_shipped() && self.units_to_deliver() == 0
    }

    /// Whether it is confirmed, and its buyer has yet to pick it up.
    pub fn awaits_pickup(&self) -> bool {
        let is_closed = self.collected_at().is_some() || self.no_show_at().is_some();
        self.status == Status::Confirmed && self.pickup.is_some() && !is_closed && self.units_to_deliver() > 0
    }

    /// Whether its buyer waits for a parcel: it is reserved, paying or confirmed, and a unit is still to be shipped.
    pub fn awaits_parcel(&self) -> bool {
        matches!(self.status, Status::Reserved | Status::Paying | Status::Confirmed)
            && self.shipping.is_some()
            && self.lines().any(|line| line.units_to_deliver() > 0)
    }
}
