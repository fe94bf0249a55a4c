//! The discount code of a reserved order.

use axum::extract::{Path, State};
use livedrop_consensus::backend::read_state;
use livedrop_domain::books::payments;
use livedrop_domain::selling::discounts::CODE_CHARACTERS;
use livedrop_domain::selling::drops;
use livedrop_domain::selling::orders::{self, SetDiscountCode};
use livedrop_domain::{Feature, OrderId, View};
use livedrop_proto::input;
use livedrop_proto::rest::discounts::TypedDiscountCode;
use livedrop_proto::rest::models;

use super::read::response_for;
use crate::body::Json;
use crate::context::Context;
use crate::handlers::discount_codes;
use crate::middleware::identity::Caller;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};

/// Give a reserved order a discount code.
pub async fn set(
    State(state): State<AppState>,
    caller: Caller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<TypedDiscountCode>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let typed = input::normalize_discount_code(&body.code);
    let mut validator = Validator::default();
    validator.line(&typed, CODE_CHARACTERS, "/code");
    validator.finish()?;

    state.backend.linearizable().await?;
    let buyer_id = caller.account_id();
    let context = context.of_buyer(&caller.0).into_owned();
    let now = state.now();
    let read = |view: &dyn View| {
        let Some(order) = orders::get(view, order_id)?.filter(|order| order.buyer_id == buyer_id) else {
            return Ok(None);
        };
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };

        let word = discount_codes::word_meant(view, drop.creator_id, &typed, now)?;
        let word = word.unwrap_or_else(|| typed.clone());
        let is_known = order.discount.is_some_and(|applied| applied.terms.word == word);

        // Nodes of the previous release must be able to decode the command.
        let mut command = SetDiscountCode { order_id, buyer_id, word: Some(word), is_kept: None, networks: None };
        if Feature::WantedCodes.is_active(view)? {
            command.is_kept = body.keep;
            command.networks = state.networks_for_code(view, &context, buyer_id, &drop)?.map(Box::new);
        }
        Ok(Some((command, is_known)))
    };
    let (command, is_known) = read_state(&*state.backend, read)?.value.ok_or_else(|| Problem::not_found("order"))?;

    // The code that the order has is no guess, and a checkout sends it with every action.
    if is_known {
        return change(&state, &caller, &context, command).await;
    }

    let mut attempt = state.begin_discount_code(buyer_id, context.client).await?;
    attempt.check_begins();
    let changed = change(&state, &caller, &context, command).await;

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
    let command =
        SetDiscountCode { order_id, buyer_id: caller.account_id(), word: None, is_kept: None, networks: None };
    change(&state, &caller, &context, command).await
}

async fn change(
    state: &AppState,
    caller: &Caller,
    context: &Context,
    command: SetDiscountCode,
) -> Result<ApiResponse<models::Order>, Problem> {
    let (order, index) = state.propose(&context.request_id, command).await?;

    // An order whose hold was never extended has no payment.
    let payment = match order.extended_to {
        Some(_) => consistency::read_own_change(state, index, |view| payments::get(view, order.id)).await?.value,
        None => None,
    };
    Ok(response_for(state, &caller.0, &order, payment)?.at(index))
}
