//! The page of a product that has no current or next drop.

use askama::Template;
use axum::extract::Path;
use livedrop_proto::rest::drops::{DropStage, DropStatus, ListDrops};
use livedrop_proto::rest::models::{Creator, Product};
use livedrop_proto::rest::operations as op;

use super::feedback::Choice;
use super::follow_button::FollowButton;
use crate::drop_page::load_drop;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::gallery::{Gallery, Shape};
use crate::views::link_preview::LinkPreview;
use crate::views::links::Links;
use crate::views::product_image::ProductImage;

#[derive(Template)]
#[template(path = "shop/product.html")]
struct ProductPage {
    frame: Frame,
    preview: LinkPreview,
    product: Product,
    price: String,
    creator: Creator,
    /// The id of the latest drop that has ended.
    last_drop: Option<String>,
    follow: FollowButton,
    shape: Shape,
}

impl ProductPage {
    fn gallery(&self) -> Gallery<'_> {
        Gallery::new(ProductImage::of(&self.product), self.shape)
    }
}

/// A link with the product's id leads to its current or next drop, else to the last one.
pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let product = context.api().get(op::ReadProduct::new(&id)).await?;
    let links = Links::load(&context, [product.id.as_str(), product.creator_id.as_str()]).await;
    let drop_id = match links.get(&product.id).and_then(|link| link.drop_id.clone()) {
        Some(current) => Some(current),
        None => last_drop(&context, &product.id).await?,
    };
    match drop_id {
        Some(drop_id) => Ok(Page::redirect(&url_in_drop(&context, &product.id, &drop_id).await?)),
        None => render(&context, product, &links, None).await,
    }
}

/// The product's own view, if the drop sells others too.
async fn url_in_drop(context: &RequestContext, product_id: &str, drop_id: &str) -> Result<String, PageError> {
    let items = load_drop(context, drop_id).await?.item_details;
    let has_others = items.iter().any(|item| item.product_id != product_id);
    let sku = items.into_iter().find(|item| has_others && item.product_id == product_id).map(|item| item.sku);
    Ok(Choice { sku, quantity: None }.url(drop_id))
}

pub async fn view(context: &RequestContext, id: &str) -> Result<Page, PageError> {
    let product = context.api().get(op::ReadProduct::new(id)).await?;
    let links = Links::load(context, [id, product.creator_id.as_str()]).await;
    render(context, product, &links, last_drop(context, id).await?).await
}

async fn last_drop(context: &RequestContext, product_id: &str) -> Result<Option<String>, PageError> {
    let query = ListDrops {
        status: Some(DropStage::Ended),
        public: Some(true),
        product_id: Some(product_id.to_owned()),
        ..ListDrops::default()
    };
    let list = op::ListDrops::new().with_query(query);
    let ended = context.api().get(list).await?.items.into_iter().filter(|drop| drop.status == DropStatus::Ended);
    Ok(ended.min_by_key(|drop| drop.access.is_some()).map(|drop| drop.id))
}

async fn render(
    context: &RequestContext,
    product: Product,
    links: &Links,
    last_drop: Option<String>,
) -> Result<Page, PageError> {
    let creator = context.api().get(op::ReadCreatorWithLook::new(&product.creator_id)).await?;
    let preview = LinkPreview::for_product(context.branding(), &product, &creator);
    let follow = FollowButton::load(context, &creator.id).await;
    Page::render(&ProductPage {
        frame: context.frame().with_creator(&creator, &links.path(&creator.id)),
        preview: preview.at(&links.path(&product.id)),
        price: format::money(&product.price),
        shape: Shape::of(context, &product),
        product,
        creator,
        last_drop,
        follow,
    })
}
