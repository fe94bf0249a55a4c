//! Revenue, which is without shipping and tax, in figures and charts.

use jiff::civil::Date;
use livedrop_proto::rest::money::minor_digits;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use livedrop_proto::rest::sales::{SalesPeriod, SalesSummary, SummaryQuery};
use livedrop_translations::text;

use super::chart::{Chart, Series};
use super::period::Period;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The period of this name that ends on the creator's current day, and its sums.
pub async fn until_today(context: &RequestContext, name: &str) -> Result<(Period, Option<SalesSummary>), PageError> {
    let mut period = Period::named(name, context.now());
    let mut summary = of_period(context, &period).await?;

    // Only the response says what day it is for the creator.
    let today: Option<Date> = summary.as_ref().and_then(|summary| summary.today.as_deref()?.parse().ok());
    if let Some(today) = today
        && today != period.last
    {
        period = Period::until(name, today);
        summary = of_period(context, &period).await?;
    }
    Ok((period, summary))
}

/// The sums of all drops in a period. `None` while the cluster is being upgraded.
pub async fn of_period(context: &RequestContext, period: &Period) -> Result<Option<SalesSummary>, PageError> {
    load(context, SummaryQuery::builder().from(period.first.to_string()).to(period.last.to_string()).build()).await
}

/// The same for all days of a drop and its early access.
pub async fn of_drop(context: &RequestContext, drop_id: &str) -> Result<Option<SalesSummary>, PageError> {
    load(context, SummaryQuery::builder().drop_id(drop_id).build()).await
}

async fn load(context: &RequestContext, query: SummaryQuery) -> Result<Option<SalesSummary>, PageError> {
    match context.api().get(op::ReadSalesSummary::new().with_query(query)).await {
        Ok(summary) => Ok(Some(summary)),
        Err(error) if error.code() == Some(code::WRONG_STATUS) => Ok(None),
        Err(error) => Err(error),
    }
}

/// The funds to show first: real money before test money, and then the currency with the most orders.
pub fn main_funds(summary: &SalesSummary) -> Option<&SalesPeriod> {
    summary.periods.iter().max_by_key(|funds| (funds.livemode, funds.totals.orders))
}

/// The revenue of a drop, which has one currency. Test orders do not count once there are real ones.
pub fn total_of_drop(summary: &SalesSummary, currency: &str) -> String {
    short_amount(main_funds(summary).map_or(0, |funds| funds.totals.revenue), currency)
}

/// `€437`, `€437.50` or `−€12`. Only the columns of the earnings need cents that are zero.
pub fn short_amount(amount: i64, currency: &str) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    format!("{sign}{}", livedrop_translations::money(amount.unsigned_abs(), minor_digits(currency), currency))
}

pub fn chart(funds: &SalesPeriod, period: &Period) -> Chart {
    let mut values = vec![0_i64; period.columns()];
    for day in &funds.days {
        if let Some(column) = period.column_of(&day.day) {
            values[column] = values[column].saturating_add(day.totals.revenue);
        }
    }
    let (best, most) = values.iter().copied().enumerate().max_by_key(|(_, value)| *value).unwrap_or_default();
    let summary = text("chart-revenue").with("most", short_amount(most, &funds.currency));
    let digits = minor_digits(&funds.currency);
    let value_label = |value: i64| short_amount(value, &funds.currency);
    Chart::bars(Series {
        values: &values,
        unit: 10_i64.pow(digits),
        value_label: &value_label,
        column_label: &|column| period.column_label(column),
        summary: summary.with("when", period.column_label(best)).to_string(),
    })
}
