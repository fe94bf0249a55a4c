//! Drops as the shop lists them for buyers: what is on sale, what opens next, and a creator's archive.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::drops::{DropProduct, DropStatus};
use super::{Money, Time};

/// The query of `GET /v1/storefront`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct StorefrontQuery {
    /// `usr_…`: only drops of this creator, and also those that are restricted or paused.
    pub creator_id: Option<String>,
    /// The most drops in each of the two lists, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
}

/// The drops that are on sale, and those that open next. In each list creators take turns: the first drop of each, then
/// the second of each, and so on. The early access of a drop is not listed, and its units count for that drop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct Storefront {
    /// After those that many wait for, the latest opening first. It includes those that are `all_in_carts`. In one
    /// creator's list, those that cannot be bought at the moment come last.
    pub on_sale: Vec<ListedDrop>,
    /// After those that many wait for, the earliest opening first.
    pub upcoming: Vec<ListedDrop>,
    /// The node's time when it responded, to count down against.
    #[schema(value_type = String, format = DateTime)]
    pub server_time: Time,
}

/// What a list shows of a drop. Its size does not depend on the number of items.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct ListedDrop {
    /// `drp_…`
    pub id: String,
    /// Its title, or else the name of its product.
    pub name: String,
    /// The path of its page in the shop, not percent-encoded.
    #[schema(example = "/@nora/winter-kiln")]
    pub path: String,
    /// `usr_…`
    pub creator_id: String,
    pub creator_name: String,
    /// The product that stands for it. Show `lowest_price` instead of this one's price.
    pub product: DropProduct,
    /// The picture to show in place of the product's: a path in the shop, or the URL of a picture from elsewhere.
    pub cover_url: Option<String>,
    /// `pic_…`, if `cover_url` is an uploaded picture, for its other sizes.
    pub cover_picture_id: Option<String>,
    /// The picture to show: `cover_url`, or else the `picture_url` of its product. Absent without a picture.
    pub picture_url: Option<String>,
    /// Small photos of up to three of its `products`, in the seller's order: paths in the shop, or URLs of pictures from
    /// elsewhere. Absent for a drop without item details.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub photo_urls: Vec<String>,
    pub status: DropStatus,
    /// `true` if its status is `sold_out`, but not all units are paid for, so that some may come back. Absent otherwise.
    pub all_in_carts: Option<bool>,
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    /// Absent for a drop without an end time.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ends_at: Option<Time>,
    /// The time zone in which its times were given; absent for UTC.
    pub time_zone: Option<String>,
    /// When entries close; present while the units are kept for a draw.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub draw_at: Option<Time>,
    /// Whether only buyers with a code, or earlier followers, may order.
    pub restricted: bool,
    /// The number of different products that can still be bought. If nothing can, this and the prices are those of all
    /// items that are not taken down.
    pub products: u32,
    /// Of the items that can still be bought.
    pub lowest_price: Money,
    /// Of the items that can still be bought.
    pub highest_price: Money,
    /// The units that are neither held nor sold, of items that are not taken down. Absent for a timed edition.
    pub available: Option<u64>,
    /// The units that are sold, also in its early access.
    pub sold: u64,
}
