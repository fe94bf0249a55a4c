//! The HTTP API of the mock gateway.

use std::sync::Arc;
use std::time::Instant;

use axum::extract::{Form, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::{Json, Router};
use serde_json::json;

use super::fault_plan::{Fault, Operation};
use super::idempotency::Claim;
use super::response::GatewayResponse;
use super::{Inner, State as Known, browser};

pub(super) fn router(inner: Arc<Inner>) -> Router {
    browser::routes().fallback(handle).with_state(inner)
}

/// A parsed request.
struct Call {
    operation: Operation,
    /// The payment intent in the path, if there is one.
    id: String,
    endpoint: String,
    parameters: Vec<(String, String)>,
    key: Option<String>,
}

async fn handle(
    State(inner): State<Arc<Inner>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    Form(parameters): Form<Vec<(String, String)>>,
) -> Response {
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok()).map(str::to_owned);
    if header("authorization").is_none_or(|key| !key.starts_with("Bearer sk_")) {
        return to_response(&GatewayResponse::invalid(
            401,
            "invalid_request_error",
            "api_key_missing",
            "You did not provide an API key.",
        ));
    }
    let Some((operation, id)) = operation(&method, uri.path()) else {
        return to_response(&GatewayResponse::not_found("route"));
    };
    if !inner.state().limit.admits(Instant::now()) {
        return throttled();
    }
    let endpoint = format!("{method} {}", uri.path());
    let key = header("idempotency-key");
    let call = Call { operation, id, endpoint, parameters, key };
    let fault = inner.state().plan.take(operation);
    // In a task of its own: the operation completes even if the client disconnects.
    let silent = fault == Some(Fault::TimeoutAfter);
    let answer = tokio::spawn(perform(inner, call, fault)).await.expect("a call does not panic");
    if silent { std::future::pending().await } else { to_response(&answer) }
}

async fn perform(inner: Arc<Inner>, call: Call, fault: Option<Fault>) -> GatewayResponse {
    if let Err(answer) = claim(&mut inner.state(), &call) {
        return answer;
    }
    match &fault {
        Some(Fault::Slow(time)) => tokio::time::sleep(*time).await,
        Some(Fault::BarrierBefore(barrier)) => barrier.arrive_and_wait().await,
        _ => {}
    }
    let (answer, events) = {
        let mut state = inner.state();
        let (answer, events) = match fault {
            Some(Fault::ErrorBefore(status)) => (GatewayResponse::internal_error(status), Vec::new()),
            Some(Fault::Refuse(code)) => {
                let of = call.parameters.iter().find(|(name, _)| name == "payment_intent").map(|(_, id)| id.clone());
                state.refused.extend(of);
                let error = json!({ "type": "invalid_request_error", "code": code, "message": "Not now." });
                (GatewayResponse::refused(400, error), Vec::new())
            }
            Some(Fault::ErrorAfter(status)) => {
                let (_, events) = execute(&mut state, &call, fault.as_ref());
                (GatewayResponse::internal_error(status), events)
            }
            _ => execute(&mut state, &call, fault.as_ref()),
        };
        if let Some(key) = &call.key {
            state.keys.complete(key, &answer);
        }
        (answer, events)
    };
    inner.webhooks.send(events);
    if let Some(Fault::BarrierAfter(barrier)) = &fault {
        barrier.arrive_and_wait().await;
    }
    answer
}

fn operation(method: &Method, path: &str) -> Option<(Operation, String)> {
    let parts: Vec<&str> = path.strip_prefix("/v1/")?.split('/').collect();
    let (operation, id) = match (method, parts.as_slice()) {
        (&Method::POST, ["payment_intents"]) => (Operation::Create, ""),
        (&Method::GET, ["payment_intents"]) => (Operation::ListIntents, ""),
        (&Method::GET, ["payment_intents", id]) => (Operation::Retrieve, *id),
        (&Method::POST, ["payment_intents", id, "confirm"]) => (Operation::Confirm, *id),
        (&Method::POST, ["payment_intents", id, "cancel"]) => (Operation::Cancel, *id),
        (&Method::POST, ["refunds"]) => (Operation::Refund, ""),
        (&Method::GET, ["refunds"]) => (Operation::ListRefunds, ""),
        (&Method::GET, ["disputes"]) => (Operation::ListDisputes, ""),
        (&Method::GET, ["events"]) => (Operation::ListEvents, ""),
        _ => return None,
    };
    Some((operation, id.to_owned()))
}

/// Fails with the stored response if the key was used before.
fn claim(state: &mut Known, call: &Call) -> Result<(), GatewayResponse> {
    if call.operation.is_read() {
        return Ok(());
    }
    let Some(key) = &call.key else {
        state.without_key += 1;
        return Ok(());
    };
    match state.keys.claim(key, &call.endpoint, &call.parameters) {
        Claim::First => Ok(()),
        Claim::Replay(answer) | Claim::Conflict(answer) => Err(answer),
    }
}

fn execute(
    state: &mut Known,
    call: &Call,
    fault: Option<&Fault>,
) -> (GatewayResponse, Vec<super::payment_intents::WebhookEvent>) {
    let intents = &mut state.intents;
    match call.operation {
        Operation::Create => intents.create(&call.parameters),
        Operation::Confirm => {
            let of_the_card = fault.filter(|fault| matches!(fault, Fault::Decline(_) | Fault::ThreeDSecure));
            intents.confirm(&call.id, &call.parameters, of_the_card)
        }
        Operation::Cancel => intents.cancel(&call.id),
        Operation::Retrieve => (intents.retrieve(&call.id), Vec::new()),
        Operation::Refund => intents.refund(&call.parameters),
        Operation::ListIntents => (intents.list(&call.parameters), Vec::new()),
        Operation::ListRefunds => (intents.list_refunds(&call.parameters), Vec::new()),
        Operation::ListDisputes => (intents.list_disputes(&call.parameters), Vec::new()),
        Operation::ListEvents => (intents.list_events(&call.parameters), Vec::new()),
    }
}

/// The response to a request beyond the rate limit, which applies to all requests together.
fn throttled() -> Response {
    let mut response =
        to_response(&GatewayResponse::invalid(429, "invalid_request_error", "rate_limit", "Too many requests."));
    response.headers_mut().insert("stripe-rate-limited-reason", HeaderValue::from_static("global-rate"));
    response
}

pub(super) fn to_response(answer: &GatewayResponse) -> Response {
    let status = StatusCode::from_u16(answer.status).expect("tests plan real statuses");
    let mut response = (status, Json(&answer.body)).into_response();
    if answer.is_replayed {
        response.headers_mut().insert("idempotent-replayed", HeaderValue::from_static("true"));
    }
    response
}
