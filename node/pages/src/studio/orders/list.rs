//! The orders of all drops, with search, filters and tabs.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::{Sale, SaleFilter, SalesCounts, SalesQuery, SummaryQuery};
use serde::Deserialize;

use super::drop_picker::DropPicker;
use super::order::as_sales;
use super::query::{Found, given, order_url, read_up_to, unless_upgrading, url};
use super::row::OrderRow;
use super::unpaid;
use crate::forms::form_errors::FormErrors;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

const PATH: &str = "/studio/orders";
const UNPAID: &str = "unpaid";
const ROWS: usize = 50;
const ERRORS: [(&str, &str); 3] =
    [("q", "sales-wrong-search"), ("receipt_from", "sales-wrong-from"), ("receipt_to", "sales-wrong-to")];

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct Filters {
    q: String,
    status: String,
    drop: String,
    from: String,
    to: String,
    cursor: String,
}

impl Filters {
    pub fn to_query(&self) -> SalesQuery {
        SalesQuery::builder()
            .maybe_q(given(&self.q))
            .maybe_drop_id(given(&self.drop))
            .maybe_status(SaleFilter::from_name(&self.status))
            .maybe_receipt_from(given(&self.from))
            .maybe_receipt_to(given(&self.to))
            .build()
    }

    fn url(&self, path: &str, status: &str, cursor: &str) -> String {
        let Filters { q, drop, from, to, .. } = self;
        url(path, &[("status", status), ("q", q), ("drop", drop), ("from", from), ("to", to), ("cursor", cursor)])
    }

    fn is_unpaid(&self) -> bool {
        self.status == UNPAID
    }

    /// Whether the counts of the tabs would be wrong for this list.
    fn is_narrowed(&self) -> bool {
        [&self.q, &self.from, &self.to].iter().any(|typed| !typed.trim().is_empty())
    }

    fn has_details(&self) -> bool {
        [&self.drop, &self.from, &self.to].iter().any(|typed| !typed.is_empty())
    }
}

pub struct Tab {
    pub url: String,
    pub label: String,
    pub is_current: bool,
}

impl Tab {
    pub fn new(url: String, label: &'static str, count: Option<u64>, is_current: bool) -> Self {
        let label = match count.filter(|count| *count > 0) {
            Some(count) => format!("{} ({})", t(label), format::number(count)),
            None => t(label).to_owned(),
        };
        Tab { url, label, is_current }
    }
}

#[derive(Template)]
#[template(path = "studio/orders/list.html")]
struct OrdersPage {
    frame: Frame,
    filters: Filters,
    errors: FormErrors,
    picker: DropPicker,
    tabs: Vec<Tab>,
    rows: Vec<OrderRow>,
    more: Option<String>,
    export_url: Option<String>,
    /// Unpaid orders of several drops have no next page.
    has_more_unpaid: bool,
    is_upgrading: bool,
}

impl OrdersPage {
    /// Why nothing is listed, unless a field says so.
    fn summary(&self) -> Option<&String> {
        self.errors.summary.as_ref().filter(|_| ERRORS.iter().all(|(field, _)| self.errors.of(field).is_none()))
    }
}

pub async fn show(context: RequestContext, Query(mut filters): Query<Filters>) -> Result<Page, PageError> {
    context.require_creator()?;
    if !filters.is_unpaid() && SaleFilter::from_name(&filters.status).is_none() {
        filters.status.clear();
    }
    // An id also leads to an order that was never paid.
    let id = filters.q.trim();
    if id.starts_with("ord_") && context.api().get_optional(op::ReadOrder::new(id)).await?.is_some() {
        return Ok(Page::redirect(&order_url(id)));
    }
    let mut picker = DropPicker::load(&context, &filters.drop).await?;
    let counts = read_counts(&context, &filters.drop).await?;
    let is_upgrading = counts.is_none();
    if is_upgrading {
        picker.select_one();
        let status = if filters.is_unpaid() { filters.status } else { String::new() };
        filters = Filters { status, drop: picker.selected_id.clone(), cursor: filters.cursor, ..Filters::default() };
    }

    let (mut status, mut errors, mut has_more_unpaid) = (StatusCode::OK, FormErrors::default(), false);
    let found = match (filters.is_unpaid(), picker.selected()) {
        (true, Some(drop)) => unpaid::of_drop(&context, drop, &filters.cursor).await?,
        (true, None) => {
            let items;
            (items, has_more_unpaid) = unpaid::of_all_drops(&context, &picker.drops, ROWS).await?;
            Found { items, next_cursor: None }
        }
        (false, _) if is_upgrading => orders_of_drop(&context, &picker, &filters.cursor).await?,
        (false, _) => {
            let list = |page| op::ListSales::new().with_query(page).with_extra_query(filters.to_query());
            match read_up_to(&context, list, &filters.cursor, ROWS).await {
                Ok(found) => found,
                Err(error) => {
                    (status, errors) = FormErrors::of_refusal(error, &ERRORS)?;
                    Found::default()
                }
            }
        }
    };

    let rows: Vec<OrderRow> = found.items.iter().map(|sale| OrderRow::new(sale, context.now())).collect();
    let export_url = match is_upgrading {
        true => format!("/studio/drops/{}/buyers.csv", filters.drop),
        false => filters.url("/studio/orders/export", &filters.status, ""),
    };
    let page = OrdersPage {
        frame: context.frame().with_linked_styles(),
        tabs: tabs(&filters, counts),
        more: found.next_cursor.map(|cursor| filters.url(PATH, &filters.status, &cursor)),
        export_url: Some(export_url).filter(|_| !rows.is_empty() && !filters.is_unpaid()),
        filters,
        errors,
        picker,
        rows,
        has_more_unpaid,
        is_upgrading,
    };
    Page::render_with_status(status, &page)
}

/// The number of orders by status, of a drop or of all. `None` during an upgrade.
pub async fn read_counts(context: &RequestContext, drop_id: &str) -> Result<Option<SalesCounts>, PageError> {
    // The counts do not depend on the period, and a single day is the least to read.
    let today = context.now().strftime("%Y-%m-%d").to_string();
    let query = SummaryQuery::builder().maybe_drop_id(given(drop_id)).from(today.clone()).to(today).build();
    let summary = context.api().get(op::ReadSalesSummary::new().with_query(query)).await;
    Ok(unless_upgrading(summary)?.map(|summary| summary.counts))
}

async fn orders_of_drop(context: &RequestContext, picker: &DropPicker, cursor: &str) -> Result<Found<Sale>, PageError> {
    let Some(drop) = picker.selected() else { return Ok(Found::default()) };
    let found = read_up_to(context, |page| op::ListDropOrders::new(&drop.id).with_query(page), cursor, ROWS).await?;
    let items = as_sales(context, &found.items).await?;
    Ok(Found { items, next_cursor: found.next_cursor })
}

fn tabs(filters: &Filters, counts: Option<SalesCounts>) -> Vec<Tab> {
    let tab = |status: &str, label, count: Option<u64>| {
        let count = count.filter(|_| !filters.is_narrowed());
        Tab::new(filters.url(PATH, status, ""), label, count, filters.status == status)
    };
    // Unpaid orders have neither a name nor a day of payment.
    let unpaid_url = url(PATH, &[("status", UNPAID), ("drop", &filters.drop)]);
    let unpaid = Tab::new(unpaid_url, "sales-tab-unpaid", None, filters.is_unpaid());
    let Some(counts) = counts else { return vec![tab("", "sales-tab-all", None), unpaid] };
    let mut tabs = vec![tab("", "sales-tab-all", Some(counts.all))];
    for (filter, label, count, is_usual) in [
        (SaleFilter::ToShip, "sales-tab-to-ship", counts.to_ship, true),
        (SaleFilter::OnHold, "sales-on-hold", counts.on_hold, false),
        (SaleFilter::Shipped, "sales-tab-shipped", counts.shipped, true),
        (SaleFilter::Refunded, "sales-tab-refunded", counts.refunded, true),
        (SaleFilter::Disputed, "sales-tab-disputed", counts.disputed, false),
        (SaleFilter::Withdrawn, "sales-tab-withdrawn", counts.withdrawn, false),
    ] {
        if is_usual || count > 0 || filters.status == filter.name() {
            tabs.push(tab(filter.name(), label, Some(count)));
        }
    }
    tabs.push(unpaid);
    tabs
}
