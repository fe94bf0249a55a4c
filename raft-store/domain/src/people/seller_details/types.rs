//! The stored row and its limits.

use minicbor::{Decode, Encode};

use crate::people::accounts::EMAIL_MAX;

/// The longest legal name, in characters.
pub const NAME_MAX: usize = 200;
/// The longest postal address, in characters.
pub const ADDRESS_MAX: usize = 300;
/// The longest phone number, in characters.
pub const PHONE_MAX: usize = 40;
/// The longest text with tax and trade register numbers, in characters.
pub const REGISTRATION_MAX: usize = 200;

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct SellerDetails {
    /// Whether the seller sells as a business, so that consumer law applies.
    #[n(0)]
    pub is_trader: bool,
    #[n(1)]
    pub legal_name: String,
    /// A postal address of one or more lines. Traders have one.
    #[n(2)]
    pub address: Option<String>,
    #[n(3)]
    pub email: String,
    #[n(4)]
    pub phone: Option<String>,
    /// Tax and trade register numbers.
    #[n(5)]
    pub registration: Option<String>,
}

impl SellerDetails {
    pub(super) fn is_well_formed(&self) -> bool {
        let fits = |text: &str, max: usize| (1..=max).contains(&text.chars().count());
        let fits_if_given = |text: &Option<String>, max: usize| text.as_ref().is_none_or(|text| fits(text, max));
        fits(&self.legal_name, NAME_MAX)
            && fits(&self.email, EMAIL_MAX)
            && (self.address.is_some() || !self.is_trader)
            && fits_if_given(&self.address, ADDRESS_MAX)
            && fits_if_given(&self.phone, PHONE_MAX)
            && fits_if_given(&self.registration, REGISTRATION_MAX)
    }

    /// The details in the order of a letterhead. The address may have several lines.
    pub fn parts(&self) -> impl Iterator<Item = &str> {
        let SellerDetails { legal_name, address, email, phone, registration, .. } = self;
        let parts = [Some(legal_name), address.as_ref(), Some(email), phone.as_ref(), registration.as_ref()];
        parts.into_iter().flatten().map(String::as_str)
    }
}
