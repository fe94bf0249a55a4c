//! What an order must cost, worked out from the drop's public terms without the shop's code. Amounts are in cents, and
//! rates in thousandths of a percent.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use livedrop_proto::rest::items::{ShippingRate, TaxClass};

use crate::actors::Act;
use crate::steps::{Checkout, Handover, Step};
use crate::view::{DropView, OrderView, View};

/// A rate of 100 percent.
const WHOLE: u64 = 100_000;

/// A sku, its units, and what they cost together.
pub type Line<'a> = (&'a str, u32, u64);
/// The net amount and the tax at each rate that has any.
pub type Rates = BTreeMap<u64, [i64; 2]>;

/// What a drop has asked for at one time, for one destination.
#[derive(Debug, Clone, PartialEq)]
pub struct Terms {
    adds_tax: bool,
    standard_rate: u64,
    reduced_rate: u64,
    destination: Option<ShippingRate>,
    /// An item with its own postage costs more by what the destination's postage exceeds this.
    base_postage: u64,
    items: BTreeMap<String, ItemTerms>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq)]
struct ItemTerms {
    tax_class: TaxClass,
    postage: Option<u64>,
    no_shipping: bool,
}

/// The row of the order's state, or else of its country.
pub fn destination(drop: &DropView, order: &OrderView) -> Option<ShippingRate> {
    let country = order.shipping.as_ref()?.country.as_ref()?;
    let of = |region: Option<&String>| {
        drop.shipping_rates().into_iter().find(|rate| rate.country == *country && rate.region.as_ref() == region)
    };
    of(order.shipping_region.as_ref()).or_else(|| of(None))
}

pub fn rate(percent: Option<&str>) -> u64 {
    percent.map_or(0, |percent| (percent.parse::<f64>().expect("it is a rate") * 1_000.0).round() as u64)
}

/// The tax that a rate adds to a net amount, rounded half up.
pub fn added_tax(rate: u64, net: u64) -> u64 {
    (net * rate + WHOLE / 2) / WHOLE
}

/// The tax that an amount includes, rounded half up.
pub fn included_tax(rate: u64, gross: u64) -> u64 {
    (2 * gross * rate + WHOLE + rate) / (2 * (WHOLE + rate))
}

impl Terms {
    /// The present terms for the order's destination. There is no tax while its address is missing.
    pub fn of(drop: &DropView, order: &OrderView) -> Terms {
        let destination = destination(drop, order);
        let general = [drop.general_tax_percent(), drop.reduced_tax_percent.as_deref()];
        let [standard, reduced] = match &destination {
            None if order.shipping.is_some() => [None, None],
            None => general,
            Some(to) if to.tax_percent.is_some() => [to.tax_percent.as_deref(), to.reduced_tax_percent.as_deref()],
            Some(to) => [general[0], to.reduced_tax_percent.as_deref().or(general[1])],
        };
        let standard_rate = rate(standard);
        let reduced_rate = rate(reduced.or(standard));

        let mut items = BTreeMap::new();
        for item in &drop.item_details {
            let postage = item.postage.as_ref().map(|postage| postage.amount);
            items.insert(
                item.sku.clone(),
                ItemTerms { tax_class: item.tax_class, postage, no_shipping: item.no_shipping },
            );
        }

        let cheapest =
            drop.ships_to.iter().filter(|to| !to.not_shipped).map(|to| to.postage.amount).min().unwrap_or_default();
        let base_postage = drop.base_postage.as_ref().map_or(cheapest, |postage| postage.amount);
        Terms { adds_tax: drop.adds_tax(), standard_rate, reduced_rate, destination, base_postage, items }
    }

    fn item(&self, sku: &str) -> ItemTerms {
        self.items.get(sku).copied().unwrap_or_default()
    }

    /// Those of another place, at which the items keep their own terms.
    pub fn at_place_of(&self, other: &Terms) -> Terms {
        Terms { items: self.items.clone(), ..other.clone() }
    }

    pub fn has_postage(&self) -> bool {
        self.destination.as_ref().is_some_and(|to| !to.not_shipped)
    }

    pub fn with_item_of(&self, other: &Terms, sku: &str) -> Terms {
        let mut terms = self.clone();
        terms.items.insert(sku.to_owned(), other.item(sku));
        terms
    }

    /// Whether both have the same shipping rates for these lines, whatever their tax and their other items.
    pub fn ships_like(&self, other: &Terms, lines: &[Line]) -> bool {
        let (Some(here), Some(there)) = (&self.destination, &other.destination) else { return false };
        let of_item = |item: ItemTerms| (item.postage, item.no_shipping);

        here.postage == there.postage
            && here.additional_postage == there.additional_postage
            && here.free_from == there.free_from
            && self.base_postage == other.base_postage
            && lines.iter().all(|(sku, ..)| of_item(self.item(sku)) == of_item(other.item(sku)))
    }

    pub fn rate_of(&self, sku: &str) -> u64 {
        match self.item(sku).tax_class {
            TaxClass::Reduced => self.reduced_rate,
            TaxClass::Untaxed => 0,
            _ => self.standard_rate,
        }
    }
}

/// The postage of one cart with these lines. The unit that is dearest to ship pays in full.
pub fn postage(terms: &Terms, lines: &[Line]) -> u64 {
    let Some(to) = &terms.destination else { return 0 };
    let value: u64 = lines.iter().map(|(.., cents)| cents).sum();
    if to.free_from.as_ref().is_some_and(|from| value >= from.amount) {
        return 0;
    }

    // What each unit costs as the first one, and as a further one.
    let mut parcel: Vec<(u64, u64)> = Vec::new();
    for (sku, units, _) in lines.iter().filter(|(sku, ..)| !terms.item(sku).no_shipping) {
        let unit = match terms.item(sku).postage {
            Some(own) => (own + to.postage.amount.saturating_sub(terms.base_postage), own),
            None => (to.postage.amount, to.additional_postage.as_ref().map_or(0, |further| further.amount)),
        };
        parcel.extend(std::iter::repeat_n(unit, *units as usize));
    }

    parcel.sort_by_key(|(in_full, further)| (*in_full, Reverse(*further)));
    let first = parcel.pop().map_or(0, |(in_full, _)| in_full);
    first + parcel.iter().map(|(_, further)| further).sum::<u64>()
}

/// The bill for these lines and this postage, rounded once for each rate.
pub fn rates(terms: &Terms, lines: &[Line], postage: u64) -> Rates {
    let mut priced = share_postage(terms, lines, postage);
    for (sku, _, cents) in lines {
        *priced.entry(terms.rate_of(sku)).or_default() += cents;
    }

    let mut rates = Rates::new();
    for (rate, amount) in priced.into_iter().filter(|(_, amount)| *amount > 0) {
        let tax = if terms.adds_tax { added_tax(rate, amount) } else { included_tax(rate, amount) };
        let net = if terms.adds_tax { amount } else { amount - tax };
        rates.insert(rate, [net as i64, tax as i64]);
    }
    rates
}

/// Shares it by the value of what is shipped. Odd cents go to the largest remainders, and then to the higher rates.
fn share_postage(terms: &Terms, lines: &[Line], postage: u64) -> BTreeMap<u64, u64> {
    if postage == 0 || terms.destination.as_ref().is_some_and(|to| to.shipping_untaxed) {
        return BTreeMap::from([(0, postage)]);
    }

    let shipped: Vec<&Line> = lines.iter().filter(|(sku, ..)| !terms.item(sku).no_shipping).collect();
    let is_all_free = shipped.iter().all(|(.., cents)| *cents == 0);
    let mut values: BTreeMap<u64, u64> = BTreeMap::new();
    for (sku, units, cents) in shipped {
        *values.entry(terms.rate_of(sku)).or_default() += if is_all_free { u64::from(*units) } else { *cents };
    }

    let whole: u64 = values.values().sum();
    let mut shares: BTreeMap<u64, u64> = values.iter().map(|(rate, value)| (*rate, postage * value / whole)).collect();
    let odd_cents = postage - shares.values().sum::<u64>();
    let mut remainders: Vec<(u64, u64)> = values.iter().map(|(rate, value)| (postage * value % whole, *rate)).collect();
    remainders.sort_unstable();
    for (_, rate) in remainders.into_iter().rev().take(odd_cents as usize) {
        *shares.entry(rate).or_default() += 1;
    }
    shares
}

/// Notes the terms by which each unpaid order is billed: those of when its address or pickup was last set, or without
/// either, of when its lines or its code were. A cart that is continued by its link starts its checkout again.
pub fn follow(known: &mut BTreeMap<String, Terms>, before: &View, after: &View, step: &Step, act: &Act) {
    for drop in after.drops.values() {
        for order in &drop.orders {
            let earlier = before.order(&order.id);
            if earlier.is_some_and(|earlier| !earlier.is_held()) {
                continue;
            }

            let present = Terms::of(drop, order);
            let (Some(earlier), Some(kept)) = (earlier, known.get_mut(&order.id)) else {
                known.insert(order.id.clone(), present);
                continue;
            };

            let is_meant = act.refusal.is_none() && act.order_id.as_ref() == Some(&order.id);
            let is_chosen = is_meant && matches!(step, Step::Checkout { action: Checkout::Choose(_), .. });
            let has_new_code = is_meant && matches!(step, Step::Checkout { action: Checkout::TypeCode { .. }, .. });
            let has_lost_code = earlier.discount_code.is_some() && order.discount_code.is_none() && order.is_held();
            let has_other_code = has_new_code || has_lost_code || earlier.discount_cents() != order.discount_cents();
            let has_other_lines = earlier.full_lines() != order.full_lines() || has_other_code;
            let is_link_opened = matches!(step, Step::HandOver { way: Handover::OpenLink(_), .. });
            let starts_again = is_link_opened && order.buyer != earlier.buyer;
            if is_chosen || starts_again || !earlier.has_destination() && order.has_destination() {
                *kept = present;
            } else if order.has_destination() {
                for line in order.lines.iter().filter(|line| earlier.units_of(&line.sku) == 0) {
                    kept.items.insert(line.sku.clone(), present.item(&line.sku));
                }
            } else if has_other_lines || earlier.has_destination() {
                *kept = present;
            }
        }
    }
}
