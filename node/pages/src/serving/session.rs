//! Browser sessions: an access and a refresh token in one cookie, renewed before the access token expires.
//!
//! A refresh token is valid once, and reusing it closes the session. Browsers send several requests at once, so all
//! requests with the same tokens get the same new ones: on this node from memory, and on other nodes from the API,
//! which recognises the idempotency key.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use http::{HeaderMap, HeaderValue};
use jiff::Timestamp;
use livedrop_proto::rest::accounts::{Refresh, Session};
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::{Component, Meter};
use tokio::sync::OnceCell;

use crate::Settings;
use crate::api::ApiClient;
use crate::serving::cookies::{CookieJar, SESSION_COOKIE};
use crate::serving::error_page::PageError;

/// Tokens are renewed when the access token is valid for less than this, so that concurrent requests can still use it.
const REFRESH_EARLY_S: i64 = 300;
/// How long the new tokens are given to requests that come with the old ones.
const REUSE_WINDOW: Duration = Duration::from_secs(60);
/// Twice what a refresh token has. They are remembered before the cluster has checked them, so a visitor could fill the
/// memory with longer ones.
const REFRESH_TOKEN_MAX: usize = 128;
/// Twice what an access token has.
const ACCESS_TOKEN_MAX: usize = 1_024;
/// Separates the parts of the cookie, and occurs in none of them.
const SEPARATOR: char = '~';

/// The tokens of a signed-in browser.
#[derive(Clone, PartialEq, Eq)]
pub struct Tokens {
    pub access: String,
    pub refresh: String,
    /// When the access token expires, in seconds since 1970. A browser that changes it only harms itself.
    expires_s: i64,
}

impl Tokens {
    pub fn new(session: &Session, now: Timestamp) -> Self {
        let expires_s = now.as_second().saturating_add_unsigned(session.expires_in);
        Tokens { access: session.access_token.clone(), refresh: session.refresh_token.clone(), expires_s }
    }

    pub fn from_cookie(jar: CookieJar, headers: &HeaderMap) -> Option<Self> {
        jar.read(headers, SESSION_COOKIE).and_then(Tokens::parse)
    }

    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split(SEPARATOR);
        let (expires, access, refresh) = (parts.next()?, parts.next()?, parts.next()?);
        // The text may come from an address that the visitor has made up, and becomes a cookie.
        // Counting has no early exit, so it checks many bytes at once.
        let unfit = text.bytes().filter(|letter| !letter.is_ascii_graphic() | (*letter == b';')).count();
        if access.len() > ACCESS_TOKEN_MAX || refresh.len() > REFRESH_TOKEN_MAX || unfit > 0 {
            return None;
        }
        Some(Tokens { access: access.to_owned(), refresh: refresh.to_owned(), expires_s: expires.parse().ok()? })
    }

    /// The browser keeps it for as long as the cluster keeps an unused session.
    pub fn to_cookie(&self, jar: CookieJar, settings: &Settings) -> HeaderValue {
        jar.set(SESSION_COOKIE, &self.to_text(), Some(settings.session_s))
    }

    pub fn to_text(&self) -> String {
        let Tokens { access, refresh, expires_s } = self;
        format!("{expires_s}{SEPARATOR}{access}{SEPARATOR}{refresh}")
    }

    /// The same tokens, to be renewed at once.
    pub fn expired(self) -> Self {
        Tokens { expires_s: 0, ..self }
    }

    fn remaining_s(&self, now: Timestamp) -> i64 {
        self.expires_s - now.as_second()
    }
}

/// The access token and the refresh token in the cookie of a request. Neither is verified.
pub fn session_tokens(headers: &HeaderMap) -> Option<(String, String)> {
    Tokens::from_cookie(CookieJar::for_request(headers), headers).map(|tokens| (tokens.access, tokens.refresh))
}

/// The result of checking a session.
pub enum RefreshOutcome {
    Unchanged,
    /// The browser must be sent the new tokens.
    Renewed(Tokens),
    Ended,
}

/// Renewals that are in progress or recent.
#[derive(Default)]
pub struct SessionRefresher(Mutex<Renewals>);

#[derive(Default)]
struct Renewals {
    /// The results, by the refresh token that they replace.
    by_token: HashMap<Arc<str>, Arc<OnceCell<NextTokens>>>,
    /// The same tokens in order, and when each renewal started. Before a drop thousands of sessions are renewed within
    /// seconds, so only the ends of this list are touched.
    started: VecDeque<(Instant, Arc<str>)>,
}

/// `None` when the session had ended.
type NextTokens = Option<Tokens>;

impl SessionRefresher {
    /// Renews tokens that have expired, and with `renews_early` those that expire soon. That is not for requests whose
    /// responses may be cached, and so must not set cookies.
    ///
    /// Errors: the access token has expired, and the cluster does not respond.
    pub async fn refresh_if_due(
        &self,
        api: &ApiClient,
        tokens: &Tokens,
        now: Timestamp,
        renews_early: bool,
    ) -> Result<RefreshOutcome, PageError> {
        let remaining_s = tokens.remaining_s(now);
        if remaining_s > if renews_early { REFRESH_EARLY_S } else { 0 } {
            return Ok(RefreshOutcome::Unchanged);
        }
        let next = self.pending_renewal(tokens);
        let (api, refresh_token) = (api.clone(), tokens.refresh.clone());
        // A separate task: if it were cancelled together with its request, the new tokens would be lost.
        let exchange = tokio::spawn(
            async move {
                next.get_or_try_init(|| async {
                    // The refresh token is its own idempotency key, so that all nodes return the same tokens.
                    let refresh = Refresh { refresh_token: refresh_token.clone() };
                    let call = api.request(op::RefreshSession::new(refresh)).idempotency_key(&refresh_token);
                    match call.send().await {
                        Ok(session) => Ok(Some(Tokens::new(&session, now))),
                        Err(PageError::Refused(problem)) if problem.status < 500 => Ok(None),
                        Err(error) => Err(error),
                    }
                })
                .await
                .cloned()
            }
            .metered(Component::Accounts),
        );
        match exchange.await.map_err(|error| PageError::Internal(error.to_string()))? {
            Ok(Some(next)) => Ok(RefreshOutcome::Renewed(next)),
            Ok(None) => Ok(RefreshOutcome::Ended),
            Err(_) if remaining_s > 0 => Ok(RefreshOutcome::Unchanged),
            Err(error) => Err(error),
        }
    }

    fn pending_renewal(&self, tokens: &Tokens) -> Arc<OnceCell<NextTokens>> {
        let mut renewals = self.0.lock().expect("no panic while locked");
        let (Renewals { by_token, started }, now) = (&mut *renewals, Instant::now());
        while started.front().is_some_and(|(since, _)| now.duration_since(*since) >= REUSE_WINDOW) {
            if let Some((_, old)) = started.pop_front() {
                by_token.remove(&old);
            }
        }
        if let Some(known) = by_token.get(tokens.refresh.as_str()) {
            return known.clone();
        }
        let (token, next) = (Arc::<str>::from(tokens.refresh.as_str()), Arc::default());
        started.push_back((now, token.clone()));
        by_token.insert(token, Arc::clone(&next));
        next
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cookies_with_endless_refresh_tokens_are_ignored() {
        let parse = |length| Tokens::parse(&format!("0~access~{}", "x".repeat(length)));
        assert!(parse(67).is_some(), "as long as a real one");
        assert!(parse(15_000).is_none());
    }

    #[test]
    fn tokens_that_fit_into_no_cookie_are_ignored() {
        assert!(Tokens::parse("0~a.b-c_d~rt_1").is_some());
        for text in ["0~a\n~rt_1", "0~a~rt_1\0", "0~a; Domain=shop.example~rt_1", "0~ä~rt_1"] {
            assert!(Tokens::parse(text).is_none(), "{text:?}");
        }
    }
}
