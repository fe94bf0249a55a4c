//! Which pages of other sites may read answers (<https://fetch.spec.whatwg.org/#http-cors-protocol>).
//!
//! ```text
//!  public reads without a token ──► every site
//!  requests with an API key ──────► the sites that creators have named
//!  everything else ───────────────► none
//! ```
//!
//! A route declares that its reads are public with `cors_any_origin`.
//!
//! No answer ever allows cookies, so passwords and sessions work on the shop's own pages only.

use http::header::{
    ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS, ACCESS_CONTROL_ALLOW_ORIGIN,
    ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_MAX_AGE, AUTHORIZATION, CACHE_CONTROL, ORIGIN, VARY,
};
use http::{HeaderMap, HeaderValue, Method};
use livedrop_domain::people::accounts;

use crate::AppState;
use crate::auth::ApiKeyToken;
use crate::response::ApiResponse;
use crate::routes::Policy;
use livedrop_consensus::backend::read_state;
use livedrop_consensus::raft::bearer_token;

const ALL: HeaderValue = HeaderValue::from_static("*");
const BY_ORIGIN: HeaderValue = HeaderValue::from_static("Origin");
const METHODS: HeaderValue = HeaderValue::from_static("GET, POST, PUT, PATCH, DELETE");
/// What a page may send and, below, what it may read besides the usual headers.
const SENT: HeaderValue = HeaderValue::from_static(
    "authorization, content-type, idempotency-key, if-match, if-none-match, last-event-id, livedrop-min-index, prefer, \
     x-correlation-id, x-request-id",
);
const READ: HeaderValue =
    HeaderValue::from_static("etag, livedrop-index, location, retry-after, idempotent-replayed, x-request-id");
/// How long a browser remembers what a site may do, in seconds.
const MAX_AGE: HeaderValue = HeaderValue::from_static("600");

/// What decides who may read the answer to a request.
pub struct CrossOrigin {
    /// The site of the page that sent it. Browsers add it.
    origin: Option<HeaderValue>,
    has_token: bool,
    /// Whether the token is an API key. It is `false` without an origin.
    has_key: bool,
}

impl CrossOrigin {
    pub fn of(headers: &HeaderMap) -> CrossOrigin {
        let authorization = headers.get(AUTHORIZATION);
        let origin = headers.get(ORIGIN).cloned();
        // Reading the token takes time, and its kind only matters with an origin.
        let token = authorization.filter(|_| origin.is_some()).and_then(|value| bearer_token(value.to_str().ok()?));
        CrossOrigin {
            origin,
            has_token: authorization.is_some(),
            has_key: token.is_some_and(|token| token.starts_with(ApiKeyToken::PREFIX)),
        }
    }

    /// Sets the headers that let a page of another site read `answer`, if it may.
    pub fn allow(&self, state: &AppState, method: &Method, policy: Policy, answer: &mut HeaderMap) {
        let is_read = [Method::GET, Method::HEAD].contains(method);
        // Caches keep one answer for all who ask, with and without a token.
        let is_shared = || answer.get(CACHE_CONTROL).is_some_and(|caching| caching.as_bytes().starts_with(b"public"));
        if is_read && policy.allows_any_origin && (!self.has_token || is_shared()) {
            answer.insert(ACCESS_CONTROL_ALLOW_ORIGIN, ALL);
            answer.insert(ACCESS_CONTROL_EXPOSE_HEADERS, READ);
        } else if let Some(origin) = self.origin.as_ref().filter(|origin| self.has_key && is_site(state, origin)) {
            answer.insert(ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
            answer.insert(ACCESS_CONTROL_EXPOSE_HEADERS, READ);
            answer.append(VARY, BY_ORIGIN);
        }
    }
}

/// The answer to a browser that asks what a page of another site may send.
pub fn preflight(state: &AppState, headers: &HeaderMap) -> ApiResponse<()> {
    let answer = ApiResponse::no_content().with(VARY, BY_ORIGIN);
    match headers.get(ORIGIN).filter(|origin| is_site(state, origin)) {
        None => answer,
        Some(origin) => answer
            .with(ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone())
            .with(ACCESS_CONTROL_ALLOW_METHODS, METHODS)
            .with(ACCESS_CONTROL_ALLOW_HEADERS, SENT)
            .with(ACCESS_CONTROL_MAX_AGE, MAX_AGE),
    }
}

/// Whether a creator sells on a site.
fn is_site(state: &AppState, origin: &HeaderValue) -> bool {
    let Ok(origin) = origin.to_str() else { return false };
    match read_state(&*state.backend, |view| accounts::is_site(view, origin)) {
        Ok(known) => known.value,
        Err(fault) => {
            tracing::error!(%fault, "could not read the sites of creators");
            false
        }
    }
}
