//! Which shipping rate and which tax apply to an address.

use minicbor::{Decode, Encode};

use super::{Drop, Phase, SaleTerms};
use crate::{Country, Location, Region};

/// A country or a region with its rates. [`Country::OTHER`] stands for every country without a destination of its own.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Destination {
    #[n(0)]
    pub country: Country,
    /// In minor units of the drop's currency.
    #[n(1)]
    pub postage: u64,
    #[n(2)]
    pub tax_rate: Option<u32>,
    /// What each unit after the first adds to `postage`. Absent for 0. Since state version 5.
    #[n(3)]
    pub additional_postage: Option<u64>,
    /// Absent for the whole country. Since state version 6, like the next one.
    #[n(4)]
    pub region: Option<Region>,
    /// Whether nothing is shipped there. Such a destination has no rates. Absent for `false`.
    #[n(5)]
    pub not_shipped: Option<bool>,
}

impl Destination {
    /// A destination with the drop's tax rate, and the same postage for any number of units.
    pub fn new(location: impl Into<Location>, postage: u64) -> Self {
        let Location { country, region } = location.into();
        Destination { country, postage, tax_rate: None, additional_postage: None, region, not_shipped: None }
    }

    /// A destination to which nothing is shipped.
    pub fn excluded(location: impl Into<Location>) -> Self {
        Destination { not_shipped: Some(true), ..Destination::new(location, 0) }
    }

    pub fn location(&self) -> Location {
        Location { country: self.country, region: self.region }
    }

    pub fn is_shipped(&self) -> bool {
        self.not_shipped != Some(true)
    }
}

impl SaleTerms {
    /// The most specific destination for a location: its region's, else its country's, else [`Country::OTHER`]. `None` if
    /// nothing is shipped there.
    pub fn destination(&self, location: Location) -> Option<&Destination> {
        let of = |location: Location| self.ships_to.iter().find(|destination| destination.location() == location);
        let found = of(location).or_else(|| of(location.country.into())).or_else(|| of(Country::OTHER.into()));
        found.filter(|destination| destination.is_shipped())
    }

    /// Whether an address in this country must name its region.
    pub fn depends_on_region(&self, country: Country) -> bool {
        self.ships_to.iter().any(|destination| destination.country == country && destination.region.is_some())
    }

    /// The location to store for an address. It has the region only if the rates depend on it, since it is not encrypted.
    /// `None` if nothing is shipped there, or if the region is needed and absent.
    pub fn served_location(&self, country: Country, region: Option<Region>) -> Option<Location> {
        let region = if self.depends_on_region(country) { Some(region?) } else { None };
        Some(Location { country, region }).filter(|location| self.destination(*location).is_some())
    }

    /// The tax rate for a location, or for what needs no parcel.
    pub fn tax_rate(&self, location: Option<Location>) -> Option<u32> {
        let destination = location.and_then(|location| self.destination(location));
        destination.and_then(|destination| destination.tax_rate).or(self.tax_rate)
    }

    /// Whether any order costs the same at both locations, and has the same tax.
    pub fn charges_alike(&self, one: Location, other: Location) -> bool {
        let postage = |location| self.destination(location).map(|to| [Some(to.postage), to.additional_postage]);
        let tax_rate = |location| self.tax_rate(Some(location)).unwrap_or_default();
        postage(one) == postage(other) && tax_rate(one) == tax_rate(other)
    }
}

impl Drop {
    /// Whether tax is added to its prices and shipping rates. Otherwise they include it.
    pub fn adds_tax(&self) -> bool {
        self.options.tax_added.is_some()
    }

    /// The rate that is added for a location, or for an order without a parcel. Never 0.
    #[inline]
    pub fn added_tax_rate(&self, location: Option<Location>) -> Option<u32> {
        self.terms.as_ref().filter(|_| self.adds_tax())?.tax_rate(location).filter(|rate| *rate > 0)
    }

    /// Gives early access that has not opened the new shipping and tax rates of its main drop, unless it has its own.
    pub(super) fn follow_rates(&mut self, unedited: &Drop, main: &Drop) {
        if self.phase != Phase::Scheduled || !self.has_rates_of(unedited) || self.has_rates_of(main) {
            return;
        }
        let was_paid = self.is_paid();
        let terms = self.terms.get_or_insert_default();
        terms.ships_to = main.destinations().to_vec();
        terms.tax_rate = main.general_tax_rate();
        self.options.tax_added = main.options.tax_added;
        if self.is_paid() && !was_paid {
            self.settlement.clone_from(&main.settlement);
        }
    }

    fn has_rates_of(&self, other: &Drop) -> bool {
        self.destinations() == other.destinations()
            && self.general_tax_rate() == other.general_tax_rate()
            && self.adds_tax() == other.adds_tax()
    }

    fn destinations(&self) -> &[Destination] {
        self.terms.as_ref().map_or(&[], |terms| &terms.ships_to)
    }

    fn general_tax_rate(&self) -> Option<u32> {
        self.terms.as_ref()?.tax_rate
    }
}

#[cfg(test)]
mod tests;
