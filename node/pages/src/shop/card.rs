//! The card of a drop in a list, or of a product in search results. It is the same for all visitors.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::search::FoundProduct;
use livedrop_proto::rest::storefront::ListedDrop;

use super::feedback::Choice;
use crate::render::format;
use crate::serving::page_cache::estimate_bytes;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;
use crate::views::links::Links;
use crate::views::product_image::ProductImage;
use crate::{live, text};

/// An estimate of the memory of a card without its texts, in bytes.
const CARD_BYTES: usize = 580;
/// In pixels.
pub const PHOTO_WIDTH: u32 = 480;

#[derive(Clone)]
pub struct ProductCard {
    pub name: String,
    /// With matches in `<mark>` and everything else escaped.
    pub name_html: Option<String>,
    /// Empty on the creator's own page.
    pub creator: String,
    pub creator_id: String,
    /// The URL of the creator's other drops, if the page has no room for them.
    pub more: Option<String>,
    /// How many products a drop has, or when it took place.
    pub details: Option<String>,
    pub price: String,
    /// Up to three URLs of small photos. Empty if there is no photo.
    pub photos: Vec<String>,
    pub url: String,
    pub drop: Option<DropView>,
    /// Whether its drop is only for people with a code, or for earlier followers.
    pub is_restricted: bool,
}

/// The items of a `<ul class="cards">`.
#[derive(Template)]
#[template(path = "fragments/cards.html")]
pub struct Cards<'a> {
    cards: &'a [ProductCard],
    /// Whether the cards are wide, as those of drops are. Products have small, upright ones.
    are_wide: bool,
}

impl HtmlSafe for Cards<'_> {}

pub fn of_drops(cards: &[ProductCard]) -> Cards<'_> {
    Cards { cards, are_wide: true }
}

pub fn of_products(cards: &[ProductCard]) -> Cards<'_> {
    Cards { cards, are_wide: false }
}

impl ProductCard {
    /// The cards of search results, with their readable links.
    pub async fn load_all(context: &RequestContext, products: &[FoundProduct]) -> Vec<Self> {
        let ids: Vec<&str> = products.iter().map(|product| product.id.as_str()).collect();
        let links = Links::load(context, ids).await;
        products.iter().map(|product| ProductCard::new(product, &links, context.now())).collect()
    }

    fn new(found: &FoundProduct, links: &Links, now: Timestamp) -> Self {
        let link = links.get(&found.id);
        let sku = link.and_then(|link| link.sku.clone());
        let (is_part, prices_differ) = (sku.is_some(), link.is_some_and(|link| link.prices_differ));
        let mut drop = found.drop.as_ref().and_then(|drop| DropView::from_search(drop, now));
        if let Some(drop) = &mut drop {
            (drop.is_part, drop.prices_differ) = (is_part, prices_differ);
        }
        let url = match (link.filter(|link| link.path.starts_with("/@")), &drop) {
            (Some(readable), _) => readable.path.clone(),
            (None, Some(drop)) => format!("/drops/{}", drop.id),
            (None, None) => format!("/products/{}", found.id),
        };
        ProductCard {
            name: found.name.clone(),
            name_html: found.highlights.name.clone(),
            creator: found.creator_name.clone(),
            creator_id: found.creator_id.clone(),
            more: None,
            details: None,
            price: drop.as_ref().map_or_else(|| format::money(&found.price), DropView::price_text),
            photos: ProductImage::found(found).photo_url(PHOTO_WIDTH).into_iter().collect(),
            url: url + &Choice { sku, quantity: None }.query(),
            drop,
            is_restricted: link.is_some_and(|link| link.restricted),
        }
    }

    /// The card of a drop that is on sale or still to open.
    pub fn of_listed(drop: &ListedDrop, now: Timestamp) -> Self {
        let view = DropView::from_listed(drop, now);
        ProductCard {
            name: drop.name.clone(),
            name_html: None,
            creator: drop.creator_name.clone(),
            creator_id: drop.creator_id.clone(),
            more: None,
            details: (drop.products > 1)
                .then(|| text("card-products").with("count", u64::from(drop.products)).to_string()),
            price: view.price_text(),
            photos: photos_of(drop),
            url: drop.path.clone(),
            drop: Some(view),
            is_restricted: drop.restricted,
        }
    }

    /// The card of a past drop, without the creator's name. Its day tells it from others of the same name.
    pub fn of_archived(drop: &ListedDrop, now: Timestamp) -> Self {
        let zone = drop.time_zone.as_deref().and_then(find_time_zone).unwrap_or(TimeZone::UTC);
        let opened_on = drop.starts_at.timestamp().to_zoned_datetime(zone).date();
        let details = Some(format::day(now, &opened_on.to_string()));
        ProductCard { creator: String::new(), details, ..ProductCard::of_listed(drop, now) }
    }

    /// The id of the drop whose live updates replace the price. A product's card has only a part of its drop's prices.
    pub fn live_price_id(&self) -> Option<&str> {
        self.drop.as_ref().filter(|drop| !drop.is_part).map(|drop| drop.id.as_str())
    }

    /// The URL of the first photo at twice the width, if it is an uploaded one.
    pub fn sharp_photo(&self) -> Option<String> {
        let (id, _) = self.photos.first()?.strip_prefix("/pictures/")?.split_once('/')?;
        Some(format!("/pictures/{id}/{}", 2 * PHOTO_WIDTH))
    }

    pub fn drop_id(&self) -> Option<&str> {
        self.drop.as_ref().map(|drop| drop.id.as_str())
    }
}

/// The cover that the seller has chosen, or else the first few products.
fn photos_of(drop: &ListedDrop) -> Vec<String> {
    if drop.cover_url.is_none() && !drop.photo_urls.is_empty() {
        return drop.photo_urls.clone();
    }
    ProductImage::listed(drop).photo_url(PHOTO_WIDTH).into_iter().collect()
}

/// An estimate of the memory that cards hold.
pub fn memory(cards: &[ProductCard]) -> usize {
    let variants = |card: &ProductCard| card.drop.as_ref().map_or(0, |drop| estimate_bytes(&drop.items));
    let texts =
        |card: &ProductCard| card.name.len() + card.creator.len() + estimate_bytes(&card.photos) + card.url.len();
    cards.iter().map(|card| CARD_BYTES + texts(card) + variants(card)).sum()
}

/// The URL of live updates for the cards whose drops can still change.
pub fn stream_url<'a>(cards: impl IntoIterator<Item = &'a ProductCard>) -> Option<String> {
    let drops = cards.into_iter().filter_map(|card| card.drop.as_ref());
    live::stream_url(drops.filter(|drop| drop.is_open() && !drop.is_part).map(|drop| drop.id.as_str()))
}
