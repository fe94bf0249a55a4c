//! Waiting rooms, draws and waitlists serve those who wait, in rounds.
//!
//! Where a share, a limit or a wait may hold a buyer back, these rules expect nothing for them.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::limits::Allowance;
use crate::site::seconds_of;
use crate::view::{DropView, OrderView, View};
use crate::wishes::{Pick, Wish};

pub const NOBODY_WAITS_IN_VAIN: Expectation = Expectation("Nobody waits beside a free unit that they may have");
pub const NOBODY_IS_OVERTAKEN: Expectation = Expectation("Nobody gets a unit before somebody who asked for it earlier");
pub const FIRST_PICKS_COME_FIRST: Expectation =
    Expectation("Nobody gets a second pick while an entrant who could be served has none");
pub const OFFER_IS_WANTED: Expectation = Expectation("An offer has only what its buyer waits for");
pub const PICKS_JOIN_ONE_ORDER: Expectation = Expectation("A pick joins the buyer's order while that has time left");
pub const ENTRANTS_COME_FIRST: Expectation =
    Expectation("At first only entrants can buy, if one of them has missed a pick in a drop with a cart");

pub const RULES: &[Rule] = &[
    nobody_waits_in_vain,
    no_purchase_overtakes,
    no_offer_overtakes,
    first_picks_come_first,
    offer_is_wanted,
    picks_join_one_order,
    head_start_is_for_entrants,
    head_start_follows_a_missed_pick,
];

const HEAD_START_SECONDS: i64 = 120;
const DRAW_HEAD_START_SECONDS: i64 = 6 * 3_600;
/// A buyer who has made more orders than these since has left a cart behind.
const NEWER_ORDERS_MAX: usize = 4;

fn allowance<'a>(view: &'a View, wish: &Wish) -> Allowance<'a> {
    Allowance { view, drop: &view.drops[&wish.drop], buyer: wish.buyer }
}

/// Whether no limit, no wait of the buyer's own and no end of the pickup times forbids so many units.
fn may_have(moment: &Moment, view: &View, wish: &Wish, pick: &Pick, units: u32) -> bool {
    !view.disabled.contains(&wish.buyer)
        && allowance(view, wish).allows(pick.sku, units)
        && !view.drops[&wish.drop].lacks_pickup_time(pick.sku, moment.after.now)
        && !moment.memory.may_have_to_wait(wish.buyer, wish.drop, view.now)
}

/// Whether a pick surely has a place ahead of all latecomers.
fn is_ahead_of_latecomers(moment: &Moment, wish: &Wish, pick: &Pick) -> bool {
    pick.is_entered && !allowance(moment.after, wish).may_be_behind_everybody()
}

/// Whether a pick could have been served at any time of the step, and its buyer has got nothing.
fn is_left_waiting(moment: &Moment, wish: &Wish, pick: &Pick) -> bool {
    let changes = moment.changes;
    // What the step has given to the same source or mailbox may have filled its share or its limit.
    let gains = changes.taken.iter().chain(&changes.offered);
    let gained: u32 = gains.filter(|gain| gain.buyer.may_share_source_with(wish.buyer)).map(|gain| gain.units).sum();
    moment.memory.wishes.get(wish.buyer, wish.drop).is_some_and(|later| later.wants(pick.sku))
        && !moment.after.disabled.contains(&wish.buyer)
        && wish.offers(changes).is_empty()
        && !changes.has_edited(wish.buyer, wish.drop)
        && may_have(moment, moment.before, wish, pick, 1 + gained)
        && !allowance(moment.before, wish).may_exceed_share(1 + gained)
        && !allowance(moment.after, wish).may_be_behind_everybody()
}

fn nobody_waits_in_vain(moment: &Moment, findings: &mut Vec<Finding>) {
    let wishes = &moment.memory.wishes;
    for wish in wishes.iter() {
        let allowance = allowance(moment.after, wish);
        let drop = allowance.drop;
        if !drop.is_selling() || allowance.may_exceed_share(1) {
            continue;
        }
        for pick in wish.picks.iter().filter(|pick| drop.free_units(pick.sku) > 0) {
            let is_for_entrants = drop.has_head_start() || wishes.may_keep_units(moment.after, drop, pick.sku);
            let is_owed = !is_for_entrants || is_ahead_of_latecomers(moment, wish, pick);
            if is_owed && may_have(moment, moment.after, wish, pick, 1) {
                let text = format!("{} still wants {} {}, and there is one", wish.buyer, pick.units, pick.sku);
                findings.push(NOBODY_WAITS_IN_VAIN.broken_in(drop, text).for_buyer(wish.buyer));
            }
        }
    }
}

/// A purchase leaves the units that a waiter lacks. It does so for an entrant even while their source holds its share.
fn no_purchase_overtakes(moment: &Moment, findings: &mut Vec<Finding>) {
    for taken in &moment.changes.taken {
        let drop = &moment.before.drops[&taken.drop];
        let Some(left) = drop.free_units(taken.sku).checked_sub(u64::from(taken.units)) else { continue };
        for wish in moment.memory.wishes.earlier().filter(|wish| wish.drop == taken.drop && wish.buyer != taken.buyer) {
            let Some(pick) = wish.pick(taken.sku).filter(|pick| left < u64::from(pick.units)) else { continue };
            let may_be_passed = drop.has_head_start() || allowance(moment.before, wish).may_exceed_share(1);
            let is_owed = !may_be_passed || is_ahead_of_latecomers(moment, wish, pick);
            if is_owed && may_have(moment, moment.before, wish, pick, 1) {
                let text = format!("{} buys the {} that {} waits for", taken.buyer, taken.sku, wish.buyer);
                findings.push(NOBODY_IS_OVERTAKEN.broken_in(drop, text).for_buyer(wish.buyer));
            }
        }
    }
}

fn no_offer_overtakes(moment: &Moment, findings: &mut Vec<Finding>) {
    let wishes = &moment.memory.wishes;
    for offer in &moment.changes.offered {
        let served = wishes.get_earlier(offer.buyer, offer.drop).and_then(|wish| wish.pick(offer.sku)?.position);
        // The position of an account that was disabled is that of long ago.
        let Some(served) = served.filter(|_| !moment.before.disabled.contains(&offer.buyer)) else { continue };
        for wish in wishes.earlier().filter(|wish| wish.drop == offer.drop) {
            let Some(pick) = wish.pick(offer.sku) else { continue };
            if pick.position.is_some_and(|position| position < served) && is_left_waiting(moment, wish, pick) {
                let text = format!("{} is offered the {} before {}", offer.buyer, offer.sku, wish.buyer);
                let drop = &moment.after.drops[&offer.drop];
                findings.push(NOBODY_IS_OVERTAKEN.broken_in(drop, text).for_buyer(wish.buyer));
            }
        }
    }
}

fn first_picks_come_first(moment: &Moment, findings: &mut Vec<Finding>) {
    let wishes = &moment.memory.wishes;
    for served in wishes.earlier().filter(|wish| !moment.changes.has_edited(wish.buyer, wish.drop)) {
        let mut begun = served.begun_in(moment.changes);
        begun.retain(|pick| is_ahead_of_latecomers(moment, served, pick));
        // Any one of them may have been the first.
        let first_picks = usize::from(!served.has_had_turn);
        for wish in wishes.earlier().filter(|wish| wish.drop == served.drop && !wish.has_had_turn) {
            let contested = begun.iter().filter_map(|pick| wish.pick(pick.sku));
            if contested.filter(|pick| pick.is_entered && is_left_waiting(moment, wish, pick)).count() > first_picks {
                let text = format!("{} gets a second pick that {} waits for", served.buyer, wish.buyer);
                let drop = &moment.after.drops[&wish.drop];
                findings.push(FIRST_PICKS_COME_FIRST.broken_in(drop, text).for_buyer(wish.buyer));
            }
        }
    }
}

fn offer_is_wanted(moment: &Moment, findings: &mut Vec<Finding>) {
    let changes = moment.changes;
    for offer in &changes.offered {
        // A pick in early access moves to the main drop if that opens in the same step.
        let mut sources = moment.after.drops.values().filter(|drop| [drop.label, drop.family].contains(&offer.drop));
        if sources.any(|source| changes.has_edited(offer.buyer, source.label)) {
            continue;
        }
        let is_wanted = moment.memory.wishes.get_earlier(offer.buyer, offer.drop).is_some_and(|wish| {
            let has_units = wish.pick(offer.sku).is_some_and(|pick| offer.units <= pick.units);
            has_units && wish.begun_in(changes).len() <= wish.turns_left()
        });
        let early_wish = moment.memory.wishes.get_earlier_in_early_access(moment.after, offer.buyer, offer.drop);
        if !is_wanted && early_wish.is_none() {
            let text = format!("{} is offered {} {} without waiting for that", offer.buyer, offer.units, offer.sku);
            findings.push(OFFER_IS_WANTED.broken_in(&moment.after.drops[&offer.drop], text));
        }
    }
}

fn picks_join_one_order(moment: &Moment, findings: &mut Vec<Finding>) {
    let Moment { before, after, .. } = *moment;
    // The buyer's own step may have been a payment, during which an order takes nothing.
    let wishes = moment.memory.wishes.earlier().filter(|wish| moment.step.buyer() != Some(wish.buyer));
    for wish in wishes.filter(|wish| wish.joins_cart && after.drops[&wish.drop].has_cart()) {
        let drop = &after.drops[&wish.drop];
        for new in drop.orders_of(wish.buyer).filter(|order| before.order(&order.id).is_none()) {
            let duration = seconds_of(new.hold_expires_at) - seconds_of(new.created_at);
            let is_open = |cart: &&OrderView| {
                let newer = after.orders().filter(|order| order.buyer == wish.buyer && order.number > cart.number);
                let was_reserved = match before.order(&cart.id) {
                    Some(earlier) => earlier.status == OrderStatus::Reserved,
                    // A free offer is confirmed at once, so that a later one cannot join it.
                    None => new.status == OrderStatus::Reserved,
                };
                cart.number < new.number
                    && cart.status == OrderStatus::Reserved
                    && was_reserved
                    && 2 * (moment.memory.first_deadlines[&cart.id] - after.now) > duration
                    && newer.count() <= NEWER_ORDERS_MAX
            };
            if let Some(cart) = drop.orders_of(wish.buyer).find(is_open) {
                let text = format!("{new} is made beside {cart}");
                findings.push(PICKS_JOIN_ONE_ORDER.broken_in(drop, text).for_buyer(wish.buyer));
            }
        }
    }
}

fn head_start_is_for_entrants(moment: &Moment, findings: &mut Vec<Finding>) {
    for gain in moment.changes.taken.iter().chain(&moment.changes.offered) {
        let drop = &moment.after.drops[&gain.drop];
        if drop.has_head_start()
            && !moment.after.disabled.contains(&gain.buyer)
            && !moment.has_entered(gain.buyer, drop)
        {
            let text = format!("{} gets the {} without having entered", gain.buyer, gain.sku);
            findings.push(ENTRANTS_COME_FIRST.broken_in(drop, text).for_buyer(gain.buyer));
        }
    }
}

fn head_start_follows_a_missed_pick(moment: &Moment, findings: &mut Vec<Finding>) {
    let now = moment.after.now;
    for drop in moment.after.drops.values().filter(|drop| drop.is_selling()) {
        let left = drop.entrants_first_until.map(|until| seconds_of(until) - now);
        let longest = if drop.draw.is_some() { DRAW_HEAD_START_SECONDS } else { HEAD_START_SECONDS };
        if let Some(left) = left.filter(|left| !(0..=longest).contains(left)) {
            findings.push(ENTRANTS_COME_FIRST.broken_in(drop, format!("the head start ends in {left} seconds")));
        }
        let has_just_opened = moment.before.drops.get(&drop.label).is_some_and(DropView::is_undecided);
        // A list that was changed in the last second is not known, nor is that of a disabled account.
        if !has_just_opened || moment.step.buyer().is_some() || !moment.memory.ever_disabled.is_empty() {
            continue;
        }
        let mut entries = moment.memory.wishes.earlier().filter(|wish| wish.drop == drop.label);
        let has_missed = entries.any(|wish| {
            let offered: u32 = wish.offers(moment.changes).iter().map(|offer| offer.units).sum();
            offered < wish.picks.iter().map(|pick| pick.units).sum::<u32>()
        });
        if drop.has_head_start() != (has_missed && drop.has_cart()) {
            let text = if drop.has_head_start() { "entrants have a head start" } else { "entrants have no head start" };
            findings.push(ENTRANTS_COME_FIRST.broken_in(drop, text.to_owned()));
        }
    }
}
