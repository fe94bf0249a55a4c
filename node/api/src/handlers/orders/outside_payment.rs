//! Orders that are paid outside the shop: who may take such payments, their confirmation, and time for them.

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_domain::books::payments::{ExtendHold, OUTSIDE_METHOD_MAX, OUTSIDE_REFERENCE_MAX, RecordOutsidePayment};
use livedrop_domain::people::accounts::{Right, Role};
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::selling::orders::{self, LeaveParcel, Order};
use livedrop_domain::{AccountId, Feature, OrderId, View};
use livedrop_proto::input::trim_invisible;
use livedrop_proto::rest::models;
use livedrop_proto::rest::payment_methods::OutsidePayment;
use livedrop_translations::text;

use super::order_response;
use super::pay::leave_closed_parcel;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::{Caller, Seller};
use crate::middleware::rights;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::validation::Validator;
use crate::{AppState, consistency, error_codes};

/// Confirm an order that was paid outside the shop.
pub async fn record(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<OutsidePayment>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let Order { id: order_id, buyer_id, .. } = order_in_checkout(&state, creator_id, &id).await?;
    let mut validator = Validator::default();
    let OutsidePayment { method, reference, expected_amount, .. } = checked(&mut validator, body, "");
    validator.finish()?;

    let command = RecordOutsidePayment { order_id, creator_id, method, reference, expected_amount };
    let ((order, payment), index) = match state.propose(&context.request_id, command).await {
        Err(problem) if problem.code() == &error_codes::AMOUNT_CHANGED => {
            let problem = problem.with_detail(text("detail-outside-amount-changed"));
            let rebilled_at = leave_closed_parcel(&state, &context, LeaveParcel { order_id, buyer_id }).await?;
            return Err(match rebilled_at {
                Some(index) => problem.at(index),
                None => problem,
            });
        }
        other => other?,
    };
    Ok(order_response(&state, None, StatusCode::OK, &order, Some(&payment))?.at(index))
}

/// Extend the hold of an order that is being paid outside the shop.
pub async fn extend_hold(
    State(state): State<AppState>,
    Seller(creator_id): Seller,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id = order_in_checkout(&state, creator_id, &id).await?.id;
    let (order, index) = state.propose(&context.request_id, ExtendHold { order_id, creator_id }).await?;
    Ok(order_response(&state, None, StatusCode::OK, &order, None)?.at(index))
}

/// Trims and checks a payment, which is at `pointer` in its request.
pub fn checked(validator: &mut Validator, mut payment: OutsidePayment, pointer: &str) -> OutsidePayment {
    payment.method = trim_invisible(&payment.method).to_owned();
    payment.reference = trim_invisible(&payment.reference).to_owned();
    validator.line(&payment.method, 1..=OUTSIDE_METHOD_MAX, &format!("{pointer}/method"));
    validator.line(&payment.reference, 1..=OUTSIDE_REFERENCE_MAX, &format!("{pointer}/reference"));
    payment
}

/// Rejects a creator whom the operator does not allow to take payments outside the shop.
pub fn ensure_allowed(state: &AppState, creator_id: AccountId) -> Result<(), Problem> {
    if !state.sellers.outside_payments.contains(creator_id) {
        return Err(not_allowed());
    }
    state.require(Feature::OutsidePayments)
}

fn not_allowed() -> Problem {
    Problem::new(&error_codes::OUTSIDE_PAYMENTS_NOT_ALLOWED, text("detail-outside-payments-not-allowed"))
}

/// A drop keeps the permission that it got with its checkout, because its buyers go on paying there.
fn may_be_paid_outside(state: &AppState, drop: &Drop) -> bool {
    drop.options.checkout_url.is_some() || state.sellers.outside_payments.contains(drop.creator_id)
}

/// An order of the seller's, if she may take its payment.
async fn order_in_checkout(state: &AppState, creator_id: AccountId, id: &str) -> Result<Order, Problem> {
    let id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let (order, drop) = sold_by(state, creator_id, id).await?.ok_or_else(|| Problem::not_found("order"))?;
    if !may_be_paid_outside(state, &drop) {
        return Err(not_allowed());
    }
    state.require(Feature::OutsidePayments)?;
    Ok(order)
}

/// The buyer for whom the caller's checkout chooses the delivery of an unpaid order. `None` if the caller acts for itself.
pub async fn buyer_in_checkout(state: &AppState, caller: &Caller, id: OrderId) -> Result<Option<AccountId>, Problem> {
    if caller.0.role != Role::Creator || caller.0.is_taken_down || !rights::holds(&caller.0, Right::Sell) {
        return Ok(None);
    }

    let Some((order, drop)) = sold_by(state, caller.account_id(), id).await? else { return Ok(None) };
    Ok((!order.status.is_paid() && may_be_paid_outside(state, &drop)).then_some(order.buyer_id))
}

/// The buyer of an order changes when a guest signs in, so this reads the latest state.
async fn sold_by(state: &AppState, creator_id: AccountId, id: OrderId) -> Result<Option<(Order, Drop)>, Problem> {
    let read = |view: &dyn View| {
        let Some(order) = orders::get(view, id)? else { return Ok(None) };
        Ok(drops::get(view, order.drop_id)?.filter(|drop| drop.creator_id == creator_id).map(|drop| (order, drop)))
    };
    let index = state.backend.linearizable().await?;
    Ok(consistency::read_after(state, index, read).await?.value)
}
