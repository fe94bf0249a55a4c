//! Orders that are picked up: the slots with their totals per item, and the orders of one slot.

use askama::Template;
use axum::extract::Query;
use http::StatusCode;
use jiff::{SignedDuration, Timestamp};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{PickupsQuery, SlotTotals};
use livedrop_proto::rest::sales::{Sale, SalesQuery};
use serde::Deserialize;

use crate::forms::form::{self, Form};
use crate::orders::lines::distinct;
use crate::render::format;
use crate::render::layout::{Frame, Page};
use crate::render::pagination::PageParams;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::orders::query::unless_upgrading;
use crate::studio::orders::row::{OrderRow, items_left, product_with_variant};

const URL: &str = "/studio/shipping/pickups";
const ORDERS_PER_PAGE: usize = 100;
/// Slots stay in the list for this long after their start, for those who come late.
const RECENT: SignedDuration = SignedDuration::from_hours(48);
/// How far "Earlier" goes back.
const EARLIER: SignedDuration = SignedDuration::from_hours(14 * 24);

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Params {
    /// The start of the slot whose orders are shown; empty for the list of slots.
    at: String,
    /// Where the list of slots begins.
    from: String,
    cursor: String,
}

#[derive(Template)]
#[template(path = "studio/shipping/pickups.html")]
struct PickupsPage {
    frame: Frame,
    at: String,
    cursor: String,
    slots: Vec<SlotView>,
    rows: Vec<Row>,
    refusal: Option<String>,
    earlier_url: String,
    more: Option<String>,
}

struct SlotView {
    title: String,
    zone: String,
    url: String,
    orders: u64,
    collected: u64,
    /// The name of each item, its units, and those that are not collected.
    items: Vec<(String, u64, u64)>,
}

impl SlotView {
    fn new(totals: &SlotTotals) -> Self {
        let names =
            totals.items.iter().map(|item| (&*item.product, item.variant.as_deref().unwrap_or_default(), &*item.sku));
        let items = totals.items.iter().zip(distinct(names)).map(|(item, (product, variant))| {
            (product_with_variant(&product, &variant), item.units, item.units - item.collected_units)
        });
        SlotView {
            title: format::slot(&totals.time_zone, &totals.slot),
            zone: totals.time_zone.clone(),
            url: slot_url(&totals.slot.starts_at),
            orders: totals.orders,
            collected: totals.collected_orders,
            items: items.collect(),
        }
    }
}

struct Row {
    order: OrderRow,
    is_collected: bool,
}

impl Row {
    fn new(sale: &Sale, now: Timestamp) -> Self {
        let mut order = OrderRow::new(sale, now);
        order.items = items_left(&sale.lines);
        // Only what speaks against handing it over.
        order.badges.retain(|badge| badge.tone == "bad");
        Row { order, is_collected: sale.pickup.as_ref().is_some_and(|pickup| pickup.collected_at.is_some()) }
    }
}

fn slot_url(at: &str) -> String {
    format!("{URL}?at={}", format::percent_encode(at))
}

pub async fn show(context: RequestContext, Query(params): Query<Params>) -> Result<Page, PageError> {
    render(&context, params, None).await
}

async fn render(context: &RequestContext, params: Params, refusal: Option<String>) -> Result<Page, PageError> {
    context.require_creator()?;
    let (now, at) = (context.now(), format::parse_time(&params.at));
    let from = at.or_else(|| format::parse_time(&params.from)).unwrap_or(now - RECENT).max(Timestamp::UNIX_EPOCH);
    let list = op::ListPickups::new().with_query(PickupsQuery::builder().from(from.to_string()).build());
    let found = unless_upgrading(context.api().get(list).await)?;
    let (mut slots, next_from) = found.map(|found| (found.slots, found.next_from)).unwrap_or_default();
    let (mut rows, mut more) = (Vec::new(), next_from.map(|from| format!("{URL}?from={from}")));
    if let Some(at) = at {
        slots.retain(|totals| format::parse_time(&totals.slot.starts_at) == Some(at));
        let query = SalesQuery::builder().pickup_at(at.to_string()).build();
        let list = |page| op::ListSales::new().with_query(page).with_extra_query(query.clone());
        let position = PageParams { cursor: params.cursor.clone() };
        let page = position.fetch(context, list, ORDERS_PER_PAGE, &slot_url(&params.at)).await?;
        rows = page.items.iter().map(|sale| Row::new(sale, now)).filter(|row| !row.order.items.is_empty()).collect();
        rows.sort_by_cached_key(|row: &Row| row.order.buyer.to_lowercase());
        more = page.more;
    }
    let status = if refusal.is_some() { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = PickupsPage {
        frame: context.frame(),
        at: at.map(|at| at.to_string()).unwrap_or_default(),
        cursor: params.cursor,
        slots: slots.iter().map(SlotView::new).collect(),
        rows,
        refusal,
        earlier_url: format!("{URL}?from={}", from - EARLIER),
        more,
    };
    Page::render_with_status(status, &page)
}

/// The pressed button names the order in `collect` or in `undo`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct MarkForm {
    collect: String,
    undo: String,
    /// The slot to return to; empty on the page of an order.
    at: String,
    cursor: String,
}

pub async fn mark(context: RequestContext, Form(typed): Form<MarkForm>) -> Result<Page, PageError> {
    context.require_creator()?;
    let MarkForm { collect, undo, at, cursor } = typed;
    let (id, result) = match (collect.is_empty(), undo.is_empty()) {
        (false, true) => (&collect, context.api().request(op::MarkCollected::new(&collect)).execute().await),
        (true, false) => (&undo, context.api().request(op::UndoCollected::new(&undo)).execute().await),
        _ => return Err(PageError::InvalidForm("either `collect` or `undo` is needed".to_owned())),
    };
    if let Err(error) = result {
        let refusal = form::refusal(error, &[])?;
        return render(&context, Params { at, cursor, ..Params::default() }, Some(refusal)).await;
    }
    let id = format::percent_encode(id);
    Ok(Page::redirect(&match (at.is_empty(), cursor.is_empty()) {
        (true, _) => format!("/studio/orders/{id}"),
        (false, true) => format!("{}#{id}", slot_url(&at)),
        (false, false) => format!("{}&cursor={}#{id}", slot_url(&at), format::percent_encode(&cursor)),
    }))
}
