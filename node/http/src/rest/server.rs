//! The HTTP server: accepts connections and serves their requests.
//!
//! ```text
//!  serve ──► serve_connection ──► HttpService::serve ──┬─► orders::purchase ────┬─► problem, headers, ──► connection
//!            timeouts, shutdown   request id, limits,  ├─► drops::read_unrouted ┤   metrics, log line
//!                                 body                 └─► router ──► handler ──┘
//! ```
//!
//! `connection` has what happens once per connection, and `request` what happens for each request.

mod connection;
mod error_rewriter;
mod head;
mod large_bodies;
mod request;
mod timeouts;
mod uploader;

pub use connection::{Timeouts, serve};
pub use request::{HttpService, RequestLimits};
pub(super) use request::{InFlightGuard, take_problem};
#[cfg(test)]
pub(super) use request::{PREFETCH_IN_FLIGHT, SESSIONS_AT_ONCE};
pub use timeouts::{Connection, ConnectionTimer, Streaming, TimedOut};
