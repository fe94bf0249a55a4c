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
use crate::drops::Drop;

/// The postage of a reserved order, in minor units; `None` without an address that the drop ships to. An order that joins
/// the parcel of `first` pays what its units add, and never more than for a parcel of its own.
pub(super) fn of(drop: &Drop, order: &Order, first: Option<&Order>) -> Option<u64> {
    let terms = drop.terms.as_ref()?;
    let destination = terms.destination(order.location()?)?;
    let cheapest = terms.ships_to.iter().filter(|to| to.is_shipped()).map(|to| to.postage).min()?;
    let own_amounts = drop.item_terms().iter().filter_map(|item| Some((item.sku.as_str(), item.postage?)));
    let rates = Rates {
        usual: UnitRate { in_full: destination.postage, further: destination.additional_postage.unwrap_or_default() },
        surcharge: destination.postage - cheapest,
        own_amounts: own_amounts.collect(),
    };
    let alone = rates.parcel(&[order]);
    let added = first.map(|first| rates.parcel(&[first, order]).saturating_sub(rates.parcel(&[first])));
    Some(added.map_or(alone, |added| added.min(alone)))
}

/// The rates of a drop for one destination.
struct Rates<'a> {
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

impl Rates<'_> {
    fn of(&self, sku: &str) -> UnitRate {
        self.own_amounts.get(sku).map_or(self.usual, |own| UnitRate { in_full: own + self.surcharge, further: *own })
    }

    fn parcel(&self, orders: &[&Order]) -> u64 {
        let lines = || orders.iter().flat_map(|order| order.lines()).filter(|line| line.units_to_deliver() > 0);
        let as_further: u64 = lines().map(|line| self.of(line.sku).further * u64::from(line.units_to_deliver())).sum();
        // Among equally dear units, the choice must not depend on the order of the lines.
        let dearest = lines().map(|line| self.of(line.sku)).max_by_key(|rate| (rate.in_full, Reverse(rate.further)));
        dearest.map_or(0, |dearest| as_further - dearest.further + dearest.in_full)
    }
}

#[cfg(test)]
mod tests;
