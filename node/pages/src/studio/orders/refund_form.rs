//! What a seller asks to refund: reading the form, and the requests to the API.

use livedrop_proto::input::{parse_amount, parse_count};
use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::refunds::{NewRefund, QuoteRefund};

use super::order::SellerOrder;
use super::query::url;
use crate::orders::lines::units_in;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::studio::wording::translated;
use crate::{t, text};

/// The fields as they were typed. The confirmation sends them again.
pub struct RefundForm {
    /// `all` or `part`.
    pub what: String,
    /// For each line of the order.
    pub units: Vec<String>,
    pub shipping: String,
    pub shipping_share: String,
    pub amount: String,
    pub restock: String,
    /// Whether the seller has said that units for which she refunds less than their price are not delivered.
    pub removes: bool,
    /// Whether she has said that they are still delivered.
    pub keeps_units: bool,
    /// In place of `restock` if some units have left the seller.
    pub are_returned: bool,
    /// Whether she has recorded their return on her shelf before, if she was asked.
    pub came_back: Option<bool>,
    /// What was left of the order when the form was shown, in minor units.
    pub seen: Option<u64>,
    /// The units that were left then, which a refund without money changes too.
    pub seen_units: Option<u64>,
    /// The sum that is confirmed, in minor units.
    pub total: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Choice {
    All,
    Part(Part),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Part {
    /// For each line.
    units: Vec<u32>,
    shipping: bool,
    shipping_share: bool,
    /// In place of the price of the units, if any are chosen, or of the shipping cost.
    amount: Option<u64>,
    /// Whether the units stay in the order, and only say what the amount is for.
    keeps_units: bool,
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
        let number = |name| {
            let number = values(name).next().map(|number| number.parse::<u64>()).transpose();
            number.map_err(|error| PageError::InvalidForm(error.to_string()))
        };
        Ok(RefundForm {
            what: value("what"),
            units: values("units").cloned().collect(),
            shipping: value("shipping"),
            shipping_share: value("shipping_share"),
            amount: value("amount"),
            restock: value("restock"),
            removes: value("deliver") == "no",
            keeps_units: value("deliver") == "yes",
            are_returned: !value("returned").is_empty(),
            came_back: match values("returned").chain(values("restock")).next().map(String::as_str) {
                Some("same") => Some(true),
                Some("other") => Some(false),
                _ => None,
            },
            seen: number("seen")?,
            seen_units: number("seen_units")?,
            total: number("total")?,
        })
    }

    /// Whether the order has had a refund since the form was shown.
    pub fn is_outdated(&self, order: &SellerOrder) -> bool {
        self.seen.is_some_and(|seen| seen != order.sale.refundable.amount)
            || self.seen_units.is_some_and(|seen| seen != u64::from(order.units_left()))
    }

    /// An empty form begins with the units that the buyer has withdrawn.
    pub fn suggest(&mut self, order: &SellerOrder) {
        let named = order.sale.withdrawn_lines.as_deref().unwrap_or_default();
        let withdrawn = order.sale.lines.iter().map(|line| units_in(named, line));
        if self.what.is_empty() && withdrawn.clone().any(|units| units > 0) {
            (self.what, self.units) = ("part".to_owned(), withdrawn.map(|units| units.to_string()).collect());
        } else if self.what.is_empty() && order.sale.withdrawn_lines.is_none() && order.sale.is_withdrawal_open() {
            self.what = "all".to_owned();
        }
    }

    /// Does not compare with what is left of the order, so that a repeated confirmation is the same request.
    pub fn choice(&self, currency: &str) -> Result<Choice, Refusal> {
        match self.what.as_str() {
            "all" => Ok(Choice::All),
            "part" => self.part(currency).map(Choice::Part),
            _ => Err(Refusal::new("what", t("refund-no-choice"))),
        }
    }

    fn part(&self, currency: &str) -> Result<Part, Refusal> {
        let parse = |(line, typed): (usize, &String)| {
            let units = if typed.trim().is_empty() { Ok(0) } else { parse_count(typed) };
            let units = units.ok().and_then(|units| u32::try_from(units).ok());
            units.ok_or_else(|| Refusal::of_line(line, t("refund-wrong-units")))
        };
        let units = self.units.iter().enumerate().map(parse).collect::<Result<Vec<_>, _>>()?;
        let amount = (!self.amount.trim().is_empty()).then(|| parse_amount(&self.amount, currency)).transpose();
        let amount =
            amount.map_err(|why| Refusal::new("amount", text("refund-wrong-amount").with("why", translated(why))))?;
        let amount = amount.map(|money| money.amount);
        let has_units = units.iter().any(|units| *units > 0);
        let shipping = !self.shipping.is_empty();
        let shipping_share = !self.shipping_share.is_empty() && !shipping;
        match amount {
            Some(_) if shipping_share || (shipping && has_units) => {
                Err(Refusal::new("amount", t("refund-amount-or-shipping")))
            }
            Some(0) if !has_units => Err(Refusal::new("amount", t("refund-no-amount"))),
            None if !has_units && !shipping => Err(Refusal::new("what", t("refund-no-items"))),
            _ => Ok(Part { units, shipping, shipping_share, amount, keeps_units: self.keeps_units }),
        }
    }

    /// The form again, filled in.
    pub fn url(&self, order: &SellerOrder) -> String {
        let path = format!("{}/refund", order.url());
        let mut fields = vec![
            ("what", self.what.as_str()),
            ("shipping", self.shipping.as_str()),
            ("shipping_share", self.shipping_share.as_str()),
            ("amount", self.amount.as_str()),
        ];
        // An empty one would be left out, and the next taken for its line.
        fields.extend(self.units.iter().map(|units| ("units", if units.is_empty() { "0" } else { units.as_str() })));
        url(&path, &fields)
    }
}

impl Choice {
    /// Refuses more than is left of the order.
    pub fn check(self, order: &SellerOrder) -> Result<Self, Refusal> {
        let Choice::Part(part) = &self else { return Ok(self) };
        let left = order.sale.lines.iter().map(|line| line.units_left());
        if let Some((line, (_, left))) =
            part.units.iter().zip(left).enumerate().find(|(_, (units, left))| *units > left)
        {
            return Err(Refusal::of_line(line, text("refund-too-many").with("count", left)));
        }
        let left = if part.shipping { &order.sale.refundable_shipping } else { &order.sale.refundable };
        if part.amount.is_some_and(|amount| amount > left.amount) {
            let left = format::money(left);
            return Err(Refusal::new("amount", text("refund-too-much").with("amount", left)));
        }
        Ok(self)
    }

    /// The units of each line of the order, if some are given up.
    pub fn units(&self, order: &SellerOrder) -> Option<Vec<u32>> {
        match self {
            Choice::Part(part) if part.keeps_units => None,
            _ => self.named_units(order),
        }
    }

    fn named_units(&self, order: &SellerOrder) -> Option<Vec<u32>> {
        let Choice::Part(part) = self else { return None };
        let mut units = part.units.clone();
        units.resize(order.sale.lines.len(), 0);
        units.iter().any(|units| *units > 0).then_some(units)
    }

    /// Whether it gives up units for less than their price, which may be meant as a reduction. No money, or all that is left,
    /// cannot be one.
    pub fn may_mean_reduction(&self, order: &SellerOrder) -> bool {
        let Choice::Part(Part { units, amount: Some(amount), keeps_units: false, .. }) = self else { return false };

        let lines = order.sale.lines.iter().zip(units);
        let price: u64 = lines.map(|(line, units)| line.discounted_unit_price().amount * u64::from(*units)).sum();
        *amount > 0 && *amount < u64::min(price, order.sale.refundable.amount)
    }

    /// Whether it names units of a line that the seller has yet to deliver.
    pub fn has_owed_units(&self, order: &SellerOrder) -> bool {
        let units = self.named_units(order).unwrap_or_default();
        order.sale.lines.iter().zip(units).any(|(line, units)| units > 0 && line.units_to_deliver() > 0)
    }

    /// A single line is named by `units`, which also works before all nodes know of lines.
    pub fn to_query(&self, order: &SellerOrder) -> QuoteRefund {
        let Choice::Part(part) = self else { return QuoteRefund::default() };
        if part.shipping && part.amount.is_some() {
            return QuoteRefund::builder().maybe_shipping_amount(part.amount).build();
        }

        let units = self.named_units(order);
        let keeps_units = part.keeps_units && units.is_some();
        let query = QuoteRefund::builder()
            .maybe_keep_units(keeps_units.then_some(true))
            .shipping(part.shipping)
            .maybe_shipping_share(part.shipping_share.then_some(true))
            .maybe_amount(part.amount);
        match units.as_deref() {
            None => query.build(),
            Some([units]) => query.units(*units).build(),
            Some(units) => query.line_units(units.iter().map(u32::to_string).collect::<Vec<_>>().join(",")).build(),
        }
    }

    /// Refunds nothing unless what is left of the order, and the sum, are still as `form` has shown them.
    pub fn to_request(&self, order: &SellerOrder, form: &RefundForm) -> NewRefund {
        let QuoteRefund { units, line_units, shipping, shipping_share, shipping_amount, amount, keep_units, .. } =
            self.to_query(order);
        let lines = line_units.and(self.named_units(order)).map(|units| {
            let chosen = order.sale.lines.iter().zip(units).filter(|(_, units)| *units > 0);
            chosen.map(|(line, units)| LineUnits::new(&line.sku, units)).collect::<Vec<_>>()
        });
        NewRefund::builder()
            .maybe_units(units)
            .maybe_lines(lines)
            .maybe_shipping(shipping)
            .maybe_shipping_share(shipping_share)
            .maybe_shipping_amount(shipping_amount)
            .maybe_amount(amount)
            .maybe_keep_units(keep_units)
            .restock(!form.restock.is_empty())
            .maybe_returned(form.are_returned.then_some(true))
            .maybe_came_back(form.came_back)
            .maybe_expected_refundable(form.seen)
            .maybe_expected_amount(form.total)
            .build()
    }
}
