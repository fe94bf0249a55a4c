//! Timed sales of a product with limited stock.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::delivery::Destination;
use super::draws::{DropDraw, DropMode};
use super::{Consistency, Money};

/// The sku of a drop with a single variant, made with `stock`.
pub const DEFAULT_SKU: &str = "default";

/// Where a drop stands.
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

/// `POST /v1/drops`, as the first release sends it; [`NewDrop`] has all fields.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateDrop {
    /// `prd_…`, one of the creator's own.
    pub product_id: String,
    /// In the past or absent: live at once. A time may name a place instead of an offset, as
    /// `2027-06-15T18:00[Europe/Berlin]`: it is local time there, and the drop keeps the place as its `time_zone`.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    /// After `starts_at`; absent: never.
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// 1 to 100 variants with different skus. Either this or `stock`.
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    /// Units of a single variant, whose sku is `default`; 1 to 1,000,000,000. Either this or `items`.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    /// The most units one customer may hold and buy; 0, the default, is no limit.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 4_294_967_295_u32, default = 0)]
    pub per_customer_limit: u32,
    /// How long units are held for an order, in seconds, 1 to 86,400; 600 when absent.
    #[schema(minimum = 1, maximum = 86_400, default = 600)]
    pub hold_seconds: Option<u32>,
    /// Followers are notified once when this many units or fewer are left; 0, the default, is never.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 1_000_000_000, default = 0)]
    pub low_stock_threshold: u64,
}

/// `POST /v1/drops`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewDrop {
    /// `prd_…`, one of the creator's own.
    pub product_id: String,
    /// In the past or absent: live at once. A time may name a place instead of an offset, as
    /// `2027-06-15T18:00[Europe/Berlin]`: it is local time there, and the drop keeps the place as its `time_zone`.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    /// After `starts_at`; absent: never.
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// 1 to 100 variants with different skus. Either this or `stock`.
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    /// Units of a single variant, whose sku is `default`; 1 to 1,000,000,000. Either this or `items`.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub stock: Option<u64>,
    /// The most units one customer may hold and buy; 0, the default, is no limit.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 4_294_967_295_u32, default = 0)]
    pub per_customer_limit: u32,
    /// How long units are held for an order, in seconds, 1 to 86,400; 600 when absent.
    #[schema(minimum = 1, maximum = 86_400, default = 600)]
    pub hold_seconds: Option<u32>,
    /// Followers are notified once when this many units or fewer are left; 0, the default, is never.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 1_000_000_000, default = 0)]
    pub low_stock_threshold: u64,
    /// The countries that it is sent to, each once, at most 60. Absent or empty: the drop needs no parcel.
    #[schema(max_items = 60)]
    pub ships_to: Option<Vec<Destination>>,
    /// The day by which everything is sent.
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: Option<String>,
    /// The tax that the price includes, in percent, as in `19`.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// Who sells, for receipts: name, address, tax number. The creator's name when absent.
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    /// How long an offer of the waitlist lasts, in seconds, 600 to 604,800. When absent, a day in a shop that sends
    /// mail; otherwise `hold_seconds`, at least 600.
    #[schema(minimum = 600, maximum = 604_800)]
    pub offer_seconds: Option<u32>,
    /// Whether only accounts with a confirmed e-mail address may order.
    pub verified_email: Option<bool>,
    /// Who gets the units; `first_come` when absent.
    pub mode: Option<DropMode>,
    /// With `mode` `draw`: when entries close, after `starts_at`. The draw comes ten minutes later, before `ends_at`.
    #[schema(format = DateTime)]
    pub draw_at: Option<String>,
    /// Only who knows this code may order. Upper and lower case are the same.
    #[schema(min_length = 6, max_length = 64)]
    pub access_code: Option<String>,
    /// Only who has followed the creator since then may order. With a code, too, one of them is enough.
    #[schema(format = DateTime)]
    pub followers_since: Option<String>,
}

impl From<CreateDrop> for NewDrop {
    fn from(drop: CreateDrop) -> Self {
        let CreateDrop {
            product_id,
            starts_at,
            ends_at,
            items,
            stock,
            per_customer_limit,
            hold_seconds,
            low_stock_threshold,
        } = drop;
        NewDrop {
            product_id,
            starts_at,
            ends_at,
            items,
            stock,
            per_customer_limit,
            hold_seconds,
            low_stock_threshold,
            ..NewDrop::default()
        }
    }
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

/// `PATCH /v1/drops/{id}`, as the first release sends it; [`ChangeDrop`] has all fields.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EditDrop {
    /// A place that it names instead of an offset becomes the drop's `time_zone`.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// Replaces all variants.
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    pub per_customer_limit: Option<u32>,
    #[schema(minimum = 1, maximum = 86_400)]
    pub hold_seconds: Option<u32>,
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub low_stock_threshold: Option<u64>,
}

/// `PATCH /v1/drops/{id}`: what is given changes, the rest stays. Bounds as in [`NewDrop`].
///
/// While the drop sells, `ends_at`, `hold_seconds`, `offer_seconds` and `low_stock_threshold` can change, and
/// `per_customer_limit` can be raised.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ChangeDrop {
    /// A place that it names instead of an offset becomes the drop's `time_zone`.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// Replaces all variants.
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
    pub per_customer_limit: Option<u32>,
    #[schema(minimum = 1, maximum = 86_400)]
    pub hold_seconds: Option<u32>,
    #[schema(minimum = 0, maximum = 1_000_000_000)]
    pub low_stock_threshold: Option<u64>,
    /// The countries that it is sent to. None: the drop needs no parcel.
    #[schema(max_items = 60)]
    pub ships_to: Option<Vec<Destination>>,
    /// An empty text removes it.
    #[schema(example = "2027-03-14")]
    pub ships_by: Option<String>,
    /// `0` removes it.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// An empty text removes it.
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    /// For later offers.
    #[schema(minimum = 600, maximum = 604_800)]
    pub offer_seconds: Option<u32>,
    pub verified_email: Option<bool>,
    /// An empty text removes it.
    #[schema(max_length = 64)]
    pub access_code: Option<String>,
    /// An empty text removes it.
    #[schema(example = "2027-03-01T00:00:00Z")]
    pub followers_since: Option<String>,
}

impl From<EditDrop> for ChangeDrop {
    fn from(drop: EditDrop) -> Self {
        let EditDrop { starts_at, ends_at, items, per_customer_limit, hold_seconds, low_stock_threshold } = drop;
        ChangeDrop {
            starts_at,
            ends_at,
            items,
            per_customer_limit,
            hold_seconds,
            low_stock_threshold,
            ..ChangeDrop::default()
        }
    }
}

/// `POST /v1/drops/{id}/restock`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Restock {
    /// May be left out when the drop has one variant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// Units added, 1 to 1,000,000,000.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub quantity: u64,
}

/// `POST /v1/drops/{id}/withdraw`: takes units off sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Withdraw {
    /// May be left out when the drop has one variant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 64)]
    pub sku: Option<String>,
    /// At most the units that are available.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    pub quantity: u64,
}

/// `POST /v1/drops/{id}/delay`: promises a later day. All who wait for a parcel are notified.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DelayDrop {
    /// Later than the day that was promised before.
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: String,
    /// For the buyers, 1 to 500 characters.
    #[schema(min_length = 1, max_length = 500, example = "The glass arrived broken.")]
    pub reason: String,
}

/// A drop and its stock.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Drop {
    /// `drp_…`
    pub id: String,
    pub product: DropProduct,
    /// `usr_…`
    pub creator_id: String,
    pub status: DropStatus,
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Null for a drop without an end.
    #[schema(format = DateTime, required)]
    pub ends_at: Option<String>,
    /// In the order in which they were given.
    pub items: Vec<Item>,
    /// The most units one customer may hold and buy; 0 is no limit.
    pub per_customer_limit: u32,
    /// How long units are held for an order, in seconds.
    pub hold_seconds: u32,
    /// Followers are notified once when this many units or fewer are left; 0 is never.
    pub low_stock_threshold: u64,
    /// The time zone in which its times were given, as `Europe/Berlin`; that of the shop when they named none, and
    /// absent if that is UTC. Receipts are dated in it, so it stays once the drop has opened.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    #[schema(format = DateTime)]
    pub created_at: String,
    /// The countries that it is sent to; absent if it needs no parcel.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ships_to: Vec<Destination>,
    /// The day by which everything is sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub ships_by: Option<String>,
    /// Why `ships_by` was moved last.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delay_reason: Option<String>,
    /// The tax that the price includes, in percent, as in `19`, for countries without a rate of their own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_percent: Option<String>,
    /// Who sells, as receipts have it; absent: the creator, by name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seller: Option<String>,
    /// How long an offer of the waitlist lasts, in seconds; absent: `hold_seconds`, at least 600.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offer_seconds: Option<u32>,
    /// `true` if only accounts with a confirmed e-mail address may order; absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verified_email: Option<bool>,
    /// Absent if those who come first get the units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draw: Option<DropDraw>,
    /// Units that the creator took off sale; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub set_aside: Option<u64>,
    /// Who may order, by a code or a date; absent without either.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub access: Option<DropAccess>,
    /// The node's time when it answered, to count down against.
    #[schema(format = DateTime)]
    pub server_time: String,
}

/// Who may order of a drop. With a code and a date, one of them is enough.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DropAccess {
    /// Whether a code opens it: see `PUT /v1/drops/{id}/access`.
    pub code: bool,
    /// Who has followed the creator since then may order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(format = DateTime)]
    pub followers_since: Option<String>,
}

/// What a drop sells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DropProduct {
    /// `prd_…`
    pub id: String,
    pub name: String,
    /// Null without a picture.
    #[schema(required)]
    pub image_url: Option<String>,
    /// Of one unit, as it was when the drop was scheduled.
    pub price: Money,
    /// `pic_…`, the first one stands for it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pictures: Vec<String>,
}

/// The counts of one variant, in units: `stock = available + held + sold`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Item {
    pub sku: String,
    /// All units that were ever for sale: the first stock and every restock.
    pub stock: u64,
    /// For sale, or about to be offered to the waiting list.
    pub available: u64,
    /// Held for orders that are not paid.
    pub held: u64,
    pub sold: u64,
}

/// `GET /v1/drops/{id}/stats`: how a drop sells.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct DropStats {
    /// `drp_…`
    pub drop_id: String,
    /// The counts of each variant, in units.
    pub items: Vec<Item>,
    /// How many people are on the waiting lists of all variants.
    pub waiting: u64,
    /// Orders that were paid, whatever became of them later.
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
    /// Those of the last 120 minutes in which something was paid, oldest first.
    pub per_minute: Vec<SalesMinute>,
}

/// What was paid within a minute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SalesMinute {
    /// When it began.
    #[schema(format = DateTime)]
    pub minute: String,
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
    /// `usr_…`: those of one creator.
    pub creator_id: Option<String>,
    /// The most entries of the page, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the page before; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

/// Another query parameter of lists of drops.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OfProduct {
    /// `prd_…`: those of one product, whatever their status when none is given.
    pub product_id: Option<String>,
}

impl OfProduct {
    pub fn new(product_id: &str) -> Self {
        OfProduct { product_id: Some(product_id.to_owned()) }
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_of_the_first_release_are_read() {
        let drop = CreateDrop { product_id: "prd_1".to_owned(), stock: Some(5), ..CreateDrop::default() };
        let json = serde_json::to_string(&drop).expect("API types serialize to JSON");
        assert_eq!(serde_json::from_str::<NewDrop>(&json).ok(), Some(drop.into()));
        let edit = EditDrop { per_customer_limit: Some(2), ..EditDrop::default() };
        let json = serde_json::to_string(&edit).expect("API types serialize to JSON");
        assert_eq!(serde_json::from_str::<ChangeDrop>(&json).ok(), Some(edit.into()));
    }
}
