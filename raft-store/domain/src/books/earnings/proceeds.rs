//! What one paid order is worth to its seller.

use super::{DayFigures, Totals, signed, version_6};
use crate::books::payments::{self, Dispute, Payment, Refund};
use crate::selling::drops::Drop;
use crate::selling::orders::Order;

/// An order that was charged in time.
#[derive(Clone, Copy)]
pub(crate) struct Proceeds<'a> {
    pub(super) drop: &'a Drop,
    pub(super) order: &'a Order,
    pub(super) payment: &'a Payment,
    /// Whether a refund that was paid in another way returns its share of the fee.
    pub(super) returns_fee_outside: bool,
}

/// The parts of [`Totals`] that depend on the order's rates.
pub(super) struct Split {
    pub shipping: u64,
    pub tax: u64,
    pub revenue: u64,
}

impl<'a> Proceeds<'a> {
    pub(crate) fn new(drop: &'a Drop, order: &'a Order, payment: &'a Payment) -> Self {
        // On the creator's own account only Stripe can return the fee, and it does not know of such a refund.
        Proceeds { drop, order, payment, returns_fee_outside: payment.account().is_none() }
    }

    /// The totals of the order if exactly these refunds are completed.
    pub(crate) fn totals_with(&self, refunds: &[&Refund]) -> Totals {
        let mut refunded = 0;
        let mut disputed = 0;
        let mut returning_fee = 0;
        for refund in refunds {
            if refund.is_by_bank() {
                disputed += refund.amount;
            } else {
                refunded += refund.amount;
            }
            if self.returns_fee_outside || !refund.is_paid_outside() {
                returning_fee += refund.amount_with_fee();
            }
        }

        let split = self.split(refunds);
        let mut totals = Totals {
            orders: 1,
            sales: signed(self.payment.amount.amount) - signed(split.shipping),
            shipping: signed(split.shipping),
            refunds: signed(refunded),
            disputes: signed(disputed),
            fee: signed(self.payment.fee()) - signed(self.payment.fee_for(returning_fee)),
            tax: signed(split.tax),
            paid_directly: 0,
            revenue: signed(split.revenue),
        };
        if !self.payment.is_collected() {
            totals.paid_directly = totals.net();
        }
        totals
    }

    fn split(&self, refunds: &[&Refund]) -> Split {
        if self.order.stored_bill.is_none() && refunds.iter().all(|refund| refund.rates.is_none()) {
            return version_6::split(self.drop, self.order, self.payment, refunds);
        }

        let bill = self.order.bill(self.drop);
        Split {
            shipping: bill.shipping_total(),
            tax: payments::kept_rates(&bill, refunds.iter().copied()).iter().map(|sum| sum.tax).sum(),
            revenue: payments::kept_revenue(&bill, refunds.iter().copied()),
        }
    }

    /// The figures of the days on which the order's money has moved, from their totals, oldest first.
    pub(crate) fn figures(&self, days: impl IntoIterator<Item = (u32, Totals)>) -> Vec<(u32, DayFigures)> {
        let moved = days.into_iter().filter(|(_, totals)| *totals != Totals::default());
        let mut days: Vec<_> =
            moved.map(|(day, totals)| (day, DayFigures { totals, ..DayFigures::default() })).collect();
        let net: i64 = days.iter().map(|(_, figures)| figures.totals.net()).sum();

        let payment = self.payment;
        if payment.is_collected()
            && let Some((_, first)) = days.first_mut()
        {
            first.collected_orders = 1;
            first.pending_refunds = signed(payment.refund_requested() - payment.refunded());
            if payment.dispute == Some(Dispute::Open) {
                first.open_disputes = signed(payment.charged() - payment.refund_requested());
            }

            let complete = |refund: &Refund| Refund { done_at: Some(refund.requested_at), ..refund.clone() };
            let completed: Vec<Refund> = payment.refunds.iter().map(complete).collect();
            let completed: Vec<&Refund> = completed.iter().collect();
            first.at_risk = net - (self.totals_with(&completed).net() - first.open_disputes);
        }
        days
    }
}
