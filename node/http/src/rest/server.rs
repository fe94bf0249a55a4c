//! The HTTP server: accepts connections and serves their requests.
//!
//! ```text
//!  serve ──► http1 or http2 ────► HttpService::serve ──┬─► orders::purchase ────┬─► problem, headers, ──► connection
//!            timeouts, shutdown   request id, limits,  ├─► drops::read_unrouted ┤   metrics, log line
//!                                 body                 └─► router ──► handler ──┘
//! ```
//!
//! `connection` accepts connections, `http1` and `http2` run them, and `request` has what happens for each request.

mod connection;
mod error_rewriter;
mod head;
mod http1;
mod http2;
mod large_bodies;
mod port;
mod request;
mod timeouts;
mod uploader;

pub use connection::{ConnectionLimit, Timeouts, serve};
#[cfg(test)]
pub(super) use http2::STREAMS_MAX;
pub use port::Port;
pub use request::{HttpService, RequestLimits};
pub(super) use request::{InFlightGuard, take_problem};
#[cfg(test)]
pub(super) use request::{PREFETCH_IN_FLIGHT, SESSIONS_AT_ONCE};
pub use timeouts::{Connection, ConnectionTimer, Streaming, TimedOut};
