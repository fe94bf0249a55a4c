//! The keys and values that other systems attach to an order.

use std::collections::BTreeMap;

use axum::extract::{Path, State};
use livedrop_domain::View;
use livedrop_domain::books::payments;
use livedrop_domain::people::accounts::Right;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, Metadata, Order, SetMetadata, Status};
use livedrop_proto::rest::models;
use livedrop_translations::text;

use super::read::{may_see, response_for};
use crate::auth::Identity;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::middleware::rights;
use crate::problem::{Problem, bad_metadata};
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};

/// Change the metadata of an order.
pub async fn change(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<models::ChangeOrder>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
    let account_id = caller.account_id();
    let changes = Metadata(body.metadata);
    within_limits(changes.clone())?;
    let get = |view: &dyn View| {
        let Some(order) = orders::get(view, order_id)? else { return Ok(None) };
        Ok(drops::get(view, order.drop_id)?.map(|drop| (order, drop)))
    };
    let found = consistency::read_existing(&state, get).await?;
    let found = found.filter(|(order, drop)| order.buyer_id == account_id || drop.creator_id == account_id);
    let (order, drop) = found.ok_or_else(|| Problem::not_found("order"))?;
    ensure_allowed(&caller.0, &order, &drop)?;

    let (order, index) = state.propose(&context.request_id, SetMetadata { order_id, account_id, changes }).await?;
    let payment = consistency::read_own_change(&state, index, |view| payments::get(view, order_id)).await?.value;
    // The payment's details are the buyer's.
    let payment = payment.filter(|_| may_see(&caller.0, &order));
    Ok(response_for(&state, &caller.0, &order, payment)?.at(index))
}

/// A creator who buys from their own drop is its buyer while the order is reserved.
fn ensure_allowed(caller: &Identity, order: &Order, drop: &drops::Drop) -> Result<(), Problem> {
    let is_buying = order.buyer_id == caller.account_id && order.status == Status::Reserved;
    if is_buying || drop.creator_id != caller.account_id {
        return rights::ensure_held(caller, Right::Buy);
    }
    if caller.is_taken_down {
        return Err(Problem::new(&error_codes::TAKEN_DOWN, text("detail-seller-taken-down")).refer_to_operator());
    }
    rights::ensure_held(caller, Right::Sell)
}

/// The metadata of a purchase; `None` without any value.
pub(super) fn of_purchase(values: Option<BTreeMap<String, String>>) -> Result<Option<Box<Metadata>>, Problem> {
    let Some(values) = values else { return Ok(None) };
    within_limits(Metadata(values))
}

/// The keys that a change sets. Those that no order could have are refused here, so that they do not get into the log.
fn within_limits(changes: Metadata) -> Result<Option<Box<Metadata>>, Problem> {
    let metadata = changes.applied_to(None);
    if metadata.as_deref().is_none_or(Metadata::is_within_limits) { Ok(metadata) } else { Err(bad_metadata()) }
}
