//! What the public records of a drop share: the pages of its draw, its waiting room and its sales.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use crate::render::layout::Frame;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::views::links;
use crate::views::product_image::ProductImage;

/// The link from a record back to its drop.
#[derive(Template)]
#[template(path = "fragments/back_to_drop.html")]
pub struct BackToDrop {
    id: String,
    name: String,
    photo: Option<String>,
}

impl HtmlSafe for BackToDrop {}

impl BackToDrop {
    pub fn new(drop: &Drop) -> Self {
        let photo = ProductImage::of_drop(drop).photo_url(160);
        BackToDrop { id: drop.id.clone(), name: drop.name().to_owned(), photo }
    }
}

/// The frame in the look of the drop's creator. It is neutral if they have closed their account.
pub async fn frame(context: &RequestContext, drop: &Drop) -> Result<Frame, PageError> {
    let creator = context.api().get_optional(op::ReadCreatorWithLook::new(&drop.creator_id)).await?;
    let path = links::path(context, &drop.creator_id).await;
    Ok(context.frame().with_creator(creator.as_ref(), &path))
}
