//! The frame of the pages of an order, which have its creator's name and look.
//!
//! Nothing here fails. An order must be shown even if its drop or its creator cannot be read, so it is neutral then.

use livedrop_proto::rest::operations as op;

use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;
use crate::views::links;

pub async fn of_creator(context: &RequestContext, creator_id: Option<&str>) -> Frame {
    let Some(id) = creator_id else { return context.frame() };
    let (creator, path) = tokio::join!(context.api().get(op::ReadCreatorWithLook::new(id)), links::path(context, id));
    context.frame().with_creator(creator.as_ref().ok(), &path)
}

/// For an order number that anybody may have typed. Only its buyer gets the look, which reveals that the order exists.
pub async fn of_own_order(context: &RequestContext, order_id: &str) -> Frame {
    let creator_id = creator_of_own_order(context, order_id).await;
    of_creator(context, creator_id.as_deref()).await
}

async fn creator_of_own_order(context: &RequestContext, order_id: &str) -> Option<String> {
    let account = context.account()?;
    if !order_id.starts_with("ord_") {
        return None;
    }

    let order = context.api().get(op::ReadOrder::new(order_id)).await.ok()?;
    if order.buyer_id != account.id {
        return None;
    }

    let drop = context.api().get(op::ReadDrop::new(&order.drop_id)).await.ok()?;
    Some(drop.creator_id)
}
