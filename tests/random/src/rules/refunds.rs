//! A refund gives back what the seller meant, and leaves the rest of the order alone.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::lines::OrderLine;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::{Fulfillment, Sale, SalesSummary};

use super::{Expectation, Finding, Moment, Rule};
use crate::actors::GOODWILL_CENTS;
use crate::bill;
use crate::steps::{AfterSale, Manage, Refund, Step};
use crate::view::{OrderView, price_in};

pub const AMOUNT_IS_AS_MEANT: Expectation = Expectation("A refund has the price of what it is for");
pub const NOT_REFUNDED_TWICE: Expectation = Expectation("Withdrawn units that were paid back are not paid back again");
pub const REST_IS_STILL_OWED: Expectation = Expectation("Only a refund of everything ends an order");
pub const RESTOCK_IS_A_CHOICE: Expectation =
    Expectation("Refunded units go on sale again exactly if the seller says so");

pub const UNITS_ADD_UP: Expectation = Expectation("Each ordered unit is to deliver, delivered or given up");
pub const ITEM_SALES_AGREE: Expectation = Expectation("The sales by item are the sums of the lines of the orders");
pub const ITEM_IS_REFUNDED: Expectation = Expectation("Refunding an item takes it from all orders, and nothing else");

pub const RULES: &[Rule] =
    &[amount_is_as_meant, rest_is_still_owed, restock_is_a_choice, units_add_up, item_sales_agree, item_is_refunded];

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
            Refund::OneUnit(_) | Refund::UnitAndShare(_) | Refund::UnitWithoutMoney(_) => 1,
            Refund::WithdrawnUnits => self.before.withdrawn_lines.iter().flatten().map(|line| line.units).sum(),
            Refund::Shipping
            | Refund::ThirdOfShipping
            | Refund::MoneyOff(_)
            | Refund::Goodwill
            | Refund::WithdrawnAmount => 0,
        }
    }

    /// Whether it has the last units of the order, or the last ones that need shipping.
    fn has_last_units(&self) -> bool {
        let needs_parcel = |sale: &Sale| sale.lines.iter().any(|line| !line.no_shipping && line.units_left() > 0);
        self.units() == self.order.units_left() || needs_parcel(self.before) && !needs_parcel(self.after)
    }

    /// The least and the most that has come off its units. The first unit to leave a line is the reduced one.
    fn money_off(&self, moment: &Moment) -> (u64, u64) {
        let mut least = 0;
        let mut most = 0;
        for reduced in moment.memory.reduced_lines.get(&self.order.id).into_iter().flatten() {
            let is_named = match self.what {
                Refund::OneUnit(sku) | Refund::UnitAndShare(sku) => reduced.sku == sku,
                _ => self.before.withdrawn_lines.iter().flatten().any(|line| line.sku == reduced.sku),
            };
            let has_same_units = self.order.units_of(&reduced.sku) == reduced.quantity
                && self.order.units_left_of(&reduced.sku) == reduced.units_left();
            if is_named {
                most += GOODWILL_CENTS;
            }
            if is_named && has_same_units {
                least += GOODWILL_CENTS;
            }
        }
        (least, most)
    }

    fn withdrawn_cents(&self) -> u64 {
        let lines = self.before.withdrawn_lines.iter().flatten();
        self.order.cost_of(lines.map(|line| (line.sku.as_str(), line.units)))
    }
}

fn amount_is_as_meant(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(refund) = Accepted::of(moment) else { return };
    let order = refund.order;
    let Accepted { before, after, .. } = refund;
    let left = before.refundable.amount;
    let refunded = left - after.refundable.amount;
    let shipping = before.refundable_shipping.amount;
    // Each refund rounds the tax anew.
    let adds_tax = order.bill.as_ref().is_some_and(|bill| bill.tax_added && bill.tax.amount > 0);
    // The same holds for a unit's share of the discount.
    let roundings = u64::from(adds_tax) + u64::from(order.discount_cents() > 0);
    let rounding = roundings * before.timeline.len() as u64;
    // After a move, units have cost less by what the seller bears, and the last ones return what was paid too much.
    let [reduction, overpaid] = order.moved_cents();
    let highest_rate = order.lines.iter().map(|line| order.rate_of(&line.sku)).max().unwrap_or(0);
    let borne = reduction + bill::added_tax(highest_rate, reduction);
    // The last units take the shipping cost with them, unless they were shipped or another order needs it.
    let with_last_units = if refund.has_last_units() && before.shipments.is_empty() { shipping } else { 0 };
    // A sale lists only the paid orders of its parcel, but one that is being paid has its shipping cost fixed too.
    let is_joining =
        |other: &OrderView| other.status == OrderStatus::Paying && other.ships_with.as_ref() == Some(&order.id);
    let shares_parcel = !before.same_parcel.is_empty() || moment.before.orders().any(is_joining);
    let others_may_need = if shares_parcel { with_last_units } else { 0 };
    if refund.what == Refund::WithdrawnUnits && moment.memory.paid_back.contains(&order.id) {
        if refunded > with_last_units + overpaid + rounding {
            findings.push(NOT_REFUNDED_TWICE.broken(format!("{order} gets another {refunded}")));
        }
        return;
    }
    let (least_off, most_off) = refund.money_off(moment);
    // Earlier refunds by amount may have left less than the units cost, or may count towards withdrawn ones.
    let of_units = |price: u64, most_shipping: u64| {
        let may_be_paid = moment.memory.refunded_since_withdrawal.contains(&order.id);
        let least = if may_be_paid { 0 } else { price.saturating_sub(borne + most_off).min(left - shipping) };
        (least + with_last_units - others_may_need).saturating_sub(rounding)
            ..=price.saturating_sub(least_off) + most_shipping + overpaid + rounding
    };
    let unit = |sku| order.cost_of([(sku, 1)]);
    let exactly = |cents: u64| cents..=cents;
    let meant = match refund.what {
        Refund::Everything => left - others_may_need..=left,
        Refund::OneUnit(sku) => of_units(unit(sku), with_last_units),
        Refund::UnitAndShare(sku) => of_units(unit(sku), shipping),
        Refund::UnitWithoutMoney(_) => exactly(0),
        Refund::Shipping => exactly(shipping),
        Refund::ThirdOfShipping => exactly(shipping.div_ceil(3)),
        Refund::Goodwill | Refund::MoneyOff(_) => exactly(GOODWILL_CENTS),
        Refund::WithdrawnUnits => of_units(refund.withdrawn_cents(), with_last_units),
        Refund::WithdrawnAmount => exactly(refund.withdrawn_cents()),
    };
    if !meant.contains(&refunded) {
        findings.push(AMOUNT_IS_AS_MEANT.broken(format!("{order} gets {refunded} back, not {meant:?}")));
    }
}

/// An amount that is all the money counts as a refund of everything, unless only free units are owed.
fn rest_is_still_owed(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(refund) = Accepted::of(moment) else { return };
    let order = refund.order;
    let is_by_amount = matches!(refund.what, Refund::Goodwill | Refund::WithdrawnAmount);
    let has_ended = refund.after.status != OrderStatus::Confirmed;
    let was_only_free = order.lines.iter().all(|line| price_in(line, line.units_left()) == 0);
    let must_stay =
        was_only_free && order.withdrawn_at.is_none() && order.lines.iter().any(|line| line.owed_units > Some(0));
    if is_by_amount && refund.after.refundable.amount == 0 && has_ended && !must_stay {
        return;
    }
    let rest = order.units_left() - refund.units();
    let kept: u32 = refund.after.lines.iter().map(OrderLine::units_left).sum();
    let should_end = rest == 0 && refund.after.refundable.amount == 0;
    if kept != rest || should_end == (refund.after.status == OrderStatus::Confirmed) {
        let text = format!("{order} is {:?} with {kept} units, and {rest} were not refunded", refund.after.status);
        findings.push(REST_IS_STILL_OWED.broken(text).for_order(&order.id));
    }
}

fn changed_sales<'a>(moment: &'a Moment) -> impl Iterator<Item = &'a Sale> {
    let sales = moment.changed_sales().flat_map(|(_, sales)| sales);
    sales.filter(|sale| moment.before.sale(&sale.id) != Some(*sale))
}

fn units_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    for sale in changed_sales(moment).filter(|sale| sale.country.is_some() || sale.pickup.is_some()) {
        let name = moment.name_of(&sale.id);
        for line in sale.lines.iter().filter(|line| !line.no_shipping) {
            let owed = line.owed_units.unwrap_or(0);
            let given_up = line.refunded_units.unwrap_or(0);
            // Delivered units that were refunded afterwards count as given up.
            let delivered = line.delivered_units.unwrap_or(0).min(line.units_left());
            if owed + delivered + given_up != line.quantity {
                let text = format!("{name} has {} {}: {owed}, {delivered} and {given_up}", line.quantity, line.sku);
                findings.push(UNITS_ADD_UP.broken(text).for_order(&sale.id));
            }
        }
        let is_owed = sale.lines.iter().any(|line| line.owed_units.is_some());
        let is_listed = sale.fulfillment == Fulfillment::ToShip || sale.shipping_hold.is_some();
        if sale.pickup.is_none() && is_owed != is_listed {
            let text = format!("{name} is {:?}, and has units to deliver: {is_owed}", sale.fulfillment);
            findings.push(UNITS_ADD_UP.broken(text).for_order(&sale.id));
        }
    }
}

fn item_sales_agree(moment: &Moment, findings: &mut Vec<Finding>) {
    let changed: BTreeSet<&String> = changed_sales(moment).map(|sale| &sale.drop_id).collect();
    for drop in moment.after.drops.values().filter(|drop| changed.contains(&drop.id)) {
        let parts: Vec<&String> = if drop.family == drop.label {
            moment.after.family(drop).map(|part| &part.id).collect()
        } else {
            vec![&drop.id]
        };
        let sales = moment.after.sales[&drop.seller].iter().filter(|sale| parts.contains(&&sale.drop_id));
        let mut summed: BTreeMap<&str, [u64; 2]> = BTreeMap::new();
        for line in sales.flat_map(|sale| &sale.lines) {
            let [units, cents] = summed.entry(&line.sku).or_default();
            *units += u64::from(line.units_left());
            *cents +=
                price_in(line, line.quantity) - line.refunded_amount.as_ref().map_or(0, |refunded| refunded.amount);
        }
        summed.retain(|_, sums| *sums != [0, 0]);
        let summary: SalesSummary = moment.site.get(drop.seller, &format!("/v1/me/sales/summary?drop_id={}", drop.id));
        let items = summary.items.iter().flatten();
        let shown: BTreeMap<&str, [u64; 2]> =
            items.map(|item| (item.sku.as_str(), [item.units, item.amount.amount])).collect();
        if shown != summed {
            findings.push(ITEM_SALES_AGREE.broken_in(drop, format!("They are {shown:?}, not {summed:?}")));
        }
    }
}

fn restock_is_a_choice(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(refund) = Accepted::of(moment).filter(|_| !moment.memory.is_gateway_stalled) else { return };
    let Step::AfterSale { order: which, .. } = moment.step else { return };
    // An offer that costs nothing is sold at once.
    if moment.changes.offered.iter().any(|offer| moment.after.drops[&offer.drop].price_of(offer.sku) == 0) {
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

fn item_is_refunded(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action: Manage::RefundItem { sku, .. } } = moment.step else { return };
    // An order whose last refund is still open cannot have another.
    if moment.memory.is_gateway_stalled || moment.act.refusal.is_some() {
        return;
    }

    let drop = &moment.before.drops[label];
    for order in drop.orders.iter().filter(|order| order.status == OrderStatus::Confirmed) {
        let Some(after) = moment.after.order(&order.id) else { continue };
        let rest = order.units_left() - order.units_left_of(sku);
        let is_right = if after.status == OrderStatus::Confirmed {
            after.units_left_of(sku) == 0 && after.units_left() == rest
        } else {
            rest == 0
        };
        if !is_right {
            findings.push(ITEM_IS_REFUNDED.broken_in(drop, format!("{order} has {:?}", after.lines)));
        }
    }
}
