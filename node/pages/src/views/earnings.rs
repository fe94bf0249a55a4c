//! The parts of the earnings page that creators and operators both see.

use jiff::civil::Date;
use livedrop_pages_interface::periods::{Length, Period};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::earnings::{Balance, Earnings, EarningsTotals, OfMonth, Payout};
use livedrop_proto::rest::journal::{JournalTax, TaxReport};
use livedrop_proto::rest::money::minor_digits;
use livedrop_translations::{Language, t, text};
use serde::Deserialize;

use crate::render::format;
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::studio::navigation::Tab;
use crate::studio::planner::places;

/// Payouts on one page.
pub const PAYOUTS: usize = 25;
/// More places without any tax share one row, so that forty states do not bury the taxed one. The download has them all.
const UNTAXED_PLACES_MAX: usize = 5;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PeriodParams {
    month: Option<String>,
    quarter: Option<String>,
    year: Option<String>,
    /// What a download has.
    pub table: Table,
    /// Of the payouts.
    cursor: String,
}

#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Table {
    #[default]
    Totals,
    Journal,
    Taxes,
}

impl PeriodParams {
    pub fn period(&self) -> OfMonth {
        match (&self.year, &self.quarter) {
            (Some(year), _) => OfMonth::whole_year(year),
            (None, Some(quarter)) => OfMonth::whole_quarter(quarter),
            (None, None) => OfMonth::new(self.month.as_deref()),
        }
    }

    pub fn page(&self) -> PageParams {
        PageParams { cursor: self.cursor.clone() }
    }

    /// The URL of this period's page at `path`.
    pub fn url(&self, path: &str) -> String {
        let query = serde_urlencoded::to_string(self.period()).unwrap_or_default();
        if query.is_empty() { path.to_owned() } else { format!("{path}?{query}") }
    }
}

/// What the templates in `earnings/` show.
pub struct Report {
    /// Of the page.
    pub path: String,
    pub earnings: Earnings,
    pub payouts: ListPage<Payout>,
    period: Period,
    /// In the creator's time zone.
    today: Date,
}

/// The period before or after the one that is shown.
pub struct Step {
    pub label: String,
    /// Absent before the first sale and after today.
    pub url: Option<String>,
}

/// The totals in one currency.
pub struct Sums {
    pub net: String,
    pub is_test: bool,
    /// What adds up to `net`, and then the other figures.
    pub groups: [Vec<Line>; 2],
}

pub struct Line {
    pub label: &'static str,
    pub value: String,
}

impl Sums {
    fn new(totals: &EarningsTotals) -> Self {
        let line = |(id, amount): (&'static str, i64)| Line { label: t(id), value: money(&amount, &totals.currency) };

        let mut parts = vec![line(("earnings-paid", totals.sales.saturating_add(totals.shipping)))];
        let further_parts = [
            ("earnings-refunds", totals.refunds.saturating_neg()),
            ("earnings-disputes", totals.disputes.saturating_neg()),
            ("earnings-fee", totals.fee.saturating_neg()),
        ];
        parts.extend(further_parts.into_iter().filter(|(_, amount)| *amount != 0).map(line));

        let mut others = vec![Line { label: t("earnings-orders"), value: format::number(totals.orders) }];
        if totals.revenue != totals.net {
            others.push(line(("earnings-revenue", totals.revenue)));
        }
        if totals.shipping_revenue != 0 {
            others.push(line(("earnings-shipping", totals.shipping_revenue)));
        }
        if totals.tax != 0 {
            others.push(line(("earnings-tax", totals.tax)));
        }
        if totals.paid_directly != 0 {
            others.push(line(("earnings-paid-directly", totals.paid_directly)));
        }

        Sums { net: money(&totals.net, &totals.currency), is_test: !totals.livemode, groups: [parts, others] }
    }
}

/// The tax in one currency.
pub struct TaxTable {
    pub title: String,
    pub rows: Vec<TaxRow>,
    pub net: String,
    pub tax: String,
}

pub struct TaxRow {
    pub place: String,
    pub rate: String,
    pub net: String,
    pub tax: String,
}

impl TaxTable {
    fn new(report: &TaxReport, names_currency: bool) -> Self {
        let mut title = t("taxes-title").to_owned();
        if names_currency {
            title = format!("{title} · {}", funds(&report.currency, &report.livemode));
        }

        let row = |rate: &JournalTax| TaxRow {
            place: match &rate.country {
                Some(country) => places::name(country, rate.region.as_deref()),
                None => t("taxes-no-parcel").to_owned(),
            },
            rate: text("taxes-rate").with("rate", format::decimal(&rate.percent)).to_string(),
            net: money(&rate.net, &report.currency),
            tax: money(&rate.tax, &report.currency),
        };

        let is_in_taxed_place = |rate: &&JournalTax| {
            report
                .rates
                .iter()
                .any(|other| other.country == rate.country && other.region == rate.region && other.percent != "0")
        };
        let (taxed, untaxed): (Vec<&JournalTax>, Vec<&JournalTax>) = report.rates.iter().partition(is_in_taxed_place);
        let rows: Vec<TaxRow> = if untaxed.len() > UNTAXED_PLACES_MAX {
            let net = untaxed.iter().map(|rate| rate.net).fold(0, i64::saturating_add);
            let others = TaxRow {
                place: t("taxes-other-places").to_owned(),
                net: money(&net, &report.currency),
                ..row(untaxed[0])
            };
            taxed.into_iter().map(row).chain([others]).collect()
        } else {
            report.rates.iter().map(row).collect()
        };

        TaxTable { title, rows, net: money(&report.net, &report.currency), tax: money(&report.tax, &report.currency) }
    }
}

impl Report {
    pub fn new(path: String, earnings: Earnings, payouts: ListPage<Payout>) -> Result<Self, PageError> {
        let today: Option<Date> = earnings.today.as_deref().and_then(|today| today.parse().ok());
        let Some((period, today)) = Period::parse(&earnings.period).zip(today) else {
            return Err(PageError::Internal("the dates of the earnings cannot be read".to_owned()));
        };
        Ok(Report { path, earnings, payouts, period, today })
    }

    pub fn title(&self) -> String {
        period_name(self.period)
    }

    /// Whether the figures can still change, and by whose clocks the period ends: `Final · Berlin time`.
    pub fn status(&self) -> String {
        let state = t(if self.earnings.period_closed { "earnings-final" } else { "earnings-so-far" });
        let zone = self.earnings.time_zone.as_deref().unwrap_or("UTC");
        match zone.rsplit_once('/') {
            Some((area, city)) if area != "Etc" => {
                format!("{state} · {}", text("earnings-zone").with("city", city.replace('_', " ")))
            }
            _ => format!("{state} · {zone}"),
        }
    }

    /// The month, the quarter and the year of the latest day that is shown.
    pub fn tabs(&self) -> Vec<Tab> {
        let day = self.today.clamp(self.period.first_day(), self.period.last_day());
        let tab = |length: Length| {
            let label = match length {
                Length::Month => t("earnings-month"),
                Length::Quarter => t("earnings-quarter"),
                Length::Year => t("earnings-year"),
            };
            Tab::new(self.page_url(Period::containing(day, length)), label, length == self.period.length())
        };
        Length::ALL.map(tab).into()
    }

    pub fn steps(&self) -> Vec<Step> {
        let first_month = self.earnings.months.last().and_then(|month| Period::parse(month));
        let has_earlier = first_month.is_some_and(|month| month.first_day() < self.period.first_day());
        let has_later = self.period.last_day() < self.today;

        let step = |period: Period, exists: bool| Step {
            label: period_name(period),
            url: exists.then(|| self.page_url(period)),
        };
        vec![step(self.period.preceding(), has_earlier), step(self.period.following(), has_later)]
    }

    /// Operators have the payouts above the period.
    fn page_url(&self, period: Period) -> String {
        let url = period_url(&self.path, period);
        if self.path.starts_with("/ops") { format!("{url}#period") } else { url }
    }

    pub fn empty_note(&self) -> &'static str {
        t(if self.period.length() == Length::Month { "earnings-none" } else { "earnings-none-in-period" })
    }

    /// Real money first.
    pub fn sums(&self) -> Vec<Sums> {
        let mut sums: Vec<Sums> = self.earnings.totals.iter().map(Sums::new).collect();
        sums.sort_by_key(|sums| sums.is_test);
        sums
    }

    /// Real money first. A creator who charges no tax gets no table.
    pub fn tax_tables(&self) -> Vec<TaxTable> {
        let mut reports: Vec<&TaxReport> = self.earnings.taxes.iter().flatten().collect();
        reports.retain(|report| report.rates.iter().any(|rate| rate.tax != 0));
        reports.sort_by_key(|report| !report.livemode);
        reports.into_iter().map(|report| TaxTable::new(report, self.earnings.totals.len() > 1)).collect()
    }

    /// `table` names a [`Table`].
    pub fn download_url(&self, table: &str) -> String {
        format!("{}&table={table}", period_url(&format!("{}/export", self.path), self.period))
    }

    pub fn receipts_url(&self) -> String {
        period_url("/studio/earnings/receipts", self.period)
    }

    pub fn orders_url(&self) -> String {
        format!("/studio/orders/export?from={}&to={}", self.period.first_day(), self.period.last_day())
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
    let mut text = livedrop_translations::money(amount.unsigned_abs(), digits, currency);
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

/// `November 2026`, `Q4 2026` or `2026`.
fn period_name(period: Period) -> String {
    let year = period.first_day().year().to_string();
    match period.length() {
        Length::Month => livedrop_translations::month(period.first_day()),
        Length::Quarter => {
            text("earnings-quarter-of").with("quarter", period.quarter().to_string()).with("year", year).to_string()
        }
        Length::Year => year,
    }
}

fn period_url(path: &str, period: Period) -> String {
    format!("{path}?{}={period}", period.length().parameter())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_untaxed_states_share_a_row() {
        let rate = |state: &str, percent: &str, tax: i64| {
            let place = JournalTax::builder().country("US".to_owned()).region(state.to_owned());
            place.percent(percent.to_owned()).net(10_000).tax(tax).build()
        };
        let mut rates = ["AK", "AL", "AZ", "CA", "NY", "OR", "TX"].map(|state| rate(state, "0", 0)).to_vec();
        rates.push(rate("CA", "7.25", 725));
        let report = TaxReport::builder().currency("USD".to_owned()).livemode(true).rates(rates).net(80_000).tax(725);

        let rows = TaxTable::new(&report.build(), false).rows;
        let shown: Vec<String> = rows.iter().map(|row| format!("{} {} {}", row.place, row.rate, row.net)).collect();
        assert_eq!(
            shown,
            [
                "California, United States 0% $100.00",
                "California, United States 7.25% $100.00",
                "Other places 0% $600.00"
            ]
        );
    }

    #[test]
    fn amounts_have_their_sign_and_all_digits() {
        assert_eq!([money(&-500, "EUR"), money(&4_950, "CHF"), money(&0, "JPY")], ["−€5.00", "CHF 49.50", "¥0"]);
        assert_eq!(Language::German.within(|| money(&123_400, "EUR")), "1.234,00\u{a0}€");
    }
}
