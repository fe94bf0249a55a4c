//! The most that a discount code could cost its seller in the drops that are planned or on sale. Amounts are in minor units and
//! without added tax.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::{PostageRates, QUANTITY_MAX};
use crate::selling::discounts::{self, Benefit, CodeTerms};
use crate::selling::drops::{self, Drop, Stage, Stock};
use crate::values::money::rounded_share;
use crate::{AccountId, Currency, FatalError, ProductId, View};

/// The most drops of each stage that are looked at.
const DROPS_READ: usize = 1_000;

/// What a code can take off in the drops of one currency.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Giveaway {
    pub currency: Currency,
    pub per_order: u64,
    /// The units of the order that gets `per_order`.
    pub units: u32,
    /// Absent if neither its uses nor the stock are limited.
    pub total: Option<u64>,
}

/// The units of an item that are not sold yet.
struct Unsold {
    product_id: ProductId,
    product_limit: Option<u32>,
    price: u64,
    units: u64,
    is_unlimited: bool,
}

/// One for each currency in which an order could get the code.
pub fn giveaways(view: &dyn View, creator_id: AccountId, terms: &CodeTerms) -> Result<Vec<Giveaway>, FatalError> {
    // A code for early access is one for its main drop.
    let mut terms = terms.clone();
    if let Some(id) = terms.drop_id
        && let Some(drop) = drops::get(view, id)?
    {
        terms.drop_id = Some(drop.limit_drop_id());
    }

    let mut all: Vec<Giveaway> = Vec::new();
    for stage in [Stage::Live, Stage::Upcoming] {
        for drop in drops::list_of_creator(view, creator_id, Some(stage), None, DROPS_READ)? {
            if discounts::obstacle_in_drop(&terms, &drop).is_some() {
                continue;
            }

            let Some(here) = in_drop(&terms, &drop, &drops::stock(view, drop.id)?) else { continue };
            match all.iter_mut().find(|sum| sum.currency == here.currency) {
                Some(sum) => sum.add(here),
                None => all.push(here),
            }
        }
    }

    if let Some(uses) = terms.max_uses {
        for sum in &mut all {
            let of_uses = sum.per_order.saturating_mul(uses.into());
            sum.total = Some(sum.total.map_or(of_uses, |of_stock| of_stock.min(of_uses)));
        }
    }
    Ok(all)
}

impl Giveaway {
    fn add(&mut self, other: Giveaway) {
        if other.per_order > self.per_order {
            self.per_order = other.per_order;
            self.units = other.units;
        }
        self.total = self.total.zip(other.total).map(|(one, other)| one.saturating_add(other));
    }
}

fn in_drop(terms: &CodeTerms, drop: &Drop, stock: &Stock) -> Option<Giveaway> {
    let items = unsold(drop, stock);
    let (price, units) = dearest_order(drop, &items);
    if units == 0 || terms.missing_for_minimum(price) > 0 {
        return None;
    }

    let off = |price: u64, units: u32| match terms.benefit {
        Benefit::Percent(rate) => rounded_share(price, rate.into(), 100_000),
        Benefit::Amount(amount) => amount.amount.min(price),
        Benefit::FreeShipping => highest_postage(drop, units),
    };
    let per_order = off(price, units);
    if per_order == 0 {
        return None;
    }

    // The code costs most if every unit is an order of its own.
    let of_item = |item: &Unsold| off(item.price, 1).saturating_mul(item.units);
    let total = items.iter().map(of_item).fold(0, u64::saturating_add).max(per_order);
    let is_unlimited = items.iter().any(|item| item.is_unlimited);
    Some(Giveaway { currency: drop.unit_price.currency, per_order, units, total: (!is_unlimited).then_some(total) })
}

/// The dearest first.
fn unsold(drop: &Drop, stock: &Stock) -> Vec<Unsold> {
    let mut items = Vec::new();
    for (index, item) in stock.0.iter().enumerate() {
        let (product_id, price) = drop.product_and_price(index);
        items.push(Unsold {
            product_id,
            product_limit: drop.product_limit(index),
            price: price.amount,
            units: item.available + item.held,
            is_unlimited: item.is_unlimited(),
        });
    }
    items.sort_by_key(|item| Reverse(item.price));
    items
}

/// The price and the units of the dearest order that the limits of a drop allow.
fn dearest_order(drop: &Drop, items: &[Unsold]) -> (u64, u32) {
    let limit = if drop.per_customer_limit == 0 { QUANTITY_MAX } else { drop.per_customer_limit.min(QUANTITY_MAX) };
    let allowed = |item: &Unsold, room: u32, of_product: u32| {
        let room = room.min(item.product_limit.unwrap_or(u32::MAX).saturating_sub(of_product));
        u32::try_from(item.units).unwrap_or(u32::MAX).min(room)
    };

    if !drop.has_cart() {
        let alone = items.iter().map(|item| (item.price, allowed(item, limit, 0)));
        return alone.map(|(price, units)| (price * u64::from(units), units)).max().unwrap_or_default();
    }

    let mut price = 0;
    let mut units = 0;
    let mut of_products = BTreeMap::<ProductId, u32>::new();
    for item in items {
        let of_product = of_products.entry(item.product_id).or_default();
        let taken = allowed(item, limit - units, *of_product);
        *of_product += taken;
        units += taken;
        price += item.price * u64::from(taken);
    }
    (price, units)
}

/// What a parcel of this many units can cost at most, to any place.
fn highest_postage(drop: &Drop, units: u32) -> u64 {
    let Some(terms) = drop.terms.as_deref() else { return 0 };
    let own_postage = drop.item_terms().iter().filter_map(|item| item.postage).max();

    let places = terms.ships_to.iter().filter_map(|to| PostageRates::of(Some(terms), Some(to.location())));
    places.map(|rates| rates.highest(own_postage, units)).max().unwrap_or(0)
}
