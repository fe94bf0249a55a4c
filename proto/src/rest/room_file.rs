//! The file with which anybody can check the order of a waiting room: see [`crate::proof::check_room`].

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::checks::DropChecks;
use super::{Time, Wide};

/// The `kind` of a [`RoomStatement`].
pub const STATEMENT_KIND: &str = "waiting_room";

/// `GET /v1/drops/{id}/waiting_room`: everything that is needed to verify the order of a waiting room.
///
/// Entries with `in` are sorted by the first 8 bytes of SHA-256(key, alias), without the last bit. In this order, each
/// entrant is offered one pick in each round: the first that is free in full, or else what there is of one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct RoomFile {
    /// Absent if only accounts were counted. The statement does not cover it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checks: Option<DropChecks>,
    /// `drp_…`
    pub drop_id: String,
    /// When the drop opened, and the list was fixed.
    #[schema(value_type = String, format = DateTime)]
    pub closed_at: Time,
    /// The log index up to which `passed_over` is complete. Later offers cannot be checked with this file.
    #[schema(value_type = String)]
    pub through: Wide,
    /// The key that decides the order, 64 hex digits.
    pub key: String,
    /// The SHA-256 of the key's 32 bytes, 64 hex digits. The drop has had it as `waiting_room.key_hash` from the start.
    pub key_hash: String,
    /// The variants. Lines refer to them by their index in this list, from 0.
    pub skus: Vec<String>,
    // The server streams the two lists, and computes the fields after them meanwhile.
    /// `ALIAS VARIANT QUANTITY STANDING`, then `mail` with a confirmed address, `bought` after an earlier purchase, and
    /// `choices=` with the further variants in order of preference; ordered by alias. A list of picks adds `quantities=`
    /// for the further variants, and `up_to=`. Without these, the entrant wants `QUANTITY` units of one of the variants.
    #[schema(example = json!(["als_6EME3RMCTB4G26KMASZY20PS1M 0 1 in mail choices=3,5 quantities=1,2 up_to=2"]))]
    pub entries: Vec<String>,
    /// The aliases of the entrants whom others were allowed to pass, in order. This is the shop's own statement:
    /// outsiders cannot verify the reasons. A later file may have more.
    #[schema(example = json!(["als_6EME3RMCTB4G26KMASZY20PS1M"]))]
    pub passed_over: Vec<String>,
    /// The root hash of `entries`, 64 hex digits.
    pub root: String,
    /// The root hash of `passed_over`, 64 hex digits.
    pub passed_over_root: String,
    /// A statement with `through`, the key and both roots.
    pub statement: String,
    /// The key that it is signed with: the 32 bytes of Ed25519, base64url without padding.
    pub statement_key: String,
}

/// The claims of the statement in a [`RoomFile`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RoomStatement {
    /// The shop's URL.
    pub iss: String,
    /// Always [`STATEMENT_KIND`].
    pub kind: String,
    /// `drp_…`
    pub drop_id: String,
    /// The file's `through`.
    pub log_index: Wide,
    pub key: String,
    pub root: String,
    pub passed_over_root: String,
}

impl RoomStatement {
    /// What the shop at the URL `iss` signs for this file.
    pub fn new(iss: impl Into<String>, file: &RoomFile) -> Self {
        RoomStatement {
            iss: iss.into(),
            kind: STATEMENT_KIND.to_owned(),
            drop_id: file.drop_id.clone(),
            log_index: file.through,
            key: file.key.clone(),
            root: file.root.clone(),
            passed_over_root: file.passed_over_root.clone(),
        }
    }
}
