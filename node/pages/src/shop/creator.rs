//! A creator's page.

use askama::Template;
use askama::filters::Safe;
use axum::extract::Path;
use livedrop_proto::rest::creators::Creator;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::search::{FoundProduct, FoundStatus, SearchAlso, SearchProducts, SearchSort};

use super::card::{self, ProductCard};
use super::follow_button::FollowButton;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject, estimate_bytes};
use crate::serving::request_context::RequestContext;
use crate::views::link_preview::LinkPreview;
use crate::views::links;
use crate::views::product_image::ProductImage;

const CARDS_MAX: usize = 24;

#[derive(Template)]
#[template(path = "shop/creator.html")]
struct CreatorPage<'a> {
    frame: Frame,
    shop: &'a CreatorShop,
    follow: FollowButton,
}

/// The part of the page that is the same for everybody who may see it.
struct CreatorShop {
    preview: Safe<String>,
    creator: Creator,
    /// With its `@`.
    handle: Option<String>,
    /// Live products, then upcoming ones, then the newest.
    cards: Vec<ProductCard>,
    more: Option<String>,
    live: Option<String>,
}

impl Cacheable for CreatorShop {
    fn bytes(&self) -> usize {
        self.preview.0.capacity() + estimate_bytes(&self.creator) + card::memory(&self.cards)
    }
}

impl CreatorShop {
    async fn load(context: RequestContext, id: &str) -> Result<Self, PageError> {
        let creator = context.api().get(op::ReadCreator::new(id)).await?;
        let path = links::path(&context, id).await;
        let search = |status: Option<FoundStatus>, sort| {
            let (creator_id, limit) = (Some(creator.id.clone()), Some(CARDS_MAX as u32));
            let query = SearchProducts { creator_id, status, sort: Some(sort), limit, ..SearchProducts::default() };
            let search = op::SearchProducts::new().with_query(query);
            // It lists a drop once, however many products that has.
            context.api().get(if status.is_some() {
                search.with_extra_query(SearchAlso::mixing_creators())
            } else {
                search
            })
        };
        let (on_sale, upcoming, newest) = tokio::join!(
            search(Some(FoundStatus::Live), SearchSort::Newest),
            search(Some(FoundStatus::Upcoming), SearchSort::StartsAt),
            search(None, SearchSort::Newest),
        );
        // The page is shown without products while search is unavailable.
        let total = newest.as_ref().map_or(0, |page| page.total);
        let in_drops: Vec<FoundProduct> =
            [on_sale, upcoming].into_iter().flatten().flat_map(|page| page.items).collect();
        let newest = newest.map(|page| page.items).unwrap_or_default();
        let (drops, others) =
            tokio::join!(ProductCard::load_by_drop(&context, &in_drops), ProductCard::load_all(&context, &newest));
        let cards = drops.into_iter().chain(others).map(|card| ProductCard { creator: String::new(), ..card });
        let cards: Vec<ProductCard> = card::distinct(cards).take(CARDS_MAX).collect();
        let images = in_drops.iter().chain(&newest).map(ProductImage::found);
        Ok(CreatorShop {
            preview: LinkPreview::for_creator(context.branding(), &creator, &path, images).html(),
            handle: path.starts_with("/@").then(|| path[1..].to_owned()),
            more: (total > cards.len() as u64).then(|| format!("/search?creator_id={}&sort=newest", creator.id)),
            live: card::stream_url(&cards),
            creator,
            cards,
        })
    }
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    view(&context, &id).await
}

pub async fn view(context: &RequestContext, id: &str) -> Result<Page, PageError> {
    let load = |context| CreatorShop::load(context, id);
    let shop = context.shared(Subject::Creator(id.to_owned()), context.min_index_before(), load).await?;
    Page::render(&CreatorPage { frame: context.frame(), shop: &shop, follow: FollowButton::load(context, id).await })
}

/// A link as people read it: without its `https://`.
fn short_link(link: &str) -> &str {
    link.trim_start_matches("https://").trim_end_matches('/')
}
