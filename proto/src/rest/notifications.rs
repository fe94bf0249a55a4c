//! The inbox: the notifications of an account.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Time;
use super::creator_messages::ReceivedMessage;

/// Something that happened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[schema(as = InboxEntry)]
#[non_exhaustive]
pub struct Notification {
    /// Of the event, the same on every node: `<log index>-<ordinal>`.
    #[schema(example = "1284-0")]
    pub id: String,
    /// As in `drop.live` or `order.confirmed`.
    #[serde(rename = "type")]
    #[schema(example = "drop.live")]
    pub kind: String,
    /// `drp_…` or, for a message to followers, the empty string.
    pub drop_id: String,
    /// `ord_…`, when it is about an order of the account's.
    #[schema(required)]
    pub order_id: Option<String>,
    /// `usr_…`, when it is about a drop of a creator whom the account follows.
    #[schema(required)]
    pub creator_id: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// Whether the account has marked this one or a later one as read.
    pub read: bool,
    /// What the creator says about a `drop.delayed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The message that a `message.received` is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<ReceivedMessage>,
}

/// `POST /v1/me/notifications/read`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MarkRead {
    /// The `id` of a notification: it and all before it are read. What was read stays read.
    #[schema(pattern = "^[0-9]{1,20}-[0-9]{1,10}$", example = "1284-0")]
    pub through: String,
}

/// The notifications that an account does not want.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Preferences {
    /// `usr_…`, at most 500: creators without notifications, even if the account follows them.
    #[serde(default)]
    #[schema(max_items = 500)]
    pub muted_creators: Vec<String>,
    /// Types without notifications, as in `drop.low_stock`.
    #[serde(default)]
    #[schema(max_items = 32)]
    pub types_off: Vec<String>,
}
