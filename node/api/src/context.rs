//! Request metadata: request id, body, client address and trace.

use std::borrow::Cow;
use std::convert::Infallible;
use std::fmt;
use std::net::IpAddr;

use axum::extract::FromRequestParts;
use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, HeaderName, HeaderValue};
use livedrop_domain::Timestamp;

use super::ids;
use super::response::REQUEST_ID;
use crate::auth::{Identity, KnownCaller};
use livedrop_telemetry::{Telemetry, TraceContext};

pub const TRACEPARENT: HeaderName = HeaderName::from_static("traceparent");
/// What many clients and gateways send instead of `X-Request-Id`.
pub const CORRELATION_ID: HeaderName = HeaderName::from_static("x-correlation-id");

/// Request extension set by [`HttpService`](super::HttpService) for the routes.
#[derive(Clone)]
pub struct Context {
    pub request_id: RequestId,
    pub body: Bytes,
    /// The client address, as reported by trusted proxies.
    pub client: IpAddr,
    /// The caller, if this node had verified the token before. [`Caller`](super::middleware::identity::Caller)
    /// checks that the session was not closed meanwhile.
    pub caller: Option<KnownCaller>,
    /// When the request arrived, by this node's clock.
    pub arrived_at: Timestamp,
}

impl Context {
    /// This request as if the buyer had sent it, if a server sends it for them and has named their address. Shares and
    /// the limits on declines and guessed codes count this client. Rate limits count the real one.
    pub fn of_buyer(&self, buyer: &Identity) -> Cow<'_, Context> {
        match buyer.customer.ip_address {
            Some(client) => Cow::Owned(Context { client, ..self.clone() }),
            None => Cow::Borrowed(self),
        }
    }
}

impl<S: Sync> FromRequestParts<S> for Context {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(parts.extensions.get::<Context>().cloned().expect("HttpService adds the context"))
    }
}

/// Identifies a request in logs, errors and log entries.
#[derive(Clone)]
pub struct RequestId {
    value: HeaderValue,
    /// Whether it came as `X-Correlation-Id`, in which case the response has that header too.
    pub is_correlation_id: bool,
    /// The span of this request, if it is traced.
    pub span: Option<TraceContext>,
}

impl RequestId {
    /// The client's request id or else its correlation id, if it matches `[A-Za-z0-9_-]{8,64}`. Otherwise a new one.
    pub fn from_headers(headers: &HeaderMap) -> Self {
        let well_formed = |value: &&HeaderValue| {
            let allowed = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-');
            (8..=64).contains(&value.len()) && value.as_bytes().iter().all(allowed)
        };
        if let Some(received) = headers.get(REQUEST_ID).filter(well_formed) {
            return RequestId { value: received.clone(), is_correlation_id: false, span: None };
        }
        match headers.get(CORRELATION_ID).filter(well_formed) {
            Some(received) => RequestId { value: received.clone(), is_correlation_id: true, span: None },
            None => {
                let generated = Bytes::from(ids::request_id());
                let name = HeaderValue::from_maybe_shared(generated).expect("generated ids are visible ASCII");
                RequestId { value: name, is_correlation_id: false, span: None }
            }
        }
    }

    pub fn as_str(&self) -> &str {
        self.value.to_str().expect("only visible ASCII is accepted")
    }

    pub fn header(&self) -> HeaderValue {
        self.value.clone()
    }
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// The `traceparent` of a request (W3C Trace Context).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Traceparent {
    pub id: u128,
    /// Our span, new for each request.
    pub span: u64,
    /// The client's span; 0 if the trace starts here.
    parent: u64,
    flags: u8,
}

/// The client has sampled the trace.
const SAMPLED: u8 = 1;

impl Traceparent {
    /// Returns `None` if there is no `traceparent` or it is malformed, in which case the standard says to ignore it.
    pub fn from_headers(headers: &HeaderMap) -> Option<Self> {
        let text = headers.get(TRACEPARENT)?.to_str().ok()?;
        let mut parts = text.split('-');
        let (version, id, parent, flags) = (parts.next()?, parts.next()?, parts.next()?, parts.next()?);
        let hex = |text: &str, digits: usize| {
            let lower = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
            (text.len() == digits && text.bytes().all(lower)).then(|| u128::from_str_radix(text, 16).ok()).flatten()
        };
        // Later versions may append fields; version ff is invalid.
        let version = hex(version, 2).filter(|version| *version != 0xff)?;
        if version == 0 && parts.next().is_some() {
            return None;
        }
        let id = hex(id, 32).filter(|id| *id != 0)?;
        let parent = hex(parent, 16).filter(|parent| *parent != 0)? as u64;
        Some(Traceparent { id, span: ids::span(), parent, flags: hex(flags, 2)? as u8 })
    }

    /// The trace to send back, and the trace context to record spans with if this node samples the request.
    pub fn start(headers: &HeaderMap, telemetry: &Telemetry) -> (Option<Self>, Option<TraceContext>) {
        let received = Self::from_headers(headers);
        if !telemetry.should_sample(received.map(|trace| trace.flags & SAMPLED != 0)) {
            return (received, None);
        }
        let place = match received {
            Some(Traceparent { id, span, parent, .. }) => {
                TraceContext { trace_id: id, span_id: span, parent_id: parent }
            }
            None => TraceContext::root(),
        };
        let flags = received.map_or(0, |trace| trace.flags) | SAMPLED;
        (Some(Traceparent { id: place.trace_id, span: place.span_id, parent: place.parent_id, flags }), Some(place))
    }

    pub fn header(&self) -> HeaderValue {
        let text = format!("00-{:032x}-{:016x}-{:02x}", self.id, self.span, self.flags);
        HeaderValue::try_from(text).expect("a valid header value")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(name: HeaderName, value: &str) -> HeaderMap {
        HeaderMap::from_iter([(name, HeaderValue::from_bytes(value.as_bytes()).expect("a valid header"))])
    }

    #[test]
    fn a_well_formed_request_id_of_the_client_is_kept() {
        let kept = "caller_made-0001";
        assert_eq!(RequestId::from_headers(&headers(REQUEST_ID, kept)).as_str(), kept);
        for wrong in ["short", "with space", "semi;colon", &"x".repeat(65), ""] {
            let generated = RequestId::from_headers(&headers(REQUEST_ID, wrong));
            assert!(generated.as_str().starts_with("req_") && generated.as_str().len() == 30, "{wrong}");
        }
    }

    #[test]
    fn a_correlation_id_stands_in_for_a_missing_request_id() {
        let mut sent = headers(CORRELATION_ID, "from-the-gateway");
        assert_eq!(RequestId::from_headers(&sent).as_str(), "from-the-gateway");
        sent.extend(headers(REQUEST_ID, "from-the-client"));
        assert_eq!(RequestId::from_headers(&sent).as_str(), "from-the-client");
        assert!(!RequestId::from_headers(&headers(CORRELATION_ID, "with space")).is_correlation_id);
    }

    #[test]
    fn a_trace_continues_with_a_new_span() {
        let received = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        let trace = Traceparent::from_headers(&headers(TRACEPARENT, received)).expect("the input is well-formed");
        let sent = trace.header();
        let sent = sent.to_str().expect("it is ASCII");
        assert!(sent.starts_with("00-4bf92f3577b34da6a3ce929d0e0e4736-") && sent.ends_with("-01"));
        assert!(!sent.contains("00f067aa0ba902b7"));
    }

    #[test]
    fn a_malformed_trace_is_ignored() {
        for wrong in [
            "",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7",
            "00-00000000000000000000000000000000-00f067aa0ba902b7-01",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-0000000000000000-01",
            "00-4BF92F3577B34DA6A3CE929D0E0E4736-00f067aa0ba902b7-01",
            "ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
            "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01-more",
            "00-+bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01",
        ] {
            assert_eq!(Traceparent::from_headers(&headers(TRACEPARENT, wrong)), None, "{wrong}");
        }
    }
}
