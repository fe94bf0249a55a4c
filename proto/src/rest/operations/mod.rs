//! One definition of each operation of the REST API: method, path, request and response.
//!
//! An operation is a struct that owns its path parameters, query and body, and [`Operation::Response`] is what it
//! returns. It does not depend on a transport: [`Operation::encode`] turns it into an HTTP request.
//!
//! ```
//! use livedrop_proto::rest::list::Page;
//! use livedrop_proto::rest::operations::{self as op, Operation};
//!
//! let request = op::ListDropOrders::new("drp_1").with_query(Page::first(10)).encode();
//! assert_eq!(request.path_and_query(), "/v1/drops/drp_1/orders?limit=10");
//! ```
//!
//! The server builds its router and its OpenAPI document from these definitions. The document adds headers and errors.

#[macro_use]
mod define;

mod accounts;
mod admin;
mod audience;
mod cluster;
mod connect;
mod creator_messages;
mod creators;
mod discounts;
mod drops;
mod earnings;
mod events;
mod links;
mod notices;
mod notifications;
mod orders;
mod paying;
mod pickup;
mod planning;
mod products;
mod receipts;
mod request;
mod sales;
mod sellers;
mod sessions;
mod shared_addresses;
#[doc(hidden)]
pub mod signature;
mod storefront;
mod studio;
mod webhooks;

pub use accounts::*;
pub use admin::*;
pub use audience::*;
pub use cluster::*;
pub use connect::*;
pub use creator_messages::*;
pub use creators::*;
pub use discounts::*;
pub use drops::*;
pub use earnings::*;
pub use events::*;
pub use links::*;
pub use notices::*;
pub use notifications::*;
pub use orders::*;
pub use paying::*;
pub use pickup::*;
pub use planning::*;
pub use products::*;
pub use receipts::*;
pub use request::{Body, Request};
pub use sales::*;
pub use sellers::*;
pub use sessions::*;
pub use shared_addresses::*;
#[doc(hidden)]
pub use signature::Signature;
pub use storefront::*;
pub use studio::*;
pub use webhooks::*;

use http::Method;

/// An operation of the API, with its arguments.
///
/// Generic code is compiled again for each operation. So take [`encode`](Operation::encode) first, and do the work in a
/// function that is generic over the response at most.
pub trait Operation: Send + Sync + 'static {
    const DEFINITION: Definition;

    /// The body of a successful response: a JSON type, `()` without a body, or [`Raw`].
    type Response: Send + 'static;

    /// The operation as an HTTP request.
    fn encode(&self) -> Request;
}

/// Identifies an operation, whatever its arguments.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Definition {
    /// The name of the operation's type, such as `ReadDrop`.
    pub name: &'static str,
    pub method: Method,
    /// With its parameters in braces, as in the OpenAPI document: `/v1/drops/{id}`.
    pub path: &'static str,
    pub repeat: Repeat,
}

/// Whether a request may be sent again when its outcome is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Repeat {
    /// It is idempotent, or a repetition does no harm.
    Safe,
    /// The route takes an `Idempotency-Key`, and applies all requests with the same key once.
    WithKey,
    /// It could be applied twice, or be refused because it was applied.
    Unsafe,
}

/// The response of an operation that does not return JSON: a file, plain text or an event stream.
#[derive(Debug)]
#[non_exhaustive]
pub enum Raw {}

/// The signatures of all operations, for the test that each has a route.
#[doc(hidden)]
#[inline] // So that only the test compiles it.
pub fn signatures() -> impl Iterator<Item = &'static Signature> {
    let areas = [
        accounts::SIGNATURES,
        admin::SIGNATURES,
        audience::SIGNATURES,
        cluster::SIGNATURES,
        connect::SIGNATURES,
        creator_messages::SIGNATURES,
        discounts::SIGNATURES,
        creators::SIGNATURES,
        drops::SIGNATURES,
        earnings::SIGNATURES,
        events::SIGNATURES,
        links::SIGNATURES,
        notices::SIGNATURES,
        notifications::SIGNATURES,
        orders::SIGNATURES,
        paying::SIGNATURES,
        pickup::SIGNATURES,
        planning::SIGNATURES,
        products::SIGNATURES,
        receipts::SIGNATURES,
        sales::SIGNATURES,
        sellers::SIGNATURES,
        sessions::SIGNATURES,
        shared_addresses::SIGNATURES,
        storefront::SIGNATURES,
        studio::SIGNATURES,
        webhooks::SIGNATURES,
    ];
    areas.into_iter().flatten().copied()
}
