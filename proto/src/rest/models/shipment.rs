//! A parcel with some or all of the units of an order.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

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
    #[schema(format = DateTime)]
    pub sent_at: String,
    /// The units in it. Absent if the order was shipped in one piece, and for a mere further tracking number.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[builder(default)]
    pub lines: Vec<LineUnits>,
}
