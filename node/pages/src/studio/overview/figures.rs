//! The overview's revenue of a period, in one currency at a time.

use livedrop_proto::rest::sales::{SalesPeriod, SalesSummary};
use livedrop_translations::text;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::chart::Chart;
use crate::studio::navigation::Tab;
use crate::studio::period::Period;
use crate::studio::revenue;
use crate::views::earnings;

pub struct Figures {
    pub periods: Vec<Tab>,
    /// Empty unless there are several.
    pub currencies: Vec<Tab>,
    /// Absent if no money has moved in the period.
    pub sales: Option<Sales>,
}

pub struct Sales {
    pub revenue: String,
    /// How it compares with the period before, if that had revenue.
    pub change: Option<String>,
    pub orders: u64,
    pub refunds: String,
    pub is_test_money: bool,
    pub chart: Chart,
}

impl Figures {
    pub async fn load(
        context: &RequestContext,
        summary: &SalesSummary,
        period: &Period,
        wanted_funds: &str,
    ) -> Result<Self, PageError> {
        let wanted = summary.periods.iter().find(|funds| name_of(funds) == wanted_funds);
        let url = wanted.map_or("/studio?".to_owned(), |funds| format!("/studio?funds={}&", name_of(funds)));
        let periods = period.tabs(&url);
        let Some(shown) = wanted.or_else(|| revenue::main_funds(summary)) else {
            return Ok(Figures { periods, currencies: Vec::new(), sales: None });
        };
        let tab = |funds: &SalesPeriod| {
            let url = format!("/studio?funds={}&period={}", name_of(funds), period.name);
            Tab::new(url, earnings::funds(&funds.currency, &funds.livemode), funds == shown)
        };
        let currencies = summary.periods.iter().filter(|_| summary.periods.len() > 1).map(tab).collect();
        let before = revenue::of_period(context, &period.previous()).await?;
        let before = before.iter().flat_map(|summary| &summary.periods).find(|funds| name_of(funds) == name_of(shown));
        let change = before.and_then(|before| change_in_percent(before.totals.revenue, shown.totals.revenue));
        let sales = Sales {
            revenue: revenue::short_amount(shown.totals.revenue, &shown.currency),
            change: change.map(|change| text("overview-change").with("change", change).to_string()),
            orders: shown.totals.orders,
            refunds: revenue::short_amount(shown.totals.refunds, &shown.currency),
            is_test_money: !shown.livemode,
            chart: revenue::chart(shown, period),
        };
        Ok(Figures { periods, currencies, sales: Some(sales) })
    }
}

/// `EUR`, or `EUR-test`.
fn name_of(funds: &SalesPeriod) -> String {
    if funds.livemode { funds.currency.clone() } else { format!("{}-test", funds.currency) }
}

/// `+12` or `−5`; `None` if there is nothing to compare with.
fn change_in_percent(before: i64, now: i64) -> Option<String> {
    let percent = (before > 0).then(|| ((now as f64 / before as f64 - 1.0) * 100.0).round())?;
    Some(format!("{}{}", if percent < 0.0 { '−' } else { '+' }, livedrop_translations::number(percent.abs() as u64)))
}
