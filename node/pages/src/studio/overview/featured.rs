//! The one drop that "Today" shows with its picture and figures.

use livedrop_proto::rest::look::Look;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::drop_row::DropRow;
use crate::studio::wording::item_details;
use crate::views::banner::Banner;
use crate::views::product_image::ProductImage;

pub struct Featured {
    pub row: DropRow,
    pub banner: Banner,
}

impl Featured {
    pub async fn load(context: &RequestContext, drop: &Drop, look: &Look) -> Result<Self, PageError> {
        let row = DropRow::load(context, drop).await?;
        let banner = if let Some(cover) = &drop.cover_picture_id {
            Banner::picture(context, cover)
        } else if let Some(banner) = &look.banner {
            Banner::of(banner)
        } else {
            // A drop from a list lacks the details of its items.
            let whole = context.api().get(op::ReadDrop::new(&drop.id)).await?;
            Banner::row(photos(&whole))
        };
        Ok(Featured { row, banner })
    }
}

fn photos(drop: &Drop) -> Vec<String> {
    let mut urls = Vec::new();
    for item in item_details(drop).iter() {
        let image = ProductImage {
            image_url: item.image_url.as_deref(),
            pictures: item.picture_id.as_slice(),
            ..ProductImage::default()
        };
        urls.extend(image.photo_url(480));
    }
    // The variants of a product follow each other, and share its photo.
    urls.dedup();
    urls
}
