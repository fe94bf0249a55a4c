//! The tax rates that a form must have. The API fills in what is left out, but a seller's empty cell is usually an oversight.

use std::collections::BTreeSet;

use livedrop_proto::input::parse_percent;
use livedrop_proto::rest::items::{ShippingRate, TaxClass};
use livedrop_proto::rest::models::Drop;
use livedrop_texts::t;

use super::check::Checker;
use super::field::Field;
use super::form::PlanForm;
use super::items::{Cell, means_no_shipping};
use super::rates::{REDUCED_COLUMN, Rates, TAX_COLUMN};

/// An option of the list in which an item's class is chosen.
pub struct ClassChoice {
    pub value: &'static str,
    pub label: &'static str,
    pub is_selected: bool,
}

/// Without `names_standard` the standard class has an empty value, with which an item needs no terms of its own.
pub fn class_choices(chosen: &str, names_standard: bool) -> Vec<ClassChoice> {
    let standard = if names_standard { TaxClass::Standard.as_str() } else { "" };
    let choice = |value: &'static str, label: &'static str| ClassChoice { value, label, is_selected: value == chosen };
    vec![
        choice(standard, t("tax-class-standard")),
        choice(TaxClass::Reduced.as_str(), t("tax-class-reduced")),
        choice(TaxClass::Untaxed.as_str(), t("tax-class-untaxed")),
    ]
}

impl PlanForm {
    /// Whether the seller uses more than one rate in a place, or has asked for that.
    pub fn shows_tax_classes(&self) -> bool {
        self.has(Field::MoreTax)
            || self.has(Field::ReducedTax)
            || self.rates.uses(REDUCED_COLUMN)
            || self.items.iter().any(|row| !row.get(Cell::Tax).is_empty())
            || self.item_rates.iter().any(|item| !item.tax_class.is_standard())
    }

    pub fn has_reduced_items(&self) -> bool {
        self.items.iter().any(|row| row.get(Cell::Tax) == TaxClass::Reduced.as_str())
            || self.item_rates.iter().any(|item| item.tax_class == TaxClass::Reduced)
    }

    /// Whether an order that is taxed can be without a parcel.
    pub fn sells_without_parcel(&self) -> bool {
        let mut taxed = self.items.iter().filter(|row| row.get(Cell::Tax) != TaxClass::Untaxed.as_str());
        self.has(Field::Pickup)
            || self.is(Field::Ships, "no")
            || taxed.any(|row| means_no_shipping(row.get(Cell::Shipping)))
            || self.item_rates.iter().any(|item| item.no_shipping && item.tax_class != TaxClass::Untaxed)
    }

    /// Whether parcels are taxed, and nothing is said about the other orders.
    pub fn lacks_general_tax(&self) -> bool {
        // A drop that ships nothing still has the rows of the defaults, which show that its seller charges tax.
        let has_taxed_row =
            self.rates.filled().any(|(_, cells)| parse_percent(cells[TAX_COLUMN]).is_ok_and(|rate| rate > 0));
        !self.has(Field::Tax) && has_taxed_row && self.sells_without_parcel()
    }

    pub fn with_general_tax(&self, rate: ShippingRate) -> ShippingRate {
        let typed = |field: Field| Some(self.get(field)).filter(|typed| !typed.is_empty());
        rate.with_general_tax(typed(Field::Tax), typed(Field::ReducedTax))
    }

    /// Leaves the `known` rates as they are where their rows only write out the general tax.
    pub fn keep_general_tax(&self, ships_to: &mut [ShippingRate], known: &[ShippingRate]) {
        for stored in known {
            let shown = self.with_general_tax(stored.clone());
            if let Some(rate) = ships_to.iter_mut().find(|rate| **rate == shown) {
                rate.clone_from(stored);
            }
        }
    }

    /// Whether it has any tax rate above 0.
    pub fn has_tax(&self, ships_to: &[ShippingRate]) -> bool {
        self.has_general_tax() || ships_to.iter().any(has_own_tax)
    }

    fn has_general_tax(&self) -> bool {
        parse_percent(self.get(Field::Tax)).is_ok_and(|rate| rate > 0)
    }
}

impl Checker<'_> {
    pub fn check_general_tax(&mut self, ships_to: &[ShippingRate]) {
        let form = self.form;
        if form.lacks_general_tax() {
            let reason =
                if form.has(Field::Pickup) { t("planner-error-pickup-tax") } else { t("planner-error-unshipped-tax") };
            self.errors.add(Field::Tax.name(), reason);
        }

        let has_no_rates =
            |to: &ShippingRate| !to.not_shipped && to.tax_percent.is_none() && to.reduced_tax_percent.is_none();
        let applies = form.sells_without_parcel() || ships_to.iter().any(has_no_rates);
        if applies && form.has_general_tax() && form.has_reduced_items() && !form.has(Field::ReducedTax) {
            self.errors.add(Field::ReducedTax.name(), t("planner-error-reduced-tax"));
        }
    }

    pub fn check_tax_of_rows(&mut self, rates: &Rates) {
        let form = self.form;
        let shipped = || rates.ships_to.iter().zip(&rates.rows).filter(|(rate, _)| !rate.not_shipped);
        let rows: BTreeSet<usize> = shipped().map(|(_, row)| *row).collect();
        let needs_standard = form.has_general_tax() && must_be_stated(&rates.ships_to, rows.len());
        let needs_reduced = form.has_reduced_items();

        for (rate, row) in shipped() {
            if needs_standard && rate.tax_percent.is_none() {
                self.errors.add(&form.rates.field(*row, TAX_COLUMN), t("planner-error-row-tax"));
            }
            if needs_reduced && lacks_reduced(rate) {
                self.errors.add(&form.rates.field(*row, REDUCED_COLUMN), t("planner-error-reduced-tax"));
            }
        }
    }
}

/// Whether the general rate could be that of another place: in a table with several countries, or with a state that has
/// its own tax. `rows` counts those that are shipped to.
pub fn must_be_stated(ships_to: &[ShippingRate], rows: usize) -> bool {
    let countries: BTreeSet<&str> =
        ships_to.iter().filter(|to| !to.not_shipped).map(|to| to.country.as_str()).collect();
    let has_taxed_state = ships_to.iter().any(|to| to.region.is_some() && has_own_tax(to));
    rows > 1 && (countries.len() > 1 || has_taxed_state)
}

/// Whether a reduced item would be taxed in full somewhere, for want of a rate.
pub fn lacks_reduced_rate(drop: &Drop) -> bool {
    let standard = drop.general_tax_percent();
    let reduced = drop.reduced_tax_percent.as_deref();
    let sells_without_parcel = drop.ships_to.is_empty() || drop.pickup.is_some();
    if sells_without_parcel && standard.is_some() && reduced.is_none() {
        return true;
    }
    drop.shipping_rates().into_iter().any(|rate| lacks_reduced(&rate.with_general_tax(standard, reduced)))
}

/// Whether a drop taxes its parcels, and its seller has not yet had to say anything about other orders.
pub fn lacks_unshipped_rate(drop: &Drop) -> bool {
    let has_unshipped_item =
        drop.item_details.iter().any(|item| item.no_shipping && item.tax_class != TaxClass::Untaxed);
    if drop.general_tax_percent().is_some() || drop.pickup.is_some() || has_unshipped_item {
        return false;
    }
    drop.shipping_rates().iter().any(has_own_tax)
}

fn lacks_reduced(rate: &ShippingRate) -> bool {
    has_own_tax(rate) && rate.reduced_tax_percent.is_none()
}

pub fn has_own_tax(rate: &ShippingRate) -> bool {
    rate.tax_percent.as_deref().is_some_and(|percent| percent != "0")
}
