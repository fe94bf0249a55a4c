//! The earnings of a creator, from the sums of each day or from all of the creator's orders.

use std::collections::BTreeMap;
use std::ops::Range;

use super::totals::signed;
use super::{DayFigures, Funds, PayoutSummary, Totals, figures_by_day};
use crate::drops::{self, Drop, Filter};
use crate::orders::{self, Order, Position};
use crate::payments::{self, StripeModes};
use crate::{AccountId, FatalError, View};

/// The earnings of a creator by UTC day. Its size does not depend on the number of orders.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Books {
    days: BTreeMap<(u32, Funds), Totals>,
    /// Without payouts.
    balances: BTreeMap<Funds, Balance>,
    /// Orders at Stripe from before the shop recorded whether it uses live or test mode.
    pub orders_of_assumed_mode: u64,
}

/// What the operator has collected for a creator and paid out, over all time, in minor units. Sales that went to the
/// creator's own Stripe account are not part of it.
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
    /// Reads all orders of a creator at once. A server uses [`OrderScan`], since applying entries waits for a read.
    pub fn of_creator(view: &dyn View, creator: AccountId) -> Result<Books, FatalError> {
        let mut scan = OrderScan::new(creator);
        while scan.read_more(view, 1_000)? {}
        Ok(scan.books)
    }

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

    fn add_order(
        &mut self,
        view: &dyn View,
        modes: &StripeModes,
        drop: &Drop,
        order: &Order,
    ) -> Result<(), FatalError> {
        let payment = if order.status.is_paid() { payments::get(view, order.id)? } else { None };
        let Some(payment) = payment else { return Ok(()) };
        let funds = Funds { currency: payment.amount.currency, livemode: modes.is_live(&payment) };
        for (day, figures) in figures_by_day(drop, order, &payment, &payments::history(view, order.id)?) {
            self.add(day, funds, modes.is_assumed(&payment), &figures);
        }
        Ok(())
    }
}

/// Reads the orders of a creator in steps, each of which may see a newer state. An order is read together with its
/// payment, once.
#[derive(Debug)]
pub struct OrderScan {
    creator: AccountId,
    /// The drop that was read last, with the position of its last order unless it is finished.
    progress: Option<(Drop, Option<Position>)>,
    pub books: Books,
}

impl OrderScan {
    pub fn new(creator: AccountId) -> Self {
        OrderScan { creator, progress: None, books: Books::default() }
    }

    /// Adds at most `limit` orders and drops to the books. Returns whether there may be more.
    pub fn read_more(&mut self, view: &dyn View, mut limit: usize) -> Result<bool, FatalError> {
        let modes = StripeModes::read(view)?;
        while limit > 0 {
            match &mut self.progress {
                Some((drop, position @ Some(_))) => {
                    let found = orders::of_drop(view, drop.id, *position, limit)?;
                    for (_, order) in &found {
                        self.books.add_order(view, &modes, drop, order)?;
                    }
                    *position = found.last().filter(|_| found.len() == limit).map(|(last, _)| *last);
                    limit -= found.len();
                }
                finished => {
                    let filter = Filter { creator: Some(self.creator), ..Filter::default() };
                    let before = finished.as_ref().map(|(drop, _)| drop.id);
                    let Some(drop) = drops::list(view, filter, before, 1)?.pop() else { return Ok(false) };
                    // A giveaway can have a million orders, and none of them matters here.
                    let has_revenue = orders::stats(view, drop.id)?.revenue > 0;
                    *finished = Some((drop, has_revenue.then_some((u64::MAX, u32::MAX))));
                    limit -= 1;
                }
            }
        }
        Ok(true)
    }
}
