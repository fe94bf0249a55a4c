//! Events, which each account lists separately (<https://docs.stripe.com/api/events/list>). They have the shapes of
//! the shop's API version, but only the types that older ones have too: no `refund.*` for refunds of charges
//! (<https://docs.stripe.com/changelog/acacia/2024-10-28/refund-webhook-update>).

use serde_json::{Value, json};

use super::clock;
use super::request::{Account, Parameters, array, number};
use super::response::GatewayResponse;

/// A change of an object.
pub struct Event {
    pub kind: &'static str,
    /// The connected account that the object belongs to.
    pub account: Option<String>,
    pub object: Value,
}

/// All events so far, oldest first.
#[derive(Default)]
pub struct EventLog {
    listed: Vec<Value>,
    count: u64,
}

impl EventLog {
    /// Stores an event, and returns it as webhooks and lists show it.
    pub fn add(&mut self, Event { kind, account, object }: Event) -> Value {
        self.count += 1;
        let mut event = json!({
            "id": format!("evt_double_{:08}", self.count), "object": "event", "type": kind, "created": clock::now_s(),
            "api_version": "2026-07-29.dahlia", "livemode": false, "pending_webhooks": 0, "data": { "object": object },
        });
        if let Some(account) = account {
            event["account"] = json!(account);
        }
        // Load tests cause millions of these, and the shop never lists them.
        if !kind.starts_with("payment_intent.") {
            self.listed.push(event.clone());
        }
        event
    }

    pub fn list(&self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let (since, types) = (number(parameters, "created[gte]").unwrap_or_default(), array(parameters, "types"));
        let is_selected = |event: &&Value| {
            event["account"].as_str() == account
                && event["created"].as_u64() >= Some(since)
                && (types.is_empty() || types.iter().any(|kind| event["type"] == *kind))
        };
        GatewayResponse::page("/v1/events", self.listed.iter().filter(is_selected).cloned().collect(), parameters)
    }
}
