//! Shipping addresses: their form, their checks and their labels.

mod check;
mod form;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use check::parse;
pub use form::AddressForm;
use livedrop_proto::input::address::territory;
use livedrop_proto::rest::Problem;
use livedrop_proto::rest::delivery::Address;

use crate::orders::countries;

/// The fields of a form as they were typed, by name. The names are those of the API.
pub type TypedAddress = BTreeMap<String, String>;

/// The hidden field of a form whose total depends on the state or province.
pub const BY_REGION: &str = "by_region";

/// The territory that the postal code is in, if the form names another country. The API stores the address there.
pub fn other_territory(typed: &TypedAddress) -> Option<&'static str> {
    let country = typed.get("country")?.trim();
    territory(country, typed.get("postal_code")?).filter(|territory| *territory != country)
}

/// The names of the form's fields that the API refuses.
pub fn refused_fields(problem: &Problem) -> Vec<String> {
    const FIELDS: [&str; 9] = ["country", "name", "line1", "line2", "postal_code", "city", "region", "phone", "note"];
    let names = problem.errors.iter().map(|error| error.pointer.trim_start_matches('/'));
    names.filter(|name| FIELDS.contains(name)).map(str::to_owned).collect()
}

/// The lines of a label. The country is in the language of the page, since postal services expect the sender's language.
pub fn lines(address: &Address) -> Vec<String> {
    livedrop_proto::input::address::lines(address, countries::name(&address.country).unwrap_or(&address.country))
}
