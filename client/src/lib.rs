//! A client for Live Drops with typed calls and failover between the nodes of a cluster, and the command line.
//!
//! Every node serves every request, so a [`Client`] has a list of addresses and uses one for as long as it responds.
//! The module [`retry`] documents which requests are retried, and when.
//!
//! ```no_run
//! # async fn run() -> Result<(), livedrop_client::Error> {
//! use livedrop_client::{Client, Endpoints, IdempotencyKey};
//! use livedrop_proto::rest::orders::PlaceOrder;
//!
//! let endpoints: Endpoints = "http://127.0.0.1:8081,http://127.0.0.1:8082".parse().expect("valid addresses");
//! let client = Client::new(endpoints);
//! let session = client.sign_in("ada@example.com", "correct horse battery staple").await?;
//! let client = client.with_token(session.access_token);
//! let order = PlaceOrder { drop_id: "drp_01KAS0FJX0D2W8NMC0D3F5H7KA".into(), sku: None, quantity: 1, payment_method: None };
//! let order = client.sales().place_order(&order, &IdempotencyKey::random()).await?.body;
//! # let _ = order; Ok(()) }
//! ```
//!
//! The crate depends on the wire format (`livedrop-proto`), not on the server.

mod accounts;
mod administration;
mod audience;
mod client;
mod connect;
mod creator_messages;
#[doc(hidden)]
pub mod ctl;
mod delivery;
mod deprecated;
mod discounts;
mod downloads;
mod draws;
mod drops;
mod earnings;
mod endpoints;
mod entries;
mod error;
mod events;
mod guests;
mod ids;
mod links;
mod messaging;
mod notices;
mod orders;
mod own_account;
mod passkeys;
pub mod peer_client;
mod pickup;
mod pictures;
mod planning;
mod products;
mod request;
mod response;
pub mod retry;
mod room_file;
mod sales;
mod seller_details;
mod seller_orders;
mod sellers;
mod shared_addresses;
mod shelf;
mod storefront;
mod studio;
mod tls_failure;

pub use client::{Answer, Client};
pub use endpoints::{Endpoint, Endpoints, NotAnEndpoint};
pub use error::{Attempt, Error, Refusal};
pub use events::{Event, Events};
pub use ids::IdempotencyKey;
/// The former name of [`peer_client`].
#[doc(hidden)]
pub use peer_client as operate;
pub use retry::Policy;
pub use sales::Sales;
