//! An OpenTelemetry collector that receives traces (OTLP over HTTP, protobuf) and keeps all spans.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context, Result};
use axum::Router;
use axum::body::Bytes;
use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::post;
use data_encoding::HEXLOWER;
use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::KeyValue;
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use prost::Message;
use tokio::task::JoinHandle;

/// A received span. Ids are hexadecimal.
#[derive(Debug, Clone)]
pub struct ReceivedSpan {
    /// `service.instance.id`: the node.
    pub node: String,
    pub name: String,
    pub trace: String,
    pub span: String,
    /// Empty for a root span.
    pub parent: String,
    /// The trace ids of its links.
    pub links: Vec<String>,
    pub attributes: BTreeMap<String, String>,
    pub nanos: std::ops::Range<u64>,
}

type ReceivedSpans = Arc<Mutex<Vec<ReceivedSpan>>>;

/// Serves until it is dropped.
pub struct TraceCollector {
    spans: ReceivedSpans,
    url: String,
    task: JoinHandle<()>,
}

impl TraceCollector {
    pub async fn start() -> Result<Self> {
        let heard = ReceivedSpans::default();
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.context("listening for traces")?;
        let url = format!("http://{}", listener.local_addr()?);
        let routes = Router::new().route("/v1/traces", post(receive)).with_state(heard.clone());
        let serving = tokio::spawn(async move { axum::serve(listener, routes).await.expect("the address is bound") });
        Ok(TraceCollector { spans: heard, url, task: serving })
    }

    /// The value for `[telemetry] otlp`.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// All received spans of one trace.
    pub fn trace(&self, id: &str) -> Vec<ReceivedSpan> {
        let heard = self.spans.lock().unwrap_or_else(PoisonError::into_inner);
        heard.iter().filter(|span| span.trace == id).cloned().collect()
    }
}

impl Drop for TraceCollector {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn receive(State(heard): State<ReceivedSpans>, body: Bytes) -> StatusCode {
    let Ok(message) = ExportTraceServiceRequest::decode(body) else { return StatusCode::BAD_REQUEST };
    let mut heard = heard.lock().unwrap_or_else(PoisonError::into_inner);
    for resource in message.resource_spans {
        let about = string_attributes(resource.resource.map(|resource| resource.attributes).unwrap_or_default());
        let node = about.get("service.instance.id").cloned().unwrap_or_default();
        for span in resource.scope_spans.into_iter().flat_map(|scope| scope.spans) {
            heard.push(ReceivedSpan {
                node: node.clone(),
                name: span.name,
                trace: id_text(&span.trace_id),
                span: id_text(&span.span_id),
                parent: id_text(&span.parent_span_id),
                links: span.links.iter().map(|link| id_text(&link.trace_id)).collect(),
                attributes: string_attributes(span.attributes),
                nanos: span.start_time_unix_nano..span.end_time_unix_nano,
            });
        }
    }
    StatusCode::OK
}

fn string_attributes(attributes: Vec<KeyValue>) -> BTreeMap<String, String> {
    let text = |attribute: KeyValue| match attribute.value?.value? {
        Value::StringValue(text) => Some((attribute.key, text)),
        _ => None,
    };
    attributes.into_iter().filter_map(text).collect()
}

fn id_text(id: &[u8]) -> String {
    // A missing parent is sent as eight zeros or as nothing.
    let id = if id.iter().all(|byte| *byte == 0) { &[] } else { id };
    HEXLOWER.encode(id)
}
