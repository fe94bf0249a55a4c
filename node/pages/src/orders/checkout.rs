//! The checkout of a reserved order: address or pickup, payment and summary in one form.

use livedrop_proto::input::country::OTHER;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::delivery::ReadAddress;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_texts::{Language, Value};

use super::countries;
use super::names::NameLookup;
use super::payment_method::PaymentMethod;
use super::pickup::{self, PickupForm};
use crate::address::{self, AddressForm, TypedAddress};
use crate::error_page::PageError;
use crate::request_context::{RequestContext, random_token};
use crate::seller::SellerView;
use crate::{format, sale_terms, t};

/// What the request says about the form, beyond the stored order.
#[derive(Default)]
pub struct Input {
    /// A submitted form that is shown again, and the names of its wrong fields.
    pub typed: Option<(TypedAddress, Vec<String>)>,
    /// The country that the buyer has just selected.
    pub country: Option<String>,
    /// Whether the buyer has just chosen pickup, or shipping.
    pub wants_pickup: Option<bool>,
    /// The countries of the browser's languages, the preferred one first.
    pub likely_countries: Vec<String>,
    /// Whether a payment was refused because the total was not the one shown.
    pub has_new_total: bool,
}

pub struct Checkout {
    /// If the order is shipped.
    pub address: Option<AddressForm>,
    /// If it is picked up.
    pub pickup: Option<PickupForm>,
    /// Whether the drop offers the other of the two as well.
    pub can_switch: bool,
    /// The lines of a complete address from before, which stand in for the form until the buyer opens it.
    pub known_address: Vec<String>,
    /// With shipping to the selected country.
    pub total: Money,
    /// Labels and values of the summary, before the total.
    pub rows: Vec<(&'static str, String)>,
    /// As in `includes 19% tax`.
    pub tax: Option<String>,
    pub method: PaymentMethod,
    /// The test card that was chosen.
    pub chosen_method: String,
    /// The idempotency key of the payment.
    pub key: String,
    pub seller: SellerView,
    /// Path and title of the shop's terms and withdrawal policy.
    pub legal_pages: Vec<(String, String)>,
    /// When the hold ends, in words, if that is more than an hour away.
    pub deadline: Option<Value>,
    pub has_new_total: bool,
}

impl Checkout {
    pub async fn load(
        context: &RequestContext,
        order: &Order,
        drop: &Drop,
        names: &NameLookup,
        input: Input,
    ) -> Result<Self, PageError> {
        let chosen_method = input.typed.as_ref().and_then(|(typed, _)| typed.get("payment_method").cloned());
        let (has_new_total, is_untouched) = (input.has_new_total, input.typed.is_none() && input.country.is_none());
        let (ships, has_slots) =
            (!drop.ships_to.is_empty(), !sale_terms::open_slots(drop, context.current_time()).is_empty());
        let (address, pickup) = match pickup::is_chosen(order, drop, &input, has_slots) {
            true => (None, Some(PickupForm::load(context, order, drop, input).await?)),
            false if ships => (Some(address_form(context, order, drop, input).await?), None),
            false => (None, None),
        };
        let known = address.as_ref().filter(|_| is_untouched).and_then(AddressForm::complete);
        let country = address.as_ref().map(AddressForm::country);
        let shipping = country.and_then(|code| sale_terms::destination(&drop.ships_to, code)).map(|to| &to.postage);

        let mut total = super::subtotal(order);
        let item = super::item_name(order, &names.product(&order.id, &drop.product.name));
        let mut rows = vec![(t("checkout-item"), item), (t("order-price"), super::price(order))];
        if let Some((shipping, code)) = shipping.zip(country) {
            total.amount += shipping.amount;
            let country = countries::name(code).unwrap_or(code);
            rows.push((t("order-shipping"), format!("{} ({country})", format::money(shipping))));
        }
        let now = context.current_time();
        let ships_by = drop.ships_by.as_ref().filter(|_| pickup.is_none());
        rows.extend(ships_by.map(|day| (t("checkout-ships-by"), format::day(now, day))));

        let until = &order.hold_expires_at;
        let legal_pages = context.branding().contract_pages(Language::current());
        Ok(Checkout {
            known_address: known.map(|known| address::lines(&known.postal())).unwrap_or_default(),
            tax: match pickup {
                Some(_) => sale_terms::tax_at(drop.tax_percent.as_deref()),
                None => sale_terms::included_tax(drop, country),
            },
            can_switch: ships && (has_slots || pickup.is_some()),
            pickup,
            method: PaymentMethod::new(context, order, drop, &total),
            chosen_method: chosen_method.unwrap_or_default(),
            key: random_token(),
            seller: SellerView::of(drop).unwrap_or_else(|| SellerView::named(&names.seller(&order.id, ""))),
            legal_pages: legal_pages.map(|page| (page.path(), page.title.clone())).collect(),
            deadline: format::deadline(now, until).map(|words| format::near_as(until, &words)),
            has_new_total,
            address,
            total,
            rows,
        })
    }

    /// Whether a test card is checked: the chosen one, else the first.
    pub fn is_chosen(&self, method: &str, is_first: &bool) -> bool {
        self.chosen_method == method || self.chosen_method.is_empty() && *is_first
    }
}

/// The form with the order's address, else with the buyer's last one, else with a likely country.
async fn address_form(
    context: &RequestContext,
    order: &Order,
    drop: &Drop,
    input: Input,
) -> Result<AddressForm, PageError> {
    let (api, query) = (context.api(), ReadAddress::with_phone());
    let known = match order.shipping.as_ref().and_then(|shipping| shipping.country.as_ref()) {
        Some(_) => api.get_optional(op::ReadOrderAddress::new(&order.id).with_query(query)).await?,
        None => api.get_optional(op::ReadLatestAddress::new().with_query(query)).await?,
    };
    let mut served = countries::all();
    served.retain(|(code, _)| sale_terms::destination(&drop.ships_to, code).is_some());
    let mut form = AddressForm::new(known, served);
    if !context.stores_phone_numbers() {
        form.hide_phone();
    }
    if let Some(account) = context.account().filter(|account| !account.is_guest()) {
        form.suggest("name", &account.display_name);
    }
    if let Some((typed, wrong)) = input.typed {
        form.refuse(typed, wrong);
    }
    if let Some(country) = &input.country {
        form.select(country);
    }
    // Shipping is usually cheapest in the seller's own country.
    let listed = drop.ships_to.iter().filter(|to| to.country != OTHER);
    let cheapest = listed.min_by_key(|to| to.postage.amount).map(|to| to.country.as_str());
    let of_language = match Language::current() {
        Language::English => None,
        Language::German => Some("DE"),
        Language::French => Some("FR"),
        Language::Spanish => Some("ES"),
    };
    let mut guesses =
        input.likely_countries.iter().map(String::as_str).chain(of_language).chain(cheapest).chain(["US"]);
    if let Some(guess) = guesses.find(|code| form.offers(code)) {
        form.suggest("country", guess);
    }
    Ok(form)
}

/// The countries in an `Accept-Language` header, such as `AT` for `de-AT`. Browsers list them by preference.
pub fn likely_countries(accept_language: &str) -> Vec<String> {
    let tags = accept_language.split(',').take(10).filter_map(|entry| entry.split(';').next());
    let countries = tags.filter_map(|tag| tag.trim().split('-').skip(1).find(|part| part.len() == 2));
    countries.map(str::to_ascii_uppercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn countries_are_read_from_language_tags() {
        assert_eq!(likely_countries("de-AT,de;q=0.9, zh-Hant-tw;q=0.8,es-419,*"), ["AT", "TW"]);
        assert!(likely_countries("").is_empty());
    }
}
