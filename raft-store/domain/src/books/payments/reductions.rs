//! Money off the price of units that the buyer keeps, which counts if they are refunded later.
//!
//! The units of a line cannot be told apart, so the reduced ones are refunded first. Amounts are in minor units, with
//! added tax.

use std::collections::BTreeMap;

use super::Refund;
use crate::selling::orders::{Bill, LineUnits, Order};
use crate::values::money::{apportion, rounded_share};

/// What has come off a line, and is not yet counted towards refunded units.
#[derive(Default)]
struct Open {
    amount: u64,
    /// The units that share it.
    units: u32,
}

pub(super) struct Reductions<'a> {
    order: &'a Order,
    /// By sku.
    open: BTreeMap<String, Open>,
    /// By the number of a refund: its units, and what it has left out of their price.
    counted: BTreeMap<u32, Vec<(LineUnits, u64)>>,
}

impl<'a> Reductions<'a> {
    pub fn after(order: &'a Order, refunds: &[Refund]) -> Self {
        let mut reductions = Reductions { order, open: BTreeMap::new(), counted: BTreeMap::new() };
        for refund in refunds {
            if let Some(lines) = &refund.reduced_lines {
                reductions.reduce(lines, refund.units_part());
            } else if !reductions.open.is_empty() {
                reductions.count_towards(refund);
            }
        }
        reductions
    }

    fn reduce(&mut self, lines: &[LineUnits], amount: u64) {
        let costs: Vec<u64> = lines.iter().map(|named| self.cost(&named.sku, named.units)).collect();
        for (named, share) in lines.iter().zip(apportion(amount, &costs)) {
            let open = self.open.entry(named.sku.clone()).or_default();
            open.amount += share;
            open.units = open.units.max(named.units);
        }
    }

    /// If the seller has returned the full price, the reduction stays with the other units of the line.
    fn count_towards(&mut self, refund: &Refund) {
        let lines = refund.named_units(self.order);
        let shares: Vec<u64> = lines.iter().map(|named| self.share(&named.sku, named.units)).collect();
        let left_out = refund.cost(self.order).saturating_sub(refund.units_part());
        let amounts = apportion(left_out.min(shares.iter().sum()), &shares);

        for (named, amount) in lines.into_iter().zip(amounts) {
            let Some(open) = self.open.get_mut(&named.sku) else { continue };
            open.amount = open.amount.saturating_sub(amount);
            open.units = open.units.saturating_sub(named.units).max(1);
            self.counted.entry(refund.number).or_default().push((named, amount));
        }
    }

    fn cost(&self, sku: &str, units: u32) -> u64 {
        self.order.cost_of(&[LineUnits { sku: sku.to_owned(), units }])
    }

    /// What has come off these units of a line.
    fn share(&self, sku: &str, units: u32) -> u64 {
        let Some(open) = self.open.get(sku) else { return 0 };
        rounded_share(open.amount, units.into(), open.units.into()).min(self.cost(sku, units))
    }

    /// What has come off these units, as an amount that the gateway can move.
    pub fn of_units(&self, lines: &[LineUnits]) -> u64 {
        self.order.in_whole_steps(lines.iter().map(|named| self.share(&named.sku, named.units)).sum())
    }

    /// What has come off all the units that the order still has.
    pub fn of_units_left(&self) -> u64 {
        self.order.lines().map(|line| self.share(line.sku, line.units_left())).sum()
    }

    /// For each line, the reduced price of the units that are left, without added tax.
    pub fn prices_left(&self) -> Vec<u64> {
        let mut prices = Vec::new();
        for line in self.order.lines() {
            let mut price = self.order.price_in_line(&line, line.units_left());
            let share = self.share(line.sku, line.units_left());
            if share > 0 {
                price -= rounded_share(price, share, self.cost(line.sku, line.units_left()));
            }
            prices.push(price);
        }
        prices
    }

    /// The most that can still come off these units.
    pub fn limit(&self, lines: &[LineUnits]) -> u64 {
        let named = self.order.lines().filter(|line| line.units_in(lines) > 0);
        let whole_lines: Vec<LineUnits> =
            named.map(|line| LineUnits { sku: line.sku.to_owned(), units: line.units_left() }).collect();
        let left = self.order.cost_of(&whole_lines).saturating_sub(self.of_units(&whole_lines));
        self.order.cost_of(lines).min(left)
    }

    /// What a refund has left out of the price of its units because they were reduced.
    pub fn counted(&self, refund: &Refund) -> u64 {
        self.counted.get(&refund.number).into_iter().flatten().map(|(_, amount)| amount).sum()
    }

    /// The part of that which has one tax rate.
    pub fn counted_at_rate(&self, refund: &Refund, bill: &Bill, rate: u32) -> u64 {
        let mut sum = 0;
        for (named, amount) in self.counted.get(&refund.number).into_iter().flatten() {
            sum += self.order.cost_at_rate(bill, std::slice::from_ref(named), rate).min(*amount);
        }
        sum
    }
}
