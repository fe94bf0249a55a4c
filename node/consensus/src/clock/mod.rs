//! The time of a node.
//!
//! [`now`] is the system clock, for what other machines judge, such as certificates and signatures. The shop's own time
//! is the [`NodeClock`]'s, which a wrong system clock does not move.

mod agreement;
mod entry_clock;
mod node_clock;
mod silence;
mod ticker;
mod zones;

use std::time::{Duration, Instant};

use livedrop_domain::Timestamp;

pub(crate) use entry_clock::EntryClock;
pub use livedrop_telemetry::clock::{interval, since_epoch};
pub(crate) use node_clock::watch;
pub use node_clock::{ClockSettings, NodeClock};
pub use ticker::{RetentionLimits, RetentionSettings, run_ticker};
pub use zones::zone_update;

/// The time of the system clock.
pub fn now() -> Timestamp {
    Timestamp(since_epoch().as_millis() as u64)
}

/// Converts an `Instant` to time since the epoch.
pub fn epoch_of(moment: Instant) -> Duration {
    since_epoch().saturating_sub(moment.elapsed())
}

/// Sleeps until then; forever when nothing is due.
pub async fn sleep_until_due(due: Option<tokio::time::Instant>) {
    match due {
        Some(at) => tokio::time::sleep_until(at).await,
        None => std::future::pending().await,
    }
}
