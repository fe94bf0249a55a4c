//! Draws, the stock ledger of a drop, and signed statements, so that everybody can check them.
//!
//! `GET /v1/drops/{id}/draw` and `…/ledger` are files of lines, one for each entrant or each change of the stock. Their
//! root is that of a Merkle tree over the lines (RFC 6962, section 2.1).

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::drops::Item;
use super::{Time, Wide};

/// How the units of a drop are allocated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DropMode {
    /// First come, first served.
    FirstCome,
    /// By a draw among all who enter in time.
    Draw,
}

/// The state of a draw.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DrawStatus {
    /// Entries are taken, or will be when the drop opens.
    Open,
    /// The list of entrants is fixed, or about to be.
    Closed,
    Drawn,
    /// No one is drawn: see `failed_because`.
    Failed,
}

/// The source of randomness.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum BeaconName {
    /// The public network of drand, <https://drand.love>.
    Quicknet,
    /// A demo's beacon, whose values are predictable.
    Demo,
    /// Another beacon that the shop has configured.
    Other,
}

/// The draw of a drop.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DropDraw {
    pub status: DrawStatus,
    /// When entries close.
    #[schema(value_type = String, format = DateTime)]
    pub draw_at: Time,
    /// The round of the beacon that decides.
    pub round: u64,
    /// When the round is published.
    #[schema(value_type = String, format = DateTime)]
    pub round_at: Time,
    pub beacon: BeaconName,
    /// The number of entrants.
    pub entrants: u64,
    /// Entrants who withdrew, or whose accounts were disabled before the list was fixed.
    pub left_out: u64,
    /// Entrants with a confirmed email address, counted while the list is fixed.
    pub verified: u64,
    /// Entrants who had bought something before, counted at the same time.
    pub returning: u64,
    /// The root hash of the list of entrants, 64 hex digits; absent until the list is fixed.
    pub root: Option<String>,
    /// `late`: the list was not fixed in time. `no_beacon`: the round did not arrive. `ended`: the drop ended first.
    #[schema(example = "no_beacon")]
    pub failed_because: Option<String>,
}

/// `GET /v1/drops/{id}/draw`: everything that is needed to verify a draw.
///
/// Entries with `in` are sorted by the first 8 bytes of SHA-256(seed, alias), without the last bit, and in this order each
/// entrant is offered one pick in each round. The seed is SHA-256(drop id, root, SHA-256(signature)).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DrawProof {
    /// `drp_…`
    pub drop_id: String,
    #[schema(value_type = String, format = DateTime)]
    pub closed_at: Time,
    /// The beacon's public key (BLS12-381, G2, compressed), 192 hex digits.
    pub public_key: String,
    /// The round of the beacon that decides.
    pub round: u64,
    /// The variants. Lines refer to them by their index in this list, from 0.
    pub skus: Vec<String>,
    /// The root hash of `entries`, 64 hex digits.
    pub root: String,
    /// The beacon of the round, 96 hex digits; absent until it has come.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub signature: Option<String>,
    /// A statement with the root.
    pub statement: String,
    /// The key that it is signed with: the 32 bytes of Ed25519, base64url without padding.
    pub statement_key: String,
    /// `ALIAS VARIANT QUANTITY STANDING`, then `mail` with a confirmed address, `bought` after an earlier purchase, and
    /// `choices=` with the further variants in order of preference; ordered by alias. A list of picks adds `quantities=`
    /// for the further variants, and `up_to=`. Without these, the entrant wants `QUANTITY` units of one of the variants.
    #[schema(example = json!(["als_6EME3RMCTB4G26KMASZY20PS1M 0 1 in mail"]))]
    pub entries: Vec<String>,
}

/// `POST /v1/drops/{id}/beacon`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HandIn {
    /// What the beacon has published for the round of the draw: 96 hex digits.
    #[schema(pattern = "^[0-9A-Fa-f]{96}$")]
    pub signature: String,
}

/// `GET /v1/drops/{id}/ledger`: where each unit of a drop went.
///
/// Units that were taken and not given back are sold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StockLedger {
    /// `drp_…`
    pub drop_id: String,
    /// The last log index that it covers. A later ledger begins with the same lines.
    #[schema(value_type = String)]
    pub through: Wide,
    /// The variants. Lines refer to them by their index in this list, from 0.
    pub skus: Vec<String>,
    /// The counts of each variant, in units.
    pub items: Vec<Item>,
    /// Units that the creator took off sale.
    pub set_aside: u64,
    /// `INDEX TIME KIND VARIANT QUANTITY ALIAS`, in the order of the log; `-` without an alias. `KIND` is `stocked`,
    /// `restocked`, `given_back`, `held`, `offered` or `set_aside`. The `offered` lines of one log entry are in the order of
    /// the turns.
    #[schema(example = json!(["48190 2027-03-05T17:00:00.412Z held 0 1 als_6EME3RMCTB4G26KMASZY20PS1M"]))]
    pub lines: Vec<String>,
    /// The root hash of `lines`, 64 hex digits.
    pub root: String,
    /// A statement with the root.
    pub statement: String,
    /// The key that it is signed with: the 32 bytes of Ed25519, base64url without padding.
    pub statement_key: String,
}

/// `PUT /v1/drops/{id}/access`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Unlock {
    /// The access code; case is ignored.
    #[schema(max_length = 64)]
    pub code: String,
}

/// What a statement is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StatementKind {
    /// An account has entered a draw.
    Entry,
    /// An account wanted to buy `quantity` units, and fewer were left.
    SoldOut,
    /// The list of entrants has this root.
    Draw,
    /// The stock ledger has this root.
    Ledger,
}

/// The claims of a statement: what the shop says and cannot deny later.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Statement {
    /// The shop's URL.
    pub iss: String,
    pub kind: StatementKind,
    /// `drp_…`
    pub drop_id: String,
    /// The log entry that it is about.
    #[schema(value_type = String)]
    pub log_index: Wide,
    /// The time of that entry; absent if the event log no longer has it.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub at: Option<Time>,
    pub sku: Option<String>,
    pub quantity: Option<u32>,
    /// `als_…`, whom it is about.
    pub alias: Option<String>,
    /// 64 hex digits.
    pub root: Option<String>,
}

/// `POST /v1/statements`: a statement, signed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Signed {
    /// A JSON Web Token. `GET /v1/statement_key` has the key.
    pub token: String,
    pub statement: Statement,
}

/// `GET /v1/drops/{id}/line`: which statement is asked about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ReadLatePurchase {
    /// The `token` of a statement that a purchase came too late.
    pub statement: String,
}

/// Why a purchase came too late: who bought last, and what came back afterwards.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct LatePurchase {
    /// When the buyer wanted to buy.
    pub asked: Moment,
    /// The last order that got units before; absent if there was none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last: Option<Moment>,
    /// Units that came back afterwards.
    pub given_back: u64,
    /// Units that went to the waitlist afterwards.
    pub offered: u64,
    /// Whether there was more than could be counted.
    pub has_more: bool,
}

/// A position in the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = LogMoment)]
pub struct Moment {
    #[schema(value_type = String)]
    pub log_index: Wide,
    /// Absent if the event log no longer has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub at: Option<Time>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_has_no_empty_claims() {
        let statement = Statement {
            iss: "https://shop.example".to_owned(),
            kind: StatementKind::SoldOut,
            drop_id: "drp_1".to_owned(),
            log_index: Wide(48_213),
            at: None,
            sku: Some("L".to_owned()),
            quantity: Some(1),
            alias: None,
            root: None,
        };
        let json = serde_json::to_string(&statement).expect("API types serialize to JSON");
        let expected = r#"{"iss":"https://shop.example","kind":"sold_out","drop_id":"drp_1","log_index":"48213","sku":"L","quantity":1}"#;
        assert_eq!(json, expected);
        assert_eq!(serde_json::from_str::<Statement>(&json).ok(), Some(statement));
    }
}
