//! What creators have earned, what the operator owes them, and recorded payouts.
//!
//! Amounts are in minor units, and can be negative. Months, quarters and years are in the creator's time zone.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::journal::TaxReport;
use super::list::Page;
use super::{Consistency, Money, Time, Wide};

/// The earnings of a creator in a month, a quarter or a year, and the current balances.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct Earnings {
    pub creator_id: String,
    pub creator_name: String,
    /// Balances and payouts remain when an account is closed.
    pub account_closed: bool,
    /// The month, quarter or year of `totals` and `taxes`.
    #[schema(example = "2026-11")]
    pub period: String,
    /// All months that have totals, newest first.
    pub months: Vec<String>,
    /// One for each currency in which money has moved in the period. Test money has its own.
    pub totals: Vec<EarningsTotals>,
    /// One for each currency in which the operator has collected or paid out money. Test money has its own.
    pub balances: Vec<Balance>,
    /// Changes when a payout is recorded or voided. To record one, send it in `If-Match`, in double quotes.
    pub payouts_version: Wide,
    /// The number of orders, of all time, that were paid at Stripe before the shop began to record whether it uses live
    /// or test mode. They count under the first recorded mode.
    pub orders_of_assumed_mode: u64,
    /// The period's tax by place and rate, for each currency. Null after an upgrade, until the journal has all orders.
    pub taxes: Option<Vec<TaxReport>>,
    /// Whether the period has ended, so that its totals, taxes and journal are final.
    #[serde(default)]
    #[builder(default)]
    pub period_closed: bool,
    /// The creator's current time zone, which comes from their drops. A change does not move earlier entries.
    #[schema(example = "Europe/Berlin")]
    pub time_zone: Option<String>,
    /// The creator's current date.
    #[schema(example = "2026-11-23")]
    pub today: Option<String>,
}

impl Earnings {
    /// Pairs the totals of each currency with its balance. Balances without totals follow, unless they are settled.
    pub fn by_currency(&self) -> Vec<(Option<&EarningsTotals>, Option<&Balance>)> {
        let is_pair = |totals: &EarningsTotals, balance: &Balance| {
            (&totals.currency, totals.livemode) == (&balance.currency, balance.livemode)
        };
        let paired = self
            .totals
            .iter()
            .map(|totals| (Some(totals), self.balances.iter().find(|balance| is_pair(totals, balance))));
        let open = self.balances.iter().filter(|balance| balance.owed != 0);
        let alone = open.filter(|balance| !self.totals.iter().any(|totals| is_pair(totals, balance)));
        paired.chain(alone.map(|balance| (None, Some(balance)))).collect()
    }
}

/// The sums of a period in one currency. Each movement of money counts on the day on which it happened, so a past period
/// does not change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct EarningsTotals {
    #[schema(example = "EUR")]
    pub currency: String,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
    /// The number of orders that were paid. Free orders are not counted.
    pub orders: u64,
    /// Without shipping. It includes its tax, as `shipping` does.
    pub sales: i64,
    pub shipping: i64,
    /// Completed refunds. One that fails later is subtracted in the period of the failure.
    pub refunds: i64,
    /// What banks have returned to buyers after lost disputes.
    pub disputes: i64,
    /// The platform's fee, less what refunds have returned of it. Stripe's own fees are not included.
    pub fee: i64,
    /// `sales + shipping - refunds - disputes - fee`.
    pub net: i64,
    /// The tax that is included in sales and shipping, less the tax in refunds and disputes. The sum of all rates.
    pub tax: i64,
    /// The part of `net` that went to the creator's own Stripe account, or was paid outside the shop.
    pub paid_directly: i64,
    /// Sales without shipping and tax, less refunds and disputes. Refunds of the shipping cost do not reduce it.
    #[serde(default)]
    #[builder(default)]
    pub revenue: i64,
    /// Shipping without tax, less refunds and disputes. `revenue + shipping_revenue + tax - fee` is `net`.
    #[serde(default)]
    #[builder(default)]
    pub shipping_revenue: i64,
}

/// What the operator owes a creator in one currency, over all time. Sales that went to the creator's own Stripe account
/// are not part of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct Balance {
    #[schema(example = "EUR")]
    pub currency: String,
    /// `false` for the sandbox and for Stripe's test mode.
    pub livemode: bool,
    /// The sum of `net - paid_directly` of all months.
    pub earned: i64,
    /// The sum of all payouts that are not voided.
    pub paid_out: i64,
    /// `earned - paid_out`. Negative if refunds or disputes came after a payout.
    pub owed: i64,
    /// Refunds that were requested and are not completed.
    pub pending_refunds: i64,
    /// The part of disputed charges for which no refund was requested. A dispute may be about less.
    pub open_disputes: i64,
    /// What is still owed if all pending refunds complete and all open disputes are lost.
    pub available: i64,
}

/// Which month, quarter or year is wanted.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OfMonth {
    /// In the creator's time zone; the current one when no period is named.
    #[param(example = "2026-11")]
    pub month: Option<String>,
    /// A whole year, instead of a month.
    #[param(example = "2026")]
    pub year: Option<String>,
    /// A quarter, instead of a month.
    #[param(example = "2026-Q4")]
    pub quarter: Option<String>,
}

impl OfMonth {
    pub fn new(month: Option<&str>) -> Self {
        OfMonth { month: month.map(str::to_owned), ..OfMonth::default() }
    }

    pub fn whole_year(year: &str) -> Self {
        OfMonth { year: Some(year.to_owned()), ..OfMonth::default() }
    }

    pub fn whole_quarter(quarter: &str) -> Self {
        OfMonth { quarter: Some(quarter.to_owned()), ..OfMonth::default() }
    }
}

/// Which quarter is wanted.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OfQuarter {
    /// In each creator's time zone. When absent, the one that it is now in UTC.
    #[param(example = "2026-Q4")]
    pub quarter: Option<String>,
}

impl OfQuarter {
    pub fn new(quarter: Option<&str>) -> Self {
        OfQuarter { quarter: quarter.map(str::to_owned) }
    }
}

/// Which entries of a journal are listed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListJournal {
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
    /// In the creator's time zone; the current one when no period is named.
    #[param(example = "2026-11")]
    pub month: Option<String>,
    /// A whole year, instead of a month.
    #[param(example = "2026")]
    pub year: Option<String>,
    /// A quarter, instead of a month.
    #[param(example = "2026-Q4")]
    pub quarter: Option<String>,
}

impl ListJournal {
    pub fn new(Page { limit, cursor, consistency }: Page, OfMonth { month, year, quarter }: OfMonth) -> Self {
        ListJournal { limit, cursor, consistency, month, year, quarter }
    }

    pub fn period(&self) -> OfMonth {
        OfMonth { month: self.month.clone(), year: self.year.clone(), quarter: self.quarter.clone() }
    }
}

/// Which earnings of all creators are listed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListEarnings {
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
    /// In each creator's time zone. When absent, the one that it is now in UTC.
    #[param(example = "2026-Q4")]
    pub quarter: Option<String>,
}

impl ListEarnings {
    pub fn new(Page { limit, cursor, consistency }: Page, quarter: Option<&str>) -> Self {
        ListEarnings { limit, cursor, consistency, quarter: quarter.map(str::to_owned) }
    }
}

/// A transfer that the operator has made to a creator. Recording it moves no money.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewPayout {
    pub amount: Money,
    /// Identifies the transfer, for example by the bank's transaction id. The creator sees it. Do not put bank details
    /// here.
    #[schema(min_length = 1, max_length = 140, example = "TX-2026-11-0042")]
    pub reference: String,
    /// Whether it settles the balance of real money. When absent, whether the shop takes real money now.
    pub livemode: Option<bool>,
    /// Records it even if it is more than is owed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub allow_overpayment: bool,
}

impl NewPayout {
    pub fn new(amount: Money, reference: impl Into<String>) -> Self {
        NewPayout { amount, reference: reference.into(), livemode: None, allow_overpayment: false }
    }
}

/// A recorded transfer to a creator.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct Payout {
    /// From 1, for each creator.
    pub number: u64,
    pub amount: Money,
    /// `false` if it settles a balance of test money.
    pub livemode: bool,
    pub reference: String,
    #[schema(value_type = String)]
    pub recorded_at: Time,
    /// When it was marked as a mistake; null while it counts.
    #[schema(value_type = Option<String>, required)]
    pub voided_at: Option<Time>,
}

/// As [`Money::decimal`], for an amount that can be negative: `-49.50`.
pub fn signed_decimal(amount: i64, currency: &str) -> String {
    let sign = if amount < 0 { "-" } else { "" };
    format!("{sign}{}", Money { amount: amount.unsigned_abs(), currency: currency.to_owned() }.decimal())
}
