//! The checks that keep one person from buying with many accounts, and the public files that name them.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::draws::{DrawProof, StockLedger};

/// The `declined` code of a payment whose card has reached the limit of its drop.
pub const CARD_LIMIT_REACHED: &str = "card_limit_reached";

/// What `per_customer_limit` applies to besides the account. This is the shop's own statement: outsiders cannot verify
/// it, since email addresses and cards are private.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DropChecks {
    /// Accounts whose confirmed email addresses reach the same mailbox share the limit. They also share one entry in a
    /// draw and one place on the waitlist.
    pub mailbox: bool,
    /// Payments with the same card share the limit.
    pub card: bool,
    /// `true` if the checks began during the sale, when the shop was upgraded: earlier orders and entries were not
    /// checked. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub partial: bool,
}

/// `GET /v1/drops/{id}/draw`: the proof of a draw, and the checks of its drop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DrawFile {
    /// Absent unless all entries were checked per mailbox. Neither the root nor the statement covers it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checks: Option<DropChecks>,
    // Keep this field last: the server streams its entries.
    #[serde(flatten)]
    pub proof: DrawProof,
}

/// `GET /v1/drops/{id}/ledger`: the stock ledger of a drop, and its checks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct LedgerFile {
    /// Absent if only accounts were counted. Neither the root nor the statement covers it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checks: Option<DropChecks>,
    /// `true` if any number of units could be sold; absent otherwise. The lines then count down from 1,000,000,000 for each
    /// variant: show `sold`, and not `stock` or `available`. Neither the root nor the statement covers it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timed_edition: Option<bool>,
    #[serde(flatten)]
    pub ledger: StockLedger,
}
