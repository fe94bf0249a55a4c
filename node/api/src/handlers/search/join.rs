//! Joins search results with the current state. Results that no longer match are dropped: a lagging index never makes a
//! sold-out drop appear available.

use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::people::accounts;
use livedrop_domain::selling::drops::{self, Stock};
use livedrop_domain::{DropId, FatalError, Money, ProductId, Timestamp, View};
use livedrop_proto::rest::search::{FoundDrop, FoundProduct, Highlights};

use super::params::{ParsedSearch, status_shape};
use super::titles::TitleMatches;
use crate::AppState;
use crate::handlers::drops::item_shape;
use crate::handlers::picture_urls;
use crate::problem::Problem;
use livedrop_consensus::backend::{Versioned, read_state};
use livedrop_search::{Filters, Highlighter, Offer, ProductDrops, SearchResults, Status};
use livedrop_serializers::format;

/// Products per read of the state. Applying waits meanwhile.
const PRODUCTS_PER_READ: usize = 20;

/// The current data of a product.
pub struct ProductDetails {
    product: Product,
    creator_name: String,
    drops: ProductDrops,
    /// That of the current drop.
    stock: Option<Stock>,
    /// Those of its drops with a title that are all in carts.
    in_carts: Vec<DropId>,
    /// Whether it has the status of its whole drop, instead of that of its own items.
    stands_for_drop: bool,
}

/// The results that still match, in their order, with the oldest log index that they reflect.
pub fn join(
    state: &AppState,
    search: &ParsedSearch,
    found: &SearchResults,
    titles: &mut TitleMatches,
) -> Result<Versioned<Vec<FoundProduct>>, Problem> {
    let mut joined = Versioned { value: Vec::with_capacity(found.keys.len()), index: state.backend.applied() };
    let lists_drops = search.filters.lists_drops(&search.text);
    for chunk in found.keys.chunks(PRODUCTS_PER_READ) {
        let wholes = |view: &dyn View| {
            chunk
                .iter()
                .map(|place| load_details(view, place.product_id(), lists_drops))
                .collect::<Result<Vec<_>, FatalError>>()
        };
        let read = read_state(&*state.backend, wholes)?;
        joined.index = joined.index.min(read.index);
        let matching = read.value.into_iter().flatten().filter(|whole| whole.matches(&search.filters));
        for details in matching {
            titles.add(&details.drops, &details.in_carts, &details.creator_name, &found.highlighter);
            joined.value.push(details.shape(Some(&found.highlighter)));
        }
    }
    Ok(joined)
}

pub fn load_details(
    view: &dyn View,
    id: ProductId,
    stands_for_drop: bool,
) -> Result<Option<ProductDetails>, FatalError> {
    let Some(product) = products::get(view, id)?.filter(|product| !product.retired) else { return Ok(None) };
    if !livedrop_domain::people::sellers::is_product_listed(view, &product)? {
        return Ok(None);
    }
    let creator = accounts::get(view, product.creator_id)?;
    let drops = ProductDrops::read(view, id)?;
    let stock = drops.current.as_ref().map(|drop| drops::expected_stock(view, drop)).transpose()?;

    let mut in_carts = Vec::new();
    for (drop, _) in drops.titled() {
        if drops::is_all_in_carts(view, drop)? {
            in_carts.push(drop.id);
        }
    }

    Ok(Some(ProductDetails {
        product,
        creator_name: creator.map(|creator| creator.display_name).unwrap_or_default(),
        drops,
        stock,
        in_carts,
        stands_for_drop,
    }))
}

impl ProductDetails {
    fn offer(&self) -> Option<Offer<'_>> {
        Some(Offer { drop: self.drops.current.as_ref()?, stock: self.stock.as_ref()?, product: self.product.id })
    }

    fn status(&self) -> Status {
        match self.offer() {
            None => Status::None,
            Some(offer) if self.stands_for_drop => Status::of(offer.drop),
            Some(offer) => offer.status(),
        }
    }

    fn is_purchasable(&self) -> bool {
        let can_sell = |offer: Offer| offer.stock.available() > 0 && !offer.drop.awaits_draw();
        self.status() == Status::Live && self.offer().is_some_and(can_sell)
    }

    fn matches(&self, filters: &Filters) -> bool {
        let Money { amount, currency } = self.offer().map_or(self.product.price, Offer::price);
        filters.status.is_none_or(|status| status == self.status())
            && filters.in_stock.is_none_or(|wanted| wanted == self.is_purchasable())
            && filters.price_min.is_none_or(|min| min <= amount)
            && filters.price_max.is_none_or(|max| amount <= max)
            && filters.currency.is_none_or(|wanted| wanted == currency)
    }

    pub fn shape(self, highlighter: Option<&Highlighter>) -> FoundProduct {
        let drop = self.offer().map(|offer @ Offer { drop, .. }| FoundDrop {
            id: drop.id.to_string(),
            status: status_shape(self.status()),
            purchasable: self.is_purchasable(),
            price: format::money(offer.price()),
            starts_at: format::time(drop.starts_at),
            ends_at: Some(drop.ends_at).filter(|at| *at != Timestamp::NEVER).map(format::time),
            items: offer.items().map(item_shape).collect(),
            draw_at: drop.draw.as_ref().filter(|_| drop.awaits_draw()).map(|draw| format::time(draw.closes_at)),
        });
        let ProductDetails { product, creator_name, .. } = self;
        let pictures = product.pictures().iter().map(ToString::to_string).collect();
        let picture_url = picture_urls::of_product(&product);
        let highlights = highlighter.map(|highlighter| Highlights {
            name: highlighter.mark(&product.name),
            description: highlighter.excerpt(&product.description),
            creator_name: highlighter.mark(&creator_name),
            tags: product.tags.iter().filter_map(|tag| highlighter.mark(tag)).collect(),
        });
        FoundProduct {
            id: product.id.to_string(),
            creator_id: product.creator_id.to_string(),
            creator_name,
            name: product.name,
            description: product.description,
            image_url: product.image_url,
            price: format::money(product.price),
            tags: product.tags,
            created_at: format::time(product.created_at),
            drop,
            highlights: highlights.unwrap_or_default(),
            pictures,
            picture_url,
        }
    }
}
