//! Which net amount and which tax a refund returns at each rate. Amounts are in minor units.
//!
//! A refund is taken out of what the other refunds have left of the bill, so all of them together return exactly the bill.
//! It stores the result since state version 7. Earlier refunds belong to bills with one rate, where the amount says it all.

use super::rebill::overpayment_left;
use super::reductions::Reductions;
use super::{Payment, Refund, kept_postage};
use crate::foundation::transaction::Tx;
use crate::selling::drops;
use crate::selling::orders::{self, Bill, LineUnits, Order, RateSum};
use crate::values::money::{apportion, rounded_share};
use crate::{FatalError, Feature};

/// What a refund returns at each rate, highest first. The sums add up to its amount.
pub fn refund_rates(bill: &Bill, payment: &Payment, refund: &Refund) -> Vec<RateSum> {
    if let Some(rates) = &refund.rates {
        return rates.clone();
    }

    let earlier = payment.refunds.iter().filter(|other| other.number < refund.number);
    let remainder = Remainder::after(bill, earlier);
    without_empty(remainder.with_tax(&apportion(refund.amount, &remainder.gross())))
}

/// What the seller keeps at each rate after these refunds, highest first.
pub fn kept_rates<'a>(bill: &Bill, refunds: impl IntoIterator<Item = &'a Refund>) -> Vec<RateSum> {
    without_empty(Remainder::after(bill, refunds).left)
}

/// What the seller keeps for the units after these refunds, without shipping and tax.
pub fn kept_revenue<'a>(bill: &Bill, refunds: impl IntoIterator<Item = &'a Refund>) -> u64 {
    let remainder = Remainder::after(bill, refunds);
    let shipping = remainder.shipping_by_rate(remainder.shipping);
    let overpaid = remainder.untaxed(remainder.overpaid);

    let mut revenue = 0;
    for (index, left) in remainder.left.iter().enumerate() {
        if bill.terms.adds_tax {
            let charge = bill.shipping.iter().find(|charge| charge.rate == left.rate);
            let postage = charge.map_or(0, |charge| {
                rounded_share(bill.gross(charge) - charge.tax, shipping[index], bill.gross(charge))
            });
            revenue += left.net.saturating_sub(postage + overpaid[index]);
        } else {
            let units = left.gross().saturating_sub(shipping[index] + overpaid[index]);
            revenue += units - bill.tax_in(&remainder.billed[index], units);
        }
    }
    revenue
}

/// Gives their rates to the refunds after the first `known`, and to those whose amount has changed. The caller stores the
/// payment.
pub(super) fn record_rates(tx: &mut Tx, order: &Order, payment: &mut Payment, known: usize) -> Result<(), FatalError> {
    if !tx.has(Feature::Bills) {
        return Ok(());
    }

    // A mere amount first returns what a move has left the seller of an overpayment.
    let overpaid = overpayment_left(order, payment);
    if let Some(refund) = payment.refunds.get_mut(known)
        && refund.units.is_none()
        && refund.reduced_lines.is_none()
    {
        refund.overpaid = Some(refund.overpaid_part() + refund.units_part().min(overpaid));
    }

    let drop = drops::get_cached(tx, order.drop_id)?;
    let drop = drop.ok_or_else(|| FatalError::new("refunding an order", format!("{} has no drop", order.id)))?;
    assign_rates(order, &order.bill(&drop), &mut payment.refunds, known);
    orders::set_postage_paid(tx, order, kept_postage(order, payment))
}

pub(super) fn assign_rates(order: &Order, bill: &Bill, refunds: &mut [Refund], known: usize) {
    let is_current = |refund: &Refund| {
        let stored = refund.rates.as_ref().map(|rates| rates.iter().map(RateSum::gross).sum::<u64>());
        refund.number as usize <= known && stored.is_none_or(|amount| amount == refund.amount)
    };

    let mut remainder = Remainder::after(bill, refunds.iter().filter(|refund| is_current(refund)));
    // What a refund has returned of an overpayment is set aside first, so that no other refund takes it.
    let outdated = refunds.iter().filter(|refund| !is_current(refund));
    let mut promised: u64 = outdated.map(Refund::overpaid_part).sum();

    let reductions = Reductions::after(order, refunds);
    let mut held: Vec<_> =
        order.lines().map(|line| LineUnits { sku: line.sku.to_owned(), units: line.quantity }).collect();
    for refund in refunds {
        for line in &mut held {
            line.units = line.units.saturating_sub(refund.units_of(order, &line.sku));
        }
        if !is_current(refund) {
            promised -= refund.overpaid_part();
            remainder.assign(order, refund, &reductions, &held, promised);
        }
    }
}

fn without_empty(mut sums: Vec<RateSum>) -> Vec<RateSum> {
    sums.retain(|sum| sum.gross() > 0);
    sums
}

/// What some refunds leave of a bill. All lists have one entry for each of its rates.
struct Remainder<'a> {
    bill: &'a Bill,
    billed: Vec<RateSum>,
    left: Vec<RateSum>,
    /// The part of `left` that was paid for shipping.
    shipping: u64,
    /// The part of `left` that was paid too much.
    overpaid: u64,
}

impl<'a> Remainder<'a> {
    fn after<'r>(bill: &'a Bill, refunds: impl IntoIterator<Item = &'r Refund>) -> Self {
        let refunds: Vec<&Refund> = refunds.into_iter().collect();
        let billed = bill.rates();
        let mut remainder =
            Remainder { bill, left: billed.clone(), billed, shipping: bill.shipping_total(), overpaid: bill.overpaid };

        // Refunds from before state version 7 are rounded together, as their receipts always were.
        let without_rates = refunds.iter().filter(|refund| refund.rates.is_none()).map(|refund| refund.amount).sum();
        let together = remainder.with_tax(&apportion(without_rates, &remainder.gross()));
        remainder.subtract_rates(&together);

        for refund in refunds {
            remainder.subtract(refund);
        }
        remainder
    }

    fn subtract(&mut self, refund: &Refund) {
        self.subtract_rates(refund.rates.as_deref().unwrap_or_default());
        self.shipping = self.shipping.saturating_sub(refund.shipping_part());
        self.overpaid = self.overpaid.saturating_sub(refund.overpaid_part());
    }

    fn subtract_rates(&mut self, returned: &[RateSum]) {
        for left in &mut self.left {
            if let Some(sum) = returned.iter().find(|sum| sum.rate == left.rate) {
                left.net = left.net.saturating_sub(sum.net);
                left.tax = left.tax.saturating_sub(sum.tax);
            }
        }
    }

    /// Takes a refund out. Shipping and units go back at their own rates. Any further amount comes from what was kept for
    /// units that were given up, then from the units that are still `held`, then from an overpayment that is not `promised` to
    /// other refunds, and last from shipping.
    fn assign(
        &mut self,
        order: &Order,
        refund: &mut Refund,
        reductions: &Reductions,
        held: &[LineUnits],
        promised: u64,
    ) {
        let overpaid_part = refund.overpaid_part();
        let available = minus(&self.gross(), &self.untaxed(self.overpaid));
        let mut open = refund.amount - overpaid_part;

        let kept_shipping = self.shipping_by_rate(self.shipping.saturating_sub(refund.shipping_part()));
        let shipping = minus(&self.shipping_by_rate(self.shipping), &kept_shipping);
        let available = take(&mut open, &available, &shipping);

        let units = refund.reduced_lines.clone().unwrap_or_else(|| refund.named_units(order));
        let mut cost = minus(&available, &kept_shipping);
        for (cost, sum) in cost.iter_mut().zip(&self.billed) {
            let reduction = reductions.counted_at_rate(refund, self.bill, sum.rate);
            *cost = order.cost_at_rate(self.bill, &units, sum.rate).saturating_sub(reduction).min(*cost);
        }
        let available = take(&mut open, &available, &cost);

        let cost_of_held: Vec<u64> =
            self.billed.iter().map(|sum| order.cost_at_rate(self.bill, held, sum.rate)).collect();
        let kept_back = minus(&minus(&available, &kept_shipping), &cost_of_held);
        let available = take(&mut open, &available, &kept_back);
        let available = take(&mut open, &available, &minus(&available, &kept_shipping));

        let further_overpaid = open.min(self.overpaid.saturating_sub(promised + overpaid_part));
        open -= further_overpaid;
        let available = take(&mut open, &available, &available);

        let overpaid = overpaid_part + further_overpaid;
        let kept_overpaid = self.untaxed(self.overpaid.saturating_sub(overpaid));
        let returned = minus(&minus(&self.gross(), &available), &kept_overpaid);
        refund.rates = Some(without_empty(self.with_tax(&returned)));
        refund.overpaid = if overpaid > 0 { Some(overpaid) } else { None };
        self.subtract(refund);
    }

    /// Divides the amount that goes back at each rate, so that the seller is left with the tax in what she keeps.
    fn with_tax(&self, returned: &[u64]) -> Vec<RateSum> {
        let mut sums = Vec::new();
        for ((left, billed), gross) in self.left.iter().zip(&self.billed).zip(returned) {
            let gross = left.gross().min(*gross);
            let kept_tax = self.bill.tax_in(billed, left.gross() - gross);
            let tax = left.tax.saturating_sub(kept_tax).clamp(gross.saturating_sub(left.net), gross);
            sums.push(RateSum { rate: left.rate, net: gross - tax, tax });
        }
        sums
    }

    fn gross(&self) -> Vec<u64> {
        self.left.iter().map(RateSum::gross).collect()
    }

    /// Shares a part of the shipping cost among the rates, as the bill shares all of it.
    fn shipping_by_rate(&self, amount: u64) -> Vec<u64> {
        let mut weights = Vec::new();
        for sum in &self.billed {
            let charge = self.bill.shipping.iter().find(|charge| charge.rate == sum.rate);
            weights.push(charge.map_or(0, |charge| self.bill.gross(charge)));
        }
        apportion(amount, &weights)
    }

    /// An amount at the rate of 0, and nothing at the others.
    fn untaxed(&self, amount: u64) -> Vec<u64> {
        self.billed.iter().map(|sum| if sum.rate == 0 { amount } else { 0 }).collect()
    }
}

/// Covers as much of `open` as it can from `part` of what is available, in proportion. Returns what is available then.
fn take(open: &mut u64, available: &[u64], part: &[u64]) -> Vec<u64> {
    let part: Vec<u64> = part.iter().zip(available).map(|(part, available)| u64::min(*part, *available)).collect();
    let taken = u64::min(*open, part.iter().sum());
    *open -= taken;
    minus(available, &apportion(taken, &part))
}

fn minus(amounts: &[u64], less: &[u64]) -> Vec<u64> {
    amounts.iter().zip(less).map(|(amount, less)| amount.saturating_sub(*less)).collect()
}

#[cfg(test)]
mod tests;
