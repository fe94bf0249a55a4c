//! Adds the component and the correlation id to each line, and gives JSON the attributes that Datadog expects.

use std::fmt;

use serde_json::{Map, Value};
use tracing::{Event, Subscriber};
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::registry::LookupSpan;

use super::error_layer::new_correlation_id;
use crate::problems::REQUEST_FIELD;
use crate::{RequestNotes, load};

/// Datadog takes the severity, the host and the program from fields of these names, whatever we mean by them.
const RESERVED: [&str; 7] = ["status", "severity", "host", "hostname", "source", "service", "date"];
/// Our fields, and the standard attributes that repeat them.
const STANDARD: [(&str, &str); 3] = [("method", "http.method"), ("route", "http.route"), ("error", "error.message")];

/// Wraps one of the formats of `tracing_subscriber`.
pub(super) struct WithContext<F> {
    pub inner: F,
    pub is_json: bool,
}

impl<S, N, F> FormatEvent<S, N> for WithContext<F>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
    F: FormatEvent<S, N>,
{
    fn format_event(&self, context: &FmtContext<'_, S, N>, mut writer: Writer<'_>, event: &Event<'_>) -> fmt::Result {
        let mut line = String::new();
        self.inner.format_event(context, Writer::new(&mut line), event)?;

        if self.is_json {
            let mut fields: Map<String, Value> = serde_json::from_str(&line).map_err(|_| fmt::Error)?;
            standardize(&mut fields);
            fields.extend(added_fields(event).map(|(name, value)| (name.to_owned(), value.into())));
            return writeln!(writer, "{}", Value::Object(fields));
        }

        writer.write_str(line.trim_end())?;
        for (name, value) in added_fields(event) {
            write!(writer, " {name}={value}")?;
        }
        writeln!(writer)
    }
}

/// What is known of a message that it does not say itself.
fn added_fields(event: &Event<'_>) -> impl Iterator<Item = (&'static str, String)> {
    let request_id = RequestNotes::current().map(|request| request.request_id()).or_else(new_correlation_id);
    let fields = [
        ("component", Some(load::current_component().name().to_owned())),
        (REQUEST_FIELD, request_id.map(|id| id.as_str().to_owned())),
    ];
    let missing = fields.into_iter().filter(|(name, _)| event.metadata().fields().field(name).is_none());
    missing.filter_map(|(name, value)| Some((name, value?)))
}

fn standardize(fields: &mut Map<String, Value>) {
    if let Some(code) = fields.get("status").and_then(status_code) {
        fields.remove("status");
        fields.insert("http.status_code".to_owned(), code.into());
    }
    for name in RESERVED {
        if let Some(value) = fields.remove(name) {
            fields.insert(format!("livedrop.{name}"), value);
        }
    }

    for (name, standard) in STANDARD {
        if let Some(value) = fields.get(name).cloned() {
            fields.insert(standard.to_owned(), value);
        }
    }
    if let Some(ms) = fields.get("ms").and_then(Value::as_f64) {
        fields.insert("duration".to_owned(), ((ms * 1e6) as u64).into());
    }
    fields.insert("service".to_owned(), "livedrop".into());
}

/// The number in `503` or in `"401 Unauthorized"`.
fn status_code(status: &Value) -> Option<u64> {
    let code = status.as_u64().or_else(|| status.as_str()?.split(' ').next()?.parse().ok())?;
    (100..600).contains(&code).then_some(code)
}
