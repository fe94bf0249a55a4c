//! A creator's orders that are picked up: their totals by slot, and marking them as collected or as no-shows.

use std::collections::BTreeMap;

use axum::extract::{Path, State};
use http::HeaderMap;
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments::{self, Rehearsals};
use livedrop_domain::selling::drops::Slot;
use livedrop_domain::selling::orders::{self, LineUnits, Order};
use livedrop_domain::selling::sales::{self, Position, Scope};
use livedrop_domain::selling::shipping::{SetCollected, SetNoShow};
use livedrop_domain::storage::view::ScanOrder;
use livedrop_domain::{AccountId, DAY_MS, FatalError, Timestamp, View};
use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::pickup::{ItemTotals, Pickups, PickupsQuery, SlotTotals};
use livedrop_proto::rest::sales::Sale;
use livedrop_serializers::format;

use super::corrections::respond;
use super::drop_cache::DropCache;
use super::selection::own_scope;
use super::{NO_ORDER, Reader, catch_up, parse_id};
use crate::AppState;
use crate::body::Params;
use crate::context::Context;
use crate::long_reads::STEP_ORDERS;
use crate::middleware::identity::{Caller, Seller};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;

/// The most start times of a response.
const STARTS_MAX: usize = 20;
/// After this many orders, a response begins no further slot.
const ORDERS_MAX: usize = 5_000;
/// Of slots that started this long before `ends_after`, one order is read to see whether they last for days.
const LONG_AGO_MS: u64 = 2 * DAY_MS;

/// List the caller's pickup slots with their totals per item.
pub async fn list(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Params(query): Params<PickupsQuery>,
    headers: HeaderMap,
) -> Result<ApiResponse<Pickups>, Problem> {
    let mut validator = Validator::default();
    let from = validator.time(query.from.as_deref(), "from").unwrap_or(Timestamp(0));
    let before = validator.time(query.before.as_deref(), "before").unwrap_or(Timestamp::NEVER);
    let ends_after = validator.time(query.ends_after.as_deref(), "ends_after").unwrap_or(Timestamp(0));
    validator.finish()?;
    let index = catch_up(&state, &headers, None, Consistency::Linearizable).await?;
    let scope = own_scope(&state, creator_id, query.drop_id.as_deref()).await?;
    let reading = state.begin_long_read().await?;
    let is_for_uncollected = query.uncollected == Some(true);
    let mut tally = Tally { next: Some((from, NO_ORDER)), is_for_uncollected, ..Tally::new(before, ends_after) };
    while let Some(next) = tally.next.take() {
        tally = reading.step(move |view| tally.read_on(view, scope, next)).await?;
    }
    tally.slots.sort_by(|one, other| (one.slot.starts_at, &one.place).cmp(&(other.slot.starts_at, &other.place)));
    let slots = tally.slots.into_iter().map(SlotTally::into_shape).collect();
    let pickups = Pickups::builder().slots(slots).maybe_next_from(tally.next_from.map(format::time)).build();
    Ok(ApiResponse::ok(&pickups).at(index))
}

/// Whether a buyer may still come to collect an order. Past slots do not count, since many sellers mark no hand-over.
pub async fn has_pickups_to_come(state: &AppState, creator_id: AccountId) -> Result<bool, Problem> {
    let now = state.now();
    let mut from = (Timestamp(0), NO_ORDER);
    loop {
        let read = |view: &dyn View| Tally::new(Timestamp::NEVER, now).read_on(view, Scope::Creator(creator_id), from);
        let tally = read_state(&*state.backend, read)?.value;
        if tally.slots.iter().any(|slot| slot.orders > slot.collected) {
            return Ok(true);
        }

        let next_slot = tally.next_from.map(|starts_at| (starts_at, NO_ORDER));
        let Some(next) = tally.next.or(next_slot) else { return Ok(false) };
        from = next;
        tokio::task::yield_now().await;
    }
}

struct Tally {
    before: Timestamp,
    ends_after: Timestamp,
    is_for_uncollected: bool,
    slots: Vec<SlotTally>,
    /// The number of different starts among the slots.
    starts: usize,
    orders_read: usize,
    /// The first order of the next step.
    next: Option<Position>,
    /// The first slot that is left for another request.
    next_from: Option<Timestamp>,
}

impl Tally {
    fn new(before: Timestamp, ends_after: Timestamp) -> Self {
        Tally {
            before,
            ends_after,
            is_for_uncollected: false,
            slots: Vec::new(),
            starts: 0,
            orders_read: 0,
            next: None,
            next_from: None,
        }
    }

    fn read_on(mut self, view: &dyn View, scope: Scope, from: Position) -> Result<Self, FatalError> {
        let end = (self.before, NO_ORDER);
        if let Some(next) = self.after_long_past_slot(view, scope, from)? {
            return Ok(Tally { next: Some(next), ..self });
        }
        let mut found = sales::pickups(view, scope, from..end, ScanOrder::Forward, STEP_ORDERS + 1)?;
        let next = if found.len() > STEP_ORDERS { found.pop() } else { None };
        let rehearsals = Rehearsals::read(view)?;
        let mut drops = DropCache::default();
        for (starts_at, id) in found {
            let is_new = self.slots.last().is_none_or(|last| last.slot.starts_at != starts_at);
            if is_new && !self.slots.is_empty() && (self.starts == STARTS_MAX || self.orders_read >= ORDERS_MAX) {
                self.next_from = Some(starts_at);
                return Ok(self);
            }
            self.orders_read += 1;
            let Some(order) = orders::get(view, id)?.filter(|order| order.units_left() > 0) else { continue };
            let Some(slot) = order.slot().filter(|slot| slot.ends_at > self.ends_after) else { continue };
            if self.is_for_uncollected && order.collected_at().or(order.no_show_at()).is_some() {
                continue;
            }
            let payment = if order.withdrawn_at.is_some() { payments::get(view, id)? } else { None };
            let units = sales::pickup_units(&order, payment.as_ref());
            if units.is_empty() && order.no_show_at().is_none() || rehearsals.has_order(view, id)? {
                continue;
            }
            self.starts += usize::from(is_new);
            let drop = drops.of(view, &order)?;
            let place = drop.pickup().map(|pickup| pickup.place.clone()).unwrap_or_default();
            let tally = self.tally_of(slot, place, format::time_zone(drop).1);
            tally.add(&order, drops.named_lines(view, &order)?, &units);
        }
        Ok(Tally { next, ..self })
    }

    /// Where to go on if the next slot ended long ago, so that a seller's history costs one order for each slot.
    fn after_long_past_slot(
        &self,
        view: &dyn View,
        scope: Scope,
        from: Position,
    ) -> Result<Option<Position>, FatalError> {
        let long_ago = Timestamp(self.ends_after.0.saturating_sub(LONG_AGO_MS)).min(self.before);
        let first = sales::pickups(view, scope, from..(long_ago, NO_ORDER), ScanOrder::Forward, 1)?.pop();
        let Some((starts_at, id)) = first else { return Ok(None) };
        let slot = orders::get(view, id)?.and_then(|order| order.slot());
        Ok(slot.filter(|slot| slot.ends_at <= self.ends_after).map(|_| (starts_at.after_ms(1), NO_ORDER)))
    }

    fn tally_of(&mut self, slot: Slot, place: String, time_zone: String) -> &mut SlotTally {
        let is_same = |tally: &SlotTally| tally.slot.starts_at == slot.starts_at && tally.place == place;
        let index = self.slots.iter().rposition(is_same).unwrap_or(self.slots.len());
        if index == self.slots.len() {
            let items = BTreeMap::new();
            self.slots.push(SlotTally { slot, place, time_zone, orders: 0, collected: 0, no_shows: 0, items });
        }
        let tally = &mut self.slots[index];
        tally.slot.ends_at = tally.slot.ends_at.max(slot.ends_at);
        tally
    }
}

struct SlotTally {
    slot: Slot,
    place: String,
    time_zone: String,
    orders: u64,
    collected: u64,
    no_shows: u64,
    /// By product id and sku.
    items: BTreeMap<(String, String), ItemTotals>,
}

impl SlotTally {
    fn add(&mut self, order: &Order, lines: Vec<OrderLine>, to_hand_over: &[LineUnits]) {
        if order.no_show_at().is_some() {
            self.no_shows += 1;
            return;
        }
        let is_collected = order.collected_at().is_some();
        self.orders += 1;
        self.collected += u64::from(is_collected);
        for line in lines {
            let Some(wanted) = to_hand_over.iter().find(|wanted| wanted.sku == line.sku) else { continue };
            let units = u64::from(wanted.units);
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

        // The totals may cover the slots of several drops.
        let mut slot = format::slot(self.slot);
        slot.id = None;
        SlotTotals::builder()
            .slot(slot)
            .place(self.place)
            .time_zone(self.time_zone)
            .orders(self.orders)
            .collected_orders(self.collected)
            .no_show_orders(self.no_shows)
            .items(items)
            .build()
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
    let ((), index) = state.propose_by(&context.request_id, reader.api_key, command).await?;
    respond(state, reader, order_id, index).await
}

/// Close an order whose buyer has not come.
pub async fn close(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<Sale>, Problem> {
    set_no_show(&state, Reader::new(seller, &caller), &id, &context, true).await
}

/// Expect the buyer of a no-show again.
pub async fn reopen(
    State(state): State<AppState>,
    seller: Seller,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<Sale>, Problem> {
    set_no_show(&state, Reader::new(seller, &caller), &id, &context, false).await
}

async fn set_no_show(
    state: &AppState,
    reader: Reader,
    id: &str,
    context: &Context,
    is_no_show: bool,
) -> Result<ApiResponse<Sale>, Problem> {
    let order_id = parse_id(id)?;
    let command = SetNoShow { creator_id: reader.creator_id, order_id, is_no_show };
    let ((), index) = state.propose_by(&context.request_id, reader.api_key, command).await?;
    respond(state, reader, order_id, index).await
}
