//! What Stripe serves to browsers: its script, the card field and the bank's question as frames, and the route that
//! keeps a card for one payment. Planned faults and limits do not apply to them.

use std::sync::Arc;

use axum::Router;
use axum::extract::{Form, Query, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{Html, IntoResponse, Response};
use axum::routing::{get, post};
use serde::Deserialize;
use serde_json::{Value, json};

use super::Inner;
use super::api::to_response;
use super::method_types::{CARD, TypeList};
use super::request::{self, text};
use super::response::GatewayResponse;

const SCRIPT: &str = include_str!("stripe.js");
/// Sends what was typed to the script that asks for it.
const CARD_FIELD: &str = r#"<!doctype html><html lang="en"><title>Card</title>
<label>Card number <input name="number" inputmode="numeric" autocomplete="cc-number"></label>
<script>onmessage = ({ ports }) => ports[0].postMessage(document.querySelector("input").value);</script>"#;
/// Pages of the shop have another origin.
const FOR_ALL_PAGES: [(&str, &str); 2] =
    [("access-control-allow-origin", "*"), ("access-control-allow-headers", "authorization, stripe-account")];

pub(super) fn routes() -> Router<Arc<Inner>> {
    Router::new()
        .route("/v3/", get(|| async { ([(header::CONTENT_TYPE, "text/javascript; charset=utf-8")], SCRIPT) }))
        .route("/v3/card", get(|| async { Html(CARD_FIELD) }))
        .route("/v3/authenticate", get(ask_buyer).post(answer_of_buyer))
        .route("/v1/confirmation_tokens", post(create_token).options(|| async { FOR_ALL_PAGES }))
}

async fn create_token(
    State(inner): State<Arc<Inner>>,
    headers: HeaderMap,
    Form(parameters): Form<Vec<(String, String)>>,
) -> Response {
    let key = headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok());
    let answer = if key.is_some_and(|key| key.starts_with("Bearer pk_")) {
        let (mut state, account) = (inner.state(), request::header(&headers, "stripe-account"));
        let number = text(&parameters, "card[number]").unwrap_or_default();
        let name = text(&parameters, "payment_method_data[type]").unwrap_or(CARD);
        let return_url = text(&parameters, "return_url").filter(|url| !url.is_empty());
        let created = match state.accounts.check_access(account.as_deref()) {
            Ok(()) if name != CARD => state.intents.methods.create_token_of_type(account.as_deref(), name, return_url),
            Ok(()) => state.intents.methods.create_token(account.as_deref(), number),
            Err(response) => response,
        };
        if let Some(id) = created.body["id"].as_str() {
            state.intents.methods.set_listed(id, TypeList::of(&parameters));
        }
        created
    } else {
        GatewayResponse::invalid(401, "invalid_request_error", "api_key_missing", "This needs a publishable key.")
    };
    (FOR_ALL_PAGES, to_response(&answer)).into_response()
}

#[derive(Deserialize)]
struct Buyer {
    client_secret: String,
    /// Absent until the buyer has answered.
    success: Option<bool>,
}

/// The bank's question, or the result if there is nothing to ask any more.
async fn ask_buyer(State(inner): State<Arc<Inner>>, Query(Buyer { client_secret, .. }): Query<Buyer>) -> Response {
    match inner.state().intents.for_browser(&client_secret) {
        Some(payment) if payment["status"] == "requires_action" => Html(format!(
            r#"<!doctype html><html lang="en"><title>Your bank</title>
<form method="post"><input type="hidden" name="client_secret" value="{client_secret}"><p>Is this payment yours?</p>
<button name="success" value="true">Yes</button> <button name="success" value="false">No</button></form>"#
        ))
        .into_response(),
        Some(payment) => script_response(&json!({ "paymentIntent": payment })),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

async fn answer_of_buyer(State(inner): State<Arc<Inner>>, Form(buyer): Form<Buyer>) -> Response {
    let success = buyer.success == Some(true);
    // It also fails if the payment was cancelled meanwhile.
    let is_done = inner.change(|state| state.intents.authenticate_in_browser(&buyer.client_secret, success)).is_ok();
    if success && is_done {
        return script_response(&json!({ "paymentIntent": inner.state().intents.for_browser(&buyer.client_secret) }));
    }
    let (code, message) =
        ("payment_intent_authentication_failure", "We are unable to authenticate your payment method.");
    script_response(&json!({ "error": { "type": "invalid_request_error", "code": code, "message": message } }))
}

/// A frame that passes a result to the page around it.
fn script_response(result: &Value) -> Response {
    Html(format!(r#"<!doctype html><title>Your bank</title><script>parent.postMessage({result}, "*");</script>"#))
        .into_response()
}
