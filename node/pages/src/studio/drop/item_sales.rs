//! What each item of a drop has sold, after refunds.

use std::cmp::Reverse;
use std::collections::HashMap;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::sales::ItemSales;
use livedrop_texts::t;

use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::revenue;
use crate::studio::wording::item_name;

/// A longer table is folded.
const OPEN_ROWS_MAX: usize = 10;
/// Further items share one row. The export has each of them.
const ROWS_MAX: usize = 100;

/// Shows nothing for a drop with one item, and before the first sale.
#[derive(Template)]
#[template(path = "studio/drop/item_sales.html")]
pub struct ItemSalesTable {
    /// The largest amount first.
    rows: Vec<Row>,
}

impl HtmlSafe for ItemSalesTable {}

struct Row {
    name: String,
    units: u64,
    amount: String,
}

impl ItemSalesTable {
    pub async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let summary = if drop.items.len() > 1 { revenue::of_drop(context, &drop.id).await? } else { None };
        let mut items = summary.and_then(|summary| summary.items).unwrap_or_default();
        items.sort_by_key(|item| Reverse((item.amount.amount, item.units)));
        let others = items.split_off(items.len().min(ROWS_MAX));
        let positions: HashMap<&str, usize> =
            drop.items.iter().enumerate().map(|(position, item)| (item.sku.as_str(), position)).collect();
        let row = |item: &ItemSales| Row {
            name: positions.get(item.sku.as_str()).map_or_else(|| item.sku.clone(), |at| item_name(drop, *at)),
            units: item.units,
            amount: format::money(&item.amount),
        };
        Ok(ItemSalesTable { rows: items.iter().map(row).chain(sum_of(&others)).collect() })
    }

    fn is_open(&self) -> bool {
        self.rows.len() <= OPEN_ROWS_MAX
    }
}

fn sum_of(items: &[ItemSales]) -> Option<Row> {
    let currency = items.first()?.amount.currency.clone();
    let amount = items.iter().map(|item| item.amount.amount).fold(0, u64::saturating_add);
    Some(Row {
        name: t("item-sales-others").to_owned(),
        units: items.iter().map(|item| item.units).sum(),
        amount: format::money(&Money { amount, currency }),
    })
}
