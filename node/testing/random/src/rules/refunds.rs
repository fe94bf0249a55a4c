//! A refund gives back what the seller meant, and leaves the rest of the order alone.

use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;

use super::{Expectation, Finding, Moment, Rule};
use crate::actors::GOODWILL_CENTS;
use crate::steps::{AfterSale, Refund, Step};
use crate::view::OrderView;

pub const AMOUNT_IS_AS_MEANT: Expectation = Expectation("A refund has the price of what it is for");
pub const NOT_REFUNDED_TWICE: Expectation = Expectation("Withdrawn units that were paid back are not paid back again");
pub const REST_IS_STILL_OWED: Expectation = Expectation("Only a refund of everything ends an order");
pub const RESTOCK_IS_A_CHOICE: Expectation =
    Expectation("Refunded units go on sale again exactly if the seller says so");

pub const RULES: &[Rule] = &[amount_is_as_meant, rest_is_still_owed, restock_is_a_choice];

/// A refund that the shop has accepted.
struct Accepted<'a> {
    what: Refund,
    restock: bool,
    order: &'a OrderView,
    before: &'a Sale,
    after: &'a Sale,
}

impl<'a> Accepted<'a> {
    fn of(moment: &'a Moment) -> Option<Self> {
        let Step::AfterSale { action: AfterSale::Refund { what, restock }, .. } = *moment.step else { return None };
        let order = moment.order_before().filter(|_| moment.act.refusal.is_none())?;
        let before = moment.before.sale(&order.id)?;
        Some(Accepted { what, restock, order, before, after: moment.after.sale(&order.id)? })
    }

    /// The number of units that the seller has named.
    fn units(&self) -> u32 {
        match self.what {
            Refund::Everything => self.order.units_left(),
            Refund::OneUnit(_) => 1,
            Refund::WithdrawnUnits => self.before.withdrawn_lines.iter().flatten().map(|line| line.units).sum(),
            Refund::Shipping | Refund::Goodwill | Refund::WithdrawnAmount => 0,
        }
    }

    fn withdrawn_cents(&self) -> u64 {
        let lines = self.before.withdrawn_lines.iter().flatten();
        lines.map(|line| u64::from(line.units) * self.order.unit_cents(&line.sku)).sum()
    }
}

fn amount_is_as_meant(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(refund) = Accepted::of(moment) else { return };
    let order = refund.order;
    let left = refund.before.refundable.amount;
    let refunded = left - refund.after.refundable.amount;
    let shipping = refund.before.refundable_shipping.amount;
    // The last units take the shipping cost with them, unless they were shipped.
    let with_last_units = if refund.units() == order.units_left() && !order.is_delivered() { shipping } else { 0 };
    if refund.what == Refund::WithdrawnUnits && moment.memory.paid_back.contains(&order.id) {
        if refunded > with_last_units {
            findings.push(NOT_REFUNDED_TWICE.broken(format!("{order} gets another {refunded}")));
        }
        return;
    }
    let meant = match refund.what {
        Refund::Everything => left,
        Refund::OneUnit(sku) => order.unit_cents(sku) + with_last_units,
        Refund::Shipping => shipping,
        Refund::Goodwill => GOODWILL_CENTS,
        Refund::WithdrawnUnits => refund.withdrawn_cents() + with_last_units,
        Refund::WithdrawnAmount => refund.withdrawn_cents(),
    };
    // Earlier refunds by amount may have left less than the units cost.
    let left_for_units = left - shipping + with_last_units;
    let least = if refund.units() > 0 { meant.min(left_for_units) } else { meant };
    if !(least..=meant).contains(&refunded) {
        findings.push(AMOUNT_IS_AS_MEANT.broken(format!("{order} gets {refunded} back, not {meant}")));
    }
}

fn rest_is_still_owed(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(refund) = Accepted::of(moment) else { return };
    let order = refund.order;
    let is_by_amount = matches!(refund.what, Refund::Goodwill | Refund::WithdrawnAmount);
    let rest = order.units_left() - refund.units();
    if rest > 0 && !is_by_amount && !order.is_delivered() && refund.after.status != OrderStatus::Confirmed {
        let text = format!("{order} is {:?}, although {rest} units were not refunded", refund.after.status);
        findings.push(REST_IS_STILL_OWED.broken(text).for_order(&order.id));
    }
}

fn restock_is_a_choice(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(refund) = Accepted::of(moment).filter(|_| !moment.memory.is_gateway_stalled) else { return };
    let Step::AfterSale { order: which, .. } = moment.step else { return };
    // An offer that costs nothing is sold at once.
    if !moment.changes.offered.is_empty() && refund.order.lines.iter().any(|line| line.unit_price.amount == 0) {
        return;
    }
    let [before, after] = [moment.before, moment.after].map(|view| {
        let items = &view.drops[&which.drop].items;
        items.iter().map(|item| item.sold).sum::<u64>()
    });
    let meant = if refund.restock { refund.units() } else { 0 };
    if before != after + u64::from(meant) {
        let text =
            format!("The refund of {} restocks {} units, not {meant}", refund.order, before as i64 - after as i64);
        findings.push(RESTOCK_IS_A_CHOICE.broken(text).for_order(&refund.order.id));
    }
}
