//! Units and times.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::site::seconds_of;
use crate::steps::{AfterSale, Manage, ShelfAction, Step};
use crate::view::{DropView, View};

pub const COUNTS_MATCH_ORDERS: Expectation = Expectation("The counts of an item agree with its orders");
pub const STATUS_FITS_STOCK: Expectation = Expectation("A drop is sold out exactly if nothing can be bought");
pub const STOCK_IS_AS_GIVEN: Expectation = Expectation("Only the seller changes the number of units");
pub const THINGS_END_IN_TIME: Expectation = Expectation("Drops open and end, and holds expire, when they say");

pub const RULES: &[Rule] = &[counts_match_orders, status_fits_stock, stock_is_as_given, things_end_in_time];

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
                Manage::Shelf { action: ShelfAction::TopUp, .. } => 1,
                Manage::Shelf { action: ShelfAction::PutBack, .. } => -1,
                _ => 0,
            },
            // Without a restock, a swap sets the old unit aside.
            Step::AfterSale { order, action: AfterSale::Swap { restock: false, .. } } => {
                let is_own = moment.before.drops.get(&order.drop).is_some_and(|drop| drop.family == main.label);
                -i64::from(is_own && moment.act.refusal.is_none())
            }
            _ => 0,
        };
        let added = stock_in(moment.after) - stock_in(moment.before);
        // A swap may bring its new unit from elsewhere.
        let is_swap = matches!(moment.step, Step::AfterSale { action: AfterSale::Swap { .. }, .. });
        // The studio puts what comes back on sale.
        let is_return = matches!(
            moment.step,
            Step::Manage { action: Manage::Shelf { action: ShelfAction::TakeBack { in_studio: true }, .. }, .. }
        );
        let returned = moment.memory.loans.returned.get(&main.label).copied().unwrap_or_default();
        let most = expected + returned + i64::from((is_swap || is_return) && moment.act.refusal.is_none());
        if added > most || added < expected && !may_give_units(moment, main) {
            findings
                .push(STOCK_IS_AS_GIVEN.broken_in(main, format!("the stock changes by {added}, not by {expected}")));
        }
    }
}

/// Whether the step may have taken units out of this drop. The rules of the shelf check how many.
fn may_give_units(moment: &Moment, main: &DropView) -> bool {
    let view = moment.before;
    let goods: Vec<_> = main.items.iter().map(|item| view.good(main.label, &item.sku)).collect();
    // A refund takes a piece out of its drop if that has come back before.
    if goods.iter().filter_map(|good| moment.memory.workshop.counts.get(good)).any(|count| count.times_returned > 0) {
        return true;
    }

    if main.is_unlisted() && moment.after.drops[&main.label].is_over() {
        return true;
    }

    // A planned drop fetches what it awaits whenever it begins, and strikes out what is gone by then.
    if goods.iter().flat_map(|good| view.items_of(good)).any(|(drop, item)| drop.awaited(&item.sku) > 0) {
        return true;
    }

    match moment.step {
        _ if moment.act.refusal.is_some() => false,
        Step::Manage { drop, action: Manage::Shelf { sku, action: ShelfAction::SellByLink { .. } } } => {
            goods.contains(&view.good(*drop, sku)) && !main.is_unlisted()
        }
        Step::Manage { drop, action: Manage::Shelf { sku, action: ShelfAction::SellElsewhere { .. } } } => {
            goods.contains(&view.good(*drop, sku))
        }
        Step::AfterSale { order, action: AfterSale::Swap { new_sku, .. } } => {
            goods.contains(&view.good(order.drop, new_sku))
        }
        Step::Manage { drop, action } => {
            let takes_over = action.is_copy_in_studio()
                || matches!(action, Manage::Shelf { action: ShelfAction::OfferInStudio { .. }, .. });
            (main.is_over() || takes_over)
                && view.drops[drop].items.iter().any(|item| goods.contains(&view.good(*drop, &item.sku)))
        }
        _ => false,
    }
}

fn things_end_in_time(moment: &Moment, findings: &mut Vec<Finding>) {
    let has_come = |time| seconds_of(time) <= moment.after.now;
    for drop in moment.after.drops.values() {
        if drop.status == DropStatus::Upcoming && has_come(drop.starts_at) && !drop.taken_down {
            findings.push(THINGS_END_IN_TIME.broken_in(drop, "the sale has not opened".to_owned()));
        }
        if !drop.is_over() && drop.ends_at.is_some_and(has_come) {
            findings.push(THINGS_END_IN_TIME.broken_in(drop, "the sale has not ended".to_owned()));
        }
        for order in &drop.orders {
            let is_reserved = order.status == OrderStatus::Reserved;
            let is_open = is_reserved || order.status == OrderStatus::Confirmed;
            if is_reserved && has_come(order.hold_expires_at) || is_open && drop.status == DropStatus::Cancelled {
                findings.push(THINGS_END_IN_TIME.broken_in(drop, format!("{order} is still {:?}", order.status)));
            }
        }
    }
}
