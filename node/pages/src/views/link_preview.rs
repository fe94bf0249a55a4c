//! What chats and search engines show of a page: Open Graph tags, and schema.org as JSON.

use askama::Template;
use askama::filters::Safe;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Creator, Drop, Product};
use serde_json::{Value, json};

use crate::branding::Branding;
use crate::render::format;
use crate::views::drop_view::{DropView, price_bounds, render};
use crate::views::links;
use crate::views::product_image::ProductImage;
use crate::{t, text};

/// Descriptions are cut off after so many characters.
const DESCRIPTION_MAX: usize = 200;

#[derive(Template)]
#[template(path = "fragments/preview.html")]
pub struct LinkPreview {
    site_name: String,
    pub title: String,
    pub description: String,
    /// The shop's public URL.
    origin: String,
    /// The canonical path, percent-encoded.
    path: String,
    pub image: Option<String>,
    /// What the image shows.
    pub alt: String,
    /// As Open Graph calls it.
    pub kind: &'static str,
    /// For search engines, without the page's URL.
    data: Option<Value>,
}

impl LinkPreview {
    fn new(branding: &Branding, path: &str, kind: &'static str, title: String, description: String) -> Self {
        let (origin, path) = (branding.public_url().to_owned(), links::encode(path));
        LinkPreview {
            site_name: branding.name().to_owned(),
            alt: title.clone(),
            title,
            description,
            origin,
            path,
            image: None,
            kind,
            data: None,
        }
    }

    /// Sets the canonical path, which is not percent-encoded.
    pub fn at(self, path: &str) -> Self {
        LinkPreview { path: links::encode(path), ..self }
    }

    /// Shows the first of these products that has a photo, unless the preview has an image already.
    fn or_photo<'a>(self, products: impl IntoIterator<Item = ProductImage<'a>>) -> Self {
        if self.image.is_some() {
            return self;
        }
        match products.into_iter().find_map(|image| Some((image.preview_url(&self.origin)?, image.name))) {
            Some((url, name)) => LinkPreview { image: Some(url), alt: name.to_owned(), ..self },
            None => self,
        }
    }

    /// Shows the creator's banner, unless the preview has an image already.
    fn or_banner(self, creator: Option<&Creator>) -> Self {
        let Some(creator) = creator else { return self };
        match &creator.look.banner {
            Some(banner) if self.image.is_none() => {
                let image = format!("{}/pictures/{}/preview", self.origin, banner.picture_id);
                LinkPreview { image: Some(image), alt: creator.display_name.clone(), ..self }
            }
            _ => self,
        }
    }

    /// The image with which a drop's page begins. A drop of one product is known by that product's photo.
    fn with_image_of_drop(self, drop: &Drop, product: &Product, creator: Option<&Creator>) -> Self {
        let preview = self.or_photo(ProductImage::cover_of(drop));
        let photo = [ProductImage::of(product)];
        if drop.item_details.iter().any(|item| item.product_id != product.id) {
            preview.or_banner(creator).or_photo(photo)
        } else {
            preview.or_photo(photo).or_banner(creator)
        }
    }

    /// The canonical URL.
    fn url(&self) -> String {
        format!("{}{}", self.origin, self.path)
    }

    /// Whether the image is one of ours, which all have the same size.
    fn has_our_size(&self) -> bool {
        self.image.as_ref().is_some_and(|image| image.starts_with(&format!("{}/", self.origin)))
    }

    /// The tags for the head of a page.
    pub fn html(&self) -> Safe<String> {
        Safe(render(self))
    }

    /// The data for search engines; insert it unescaped.
    fn json_ld(&self) -> Option<String> {
        let mut data = self.data.clone()?;
        data["@context"] = json!("https://schema.org");
        data["url"] = json!(self.url());
        for part in ["offers", "mainEntity"] {
            if let Some(part) = data.get_mut(part) {
                part["url"] = json!(self.url());
            }
        }
        Some(script_text(&data))
    }

    /// Chats keep it for days, so it says nothing that changes by the minute, such as how many are left.
    pub fn for_drop(
        branding: &Branding,
        drop: &Drop,
        product: &Product,
        seller: Option<&Creator>,
        now: Timestamp,
    ) -> Self {
        let view = DropView::new(drop, now);
        let (name, stock) = (drop.name(), view.stock());
        let creator = seller.map_or(t("creator-former"), |creator| creator.display_name.as_str());
        let pieces = match drop.ends_at.as_ref().filter(|_| view.is_edition) {
            Some(end) => text("edition-preview").with("time", moment(drop, end, now)),
            None if !view.has_total() => text("preview-by"),
            None => text("preview-pieces").with("count", stock),
        };
        let own_words = drop.description.as_deref().map(beginning);
        let about = own_words.clone().unwrap_or_else(|| pieces.with("creator", creator).to_string());
        let named = |id| text(id).with("name", name).to_string();
        let priced = format!("{name} · {}", view.price_text());
        // `PreOrder` would claim that it can be ordered now.
        let (title, description, availability) = match drop.status {
            DropStatus::Upcoming => {
                let opens = text("preview-opens").with("time", moment(drop, &drop.starts_at, now));
                (priced, format!("{opens} {about}"), "OutOfStock")
            }
            DropStatus::Live => match view.awaited_draw() {
                Some(draw) => {
                    let closes = text("preview-draw").with("time", moment(drop, &draw.closes_at, now));
                    (priced, format!("{closes} {about}"), "LimitedAvailability")
                }
                None => {
                    let availability = if drop.access.is_some() { "LimitedAvailability" } else { "InStock" };
                    (priced, format!("{} {about}", t("preview-on-sale")), availability)
                }
            },
            DropStatus::Paused => (named("preview-paused"), format!("{about} {}", t("preview-resumes")), "OutOfStock"),
            DropStatus::SoldOut if view.is_all_in_carts => {
                (priced, format!("{} {about}", t("preview-all-in-carts")), "OutOfStock")
            }
            DropStatus::SoldOut => {
                let gone = text("preview-gone").with("count", stock).with("creator", creator);
                (named("preview-sold-out"), gone.to_string(), "SoldOut")
            }
            DropStatus::Ended => {
                let over = text("preview-over").with("creator", creator);
                (named("preview-ended"), over.to_string(), "Discontinued")
            }
            DropStatus::Cancelled => (named("preview-cancelled"), t("preview-called-off").to_owned(), "Discontinued"),
        };
        let preview = LinkPreview::new(branding, &format!("/drops/{}", drop.id), "product", title, description);
        let preview = preview.with_image_of_drop(drop, product, seller);
        let mut offer = json!({
            "@type": "Offer",
            "price": format::plain_amount(&view.price),
            "priceCurrency": drop.product.price.currency,
            "availability": format!("https://schema.org/{availability}"),
            "availabilityStarts": drop.starts_at,
            "seller": {"@type": "Person", "name": creator},
        });
        if view.prices_differ {
            offer["@type"] = json!("AggregateOffer");
            offer["lowPrice"] = offer["price"].clone();
            offer["highPrice"] = json!(format::plain_amount(price_bounds(drop).1));
        }
        let description = own_words.unwrap_or_else(|| beginning(&product.description));
        let mut data = json!({"@type": "Product", "name": name, "description": description, "offers": offer});
        if let Some(end) = &drop.ends_at {
            data["offers"]["availabilityEnds"] = json!(end);
        }
        if let Some(image) = &preview.image {
            data["image"] = json!(image);
        }
        LinkPreview { data: Some(data), ..preview }
    }

    /// For a page of several products, which the description of one does not describe.
    pub fn remove_product_description(&mut self) {
        if let Some(data) = self.data.as_mut().and_then(|data| data.as_object_mut()) {
            data.remove("description");
        }
    }

    /// Without data for search engines: they reject a product that has no offer.
    pub fn for_product(branding: &Branding, product: &Product, creator: &Creator) -> Self {
        let seller = creator.display_name.as_str();
        let title = format!("{} · {}", product.name, format::money(&product.price));
        let description = Some(beginning(&product.description)).filter(|text| !text.is_empty());
        let description = description.unwrap_or_else(|| text("preview-by").with("creator", seller).to_string());
        let preview = LinkPreview::new(branding, &format!("/products/{}", product.id), "product", title, description);
        preview.or_photo([ProductImage::of(product)]).or_banner(Some(creator))
    }

    /// Shows the creator's banner, or else their portrait, or else one of the `products`.
    pub fn for_creator<'a>(
        branding: &Branding,
        creator: &Creator,
        path: &str,
        products: impl IntoIterator<Item = ProductImage<'a>>,
    ) -> Self {
        let own_words = creator.text.as_deref().map(beginning).filter(|text| !text.is_empty());
        let followers = || text("creator-followers").with("count", creator.follower_count).to_string();
        let name = &creator.display_name;
        let mut preview =
            LinkPreview::new(branding, path, "profile", name.clone(), own_words.unwrap_or_else(followers))
                .or_banner(Some(creator));

        let mut person = json!({"@type": "Person", "name": name, "sameAs": creator.links});
        if let Some(id) = &creator.picture {
            let portrait = format!("{}/pictures/{id}/preview", preview.origin);
            person["image"] = json!(portrait);
            preview.image.get_or_insert(portrait);
        }
        let preview = preview.or_photo(products);
        LinkPreview { data: Some(json!({"@type": "ProfilePage", "mainEntity": person})), ..preview }
    }

    pub fn for_home<'a>(branding: &Branding, products: impl IntoIterator<Item = ProductImage<'a>>) -> Self {
        let (name, description) = (branding.name().to_owned(), t("shop-claim").to_owned());
        LinkPreview::new(branding, "/", "website", name, description).or_photo(products)
    }
}

/// A time of a drop, by the clocks of its creator: `Friday, 14 March, 18:00 (Berlin)`.
fn moment(drop: &Drop, at: &Time, now: Timestamp) -> String {
    let zone = drop.time_zone.as_deref().and_then(find_time_zone).unwrap_or(TimeZone::UTC);
    let place = zone.iana_name().and_then(|name| name.rsplit('/').next()).unwrap_or("UTC").replace('_', " ");
    let at = at.timestamp().to_zoned_datetime(zone);
    let weekday = livedrop_translations::weekday(at.weekday(), false);
    let (day, clock) = (format::day(now, &at.date().to_string()), at.strftime("%H:%M").to_string());
    let moment = text("preview-moment").with("weekday", weekday).with("day", day);
    moment.with("time", clock).with("place", place).to_string()
}

/// JSON inside a `script` element: it must not contain the end of that.
fn script_text(data: &Value) -> String {
    data.to_string().replace('<', "\\u003c")
}

/// The beginning of a text, in one line.
fn beginning(text: &str) -> String {
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(DESCRIPTION_MAX) {
        Some((end, _)) => format!("{}…", line[..end].trim_end()),
        None => line,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_texts_are_cut_off_between_characters() {
        assert_eq!(beginning("Thrown by hand.\r\n\r\nGlazed  twice."), "Thrown by hand. Glazed twice.");
        let long = beginning(&"käse ".repeat(50));
        assert_eq!(long.chars().count(), 200);
        assert!(long.ends_with("käse…"), "{long}");
    }

    #[test]
    fn data_cannot_end_its_script() {
        assert_eq!(script_text(&json!("</script>")), "\"\\u003c/script>\"");
    }
}
