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
    /// What each unit after the first adds to `postage`. Absent for 0.
    #[n(3)]
    pub additional_postage: Option<u64>,
    /// Absent for the whole country.
    #[n(4)]
    pub region: Option<Region>,
    /// Whether nothing is shipped there. Such a destination has no rates. Absent for `false`.
    #[n(5)]
    pub not_shipped: Option<bool>,
    /// Read it through [`Drop::tax_rates`].
    #[n(6)]
    pub reduced_tax_rate: Option<u32>,
    /// Absent for `false`.
    #[n(7)]
    pub shipping_untaxed: Option<bool>,
    /// The value of goods from which a parcel is shipped for nothing, in minor units. Never 0.
    #[n(8)]
    pub free_from: Option<u64>,
}

impl Destination {
    /// A destination with the drop's tax rate, and the same postage for any number of units.
    pub fn new(location: impl Into<Location>, postage: u64) -> Self {
        let Location { country, region } = location.into();
        Destination {
            country,
            postage,
            tax_rate: None,
            additional_postage: None,
            region,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        }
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

    /// The location that decides the rates of an address. It has the region only if they depend on it.
    /// `None` if nothing is shipped there, or if the region is needed and absent.
    pub fn served_location(&self, country: Country, region: Option<Region>) -> Option<Location> {
        let region = if self.depends_on_region(country) { Some(region?) } else { None };
        Some(Location { country, region }).filter(|location| self.destination(*location).is_some())
    }

    /// What an item with its own postage costs more to ship to this destination.
    pub fn surcharge(&self, destination: &Destination) -> u64 {
        destination.postage.saturating_sub(self.postage_without_surcharge())
    }

    fn postage_without_surcharge(&self) -> u64 {
        self.base_postage.or_else(|| self.shipped().map(|to| to.postage).min()).unwrap_or_default()
    }

    fn shipped(&self) -> impl Iterator<Item = &Destination> {
        self.ships_to.iter().filter(|to| to.is_shipped())
    }

    /// The standard tax rate for a location, or for what needs no parcel.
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

    /// Goes on measuring surcharges from the destinations that `earlier` measured them from. Otherwise a new and cheaper
    /// destination would raise the postage of all others.
    pub(super) fn keep_base_postage(&mut self, earlier: &Drop) {
        let Some(terms) = self.terms.as_deref_mut() else { return };
        terms.base_postage = None;

        let Some(old) = earlier.terms.as_deref() else { return };
        if earlier.item_terms().iter().all(|item| item.postage.is_none()) {
            return;
        }

        let old_base = old.postage_without_surcharge();
        let measured = old.shipped().filter(|to| to.postage >= old_base);
        let base = measured.filter_map(|to| terms.destination(to.location())).map(|to| to.postage).min();
        if base != Some(terms.postage_without_surcharge()) {
            terms.base_postage = base;
        }
    }

    /// Takes the new shipping and tax rates of its linked drop, unless it has its own.
    pub(super) fn follow_rates(&mut self, unedited: &Drop, linked: &Drop) {
        if !self.has_rates_of(unedited) || self.has_rates_of(linked) {
            return;
        }
        // Its orders so far have a parcel, or have none.
        if self.phase != Phase::Scheduled && self.ships() != linked.ships() {
            return;
        }

        let was_paid = self.is_paid();
        let terms = self.terms.get_or_insert_default();
        terms.ships_to = linked.destinations().to_vec();
        terms.tax_rate = linked.tax_rates(None).standard;
        terms.reduced_tax_rate = linked.tax_rates(None).reduced;
        terms.base_postage = linked.terms.as_ref().and_then(|terms| terms.base_postage);
        self.options.tax_added = linked.options.tax_added;
        if self.is_paid() && !was_paid {
            self.settlement.clone_from(&linked.settlement);
        }
    }

    pub(super) fn has_rates_of(&self, other: &Drop) -> bool {
        self.destinations() == other.destinations()
            && self.tax_rates(None) == other.tax_rates(None)
            && self.adds_tax() == other.adds_tax()
    }

    fn destinations(&self) -> &[Destination] {
        self.terms.as_ref().map_or(&[], |terms| &terms.ships_to)
    }
}

#[cfg(test)]
mod tests;
