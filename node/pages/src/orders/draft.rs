//! What a buyer has typed into a checkout and its order cannot take yet, such as half an address.
//!
//! It waits in a cookie that only the pages of that order get, so it needs no script and outlasts a sign-in. Each action
//! moves to the order what has become complete. `pay.js` writes the cookie too, so that a reload loses no keystroke.

use http::{HeaderMap, HeaderValue};

use super::{buyer, discount, pickup};
use crate::forms::address::TypedAddress;
use crate::forms::note;
use crate::serving::cookies::{CookieJar, DRAFT_COOKIE, DRAFT_TTL_S};

/// Proxies limit the headers of a response.
const BYTES_MAX: usize = 1_024;

/// The button that chooses `pickup` or `shipping`, and the draft's record of that choice.
pub(super) const DELIVERY: &str = "delivery";
const ADDRESS_FIELDS: [&str; 9] =
    ["country", "name", "line1", "line2", "postal_code", "city", "region", "phone", "asked_street"];
const PICKUP_FIELDS: [&str; 2] = ["pickup_name", "slot"];
/// Every checkout has these if they apply, so a form without one has no use for its former value.
const OTHER_FIELDS: [&str; 7] = [
    note::FIELD,
    buyer::EMAIL,
    buyer::EMAIL_CODE,
    buyer::ACCOUNT,
    discount::CODE_FIELD,
    discount::UNKNOWN_CODE,
    "terms",
];
const TEST_CARD: &str = "payment_method";

pub(super) struct Draft {
    jar: CookieJar,
    order_id: String,
    fields: TypedAddress,
}

impl Draft {
    pub fn read(headers: &HeaderMap, order_id: &str) -> Self {
        let jar = CookieJar::for_request(headers);
        let value = CookieJar::read_for_path(headers, &cookie_name(order_id)).unwrap_or_default();
        Draft { jar, order_id: order_id.to_owned(), fields: serde_urlencoded::from_str(value).unwrap_or_default() }
    }

    /// Takes over the fields of a form. Those of the delivery that it does not show stay, since the buyer may switch back.
    pub fn update(&mut self, form: &TypedAddress) {
        let mut names = OTHER_FIELDS.to_vec();
        if pickup::is_submitted(form) {
            names.extend(PICKUP_FIELDS);
            self.choose("pickup");
        } else if form.contains_key("country") {
            names.extend(ADDRESS_FIELDS);
            self.choose("shipping");
        }
        for name in names {
            match form.get(name) {
                Some(value) => self.fields.insert(name.to_owned(), value.clone()),
                None => self.fields.remove(name),
            };
        }

        // Only the question for a mailed code is kept, and never the code.
        if let Some(code) = self.fields.get_mut(buyer::EMAIL_CODE) {
            code.clear();
        }
        // The same field carries Stripe's token, which works only once.
        if let Some(card) = form.get(TEST_CARD).filter(|method| method.starts_with("pm_")) {
            self.fields.insert(TEST_CARD.to_owned(), card.clone());
        }
        if let Some(delivery) = form.get(DELIVERY) {
            self.choose(delivery);
        }
    }

    fn choose(&mut self, delivery: &str) {
        self.fields.insert(DELIVERY.to_owned(), delivery.to_owned());
    }

    /// Forgets the address or the pickup, and the note, once the order has them.
    pub fn forget_delivery(&mut self) {
        let names: &[&str] = if self.wants_pickup() == Some(true) { &PICKUP_FIELDS } else { &ADDRESS_FIELDS };
        self.fields.retain(|name, _| !names.contains(&name.as_str()) && name != note::FIELD && name != DELIVERY);
    }

    /// Forgets the email address, once the buyer's account has it.
    pub fn forget_email(&mut self) {
        self.fields.remove(buyer::EMAIL);
    }

    pub fn has_email(&self) -> bool {
        self.fields.contains_key(buyer::EMAIL)
    }

    pub fn clear(&mut self) {
        self.fields.clear();
    }

    pub fn wants_pickup(&self) -> Option<bool> {
        self.fields.get(DELIVERY).map(|delivery| delivery == "pickup")
    }

    /// The fields as a form would send them, with only the chosen delivery.
    pub fn form(&self) -> TypedAddress {
        let hidden: &[&str] = if self.wants_pickup() == Some(true) { &ADDRESS_FIELDS } else { &PICKUP_FIELDS };
        let mut form = self.fields.clone();
        form.retain(|name, _| !hidden.contains(&name.as_str()));
        form
    }

    pub fn fits(&self) -> bool {
        self.encoded().len() <= BYTES_MAX
    }

    /// One that does not fit is removed, since an older one would bring back what has been corrected.
    pub fn cookie(&self) -> HeaderValue {
        let value = if self.fits() { self.encoded() } else { String::new() };
        let max_age_s = if value.is_empty() { 0 } else { DRAFT_TTL_S };
        self.jar.set_for_path(&cookie_name(&self.order_id), &value, &format!("/orders/{}", self.order_id), max_age_s)
    }

    fn encoded(&self) -> String {
        serde_urlencoded::to_string(&self.fields).expect("names and values are texts")
    }
}

/// The cookie that removes the draft of an order which exists.
pub(super) fn removal(headers: &HeaderMap, order_id: &str) -> HeaderValue {
    let mut draft = Draft::read(headers, order_id);
    draft.clear();
    draft.cookie()
}

/// Removes an address in which nothing was typed, and returns its country.
pub(super) fn take_blank_address(form: &mut TypedAddress) -> Option<String> {
    let is_typed = |name: &&str| *name != "country" && form.get(*name).is_some_and(|value| !value.trim().is_empty());
    if ADDRESS_FIELDS.iter().any(is_typed) {
        return None;
    }

    let country = form.remove("country");
    form.retain(|name, value| !ADDRESS_FIELDS.contains(&name.as_str()) && (name != note::FIELD || !value.is_empty()));
    country
}

fn cookie_name(order_id: &str) -> String {
    format!("{DRAFT_COOKIE}_{order_id}")
}
