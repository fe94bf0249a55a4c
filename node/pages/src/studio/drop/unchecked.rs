//! Orders of a protected drop whose card had no fingerprint, so that the limit per card could not be applied.

use askama::Template;
use axum::extract::{Path, Query};
use livedrop_proto::rest::list;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;

use super::{BackLink, load_own};
use crate::render::layout::{Frame, Page};
use crate::render::pagination::PageParams;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// How many orders the drop's page looks at, the newest.
const NEWEST: u32 = 25;
/// A page of the list ends after this many orders were found, or after this many reads of the API.
const FOUND_MAX: usize = 50;
const READS_MAX: usize = 40;

#[derive(Template)]
#[template(path = "studio/drop/unchecked.html")]
struct UncheckedPage {
    frame: Frame,
    back: BackLink,
    orders: Vec<Order>,
    /// How many orders were looked at.
    examined: usize,
    more: Option<String>,
}

fn is_unchecked(order: &Order) -> bool {
    order.card_unchecked == Some(true) && order.status == OrderStatus::Confirmed
}

/// How many of a drop's newest orders are unchecked. `None` if it has no limit per card.
pub(super) async fn count_newest(context: &RequestContext, drop: &Drop) -> Result<Option<usize>, PageError> {
    if !drop.checks.is_some_and(|checks| checks.card) {
        return Ok(None);
    }
    let newest = op::ListDropOrders::new(&drop.id).with_query(list::Page::first(NEWEST));
    Ok(Some(context.api().get(newest).await?.items.into_iter().filter(is_unchecked).count()))
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(from): Query<PageParams>,
) -> Result<Page, PageError> {
    let back = BackLink::to(&load_own(&context, &id).await?);
    let (mut orders, mut examined) = (Vec::new(), 0);
    let mut cursor = Some(from.cursor).filter(|cursor| !cursor.is_empty());
    for _ in 0..READS_MAX {
        let page = list::Page { cursor, ..list::Page::first(NEWEST) };
        let page = context.api().get(op::ListDropOrders::new(&id).with_query(page)).await?;
        examined += page.items.len();
        orders.extend(page.items.into_iter().filter(is_unchecked));
        cursor = page.next_cursor;
        if cursor.is_none() || orders.len() >= FOUND_MAX {
            break;
        }
    }
    let more = cursor.map(|cursor| PageParams { cursor }.url(&format!("{}/unchecked", back.url)));
    Page::render(&UncheckedPage { frame: context.frame(), back, orders, examined, more })
}
