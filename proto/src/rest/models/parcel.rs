//! An entry in the list of orders to ship.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::delivery::Address;

/// `GET /v1/drops/{id}/shipments`: an order that is paid and not sent.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Parcel {
    /// `ord_…`
    pub order_id: String,
    pub sku: String,
    /// Units, without refunded ones.
    pub quantity: u32,
    #[schema(format = DateTime)]
    pub ordered_at: String,
    /// Null if it was deleted.
    #[schema(required)]
    #[serialize_always]
    pub address: Option<Address>,
    /// The recipient's phone number, if one was given. It is deleted with the address.
    pub phone: Option<String>,
    /// When a withdrawal notice was received. Such an order is usually refunded instead of shipped.
    #[schema(format = DateTime)]
    pub withdrawn_at: Option<String>,
}
