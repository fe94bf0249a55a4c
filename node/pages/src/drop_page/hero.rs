//! The head of a drop with a grid: its banner, its title, and when it opens or how much is left.

use askama::Template;
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::look;
use livedrop_proto::rest::models::Drop;

use super::{Listing, items};
use crate::serving::assets;
use crate::serving::request_context::RequestContext;
use crate::views::banner::{Banner, ROW_PHOTOS_MAX, title_class};
use crate::views::drop_view::{DropView, has_items};
use crate::views::product_image::ProductImage;

/// The tiles have the same, so the browser loads each photo once.
const PHOTO_WIDTH: u32 = 480;

/// The banner and the title. The page puts the visitor's reminder after them.
#[derive(Template)]
#[template(path = "drop/hero.html")]
pub struct Hero<'a> {
    listing: &'a Listing,
    drop: &'a DropView,
    title_class: &'static str,
    has_one_of_each: bool,
}

impl<'a> Hero<'a> {
    pub fn new(listing: &'a Listing, drop: &'a DropView) -> Self {
        let has_single_items = listing.tiles.iter().all(|tile| tile.len() == 1);
        Hero {
            listing,
            drop,
            title_class: title_class(listing.drop.name()),
            has_one_of_each: has_single_items && drop.items.iter().all(|item| item.stock == 1),
        }
    }
}

/// The drop's cover, or else the creator's banner, or else a row of the drop's photos.
///
/// A cover is the photo of an item. Cropping an upright one would cut the item, so it is the middle of a row.
pub fn banner(
    context: &RequestContext,
    drop: &Drop,
    creators_banner: Option<&look::Banner>,
    items: &[ItemDetails],
) -> Banner {
    let mut urls = Vec::new();
    if !has_items(drop) {
        return Banner::row(urls);
    }

    if let Some(cover) = ProductImage::cover_of(drop) {
        let uploaded = cover.pictures.first().map(|id| Banner::picture(context, id));
        if let Some(wide) = uploaded.filter(Banner::is_cropped) {
            return wide;
        }
        urls.push(cover.url(PHOTO_WIDTH));
    } else if let Some(banner) = creators_banner {
        return Banner::of(banner);
    }

    for item in items.iter().filter(|item| !item.taken_down) {
        let url = items::picture_url(item, PHOTO_WIDTH);
        if url != assets::url("no-photo.svg") && !urls.contains(&url) {
            urls.push(url);
        }
        if urls.len() == ROW_PHOTOS_MAX {
            break;
        }
    }
    Banner::row(urls)
}
