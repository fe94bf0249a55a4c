//! Reads the fields of a log message, with those that it inherits from its span and its request.

use std::borrow::Cow;
use std::fmt;

use tracing::field::{Field, Visit};
use tracing::{Event, Subscriber};
use tracing_subscriber::layer::Context;
use tracing_subscriber::registry::LookupSpan;

use crate::problems::REQUEST_FIELD;
use crate::{InlineRequestId, RequestNotes};

/// Details quote other services, and must fit into memory and into a message to another node.
const DETAIL_BYTES_MAX: usize = 1_000;

/// The fields of a log event or a span.
#[derive(Default, Clone)]
pub(super) struct EventFields {
    pub request: Option<InlineRequestId>,
    pub trace: Option<u128>,
    pub span: u64,
    pub message: String,
    pub details: Vec<(Cow<'static, str>, String)>,
}

impl EventFields {
    pub fn read<S: Subscriber + for<'a> LookupSpan<'a>>(event: &Event<'_>, context: &Context<'_, S>) -> Self {
        let mut spans = context.event_scope(event).into_iter().flatten();
        let mut fields = spans.find_map(|span| span.extensions().get::<EventFields>().cloned()).unwrap_or_default();
        event.record(&mut fields);
        fields.request = fields.request.or_else(|| Some(RequestNotes::current()?.request_id()));
        fields
    }

    pub fn detail(&self, name: &str) -> Option<&str> {
        self.details.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    fn set(&mut self, field: &Field, mut text: String) {
        match field.name() {
            REQUEST_FIELD => self.request = Some(InlineRequestId::new(&text)),
            "trace_id" => self.trace = u128::from_str_radix(&text, 16).ok(),
            "span_id" => self.span = u64::from_str_radix(&text, 16).unwrap_or_default(),
            "message" => self.message = text,
            name => {
                text.truncate(text.floor_char_boundary(DETAIL_BYTES_MAX));
                self.details.retain(|(inherited, _)| inherited != name);
                self.details.push((Cow::Borrowed(name), text));
            }
        }
    }
}

impl Visit for EventFields {
    fn record_str(&mut self, field: &Field, value: &str) {
        self.set(field, value.to_owned());
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.set(field, format!("{value:?}"));
    }
}
