//! A product card in a grid. It is the same for all visitors.

use std::collections::BTreeSet;

use futures_util::future::join_all;
use jiff::Timestamp;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::search::FoundProduct;

use super::feedback::Choice;
use crate::drop_page::load_drop;
use crate::live;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject, estimate_bytes};
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::DropView;
use crate::views::links::{self, Links};
use crate::views::product_image::ProductImage;

/// An estimate of the memory of a card without its texts, in bytes.
const CARD_BYTES: usize = 580;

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
    /// The id of its drop, if that has a title or item details, and so a card of its own.
    pub whole_drop_id: Option<String>,
}

impl Cacheable for ProductCard {
    fn bytes(&self) -> usize {
        memory(std::slice::from_ref(self))
    }
}

impl ProductCard {
    /// The cards of search results, with their readable links.
    pub async fn load_all(context: &RequestContext, products: &[FoundProduct]) -> Vec<Self> {
        let ids: Vec<&str> = products.iter().map(|product| product.id.as_str()).collect();
        let links = Links::load(context, ids).await;
        products.iter().map(|product| ProductCard::new(product, &links, context.now())).collect()
    }

    /// As [`load_all`](ProductCard::load_all), with one card for all products of a drop.
    pub async fn load_by_drop(context: &RequestContext, products: &[FoundProduct]) -> Vec<Self> {
        let (mut cards, mut seen) = (ProductCard::load_all(context, products).await, BTreeSet::new());
        cards.retain(|card| card.whole_drop_id.clone().is_none_or(|id| seen.insert(id)));
        join_all(cards.into_iter().map(|card| card.widen(context))).await
    }

    /// The card of its whole drop, if that has one and can be read.
    async fn widen(self, context: &RequestContext) -> Self {
        let Some(id) = self.whole_drop_id.clone() else { return self };
        let load = |context| ProductCard::load_drop(context, &id);
        match context.shared(Subject::DropCard(id.clone()), None, load).await {
            Ok(whole) => ProductCard { creator: self.creator, is_restricted: self.is_restricted, ..(*whole).clone() },
            Err(_) => self,
        }
    }

    async fn load_drop(context: RequestContext, id: &str) -> Result<Self, PageError> {
        let drop = load_drop(&context, id).await?;
        Ok(ProductCard { url: links::path(&context, id).await, ..ProductCard::of_drop(&drop, context.now()) })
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
            product_id: found.id.clone(),
            name: found.name.clone(),
            name_html: found.highlights.name.clone(),
            creator: found.creator_name.clone(),
            creator_id: found.creator_id.clone(),
            more: None,
            price: drop.as_ref().map_or_else(|| format::money(&found.price), DropView::price_text),
            picture: ProductImage::found(found).url(480),
            url: url + &Choice { sku, quantity: None }.query(),
            drop,
            is_restricted: link.is_some_and(|link| link.restricted),
            whole_drop_id: link
                .filter(|link| is_part || link.drop_title.is_some())
                .and_then(|link| link.drop_id.clone()),
        }
    }

    /// The card of a whole drop, without the creator's name.
    pub fn of_drop(drop: &Drop, now: Timestamp) -> Self {
        let view = DropView::new(drop, now);
        ProductCard {
            product_id: drop.product.id.clone(),
            name: drop.name().to_owned(),
            name_html: None,
            creator: String::new(),
            creator_id: drop.creator_id.clone(),
            more: None,
            price: view.price_text(),
            picture: ProductImage::of_drop(drop).url(480),
            url: format!("/drops/{}", drop.id),
            drop: Some(view),
            is_restricted: drop.access.is_some(),
            whole_drop_id: None,
        }
    }
}

/// An estimate of the memory that cards hold.
pub fn memory(cards: &[ProductCard]) -> usize {
    let variants = |card: &ProductCard| card.drop.as_ref().map_or(0, |drop| estimate_bytes(&drop.items));
    let texts = |card: &ProductCard| card.name.len() + card.creator.len() + card.picture.len() + card.url.len();
    cards.iter().map(|card| CARD_BYTES + texts(card) + variants(card)).sum()
}

/// The first card of each product.
pub fn distinct(all: impl IntoIterator<Item = ProductCard>) -> impl Iterator<Item = ProductCard> {
    let mut seen = BTreeSet::new();
    all.into_iter().filter(move |card| seen.insert(card.product_id.clone()))
}

/// The URL of live updates for the cards whose drops can still change.
pub fn stream_url<'a>(cards: impl IntoIterator<Item = &'a ProductCard>) -> Option<String> {
    let drops = cards.into_iter().filter_map(|card| card.drop.as_ref());
    live::stream_url(drops.filter(|drop| drop.is_open() && !drop.is_part).map(|drop| drop.id.as_str()))
}
