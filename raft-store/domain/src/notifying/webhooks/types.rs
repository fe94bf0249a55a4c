//! Stored rows and limits.

use std::fmt;
use std::ops::RangeInclusive;

use minicbor::{Decode, Encode};

use crate::{AccountId, DAY_MS, Feature, Timestamp, WebhookId};

/// The maximum number of endpoints of a creator.
pub const ENDPOINTS_MAX: usize = 16;
/// The longest URL, in bytes.
pub const URL_MAX: usize = 2_048;
/// The maximum number of event names in the filter of an endpoint.
pub const EVENTS_MAX: usize = 64;
/// The same before state version 10.
const FEW_EVENTS_MAX: usize = 32;
/// The longest name of an event, in bytes.
pub const EVENT_NAME_MAX: usize = 64;
/// The allowed length of a secret, in bytes, as in Standard Webhooks.
pub const SECRET_LENGTHS: RangeInclusive<usize> = 24..=64;
/// The maximum number of valid secrets of an endpoint.
pub const SECRETS_MAX: usize = 3;
/// The maximum number of deliveries per command.
pub const ENQUEUE_MAX: usize = 1_024;
/// The longest body of a delivery, in bytes.
pub const BODY_MAX: usize = 256 * 1_024;
/// The longest body of a delivery before state version 6, in bytes.
pub const SMALL_BODY_MAX: usize = 16 * 1_024;
/// The longest error message, in bytes.
pub const ERROR_MAX: usize = 200;
/// The maximum number of attempts at a delivery.
pub const ATTEMPTS_MAX: u32 = 12;
/// The number of recent attempts that are stored with a delivery.
pub const ATTEMPTS_KEPT: usize = 12;
/// How long an endpoint may fail without a success before it is disabled.
pub const FAILING_MAX_MS: u64 = 5 * DAY_MS;
/// The retention of deliveries.
pub const RETENTION_MS: u64 = 7 * DAY_MS;

/// A webhook endpoint of a creator or an operator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Endpoint {
    #[n(0)]
    pub id: WebhookId,
    /// Its owner.
    #[n(1)]
    pub creator_id: AccountId,
    #[n(2)]
    pub url: String,
    /// The names of the events to deliver; all if empty.
    #[n(3)]
    pub events: Vec<String>,
    /// Newest first.
    #[n(4)]
    pub secrets: Vec<Secret>,
    #[n(5)]
    pub enabled: bool,
    /// Why it was disabled: `gone` or `failing`; absent if the creator disabled it.
    #[n(6)]
    pub disabled_reason: Option<String>,
    /// Since when every attempt has failed.
    #[n(7)]
    pub failing_since: Option<Timestamp>,
    #[n(8)]
    pub created_at: Timestamp,
    /// The log index of the last change.
    #[n(9)]
    pub version: u64,
    /// The body is a message in Discord's form. Absent for `false`.
    #[n(10)]
    pub discord: Option<bool>,
    /// Its owner is an operator, and it gets the events of all sellers. Absent for `false`.
    #[n(11)]
    pub all_sellers: Option<bool>,
}

impl Endpoint {
    pub fn is_for_all_sellers(&self) -> bool {
        self.all_sellers == Some(true)
    }

    /// Whether events with this name are delivered to the endpoint.
    pub fn wants(&self, event: &str) -> bool {
        self.enabled && (self.events.is_empty() || self.events.iter().any(|name| name == event))
    }

    /// The valid signing secrets, newest first.
    pub fn secrets_at(&self, now: Timestamp) -> impl Iterator<Item = &SecretBytes> {
        self.secrets.iter().filter(move |secret| secret.is_good_at(now)).map(|secret| &secret.bytes)
    }

    pub(super) fn is_well_formed(&self, state_version: u32) -> bool {
        let events_max = if Feature::DisputeEvents.is_in(state_version) { EVENTS_MAX } else { FEW_EVENTS_MAX };
        (1..=URL_MAX).contains(&self.url.len())
            && self.events.len() <= events_max
            && self.events.iter().all(|name| (1..=EVENT_NAME_MAX).contains(&name.len()))
            && self.secrets.iter().all(|secret| SECRET_LENGTHS.contains(&secret.bytes.0.len()))
    }
}

/// A secret for signing deliveries.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Secret {
    #[n(0)]
    pub bytes: SecretBytes,
    /// When it becomes invalid; absent for the newest.
    #[n(1)]
    pub expires_at: Option<Timestamp>,
}

impl Secret {
    pub(super) fn is_good_at(&self, now: Timestamp) -> bool {
        self.expires_at.is_none_or(|at| at > now)
    }
}

/// The secret must not be logged.
#[derive(Clone, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct SecretBytes(#[cbor(n(0), with = "minicbor::bytes")] pub Vec<u8>);

impl fmt::Debug for SecretBytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SecretBytes(..)")
    }
}

/// The state of a delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum State {
    #[n(0)]
    Pending,
    #[n(1)]
    Delivered,
    #[n(2)]
    Failed,
}

/// The position of an event: its log index, and its ordinal in that entry.
pub type Position = (u64, u32);

/// The delivery of an event to an endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Delivery {
    /// The name of the event.
    #[n(0)]
    pub kind: String,
    #[cbor(n(1), with = "minicbor::bytes")]
    pub body: Vec<u8>,
    #[n(2)]
    pub created_at: Timestamp,
    #[n(3)]
    pub state: State,
    /// The current or last attempt, from 1. Results of other attempts are stale.
    #[n(4)]
    pub attempt: u32,
    /// While it is pending: when the next attempt is due.
    #[n(5)]
    pub due_at: Option<Timestamp>,
    /// The recent ones, oldest first.
    #[n(6)]
    pub attempts: Vec<Attempt>,
}

impl Delivery {
    /// Whether the current attempt was requested by the creator. Nothing follows a success or the last attempt
    /// automatically, and every earlier attempt has a result.
    pub fn is_manual_resend(&self) -> bool {
        let status = self.attempts.last().and_then(|last| last.status);
        let is_delivered = status.is_some_and(|status| (200..300).contains(&status));
        is_delivered || self.attempt > ATTEMPTS_MAX || self.attempt as usize > self.attempts.len() + 1
    }
}

/// The result of one attempt.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Attempt {
    #[n(0)]
    pub at: Timestamp,
    /// The HTTP status, if there was a response.
    #[n(1)]
    pub status: Option<u16>,
    #[n(2)]
    pub error: Option<String>,
    #[n(3)]
    pub duration_ms: u64,
}

/// An entry of the due index.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct DueDelivery {
    pub due_at: Timestamp,
    pub endpoint_id: WebhookId,
    pub index: u64,
    pub ordinal: u32,
    pub creator_id: AccountId,
}

impl DueDelivery {
    /// A lower bound for all deliveries that are due at `at`.
    pub fn first_at(at: Timestamp) -> Self {
        let (endpoint_id, creator_id) = (WebhookId::from_u128(0), AccountId::from_u128(0));
        DueDelivery { due_at: at, endpoint_id, index: 0, ordinal: 0, creator_id }
    }

    /// The position of the event.
    pub fn position(&self) -> Position {
        (self.index, self.ordinal)
    }
}

/// The cleanup of the deliveries of a deleted or disabled endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub(crate) struct EndpointCleanup {
    #[n(0)]
    pub creator_id: AccountId,
    /// The last processed delivery.
    #[n(1)]
    pub after: Option<Position>,
}
