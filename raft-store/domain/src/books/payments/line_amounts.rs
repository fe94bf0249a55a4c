//! Which units the money of refunds was for. Amounts are in minor units.

use super::line_units::{is_withdrawal_open, unrefunded_withdrawal};
use super::reductions::Reductions;
use super::refund::refundable;
use super::{Payment, Refund, Stage, refundable_shipping, table};
use crate::foundation::transaction::Tx;
use crate::selling::orders::{LineUnits, Order, Status};
use crate::{Entry, FatalError, Feature};

impl Refund {
    /// The part that returns an overpayment. A lost dispute can have reduced the amount since it was requested.
    pub fn overpaid_part(&self) -> u64 {
        self.overpaid.unwrap_or_default().min(self.amount)
    }

    /// The part that is neither shipping cost nor an overpayment.
    pub(super) fn units_part(&self) -> u64 {
        self.amount.saturating_sub(self.shipping_part() + self.overpaid_part())
    }

    /// The units for which it was requested. There are none if it is of an amount, or of all that was left.
    pub(super) fn named_units(&self, order: &Order) -> Vec<LineUnits> {
        match (&self.lines, self.units) {
            (Some(lines), _) => lines.clone(),
            (None, Some(units)) => vec![LineUnits { sku: order.sku.clone(), units }],
            (None, None) => Vec::new(),
        }
    }

    /// What the buyer has paid for the units that it names.
    pub(super) fn cost(&self, order: &Order) -> u64 {
        self.units_cost.unwrap_or_else(|| order.cost_of(&self.named_units(order)))
    }
}

/// Without the reductions of units that the order still has.
fn paid_back_for_units(order: &Order, payment: &Payment) -> u64 {
    let paid_back: u64 = payment.refunds.iter().map(Refund::units_part).sum();
    paid_back.saturating_sub(Reductions::after(order, &payment.refunds).of_units_left())
}

fn cost_of_given_up_units(order: &Order, payment: &Payment) -> u64 {
    payment.refunds.iter().map(|refund| refund.cost(order)).sum()
}

/// Whether the seller has chosen to return less than the price of the units that were given up.
pub(super) fn has_kept_money(order: &Order, payment: &Payment) -> bool {
    paid_back_for_units(order, payment) < cost_of_given_up_units(order, payment)
}

/// Notes which refunds came before a withdrawal notice. `order` is as it was before the notice. A notice that adds to
/// an open one keeps the count of that, so that money which has gone back in between is not paid again.
pub(crate) fn record_withdrawal(tx: &mut Tx, entry: &Entry, order: &Order) -> Result<(), FatalError> {
    if !tx.has(Feature::GivenUpUnits) {
        return Ok(());
    }
    let Some(before) = table::get(tx, order.id)?.filter(|payment| payment.stage == Stage::Charged) else {
        return Ok(());
    };
    let earlier = if is_withdrawal_open(order, &before) {
        refunds_before_withdrawal(order, &before)
    } else {
        before.refunds.len()
    };
    let payment = Payment { refunds_before_withdrawal: Some(earlier as u32), ..before.clone() };
    table::put(tx, entry, payment, Some(&before));
    Ok(())
}

fn refunds_before_withdrawal(order: &Order, payment: &Payment) -> usize {
    let is_earlier = |refund: &&Refund| order.withdrawn_at.is_none_or(|at| refund.requested_at < at);
    let stored = payment.refunds_before_withdrawal.map(|count| count as usize);
    stored.unwrap_or_else(|| payment.refunds.iter().take_while(is_earlier).count())
}

/// What has gone back for the withdrawn ones among these units: the refunds of mere amounts since the notice, as far as
/// no other units were settled with them. Earlier refunds had another reason.
pub(super) fn already_refunded(order: &Order, payment: &Payment, lines: &[LineUnits]) -> u64 {
    if !is_withdrawal_open(order, payment) {
        return 0;
    }
    let reductions = Reductions::after(order, &payment.refunds);
    let mut unused: u64 = 0;
    for refund in payment.refunds.iter().skip(refunds_before_withdrawal(order, payment)) {
        unused = match refund.units {
            None if refund.reduced_lines.is_some() => unused,
            None => unused + refund.units_part(),
            Some(_) => {
                let paid_back = refund.units_part() + reductions.counted(refund);
                unused.saturating_sub(refund.cost(order).saturating_sub(paid_back))
            }
        };
    }
    let Some(withdrawn) = unrefunded_withdrawal(order, Some(payment)) else {
        return unused.min(order.cost_of(lines));
    };
    let in_both = |named: &LineUnits| {
        let open = withdrawn.iter().find(|open| open.sku == named.sku)?;
        Some(LineUnits { sku: named.sku.clone(), units: named.units.min(open.units) })
    };
    unused.min(order.cost_of(&lines.iter().filter_map(in_both).collect::<Vec<_>>()))
}

/// Whether money has gone back for withdrawn units that the order still has.
pub(crate) fn has_paid_back_withdrawal(order: &Order, payment: &Payment) -> bool {
    let left: Vec<LineUnits> =
        order.lines().map(|line| LineUnits { sku: line.sku.to_owned(), units: line.units_left() }).collect();
    already_refunded(order, payment, &left) > 0
}

/// What the seller keeps of the amount of each line of a paid order, after completed and pending refunds. Like that
/// amount, it is without added tax.
///
/// A refund of a mere amount is shared by the units that remain, in proportion to their prices. What was kept of the
/// price of units that were given up stays with their lines, as reductions do.
pub fn kept_by_line(order: &Order, payment: &Payment) -> Vec<u64> {
    if order.status != Status::Confirmed || refundable(payment) == refundable_shipping(order, payment) {
        return order.lines().map(|_| 0).collect();
    }
    let remaining = Reductions::after(order, &payment.refunds).prices_left();
    let paid_back = paid_back_for_units(order, payment);
    let cost = cost_of_given_up_units(order, payment);
    if paid_back == cost {
        return remaining;
    }
    let with_tax = paid_back.abs_diff(cost);
    let difference = with_tax - order.added_tax_in(with_tax);
    if paid_back > cost {
        return shares(remaining.iter().sum::<u64>().saturating_sub(difference), &remaining);
    }
    let given_up: Vec<u64> = order.lines().map(|line| order.price_in_line(&line, line.refunded_units)).collect();
    let kept_back = shares(difference.min(given_up.iter().sum()), &given_up);
    remaining.iter().zip(kept_back).map(|(remaining, kept_back)| remaining + kept_back).collect()
}

/// Splits `total` in proportion to `weights`, whose sum it does not exceed. The parts add up exactly.
fn shares(total: u64, weights: &[u64]) -> Vec<u64> {
    let mut total_left = u128::from(total);
    let mut weight_left: u128 = weights.iter().copied().map(u128::from).sum();
    let share = |weight: &u64| {
        let part = (total_left * u128::from(*weight)).checked_div(weight_left).unwrap_or_default();
        total_left -= part;
        weight_left -= u128::from(*weight);
        part as u64
    };
    weights.iter().map(share).collect()
}
