//! A product card in a grid. It is the same for all visitors.

use jiff::Timestamp;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::search::FoundProduct;

use crate::drop_view::DropView;
use crate::links::Links;
use crate::page_cache::estimate_bytes;
use crate::product_image::ProductImage;
use crate::request_context::RequestContext;
use crate::{format, live};

/// Longer names are cut off, in bytes.
const NAME_MAX: usize = 90;
const CREATOR_MAX: usize = 48;
/// What a card's markup and badge add to a page at most, in bytes.
const MARKUP_BYTES: usize = 580;
/// The room for cards on a page, in bytes.
pub const CARDS_BYTES: usize = 11_500;

#[derive(Clone)]
pub struct ProductCard {
    pub product_id: String,
    pub name: String,
    /// With matches in `<mark>` and everything else escaped.
    pub name_html: Option<String>,
    /// Empty on the creator's own page.
    pub creator: String,
    pub creator_id: String,
    /// The URL of the creator's other products, if the page has no room for them.
    pub more: Option<String>,
    pub price: String,
    pub picture: String,
    pub url: String,
    pub drop: Option<DropView>,
    /// Whether its drop is only for people with a code, or for earlier followers.
    pub is_restricted: bool,
}

impl ProductCard {
    /// The cards of search results, with their readable links.
    pub async fn load_all(context: &RequestContext, products: &[FoundProduct]) -> Vec<Self> {
        let ids: Vec<&str> = products.iter().map(|product| product.id.as_str()).collect();
        let links = Links::load(context, ids).await;
        products.iter().map(|product| ProductCard::new(product, &links, context.now())).collect()
    }

    fn new(found: &FoundProduct, links: &Links, now: Timestamp) -> Self {
        let drop = found.drop.as_ref().and_then(|drop| DropView::from_search(drop, now));
        let link = links.get(&found.id);
        let url = match (link.filter(|link| link.path.starts_with("/@")), &drop) {
            (Some(readable), _) => readable.path.clone(),
            (None, Some(drop)) => format!("/drops/{}", drop.id),
            (None, None) => format!("/products/{}", found.id),
        };
        ProductCard {
            product_id: found.id.clone(),
            name: format::shorten(&found.name, NAME_MAX),
            name_html: found.highlights.name.clone().filter(|html| html.len() <= 2 * NAME_MAX),
            creator: format::shorten(&found.creator_name, CREATOR_MAX),
            creator_id: found.creator_id.clone(),
            more: None,
            price: format::money(drop.as_ref().map_or(&found.price, |drop| &drop.price)),
            picture: ProductImage::found(found).url(480),
            url,
            drop,
            is_restricted: link.is_some_and(|link| link.restricted),
        }
    }

    /// A card without the creator's name, for when search is unavailable.
    pub fn of_drop(drop: &Drop, now: Timestamp) -> Self {
        ProductCard {
            product_id: drop.product.id.clone(),
            name: format::shorten(&drop.product.name, NAME_MAX),
            name_html: None,
            creator: String::new(),
            creator_id: drop.creator_id.clone(),
            more: None,
            price: format::money(&drop.product.price),
            picture: ProductImage::of_drop(drop).url(480),
            url: format!("/drops/{}", drop.id),
            drop: Some(DropView::new(drop, now)),
            is_restricted: drop.access.is_some(),
        }
    }

    fn bytes(&self) -> usize {
        MARKUP_BYTES + self.name.len() + self.creator.len() + self.picture.len() + self.url.len()
    }
}

/// An estimate of the memory that cards hold.
pub fn memory(cards: &[ProductCard]) -> usize {
    let variants = |card: &ProductCard| card.drop.as_ref().map_or(0, |drop| estimate_bytes(&drop.items));
    cards.iter().map(|card| card.bytes() + variants(card)).sum()
}

/// The first card of each product, at most `count` of them in `bytes`.
pub fn fit(all: impl IntoIterator<Item = ProductCard>, count: usize, bytes: &mut usize) -> Vec<ProductCard> {
    let mut cards: Vec<ProductCard> = Vec::new();
    for card in all {
        if cards.len() < count && card.bytes() <= *bytes && cards.iter().all(|one| one.product_id != card.product_id) {
            *bytes -= card.bytes();
            cards.push(card);
        }
    }
    cards
}

/// The URL of live updates for the cards whose drops can still change.
pub fn stream_url<'a>(cards: impl IntoIterator<Item = &'a ProductCard>) -> Option<String> {
    let drops = cards.into_iter().filter_map(|card| card.drop.as_ref());
    live::stream_url(drops.filter(|drop| drop.is_open()).map(|drop| drop.id.as_str()))
}
