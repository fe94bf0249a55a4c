//! A tracing layer that records log messages which belong to a request, an order, an email or a webhook's event.
//!
//! A message names them in its own fields or in those of a span around it, or is logged while a request is served. That
//! way the code that calls another service need not know for whom.

use std::borrow::Cow;

use tracing::span::{Attributes, Id};
use tracing::{Event, Level, Metadata, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;
use tracing_subscriber::registry::LookupSpan;

use super::fields::EventFields;
use crate::problems::{REQUEST_FIELD, WORK_FIELDS};
use crate::{InlineRequestId, RecordKind, Telemetry, TraceContext, TraceRecord, clock};

/// Receives all log events.
pub(super) struct RequestLogLayer(Telemetry);

impl RequestLogLayer {
    pub fn new(telemetry: Telemetry) -> Self {
        RequestLogLayer(telemetry)
    }
}

impl<S: Subscriber + for<'a> LookupSpan<'a>> Layer<S> for RequestLogLayer {
    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        if has_id(attributes.metadata())
            && let Some(span) = context.span(id)
        {
            let mut fields = EventFields::default();
            attributes.record(&mut fields);
            span.extensions_mut().insert(fields);
        }
    }

    fn on_event(&self, event: &Event<'_>, context: Context<'_, S>) {
        let read = EventFields::read(event, &context);
        let level = event.metadata().level();
        let work_id = read.details.iter().find(|(name, _)| WORK_FIELDS.contains(&&**name));
        let work_id = work_id.filter(|_| *level <= Level::INFO).map(|(_, id)| InlineRequestId::new(id));
        let Some(request_id) = read.request.or(work_id) else { return };
        let mut record = TraceRecord {
            at_micros: clock::since_epoch().as_micros() as u64,
            request_id,
            context: read.trace.map(|trace| TraceContext { trace_id: trace, span_id: read.span, parent_id: 0 }),
            kind: RecordKind::Log { level: level.as_str(), message: read.message },
            details: read.details,
        };
        if work_id.is_some() {
            record.details.extend(read.request.map(|id| (Cow::Borrowed(REQUEST_FIELD), id.as_str().to_owned())));
            self.0.record_problem(record);
        } else {
            self.0.record_log(record);
        }
    }
}

fn has_id(metadata: &Metadata<'_>) -> bool {
    metadata.fields().iter().any(|field| field.name() == REQUEST_FIELD || WORK_FIELDS.contains(&field.name()))
}

#[cfg(test)]
mod tests {
    use tracing_subscriber::layer::SubscriberExt;

    use super::*;

    #[test]
    fn log_messages_with_a_request_id_are_recorded() {
        let telemetry = crate::test_telemetry();
        let subscriber = tracing_subscriber::registry().with(RequestLogLayer::new(telemetry.clone()));
        tracing::subscriber::with_default(subscriber, || {
            tracing::warn!(request_id = "req_12345678", trace_id = "00ab", node = 3, "the operation failed");
            tracing::warn!("a message without a request id");
        });
        let [line] = &telemetry.records_of("req_12345678")[..] else { panic!("one line names it") };
        assert_eq!(line.kind, RecordKind::Log { level: "WARN", message: "the operation failed".into() });
        assert_eq!(line.context.map(|context| context.trace_id), Some(0xab));
        assert_eq!(line.details, [(Cow::Borrowed("node"), "3".to_owned())]);
    }

    #[test]
    fn a_message_belongs_to_the_order_of_its_span() {
        let telemetry = crate::test_telemetry();
        let subscriber = tracing_subscriber::registry().with(RequestLogLayer::new(telemetry.clone()));
        tracing::subscriber::with_default(subscriber, || {
            let _payment = tracing::error_span!("payment", order_id = "ord_1").entered();
            tracing::warn!(code = "parameter_unknown", "it was refused");
            tracing::debug!("this is no problem");
        });
        let [line] = &telemetry.records_of("ord_1")[..] else { panic!("one line is about it") };
        assert_eq!(line.detail("code"), Some("parameter_unknown"));
        assert_eq!(telemetry.problems_after(0).len(), 1, "other nodes can copy it");
    }
}
