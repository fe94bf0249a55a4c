//! What one paid order adds to its creator's earnings, and on which days.

use std::ops::AddAssign;

use minicbor::{Decode, Encode};

use crate::Timestamp;
use crate::orders::Order;
use crate::payments::{Payment, PaymentHistory, Refund};

/// Sums of a period, in minor units. Those that a failed refund or a returned fee reduces can be negative.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct Totals {
    /// The number of orders that were paid.
    #[n(0)]
    pub orders: u64,
    /// Without shipping. Like `shipping`, it has the tax in it, whether that was included or added.
    #[n(1)]
    pub sales: i64,
    #[n(2)]
    pub shipping: i64,
    /// Completed refunds, less those that have failed since.
    #[n(3)]
    pub refunds: i64,
    /// What banks have returned to buyers after lost disputes.
    #[n(4)]
    pub disputes: i64,
    /// The platform's fee, less what refunds have returned of it.
    #[n(5)]
    pub fee: i64,
    /// The tax that is included in sales and shipping, less the tax in refunds and disputes.
    #[n(6)]
    pub tax: i64,
    /// The part of the net amount that went to the creator's own Stripe account.
    #[n(7)]
    pub paid_directly: i64,
    /// What was kept for the units, without tax. Refunds by amount reduce it before they reduce the shipping cost.
    #[n(8)]
    pub revenue: i64,
}

impl Totals {
    /// What remains for the creator, including tax.
    pub fn net(&self) -> i64 {
        let costs = self.refunds.saturating_add(self.disputes).saturating_add(self.fee);
        self.sales.saturating_add(self.shipping).saturating_sub(costs)
    }

    /// Adds `other`, or subtracts it if `sign` is -1. Saturating, since anybody can make up huge sales with test money.
    pub(super) fn add_times(&mut self, other: &Totals, sign: i64) {
        let add = |sum: &mut i64, more: i64| *sum = sum.saturating_add(more.saturating_mul(sign));
        self.orders = self.orders.saturating_add_signed(sign * signed(other.orders));
        add(&mut self.sales, other.sales);
        add(&mut self.shipping, other.shipping);
        add(&mut self.refunds, other.refunds);
        add(&mut self.disputes, other.disputes);
        add(&mut self.fee, other.fee);
        add(&mut self.tax, other.tax);
        add(&mut self.paid_directly, other.paid_directly);
        add(&mut self.revenue, other.revenue);
    }
}

impl AddAssign for Totals {
    fn add_assign(&mut self, more: Totals) {
        self.add_times(&more, 1);
    }
}

pub(super) fn signed(amount: u64) -> i64 {
    i64::try_from(amount).unwrap_or(i64::MAX)
}

/// An order that was charged in time.
pub(super) struct Sale<'a> {
    pub order: &'a Order,
    pub payment: &'a Payment,
    pub history: &'a PaymentHistory,
    /// In thousandths of a percent.
    pub tax_rate: u32,
}

impl Sale<'_> {
    /// The charge, and each refund that was completed or has failed since, with their days.
    ///
    /// Fee and tax are rounded once, of all that was refunded up to a day. So the days add up to what the receipt and the
    /// gateway have, and a later refund changes no earlier day.
    pub fn totals_by_day(&self) -> Vec<(u32, Totals)> {
        let charged_on = self.history.charged_at.unwrap_or(self.payment.started_at).day();
        let mut days: Vec<u32> = self.refund_periods().flat_map(|(_, from, to)| [from, to]).collect();
        days.push(charged_on);
        days.retain(|day| *day != u32::MAX);
        days.sort_unstable();
        days.dedup();
        let mut before = Totals::default();
        let change_on = |day| {
            let is_completed = |(_, from, to): &(&Refund, u32, u32)| (*from..*to).contains(&day);
            let after = self.totals_with(self.refund_periods().filter(is_completed).map(|(refund, ..)| refund));
            let mut change = after;
            change.add_times(&std::mem::replace(&mut before, after), -1);
            (day, change)
        };
        days.into_iter().map(change_on).collect()
    }

    /// Each refund with the day on which it was completed, and the day on which it failed or `u32::MAX`.
    fn refund_periods(&self) -> impl Iterator<Item = (&Refund, u32, u32)> {
        let failed = self.history.failed_refunds.iter().map(|failed| (&failed.refund, failed.failed_at.day()));
        let current = self.payment.refunds.iter().map(|refund| (refund, u32::MAX));
        failed.chain(current).filter_map(|(refund, to)| Some((refund, refund.done_at.map(Timestamp::day)?, to)))
    }

    /// The totals of the order if exactly these refunds are completed.
    pub fn totals_with<'r>(&self, refunds: impl Iterator<Item = &'r Refund>) -> Totals {
        let (mut refunded, mut disputed, mut returning_fee, mut refunded_shipping) = (0, 0, 0, 0);
        for refund in refunds {
            *(if refund.is_by_bank() { &mut disputed } else { &mut refunded }) += refund.amount;
            returning_fee += refund.amount_with_fee();
            refunded_shipping += refund.shipping_part();
        }
        let charged = self.payment.amount;
        let postage = self.order.shipping.as_ref().map_or(0, |shipping| shipping.postage);
        let shipping = self.order.with_added_tax(postage);
        let kept = charged.amount.saturating_sub(refunded + disputed);
        let kept_shipping = shipping.saturating_sub(refunded_shipping);
        let tax = self.order.tax_in(kept, self.tax_rate);
        let revenue = if self.order.added_tax_rate.is_some() {
            (kept - tax).saturating_sub(self.order.postage_in(kept_shipping))
        } else {
            let units = kept.saturating_sub(kept_shipping);
            units - self.order.tax_in(units, self.tax_rate)
        };
        let totals = Totals {
            orders: 1,
            sales: signed(charged.amount) - signed(shipping),
            shipping: signed(shipping),
            refunds: signed(refunded),
            disputes: signed(disputed),
            fee: signed(self.payment.fee()) - signed(self.payment.fee_for(returning_fee)),
            tax: signed(tax),
            paid_directly: 0,
            revenue: signed(revenue),
        };
        Totals { paid_directly: if self.payment.account().is_some() { totals.net() } else { 0 }, ..totals }
    }
}
