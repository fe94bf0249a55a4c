//! Keeps libraries from filling the log. openraft warns of every call that fails, which is ten times a second for a dead
//! node, and `h2` of frames that any visitor can send.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use tracing::callsite::Identifier;
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;

const REPEAT_AFTER: Duration = Duration::from_secs(60);

/// Passes each of their warnings once a minute. It has one entry for each line of code that warns.
#[derive(Default)]
pub struct RepeatFilter(Mutex<HashMap<Identifier, Instant>>);

impl<S: Subscriber> Layer<S> for RepeatFilter {
    fn event_enabled(&self, event: &Event<'_>, _: Context<'_, S>) -> bool {
        let metadata = event.metadata();
        let repeats = match *metadata.level() {
            Level::WARN => ["openraft", "h2::"].iter().any(|library| metadata.target().starts_with(library)),
            Level::ERROR => metadata.target() == "openraft::replication::snapshot_transmitter",
            _ => false,
        };
        if !repeats {
            return true;
        }
        let mut logged = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_due = logged.get(&metadata.callsite()).is_none_or(|at| at.elapsed() >= REPEAT_AFTER);
        if is_due {
            logged.insert(metadata.callsite(), Instant::now());
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use tracing_subscriber::layer::SubscriberExt;

    use super::*;

    struct Targets(Arc<Mutex<Vec<&'static str>>>);

    impl<S: Subscriber> Layer<S> for Targets {
        fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
            self.0.lock().unwrap().push(event.metadata().target());
        }
    }

    #[test]
    fn only_warnings_of_these_libraries_are_not_repeated() {
        let logged = Arc::default();
        let subscriber =
            tracing_subscriber::registry().with(RepeatFilter::default()).with(Targets(Arc::clone(&logged)));
        tracing::subscriber::with_default(subscriber, || {
            for _ in 0..2 {
                tracing::warn!(target: "openraft::heartbeat", "failed");
                tracing::error!(target: "openraft::core", "failed");
                tracing::warn!(target: "h2::proto", "failed");
                tracing::warn!(target: "shop", "failed");
            }
        });
        assert_eq!(
            *logged.lock().unwrap(),
            ["openraft::heartbeat", "openraft::core", "h2::proto", "shop", "openraft::core", "shop"]
        );
    }
}
