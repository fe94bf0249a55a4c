//! The lines of an order: one for each item that it holds.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Money;

/// The maximum number of lines of an order.
pub const LINES_MAX: usize = 100;

/// Units of one item in an order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct OrderLine {
    /// The key of the drop's item, by which requests name the line.
    pub sku: String,
    /// The SKU that its variant, or else its product, had when it was sold. Absent if neither had one.
    pub product_sku: Option<String>,
    /// `prd_…`
    pub product_id: String,
    /// Units, including refunded ones.
    pub quantity: u32,
    pub unit_price: Money,
    /// What the order's discount code takes off all units of the line, without added tax. Absent if that is nothing.
    pub discount: Option<Money>,
    /// The units that were given up, with or without money. Absent if there are none. An order leaves out those of its
    /// full refund; sales and receipts count them.
    pub refunded_units: Option<u32>,
    /// The units that are still to be shipped or collected. Absent if there are none, and unless the order is confirmed.
    pub owed_units: Option<u32>,
    /// The units that a withdrawal notice names. Absent if it is for the whole order, or names none of this line.
    pub withdrawn_units: Option<u32>,
    /// The units that were shipped or collected, also if they were refunded afterwards. Absent if there are none.
    pub delivered_units: Option<u32>,
    /// Whether it is not shipped, unlike other lines of its order.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub no_shipping: bool,
    /// The name that the product had when it was ordered. Absent in the `lines` of an order: receipts, sales, shipping
    /// lists and `GET /v1/order_names` have it.
    pub product: Option<String>,
    /// The size or other variant, to show after `product`. Absent without one, and wherever `product` is.
    pub variant: Option<String>,
    /// The part of the price of all its units that completed and pending refunds return, without added tax. A refund of a
    /// mere amount is shared by the units that remain. Only sales have it, and only if it is not 0.
    pub refunded_amount: Option<Money>,
}

impl OrderLine {
    /// The price of one unit less its share of `discount`, rounded down.
    pub fn discounted_unit_price(&self) -> Money {
        let discount =
            self.discount.as_ref().map_or(0, |discount| discount.amount.div_ceil(self.quantity.max(1).into()));
        Money { amount: self.unit_price.amount.saturating_sub(discount), ..self.unit_price.clone() }
    }

    /// The price of all its units.
    pub fn amount(&self) -> Money {
        Money { amount: self.unit_price.amount.saturating_mul(self.quantity.into()), ..self.unit_price.clone() }
    }

    /// The units that were not refunded.
    pub fn units_left(&self) -> u32 {
        self.quantity.saturating_sub(self.refunded_units.unwrap_or_default())
    }

    /// The units that are still to be shipped or collected, in an order that is shipped or picked up.
    pub fn units_to_deliver(&self) -> u32 {
        if self.no_shipping { 0 } else { self.units_left().saturating_sub(self.delivered_units.unwrap_or_default()) }
    }
}

/// `PUT /v1/orders/{id}/lines/{sku}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct LineQuantity {
    /// The units that the line is to have; 0 removes it. All lines together have at most 1,000.
    #[schema(minimum = 0, maximum = 1_000)]
    pub quantity: u32,
}

impl LineQuantity {
    pub fn new(quantity: u32) -> Self {
        LineQuantity { quantity }
    }
}

/// Some units of one line, in a shipment, a refund or a withdrawal notice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct LineUnits {
    #[schema(min_length = 1, max_length = 64)]
    pub sku: String,
    #[schema(minimum = 1, maximum = 1_000)]
    pub units: u32,
}

impl LineUnits {
    pub fn new(sku: impl Into<String>, units: u32) -> Self {
        LineUnits { sku: sku.into(), units }
    }
}
