//! HTTP metrics. Labels are route templates, methods and status classes, so their number is bounded.

use std::sync::OnceLock;
use std::time::Duration;

use http::StatusCode;
use livedrop_telemetry::exposition::DURATION_BOUNDS;
use metrics::{Counter, Histogram};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};

use crate::routes::{Route, RouteTable};

/// How often histogram samples are folded into buckets.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);

/// Installs the metrics recorder and returns the handle to render it.
///
/// # Panics
///
/// If called twice, or outside of a runtime.
pub fn install() -> PrometheusHandle {
    let handle = builder().install_recorder().expect("the recorder is installed once");
    let folded = handle.clone();
    tokio::spawn(async move {
        let mut every = tokio::time::interval(UPKEEP_INTERVAL);
        loop {
            every.tick().await;
            folded.run_upkeep();
        }
    });
    describe();
    livedrop_consensus::tls::describe();
    initialize_counters();
    handle
}

fn builder() -> PrometheusBuilder {
    let seconds = Matcher::Suffix("_seconds".into());
    PrometheusBuilder::new().set_buckets_for_metric(seconds, &DURATION_BOUNDS).expect("the buckets are not empty")
}

fn describe() {
    metrics::describe_counter!("livedrop_http_requests_total", "HTTP responses, by route, method and status class.");
    metrics::describe_histogram!(
        "livedrop_http_request_duration_seconds",
        "Time from the request head to the response, by route and method."
    );
    metrics::describe_gauge!("livedrop_http_requests_in_flight", "HTTP requests in flight.");
    metrics::describe_gauge!("livedrop_http_connections", "Open HTTP connections.");
    metrics::describe_gauge!("livedrop_http_connections_limit", "The most HTTP connections that the node can have.");
    metrics::describe_counter!(
        "livedrop_http_connections_evicted_total",
        "HTTP connections closed to make room for new ones, by state: idle, silent or busy."
    );
    metrics::describe_gauge!(
        "livedrop_http_full",
        "1 if the node has run out of connections or event streams in the last ten seconds."
    );
    metrics::describe_counter!("livedrop_cache_hits_total", "Response bodies served from the cache.");
    metrics::describe_counter!("livedrop_cache_misses_total", "Response bodies that were not in the cache.");
    metrics::describe_counter!("livedrop_cache_evictions_total", "Response bodies evicted from the cache.");
    metrics::describe_gauge!("livedrop_propose_queue_commands", "Commands waiting for a log entry.");
    metrics::describe_counter!("livedrop_propose_refused_total", "Commands rejected because the queue was full.");
    metrics::describe_counter!("livedrop_limits_refused_total", "Requests rejected by a rate limit, by policy.");
    metrics::describe_counter!(
        "livedrop_limits_unanswered_total",
        "Rate limit requests to other nodes without a response in time."
    );
    metrics::describe_counter!(
        "livedrop_sign_ins_held_back_total",
        "Sign-ins rejected after too many wrong passwords."
    );
    metrics::describe_gauge!("livedrop_sign_ins_waiting", "Sign-ins that wait for their password to be checked.");
    metrics::describe_gauge!("livedrop_abuse_reports_open", "Abuse reports that wait for a decision.");
    metrics::describe_gauge!(
        "livedrop_https_renewal_failures",
        "Consecutive failed attempts to get a certificate for the public ports."
    );
    // Alerts name it also in a shop without `[https]`.
    metrics::gauge!("livedrop_https_renewal_failures").set(0);
    metrics_process::Collector::default().describe();
}

/// Initializes counters that alerts watch: `rate` cannot see the first increment of a new series.
fn initialize_counters() {
    let counter = |name: &'static str, label: &'static str, values: &[&'static str]| {
        for value in values {
            metrics::counter!(name, label => *value).increment(0);
        }
    };
    let policies = ["account", "address", "changes", "declines", "guests", "key", "mails", "sign_ins"];
    counter("livedrop_limits_refused_total", "policy", &policies);
    counter("livedrop_event_cuts_total", "reason", &["slow", "gap", "fault", "stalled"]);
    for name in
        ["livedrop_limits_unanswered_total", "livedrop_sign_ins_held_back_total", "livedrop_search_rebuilds_total"]
    {
        metrics::counter!(name).increment(0);
    }
}

/// Collects memory, file descriptors and CPU time of the process.
pub fn collect_process() {
    metrics_process::Collector::default().collect();
}

/// Metric handles by the index of their route, registered on first use.
pub struct HttpMetrics(Vec<RouteMetrics>);

const STATUS_CLASSES: [&str; 4] = ["2xx", "3xx", "4xx", "5xx"];

#[derive(Default)]
struct RouteMetrics {
    duration: OnceLock<Histogram>,
    responses: [OnceLock<Counter>; STATUS_CLASSES.len()],
}

impl HttpMetrics {
    pub fn new(table: &RouteTable) -> Self {
        HttpMetrics(table.routes().iter().map(|_| RouteMetrics::default()).collect())
    }

    pub fn count(&self, route: &Route, status: StatusCode, took: Duration) {
        let handles = &self.0[route.index];
        let new_histogram = || metrics::histogram!("livedrop_http_request_duration_seconds", "route" => route.template, "method" => route.method);
        handles.duration.get_or_init(new_histogram).record(took.as_secs_f64());

        let class = usize::from(status.as_u16() / 100).clamp(2, 5) - 2;
        let new_counter = || {
            metrics::counter!(
                "livedrop_http_requests_total",
                "route" => route.template,
                "method" => route.method,
                "status" => STATUS_CLASSES[class]
            )
        };
        handles.responses[class].get_or_init(new_counter).increment(1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use livedrop_fakes::assert_conventional;

    #[test]
    fn every_described_metric_is_exported_and_named_by_convention() {
        let recorder = builder().build_recorder();
        metrics::with_local_recorder(&recorder, || {
            describe();
            let table = &crate::routes::ROUTES.table;
            let route = table.find(&http::Method::GET, "/v1/orders/ord_1");
            HttpMetrics::new(table).count(&route, StatusCode::OK, Duration::from_millis(3));
            // Set in `server/capacity.rs`, and before each exposition.
            metrics::gauge!("livedrop_http_connections").set(1.0);
            metrics::gauge!("livedrop_http_requests_in_flight").set(1.0);
            metrics::gauge!("livedrop_sign_ins_waiting").set(0.0);
        });
        let text = recorder.handle().render();
        assert_conventional(&text);
        let described = ["requests_total", "request_duration_seconds", "requests_in_flight", "connections"];
        for name in described {
            assert!(text.contains(&format!("# HELP livedrop_http_{name} ")), "{name} is not in:\n{text}");
        }
        let counted = "livedrop_http_requests_total{route=\"/v1/orders/{id}\",method=\"GET\",status=\"2xx\"} 1";
        assert!(text.lines().any(|line| line == counted), "{text}");
    }
}
