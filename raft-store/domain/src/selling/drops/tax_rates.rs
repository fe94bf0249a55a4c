//! Which tax rate applies to an item at a place.

use super::Drop;
use crate::{Location, TaxClass};

/// The rates of one place, in thousandths of a percent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TaxRates {
    pub standard: Option<u32>,
    pub reduced: Option<u32>,
    pub is_shipping_taxed: bool,
}

impl TaxRates {
    /// `None` if the seller states no tax. A place without a reduced rate taxes such items at its standard rate.
    pub fn of(self, class: TaxClass) -> Option<u32> {
        let reduced = self.reduced.or(self.standard);
        match class {
            TaxClass::Standard => self.standard,
            TaxClass::Reduced => reduced,
            TaxClass::Untaxed => reduced.and(Some(0)),
        }
    }
}

impl Drop {
    pub fn tax_class(&self, sku: &str) -> TaxClass {
        self.terms_of(sku).map_or(TaxClass::Standard, |terms| terms.tax_class)
    }

    /// Whether an item of the reduced class would be taxed at a standard rate somewhere.
    pub fn lacks_reduced_rate(&self) -> bool {
        let lacks = |rates: TaxRates| rates.standard > Some(0) && rates.reduced.is_none();
        let sells_without_parcel = !self.ships() || self.pickup().is_some();
        if sells_without_parcel && lacks(self.tax_rates(None)) {
            return true;
        }

        let mut served = self.terms.iter().flat_map(|terms| &terms.ships_to).filter(|to| to.is_shipped());
        served.any(|to| lacks(self.tax_rates(Some(to.location()))))
    }

    /// The rates for a location, or for an order without a parcel.
    pub fn tax_rates(&self, location: Option<Location>) -> TaxRates {
        let Some(terms) = self.terms.as_deref() else {
            return TaxRates { standard: None, reduced: None, is_shipping_taxed: true };
        };
        let Some(destination) = location.and_then(|location| terms.destination(location)) else {
            return TaxRates { standard: terms.tax_rate, reduced: terms.reduced_tax_rate, is_shipping_taxed: true };
        };

        // A destination with a tax of its own never gets the reduced rate of the seller's country.
        let general_reduced = if destination.tax_rate.is_none() { terms.reduced_tax_rate } else { None };
        TaxRates {
            standard: destination.tax_rate.or(terms.tax_rate),
            reduced: destination.reduced_tax_rate.or(general_reduced),
            is_shipping_taxed: destination.shipping_untaxed.is_none(),
        }
    }
}
