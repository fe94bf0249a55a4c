//! Waiting rooms, draws and waitlists serve those who wait.

use livedrop_proto::rest::drops::DropStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::limits::Allowance;
use crate::site::seconds_of;
use crate::steps::{Step, Visit};
use crate::view::{OrderView, View};
use crate::wishes::Wish;

pub const NOBODY_WAITS_IN_VAIN: Expectation = Expectation("Nobody waits beside a free unit that they may have");
pub const NOBODY_IS_OVERTAKEN: Expectation = Expectation("Nobody gets a unit before somebody who asked for it earlier");
pub const OFFER_IS_WANTED: Expectation = Expectation("Only those who wait get an offer");
pub const CHOICES_ADD_UP: Expectation =
    Expectation("An entrant can add a further product to their choices on the page");

pub const RULES: &[Rule] = &[choices_add_up, nobody_waits_in_vain, nobody_is_overtaken, offer_is_wanted];

fn allowance<'a>(view: &'a View, wish: &Wish) -> Allowance<'a> {
    Allowance { view, drop: &view.drops[&wish.drop], buyer: wish.buyer }
}

fn nobody_waits_in_vain(moment: &Moment, findings: &mut Vec<Finding>) {
    for wish in moment.memory.wishes.iter().filter(|wish| !moment.after.disabled.contains(&wish.buyer)) {
        let allowance = allowance(moment.after, wish);
        let drop = allowance.drop;
        if !drop.is_selling() || allowance.may_have_full_source() {
            continue;
        }
        if let Some(pick) =
            wish.picks.iter().find(|pick| drop.free_units(pick.sku) > 0 && allowance.allows(pick.sku, 1))
        {
            let text = format!("{} still wants {} {}, and there is one", wish.buyer, pick.units, pick.sku);
            findings.push(NOBODY_WAITS_IN_VAIN.broken_in(drop, text).for_buyer(wish.buyer));
        }
    }
}

/// Units are kept for an entrant whose network holds its share, unless that network has let holds lapse.
fn nobody_is_overtaken(moment: &Moment, findings: &mut Vec<Finding>) {
    for taken in &moment.changes.taken {
        let others = moment.memory.wishes.in_drop(taken.drop).filter(|wish| wish.buyer != taken.buyer);
        for wish in others.filter(|wish| wish.wants(taken.sku) && !moment.before.disabled.contains(&wish.buyer)) {
            let allowance = allowance(moment.before, wish);
            let has_lapses = allowance.drop.orders_of_network(wish.buyer).any(OrderView::has_ended_unpaid);
            let is_passed_over = allowance.may_have_full_source() && (!wish.is_entry || has_lapses);
            if allowance.allows(taken.sku, 1) && !is_passed_over {
                let text = format!("{} gets the {} that {} waits for", taken.buyer, taken.sku, wish.buyer);
                findings.push(NOBODY_IS_OVERTAKEN.broken_in(allowance.drop, text).for_buyer(wish.buyer));
            }
        }
    }
}

fn offer_is_wanted(moment: &Moment, findings: &mut Vec<Finding>) {
    for offer in &moment.changes.offered {
        let drop = &moment.before.drops[&offer.drop];
        let is_joining = moment.step.buyer() == Some(offer.buyer);
        if !drop.queue.contains(&offer.buyer) && !is_joining {
            let text = format!("{} is offered the {} without waiting for it", offer.buyer, offer.sku);
            findings.push(OFFER_IS_WANTED.broken_in(drop, text));
        }
    }
}

fn choices_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Visit { buyer, drop, action: Visit::Choose { sku } } = moment.step else { return };
    let Some(earlier) = moment.before.drops[drop].choices.get(buyer) else { return };
    let drop = &moment.after.drops[drop];
    let Some(choices) = drop.choices.get(buyer) else { return };
    // The sizes of one product are radio buttons.
    let has_products = drop.skus().into_iter().any(|other| drop.product_of(other) != drop.product_of(sku));
    let has_all = earlier.iter().all(|choice| choices.contains(choice)) && choices.iter().any(|choice| choice == sku);
    let is_open = drop.waiting_room.as_ref().is_none_or(|room| seconds_of(&room.opens_at) <= moment.before.now);
    let units = moment.memory.wishes.get(*buyer, drop.label).map_or(1, |wish| wish.picks[0].units);
    let allowance = Allowance { view: moment.before, drop, buyer: *buyer };
    let is_allowed = earlier.iter().map(String::as_str).chain([*sku]).all(|choice| allowance.allows(choice, units));
    if has_products && is_open && is_allowed && !has_all && drop.status != DropStatus::Paused {
        findings
            .push(CHOICES_ADD_UP.broken_in(drop, format!("{buyer} had chosen {earlier:?}, and now has {choices:?}")));
    }
}
