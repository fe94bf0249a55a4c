//! Takes back refunded units that had left the seller: into their drop while that is open, or else onto the shelf. A refund
//! itself restocks only those that never left.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::sales::Sale;
use livedrop_proto::rest::shelf::{ShelfChange, ShelfChangeKind, ShelfQuery, Shelves};

use super::row::Item;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The value of the checkbox that returns these items, or `None` until an upgrade has counted the shelves. It names the
/// units, because a form that is sent again finds them refunded already.
pub async fn offer(context: &RequestContext, sale: &Sale, items: &[Item]) -> Result<Option<String>, PageError> {
    if items.is_empty() || !read_shelves(context, sale).await?.counted {
        return Ok(None);
    }
    let units: Vec<(&str, u32)> = items.iter().map(|item| (item.sku.as_str(), item.units)).collect();
    Ok(serde_urlencoded::to_string(units).ok())
}

/// The skus and units in the value of that checkbox.
pub fn parse(value: &str) -> Result<Vec<(String, u64)>, PageError> {
    serde_urlencoded::from_str(value).map_err(|error| PageError::InvalidForm(error.to_string()))
}

/// Returns whether the shelf has taken all units. Sending the form again adds none twice.
pub async fn shelve(context: &RequestContext, sale: &Sale, returned: &[(String, u64)]) -> Result<bool, PageError> {
    if returned.is_empty() {
        return Ok(true);
    }

    let shelves = read_shelves(context, sale).await?;
    let mut shelved = 0;
    for (position, item) in shelves.drop_items.iter().enumerate() {
        let Some((_, units)) = returned.iter().find(|(sku, _)| *sku == item.sku) else { continue };
        let change =
            ShelfChange::builder().kind(ShelfChangeKind::CameBack).units(*units).drop_id(sale.drop_id.as_str());
        let request = op::ChangeShelf::new(&item.product_id, change.maybe_variant(item.variant.clone()).build());
        match context.api().request(request).idempotent_part(&position.to_string()).execute().await {
            Ok(()) => shelved += 1,
            Err(PageError::Refused(problem)) if matches!(problem.status, 403 | 404 | 409 | 422) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(shelved == returned.len())
}

async fn read_shelves(context: &RequestContext, sale: &Sale) -> Result<Shelves, PageError> {
    context.api().get(op::ListShelves::new().with_query(ShelfQuery::of_drop(&sale.drop_id))).await
}
