//! One request to Stripe, and what an error proves. A failed call was definitely not executed only if it was never
//! sent, or if Stripe rejected it before processing.
//!
//! | error | meaning |
//! |---|---|
//! | no connection: refused, DNS, TLS | not executed |
//! | timeout, connection lost, unreadable response | unknown |
//! | 401, 403, 429: rejected before idempotency keys are checked | not executed |
//! | 403 for a creator's account | not executed; says nothing about other accounts |
//! | 409: a call with the same key is running; 5xx, 3xx | unknown |
//! | 5xx marked as a replay for the key | the call is over, and the key is used up |
//! | any other 4xx | definitive rejection |

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use http::StatusCode;
use http::header::{AUTHORIZATION, CONTENT_TYPE, HeaderMap, HeaderName, HeaderValue};
use reqwest::{Client, RequestBuilder, Response, Url};
use serde_json::Value;

use super::budget::Limits;
use super::rate_limit::{ENDPOINTS, Endpoint, RateLimiter, is_brief_and_global};
use super::refusals::Refusals;
use super::types::{ErrorBody, ErrorResponse};
use super::{Settings, StripeConfigError};
use crate::gateway::GatewayError;
use livedrop_http_client::http_client;
use livedrop_http_client::http_response::{self, BodyError, error_chain, excerpt};

/// The first API version with `allowed_payment_method_types`, and of the last major one that also takes
/// `payment_method_types`. Without this header the account's default version would apply, which can change in the dashboard.
pub(super) const API_VERSION: &str = "2026-07-29.dahlia";
/// For the requests of API v2.
pub(super) const V2_API_VERSION: &str = "2026-12-16.endive";
/// Largest response body that is read. A page has 100 objects, and the metadata of each can list a cart in 20,000
/// characters, which JSON may escape with up to 12 bytes each.
const BODY_MAX: usize = 32 << 20;
/// Upper limit of the connect timeout; the request deadline applies as well.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// How often a read is repeated, a second apart, while the account is at its total rate limit.
const READ_RETRIES: usize = 3;

/// An HTTP client with API key and connection pool.
#[derive(Clone)]
pub(super) struct HttpClient {
    client: Client,
    origin: String,
    /// The creator's account that requests act on.
    account: Option<String>,
    rate_limiter: Arc<RateLimiter>,
    /// Whether each endpoint has refused the key last.
    is_refused: Arc<[AtomicBool; ENDPOINTS]>,
    publishable_key: Option<String>,
    refusals: Arc<Refusals>,
}

/// Which of the shop's keys a request has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ApiKey {
    Secret,
    /// Without one the secret key is sent, which is enough in test mode.
    Publishable,
}

/// A definitive response.
pub(super) enum ApiResponse {
    /// 2xx, with the body.
    Success(Vec<u8>),
    /// Definitely not executed by this call.
    Error(Box<ErrorBody>),
}

impl HttpClient {
    pub fn new(settings: &Settings) -> Result<Self, StripeConfigError> {
        let url = Url::parse(&settings.url).map_err(|_| StripeConfigError::Address)?;
        if !matches!(url.scheme(), "https" | "http") || url.path() != "/" || url.query().is_some() || !url.has_host() {
            return Err(StripeConfigError::Address);
        }
        let mut key = HeaderValue::try_from(format!("Bearer {}", settings.key)).map_err(|_| StripeConfigError::Key)?;
        key.set_sensitive(true);
        let version = (HeaderName::from_static("stripe-version"), HeaderValue::from_static(API_VERSION));
        let headers = HeaderMap::from_iter([(AUTHORIZATION, key), version]);
        let client = http_client::builder()
            .default_headers(headers)
            .timeout(settings.deadline)
            .connect_timeout(CONNECT_TIMEOUT.min(settings.deadline))
            .build()
            .map_err(StripeConfigError::Client)?;
        let limits = Limits::new(settings.calls_per_second, super::is_test_key(&settings.key));
        let rate_limiter = Arc::new(RateLimiter::new(settings.budget.clone(), limits, settings.deadline));
        let (origin, is_refused) = (url.origin().ascii_serialization(), Default::default());
        Ok(HttpClient {
            client,
            origin,
            account: None,
            rate_limiter,
            is_refused,
            publishable_key: settings.publishable_key.clone(),
            refusals: settings.refusals.clone(),
        })
    }

    pub fn is_for_creator(&self) -> bool {
        self.account.is_some()
    }

    pub fn refusals(&self) -> &Refusals {
        &self.refusals
    }

    /// A client for a creator's account, which shares connections and rate limits with this one.
    pub fn for_account(&self, account_id: &str) -> Self {
        HttpClient { account: Some(account_id.to_owned()), ..self.clone() }
    }

    /// Sends a form with an idempotency key.
    pub async fn post(
        &self,
        endpoint: Endpoint,
        path: &str,
        key: &str,
        form: &[(&str, String)],
    ) -> Result<ApiResponse, GatewayError> {
        let request = self.client.post(format!("{}{path}", self.origin)).header("idempotency-key", key);
        self.interpret(endpoint, self.send(endpoint, request.form(form)).await?).await
    }

    /// Sends JSON about an account to API v2, with an idempotency key.
    pub async fn post_v2(
        &self,
        path: &str,
        key: &str,
        api_key: ApiKey,
        body: &Value,
    ) -> Result<ApiResponse, GatewayError> {
        let mut request = self.client.post(format!("{}{path}", self.origin)).header("idempotency-key", key);
        request = request.header("stripe-version", V2_API_VERSION).header(CONTENT_TYPE, "application/json");
        let publishable_key = self.publishable_key.as_ref().filter(|_| api_key == ApiKey::Publishable);
        if let Some(publishable_key) = publishable_key {
            request = request.bearer_auth(publishable_key);
        }
        let response = self.send(Endpoint::Accounts, request.body(body.to_string())).await?;
        // This says nothing about the secret key, and about payments.
        if publishable_key.is_some() && response.status() == StatusCode::UNAUTHORIZED {
            let code = Some("publishable_key_rejected".to_owned());
            return Ok(ApiResponse::Error(Box::new(ErrorBody { status: 401, code, ..ErrorBody::default() })));
        }
        self.interpret(Endpoint::Accounts, response).await
    }

    /// Whether no other node reads the payment of this event.
    pub async fn claim_event(&self, event_id: &str) -> bool {
        self.rate_limiter.claim_event(event_id).await
    }

    /// A read changes nothing, so its outcome is never unknown.
    pub async fn get(&self, endpoint: Endpoint, path: &str) -> Result<ApiResponse, GatewayError> {
        let read = async {
            let send = || self.send(endpoint, self.client.get(format!("{}{path}", self.origin)));
            let mut response = send().await?;
            // Other programs may use the account too. A webhook that fails here would come again only much later.
            for _ in 0..READ_RETRIES {
                if response.status() == StatusCode::TOO_MANY_REQUESTS && is_brief_and_global(response.headers()) {
                    self.rate_limiter.back_off(endpoint, response.headers()).await;
                    response = send().await?;
                }
            }
            self.interpret(endpoint, response).await
        };
        read.await.map_err(|error| match error {
            GatewayError::Unknown(why) => GatewayError::Unavailable(why),
            other => other,
        })
    }

    async fn send(&self, endpoint: Endpoint, request: RequestBuilder) -> Result<Response, GatewayError> {
        self.rate_limiter.acquire(endpoint).await?;
        let request = match &self.account {
            Some(account_id) => request.header("stripe-account", account_id),
            None => request,
        };
        let response = request.send().await.map_err(|error| transport_error(&error))?;
        Ok(super::self_test::transcript::note(response).await)
    }

    /// Pauses other calls after a 429, unless only the object of this one was locked
    /// (<https://docs.stripe.com/rate-limits#object-lock-timeouts>).
    async fn too_many_requests(&self, endpoint: Endpoint, response: Response) -> GatewayError {
        let status = response.status();
        let headers = response.headers().clone();
        let body = read_body(response).await.unwrap_or_default();

        let code = serde_json::from_slice::<ErrorResponse>(&body).ok().and_then(|body| body.error.code);
        if code.as_deref() != Some("lock_timeout") {
            self.rate_limiter.back_off(endpoint, &headers).await;
        }
        GatewayError::Unavailable(format!("status {status}: {}", excerpt(&body)))
    }

    async fn interpret(&self, endpoint: Endpoint, response: Response) -> Result<ApiResponse, GatewayError> {
        let status = response.status();
        // A card can pay without these reads, so their callers decide.
        let is_withheld = match endpoint {
            Endpoint::Settings => status == StatusCode::FORBIDDEN,
            Endpoint::Card => status == StatusCode::FORBIDDEN || status.is_server_error(),
            _ => false,
        };
        if is_withheld {
            return Ok(ApiResponse::Error(Box::new(ErrorBody { status: status.as_u16(), ..ErrorBody::default() })));
        }
        if status == StatusCode::FORBIDDEN && (self.account.is_some() || matches!(endpoint, Endpoint::Accounts)) {
            // Only the response shows whether the account or a permission of the shop's key is the cause.
            let reason = excerpt(&read_body(response).await.unwrap_or_default());
            tracing::warn!(?endpoint, account_id = self.account, %reason, "Stripe denies access to a creator's account");
            return Err(GatewayError::AccountRefused);
        }
        // Otherwise all payments wait, and Stripe's status page says that all is well.
        let is_refused = matches!(status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN);
        if !self.is_refused[endpoint as usize].swap(is_refused, Ordering::Relaxed) && is_refused {
            tracing::error!(?endpoint, %status, "Stripe refuses the key of this shop, and payments wait");
        }
        if status == StatusCode::UNAUTHORIZED {
            self.refusals.note_key();
        }
        let is_replayed = response.headers().get("idempotent-replayed").is_some_and(|replayed| replayed == "true");
        let describe = |body: &[u8]| format!("status {status}: {}", excerpt(body));
        match status.as_u16() {
            200..=299 => Ok(ApiResponse::Success(read_body(response).await?)),
            // Its body repeats a part of the key, which must not be logged.
            401 => Err(GatewayError::Unavailable(format!("status {status}: Stripe rejects the secret key"))),
            429 => Err(self.too_many_requests(endpoint, response).await),
            403 => Err(GatewayError::Unavailable(describe(&read_body(response).await.unwrap_or_default()))),
            409 => Err(GatewayError::Unknown(describe(&read_body(response).await.unwrap_or_default()))),
            400..=499 => {
                let request_id =
                    response.headers().get("request-id").and_then(|id| id.to_str().ok()).map(str::to_owned);
                let body = read_body(response).await.unwrap_or_default();
                let error = serde_json::from_slice::<ErrorResponse>(&body).map(|body| body.error).unwrap_or_default();
                Ok(ApiResponse::Error(Box::new(ErrorBody { status: status.as_u16(), request_id, ..error })))
            }
            500..=599 if is_replayed => {
                Err(GatewayError::KeySpent(describe(&read_body(response).await.unwrap_or_default())))
            }
            _ => Err(GatewayError::Unknown(describe(&read_body(response).await.unwrap_or_default()))),
        }
    }
}

/// Reads a response body up to the size limit.
async fn read_body(response: Response) -> Result<Vec<u8>, GatewayError> {
    http_response::read_body(response, BODY_MAX).await.map_err(|error| match error {
        BodyError::Transport(error) => transport_error(&error),
        BodyError::TooLong(reason) => GatewayError::Unknown(reason),
    })
}

fn transport_error(error: &reqwest::Error) -> GatewayError {
    let why = error_chain(error);
    if error.is_connect() || error.is_builder() { GatewayError::Unavailable(why) } else { GatewayError::Unknown(why) }
}
