//! A bill is what the drop's terms say, and its parts add up.

use livedrop_proto::rest::bills::Bill;

use super::{Expectation, Finding, Moment, Rule};
use crate::bill::{self, Line, Rates, Terms};
use crate::codes::{self, CHARGE_MIN};
use crate::steps::{AfterSale, Benefit, Manage, Step};
use crate::view::{DropView, OrderView};

pub const TOTAL_IS_RIGHT: Expectation = Expectation("An order costs its lines, the drop's shipping rate and added tax");
pub const LINES_ARE_RIGHT: Expectation = Expectation("Each line costs its price, less its share of the discount");
const CODE_NEVER_COSTS_MORE: Expectation = Expectation("No order costs more with a code than without");
pub const TAX_IS_RIGHT: Expectation = Expectation("A payment is entered with the net amount and the tax of each rate");
pub const BILL_ADDS_UP: Expectation = Expectation("The lines and the rates of a bill each add up to its total");
pub const PAID_BILL_STAYS: Expectation =
    Expectation("Only a swap, a new address or applied rates change the bill of a paid order");
pub const TERMS_CAN_BE_CORRECTED: Expectation = Expectation("A seller can correct postage and tax while a drop sells");
pub const RATES_ARE_APPLIED: Expectation =
    Expectation("An order that gets the present rates costs what a new one would, or less");

pub const RULES: &[Rule] =
    &[bills_are_right, codes_never_cost_more, bills_add_up, paid_bills_stay, rates_are_applied, terms_can_be_corrected];

fn bills_are_right(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in &drop.orders {
            let is_just_paid = order.was_paid() && moment.before.order(&order.id).is_none_or(OrderView::is_held);
            if !order.is_held() && !is_just_paid {
                continue;
            }

            let terms = &moment.memory.terms[&order.id];
            let (lines, due) = expected_bill(moment, drop, order, terms);
            if order.priced_lines() != lines {
                let text = format!("{order} has {:?}, not {lines:?}", order.priced_lines());
                findings.push(LINES_ARE_RIGHT.broken_in(drop, text));
            }
            if order.amount.amount as i64 != total(&due) {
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

/// The lines of an order after its discount, and the amounts of its rates.
fn expected_bill<'a>(moment: &Moment, drop: &DropView, order: &'a OrderView, terms: &Terms) -> (Vec<Line<'a>>, Rates) {
    let mut full_lines = order.full_lines();
    for (sku, units, cents) in &mut full_lines {
        *cents = u64::from(*units) * drop.price_of(sku);
    }

    let code = moment.memory.codes.of(order).filter(|_| order.has_applied_code());
    let benefit = code.and_then(|code| code.benefit_for(&full_lines));

    let lines = codes::reduce(&full_lines, benefit);
    let full_postage = postage(moment, drop, order, terms, &full_lines);
    let due = bill::rates(terms, &lines, if benefit == Some(Benefit::FreeShipping) { 0 } else { full_postage });

    let lacks_address = order.shipping.is_some() && !order.has_destination();
    if lines != full_lines && total(&due) < CHARGE_MIN && !lacks_address {
        return (codes::reduce(&full_lines, Some(Benefit::Percent(100))), Rates::new());
    }

    let without_code = bill::rates(terms, &full_lines, full_postage);
    if total(&without_code) < total(&due) {
        return (full_lines, without_code);
    }
    (lines, due)
}

fn total(rates: &Rates) -> i64 {
    rates.values().flatten().sum()
}

/// The rules of parcels count the prices before any code, so they check what joining saves and what is refunded.
fn codes_never_cost_more(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for order in drop.orders.iter().filter(|order| order.is_held() && order.discount_code.is_some()) {
            let terms = &moment.memory.terms[&order.id];
            let lines = order.full_lines();
            let without_code = total(&bill::rates(terms, &lines, postage(moment, drop, order, terms, &lines)));
            if order.amount.amount as i64 > without_code {
                let text = format!("{order} costs {}, and {without_code} without its code", order.amount.amount);
                findings.push(CODE_NEVER_COSTS_MORE.broken_in(drop, text));
            }
        }
    }
}

fn postage(moment: &Moment, drop: &DropView, order: &OrderView, terms: &Terms, lines: &[Line]) -> u64 {
    let alone = bill::postage(terms, lines);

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
        && priced + added + overpaid == total + reduction + order.discount_cents()
        && [bill.total.amount, bill.net.amount + tax] == [total; 2]
        && [bill.tax.amount, tax_by_rate] == [tax; 2]
        && (bill.taxes.is_empty() || net_by_rate == bill.net.amount)
}

fn paid_bills_stay(moment: &Moment, findings: &mut Vec<Finding>) {
    let rebills =
        matches!(moment.step, Step::AfterSale { action: AfterSale::Swap { .. } | AfterSale::CorrectRates { .. }, .. });
    let charges = |order: &OrderView| order.bill.as_ref().map(|bill| (bill.lines.clone(), bill.shipping_parts.clone()));

    for earlier in moment.before.orders().filter(|order| order.was_paid()) {
        let Some(order) = moment.after.order(&earlier.id) else { continue };
        let is_rebilled = rebills && moment.act.order_id.as_ref() == Some(&order.id);
        let may_change = is_rebilled || order.place() != earlier.place();
        let has_other_sums = order.amount != earlier.amount || order.discount_cents() != earlier.discount_cents();
        if has_other_sums || !may_change && charges(order) != charges(earlier) {
            findings.push(PAID_BILL_STAYS.broken(format!("{order} has {:?}, not {:?}", order.bill, earlier.bill)));
        }
    }
}

fn rates_are_applied(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::CorrectRates { refund }, .. } = moment.step else { return };
    let Some(earlier) = moment.order_before() else { return };
    let Some(order) = moment.after.order(&earlier.id) else { return };
    let Some(drop) = moment.after.drops.values().find(|drop| drop.id == order.drop_id) else { return };
    let is_served = order.shipping.is_none() || bill::destination(drop, order).is_some_and(|to| !to.not_shipped);
    if moment.act.refusal.is_some() || !is_served {
        return;
    }

    let terms = Terms::of(drop, order);
    let lines = order.priced_lines();
    for (sku, units, cents) in &lines {
        if *units > 0 && *cents > 0 && order.rate_of(sku) != terms.rate_of(sku) {
            findings.push(RATES_ARE_APPLIED.broken_in(drop, format!("The {sku} of {order} has another rate")));
        }
    }

    let (Some(before), Some(after)) = (moment.before.sale(&order.id), moment.after.sale(&order.id)) else { return };
    let is_as_bought = before.refundable == before.amount
        && earlier.units_left() == earlier.units()
        && before.corrections_left == 10
        && moment.after.orders().filter(|other| other.buyer == order.buyer).count() == 1
        && order.bill.as_ref().is_some_and(|bill| bill.tax_added == drop.adds_tax());
    if *refund && is_as_bought {
        let paid_postage = order.shipping.as_ref().map_or(0, |shipping| shipping.postage.amount);
        let due = bill::rates(&terms, &lines, bill::postage(&terms, &order.full_lines()).min(paid_postage));
        let due = total(&due).unsigned_abs().min(order.amount.amount);
        if after.refundable.amount != due {
            let text = format!("{order} is left paying {}, not {due}", after.refundable.amount);
            findings.push(RATES_ARE_APPLIED.broken_in(drop, text));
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
