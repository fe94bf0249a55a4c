//! The buyer's choice of a pickup slot, and the name that goes with it.

use axum::extract::{Path, State};
use http::{HeaderMap, StatusCode};
use livedrop_domain::orders::Order;
use livedrop_domain::shipping::{self, SetPickup};
use livedrop_domain::{Rejection, Request, View, payments};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::models;
use livedrop_proto::rest::pickup::PickupChoice;
use livedrop_schema::format;
use livedrop_texts::text;

use super::recipient::Recipient;
use super::{is_paid, parse_id, read_order};
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::handlers::orders::order_response;
use crate::rest::handlers::orders::read::may_see;
use crate::rest::middleware::identity::Caller;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency, error_codes, into_reply};

/// Choose the pickup slot of an order, and give a name.
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<PickupChoice>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let (order_id, buyer_id) = (parse_id(&id)?, caller.account_id());
    let (mut validator, pickup_name) = (Validator::default(), trim_invisible(&body.name).to_owned());
    validator.line(&pickup_name, 1..=100, "/name");
    let starts_at = validator.time(Some(&body.starts_at), "/starts_at");
    validator.finish()?;
    let (recipient, starts_at) = (Recipient::Pickup { pickup_name }, starts_at.expect("invalid times were rejected"));
    let mut is_retry = false;
    let outcome = loop {
        let command = SetPickup { order_id, buyer_id, starts_at, name: recipient.seal(&state, order_id).await? };
        let request = Request::new(context.request_id.as_str(), command);
        let outcome = state.backend.proposer().propose_traced(request, context.request_id.span).await?;
        if is_retry || outcome.result != Err(Rejection::Shipping(shipping::Rejection::KeyDestroyed)) {
            break outcome;
        }
        is_retry = true;
    };
    let (order, index) = into_reply::<SetPickup>(Ok(outcome))?;
    let payment = consistency::read_own_change(&state, index, |view| payments::get(view, order_id)).await?.value;
    Ok(order_response(StatusCode::OK, &order, payment.as_ref()).at(index))
}

/// Read who picks up an order, and when.
pub async fn read(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<ApiResponse<PickupChoice>, Problem> {
    let get = |view: &dyn View, order: &Order| shipping::address(view, order);
    let (order, stored, index) = read_order(&state, &caller.0, &id, &headers, get).await?;
    if order.pickup.is_none() {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-no-pickup")).at(index));
    }
    let missing = || Problem::missing("detail-no-pickup-name").at(index);
    let slot = order.slot().ok_or_else(missing)?;
    if !is_paid(&order) && !may_see(&caller.0, &order) {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-pickup-name-later")).at(index));
    }
    let stored = stored.filter(|_| !caller.0.is_taken_down || may_see(&caller.0, &order));
    let recipient = Recipient::decrypt(&state, order.id, stored).await?.ok_or_else(missing)?;
    let choice = PickupChoice::builder().name(recipient.name()).starts_at(format::time(slot.starts_at)).build();
    Ok(ApiResponse::ok(&choice).at(index))
}
