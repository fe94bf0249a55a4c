//! The item or product whose orders are listed, written to or refunded.

use livedrop_proto::rest::drops::{DEFAULT_SKU, DropStatus};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use super::row::product_with_variant;
use super::scope::Scope;
use crate::orders::lines::Pictures;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::product_image::ProductImage;

pub struct FollowedItem {
    pub name: String,
    pub picture: String,
    /// The page of its drop or product, and the name of that.
    pub parent_url: String,
    pub parent_name: String,
    /// Whether its drop is open and still has units of it, free or in carts.
    pub is_on_sale: bool,
}

impl FollowedItem {
    /// `None` if the scope names no item. Fails if that is not the visitor's.
    pub async fn load(context: &RequestContext, scope: &Scope) -> Result<Option<Self>, PageError> {
        if !scope.product.is_empty() {
            let product = context.api().get(op::ReadProduct::new(&scope.product)).await?;
            context.require_owner(&product.creator_id)?;
            return Ok(Some(FollowedItem {
                name: product_with_variant(&product.name, &scope.sku),
                picture: ProductImage::of(&product).url(160),
                parent_url: format!("/studio/products/{}", product.id),
                parent_name: crate::t("studio-nav-products").to_owned(),
                is_on_sale: false,
            }));
        }
        if scope.sku.is_empty() {
            return Ok(None);
        }
        if scope.drop.is_empty() {
            return Err(PageError::not_found());
        }

        let drop = context.api().get(op::ReadDrop::new(&scope.drop)).await?;
        context.require_owner(&drop.creator_id)?;
        let item = drop.items.iter().find(|item| item.sku == scope.sku).ok_or_else(PageError::not_found)?;
        let is_open = matches!(drop.status, DropStatus::Live | DropStatus::SoldOut);
        Ok(Some(FollowedItem {
            name: item_name(&drop, &item.sku),
            picture: Pictures::of([&drop]).thumbnail(&drop.id, &item.sku),
            parent_url: format!("/studio/drops/{}", drop.id),
            parent_name: drop.name().to_owned(),
            is_on_sale: is_open && (item.available > 0 || item.held > 0),
        }))
    }
}

/// `Heron Tee · L`
pub fn item_name(drop: &Drop, sku: &str) -> String {
    match drop.item_details.iter().find(|details| details.sku == sku) {
        Some(details) => product_with_variant(&details.name, details.variant.as_deref().unwrap_or_default()),
        None if sku == DEFAULT_SKU => drop.product.name.clone(),
        None => product_with_variant(&drop.product.name, sku),
    }
}
