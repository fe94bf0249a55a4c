//! Exports spans to a collector with OTLP (protobuf over HTTP).
//!
//! One task exports queued spans in batches. An unavailable collector is logged once until it recovers; spans that do
//! not fit into the queue meanwhile are dropped and counted.

use std::time::{Duration, SystemTime};

use livedrop_config::NodeConfig;
use opentelemetry::trace::{Link, SpanContext, SpanId, SpanKind, Status, TraceFlags, TraceId, TraceState};
use opentelemetry::{InstrumentationScope, KeyValue};
use opentelemetry_http::{Bytes, HttpClient, HttpError, Request, Response};
use opentelemetry_otlp::{SpanExporter, WithExportConfig, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{SpanData, SpanEvents, SpanExporter as _, SpanLinks};
use tokio::sync::mpsc;

use super::{Kind, Span, Telemetry, TraceContext};

/// Most spans per message.
const MESSAGE_SPANS: usize = 512;
/// How long spans wait for others.
const LINGER: Duration = Duration::from_millis(500);
/// Request timeout.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Environment variables for the endpoint, used when it is not configured.
const ENDPOINT_VARIABLES: [&str; 2] = ["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT"];

/// Starts the export if a collector is configured, on the current runtime.
///
/// Errors: the endpoint is invalid.
pub fn start(config: &NodeConfig, version: &'static str, telemetry: &Telemetry) -> anyhow::Result<()> {
    describe();
    let settings = &config.telemetry;
    let is_in_environment = |name| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    if settings.otlp.is_empty() && !ENDPOINT_VARIABLES.into_iter().any(is_in_environment) {
        return Ok(());
    }
    let mut builder = SpanExporter::builder().with_http().with_timeout(TIMEOUT).with_http_client(Client::new()?);
    if !settings.otlp.is_empty() {
        builder = builder.with_endpoint(format!("{}/v1/traces", settings.otlp.trim_end_matches('/')));
    }
    let mut exporter = builder.build()?;
    let resource = Resource::builder_empty().with_attributes([
        KeyValue::new("service.name", "livedrop"),
        KeyValue::new("service.namespace", config.cluster.id.clone()),
        KeyValue::new("service.instance.id", config.node.id.to_string()),
        KeyValue::new("service.version", version),
    ]);
    exporter.set_resource(&resource.build());
    let (spans, waiting) = mpsc::channel(settings.trace_queue_spans);
    telemetry.set_collector(spans);
    tokio::spawn(export(exporter, waiting));
    Ok(())
}

/// Initialized to zero even without tracing, so that alerts find the metrics.
fn describe() {
    metrics::describe_counter!("livedrop_trace_spans_total", "Spans that were exported to the trace collector.");
    metrics::describe_counter!(
        "livedrop_trace_spans_dropped_total",
        "Spans that were dropped because the trace collector was too slow or unavailable."
    );
    metrics::counter!("livedrop_trace_spans_total").increment(0);
    metrics::counter!("livedrop_trace_spans_dropped_total").increment(0);
}

async fn export(exporter: SpanExporter, mut waiting: mpsc::Receiver<Span>) {
    let taken = metrics::counter!("livedrop_trace_spans_total");
    let dropped = metrics::counter!("livedrop_trace_spans_dropped_total");
    let (scope, mut healthy) = (InstrumentationScope::builder("livedrop").build(), true);
    let mut spans = Vec::new();
    while waiting.recv_many(&mut spans, MESSAGE_SPANS).await > 0 {
        let full =
            async { while spans.len() < MESSAGE_SPANS && waiting.recv_many(&mut spans, MESSAGE_SPANS).await > 0 {} };
        let _late = tokio::time::timeout(LINGER, full).await;
        let message: Vec<SpanData> = spans.drain(..).map(|span| span_data(span, &scope)).collect();
        let count = message.len() as u64;
        match exporter.export(message).await {
            Ok(()) => {
                healthy = true;
                taken.increment(count);
            }
            Err(error) => {
                dropped.increment(count);
                if std::mem::take(&mut healthy) {
                    tracing::warn!(%error, "the trace collector is unavailable; spans are dropped until it recovers");
                }
            }
        }
    }
}

fn span_data(span: Span, scope: &InstrumentationScope) -> SpanData {
    let context = span.context.expect("only traced spans are exported");
    let began = SystemTime::UNIX_EPOCH + span.started_at;
    let mut attributes = vec![KeyValue::new("livedrop.request_id", span.request_id.as_str().to_owned())];
    attributes.extend(span.attributes.into_iter().map(|(key, value)| KeyValue::new(key, value)));
    let mut links = SpanLinks::default();
    links.links = span.links.into_iter().map(|link| Link::with_context(span_context(link))).collect();
    SpanData {
        span_context: span_context(context),
        parent_span_id: SpanId::from(context.parent_id),
        parent_span_is_remote: span.kind == Kind::Server && context.parent_id != 0,
        span_kind: match span.kind {
            Kind::Server => SpanKind::Server,
            Kind::Client => SpanKind::Client,
            Kind::Internal => SpanKind::Internal,
        },
        name: span.name,
        start_time: began,
        end_time: began + span.duration,
        attributes,
        dropped_attributes_count: 0,
        events: SpanEvents::default(),
        links,
        status: if span.failed { Status::error("") } else { Status::Unset },
        instrumentation_scope: scope.clone(),
    }
}

fn span_context(context: TraceContext) -> SpanContext {
    let (trace, span) = (TraceId::from(context.trace_id), SpanId::from(context.span_id));
    SpanContext::new(trace, span, TraceFlags::SAMPLED, false, TraceState::default())
}

/// Uses reqwest, like the rest of the program, on the runtime of the exporter.
#[derive(Debug)]
struct Client(reqwest::Client);

impl Client {
    fn new() -> anyhow::Result<Self> {
        Ok(Client(reqwest::Client::builder().timeout(TIMEOUT).build()?))
    }
}

#[tonic::async_trait]
impl HttpClient for Client {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let answer = self.0.execute(request.try_into()?).await?;
        let mut response = Response::builder().status(answer.status());
        response.headers_mut().expect("a status alone builds a valid response").extend(answer.headers().clone());
        Ok(response.body(answer.bytes().await?)?)
    }
}
