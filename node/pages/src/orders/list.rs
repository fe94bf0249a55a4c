//! The list of a buyer's orders, newest first.

use askama::Template;
use axum::extract::Query;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::order_reference::order_reference;
use livedrop_proto::rest::orders::OrderStatus;

use super::lines::{LineView, Pictures, photo_shape};
use super::names::NameLookup;
use super::show::{is_partly_sent, is_withdrawn, was_sent};
use crate::drop_page::TileShape;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

#[derive(Template)]
#[template(path = "orders/list.html")]
struct OrdersPage {
    frame: Frame,
    rows: Vec<OrderRow>,
    more: Option<String>,
}

struct OrderRow {
    id: String,
    reference: String,
    seller: String,
    lines: Vec<LineView>,
    photo_shape: TileShape,
    status: &'static str,
    /// The tone of the status badge.
    tone: &'static str,
    amount: String,
    /// The sum of the completed refunds, if there are any.
    refunded: Option<String>,
    ago: String,
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    context.require_account()?;
    let list = |page| op::ListOwnOrders::new().with_query(page);
    let ListPage { items, more } = from.fetch(&context, list, 20, "/orders").await?;
    let pictures = Pictures::load(&context, items.iter().map(|order| order.drop_id.as_str()).collect()).await;
    let ids: Vec<&str> = items.iter().map(|order| order.id.as_str()).collect();
    let names = NameLookup::load(&context, &ids).await?;
    let row = |order: Order| {
        let (status, tone) = badge(&order);
        let lines = pictures.views(&order.drop_id, &names.lines(&order));
        let seller = names.seller(&order.id, "");
        OrderRow {
            reference: order_reference(&order.id),
            // The seller's address may follow the name.
            seller: seller.lines().next().unwrap_or_default().to_owned(),
            photo_shape: photo_shape(&context, &lines),
            lines,
            status,
            tone,
            amount: format::money(&order.amount),
            refunded: refunded(&order).as_ref().map(format::money),
            ago: format::ago(context.now(), &order.created_at),
            id: order.id,
        }
    };
    let rows = items.into_iter().map(row).collect();
    Page::render(&OrdersPage { frame: context.frame(), rows, more })
}

fn refunded(order: &Order) -> Option<Money> {
    let refunds = order.payment.iter().flat_map(|payment| &payment.refunds);
    let amount = refunds.filter(|refund| refund.done_at.is_some()).map(|refund| refund.amount.amount).sum();
    (amount > 0).then(|| Money { amount, ..order.amount.clone() })
}

fn badge(order: &Order) -> (&'static str, &'static str) {
    match order.status {
        OrderStatus::Confirmed if is_partly_sent(order) => (t("order-partly-sent"), "good"),
        OrderStatus::Confirmed if was_sent(order) => (t("order-sent"), "good"),
        OrderStatus::Confirmed if super::pickup::is_collected(order) => (t("pickup-collected"), "good"),
        OrderStatus::Confirmed if is_withdrawn(order) => (t("sales-status-withdrawn"), "warning"),
        OrderStatus::Confirmed if refunded(order).is_some() => (t("order-partly-refunded"), ""),
        OrderStatus::Confirmed => (status_text(order.status), "good"),
        OrderStatus::Reserved | OrderStatus::Paying | OrderStatus::Refunding => (status_text(order.status), "warning"),
        status => (status_text(status), ""),
    }
}

pub fn status_text(status: OrderStatus) -> &'static str {
    match status {
        OrderStatus::Reserved => t("order-unpaid"),
        OrderStatus::Paying => t("order-paying"),
        OrderStatus::Confirmed => t("order-confirmed"),
        OrderStatus::Failed => t("order-payment-failed"),
        OrderStatus::Expired => t("order-expired"),
        OrderStatus::Cancelled => t("order-cancelled"),
        OrderStatus::Refunding => t("order-refunding"),
        OrderStatus::Refunded => t("order-refunded"),
    }
}
