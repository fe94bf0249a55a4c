//! Those who sell, as everybody sees them.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

/// A [`Creator`](super::models::Creator) without the look.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Creator {
    /// `usr_…`
    pub id: String,
    pub display_name: String,
    /// The number of followers.
    pub follower_count: u64,
    #[schema(format = DateTime)]
    pub created_at: String,
    /// The creator's profile text.
    pub text: Option<String>,
    /// `https` URLs of the creator's other websites.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<String>,
    /// `pic_…`: a portrait.
    pub picture: Option<String>,
    /// Origins on which the creator sells.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sites: Vec<String>,
}
