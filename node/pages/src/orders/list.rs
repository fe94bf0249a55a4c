//! The list of a buyer's orders, newest first.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;

use super::names::NameLookup;
use super::show::was_sent;
use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::pagination::{ListPage, PageParams};
use crate::product_lookup::{ProductLookup, ProductSummary};
use crate::request_context::RequestContext;
use crate::{format, t};

#[derive(Template)]
#[template(path = "orders/list.html")]
struct OrdersPage {
    frame: Frame,
    lines: Vec<OrderRow>,
    more: Option<String>,
}

struct OrderRow {
    order: Order,
    product: ProductSummary,
    status: &'static str,
    amount: String,
    ago: String,
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page| op::ListOwnOrders::new().with_query(page);
    let ListPage { items, more } = from.fetch(&context, list, 20, "/orders").await?;
    let products = ProductLookup::for_products(&context, items.iter().map(|order| order.product_id.as_str())).await;
    let ids: Vec<&str> = items.iter().map(|order| order.id.as_str()).collect();
    let names = NameLookup::load(&context, &ids).await?;
    let as_ordered = |order: &Order| {
        let current = products.get(&order.product_id);
        ProductSummary { name: names.product(&order.id, &current.name), ..current }
    };
    let line = |order: Order| OrderRow {
        product: as_ordered(&order),
        status: match order.status {
            OrderStatus::Confirmed if was_sent(&order) => t("order-sent"),
            status => status_text(status),
        },
        amount: format::money(&order.amount),
        ago: format::ago(context.now(), &order.created_at),
        order,
    };
    let lines = items.into_iter().map(line).collect();
    Page::render(&OrdersPage { frame: context.frame(), lines, more })
}

pub fn status_text(status: OrderStatus) -> &'static str {
    match status {
        OrderStatus::Reserved => t("order-unpaid"),
        OrderStatus::Paying => t("order-paying"),
        OrderStatus::Confirmed => t("order-confirmed"),
        OrderStatus::Failed => t("order-card-declined"),
        OrderStatus::Expired => t("order-expired"),
        OrderStatus::Cancelled => t("order-cancelled"),
        OrderStatus::Refunding => t("order-refunding"),
        OrderStatus::Refunded => t("order-refunded"),
    }
}
