//! What a node records about itself: its log, traces, the load of each service, and recent errors.
//!
//! ```text
//!  span of a request ──► span ──┬──► otlp: traced requests ──► a collector
//!                               └──► recent: records of requests that failed ────────────┐
//!  log message ──► log ──┬───────────┘                                                   ├──► livedropctl trace
//!                        ├──► problems: of an order, email or event ◄──► other nodes ────┘
//!                        └──► errors: grouped by cause ──┐
//!  request, task ──► load, figures: the last hour ───────┴──► other nodes ──► peers ──► the pages Now and Errors
//! ```
//!
//! A successful request that is not traced is only counted: spans are created afterwards, from the timestamps of its
//! batch, and only when they are needed. Nothing here passes through the Raft log, so all of it works without a leader.

mod causes;
pub mod clock;
mod component;
mod errors;
pub mod exposition;
pub mod figures;
pub mod load;
mod log;
pub mod otlp;
pub mod peers;
mod problems;
mod recent;
mod request_notes;
mod span;
pub mod statsd;

use std::borrow::Cow;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use livedrop_config::{ConfigErrors, NodeConfig};
use livedrop_proto::watch as pb;
use metrics::Counter;
use tokio::sync::{Notify, mpsc};
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{Layer, Registry};

pub use causes::{Cause, RECORDED_BY};
pub use component::Component;
pub use errors::ErrorReport;
pub use load::{Meter, spawn_blocking};
pub use log::{FREQUENT, LogBudget, UNLISTED, parse_filter};
pub use problems::{EVENT_FIELD, MAIL_FIELD, ORDER_FIELD};
pub use recent::{InlineRequestId, RecordKind, TraceRecord};
pub use request_notes::{Failure, Noted, Purchase, PurchaseResult, RequestNotes};
pub use span::{Kind, Span, TraceContext};

use errors::ErrorList;
use exposition::Exposition;
use figures::Figures;
use peers::Peers;
use problems::{Origin, Problems};
use recent::RecentRecords;

/// The leader can meet a problem before the handler of the request has resumed, and noted which order it concerns.
const ORIGIN_DELAY: Duration = Duration::from_millis(100);

/// Decides what is recorded and where it goes. Cheap to clone; one per process.
#[derive(Clone)]
pub struct Telemetry(Arc<Inner>);

struct Inner {
    node_id: u64,
    /// Tells the other nodes that this one has restarted.
    run: u64,
    output: log::Output,
    figures: Figures,
    errors: Mutex<ErrorList>,
    peers: Mutex<Peers>,
    recent: RecentRecords,
    problems: Mutex<Problems>,
    problem_added: Notify,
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
    /// Sets up the log of this process with the settings in `config`, and makes any panic abort it. `repeats` leaves out
    /// what libraries log too often. Errors: the filter is invalid.
    ///
    /// Panics when called twice.
    pub fn start(config: &NodeConfig, repeats: impl Layer<Registry> + Send + Sync) -> Result<Self, ConfigErrors> {
        let telemetry = Self::new(config.node.id, &config.telemetry);
        log::subscriber(&config.log, repeats, &telemetry)?.init();
        telemetry.0.output.start(std::io::stderr());
        log::abort_on_panic(telemetry.0.output.clone());
        Ok(telemetry)
    }

    /// Without a process log.
    pub fn new(node_id: u64, settings: &livedrop_config::Telemetry) -> Self {
        Telemetry(Arc::new(Inner {
            node_id,
            run: getrandom::u64().expect("the system provides random bytes"),
            output: log::Output::default(),
            figures: Figures::default(),
            errors: Mutex::default(),
            peers: Mutex::default(),
            recent: RecentRecords::new(settings.errors),
            problems: Mutex::new(Problems::new(settings.errors)),
            problem_added: Notify::new(),
            collector: OnceLock::new(),
            sample_one_in: settings.trace_one_in,
            trust_callers: settings.trace_callers,
            slow_threshold: Duration::from_millis(settings.slow_request_ms),
            requests: AtomicU64::new(0),
        }))
    }

    /// Waits briefly until the log is written, as the process must before it ends.
    pub fn flush_log(&self) {
        self.0.output.flush();
    }

    pub fn figures(&self) -> &Figures {
        &self.0.figures
    }

    pub fn peers(&self) -> MutexGuard<'_, Peers> {
        self.0.peers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn errors(&self) -> MutexGuard<'_, ErrorList> {
        self.0.errors.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Lists an error, and returns a number that identifies its cause. The log does that for its warnings and errors.
    pub fn record_error(&self, report: &ErrorReport<'_>) -> u64 {
        self.0.figures.count_error(report.component);

        let mut errors = self.errors();
        let group = errors.record(report, clock::since_epoch().as_micros() as u64);
        let mut cause = DefaultHasher::new();
        (&group.message, &group.reason_key).hash(&mut cause);
        cause.finish()
    }

    /// The figures and errors of this node that another one lacks.
    pub fn report(&self, request: &pb::ReportRequest) -> pb::ReportResponse {
        let known = if request.run == self.0.run { *request } else { pb::ReportRequest::default() };
        let periods = self.0.figures.with_history(|history| history.after(known.after_period));

        let now_micros = clock::since_epoch().as_micros() as u64;
        let errors = self.errors();
        let changed = errors.recent(now_micros).filter(|group| group.revision > known.after_revision);
        pb::ReportResponse { run: self.0.run, periods, errors: changed.cloned().collect() }
    }

    /// Adds the metrics that are kept here.
    pub fn collect(&self, to: &mut Exposition) {
        self.0.figures.export(to);
        to.counter(
            "livedrop_log_lines_dropped_total",
            "Log lines that were dropped because nothing read standard error.",
            self.0.output.dropped_lines() as f64,
        );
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
        self.export(span);
    }

    fn export(&self, span: Span) {
        let Some(collector) = self.0.collector.get().filter(|_| span.context.is_some()) else { return };
        if collector.spans.try_send(span).is_err() {
            collector.dropped.increment(1);
        }
    }

    fn record_log(&self, moment: TraceRecord) {
        self.0.recent.add(moment);
    }

    fn problems(&self) -> MutexGuard<'_, Problems> {
        self.0.problems.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records a problem of background work. It is exported whether or not its request was sampled.
    fn record_problem(&self, problem: TraceRecord) {
        if let RecordKind::Log { message, .. } = &problem.kind
            && self.0.collector.get().is_some()
        {
            let context = problem.context.map_or_else(TraceContext::root, TraceContext::child);
            let at = Duration::from_micros(problem.at_micros);
            let mut span = Span::new(problem.request_id, message.clone(), at, Duration::ZERO);
            for (name, value) in &problem.details {
                if let Cow::Borrowed(name) = name {
                    span = span.with_attribute(name, value);
                }
            }
            self.export(span.with_context(Some(context)).failed(true));
        }
        self.problems().add_own(problem);
        self.0.problem_added.notify_one();
    }

    /// Keeps a problem of another node.
    pub fn add_copy(&self, problem: TraceRecord) {
        self.problems().add(problem);
        self.0.problem_added.notify_one();
    }

    /// This node's problems after the one of this time.
    pub fn problems_after(&self, at_micros: u64) -> Vec<TraceRecord> {
        self.problems().own_after(at_micros)
    }

    /// Remembers that a request has begun background work. `field` is [`ORDER_FIELD`] or [`MAIL_FIELD`].
    pub fn record_origin(&self, request: &str, context: Option<TraceContext>, field: &'static str, work_id: String) {
        // The work may have ended by now, but a trace must show the request before it.
        let age = RequestNotes::current().map_or(Duration::ZERO, |notes| notes.arrived_at().elapsed());
        let at_micros = clock::since_epoch().saturating_sub(age).as_micros() as u64;
        let request_id = InlineRequestId::new(request);
        self.problems().add_origin(Origin { at_micros, request_id, context, field, work_id, is_reported: [false; 3] });
    }

    /// Logs problems again under the ids of the requests of this node that led to them. It never returns.
    pub async fn report_to_requests(&self) {
        loop {
            self.0.problem_added.notified().await;
            tokio::time::sleep(ORIGIN_DELAY).await;
            let unmatched = self.problems().take_unmatched();
            for problem in unmatched {
                // Logging takes the lock too, so it is released first.
                let matches = self.problems().match_requests(&problem);
                matches.iter().for_each(problems::Traced::log);
                tokio::task::yield_now().await;
            }
        }
    }

    /// What this node knows of a request, an order, an email or an event, oldest first.
    pub fn records_of(&self, id: &str) -> Vec<TraceRecord> {
        let mut records = self.0.recent.records_of(id);
        records.extend(self.problems().records_of(id));
        records.sort_by_key(|record| record.at_micros);
        records
    }
}

/// Default settings without a process log, for tests.
pub fn test_telemetry() -> Telemetry {
    let text = "[node]\nid = 1\n[cluster]\nid = \"test\"\nmembers = [{ id = 1, http = \"http://127.0.0.1:8081\", peer = \"127.0.0.1:9091\" }]\n";
    let config = NodeConfig::parse(Some(("test", text)), std::iter::empty(), livedrop_config::Flags::default());
    Telemetry::new(1, &config.expect("the defaults are valid").telemetry)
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
