//! A creator's own drops, followers and alerts.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Consistency;
use super::drops::DropStage;

/// The longest history of followers, in days.
pub const HISTORY_DAYS_MAX: u32 = 366;

/// Which of the caller's drops are listed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, bon::Builder)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OwnDrops {
    /// All drops when absent.
    #[param(inline)]
    pub status: Option<DropStage>,
    /// Words of the product's name, or their beginnings; or the id of a drop. At most 200 characters.
    #[param(max_length = 200)]
    #[builder(into)]
    pub q: Option<String>,
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    #[builder(into)]
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

/// How far a history goes back.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct LastDays {
    /// The number of days up to today, 1 to 366; 30 when absent.
    #[param(minimum = 1, maximum = 366, default = 30)]
    pub days: Option<u32>,
}

impl LastDays {
    pub fn new(days: u32) -> Self {
        LastDays { days: Some(days) }
    }
}

/// The number of a creator's followers over time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct FollowerHistory {
    /// Now.
    pub followers: u64,
    /// Whether anybody can list their names. Otherwise only the creator and operators can.
    pub names_are_public: bool,
    /// Each day (UTC), oldest first. Days before the shop began to record changes show none.
    pub days: Vec<FollowerDay>,
}

/// The followers of a creator on one day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, bon::Builder)]
#[non_exhaustive]
pub struct FollowerDay {
    #[schema(format = Date, example = "2026-11-23")]
    pub day: String,
    /// At the end of the day.
    pub followers: u64,
    pub gained: u64,
    /// Accounts that unfollowed or were closed.
    pub lost: u64,
}

/// The notifications about their own drops that a creator gets. The inbox has them in any case, unless their type is
/// switched off in the notification preferences, which also stops emails and push notifications.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SellerAlerts {
    /// By email: any of `first_sale`, `all_sold` and `shipments_due`.
    #[schema(max_items = 16)]
    pub mail: Vec<String>,
    /// As push notifications: the same names.
    #[schema(max_items = 16)]
    pub push: Vec<String>,
}

impl SellerAlerts {
    pub fn new(mail: Vec<String>, push: Vec<String>) -> Self {
        SellerAlerts { mail, push }
    }
}
