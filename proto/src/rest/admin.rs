//! What operators read from and change on one node.

use std::fmt;

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::accounts::Role;
use super::cluster::NodeRole;
use super::list::Page;
use super::{Consistency, Time, Wide};

/// The most accounts in one request.
pub const IMPORT_MAX: usize = 200;

/// `GET /v1/admin/status`: the responding node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NodeStatus {
    pub id: String,
    pub cluster_id: String,
    pub role: NodeRole,
    #[schema(value_type = String)]
    pub term: Wide,
    /// The id of the leader; null when none is known.
    #[schema(required)]
    pub leader: Option<String>,
    /// The ids of the nodes that vote.
    pub voters: Vec<String>,
    /// The ids of the nodes that only keep a copy.
    pub learners: Vec<String>,
    /// The URL of its REST API.
    pub http: String,
    /// Its peer address, `host:port`.
    pub peer: String,
    /// The last log index that is known to be committed.
    #[schema(value_type = String)]
    pub committed_index: Wide,
    #[schema(value_type = String)]
    pub applied_index: Wide,
    #[schema(value_type = String)]
    pub last_log_index: Wide,
    /// The last log index that was purged; null if none was.
    #[schema(value_type = Option<String>, required)]
    pub purged_index: Option<Wide>,
    /// The log index of the newest snapshot; null when there is none.
    #[schema(value_type = Option<String>, required)]
    pub snapshot_index: Option<Wide>,
    /// The replication progress of the other nodes, on the leader; empty elsewhere.
    pub followers: Vec<FollowerLag>,
    /// The version of the binary.
    #[schema(example = "0.1.0")]
    pub version: String,
    /// The uptime, in seconds.
    pub uptime_seconds: u64,
    /// The checks of `/readyz` that fail, each as "name: reason". Empty when all is well.
    #[serde(default)]
    pub alarms: Vec<String>,
    /// Free space on the data disk; null if it is not known.
    #[serde(default)]
    #[schema(required)]
    pub disk_free_bytes: Option<u64>,
    #[serde(default)]
    #[schema(required)]
    pub disk_bytes: Option<u64>,
    /// The age of the newest snapshot; null when there is none.
    #[serde(default)]
    #[schema(required)]
    pub snapshot_age_seconds: Option<u64>,
    /// When the certificate of its peer port expires; null without one.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub certificate_expires_at: Option<Time>,
}

/// `GET /v1/admin/nodes`: all members, as of the responding node's last poll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Nodes {
    /// In the order of their ids.
    pub nodes: Vec<Member>,
}

/// One member of the cluster, for operators.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Member {
    #[schema(example = "1")]
    pub id: String,
    pub role: NodeRole,
    /// The URL of its REST API.
    #[schema(example = "http://127.0.0.1:8081")]
    pub http: String,
    /// What it reported within the last seconds; null when it does not respond.
    #[schema(required)]
    pub said: Option<MemberState>,
}

/// What a member reports about itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct MemberState {
    #[schema(value_type = String)]
    pub term: Wide,
    /// The last log index that it knows to be committed.
    #[schema(value_type = String)]
    pub committed_index: Wide,
    #[schema(value_type = String)]
    pub applied_index: Wide,
    /// Committed entries that this member has not applied yet.
    #[schema(value_type = String)]
    pub lag: Wide,
    /// The log index of its newest snapshot; null when there is none.
    #[schema(value_type = Option<String>, required)]
    pub snapshot_index: Option<Wide>,
    /// The version of the binary.
    #[schema(example = "0.1.0")]
    pub version: String,
    /// Free space on its data disk; null before the first measurement.
    #[schema(required)]
    pub disk_free_bytes: Option<u64>,
    /// Its disk has too little free space.
    pub disk_full: bool,
    /// Its disk takes too long to sync.
    pub disk_slow: bool,
}

/// The result of an operator's change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Changed {
    /// A human-readable description.
    #[schema(example = "node 2 leads")]
    pub said: String,
}

/// The replication progress of another node, as seen by the leader.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FollowerLag {
    pub id: String,
    /// The last entry it is known to have; null when it was not heard from in this term.
    #[schema(value_type = Option<String>, required)]
    pub matched_index: Option<Wide>,
    /// Entries that it lacks.
    #[schema(value_type = String)]
    pub lag: Wide,
}

/// `GET /v1/admin/hash`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ReadHash {
    /// The log index whose hash is returned, once the node has applied it. When absent, the last applied one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub index: Option<u64>,
}

/// A hash of a node's state at a log index: the same on every node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StateHash {
    #[schema(value_type = String)]
    pub index: Wide,
    /// 64 lower-case hexadecimal digits.
    #[schema(pattern = "^[0-9a-f]{64}$")]
    pub hash: String,
}

/// `POST /v1/admin/accounts`: as `POST /v1/accounts`, for any role.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AdminCreateAccount {
    /// At most 254 bytes. An email address can have only one account; case, surrounding spaces, Unicode composition and
    /// the `xn--` form of the domain are ignored.
    #[schema(max_length = 254, format = Email)]
    pub email: String,
    /// 8 to 1,024 characters, and not easy to guess.
    #[schema(min_length = 8, max_length = 1_024, format = Password)]
    pub password: String,
    /// 1 to 200 characters. Others see it.
    #[schema(min_length = 1, max_length = 200)]
    pub display_name: String,
    pub role: Role,
}

/// An account, as operators see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AdminAccount {
    /// `usr_…`
    #[schema(example = "usr_01KAS0FJX0D2W8NMC0D3F5H7KA")]
    pub id: String,
    pub email: String,
    pub display_name: String,
    pub role: Role,
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// When it was disabled; null if it is enabled.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub disabled_at: Option<Time>,
    /// When it was closed; absent if it is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub closed_at: Option<Time>,
    /// Since when its email address is blocked, because the relay has rejected it or reported a bounce. It then gets only
    /// the links and codes that it asks for. Absent if it is not blocked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub email_blocked_at: Option<Time>,
    /// The owner's id at your own site, if that has signed them in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
}

/// `PUT /v1/admin/accounts/{id}/role`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetRole {
    pub role: Role,
}

/// `PUT /v1/admin/accounts/{id}/password`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetPassword {
    /// 8 to 1,024 characters, and not easy to guess.
    #[schema(min_length = 8, max_length = 1_024, format = Password)]
    pub password: String,
}

/// A current or former signing key for access tokens.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SigningKey {
    /// The `kid` of the tokens that it signs.
    pub id: String,
    /// Whether it signs; the others only verify what they signed.
    pub signs: bool,
    /// Null for a key that was created before creation times were recorded.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub added_at: Option<Time>,
    /// When its last token expires and the key is removed; null for the current key.
    #[schema(value_type = Option<String>, format = DateTime, required)]
    pub retires_at: Option<Time>,
}

/// The valid keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SigningKeys {
    pub keys: Vec<SigningKey>,
}

/// `POST /v1/admin/clock`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ConfirmTime {
    /// The current time by a clock other than the nodes', to within ten minutes.
    #[schema(format = DateTime)]
    pub time: String,
}

impl ConfirmTime {
    pub fn new(time: impl Into<String>) -> Self {
        ConfirmTime { time: time.into() }
    }
}

/// What a confirmed time changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct TimeConfirmed {
    /// By how much the leader now sets the cluster's time back; 0 if that is less than a minute ahead.
    pub set_back_seconds: u64,
}

impl TimeConfirmed {
    pub fn new(set_back_seconds: u64) -> Self {
        TimeConfirmed { set_back_seconds }
    }
}

/// A password must not reach a log line.
impl fmt::Debug for SetPassword {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SetPassword").finish_non_exhaustive()
    }
}

/// A password must not reach a log line.
impl fmt::Debug for AdminCreateAccount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AdminCreateAccount")
            .field("email", &self.email)
            .field("role", &self.role)
            .finish_non_exhaustive()
    }
}

/// `POST /v1/admin/accounts/import`: accounts that were opened elsewhere.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportAccounts {
    /// At most 200.
    #[schema(max_items = 200)]
    pub accounts: Vec<ImportedAccount>,
}

/// One account, as it was elsewhere.
#[skip_serializing_none]
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportedAccount {
    /// `usr_…`; a new one when absent.
    pub id: Option<String>,
    /// At most 254 bytes. An email address can have only one account; case, surrounding spaces, Unicode composition and
    /// the `xn--` form of the domain are ignored.
    #[schema(max_length = 254, format = Email)]
    pub email: String,
    /// 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200)]
    pub display_name: String,
    pub role: Role,
    /// An argon2id hash in PHC string format, `$argon2id$v=19$…`. Without it, the account has no password.
    #[schema(max_length = 256)]
    pub password_hash: Option<String>,
}

/// A hash must not reach a log line: passwords can be guessed from it.
impl fmt::Debug for ImportedAccount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ImportedAccount").field("id", &self.id).field("role", &self.role).finish_non_exhaustive()
    }
}

/// What is known of the accounts of an import.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ImportedFrom {
    /// `true` marks the email addresses as confirmed.
    pub verified: Option<bool>,
}

/// The result of an import. The counts add up to the accounts of the request.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ImportedAccounts {
    pub added: u32,
    /// Accounts whose id or email address already existed.
    pub taken: u32,
}

/// `GET /v1/admin/errors/{request_id}`: the nodes' records of one request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Happened {
    /// In the order of time, by the clock of each node.
    pub moments: Vec<Moment>,
    /// Nodes that did not respond, whose records are missing.
    pub silent: Vec<String>,
}

/// Something that happened to a request on one node.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Moment {
    /// When it began.
    // It has microseconds, which a `Time` would not write.
    #[schema(format = DateTime)]
    pub at: String,
    /// The id of the node.
    #[schema(example = "1")]
    pub node: String,
    pub kind: MomentKind,
    /// The message of a log line, or the name of a span.
    pub name: String,
    /// The level of a log line: `ERROR`, `WARN`, `INFO`, `DEBUG` or `TRACE`.
    pub level: Option<String>,
    /// The duration of a span, in microseconds.
    pub took_micros: Option<u64>,
    /// Whether it failed. A rejection is not a failure.
    pub failed: bool,
    /// 32 hexadecimal digits; only of requests that are traced.
    pub trace_id: Option<String>,
    /// 16 hexadecimal digits.
    pub span_id: Option<String>,
    /// 16 hexadecimal digits: the span that this one is a part of.
    pub parent_id: Option<String>,
    /// Other fields, by name.
    pub details: std::collections::BTreeMap<String, String>,
}

/// The kind of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MomentKind {
    /// A line of the log.
    Line,
    /// A step in the processing of the request.
    Span,
}

/// Which accounts are listed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListAccounts {
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
    /// Only the account with this email address, in any case.
    pub email: Option<String>,
}

impl ListAccounts {
    pub fn new(Page { limit, cursor, consistency }: Page) -> Self {
        ListAccounts { limit, cursor, consistency, email: None }
    }

    pub fn with_email(email: impl Into<String>) -> Self {
        ListAccounts { email: Some(email.into()), ..ListAccounts::default() }
    }
}
