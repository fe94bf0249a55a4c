//! The destinations of a drop or of a creator's defaults, in requests and responses.

use livedrop_domain::selling::drops::{DESTINATIONS_MAX, Destination};
use livedrop_domain::{Country, Currency, Location, Money, Region};
use livedrop_proto::input::place::Place;
use livedrop_proto::input::{self, address, country};
use livedrop_proto::rest;
use livedrop_proto::rest::destinations::DestinationRate;
use livedrop_proto::rest::items::{AdditionalPostage, ShippingRate};
use livedrop_serializers::format;
use livedrop_translations::text;

use super::terms::checked_rate;
use crate::AppState;
use crate::validation::Validator;

/// Checks the field `/ships_to`. `check_postage` checks the rate for a first unit, and returns it in minor units.
pub(super) fn checked_destinations(
    state: &AppState,
    validator: &mut Validator,
    rates: &[ShippingRate],
    check_postage: impl Fn(&mut Validator, &rest::Money, &str) -> Option<u64>,
) -> Vec<Destination> {
    validator.ensure(
        rates.len() <= DESTINATIONS_MAX,
        "/ships_to",
        text("field-destinations").with("most", DESTINATIONS_MAX),
    );
    let is_any_shipped = rates.is_empty() || rates.iter().any(|rate| !rate.not_shipped);
    validator.ensure(is_any_shipped, "/ships_to", text("field-destinations-all-excluded"));
    let mut checked = Vec::with_capacity(rates.len());
    let mut locations: Vec<Option<Location>> = Vec::with_capacity(rates.len());
    for (at, rate) in rates.iter().enumerate().take(DESTINATIONS_MAX) {
        let pointer = format!("/ships_to/{at}");
        let location = checked_location(validator, rate, &pointer);
        if let Some(earlier) = locations.iter().position(|known| known.is_some() && *known == location) {
            let field = if rate.region.is_some() { "region" } else { "country" };
            let detail = text("field-destination-twice").with("place", rate.code());
            let detail = detail.with("other", format!("/ships_to/{earlier}"));
            validator.ensure(false, &format!("{pointer}/{field}"), detail);
        }
        locations.push(location);
        if rate.not_shipped {
            checked.extend(location.map(Destination::excluded));
            continue;
        }
        if rate.postage.currency.is_empty() {
            validator.ensure(false, &format!("{pointer}/postage"), text("field-postage-required"));
            continue;
        }
        let currency: Option<Currency> = rate.postage.currency.parse().ok();
        let additional_postage = rate.additional_postage.as_ref().and_then(|further| {
            validator.shipping_rate(further, &format!("{pointer}/additional_postage"), currency, &state.payments)
        });
        let additional_postage = additional_postage.filter(|amount| *amount > 0);
        let postage = check_postage(validator, &rate.postage, &format!("{pointer}/postage"));
        let tax_rate = rate.tax_percent.as_deref();
        let tax_rate = tax_rate.and_then(|typed| checked_rate(validator, typed, &format!("{pointer}/tax_percent")));
        let reduced_tax_rate = rate
            .reduced_tax_percent
            .as_deref()
            .and_then(|typed| checked_rate(validator, typed, &format!("{pointer}/reduced_tax_percent")));
        let shipping_untaxed = rate.shipping_untaxed.then_some(true);
        let free_from = rate.free_from.as_ref().and_then(|sum| {
            validator.ensure(sum.amount > 0, &format!("{pointer}/free_from"), text("field-free-from"));
            validator.shipping_rate(sum, &format!("{pointer}/free_from"), currency, &state.payments)
        });
        if let (Some(location), Some(postage)) = (location, postage) {
            checked.push(Destination {
                tax_rate,
                reduced_tax_rate,
                shipping_untaxed,
                free_from,
                additional_postage,
                ..Destination::new(location, postage)
            });
        }
    }
    checked
}

fn checked_location(validator: &mut Validator, rate: &ShippingRate, pointer: &str) -> Option<Location> {
    let country: Option<Country> = rate.country.parse().ok();
    let country = country.filter(|found| *found == Country::OTHER || country::name(&rate.country).is_some());
    let country = validator.require(country, &format!("{pointer}/country"), text("field-destination"))?;
    let Some(typed) = &rate.region else { return Some(country.into()) };
    let pointer = format!("{pointer}/region");
    let detail = text("field-region").with("country", country.to_string());
    let place = Place::of(validator.require(address::Region::find(&rate.country, typed), &pointer, detail)?);
    let region: Option<Region> = place.region.and_then(|code| code.parse().ok());
    let region = validator.require(region, &pointer, text("field-region-is-country").with("country", place.country))?;
    Some(Location { country, region: Some(region) })
}

/// Shipping rates as a request has them.
pub(super) fn rate_shapes(ships_to: &[Destination], currency: Currency) -> Vec<ShippingRate> {
    let money = |amount| format::money(Money { amount, currency });
    let rate = |to: &Destination| {
        ShippingRate::builder()
            .country(to.country.to_string())
            .maybe_region(to.region.map(|region| region.to_string()))
            .not_shipped(!to.is_shipped())
            .postage(money(to.postage))
            .maybe_additional_postage(to.additional_postage.map(money))
            .maybe_tax_percent(to.tax_rate.map(input::format_percent))
            .maybe_reduced_tax_percent(to.reduced_tax_rate.map(input::format_percent))
            .shipping_untaxed(to.shipping_untaxed.is_some())
            .maybe_free_from(to.free_from.map(money))
            .build()
    };
    ships_to.iter().map(rate).collect()
}

/// Shipping rates as a response has them.
#[derive(Default)]
pub(super) struct RateFields {
    pub ships_to: Vec<DestinationRate>,
    pub additional_postage: Vec<AdditionalPostage>,
    pub destinations: Vec<DestinationRate>,
}

impl RateFields {
    pub fn new(rates: Vec<ShippingRate>, is_tax_added: bool) -> Self {
        let mut fields = RateFields::default();
        for rate in rates.iter().filter(|rate| rate.region.is_none()) {
            let further =
                |postage| AdditionalPostage::builder().country(rate.country.as_str()).postage(postage).build();
            fields.additional_postage.extend(rate.additional_postage.clone().map(further));
        }

        let is_special = |rate: &ShippingRate| rate.region.is_some() || rate.not_shipped || rate.has_special_rates();
        let has_destinations = is_tax_added || rates.iter().any(is_special);
        fields.ships_to = rates.into_iter().map(destination_shape).collect();
        if has_destinations {
            fields.destinations = fields.ships_to.clone();
        }
        fields
    }
}

fn destination_shape(rate: ShippingRate) -> DestinationRate {
    DestinationRate::builder()
        .country(rate.country)
        .maybe_region(rate.region)
        .not_shipped(rate.not_shipped)
        .postage(rate.postage)
        .maybe_additional_postage(rate.additional_postage)
        .maybe_tax_percent(rate.tax_percent)
        .maybe_reduced_tax_percent(rate.reduced_tax_percent)
        .shipping_untaxed(rate.shipping_untaxed)
        .maybe_free_from(rate.free_from)
        .build()
}
