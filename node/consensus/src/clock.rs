//! The only source of time in the workspace.
//!
//! [`now`] is the system clock, for what other machines judge, such as certificates and signatures. The shop's own time
//! is the [`NodeClock`]'s, which a wrong system clock does not move.

mod agreement;
mod entry_clock;
mod node_clock;
mod silence;
mod ticker;
mod zones;

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use livedrop_domain::Timestamp;

pub(crate) use entry_clock::EntryClock;
pub(crate) use node_clock::watch;
pub use node_clock::{ClockSettings, NodeClock};
pub use ticker::{RetentionLimits, RetentionSettings, run_ticker};
pub use zones::zone_update;

/// The time of the system clock.
pub fn now() -> Timestamp {
    Timestamp(since_epoch().as_millis() as u64)
}

/// The same with the full precision.
#[allow(clippy::disallowed_methods, reason = "the only place that reads the system clock")]
pub fn since_epoch() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}

/// Converts an `Instant` to time since the epoch.
pub fn epoch_of(moment: Instant) -> Duration {
    since_epoch().saturating_sub(moment.elapsed())
}

/// Ticks at once, and then every `period`. After a late tick the next one is a whole period later.
pub fn interval(period: Duration) -> tokio::time::Interval {
    let mut interval = tokio::time::interval(period);
    interval.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    interval
}

/// Sleeps until then; forever when nothing is due.
pub async fn sleep_until_due(due: Option<tokio::time::Instant>) {
    match due {
        Some(at) => tokio::time::sleep_until(at).await,
        None => std::future::pending().await,
    }
}
