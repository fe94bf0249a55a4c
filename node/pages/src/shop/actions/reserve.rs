//! The purchase: one order for one press, however often its form is sent.

use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{OrderStatus, PlaceOrder};

use super::drop::Press;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// How many of the newest orders are searched for a reservation.
const ORDERS_SEARCHED: u32 = 10;

/// Reserves the units, and returns the id of the order.
pub async fn reserve(context: &RequestContext, press: &Press) -> Result<String, PageError> {
    let wanted = press.order();
    // The back button leads to a page from before the sign-in, whose key may not be that of the order.
    if !press.is_personal
        && !context.has_new_session()
        && let Some(order) = find_reservation(context, &wanted).await?
    {
        return Ok(order.id);
    }
    context.api().place_order(&press.key, wanted).await
}

async fn find_reservation(context: &RequestContext, wanted: &PlaceOrder) -> Result<Option<Order>, PageError> {
    let orders = context.api().get(op::ListOwnOrders::new().with_query(Page::first(ORDERS_SEARCHED))).await?;
    Ok(orders.items.into_iter().find(|order| {
        matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying)
            && (&order.drop_id, order.quantity) == (&wanted.drop_id, wanted.quantity)
            && wanted.sku.as_ref().is_none_or(|sku| *sku == order.sku)
    }))
}
