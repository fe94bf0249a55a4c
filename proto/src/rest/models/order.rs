//! An order.

use std::collections::BTreeMap;

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::bills::Bill;
use crate::rest::destinations::AddedTax;
use crate::rest::lines::OrderLine;
use crate::rest::orders::{OrderShipping, OrderStatus, Payment};
use crate::rest::payment_methods::{LateCharge, PaymentMethod};
use crate::rest::pickup::OrderPickup;
use crate::rest::{Money, Time, Wide};

/// An order. `product_id`, `sku`, `quantity`, `unit_price` and `refunded_units` describe the first of its `lines`.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Order {
    /// `ord_…`
    pub id: String,
    /// What the buyer sees and quotes instead of the id.
    #[schema(example = "K7M2-9QXD")]
    pub reference: Option<String>,
    /// `drp_…`
    pub drop_id: String,
    /// `prd_…`
    pub product_id: String,
    /// `usr_…`
    pub buyer_id: String,
    /// The buyer's id at the operator's own site, if that has signed them in. Absent once the account is closed.
    pub external_id: Option<String>,
    pub sku: String,
    /// Units.
    pub quantity: u32,
    /// The unit price.
    pub unit_price: Money,
    /// One for each item, in the order in which they were added. Several only in a drop with a `cart`.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<OrderLine>,
    /// The total for all lines, less the discount, including shipping and `added_tax`.
    pub amount: Money,
    /// Present if the drop adds tax at a rate above 0, once the address is known or none is needed.
    pub added_tax: Option<AddedTax>,
    /// The parts of `amount`, with each tax rate. It can be absent before the address or the pickup is set, in a drop without
    /// shipping and tax, and for old orders that stored none. `GET /v1/orders/{id}/bill` has it for every order.
    pub bill: Option<Box<Bill>>,
    /// Its discount code. An order with one always has `bill`, whose `discount` has the amount, or why it takes nothing off.
    pub discount_code: Option<String>,
    pub status: OrderStatus,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Until when units are, or were, held while the order is `reserved` or `paying`.
    #[schema(value_type = String, format = DateTime)]
    pub hold_expires_at: Time,
    /// The log index that placed it. Orders of all nodes are decided in this order.
    #[schema(value_type = String)]
    pub log_index: Wide,
    /// Absent before a payment began, and in lists. In the list of a drop's orders it is present if a part was refunded,
    /// the charge is disputed, or it was paid outside the shop.
    pub payment: Option<Payment>,
    /// The method of `payment`, once the gateway has named it. Absent for cards, and wherever `payment` is.
    pub payment_method: Option<PaymentMethod>,
    /// The version of the seller's own terms that its last payment was made under, while the order is `reserved` again.
    /// Absent otherwise, and wherever `payment` is.
    pub accepted_terms: Option<u64>,
    /// `true` if the order is `refunding` or `refunded` because its charge came after it had ended. Absent otherwise, and
    /// wherever `payment` is.
    pub paid_late: Option<bool>,
    /// Earlier attempts that the buyer approved after they were cancelled. They do not change the order's status. Absent
    /// if there are none, and wherever `payment` is.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub late_charges: Vec<LateCharge>,
    /// `true` if the drop has a limit per card and the gateway has no fingerprint for the card, so that the limit was
    /// not checked. Absent otherwise, and wherever `payment` is.
    pub card_unchecked: Option<bool>,
    /// Refunds that were given up, and that have to be retried or paid in another way. Absent if there are none, and
    /// wherever `payment` is.
    pub undeliverable_refund: Option<Money>,
    /// `true` if a refund was recorded as paid in another way. Absent otherwise, and wherever `payment` is.
    pub refunded_outside: Option<bool>,
    /// Units that were refunded while others were kept.
    pub refunded_units: Option<u32>,
    /// When a withdrawal notice was received. Absent if there is none, or if the buyer revoked it.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub withdrawn_at: Option<Time>,
    /// Absent if the order needs no shipping.
    pub shipping: Option<OrderShipping>,
    /// The code of the state or province that it is shipped to, if the drop's rates depend on that. Newer orders to
    /// Canada and the United States also have it for the tax report.
    pub shipping_region: Option<String>,
    /// `ord_…`: the buyer's earlier order whose parcel this one joins, at the rate for further units.
    pub ships_with: Option<String>,
    /// Present if it is picked up, and then `shipping` is absent.
    pub pickup: Option<OrderPickup>,
    /// Texts by key that the buyer or the creator has attached. Absent without any.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[builder(default)]
    pub metadata: BTreeMap<String, String>,
    /// The drop's current message for buyers, only in `GET /v1/orders/{id}` while the order is `confirmed`. Absent
    /// after a lost dispute, and while the drop is cancelled or taken down.
    pub message_after_payment: Option<String>,
    /// Only when the drop's creator reads a `confirmed` order, and only while the buyer's account is open. An API key
    /// needs the scope `fulfil`.
    pub buyer_email: Option<String>,
}

impl Order {
    /// Whether its buyer has paid the seller outside the shop. It is `false` wherever `payment` is absent.
    pub fn is_paid_outside(&self) -> bool {
        self.payment.as_ref().is_some_and(|payment| payment.reference.is_some())
    }
}
