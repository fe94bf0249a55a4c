//! The shop's counts agree with the goods in the [workshop](crate::workshop).

use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::steps::{Manage, ShelfAction, Step};
use crate::view::DropView;

pub const NOTHING_IS_SOLD_TWICE: Expectation = Expectation("No more units are sold or offered than were made");
pub const SHELF_AGREES: Expectation = Expectation("The shelf shows the goods that the seller has");
pub const FREE_UNIT_CAN_BE_TAKEN: Expectation = Expectation("A seller can take every unit that is free");
pub const RETURN_GOES_ON_SALE: Expectation = Expectation("What comes back goes to the open drop that sold it");

pub const RULES: &[Rule] = &[nothing_is_sold_twice, shelf_agrees, free_unit_can_be_taken, return_goes_on_sale];

fn nothing_is_sold_twice(moment: &Moment, findings: &mut Vec<Finding>) {
    let workshop = &moment.memory.workshop;
    for good in moment.after.goods() {
        let items = moment.after.items_of(&good);
        let promised: u64 = items.iter().map(|(drop, item)| promised_units(drop, &item.sku)).sum();
        let count = workshop.counts.get(&good);
        let existing = count.map_or(0, |count| count.made - count.gone + count.times_returned);

        if promised as i64 > existing || workshop.on_shelf(moment.after, &good) < 0 {
            let (first, item) = items[0];
            let text = format!("{promised} {} are delivered, owed or for sale, with {count:?}", item.sku);
            findings.push(NOTHING_IS_SOLD_TWICE.broken_in(first, text));
        }
    }
}

/// The units of an item that buyers of a drop have, are owed, hold or can buy.
fn promised_units(drop: &DropView, sku: &str) -> u64 {
    let for_sale = if drop.is_over() { 0 } else { drop.item(sku).map_or(0, |item| drop.at_hand(item)) };
    let in_orders = drop.orders.iter().map(|order| {
        let is_open = order.is_held() || order.status == OrderStatus::Confirmed;
        order.delivered_units_of(sku).max(if is_open { order.units_left_of(sku) } else { 0 })
    });
    for_sale + u64::from(in_orders.sum::<u32>())
}

fn shelf_agrees(moment: &Moment, findings: &mut Vec<Finding>) {
    let view = moment.after;
    let workshop = &moment.memory.workshop;
    for (good, count) in &workshop.counts {
        let items = view.items_of(good);
        let Some((first, item)) = items.first() else { continue };
        let open = items.iter().filter(|(drop, _)| !view.drops[&drop.family].is_over());
        let available: i64 = open.map(|(drop, item)| drop.at_hand(item) as i64).sum();
        let held: i64 = items.iter().map(|(_, item)| item.held as i64).sum();
        let sold = items.iter().map(|(_, item)| item.sold as i64).sum::<i64>() - count.returns.len() as i64;
        let on_shelf = workshop.on_shelf(view, good);
        let real = [count.made, on_shelf, available, held, sold, count.made - on_shelf - available - held - sold];

        let shown = view.shelf_count(good).map(|it| [it.made, it.on_shelf, it.available, it.held, it.sold, it.gone]);
        let shown = shown.unwrap_or_default().map(|units| units as i64);
        if shown != real {
            let text = format!("{shown:?} {} are made, on the shelf, available, held, sold and gone", item.sku);
            findings.push(SHELF_AGREES.broken_in(first, format!("{text}, not {real:?}")));
        }
    }
}

fn free_unit_can_be_taken(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action: Manage::Shelf { sku, action } } = moment.step else { return };
    let Some(code) = &moment.act.refusal else { return };
    let good = moment.before.good(*drop, sku);
    let Some(count) = moment.before.shelf_count(&good) else { return };

    let is_reserved = moment.before.items_of(&good).iter().any(|(drop, item)| {
        drop.orders.iter().any(|order| order.status == OrderStatus::Reserved && order.units_of(&item.sku) > 0)
    });
    let is_wrong = match *action {
        // Fresh goods leave only one of their drops, and the seller on paper checks which.
        ShelfAction::SellElsewhere { .. } if moment.memory.workshop.is_fresh(moment.before, &good) => {
            count.on_shelf > 0
        }
        ShelfAction::SellElsewhere { cancels_hold, .. } => {
            count.on_shelf + count.available > 0 || cancels_hold && is_reserved
        }
        ShelfAction::TakeBack { .. } => count.gone + count.sold > 0,
        ShelfAction::MakeMore { .. } | ShelfAction::Count { .. } => true,
        ShelfAction::Offer { from_shelf, .. } => code == "sold_out" && count.on_shelf >= u64::from(from_shelf),
        ShelfAction::OfferInStudio { .. } => count.on_shelf > 0 && moment.memory.restricted.is_empty(),
        ShelfAction::TopUp => code == "sold_out" && count.on_shelf > 0,
        ShelfAction::PutBack | ShelfAction::SellByLink { .. } => false,
    };
    if is_wrong && moment.memory.taken_down.is_empty() {
        findings.push(FREE_UNIT_CAN_BE_TAKEN.broken(format!("The seller gets {code}, with {count:?}")));
    }
}

fn return_goes_on_sale(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action: Manage::Shelf { sku, action } } = moment.step else { return };
    if *action != (ShelfAction::TakeBack { in_studio: true }) || moment.act.refusal.is_some() {
        return;
    }

    let good = moment.before.good(*drop, sku);
    let (Some(before), Some(after)) = (moment.before.shelf_count(&good), moment.after.shelf_count(&good)) else {
        return;
    };
    let items = moment.before.items_of(&good);
    // A link was made for one sale, so its buyer must not be offered what she has returned.
    let is_open = items.iter().all(|(drop, item)| item.sold == 0 || !(drop.is_over() || drop.is_unlisted()));
    let may_sell = moment.memory.taken_down.is_empty()
        && moment.memory.restricted.is_empty()
        && !moment.memory.workshop.is_fresh(moment.before, &good);
    if after.sold < before.sold && is_open && may_sell && after.on_shelf > before.on_shelf {
        findings.push(RETURN_GOES_ON_SALE.broken(format!("The {sku} is on the shelf: {after:?}")));
    }
}
