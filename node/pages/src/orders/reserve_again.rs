//! Reserves again what is still free of an expired order, and shows the new checkout with what was typed.

use std::ops::ControlFlow::{Break, Continue};

use axum::extract::Path;
use http::HeaderMap;
use jiff::Timestamp;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::lines::{LineQuantity, OrderLine};
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::{FindOrder, OrderStatus, PlaceOrder};
use livedrop_proto::rest::problem::code;

use super::actions::to_order;
use super::checkout::Refusal;
use super::discount;
use super::input::CART;
use super::lines::{LineView, Pictures};
use super::names::NameLookup;
use super::saving::{Stage, is_unpaid, save};
use super::timeline::may_be_charged;
use crate::engine::UnpaidOrder;
use crate::forms::address::TypedAddress;
use crate::forms::form::Form;
use crate::render::format;
use crate::render::layout::Page;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

/// Whether the order's page has the button. A drop that is sold out or paused may have units again when it is pressed.
pub fn is_offered(order: &Order, drop: &Drop) -> bool {
    let may_sell = matches!(drop.status, DropStatus::Live | DropStatus::SoldOut | DropStatus::Paused);
    // The seller's own checkout may have charged it, and can still confirm it.
    let may_be_paid = may_be_charged(order) || drop.checkout_url.is_some();
    order.status == OrderStatus::Expired && !may_be_paid && may_sell && !drop.taken_down
}

pub async fn submit(
    context: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
    Form(mut typed): Form<TypedAddress>,
) -> Result<Page, PageError> {
    let account = context.require_account()?;
    let key = typed.remove("key").ok_or_else(|| PageError::InvalidForm("no `key`".to_owned()))?;
    // The lines of the new order are compared with the expired ones below.
    typed.remove(CART);
    let expired = context.api().get(op::ReadOrder::new(&id)).await?;
    // The creator of the drop can read the order too.
    if expired.buyer_id != account.id {
        return Err(PageError::not_found());
    }
    let drop = context.api().get_optional(op::ReadDrop::new(&expired.drop_id)).await?;
    let Some(drop) = drop.filter(|drop| is_offered(&expired, drop)) else { return Ok(to_order(&id)) };

    let open = context.api().read_participation(&drop.id).await?.unpaid_orders;
    let open = open.into_iter().find(|open| !open.is_early && can_continue(open, &expired, &drop, context.now()));
    if let Some(paying) = open.as_ref().filter(|open| open.is_paying) {
        return Ok(to_order(&paying.id));
    }
    let mut reservation = Reservation { context: &context, drop: &drop, key, order_id: open.map(|open| open.id) };
    let mut reasons = Vec::new();
    for (position, line) in expired.lines.iter().enumerate() {
        if let Err(error) = reservation.add(position, line).await {
            let reason = reason_for(error)?;
            if !reasons.contains(&reason) {
                reasons.push(reason);
            }
        }
    }

    let Some(new_id) = reservation.order_id else {
        let message = format!("{} {}", t("again-nothing"), reasons.join(" "));
        return show(&context, &id, &headers, typed, Some(Refusal::Other(message))).await;
    };
    let order = context.api().get(op::ReadOrder::new(&new_id)).await?;
    // The form was sent once more after the new order was paid or cancelled.
    if !is_unpaid(&order) {
        return Ok(to_order(&new_id));
    }
    let names = NameLookup::load(&context, &[id.as_str()]).await?;
    let wanted = Pictures::default().views(&drop.id, &names.lines(&expired));
    let mut missing: Vec<String> = wanted.iter().filter_map(|view| shortfall(view, &order)).collect();
    missing.extend(wanted.iter().filter_map(|view| new_price(view, &order)));
    if order.discount_code.is_none()
        && let Some(code) = &expired.discount_code
    {
        discount::suggest(&mut typed, code);
    }
    let refusal = (!missing.is_empty()).then(|| Refusal::Other([missing, reasons].concat().join(" ")));
    show(&context, &new_id, &headers, typed, refusal).await
}

async fn show(
    context: &RequestContext,
    id: &str,
    headers: &HeaderMap,
    form: TypedAddress,
    refusal: Option<Refusal>,
) -> Result<Page, PageError> {
    match save(context, id, headers, form, Stage::Filling).await? {
        Continue(mut saved) => {
            saved.refusal = refusal.or(saved.refusal);
            saved.show_here().await
        }
        Break(page) => Ok(page),
    }
}

/// Whether the buyer's open order takes the place of a new one: an earlier press has placed it, or it is a cart that can
/// still grow. An offer that is held for longer than a cart cannot.
fn can_continue(open: &UnpaidOrder, expired: &Order, drop: &Drop, now: Timestamp) -> bool {
    if expired.lines.iter().any(|line| open.units_of(&line.sku) > 0) {
        return true;
    }
    let latest_end_s = now.as_second() + i64::from(drop.hold_seconds);
    let has_usual_hold = open.hold_expires_at.timestamp().as_second() <= latest_end_s;
    drop.has_cart() && !open.is_paying && has_usual_hold
}

/// Collects lines in one order.
struct Reservation<'a> {
    context: &'a RequestContext,
    drop: &'a Drop,
    /// The idempotency key of the form.
    key: String,
    /// Absent until a line is held.
    order_id: Option<String>,
}

impl Reservation<'_> {
    /// Holds the units of a line, or as many as there are. Returns why it could not hold all of them.
    async fn add(&mut self, position: usize, line: &OrderLine) -> Result<(), PageError> {
        let sold_out = match self.hold(&line.sku, line.quantity, format!("{position}-all")).await {
            Err(error) if error.code() == Some(code::SOLD_OUT) && line.quantity > 1 => error,
            result => return result,
        };
        let drop = self.context.api().get(op::ReadDrop::new(&self.drop.id)).await?;
        let free = drop.items.iter().find(|item| item.sku == line.sku).map_or(0, |item| item.available);
        let free = u32::try_from(free).unwrap_or(u32::MAX);
        // One unit is asked for even if none is free: a simultaneous press may hold the rest, and the key finds its order.
        let fewer = free.saturating_add(self.own_units(&line.sku).await?).clamp(1, line.quantity);
        self.hold(&line.sku, fewer, format!("{position}-fewer")).await?;
        Err(sold_out)
    }

    async fn own_units(&self, sku: &str) -> Result<u32, PageError> {
        let Some(order_id) = &self.order_id else { return Ok(0) };
        Ok(units_of(&self.context.api().get(op::ReadOrder::new(order_id)).await?, sku))
    }

    /// Makes the order have at least `quantity` units, and places it if there is none. All presses of one form take the same
    /// steps with the same idempotency keys, so they end up with one order.
    async fn hold(&mut self, sku: &str, quantity: u32, step: String) -> Result<(), PageError> {
        let api = self.context.api();
        if let Some(order_id) = &self.order_id {
            // Without a cart, an order that an earlier press has placed with fewer units cannot grow.
            if !self.drop.has_cart() || self.own_units(sku).await? >= quantity {
                return Ok(());
            }
            return api.request(op::SetOrderLine::new(order_id, sku, LineQuantity::new(quantity))).execute().await;
        }
        let key = format!("{}-again-{step}", self.key);
        let order =
            PlaceOrder { drop_id: self.drop.id.clone(), sku: Some(sku.to_owned()), quantity, payment_method: None };
        let order_id = match api.place_order(&key, order).await {
            // The other press saw another number of free units.
            Err(error) if error.code() == Some(code::IDEMPOTENCY_KEY_REUSED) => {
                api.get(op::FindOrder::new(FindOrder { idempotency_key: key, consistency: None })).await?.id
            }
            result => result?,
        };
        self.order_id = Some(order_id);
        Ok(())
    }
}

/// Why units were refused, as a sentence. An error that leaves the outcome open is returned.
fn reason_for(error: PageError) -> Result<String, PageError> {
    match error {
        error if error.code() == Some(code::SOLD_OUT) => Ok(t("again-sold-out").to_owned()),
        PageError::Refused(problem) if matches!(problem.status, 403 | 409 | 422 | 429) => Ok(problem.detail),
        error => Err(error),
    }
}

/// Says what the new order lacks of a line of the expired one.
fn shortfall(wanted: &LineView, order: &Order) -> Option<String> {
    let message = match units_of(order, &wanted.line.sku) {
        0 => text("again-none"),
        units if units < wanted.line.quantity => {
            text("again-fewer").with("count", units).with("wanted", wanted.line.quantity)
        }
        _ => return None,
    };
    Some(message.with("item", wanted.name()).to_string())
}

/// Says so if the seller has corrected the price since the order expired.
fn new_price(wanted: &LineView, order: &Order) -> Option<String> {
    let before = &wanted.line.unit_price;
    let line = order.lines.iter().find(|line| line.sku == wanted.line.sku && line.unit_price != *before)?;
    let message = text("again-new-price").with("item", wanted.name()).with("price", format::money(&line.unit_price));
    Some(message.with("before", format::money(before)).to_string())
}

fn units_of(order: &Order, sku: &str) -> u32 {
    order.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.quantity)
}
