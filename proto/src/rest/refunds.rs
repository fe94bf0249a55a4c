//! Refunds of units, of the shipping cost or of any amount, and their sums.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Money;
use super::bills::TaxAtRate;
use super::lines::LineUnits;

/// What is to be refunded: units, the shipping cost or an amount. Without any of them, all that is left.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, bon::Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct QuoteRefund {
    /// Units, at their price. Until the order is shipped, the last ones include the shipping cost.
    #[param(maximum = 1_000)]
    pub units: Option<u32>,
    /// In place of `units`: the units of each of the order's `lines`, in their order and separated by commas.
    #[param(example = "0,1,0")]
    pub line_units: Option<String>,
    /// Whether the shipping cost is refunded.
    pub shipping: Option<bool>,
    /// Whether the units include what shipping costs less without them, as far as they were not shipped.
    pub shipping_share: Option<bool>,
    /// In place of `shipping` and `shipping_share`: a part of the shipping cost with its tax, in minor units.
    pub shipping_amount: Option<u64>,
    /// Any amount, in minor units; not together with shipping. With units it replaces their price, and can be 0. Alone it
    /// leaves all units owed, unless it is all the money that is left and the buyer keeps units that were paid for.
    pub amount: Option<u64>,
    /// With units and `amount`: the buyer keeps the units, and the amount comes off their price, at their tax rate.
    pub keep_units: Option<bool>,
}

/// A refund of units, of the shipping cost or of an amount. Without any of them, of all that is left.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewRefund {
    /// Units, at their price. Until the order is shipped, the last ones include the shipping cost.
    #[schema(maximum = 1_000)]
    pub units: Option<u32>,
    /// In place of `units`, which an order with several lines takes only for all that are left.
    #[schema(max_items = 100)]
    pub lines: Option<Vec<LineUnits>>,
    /// Whether the shipping cost is refunded.
    pub shipping: Option<bool>,
    /// Whether the units include what shipping costs less without them, as far as they were not shipped.
    pub shipping_share: Option<bool>,
    /// In place of `shipping` and `shipping_share`: a part of the shipping cost with its tax, in minor units.
    pub shipping_amount: Option<u64>,
    /// Any amount, in minor units; not together with shipping. With units it replaces their price, and can be 0. Alone it
    /// leaves all units owed, unless it is all the money that is left and the buyer keeps units that were paid for.
    pub amount: Option<u64>,
    /// With units and `amount`: the buyer keeps the units, and the amount comes off their price, at their tax rate.
    pub keep_units: Option<bool>,
    /// Whether the refunded units can be bought again. Refused if any of them was shipped or collected.
    pub restock: Option<bool>,
    /// `true`: as `restock`, and those of the units that were shipped or collected are back with the seller. They no
    /// longer count against the buyer's limits.
    pub returned: Option<bool>,
    /// With `restock` or `returned`: whether a `came_back` on the shelf has recorded these units already, so that they are
    /// not counted again. Send it if the quote has `may_have_come_back`. Without it, the shelf then keeps the lower count
    /// and gets `needs_check`.
    pub came_back: Option<bool>,
    /// The `refundable` of the quote, in minor units. If it has changed, nothing is refunded.
    pub expected_refundable: Option<u64>,
    /// The `amount` of the quote, in minor units. If it has changed, nothing is refunded.
    pub expected_amount: Option<u64>,
}

/// Money that was returned to the buyer without the gateway.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OutsideRefund {
    /// The order's `undeliverable_refund`, in minor units. If that has changed, nothing is recorded.
    pub amount: u64,
}

/// What a refund would be.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct RefundQuote {
    /// What the buyer would get back.
    pub amount: Money,
    /// The units that would count as refunded.
    pub units: u32,
    /// The part of `amount` that is shipping cost.
    pub shipping: Money,
    /// What has no completed or pending refund yet.
    pub refundable: Money,
    /// The part of the price of the units that is not in `amount`, because earlier refunds by amount have returned it.
    pub already_refunded: Option<Money>,
    /// The shipping cost that is not in `amount`, because other orders in the same parcel still need it.
    pub kept_shipping: Option<Money>,
    /// If the refund takes a parcel below its sum for free shipping: the postage of what the buyer keeps, without added tax.
    /// It is not deducted.
    pub ended_free_shipping: Option<Money>,
    /// Whether the order would end, because neither money nor units would be left of it.
    pub is_full: bool,
    /// Whether `restock` would be accepted.
    pub can_restock: bool,
    /// Whether an earlier `came_back` on the shelf may have been for these units.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub may_have_come_back: bool,
    /// What would go back at each tax rate. Absent unless the order has several.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub taxes: Vec<TaxAtRate>,
}
