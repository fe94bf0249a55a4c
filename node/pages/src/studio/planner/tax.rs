//! The tax rates and classes that a form shows.

use livedrop_proto::input::parse_percent;
use livedrop_proto::rest::items::{ShippingRate, TaxClass};
use livedrop_proto::rest::models::Drop;
use livedrop_translations::t;

use super::field::Field;
use super::form::PlanForm;
use super::items::{Cell, means_no_shipping};
use super::rates::REDUCED_COLUMN;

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
        self.has_general_tax() || ships_to.iter().any(ShippingRate::has_own_tax)
    }

    fn has_general_tax(&self) -> bool {
        parse_percent(self.get(Field::Tax)).is_ok_and(|rate| rate > 0)
    }
}

/// Whether a drop taxes its parcels, and its seller has not yet had to say anything about other orders.
pub fn lacks_unshipped_rate(drop: &Drop) -> bool {
    let has_unshipped_item =
        drop.item_details.iter().any(|item| item.no_shipping && item.tax_class != TaxClass::Untaxed);
    if drop.general_tax_percent().is_some() || drop.pickup.is_some() || has_unshipped_item {
        return false;
    }
    drop.shipping_rates().iter().any(ShippingRate::has_own_tax)
}
