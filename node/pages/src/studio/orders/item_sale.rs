//! Ends the sale of an item that is refunded for everybody, so that nobody buys the burnt tray again.

use std::collections::BTreeSet;

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::items::{ItemChange, NewDropItems};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::shelf::ShelfQuery;

use super::scope::Scope;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// A drop that has opened, and those of its skus that still have units of the item.
pub(super) struct OpenSale {
    drop_id: String,
    skus: Vec<String>,
}

/// Where the item or the product of a scope is still sold.
pub(super) async fn find(context: &RequestContext, scope: &Scope) -> Result<Vec<OpenSale>, PageError> {
    let mut unread = BTreeSet::new();
    if scope.drop.is_empty() {
        let query = ShelfQuery::of_products([scope.product.as_str()]);
        let shelves = context.api().get(op::ListShelves::new().with_query(query)).await?;
        for count in shelves.items.into_iter().flat_map(|shelf| shelf.counts) {
            unread.extend(count.drops.into_iter().map(|drop| drop.drop_id));
        }
    } else {
        unread.insert(scope.drop.clone());
    }

    let mut sales: Vec<OpenSale> = Vec::new();
    while let Some(drop_id) = unread.pop_first() {
        let drop = context.api().get(op::ReadDrop::new(&drop_id)).await?;
        unread.extend(drop.early_drop_id.clone());
        let skus = skus_on_sale(&drop, scope);
        if !skus.is_empty() && sales.iter().all(|sale| sale.drop_id != drop_id) {
            sales.push(OpenSale { drop_id, skus });
        }
    }
    Ok(sales)
}

fn skus_on_sale(drop: &Drop, scope: &Scope) -> Vec<String> {
    if drop.taken_down || !matches!(drop.status, DropStatus::Live | DropStatus::SoldOut | DropStatus::Paused) {
        return Vec::new();
    }

    let mut skus = Vec::new();
    for item in drop.items.iter().filter(|item| item.available > 0 || item.held > 0) {
        let details = drop.item_details.iter().find(|details| details.sku == item.sku);
        let product_id = details.map_or(&drop.product.id, |details| &details.product_id);
        if (scope.sku.is_empty() || scope.sku == item.sku) && (scope.product.is_empty() || scope.product == *product_id)
        {
            skus.push(item.sku.clone());
        }
    }
    skus
}

pub(super) async fn stop(context: &RequestContext, scope: &Scope) -> Result<(), PageError> {
    for OpenSale { drop_id, skus } in find(context, scope).await? {
        let changes: Vec<ItemChange> =
            skus.into_iter().map(|sku| ItemChange::builder().sku(sku).on_sale(false).build()).collect();
        let body = NewDropItems::new(Vec::new()).with_changes(changes);
        // A drop that has just ended must not hold up the refunds. The next page says if the item is still on sale.
        if let Err(error) = context.api().request(op::AddDropItems::new(&drop_id, body)).execute().await
            && !matches!(&error, PageError::Refused(problem) if problem.status == 409)
        {
            return Err(error);
        }
    }
    Ok(())
}
