//! The HTTP API of the mock gateway.

use std::sync::Arc;
use std::time::Instant;

use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::{Json, Router};
use serde_json::json;

use super::events::Event;
use super::fault_plan::{Fault, Operation};
use super::idempotency::Claim;
use super::recording::Exchange;
use super::request::{Call, header, text};
use super::response::GatewayResponse;
use super::{Inner, State as Known, bank, browser, onboarding, test_helpers};

pub(super) fn router(inner: Arc<Inner>) -> Router {
    browser::routes().merge(bank::routes()).merge(onboarding::routes()).fallback(handle).with_state(inner)
}

async fn handle(
    State(inner): State<Arc<Inner>>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: String,
) -> Response {
    let record = |response: &GatewayResponse| {
        inner.state().recording.add_exchange(|| Exchange::new(&method, &uri, &headers, &body, response));
    };
    let call = match admit(&inner, &method, &uri, &headers, &body) {
        Ok(call) => call,
        Err(response) => {
            record(&response);
            return to_response(&response);
        }
    };
    let fault = inner.state().plan.take(call.operation);
    let is_silent = fault == Some(Fault::TimeoutAfter);
    // In a task of its own: the operation completes even if the client disconnects.
    let response = tokio::spawn(perform(inner.clone(), call, fault)).await.expect("a call does not panic");
    record(&response);
    if is_silent { std::future::pending().await } else { to_response(&response) }
}

/// The checks that come before idempotency keys and planned faults.
fn admit(inner: &Inner, method: &Method, uri: &Uri, headers: &HeaderMap, body: &str) -> Result<Call, GatewayResponse> {
    if header(headers, "authorization")
        .is_none_or(|key| !key.starts_with("Bearer sk_") && !key.starts_with("Bearer pk_"))
    {
        let message = "You did not provide an API key.";
        return Err(GatewayResponse::invalid(401, "invalid_request_error", "api_key_missing", message));
    }
    let call = Call::parse(method, uri, headers, body)?;
    let mut state = inner.state();
    state.own_account.admit(&header(headers, "authorization").unwrap_or_default(), &call)?;
    if !state.limit.admits(Instant::now()) {
        return Err(GatewayResponse::invalid(429, "invalid_request_error", "rate_limit", "Too many requests."));
    }
    state.accounts.check_access(call.account.as_deref())?;
    Ok(call)
}

async fn perform(inner: Arc<Inner>, call: Call, fault: Option<Fault>) -> GatewayResponse {
    if let Err(response) = claim(&mut inner.state(), &call) {
        return response;
    }
    match &fault {
        Some(Fault::Slow(time)) => tokio::time::sleep(*time).await,
        Some(Fault::BarrierBefore(barrier)) => barrier.arrive_and_wait().await,
        _ => {}
    }
    let (response, events) = {
        let mut state = inner.state();
        let (result, events) = match fault {
            Some(Fault::ErrorBefore(status)) => (GatewayResponse::internal_error(status), Vec::new()),
            Some(Fault::Refuse(code)) => {
                state.refused.extend(text(&call.parameters, "payment_intent").map(str::to_owned));
                let error = json!({ "type": "invalid_request_error", "code": code, "message": "Not now." });
                (GatewayResponse::refused(400, error), Vec::new())
            }
            _ => execute(&mut state, &call, fault.as_ref()),
        };
        let response = match fault {
            Some(Fault::ErrorAfter(status)) => GatewayResponse::internal_error(status),
            _ => result.clone(),
        };
        // API v2 repeats only what has succeeded, and tries the rest again.
        let stored = GatewayResponse { is_idempotent: result.status == 200, ..result };
        state.keys.complete(&call, if call.operation.is_v2() { &stored } else { &response });
        (response, events)
    };
    inner.publish(events);
    if let Some(Fault::BarrierAfter(barrier)) = &fault {
        barrier.arrive_and_wait().await;
    }
    response
}

/// Fails with the stored response if the key was used before.
fn claim(state: &mut Known, call: &Call) -> Result<(), GatewayResponse> {
    if call.operation.is_read() {
        return Ok(());
    }
    state.without_key += usize::from(call.key.is_none());
    match state.keys.claim(call) {
        Claim::First => Ok(()),
        Claim::Replay(response) | Claim::Conflict(response) => Err(response),
    }
}

fn execute(state: &mut Known, call: &Call, fault: Option<&Fault>) -> (GatewayResponse, Vec<Event>) {
    let Known { intents, accounts, account_apis, own_account, active_types, domains, events, .. } = state;
    let (account, id, parameters) = (call.account.as_deref(), call.id.as_str(), call.parameters.as_slice());
    if matches!(call.operation, Operation::Create | Operation::Confirm)
        && let Err(response) = accounts.check_charge(account, parameters)
    {
        return (response, Vec::new());
    }
    let response = match call.operation {
        Operation::Create => match active_types.check_payment(account, parameters) {
            Ok(checked) => return intents.create(account, &checked),
            Err(response) => response,
        },
        Operation::Confirm => {
            let of_the_card = fault.filter(|fault| matches!(fault, Fault::Decline(_) | Fault::ThreeDSecure));
            let result = intents.confirm(account, id, parameters, of_the_card);
            return test_helpers::dispute_if_asked(intents, result);
        }
        Operation::Cancel => return intents.cancel(account, id),
        Operation::Refund => return intents.refund(account, parameters),
        Operation::Retrieve => intents.retrieve(account, id),
        Operation::ListIntents => intents.list(account, parameters),
        Operation::ListRefunds => intents.list_refunds(account, parameters),
        Operation::ListDisputes => intents.list_disputes(account, parameters),
        Operation::ListEvents => events.list(account, parameters),
        Operation::RetrieveMethod => intents.methods.retrieve_method(account, id),
        Operation::RetrieveToken => intents.methods.retrieve_token(account, id),
        Operation::CreateDomain => domains.create(account, parameters),
        Operation::RetrieveOwnAccount => active_types.with_capabilities(None, own_account.retrieve()),
        Operation::ListMethodConfigurations => active_types.list_configurations(account, parameters),
        Operation::CreateMethod => {
            intents.methods.create_method_of_type(account, text(parameters, "type").unwrap_or_default())
        }
        Operation::ListWebhookEndpoints => own_account.list_endpoints(parameters),
        Operation::CreateAccount => account_apis.create_v1(accounts, parameters),
        Operation::CreateAccountV2 => account_apis.create_v2(accounts, parameters),
        Operation::CreateAccountToken => account_apis.create_token(parameters),
        Operation::RetrieveAccount => active_types.with_capabilities(Some(id), accounts.retrieve(id)),
        Operation::ListAccounts => accounts.list(parameters),
        Operation::CreateAccountLink => accounts.create_link(parameters, &call.origin),
        Operation::ListDomains => domains.list(account, parameters),
        Operation::CreateTestToken => test_helpers::create_token(intents, account, parameters),
    };
    (response, Vec::new())
}

pub(super) fn to_response(from: &GatewayResponse) -> Response {
    let status = StatusCode::from_u16(from.status).expect("tests plan real statuses");
    let mut response = (status, Json(&from.body)).into_response();
    let request_id = format!("req_double{:08x}", getrandom::u32().expect("the system has random numbers"));
    response.headers_mut().insert("request-id", request_id.parse().expect("it is ASCII"));
    if from.is_replayed {
        response.headers_mut().insert("idempotent-replayed", HeaderValue::from_static("true"));
    }
    // The limit applies to all requests together.
    if from.body["error"]["code"] == "rate_limit" {
        response.headers_mut().insert("stripe-rate-limited-reason", HeaderValue::from_static("global-rate"));
    }
    response
}
