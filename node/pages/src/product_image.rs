//! Which picture stands for a product: its own first one, one from elsewhere, or a drawing.

use askama::Template;
use livedrop_proto::input::is_displayable;
use livedrop_proto::rest::models::Product;
use livedrop_proto::rest::search::FoundProduct;

use crate::drop_view::render;
use crate::placeholder_images;

#[derive(Clone, Copy)]
pub struct ProductImage<'a> {
    pub id: &'a str,
    pub name: &'a str,
    pub tags: &'a [String],
    pub image_url: Option<&'a str>,
    pub pictures: &'a [String],
}

/// The main image of a page. A drawing is inlined, so that it is painted without another request.
#[derive(Template)]
#[template(path = "fragments/large.html")]
struct LargeImage<'a> {
    image: ProductImage<'a>,
}

/// All pictures but the first.
#[derive(Template)]
#[template(path = "fragments/pictures.html")]
struct OtherPictures<'a> {
    name: &'a str,
    pictures: &'a [String],
}

impl<'a> ProductImage<'a> {
    pub fn of(product: &'a Product) -> Self {
        let Product { id, name, tags, image_url, pictures, .. } = product;
        ProductImage { id, name, tags, image_url: image_url.as_deref(), pictures }
    }

    pub fn found(product: &'a FoundProduct) -> Self {
        let FoundProduct { id, name, tags, image_url, pictures, .. } = product;
        ProductImage { id, name, tags, image_url: image_url.as_deref(), pictures }
    }

    /// For a product of which only the id is known.
    pub fn unknown(id: &'a str) -> Self {
        ProductImage { id, name: "", tags: &[], image_url: None, pictures: &[] }
    }

    /// The URL of a picture from elsewhere. Earlier versions accepted some that browsers would block.
    fn elsewhere(&self) -> Option<&'a str> {
        self.image_url.filter(|url| is_displayable(url))
    }

    /// For `<img>`. `width`: one of [`WIDTHS`](livedrop_proto::rest::pictures::WIDTHS).
    pub fn url(&self, width: u32) -> String {
        match (self.pictures.first(), self.elsewhere()) {
            (Some(own), _) => format!("/pictures/{own}/{width}"),
            (None, Some(url)) => url.to_owned(),
            (None, None) => placeholder_images::url(self.id, self.name, self.tags),
        }
    }

    /// The HTML of a page's main image; insert it unescaped.
    pub fn large(&self) -> String {
        render(&LargeImage { image: *self })
    }

    /// The HTML of all other pictures, each a link to its largest size; insert it unescaped.
    pub fn others(&self) -> String {
        render(&OtherPictures { name: self.name, pictures: self.pictures.get(1..).unwrap_or_default() })
    }

    /// Absolute, for link previews.
    pub fn preview_url(&self, public_url: &str) -> String {
        match (self.pictures.first(), self.elsewhere()) {
            (Some(own), _) => format!("{public_url}/pictures/{own}/preview"),
            (None, Some(url)) => url.to_owned(),
            (None, None) => format!("{public_url}/art/preview/{}", self.id),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHOP: &str = "https://shop.example";

    #[test]
    fn a_drawing_is_inlined() {
        let lamp = ProductImage { name: "A \"moon\" lamp", ..ProductImage::unknown("prd_1") };
        assert_eq!(lamp.url(160), "/art/lantern/prd_1");
        assert_eq!(lamp.preview_url(SHOP), "https://shop.example/art/preview/prd_1");
        let large = lamp.large();
        assert!(large.starts_with("<svg role=\"img\" aria-label=\"A &#34;moon&#34; lamp\""), "{large}");
        assert!(large.contains(&placeholder_images::markup("prd_1", "lamp", &[])) && !large.contains("/art/"));
    }

    #[test]
    fn a_picture_from_elsewhere_is_linked_if_browsers_show_it() {
        let url = "https://images.example/lamp?a=1&b=\"2\"";
        let lamp = ProductImage { name: "Lamp", image_url: Some(url), ..ProductImage::unknown("prd_1") };
        assert_eq!((lamp.url(480).as_str(), lamp.preview_url(SHOP).as_str()), (url, url));
        let large = lamp.large();
        let escaped = "<img src=\"https://images.example/lamp?a=1&#38;b=&#34;2&#34;\" alt=\"Lamp\"";
        assert!(large.starts_with(escaped), "{large}");
        let blocked = ProductImage { image_url: Some("http://images.example/lamp"), ..lamp };
        assert_eq!(blocked.url(480), "/art/lantern/prd_1");
    }

    #[test]
    fn the_first_own_picture_stands_for_the_product() {
        let pictures = ["pic_1", "pic_2", "pic_3"].map(str::to_owned);
        let image_url = Some("https://images.example/lamp");
        let lamp = ProductImage { name: "Lamp", image_url, pictures: &pictures, ..ProductImage::unknown("prd_1") };
        assert_eq!(lamp.url(480), "/pictures/pic_1/480");
        assert_eq!(lamp.preview_url(SHOP), "https://shop.example/pictures/pic_1/preview");
        let large = lamp.large();
        assert!(large.contains("srcset=\"/pictures/pic_1/960 960w, /pictures/pic_1/1600 1600w\""), "{large}");
        let others = lamp.others();
        assert_eq!(others.matches("<a href=\"/pictures/").count(), 2, "{others}");
        assert!(others.contains("<a href=\"/pictures/pic_3/1600\">") && others.contains("alt=\"Lamp, picture 3\""));
        assert_eq!(ProductImage { pictures: &pictures[..1], ..lamp }.others().trim(), "");
    }
}
