//! What shipping an order costs.
//!
//! In a parcel, the unit that is dearest to ship pays in full, and every other one pays as a further unit:
//!
//! | Item | In full | As a further unit |
//! |---|---|---|
//! | with the drop's rates | the destination's `postage` | its `additional_postage` |
//! | with its own amount | that, plus what the destination costs more than the cheapest one | its own amount |
//! | without shipping | nothing | nothing |

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::Order;
use crate::Location;
use crate::drops::{Drop, ItemUnits};

/// The postage of a reserved order, in minor units; `None` without an address that the drop ships to. An order that joins
/// the parcel of `first` pays what its units add, and never more than for a parcel of its own.
pub(super) fn of(drop: &Drop, order: &Order, first: Option<&Order>) -> Option<u64> {
    let rates = Rates::new(drop, order.location()?)?;
    let alone = rates.parcel(&[order]);
    let added = first.map(|first| rates.parcel(&[first, order]).saturating_sub(rates.parcel(&[first])));
    Some(added.map_or(alone, |added| added.min(alone)))
}

/// The rates of a drop for one destination.
pub(crate) struct Rates<'a> {
    usual: UnitRate,
    /// What the destination costs more than the cheapest one.
    surcharge: u64,
    own_amounts: BTreeMap<&'a str, u64>,
}

#[derive(Clone, Copy)]
struct UnitRate {
    in_full: u64,
    further: u64,
}

impl<'a> Rates<'a> {
    /// `None` unless the drop ships there.
    pub fn new(drop: &'a Drop, location: Location) -> Option<Self> {
        let terms = drop.terms.as_ref()?;
        let destination = terms.destination(location)?;
        let cheapest = terms.ships_to.iter().filter(|to| to.is_shipped()).map(|to| to.postage).min()?;
        let own_amounts = drop.item_terms().iter().filter_map(|item| Some((item.sku.as_str(), item.postage?)));
        Some(Rates {
            usual: UnitRate {
                in_full: destination.postage,
                further: destination.additional_postage.unwrap_or_default(),
            },
            surcharge: destination.postage - cheapest,
            own_amounts: own_amounts.collect(),
        })
    }

    fn of(&self, sku: &str) -> UnitRate {
        self.own_amounts.get(sku).map_or(self.usual, |own| UnitRate { in_full: own + self.surcharge, further: *own })
    }

    fn parcel(&self, orders: &[&Order]) -> u64 {
        let lines = orders.iter().flat_map(|order| order.lines());
        self.for_units(
            &lines.map(|line| ItemUnits { sku: line.sku, quantity: line.units_to_deliver() }).collect::<Vec<_>>(),
        )
    }

    /// The postage of a parcel with these units.
    pub fn for_units(&self, units: &[ItemUnits]) -> u64 {
        let lines = || units.iter().filter(|line| line.quantity > 0);
        let as_further: u64 = lines().map(|line| self.of(line.sku).further * u64::from(line.quantity)).sum();
        // Among equally dear units, the choice must not depend on the order of the lines.
        let dearest = lines().map(|line| self.of(line.sku)).max_by_key(|rate| (rate.in_full, Reverse(rate.further)));
        dearest.map_or(0, |dearest| as_further - dearest.further + dearest.in_full)
    }
}

#[cfg(test)]
mod tests;
