//! The sums that earnings consist of.

use std::ops::AddAssign;

use minicbor::{Decode, Encode};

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
    /// The part of the net amount that went to the creator's own Stripe account, or was paid outside the shop.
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

    /// What was kept for shipping, without tax. With `revenue` and `tax` it makes up all that was kept before the fee.
    pub fn shipping_revenue(&self) -> i64 {
        self.net().saturating_add(self.fee).saturating_sub(self.tax).saturating_sub(self.revenue)
    }

    /// Adds `other`, or subtracts it if `sign` is -1. Saturating, since anybody can make up huge sales with test money.
    pub(crate) fn add_times(&mut self, other: &Totals, sign: i64) {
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

pub(crate) fn signed(amount: u64) -> i64 {
    i64::try_from(amount).unwrap_or(i64::MAX)
}
