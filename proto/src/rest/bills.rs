//! What an order costs, and the documents that follow its receipt.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::discounts::Discount;
use super::lines::LineUnits;
use super::{Consistency, Money};

/// What an order costs. `total` is `subtotal` plus `shipping` and `overpaid`, less `reduction`, plus `tax` if that is
/// added. It is also `net` plus `tax`. Refunds do not change a bill.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Bill {
    /// One for each of the order's `lines`, in their order.
    pub lines: Vec<BillCharge>,
    /// The sum of `lines`.
    pub subtotal: Money,
    /// Absent if the order is not shipped, or has no address yet.
    pub shipping: Option<Money>,
    /// The part of `shipping` at each tax rate. Absent if it costs nothing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub shipping_parts: Vec<BillCharge>,
    /// The amount of `discount`, and what the seller bears after changing the address or the rates of the paid order so that
    /// it costs more.
    pub reduction: Option<Money>,
    /// Present if the order has a discount code.
    pub discount: Option<Discount>,
    /// What the buyer has paid too much, if it costs less after such a change. It has the rate 0.
    pub overpaid: Option<Money>,
    /// Whether tax is added to prices and shipping. Otherwise they include it.
    pub tax_added: bool,
    /// Each rate, the highest first. Empty if the seller states no tax.
    pub taxes: Vec<TaxAtRate>,
    pub net: Money,
    pub tax: Money,
    pub total: Money,
    /// `ord_…`: the buyer's earlier order whose parcel this one joins.
    pub ships_with: Option<String>,
    /// The value of the items that would make shipping free. Only in `GET /v1/orders/{id}/bill`, before the payment.
    pub missing_for_free_shipping: Option<Money>,
    /// The shipping cost that the earlier orders in its parcel get back once this one is paid, because together they reach
    /// the sum for free shipping. Only in `GET /v1/orders/{id}/bill`, before the payment.
    pub free_shipping_refund: Option<Money>,
    /// `true` if the seller has a discount code for the order's drop, even one that is used up or over. Only in
    /// `GET /v1/orders/{id}/bill`, while the order is reserved.
    pub takes_discount_code: Option<bool>,
}

impl Bill {
    /// The part of `reduction` that is not the discount, if there is one.
    pub fn borne_by_seller(&self) -> Option<Money> {
        let reduction = self.reduction.as_ref()?;
        let amount = reduction.amount.saturating_sub(self.discount_amount());
        (amount > 0).then(|| Money { amount, ..reduction.clone() })
    }

    /// `subtotal` less the discount.
    pub fn discounted_subtotal(&self) -> Money {
        Money { amount: self.subtotal.amount.saturating_sub(self.discount_amount()), ..self.subtotal.clone() }
    }

    fn discount_amount(&self) -> u64 {
        self.discount.as_ref().map_or(0, |discount| discount.amount.amount)
    }
}

/// A line of an order, or a part of its shipping cost.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct BillCharge {
    /// As it is priced: with included tax, and without added tax.
    pub amount: Money,
    /// Absent if the seller states no tax.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// Its share of the tax at that rate.
    pub tax: Money,
}

/// All that is taxed at one rate. The tax is rounded once for each rate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct TaxAtRate {
    /// `0` for what is not taxed.
    #[schema(example = "19")]
    pub percent: String,
    pub net: Money,
    pub tax: Money,
}

impl TaxAtRate {
    /// Whether the rate is above 0.
    pub fn is_taxed(&self) -> bool {
        self.percent != "0"
    }
}

/// Another delivery than the one that an unpaid order has.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReadBill {
    /// As if it were shipped to this country.
    #[param(example = "US")]
    pub country: Option<String>,
    /// With `country`: the code of a state or province.
    #[param(example = "CA")]
    pub region: Option<String>,
    /// With `country`: whether it goes to the address that the order has, or else to the buyer's latest one. It can then
    /// join a parcel to that address.
    pub known_address: Option<bool>,
    /// In place of `country`: as if it were picked up.
    pub pickup: Option<bool>,
    /// `linearizable` by default.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

/// The document of a completed refund.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct CreditNote {
    /// Runs without gaps for each seller.
    #[schema(example = "C-3")]
    pub number: String,
    /// In the seller's time zone.
    #[schema(format = Date)]
    pub date: String,
    /// The `number` of the refund in the order's `payment`.
    pub refund: u32,
    pub amount: Money,
    /// The units that were refunded. Empty for a mere amount.
    pub lines: Vec<LineUnits>,
    /// The part of `amount` that is shipping cost, if any.
    pub shipping: Option<Money>,
    /// The part of `amount` that was `overpaid` after a change of address or rates, if any.
    pub overpaid: Option<Money>,
    /// What went back at each rate, without `overpaid`, whose tax is in a correction. Empty if the seller states no tax.
    pub taxes: Vec<TaxAtRate>,
    /// The day on which it became void, because the money did not reach the buyer. The next attempt gets a new one.
    #[schema(format = Date)]
    pub void_since: Option<String>,
    /// Present if the order has moved to another place since.
    pub former_place: Option<FormerPlace>,
}

/// Where an order was to go when a document was issued. The rest of that address is not kept.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct FormerPlace {
    #[schema(example = "US")]
    pub country: String,
    /// The code of the state or province, if the order had one on record.
    pub region: Option<String>,
}

/// Tax that has moved to another place or rate since the payment, by a change of the address, the rates or an item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ReceiptCorrection {
    /// In the seller's time zone.
    #[schema(format = Date)]
    pub date: String,
    /// What is taken away comes first. Their `net` and `tax` add up to 0, less what becomes `overpaid`.
    pub changes: Vec<TaxChange>,
}

/// What a correction adds at one place and rate, in minor units. It is negative for what is taken away.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct TaxChange {
    /// Absent if the order is not shipped.
    pub country: Option<String>,
    pub region: Option<String>,
    pub percent: String,
    pub net: i64,
    pub tax: i64,
}
