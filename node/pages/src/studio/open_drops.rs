//! The drops that are planned or sell, for pages that link to them.

use livedrop_proto::rest::drops::{DropStage, ListDrops};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use super::wording::{drop_name, drop_price};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The visitor's newest drops without sales by link, of which there can be any number.
pub async fn newest_public(
    context: &RequestContext,
    status: Option<DropStage>,
    limit: u32,
) -> Result<Vec<Drop>, PageError> {
    let creator_id = Some(context.require_creator()?.id.clone());
    let query = ListDrops { status, creator_id, public: Some(true), limit: Some(limit), ..ListDrops::default() };
    Ok(context.api().get(op::ListDrops::new().with_query(query)).await?.items)
}

pub struct OpenDrop {
    pub id: String,
    pub name: String,
    pub price: String,
    pub is_unlinked_early_access: bool,
}

impl OpenDrop {
    /// None if they cannot be read: what they stand beside works all the same.
    pub async fn of_product(context: &RequestContext, product_id: &str) -> Vec<Self> {
        let api = context.api();
        let list = |stage| {
            let query = ListDrops {
                status: Some(stage),
                limit: Some(100),
                product_id: Some(product_id.to_owned()),
                ..ListDrops::default()
            };
            api.get(op::ListDrops::new().with_query(query))
        };
        let found = tokio::try_join!(list(DropStage::Upcoming), list(DropStage::Live));
        let drops = found.map(|(planned, on_sale)| [planned.items, on_sale.items].concat()).unwrap_or_default();
        drops.iter().map(OpenDrop::new).collect()
    }

    fn new(drop: &Drop) -> Self {
        OpenDrop {
            id: drop.id.clone(),
            name: drop_name(drop),
            price: drop_price(drop),
            is_unlinked_early_access: drop.access.is_some() && drop.main_drop_id.is_none(),
        }
    }
}
