//! Discount codes.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::{Money, Time};

/// The decline code of a card that has paid with the order's code before, where that is once per customer.
pub const CODE_ALREADY_USED: &str = "discount_code_already_used";

/// A discount code to create. It has one of `percent_off`, `amount_off` and `free_shipping`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewDiscountCode {
    /// What buyers type: 2 to 40 characters, in which case, blanks, accents and punctuation do not matter.
    #[schema(example = "SPRING10")]
    pub code: String,
    /// Off the items: above 0 and at most 100, with up to three decimals.
    #[schema(example = "10")]
    pub percent_off: Option<String>,
    /// Off the items together, and never more than they cost.
    pub amount_off: Option<Money>,
    pub free_shipping: Option<bool>,
    /// `drp_…`: only for this drop and its early access. Absent for all drops of the seller, except unlisted ones.
    pub drop_id: Option<String>,
    /// What the items must cost without the code.
    pub minimum: Option<Money>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// How many orders can have it. Unpaid ones count for as long as it applies to them: one for each customer, and a tenth
    /// for each network.
    #[schema(minimum = 1)]
    pub max_uses: Option<u32>,
    /// Whether an account, a mailbox and a card can each pay with it only once.
    pub once_per_customer: Option<bool>,
}

/// A discount code, as its seller sees it.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct DiscountCode {
    /// `dsc_…`
    pub id: String,
    /// In capitals, and without blanks.
    #[schema(example = "SPRING10")]
    pub code: String,
    /// `active`, `in_carts` if unpaid orders hold all uses that are left, `used_up`, `paused` after a restore, or `ended`.
    /// More may be added.
    #[schema(example = "active")]
    pub status: String,
    #[schema(example = "10")]
    pub percent_off: Option<String>,
    pub amount_off: Option<Money>,
    pub free_shipping: bool,
    /// `drp_…`. Absent if it is for all drops.
    pub drop_id: Option<String>,
    pub minimum: Option<Money>,
    /// When it ends, or was ended.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ends_at: Option<Time>,
    pub max_uses: Option<u32>,
    pub once_per_customer: bool,
    /// The paid orders that have it, except those that were refunded in full before their delivery.
    pub uses: u32,
    /// The unpaid orders to which it applies.
    pub held_uses: u32,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
}

impl DiscountCode {
    pub fn has_ended(&self) -> bool {
        self.status == "ended"
    }

    pub fn is_paused(&self) -> bool {
        self.status == "paused"
    }
}

/// The most that a discount code could take off in the seller's drops that are planned or on sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DiscountCodeQuote {
    /// One for each currency. Empty if no order in those drops could get the code.
    pub giveaways: Vec<Giveaway>,
}

/// Upper bounds, by the present stock and limits. They leave out added tax, and a rest that is too little to charge.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Giveaway {
    pub per_order: Money,
    /// The units of the order that gets `per_order`.
    pub units: u32,
    /// For all orders together. Absent if neither the uses nor the stock are limited.
    pub total: Option<Money>,
}

/// The code that a buyer has typed.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct TypedDiscountCode {
    /// Case, blanks, accents and punctuation do not matter.
    #[schema(example = "spring10")]
    pub code: String,
    /// Whether the order keeps a code that exists but does not apply, which is otherwise refused. The bill then says why, and
    /// the code applies as soon as it can.
    pub keep: Option<bool>,
}

impl TypedDiscountCode {
    /// A code that is refused unless it applies.
    pub fn new(code: impl Into<String>) -> Self {
        TypedDiscountCode { code: code.into(), keep: None }
    }

    /// A code that the order keeps, also while it does not apply.
    pub fn kept(code: impl Into<String>) -> Self {
        TypedDiscountCode { code: code.into(), keep: Some(true) }
    }
}

/// What a discount code does to an order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Discount {
    #[schema(example = "SPRING10")]
    pub code: String,
    /// What it takes off the items, without added tax. It is a part of the bill's `reduction`.
    pub amount: Money,
    /// Whether it is a code for free shipping. The bill has no shipping cost while it applies.
    pub free_shipping: bool,
    /// What the items lack of the code's minimum.
    pub missing_for_minimum: Option<Money>,
    /// Why it takes nothing off at the moment. Absent if it applies. `below_minimum`, `nothing_to_reduce`, `in_carts`,
    /// `in_other_order`, `network_share` and `paused` can pass while the order is held. The others are `used_up`,
    /// `ended`, `already_used`, `other_drop` and `other_currency`. More may be added.
    #[schema(example = "in_carts")]
    pub reason: Option<String>,
    /// `reason` in words for the buyer. Only in `GET /v1/orders/{id}/bill`, while the order is reserved.
    pub explanation: Option<String>,
}

impl Discount {
    pub fn applies(&self) -> bool {
        self.reason.is_none()
    }
}
