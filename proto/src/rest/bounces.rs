//! Bounces and spam complaints, which hosted relays report after they have accepted a mail.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The most email addresses of one request.
pub const BOUNCES_MAX: usize = 1_000;

/// `POST /v1/admin/mail/bounces`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReportBounces {
    /// Email addresses that bounced permanently. Leave out temporary failures, such as full mailboxes.
    #[serde(default)]
    #[builder(default)]
    #[schema(max_items = 1000)]
    pub bounced: Vec<String>,
    /// Email addresses whose owners marked an email as spam.
    #[serde(default)]
    #[builder(default)]
    #[schema(max_items = 1000)]
    pub complained: Vec<String>,
}

/// What a report of bounces has changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct BouncesReported {
    /// Email addresses that get no more invitations.
    pub addresses: u64,
    /// The addresses among them that belong to an account.
    pub accounts: u64,
    /// Entries that are not email addresses, and were left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub skipped: Vec<String>,
}

/// The delivery results of a creator's invitations since an operator last resumed them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct InvitationDelivery {
    /// Including bounced invitations.
    pub sent: u64,
    pub bounced: u64,
    /// Invitations that were marked as spam.
    pub complaints: u64,
    /// Whether there were so many of either that no more are sent until an operator resumes them.
    pub stopped: bool,
}
