//! The parts of the earnings page that creators and operators both see.

use livedrop_proto::rest::Money;
use livedrop_proto::rest::earnings::{Balance, Earnings, EarningsTotals, OfMonth, Payout};
use livedrop_proto::rest::money::minor_digits;
use livedrop_texts::{Language, text};
use serde::Deserialize;

use crate::render::format;
use crate::render::pagination::{ListPage, PageParams};

/// Payouts on one page.
pub const PAYOUTS: usize = 25;

#[derive(Default, Deserialize)]
pub struct MonthParams {
    pub month: Option<String>,
    /// For an export, instead of a month.
    year: Option<String>,
    /// Of the payouts.
    #[serde(default)]
    cursor: String,
}

impl MonthParams {
    pub fn exported_period(&self) -> OfMonth {
        self.year.as_deref().map_or_else(|| OfMonth::new(self.month.as_deref()), OfMonth::whole_year)
    }

    pub fn page(&self) -> PageParams {
        PageParams { cursor: self.cursor.clone() }
    }

    /// The URL of this month's page at `path`.
    pub fn url(&self, path: &str) -> String {
        self.month.as_ref().map_or(path.to_owned(), |month| format!("{path}?month={}", format::percent_encode(month)))
    }
}

/// What the templates in `earnings/` show.
pub struct Report {
    /// Of the page.
    pub path: String,
    pub earnings: Earnings,
    pub payouts: ListPage<Payout>,
}

/// A row of the table of a month, which has a column for each currency.
pub struct Line {
    /// The id of a text.
    pub label: &'static str,
    pub amounts: Vec<String>,
    pub is_sum: bool,
}

impl Report {
    /// The months to choose from, newest first: those with totals, and the one that is shown.
    pub fn months(&self) -> Vec<&str> {
        let mut months: Vec<&str> = self.earnings.months.iter().map(String::as_str).collect();
        months.push(&self.earnings.period);
        months.sort_unstable_by(|one, other| other.cmp(one));
        months.dedup();
        months
    }

    /// The year of the month that is shown.
    pub fn year(&self) -> &str {
        self.earnings.period.split('-').next().unwrap_or_default()
    }

    /// Whether any month of that year has totals.
    pub fn has_year(&self) -> bool {
        self.earnings.months.iter().any(|month| month.starts_with(self.year()))
    }

    pub fn is_shown(&self, month: &str) -> bool {
        self.earnings.period == month
    }

    pub fn lines(&self) -> Vec<Line> {
        let totals = &self.earnings.totals;
        let line = |label, amount: fn(&EarningsTotals) -> i64| {
            let amounts = totals.iter().map(|totals| money(&amount(totals), &totals.currency)).collect();
            Line { label, amounts, is_sum: false }
        };
        let mut lines = vec![
            line("earnings-sales", |totals| totals.sales),
            line("earnings-shipping", |totals| totals.shipping),
            line("earnings-refunds", |totals| totals.refunds.saturating_neg()),
            line("earnings-disputes", |totals| totals.disputes.saturating_neg()),
            line("earnings-fee", |totals| totals.fee.saturating_neg()),
            Line { is_sum: true, ..line("earnings-net", |totals| totals.net) },
            line("earnings-tax", |totals| totals.tax),
            line("earnings-revenue", |totals| totals.revenue),
        ];
        if self.has_direct_payments() {
            lines.push(line("earnings-paid-directly", |totals| totals.paid_directly));
        }
        lines
    }

    pub fn has_direct_payments(&self) -> bool {
        self.earnings.totals.iter().any(|totals| totals.paid_directly != 0)
    }

    /// Real money first.
    pub fn balances(&self) -> Vec<&Balance> {
        let mut balances: Vec<&Balance> = self.earnings.balances.iter().collect();
        balances.sort_by_key(|balance| !balance.livemode);
        balances
    }
}

/// `€49.50`, `−€5.00`. Unlike a price it has all digits, so that a column lines up.
pub fn money(amount: &i64, currency: &str) -> String {
    let digits = minor_digits(currency);
    let mut text = livedrop_texts::money(amount.unsigned_abs(), digits, currency);
    if digits > 0 && amount.unsigned_abs().is_multiple_of(10_u64.pow(digits)) {
        let point = if Language::current() == Language::English { '.' } else { ',' };
        let end = text.rfind(|letter: char| letter.is_ascii_digit()).map_or(0, |index| index + 1);
        text.insert_str(end, &format!("{point}{}", "0".repeat(digits as usize)));
    }
    if *amount < 0 { format!("−{text}") } else { text }
}

/// As [`money`], for the amount of a payout or a refund.
pub fn exact(amount: &Money) -> String {
    money(&i64::try_from(amount.amount).unwrap_or(i64::MAX), &amount.currency)
}

/// `EUR`, or `EUR (test money)`.
pub fn funds(currency: &str, livemode: &bool) -> String {
    if *livemode { currency.to_owned() } else { text("earnings-test-currency").with("currency", currency).to_string() }
}

/// `November 2026`, of `2026-11`.
pub fn month_name(month: &str) -> String {
    format!("{month}-01").parse().map_or_else(|_| month.to_owned(), livedrop_texts::month)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_have_their_sign_and_all_digits() {
        assert_eq!([money(&-500, "EUR"), money(&4_950, "CHF"), money(&0, "JPY")], ["−€5.00", "CHF 49.50", "¥0"]);
        assert_eq!(Language::German.within(|| money(&123_400, "EUR")), "1.234,00\u{a0}€");
    }
}
