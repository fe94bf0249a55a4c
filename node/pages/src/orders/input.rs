//! What a request says about the form of an order's page, beyond the stored order.

use super::checkout::Refusal;
use super::draft::{self, Draft};
use super::{buyer, pickup};
use crate::forms::address::TypedAddress;
use crate::serving::request_context::RequestContext;
use crate::shop::actions::Prompt;

/// The field with the [version](super::cart::version) of the lines that the form has shown.
pub(super) const CART: &str = "cart";
/// The field with the [units](super::cart::Cart::contents) of those lines.
pub(super) const CONTENTS: &str = "contents";
/// The field with the [version](super::quote::rates_version) of the rates for those lines.
pub(super) const RATES: &str = "rates";
/// The field with the discount code that was part of its total, or nothing.
pub(super) const DISCOUNT: &str = "shown_discount";
/// The field with that total.
pub(super) const TOTAL: &str = "total";
/// The field with the version of the seller's own terms. It is their checkbox if they have one.
pub(super) const TERMS: &str = "terms";
/// The field with that version even if it is not ticked.
pub(super) const SHOWN_TERMS: &str = "shown_terms";

#[derive(Default)]
pub struct Input {
    /// The fields of the submitted form, or of the draft.
    pub form: TypedAddress,
    /// The same if they have an address or a pickup, and the names of its wrong fields.
    pub typed: Option<(TypedAddress, Vec<String>)>,
    /// Whether the order has just taken that address.
    pub is_delivery_saved: bool,
    /// The country that the URL selects.
    pub country: Option<String>,
    /// Whether the buyer has chosen pickup, or shipping.
    pub wants_pickup: Option<bool>,
    /// The countries of the browser's languages, the preferred one first.
    pub likely_countries: Vec<String>,
    /// Why the request has not done what it asked for.
    pub refusal: Option<Refusal>,
    /// What a guest has just been asked about herself.
    pub prompt: Option<Prompt>,
    /// Whether a payment was refused because of the seller's own terms.
    pub lacks_consent: bool,
    /// Why the order has not taken a discount code.
    pub code_error: Option<String>,
}

impl Input {
    pub fn of_form(form: TypedAddress) -> Self {
        Input { typed: has_delivery(&form).then(|| (form.clone(), Vec::new())), form, ..Input::default() }
    }

    /// Adds what the buyer has left unfinished, which is newer than anything in the URL.
    pub(super) fn add_draft(&mut self, context: &RequestContext, draft: &Draft) {
        let mut form = draft.form();
        // A guest who has signed in since is offered the account's last address, unless she has begun another one.
        if buyer::has_signed_in_since(context, &form)
            && let Some(country) = draft::take_blank_address(&mut form)
        {
            self.likely_countries.insert(0, country);
        }

        self.wants_pickup = draft.wants_pickup().or(self.wants_pickup);
        if has_delivery(&form) {
            self.country = None;
            self.typed = Some((form.clone(), Vec::new()));
        }
        self.form = form;
    }

    pub fn field(&self, name: &str) -> Option<&str> {
        self.form.get(name).map(String::as_str)
    }

    pub fn number(&self, name: &str) -> Option<u64> {
        self.field(name)?.parse().ok()
    }
}

/// Whether a form has the fields of an address or a pickup.
pub fn has_delivery(form: &TypedAddress) -> bool {
    form.contains_key("country") || pickup::is_submitted(form)
}
