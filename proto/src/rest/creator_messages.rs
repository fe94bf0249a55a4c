//! What creators write to their followers, or to the buyers of a drop or a pickup time.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Time;

/// Whom a message is for: the buyers whose paid orders match all fields, or without any field the creator's followers.
/// An order that was refunded in full counts only if its drop was cancelled, or with `sku` or `product_id`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, IntoParams, Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct MessageAudience {
    /// A drop, with its early access.
    pub drop_id: Option<String>,
    /// The start of a pickup slot.
    #[schema(format = DateTime)]
    #[param(example = "2026-11-28T09:00:00Z")]
    pub pickup_at: Option<String>,
    /// The place of that pickup, if slots in several places start then.
    #[schema(min_length = 1, max_length = 100)]
    pub place: Option<String>,
    /// An item that the order has. Without `drop_id`, the items with this sku in all drops.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// `prd_…`: a product that the order has, in any variant.
    pub product_id: Option<String>,
}

impl MessageAudience {
    pub fn is_followers(&self) -> bool {
        self.drop_id.is_none() && self.pickup_at.is_none() && self.sku.is_none() && self.product_id.is_none()
    }
}

/// `POST /v1/me/messages`.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewMessage {
    /// `{}` for the followers.
    pub to: MessageAudience,
    #[schema(min_length = 1, max_length = 100, example = "The kiln opens on Friday")]
    pub subject: String,
    /// Plain text. Line breaks are kept.
    #[schema(min_length = 1, max_length = 5000)]
    pub text: String,
    /// `true` emails it only to the caller, at once.
    pub test: Option<bool>,
    /// How long it can be stopped before anybody gets it; 120 when absent.
    #[schema(maximum = 3600)]
    pub delay_seconds: Option<u32>,
}

impl NewMessage {
    /// In characters.
    pub const SUBJECT_MAX: usize = 100;
    /// In characters.
    pub const TEXT_MAX: usize = 5_000;
    /// The delay of a message that names none.
    pub const DELAY_SECONDS: u32 = 120;
}

/// A message, as its creator sees it. It is kept for 90 days.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct CreatorMessage {
    /// `cms_…`
    pub id: String,
    pub to: MessageAudience,
    pub subject: String,
    pub text: String,
    pub test: bool,
    /// `waiting`, `sending` or `sent`. If it was stopped, the reason: `withdrawn` by the creator, `taken_down`, `restored`
    /// from a backup, or `outdated` after three days of sending. It is `sending` while any email waits for the relay. A
    /// message that is `sent` can have `emails.failed`, such as those to addresses that do not exist.
    #[schema(example = "waiting")]
    pub status: String,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    /// The followers or buyers that it was for, including those who want no emails. Absent unless it has started.
    pub recipients: Option<u64>,
    /// The buyers who did not get it, if any: they had six messages of the creator in 24 hours, or they wait for no
    /// goods while complaints have stopped the creator's news.
    pub left_out: Option<u64>,
    /// `true` if it is `taken_down` because too many of the creator's messages were marked as spam.
    pub stopped_by_complaints: Option<bool>,
    pub emails: DeliveryCounts,
    /// One for each device.
    pub pushes: DeliveryCounts,
}

/// What became of emails or pushes. Those of the last moments are not counted yet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DeliveryCounts {
    /// Accepted by the mail relay or the push service.
    pub sent: u64,
    pub failed: u64,
    /// These may have arrived.
    pub unknown: u64,
    /// Emails that are queued for the relay, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pending: Option<u64>,
}

/// Whom a message would reach now, and whether one can be sent.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct MessageReach {
    /// Including those who want no emails.
    pub recipients: u64,
    /// `true` if there may be more: only the buyers of the newest 5,000 orders are counted.
    pub has_more: bool,
    /// How many messages can be sent to them now.
    pub messages_left: u32,
    /// When the next one can be sent, if none is left.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub next_at: Option<Time>,
    /// The email address that replies go to: that of the seller details. Absent without those.
    pub reply_to: Option<String>,
    /// Whether the shop sends email.
    pub by_email: bool,
    /// The buyers among `recipients` who would not get a message now, if any. See `left_out` of a message.
    pub left_out: Option<u64>,
    /// `true` if so many messages were marked as spam that they reach only buyers who wait for goods, until an operator
    /// resumes them.
    pub stopped_by_complaints: Option<bool>,
}

/// A message, as its recipients see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ReceivedMessage {
    /// `cms_…`
    pub id: String,
    /// The creator's name.
    pub creator: String,
    pub subject: String,
    /// Plain text.
    pub text: String,
}
