//! What operators do with any drop: list its orders and items, pause, resume, end, or cancel and refund it.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::{Consistency, Money, operations as op};
use serde::Deserialize;

use super::navigation::require_operator;
use super::takedowns::refuse;
use crate::forms::form::{self, Form};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::{ListPage, PageParams};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::serving::request_context::local_redirect;
use crate::studio::drop::items::table::{ItemParams, ItemTable, Listed};

/// A drop, with what cancelling it would refund.
pub(super) struct DropRow {
    pub drop: Drop,
    pub paid_orders: u64,
    pub refundable: Money,
}

impl DropRow {
    pub async fn load(context: &RequestContext, drop: Drop) -> Result<Self, PageError> {
        let stats = crate::views::early_access::load_stats(context, &drop, Some(Consistency::Linearizable)).await?;
        let sum = |amounts: &[Money]| amounts.iter().map(|money| money.amount).sum::<u64>();
        let amount = sum(&stats.revenue).saturating_sub(sum(&stats.refunded));
        Ok(DropRow {
            paid_orders: stats.confirmed_orders.saturating_sub(stats.refunded_orders),
            refundable: Money { amount, ..drop.product.price.clone() },
            drop,
        })
    }
}

#[derive(Template)]
#[template(path = "ops/drop_orders.html")]
struct OrdersPage {
    frame: Frame,
    section: &'static str,
    drop: Drop,
    orders: Vec<Order>,
    more: Option<String>,
}

pub async fn orders(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let drop = context.api().get(op::ReadDrop::new(&id)).await?;
    let list = |page| op::ListDropOrders::new(&id).with_query(page);
    let ListPage { items: orders, more } = from.fetch(&context, list, 30, &format!("/ops/drops/{id}/orders")).await?;
    Page::render(&OrdersPage { frame: context.frame(), section: "/ops/takedowns", drop, orders, more })
}

#[derive(Template)]
#[template(path = "ops/drop_items.html")]
struct ItemsPage {
    frame: Frame,
    section: &'static str,
    drop: Drop,
    table: ItemTable,
}

pub async fn items(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<ItemParams>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let drop = context.api().get(op::ReadDrop::new(&id)).await?;
    let table = ItemTable::for_operator(&Listed::load(&context, &drop).await?, &params);
    Page::render(&ItemsPage { frame: context.frame(), section: "/ops/takedowns", drop, table })
}

#[derive(Deserialize)]
pub struct ChangeForm {
    /// `pause`, `resume`, `end` or `cancel`.
    action: String,
    /// The amount that the operator has confirmed to refund, in minor units.
    #[serde(default)]
    amount: u64,
    next: Option<String>,
}

pub async fn change(
    context: RequestContext,
    Path(id): Path<String>,
    Form(typed): Form<ChangeForm>,
) -> Result<Page, PageError> {
    require_operator(&context)?;
    let api = context.api();
    let call = match typed.action.as_str() {
        "pause" => api.request(op::PauseDrop::new(&id)),
        "resume" => api.request(op::ResumeDrop::new(&id)),
        "end" => api.request(op::EndDrop::new(&id)),
        "cancel" => {
            let DropRow { refundable, .. } = DropRow::load(&context, api.get(op::ReadDrop::new(&id)).await?).await?;
            if refundable.amount > typed.amount {
                let amount = format::money(&refundable);
                let why =
                    format!("More orders were paid meanwhile, so nothing was cancelled. The refunds are now {amount}.");
                return refuse(&context, &id, why, None).await;
            }
            api.request(op::CancelDrop::new(&id))
        }
        _ => return Err(PageError::not_found()),
    };
    match call.idempotent().execute().await {
        Ok(()) => Ok(Page::redirect(local_redirect(typed.next.as_deref()))),
        Err(error) => refuse(&context, &id, form::refusal(error, &[])?, None).await,
    }
}
