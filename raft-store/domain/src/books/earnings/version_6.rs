//! The earnings of orders that have no bill, or are not in the journal yet.

use std::collections::BTreeSet;

use super::proceeds::Split;
use super::{DayFigures, Proceeds, Totals};
use crate::books::payments::{Payment, PaymentHistory, Refund};
use crate::selling::drops::Drop;
use crate::selling::orders::Order;

/// The UTC days on which the money of an order has moved, oldest first.
///
/// Fee and tax are rounded once, of all that was refunded up to a day. So the days add up to what the receipt and the
/// gateway have, and a later refund changes no earlier day.
pub(crate) fn figures_by_day(
    drop: &Drop,
    order: &Order,
    payment: &Payment,
    history: &PaymentHistory,
) -> Vec<(u32, DayFigures)> {
    // A late charge has none: its buyer got no units, and gets all of the money back.
    if !order.status.is_paid() || payment.charged() == 0 || payment.cancel_reason.is_some() {
        return Vec::new();
    }

    // Each refund counts from the day on which it was completed until the day on which it failed.
    let failed = history.failed_refunds.iter().map(|failed| (&failed.refund, failed.failed_at.day()));
    let current = payment.refunds.iter().map(|refund| (refund, u32::MAX));
    let periods: Vec<_> =
        failed.chain(current).filter_map(|(refund, end)| Some((refund, refund.done_at?.day()..end))).collect();

    let mut days: BTreeSet<u32> = periods.iter().flat_map(|(_, period)| [period.start, period.end]).collect();
    days.insert(history.charged_at.unwrap_or(payment.started_at).day());
    days.remove(&u32::MAX);

    let proceeds = Proceeds { drop, order, payment, returns_fee_outside: true };
    let mut before = Totals::default();
    let mut changes = Vec::new();
    for day in days {
        let completed: Vec<&Refund> =
            periods.iter().filter(|(_, period)| period.contains(&day)).map(|(refund, _)| *refund).collect();
        let after = proceeds.totals_with(&completed);

        let mut change = after;
        change.add_times(&before, -1);
        changes.push((day, change));
        before = after;
    }
    proceeds.figures(changes)
}

pub(super) fn split(drop: &Drop, order: &Order, payment: &Payment, refunds: &[&Refund]) -> Split {
    let kept = payment.amount.amount.saturating_sub(refunds.iter().map(|refund| refund.amount).sum());
    let rate = drop.uncorrected_terms().and_then(|terms| terms.tax_rate(order.location())).unwrap_or_default();
    let postage = order.shipping.as_ref().map_or(0, |shipping| shipping.postage);
    let shipping = order.with_added_tax(postage);
    let kept_shipping = shipping.saturating_sub(refunds.iter().map(|refund| refund.shipping_part()).sum());
    let tax = order.tax_in(kept, rate);

    let revenue = if order.added_tax_rate.is_some() {
        (kept - tax).saturating_sub(order.postage_in(kept_shipping))
    } else {
        let units = kept.saturating_sub(kept_shipping);
        units - order.tax_in(units, rate)
    };
    Split { shipping, tax, revenue }
}
