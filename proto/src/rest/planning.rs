//! Preparing drops: a creator's own products with their drafts, the defaults of new drops, and duplicating a drop.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Consistency;
use super::delivery::Destination;
use super::drops::NewItem;

/// Whether a product is public.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ProductStatus {
    Draft,
    Published,
}

/// Which of the caller's products are listed. Retired ones are left out.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Builder)]
#[builder(on(String, into))]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ListOwnProducts {
    /// Words, each of which must begin a word of the name or of a tag. Case and Latin accents are ignored.
    #[param(max_length = 200)]
    pub q: Option<String>,
    /// Only drafts, or only published products.
    #[param(inline)]
    pub status: Option<ProductStatus>,
    /// The page size, 1 to 100; 20 when absent.
    #[param(minimum = 1, maximum = 100, default = 20)]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page; the first page when absent.
    pub cursor: Option<String>,
    /// `local` when absent.
    #[param(inline)]
    pub consistency: Option<Consistency>,
}

/// `PUT /v1/me/drop_defaults`. Replaces all defaults: what is absent is removed.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewDropDefaults {
    /// Shipping rates: each country once, all in one currency.
    #[serde(default)]
    #[builder(default)]
    #[schema(max_items = 60)]
    pub ships_to: Vec<Destination>,
    /// The tax that prices include, in percent, for countries without a rate of their own.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// A public text about the seller, for drop pages and receipts, after the creator's seller details.
    #[schema(max_length = 500)]
    pub seller: Option<String>,
}

/// The terms that a creator's new drops start from: in the studio, and with `use_defaults` in `POST /v1/drops`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct DropDefaults {
    /// Shipping rates, ordered by country.
    #[builder(default)]
    pub ships_to: Vec<Destination>,
    /// The tax that prices include, in percent, for countries without a rate of their own.
    pub tax_percent: Option<String>,
    /// A text about the seller for receipts, after the creator's seller details.
    pub seller: Option<String>,
}

/// `POST /v1/drops/{id}/duplicate`: the dates of the new drop, which are never copied, and optionally its stock.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct DuplicateDrop {
    /// In the past or absent: live at once.
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    /// After `starts_at`; absent: never. Required for a timed edition, unless `items` gives the new drop quantities.
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// When entries close. Required exactly if the original is a draw.
    #[schema(format = DateTime)]
    pub draw_at: Option<String>,
    /// The ship-by date.
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: Option<String>,
    /// Required if the original has pickup, since slots are not copied. Without slots, the new drop has none.
    pub pickup: Option<super::pickup::Pickup>,
    /// Other variants or quantities. Absent: all units of the original and of its early access, sold or not.
    #[schema(min_items = 1, max_items = 100)]
    pub items: Option<Vec<NewItem>>,
}
