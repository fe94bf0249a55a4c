//! The process log on standard error, as text or JSON.

use std::io::IsTerminal;

use livedrop_config::{ConfigError, ConfigErrors, Log, LogFormat, Origin};
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{EnvFilter, Layer, Registry, fmt};

use super::log_layer::RequestLogLayer;

/// Parses the log filter. Errors: it is invalid.
pub fn parse_filter(log: &Log) -> Result<EnvFilter, ConfigErrors> {
    EnvFilter::try_new(with_moved_modules(&log.filter)).map_err(|error| {
        ConfigErrors(vec![ConfigError {
            path: "log.filter".to_owned(),
            origin: Origin::Unspecified,
            problem: format!("\"{}\" is not a valid filter: {error}", log.filter),
            advice: "Use a level, or levels by module: \"info,openraft=warn\".".to_owned(),
        }])
    })
}

/// Until 0.3.0 payments were a module of `livedrop_workers`. Filters that name them so still apply.
fn with_moved_modules(filter: &str) -> String {
    let filter = filter.replace("livedrop_workers::payments", "livedrop_payments");
    let levels = filter.split(',').filter_map(|directive| directive.strip_prefix("livedrop_workers"));
    let levels = levels.filter(|level| level.is_empty() || level.starts_with('='));
    // In front, because the last directive for a module decides.
    levels.map(|level| format!("livedrop_payments{level},")).collect::<String>() + &filter
}

/// Sets up the log of this process; `request_log` receives all events. Errors: the filter is invalid.
///
/// Panics when called twice.
pub(super) fn start(
    log: &Log,
    repeats: impl Layer<Registry> + Send + Sync,
    request_log: RequestLogLayer,
) -> Result<(), ConfigErrors> {
    let written = fmt::layer().with_writer(std::io::stderr);
    let written = match log.format {
        LogFormat::Text => {
            let colours = std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
            written.with_ansi(colours).boxed()
        }
        LogFormat::Json => written.json().flatten_event(true).with_current_span(true).with_span_list(false).boxed(),
    };
    let filtered = tracing_subscriber::registry().with(repeats).with(parse_filter(log)?);
    filtered.with(written).with(request_log).init();
    Ok(())
}

/// Makes any panic abort the process after it was logged: a partially working server is worse than a restart.
pub fn abort_on_panic() {
    let print = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        tracing::error!(%panic, "panic; the process aborts");
        print(panic);
        std::process::abort();
    }));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_of_earlier_releases_still_apply_to_payments() {
        for (filter, expected) in [
            ("info,livedrop_workers::payments=debug", true),
            ("info,livedrop_workers::payments::worker=debug", true),
            ("info,livedrop_workers=debug", true),
            ("livedrop_workers::payments=warn,livedrop_workers=debug", false),
            ("info,livedrop_workers::mail=debug", false),
        ] {
            let parsed = parse_filter(&Log { filter: filter.to_owned(), format: LogFormat::Text }).unwrap();
            let _guard = tracing_subscriber::registry().with(parsed).set_default();
            let is_logged = tracing::enabled!(target: "livedrop_payments::worker", tracing::Level::DEBUG);
            assert_eq!(is_logged, expected, "{filter}");
        }
    }
}
