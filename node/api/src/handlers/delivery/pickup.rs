//! The pickup slot of an order, and the name that goes with it: choosing, moving and reading them.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::books::payments;
use livedrop_domain::people::accounts::{Right, Role};
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Order, Status};
use livedrop_domain::selling::shipping::{self, CorrectPickup, SetPickup};
use livedrop_domain::{OrderId, Rejection, Request, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::models;
use livedrop_proto::rest::pickup::{Pickup, PickupChoice};
use livedrop_serializers::format;
use livedrop_translations::text;

use super::recipient::{Recipient, checked_note};
use super::{disclosure, is_paid, parse_id, read_order};
use crate::body::Json;
use crate::context::Context;
use crate::handlers::orders::order_response;
use crate::handlers::orders::outside_payment::buyer_in_checkout;
use crate::handlers::orders::read::may_see;
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes, into_reply};

/// Choose or move the pickup slot of an order, and give a name.
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<PickupChoice>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = parse_id(&id)?;
    let mut validator = Validator::default();
    let name = trim_invisible(&body.name);
    validator.line(name, 1..=100, "/name");
    let starts_at = validator.time(Some(&body.starts_at), "/starts_at");
    let note = checked_note(&mut validator, body.note.as_deref());
    validator.finish()?;
    let starts_at = starts_at.expect("invalid times were rejected");
    let is_seller = acts_as_seller(&state, &caller, order_id).await?;
    rights::ensure_held(&caller.0, if is_seller { Right::Fulfil } else { Right::Buy })?;
    let buyer_id =
        if is_seller { buyer_in_checkout(&state, &caller, order_id).await? } else { Some(caller.account_id()) };
    let mut is_retry = false;
    let outcome = loop {
        let recipient = Recipient::Pickup { pickup_name: name.to_owned(), note: note.clone() };
        let name = recipient.seal(&state, order_id).await?;
        let request_id = context.request_id.as_str();
        let request = match buyer_id {
            Some(buyer_id) => Request::new(request_id, SetPickup { order_id, buyer_id, starts_at, name }),
            None => {
                Request::new(request_id, CorrectPickup { creator_id: caller.account_id(), order_id, starts_at, name })
            }
        };
        let outcome = state.backend.proposer().propose_traced(request, context.request_id.span).await?;
        if is_retry || outcome.result != Err(Rejection::Shipping(shipping::Rejection::KeyDestroyed)) {
            break outcome;
        }
        is_retry = true;
    };
    // Both commands have the same reply.
    let (order, index) = into_reply::<SetPickup>(Ok(outcome))?;
    let payment = consistency::read_own_change(&state, index, |view| payments::get(view, order_id)).await?.value;
    // The payment's details are the buyer's.
    let payment = payment.filter(|_| may_see(&caller.0, &order));
    Ok(order_response(&state, Some(&caller.0), StatusCode::OK, &order, payment.as_ref())?.at(index))
}

/// Whether the caller sells the order. A creator who buys from their own drop is its buyer until they have paid.
async fn acts_as_seller(state: &AppState, caller: &Caller, id: OrderId) -> Result<bool, Problem> {
    if caller.0.role != Role::Creator || caller.0.is_taken_down {
        return Ok(false);
    }
    let read = |view: &dyn View| {
        let Some(order) = orders::get(view, id)? else { return Ok(None) };
        let is_buying = order.buyer_id == caller.account_id() && order.status == Status::Reserved;
        Ok(drops::get(view, order.drop_id)?.map(|drop| drop.creator_id == caller.account_id() && !is_buying))
    };
    Ok(consistency::read_existing(state, read).await? == Some(true))
}

/// List the pickup slots that an order can choose from.
pub async fn slots(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<Pickup>, Problem> {
    let now = state.now();
    let get = |view: &dyn View, order: &Order| {
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
        let Some(terms) = drop.pickup() else { return Ok(None) };
        let full = shipping::full_slots(view, &drop, order, now)?;
        let mut slots = Vec::new();
        for slot in terms.open_slots(now) {
            let mut shape = format::slot(slot);
            shape.capacity = terms.capacity(slot.starts_at);
            shape.full = Some(full.contains(&slot.starts_at));
            slots.push(shape);
        }
        Ok(Some(Pickup::builder().place(terms.place.as_str()).slots(slots).build()))
    };
    let (_, pickup, index) = read_order(&state, &caller.0, &id, &headers, get).await?;
    let pickup = pickup.ok_or_else(|| Problem::new(&error_codes::WRONG_STATUS, text("detail-no-pickup")).at(index))?;
    Ok(ApiResponse::ok(&pickup).at(index))
}

/// Read who picks up an order, and when.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<PickupChoice>, Problem> {
    let (order, stored, index) = read_order(&state, &caller.0, &id, &headers, disclosure::recipient).await?;
    if order.pickup.is_none() {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-no-pickup")).at(index));
    }
    let missing = || Problem::missing("detail-no-pickup-name").at(index);
    let slot = order.slot().ok_or_else(missing)?;
    if !is_paid(&order) && !may_see(&caller.0, &order) {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-pickup-name-later")).at(index));
    }
    let stored = if disclosure::is_open_to(&caller.0, &order) { stored } else { None };
    let mut recipient = Recipient::decrypt(&state, order.id, stored).await?;
    let choice = PickupChoice::builder().maybe_note(Recipient::take_note(&mut recipient));
    let choice =
        choice.name(recipient.ok_or_else(missing)?.name()).starts_at(format::time(slot.starts_at).to_string()).build();
    Ok(ApiResponse::ok(&choice).at(index))
}
