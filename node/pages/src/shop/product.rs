//! A product's page; redirects to its drop when there is one.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::drops::{DropStatus, ListDrops, OfProduct};
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::operations as op;

use crate::error_page::PageError;
use crate::format;
use crate::layout::{Frame, Page};
use crate::link_preview::LinkPreview;
use crate::product_image::ProductImage;
use crate::purchase_panel::is_following;
use crate::request_context::RequestContext;

#[derive(Template)]
#[template(path = "shop/product.html")]
struct ProductPage {
    frame: Frame,
    preview: LinkPreview,
    product: Product,
    /// The first one, and all others. Both are HTML.
    picture: String,
    other_pictures: String,
    price: String,
    creator: Creator,
    follows: bool,
    is_own: bool,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let product = context.api().get(op::ReadProduct::new(&id)).await?;
    let query = ListDrops { limit: Some(100), ..ListDrops::default() };
    let list = op::ListDrops::new().with_query(query).with_extra_query(OfProduct::new(&product.id));
    let drops = context.api().get(list).await?;
    let its_own = drops.items.iter().filter(|drop| drop.status != DropStatus::Cancelled);
    let nearest = its_own.min_by_key(|drop| match drop.status {
        DropStatus::Ended | DropStatus::Cancelled => (5, ""),
        // The page of the main one names it.
        _ if drop.access.is_some() => (4, ""),
        DropStatus::Live => (0, ""),
        DropStatus::Paused => (1, ""),
        DropStatus::SoldOut => (2, ""),
        DropStatus::Upcoming => (3, drop.starts_at.as_str()),
    });
    if let Some(drop) = nearest {
        return Ok(Page::redirect(&format!("/drops/{}", drop.id)));
    }
    let creator = context.api().get(op::ReadCreator::new(&product.creator_id)).await?;
    let is_own = context.account().is_some_and(|account| account.id == creator.id);
    let follows = context.account().is_some() && !is_own && is_following(&context, &creator.id).await;
    let image = ProductImage::of(&product);
    Page::render(&ProductPage {
        frame: context.frame(),
        preview: LinkPreview::for_product(context.branding(), &product, &creator.display_name),
        picture: image.large(),
        other_pictures: image.others(),
        price: format::money(&product.price),
        product,
        creator,
        follows,
        is_own,
    })
}
