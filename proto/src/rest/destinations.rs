//! Destinations with states and exclusions, and tax that is added to prices.

use bon::Builder;
use serde::{Deserialize, Serialize};
use serde_with::skip_serializing_none;
use utoipa::ToSchema;

use super::Money;
use super::items::{AdditionalPostage, ShippingRate};
use crate::input::country::OTHER;

/// The maximum number of destinations of a drop.
pub const DESTINATIONS_MAX: usize = 120;

/// A country or a region with its rates. The most specific one applies to an address: that of its region, else that of
/// its country, else `ZZ`.
#[skip_serializing_none]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct DestinationRate {
    /// ISO 3166-1, two upper-case letters. `ZZ` stands for every country that is not listed.
    pub country: String,
    /// The code of a state or province in ISO 3166-2, as `CA` for `US-CA`. Absent for the whole country.
    pub region: Option<String>,
    /// Whether nothing is shipped there.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub not_shipped: bool,
    /// The shipping cost of an order with one unit; 0 if `not_shipped`.
    pub postage: Money,
    /// What each further unit adds.
    pub additional_postage: Option<Money>,
    /// The tax rate of price and shipping there, in percent; the drop's rate when absent.
    pub tax_percent: Option<String>,
    /// The rate of items whose `tax_class` is `reduced`. When absent, they have `tax_percent`, or without that the drop's rates.
    #[schema(example = "7")]
    pub reduced_tax_percent: Option<String>,
    /// Whether shipping is free of tax there. Otherwise it has the rates of the items, in proportion to their value.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[builder(default)]
    pub shipping_untaxed: bool,
    /// Shipping is free if the prices of the items add up to this or more. At least 1.
    pub free_from: Option<Money>,
}

/// The tax that was added to the lines and the shipping cost of an order. It is rounded once for each rate, half up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[builder(on(String, into))]
#[non_exhaustive]
pub struct AddedTax {
    /// With several rates, the highest. The bill has them all.
    #[schema(example = "7.25")]
    pub percent: String,
    /// The tax of all rates, as it was charged.
    pub amount: Money,
}

impl ShippingRate {
    /// Whether it has a reduced rate, untaxed shipping or free shipping from a sum.
    #[doc(hidden)]
    pub fn has_special_rates(&self) -> bool {
        self.reduced_tax_percent.is_some() || self.shipping_untaxed || self.free_from.is_some()
    }

    /// The same with the drop's tax rates written out, if it has those.
    #[doc(hidden)]
    pub fn with_general_tax(mut self, standard: Option<&str>, reduced: Option<&str>) -> ShippingRate {
        if self.tax_percent.is_none() && !self.not_shipped {
            self.tax_percent = standard.map(str::to_owned);
            self.reduced_tax_percent = self.reduced_tax_percent.or(reduced.map(str::to_owned));
        }
        self
    }

    /// Whether it has a tax rate of its own above 0.
    #[doc(hidden)]
    pub fn has_own_tax(&self) -> bool {
        self.tax_percent.as_deref().is_some_and(|percent| percent != "0")
    }

    /// Its place by ISO 3166: `DE` or `US-CA`.
    #[doc(hidden)]
    pub fn code(&self) -> String {
        self.region.as_ref().map_or_else(|| self.country.clone(), |region| format!("{}-{region}", self.country))
    }

    /// The most specific of `rates` for a country and the code of a region. `None` if nothing is shipped there.
    #[doc(hidden)]
    pub fn find<'a>(rates: &'a [ShippingRate], country: &str, region: Option<&str>) -> Option<&'a ShippingRate> {
        let of = |country: &str, region: Option<&str>| {
            rates.iter().find(|rate| rate.country == country && rate.region.as_deref() == region)
        };
        let found = of(country, region).or_else(|| of(country, None)).or_else(|| of(OTHER, None));
        found.filter(|rate| !rate.not_shipped)
    }
}

/// What a request has in place of a `postage` that it leaves out. No currency has this code.
pub(super) fn no_postage() -> Money {
    Money { amount: 0, currency: String::new() }
}

/// The rates of a response, as a request takes them. A node of 0.8.0 has only a summary in `ships_to`, and a client must
/// not send that back during an upgrade.
pub(super) fn shipping_rates(
    destinations: &[DestinationRate],
    ships_to: &[DestinationRate],
    additional: &[AdditionalPostage],
) -> Vec<ShippingRate> {
    let exact = |destination: DestinationRate| {
        let DestinationRate {
            country,
            region,
            not_shipped,
            postage,
            additional_postage,
            tax_percent,
            reduced_tax_percent,
            shipping_untaxed,
            free_from,
        } = destination;
        ShippingRate {
            country,
            region,
            not_shipped,
            postage,
            additional_postage,
            tax_percent,
            reduced_tax_percent,
            shipping_untaxed,
            free_from,
        }
    };
    let of_country = |destination: &DestinationRate| {
        let additional = additional.iter().find(|additional| additional.country == destination.country);
        let additional_postage = additional.map(|additional| additional.postage.clone());
        ShippingRate { additional_postage, ..exact(destination.clone()) }
    };
    match destinations {
        [] => ships_to.iter().map(of_country).collect(),
        _ => destinations.iter().cloned().map(exact).collect(),
    }
}
