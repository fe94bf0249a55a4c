//! Responses of the mock gateway, in Stripe's format.

use serde_json::{Value, json};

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

    /// The operation is not possible in the current state.
    pub fn refused(status: u16, error: Value) -> Self {
        GatewayResponse { status, body: json!({ "error": error }), is_idempotent: true, is_replayed: false }
    }

    /// The request is invalid.
    pub fn invalid(status: u16, kind: &str, code: &str, message: &str) -> Self {
        let error = json!({ "type": kind, "code": code, "message": message });
        GatewayResponse { status, body: json!({ "error": error }), is_idempotent: false, is_replayed: false }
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
