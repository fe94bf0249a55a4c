//! The lines of a reserved order.

use axum::extract::{Path, State};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments;
use livedrop_domain::selling::orders::{self, Order, QUANTITY_MAX, SetLine};
use livedrop_domain::{DropId, OrderId};
use livedrop_proto::rest::lines::LineQuantity;
use livedrop_proto::rest::models;
use livedrop_proto::rest::problem::code;
use livedrop_translations::text;

use super::read::response_for;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::Caller;
use crate::problem::{Problem, from_to};
use crate::response::ApiResponse;
use crate::{AppState, consistency};

/// More than any sku has, so that no long path gets into the log.
const SKU_BYTES_MAX: usize = 256;

/// Add an item to a reserved order, change its quantity, or remove it.
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    Path((id, sku)): Path<(String, String)>,
    context: Context,
    Json(body): Json<LineQuantity>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
    if body.quantity > QUANTITY_MAX {
        return Err(Problem::field("/quantity", from_to(0, QUANTITY_MAX)));
    }
    if sku.len() > SKU_BYTES_MAX {
        return Err(Problem::field("/sku", text("field-variant-needed")));
    }
    let command = SetLine { order_id, buyer_id: caller.account_id(), sku, quantity: body.quantity };
    let outcome = state.propose(&context.request_id, command).await;
    if body.quantity > 0 {
        super::attempts::note_outcome(drop_of(&state, order_id, &outcome), &outcome);
    }
    let (order, index) = outcome.map_err(|problem| match problem.code().name {
        // The waitlist would not add to this order.
        code::SHARE_REACHED => problem.with_detail(text("detail-share-reached-line")),
        _ => problem,
    })?;
    // An order whose hold was never extended has no payment.
    let payment = match order.extended_to {
        Some(_) => consistency::read_own_change(&state, index, |view| payments::get(view, order_id)).await?.value,
        None => None,
    };
    Ok(response_for(&state, &caller.0, &order, payment)?.at(index))
}

/// A rejection does not name the drop.
fn drop_of(state: &AppState, order_id: OrderId, outcome: &Result<(Order, u64), Problem>) -> Option<DropId> {
    match outcome {
        Ok((order, _)) => Some(order.drop_id),
        Err(_) => Some(read_state(&*state.backend, |view| orders::get(view, order_id)).ok()?.value?.drop_id),
    }
}
