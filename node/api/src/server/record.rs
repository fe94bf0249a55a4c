//! Records a request that was answered: in the metrics, the log, its trace and the list of errors.

use std::time::Duration;

use http::{Method, StatusCode};
use livedrop_domain::DropId;
use livedrop_telemetry::figures::{RouteName, Served};
use livedrop_telemetry::{
    ErrorReport, InlineRequestId, Kind, LogBudget, Noted, Purchase, PurchaseResult, Span, UNLISTED, clock,
};

use super::HttpService;
use crate::context::{RequestId, Traceparent};
use crate::routes::{Route, Wait};

/// In a crowd all requests are slow together, and a line for each would make them slower.
static SLOW_REQUESTS: LogBudget = LogBudget::per_second(100);

/// A request with its result.
pub(super) struct CompletedRequest<'a> {
    pub method: &'a Method,
    pub route: &'a Route,
    pub request_id: &'a RequestId,
    pub trace: Option<Traceparent>,
    pub status: StatusCode,
    /// The error code of the response.
    pub code: Option<&'static str>,
    pub took: Duration,
    pub is_wait_expected: bool,
    pub noted: Noted,
}

impl CompletedRequest<'_> {
    /// A probe that says "not ready" has worked.
    fn has_failed(&self) -> bool {
        !self.route.policy.is_probe && (self.status.is_server_error() || self.noted.failure.is_some())
    }

    fn purchase(&self) -> Option<Purchase> {
        if self.noted.purchase.is_some() || !self.route.policy.is_purchase {
            return self.noted.purchase;
        }
        let was_turned_away = self.has_failed() || self.status == StatusCode::TOO_MANY_REQUESTS;
        was_turned_away.then_some(Purchase { drop_id: None, result: PurchaseResult::Failed })
    }
}

impl HttpService {
    pub(super) fn record(&self, request: &CompletedRequest<'_>) {
        let route = request.route;
        self.metrics.count(route, request.status, request.took);
        self.log(request);
        if route.policy.is_probe {
            return;
        }

        let has_failed = request.has_failed();
        let purchase = request.purchase();
        self.state.telemetry.figures().count_request(&Served {
            component: route.component,
            route: RouteName { index: route.index, method: route.method, template: route.template },
            took: request.took,
            waits_by_design: request.is_wait_expected && route.policy.wait == Wait::LongPoll,
            has_failed,
            purchase: purchase.map(|purchase| purchase.result),
        });
        if has_failed && !request.noted.is_listed {
            self.list_error(request);
        }

        // There may be tens of thousands of rejections when a drop is sold out, so only some of them are kept.
        let is_rejected = request.code.is_some() || purchase.is_some_and(|it| it.result != PurchaseResult::Reserved);
        let is_always_kept = has_failed || request.noted.is_listed || request.request_id.span.is_some();
        if is_always_kept || is_rejected && self.state.telemetry.should_record_rejection() {
            self.record_span(request);
        }
    }

    fn log(&self, request: &CompletedRequest<'_>) {
        let CompletedRequest { method, request_id, took, .. } = *request;
        let route = request.route.template;
        let component = request.route.component.name();
        let ms = took.as_micros() as f64 / 1_000.0;
        let status = request.status.as_u16();
        let trace_id = request.trace.map(|trace| tracing::field::display(format!("{:032x}", trace.id)));
        let is_unexpectedly_slow = self.state.telemetry.is_slow(took) && !request.is_wait_expected;

        if status == 500 {
            tracing::error!(name: UNLISTED, %request_id, trace_id, component, %method, route, status, ms, "answered");
        } else if request.has_failed() || (is_unexpectedly_slow && SLOW_REQUESTS.admits()) {
            tracing::warn!(name: UNLISTED, %request_id, trace_id, component, %method, route, status, ms, "answered");
        } else {
            tracing::debug!(%request_id, trace_id, component, %method, route, status, ms, "answered");
        }
    }

    fn list_error(&self, request: &CompletedRequest<'_>) {
        let (message, reason) = match &request.noted.failure {
            Some(failure) => (failure.title, failure.detail.clone()),
            None => ("A request failed", format!("status {}", request.status)),
        };
        self.state.telemetry.record_error(&ErrorReport {
            component: request.route.component,
            message,
            reason: &reason,
            correlation_id: request.request_id.as_str(),
        });
    }

    fn record_span(&self, request: &CompletedRequest<'_>) {
        let began = clock::since_epoch().saturating_sub(request.took);
        let name = format!("{} {}", request.method, request.route.template);
        let mut span = Span::new(InlineRequestId::new(request.request_id.as_str()), name, began, request.took)
            .with_kind(Kind::Server)
            .with_context(request.request_id.span)
            .failed(request.has_failed())
            .with_attribute("component", request.route.component.name())
            .with_attribute("http.response.status_code", request.status.as_u16());

        let failure = request.noted.failure.as_deref();
        if let Some(code) = failure.map(|failure| failure.code).or(request.code) {
            span = span.with_attribute("error.type", code);
        }
        if let Some(failure) = failure {
            span = span.with_attribute("error.message", &failure.detail);
        }
        if let Some(Purchase { drop_id, result }) = request.purchase() {
            span = span.with_attribute("purchase", result.name());
            if let Some(drop_id) = drop_id {
                span = span.with_attribute("drop_id", DropId::from_bytes(drop_id));
            }
        }
        self.state.telemetry.record(span);
    }
}
