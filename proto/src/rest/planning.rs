//! Preparing drops: a creator's own products with their drafts, the defaults of new drops, and duplicating a drop.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::Consistency;
use super::destinations::{self, DestinationRate};
use super::items::{AdditionalPostage, NewDropItem, ShippingRate};
use super::shelf::ShelfPlace;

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
    /// Only the product that has exactly this SKU, itself or in a variant.
    #[param(max_length = 64)]
    pub sku: Option<String>,
    /// Only drafts, or only published products.
    #[param(inline)]
    pub status: Option<ProductStatus>,
    /// `true`: each product has `shelf` and `units`, which say where its units are.
    pub units: Option<bool>,
    /// Only products that have units there.
    #[param(inline)]
    pub place: Option<ShelfPlace>,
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
    /// Shipping rates: each country or region once, all in one currency.
    #[schema(max_items = 120)]
    pub ships_to: Option<Vec<ShippingRate>>,
    /// The tax rate in percent, for pickups and for destinations without a rate of their own.
    #[schema(example = "19")]
    pub tax_percent: Option<String>,
    /// Takes the place of `tax_percent` for items whose `tax_class` is `reduced`.
    pub reduced_tax_percent: Option<String>,
    /// `true` if the tax is added to prices and shipping. Otherwise they include it.
    pub tax_added: Option<bool>,
    /// A public text about the seller, for drop pages and receipts, after the creator's seller details.
    #[schema(max_length = 500)]
    pub seller: Option<String>,
    /// The ways to pay, as in a drop. When absent, the studio offers all, and the API only cards.
    pub payment_methods: Option<Vec<String>>,
}

/// The terms that a creator's new drops start from: in the studio and in `POST /v1/drops`.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct DropDefaults {
    /// Shipping rates as a request takes them, ordered by country.
    #[builder(default)]
    pub ships_to: Vec<DestinationRate>,
    /// Deprecated: each row of `ships_to` has its `additional_postage`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub additional_postage: Vec<AdditionalPostage>,
    /// Deprecated: if present, it is the same as `ships_to`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub destinations: Vec<DestinationRate>,
    /// The tax rate in percent, for pickups and for destinations without a rate of their own.
    pub tax_percent: Option<String>,
    /// Takes the place of `tax_percent` for items whose `tax_class` is `reduced`.
    pub reduced_tax_percent: Option<String>,
    /// `true` if the tax is added to prices and shipping. Otherwise they include it.
    pub tax_added: Option<bool>,
    /// A text about the seller for receipts, after the creator's seller details.
    pub seller: Option<String>,
    /// The ways to pay, as in a drop. Absent if the creator has not chosen.
    pub payment_methods: Option<Vec<String>>,
}

impl DropDefaults {
    /// `ships_to`, in the type of a request.
    pub fn shipping_rates(&self) -> Vec<ShippingRate> {
        destinations::shipping_rates(&self.destinations, &self.ships_to, &self.additional_postage)
    }
}

/// `POST /v1/drops/{id}/duplicate`: the dates of the new drop, and optionally its stock.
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
    /// When entries close. Required exactly if the original is a draw, except with `shift_dates`.
    #[schema(format = DateTime)]
    pub draw_at: Option<String>,
    /// The ship-by date.
    #[schema(format = Date, example = "2027-03-14")]
    pub ships_by: Option<String>,
    /// Required if the original has pickup, except with `shift_dates`. Without slots, the new drop has none.
    pub pickup: Option<super::pickup::Pickup>,
    /// Other items or quantities. If all have only a `sku` and a `stock`, the original's items keep their product and
    /// price. Absent: the quantities that the original and its early access had, sold or not. A one-off piece is left
    /// out unless it is on the shelf.
    #[schema(min_items = 1, max_items = 500)]
    pub items: Option<Vec<NewDropItem>>,
    /// `true`: only the units that were not sold. The original must be over and hold no units. Not with `items`, nor for
    /// a timed edition.
    pub unsold_only: Option<bool>,
    /// `true`: fresh goods get the `batch` that was last planned, although the original was corrected or has skipped them.
    pub planned_batches: Option<bool>,
    /// `true`: absent dates are those of the original, moved as far as the first pickup slot or else `starts_at` is,
    /// by the clock of the drop's time zone. Without both they move by whole weeks, to the next dates that can be
    /// reached; a run that is late opens at once. An original that opened at once and has no pickup keeps its duration.
    pub shift_dates: Option<bool>,
    /// `true`: if the series has this run already, nothing is created, and the code is `run_exists`.
    pub once: Option<bool>,
    /// Whether everything in the series is made fresh. When absent, the series keeps its answer.
    pub fresh: Option<bool>,
}
