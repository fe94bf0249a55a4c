//! Any order, and its refund.

use askama::Template;
use axum::extract::Path;
use http::StatusCode;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::admin::AdminAccount;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::refunds::NewRefund;
use serde::Deserialize;

use super::navigation::require_operator;
use crate::forms::form::{self, Form};
use crate::forms::outside_refund::OutsideRefundForm;
use crate::orders::lines::{LineView, Pictures};
use crate::orders::names::NameLookup;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

#[derive(Template)]
#[template(path = "ops/order.html")]
struct OrderPage {
    frame: Frame,
    section: &'static str,
    order: Order,
    lines: Vec<LineView>,
    seller: String,
    buyer: AdminAccount,
    /// What has been refunded, or is being refunded.
    refunded: Money,
    /// What a refund would return, if the order can be refunded.
    refundable: Option<Money>,
    refusal: Option<String>,
}

async fn load(context: &RequestContext, id: &str) -> Result<OrderPage, PageError> {
    require_operator(context)?;
    let order = context.api().get(op::ReadOrder::new(id)).await?;
    let names = NameLookup::load(context, &[order.id.as_str()]).await?;
    let refunds = order.payment.iter().flat_map(|payment| &payment.refunds);
    let refunded = Money { amount: refunds.map(|refund| refund.amount.amount).sum(), ..order.amount.clone() };
    let rest = Money { amount: order.amount.amount.saturating_sub(refunded.amount), ..order.amount.clone() };
    Ok(OrderPage {
        frame: context.frame(),
        section: "/ops/find",
        lines: Pictures::default().views(&order.drop_id, &names.lines(&order)),
        seller: names.seller(&order.id, ""),
        buyer: context.api().get(op::ReadAnyAccount::new(&order.buyer_id)).await?,
        refunded,
        refundable: (order.status == OrderStatus::Confirmed).then_some(rest),
        refusal: None,
        order,
    })
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    Page::render(&load(&context, &id).await?)
}

#[derive(Deserialize)]
pub struct RefundForm {
    /// As the page showed it, in minor units.
    amount: Option<String>,
}

/// Refunds all that is left. The amount is named so that it includes shipping cost that other orders need.
pub async fn refund(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<RefundForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let amount = form.amount.and_then(|amount| amount.parse().ok());
    let refund = op::CreateRefund::new(&id, NewRefund::builder().maybe_amount(amount).build());
    let error = context.api().request(refund).idempotent().execute().await.err();
    after_change(&context, &id, error).await
}

/// Records that a refund which was given up was paid in another way, or tries it again.
pub async fn record_outside_refund(
    context: RequestContext,
    Path(id): Path<String>,
    Form(form): Form<OutsideRefundForm>,
) -> Result<Page, PageError> {
    let is_owed = load(&context, &id).await?.order.undeliverable_refund.is_some();
    let error = form.submit(&context, &id, is_owed).await.err();
    after_change(&context, &id, error).await
}

async fn after_change(context: &RequestContext, id: &str, error: Option<PageError>) -> Result<Page, PageError> {
    let Some(error) = error else { return Ok(Page::redirect(&format!("/ops/orders/{id}"))) };
    let refusal = Some(form::refusal(error, &[])?);
    Page::render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &OrderPage { refusal, ..load(context, id).await? })
}
