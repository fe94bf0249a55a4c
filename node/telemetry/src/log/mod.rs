//! The process log on standard error, as text or JSON.
//!
//! ```text
//!  message ──► error_layer: lists errors, filters ─┬─► format ──► output ──► standard error
//!                                                  └─► trace_layer: records it under its request, order or email
//! ```

mod budget;
mod error_layer;
mod fields;
mod format;
mod output;
mod trace_layer;

use std::io::IsTerminal;

use livedrop_config::{ConfigError, ConfigErrors, Log, LogFormat, Origin};
use tracing::Subscriber;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::{EnvFilter, Layer, Registry, fmt};

pub use budget::LogBudget;
pub use error_layer::{FREQUENT, UNLISTED};
pub(crate) use output::Output;

use crate::Telemetry;
use error_layer::ErrorLayer;
use format::WithContext;
use trace_layer::RequestLogLayer;

/// Parses the log filter. Errors: it is invalid.
pub fn parse_filter(log: &Log) -> Result<EnvFilter, ConfigErrors> {
    EnvFilter::try_new(&log.filter).map_err(|error| {
        ConfigErrors(vec![ConfigError {
            path: "log.filter".to_owned(),
            origin: Origin::Unspecified,
            problem: format!("\"{}\" is not a valid filter: {error}", log.filter),
            advice: "Use a level, or levels by module: \"info,openraft=warn\".".to_owned(),
        }])
    })
}

/// What receives the messages of a node. Errors: the filter is invalid.
pub(crate) fn subscriber<L: Layer<Registry> + Send + Sync>(
    log: &Log,
    repeats: L,
    telemetry: &Telemetry,
) -> Result<impl Subscriber + Send + Sync + use<L>, ConfigErrors> {
    let written = fmt::layer().with_writer(telemetry.0.output.clone());
    let written = match log.format {
        LogFormat::Text => {
            let colours = std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
            let inner = fmt::format().with_ansi(colours);
            written.with_ansi(colours).event_format(WithContext { inner, is_json: false }).boxed()
        }
        LogFormat::Json => {
            let json = written.json().flatten_event(true).with_current_span(true).with_span_list(false);
            json.map_event_format(|inner| WithContext { inner, is_json: true }).boxed()
        }
    };
    let errors = ErrorLayer::new(parse_filter(log)?, telemetry.clone());
    let filtered = tracing_subscriber::registry().with(repeats).with(errors);
    Ok(filtered.with(written).with(RequestLogLayer::new(telemetry.clone())))
}

/// Makes any panic abort the process after it was logged: a partially working server is worse than a restart.
pub(crate) fn abort_on_panic(output: Output) {
    let print = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        tracing::error!(%panic, "panic; the process aborts");
        // Printing would wait for as long as nothing reads the log.
        if output.flush() {
            print(panic);
        }
        std::process::abort();
    }));
}

#[cfg(test)]
mod tests;
