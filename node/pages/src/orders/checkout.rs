//! The checkout of a reserved order: address or pickup, payment and summary in one form. An expired order keeps the form,
//! without the payment, so that what was typed is not lost.

use livedrop_proto::input::country::OTHER;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::seller_details::OwnTerms;
use livedrop_translations::{Language, Value};

use super::cart::Cart;
use super::discount::{CodeField, CodeInput};
use super::input::{Input, SHOWN_TERMS, TERMS};
use super::lines::LineView;
use super::names::NameLookup;
use super::offered_methods::OfferedMethods;
use super::payment_method::PaymentMethod;
use super::pickup::{self, PickupForm};
use super::quote::{Quote, rates_version};
use super::sums::Sums;
use super::{buyer, countries};
use crate::forms::address::{self, AddressForm};
use crate::forms::note::NoteField;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::{RequestContext, random_token};
use crate::shop::actions::Prompt;
use crate::views::seller::SellerView;
use crate::views::{bill, sale_terms};
use crate::{t, text};

#[derive(Clone)]
pub enum Refusal {
    /// With the address, which is now saved, the total is not the one shown.
    NewTotal,
    /// The lines are not those shown.
    NewLines,
    /// The seller has corrected postage or tax since the total was shown.
    NewRates,
    /// The order has a discount code that the total has not included.
    NewDiscount,
    /// The field has a code that the order has not taken.
    WrongCode,
    /// The discount code has stopped applying for this reason.
    LostCode(String),
    /// In the words of the API.
    Other(String),
}

impl Refusal {
    /// `changes` names the items that were added or removed.
    pub fn message(&self, total: &str, changes: &str) -> String {
        match self {
            Refusal::NewTotal => text("checkout-new-total").with("total", total).to_string(),
            Refusal::NewLines => text("checkout-new-lines").with("changes", changes).with("total", total).to_string(),
            Refusal::NewRates => text("checkout-new-rates").with("total", total).to_string(),
            Refusal::NewDiscount => text("discount-new-total").with("total", total).to_string(),
            Refusal::WrongCode => t("discount-not-paid").to_owned(),
            Refusal::LostCode(reason) => format!("{reason} {}", text("discount-removed").with("total", total)),
            Refusal::Other(detail) => detail.clone(),
        }
    }
}

pub struct Checkout {
    /// Present until the buyer's email address is confirmed.
    pub prompt: Option<Prompt>,
    /// A checkout of 0.8.0 that is open during an upgrade sends `identify`, and pays only if the answer lacks that part.
    pub omits_buyer: bool,
    /// Whether somebody else at this browser can take the cart from its guest.
    pub can_start_afresh: bool,
    /// Whether the buyer has another reserved order in the drop, as from another browser.
    pub has_other_order: bool,
    /// If the order is shipped.
    pub address: Option<AddressForm>,
    /// If it is picked up.
    pub pickup: Option<PickupForm>,
    /// With either of the two.
    pub note: Option<NoteField>,
    /// Whether the drop offers the other of the two as well.
    pub can_switch: bool,
    /// The lines of a complete address from before, which stand in for the form until the buyer opens it.
    pub known_address: Vec<String>,
    /// With shipping and added tax for the selected country and state.
    pub total: Money,
    pub rates_version: String,
    /// The name of the buyer's country, if the seller has stopped shipping there since it was chosen.
    pub lost_country: Option<&'static str>,
    /// Labels and values of the summary, before the total.
    pub rows: Vec<(String, String)>,
    /// How the shipping cost comes about.
    pub shipping_note: Option<String>,
    pub sums: Sums,
    pub code_field: CodeField,
    pub method: PaymentMethod,
    pub offered: OfferedMethods,
    /// The test card that was chosen.
    pub chosen_method: String,
    /// The idempotency key of the payment, or of reserving again.
    pub key: String,
    pub seller: SellerView,
    /// Path and title of the shop's terms and withdrawal policy.
    pub legal_pages: Vec<(String, String)>,
    pub own_terms: OwnTerms,
    pub has_ticked_terms: bool,
    /// Why the buyer has to look at them.
    pub terms_notice: Option<&'static str>,
    /// When the hold ends, in words, if that is more than an hour away.
    pub deadline: Option<Value>,
    pub cart: Cart,
}

impl Checkout {
    pub async fn load(
        context: &RequestContext,
        order: &Order,
        drop: &Drop,
        names: &NameLookup,
        lines: &[LineView],
        mut input: Input,
    ) -> Result<Self, PageError> {
        let is_known = input.prompt.is_none() && !context.lacks_address();
        let omits_buyer = is_known && context.is_from_script() && input.field("identify").is_some();
        let prompt = input.prompt.take().or_else(|| buyer::open_prompt(context, &input.form));
        let code_input = CodeInput::of(&input);
        let unpaid = context.api().read_participation(&drop.id).await.unwrap_or_default().unpaid_orders;
        let has_other_order = unpaid.iter().any(|other| other.id != order.id && !other.is_paying);

        let own_terms = context.api().get_optional(op::ReadOwnTerms::new(&drop.creator_id)).await?.unwrap_or_default();
        // After a declined payment the page is loaded anew, and only the order knows of the tick.
        let accepted_terms =
            input.number(TERMS).or(order.accepted_terms.filter(|_| input.field(SHOWN_TERMS).is_none()));
        let has_ticked_terms = accepted_terms == Some(own_terms.version);
        let terms_notice = terms_notice(&own_terms, &input);

        let chosen_method = input.field("payment_method").map(str::to_owned);
        let submitted = input.typed.as_ref().map(|(typed, _)| typed);
        let note = NoteField::new(Some(&input.form), pickup::stored_note(context, order).await?);
        let saved_country = order.shipping.as_ref().and_then(|shipping| shipping.country.as_ref());
        let typed_country = submitted.and_then(|typed| typed.get("country"));
        let chosen_country = input.country.as_ref().or(typed_country).or(saved_country).cloned();
        let is_untouched = input.typed.is_none() && input.country.is_none();
        let (ships, has_slots) =
            (!drop.ships_to.is_empty(), !sale_terms::open_slots(drop, context.current_time()).is_empty());
        let needs_delivery = order.shipping.is_some() || order.pickup.is_some();
        let (address, is_known_address, pickup) = if needs_delivery && pickup::is_chosen(order, drop, &input, has_slots)
        {
            (None, false, Some(PickupForm::load(context, order, drop, input).await?))
        } else if needs_delivery && ships {
            let (form, is_known) = address_form(context, order, drop, input).await?;
            (Some(form), is_known, None)
        } else {
            (None, false, None)
        };
        let known = address.as_ref().filter(|_| is_untouched).and_then(AddressForm::complete);
        let country = address.as_ref().map(AddressForm::country);
        let lost_country = match (&address, &chosen_country) {
            (Some(form), Some(code)) if !form.offers(code) => countries::name(code),
            _ => None,
        };
        let Quote { bill, tax_note, shipping_note } = match &address {
            Some(form) => Quote::to_address(context, order, drop, form, is_known_address).await?,
            None => Quote::without_parcel(context, order, pickup.is_some()).await?,
        };

        let mut rows: Vec<_> = lines.iter().map(|view| (view.label(), format::money(&view.amount))).collect();
        rows.extend(bill::discount(&bill, format::money));
        if let Some((shipping, code)) = bill.shipping.as_ref().zip(country) {
            let country = bill::place_name(code, None);
            rows.push((t("order-shipping").to_owned(), format!("{} ({country})", format::money(shipping))));
        }
        rows.extend(bill::adjustments(&bill, format::money));
        let now = context.current_time();
        let ships_by = drop.ships_by.as_ref().filter(|_| pickup.is_none() && (needs_delivery || !ships));
        rows.extend(ships_by.map(|day| (t("checkout-ships-by").to_owned(), format::day(now, day))));

        let cart = Cart::new(order, drop);
        let mut sums = Sums::new(order, &bill, country);
        sums.tax_note = tax_note;
        if let Some(missing) = &bill.missing_for_free_shipping
            && cart.can_change()
        {
            sums.free_shipping = Some(text("cart-free-shipping").with("amount", format::money(missing)).to_string());
        }

        let method = if order.status == OrderStatus::Expired {
            PaymentMethod::Expired
        } else if cart.is_blocked() {
            PaymentMethod::Blocked
        } else {
            PaymentMethod::new(context, drop, &bill)
        };
        let offered = OfferedMethods::load(context, order, drop, &bill.total).await?;
        let chosen_method = chosen_method.or_else(|| offered.tried(order).map(|kind| format!("pm_bank_{kind}")));
        let until = &order.hold_expires_at;
        let legal_pages = context.branding().contract_pages(Language::current());
        Ok(Checkout {
            prompt,
            omits_buyer,
            can_start_afresh: can_start_afresh(context, order, drop),
            has_other_order,
            known_address: known.map(|known| address::lines(&known.postal())).unwrap_or_default(),
            sums,
            code_field: CodeField::new(context, order, drop, &bill, &code_input),
            note: if address.is_some() || pickup.is_some() { Some(note) } else { None },
            can_switch: !pickup::is_required(order, drop) && (has_slots || pickup.is_some()),
            pickup,
            method,
            offered,
            chosen_method: chosen_method.unwrap_or_default(),
            key: random_token(),
            seller: SellerView::of(drop).unwrap_or_else(|| SellerView::named(&names.seller(&order.id, ""))),
            legal_pages: legal_pages.map(|page| (page.path(), page.title.clone())).collect(),
            deadline: format::deadline(now, until).map(|words| format::near_as(until, &words)),
            own_terms,
            has_ticked_terms,
            terms_notice,
            shipping_note,
            cart,
            address,
            total: bill.total,
            rates_version: rates_version(order, drop),
            lost_country,
            rows,
        })
    }

    /// Whether it asks for an address or a pickup.
    pub fn has_delivery(&self) -> bool {
        self.address.is_some() || self.pickup.is_some()
    }

    pub fn awaits_code(&self) -> bool {
        self.prompt.as_ref().is_some_and(|prompt| prompt.awaits_code)
    }

    pub fn is_expired(&self) -> bool {
        matches!(self.method, PaymentMethod::Expired)
    }

    /// Whether a test card is checked: the chosen one, else the first.
    pub fn is_chosen(&self, method: &str, is_first: &bool) -> bool {
        self.chosen_method == method || self.chosen_method.is_empty() && *is_first
    }
}

/// A new guest has no confirmed address, so it cannot have a cart of a drop that needs one.
fn can_start_afresh(context: &RequestContext, order: &Order, drop: &Drop) -> bool {
    let is_guest = context.account().is_some_and(|account| account.is_guest()) && !context.lacks_address();
    let can_move = order.status == OrderStatus::Reserved && drop.verified_email != Some(true);
    is_guest && can_move
}

fn terms_notice(terms: &OwnTerms, input: &Input) -> Option<&'static str> {
    if input.number(SHOWN_TERMS).is_some_and(|shown| shown != terms.version) {
        return Some(t("checkout-new-terms"));
    }
    if input.lacks_consent { Some(t("checkout-tick-terms")) } else { None }
}

/// The form with the order's address, else with the buyer's last one, else with a likely country. And whether it
/// still has that known address.
async fn address_form(
    context: &RequestContext,
    order: &Order,
    drop: &Drop,
    input: Input,
) -> Result<(AddressForm, bool), PageError> {
    let api = context.api();
    let has_address = order.shipping.as_ref().is_some_and(|shipping| shipping.country.is_some());
    let known = match has_address {
        true => api.get_optional(op::ReadOrderAddress::new(&order.id)).await?,
        false => api.get_optional(op::ReadLatestAddress::new()).await?,
    };
    let known_postal = known.as_ref().map(|known| known.postal());
    let is_just_saved = input.is_delivery_saved;
    let mut served = countries::all();
    let rates = drop.shipping_rates();
    served.retain(|(code, _)| !sale_terms::possible_rates(&rates, code, None).is_empty());
    let mut form = AddressForm::new(known, served);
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
    let listed = drop.ships_to.iter().filter(|to| to.country != OTHER && !to.not_shipped);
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
    form.set_rates(rates);
    let is_known = form.complete().is_some_and(|shown| is_just_saved || known_postal == Some(shown.postal()));
    Ok((form, is_known))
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
