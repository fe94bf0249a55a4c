//! The earnings of a creator, from the sums of each day or month.

use std::collections::BTreeMap;
use std::ops::Range;

use super::{DayFigures, Funds, PayoutSummary, Totals, signed};

/// The earnings of a creator by day. Its size does not depend on the number of orders.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Books {
    days: BTreeMap<(u32, Funds), Totals>,
    /// Without payouts.
    balances: BTreeMap<Funds, Balance>,
    /// Orders at Stripe from before the shop recorded whether it uses live or test mode.
    pub orders_of_assumed_mode: u64,
}

/// What the operator has collected for a creator and paid out, over all time, in minor units. Sales that went to the
/// creator's own Stripe account, or were paid outside the shop, are not part of it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Balance {
    pub earned: i64,
    pub paid_out: i64,
    /// Refunds that were requested and are not completed.
    pub pending_refunds: i64,
    /// The part of disputed charges for which no refund was requested. A dispute may be about less.
    pub open_disputes: i64,
    /// By how much `earned` falls if those refunds complete and those disputes are lost.
    at_risk: i64,
}

impl Balance {
    /// Negative if refunds or disputes came after a payout.
    pub fn owed(&self) -> i64 {
        self.earned.saturating_sub(self.paid_out)
    }

    /// What is still owed if all pending refunds complete and all open disputes are lost.
    pub fn available(&self) -> i64 {
        self.owed().saturating_sub(self.at_risk)
    }
}

impl Books {
    /// The totals of a range of days. Funds without a movement in it are left out.
    pub fn totals(&self, days: Range<u32>) -> BTreeMap<Funds, Totals> {
        let mut sums: BTreeMap<Funds, Totals> = BTreeMap::new();
        for ((_, funds), totals) in self.days.iter().filter(|((day, _), _)| days.contains(day)) {
            *sums.entry(*funds).or_default() += *totals;
        }
        sums
    }

    /// The days with a movement, oldest first. A day is repeated for each of its funds.
    pub fn days(&self) -> impl DoubleEndedIterator<Item = u32> {
        self.days.keys().map(|(day, _)| *day)
    }

    /// The balances after these payouts.
    pub fn balances(&self, payouts: &PayoutSummary) -> BTreeMap<Funds, Balance> {
        let mut balances = self.balances.clone();
        for paid in payouts.paid_out.iter().filter(|paid| paid.amount > 0) {
            balances.entry(paid.funds).or_default().paid_out = signed(paid.amount);
        }
        balances
    }

    /// The totals of each day and funds with a movement, oldest first.
    pub fn by_day(&self) -> impl Iterator<Item = (u32, Funds, Totals)> {
        self.days.iter().map(|((day, funds), totals)| (*day, *funds, *totals))
    }

    /// `is_assumed`: whether it is only assumed that the money was real, or that it was not.
    pub(crate) fn add(&mut self, day: u32, funds: Funds, is_assumed: bool, figures: &DayFigures) {
        *self.days.entry((day, funds)).or_default() += figures.totals;
        self.orders_of_assumed_mode += if is_assumed { figures.totals.orders } else { 0 };
        let earned = figures.totals.net().saturating_sub(figures.totals.paid_directly);
        if figures.collected_orders > 0 || earned != 0 {
            let balance = self.balances.entry(funds).or_default();
            let add = |sum: &mut i64, more| *sum = sum.saturating_add(more);
            add(&mut balance.earned, earned);
            add(&mut balance.pending_refunds, figures.pending_refunds);
            add(&mut balance.open_disputes, figures.open_disputes);
            add(&mut balance.at_risk, figures.at_risk);
        }
    }
}
