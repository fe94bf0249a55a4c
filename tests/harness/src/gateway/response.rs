//! Responses of the mock gateway, in Stripe's format.

use serde_json::{Value, json};

use super::request::{Parameters, number, text};

/// Status and body.
#[derive(Debug, Clone, PartialEq)]
pub struct GatewayResponse {
    pub status: u16,
    pub body: Value,
    /// Whether the idempotency key returns it again. Requests that fail validation are not stored.
    pub is_idempotent: bool,
    /// Whether it is a replay.
    pub is_replayed: bool,
}

impl GatewayResponse {
    pub fn ok(body: Value) -> Self {
        GatewayResponse { status: 200, body, is_idempotent: true, is_replayed: false }
    }

    /// A page of a list, newest first as in Stripe's API. `items` is oldest first.
    pub fn page(url: &str, mut items: Vec<Value>, parameters: &Parameters) -> Self {
        let limit = number(parameters, "limit").unwrap_or(10) as usize;
        items.reverse();
        if let Some(after) = text(parameters, "starting_after") {
            let start = items.iter().position(|item| item["id"] == after).map_or(items.len(), |index| index + 1);
            items.drain(..start);
        }
        let has_more = items.len() > limit;
        items.truncate(limit);
        GatewayResponse::ok(json!({ "object": "list", "url": url, "has_more": has_more, "data": items }))
    }

    /// The operation is not possible in the current state.
    pub fn refused(status: u16, error: Value) -> Self {
        GatewayResponse { status, body: json!({ "error": error }), is_idempotent: true, is_replayed: false }
    }

    /// The request is invalid.
    pub fn invalid(status: u16, kind: &str, code: &str, message: &str) -> Self {
        let error = json!({ "type": kind, "code": code, "message": message });
        GatewayResponse { status, body: json!({ "error": error }), is_idempotent: false, is_replayed: false }
    }

    pub fn bad_request(code: &str, message: &str) -> Self {
        GatewayResponse::invalid(400, "invalid_request_error", code, message)
    }

    pub fn parameter_missing() -> Self {
        GatewayResponse::bad_request("parameter_missing", "A parameter is missing or invalid.")
    }

    pub fn not_found(what: &str) -> Self {
        GatewayResponse::invalid(404, "invalid_request_error", "resource_missing", &format!("No such {what}"))
    }

    /// An internal error. Stripe stores these too, once the operation has begun.
    pub fn internal_error(status: u16) -> Self {
        let error = json!({ "type": "api_error", "message": "An unknown error occurred" });
        GatewayResponse { status, body: json!({ "error": error }), is_idempotent: true, is_replayed: false }
    }
}
