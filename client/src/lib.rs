//! A client for Live Drops with typed calls and failover between the nodes of a cluster, and the command line.
//!
//! Every node serves every request, so a [`Client`] has a list of addresses and uses one for as long as it responds.
//! The module [`retry`] documents which requests are retried, and when.
//!
//! [`Client::call`] takes any operation of [`op`], and [`Call`] has the options of a request.
//!
//! ```no_run
//! # async fn run() -> Result<(), livedrop_client::Error> {
//! use livedrop_client::rest::models::NewOrder;
//! use livedrop_client::{Client, Endpoints, op};
//!
//! let endpoints: Endpoints = "http://127.0.0.1:8081,http://127.0.0.1:8082".parse().expect("valid addresses");
//! let client = Client::new(endpoints);
//! let session = client.sign_in("ada@example.com", "correct horse battery staple").await?;
//! let client = client.with_token(session.access_token);
//! let order = NewOrder::builder().drop_id("drp_01KAS0FJX0D2W8NMC0D3F5H7KA").quantity(1).build();
//! let order = client.call(op::CreateOrder::new(order)).await?;
//! # let _ = order; Ok(()) }
//! ```
//!
//! The crate depends on the wire format (`livedrop-proto`), not on the server. The default feature `cli` adds
//! `livedropctl`; a program that only calls the API turns it off.

#![cfg_attr(not(feature = "cli"), allow(dead_code, reason = "some private items serve only the command line"))]

mod call;
mod client;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod ctl;
mod endpoints;
mod error;
mod events;
mod ids;
pub mod peer_client;
mod request;
mod response;
pub mod retry;
mod sales;
mod sessions;
mod tls_failure;

pub use call::Call;
pub use client::Client;
pub use endpoints::{Endpoint, Endpoints, NotAnEndpoint};
pub use error::{Attempt, Error, Refusal};
pub use events::{Event, Events};
pub use ids::IdempotencyKey;
/// The types of requests and responses.
pub use livedrop_proto::rest;
/// The operations of the API, one for each route.
pub use livedrop_proto::rest::operations as op;
pub use response::Answer;
pub use retry::Policy;
pub use sales::Sales;
