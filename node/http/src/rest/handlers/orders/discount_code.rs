//! The discount code of a reserved order.

use axum::extract::{Path, State};
use livedrop_domain::books::payments;
use livedrop_domain::selling::discounts::CODE_CHARACTERS;
use livedrop_domain::selling::orders::SetDiscountCode;
use livedrop_domain::{Feature, OrderId};
use livedrop_proto::input;
use livedrop_proto::rest::discounts::TypedDiscountCode;
use livedrop_proto::rest::models;

use super::read::response_for;
use crate::rest::body::Json;
use crate::rest::context::Context;
use crate::rest::middleware::identity::Caller;
use crate::rest::problem::Problem;
use crate::rest::response::ApiResponse;
use crate::rest::validation::Validator;
use crate::rest::{AppState, consistency, error_codes};

/// Give a reserved order a discount code.
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<TypedDiscountCode>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
    let word = input::normalize_discount_code(&body.code);
    let mut validator = Validator::default();
    validator.line(&word, CODE_CHARACTERS, "/code");
    validator.finish()?;

    let mut attempt = state.begin_discount_code(caller.account_id(), context.client).await?;
    attempt.check_begins();
    let changed = change(&state, &caller, &context, order_id, Some(word)).await;

    // A right code forgives no wrong ones, or anybody who knows one could guess without end.
    if changed.as_ref().is_err_and(|problem| *problem.code() == error_codes::DISCOUNT_CODE_UNKNOWN) {
        attempt.failed().await;
    } else {
        attempt.aborted().await;
    }
    changed
}

/// Remove the discount code of a reserved order.
pub async fn remove(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = id.parse().map_err(|_| Problem::not_found("order"))?;
    change(&state, &caller, &context, order_id, None).await
}

async fn change(
    state: &AppState,
    caller: &Caller,
    context: &Context,
    order_id: OrderId,
    word: Option<String>,
) -> Result<ApiResponse<models::Order>, Problem> {
    state.require(Feature::DiscountCodes)?;
    let command = SetDiscountCode { order_id, buyer_id: caller.account_id(), word };
    let (order, index) = state.propose(&context.request_id, command).await?;

    // An order whose hold was never extended has no payment.
    let payment = match order.extended_to {
        Some(_) => consistency::read_own_change(state, index, |view| payments::get(view, order_id)).await?.value,
        None => None,
    };
    Ok(response_for(&caller.0, &order, payment).at(index))
}
