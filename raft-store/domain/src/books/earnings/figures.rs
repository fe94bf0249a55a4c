//! What one order adds to its creator's totals and balance, by day.

use minicbor::{Decode, Encode};

use super::{Totals, signed};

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
