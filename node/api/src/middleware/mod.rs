//! What applies to many routes before or after their handler: authentication, limits, CORS, compression and metrics.
//!
//! [`HttpService`](super::HttpService) calls these modules directly, or handlers use them as extractors. They are not
//! layers of the router, which the most frequent requests bypass.

pub mod audited_actions;
pub mod client_address;
pub mod compression;
pub mod cors;
pub mod idempotency;
pub mod identity;
pub mod login_throttle;
pub mod metrics;
pub mod rate_limit;
pub mod rights;
pub mod takedown;
pub mod wait_limit;
pub mod watcher;
