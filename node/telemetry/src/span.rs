//! A finished span of a request.

use std::borrow::Cow;
use std::time::Duration;

use super::recent::{InlineRequestId, RecordKind, TraceRecord};

/// The position of a span in its trace (W3C Trace Context).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TraceContext {
    pub trace_id: u128,
    /// Never 0.
    pub span_id: u64,
    /// The parent span; 0 for the root.
    pub parent_id: u64,
}

impl TraceContext {
    /// The context of a new child span.
    pub fn child(self) -> Self {
        TraceContext { trace_id: self.trace_id, span_id: random_span_id(), parent_id: self.span_id }
    }

    /// The context of a new root span.
    pub fn root() -> Self {
        let trace = u128::from(random_span_id()) << 64 | u128::from(random_span_id());
        TraceContext { trace_id: trace, span_id: random_span_id(), parent_id: 0 }
    }
}

/// A random span id; never 0.
///
/// # Panics
///
/// When the system provides no random bytes.
fn random_span_id() -> u64 {
    getrandom::u64().expect("the system provides random bytes").max(1)
}

/// The kind of a span, as in OpenTelemetry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Handles a request from another process.
    Server,
    /// Waits for another process.
    Client,
    Internal,
}

/// A finished span of a request.
#[derive(Debug, Clone)]
pub struct Span {
    pub request_id: InlineRequestId,
    pub name: Cow<'static, str>,
    pub kind: Kind,
    /// `None` when the request is recorded but not traced.
    pub context: Option<TraceContext>,
    /// Since the epoch.
    pub started_at: Duration,
    pub duration: Duration,
    pub failed: bool,
    pub attributes: Vec<(&'static str, String)>,
    /// Links to the spans of other requests that share this one.
    pub links: Vec<TraceContext>,
}

impl Span {
    /// `began` is the time since the epoch.
    pub fn new(request: InlineRequestId, name: impl Into<Cow<'static, str>>, began: Duration, took: Duration) -> Self {
        Span {
            request_id: request,
            name: name.into(),
            kind: Kind::Internal,
            context: None,
            started_at: began,
            duration: took,
            failed: false,
            attributes: Vec::new(),
            links: Vec::new(),
        }
    }

    pub fn with_kind(mut self, kind: Kind) -> Self {
        self.kind = kind;
        self
    }

    pub fn with_context(mut self, context: Option<TraceContext>) -> Self {
        self.context = context;
        self
    }

    pub fn failed(mut self, failed: bool) -> Self {
        self.failed = failed;
        self
    }

    pub fn with_attribute(mut self, key: &'static str, value: impl ToString) -> Self {
        self.attributes.push((key, value.to_string()));
        self
    }

    pub fn with_links(mut self, links: Vec<TraceContext>) -> Self {
        self.links = links;
        self
    }

    /// The record for the buffer of recent requests.
    pub(super) fn to_record(&self) -> TraceRecord {
        TraceRecord {
            at_micros: self.started_at.as_micros() as u64,
            request_id: self.request_id,
            context: self.context,
            kind: RecordKind::Span {
                name: self.name.clone(),
                took_micros: self.duration.as_micros() as u64,
                failed: self.failed,
            },
            details: self.attributes.iter().map(|(key, value)| (Cow::Borrowed(*key), value.clone())).collect(),
        }
    }
}
