//! Logging, tracing and the records of recent requests.
//!
//! ```text
//!  log message with a request id ──► log_layer ──┐
//!                                                ├──► recent: records of requests that failed ──► livedropctl trace
//!  span of a request ──► span ───────────────────┤
//!                                                └──► otlp: traced requests ──► a collector
//! ```
//!
//! A successful request that is not traced costs nothing here: spans are created afterwards, from the timestamps of its
//! batch, and only when they are needed.

mod log;
mod log_layer;
pub mod otlp;
mod recent;
mod span;
pub mod statsd;

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use livedrop_config::{ConfigErrors, NodeConfig};
use metrics::Counter;
use tokio::sync::mpsc;

pub use log::{abort_on_panic, parse_filter};
pub use recent::{InlineRequestId, RecordKind, TraceRecord};
pub use span::{Kind, Span, TraceContext};

use recent::RecentRecords;

/// Decides what is recorded and where it goes. Cheap to clone; one per process.
#[derive(Clone)]
pub struct Telemetry(Arc<Inner>);

struct Inner {
    recent: RecentRecords,
    /// The exporter of spans; unset without a collector.
    collector: OnceLock<Collector>,
    sample_one_in: u64,
    trust_callers: bool,
    slow_threshold: Duration,
    requests: AtomicU64,
}

struct Collector {
    spans: mpsc::Sender<Span>,
    dropped: Counter,
}

impl Telemetry {
    /// Sets up the log of this process with the settings in `config`. Errors: the filter is invalid.
    ///
    /// Panics when called twice.
    pub fn start(config: &NodeConfig) -> Result<Self, ConfigErrors> {
        let telemetry = Self::new(&config.telemetry);
        log::start(&config.log, log_layer::RequestLogLayer::new(telemetry.clone()))?;
        Ok(telemetry)
    }

    /// Without a process log.
    pub fn new(settings: &livedrop_config::Telemetry) -> Self {
        Telemetry(Arc::new(Inner {
            recent: RecentRecords::new(settings.errors),
            collector: OnceLock::new(),
            sample_one_in: settings.trace_one_in,
            trust_callers: settings.trace_callers,
            slow_threshold: Duration::from_millis(settings.slow_request_ms),
            requests: AtomicU64::new(0),
        }))
    }

    /// Enables tracing and sends spans to `spans`.
    fn set_collector(&self, spans: mpsc::Sender<Span>) {
        let dropped = metrics::counter!("livedrop_trace_spans_dropped_total");
        let _first = self.0.collector.set(Collector { spans, dropped });
    }

    /// Whether to trace a request. `caller_wants` is the sampling decision of the caller, if any.
    pub fn should_sample(&self, caller_wants: Option<bool>) -> bool {
        if self.0.collector.get().is_none() {
            return false;
        }
        match caller_wants.filter(|_| self.0.trust_callers) {
            Some(wants) => wants,
            None => {
                self.0.sample_one_in > 0
                    && self.0.requests.fetch_add(1, Ordering::Relaxed).is_multiple_of(self.0.sample_one_in)
            }
        }
    }

    /// Whether a duration is long enough to be logged.
    pub fn is_slow(&self, took: Duration) -> bool {
        took > self.0.slow_threshold
    }

    /// Whether a rejected request should be recorded. There may be tens of thousands when a drop is sold out.
    pub fn should_record_rejection(&self) -> bool {
        self.0.recent.should_record_rejection()
    }

    /// Records a span. Traced spans are also exported, unless the export queue is full.
    pub fn record(&self, span: Span) {
        self.0.recent.add(span.to_record());
        let Some(collector) = self.0.collector.get().filter(|_| span.context.is_some()) else { return };
        if collector.spans.try_send(span).is_err() {
            collector.dropped.increment(1);
        }
    }

    fn record_log(&self, moment: TraceRecord) {
        self.0.recent.add(moment);
    }

    /// The records of a request on this node, oldest first.
    pub fn records_of(&self, request: &str) -> Vec<TraceRecord> {
        self.0.recent.records_of(request)
    }
}

/// Default settings without a process log, for tests.
pub fn test_telemetry() -> Telemetry {
    let text = "[node]\nid = 1\n[cluster]\nid = \"test\"\nmembers = [{ id = 1, http = \"http://127.0.0.1:8081\", peer = \"127.0.0.1:9091\" }]\n";
    let config = NodeConfig::parse(Some(("test", text)), std::iter::empty(), livedrop_config::Flags::default());
    Telemetry::new(&config.expect("the defaults are valid").telemetry)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn nothing_is_traced_without_a_collector() {
        let telemetry = test_telemetry();
        assert!(!telemetry.should_sample(Some(true)) && !telemetry.should_sample(None));
        let (spans, _collected) = mpsc::channel(1);
        telemetry.set_collector(spans);
        assert!(telemetry.should_sample(Some(true)) && !telemetry.should_sample(Some(false)));
        let picked = (0..1_000).filter(|_| telemetry.should_sample(None)).count();
        assert_eq!(picked, 10, "one in a hundred by default");
    }

    #[tokio::test]
    async fn a_slow_collector_loses_spans_without_blocking() {
        let telemetry = test_telemetry();
        let (spans, mut collected) = mpsc::channel(2);
        telemetry.set_collector(spans);
        for _ in 0..10 {
            let context = TraceContext { trace_id: 7, span_id: 8, parent_id: 0 };
            telemetry.record(
                Span::new(InlineRequestId::new("req_12345678"), "test", Duration::ZERO, Duration::ZERO)
                    .with_context(Some(context)),
            );
        }
        assert!(collected.recv().await.is_some() && collected.recv().await.is_some());
        assert!(collected.try_recv().is_err());
        assert_eq!(telemetry.records_of("req_12345678").len(), 10, "the buffer of recent spans has them anyway");
    }
}
