//! The buyer's note to the seller, in the forms for an address and for a pickup.

use askama::Template;
use livedrop_proto::input::single_line;
use livedrop_proto::rest::models::ShippingAddress;

use super::address::TypedAddress;
use crate::text;

pub const FIELD: &str = "note";

/// It is apart from the fields of the address, which a wallet overwrites.
#[derive(Template)]
#[template(path = "address/note.html")]
pub struct NoteField {
    value: String,
    error: Option<String>,
}

impl askama::filters::HtmlSafe for NoteField {}

impl NoteField {
    /// The field with what was submitted, or else with the stored note.
    pub fn new(submitted: Option<&TypedAddress>, stored: Option<String>) -> Self {
        let value = submitted.and_then(typed).or(stored).unwrap_or_default();
        let too_long = || text("address-too-long").with("most", ShippingAddress::NOTE_MAX).to_string();
        let error = is_too_long(&value).then(too_long);
        NoteField { value, error }
    }
}

/// The note of a submitted form. `None` if the form had no such field, which keeps the stored note.
pub fn typed(form: &TypedAddress) -> Option<String> {
    form.get(FIELD).map(|note| single_line(note).trim().to_owned())
}

pub fn is_too_long(note: &str) -> bool {
    note.chars().count() > ShippingAddress::NOTE_MAX
}
