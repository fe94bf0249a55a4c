//! Who follows whom.

use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::{Consistency, Time};

/// The most followers in one request.
pub const IMPORT_MAX: usize = 1_000;

/// An account that follows, or is followed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Followed {
    /// `usr_…`
    pub id: String,
    /// Null when the account is gone.
    #[schema(required)]
    pub display_name: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub followed_at: Time,
}

/// `GET /v1/me/following/{creator_id}`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ReadFollowing {
    /// `local` when absent.
    #[param(inline)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consistency: Option<Consistency>,
}

/// `POST /v1/admin/followers`: followers that a creator had elsewhere.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportFollowers {
    /// `usr_…`
    pub creator_id: String,
    /// `usr_…` or email addresses, at most 1,000.
    #[schema(max_items = 1_000)]
    pub followers: Vec<String>,
}

/// The result of an import. The counts add up to the followers of the request.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ImportedFollowers {
    /// Accounts that were added as followers.
    pub added: u32,
    /// Accounts that already followed.
    pub already: u32,
    /// There is no such account.
    pub unknown: u32,
    /// Accounts that cannot follow: the creator, and accounts that follow as many creators as allowed.
    pub refused: u32,
}
