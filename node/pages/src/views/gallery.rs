//! The photos of a product, uncropped, to swipe through and to zoom into. Its styles are in `gallery.css`.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::input::is_displayable;
use livedrop_proto::rest::models::Product;

use crate::serving::request_context::RequestContext;
use crate::views::product_image::ProductImage;

/// The proportions of the gallery. They are known before a photo has arrived, so that nothing moves when it does.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Shape {
    Landscape,
    #[default]
    Square,
    Portrait,
}

impl Shape {
    /// That of the product's first photo. The size of a photo on another site is unknown.
    pub fn of(context: &RequestContext, product: &Product) -> Self {
        let size = product.pictures.first().and_then(|id| context.api().picture_size(id));
        size.map(|(width, height)| Shape::of_size(width, height)).unwrap_or_default()
    }

    fn of_size(width: u32, height: u32) -> Self {
        match u64::from(height) * 100 / u64::from(width.max(1)) {
            ..=80 => Shape::Landscape,
            81..=110 => Shape::Square,
            _ => Shape::Portrait,
        }
    }

    fn class(self) -> &'static str {
        match self {
            Shape::Landscape => "landscape",
            Shape::Square => "square",
            Shape::Portrait => "portrait",
        }
    }
}

/// The gallery is its own popover, so zooming needs neither JavaScript nor a second copy of the photos.
#[derive(Template)]
#[template(path = "drop/gallery.html")]
pub struct Gallery<'a> {
    image: ProductImage<'a>,
    /// Photos on other sites, for a product without its own.
    external_urls: Vec<&'a str>,
    shape: Shape,
}

impl HtmlSafe for Gallery<'_> {}

impl<'a> Gallery<'a> {
    pub fn new(image: ProductImage<'a>, shape: Shape) -> Self {
        let urls = image.image_url.into_iter().chain(image.more_image_urls.iter().map(String::as_str));
        let external_urls = urls.filter(|url| image.pictures.is_empty() && is_displayable(url)).collect();
        Gallery { image, external_urls, shape }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lamp<'a>(pictures: &'a [String], image_url: Option<&'a str>) -> String {
        Gallery::new(ProductImage { name: "Lamp", pictures, image_url, ..ProductImage::default() }, Shape::Square)
            .to_string()
    }

    #[test]
    fn the_gallery_has_the_shape_of_the_photo() {
        let shapes = [(3, 2), (1, 1), (4, 5), (0, u32::MAX)].map(|(width, height)| Shape::of_size(width, height));
        assert_eq!(shapes, [Shape::Landscape, Shape::Square, Shape::Portrait, Shape::Portrait]);
    }

    #[test]
    fn every_photo_is_a_slide_and_only_the_first_is_loaded_at_once() {
        let html = lamp(&["pic_1", "pic_2", "pic_3"].map(str::to_owned), Some("https://images.example/lamp"));
        assert_eq!((html.matches("<li id=\"photo-").count(), html.matches("href=\"#photo-").count()), (3, 3), "{html}");
        assert_eq!(html.matches("fetchpriority=\"high\"").count(), 1, "{html}");
        assert!(html.contains("/pictures/pic_3/1600 1600w") && !html.contains("images.example"), "{html}");
    }

    #[test]
    fn photos_on_other_sites_are_slides_too() {
        let (image_url, more) = (Some("https://images.example/1"), ["https://images.example/2".to_owned()]);
        let image = ProductImage { image_url, more_image_urls: &more, ..ProductImage::default() };
        let html = Gallery::new(image, Shape::Square).to_string();
        assert_eq!((html.matches("<li id=\"photo-").count(), html.matches("href=\"#photo-").count()), (2, 2), "{html}");
    }

    #[test]
    fn one_photo_can_be_zoomed_and_has_no_thumbnails() {
        for html in [lamp(&["pic_1".to_owned()], None), lamp(&[], Some("https://images.example/lamp"))] {
            assert!(html.contains("popovertarget=\"photos\"") && !html.contains("href=\"#photo-"), "{html}");
        }
    }

    #[test]
    fn without_a_photo_that_browsers_show_there_is_nothing_to_zoom() {
        for html in [lamp(&[], None), lamp(&[], Some("http://images.example/lamp"))] {
            assert!(!html.contains("popover") && !html.contains("images.example"), "{html}");
        }
    }
}
