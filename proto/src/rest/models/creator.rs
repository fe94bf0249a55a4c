//! A creator, as everybody sees them.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::Time;
use crate::rest::look::Look;

/// A creator.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Creator {
    /// `usr_…`
    pub id: String,
    pub display_name: String,
    /// The number of followers.
    pub follower_count: u64,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The creator's profile text.
    pub text: Option<String>,
    /// `https` URLs of the creator's other websites.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub links: Vec<String>,
    /// `pic_…`: a portrait.
    pub picture: Option<String>,
    /// Origins on which the creator sells.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub sites: Vec<String>,
    #[serde(default)]
    #[builder(default)]
    pub look: Look,
}
