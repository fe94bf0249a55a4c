//! Decides from its head whether a request is handled. No body is read here, so a refusal comes before `100 Continue`.

use std::net::IpAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use http::request::Parts;
use http::{HeaderMap, HeaderName};
use livedrop_translations::text;
use tokio::sync::SemaphorePermit;

use super::HttpService;
use super::capacity::OnSpareConnection;
use super::head::has_valid_host;
use super::reserve::Place;
use crate::auth::Overloaded;
use crate::error_codes;
use crate::middleware::client_address::subnet;
use crate::problem::{Problem, at_most_bytes};
use crate::routes::{Policy, Wait};

/// Hyper's limit for header fields without an allocation per request.
const HEADERS_MAX: usize = 100;
/// How much of a request head is read beyond our own limit, so that oversized heads are rejected by us and not by the
/// parser.
const SPARE_HEAD_BYTES: usize = 64 << 10;

/// How many requests may open or renew a session at once. When thousands of people come back for an opening, the other
/// requests wait here, so that purchases need not wait behind all of them.
pub const SESSIONS_AT_ONCE: usize = 32;
/// How long a request waits for its turn to open or renew a session.
const SESSION_WAIT_MAX: Duration = Duration::from_secs(20);

/// With more requests in flight than this, the node refuses pages that browsers fetch ahead of a click.
pub const PREFETCH_IN_FLIGHT: usize = 32;
const SEC_PURPOSE: HeaderName = HeaderName::from_static("sec-purpose");

impl HttpService {
    /// Enforces the limits of the head, and refuses what this port does not serve.
    pub(super) fn check_head(&self, parts: &Parts, policy: Policy) -> Result<(), Problem> {
        let Parts { uri, headers, .. } = parts;
        let limits = &self.limits;

        let uri_bytes = uri.path_and_query().map_or(0, |text| text.as_str().len());
        if uri_bytes > limits.uri_bytes {
            return Err(Problem::new(&error_codes::URI_TOO_LONG, at_most_bytes(limits.uri_bytes)));
        }

        // Each field also takes a colon, a space and a line break of two bytes.
        let header_bytes: usize = headers.iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
        if header_bytes > limits.header_bytes {
            return Err(Problem::new(&error_codes::HEADER_TOO_LARGE, at_most_bytes(limits.header_bytes)));
        }
        if headers.len() > HEADERS_MAX {
            return Err(self.too_many_fields());
        }

        if !policy.is_probe && !has_valid_host(parts.version, headers) {
            return Err(Problem::new(&error_codes::BAD_REQUEST, text("detail-host")));
        }
        if self.port.hides(uri.path()) {
            return Err(Problem::new(&error_codes::NOT_FOUND, text("detail-nothing-here")));
        }
        Ok(())
    }

    /// Refuses a request for which the node is too busy. One that is admitted beyond the limit gets a place in the reserve.
    pub(super) fn check_load(&self, parts: &Parts, policy: Policy) -> Result<Option<Place<'_>>, Overloaded> {
        // A refused probe would get a busy node restarted, or its visitors sent to the others.
        if policy.is_probe {
            return Ok(None);
        }

        if stays_long(parts, policy) && parts.extensions.get::<OnSpareConnection>().is_some() {
            return Err(Overloaded);
        }

        // A request that waits for its own client must not take the place of one that can be served.
        let in_flight = self.state.in_flight().saturating_sub(self.waiting_for_client.load(Ordering::Relaxed));
        if in_flight > PREFETCH_IN_FLIGHT && is_prefetch(&parts.headers) {
            return Err(Overloaded);
        }

        // The first comparison spares most requests the reads of three more shared counters.
        let limit = self.limits.in_flight;
        if in_flight > limit && in_flight.saturating_sub(self.waiting_to_sign_in()) > limit {
            return self.reserve.enter(parts.uri.path()).map(Some);
        }
        Ok(None)
    }

    /// The requests in flight that wait in line to sign in. They use no CPU, and must not keep others from buying.
    fn waiting_to_sign_in(&self) -> usize {
        let page_sign_ins = self.state.0.page_sign_ins.load(Ordering::Relaxed);
        let for_sessions = self.waiting_for_session.load(Ordering::Relaxed);
        let for_passwords = self.state.auth.passwords.waiting().saturating_sub(page_sign_ins);
        for_passwords + for_sessions
    }

    /// Waits until this request may open or renew a session. Returns `None` at once for all other requests, including
    /// those that check a password, which have a queue of their own.
    pub(super) async fn session_slot(&self, policy: Policy) -> Result<Option<SemaphorePermit<'_>>, Problem> {
        if policy.wait != Wait::SessionQueue {
            return Ok(None);
        }

        let _waiting = InFlightGuard::enter(&self.waiting_for_session);
        let acquired = tokio::time::timeout(SESSION_WAIT_MAX, self.session_slots.acquire()).await;
        let slot = acquired.map_err(|_| Overloaded)?;
        Ok(slot.ok())
    }

    /// How many bytes of a request head are read at most.
    pub(super) fn readable_head_bytes(&self) -> usize {
        self.limits.uri_bytes + self.limits.header_bytes + SPARE_HEAD_BYTES
    }

    /// The address towards which a connection from `peer` counts; `None` for a proxy, and without rate limits.
    pub(super) fn limited_address(&self, peer: IpAddr) -> Option<IpAddr> {
        if self.rate_limiter.is_some() { self.network_of(peer) } else { None }
    }

    /// The network of a connection from `peer`; `None` for a trusted proxy, which stands for many.
    pub(super) fn network_of(&self, peer: IpAddr) -> Option<IpAddr> {
        if self.limits.proxies.trusts(peer.to_canonical()) { None } else { Some(subnet(peer)) }
    }

    pub(super) fn too_many_fields(&self) -> Problem {
        let detail = format!("At most {} bytes, in at most {HEADERS_MAX} fields.", self.limits.header_bytes);
        Problem::new(&error_codes::HEADER_TOO_LARGE, detail)
    }
}

/// Counts a request until it is dropped.
pub(crate) struct InFlightGuard<'a>(&'a AtomicUsize);

impl<'a> InFlightGuard<'a> {
    pub(crate) fn enter(count: &'a AtomicUsize) -> Self {
        count.fetch_add(1, Ordering::Relaxed);
        InFlightGuard(count)
    }
}

impl Drop for InFlightGuard<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Whether a request may keep its connection for minutes. The queue for sessions moves quickly, and buyers are in it.
fn stays_long(parts: &Parts, policy: Policy) -> bool {
    let waits = policy.wait != Wait::SessionQueue && policy.wait.is_expected(parts.uri.query());
    waits || policy.is_event_stream
}

/// Whether a browser fetches a page before it is asked for, because the pointer rests on a link.
fn is_prefetch(headers: &HeaderMap) -> bool {
    headers.get(SEC_PURPOSE).is_some_and(|purpose| purpose.as_bytes().starts_with(b"prefetch"))
}
