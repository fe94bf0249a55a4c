//! Waiting rooms, and the picks of a buyer in a waiting room, a draw or on a waitlist.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;

/// The maximum number of `choices`.
pub const CHOICES_MAX: usize = 5;
/// The maximum number of `picks`.
pub const PICKS_MAX: usize = 10;

/// An item that a buyer wants.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewPick {
    /// May be left out when the drop has one item.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// The units wanted, 1 to 10; 1 when absent.
    #[schema(minimum = 1, maximum = 10, default = 1)]
    pub quantity: Option<u32>,
}

/// An item that the caller has entered for, or waits for.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Pick {
    pub sku: String,
    /// The units wanted, with those in `offered`.
    pub quantity: u32,
    /// On the waitlist: the units that were offered already. The place is kept for the rest.
    pub offered: Option<u32>,
    /// On the waitlist: 1 is next. Absent in a long list that others have left, where it is not known exactly.
    pub position: Option<u32>,
    /// Whether the item is taken down, or has no stock any more. The pick is skipped while that lasts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub withdrawn: bool,
    /// Whether the item costs more than when the caller last entered the waiting room.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub price_has_risen: bool,
}

/// The waiting room of a drop. When the drop opens, its entrants get holds in a shuffled order.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct WaitingRoom {
    /// From when it takes entries: 30 minutes before `starts_at`, or when the drop was scheduled if that is later.
    #[schema(value_type = String, format = DateTime)]
    pub opens_at: Time,
    /// When the drop opened, which fixed the list of entrants; absent until then.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub closed_at: Option<Time>,
    /// The number of entrants, without those who left.
    pub entrants: u64,
    /// SHA-256 of the key that decides the order, 64 hex digits. The key is published after the opening.
    pub key_hash: String,
}

/// `PUT /v1/drops/{id}/entry` and `PUT /v1/drops/{id}/waitlist`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewEntry {
    /// Different items, in order of preference. They replace the caller's list, and are served one in each round.
    #[schema(min_items = 1, max_items = 10)]
    pub picks: Option<Vec<NewPick>>,
    /// How many of the picks are wanted. All when absent, and never more than the drop's limit; 1 without a cart.
    #[schema(minimum = 1, maximum = 10)]
    pub up_to: Option<u32>,
    /// The `picks_version` that was read, or `"0"` for no list. If the list has been changed since, as on another device, the
    /// response is 409 `picks_changed`.
    pub picks_version: Option<String>,
    /// In place of `picks`: one item, in an order of its own. May be left out when the drop has one item.
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// Deprecated: use `picks` with `up_to` 1. In place of `sku`: different skus, in order of preference, of which the first
    /// free one is wanted.
    #[schema(min_items = 1, max_items = 5)]
    pub choices: Option<Vec<String>>,
    /// With `sku` or `choices`: the units wanted, 1 to 10; 1 when absent.
    #[schema(minimum = 1, maximum = 10, default = 1)]
    pub quantity: Option<u32>,
}

/// The caller's entry in the waiting room or the draw of a drop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct DropEntry {
    /// `drp_…`
    pub drop_id: String,
    /// `als_…`, what the account is called in the public files of this drop.
    pub alias: String,
    pub sku: String,
    /// The maximum number of units wanted.
    pub quantity: u32,
    /// `in`, `left`, or `disabled` if the account was when the list was fixed.
    #[schema(example = "in")]
    pub standing: String,
    /// The position among the entrants who chose `sku`; absent before the draw or the opening, and for excluded entrants.
    #[schema(minimum = 1)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<u64>,
    /// A statement that proves the entry; absent if the entry no longer counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub statement: Option<String>,
    /// All chosen skus, in order of preference. The first is `sku`.
    #[serde(default)]
    pub choices: Vec<String>,
    /// Whether a chosen item costs more than when the caller last entered the waiting room. Entering again resets it.
    #[serde(default)]
    #[builder(default)]
    pub price_has_risen: bool,
    /// The same items with their quantities. After the opening or the draw, the waitlist has those that are still open.
    #[serde(default)]
    #[builder(default)]
    pub picks: Vec<Pick>,
    /// How many of `picks` the caller can get.
    #[serde(default)]
    #[builder(default)]
    pub up_to: u32,
    /// Changes when the caller changes the list.
    #[serde(default)]
    #[builder(default)]
    pub picks_version: String,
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

/// What the caller waits for in a drop. `sku` to `offer_expires_at` describe the latest open offer, or else the first pick.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct WaitlistEntry {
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
    #[schema(value_type = Option<String>, required, format = DateTime)]
    pub offer_expires_at: Option<Time>,
    /// `true` while later waiters are served first, because buyers on the caller's network or email domain hold their
    /// share of the units unpaid. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub passed_over: bool,
    /// The picks that still wait, in order of preference.
    #[serde(default)]
    #[builder(default)]
    pub picks: Vec<Pick>,
    /// How many of `picks` the caller can get.
    #[serde(default)]
    #[builder(default)]
    pub up_to: u32,
    /// Changes when the caller changes the list.
    #[serde(default)]
    #[builder(default)]
    pub picks_version: String,
}
