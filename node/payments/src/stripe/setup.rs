//! Reads how the shop's own Stripe account is set up. These requests have their own client, so that they neither wait
//! behind payments nor pause them.

use std::time::Duration;

use http::header::DATE;
use reqwest::Client;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::client::API_VERSION;
use livedrop_consensus::clock;
use livedrop_outbound::http_client;
use livedrop_outbound::http_response::{error_chain, read_body};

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
}

#[derive(Debug, Deserialize)]
pub struct WebhookEndpoints {
    pub data: Vec<WebhookEndpoint>,
    pub has_more: bool,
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
        self.get::<serde::de::IgnoredAny>("/v1/payment_intents?limit=1").await.result.map(drop)
    }

    /// The endpoints of the key's mode.
    pub async fn webhook_endpoints(&self) -> Result<WebhookEndpoints, SetupError> {
        self.get("/v1/webhook_endpoints?limit=100").await.result
    }

    async fn get<T: DeserializeOwned>(&self, path: &str) -> Timed<T> {
        let request = self.client.get(format!("{}{path}", self.url)).bearer_auth(&self.key);
        let sent_s = clock::since_epoch().as_secs() as i64;
        let response = match request.header("stripe-version", API_VERSION).send().await {
            Ok(response) => response,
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
    fn a_slow_response_is_no_clock_offset() {
        assert_eq!([100, 103, 107].map(|server| clock_offset(100, 107, server)), [0, 0, 0]);
        assert_eq!([40, 167].map(|server| clock_offset(100, 107, server)), [60, -60]);
    }
}
