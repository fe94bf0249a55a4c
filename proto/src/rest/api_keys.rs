//! Keys of programs, and the pages on which a creator sells.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// The page that a helper's link opens. The key follows it as the fragment, which browsers send to no server.
pub const HELPER_PATH: &str = "/staff";

/// A scope of an API key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Right {
    /// Read what the account may read.
    Read,
    /// Place, pay and cancel orders; join waitlists.
    Buy,
    /// Products, drops, refunds, webhooks.
    Sell,
    /// Shipping addresses and shipments.
    Fulfil,
    /// Sign in the customers of your own site. Only for operators, and without any other scope.
    Customers,
}

/// `POST /v1/me/api_keys`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewApiKey {
    /// 1 to 60 characters. With `site`, its origin by default.
    #[schema(min_length = 1, max_length = 60, example = "Till at the market")]
    pub name: Option<String>,
    /// At least one.
    #[schema(min_items = 1, max_items = 4)]
    pub rights: Vec<Right>,
    /// 1 to 3,650; it never expires if absent.
    #[schema(minimum = 1, maximum = 3_650)]
    pub expires_in_days: Option<u32>,
    /// The rate limit in requests per minute, at most an account's rate limit. A key for `customers` takes none, and
    /// has the limit of an IP address.
    #[schema(minimum = 1)]
    pub per_minute: Option<u32>,
    /// For a creator's website: the key does what a buyer does in that creator's drops, up to the checkout. Its `rights`
    /// must be `buy` alone.
    pub site: Option<KeySite>,
    /// Makes it a helper's link, which only ships and hands over a creator's orders, and is shown no money. Its `rights`
    /// must be `fulfil` alone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub helper: bool,
}

/// One of the creator's `sites`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct KeySite {
    /// `usr_…`
    pub creator_id: String,
    #[schema(max_length = 100, example = "https://cora.example")]
    pub origin: String,
}

/// A key of a program.
#[skip_serializing_none]
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ApiKey {
    /// `key_…`
    pub id: String,
    pub name: String,
    pub rights: Vec<Right>,
    /// Requests per minute.
    pub per_minute: u32,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Absent if it never expires.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub expires_at: Option<Time>,
    /// To the hour; absent before its first use.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub last_used_at: Option<Time>,
    /// `usr_…`: it only orders, enters and waits in drops of this creator.
    pub creator_id: Option<String>,
    /// `true` for a helper's link. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub helper: bool,
    /// The key itself, for `Authorization: Bearer …`. Only in the response that creates it.
    pub key: Option<String>,
    /// The helper's link, which contains the key. Only in the response that creates it.
    pub url: Option<String>,
}

/// A key must not reach a log line.
impl fmt::Debug for ApiKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ApiKey").field("id", &self.id).field("rights", &self.rights).finish_non_exhaustive()
    }
}

/// `GET` and `PUT /v1/me/sites`: origins of a creator's own pages, such as `https://cora.example`, at most five.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Sites {
    #[schema(max_items = 5)]
    pub origins: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_sent_and_not_printed() {
        let json = r#"{"id":"key_1","name":"Till","rights":["read","fulfil"],"per_minute":60,"created_at":"2026-11-18T11:06:40.000Z","key":"ldk_secret"}"#;
        let key: ApiKey = serde_json::from_str(json).expect("as the node answers");
        assert_eq!(serde_json::to_string(&key).ok().as_deref(), Some(json));
        assert!(!format!("{key:?}").contains("secret"));
    }
}
