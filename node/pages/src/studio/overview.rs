//! The studio's start page: revenue, drops and products of a creator. Lists that go on have pages of their own.

use std::collections::BTreeMap;

use askama::Template;
use axum::extract::Query;
use futures_util::future::join_all;
use livedrop_proto::rest::drops::{DropStats, DropStatus, ListDrops};
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::products::ListProducts;
use livedrop_proto::rest::{List, Money, list};
use livedrop_texts::text;

use super::chart::SalesChart;
use super::wording::drop_name;
use crate::drop_view::DropView;
use crate::error_page::PageError;
use crate::layout::{Frame, Page};
use crate::pagination::{ListPage, PageParams};
use crate::product_image::ProductImage;
use crate::request_context::RequestContext;
use crate::{early_access, format, live};

/// The drops of the start page, those on sale first, and of each page of all drops.
const DROPS_PER_PAGE: usize = 10;
const PRODUCTS_PER_PAGE: usize = 12;
/// How many drops the figures count, the newest. The shop keeps a sum for each drop and none for a creator, so a page
/// that counts all would take longer with each one.
const DROPS_COUNTED: u32 = 100;

#[derive(Template)]
#[template(path = "studio/overview.html")]
struct OverviewPage {
    frame: Frame,
    name: String,
    /// Whether a password alone opens the account.
    needs_second_step: bool,
    standing: super::standing::Standing,
    /// The id of the text that says why paid drops cannot sell.
    payment_obstacle: Option<&'static str>,
    needs_seller_details: bool,
    followers: u64,
    /// Both without what was refunded.
    revenue: String,
    units: u64,
    /// Which drops revenue and units count, if there are more.
    counted: Option<String>,
    chart: String,
    rows: Vec<DropRow>,
    /// Whether there are drops beside these.
    has_more_drops: bool,
    products: Vec<ProductRow>,
    /// The URL of the next products.
    more: Option<String>,
    live: Option<String>,
}

#[derive(Template)]
#[template(path = "studio/drops.html")]
struct DropsPage {
    frame: Frame,
    rows: Vec<DropRow>,
    more: Option<String>,
    live: Option<String>,
}

/// A drop with its revenue.
struct DropRow {
    drop: DropView,
    name: String,
    picture: String,
    revenue: String,
}

struct ProductRow {
    product: Product,
    picture: String,
    price: String,
}

pub async fn show(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let (api, now) = (context.api(), context.now());
    let products = |page| products_of(&account.id, page);
    let drops = drops_of(&account.id, list::Page::first(DROPS_COUNTED));
    let (creator, drops, products, methods) = tokio::join!(
        api.get(op::ReadCreator::new(&account.id)),
        api.get(drops),
        from.fetch(&context, products, PRODUCTS_PER_PAGE, "/studio"),
        api.get(op::ReadSignInMethods::new()),
    );
    let (List { items: mut drops, has_more, .. }, ListPage { items: products, more }) = (drops?, products?);
    drops.retain(has_row);
    drops.sort_by_key(|drop| match drop.status {
        DropStatus::Live | DropStatus::Paused | DropStatus::SoldOut => 0,
        DropStatus::Upcoming => 1,
        DropStatus::Ended | DropStatus::Cancelled => 2,
    });
    let stats = load_stats(&context, &drops).await;
    let has_more_drops = drops.len() > DROPS_PER_PAGE;
    drops.truncate(DROPS_PER_PAGE);
    let rows = load_rows(&context, &drops, &stats).await;

    let payments = api.get(op::ReadSellerPayments::new()).await;

    let (mut sales, mut earned, mut units) = (SalesChart::new(120), Revenue::default(), 0);
    for stats in stats.iter().flatten() {
        sales.add(&stats.per_minute, now);
        earned.add(stats);
        units += stats.confirmed_units.saturating_sub(stats.refunded_units);
    }
    let row = |product: &Product| ProductRow {
        picture: ProductImage::of(product).url(480),
        price: format::money(&product.price),
        product: product.clone(),
    };
    let seller_details = context.api().get_optional(op::ReadSellerDetails::new()).await;
    Page::render(&OverviewPage {
        frame: context.frame(),
        name: account.display_name.clone(),
        payment_obstacle: payments.ok().as_ref().and_then(super::payments::obstacle),
        standing: super::standing::Standing::load(&context).await?,
        needs_second_step: methods.is_ok_and(|methods| !methods.second_factor),
        needs_seller_details: matches!(seller_details, Ok(None)),
        followers: creator.map(|creator| creator.follower_count).unwrap_or_default(),
        revenue: earned.in_words("EUR"),
        units,
        counted: has_more.then(|| text("studio-newest-drops").with("count", u64::from(DROPS_COUNTED)).to_string()),
        chart: sales.to_svg(),
        live: stream_of(&rows),
        rows,
        has_more_drops,
        products: products.iter().map(row).collect(),
        more,
    })
}

/// All drops of a creator, newest first.
pub async fn drops(context: RequestContext, Query(from): Query<PageParams>) -> Result<Page, PageError> {
    let account = context.require_creator()?;
    let drops = |page| drops_of(&account.id, page);
    let ListPage { mut items, more } = from.fetch(&context, drops, DROPS_PER_PAGE, "/studio/drops").await?;
    items.retain(has_row);
    let rows = load_rows(&context, &items, &load_stats(&context, &items).await).await;
    Page::render(&DropsPage { frame: context.frame(), live: stream_of(&rows), rows, more })
}

/// Linked early access is part of the row of its main drop.
fn has_row(drop: &Drop) -> bool {
    drop.main_drop_id.is_none()
}

fn products_of(creator_id: &str, list::Page { limit, cursor, .. }: list::Page) -> op::ListProducts {
    let creator_id = Some(creator_id.to_owned());
    op::ListProducts::new().with_query(ListProducts { creator_id, limit, cursor, ..ListProducts::default() })
}

fn drops_of(creator_id: &str, list::Page { limit, cursor, .. }: list::Page) -> op::ListDrops {
    let creator_id = Some(creator_id.to_owned());
    op::ListDrops::new().with_query(ListDrops { creator_id, limit, cursor, ..ListDrops::default() })
}

/// The statistics of each drop; `None` where they cannot be read.
async fn load_stats(context: &RequestContext, drops: &[Drop]) -> Vec<Option<DropStats>> {
    join_all(drops.iter().map(|drop| async { early_access::load_stats(context, drop, None).await.ok() })).await
}

async fn load_rows(context: &RequestContext, drops: &[Drop], stats: &[Option<DropStats>]) -> Vec<DropRow> {
    let row = async |drop: &Drop, stats: &Option<DropStats>| {
        let id = &drop.product.id;
        let product = context.api().get(op::ReadProduct::new(id)).await.ok();
        let revenue = stats.as_ref().map(|stats| Revenue::new(stats).in_words(&drop.product.price.currency));
        DropRow {
            drop: early_access::view(drop, stats.as_ref(), context.now()),
            name: drop_name(drop),
            picture: product.as_ref().map_or_else(|| ProductImage::unknown(id), ProductImage::of).url(160),
            revenue: revenue.unwrap_or_default(),
        }
    };
    join_all(drops.iter().zip(stats).map(|(drop, stats)| row(drop, stats))).await
}

/// The URL of the live updates of those drops that are open.
fn stream_of(rows: &[DropRow]) -> Option<String> {
    live::stream_url(rows.iter().filter(|row| row.drop.is_open()).map(|row| row.drop.id.as_str()))
}

/// Revenue less refunds, by currency.
#[derive(Default)]
pub struct Revenue(BTreeMap<String, u64>);

impl Revenue {
    pub fn new(stats: &DropStats) -> Self {
        let mut earned = Revenue::default();
        earned.add(stats);
        earned
    }

    fn add(&mut self, stats: &DropStats) {
        for Money { amount, currency } in &stats.revenue {
            *self.0.entry(currency.clone()).or_default() += amount;
        }
        for Money { amount, currency } in &stats.refunded {
            let sum = self.0.entry(currency.clone()).or_default();
            *sum = sum.saturating_sub(*amount);
        }
    }

    /// As `€1,250`; zero in `currency` when there is none yet.
    pub fn in_words(&self, currency: &str) -> String {
        let one =
            |(currency, amount): (&String, &u64)| format::money(&Money { amount: *amount, currency: currency.clone() });
        match self.0.is_empty() {
            true => format::money(&Money { amount: 0, currency: currency.to_owned() }),
            false => self.0.iter().map(one).collect::<Vec<_>>().join(" + "),
        }
    }
}
