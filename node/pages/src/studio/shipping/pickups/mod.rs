//! Orders that are picked up: the slots with their totals per item, and the orders of one slot or of today.

mod days;
mod due;

use std::collections::{BTreeMap, BTreeSet};

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use jiff::{SignedDuration, Timestamp};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{PickupSlot, PickupsQuery, SalePickup, SlotTotals};
use livedrop_proto::rest::sales::{ListSales, Sale, SalesQuery};
use serde::Deserialize;

use crate::forms::form::{self, Form};
use crate::orders::lines::distinct;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::PageParams;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::messages;
use crate::studio::orders::row::{OrderRow, items, product_with_variant};
use crate::views::product_image::ProductImage;
pub use due::{PickupTask, fully_booked, read_all, to_do};

const URL: &str = "/studio/shipping/pickups";
/// A printed list has to be whole, so the orders of a start time are not split into pages up to this many.
const ORDERS_MAX: usize = 2_000;
/// How far "Earlier" goes back.
const EARLIER: SignedDuration = SignedDuration::from_hours(14 * 24);
/// The most products whose photos a page reads.
const PHOTOS_MAX: usize = 100;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Params {
    /// The start of the slots whose orders are shown.
    at: String,
    /// Their place; empty for all places.
    place: String,
    /// Not empty if the orders of today's slots are shown.
    today: String,
    /// Not empty if the list has the slots of earlier days that still wait for buyers.
    overdue: String,
    /// Where the list of slots begins.
    from: String,
    cursor: String,
}

impl Params {
    fn shows_orders(&self) -> bool {
        !self.at.is_empty() || !self.today.is_empty()
    }

    fn is_overdue(&self) -> bool {
        !self.overdue.is_empty()
    }

    fn url(&self) -> String {
        let all = [("at", &self.at), ("place", &self.place), ("today", &self.today), ("cursor", &self.cursor)];
        let given = all.iter().filter(|(_, value)| !value.is_empty());
        let query: Vec<String> =
            given.map(|(name, value)| format!("{name}={}", format::percent_encode(value))).collect();
        format!("{URL}?{}", query.join("&"))
    }
}

#[derive(Template)]
#[template(path = "studio/shipping/pickups.html")]
struct PickupsPage {
    frame: Frame,
    params: Params,
    slots: Vec<SlotView>,
    days: Vec<days::Day>,
    refusal: Option<String>,
    earlier_url: String,
    more: Option<String>,
}

impl PickupsPage {
    /// Where its heading leads back to. A helper has no page above it.
    fn orders_url(&self) -> &'static str {
        if self.frame.helper().is_some() { "" } else { "/studio/orders" }
    }
}

struct SlotView {
    place: String,
    /// By the clocks of the place.
    time: String,
    url: String,
    /// The page on which the seller writes to its buyers.
    message_url: String,
    orders: u64,
    collected: u64,
    no_shows: u64,
    items: Vec<ItemView>,
    rows: Vec<Row>,
    /// Whether its orders can be closed as no-shows.
    can_close: bool,
    /// Whether it is over, and has several orders that are not marked.
    can_collect_all: bool,
    /// The orders that did not fit on this page.
    more: Option<String>,
}

struct ItemView {
    name: String,
    photo: Option<String>,
    units: u64,
    uncollected: u64,
}

impl SlotView {
    fn new(context: &RequestContext, totals: &SlotTotals, photos: &BTreeMap<String, String>) -> Self {
        let names =
            totals.items.iter().map(|item| (&*item.product, item.variant.as_deref().unwrap_or_default(), &*item.sku));
        let items = totals.items.iter().zip(distinct(names)).map(|(item, (product, variant))| ItemView {
            name: product_with_variant(&product, &variant),
            photo: photos.get(&item.product_id).cloned(),
            units: item.units,
            uncollected: item.units - item.collected_units,
        });
        let is_over = format::parse_time(&totals.slot.ends_at).is_some_and(|end| end <= context.now());

        SlotView {
            place: totals.place.clone(),
            time: context.clock().with_dates().slot_in(&totals.slot, &totals.time_zone),
            url: context.studio_url(slot_url(&totals.slot, &totals.place)),
            message_url: messages::url_for_pickup(&totals.slot.starts_at, &totals.place),
            orders: totals.orders,
            collected: totals.collected_orders,
            no_shows: totals.no_show_orders,
            items: items.collect(),
            rows: Vec::new(),
            can_close: has_begun(&totals.slot, context.now()),
            can_collect_all: is_over && totals.orders > totals.collected_orders + 1,
            more: None,
        }
    }

    fn photo(&self) -> Option<&str> {
        self.items.iter().find_map(|item| item.photo.as_deref())
    }

    /// Reads the slot's orders, and sorts them by name.
    async fn load_rows(&mut self, context: &RequestContext, slot: &PickupSlot, cursor: &str) -> Result<(), PageError> {
        let query = SalesQuery::builder().pickup_at(slot.starts_at.as_str()).build();
        let list = |page| op::ListSales::new().with_query(ListSales::new(page, query.clone()));
        let position = PageParams { cursor: cursor.to_owned() };
        let page = position.fetch_filtered(context, list, ORDERS_MAX, &self.url).await?;
        for sale in page.items.iter().filter(|sale| !sale.rehearsal) {
            let pickup = sale.pickup.as_ref().filter(|pickup| pickup.place == self.place);
            if let Some(pickup) = pickup.filter(|pickup| !pickup.lines.is_empty() || pickup.no_show_at.is_some()) {
                self.rows.push(Row::new(sale, pickup, context.now()));
            }
        }
        self.rows.sort_by_cached_key(|row| row.order.buyer.to_lowercase());
        self.more = page.more;
        Ok(())
    }
}

struct Row {
    order: OrderRow,
    note: Option<String>,
    is_collected: bool,
    is_no_show: bool,
}

impl Row {
    fn new(sale: &Sale, pickup: &SalePickup, now: Timestamp) -> Self {
        let mut order = OrderRow::new(sale, now);
        let units_of = |sku: &str| pickup.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.units);
        order.items = items(&sale.lines, sale.lines.iter().map(|line| units_of(&line.sku)));
        // Only what speaks against handing it over.
        order.badges.retain(|badge| badge.tone == "bad");
        Row {
            order,
            note: sale.note.clone(),
            is_collected: pickup.collected_at.is_some(),
            is_no_show: pickup.no_show_at.is_some(),
        }
    }
}

pub fn slot_url(slot: &PickupSlot, place: &str) -> String {
    Params { at: slot.starts_at.clone(), place: place.to_owned(), ..Params::default() }.url()
}

pub fn has_begun(slot: &PickupSlot, now: Timestamp) -> bool {
    format::parse_time(&slot.starts_at).is_some_and(|start| start <= now)
}

/// The photo of each product, by its id. A product that cannot be read has none.
async fn photos(context: &RequestContext, slots: &[SlotTotals]) -> BTreeMap<String, String> {
    let ids: BTreeSet<String> =
        slots.iter().flat_map(|totals| &totals.items).map(|item| item.product_id.clone()).collect();
    let mut photos = BTreeMap::new();
    for id in ids.into_iter().take(PHOTOS_MAX) {
        if let Ok(product) = context.api().get(op::ReadProduct::new(&id)).await {
            photos.insert(id, ProductImage::of(&product).url(160));
        }
    }
    photos
}

/// The slots that start at a time, in one place or in all.
async fn starting_at(context: &RequestContext, at: Timestamp, place: &str) -> Result<Vec<SlotTotals>, PageError> {
    let at = at.max(Timestamp::UNIX_EPOCH);
    let before = at.checked_add(SignedDuration::from_millis(1)).ok().map(|end| end.to_string());
    let query = PickupsQuery::builder().from(at.to_string()).maybe_before(before).build();

    let mut slots = due::read(context, query).await?.slots;
    slots.retain(|totals| place.is_empty() || totals.place == place);
    Ok(slots)
}

pub async fn show(context: RequestContext, Query(params): Query<Params>) -> Result<Page, PageError> {
    render(&context, params, None).await
}

async fn render(context: &RequestContext, params: Params, refusal: Option<String>) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let now = context.now();
    let from = format::parse_time(&params.from).map(|from| from.max(Timestamp::UNIX_EPOCH));

    let mut more = None;
    let found = if let Some(at) = format::parse_time(&params.at) {
        starting_at(context, at, &params.place).await?
    } else if params.shows_orders() {
        let mut today = due::of_today(context).await?;
        today.sort_by(|one, other| one.place.cmp(&other.place));
        today
    } else if params.is_overdue() {
        let found = due::overdue(context, from).await?;
        more = found.next_from.map(|from| format!("{URL}?overdue=1&from={from}"));
        found.slots
    } else {
        let query = match from {
            Some(from) => PickupsQuery::builder().from(from.to_string()).build(),
            None => due::current(now),
        };
        let found = due::read(context, query).await?;
        more = found.next_from.map(|from| format!("{URL}?from={from}"));
        found.slots
    };

    let photos = photos(context, &found).await;
    let mut slots = Vec::new();
    for totals in &found {
        let mut slot = SlotView::new(context, totals, &photos);
        if params.shows_orders() {
            slot.load_rows(context, &totals.slot, &params.cursor).await?;
        }
        slots.push(slot);
    }
    let status = if refusal.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = PickupsPage {
        frame: context.frame(),
        days: if params.is_overdue() { Vec::new() } else { days::totals(context, &found, more.is_some()) },
        params,
        slots,
        refusal,
        earlier_url: context.studio_url(format!("{URL}?from={}", from.unwrap_or(now - due::RECENT) - EARLIER)),
        more: more.map(|url| context.studio_url(url)),
    };
    Page::render_with_status(status, &page)
}

/// The pressed button names the order in one of the first four fields, or a place in the fifth. The others say which list
/// to return to, and are empty on the page of an order.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct MarkForm {
    collect: String,
    undo: String,
    no_show: String,
    reopen: String,
    collect_all: String,
    at: String,
    place: String,
    today: String,
    cursor: String,
}

pub async fn mark(context: RequestContext, Form(typed): Form<MarkForm>) -> Result<Page, PageError> {
    context.require_seller_or_helper()?;
    let MarkForm { collect, undo, no_show, reopen, collect_all, at, place, today, cursor } = typed;
    let params = Params { at, place, today, cursor, ..Params::default() };
    if !collect_all.is_empty() {
        return match mark_all_collected(&context, &params, &collect_all).await {
            Ok(()) => Ok(Page::redirect(&context.studio_url(params.url()))),
            Err(error) => render(&context, params, Some(form::refusal(error, &[])?)).await,
        };
    }

    let api = context.api();
    let (id, result) = if !collect.is_empty() {
        (&collect, api.request(op::MarkCollected::new(&collect)).execute().await)
    } else if !undo.is_empty() {
        (&undo, api.request(op::UndoCollected::new(&undo)).execute().await)
    } else if !no_show.is_empty() {
        (&no_show, api.request(op::MarkNoShow::new(&no_show)).execute().await)
    } else if !reopen.is_empty() {
        (&reopen, api.request(op::UndoNoShow::new(&reopen)).execute().await)
    } else {
        return Err(PageError::InvalidForm("one of `collect`, `undo`, `no_show` and `reopen` is needed".to_owned()));
    };
    if let Err(error) = result {
        return render(&context, params, Some(form::refusal(error, &[])?)).await;
    }
    let id = format::percent_encode(id);
    let url = if params.shows_orders() { format!("{}#{id}", params.url()) } else { format!("/studio/orders/{id}") };
    Ok(Page::redirect(&context.studio_url(url)))
}

/// For a seller who has handed everything over without marking it. No-shows stay closed, and orders with a warning,
/// such as a dispute, need a mark of their own.
async fn mark_all_collected(context: &RequestContext, params: &Params, place: &str) -> Result<(), PageError> {
    let at = format::parse_time(&params.at).ok_or_else(|| PageError::InvalidForm("`at` is no time".to_owned()))?;
    for totals in starting_at(context, at, place).await? {
        let mut slot = SlotView::new(context, &totals, &BTreeMap::new());
        slot.load_rows(context, &totals.slot, &params.cursor).await?;
        for row in &slot.rows {
            if !row.is_collected && !row.is_no_show && row.order.badges.is_empty() {
                context.api().request(op::MarkCollected::new(&row.order.id)).execute().await?;
            }
        }
    }
    Ok(())
}
