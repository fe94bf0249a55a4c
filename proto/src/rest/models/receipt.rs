//! Receipts.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::rest::Money;
use crate::rest::Time;
use crate::rest::bills::{Bill, CreditNote, FormerPlace, ReceiptCorrection};
use crate::rest::destinations::AddedTax;
use crate::rest::lines::OrderLine;
use crate::rest::payment_methods::PaymentMethod;
use crate::rest::seller_details::OwnTerms;
use crate::rest::swaps::Swap;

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
    /// As the seller had written it at the time of the order: name, address, tax number.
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
    #[schema(value_type = String, format = DateTime)]
    pub paid_at: Time,
    /// The time zone of the seller, in which `paid_at` has the day of the purchase: the drop's time zone, or `UTC`.
    pub time_zone: String,
    /// The rate that the seller has set, as in `19`; null without one. With several rates, the highest of the lines. It
    /// follows `corrections`.
    #[schema(required)]
    pub tax_percent: Option<String>,
    /// The tax of all rates in what was not refunded, after `corrections`; null if the seller has set no rate.
    #[schema(required)]
    pub tax: Option<Money>,
    /// What was charged as tax, if the drop adds it to its prices.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub added_tax: Option<AddedTax>,
    /// All lines, with their names. Less their `discount`, and with `postage` and `added_tax`, they add up to `amount`.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<OrderLine>,
    /// The title of its drop, if that has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drop_title: Option<String>,
    /// Runs without gaps for each seller. Absent for free orders and for old, unnumbered ones, which go by `order_id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "R-12")]
    pub number: Option<String>,
    /// The day under which the seller's books have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub date: Option<String>,
    /// Absent for free orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<PaymentMethod>,
    /// As it was paid, with each rate. It never changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bill: Option<Bill>,
    /// The lines of `bill`, if the seller has corrected the order since. `lines` are as `swaps` have left them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paid_lines: Option<Vec<OrderLine>>,
    /// Oldest first. Old, unnumbered refunds and lost disputes have none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub credit_notes: Vec<CreditNote>,
    /// Oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub corrections: Vec<ReceiptCorrection>,
    /// Oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub swaps: Vec<Swap>,
    /// Present if the order has moved to another place since the payment. Its present address is then not the receipt's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub former_place: Option<FormerPlace>,
    /// When its address or its note was last changed after the payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub delivery_changed_at: Option<Time>,
    /// The seller's own terms that apply to the order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub own_terms: Option<OwnTerms>,
}

impl Receipt {
    /// The lines before any swap.
    pub fn lines_as_paid(&self) -> &[OrderLine] {
        self.paid_lines.as_deref().unwrap_or(&self.lines)
    }
}
