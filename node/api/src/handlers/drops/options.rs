//! Maps a drop's options between the API and the domain, for creating, editing, reading and duplicating.
//!
//! No pattern or literal here has `..`, so a new option does not compile until it is mapped in both directions.

use std::ops::RangeInclusive;

use livedrop_domain::selling::drops::{CHECKOUT_URL_MAX, Drop, DropOptions, ShareRule, Shares, TITLE_MAX};
use livedrop_domain::storage::state_version::OLDEST_SERVED;
use livedrop_domain::{Money, ProductId};
use livedrop_proto::input::{format_day, format_percent, is_control, trim_invisible};
use livedrop_proto::rest::models::{self, DropOptions as ApiOptions};
use livedrop_serializers::format;
use livedrop_translations::text;
use url::{Host, Url};

use super::destinations::{RateFields, rate_shapes};
use super::pickup;
use super::terms::RequestedTerms;
use crate::AppState;
use crate::handlers::payment_methods::{checked_choice, choice_shape};
use crate::problem::{Problem, from_to};
use crate::validation::Validator;

/// The options of a request, as the commands group them.
pub struct Requested {
    pub hold_ms: Option<u64>,
    pub options: DropOptions,
    /// Not checked yet, because that needs the price.
    pub terms: RequestedTerms,
}

/// Converts the options of a request, and records the invalid ones. Fails if one needs a feature that is not active.
pub fn from_api(state: &AppState, validator: &mut Validator, given: ApiOptions) -> Result<Requested, Problem> {
    let ApiOptions {
        hold_seconds,
        offer_seconds,
        ships_to,
        ships_by,
        tax_percent,
        reduced_tax_percent,
        tax_added,
        seller,
        verified_email,
        protected,
        access_code,
        followers_since,
        message_after_payment,
        message_product_id,
        price,
        timed_edition,
        pickup,
        title,
        description,
        cover_sku,
        announce,
        cart,
        waiting_room,
        share_per_source,
        limit_per_card,
        payment_methods,
        methods_despite_card_limit,
        checkout_url,
    } = given;
    let hold_ms = checked_ms(validator, hold_seconds, ApiOptions::HOLD_SECONDS, "/hold_seconds");
    let offer_ms = checked_ms(validator, offer_seconds, ApiOptions::OFFER_SECONDS, "/offer_seconds");
    let options = DropOptions {
        offer_ms,
        message_after_payment: message_after_payment
            .map(|typed| checked_text(validator, &typed, ApiOptions::MESSAGE_LENGTH, "/message_after_payment")),
        message_product_id: message_product_id.and_then(|typed| checked_message_product(validator, &typed)),
        price: price.and_then(|price| validator.price(&price, "/price", &state.payments)),
        timed_edition,
        pickup: pickup.map(|given| Box::new(pickup::checked(validator, given))),
        title: title.map(|typed| checked_title(validator, &typed)),
        description: description
            .map(|typed| checked_text(validator, &typed, ApiOptions::DESCRIPTION_LENGTH, "/description")),
        // Checking it needs the items: see `cover`.
        cover_sku,
        cart,
        // They need the products: see `items::terms`.
        item_terms: None,
        waiting_room,
        shares: share_per_source.map(|applies| if applies { Shares::Everybody } else { Shares::Nobody }),
        limit_per_card,
        tax_added,
        unannounced: announce.map(|announces| !announces),
        payment_methods: payment_methods.map(|names| checked_choice(validator, &names)),
        methods_despite_card_limit,
        checkout_url: checkout_url.map(|typed| checked_checkout_url(validator, &typed)),
        // Only a new drop has it.
        unlisted: None,
    };
    let terms = RequestedTerms {
        ships_to,
        ships_by,
        tax_percent,
        reduced_tax_percent,
        seller,
        verified_email,
        protected,
        access_code,
        followers_since,
    };

    for rule in options.rules().filter(|rule| !rule.feature.is_in(OLDEST_SERVED)) {
        state.require(rule.feature)?;
    }
    Ok(Requested { hold_ms, options, terms })
}

/// The options that a request for this drop would have.
fn to_api(drop: &Drop) -> ApiOptions {
    let DropOptions {
        offer_ms,
        message_after_payment,
        message_product_id,
        price,
        timed_edition,
        pickup,
        title,
        description,
        cover_sku,
        cart,
        item_terms: _,
        waiting_room,
        shares,
        limit_per_card,
        tax_added,
        unannounced,
        payment_methods,
        methods_despite_card_limit,
        checkout_url,
        // A duplicate inherits it from the drop that it repeats.
        unlisted: _,
    } = &drop.options;
    let terms = drop.terms.as_deref();
    ApiOptions {
        hold_seconds: Some(seconds(drop.hold_ms)),
        offer_seconds: offer_ms.map(seconds),
        ships_to: terms.filter(|_| drop.ships()).map(|terms| rate_shapes(&terms.ships_to, drop.unit_price.currency)),
        ships_by: terms.and_then(|terms| terms.ships_by).map(format_day),
        tax_percent: terms.and_then(|terms| terms.tax_rate).map(format_percent),
        reduced_tax_percent: terms.and_then(|terms| terms.reduced_tax_rate).map(format_percent),
        tax_added: *tax_added,
        seller: terms.and_then(|terms| terms.seller.clone()),
        verified_email: drop.needs_verified_email().then_some(true),
        protected: drop.is_protected().then_some(true),
        // Only its digest is stored.
        access_code: None,
        followers_since: terms.and_then(|terms| terms.followers_since).map(|at| format::time(at).to_string()),
        message_after_payment: message_after_payment.clone(),
        message_product_id: message_product_id.map(|id| id.to_string()),
        price: price.map(format::money),
        timed_edition: *timed_edition,
        pickup: pickup.as_deref().map(pickup::shape),
        title: title.clone(),
        description: description.clone(),
        cover_sku: cover_sku.clone(),
        announce: unannounced.map(|is_unannounced| !is_unannounced),
        cart: *cart,
        waiting_room: *waiting_room,
        share_per_source: shares.map(|shares| shares == Shares::Everybody),
        limit_per_card: *limit_per_card,
        payment_methods: payment_methods.map(choice_shape),
        methods_despite_card_limit: *methods_despite_card_limit,
        checkout_url: checkout_url.clone(),
    }
}

/// The options that a duplicate copies: all but the dates of this sale.
pub fn for_duplicate(drop: &Drop) -> ApiOptions {
    let mut options = to_api(drop);
    options.ships_by = None;
    options.pickup = None;

    // A stored drop lacks the options that are off, and a request that lacks them would get the defaults.
    options.cart.get_or_insert(false);
    options.limit_per_card.get_or_insert(false);
    if options.payment_methods.is_some() {
        options.methods_despite_card_limit.get_or_insert(false);
    }
    options
}

/// The options that new early access shares with its main drop. Without a price and a message of its own, it follows those
/// of the main drop when they are corrected.
pub fn for_early_access(main: &Drop) -> ApiOptions {
    let mut options = for_duplicate(main);
    options.ships_by = to_api(main).ships_by;
    options.price = None;
    options.message_after_payment = None;
    options.message_product_id = None;
    options.waiting_room = None;
    options.followers_since = None;
    options.cover_sku = None;
    options
}

/// Adds the options that everybody may read to the response for `drop`.
pub fn add_to_response(drop: &Drop, mut response: models::Drop) -> models::Drop {
    let ApiOptions {
        // The response cannot be built without it.
        hold_seconds: _,
        offer_seconds,
        ships_to,
        ships_by,
        tax_percent,
        reduced_tax_percent,
        tax_added,
        seller,
        verified_email,
        protected,
        // The response has `access` for these two.
        access_code: _,
        followers_since: _,
        // Not public: see `DropDetails::shape_for_manager`.
        message_after_payment: _,
        message_product_id,
        price,
        timed_edition,
        pickup,
        title,
        description,
        cover_sku,
        announce,
        cart,
        // Needs the entrants: see `waiting_room::shape`.
        waiting_room: _,
        share_per_source,
        // The response has `checks`.
        limit_per_card: _,
        payment_methods,
        methods_despite_card_limit,
        checkout_url,
    } = to_api(drop);
    response.share_per_source = share_per_source.or((drop.share_rule() == ShareRule::Everybody).then_some(true));
    response.title = title;
    response.description = description;
    response.cover_sku = cover_sku;
    response.message_product_id = message_product_id;
    response.announce = announce;
    response.unlisted = drop.options.unlisted;
    response.cart = cart;
    response.pickup = pickup;
    response.own_price = price.map(|_| true);
    response.timed_edition = timed_edition;
    response.offer_seconds = offer_seconds;
    let rates = RateFields::new(ships_to.unwrap_or_default(), drop.adds_tax());
    response.ships_to = rates.ships_to;
    response.additional_postage = rates.additional_postage;
    response.destinations = rates.destinations;
    response.ships_by = ships_by;
    response.tax_added = tax_added;
    if drop.adds_tax() {
        response.added_tax_percent = tax_percent;
    } else {
        response.tax_percent = tax_percent;
    }
    response.reduced_tax_percent = reduced_tax_percent;
    let base_postage = drop.terms.as_ref().and_then(|terms| terms.base_postage);
    response.base_postage = base_postage.map(|amount| format::money(Money { amount, ..drop.unit_price }));
    response.seller = seller;
    response.verified_email = verified_email;
    response.protected = protected;
    response.payment_methods = payment_methods;
    response.methods_despite_card_limit = methods_despite_card_limit;
    response.checkout_url = checkout_url;
    response
}

pub fn seconds(ms: u64) -> u32 {
    u32::try_from(ms / 1_000).unwrap_or(u32::MAX)
}

pub fn milliseconds(seconds: u32) -> u64 {
    u64::from(seconds) * 1_000
}

fn checked_title(validator: &mut Validator, typed: &str) -> String {
    let title = trim_invisible(typed);
    validator.line(title, 0..=TITLE_MAX, "/title");
    title.to_owned()
}

/// Returns the URL as browsers read it, so that none can take it for another host.
fn checked_checkout_url(validator: &mut Validator, typed: &str) -> String {
    if typed.is_empty() {
        return String::new();
    }

    let url = Url::parse(typed).ok().filter(is_checkout_url);
    let url = validator.require(url, "/checkout_url", text("field-checkout-url").with("most", CHECKOUT_URL_MAX));
    url.map(String::from).unwrap_or_default()
}

fn is_checkout_url(url: &Url) -> bool {
    let is_loopback = match url.host() {
        Some(Host::Domain(name)) => name == "localhost",
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        None => false,
    };
    let is_secure = url.scheme() == "https" || url.scheme() == "http" && is_loopback;
    let has_credentials = !url.username().is_empty() || url.password().is_some();
    let names_order = url.query_pairs().any(|(name, _)| name == "order");
    is_secure && !has_credentials && !names_order && url.as_str().len() <= CHECKOUT_URL_MAX
}

fn checked_message_product(validator: &mut Validator, typed: &str) -> Option<ProductId> {
    if typed.is_empty() {
        return Some(DropOptions::ANY_PRODUCT);
    }
    let id = typed.parse::<ProductId>().ok().filter(|id| *id != DropOptions::ANY_PRODUCT);
    validator.require(id, "/message_product_id", text("sales-field-product"))
}

/// Checks a plain text that may have several lines.
fn checked_text(validator: &mut Validator, typed: &str, length: RangeInclusive<usize>, pointer: &str) -> String {
    let lines = trim_invisible(typed).replace("\r\n", "\n");
    validator.length(&lines, length, pointer);
    let has_control = lines.contains(|character| is_control(character) && !matches!(character, '\n' | '\t'));
    validator.ensure(!has_control, pointer, text("field-message-control"));
    lines
}

fn checked_ms(
    validator: &mut Validator,
    seconds: Option<u32>,
    range: RangeInclusive<u32>,
    pointer: &str,
) -> Option<u64> {
    let seconds = seconds?;
    let detail = from_to(u64::from(*range.start()), u64::from(*range.end()));
    validator.ensure(range.contains(&seconds), pointer, detail);
    Some(milliseconds(seconds))
}

#[cfg(test)]
mod tests {
    use livedrop_domain::selling::drops::{
        DESCRIPTION_MAX, HOLD_MS_RANGE, ITEMS_MAX, MESSAGE_MAX, OFFER_MS_RANGE, STOCK_MAX,
    };
    use serde_json::json;
    use utoipa::PartialSchema;

    use super::*;

    #[test]
    fn ranges_agree_with_the_domain_and_the_schemas() {
        let create = json!(models::NewDrop::schema());
        let edit = json!(models::ChangeDrop::schema());
        for (name, range, in_domain) in [
            ("hold_seconds", ApiOptions::HOLD_SECONDS, HOLD_MS_RANGE),
            ("offer_seconds", ApiOptions::OFFER_SECONDS, OFFER_MS_RANGE),
        ] {
            assert_eq!(milliseconds(*range.start())..=milliseconds(*range.end()), in_domain, "{name}");
            for schema in [&create, &edit] {
                let field = &schema["properties"][name];
                assert_eq!(field["minimum"].as_f64(), Some(f64::from(*range.start())), "{name}");
                assert_eq!(field["maximum"].as_f64(), Some(f64::from(*range.end())), "{name}");
            }
        }
        let (shortest, longest) = ApiOptions::ACCESS_CODE_LENGTH.into_inner();
        assert_eq!(create["properties"]["access_code"]["minLength"], shortest);
        for schema in [&create, &edit] {
            assert_eq!(schema["properties"]["access_code"]["maxLength"], longest);
            assert_eq!(schema["properties"]["message_after_payment"]["maxLength"], MESSAGE_MAX);
            assert_eq!(schema["properties"]["title"]["maxLength"], TITLE_MAX);
            assert_eq!(schema["properties"]["description"]["maxLength"], DESCRIPTION_MAX);
            assert_eq!(schema["properties"]["items"]["maxItems"], ITEMS_MAX);
        }
        assert_eq!(*ApiOptions::MESSAGE_LENGTH.end(), MESSAGE_MAX);
        assert_eq!(*ApiOptions::DESCRIPTION_LENGTH.end(), DESCRIPTION_MAX);
        assert_eq!(livedrop_proto::rest::drops::Item::UNLIMITED, STOCK_MAX);
        assert_eq!(
            (livedrop_proto::rest::items::ITEMS_MAX, livedrop_proto::rest::items::TITLE_MAX),
            (ITEMS_MAX, TITLE_MAX)
        );
    }
}
