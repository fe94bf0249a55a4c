//! Looks up names and pictures of drops for lists that contain only their ids.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::join_all;
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::drops::ReadDrop;
use livedrop_proto::rest::operations as op;

use crate::serving::request_context::RequestContext;
use crate::t;
use crate::views::product_image::ProductImage;

/// A product, for a row of a list.
#[derive(Debug, Clone)]
pub struct ProductSummary {
    pub name: String,
    pub picture: String,
    /// Whether only some can buy in the drop.
    pub is_early_access: bool,
    /// Whether the drop has a waiting room.
    pub has_room: bool,
}

/// By the ids of the drops.
pub struct ProductLookup(BTreeMap<String, ProductSummary>);

impl ProductLookup {
    /// Looks up what stands for each of these drops.
    pub async fn for_drops<'a>(context: &RequestContext, ids: impl Iterator<Item = &'a str>) -> Self {
        let ids: BTreeSet<&str> = ids.collect();
        let find = async |id: &str| {
            let read = op::ReadDrop::new(id).with_query(ReadDrop::new(Some(Consistency::Local)));
            let drop = context.api().get(read).await.ok()?;
            let (name, picture) = (drop.name().to_owned(), ProductImage::of_drop(&drop).url(160));
            let has_room = drop.waiting_room.is_some();
            Some((id.to_owned(), ProductSummary { name, picture, is_early_access: drop.access.is_some(), has_room }))
        };
        ProductLookup(join_all(ids.into_iter().map(find)).await.into_iter().flatten().collect())
    }

    /// A product that could not be loaded gets a generic name and a placeholder.
    pub fn get(&self, id: &str) -> ProductSummary {
        let unknown = || ProductSummary {
            name: t("product-unknown").to_owned(),
            picture: ProductImage::default().url(160),
            is_early_access: false,
            has_room: false,
        };
        self.0.get(id).cloned().unwrap_or_else(unknown)
    }
}
