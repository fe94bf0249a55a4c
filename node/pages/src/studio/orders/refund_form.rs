//! What a seller asks to refund: reading the form, and the requests to the API.

use livedrop_proto::input::{parse_amount, parse_count};
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::orders::RefundRequest;
use livedrop_proto::rest::refunds::{NewRefund, QuoteRefund, RefundQuote};

use super::order::SellerOrder;
use super::query::url;
use crate::orders::lines::units_in;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::studio::wording::translated;
use crate::{t, text};

/// The fields as they were typed. The confirmation sends them again.
pub struct RefundForm {
    /// `all`, `items` or `amount`.
    pub what: String,
    /// For each line of the order.
    pub units: Vec<String>,
    pub shipping: String,
    pub amount: String,
    pub restock: String,
    /// What was left of the order when the form was shown, in minor units.
    pub seen: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Choice {
    All,
    /// The units of each line.
    Items {
        units: Vec<u32>,
        shipping: bool,
    },
    Amount(u64),
}

/// Why a refund is refused.
#[derive(Default)]
pub struct Refusal {
    /// `what`, `units` or `amount`; empty if no field is wrong.
    pub field: &'static str,
    /// For `units`, the position of the line.
    line: usize,
    pub message: String,
}

impl Refusal {
    pub fn new(field: &'static str, message: impl ToString) -> Self {
        Refusal { field, line: 0, message: message.to_string() }
    }

    fn of_line(line: usize, message: impl ToString) -> Self {
        Refusal { line, ..Refusal::new("units", message) }
    }

    pub fn at_line(&self, line: usize) -> Option<&str> {
        self.at("units").filter(|_| self.line == line)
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
    pub fn new(fields: &[(String, String)]) -> Result<Self, PageError> {
        let values = |name: &'static str| fields.iter().filter(move |(other, _)| other == name).map(|(_, value)| value);
        let value = |name| values(name).next().cloned().unwrap_or_default();
        let seen = values("seen").next().map(|seen| seen.parse::<u64>()).transpose();
        Ok(RefundForm {
            what: value("what"),
            units: values("units").cloned().collect(),
            shipping: value("shipping"),
            amount: value("amount"),
            restock: value("restock"),
            seen: seen.map_err(|error| PageError::InvalidForm(error.to_string()))?,
        })
    }

    /// An empty form begins with the units that the buyer has withdrawn.
    pub fn suggest(&mut self, order: &SellerOrder) {
        let named = order.sale.withdrawn_lines.as_deref().unwrap_or_default();
        let withdrawn = order.sale.lines.iter().map(|line| units_in(named, line));
        if self.what.is_empty() && withdrawn.clone().any(|units| units > 0) {
            (self.what, self.units) = ("items".to_owned(), withdrawn.map(|units| units.to_string()).collect());
        }
    }

    /// Does not compare with what is left of the order, so that a repeated confirmation is the same request.
    pub fn choice(&self, currency: &str) -> Result<Choice, Refusal> {
        match self.what.as_str() {
            "all" => Ok(Choice::All),
            "items" => {
                let parse = |(line, typed): (usize, &String)| {
                    let units = if typed.trim().is_empty() { Ok(0) } else { parse_count(typed) };
                    let units = units.ok().and_then(|units| u32::try_from(units).ok());
                    units.ok_or_else(|| Refusal::of_line(line, t("refund-wrong-units")))
                };
                let units = self.units.iter().enumerate().map(parse).collect::<Result<Vec<_>, _>>()?;
                match !self.shipping.is_empty() {
                    false if units.iter().all(|units| *units == 0) => Err(Refusal::of_line(0, t("refund-no-items"))),
                    shipping => Ok(Choice::Items { units, shipping }),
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
        let mut fields = vec![("what", what.as_str()), ("shipping", shipping.as_str()), ("amount", amount.as_str())];
        // An empty one would be left out, and the next taken for its line.
        fields.extend(units.iter().map(|units| ("units", if units.is_empty() { "0" } else { units.as_str() })));
        url(&path, &fields)
    }
}

impl Choice {
    /// Refuses more than is left of the order.
    pub fn check(self, order: &SellerOrder) -> Result<Self, Refusal> {
        match &self {
            Choice::Items { units, .. } => {
                let left = order.sale.lines.iter().map(|line| line.units_left());
                if let Some((line, (_, left))) =
                    units.iter().zip(left).enumerate().find(|(_, (units, left))| *units > left)
                {
                    return Err(Refusal::of_line(line, text("refund-too-many").with("count", left)));
                }
            }
            Choice::Amount(amount) if *amount > order.sale.refundable.amount => {
                let left = format::money(&order.sale.refundable);
                return Err(Refusal::new("amount", text("refund-too-much").with("amount", left)));
            }
            _ => {}
        }
        Ok(self)
    }

    /// The units of each line of the order, if some are chosen.
    pub fn units(&self, order: &SellerOrder) -> Option<Vec<u32>> {
        let Choice::Items { units, .. } = self else { return None };
        let mut units = units.clone();
        units.resize(order.sale.lines.len(), 0);
        units.iter().any(|units| *units > 0).then_some(units)
    }

    /// A single line is named by `units`, which also works before all nodes know of lines.
    pub fn to_query(&self, order: &SellerOrder) -> QuoteRefund {
        match self {
            Choice::All => QuoteRefund::default(),
            Choice::Items { shipping, .. } => {
                let query = QuoteRefund::builder().shipping(*shipping);
                match self.units(order).as_deref() {
                    None => query.build(),
                    Some([units]) => query.units(*units).build(),
                    Some(units) => {
                        query.line_units(units.iter().map(u32::to_string).collect::<Vec<_>>().join(",")).build()
                    }
                }
            }
            Choice::Amount(amount) => QuoteRefund::builder().amount(*amount).build(),
        }
    }

    /// Refunds nothing unless `seen` is still what is left of the order.
    pub fn to_request(&self, order: &SellerOrder, restock: bool, seen: u64) -> NewRefund {
        let QuoteRefund { units, line_units, shipping, amount, .. } = self.to_query(order);
        let lines = line_units.and(self.units(order)).map(|units| {
            let chosen = order.sale.lines.iter().zip(units).filter(|(_, units)| *units > 0);
            chosen.map(|(line, units)| LineUnits::new(&line.sku, units)).collect::<Vec<_>>()
        });
        let refund = NewRefund::builder().maybe_units(units).maybe_lines(lines).maybe_shipping(shipping);
        refund.maybe_amount(amount).restock(restock).expected_refundable(seen).build()
    }

    /// The quote during an upgrade, when the API has none and orders have one line: the last units go back with all that
    /// is left.
    pub fn to_basic_quote(&self, order: &SellerOrder) -> RefundQuote {
        let left = order.sale.refundable.amount;
        let (amount, units) = match (self, self.basic_units()) {
            (_, Some(units)) if units < order.units_left() => {
                (order.sale.unit_price.amount.saturating_mul(units.into()), units)
            }
            (Choice::Amount(amount), _) if *amount < left => (*amount, 0),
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
    pub fn to_basic_request(&self, restock: bool, seen: u64) -> RefundRequest {
        let amount = match self {
            Choice::All => Some(seen),
            Choice::Items { .. } => None,
            Choice::Amount(amount) => Some(*amount),
        };
        RefundRequest { amount, restock, units: self.basic_units() }
    }

    fn basic_units(&self) -> Option<u32> {
        let Choice::Items { units, .. } = self else { return None };
        Some(units.first().copied().unwrap_or_default())
    }
}
