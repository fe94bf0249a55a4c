//! What the orders of a parcel pay, and what label files and new addresses do to it.

use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;

use super::delivery::SHIPPED_IS_PACKED;
use super::{Expectation, Finding, Moment, Rule};
use crate::bill::{self, Line};
use crate::steps::{AfterSale, Step};
use crate::view::{OrderView, View};

pub const PAYS_AS_ONE_CART: Expectation = Expectation("A parcel's orders pay together what one cart would");
pub const PAYS_WHAT_IT_ADDS: Expectation = Expectation("An order pays no more postage than it adds to its parcel");
pub const SHIPPED_IS_HISTORY: Expectation = Expectation("A swap changes no earlier shipment");
pub const OLD_ROW_CHANGES_NOTHING: Expectation = Expectation("Importing a row again changes nothing");
pub const CURRENT_ROW_SHIPS: Expectation = Expectation("A row ships an order that has not changed since its export");
pub const MOVE_IS_AS_QUOTED: Expectation = Expectation("A new bill refunds what was quoted, and charges nothing");

pub const RULES: &[Rule] =
    &[pays_as_one_cart, pays_what_it_adds, shipped_is_history, label_ships_what_was_packed, move_is_as_quoted];

fn postage(order: &OrderView) -> u64 {
    order.shipping.as_ref().map_or(0, |shipping| shipping.postage.amount)
}

fn postage_with_tax(order: &OrderView) -> u64 {
    let taxed_parts = order.bill.iter().filter(|bill| bill.tax_added).flat_map(|bill| &bill.shipping_parts);
    postage(order) + taxed_parts.map(|part| part.tax.amount).sum::<u64>()
}

fn requested_refunds(order: &OrderView) -> u64 {
    order.payment.iter().flat_map(|payment| &payment.refunds).map(|refund| refund.amount.amount).sum()
}

/// The orders that were paid for the parcel that this one has joined. `None` if a shipping rate has changed between them,
/// or a new address may have split it.
fn paid_in_parcel<'a>(moment: &Moment, view: &'a View, order: &OrderView) -> Option<Vec<&'a OrderView>> {
    let first = order.ships_with.as_ref()?;
    let memory = moment.memory;
    if view.orders().any(|other| other.buyer == order.buyer && memory.corrected.contains(&other.id)) {
        return None;
    }

    let is_in_parcel = |other: &&OrderView| other.ships_with.as_ref().unwrap_or(&other.id) == first;
    let paid: Vec<&OrderView> = view.orders().filter(is_in_parcel).filter(|other| other.was_paid()).collect();
    let terms = &memory.terms[&order.id];
    let lines: Vec<Line> = paid.iter().flat_map(|other| other.priced_lines()).collect();
    let has_same_rates = paid.iter().all(|other| memory.terms[&other.id].ships_like(terms, &lines));
    has_same_rates.then_some(paid)
}

fn pays_as_one_cart(moment: &Moment, findings: &mut Vec<Finding>) {
    let is_just_paid =
        |order: &OrderView| order.was_paid() && moment.before.order(&order.id).is_some_and(OrderView::is_held);
    let is_as_bought = |order: &&OrderView| {
        let is_uncorrected = moment.after.sale(&order.id).is_some_and(|sale| sale.revision == 0);
        let is_whole = order.status == OrderStatus::Confirmed && order.units_left() == order.units();
        is_uncorrected && is_whole && !order.is_delivered()
    };
    let had_refunds = |order: &OrderView| moment.before.order(&order.id).map_or(0, requested_refunds) > 0;

    for order in moment.after.orders().filter(|order| is_just_paid(order)) {
        let Some(parcel) = paid_in_parcel(moment, moment.after, order) else { continue };
        if !parcel.iter().all(is_as_bought) {
            continue;
        }

        let lines: Vec<Line> = parcel.iter().flat_map(|order| order.priced_lines()).collect();
        let one_cart = bill::postage(&moment.memory.terms[&order.id], &lines);
        let paid: u64 = parcel.iter().map(|order| postage(order)).sum();
        let refunded: u64 = parcel.iter().map(|order| requested_refunds(order)).sum();

        // An earlier refund may have been for anything, so it leaves only a bound to check.
        let has_postage_back = |order: &&OrderView| {
            if had_refunds(order) {
                requested_refunds(order) >= postage_with_tax(order)
            } else {
                requested_refunds(order) == postage_with_tax(order)
            }
        };
        let is_right = if one_cart == 0 {
            parcel.iter().all(has_postage_back)
        } else {
            parcel.iter().copied().any(had_refunds) || paid == one_cart && refunded == 0
        };
        if !is_right {
            let text =
                format!("The parcel of {order} pays {paid} and gets {refunded} back, and one cart pays {one_cart}");
            findings.push(PAYS_AS_ONE_CART.broken(text).for_order(&order.id));
        }
    }
}

/// This also holds after refunds, when there is no longer one cart to compare with.
fn pays_what_it_adds(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(held) = moment.order_before().filter(|order| order.status == OrderStatus::Reserved) else { return };
    let Some(order) = moment.after.order(&held.id).filter(|order| order.was_paid()) else { return };
    let Some(mut others) = paid_in_parcel(moment, moment.before, order) else { return };
    others.retain(|other| other.status == OrderStatus::Confirmed && other.units_to_deliver() > 0);
    let is_swapped = |id: &str| moment.before.sale(id).is_some_and(|sale| !sale.swaps.is_empty());
    if others.iter().any(|other| other.is_delivered() || is_swapped(&other.id)) {
        return;
    }

    let terms = &moment.memory.terms[&order.id];
    let kept = others.iter().flat_map(|other| &other.lines);
    let mut lines: Vec<Line> =
        kept.map(|line| (line.sku.as_str(), line.units_left(), line.unit_price.amount)).collect();
    let without = bill::postage(terms, &lines);
    lines.extend(order.priced_lines());
    let added = bill::postage(terms, &lines).saturating_sub(without);
    if postage(order) > added {
        findings.push(PAYS_WHAT_IT_ADDS.broken(format!("{order} adds {added} cents, and pays {}", postage(order))));
    }
}

fn shipped_is_history(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::Swap { .. }, .. } = moment.step else { return };
    let Some(order) = moment.order_before() else { return };
    let (Some(before), Some(after)) = (moment.before.sale(&order.id), moment.after.sale(&order.id)) else { return };
    // A shipment names its lines only while the order is shipped in parts.
    if before.shipments.iter().zip(&after.shipments).any(|(earlier, now)| !earlier.lines.is_empty() && earlier != now) {
        findings.push(SHIPPED_IS_HISTORY.broken(format!("The shipments of {order} have changed")));
    }
}

fn label_ships_what_was_packed(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::ImportLabel { .. }, .. } = moment.step else { return };
    let Some(label) = moment.order_before().and_then(|order| moment.memory.labels.get(&order.id)) else { return };
    let to_ship = |sale: &Sale, sku: &str| {
        sale.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.units_to_deliver())
    };

    for packed in &label.packed {
        let (Some(before), Some(after)) = (moment.before.sale(&packed.id), moment.after.sale(&packed.id)) else {
            continue;
        };
        let name = moment.name_of(&packed.id);
        if label.repeats > 0 && before.shipments != after.shipments {
            findings.push(OLD_ROW_CHANGES_NOTHING.broken(format!("The shipments of {name} have changed")));
        }
        for line in &before.lines {
            let left = to_ship(after, &line.sku);
            if line.units_to_deliver() > left + to_ship(packed, &line.sku) {
                findings.push(SHIPPED_IS_PACKED.broken(format!("A {} of {name} was not on its label", line.sku)));
            }
            if left > 0 && before == packed && moment.act.refusal.is_none() {
                findings.push(CURRENT_ROW_SHIPS.broken(format!("A {} of {name} is still to ship", line.sku)));
            }
        }
    }
}

fn move_is_as_quoted(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::AfterSale { action: AfterSale::MoveParcel { .. } | AfterSale::CorrectRates { .. }, .. } = moment.step
    else {
        return;
    };
    let Some(sale) = moment.order_before().and_then(|order| moment.before.sale(&order.id)) else { return };
    let sums = |view: &View| -> (u64, u64) {
        let orders = || sale.same_parcel.iter().chain([&sale.id]).filter_map(|id| view.order(id));
        (orders().map(|order| order.amount.amount).sum(), orders().map(requested_refunds).sum())
    };

    let promised = if moment.act.refusal.is_none() { moment.memory.promised_refund } else { 0 };
    let (charged, refunded) = sums(moment.before);
    if sums(moment.after) != (charged, refunded + promised) || moment.act.refusal.as_deref() == Some("amount_changed") {
        let text = format!("The parcel of {} was to get {promised} cents back", moment.name_of(&sale.id));
        findings.push(MOVE_IS_AS_QUOTED.broken(text));
    }
}
