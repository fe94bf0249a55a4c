//! The home page: what is on sale, then what opens next, each with followed creators first, and then the drops that many
//! wait for. Creators take turns.

use std::collections::BTreeSet;

use askama::Template;
use askama::filters::Safe;
use jiff::Timestamp;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::storefront::{ListedDrop, Storefront, StorefrontQuery};

use super::card::{self, ProductCard};
use super::posters::{Poster, Posters};
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::page_cache::{Cacheable, Subject};
use crate::serving::request_context::RequestContext;
use crate::views::link_preview::LinkPreview;
use crate::views::product_image::ProductImage;

const CARDS_MAX: usize = 24;
/// Upcoming drops get this many of the cards, if there are as many.
const UPCOMING_MIN: usize = 8;
/// Followed creators leave room for this many others among them, which are the most awaited ones.
const PUBLIC_MIN: usize = 4;
/// The cards of one creator on a shelf that has others too.
const PER_CREATOR_MAX: usize = 4;

#[derive(Template)]
#[template(path = "shop/home.html")]
struct HomePage<'a> {
    frame: Frame,
    preview: &'a Safe<String>,
    posters: &'a [Poster],
    on_sale: Vec<ProductCard>,
    upcoming: Vec<ProductCard>,
    live: Option<String>,
}

#[derive(Default)]
struct Shelves {
    on_sale: Vec<ProductCard>,
    upcoming: Vec<ProductCard>,
}

impl Shelves {
    fn new(storefront: &Storefront, now: Timestamp) -> Self {
        let cards = |drops: &[ListedDrop]| drops.iter().map(|drop| ProductCard::of_listed(drop, now)).collect();
        Shelves { on_sale: cards(&storefront.on_sale), upcoming: cards(&storefront.upcoming) }
    }

    /// The personal part of the page. Without a response the page is the public one.
    async fn load_followed(context: &RequestContext) -> Self {
        if context.account().is_none() {
            return Shelves::default();
        }
        let followed = context.api().get(op::ReadFollowedStorefront::new()).await;
        followed.map(|followed| Shelves::new(&followed, context.now())).unwrap_or_default()
    }
}

/// The part of the page that is the same for everybody.
struct PublicHome {
    preview: Safe<String>,
    posters: Posters,
    shelves: Shelves,
}

impl Cacheable for PublicHome {
    fn bytes(&self) -> usize {
        let cards = card::memory(&self.shelves.on_sale) + card::memory(&self.shelves.upcoming);
        self.preview.0.capacity() + self.posters.memory() + cards
    }
}

impl PublicHome {
    async fn load(context: RequestContext) -> Result<Self, PageError> {
        let query = StorefrontQuery::builder().limit(CARDS_MAX as u32).build();
        let storefront = context.api().get(op::ReadStorefront::new().with_query(query)).await?;
        let posters = Posters::load(&context, &storefront).await;
        let images = storefront.on_sale.iter().chain(&storefront.upcoming).map(ProductImage::listed);
        Ok(PublicHome {
            preview: LinkPreview::for_home(context.branding(), images).html(),
            posters,
            shelves: Shelves::new(&storefront, context.now()),
        })
    }
}

/// Leaves each creator a share of a shelf. The last card of one who has more links to their page.
fn share_out(all: Vec<ProductCard>) -> Vec<ProductCard> {
    if all.iter().all(|card| card.creator_id == all[0].creator_id) {
        return all;
    }
    let mut cards: Vec<ProductCard> = Vec::new();
    for card in all {
        match cards.iter_mut().filter(|own| own.creator_id == card.creator_id).nth(PER_CREATOR_MAX - 1) {
            Some(last) => last.more = Some(format!("/creators/{}", card.creator_id)),
            None => cards.push(card),
        }
    }
    cards
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    let public = context.shared(Subject::Home, context.min_index_before(), PublicHome::load).await?;
    let followed = Shelves::load_followed(&context).await;
    let upcoming_min = UPCOMING_MIN.max(followed.upcoming.len() + PUBLIC_MIN);
    // The set spans both shelves, since a drop may have opened after the public part was cached.
    let mut seen = BTreeSet::new();
    let mut shelf = |followed: Vec<ProductCard>, public: &[ProductCard]| {
        let all = followed.into_iter().chain(public.iter().cloned());
        share_out(all.filter(|card| seen.insert(card.drop_id().map(str::to_owned))).collect())
    };
    let mut on_sale = shelf(followed.on_sale, &public.shelves.on_sale);
    let mut upcoming = shelf(followed.upcoming, &public.shelves.upcoming);
    on_sale.truncate(CARDS_MAX - upcoming.len().min(upcoming_min));
    upcoming.truncate(CARDS_MAX - on_sale.len());
    let live = card::stream_url(on_sale.iter().chain(&upcoming));

    let frame = context.frame().with_rules(&public.posters.rules);
    Page::render(&HomePage { frame, preview: &public.preview, posters: &public.posters.items, on_sale, upcoming, live })
}
