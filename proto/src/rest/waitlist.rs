//! Waiting lists of sold-out drops.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

/// `PUT /v1/drops/{id}/waitlist`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct JoinWaitlist {
    /// May be left out when the drop has one variant.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// The maximum number of units wanted, 1 to 10; 1 when absent.
    #[schema(minimum = 1, maximum = 10, default = 1)]
    pub quantity: Option<u32>,
}

/// The state of a waitlist entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum WaitlistStatus {
    /// Nothing is free yet.
    Waiting,
    /// An order was reserved. If it is not paid before it expires, the place is lost.
    Offered,
}

/// The caller's place on the waitlist of a drop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct WaitlistPlace {
    /// `drp_…`
    pub drop_id: String,
    pub sku: String,
    /// The maximum number of units wanted; for an offer, the units that are held.
    pub quantity: u32,
    pub status: WaitlistStatus,
    /// 1 is next. Null for an offer, and in a long list that others have left, where it is not known exactly.
    #[schema(required, minimum = 1, maximum = 1_000_000)]
    pub position: Option<u32>,
    /// What the position is at least, where it is not known exactly; null otherwise.
    #[schema(required, minimum = 1, maximum = 1_000_000)]
    pub position_at_least: Option<u32>,
    /// `ord_…`, the offer: an order like any. Null while nothing is free.
    #[schema(required)]
    pub order_id: Option<String>,
    /// When the offer expires and goes to the next buyer; null while nothing is free.
    #[schema(required, format = DateTime)]
    pub offer_expires_at: Option<String>,
}
