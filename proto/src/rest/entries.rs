//! Waiting rooms, and entries with choices for waiting rooms and draws.
//!
//! The responses here contain released ones, which cannot gain fields.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::draws::{DrawEntry, EnterDraw};
use super::drops::DropStats;
use super::waitlist::WaitlistPlace;

/// The maximum number of items that an entrant can choose.
pub const CHOICES_MAX: usize = 5;

/// The waiting room of a drop. When the drop opens, its entrants get holds in a shuffled order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct WaitingRoom {
    /// From when it takes entries: 30 minutes before `starts_at`, or when the drop was scheduled if that is later.
    #[schema(format = DateTime)]
    pub opens_at: String,
    /// When the drop opened, which fixed the list of entrants; absent until then.
    #[schema(format = DateTime)]
    pub closed_at: Option<String>,
    /// The number of entrants, without those who left.
    pub entrants: u64,
    /// SHA-256 of the key that decides the order, 64 hex digits. The key is published after the opening.
    pub key_hash: String,
}

/// `PUT /v1/drops/{id}/entry`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewEntry {
    /// The only item wanted. May be left out when the drop has one item.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// In place of `sku`: different skus, in order of preference. The entrant gets the first that is still available.
    #[schema(min_items = 1, max_items = 5)]
    pub choices: Option<Vec<String>>,
    /// The maximum number of units wanted, 1 to 10; 1 when absent.
    #[schema(minimum = 1, maximum = 10, default = 1)]
    pub quantity: Option<u32>,
}

impl From<EnterDraw> for NewEntry {
    fn from(EnterDraw { sku, quantity }: EnterDraw) -> Self {
        NewEntry { sku, choices: None, quantity }
    }
}

/// The caller's entry in the waiting room or the draw of a drop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DropEntry {
    #[serde(flatten)]
    pub entry: DrawEntry,
    /// All chosen skus, in order of preference. The first is `sku`.
    #[serde(default)]
    pub choices: Vec<String>,
    /// Whether a chosen item costs more than when the caller last entered the waiting room. Entering again resets it.
    #[serde(default)]
    #[builder(default)]
    pub price_has_risen: bool,
}

/// The caller's place on the waitlist of a drop, and whether it is passed over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct WaitlistEntry {
    #[serde(flatten)]
    pub place: WaitlistPlace,
    /// `true` while later waiters are served first, because buyers on the caller's network or email domain hold their
    /// share of the units unpaid. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub passed_over: bool,
}

/// `GET /v1/drops/{id}/stats`: how a drop sells, and how many wait for each item.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct DetailedStats {
    #[serde(flatten)]
    pub stats: DropStats,
    /// For each of `items`, the people on the waitlist or in the waiting room who want it, with any of their choices.
    #[serde(default)]
    pub waiting_per_item: Vec<u64>,
}
