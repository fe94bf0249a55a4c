//! Addresses, parcels and receipts.

use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::{IntoParams, ToSchema};

use super::lines::OrderLine;
use super::sheets::SheetRead;

/// Where a parcel goes.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Address {
    /// 1 to 100 characters.
    #[schema(min_length = 1, max_length = 100, example = "Ada Lovelace")]
    pub name: String,
    /// Street and house number, 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200, example = "Hauptstraße 5")]
    pub line1: String,
    #[schema(max_length = 200)]
    pub line2: Option<String>,
    /// Empty in countries without postal codes.
    #[serde(default)]
    #[schema(max_length = 20, example = "01067")]
    pub postal_code: String,
    /// 1 to 100 characters.
    #[schema(min_length = 1, max_length = 100, example = "Dresden")]
    pub city: String,
    /// State or province, where addresses have one.
    #[schema(max_length = 100)]
    pub region: Option<String>,
    /// ISO 3166-1, two upper-case letters: one that the drop ships to.
    #[schema(pattern = "^[A-Z]{2}$", example = "DE")]
    pub country: String,
}

/// The tracking details of a parcel that was sent.
#[skip_serializing_none]
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewShipment {
    /// The carrier, 1 to 200 characters.
    #[schema(min_length = 1, max_length = 200, example = "DHL")]
    pub carrier: String,
    /// The tracking number.
    #[schema(min_length = 1, max_length = 200)]
    pub number: Option<String>,
    /// The tracking URL, with `http` or `https`.
    #[schema(min_length = 1, max_length = 200)]
    pub link: Option<String>,
}

/// The result of recording shipments. An entry that failed does not affect the others.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ParcelsShipped {
    pub shipped: u32,
    /// Shipments that were already recorded.
    pub known: u32,
    /// Rows without a carrier: not sent yet.
    pub skipped: u32,
    /// At most 1,000, the first ones.
    pub failed: Vec<ParcelError>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(inline, nullable = false)]
    pub sheet: Option<SheetRead>,
}

/// A shipment that was not recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ParcelError {
    /// As in `line 7` of a table, or `entry 7` of a list.
    #[schema(example = "line 7")]
    pub place: String,
    /// As it was given; absent when it cannot be read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub order_id: Option<String>,
    pub detail: String,
}

/// `GET /v1/order_names`: the orders whose names are wanted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ReadOrderNames {
    /// 1 to 100 order ids, separated by commas.
    pub ids: String,
}

impl ReadOrderNames {
    pub fn new(order_ids: &[&str]) -> Self {
        ReadOrderNames { ids: order_ids.join(",") }
    }
}

/// The names of product and seller when an order was placed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[non_exhaustive]
pub struct OrderNames {
    /// `ord_…`
    pub order_id: String,
    /// The name of the product.
    pub product: String,
    /// The seller details and `seller` of the drop, or else the name of its creator.
    pub seller: String,
    /// The email address in the creator's current seller details; absent without them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seller_email: Option<String>,
    /// All lines, with their names. `product` is that of the first.
    #[serde(default)]
    pub lines: Vec<OrderLine>,
    /// The title of its drop, if that has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drop_title: Option<String>,
    /// The name that the buyer's account has now. Absent if that was closed, or has no name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub buyer_name: Option<String>,
    /// Whether its drop has a `checkout_url`. It is also known of a drop that was taken down.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_own_checkout: bool,
}

impl OrderNames {
    pub fn new(order_id: String, product: String, seller: String) -> Self {
        OrderNames {
            order_id,
            product,
            seller,
            seller_email: None,
            lines: Vec::new(),
            drop_title: None,
            buyer_name: None,
            has_own_checkout: false,
        }
    }
}
