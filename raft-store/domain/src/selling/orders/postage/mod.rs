//! What shipping an order costs.
//!
//! In a parcel, the unit that is dearest to ship pays in full, and every other one pays as a further unit:
//!
//! | Item | In full | As a further unit |
//! |---|---|---|
//! | with the drop's rates | the destination's `postage` | its `additional_postage` |
//! | with its own amount | that, plus the destination's surcharge | its own amount |
//! | without shipping | nothing | nothing |

use std::cmp::Reverse;

use minicbor::{Decode, Encode};

use super::{Goods, ParcelShare};
use crate::Location;
use crate::selling::drops::{Drop, SaleTerms};

/// The shipping rates of a drop for one destination, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct PostageRates {
    #[n(0)]
    pub first_unit: u64,
    #[n(1)]
    pub further_unit: u64,
    /// What an item with its own amount costs more there.
    #[n(2)]
    pub surcharge: u64,
    /// The sum of prices, before a discount code, from which shipping is free.
    #[n(3)]
    pub free_from: Option<u64>,
}

#[derive(Clone, Copy)]
struct UnitRate {
    in_full: u64,
    further: u64,
}

impl PostageRates {
    /// `None` unless there is a location to which these terms ship.
    pub(super) fn of(terms: Option<&SaleTerms>, location: Option<Location>) -> Option<PostageRates> {
        let terms = terms?;
        let destination = terms.destination(location?)?;
        Some(PostageRates {
            first_unit: destination.postage,
            further_unit: destination.additional_postage.unwrap_or_default(),
            surcharge: terms.surcharge(destination),
            free_from: destination.free_from,
        })
    }

    /// The postage of a parcel with these goods.
    pub(crate) fn of_parcel(&self, goods: &[Goods]) -> u64 {
        if self.reaches_free_sum(goods) {
            return 0;
        }

        let packed = || goods.iter().filter(|goods| goods.parcel_units > 0);
        let as_further: u64 = packed().map(|goods| self.of_unit(goods).further * u64::from(goods.parcel_units)).sum();
        // Among equally dear units, the choice must not depend on the order of the lines.
        let dearest =
            packed().map(|goods| self.of_unit(goods)).max_by_key(|rate| (rate.in_full, Reverse(rate.further)));
        dearest.map_or(0, |dearest| as_further - dearest.further + dearest.in_full)
    }

    /// What a parcel has yet to pay: the postage of one cart of its kept units, less what its orders have paid. It is negative
    /// if they have paid too much. Joining, refunding, moving and correcting all follow from it.
    pub(crate) fn balance(&self, kept: &[Goods], paid: u64) -> i64 {
        self.of_parcel(kept) as i64 - paid as i64
    }

    /// What these goods add to a parcel, and never more than for a parcel of their own. Postage that the other orders have
    /// paid too much is credited. What they have paid too little, as after a rise of the rates, is not asked for.
    pub(crate) fn in_parcel(&self, goods: &[Goods], drop: &Drop, parcel: &ParcelShare) -> u64 {
        let mut together = parcel.goods(drop);
        let unpaid = self.balance(&together, parcel.postage_paid).max(0);

        together.extend_from_slice(goods);
        if self.missing_for_free_shipping(&together).is_some_and(|missing| missing <= parcel.later_value) {
            return 0;
        }
        let added = self.balance(&together, parcel.postage_paid) - unpaid;
        added.max(0).unsigned_abs().min(self.of_parcel(goods))
    }

    /// An upper bound of the postage of some units, if no item has a higher amount of its own than `own_postage`.
    pub(super) fn highest(&self, own_postage: Option<u64>, units: u32) -> u64 {
        let in_full = self.first_unit.max(own_postage.map_or(0, |own| own + self.surcharge));
        let further = self.further_unit.max(own_postage.unwrap_or(0));
        in_full + further * u64::from(units.saturating_sub(1))
    }

    pub(crate) fn reaches_free_sum(&self, goods: &[Goods]) -> bool {
        self.missing_for_free_shipping(goods) == Some(0)
    }

    /// `None` if shipping is never free.
    pub(super) fn missing_for_free_shipping(&self, goods: &[Goods]) -> Option<u64> {
        Some(self.free_from?.saturating_sub(goods.iter().map(Goods::free_sum).sum()))
    }

    fn of_unit(&self, goods: &Goods) -> UnitRate {
        match goods.own_postage {
            Some(own) => UnitRate { in_full: own + self.surcharge, further: own },
            None => UnitRate { in_full: self.first_unit, further: self.further_unit },
        }
    }
}

#[cfg(test)]
mod tests;
