//! How many followers a creator's emails reach.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

/// A drop that exists, or one that is planned.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReachQuery {
    /// `drp_…`: one of the caller's drops. With it, the other parameters are ignored.
    pub drop_id: Option<String>,
    /// When the planned drop opens; now when absent.
    #[param(format = DateTime)]
    pub starts_at: Option<String>,
    /// Whether the planned drop has a waiting room.
    pub waiting_room: Option<bool>,
}

/// Estimates from the limits of the shop's mail relay. They count every follower as a recipient, and leave out what
/// other creators will send.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Reach {
    pub followers: u64,
    /// How long one email to all of them takes. 0 if the shop sends none.
    pub seconds: u64,
    /// How many can get an email before the opening. Absent if all can, or if that takes less than a minute.
    pub before_opening: Option<u64>,
    /// How many can get the email about the waiting room while it is open. Absent likewise.
    pub during_room: Option<u64>,
    pub missed: Option<Missed>,
}

/// The followers who have not got the latest email about a drop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Missed {
    /// How many have got it.
    pub sent: u64,
    /// An upper bound, since it may include followers who want no email.
    pub count: u64,
    #[serde(deserialize_with = "super::fallback::or_unknown")]
    pub because: MissedBecause,
    /// Whether sending has ended.
    pub done: bool,
}

/// Why followers have not got an email.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MissedBecause {
    /// They wait for their turn at the relay.
    Sending,
    /// The creator's part of the daily quota is used up.
    Quota,
    /// The drop is sold out or paused.
    NotOnSale,
    /// The news was outdated before their turn.
    Outdated,
    /// The relay refused the email, or did not confirm it.
    Undelivered,
    /// A value of a newer server.
    #[serde(skip_deserializing)]
    Unknown,
}
