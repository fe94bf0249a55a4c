//! The orders that go to the same address, of one drop or of all, and refunding the chosen ones after a page that shows
//! the amount.

use std::collections::BTreeSet;

use askama::Template;
use axum::extract::{Path, Query};
use http::StatusCode;
use jiff::Timestamp;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::list::Page as ListPage;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::shared_addresses::{BulkRefund, BulkRefundRequest, SharedAddress, SharedAddressOrder};
use serde::Deserialize;

use super::queue::BATCH;
use crate::forms::address;
use crate::forms::form::{UploadForm, refusal};
use crate::orders::lines::Pictures;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::drop_picker::DropPicker;
use crate::studio::orders::query::{given, unless_upgrading, url};
use crate::studio::standing::takes_outside_payments;
use crate::{t, text};

/// Addresses on one page, and the orders that each shows there. An address with more has a page of its own.
const GROUPS: u32 = 20;
const ORDERS_PER_GROUP: usize = 8;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct GroupsParams {
    drop: String,
    cursor: String,
    /// The id of an order, to see only its address, and how many of the orders there are skipped.
    group: String,
    skip: usize,
}

#[derive(Template)]
#[template(path = "studio/shipping/shared_addresses.html")]
struct GroupsPage {
    frame: Frame,
    picker: DropPicker,
    /// Whether orders can only be listed by drop.
    is_upgrading: bool,
    groups: Vec<Group>,
    more: Option<String>,
    /// The refunds that were just requested.
    done: Option<BulkRefund>,
    refused: Option<String>,
}

impl GroupsPage {
    fn action(&self) -> String {
        path(&self.picker.selected_id)
    }
}

struct Group {
    order_count: u64,
    account_count: u64,
    is_over_limit: bool,
    rows: Vec<Row>,
    /// The URL of more of its orders.
    more: Option<String>,
    /// How many orders the API lists, if that is not all of them.
    listed_only: Option<usize>,
}

impl Group {
    fn ship_url(&self) -> String {
        let orders: Vec<(&str, &str)> = self.rows.iter().map(|row| ("order", row.id.as_str())).collect();
        url("/studio/shipping/ship", &orders)
    }
}

struct Row {
    id: String,
    name: String,
    picture: String,
    /// The address without its name, in one line.
    place: String,
    /// All its products. Empty in the list of a drop without items of their own.
    product: String,
    detail: String,
    is_shipped: bool,
}

impl Row {
    fn new(order: &SharedAddressOrder, pictures: &Pictures, names_product: bool, now: Timestamp) -> Self {
        let units: u32 = order.lines.iter().map(|line| line.units_left()).sum();
        let units = text("sales-units").with("count", units).to_string();
        let mut seen = BTreeSet::new();
        let products =
            order.lines.iter().filter(|line| line.units_left() > 0).filter_map(|line| line.product.as_deref());
        let products: Vec<&str> = products.filter(|product| seen.insert(*product)).collect();
        let mut details = vec![order_reference(&order.order_id), units, format::ago(now, &order.ordered_at)];
        details.extend(order.shipped_at.as_ref().map(|_| t("sales-status-shipped").to_owned()));
        let mut lines = address::lines(&order.address);
        lines.retain(|line| *line != order.address.name);
        Row {
            id: order.order_id.clone(),
            name: order.address.name.clone(),
            picture: pictures.thumbnail(order.drop_id.as_deref().unwrap_or_default(), &order.sku),
            place: lines.join(", "),
            product: if names_product { products.join(", ") } else { String::new() },
            detail: details.join(" · "),
            is_shipped: order.shipped_at.is_some(),
        }
    }
}

#[derive(Template)]
#[template(path = "studio/shipping/confirm_refunds.html")]
struct ConfirmPage {
    frame: Frame,
    list_url: String,
    refund: BulkRefund,
    may_be_paid_outside: bool,
}

/// The fields besides the repeated `order`. Only the form that confirms has them.
#[derive(Deserialize)]
struct Confirmation {
    amount: Option<u64>,
    currency: Option<String>,
    restock: Option<String>,
}

/// An empty id stands for all drops.
fn path(drop_id: &str) -> String {
    match drop_id {
        "" => "/studio/shipping/shared-addresses".to_owned(),
        _ => format!("/studio/drops/{}/shared-addresses", format::percent_encode(drop_id)),
    }
}

/// For the drop in the query, or else for all.
pub async fn show(context: RequestContext, Query(params): Query<GroupsParams>) -> Result<Page, PageError> {
    Page::render(&groups_page(&context, params).await?)
}

pub async fn show_of_drop(
    context: RequestContext,
    Path(drop): Path<String>,
    Query(params): Query<GroupsParams>,
) -> Result<Page, PageError> {
    show(context, Query(GroupsParams { drop, ..params })).await
}

async fn groups_page(context: &RequestContext, params: GroupsParams) -> Result<GroupsPage, PageError> {
    let mut picker = DropPicker::load(context, &params.drop).await?;
    picker.keep_those_that_ship();
    let page = ListPage { cursor: given(&params.cursor), ..ListPage::first(GROUPS) };
    let mut list = None;
    if params.drop.is_empty() {
        list = unless_upgrading(context.api().get(op::ListOwnSharedAddresses::new().with_query(page.clone())).await)?;
    }
    let is_of_all = list.is_some();
    if !is_of_all {
        picker.select_one();
    }
    if let Some(drop) = picker.selected() {
        list = Some(context.api().get(op::ListSharedAddresses::new(&drop.id).with_query(page)).await?);
    }
    let path = path(&picker.selected_id);
    let (mut found, cursor) = list.map(|list| (list.items, list.next_cursor)).unwrap_or_default();
    let mut more = cursor.map(|cursor| url(&path, &[("cursor", &cursor)]));
    let is_chosen = |shared: &SharedAddress| shared.orders.iter().any(|order| order.order_id == params.group);
    let is_single = found.iter().any(is_chosen);
    if is_single {
        found.retain(is_chosen);
        more = None;
    }

    let drop_ids: BTreeSet<&str> =
        found.iter().flat_map(|shared| &shared.orders).filter_map(|order| order.drop_id.as_deref()).collect();
    let pictures = Pictures::load(context, drop_ids).await;

    let names_products = picker.selected().is_none_or(|drop| drop.item_summary.is_some());
    let (skip, shown) = if is_single { (params.skip, BATCH) } else { (0, ORDERS_PER_GROUP) };
    let group = |shared: SharedAddress| {
        let next = shared.orders.get(skip.saturating_add(shown));
        let next_skip = if is_single { skip.saturating_add(shown) } else { 0 }.to_string();
        let is_partial = next.is_none() && shared.order_count > shared.orders.len() as u64;
        Group {
            order_count: shared.order_count,
            account_count: shared.account_count,
            is_over_limit: shared.over_limit,
            rows: shared
                .orders
                .iter()
                .skip(skip)
                .take(shown)
                .map(|order| Row::new(order, &pictures, names_products, context.now()))
                .collect(),
            more: next
                .map(|next| url(&path, &[("cursor", &params.cursor), ("group", &next.order_id), ("skip", &next_skip)])),
            listed_only: is_partial.then_some(shared.orders.len()),
        }
    };
    let groups: Vec<Group> = found.into_iter().map(group).collect();
    let (frame, is_upgrading) = (context.frame().with_linked_styles(), params.drop.is_empty() && !is_of_all);
    Ok(GroupsPage { frame, picker, is_upgrading, groups, more, done: None, refused: None })
}

pub async fn refund(context: RequestContext, form: UploadForm) -> Result<Page, PageError> {
    refund_of_drop(context, Path(String::new()), form).await
}

/// Shows what refunding the chosen orders costs, or refunds them once that amount is confirmed.
pub async fn refund_of_drop(
    context: RequestContext,
    Path(id): Path<String>,
    form: UploadForm,
) -> Result<Page, PageError> {
    context.require_creator()?;
    let Confirmation { amount, currency, restock } = form.parse()?;
    let orders = form.fields.into_iter().filter(|(name, _)| name == "order").map(|(_, id)| id).collect();
    let request = match amount.zip(currency) {
        Some((amount, currency)) => {
            BulkRefundRequest::new(orders, Money { amount, currency }).with_restock(restock.is_some())
        }
        None => BulkRefundRequest::dry_run(orders),
    };
    let is_dry_run = request.dry_run;
    let result = match id.is_empty() {
        true => context.api().request(op::RefundSales::new(request)).send().await,
        false => context.api().request(op::RefundOrders::new(&id, request)).send().await,
    };
    let (status, done, refused) = match result {
        Ok(refund) if is_dry_run => {
            let frame = context.frame().with_linked_styles();
            return Page::render(&ConfirmPage {
                may_be_paid_outside: takes_outside_payments(&context).await?,
                frame,
                list_url: path(&id),
                refund,
            });
        }
        Ok(done) => (StatusCode::OK, Some(done), None),
        Err(error) => {
            (StatusCode::UNPROCESSABLE_ENTITY, None, Some(refusal(error, &[("order_ids", "shared-the-selection")])?))
        }
    };
    let page = groups_page(&context, GroupsParams { drop: id, ..GroupsParams::default() }).await?;
    Page::render_with_status(status, &GroupsPage { done, refused, ..page })
}
