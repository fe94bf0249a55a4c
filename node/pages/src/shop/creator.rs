//! A creator's page: their drops on sale, those that open next, and the beginning of their archive.

use askama::Template;
use askama::filters::Safe;
use axum::extract::Path;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::list;
use livedrop_proto::rest::models::{Creator, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::products::ListProducts;
use livedrop_proto::rest::storefront::{ListedDrop, StorefrontQuery};

use super::card::{self, ProductCard};
use super::follow_button::FollowButton;
use super::{archive, linked_code};
use crate::render::layout::{Frame, Page};
use crate::render::pagination::read_some;
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject, estimate_bytes};
use crate::serving::request_context::RequestContext;
use crate::views::banner::{Banner, ROW_PHOTOS_MAX, text_width};
use crate::views::link_preview::LinkPreview;
use crate::views::links;
use crate::views::product_image::ProductImage;

/// Of drops on sale, and of upcoming ones. Search has the products of further ones.
const CARDS_MAX: u32 = 48;
const ARCHIVED_CARDS: u32 = 6;
/// How many products are looked at for a photo of a creator who has no drop to show.
const PRODUCTS_FOR_PREVIEW: u32 = 8;
/// A wider profile text has a section of its own, so that the first drop stays on the first screen.
const SHORT_TEXT_WIDTH_MAX: usize = 160;
/// This close to an opening, the drop's page with its countdown and waiting room helps more than a reminder.
const REMINDER_SECONDS_MIN: i64 = 3_600;

#[derive(Template)]
#[template(path = "shop/creator.html")]
struct CreatorPage<'a> {
    frame: Frame,
    shop: &'a CreatorShop,
    follow: FollowButton,
}

impl CreatorPage<'_> {
    fn offers_reminder(&self, starts_at: &Time) -> bool {
        if self.follow.is_own || self.follow.follows {
            return false;
        }
        let now = self.frame.now().as_second();
        starts_at.timestamp().as_second() - now > REMINDER_SECONDS_MIN
    }
}

/// The part of the page that is the same for everybody who may see it.
struct CreatorShop {
    preview: Safe<String>,
    creator: Creator,
    path: String,
    banner: Banner,
    /// With its `@`.
    handle: Option<String>,
    on_sale: Vec<ProductCard>,
    upcoming: Vec<ProductCard>,
    archived: Vec<ProductCard>,
    /// Present if the archive has more than `archived`.
    archive_url: Option<String>,
    /// Present if the creator has products.
    products_url: Option<String>,
    live: Option<String>,
}

impl Cacheable for CreatorShop {
    fn bytes(&self) -> usize {
        let cards = card::memory(&self.on_sale) + card::memory(&self.upcoming) + card::memory(&self.archived);
        self.preview.0.capacity() + estimate_bytes(&self.creator) + cards
    }
}

impl CreatorShop {
    fn short_text(&self) -> Option<&str> {
        self.creator.text.as_deref().filter(|text| is_short(text))
    }

    fn long_text(&self) -> Option<&str> {
        self.creator.text.as_deref().filter(|text| !is_short(text))
    }

    fn has_open_drops(&self) -> bool {
        !self.on_sale.is_empty() || !self.upcoming.is_empty()
    }

    async fn load(context: RequestContext, id: &str) -> Result<Self, PageError> {
        let creator = context.api().get(op::ReadCreatorWithLook::new(id)).await?;
        let path = links::path(&context, id).await;
        let query = StorefrontQuery::builder().creator_id(id).limit(CARDS_MAX).build();
        let (open, past) = tokio::try_join!(
            context.api().get(op::ReadStorefront::new().with_query(query)),
            read_some(&context, |page| op::ListArchive::new(id).with_query(page), list::Page::first(ARCHIVED_CARDS)),
        )?;

        let drops: Vec<&ListedDrop> = open.on_sale.iter().chain(&open.upcoming).chain(&past.items).collect();
        let products = if drops.is_empty() { newest_products(&context, id).await? } else { Vec::new() };
        let has_products = !drops.is_empty() || !products.is_empty();
        let images = drops.into_iter().map(ProductImage::listed).chain(products.iter().map(ProductImage::of));

        let now = context.now();
        let own_card = |drop: &ListedDrop| ProductCard { creator: String::new(), ..ProductCard::of_listed(drop, now) };
        let on_sale: Vec<ProductCard> = open.on_sale.iter().map(own_card).collect();
        let upcoming: Vec<ProductCard> = open.upcoming.iter().map(own_card).collect();
        let archived: Vec<ProductCard> = past.items.iter().map(|drop| ProductCard::of_archived(drop, now)).collect();
        let banner = match &creator.look.banner {
            Some(chosen) => Banner::of(chosen),
            None => Banner::row(banner_photos(on_sale.iter().chain(&upcoming).chain(&archived), &products)),
        };

        Ok(CreatorShop {
            preview: LinkPreview::for_creator(context.branding(), &creator, &path, images).html(),
            handle: path.starts_with("/@").then(|| path[1..].to_owned()),
            archive_url: past.has_more.then(|| archive::url(&creator.id)),
            products_url: has_products.then(|| format!("/search?creator_id={}", creator.id)),
            live: card::stream_url(on_sale.iter().chain(&upcoming)),
            creator,
            path,
            banner,
            on_sale,
            upcoming,
            archived,
        })
    }
}

fn is_short(text: &str) -> bool {
    text_width(text) <= SHORT_TEXT_WIDTH_MAX && text.lines().count() <= 3
}

/// The photos that stand in for a banner. Those of the first card are left out, since it comes right below.
fn banner_photos<'a>(mut cards: impl Iterator<Item = &'a ProductCard>, products: &[Product]) -> Vec<String> {
    let below = cards.next().map(|card| card.photos.as_slice()).unwrap_or_default();
    let of_drops = cards.flat_map(|card| card.photos.iter().cloned());
    let of_products = products.iter().filter_map(|product| ProductImage::of(product).photo_url(card::PHOTO_WIDTH));

    let mut photos = Vec::new();
    for photo in of_drops.chain(of_products) {
        if !below.contains(&photo) && !photos.contains(&photo) {
            photos.push(photo);
        }
        if photos.len() == ROW_PHOTOS_MAX {
            break;
        }
    }
    photos
}

async fn newest_products(context: &RequestContext, creator_id: &str) -> Result<Vec<Product>, PageError> {
    let creator_id = Some(creator_id.to_owned());
    let query = ListProducts { creator_id, limit: Some(PRODUCTS_FOR_PREVIEW), ..ListProducts::default() };
    Ok(context.api().get(op::ListProducts::new().with_query(query)).await?.items)
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    view(&context, &id).await
}

pub async fn view(context: &RequestContext, id: &str) -> Result<Page, PageError> {
    if let Some(redirect) = linked_code::redirect(context, id) {
        return Ok(redirect);
    }

    let load = |context| CreatorShop::load(context, id);
    let shop = context.shared(Subject::Creator(id.to_owned()), context.min_index_before(), load).await?;
    let follow = FollowButton::load(context, id).await;
    let page = CreatorPage { frame: context.frame().with_creator(&shop.creator, &shop.path), shop: &shop, follow };
    Ok(linked_code::remember(context, id, Page::render(&page)?))
}

/// A link as people read it: without its `https://`.
fn short_link(link: &str) -> &str {
    link.trim_start_matches("https://").trim_end_matches('/')
}
