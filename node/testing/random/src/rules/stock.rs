//! Units and times.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::site::seconds_of;
use crate::steps::{AfterSale, Manage, Sku, Step};
use crate::view::{DropView, View};

pub const COUNTS_MATCH_ORDERS: Expectation = Expectation("The counts of an item agree with its orders");
pub const STATUS_FITS_STOCK: Expectation = Expectation("A drop is sold out exactly if nothing can be bought");
pub const STOCK_IS_AS_GIVEN: Expectation = Expectation("Only the seller changes the number of units");
pub const UNIT_IN_ONE_PLACE: Expectation = Expectation("A unit is in one place, and is not sold again once delivered");
pub const THINGS_END_IN_TIME: Expectation = Expectation("Drops open and end, and holds expire, when they say");

pub const RULES: &[Rule] =
    &[counts_match_orders, status_fits_stock, stock_is_as_given, unit_is_in_one_place, things_end_in_time];

fn counts_match_orders(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values() {
        for item in &drop.items {
            let held = drop.orders.iter().filter(|order| order.is_held()).map(|order| order.units_of(&item.sku));
            let kept = drop.orders.iter().filter(|order| order.status == OrderStatus::Confirmed);
            let kept: u32 = kept.map(|order| order.units_left_of(&item.sku)).sum();
            let paid = drop.orders.iter().filter(|order| order.was_paid());
            let paid: u32 = paid.map(|order| order.units_of(&item.sku)).sum();
            let held: u32 = held.sum();
            let adds_up = item.stock == item.available + item.held + item.sold;
            if !adds_up || item.held != u64::from(held) || !(kept.into()..=paid.into()).contains(&item.sold) {
                let text = format!("orders hold {held} and have bought {kept} to {paid} of {item:?}");
                findings.push(COUNTS_MATCH_ORDERS.broken_in(drop, text));
            }
        }
    }
}

fn status_fits_stock(moment: &Moment, findings: &mut Vec<Finding>) {
    for drop in moment.after.drops.values().filter(|drop| drop.is_selling()) {
        let has_units = drop.skus().into_iter().any(|sku| drop.free_units(sku) > 0);
        let may_be_kept =
            |sku| drop.free_units(sku) == 0 || moment.memory.wishes.may_keep_units(moment.after, drop, sku);
        let may_be_sold_out = drop.skus().into_iter().all(may_be_kept);
        let fits = if drop.status == DropStatus::Live { has_units } else { may_be_sold_out };
        if !fits {
            findings.push(STATUS_FITS_STOCK.broken_in(drop, format!("{:?} comes with {:?}", drop.status, drop.items)));
        }
    }
}

fn stock_is_as_given(moment: &Moment, findings: &mut Vec<Finding>) {
    let mains = moment.before.drops.values().filter(|drop| drop.family == drop.label && !drop.is_timed_edition());
    for main in mains {
        let stock_in =
            |view: &View| -> i64 { view.family(main).flat_map(|drop| &drop.items).map(|item| item.stock as i64).sum() };
        let expected = match moment.step {
            Step::Manage { drop, action } if moment.before.drops[drop].family == main.label => match action {
                _ if moment.act.refusal.is_some() => 0,
                Manage::Restock { units, .. } => i64::from(*units),
                Manage::SetAside { .. } => -1,
                Manage::AddItem { .. } => 1,
                Manage::SaveTable { units, .. } => i64::from(*units),
                Manage::AddEarlyAccess { skus, .. } => skus.iter().filter_map(|sku| main.item(sku)).count() as i64,
                _ => action.copy().and_then(|copy| moment.after.drops.get(&copy)).map_or(0, |copy| {
                    let taken = copy.items.iter().map(|item| item.stock.min(moment.before.leftovers(main, &item.sku)));
                    -(taken.sum::<u64>() as i64)
                }),
            },
            // Without a restock, a swap sets the old unit aside.
            Step::AfterSale { order, action: AfterSale::Swap { restock: false, .. } } => {
                let is_own = moment.before.drops.get(&order.drop).is_some_and(|drop| drop.family == main.label);
                -i64::from(is_own && moment.act.refusal.is_none())
            }
            _ => 0,
        };
        let added = stock_in(moment.after) - stock_in(moment.before);
        if added != expected {
            findings
                .push(STOCK_IS_AS_GIVEN.broken_in(main, format!("the stock changes by {added}, not by {expected}")));
        }
    }
}

fn unit_is_in_one_place(moment: &Moment, findings: &mut Vec<Finding>) {
    for (shelf, made) in &moment.memory.made {
        let first = &moment.after.drops[shelf];
        if first.is_timed_edition() {
            continue;
        }
        for (sku, made) in made {
            let drops = moment.after.drops.values().filter(|drop| moment.memory.drops[&drop.label].shelf == *shelf);
            let promised: u64 = drops.map(|drop| promised_units(drop, sku)).sum();
            if promised > *made {
                let text = format!("the seller has made {made} {sku}, and {promised} are delivered, owed or for sale");
                findings.push(UNIT_IN_ONE_PLACE.broken_in(first, text));
            }
        }
    }
}

/// The units of an item that buyers of a drop have, are owed, hold or can buy.
fn promised_units(drop: &DropView, sku: Sku) -> u64 {
    let for_sale = drop.item(sku).filter(|_| !drop.is_over()).map_or(0, |item| item.available);
    let in_orders = drop.orders.iter().map(|order| {
        let is_open = order.is_held() || order.status == OrderStatus::Confirmed;
        order.delivered_units_of(sku).max(if is_open { order.units_left_of(sku) } else { 0 })
    });
    for_sale + u64::from(in_orders.sum::<u32>())
}

fn things_end_in_time(moment: &Moment, findings: &mut Vec<Finding>) {
    let has_come = |time: &String| seconds_of(time) <= moment.after.now;
    for drop in moment.after.drops.values() {
        if drop.status == DropStatus::Upcoming && has_come(&drop.starts_at) && !drop.taken_down {
            findings.push(THINGS_END_IN_TIME.broken_in(drop, "the sale has not opened".to_owned()));
        }
        if !drop.is_over() && drop.ends_at.as_ref().is_some_and(has_come) {
            findings.push(THINGS_END_IN_TIME.broken_in(drop, "the sale has not ended".to_owned()));
        }
        for order in &drop.orders {
            let is_reserved = order.status == OrderStatus::Reserved;
            let is_open = is_reserved || order.status == OrderStatus::Confirmed;
            if is_reserved && has_come(&order.hold_expires_at) || is_open && drop.status == DropStatus::Cancelled {
                findings.push(THINGS_END_IN_TIME.broken_in(drop, format!("{order} is still {:?}", order.status)));
            }
        }
    }
}
