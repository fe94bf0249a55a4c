//! The home page: a live drop, the next one, and the newest products.

use askama::Template;
use livedrop_proto::rest::drops::{DropProduct, DropStage, DropStatus, ListDrops};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::search::{FoundStatus, SearchProducts, SearchSort};

use super::card::ProductCard;
use super::drop::load_drop;
use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::link_preview::LinkPreview;
use crate::product_image::ProductImage;
use crate::purchase_panel::PurchasePanel;
use crate::request_context::RequestContext;
use crate::{format, live};

#[derive(Template)]
#[template(path = "shop/home.html")]
struct HomePage {
    frame: Frame,
    preview: LinkPreview,
    panel: Option<PurchasePanel>,
    next: Option<UpcomingDrop>,
    cards: Vec<ProductCard>,
    more: Option<String>,
    live: Option<String>,
}

/// The drop that opens next.
struct UpcomingDrop {
    address: String,
    name: String,
    picture: String,
    opens_at: String,
    opens_in: String,
}

pub async fn show(context: RequestContext) -> Result<Page, PageError> {
    let api = context.api();
    let drops = |stage, limit| ListDrops { status: Some(stage), limit: Some(limit), ..ListDrops::default() };
    let newest = SearchProducts { sort: Some(SearchSort::Newest), limit: Some(12), ..SearchProducts::default() };
    let (open, coming, found) = tokio::join!(
        api.get(op::ListDrops::new().with_query(drops(DropStage::Live, 30))),
        api.get(op::ListDrops::new().with_query(drops(DropStage::Upcoming, 100))),
        api.get(op::SearchProducts::new().with_query(newest)),
    );
    let (mut open, mut coming) = (open?, coming?);
    // The lists have the newest, and search knows whether an older one is on sale, or opens before them.
    if open.has_more && !open.items.iter().any(is_for_all) {
        open.items.extend(find_drop(&context, DropStatus::Live, FoundStatus::Live, SearchSort::Newest).await);
    }
    if coming.has_more {
        coming
            .items
            .extend(find_drop(&context, DropStatus::Upcoming, FoundStatus::Upcoming, SearchSort::StartsAt).await);
    }
    // The newest drop that is open to all; else the next to open; else the newest of the others.
    let next = coming.items.iter().min_by_key(|drop| (drop.access.is_some(), &drop.starts_at));
    let buyable = open.items.iter().find(|drop| is_for_all(drop));
    let first = buyable.or(next).or(open.items.first());
    let panel = match first {
        Some(drop) => Some(PurchasePanel::load(&context, drop).await?),
        None => None,
    };
    let next = next.filter(|next| first.is_some_and(|first| first.id != next.id));
    let next = match next {
        Some(drop) => Some(load_upcoming(&context, drop).await),
        None => None,
    };
    // The page is shown without products while search is unavailable.
    let found = found.ok();
    let cards: Vec<ProductCard> =
        found.iter().flat_map(|page| &page.items).map(|found| ProductCard::new(found, context.now())).collect();
    let more = found.and_then(|page| page.next_cursor).map(|cursor| format::percent_encode(&cursor));
    let shown = first.map(|drop| drop.id.as_str()).into_iter();
    let live = live::stream_url(shown.chain(cards.iter().filter_map(ProductCard::open_drop_id)));
    let preview = LinkPreview::for_home(context.branding(), panel.as_ref());
    Page::render(&HomePage { frame: context.frame(), preview, panel, next, cards, more, live })
}

/// Whether everybody can buy now.
fn is_for_all(drop: &Drop) -> bool {
    drop.status == DropStatus::Live && drop.access.is_none()
}

/// The first drop that search finds, unless it is unavailable.
async fn find_drop(
    context: &RequestContext,
    status: DropStatus,
    indexed_as: FoundStatus,
    sort: SearchSort,
) -> Option<Drop> {
    let query =
        SearchProducts { status: Some(indexed_as), sort: Some(sort), limit: Some(1), ..SearchProducts::default() };
    let found = context.api().get(op::SearchProducts::new().with_query(query)).await.ok()?;
    let id = &found.items.first()?.drop.as_ref()?.id;
    let drop = load_drop(context, id).await.ok()?;
    // The index may be a moment behind.
    Some(drop).filter(|drop| drop.status == status)
}

async fn load_upcoming(context: &RequestContext, drop: &Drop) -> UpcomingDrop {
    let tags = context.api().get(op::ReadProduct::new(&drop.product.id)).await;
    let tags = tags.map(|product| product.tags).unwrap_or_default();
    let DropProduct { id, name, image_url, pictures, .. } = &drop.product;
    UpcomingDrop {
        address: format!("/drops/{}", drop.id),
        name: name.clone(),
        picture: ProductImage { id, name, tags: &tags, image_url: image_url.as_deref(), pictures }.url(160),
        opens_at: drop.starts_at.clone(),
        opens_in: format::countdown(context.now(), &drop.starts_at),
    }
}
