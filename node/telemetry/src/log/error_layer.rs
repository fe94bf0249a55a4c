//! Puts the warnings and errors of the log into the list of errors, and then applies the operator's filter.
//!
//! In this order, a quiet log still has a complete list.

use std::cell::Cell;
use std::sync::{Mutex, PoisonError};

use tracing::level_filters::LevelFilter;
use tracing::span::{Attributes, Id, Record};
use tracing::subscriber::Interest;
use tracing::{Event, Level, Metadata, Subscriber};
use tracing_subscriber::layer::Context;
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::{EnvFilter, Layer};

use super::LogBudget;
use super::fields::EventFields;
use crate::{EVENT_FIELD, ErrorReport, InlineRequestId, MAIL_FIELD, ORDER_FIELD, RequestNotes, Telemetry, clock, load};

/// The name of a message that an outage of another service repeats for every payment, email or delivery. Each is listed
/// as an error, whatever its level, but only a few of one cause are logged in a second.
pub const FREQUENT: &str = "frequent error";
/// The name of a warning that is no error of the shop: it repeats one, only reports a duration or a limit, or is about
/// something that any visitor can cause and no operator can repair.
pub const UNLISTED: &str = "unlisted warning";

const FREQUENT_LINES_PER_CAUSE: usize = 10;
const FREQUENT_LINES_PER_SECOND: u32 = 50;
/// The fields that say why something has failed. Others may hold personal data, and stay in the log.
const REASON_FIELDS: [&str; 7] = ["error", "fault", "why", "reason", "answer", "cause", "detail"];
/// The fields whose values need their names.
const NAMED_FIELDS: [&str; 6] = ["status", "code", "node", "cache", "push_service", "webhook_id"];

thread_local! {
    /// The correlation id that was made for the message which this thread is logging.
    static NEW_ID: Cell<Option<InlineRequestId>> = const { Cell::new(None) };
}

/// The id under which the current message is listed, if it has none of its own.
pub(super) fn new_correlation_id() -> Option<InlineRequestId> {
    NEW_ID.get()
}

pub(super) struct ErrorLayer {
    filter: EnvFilter,
    telemetry: Telemetry,
    budget: LogBudget,
    /// The current second, and the cause of each frequent message that was logged in it.
    logged: Mutex<(u64, Vec<u64>)>,
}

impl ErrorLayer {
    pub fn new(filter: EnvFilter, telemetry: Telemetry) -> Self {
        let budget = LogBudget::per_second(FREQUENT_LINES_PER_SECOND);
        ErrorLayer { filter, telemetry, budget, logged: Mutex::default() }
    }

    /// Returns a number that identifies the cause.
    fn list(&self, fields: &EventFields) -> u64 {
        let own_id = [EVENT_FIELD, MAIL_FIELD, ORDER_FIELD].into_iter().find_map(|name| fields.detail(name));
        let own_id = fields.request.or(own_id.map(InlineRequestId::new));
        let correlation_id = own_id.unwrap_or_else(make_id);
        NEW_ID.set(own_id.is_none().then_some(correlation_id));

        if let Some(request) = RequestNotes::current() {
            request.noted().is_listed = true;
        }
        self.telemetry.record_error(&ErrorReport {
            component: load::current_component(),
            message: &fields.message,
            reason: &reason_of(fields),
            correlation_id: correlation_id.as_str(),
        })
    }

    fn admits_frequent(&self, cause: u64) -> bool {
        let now = clock::since_epoch().as_secs();
        let (second, causes) = &mut *self.logged.lock().unwrap_or_else(PoisonError::into_inner);
        if std::mem::replace(second, now) != now {
            causes.clear();
        }

        let lines = causes.iter().filter(|logged| **logged == cause).count();
        if lines >= FREQUENT_LINES_PER_CAUSE || !self.budget.admits() {
            return false;
        }
        causes.push(cause);
        true
    }
}

/// Libraries warn of what this program then reports in its own words.
fn is_error(metadata: &Metadata<'_>) -> bool {
    let is_serious = *metadata.level() <= Level::WARN && metadata.name() != UNLISTED;
    metadata.is_event() && metadata.target().starts_with("livedrop") && (is_serious || metadata.name() == FREQUENT)
}

fn reason_of(fields: &EventFields) -> String {
    let mut parts = Vec::new();
    for (name, value) in &fields.details {
        if REASON_FIELDS.contains(&&**name) {
            parts.push(value.clone());
        } else if NAMED_FIELDS.contains(&&**name) {
            parts.push(format!("{} {value}", name.trim_end_matches("_id").replace('_', " ")));
        }
    }
    parts.join(", ")
}

fn make_id() -> InlineRequestId {
    let random = u128::from(getrandom::u64().unwrap_or_default());
    let id = ulid::Ulid::from_parts(clock::since_epoch().as_millis() as u64, random << 16);
    InlineRequestId::new(&format!("err_{id}"))
}

impl<S: Subscriber + for<'a> LookupSpan<'a>> Layer<S> for ErrorLayer {
    fn register_callsite(&self, metadata: &'static Metadata<'static>) -> Interest {
        let interest = Layer::<S>::register_callsite(&self.filter, metadata);
        if is_error(metadata) { Interest::always() } else { interest }
    }

    fn max_level_hint(&self) -> Option<LevelFilter> {
        Some(self.filter.max_level_hint()?.max(LevelFilter::INFO))
    }

    fn enabled(&self, metadata: &Metadata<'_>, context: Context<'_, S>) -> bool {
        is_error(metadata) || self.filter.enabled(metadata, context)
    }

    fn event_enabled(&self, event: &Event<'_>, context: Context<'_, S>) -> bool {
        let metadata = event.metadata();
        if !is_error(metadata) {
            NEW_ID.set(None);
            return true;
        }
        let cause = self.list(&EventFields::read(event, &context));
        self.filter.enabled(metadata, context) && (metadata.name() != FREQUENT || self.admits_frequent(cause))
    }

    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        self.filter.on_new_span(attributes, id, context);
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        self.filter.on_record(id, values, context);
    }

    fn on_enter(&self, id: &Id, context: Context<'_, S>) {
        self.filter.on_enter(id, context);
    }

    fn on_exit(&self, id: &Id, context: Context<'_, S>) {
        self.filter.on_exit(id, context);
    }

    fn on_close(&self, id: Id, context: Context<'_, S>) {
        self.filter.on_close(id, context);
    }
}
