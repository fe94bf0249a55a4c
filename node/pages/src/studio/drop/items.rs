//! All items of a drop with their prices and stock, paged and searched. Operators get the same list.

use askama::Template;
use askama::filters::HtmlSafe;
use axum::extract::{Path, Query};
use livedrop_proto::rest::drops::{DropStatus, Item};
use livedrop_proto::rest::entries::DetailedStats;
use livedrop_proto::rest::models::Drop;
use serde::Deserialize;

use super::{BackLink, load_own};
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::wording::{item_details, item_name};
use crate::views::early_access;
use crate::views::product_image::ProductImage;

const PAGE_SIZE: usize = 100;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ItemParams {
    q: String,
    /// How many matching items come before the page.
    skip: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reader {
    Creator,
    Operator,
}

#[derive(Template)]
#[template(path = "studio/drop/item_table.html")]
pub struct ItemTable {
    path: String,
    query: String,
    is_edition: bool,
    rows: Vec<Row>,
    more: Option<String>,
}

impl HtmlSafe for ItemTable {}

struct Row {
    item: Item,
    name: String,
    /// Of its product.
    url: String,
    thumbnail: String,
    price: String,
    /// The people who wait for it.
    waiting: u64,
    is_taken_down: bool,
    restock_url: Option<String>,
}

#[derive(Template)]
#[template(path = "studio/drop/items.html")]
struct ItemsPage {
    frame: Frame,
    back: BackLink,
    is_open: bool,
    table: ItemTable,
}

pub async fn show(
    context: RequestContext,
    Path(id): Path<String>,
    Query(params): Query<ItemParams>,
) -> Result<Page, PageError> {
    let drop = load_own(&context, &id).await?;
    let table = ItemTable::load(&context, &drop, params, Reader::Creator).await?;
    let frame = context.frame().with_linked_styles();
    Page::render(&ItemsPage { frame, back: BackLink::to(&drop), is_open: is_open(&drop), table })
}

fn is_open(drop: &Drop) -> bool {
    !matches!(drop.status, DropStatus::Ended | DropStatus::Cancelled) && !drop.taken_down
}

impl ItemTable {
    /// The units include those of the drop's early access.
    pub async fn load(
        context: &RequestContext,
        drop: &Drop,
        ItemParams { q, skip }: ItemParams,
        reader: Reader,
    ) -> Result<Self, PageError> {
        let DetailedStats { stats, waiting_per_item, .. } =
            early_access::load_detailed_stats(context, drop, None).await?;
        let (area, products) = match reader {
            Reader::Creator => ("studio", "/studio/products"),
            Reader::Operator => ("ops", "/ops/takedowns"),
        };
        let (path, wanted) = (format!("/{area}/drops/{}/items", drop.id), q.trim().to_lowercase());
        let can_restock = reader == Reader::Creator && is_open(drop) && !drop.is_timed_edition();
        let details = item_details(drop);
        let named = stats.items.into_iter().zip(details.iter()).enumerate();
        let named = named.map(|(index, (item, details))| (item_name(drop, index), item, details, index));
        let mut found = named
            .filter(|(name, item, ..)| [name, &item.sku].iter().any(|text| text.to_lowercase().contains(&wanted)))
            .skip(skip);
        let rows = found.by_ref().take(PAGE_SIZE).map(|(name, item, details, index)| {
            let image = ProductImage {
                name: &details.name,
                image_url: details.image_url.as_deref(),
                pictures: details.picture_id.as_slice(),
                ..ProductImage::unknown(&details.product_id)
            };
            let is_plain = drop.item_details.is_empty() && details.variant.is_none();
            Row {
                name: if is_plain { details.name.clone() } else { name },
                url: format!("{products}/{}", details.product_id),
                thumbnail: image.url(160),
                price: format::money(&details.price),
                waiting: waiting_per_item.get(index).copied().filter(|_| is_open(drop)).unwrap_or_default(),
                is_taken_down: details.taken_down,
                restock_url: can_restock
                    .then(|| format!("/studio/drops/{}/restock?sku={}", drop.id, format::percent_encode(&item.sku))),
                item,
            }
        });
        let rows = rows.collect();
        let more = found.next().map(|_| format!("{path}?q={}&skip={}", format::percent_encode(&q), skip + PAGE_SIZE));
        Ok(ItemTable { path, query: q, is_edition: drop.is_timed_edition(), rows, more })
    }
}
