//! Webhooks for creators' servers, signed as in Standard Webhooks (<https://www.standardwebhooks.com>).
//!
//! A delivery is `POST`ed with `webhook-id`, `webhook-timestamp` (seconds since 1970) and `webhook-signature`, whose
//! body is `{"type": "order.confirmed", "timestamp": "…", "data": {…}}`. Anything but a 2xx is tried again, for days.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// `POST /v1/webhook_endpoints` with the basic fields; [`NewWebhookEndpoint`] has all fields.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateWebhookEndpoint {
    /// `https://…`, at most 2,048 bytes, at a public address. Letters beyond ASCII in its host are kept as `xn--…`.
    #[schema(max_length = 2_048, example = "https://shop.example/hooks/livedrop")]
    pub url: String,
    /// Types of events, as in `order.confirmed`; all when empty or absent.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub events: Vec<String>,
}

/// `POST /v1/webhook_endpoints`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewWebhookEndpoint {
    /// `https://…`, at most 2,048 bytes, at a public address. Letters beyond ASCII in its host are kept as `xn--…`.
    #[schema(max_length = 2_048, example = "https://shop.example/hooks/livedrop")]
    pub url: String,
    /// Types of events, as in `order.confirmed`; all when empty or absent.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub events: Vec<String>,
    /// What is sent; the event as JSON when absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub format: Option<WebhookFormat>,
}

/// What is sent to an endpoint instead of the event as JSON.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum WebhookFormat {
    /// Messages for a channel of Discord, about drops only.
    Discord,
}

impl From<CreateWebhookEndpoint> for NewWebhookEndpoint {
    fn from(CreateWebhookEndpoint { url, events }: CreateWebhookEndpoint) -> Self {
        NewWebhookEndpoint { url, events, format: None }
    }
}

/// `PATCH /v1/webhook_endpoints/{id}`: what is given changes, the rest stays.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditWebhookEndpoint {
    #[schema(max_length = 2_048)]
    pub url: Option<String>,
    #[schema(max_items = 64)]
    pub events: Option<Vec<String>>,
    /// `true` also re-enables an endpoint that was disabled after failures.
    pub enabled: Option<bool>,
}

/// `POST /v1/webhook_endpoints/{id}/rotate`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RotateWebhookSecret {
    /// How long deliveries are signed with the old secret as well, at most 604,800 seconds; 86,400 when absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 604_800)]
    pub keep_old_seconds: Option<u64>,
}

/// A webhook endpoint of a creator or an operator.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WebhookEndpoint {
    /// `whk_…`
    pub id: String,
    /// For an API key without `sell`, the part that may be a credential is replaced by `…`.
    pub url: String,
    /// All when empty.
    pub events: Vec<String>,
    pub enabled: bool,
    /// Why it was disabled automatically; null otherwise.
    #[schema(required)]
    pub disabled_because: Option<String>,
    /// Since when all deliveries have failed; null otherwise.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub failing_since: Option<Time>,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// `whsec_…`: what deliveries are signed with. Shown once, when it is made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret: Option<String>,
    /// Absent: the event as JSON.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub format: Option<WebhookFormat>,
    /// `true` for an operator's endpoint, which gets the events of all sellers. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub all_sellers: bool,
}

/// Neither the secret nor the URL, which may contain a credential, must reach a log line.
impl fmt::Debug for WebhookEndpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("WebhookEndpoint").field("id", &self.id).finish_non_exhaustive()
    }
}

/// The state of a delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryState {
    /// It will be tried, or tried again.
    Pending,
    Delivered,
    /// All attempts failed.
    Failed,
}

/// The delivery of one event to one endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Delivery {
    /// As in `webhook-id`: the same for every attempt.
    #[schema(example = "evt_1284-0")]
    pub id: String,
    #[serde(rename = "type")]
    pub kind: String,
    pub state: DeliveryState,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Null when it will not be tried again.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub next_try_at: Option<Time>,
    /// The latest, oldest first.
    pub tries: Vec<DeliveryTry>,
}

/// One delivery attempt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DeliveryTry {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// The HTTP status of the response; null if there was none.
    #[schema(required)]
    pub status: Option<u16>,
    /// Why there was no response; null if there was one.
    #[schema(required)]
    pub error: Option<String>,
    pub duration_ms: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_of_the_first_release_are_read() {
        let endpoint = CreateWebhookEndpoint { url: "https://shop.example/".to_owned(), events: vec![] };
        let json = serde_json::to_string(&endpoint).expect("API types serialize to JSON");
        assert_eq!(serde_json::from_str::<NewWebhookEndpoint>(&json).ok(), Some(endpoint.into()));
    }
}
