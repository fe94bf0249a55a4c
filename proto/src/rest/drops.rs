//! Timed sales of a product with limited stock.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::{Consistency, Money, Time};

/// The sku of a drop with a single variant, made with `stock`.
pub const DEFAULT_SKU: &str = "default";

/// The status of a drop.
///
/// ```text
/// upcoming ── starts_at ──► live ◄── restock, units given back ──► sold_out
///     │                      ▲ └──── pause ──► paused ── resume ──┐    │
///     │                      └────────────────────────────────────┘    │
///     ├── cancel ──► cancelled        live, paused, sold_out ── ends_at, end ──► ended
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DropStatus {
    Upcoming,
    Live,
    Paused,
    SoldOut,
    Ended,
    Cancelled,
}

/// The lists that a drop moves through: `live` holds paused and sold-out drops too, `ended` holds cancelled ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DropStage {
    Upcoming,
    Live,
    Ended,
}

/// A variant and how many units of it are for sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewItem {
    /// 1 to 64 characters.
    #[schema(min_length = 1, max_length = 64, example = "L")]
    pub sku: String,
    /// 1 to 1,000,000,000 units.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub stock: u64,
}

/// `POST /v1/drops/{id}/delay`: postpones the ship-by date. The buyers of unshipped orders are notified.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DelayDrop {
    /// Later than the day that was promised before.
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: String,
    /// Sent to the buyers, and public as the drop's `delay_reason`. 1 to 500 characters.
    #[schema(min_length = 1, max_length = 500, example = "The glass arrived broken.")]
    pub reason: String,
}

/// Who may order from a drop. If it has both a code and a date, either is enough.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DropAccess {
    /// Whether a code opens it: see `PUT /v1/drops/{id}/access`.
    pub code: bool,
    /// Accounts that have followed the creator since this time may order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, format = DateTime)]
    pub followers_since: Option<Time>,
}

/// What a drop sells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DropProduct {
    /// `prd_…`
    pub id: String,
    pub name: String,
    /// The link to a picture elsewhere. Null without one, also if `pictures` has uploads, which are shown in its place.
    #[schema(required)]
    pub image_url: Option<String>,
    /// The drop's unit price, which is fixed once it opens. A price in `item_details` takes its place.
    pub price: Money,
    /// `pic_…`, the first is the main picture. Each is served at `/pictures/{id}/960`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pictures: Vec<String>,
}

/// The counts of one variant, in units: `stock = available + held + sold`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Item {
    pub sku: String,
    /// All units that were ever for sale: the first stock and every restock.
    pub stock: u64,
    /// For sale, or about to be offered to the waitlist.
    pub available: u64,
    /// Held for orders that are not paid.
    pub held: u64,
    pub sold: u64,
}

impl Item {
    /// The `stock` of each variant of a timed edition, and of a download without a limit.
    pub const UNLIMITED: u64 = 1_000_000_000;

    /// Whether its `stock` stands for no limit. Early access may have sold a part of [`UNLIMITED`](Self::UNLIMITED).
    pub fn is_unlimited(&self) -> bool {
        self.stock > Item::UNLIMITED / 2
    }
}

/// `GET /v1/drops/{id}/stats`: how a drop sells, and how many wait for each item.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[schema(as = DetailedStats)]
#[non_exhaustive]
pub struct DropStats {
    /// `drp_…`
    pub drop_id: String,
    /// The counts of each variant, in units.
    pub items: Vec<Item>,
    /// How many people are on the waitlists of all variants, where one with several choices is on each. Before the opening,
    /// the entrants of the waiting room.
    pub waiting: u64,
    /// Orders that were paid, including those that were refunded later.
    pub confirmed_orders: u64,
    /// Orders whose payment was declined.
    pub failed_orders: u64,
    pub expired_orders: u64,
    pub cancelled_orders: u64,
    /// Orders that were refunded completely.
    pub refunded_orders: u64,
    /// Units of orders that were paid.
    pub confirmed_units: u64,
    /// Units of refunded orders.
    pub refunded_units: u64,
    /// Charges, one entry for each currency.
    pub revenue: Vec<Money>,
    /// Refunds, one entry for each currency.
    pub refunded: Vec<Money>,
    /// Of the holds that have ended, the share that was paid, 0 to 1; null before the first has ended.
    #[schema(required)]
    pub hold_conversion: Option<f64>,
    /// The minutes with sales among the last 120, oldest first.
    pub per_minute: Vec<SalesMinute>,
    /// For each of `items`, the people on the waitlist or in the waiting room who want it, with any of their picks.
    #[serde(default)]
    pub waiting_per_item: Vec<u64>,
}

/// What was paid within a minute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SalesMinute {
    /// When it began.
    #[schema(value_type = String, format = DateTime)]
    pub minute: Time,
    pub orders: u64,
    pub units: u64,
    pub revenue: Money,
}

/// Which drops are listed, newest first by when they were announced, whenever they start.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
pub struct ListDrops {
    /// One of the three lists; `live` when neither this nor `creator_id` is given, all of the creator's when only that is.
    #[param(inline)]
    pub status: Option<DropStage>,
    /// `usr_…`: only drops of this creator.
    pub creator_id: Option<String>,
    /// `true`: only the drops that everybody sees. Otherwise their creator and operators also get those that are unlisted
    /// or taken down, in the list of a creator or a product.
    pub public: Option<bool>,
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
    /// `prd_…`: only drops of this product, in any status unless one is given.
    pub product_id: Option<String>,
}

/// Query parameters of single drops.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReadDrop {
    /// `linearizable` by default.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

impl ReadDrop {
    pub fn new(consistency: Option<Consistency>) -> Self {
        ReadDrop { consistency }
    }
}

/// The query of `GET /v1/drops/{id}.ics`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[non_exhaustive]
pub struct ReadCalendar {
    /// `en` (the default), `de`, `es` or `fr`.
    pub language: Option<String>,
}
