//! The shipping address of an order, with the recipient's phone number.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use crate::rest::delivery::Address;

/// Where an order is shipped to.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ShippingAddress {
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
    #[builder(default)]
    #[schema(max_length = 20, example = "01067")]
    pub postal_code: String,
    /// 1 to 100 characters.
    #[schema(min_length = 1, max_length = 100, example = "Dresden")]
    pub city: String,
    /// State or province, where addresses have one.
    #[schema(max_length = 100)]
    pub region: Option<String>,
    /// ISO 3166-1, two upper-case letters, or `XK` for Kosovo: a country that the drop ships to.
    #[schema(pattern = "^[A-Z]{2}$", example = "DE")]
    pub country: String,
    /// For the carrier: 5 to 20 digits, with spaces and `+-./()`.
    #[schema(max_length = 32, example = "+49 351 1234567")]
    pub phone: Option<String>,
    /// The buyer's note to the seller, kept like the address. When absent, an earlier one stays; `""` removes it.
    /// A sale has it beside the address.
    #[schema(max_length = 200, example = "Leave it with the neighbour")]
    pub note: Option<String>,
}

impl ShippingAddress {
    /// The longest note, in characters. It is the same for a pickup.
    pub const NOTE_MAX: usize = 200;

    /// The address without the phone number and the note.
    pub fn postal(&self) -> Address {
        self.clone().into()
    }
}

impl From<Address> for ShippingAddress {
    fn from(Address { name, line1, line2, postal_code, city, region, country }: Address) -> Self {
        ShippingAddress { name, line1, line2, postal_code, city, region, country, phone: None, note: None }
    }
}

impl From<ShippingAddress> for Address {
    fn from(ShippingAddress { name, line1, line2, postal_code, city, region, country, .. }: ShippingAddress) -> Self {
        Address { name, line1, line2, postal_code, city, region, country }
    }
}
