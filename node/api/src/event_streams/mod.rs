//! Event streams: committed events, sent to readers by any node.
//!
//! ```text
//!  committed events ──► router ──► ring (newest entries, each event rendered once) ◄── streams that resume soon
//!                         │          └──────────── event log (rows) ◄────────────────── streams that resume later
//!                         ├──► by drop      ──► send buffer of a stream ──► body ──► connection
//!                         ├──► by account   ──► send buffer of a stream
//!                         └──► by follower: read from the state, for accounts with an open stream
//! ```
//!
//! The id of an event is its position in the log, which is the same on every node, so a reader can resume on any of
//! them. A reader gets every event of its topic once and in order. A reader that is too slow is disconnected and
//! resumes; one that resumes too late gets a `reset`. Events are sent after a purchase was answered, and nothing waits
//! for a reader.

mod backlog;
mod body;
mod entry;
mod follower_filter;
mod frame;
mod hub;
mod metrics;
mod registry;
mod ring;
mod router;
mod shedding;
mod stock_sampler;
mod subscriber;
#[cfg(test)]
mod tests;

use std::time::Duration;

pub use body::SseBody;
pub use hub::{Hub, SubscribeRequest, Subscription};
pub use metrics::count_disconnect as count_cut;
pub use registry::SubscribeError;
pub use router::run;
pub use shedding::Shedder;
pub use subscriber::{Disconnect, DisconnectReason, Origin, Topic};

/// The position of an event: its log index and its ordinal within the entry.
pub type Position = (u64, u32);

/// Limits of event streams.
#[derive(Debug, Clone)]
pub struct Settings {
    /// For the ring buffer of the newest entries.
    pub buffer_bytes: usize,
    pub streams_max: usize,
    pub per_account_max: usize,
    /// For streams without an account.
    pub per_address_max: usize,
    /// Interval of heartbeats on an idle stream.
    pub heartbeat: Duration,
}

impl Default for Settings {
    fn default() -> Self {
        Settings {
            buffer_bytes: 64 << 20,
            streams_max: 20_000,
            per_account_max: 5,
            per_address_max: 1_000,
            heartbeat: Duration::from_secs(15),
        }
    }
}
