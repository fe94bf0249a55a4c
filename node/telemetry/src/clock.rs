//! The only place in the workspace that reads the system clock.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// The time of the system clock.
#[allow(clippy::disallowed_methods, reason = "the only place that reads the system clock")]
pub fn since_epoch() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}

/// Ticks at once, and then every `period`. After a late tick the next one is a whole period later.
pub fn interval(period: Duration) -> tokio::time::Interval {
    let mut interval = tokio::time::interval(period);
    interval.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    interval
}
