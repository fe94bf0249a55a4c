//! The orders of all drops, with search, filters and tabs. Those that are to be shipped can be selected.

use std::ops::Deref;

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::{ListSales, Sale, SaleFilter, SalesCounts, SummaryQuery};
use serde::Deserialize;

use super::drop_picker::DropPicker;
use super::item::FollowedItem;
use super::order::as_sales;
use super::query::{Found, given, order_url, read_up_to, unless_upgrading, url};
use super::row::{OrderRow, add_pictures};
use super::scope::Scope;
use super::tabs::{self, Tab, UNPAID};
use super::unpaid;
use crate::forms::form_errors::FormErrors;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::shipping::list as shipping;
use crate::studio::shipping::queue::{BATCH, Selection};
use crate::studio::wording::drop_name;

const ERRORS: [(&str, &str); 3] =
    [("q", "sales-wrong-search"), ("receipt_from", "sales-wrong-from"), ("receipt_to", "sales-wrong-to")];

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ListParams {
    pub status: String,
    /// How many orders the last form has marked as shipped.
    shipped: Option<u32>,
    /// Whether a bulk action was chosen without any orders.
    empty: String,
}

impl ListParams {
    pub fn filter(&self) -> Option<SaleFilter> {
        SaleFilter::from_name(&self.status)
    }

    fn is_unpaid(&self) -> bool {
        self.status == UNPAID
    }

    fn is_to_ship(&self) -> bool {
        self.filter() == Some(SaleFilter::ToShip)
    }
}

#[derive(Template)]
#[template(path = "studio/orders/list.html")]
struct OrdersPage {
    frame: Frame,
    scope: Scope,
    params: ListParams,
    errors: FormErrors,
    picker: DropPicker,
    followed: Option<FollowedItem>,
    tabs: Vec<Tab>,
    listed: Listed,
    /// The ids of the orders that were ticked, on any page.
    selected: Vec<String>,
    on_hold: u64,
    is_upgrading: bool,
}

/// The orders to ship and the shipped ones, without amounts and without a way to the rest of the studio.
#[derive(Template)]
#[template(path = "studio/helpers/orders.html")]
struct HelperPage {
    seller_name: String,
    orders: OrdersPage,
}

impl Deref for HelperPage {
    type Target = OrdersPage;

    fn deref(&self) -> &OrdersPage {
        &self.orders
    }
}

#[derive(Default)]
struct Listed {
    rows: Vec<OrderRow>,
    next_cursor: Option<String>,
    /// Unpaid orders of several drops have no next page.
    has_more_unpaid: bool,
}

impl OrdersPage {
    fn empty(context: &RequestContext, scope: Scope, params: ListParams, selected: Vec<String>) -> Self {
        OrdersPage {
            frame: context.frame().with_linked_styles(),
            scope,
            params,
            errors: FormErrors::default(),
            picker: DropPicker::default(),
            followed: None,
            tabs: Vec::new(),
            listed: Listed::default(),
            selected,
            on_hold: 0,
            is_upgrading: false,
        }
    }

    /// Why nothing is listed, unless a field says so.
    fn summary(&self) -> Option<&String> {
        if ERRORS.iter().any(|(field, _)| self.errors.of(field).is_some()) {
            return None;
        }
        self.errors.summary.as_ref()
    }

    fn can_search(&self) -> bool {
        !self.is_upgrading && !self.params.is_unpaid()
    }

    /// The filters that the page does not show otherwise while their menu is closed.
    fn applied_filters(&self) -> Vec<String> {
        let mut applied = Vec::new();
        if !self.scope.has_item() {
            applied.extend(self.picker.selected().map(drop_name));
        }
        if self.scope.has_dates() {
            applied.push(format!("{} – {}", self.scope.from, self.scope.to));
        }
        applied
    }

    fn next_url(&self) -> Option<String> {
        Some(tabs::list_url(&self.scope.at(self.listed.next_cursor.as_deref()?), &self.params.status))
    }

    fn export_url(&self) -> String {
        if self.is_upgrading {
            return format!("/studio/drops/{}/buyers.csv", self.scope.drop);
        }
        self.scope.at("").url("/studio/orders/export", &[("status", &self.params.status)])
    }

    /// A page about shipping the orders of the same drop.
    fn shipping_url(&self, page: &str) -> String {
        url(&format!("{}/{page}", shipping::PATH), &[("drop", &self.scope.drop)])
    }

    fn all_slips_url(&self) -> String {
        self.scope.whole_item().url("/studio/shipping/slips", &[("slips", "page")])
    }

    fn on_hold_url(&self) -> String {
        url("/studio/orders", &[("status", SaleFilter::OnHold.name()), ("drop", &self.scope.drop)])
    }

    fn item_url(&self, path: &str) -> String {
        self.scope.whole_item().url(path, &[])
    }

    fn listed_ids(&self) -> String {
        self.listed.rows.iter().map(|row| row.id.as_str()).collect::<Vec<_>>().join(" ")
    }

    fn is_selected(&self, id: &str) -> bool {
        self.selected.iter().any(|selected| selected == id)
    }

    fn selected_elsewhere(&self) -> Vec<&str> {
        let ids = self.selected.iter().map(String::as_str);
        ids.filter(|id| self.listed.rows.iter().all(|row| row.id != *id)).collect()
    }
}

pub async fn show(
    context: RequestContext,
    Query(mut params): Query<ListParams>,
    Query(fields): Query<Vec<(String, String)>>,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let Selection { mut scope, ids: selected, .. } = Selection::new(&fields)?;

    // An id also leads to an order that was never paid.
    let id = scope.q.trim();
    if id.starts_with("ord_") && context.api().get_optional(op::ReadOrder::new(id)).await?.is_some() {
        return Ok(Page::redirect(&order_url(id)));
    }

    let mut picker = DropPicker::load(&context, &scope.drop).await?;
    // An item's orders are those of the main drop too, also if the link comes from early access.
    if let Some(main_id) = picker.selected().and_then(|drop| drop.main_drop_id.clone())
        && scope.has_item()
    {
        return Ok(Page::redirect(&tabs::list_url(&Scope { drop: main_id, ..scope }, &params.status)));
    }
    if params.is_to_ship() {
        picker.keep_those_that_ship();
    }
    let counts = read_counts(&context, &scope.drop).await?;
    let is_upgrading = counts.is_none();
    if is_upgrading {
        picker.select_one();
    }
    // Orders that are unpaid or not indexed yet can only be listed by drop.
    if is_upgrading || params.is_unpaid() {
        scope = Scope { drop: picker.selected_id.clone(), cursor: scope.cursor, ..Scope::default() };
    }
    if !params.is_unpaid() && !params.is_to_ship() && (is_upgrading || params.filter().is_none()) {
        params.status.clear();
    }

    let followed = FollowedItem::load(&context, &scope).await?;
    let page = OrdersPage {
        tabs: tabs::tabs(&scope, &params.status, counts),
        on_hold: counts.map_or(0, |counts| counts.on_hold),
        picker,
        followed,
        is_upgrading,
        ..OrdersPage::empty(&context, scope, params, selected)
    };
    respond(&context, page).await
}

pub async fn show_to_helper(
    context: RequestContext,
    Query(mut params): Query<ListParams>,
    Query(fields): Query<Vec<(String, String)>>,
) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    if params.filter() != Some(SaleFilter::Shipped) {
        SaleFilter::ToShip.name().clone_into(&mut params.status);
    }

    let Selection { scope, ids: selected, .. } = Selection::new(&fields)?;
    respond(&context, OrdersPage::empty(&context, scope, params, selected)).await
}

/// Reads the orders of a page, and shows it.
async fn respond(context: &RequestContext, page: OrdersPage) -> Result<Page, PageError> {
    let OrdersPage { scope, params, picker, is_upgrading, .. } = &page;
    let (mut listed, (status, errors)) = match read(context, scope, params, picker, *is_upgrading).await {
        Ok(listed) => (listed, (StatusCode::OK, FormErrors::default())),
        Err(error) => (Listed::default(), FormErrors::of_refusal(error, &ERRORS)?),
    };
    // The rest of a later page was shipped, and earlier pages may still have orders.
    if let Some(count) = params.shipped
        && listed.rows.is_empty()
        && !scope.cursor.is_empty()
    {
        let first_page = scope.at("").url(shipping::PATH, &[("shipped", &count.to_string())]);
        return Ok(Page::redirect(&context.studio_url(first_page)));
    }
    add_pictures(context, &mut listed.rows).await;

    let page = OrdersPage { errors, listed, ..page };
    match context.helper() {
        Some(helper) => {
            Page::render_with_status(status, &HelperPage { seller_name: helper.seller_name.clone(), orders: page })
        }
        None => Page::render_with_status(status, &page),
    }
}

async fn read(
    context: &RequestContext,
    scope: &Scope,
    params: &ListParams,
    picker: &DropPicker,
    is_upgrading: bool,
) -> Result<Listed, PageError> {
    if params.is_to_ship() {
        let Found { items: rows, next_cursor } = shipping::rows_to_ship(context, scope).await?;
        return Ok(Listed { rows, next_cursor, has_more_unpaid: false });
    }

    let query = scope.to_query(params.filter());
    let mut has_more_unpaid = false;
    let found = match (params.is_unpaid(), picker.selected()) {
        (true, Some(drop)) => unpaid::of_drop(context, drop, &scope.cursor).await?,
        (true, None) => {
            let items;
            (items, has_more_unpaid) = unpaid::of_all_drops(context, &picker.drops, BATCH).await?;
            Found { items, next_cursor: None }
        }
        (false, _) if is_upgrading => orders_of_drop(context, picker, &scope.cursor).await?,
        (false, _) => {
            let list = |page| op::ListSales::new().with_query(ListSales::new(page, query.clone()));
            read_up_to(context, list, &scope.cursor, BATCH).await?
        }
    };

    let mut rows = Vec::new();
    for mut sale in found.items {
        // A row names only the first lines of a long order, and must name the item that was asked for.
        sale.lines.sort_by_key(|line| !query.asks_for(line));
        if params.filter() == Some(SaleFilter::Shipped) {
            rows.push(shipping::shipped_row(&sale, context.now()));
        } else {
            rows.push(OrderRow::new(&sale, context.now()));
        }
    }
    Ok(Listed { rows, next_cursor: found.next_cursor, has_more_unpaid })
}

/// The number of orders by status, of a drop or of all. `None` during an upgrade.
async fn read_counts(context: &RequestContext, drop_id: &str) -> Result<Option<SalesCounts>, PageError> {
    // The counts do not depend on the period, and a single day is the least to read.
    let today = context.now().strftime("%Y-%m-%d").to_string();
    let query = SummaryQuery::builder().maybe_drop_id(given(drop_id)).from(today.clone()).to(today).build();
    let summary = context.api().get(op::ReadSalesSummary::new().with_query(query)).await;
    Ok(unless_upgrading(summary)?.map(|summary| summary.counts))
}

async fn orders_of_drop(context: &RequestContext, picker: &DropPicker, cursor: &str) -> Result<Found<Sale>, PageError> {
    let Some(drop) = picker.selected() else { return Ok(Found::default()) };
    let found = read_up_to(context, |page| op::ListDropOrders::new(&drop.id).with_query(page), cursor, BATCH).await?;
    let items = as_sales(context, &found.items).await?;
    Ok(Found { items, next_cursor: found.next_cursor })
}
