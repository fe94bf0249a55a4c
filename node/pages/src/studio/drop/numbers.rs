//! The figures of a drop that change with every sale, and their chart.

use askama::Template;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DropStats, SalesMinute};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::sales::SalesSummary;
use livedrop_translations::{t, text};

use super::board::{Board, Filter};
use super::items::table::Listed;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::chart::{Chart, Series};
use crate::studio::period::Period;
use crate::studio::revenue;
use crate::views::drop_view::DropView;
use crate::views::early_access;

/// The last hour and the current minute.
const MINUTES: usize = 61;
/// The bar has a cell for each unit, or this many for a larger drop.
const CELLS_MAX: u64 = 40;

/// The parts of a drop's page that are made from its statistics.
pub struct Sales {
    pub numbers: Numbers,
    pub board: Board,
    pub chart: SalesChart,
}

#[derive(Template)]
#[template(path = "studio/drop/numbers.html")]
pub struct Numbers {
    drop: DropView,
    pub stats: DropStats,
    pub to_ship: u64,
    /// Its label and amount.
    revenue: (&'static str, String),
}

impl askama::filters::HtmlSafe for Numbers {}

#[derive(Template)]
#[template(path = "studio/drop/chart.html")]
pub struct SalesChart {
    /// With its title. Absent without sales.
    chart: Option<(&'static str, Chart)>,
    /// The share of reservations that were paid, in percent.
    conversion: Option<u32>,
}

impl askama::filters::HtmlSafe for SalesChart {}

impl Sales {
    pub async fn load(context: &RequestContext, drop: &Drop, filter: Filter) -> Result<Self, PageError> {
        let (stats, summary) =
            tokio::try_join!(early_access::load_stats(context, drop, None), revenue::of_drop(context, &drop.id))?;
        let board = Board::new(&Listed::new(drop, &stats).with_sales(summary.as_ref()), filter);

        let now = context.current_time();
        let chart = SalesChart {
            chart: chart_by_minute(&stats.per_minute, now).or_else(|| summary.as_ref().and_then(chart_by_day)),
            conversion: stats.hold_conversion.map(|share| (share * 100.0).round() as u32),
        };

        let currency = &drop.product.price.currency;
        let revenue = match &summary {
            Some(summary) => (t("figure-revenue"), revenue::total_of_drop(summary, currency)),
            None => (t("watch-charged"), format::money(&charged(&stats, currency))),
        };
        let numbers = Numbers {
            drop: early_access::view(drop, Some(&stats), now),
            to_ship: summary.as_ref().map_or(0, |summary| summary.counts.to_ship),
            revenue,
            stats,
        };
        Ok(Sales { numbers, board, chart })
    }
}

impl Numbers {
    /// The class of each cell of the bar. The first sale fills a cell, and only the last unit fills the last one.
    fn cells(&self) -> Vec<&'static str> {
        let stock = self.drop.stock();
        let sold = self.drop.sold();
        let taken = sold + self.drop.held();
        let cells = stock.min(CELLS_MAX);
        let class = |cell: u64| {
            let unit = cell * (stock - 1) / (cells - 1).max(1);
            if unit < sold {
                "is-sold"
            } else if unit < taken {
                "is-held"
            } else {
                ""
            }
        };
        (0..cells).map(class).collect()
    }
}

/// What buyers have paid and not got back, with shipping and tax.
pub fn charged(stats: &DropStats, currency: &str) -> Money {
    let sum = |amounts: &[Money]| amounts.iter().map(|money| money.amount).sum::<u64>();
    Money { amount: sum(&stats.revenue).saturating_sub(sum(&stats.refunded)), currency: currency.to_owned() }
}

/// The units sold in each minute, the current one last.
fn units_by_minute(sales: &[SalesMinute], now: Timestamp) -> [i64; MINUTES] {
    let mut units = [0_i64; MINUTES];
    for sold in sales {
        let ago = (now.as_second() / 60 - sold.minute.timestamp().as_second() / 60).max(0) as usize;
        if let Some(column) = (MINUTES - 1).checked_sub(ago) {
            units[column] = units[column].saturating_add_unsigned(sold.units);
        }
    }
    units
}

/// `None` if nothing was sold in the last hour.
fn chart_by_minute(sales: &[SalesMinute], now: Timestamp) -> Option<(&'static str, Chart)> {
    let units = units_by_minute(sales, now);
    let most = units.into_iter().max().filter(|most| *most > 0)?;
    let summary = text("chart-units").with("sold", units.iter().sum::<i64>().unsigned_abs());
    let column_label = |column| match MINUTES - 1 - column {
        0 => t("chart-now").to_owned(),
        ago => text("chart-minutes-ago").with("count", ago).to_string(),
    };
    let chart = Chart::bars(Series {
        values: &units,
        unit: 1,
        value_label: &|units| format::number(units.unsigned_abs()),
        column_label: &column_label,
        summary: summary.with("most", most.unsigned_abs()).to_string(),
    });
    Some((t("watch-units-chart"), chart))
}

fn chart_by_day(summary: &SalesSummary) -> Option<(&'static str, Chart)> {
    let funds = revenue::main_funds(summary)?;
    let period = Period::between(funds.days.first()?.day.parse().ok()?, funds.days.last()?.day.parse().ok()?);
    Some((t("watch-revenue-chart"), revenue::chart(funds, &period)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sales_are_placed_by_minute_and_older_ones_are_left_out() {
        let sold = |minute: &str, units| {
            let revenue = Money { amount: 0, currency: "EUR".into() };
            let minute = format!("2026-11-23T{minute}:00.000Z").parse().expect("a time");
            SalesMinute { minute, orders: units, units, revenue }
        };
        let now = "2026-11-23T13:18:30Z".parse().expect("a time");
        let units = units_by_minute(&[sold("12:17", 9), sold("13:16", 2), sold("13:18", 3), sold("13:18", 1)], now);
        assert_eq!((&units[MINUTES - 3..], units.iter().sum::<i64>()), (&[2, 0, 4][..], 6));
        assert!(chart_by_minute(&[sold("12:17", 9)], now).is_none());
    }
}
