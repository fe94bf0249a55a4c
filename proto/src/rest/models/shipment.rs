//! A parcel with some or all of the units of an order.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::Time;
use crate::rest::lines::LineUnits;

/// `POST /v1/orders/{id}/shipments`: a parcel that was sent.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewOrderShipment {
    /// The carrier, 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200, example = "DHL")]
    pub carrier: String,
    /// The tracking number.
    #[schema(min_length = 1, max_length = 200)]
    pub number: Option<String>,
    /// The tracking URL, with `http` or `https`.
    #[schema(min_length = 1, max_length = 200)]
    pub link: Option<String>,
    /// The units in the parcel. When absent, all that are still to be shipped.
    #[schema(min_items = 1, max_items = 100)]
    pub lines: Option<Vec<LineUnits>>,
    /// The number of shipments that the order has so far. Without it, a parcel without a tracking number is taken for
    /// an earlier one with the same carrier and `lines`.
    pub after: Option<u32>,
}

/// A parcel that was sent.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Shipment {
    pub carrier: String,
    /// The tracking number.
    pub number: Option<String>,
    /// The tracking URL.
    pub link: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub sent_at: Time,
    /// The units in it. Absent if the order was shipped in one piece, and for a mere further tracking number.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub lines: Vec<LineUnits>,
}

/// `POST /v1/me/shipments` and `POST /v1/drops/{id}/shipments`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ShipParcels {
    /// At most 1,000.
    #[schema(max_items = 1_000)]
    pub parcels: Vec<NewParcel>,
    /// Records nothing, and says what would happen. A known shipment with a new link then counts as `shipped`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub dry_run: bool,
}

impl ShipParcels {
    pub fn new(parcels: Vec<NewParcel>) -> Self {
        ShipParcels { parcels, dry_run: false }
    }
}

/// A parcel with all that is still to be shipped of an order, in a list.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewParcel {
    /// `ord_…`, or the reference on its packing slip, such as `K7M2-9QXD`.
    pub order_id: String,
    #[schema(min_length = 1, max_length = 200, example = "DHL")]
    pub carrier: String,
    /// The tracking number.
    #[schema(min_length = 1, max_length = 200)]
    pub number: Option<String>,
    /// The tracking URL.
    #[schema(min_length = 1, max_length = 200)]
    pub link: Option<String>,
    /// The order's `revision` when it was packed. The entry fails if an item was swapped, a shipment undone or the address
    /// corrected since. Without it, an entry fails if it repeats a shipment from before a swap or a correction.
    pub revision: Option<u32>,
}
