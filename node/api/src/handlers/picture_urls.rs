//! The URL of the picture that shows a product or an item.

use std::fmt::Display;

use livedrop_domain::catalogue::products::Product;
use livedrop_proto::input::is_displayable;

/// The width of the pictures at `picture_url` and `cover_url`, in pixels.
pub const MAIN_WIDTH: u32 = 960;

/// The path of the uploaded picture, or else the link. A stored link may be one that browsers would block.
pub fn choose(upload_id: Option<impl Display>, link: Option<&str>, width: u32) -> Option<String> {
    match upload_id {
        Some(id) => Some(format!("/pictures/{id}/{width}")),
        None => link.filter(|url| is_displayable(url)).map(str::to_owned),
    }
}

pub fn of_product(product: &Product) -> Option<String> {
    choose(product.pictures().first(), product.image_url.as_deref(), MAIN_WIDTH)
}
