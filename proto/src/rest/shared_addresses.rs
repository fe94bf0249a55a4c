//! Orders that go to the same address, and refunding several orders at once.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::delivery::Address;
use super::{Money, Time};

/// The most orders that a group lists, and that are refunded at once.
pub const ORDERS_MAX: usize = 200;

/// Paid orders with the same country, postal code and house number, and a similar street. Their buyers may
/// well be different people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SharedAddress {
    /// At least 2.
    pub order_count: u64,
    /// The number of accounts that have placed them.
    pub account_count: u64,
    /// Whether they together exceed the limit per customer of a drop, or of a product in it.
    #[serde(default)]
    #[builder(default)]
    pub over_limit: bool,
    /// At most 200: first those that were not shipped, each kind oldest first.
    pub orders: Vec<SharedAddressOrder>,
}

/// One of several orders to an address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SharedAddressOrder {
    pub order_id: String,
    pub buyer_id: String,
    /// Of the first line.
    pub sku: String,
    /// The units of the first line that were not refunded.
    pub quantity: u32,
    /// All lines, with their names.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<super::lines::OrderLine>,
    #[schema(value_type = String)]
    pub ordered_at: Time,
    /// Null until it is shipped.
    #[schema(value_type = Option<String>, required)]
    pub shipped_at: Option<Time>,
    /// As the buyer wrote it.
    pub address: Address,
    /// `drp_…`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drop_id: Option<String>,
    /// As it was when the order was placed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub product_name: Option<String>,
}

/// Orders that are to be refunded in full, or in which one item is.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct BulkRefundRequest {
    #[schema(min_items = 1, max_items = 200)]
    pub order_ids: Vec<String>,
    /// Only says what would be refunded.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub dry_run: bool,
    /// The `amount` of the dry run. Nothing is refunded if the sum would be more. Required unless `dry_run` is true.
    pub max_amount: Option<Money>,
    /// Refunds only the units of this item, also those that were shipped or collected.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// `prd_…`: as `sku`, for all variants of a product.
    pub product_id: Option<String>,
    /// Whether the units can be sold again, unless their buyer has got some of them. When absent, `true` for whole orders,
    /// and `false` with `sku` or `product_id`.
    pub restock: Option<bool>,
}

impl BulkRefundRequest {
    /// Asks what refunding these orders would cost.
    pub fn dry_run(order_ids: Vec<String>) -> Self {
        BulkRefundRequest { order_ids, dry_run: true, max_amount: None, sku: None, product_id: None, restock: None }
    }

    /// Refunds these orders, for at most this sum.
    pub fn new(order_ids: Vec<String>, max_amount: Money) -> Self {
        BulkRefundRequest { dry_run: false, max_amount: Some(max_amount), ..BulkRefundRequest::dry_run(order_ids) }
    }

    /// Refunds only the lines with this sku and product, as far as these are given.
    pub fn of_item(self, sku: Option<String>, product_id: Option<String>) -> Self {
        BulkRefundRequest { sku, product_id, ..self }
    }

    pub fn with_restock(self, restock: bool) -> Self {
        BulkRefundRequest { restock: Some(restock), ..self }
    }
}

/// The refunds that were requested, or in a dry run would be.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct BulkRefund {
    pub order_ids: Vec<String>,
    /// Their sum, including shipping.
    pub amount: Money,
    /// The units that are refunded. Those of a whole order are restocked when its refund is completed.
    pub units: u64,
    pub skipped: Vec<SkippedOrder>,
}

/// An order that is not refunded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct SkippedOrder {
    pub order_id: String,
    /// A human-readable reason.
    pub detail: String,
}
