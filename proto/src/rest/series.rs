//! A series: a drop, and the drops that run it again.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Time;
use super::drops::DropStatus;

/// The series of a drop. One that was never run again is a series of one run.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Series {
    /// `drp_…`: its first run.
    pub id: String,
    /// The path in the shop that always opens its current run, not percent-encoded.
    #[schema(example = "/@nora/saturday-bake/current")]
    pub path: String,
    /// `true` if everything is made fresh for each run, and `false` if leftovers go on the shelf. Absent until the seller
    /// has said which; leftovers then go on the shelf.
    pub fresh: Option<bool>,
    /// `prd_…`: the products that are made fresh although `fresh` is `false`. Absent if there are none.
    pub fresh_products: Option<Vec<String>>,
    /// `false` until an upgrade of the shop is finished: `repeats` and `fresh` are refused until then.
    pub can_continue: bool,
    /// `true` if this drop is so old that its products may lack the prices that were set in it.
    pub own_prices: bool,
    /// `drp_…`: the run that sells, or else the next to open, or else the last one.
    pub current_drop_id: String,
    /// `drp_…`: the last run that was published and not cancelled.
    pub latest_drop_id: String,
    /// The opening of the last run before this drop that did not open at once.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub usual_starts_at: Option<Time>,
    /// The runs that were published after this drop and have their sale or a pickup ahead, oldest first.
    pub later_runs: Vec<RelatedDrop>,
    /// Where this drop's visitors can buy instead: the current run, or else another drop of its products.
    pub next: Option<RelatedDrop>,
    /// Once this drop is over, its items that anybody can buy in another drop, now or when that opens.
    pub items_elsewhere: Vec<ItemElsewhere>,
}

/// Enough of a drop to link to it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct RelatedDrop {
    /// `drp_…`
    pub id: String,
    /// Its title, or else the name of its product.
    pub name: String,
    pub status: DropStatus,
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
}

/// An item that another drop sells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ItemElsewhere {
    pub sku: String,
    /// `drp_…`
    pub drop_id: String,
    /// Its sku in that drop.
    pub sku_there: String,
}

/// `PATCH /v1/drops/{id}/series`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct SeriesChange {
    /// `true`: everything is made fresh, so what a run does not sell never reaches the shelf.
    pub fresh: bool,
    /// With `"fresh": false`: the ids of up to 500 products that are made fresh all the same. When absent, none is.
    pub fresh_products: Option<Vec<String>>,
}
