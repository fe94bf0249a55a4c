//! What each paid parcel has yet to pay: the postage of one cart of its kept units, less what its orders still pay.

use std::collections::BTreeMap;

use livedrop_proto::rest::orders::OrderStatus;

use crate::actors::Act;
use crate::bill::{self, Line, Terms};
use crate::steps::{AfterSale, Step};
use crate::view::{OrderView, View};

/// Parcels are named by the id of their first order.
#[derive(Default)]
pub struct Parcels {
    pub before: BTreeMap<String, Parcel>,
    pub after: BTreeMap<String, Parcel>,
    /// The rates of the orders that got a new bill after their payment.
    new_rates: BTreeMap<String, Terms>,
}

/// Amounts are in cents, without added tax.
#[derive(Debug, Clone)]
pub struct Parcel {
    pub order_ids: Vec<String>,
    pub paid: u64,
    /// `None` if the seller has set different rates for its orders, has sent it to a place that has none, or has waived
    /// some of it with a code.
    pub one_cart: Option<u64>,
    /// By how much `paid` may be off, since added tax is rounded.
    pub rounding: u64,
}

impl Parcel {
    pub fn balance(&self) -> Option<i64> {
        Some(self.one_cart? as i64 - self.paid as i64)
    }
}

impl Parcels {
    /// `billed` has the terms by which each order was paid.
    pub fn follow(&mut self, billed: &BTreeMap<String, Terms>, before: &View, after: &View, step: &Step, act: &Act) {
        for drop in after.drops.values() {
            for order in drop.orders.iter().filter(|order| order.was_paid()) {
                let Some(earlier) = before.order(&order.id).filter(|earlier| earlier.was_paid()) else { continue };
                let is_meant = act.refusal.is_none() && act.order_id.as_ref() == Some(&order.id);
                let present = Terms::of(drop, order);
                let known = self.new_rates.get(&order.id).unwrap_or(&billed[&order.id]);

                let rates = match step {
                    _ if earlier.place() != order.place() => known.at_place_of(&present),
                    Step::AfterSale { action: AfterSale::CorrectRates { .. }, .. } if is_meant => present,
                    Step::AfterSale { action: AfterSale::Swap { new_sku, .. }, .. }
                        if is_meant && earlier.units_of(new_sku) == 0 =>
                    {
                        known.with_item_of(&present, new_sku)
                    }
                    _ => continue,
                };
                self.new_rates.insert(order.id.clone(), rates);
            }
        }

        let mut members: BTreeMap<String, Vec<&OrderView>> = BTreeMap::new();
        for order in after.orders().filter(|order| order.status == OrderStatus::Confirmed && order.shipping.is_some()) {
            members.entry(order.ships_with.as_ref().unwrap_or(&order.id).clone()).or_default().push(order);
        }
        let parcels = members.into_iter().map(|(first, orders)| (first, self.parcel(billed, after, &orders))).collect();
        self.before = std::mem::replace(&mut self.after, parcels);
    }

    fn parcel(&self, billed: &BTreeMap<String, Terms>, view: &View, orders: &[&OrderView]) -> Parcel {
        let lines = orders.iter().flat_map(|order| &order.lines);
        // Free shipping counts the prices before a code.
        let kept: Vec<Line> = lines
            .map(|line| (line.sku.as_str(), line.units_left(), line.unit_price.amount * u64::from(line.units_left())))
            .collect();

        let rates_of = |order: &OrderView| self.new_rates.get(&order.id).unwrap_or(&billed[&order.id]);
        let rates = rates_of(orders[0]);
        let has_same_rates = orders.iter().all(|order| rates_of(order).ships_like(rates, &kept));
        let has_one_cart =
            has_same_rates && rates.has_postage() && !orders.iter().any(|order| order.has_waived_postage());

        Parcel {
            order_ids: orders.iter().map(|order| order.id.clone()).collect(),
            paid: orders.iter().map(|order| kept_postage(view, order)).sum(),
            one_cart: has_one_cart.then(|| bill::postage(rates, &kept)),
            rounding: orders.iter().map(|order| rounding(order)).sum(),
        }
    }
}

/// A reduction is shared among the rates of a bill, which the API does not show.
fn rounding(order: &OrderView) -> u64 {
    let [reduction, _] = order.moved_cents();
    let has_several_rates = order.bill.as_ref().is_some_and(|bill| bill.taxes.len() > 1);
    let added_tax = order.postage_with_tax() - order.postage();
    if reduction > 0 && has_several_rates { added_tax } else { added_tax.min(2) }
}

fn kept_postage(view: &View, order: &OrderView) -> u64 {
    let kept_with_tax = view.sale(&order.id).map_or(0, |sale| sale.refundable_shipping.amount);

    // Added tax that was never charged has come out of the postage as out of the prices.
    let [reduction, _] = order.moved_cents();
    let total = order.amount.amount.max(1);
    let whole = (order.postage_with_tax() * total / (total + reduction)).max(1);
    (2 * order.postage() * kept_with_tax + whole) / (2 * whole)
}
