//! How people end a wait for the gateway. The gateway is asked first, in case it has the result after all.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::{Path, State};
use http::StatusCode;
use livedrop_domain::books::payments::{self, Command, Payment, Stage, Verdict};
use livedrop_domain::selling::{drops, orders};
use livedrop_domain::{AccountId, OrderId, Request, View};
use livedrop_payments::gateway::Gateway;
use livedrop_payments::{redirect, steps};
use livedrop_proto::rest::payments::{PaymentOutcome, PaymentSettlement};
use livedrop_proto::rest::{models, refunds};
use livedrop_translations::text;
use tokio::time::timeout;

use super::orders::order_response;
use crate::body::Json;
use crate::context::Context;
use crate::middleware::identity::{Manager, Operator};
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, error_codes};
use livedrop_consensus::backend::read_state;

/// A gateway that does not respond is one of the reasons for these requests, so it must not hold them up.
const GATEWAY_TIMEOUT: Duration = Duration::from_secs(5);

/// Record that a refund which was given up was paid in another way.
pub async fn record_outside_refund(
    State(state): State<AppState>,
    manager: Manager,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<refunds::OutsideRefund>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let (creator_id, operator) = manager.parts();
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;

    if let Some(payment) = read_payment(&state, order_id, creator_id).await?
        && let Some(gateway) = stripe_of(&state, &payment)
        && payment.undeliverable() > 0
    {
        catch_up(&state, &context, &*gateway, &payment).await?;
    }
    if let Some(payment) = read_payment(&state, order_id, creator_id).await?
        && payment.undeliverable() == 0
        && payment.all_refunds().next().is_some()
        && !payment.all_refunds().any(payments::Refund::is_paid_outside)
    {
        return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-refund-under-way")));
    }

    let record = payments::RecordOutsideRefund { order_id, creator_id, amount: body.amount };
    let ((order, payment), index) = state.propose_as(&context.request_id, operator, record).await?;
    Ok(order_response(&state, None, StatusCode::OK, &order, Some(&payment))?.at(index))
}

/// Send the refunds that were given up to the gateway again.
pub async fn retry_refunds(
    State(state): State<AppState>,
    manager: Manager,
    Path(id): Path<String>,
    context: Context,
) -> Result<ApiResponse<models::Order>, Problem> {
    let (creator_id, operator) = manager.parts();
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;

    let retry = payments::RetryRefunds { order_id, creator_id };
    let ((order, payment), index) = state.propose_as(&context.request_id, operator, retry).await?;
    Ok(order_response(&state, None, StatusCode::ACCEPTED, &order, Some(&payment))?.at(index))
}

/// Record how an abandoned payment or an open dispute has ended.
pub async fn settle(
    State(state): State<AppState>,
    Operator(operator): Operator,
    Path(id): Path<String>,
    context: Context,
    Json(body): Json<PaymentSettlement>,
) -> Result<ApiResponse<models::Order>, Problem> {
    let order_id: OrderId = id.parse().map_err(|_| Problem::not_found("order"))?;
    let verdict = match body.outcome {
        PaymentOutcome::Charged => Verdict::Charged,
        PaymentOutcome::NotCharged => Verdict::NotCharged,
        PaymentOutcome::DisputeWon => Verdict::DisputeWon,
        PaymentOutcome::DisputeLost => Verdict::DisputeLost,
    };

    if let Some(payment) = read_payment(&state, order_id, None).await?
        && let Some(gateway) = stripe_of(&state, &payment)
    {
        if payment.stage == Stage::Charged {
            catch_up(&state, &context, &*gateway, &payment).await?;
        } else if payment.stage == Stage::Abandoned && is_readable(&*gateway, &payment).await {
            return Err(Problem::new(&error_codes::WRONG_STATUS, text("detail-payment-readable")));
        }
    }

    let settle = payments::Settle { order_id, verdict };
    let ((order, payment), index) = match state.propose_as(&context.request_id, Some(operator), settle).await {
        Err(problem) if *problem.code() == error_codes::WRONG_STATUS => {
            return Err(problem.with_detail(text("detail-nothing-to-settle")));
        }
        result => result?,
    };
    Ok(order_response(&state, None, StatusCode::OK, &order, Some(&payment))?.at(index))
}

/// The current payment of an order. A creator gets only those of their own drops.
async fn read_payment(
    state: &AppState,
    order_id: OrderId,
    creator_id: Option<AccountId>,
) -> Result<Option<Payment>, Problem> {
    let read = |view: &dyn View| {
        let Some(order) = orders::get(view, order_id)? else { return Ok(None) };
        let Some(drop) = drops::get(view, order.drop_id)? else { return Ok(None) };
        if creator_id.is_some_and(|id| id != drop.creator_id) {
            return Ok(None);
        }
        payments::get(view, order_id)
    };

    state.backend.linearizable().await?;
    Ok(read_state(&*state.backend, read)?.value)
}

/// Stripe, acting on the account of a payment that was made there.
fn stripe_of(state: &AppState, payment: &Payment) -> Option<Arc<dyn Gateway>> {
    if payment.gateway != payments::Gateway::Stripe {
        return None;
    }

    let stripe = state.stripe_gateway.as_ref()?;
    match payment.account() {
        Some(account_id) => stripe.for_account(account_id),
        None => Some(stripe.clone()),
    }
}

/// Records what the gateway knows of the refunds and the dispute of a charge, as far as it answers.
async fn catch_up(
    state: &AppState,
    context: &Context,
    gateway: &dyn Gateway,
    payment: &Payment,
) -> Result<(), Problem> {
    let (refunds, late_refunds, dispute) = tokio::join!(
        timeout(GATEWAY_TIMEOUT, steps::refund_updates(gateway, payment)),
        timeout(GATEWAY_TIMEOUT, redirect::late_refund_updates(gateway, payment)),
        timeout(GATEWAY_TIMEOUT, steps::dispute_update(gateway, payment)),
    );
    let mut updates: Vec<Command> = refunds.ok().and_then(Result::ok).unwrap_or_default();
    updates.extend(late_refunds.ok().and_then(Result::ok).unwrap_or_default());
    if let Ok(Ok(Some(update))) = dispute {
        updates.push(update);
    }

    for command in updates {
        // A report is rejected if the worker or a webhook was faster.
        let _outcome = state.backend.propose(Request::new(context.request_id.as_str(), command)).await?;
    }
    Ok(())
}

async fn is_readable(gateway: &dyn Gateway, payment: &Payment) -> bool {
    let Some(intent_id) = &payment.intent_id else { return false };
    let charge = steps::charge(payment);
    let read = timeout(GATEWAY_TIMEOUT, gateway.retrieve(intent_id, &charge)).await;
    matches!(read, Ok(Ok(_)))
}
