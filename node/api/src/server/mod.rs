//! The HTTP server: accepts connections and serves their requests.
//!
//! ```text
//!  serve ──► http1 or http2 ────► HttpService::respond ─┬─► orders::purchase ────┬─► problem, headers, ──► connection
//!            timeouts, shutdown   request id, limits,   ├─► drops::read_unrouted ┤   metrics, log line
//!                                 body                  └─► router ──► handler ──┘
//! ```
//!
//! `connection` accepts connections, `capacity` makes room for them, and `http1` and `http2` run them. `request` has what
//! happens for each request, with the limits in `admission` and `request_body`.
//!
//! A request that waits for its own client takes nothing that another one needs. It does not count towards the limit of
//! `admission`, and it gives way when connections (`eviction`), memory (`watchdog`) or a `room` run out.

mod admission;
mod capacity;
mod connection;
mod connection_table;
mod discard;
mod error_rewriter;
mod eviction;
mod head;
mod http1;
mod http2;
mod large_bodies;
mod long_headers;
mod port;
mod proxy_protocol;
mod record;
mod request;
mod request_body;
mod reserve;
mod room;
mod service;
mod timed_stream;
mod timeouts;
mod uploader;
mod version_gate;
mod watchdog;

pub(super) use admission::InFlightGuard;
pub use admission::{PREFETCH_IN_FLIGHT, SESSIONS_AT_ONCE};
pub use capacity::ConnectionLimit;
pub(super) use connection::ACCEPT_RETRY_DELAY;
pub use connection::{Timeouts, serve};
pub use http2::STREAMS_MAX;
pub use port::Port;
pub use request::KeepProblem;
pub(super) use request::take_problem;
pub(super) use room::{Room, Taken};
pub use service::{HttpService, RequestLimits};
pub use timeouts::{Connection, ConnectionTimer, Streaming, TimedOut};
