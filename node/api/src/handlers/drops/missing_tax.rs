//! The tax rates that a seller must state, because an order would otherwise be taxed wrongly without a word.
//!
//! A rate that the stored drop lacks as well is not asked for, so that the drop can still be changed and run again.

use livedrop_domain::selling::drops::{Destination, ItemTerms};
use livedrop_domain::{Currency, Location, TaxClass};
use livedrop_proto::rest::drop_defaults::needs_tax_of_each;
use livedrop_translations::text;

use super::destinations::rate_shapes;
use super::plan::Plan;
use crate::validation::Validator;

/// A rate that is needed and not stated.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Missing {
    /// For pickups and orders without shipping.
    General,
    GeneralReduced,
    Standard(Location),
    Reduced(Location),
}

/// Records the rates that `plan` lacks and `before` did not. `taxes_parcels` says that the seller has taxed parcels so far,
/// which shows that she charges tax even if this drop ships nothing.
pub fn check(validator: &mut Validator, plan: &Plan, before: Option<&Plan>, taxes_parcels: bool) {
    for missing in newly_missing(plan, before, taxes_parcels) {
        let general = if plan.slots.is_empty() { "planner-error-unshipped-tax" } else { "planner-error-pickup-tax" };
        let (pointer, detail) = match missing {
            Missing::General => ("/tax_percent".to_owned(), general),
            Missing::GeneralReduced => ("/reduced_tax_percent".to_owned(), "planner-error-reduced-tax"),
            Missing::Standard(place) => (row_pointer(&plan.ships_to, place, "tax_percent"), "planner-error-row-tax"),
            Missing::Reduced(place) => {
                (row_pointer(&plan.ships_to, place, "reduced_tax_percent"), "planner-error-reduced-tax")
            }
        };
        validator.ensure(false, &pointer, text(detail));
    }
}

/// The same for one item that a request adds or changes. Such a request cannot state rates, so `pointer` names the item.
pub fn check_item(validator: &mut Validator, before: &Plan, item: ItemTerms, pointer: &str) {
    let mut plan = before.clone();
    plan.items = vec![item];
    match newly_missing(&plan, Some(before), false).first() {
        Some(Missing::General) => validator.ensure(false, pointer, text("items-error-unshipped-tax")),
        Some(_) => validator.ensure(false, pointer, text("items-error-reduced-tax")),
        None => {}
    }
}

/// The same for a seller's defaults, which have no items.
pub fn check_defaults(validator: &mut Validator, rates: Rates, before: Rates) {
    let known = without_standard_rate(before);
    for place in without_standard_rate(rates).into_iter().filter(|place| !known.contains(place)) {
        validator.ensure(false, &row_pointer(rates.ships_to, place, "tax_percent"), text("planner-error-row-tax"));
    }
}

#[derive(Clone, Copy)]
pub struct Rates<'a> {
    pub ships_to: &'a [Destination],
    pub currency: Option<Currency>,
    pub general: Option<u32>,
}

pub fn is_any_taxed(ships_to: &[Destination]) -> bool {
    ships_to.iter().any(|to| to.tax_rate > Some(0))
}

fn newly_missing(plan: &Plan, before: Option<&Plan>, taxes_parcels: bool) -> Vec<Missing> {
    let known = before.map(|before| missing_rates(before, taxes_parcels)).unwrap_or_default();
    let mut missing = missing_rates(plan, taxes_parcels);
    missing.retain(|rate| !known.contains(rate));
    missing
}

fn missing_rates(plan: &Plan, taxes_parcels: bool) -> Vec<Missing> {
    let mut missing = Vec::new();
    let shipped = || plan.ships_to.iter().filter(|to| to.is_shipped());
    let mut taxed_items = plan.items.iter().filter(|item| item.tax_class != TaxClass::Untaxed);
    let is_all_untaxed = !plan.items.is_empty() && taxed_items.clone().next().is_none();
    let has_no_parcel =
        !plan.slots.is_empty() || plan.ships_to.is_empty() || taxed_items.any(|item| !item.needs_shipping());

    let charges_tax = is_any_taxed(&plan.ships_to) || taxes_parcels && plan.ships_to.is_empty();
    if plan.tax_rate.is_none() && charges_tax && has_no_parcel && !is_all_untaxed {
        missing.push(Missing::General);
    }

    let rates = Rates { ships_to: &plan.ships_to, currency: Some(plan.currency), general: plan.tax_rate };
    missing.extend(without_standard_rate(rates).into_iter().map(Missing::Standard));

    if plan.items.iter().any(|item| item.tax_class == TaxClass::Reduced) {
        let uses_general = has_no_parcel || shipped().any(|to| to.tax_rate.is_none() && to.reduced_tax_rate.is_none());
        if uses_general && plan.tax_rate > Some(0) && plan.reduced_tax_rate.is_none() {
            missing.push(Missing::GeneralReduced);
        }

        let incomplete = shipped().filter(|to| to.tax_rate > Some(0) && to.reduced_tax_rate.is_none());
        missing.extend(incomplete.map(|to| Missing::Reduced(to.location())));
    }
    missing
}

/// The places that would get a general rate which may be that of another place.
fn without_standard_rate(Rates { ships_to, currency, general }: Rates) -> Vec<Location> {
    let is_in_doubt = |currency| general > Some(0) && needs_tax_of_each(&rate_shapes(ships_to, currency));
    if !currency.is_some_and(is_in_doubt) {
        return Vec::new();
    }
    ships_to.iter().filter(|to| to.is_shipped() && to.tax_rate.is_none()).map(Destination::location).collect()
}

fn row_pointer(ships_to: &[Destination], place: Location, field: &str) -> String {
    let index = ships_to.iter().position(|to| to.location() == place).unwrap_or_default();
    format!("/ships_to/{index}/{field}")
}
