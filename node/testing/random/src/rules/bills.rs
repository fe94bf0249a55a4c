//! A bill is what the drop's terms say, and its parts add up.

use livedrop_proto::rest::bills::Bill;

use super::{Expectation, Finding, Moment, Rule};
use crate::bill::{self, Rates, Terms};
use crate::steps::{AfterSale, Manage, Step};
use crate::view::{DropView, OrderView};

pub const TOTAL_IS_RIGHT: Expectation = Expectation("An order costs its lines, the drop's shipping rate and added tax");
pub const TAX_IS_RIGHT: Expectation = Expectation("A payment is entered with the net amount and the tax of each rate");
pub const BILL_ADDS_UP: Expectation = Expectation("The lines and the rates of a bill each add up to its total");
pub const PAID_BILL_STAYS: Expectation = Expectation("Only a swap or a new address changes the bill of a paid order");
pub const TERMS_CAN_BE_CORRECTED: Expectation = Expectation("A seller can correct postage and tax while a drop sells");

pub const RULES: &[Rule] = &[bills_are_right, bills_add_up, paid_bills_stay, terms_can_be_corrected];

fn bills_are_right(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in &drop.orders {
            let is_just_paid = order.was_paid() && moment.before.order(&order.id).is_none_or(OrderView::is_held);
            if !order.is_held() && !is_just_paid {
                continue;
            }

            let terms = &moment.memory.terms[&order.id];
            let mut lines = order.priced_lines();
            for (sku, _, cents) in &mut lines {
                *cents = drop.price_of(sku);
            }
            let due = bill::rates(terms, &lines, postage(moment, drop, order, terms));
            if order.amount.amount as i64 != due.values().flatten().sum::<i64>() {
                let text = format!("{order} costs {}, not {due:?}", order.amount.amount);
                findings.push(TOTAL_IS_RIGHT.broken_in(drop, text));
            }

            // Without a destination only the total is fixed, and the tax in it can follow a correction.
            let is_tax_fixed = order.has_destination() || *terms == Terms::of(drop, order);
            let payment = moment.after.entries_of(&order.id).into_iter().find(|entry| entry.kind == "payment");
            if is_tax_fixed && let Some(payment) = payment {
                let entered: Rates =
                    payment.taxes.iter().map(|part| (bill::rate(Some(&part.percent)), [part.net, part.tax])).collect();
                if entered != due {
                    findings.push(TAX_IS_RIGHT.broken_in(drop, format!("{order} has {entered:?}, not {due:?}")));
                }
            }
        }
    }
}

fn postage(moment: &Moment, drop: &DropView, order: &OrderView, terms: &Terms) -> u64 {
    let alone = bill::postage(terms, &order.priced_lines());

    // The rules of parcels check what joining saves. The saving stays if a correction splits the parcel.
    let mut own_orders = moment.after.family(drop).flat_map(|part| part.orders_of(order.buyer));
    let may_be_split = own_orders.any(|other| moment.memory.corrected.contains(&other.id));
    if may_be_split || order.ships_with.is_some() {
        return order.shipping.as_ref().map_or(0, |shipping| shipping.postage.amount).min(alone);
    }
    alone
}

fn bills_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    for order in moment.after.orders() {
        if let Some(bill) = &order.bill
            && !adds_up(order, bill)
        {
            findings.push(BILL_ADDS_UP.broken(format!("{order} costs {}, with {bill:?}", order.amount.amount)));
        }
    }
}

fn adds_up(order: &OrderView, bill: &Bill) -> bool {
    let total = order.amount.amount;
    let charges = || bill.lines.iter().chain(&bill.shipping_parts);
    let priced: u64 = charges().map(|charge| charge.amount.amount).sum();
    let tax: u64 = charges().map(|charge| charge.tax.amount).sum();
    let added = if bill.tax_added { tax } else { 0 };
    let [reduction, overpaid] = order.moved_cents();

    let has_prices =
        bill.lines.iter().map(|line| line.amount.amount).eq(order.lines.iter().map(|line| line.amount().amount));
    let net_by_rate: u64 = bill.taxes.iter().map(|rate| rate.net.amount).sum();
    let tax_by_rate: u64 = bill.taxes.iter().map(|rate| rate.tax.amount).sum();

    has_prices
        && priced + added + overpaid == total + reduction
        && [bill.total.amount, bill.net.amount + tax] == [total; 2]
        && [bill.tax.amount, tax_by_rate] == [tax; 2]
        && (bill.taxes.is_empty() || net_by_rate == bill.net.amount)
}

fn paid_bills_stay(moment: &Moment, findings: &mut Vec<Finding>) {
    let is_swap = matches!(moment.step, Step::AfterSale { action: AfterSale::Swap { .. }, .. });
    let charges = |order: &OrderView| order.bill.as_ref().map(|bill| (bill.lines.clone(), bill.shipping_parts.clone()));

    for earlier in moment.before.orders().filter(|order| order.was_paid()) {
        let Some(order) = moment.after.order(&earlier.id) else { continue };
        let is_swapped = is_swap && moment.act.order_id.as_ref() == Some(&order.id);
        let may_change = is_swapped || order.place() != earlier.place();
        if order.amount != earlier.amount || !may_change && charges(order) != charges(earlier) {
            findings.push(PAID_BILL_STAYS.broken(format!("{order} has {:?}, not {:?}", order.bill, earlier.bill)));
        }
    }
}

fn terms_can_be_corrected(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop: label, action: Manage::CorrectTerms(_) } = moment.step else { return };
    let Some(code) = &moment.act.refusal else { return };

    let drop = &moment.before.drops[label];
    let is_hindered = !moment.memory.taken_down.is_empty() || moment.memory.restricted.contains(&drop.seller);
    if drop.is_selling() && drop.family == drop.label && !is_hindered {
        findings.push(TERMS_CAN_BE_CORRECTED.broken_in(drop, format!("the correction gets {code}")));
    }
}
