//! What a drop gets where its seller has chosen nothing.
//!
//! The API applies these values to every request, so the studio and `livedropctl` send only what was chosen. The planner
//! calls the same functions to show them beforehand.

use std::collections::{BTreeMap, BTreeSet};

use super::drops::Item;
use super::items::{NewDropItem, ShippingRate};
use super::models::DropOptions;
use crate::input::country::EU;

/// The highest limit that a drop in great demand gets by itself, and that of a timed edition.
const LIMIT_MAX: u64 = 10;
/// Without a rush, anybody may buy a pair.
const STEADY_LIMIT_MIN: u64 = 2;
/// A quarter of a small drop, up to this many units. Larger drops give a tenth, so that a few networks cannot hold everything.
const QUARTER_MAX: u64 = 20;

/// How scarce the units of a drop are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scarcity {
    /// First come, first served, and not protected.
    Steady,
    /// It has a waiting room or a draw, or is protected.
    Rush,
    TimedEdition,
}

/// What a drop has of each product, by the product's id.
#[derive(Debug, Default)]
pub struct Supplies<'a>(BTreeMap<&'a str, Supply>);

#[derive(Debug, Default)]
struct Supply {
    units: u64,
    /// Its own limit per customer. 0 allows any number.
    limit: Option<u64>,
}

impl Supply {
    /// What a customer gets of it in a rush. A turn serves a whole quantity, so more than one would leave others with none.
    fn share(&self) -> u64 {
        match self.limit {
            _ if self.units == 0 => 0,
            None => 1,
            Some(0) => LIMIT_MAX,
            Some(limit) => limit.min(LIMIT_MAX),
        }
    }
}

impl<'a> Supplies<'a> {
    /// `cover` is the product of the items that name none.
    pub fn of(cover: &'a str, items: &'a [NewDropItem]) -> Self {
        let mut supplies = Supplies::default();
        for item in items {
            let product_id = item.product_id.as_deref().unwrap_or(cover);
            supplies.add(product_id, counted_units(item), item.product_limit.map(u64::from));
        }
        supplies
    }

    pub fn add(&mut self, product_id: &'a str, units: u64, limit: Option<u64>) {
        let supply = self.0.entry(product_id).or_default();
        supply.units = supply.units.saturating_add(units);
        supply.limit = supply.limit.or(limit);
    }

    pub fn units(&self) -> u64 {
        self.0.values().map(|supply| supply.units).fold(0, u64::saturating_add)
    }

    /// The default of `per_customer_limit`.
    pub fn customer_limit(&self, scarcity: Scarcity) -> u32 {
        let units = self.units();
        let limit = match scarcity {
            Scarcity::TimedEdition => LIMIT_MAX,
            Scarcity::Steady => (units / 4).clamp(STEADY_LIMIT_MIN, QUARTER_MAX).max(units / 10),
            Scarcity::Rush => {
                let one_of_each: u64 = self.0.values().map(Supply::share).sum();
                one_of_each.min(units / 10).min(LIMIT_MAX)
            }
        };
        u32::try_from(limit).unwrap_or(u32::MAX).max(1)
    }

    /// The products that get a `product_limit` of one together with the default limit, which alone would allow several.
    pub fn limited_to_one(&self, scarcity: Scarcity) -> BTreeSet<&'a str> {
        if scarcity != Scarcity::Rush || self.customer_limit(scarcity) == 1 {
            return BTreeSet::new();
        }
        self.without_limit()
    }

    /// The products that have several units, and no limit of their own.
    pub fn without_limit(&self) -> BTreeSet<&'a str> {
        let unlimited = self.0.iter().filter(|(_, supply)| supply.units > 1 && supply.limit.is_none());
        unlimited.map(|(product_id, _)| *product_id).collect()
    }
}

/// A download without a limit has no units to share out.
pub fn counted_units(item: &NewDropItem) -> u64 {
    let is_unlimited = item.download && item.stock == Some(Item::UNLIMITED);
    if is_unlimited { 0 } else { item.stock.unwrap_or_default() }
}

/// The default of `low_stock_threshold`.
pub fn low_stock_threshold(units: u64) -> u64 {
    units / 10
}

/// The default of `cart`.
pub fn has_cart(items: usize) -> bool {
    items > 1
}

/// Whether a drop that had `before` items and no cart gets one with `after` items. One that has several without a cart
/// stays so, since its seller has chosen that.
pub fn gains_cart(before: usize, after: usize) -> bool {
    !has_cart(before) && has_cart(after)
}

/// The default of `methods_despite_card_limit`, unless the request lists the methods. Other methods than cards get around
/// the limit, and a seller who protects a drop or sets its limit herself cares that it holds.
pub fn offers_other_methods(is_protected: bool, has_own_limit: bool) -> bool {
    !is_protected && !has_own_limit
}

/// The default of `offer_seconds` in a shop that sends email, where people need time to read it.
pub fn offer_seconds(sends_mail: bool) -> Option<u32> {
    sends_mail.then_some(DropOptions::MAILED_OFFER_SECONDS)
}

/// How long the buyer of an offer has to pay, in a drop with these options.
pub fn seconds_to_pay(offer_seconds: Option<u32>, hold_seconds: u32) -> u32 {
    offer_seconds.unwrap_or(hold_seconds.max(*DropOptions::OFFER_SECONDS.start()))
}

/// Whether each destination needs a tax rate of its own, because the general rate could be that of another place. That is
/// so with several countries, unless they are the European Union on equal terms, and beside a state with its own tax.
pub fn needs_tax_of_each(ships_to: &[ShippingRate]) -> bool {
    let shipped: Vec<&ShippingRate> = ships_to.iter().filter(|to| !to.not_shipped).collect();
    let countries: BTreeSet<&str> = shipped.iter().map(|to| to.country.as_str()).collect();
    if countries.len() == 1 {
        return shipped.len() > 1 && shipped.iter().any(|to| to.region.is_some() && to.has_own_tax());
    }

    let is_like_first = |to: &&ShippingRate| {
        let mut moved = ShippingRate::clone(to);
        moved.country.clone_from(&shipped[0].country);
        EU.contains(&to.country.as_str()) && moved == *shipped[0]
    };
    let is_union = shipped.len() == EU.len() && shipped.iter().all(is_like_first);
    !shipped.is_empty() && !is_union
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limit_is_a_share_of_the_units_and_allows_a_pair_unless_there_is_a_rush() {
        for (scarcity, expected) in [(Scarcity::Steady, [2, 2, 7, 100]), (Scarcity::Rush, [1, 1, 1, 1])] {
            let limit = |units: u64| {
                let mut supplies = Supplies::default();
                supplies.add("print", units, None);
                supplies.customer_limit(scarcity)
            };
            assert_eq!([1, 3, 30, 1_000].map(limit), expected, "{scarcity:?}");
        }
    }

    #[test]
    fn a_rush_gives_one_of_each_product_that_has_no_limit() {
        let mut supplies = Supplies::default();
        for (product, units) in [("print", 100), ("tee", 1), ("tee", 1), ("vase", 1), ("gone", 0)] {
            supplies.add(product, units, None);
        }
        assert_eq!(supplies.customer_limit(Scarcity::Rush), 3);
        assert_eq!(Vec::from_iter(supplies.limited_to_one(Scarcity::Rush)), ["print", "tee"]);

        supplies.add("print", 0, Some(4));
        assert_eq!(supplies.customer_limit(Scarcity::Rush), 6);
        assert_eq!(Vec::from_iter(supplies.limited_to_one(Scarcity::Rush)), ["tee"]);
    }
}
