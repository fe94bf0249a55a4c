//! The wall clock of the mock gateway, which stands for another company's server. The rule that only one file reads the
//! clock applies to the shop.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Seconds since the Unix epoch.
pub fn now_s() -> u64 {
    since_epoch().as_secs()
}

/// The time since the Unix epoch.
#[allow(clippy::disallowed_methods, reason = "webhook signatures contain the sender's time, and drops open at one")]
pub fn since_epoch() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()
}
