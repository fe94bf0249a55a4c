//! What one order adds to its creator's totals and balance, by day.

use minicbor::{Decode, Encode};

use super::Totals;
use super::totals::{Sale, signed};
use crate::drops::Drop;
use crate::orders::Order;
use crate::payments::{Dispute, Payment, PaymentHistory, Refund};

/// The money of one day, in minor units. What is still open counts on the day of its charge.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct DayFigures {
    #[n(0)]
    pub totals: Totals,
    /// The number of orders whose money the operator has collected. The other fields are only about those.
    #[n(1)]
    pub collected_orders: u64,
    #[n(2)]
    pub pending_refunds: i64,
    #[n(3)]
    pub open_disputes: i64,
    /// By how much the net amount falls if those refunds complete and those disputes are lost.
    #[n(4)]
    pub at_risk: i64,
}

impl DayFigures {
    /// Adds `other`, or subtracts it if `sign` is -1.
    pub(crate) fn add(&mut self, other: &DayFigures, sign: i64) {
        self.totals.add_times(&other.totals, sign);
        self.collected_orders = self.collected_orders.saturating_add_signed(sign * signed(other.collected_orders));
        self.pending_refunds = self.pending_refunds.saturating_add(sign * other.pending_refunds);
        self.open_disputes = self.open_disputes.saturating_add(sign * other.open_disputes);
        self.at_risk = self.at_risk.saturating_add(sign * other.at_risk);
    }
}

/// The days on which the money of an order has moved, oldest first. There are none for a free order, and none for a
/// late charge: its buyer got no units, and gets all of the money back.
pub fn figures_by_day(
    drop: &Drop,
    order: &Order,
    payment: &Payment,
    history: &PaymentHistory,
) -> Vec<(u32, DayFigures)> {
    if !order.status.is_paid() || payment.charged() == 0 || payment.cancel_reason.is_some() {
        return Vec::new();
    }
    let sale = Sale { order, payment, history, tax_rate: tax_rate(drop, order).unwrap_or_default() };
    let moved = sale.totals_by_day().into_iter().filter(|(_, totals)| *totals != Totals::default());
    let mut days: Vec<_> = moved.map(|(day, totals)| (day, DayFigures { totals, ..DayFigures::default() })).collect();
    let net: i64 = days.iter().map(|(_, figures)| figures.totals.net()).sum();
    if let Some((_, charged)) = days.first_mut().filter(|_| payment.account().is_none()) {
        let is_disputed = payment.dispute == Some(Dispute::Open);
        let complete = |refund: &Refund| Refund { done_at: Some(refund.requested_at), ..refund.clone() };
        let completed: Vec<Refund> = payment.refunds.iter().map(complete).collect();
        charged.collected_orders = 1;
        charged.pending_refunds = signed(payment.refund_requested() - payment.refunded());
        charged.open_disputes = if is_disputed { signed(payment.charged() - payment.refund_requested()) } else { 0 };
        charged.at_risk = net - (sale.totals_with(completed.iter()).net() - charged.open_disputes);
    }
    days
}

/// The rate that the seller has set for an order, in thousandths of a percent.
pub fn tax_rate(drop: &Drop, order: &Order) -> Option<u32> {
    drop.terms.as_ref()?.tax_rate(order.location())
}
