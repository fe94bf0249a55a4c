//! Which picture stands for a product: its own first one, one from elsewhere, or a neutral tile.

use askama::Template;
use livedrop_proto::input::is_displayable;
use livedrop_proto::rest::drops::DropProduct;
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::search::FoundProduct;
use livedrop_proto::rest::storefront::ListedDrop;

use crate::serving::assets;
use crate::views::drop_view::render;

/// By default it is the neutral tile.
#[derive(Clone, Copy, Default)]
pub struct ProductImage<'a> {
    pub name: &'a str,
    pub image_url: Option<&'a str>,
    pub more_image_urls: &'a [String],
    pub pictures: &'a [String],
}

/// The main image of a page.
#[derive(Template)]
#[template(path = "fragments/large.html")]
struct LargeImage<'a> {
    image: ProductImage<'a>,
}

impl<'a> ProductImage<'a> {
    pub fn of(product: &'a Product) -> Self {
        let Product { name, image_url, more_image_urls, pictures, .. } = product;
        ProductImage { name, image_url: image_url.as_deref(), more_image_urls, pictures }
    }

    pub fn found(product: &'a FoundProduct) -> Self {
        let FoundProduct { name, image_url, pictures, .. } = product;
        ProductImage { name, image_url: image_url.as_deref(), more_image_urls: &[], pictures }
    }

    /// The cover of a drop, or else the picture of its product.
    pub fn of_drop(drop: &'a Drop) -> Self {
        let DropProduct { name, image_url, pictures, .. } = &drop.product;
        let image_url = image_url.as_deref();
        let of_product = ProductImage { name, image_url, more_image_urls: &[], pictures };
        ProductImage::cover_of(drop).unwrap_or(of_product)
    }

    /// As [`of_drop`](ProductImage::of_drop), in a list.
    pub fn listed(drop: &'a ListedDrop) -> Self {
        let DropProduct { name, image_url, pictures, .. } = &drop.product;
        let of_product = ProductImage { name, image_url: image_url.as_deref(), pictures, ..ProductImage::default() };
        drop.cover_url.as_deref().map_or(of_product, |url| ProductImage {
            name: &drop.name,
            image_url: Some(url),
            pictures: drop.cover_picture_id.as_slice(),
            ..of_product
        })
    }

    /// The cover that the creator has chosen for a drop.
    pub fn cover_of(drop: &'a Drop) -> Option<Self> {
        Some(ProductImage {
            name: drop.name(),
            image_url: Some(drop.cover_url.as_deref()?),
            pictures: drop.cover_picture_id.as_slice(),
            ..ProductImage::default()
        })
    }

    /// The URL of a picture from elsewhere. A stored one may be one that browsers would block.
    fn elsewhere(&self) -> Option<&'a str> {
        self.image_url.filter(|url| is_displayable(url))
    }

    /// For `<img>`. `width`: one of [`WIDTHS`](livedrop_proto::rest::pictures::WIDTHS).
    pub fn url(&self, width: u32) -> String {
        self.photo_url(width).unwrap_or_else(|| assets::url("no-photo.svg").to_owned())
    }

    /// As [`url`](ProductImage::url), without the neutral tile.
    pub fn photo_url(&self, width: u32) -> Option<String> {
        match self.pictures.first() {
            Some(own) => Some(format!("/pictures/{own}/{width}")),
            None => self.elsewhere().map(str::to_owned),
        }
    }

    /// The HTML of a page's main image; insert it unescaped.
    pub fn large(&self) -> String {
        render(&LargeImage { image: *self })
    }

    /// Absolute, for link previews. The neutral tile is not worth one.
    pub fn preview_url(&self, public_url: &str) -> Option<String> {
        match (self.pictures.first(), self.elsewhere()) {
            (Some(own), _) => Some(format!("{public_url}/pictures/{own}/preview")),
            (None, Some(url)) => Some(url.to_owned()),
            (None, None) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHOP: &str = "https://shop.example";

    #[test]
    fn a_product_without_a_photo_has_the_neutral_tile() {
        let other = ProductImage { name: "Moon Lantern", ..ProductImage::default() };
        assert!(other.url(160).ends_with("/no-photo.svg") && other.large().contains("/no-photo.svg"));
        assert_eq!(other.preview_url(SHOP), None);
    }

    #[test]
    fn a_picture_from_elsewhere_is_linked_if_browsers_show_it() {
        let url = "https://images.example/lamp?a=1&b=\"2\"";
        let lamp = ProductImage { name: "Lamp", image_url: Some(url), ..ProductImage::default() };
        assert_eq!((lamp.url(480).as_str(), lamp.preview_url(SHOP).as_deref()), (url, Some(url)));
        let large = lamp.large();
        let escaped = "<img src=\"https://images.example/lamp?a=1&#38;b=&#34;2&#34;\" alt=\"Lamp\"";
        assert!(large.starts_with(escaped), "{large}");
        let blocked = ProductImage { image_url: Some("http://images.example/lamp"), ..lamp };
        assert!(blocked.url(480).ends_with("/no-photo.svg"));
    }

    #[test]
    fn the_first_own_picture_stands_for_the_product() {
        let pictures = ["pic_1", "pic_2"].map(str::to_owned);
        let image_url = Some("https://images.example/lamp");
        let lamp = ProductImage { name: "Lamp", image_url, pictures: &pictures, ..ProductImage::default() };
        assert_eq!(lamp.url(480), "/pictures/pic_1/480");
        assert_eq!(lamp.preview_url(SHOP).as_deref(), Some("https://shop.example/pictures/pic_1/preview"));
        let large = lamp.large();
        assert!(large.contains("srcset=\"/pictures/pic_1/960 960w, /pictures/pic_1/1600 1600w\""), "{large}");
    }
}
