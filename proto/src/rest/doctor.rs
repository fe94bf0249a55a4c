//! Checks of a shop's setup, as shown by `livedropctl doctor` and the operator's checklist.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

use super::Time;

/// Query parameters of `GET /v1/admin/doctor`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct DoctorQuery {
    /// The checks run again if their results are older than this. 30 by default; less than 2 counts as 2.
    pub max_age_seconds: Option<u32>,
    /// Whether to wait for all checks, which take up to eight seconds. Otherwise those that take more than a second are
    /// `pending`.
    pub wait: Option<bool>,
    /// Asks no other service, and returns what the node's periodic checks last found there. Those that have not run yet
    /// are `pending`.
    pub cached: Option<bool>,
}

/// `GET /v1/admin/doctor`: what the responding node has found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DoctorReport {
    #[schema(example = "1")]
    pub node_id: String,
    /// When the checks began, by the node's clock.
    #[schema(value_type = String, format = DateTime)]
    pub checked_at: Time,
    /// At least one for each check, including those that passed.
    pub findings: Vec<Finding>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting: Option<WaitingWork>,
    /// The longest queues of creators at shared services, as of a few seconds ago.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub queues: Vec<CreatorQueue>,
}

/// What one creator has waiting at a service that all share.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct CreatorQueue {
    /// One of `news`, `push`, `mail`, `payments` and `webhooks`. More may be added.
    pub queue: String,
    /// `usr_…`
    pub creator_id: String,
    pub creator_name: String,
    /// For `news` an upper bound of the emails, and for `push` the announcements. Of the others, only the first 1,000 of
    /// all creators are counted.
    pub count: u64,
    /// Since when the oldest has waited.
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
}

/// What waits for an operator's decision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct WaitingWork {
    pub abuse_reports: u32,
    /// Counted up to 100.
    pub applications: u32,
}

/// `POST /v1/admin/payments/self_test`. The keys must be for Stripe's test mode, and are not stored.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SelfTestKeys {
    /// By default the node's own. With another one, webhooks are not tested.
    #[schema(format = Password)]
    pub secret_key: Option<String>,
    pub publishable_key: Option<String>,
}

impl std::fmt::Debug for SelfTestKeys {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        to.debug_struct("SelfTestKeys").finish_non_exhaustive()
    }
}

/// The result of the self-test of payments.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct SelfTestReport {
    /// The worst status of a step.
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub status: FindingStatus,
    /// In the order in which they ran. Those that depend on a failed one are left out.
    pub steps: Vec<Finding>,
}

/// A result of one check. Its texts are in English.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Finding {
    /// One of `lost_sales`, `payments`, `gateway`, `keys`, `webhook`, `wallets`, `payment_methods`,
    /// `sellers`, `relay`, `news`, `public_url`, `proxy`,
    /// `public_certificate`, `http_certificate`, `peer_certificate`, `clock`, `disk`, `legal_pages`, `backup`,
    /// `copies`, `capacity` and `cluster`; with `[https]` also `dns`, `ports` and `renewal`; or a step of the self-test. More may be
    /// added.
    #[schema(example = "public_url")]
    pub check: String,
    /// The name of the check for people.
    #[schema(example = "Public URL")]
    pub title: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub status: FindingStatus,
    /// What was observed.
    pub message: String,
    /// What to do. Present if the status is `unknown`, `warning` or `error`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub advice: Option<String>,
    /// In the self-test, Stripe's id of the request that failed, or else of the step's last one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request_id: Option<String>,
}

/// In ascending order of severity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FindingStatus {
    /// The check does not apply to this setup.
    Skipped,
    Ok,
    /// The check is still running.
    Pending,
    /// The check could not run.
    Unknown,
    /// The shop works, but something is missing or at risk.
    Warning,
    /// Something does not work, or is unsafe for a public shop.
    Error,
}

/// `GET /v1/cluster/echo`: who received a request, and whom it took for the client.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Echo {
    pub cluster_id: String,
    #[schema(example = "1")]
    pub node_id: String,
    /// The IP address that rate limits count the request towards.
    #[schema(example = "192.0.2.7")]
    pub client_ip: String,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub forwarding: Forwarding,
    /// Whether the node itself serves TLS.
    pub tls: bool,
}

/// What became of the headers in which proxies name the client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Forwarding {
    /// No header names a client.
    Absent,
    /// The client's IP address is the first one in the header.
    Accepted,
    /// `client_ip` is a proxy that is not in `http.trusted_proxies`.
    UntrustedProxy,
    /// Only a header other than `http.client_address_header` names a client.
    OtherHeader,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}
