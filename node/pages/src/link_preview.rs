//! What chats and search engines show of a page: Open Graph tags, and schema.org as JSON.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::search::FoundProduct;
use serde_json::{Value, json};

use crate::branding::Branding;
use crate::product_image::ProductImage;
use crate::purchase_panel::PurchasePanel;
use crate::{format, t, text};

/// Descriptions are cut off after so many characters.
const DESCRIPTION_MAX: usize = 200;

pub struct LinkPreview {
    pub title: String,
    pub description: String,
    /// The one address of the page, absolute.
    pub url: String,
    pub image: Option<String>,
    /// Whether the image is one of ours, which all have the same size.
    pub has_our_size: bool,
    /// What the image shows.
    pub alt: String,
    /// As Open Graph calls it.
    pub kind: &'static str,
    /// For search engines; insert it unescaped.
    pub data: Option<String>,
}

impl LinkPreview {
    fn new(branding: &Branding, path: &str, kind: &'static str, title: String, description: String) -> Self {
        LinkPreview {
            alt: title.clone(),
            title,
            description,
            url: format!("{}{path}", branding.public_url()),
            image: None,
            has_our_size: false,
            kind,
            data: None,
        }
    }

    fn with_image(mut self, branding: &Branding, image: String, alt: &str) -> Self {
        self.has_our_size = image.starts_with(&format!("{}/", branding.public_url()));
        (self.image, self.alt) = (Some(image), alt.to_owned());
        self
    }

    /// Chats keep it for days, so it says nothing that changes by the minute, such as how many are left.
    pub fn for_drop(branding: &Branding, drop: &Drop, panel: &PurchasePanel, now: Timestamp) -> Self {
        let (name, creator, stock) = (&panel.name, &panel.creator, panel.drop.stock());
        let pieces = text("preview-pieces").with("count", stock).with("creator", creator);
        let named = |id| text(id).with("name", name).to_string();
        let priced = format!("{name} · {}", panel.drop.price_text());
        let (title, description, availability) = match drop.status {
            DropStatus::Upcoming => {
                let opens = text("preview-opens").with("time", moment(drop, &drop.starts_at, now));
                (priced, format!("{opens} {pieces}"), "PreOrder")
            }
            DropStatus::Live => match panel.drop.awaited_draw() {
                Some(draw) => {
                    let closes = text("preview-draw").with("time", moment(drop, &draw.closes_at, now));
                    (priced, format!("{closes} {pieces}"), "PreOrder")
                }
                None => (priced, format!("{} {pieces}", t("preview-on-sale")), "InStock"),
            },
            DropStatus::Paused => (named("preview-paused"), format!("{pieces} {}", t("preview-resumes")), "SoldOut"),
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
        let mut data = product_data(name, &panel.description, &panel.preview_image, &preview.url);
        data["offers"] = json!({
            "@type": "Offer",
            "price": format::plain_amount(&panel.drop.price),
            "priceCurrency": panel.drop.price.currency,
            "availability": format!("https://schema.org/{availability}"),
            "availabilityStarts": drop.starts_at,
            "url": preview.url,
            "seller": {"@type": "Person", "name": creator},
        });
        let preview = preview.with_image(branding, panel.preview_image.clone(), name);
        LinkPreview { data: Some(script_text(&data)), ..preview }
    }

    pub fn for_product(branding: &Branding, product: &Product, creator: &str) -> Self {
        let title = format!("{} · {}", product.name, format::money(&product.price));
        let description = Some(beginning(&product.description)).filter(|text| !text.is_empty());
        let description = description.unwrap_or_else(|| text("preview-by").with("creator", creator).to_string());
        let preview = LinkPreview::new(branding, &format!("/products/{}", product.id), "product", title, description);
        let image = ProductImage::of(product).preview_url(branding.public_url());
        let data = product_data(&product.name, &product.description, &image, &preview.url);
        LinkPreview { data: Some(script_text(&data)), ..preview.with_image(branding, image, &product.name) }
    }

    /// `newest`: the newest product, whose picture stands for a creator without a portrait.
    pub fn for_creator(branding: &Branding, creator: &Creator, newest: Option<&FoundProduct>) -> Self {
        let own_words = creator.text.as_deref().map(beginning).filter(|text| !text.is_empty());
        let followers = || text("creator-followers").with("count", creator.follower_count).to_string();
        let description = own_words.unwrap_or_else(followers);
        let (path, name) = (format!("/creators/{}", creator.id), &creator.display_name);
        let preview = LinkPreview::new(branding, &path, "profile", name.clone(), description);
        let mut person = json!({"@type": "Person", "name": name, "url": preview.url, "sameAs": creator.links});
        let portrait = creator.picture.as_ref().map(|id| format!("{}/pictures/{id}/preview", branding.public_url()));
        let image = match (portrait, newest) {
            (Some(portrait), _) => {
                person["image"] = json!(portrait);
                Some((portrait, name))
            }
            (None, Some(product)) => {
                Some((ProductImage::found(product).preview_url(branding.public_url()), &product.name))
            }
            (None, None) => None,
        };
        let data = json!({"@context": "https://schema.org", "@type": "ProfilePage", "mainEntity": person});
        let preview = LinkPreview { data: Some(script_text(&data)), ..preview };
        match image {
            Some((image, alt)) => preview.with_image(branding, image, alt),
            None => preview,
        }
    }

    /// `first`: the drop at the top of the page.
    pub fn for_home(branding: &Branding, first: Option<&PurchasePanel>) -> Self {
        let (name, description) = (branding.name().to_owned(), t("shop-claim").to_owned());
        let preview = LinkPreview::new(branding, "/", "website", name, description);
        match first {
            Some(panel) => preview.with_image(branding, panel.preview_image.clone(), &panel.name),
            None => preview,
        }
    }
}

/// A time of a drop, by the clocks of its creator: `Friday, 14 March, 18:00 (Berlin)`.
fn moment(drop: &Drop, at: &str, now: Timestamp) -> String {
    let Some(at) = format::parse_time(at) else { return t("preview-soon").to_owned() };
    let zone = drop.time_zone.as_deref().and_then(find_time_zone).unwrap_or(TimeZone::UTC);
    let place = zone.iana_name().and_then(|name| name.rsplit('/').next()).unwrap_or("UTC").replace('_', " ");
    let at = at.to_zoned(zone);
    let weekday = livedrop_texts::weekday(at.weekday(), false);
    let (day, clock) = (format::day(now, &at.date().to_string()), at.strftime("%H:%M").to_string());
    let moment = text("preview-moment").with("weekday", weekday).with("day", day);
    moment.with("time", clock).with("place", place).to_string()
}

fn product_data(name: &str, description: &str, image: &str, url: &str) -> Value {
    let description = beginning(description);
    json!({
        "@context": "https://schema.org",
        "@type": "Product",
        "name": name,
        "description": description,
        "image": image,
        "url": url,
    })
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
