//! A creator's orders that are picked up: their totals by slot, and marking them as collected.

use std::collections::BTreeMap;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_domain::drops::Slot;
use livedrop_domain::orders::{self, Order};
use livedrop_domain::payments::Rehearsals;
use livedrop_domain::sales::{self, Position, Scope};
use livedrop_domain::shipping::SetCollected;
use livedrop_domain::view::ScanOrder;
use livedrop_domain::{FatalError, Timestamp, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::pickup::{ItemTotals, Pickups, PickupsQuery, SlotTotals};
use livedrop_proto::rest::sales::Sale;
use livedrop_schema::format;

use super::corrections::respond;
use super::drop_cache::DropCache;
use super::selection::own_scope;
use super::{NO_ORDER, Reader, catch_up, parse_id};
use crate::rest::AppState;
use crate::rest::body::Params;
use crate::rest::context::Context;
use crate::rest::long_reads::STEP_ORDERS;
use crate::rest::middleware::identity::{Caller, Seller};
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;

/// The most slots of a response.
const SLOTS_MAX: usize = 20;
/// After this many orders, a response begins no further slot.
const ORDERS_MAX: usize = 5_000;

/// List the caller's pickup slots with their totals per item.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<PickupsQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<Pickups>, Problem> {
    let mut validator = Validator::default();
    let from = validator.time(query.from.as_deref(), "from").unwrap_or(Timestamp(0));
    validator.finish()?;
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    let scope = own_scope(&state, creator_id, query.drop_id.as_deref()).await?;
    let reading = state.begin_long_read().await?;
    let mut tally = Tally { slots: Vec::new(), orders_read: 0, next: Some((from, NO_ORDER)), next_from: None };
    while let Some(next) = tally.next.take() {
        tally = reading.step(move |view| tally.read_on(view, scope, next)).await?;
    }
    let slots = tally.slots.into_iter().map(SlotTally::into_shape).collect();
    let pickups = Pickups::builder().slots(slots).maybe_next_from(tally.next_from.map(format::time)).build();
    Ok(ApiResponse::ok(&pickups).at(index))
}

struct Tally {
    slots: Vec<SlotTally>,
    orders_read: usize,
    /// The first order of the next step.
    next: Option<Position>,
    /// The first slot that is left for another request.
    next_from: Option<Timestamp>,
}

impl Tally {
    fn read_on(mut self, view: &dyn View, scope: Scope, from: Position) -> Result<Self, FatalError> {
        let range = from..(Timestamp::NEVER, NO_ORDER);
        let mut found = sales::pickups(view, scope, range, ScanOrder::Forward, STEP_ORDERS + 1)?;
        let next = if found.len() > STEP_ORDERS { found.pop() } else { None };
        let (rehearsals, mut drops) = (Rehearsals::read(view)?, DropCache::default());
        for (starts_at, id) in found {
            let is_new = self.slots.last().is_none_or(|last| last.slot.starts_at != starts_at);
            if is_new && !self.slots.is_empty() && (self.slots.len() == SLOTS_MAX || self.orders_read >= ORDERS_MAX) {
                self.next_from = Some(starts_at);
                return Ok(self);
            }
            self.orders_read += 1;
            let Some(order) = orders::get(view, id)?.filter(|order| order.units_left() > 0) else { continue };
            let Some(slot) = order.slot() else { continue };
            if rehearsals.has_order(view, id)? {
                continue;
            }
            if is_new {
                let time_zone = format::time_zone(drops.of(view, &order)?).1;
                self.slots.push(SlotTally { slot, time_zone, orders: 0, collected: 0, items: BTreeMap::new() });
            }
            self.slots.last_mut().expect("the slot was added").add(&order, drops.named_lines(view, &order)?, slot);
        }
        Ok(Tally { next, ..self })
    }
}

struct SlotTally {
    slot: Slot,
    time_zone: String,
    orders: u64,
    collected: u64,
    /// By product id and sku.
    items: BTreeMap<(String, String), ItemTotals>,
}

impl SlotTally {
    fn add(&mut self, order: &Order, lines: Vec<OrderLine>, slot: Slot) {
        let is_collected = order.collected_at().is_some();
        self.slot.ends_at = self.slot.ends_at.max(slot.ends_at);
        self.orders += 1;
        self.collected += u64::from(is_collected);
        for line in lines.into_iter().filter(|line| line.units_left() > 0) {
            let units = u64::from(line.units_left());
            let item = self.items.entry((line.product_id.clone(), line.sku.clone())).or_insert_with(|| {
                let item = ItemTotals::builder().product_id(line.product_id).sku(line.sku).maybe_variant(line.variant);
                item.product(line.product.unwrap_or_default()).units(0).collected_units(0).build()
            });
            item.units += units;
            item.collected_units += if is_collected { units } else { 0 };
        }
    }

    fn into_shape(self) -> SlotTotals {
        let mut items: Vec<ItemTotals> = self.items.into_values().collect();
        items.sort_by(|one, other| one.product.cmp(&other.product));
        let totals = SlotTotals::builder().slot(format::slot(self.slot)).time_zone(self.time_zone);
        totals.orders(self.orders).collected_orders(self.collected).items(items).build()
    }
}

/// Mark an order as collected.
pub async fn collect(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<Sale>, Problem> {
    set_collected(&state, Reader::new(seller, &caller), &id, &context, true).await
}

/// Undo the collection of an order.
pub async fn undo(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<Sale>, Problem> {
    set_collected(&state, Reader::new(seller, &caller), &id, &context, false).await
}

async fn set_collected(
    state: &AppState,
    reader: Reader,
    id: &str,
    context: &Context,
    is_collected: bool,
) -> Result<ApiResponse<Sale>, Problem> {
    let order_id = parse_id(id)?;
    let command = SetCollected { creator_id: reader.creator_id, order_id, is_collected };
    let ((), index) = state.propose(&context.request_id, command).await?;
    respond(state, reader, order_id, index).await
}
