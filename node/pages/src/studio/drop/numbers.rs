//! The figures of a drop that change with every sale, and their chart.

use askama::Template;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStats, Item, SalesMinute};
use livedrop_proto::rest::entries::DetailedStats;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::sales::{ItemSales, SalesSummary};
use livedrop_texts::{t, text};

use super::demand::Demand;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::chart::{Chart, Series};
use crate::studio::period::Period;
use crate::studio::revenue;
use crate::studio::wording::item_name;
use crate::views::drop_view::DropView;
use crate::views::early_access;

/// The last hour and the current minute.
const MINUTES: usize = 61;
/// More variants than these would push the orders out of sight. Another page has all.
pub(super) const VARIANTS_MAX: usize = 20;

#[derive(Template)]
#[template(path = "studio/drop/numbers.html")]
pub struct Numbers {
    drop: DropView,
    /// The names of the first items. Empty if it sells one product without variants.
    names: Vec<String>,
    /// What refunds have left of the sales of these items.
    amounts: Vec<Option<String>>,
    table_title: &'static str,
    /// Takes the place of sales until a drop with a waiting room opens.
    demand: Option<Demand>,
    pub stats: DropStats,
    pub to_ship: u64,
    /// Its label, amount and note.
    revenue: (&'static str, String, &'static str),
    /// The share of reservations that were paid, in percent.
    conversion: Option<u32>,
    /// With its title. Absent without sales.
    chart: Option<(&'static str, Chart)>,
}

impl askama::filters::HtmlSafe for Numbers {}

impl Numbers {
    pub async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let (DetailedStats { stats, waiting_per_item, .. }, summary) = tokio::try_join!(
            early_access::load_detailed_stats(context, drop, None),
            revenue::of_drop(context, &drop.id)
        )?;
        let (now, currency) = (context.current_time(), &drop.product.price.currency);
        let revenue = match &summary {
            Some(summary) => (t("figure-revenue"), revenue::total_of_drop(summary, currency), t("watch-revenue-note")),
            None => (t("watch-charged"), format::money(&charged(&stats, currency)), t("watch-charged-note")),
        };
        let is_plain = drop.item_details.is_empty() && matches!(&drop.items[..], [only] if only.sku == DEFAULT_SKU);
        let demand = Demand::of(drop, &waiting_per_item, is_plain);
        let named = if is_plain || demand.is_some() { 0 } else { drop.items.len().min(VARIANTS_MAX) };
        let sales = summary.as_ref().and_then(|summary| summary.items.as_deref());
        Ok(Numbers {
            amounts: stats.items.iter().take(named).map(|item| after_refunds(item, sales?)).collect(),
            names: (0..named).map(|index| item_name(drop, index)).collect(),
            table_title: t(super::items::title(drop)),
            drop: early_access::view(drop, Some(&stats), now),
            to_ship: summary.as_ref().map_or(0, |summary| summary.counts.to_ship),
            demand,
            revenue,
            conversion: stats.hold_conversion.map(|share| (share * 100.0).round() as u32),
            chart: chart_by_minute(&stats.per_minute, now).or_else(|| summary.as_ref().and_then(chart_by_day)),
            stats,
        })
    }

    fn variants(&self) -> Vec<(&String, &Item)> {
        self.names.iter().zip(&self.drop.items).collect()
    }

    fn amount(&self, row: impl std::borrow::Borrow<usize>) -> Option<&str> {
        self.amounts.get(*row.borrow())?.as_deref()
    }

    fn hidden_variants(&self) -> usize {
        self.drop.items.len().saturating_sub(VARIANTS_MAX)
    }
}

/// What buyers have paid and not got back, with shipping and tax.
pub fn charged(stats: &DropStats, currency: &str) -> Money {
    let sum = |amounts: &[Money]| amounts.iter().map(|money| money.amount).sum::<u64>();
    Money { amount: sum(&stats.revenue).saturating_sub(sum(&stats.refunded)), currency: currency.to_owned() }
}

/// `1 refunded · €40`. Refunded units count as sold in the stock unless they were restocked.
fn after_refunds(item: &Item, sales: &[ItemSales]) -> Option<String> {
    let sales = sales.iter().find(|sales| sales.sku == item.sku);
    let refunded = item.sold.saturating_sub(sales.map_or(0, |sales| sales.units));
    let refunded = (refunded > 0).then(|| text("sales-units-refunded").with("count", refunded).to_string());
    let amount = sales.filter(|sales| sales.amount.amount > 0).map(|sales| format::money(&sales.amount));
    let parts: Vec<String> = refunded.into_iter().chain(amount).collect();
    (!parts.is_empty()).then(|| parts.join(" · "))
}

/// The units sold in each minute, the current one last.
fn units_by_minute(sales: &[SalesMinute], now: Timestamp) -> [i64; MINUTES] {
    let mut units = [0_i64; MINUTES];
    for sold in sales {
        let Some(at) = format::parse_time(&sold.minute) else { continue };
        let ago = (now.as_second() / 60 - at.as_second() / 60).max(0) as usize;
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
            SalesMinute { minute: format!("2026-11-23T{minute}:00.000Z"), orders: units, units, revenue }
        };
        let now = "2026-11-23T13:18:30Z".parse().expect("a time");
        let units = units_by_minute(&[sold("12:17", 9), sold("13:16", 2), sold("13:18", 3), sold("13:18", 1)], now);
        assert_eq!((&units[MINUTES - 3..], units.iter().sum::<i64>()), (&[2, 0, 4][..], 6));
        assert!(chart_by_minute(&[sold("12:17", 9)], now).is_none());
    }
}
