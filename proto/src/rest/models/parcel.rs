//! An entry in the list of orders to ship.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::Time;
use crate::rest::delivery::Address;
use crate::rest::lines::OrderLine;

/// `GET /v1/drops/{id}/shipments`: an order that is paid and has units to ship.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct Parcel {
    /// `ord_…`
    pub order_id: String,
    /// Of the first line.
    pub sku: String,
    /// Units of the first line, without refunded and delivered ones.
    pub quantity: u32,
    /// All lines, with their names. Ship their units that were neither refunded nor delivered, unless they have
    /// `no_shipping`.
    #[serde(default)]
    #[builder(default)]
    pub lines: Vec<OrderLine>,
    /// `ord_…`: the earlier order whose parcel this one joins.
    pub ships_with: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub ordered_at: Time,
    /// Null if it was deleted.
    #[schema(required)]
    #[serialize_always]
    pub address: Option<Address>,
    /// The recipient's phone number, if one was given. It is deleted with the address.
    pub phone: Option<String>,
    /// The buyer's note to the seller. It is deleted with the address.
    pub note: Option<String>,
    /// When a withdrawal notice was received. Such an order is usually refunded instead of shipped.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub withdrawn_at: Option<Time>,
    /// The number of corrections and swaps that the order has had; absent for 0. Send it back in a list of shipments.
    pub revision: Option<u32>,
}
