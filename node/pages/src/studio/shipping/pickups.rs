//! Orders that are picked up: the slots with their totals per item, and the orders of one slot or of today.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use livedrop_proto::input::find_time_zone;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{PickupSlot, PickupsQuery, SalePickup, SlotTotals};
use livedrop_proto::rest::sales::{Sale, SalesQuery};
use serde::Deserialize;

use crate::forms::form::{self, Form};
use crate::orders::lines::distinct;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::PageParams;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::messages;
use crate::studio::orders::query::unless_upgrading;
use crate::studio::orders::row::{OrderRow, items, product_with_variant};

const URL: &str = "/studio/shipping/pickups";
/// A printed list has to be whole, so the orders of a start time are not split into pages up to this many.
const ORDERS_MAX: usize = 2_000;
/// Slots stay in the list for this long after their end, for those who come late.
const RECENT: SignedDuration = SignedDuration::from_hours(48);
/// How far "Earlier" goes back.
const EARLIER: SignedDuration = SignedDuration::from_hours(14 * 24);
/// How long ago a slot that still lasts is looked for.
const LONGEST_SLOT: SignedDuration = SignedDuration::from_hours(92 * 24);
/// Today ends within this time, even on the day on which the clocks go back.
const DAY_MAX: SignedDuration = SignedDuration::from_hours(25);
/// The most responses of the API that are read to find today's slots.
const READS_MAX: usize = 10;

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Params {
    /// The start of the slots whose orders are shown.
    at: String,
    /// Their place; empty for all places.
    place: String,
    /// Not empty if the orders of today's slots are shown.
    today: String,
    /// Where the list of slots begins.
    from: String,
    cursor: String,
}

impl Params {
    fn shows_orders(&self) -> bool {
        !self.at.is_empty() || !self.today.is_empty()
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
    refusal: Option<String>,
    earlier_url: String,
    more: Option<String>,
}

pub struct SlotView {
    pub place: String,
    /// By the clocks of the place.
    pub time: String,
    pub url: String,
    /// The page on which the seller writes to its buyers.
    message_url: String,
    zone: String,
    orders: u64,
    collected: u64,
    no_shows: u64,
    items: Vec<ItemView>,
    rows: Vec<Row>,
    /// Whether its orders can be closed as no-shows.
    can_close: bool,
    /// The orders that did not fit on this page.
    more: Option<String>,
}

struct ItemView {
    name: String,
    units: u64,
    uncollected: u64,
}

impl SlotView {
    fn new(context: &RequestContext, totals: &SlotTotals) -> Self {
        let names =
            totals.items.iter().map(|item| (&*item.product, item.variant.as_deref().unwrap_or_default(), &*item.sku));
        let items = totals.items.iter().zip(distinct(names)).map(|(item, (product, variant))| ItemView {
            name: product_with_variant(&product, &variant),
            units: item.units,
            uncollected: item.units - item.collected_units,
        });
        SlotView {
            place: totals.place.clone(),
            time: format::slot(&totals.time_zone, &totals.slot),
            url: slot_url(&totals.slot, &totals.place),
            message_url: messages::url_for_pickup(&totals.slot.starts_at, &totals.place),
            zone: totals.time_zone.clone(),
            orders: totals.orders,
            collected: totals.collected_orders,
            no_shows: totals.no_show_orders,
            items: items.collect(),
            rows: Vec::new(),
            can_close: has_begun(&totals.slot, context.now()),
            more: None,
        }
    }

    pub fn uncollected(&self) -> u64 {
        self.orders - self.collected
    }

    /// Reads the slot's orders, and sorts them by name.
    async fn load_rows(&mut self, context: &RequestContext, slot: &PickupSlot, cursor: &str) -> Result<(), PageError> {
        let query = SalesQuery::builder().pickup_at(slot.starts_at.as_str()).build();
        let list = |page| op::ListSales::new().with_query(page).with_extra_query(query.clone());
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

/// The slots that a query finds, and where the next ones begin. There are none during an upgrade.
async fn read(context: &RequestContext, query: PickupsQuery) -> Result<(Vec<SlotTotals>, Option<String>), PageError> {
    let found = unless_upgrading(context.api().get(op::ListPickups::new().with_query(query)).await)?;
    Ok(found.map(|found| (found.slots, found.next_from)).unwrap_or_default())
}

/// Asks for the slots that are not over, or only just.
fn current(now: Timestamp) -> PickupsQuery {
    PickupsQuery::builder().from((now - LONGEST_SLOT).to_string()).ends_after((now - RECENT).to_string()).build()
}

/// The slots that take place today by the clocks of their place, and recent ones that still wait for buyers. They are
/// sorted by place, and then by time.
async fn of_today(context: &RequestContext) -> Result<Vec<SlotTotals>, PageError> {
    let now = context.now();
    let mut query = current(now);
    query.before = Some((now + DAY_MAX).to_string());
    let mut slots = Vec::new();
    for _ in 0..READS_MAX {
        let (found, next_from) = read(context, query.clone()).await?;
        slots.extend(found.into_iter().filter(|totals| is_due_today(totals, now)));
        if next_from.is_none() {
            break;
        }
        query.from = next_from;
    }
    slots.sort_by(|one, other| one.place.cmp(&other.place));
    Ok(slots)
}

fn is_due_today(totals: &SlotTotals, now: Timestamp) -> bool {
    let zone = find_time_zone(&totals.time_zone).unwrap_or(TimeZone::UTC);
    let day = |at: Timestamp| at.to_zoned(zone.clone()).date();
    let times = format::parse_time(&totals.slot.starts_at).zip(format::parse_time(&totals.slot.ends_at));
    times.is_some_and(|(start, end)| {
        // A slot that ends at midnight belongs to the day before.
        let last_day = day(end - SignedDuration::from_millis(1));
        day(start) <= day(now) && (last_day >= day(now) || totals.collected_orders < totals.orders)
    })
}

/// Today's slots that still wait for buyers, for the overview.
pub async fn to_do(context: &RequestContext) -> Result<Vec<SlotView>, PageError> {
    let slots = of_today(context).await?;
    Ok(slots.iter().map(|totals| SlotView::new(context, totals)).filter(|slot| slot.uncollected() > 0).collect())
}

pub async fn show(context: RequestContext, Query(params): Query<Params>) -> Result<Page, PageError> {
    render(&context, params, None).await
}

async fn render(context: &RequestContext, params: Params, refusal: Option<String>) -> Result<Page, PageError> {
    context.require_creator()?;
    let now = context.now();
    let from = format::parse_time(&params.from).map(|from| from.max(Timestamp::UNIX_EPOCH));
    let starting = |at: Timestamp| PickupsQuery::builder().from(at.to_string()).build();
    let (found, next_from) = if let Some(at) = format::parse_time(&params.at) {
        let mut query = starting(at.max(Timestamp::UNIX_EPOCH));
        query.before =
            at.max(Timestamp::UNIX_EPOCH).checked_add(SignedDuration::from_millis(1)).ok().map(|end| end.to_string());
        let (mut found, _) = read(context, query).await?;
        found.retain(|totals| params.place.is_empty() || totals.place == params.place);
        (found, None)
    } else if params.shows_orders() {
        (of_today(context).await?, None)
    } else {
        read(context, from.map_or_else(|| current(now), starting)).await?
    };
    let mut slots = Vec::new();
    for totals in &found {
        let mut slot = SlotView::new(context, totals);
        if params.shows_orders() {
            slot.load_rows(context, &totals.slot, &params.cursor).await?;
        }
        slots.push(slot);
    }
    let status = if refusal.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = PickupsPage {
        frame: context.frame(),
        params,
        slots,
        refusal,
        earlier_url: format!("{URL}?from={}", from.unwrap_or(now - RECENT) - EARLIER),
        more: next_from.map(|from| format!("{URL}?from={from}")),
    };
    Page::render_with_status(status, &page)
}

/// The pressed button names the order in one of the first four fields. The others say which list to return to, and are
/// empty on the page of an order.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct MarkForm {
    collect: String,
    undo: String,
    no_show: String,
    reopen: String,
    at: String,
    place: String,
    today: String,
    cursor: String,
}

pub async fn mark(context: RequestContext, Form(typed): Form<MarkForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let MarkForm { collect, undo, no_show, reopen, at, place, today, cursor } = typed;
    let params = Params { at, place, today, cursor, ..Params::default() };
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
    Ok(Page::redirect(&url))
}
