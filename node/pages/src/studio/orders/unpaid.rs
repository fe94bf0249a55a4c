//! Finds the orders that hold units and are not paid. They have no index, so they are looked for among the newest
//! orders of the drops that have held units.

use livedrop_proto::rest::drops::{DropStage, DropStatus};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;
use livedrop_proto::rest::studio::OwnDrops;

use super::order::as_sales;
use super::query::{Found, given};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The orders that are read at once, and the most reads for one drop.
const ORDERS_PER_READ: u32 = 20;
const READS_MAX: usize = 25;
/// With this many, a page is full enough.
const ENOUGH: usize = 25;
/// The most live drops that are looked at, and the most drops that are listed together.
const LIVE_DROPS: u32 = 50;
const DROPS_MAX: usize = 5;

/// The unpaid orders of a drop and its early access.
pub async fn of_drop(context: &RequestContext, drop: &Drop, cursor: &str) -> Result<Found<Sale>, PageError> {
    scan(context, drop, cursor, held_units(context, drop).await?).await
}

/// At most `limit` unpaid orders of `recent` and live drops, and whether there may be more.
pub async fn of_all_drops(
    context: &RequestContext,
    recent: &[Drop],
    limit: usize,
) -> Result<(Vec<Sale>, bool), PageError> {
    let live = OwnDrops::builder().status(DropStage::Live).limit(LIVE_DROPS).build();
    let live = context.api().get(op::ListOwnDrops::new().with_query(live)).await?;
    let mut has_more = live.has_more;
    let mut drops = recent.to_vec();
    for drop in live.items {
        if drop.main_drop_id.is_none() && recent.iter().all(|other| other.id != drop.id) {
            drops.push(drop);
        }
    }
    let (mut orders, mut scanned) = (Vec::new(), 0);
    for drop in &drops {
        let held = held_units(context, drop).await?;
        if held == 0 {
            continue;
        }
        if scanned == DROPS_MAX {
            has_more = true;
            break;
        }
        scanned += 1;
        let found = scan(context, drop, "", held).await?;
        has_more |= found.next_cursor.is_some();
        orders.extend(found.items);
    }
    orders.sort_by_key(|order| std::cmp::Reverse(order.created_at));
    has_more |= orders.len() > limit;
    orders.truncate(limit);
    Ok((orders, has_more))
}

pub async fn held_units(context: &RequestContext, drop: &Drop) -> Result<u64, PageError> {
    let held = |drop: &Drop| drop.items.iter().map(|item| item.held).sum::<u64>();
    match drop.early_drop_id.as_ref().filter(|_| drop.status != DropStatus::Cancelled) {
        Some(early_id) => Ok(held(drop) + held(&context.api().get(op::ReadDrop::new(early_id)).await?)),
        None => Ok(held(drop)),
    }
}

/// Stops early when all `held` units are accounted for.
async fn scan(context: &RequestContext, drop: &Drop, cursor: &str, mut held: u64) -> Result<Found<Sale>, PageError> {
    let mut found = Found { items: Vec::new(), next_cursor: given(cursor) };
    for _ in 0..READS_MAX {
        let page = Page { cursor: found.next_cursor.take(), ..Page::first(ORDERS_PER_READ) };
        let page = context.api().get(op::ListDropOrders::new(&drop.id).with_query(page)).await?;
        for order in page.items {
            if matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying) {
                held = held.saturating_sub(crate::orders::units(&order.lines).into());
                found.items.push(order);
            }
        }
        found.next_cursor = page.next_cursor.filter(|_| held > 0);
        if found.next_cursor.is_none() || found.items.len() >= ENOUGH {
            break;
        }
    }
    Ok(Found { items: as_sales(context, &found.items).await?, next_cursor: found.next_cursor })
}
