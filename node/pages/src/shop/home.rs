//! The home page: what is on sale, then what opens next, each with followed creators first. Creators take turns.

use askama::Template;
use askama::filters::Safe;
use livedrop_proto::rest::drops::{DropStage, DropStatus, ListDrops};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::search::{FoundStatus, SearchAlso, SearchProducts, SearchSort};

use super::card::{self, ProductCard};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject};
use crate::serving::request_context::RequestContext;
use crate::views::link_preview::LinkPreview;
use crate::views::product_image::ProductImage;

const CARDS_MAX: usize = 24;
/// Upcoming drops get this many of the cards, if there are as many.
const UPCOMING_MIN: usize = 8;
/// The cards of one creator on a shelf that has others too.
const PER_CREATOR_MAX: usize = 4;

#[derive(Template)]
#[template(path = "shop/home.html")]
struct HomePage<'a> {
    frame: Frame,
    preview: &'a Safe<String>,
    on_sale: Vec<ProductCard>,
    upcoming: Vec<ProductCard>,
    live: Option<String>,
}

/// The part of the page that is the same for everybody.
struct Storefront {
    preview: Safe<String>,
    cards: Vec<ProductCard>,
}

impl Cacheable for Storefront {
    fn bytes(&self) -> usize {
        self.preview.0.capacity() + card::memory(&self.cards)
    }
}

impl Storefront {
    async fn load(context: RequestContext) -> Result<Self, PageError> {
        let context = &context;
        let search = |status, sort| {
            // More than are shown, since restricted drops are left out.
            let limit = Some(CARDS_MAX as u32 + 4);
            let query = SearchProducts { status: Some(status), sort: Some(sort), limit, ..SearchProducts::default() };
            context
                .api()
                .get(op::SearchProducts::new().with_query(query).with_extra_query(SearchAlso::mixing_creators()))
        };
        let found = tokio::try_join!(
            search(FoundStatus::Live, SearchSort::Newest),
            search(FoundStatus::Upcoming, SearchSort::StartsAt),
        );
        let Ok((on_sale, upcoming)) = found else { return Storefront::without_search(context).await };
        let products = [on_sale.items, upcoming.items].concat();
        let mut cards = ProductCard::load_by_drop(context, &products).await;
        cards.retain(|card| !card.is_restricted);
        let has_card = |id: &str| cards.iter().any(|card| card.drop.as_ref().is_some_and(|drop| drop.id == id));
        let shown = products.iter().filter(|product| product.drop.as_ref().is_some_and(|drop| has_card(&drop.id)));
        let preview = LinkPreview::for_home(context.branding(), shown.map(ProductImage::found)).html();
        Ok(Storefront { preview, cards })
    }

    /// The newest drops, while the search index is being built.
    async fn without_search(context: &RequestContext) -> Result<Self, PageError> {
        let list = |stage| {
            let query = ListDrops { status: Some(stage), limit: Some(30), ..ListDrops::default() };
            context.api().get(op::ListDrops::new().with_query(query))
        };
        let (on_sale, mut upcoming) = tokio::try_join!(list(DropStage::Live), list(DropStage::Upcoming))?;
        upcoming.items.sort_by(|one, other| one.starts_at.cmp(&other.starts_at));
        let drops = on_sale.items.iter().chain(&upcoming.items).filter(|drop| drop.access.is_none());
        let cards = drops.map(|drop| ProductCard::of_drop(drop, context.now())).collect();
        Ok(Storefront { preview: LinkPreview::for_home(context.branding(), []).html(), cards })
    }
}

/// The personal part of the page. Without a response the page is the public one.
async fn followed_cards(context: &RequestContext) -> Vec<ProductCard> {
    if context.account().is_none() {
        return Vec::new();
    }
    match context.api().get(op::ListFollowedProducts::new()).await {
        Ok(followed) => ProductCard::load_by_drop(context, &followed.items).await,
        Err(_) => Vec::new(),
    }
}

/// Leaves each creator a share of a shelf. The last card of one who has more links to the rest.
fn share_out(all: impl IntoIterator<Item = ProductCard>, status: &str) -> Vec<ProductCard> {
    let all: Vec<ProductCard> = card::distinct(all).collect();
    if all.iter().all(|card| card.creator_id == all[0].creator_id) {
        return all;
    }
    let mut cards: Vec<ProductCard> = Vec::new();
    for card in all {
        match cards.iter_mut().filter(|own| own.creator_id == card.creator_id).nth(PER_CREATOR_MAX - 1) {
            Some(last) => last.more = Some(format!("/search?creator_id={}&status={status}", card.creator_id)),
            None => cards.push(card),
        }
    }
    cards
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    let storefront = context.shared(Subject::Home, context.min_index_before(), Storefront::load).await?;
    let (Storefront { preview, cards }, followed) = (&*storefront, followed_cards(&context).await);
    let has = |card: &ProductCard, status| card.drop.as_ref().is_some_and(|drop| drop.status == status);
    let (on_sale, others): (Vec<_>, Vec<_>) =
        followed.into_iter().chain(cards.iter().cloned()).partition(|card| has(card, DropStatus::Live));
    let mut on_sale = share_out(on_sale, "live");
    let mut upcoming = share_out(others.into_iter().filter(|card| has(card, DropStatus::Upcoming)), "upcoming");
    on_sale.truncate(CARDS_MAX - upcoming.len().min(UPCOMING_MIN));
    upcoming.truncate(CARDS_MAX - on_sale.len());
    let live = card::stream_url(on_sale.iter().chain(&upcoming));
    Page::render(&HomePage { frame: context.frame(), preview, on_sale, upcoming, live })
}
