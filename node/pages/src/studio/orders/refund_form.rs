//! What a seller asks to refund: reading the form, and the requests to the API.

use livedrop_proto::input::{parse_amount, parse_count};
use livedrop_proto::rest::orders::RefundRequest;
use livedrop_proto::rest::refunds::{NewRefund, QuoteRefund, RefundQuote};
use serde::Deserialize;

use super::order::SellerOrder;
use super::query::url;
use crate::studio::wording::translated;
use crate::{format, t, text};

/// The fields as they were typed. The confirmation sends them again.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct RefundForm {
    /// `all`, `items` or `amount`.
    pub what: String,
    pub units: String,
    pub shipping: String,
    pub amount: String,
    pub restock: String,
    /// What was left of the order when the form was shown, in minor units.
    pub seen: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Choice {
    All,
    Items { units: u32, shipping: bool },
    Amount(u64),
}

/// Why a refund is refused.
#[derive(Default)]
pub struct Refusal {
    /// `what`, `units` or `amount`; empty if no field is wrong.
    pub field: &'static str,
    pub message: String,
}

impl Refusal {
    pub fn new(field: &'static str, message: impl ToString) -> Self {
        Refusal { field, message: message.to_string() }
    }

    pub fn at(&self, field: &str) -> Option<&str> {
        (self.field == field).then_some(&self.message)
    }

    /// What is shown above the form.
    pub fn summary(&self) -> Option<&str> {
        let summary = if self.field.is_empty() { &self.message } else { t("notice-check-fields") };
        Some(summary).filter(|summary| !summary.is_empty())
    }
}

impl RefundForm {
    /// Does not compare with what is left of the order, so that a repeated confirmation is the same request.
    pub fn choice(&self, currency: &str) -> Result<Choice, Refusal> {
        match self.what.as_str() {
            "all" => Ok(Choice::All),
            "items" => {
                let units = if self.units.trim().is_empty() { Ok(0) } else { parse_count(&self.units) };
                let units = units.ok().and_then(|units| u32::try_from(units).ok());
                match (units, !self.shipping.is_empty()) {
                    (None, _) => Err(Refusal::new("units", t("refund-wrong-units"))),
                    (Some(0), false) => Err(Refusal::new("units", t("refund-no-items"))),
                    (Some(units), shipping) => Ok(Choice::Items { units, shipping }),
                }
            }
            "amount" => match parse_amount(&self.amount, currency) {
                Ok(money) if money.amount > 0 => Ok(Choice::Amount(money.amount)),
                Err(why) if !self.amount.trim().is_empty() => {
                    Err(Refusal::new("amount", text("refund-wrong-amount").with("why", translated(why))))
                }
                _ => Err(Refusal::new("amount", t("refund-no-amount"))),
            },
            _ => Err(Refusal::new("what", t("refund-no-choice"))),
        }
    }

    /// The form again, filled in.
    pub fn url(&self, order: &SellerOrder) -> String {
        let RefundForm { what, units, shipping, amount, .. } = self;
        let path = format!("{}/refund", order.url());
        url(&path, &[("what", what), ("units", units), ("shipping", shipping), ("amount", amount)])
    }
}

impl Choice {
    /// Refuses more than is left of the order.
    pub fn check(self, order: &SellerOrder) -> Result<Self, Refusal> {
        match self {
            Choice::Items { units, .. } if units > order.units_left() => {
                Err(Refusal::new("units", text("refund-too-many").with("count", order.units_left())))
            }
            Choice::Amount(amount) if amount > order.sale.refundable.amount => {
                let left = format::money(&order.sale.refundable);
                Err(Refusal::new("amount", text("refund-too-much").with("amount", left)))
            }
            _ => Ok(self),
        }
    }

    pub fn to_query(self) -> QuoteRefund {
        match self {
            Choice::All => QuoteRefund::default(),
            Choice::Items { units, shipping } => QuoteRefund::builder().units(units).shipping(shipping).build(),
            Choice::Amount(amount) => QuoteRefund::builder().amount(amount).build(),
        }
    }

    /// Refunds nothing unless `seen` is still what is left of the order.
    pub fn to_request(self, restock: bool, seen: u64) -> NewRefund {
        let QuoteRefund { units, shipping, amount, .. } = self.to_query();
        let refund = NewRefund::builder().maybe_units(units).maybe_shipping(shipping).maybe_amount(amount);
        refund.restock(restock).expected_refundable(seen).build()
    }

    /// The quote during an upgrade, when the API has none: the last units go back with all that is left.
    pub fn to_basic_quote(self, order: &SellerOrder) -> RefundQuote {
        let left = order.sale.refundable.amount;
        let (amount, units) = match self {
            Choice::Items { units, .. } if units < order.units_left() => {
                (order.sale.unit_price.amount.saturating_mul(units.into()), units)
            }
            Choice::Amount(amount) if amount < left => (amount, 0),
            _ => (left, order.units_left()),
        };
        RefundQuote::builder()
            .amount(order.money(amount))
            .units(units)
            .shipping(order.money(0))
            .refundable(order.sale.refundable.clone())
            .is_full(amount == left)
            .can_restock(units > 0 && !order.is_shipped())
            .build()
    }

    /// The request during an upgrade.
    pub fn to_basic_request(self, restock: bool, seen: u64) -> RefundRequest {
        match self {
            Choice::All => RefundRequest { amount: Some(seen), restock, units: None },
            Choice::Items { units, .. } => RefundRequest { amount: None, restock, units: Some(units) },
            Choice::Amount(amount) => RefundRequest { amount: Some(amount), restock, units: None },
        }
    }
}
