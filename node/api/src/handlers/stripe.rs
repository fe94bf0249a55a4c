//! Stripe's webhooks. An event is only a hint: the payment is always read from Stripe before anything is changed.

use axum::extract::State;
use http::{HeaderMap, HeaderName};
use livedrop_domain::books::connect;
use livedrop_domain::books::payments::{self, Command, Payment, Rejection as PaymentRejection, Stage};
use livedrop_domain::{OrderId, Rejection, Request};
use livedrop_proto::rest::payments as api;
use livedrop_telemetry::UNLISTED;
use livedrop_translations::text;

use crate::context::Context;
use crate::problem::Problem;
use crate::response::ApiResponse;
use crate::{AppState, consistency, error_codes};
use livedrop_consensus::backend::read_state;
use livedrop_doctor::WebhookKind;
use livedrop_payments::gateway::{Gateway, GatewayError, IntentState, Part};
use livedrop_payments::signature::{SignatureError, StripeEvent};
use livedrop_payments::{redirect, steps};

const SIGNATURE: HeaderName = HeaderName::from_static("stripe-signature");
/// How often a payment is read for one event, if it changes meanwhile.
const REFRESHES_MAX: usize = 3;
/// How many open payments are searched for the one that a thin event names, before Stripe is asked.
const OPEN_SEARCHED_MAX: usize = 500;

/// Receive a Stripe event.
pub async fn take(
    State(state): State<AppState>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::WebhookTaken>, Problem> {
    let Some(stripe) = &state.stripe else {
        return Err(Problem::missing("detail-no-stripe"));
    };
    let event = stripe.verify(signature(&headers), &context.body, state.now());
    let event = record_signature(&state, WebhookKind::Shop, event)?;
    let looked = match event {
        Some(event) => refresh_payment(&state, &*stripe.gateway, None, &context, &event).await?,
        None => false,
    };
    Ok(ApiResponse::ok(&api::WebhookTaken { looked }))
}

/// Receive a Stripe event of a creator's account.
pub async fn take_connect(
    State(state): State<AppState>,
    headers: HeaderMap,
    context: Context,
) -> Result<ApiResponse<api::WebhookTaken>, Problem> {
    if !state.connect.takes_webhooks() {
        return Err(Problem::missing("detail-no-stripe"));
    }
    let respond = |looked| Ok(ApiResponse::ok(&api::WebhookTaken { looked }));
    let event = state.connect.verify(signature(&headers), &context.body, state.now());
    let event = record_signature(&state, WebhookKind::Connect, event)?;
    let Some(event) = event else { return respond(false) };
    let account = consistency::read_existing(&state, |view| connect::account(view, &event.account_id)).await?;
    let Some(gateway) = account.and_then(|account| state.connect.stripe_for(&account)) else { return respond(false) };
    match event.payment {
        Some(payment) => {
            respond(refresh_payment(&state, &*gateway, Some(&event.account_id), &context, &payment).await?)
        }
        None => {
            state.connect.refresh(&event.account_id).await?;
            respond(true)
        }
    }
}

fn signature(headers: &HeaderMap) -> &str {
    headers.get(SIGNATURE).and_then(|header| header.to_str().ok()).unwrap_or_default()
}

/// Tells the setup checks whether the secret matched, and rejects the event if it was not verified.
fn record_signature<T>(state: &AppState, kind: WebhookKind, event: Result<T, SignatureError>) -> Result<T, Problem> {
    if let (Some(doctor), Ok(_) | Err(SignatureError::Forged)) = (&state.doctor, &event) {
        doctor.record_signature(kind, event.is_ok());
    }
    event.map_err(bad_signature)
}

fn bad_signature(why: SignatureError) -> Problem {
    // Anybody can send such a request. The setup checks report a secret that keeps failing.
    tracing::warn!(name: UNLISTED, %why, "rejected a Stripe webhook");
    Problem::new(&error_codes::BAD_SIGNATURE, text("detail-event-rejected").with("why", why.to_string()))
}

/// Reads a payment from the gateway, which acts on `account`, and proposes what has changed. Returns `false` if the
/// payment is not of this shop and account, or not known to the gateway yet.
async fn refresh_payment(
    state: &AppState,
    gateway: &dyn Gateway,
    account: Option<&str>,
    context: &Context,
    event: &StripeEvent,
) -> Result<bool, Problem> {
    let Some(order_id) = find_order(state, gateway, event).await? else { return Ok(false) };
    for _ in 0..REFRESHES_MAX {
        state.backend.linearizable().await?;
        let payment = read_state(&*state.backend, |view| payments::get(view, order_id))?.value;
        let is_at_stripe = |payment: &Payment| {
            payment.gateway == payments::Gateway::Stripe && (payment.intent_id.is_some() || !payment.left().is_empty())
        };
        let Some(payment) = payment.filter(is_at_stripe) else { return Ok(false) };
        // Creators can write any order id into the metadata of their own payments.
        if payment.account() != account {
            tracing::warn!(
                name: UNLISTED,
                event = event.id,
                account,
                %order_id,
                "ignored an event about an order of another account"
            );
            return Ok(false);
        }
        let updates = missing_updates(gateway, &payment, event).await;
        // Stripe would retry for days. The leader finds the change if access returns.
        if updates == Err(GatewayError::AccountRefused) {
            return Ok(false);
        }
        let updates = updates.map_err(|error| gateway_unavailable(event, &error))?;
        // The charge is recorded first, and then what the event is about.
        let mut is_outdated = payment.stage != Stage::Charged && !updates.is_empty() && is_after_charge(&event.kind);
        for command in updates {
            let is_external = matches!(command, Command::ReportExternalRefunds(_));
            match state.backend.propose(Request::new(context.request_id.as_str(), command)).await?.result {
                Ok(_) => {}
                // Another node or worker has reported the change already. External refunds are also stale after any
                // other change.
                Err(Rejection::Payments(PaymentRejection::Stale { .. })) => is_outdated |= is_external,
                Err(rejection) => return Err(rejection.into()),
            }
        }
        if !is_outdated {
            return Ok(true);
        }
    }
    Err(gateway_unavailable(event, &GatewayError::Unavailable("the payment keeps changing".to_owned())))
}

/// Events about a charge after the payment has ended.
fn is_after_charge(kind: &str) -> bool {
    is_dispute(kind) || is_refund(kind)
}

fn is_dispute(kind: &str) -> bool {
    kind.starts_with("charge.dispute.")
}

fn is_refund(kind: &str) -> bool {
    is_new_refund(kind) || matches!(kind, "refund.failed" | "refund.updated" | "charge.refund.updated")
}

fn is_new_refund(kind: &str) -> bool {
    matches!(kind, "refund.created" | "charge.refunded")
}

fn is_result(kind: &str) -> bool {
    matches!(kind, "payment_intent.succeeded" | "payment_intent.payment_failed" | "payment_intent.canceled")
}

/// The order of an event. Disputes, and refunds made in Stripe's dashboard, name only the payment, and thin events only
/// their object.
async fn find_order(state: &AppState, gateway: &dyn Gateway, event: &StripeEvent) -> Result<Option<OrderId>, Problem> {
    if event.order_id.is_some() {
        return Ok(event.order_id);
    }

    let found = if is_after_charge(&event.kind) {
        order_of_part(gateway, event).await
    } else if event.is_thin && is_result(&event.kind) {
        // Only an open payment needs its result. Most of these events echo the shop's own calls, and must cost no read.
        state.backend.linearizable().await?;
        let open = read_state(&*state.backend, |view| payments::open(view, None, OPEN_SEARCHED_MAX))?.value;
        // Cancelled redirects beyond these are left to the leader's polls.
        let watched = read_state(&*state.backend, |view| payments::watched(view, None, OPEN_SEARCHED_MAX))?.value;
        let known = open.iter().chain(&watched).find(|payment| payment.of_intent(&event.object_id).is_some());
        match known {
            Some(payment) => Ok(Some(payment.order_id)),
            None if open.len() < OPEN_SEARCHED_MAX => Ok(None),
            None => gateway.order_of(&event.object_id).await,
        }
    } else {
        Ok(None)
    };

    match found {
        Err(GatewayError::AccountRefused) => Ok(None),
        found => found.map_err(|error| gateway_unavailable(event, &error)),
    }
}

/// The order of the charge, refund or dispute that an event is about.
async fn order_of_part(gateway: &dyn Gateway, event: &StripeEvent) -> Result<Option<OrderId>, GatewayError> {
    let part = match event.kind.as_str() {
        "charge.refunded" => Part::Charge,
        kind if is_dispute(kind) => Part::Dispute,
        _ => Part::Refund,
    };
    let intent_id =
        if event.is_thin { gateway.intent_of(part, &event.object_id).await? } else { event.intent_id.clone() };

    match intent_id {
        Some(intent_id) => gateway.order_of(&intent_id).await,
        None => Ok(None),
    }
}

/// The updates that the state machine does not have yet.
async fn missing_updates(
    gateway: &dyn Gateway,
    payment: &Payment,
    event: &StripeEvent,
) -> Result<Vec<Command>, GatewayError> {
    if event.kind == "payment_intent.succeeded"
        && let Some(left) = payment.left_with(&event.object_id)
    {
        return Ok(redirect::late_approval(gateway, left).await?.into_iter().collect());
    }

    let mut updates = updates_of_current_intent(gateway, payment, event).await?;
    if is_refund(&event.kind) {
        updates.extend(redirect::late_refund_updates(gateway, payment).await?);
    }
    Ok(updates)
}

async fn updates_of_current_intent(
    gateway: &dyn Gateway,
    payment: &Payment,
    event: &StripeEvent,
) -> Result<Vec<Command>, GatewayError> {
    let kind = event.kind.as_str();
    match (payment.stage, payment.intent_id.as_deref()) {
        (Stage::Charged, _) if is_dispute(kind) => {
            Ok(steps::dispute_update(gateway, payment).await?.into_iter().collect())
        }
        // Saves a call for each order of a cancelled drop.
        (Stage::Charged, _)
            if is_new_refund(kind) && steps::is_all_requested(payment) && payment.undeliverable() == 0 =>
        {
            Ok(Vec::new())
        }
        (Stage::Charged, _) if is_refund(kind) => steps::refund_updates(gateway, payment).await,
        // The payment has ended. The payment worker takes care of its refunds.
        (Stage::Charged | Stage::Closed | Stage::Declined, _) | (_, None) => Ok(Vec::new()),
        _ if !is_after_charge(kind) && !is_news(payment, event) => Ok(Vec::new()),
        (_, Some(intent_id)) => {
            // If the other node fails, Stripe repeats that delivery, and the worker polls open payments anyway.
            if !is_after_charge(kind) && !gateway.claim_event(&event.id).await {
                return Ok(Vec::new());
            }
            let intent = gateway.retrieve(intent_id, &steps::charge(payment)).await?;
            let is_settled = !matches!(intent.state, IntentState::NotConfirmed | IntentState::Processing);
            Ok(is_settled.then(|| steps::report(payment, steps::outcome(intent.state))).into_iter().collect())
        }
    }
}

/// Whether an event of an open payment may tell what the worker does not learn from its own call. Most events are echoes
/// of those calls, and in a rush their reads would use up Stripe's rate limit.
fn is_news(payment: &Payment, event: &StripeEvent) -> bool {
    // After a decline, the order has another intent.
    is_result(&event.kind)
        && payment.intent_id.as_ref() == Some(&event.object_id)
        && matches!(payment.stage, Stage::RequiresAction | Stage::Unknown | Stage::Abandoned)
}

fn gateway_unavailable(event: &StripeEvent, error: &GatewayError) -> Problem {
    tracing::warn!(%error, event = event.id, "could not read the payment of a Stripe webhook");
    Problem::new(&error_codes::GATEWAY_UNAVAILABLE, text("detail-payment-unread"))
}
