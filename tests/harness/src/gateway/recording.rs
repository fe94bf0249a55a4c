//! Records requests, responses and events, so that a test can compare them with Stripe's own types.

use axum::http::{HeaderMap, Method, Uri};
use serde::Serialize;
use serde_json::Value;

use super::fault_plan::Operation;
use super::request::{header, route};
use super::response::GatewayResponse;

/// The traffic of the API and the webhooks. It leaves out what browsers send.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Recording {
    pub exchanges: Vec<Exchange>,
    pub events: Vec<Value>,
}

/// A request as it was sent, and its response.
#[derive(Debug, Clone, Serialize)]
pub struct Exchange {
    /// `None` if the mock does not know the route.
    #[serde(skip)]
    pub operation: Option<Operation>,
    pub method: String,
    pub path: String,
    pub query: String,
    /// From `Stripe-Version`.
    pub version: Option<String>,
    /// From `Stripe-Account`.
    pub account: Option<String>,
    pub body: String,
    pub status: u16,
    pub response: Value,
}

impl Exchange {
    pub(super) fn new(method: &Method, uri: &Uri, headers: &HeaderMap, body: &str, response: &GatewayResponse) -> Self {
        Exchange {
            operation: route(method, uri.path()).map(|(operation, _)| operation),
            method: method.to_string(),
            path: uri.path().to_owned(),
            query: uri.query().unwrap_or_default().to_owned(),
            version: header(headers, "stripe-version"),
            account: header(headers, "stripe-account"),
            body: body.to_owned(),
            status: response.status,
            response: response.body.clone(),
        }
    }
}

/// Off by default, because load tests send too much to keep.
#[derive(Default)]
pub(super) struct Recorder(pub Option<Recording>);

impl Recorder {
    pub fn add_exchange(&mut self, exchange: impl FnOnce() -> Exchange) {
        if let Some(recording) = &mut self.0 {
            recording.exchanges.push(exchange());
        }
    }

    pub fn add_event(&mut self, event: &Value) {
        if let Some(recording) = &mut self.0 {
            recording.events.push(event.clone());
        }
    }
}
