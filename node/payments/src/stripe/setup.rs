//! Checks how the shop's own Stripe account is set up. These requests have their own client, so that they neither wait
//! behind payments nor pause them.

use std::time::Duration;

use http::header::DATE;
use reqwest::{Client, RequestBuilder};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};

use super::client::{API_VERSION, V2_API_VERSION};
use super::parse::validate_id;
use super::self_test::transcript;
use super::types::{List, PaymentIntent};
use crate::signature::snapshot_kind;
use livedrop_consensus::backoff::random_u32;
use livedrop_consensus::clock;
use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{error_chain, read_body};

const BODY_MAX: usize = 1 << 20;

/// No `Debug`: it holds the secret key.
pub struct SetupClient {
    client: Client,
    url: String,
    key: String,
}

/// <https://docs.stripe.com/api/accounts/object>
#[derive(Debug, Deserialize)]
pub struct OwnAccount {
    pub id: Option<String>,
    /// In lower case.
    pub default_currency: Option<String>,
    /// Whether the account can create live charges.
    pub charges_enabled: Option<bool>,
}

/// <https://docs.stripe.com/api/webhook_endpoints/object>. Stripe returns the signing secret only at its creation.
#[derive(Debug, Deserialize)]
pub struct WebhookEndpoint {
    pub url: String,
    /// `enabled` or `disabled`.
    pub status: String,
    /// `*` stands for all events.
    pub enabled_events: Vec<String>,
    /// Present if the endpoint gets the events of connected accounts.
    pub application: Option<String>,
}

#[derive(Debug, Deserialize)]
pub struct WebhookEndpoints {
    pub data: Vec<WebhookEndpoint>,
    pub has_more: bool,
}

/// <https://docs.stripe.com/api/v2/core/event-destinations/object>
#[derive(Debug, Deserialize)]
struct EventDestination {
    status: String,
    /// `thin` or `snapshot`.
    event_payload: String,
    enabled_events: Vec<String>,
    events_from: Option<Vec<String>>,
    webhook_endpoint: Option<DestinationUrl>,
}

#[derive(Debug, Deserialize)]
struct DestinationUrl {
    url: Option<String>,
}

impl EventDestination {
    /// The same as an endpoint of API v1, if it is a webhook for thin events.
    fn into_thin_endpoint(self) -> Option<WebhookEndpoint> {
        if self.event_payload != "thin" {
            return None;
        }
        Some(WebhookEndpoint {
            url: self.webhook_endpoint?.url?,
            status: self.status,
            enabled_events: self.enabled_events.iter().map(|kind| snapshot_kind(kind).to_owned()).collect(),
            application: self.events_from.into_iter().flatten().find(|source| source.ends_with("accounts")),
        })
    }
}

/// <https://docs.stripe.com/api/payment_method_domains/object>
#[derive(Debug, Deserialize)]
pub struct WalletDomain {
    pub enabled: bool,
    pub apple_pay: Option<Wallet>,
    pub google_pay: Option<Wallet>,
}

#[derive(Debug, Deserialize)]
pub struct Wallet {
    /// `active` or `inactive`.
    pub status: String,
}

/// What Stripe makes of a publishable key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PublishableKey {
    SameAccount,
    /// It is valid. There is no payment that would show its account.
    Accepted,
    OtherAccount,
    Rejected,
}

/// Holds nothing of an error's body, in which Stripe repeats a part of the key.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SetupError {
    #[error("Stripe rejects the secret key (401)")]
    KeyRejected,
    /// A restricted key lacks the permission.
    #[error("the key lacks the permission (403)")]
    Forbidden,
    #[error("Stripe cannot be reached: {0}")]
    Unreachable(String),
    #[error("Stripe responded with status {0}")]
    Status(u16),
    #[error("Stripe's response cannot be read")]
    Unreadable,
}

/// A response, and what its `Date` header says about this node's clock.
pub struct Timed<T> {
    pub result: Result<T, SetupError>,
    /// By at least how many seconds this node is ahead of Stripe; negative if it is behind.
    pub clock_offset_s: Option<i64>,
}

impl SetupClient {
    pub fn new(url: &str, key: String, timeout: Duration) -> reqwest::Result<Self> {
        let client = http_client::builder().timeout(timeout).pool_max_idle_per_host(0).build()?;
        Ok(SetupClient { client, url: url.trim_end_matches('/').to_owned(), key })
    }

    pub fn is_live(&self) -> bool {
        !super::is_test_key(&self.key)
    }

    pub async fn account(&self) -> Timed<OwnAccount> {
        self.get("/v1/account").await
    }

    /// Whether the key may read payments. Restricted keys often may not read the account.
    pub async fn read_payments(&self) -> Result<(), SetupError> {
        self.get::<IgnoredAny>("/v1/payment_intents?limit=1").await.result.map(drop)
    }

    /// The endpoints of the key's mode.
    pub async fn webhook_endpoints(&self) -> Result<WebhookEndpoints, SetupError> {
        self.get("/v1/webhook_endpoints?limit=100").await.result
    }

    /// The endpoints for thin events, which API v2 lists.
    pub async fn thin_endpoints(&self) -> Result<Vec<WebhookEndpoint>, SetupError> {
        let url = format!("{}/v2/core/event_destinations?limit=100&include%5B0%5D=webhook_endpoint.url", self.url);
        let request = self.client.get(url).bearer_auth(&self.key);
        let list: List<EventDestination> = self.send_as(V2_API_VERSION, request).await.result?;
        Ok(list.data.into_iter().filter_map(EventDestination::into_thin_endpoint).collect())
    }

    /// Whether the key may create objects of a kind, such as `refunds`. The request has no parameters, so it creates
    /// nothing: Stripe refuses it either for the permission or for the parameters.
    pub async fn may_create(&self, objects: &str) -> Result<bool, SetupError> {
        match self.post::<IgnoredAny>(&format!("/v1/{objects}"), &[]).await {
            Ok(_) | Err(SetupError::Status(400 | 404)) => Ok(true),
            Err(SetupError::Forbidden) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Whether the key may list objects of a kind, such as `disputes`.
    pub async fn may_list(&self, objects: &str) -> Result<bool, SetupError> {
        match self.get::<IgnoredAny>(&format!("/v1/{objects}?limit=1")).await.result {
            Ok(_) => Ok(true),
            Err(SetupError::Forbidden) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Whether the key may read cards, as a limit per card does before each payment. They have no list, so it asks for
    /// some that do not exist.
    pub async fn may_read_cards(&self) -> Result<bool, SetupError> {
        for path in ["/v1/confirmation_tokens/ctoken_0", "/v1/payment_methods/pm_0"] {
            match self.get::<IgnoredAny>(path).await.result {
                Ok(_) | Err(SetupError::Status(400 | 404)) => {}
                Err(SetupError::Forbidden) => return Ok(false),
                Err(error) => return Err(error),
            }
        }
        Ok(true)
    }

    /// Reads the newest payment as a browser does, which only a publishable key of the same account can.
    pub async fn publishable_key(&self, key: &str) -> Result<PublishableKey, SetupError> {
        let newest = self.get::<List<PaymentIntent>>("/v1/payment_intents?limit=1").await.result?.data.pop();
        let known = newest.and_then(|intent| Some((intent.id, intent.client_secret?)));
        let known = known.filter(|(id, secret)| validate_id(id).is_ok() && validate_id(secret).is_ok());
        let (id, secret) =
            known.as_ref().map_or(("pi_0", "pi_0_secret_0"), |(id, secret)| (id.as_str(), secret.as_str()));
        let request = self.client.get(format!("{}/v1/payment_intents/{id}?client_secret={secret}", self.url));
        match self.send::<IgnoredAny>(request.bearer_auth(key)).await.result {
            Ok(_) => Ok(PublishableKey::SameAccount),
            Err(SetupError::KeyRejected) => Ok(PublishableKey::Rejected),
            Err(SetupError::Status(400 | 404)) if known.is_none() => Ok(PublishableKey::Accepted),
            Err(SetupError::Status(404)) => Ok(PublishableKey::OtherAccount),
            Err(error) => Err(error),
        }
    }

    /// The registration of a domain for wallets. It is created if there is none, and left alone if it is disabled.
    pub async fn wallet_domain(&self, domain: &str) -> Result<WalletDomain, SetupError> {
        let path = "/v1/payment_method_domains";
        match self.get::<List<WalletDomain>>(&format!("{path}?domain_name={domain}")).await.result?.data.pop() {
            Some(registered) => Ok(registered),
            None => self.post(path, &[("domain_name", domain)]).await,
        }
    }

    async fn get<T: DeserializeOwned>(&self, path: &str) -> Timed<T> {
        self.send(self.client.get(format!("{}{path}", self.url)).bearer_auth(&self.key)).await
    }

    async fn post<T: DeserializeOwned>(&self, path: &str, form: &[(&str, &str)]) -> Result<T, SetupError> {
        let key = format!("ld:setup:{:08x}{:08x}", random_u32(), random_u32());
        let request = self.client.post(format!("{}{path}", self.url)).bearer_auth(&self.key);
        self.send(request.header("idempotency-key", key).form(form)).await.result
    }

    async fn send<T: DeserializeOwned>(&self, request: RequestBuilder) -> Timed<T> {
        self.send_as(API_VERSION, request).await
    }

    async fn send_as<T: DeserializeOwned>(&self, version: &'static str, request: RequestBuilder) -> Timed<T> {
        let sent_s = clock::since_epoch().as_secs() as i64;
        let response = match request.header("stripe-version", version).send().await {
            Ok(response) => transcript::note(response).await,
            Err(error) => {
                let error = SetupError::Unreachable(error_chain(&error.without_url()));
                return Timed { result: Err(error), clock_offset_s: None };
            }
        };
        let received_s = clock::since_epoch().as_secs() as i64;
        let date = response.headers().get(DATE).and_then(|date| jiff::fmt::rfc2822::parse(date.to_str().ok()?).ok());
        let clock_offset_s = date.map(|date| clock_offset(sent_s, received_s, date.timestamp().as_second()));
        let result = match response.status().as_u16() {
            200 => {
                let body = read_body(response, BODY_MAX).await.ok();
                body.and_then(|body| serde_json::from_slice(&body).ok()).ok_or(SetupError::Unreadable)
            }
            401 => Err(SetupError::KeyRejected),
            403 => Err(SetupError::Forbidden),
            status => Err(SetupError::Status(status)),
        };
        Timed { result, clock_offset_s }
    }
}

/// The server has read its clock at some time during the request.
fn clock_offset(sent_s: i64, received_s: i64, server_s: i64) -> i64 {
    server_s.max(sent_s).min(received_s) - server_s
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_destination_for_thin_events_is_an_endpoint() {
        let listed = serde_json::json!({
            "status": "enabled", "event_payload": "thin", "enabled_events": ["v1.charge.refunded"],
            "events_from": ["@accounts"], "webhook_endpoint": {"url": "https://shop.example"},
        });
        let endpoint = serde_json::from_value::<EventDestination>(listed).unwrap().into_thin_endpoint().unwrap();
        assert_eq!(endpoint.enabled_events, ["charge.refunded"]);
        assert!(endpoint.application.is_some());
    }

    #[test]
    fn a_slow_response_is_no_clock_offset() {
        assert_eq!([100, 103, 107].map(|server| clock_offset(100, 107, server)), [0, 0, 0]);
        assert_eq!([40, 167].map(|server| clock_offset(100, 107, server)), [60, -60]);
    }
}
