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
    /// Payments with the same card share the limit. Payments with other methods, if the drop offers any, are not compared.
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
    // The server streams `entries` and `passed_over`, and computes the fields after them meanwhile.
    #[serde(flatten)]
    pub proof: DrawProof,
    /// The aliases of the entrants whom others were allowed to pass, in order. This is the shop's own statement:
    /// outsiders cannot verify the reasons. Like the next two fields, it is absent until the drop is over, and for old
    /// draws that did not record it. Once present, it never changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = json!(["als_6EME3RMCTB4G26KMASZY20PS1M"]))]
    pub passed_over: Option<Vec<String>>,
    /// The root hash of `passed_over`, 64 hex digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passed_over_root: Option<String>,
    /// A statement with that root, signed with `statement_key`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub passed_over_statement: Option<String>,
}

/// The claims of `passed_over_statement` in a [`DrawFile`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PassedOverStatement {
    /// The shop's URL.
    pub iss: String,
    /// Always `passed_over`.
    pub kind: String,
    /// `drp_…`
    pub drop_id: String,
    pub passed_over_root: String,
}

impl PassedOverStatement {
    /// What the shop at the URL `iss` signs for this file.
    pub fn new(iss: impl Into<String>, file: &DrawFile) -> Self {
        PassedOverStatement {
            iss: iss.into(),
            kind: "passed_over".to_owned(),
            drop_id: file.proof.drop_id.clone(),
            passed_over_root: file.passed_over_root.clone().unwrap_or_default(),
        }
    }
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
