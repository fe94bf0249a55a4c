//! Receipts.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::rest::Money;
use crate::rest::destinations::AddedTax;
use crate::rest::lines::OrderLine;

impl OrderLine {
    /// What it is in running text: `Hoodie (M)`. Its sku where it has no names.
    pub fn name(&self) -> String {
        match (&self.product, &self.variant) {
            (Some(product), Some(variant)) => format!("{product} ({variant})"),
            (Some(product), None) => product.clone(),
            (None, _) => self.sku.clone(),
        }
    }
}

/// `GET /v1/orders/{id}/receipt`. `product`, `sku`, `quantity` and `unit_price` describe the first of its `lines`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Receipt {
    /// `ord_…`
    pub order_id: String,
    /// As the seller has written it for receipts: name, address, tax number.
    pub seller: String,
    /// The name of the product.
    pub product: String,
    pub sku: String,
    /// Units that were bought.
    pub quantity: u32,
    pub unit_price: Money,
    /// Null if the order needs no shipping.
    #[schema(required)]
    pub postage: Option<Money>,
    /// What was charged.
    pub amount: Money,
    /// The refunded part of it.
    pub refunded: Money,
    #[schema(format = DateTime)]
    pub paid_at: String,
    /// The time zone of the seller, in which `paid_at` has the day of the purchase: the drop's time zone, or `UTC`.
    pub time_zone: String,
    /// The rate that the seller has set, as in `19`; null without one.
    #[schema(required)]
    pub tax_percent: Option<String>,
    /// The tax in what was not refunded; null if the seller has set no rate.
    #[schema(required)]
    pub tax: Option<Money>,
    /// What was charged as tax, if the drop adds it to its prices.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub added_tax: Option<AddedTax>,
    /// All lines, with their names. Together with `postage` and `added_tax` they add up to `amount`. Servers before 0.4.0
    /// send none.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<OrderLine>,
    /// The title of its drop, if that has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drop_title: Option<String>,
}
