//! The shapes of the REST API: what the node answers with and what clients send.
//!
//! Plain data, one file per resource. Requests refuse unknown fields; answers may gain fields, so readers ignore what
//! they do not know. Times are RFC 3339 in UTC with milliseconds ([`Time`]), ids are prefixed ULIDs, and 64-bit
//! numbers (log indexes, terms) are text ([`Wide`]).
//!
//! [`operations`] defines which method and path takes and returns which of these types.

pub mod abuse_reports;
pub mod accounts;
pub mod address_changes;
pub mod admin;
pub mod api_keys;
pub mod audience;
pub mod audit;
pub mod bills;
pub mod bounces;
pub mod carriers;
pub mod checks;
pub mod cluster;
pub mod connect;
pub mod creator_messages;
pub mod customer_sessions;
pub mod delivery;
pub mod destinations;
pub mod discounts;
pub mod doctor;
pub mod draws;
pub mod drop_defaults;
pub mod drops;
pub mod earnings;
pub mod entries;
pub mod events;
mod fallback;
pub mod follows;
pub mod guests;
pub mod health;
pub mod items;
pub mod journal;
pub mod lines;
pub mod links;
pub mod list;
pub mod look;
pub mod messaging;
pub mod models;
pub mod money;
pub mod moves;
pub mod notifications;
pub mod now;
pub mod operations;
pub mod order_reference;
pub mod orders;
pub mod passkeys;
pub mod payment_methods;
pub mod payments;
pub mod pickup;
pub mod pictures;
pub mod planning;
pub mod problem;
pub mod product_batches;
pub mod products;
pub mod reach;
pub mod refunds;
pub mod room_file;
pub mod sales;
pub mod search;
pub mod seller_details;
pub mod sellers;
pub mod series;
pub mod shared_addresses;
pub mod sheets;
pub mod shelf;
pub mod storefront;
pub mod studio;
pub mod swaps;
mod time;
pub mod webhooks;
mod wide;
pub mod withdrawals;

pub use list::List;
pub use problem::Problem;
pub use time::Time;
pub use wide::Wide;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The log index that an answer reflects.
pub const INDEX_HEADER: &str = "livedrop-index";
/// The log index that a node must have applied before it answers.
pub const MIN_INDEX_HEADER: &str = "livedrop-min-index";
/// The id of the node that answered.
pub const NODE_HEADER: &str = "livedrop-node";
/// The id of the leader, as far as the node that answered knows.
pub const LEADER_HEADER: &str = "livedrop-leader";
/// Names a request in every log line and error that it causes.
pub const REQUEST_ID_HEADER: &str = "x-request-id";
/// Makes a request safe to repeat.
pub const IDEMPOTENCY_KEY_HEADER: &str = "idempotency-key";
/// `true` on an answer that was given before to the same key.
pub const REPLAYED_HEADER: &str = "idempotent-replayed";

/// In `Accept`, it asks any operation that responds with CSV for an `.xlsx` file instead.
pub const WORKBOOK_MEDIA_TYPE: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// An amount of money in the currency's minor unit, as ISO 4217 has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"amount": 4999, "currency": "EUR"}))]
pub struct Money {
    /// In minor units, 0 to 1,000,000,000,000: 4999 is 49.99 EUR, 4999 JPY and 4.999 KWD.
    #[schema(minimum = 0, maximum = 1_000_000_000_000_u64)]
    pub amount: u64,
    /// ISO 4217, three upper-case letters.
    #[schema(pattern = "^[A-Z]{3}$", example = "EUR")]
    pub currency: String,
}

/// How fresh a read must be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Consistency {
    /// Reflects every write that was acknowledged before the read began. Needs a majority of the nodes.
    Linearizable,
    /// Whatever the node that was asked has applied. Needs that node only.
    Local,
}
