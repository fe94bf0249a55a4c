//! A buyer's list of picks is what they have asked for, and changes only for a reason.

use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::orders::OrderStatus;

use super::{Expectation, Finding, Moment, Rule};
use crate::limits::Allowance;
use crate::people::Person;
use crate::site::seconds_of;
use crate::steps::{AskedPick, Sku, Step, Visit};
use crate::view::{DropView, OrderView};
use crate::wishes::Wish;

pub const PLACE_IS_KEPT: Expectation =
    Expectation("A pick waits until it is served, its buyer has enough or gives the item back, and no longer");
pub const LIST_IS_AS_ASKED: Expectation = Expectation("A buyer's list has the picks that they have sent");
pub const CHOICES_ADD_UP: Expectation =
    Expectation("A buyer can add, remove and prefer a pick on the page, and keeps the others");

pub const RULES: &[Rule] = &[place_is_kept, place_outlasts_early_access, list_is_as_asked, choices_add_up];

/// The units that each pick still lacks.
fn open_picks(wish: Option<&Wish>) -> Vec<AskedPick> {
    wish.iter().flat_map(|wish| &wish.picks).map(|pick| AskedPick { sku: pick.sku, units: pick.units }).collect()
}

/// No limit, wait or full share is a reason, nor is a list that was refused.
fn place_is_kept(moment: &Moment, findings: &mut Vec<Finding>) {
    let changes = moment.changes;
    for wish in moment.memory.wishes.earlier() {
        let buyer = wish.buyer;
        let drop = &moment.after.drops[&wish.drop];
        let is_hidden = moment.before.disabled.contains(&buyer) || moment.after.disabled.contains(&buyer);
        // An offer cannot be told from a purchase of the same item in the same step.
        let has_bought = changes.taken.iter().any(|taken| taken.buyer == buyer && wish.wants(taken.sku));
        let may_get_picks = moment.memory.wishes.get_earlier_in_early_access(moment.after, buyer, wish.drop).is_some();
        if drop.is_over() || is_hidden || has_bought || may_get_picks || changes.has_edited(buyer, wish.drop) {
            continue;
        }
        let offers = wish.offers(changes);
        let has_enough = wish.begun_in(changes).len() >= wish.turns_left();
        let mut expected = Vec::new();
        for pick in &wish.picks {
            let offered: u32 = offers.iter().filter(|offer| offer.sku == pick.sku).map(|offer| offer.units).sum();
            let is_wanted = pick.offered + offered > 0 || !has_enough;
            if is_wanted && offered < pick.units && !has_given_back(moment, drop, buyer, pick.sku) {
                expected.push(AskedPick { sku: pick.sku, units: pick.units - offered });
            }
        }
        let shown = open_picks(moment.memory.wishes.get(buyer, wish.drop));
        if shown != expected {
            let text = format!("{buyer} should wait for {expected:?}, and waits for {shown:?}");
            findings.push(PLACE_IS_KEPT.broken_in(drop, text).for_buyer(buyer));
        }
    }
}

/// An entry in the main drop may take the place of the buyer's picks, or of those of their mailbox.
fn place_outlasts_early_access(moment: &Moment, findings: &mut Vec<Finding>) {
    let Moment { before, after, .. } = *moment;
    let wishes = &moment.memory.wishes;
    for wish in wishes.earlier() {
        let buyer = wish.buyer;
        let early = &after.drops[&wish.drop];
        let main = &after.drops[&early.family];
        let has_ended_alone = early.status == DropStatus::Ended && !main.is_over();
        let has_entrants = wishes.earlier().any(|other| other.drop == main.label);
        let is_hidden = before.disabled.contains(&buyer) || after.disabled.contains(&buyer);
        if !has_ended_alone || has_entrants || is_hidden || moment.step.buyer() == Some(buyer) {
            continue;
        }
        let mut orders = early.orders_of(buyer).chain(main.orders_of(buyer));
        let has_order_changed = orders.any(|order| before.order(&order.id) != Some(order));
        if !has_order_changed && !early.queue.contains(&buyer) && !main.queue.contains(&buyer) {
            let text = format!("{buyer} has lost their place at the end of early access");
            findings.push(PLACE_IS_KEPT.broken_in(early, text).for_buyer(buyer));
        }
    }
}

/// Whether held units of an item have left an order of the buyer unsold, in whatever way.
fn has_given_back(moment: &Moment, drop: &DropView, buyer: Person, sku: Sku) -> bool {
    drop.orders_of(buyer).any(|order| {
        // A guest's cart that is released as it moves to the account was never the buyer's to give back.
        let was_own = |earlier: &&OrderView| earlier.is_held() && earlier.buyer == buyer;
        let Some(earlier) = moment.before.order(&order.id).filter(was_own) else { return false };
        let has_ended = !order.is_held() && order.status != OrderStatus::Confirmed;
        order.units_of(sku) < earlier.units_of(sku) || has_ended && order.units_of(sku) > 0
    })
}

/// A change that a buyer has made to their list.
struct Edit<'a> {
    buyer: Person,
    /// As it is after the step.
    drop: &'a DropView,
    action: &'a Visit,
    earlier: Vec<AskedPick>,
    shown: Vec<AskedPick>,
}

impl<'a> Edit<'a> {
    /// Returns `None` if an offer, now or earlier, may have served some of the picks.
    fn of(moment: &'a Moment) -> Option<Self> {
        let Step::Visit { buyer, drop, action } = moment.step else { return None };
        let drop = &moment.after.drops[drop];
        let has_orders = drop.orders_of(*buyer).next().is_some();
        if !moment.changes.has_edited(*buyer, drop.label) || has_orders || drop.is_over() {
            return None;
        }
        let earlier = open_picks(moment.memory.wishes.get_earlier(*buyer, drop.label));
        let shown = open_picks(moment.memory.wishes.get(*buyer, drop.label));
        Some(Edit { buyer: *buyer, drop, action, earlier, shown })
    }
}

fn list_is_as_asked(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(Edit { buyer, drop, action, earlier, shown }) = Edit::of(moment) else { return };
    let mut expected = action.picks();
    expected.retain(|pick| drop.item(pick.sku).is_some());
    let wanted = match action {
        Visit::SendPicks { up_to, .. } => Some(up_to.unwrap_or(u32::MAX)),
        Visit::Enter { .. } => Some(1),
        Visit::JoinWaitlist { sku, units } => {
            expected = earlier;
            match expected.iter_mut().find(|pick| pick.sku == *sku) {
                Some(pick) => pick.units = *units,
                None => expected.push(AskedPick { sku, units: *units }),
            }
            None
        }
        Visit::Leave => None,
        _ => return,
    };
    let limit = Some(drop.per_customer_limit).filter(|limit| *limit > 0).unwrap_or(u32::MAX);
    let most = if drop.has_cart() { limit.min(expected.len() as u32) } else { 1 };
    let up_to = moment.memory.wishes.get(buyer, drop.label).map_or(0, |wish| wish.up_to);
    if shown != expected || wanted.is_some_and(|wanted| wanted.min(most) != up_to) {
        let text = format!("{buyer} has asked for {expected:?}, and waits for {up_to} of {shown:?}");
        findings.push(LIST_IS_AS_ASKED.broken_in(drop, text).for_buyer(buyer));
    }
}

fn choices_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    let Some(Edit { buyer, drop, action, earlier, shown }) = Edit::of(moment) else { return };
    let (Visit::Choose { sku } | Visit::Unchoose { sku } | Visit::Prefer { sku }) = action else { return };
    let index_in = |picks: &[AskedPick]| picks.iter().position(|pick| pick.sku == *sku);
    let keeps_others = earlier.iter().filter(|pick| pick.sku != *sku).all(|pick| shown.contains(pick));
    let is_open = drop.status != DropStatus::Paused
        && drop.waiting_room.as_ref().is_none_or(|room| seconds_of(room.opens_at) <= moment.before.now);
    let is_right = match action {
        Visit::Unchoose { .. } => keeps_others && (index_in(&shown).is_none() || !is_open),
        Visit::Prefer { .. } => keeps_others && index_in(&shown).is_some_and(|index| Some(index) <= index_in(&earlier)),
        // The sizes of one product are radio buttons.
        _ if drop.skus().into_iter().all(|other| drop.product_of(other) == drop.product_of(sku)) => true,
        _ if drop.is_undecided() => {
            let allowance = Allowance { view: moment.before, drop, buyer };
            let is_allowed =
                allowance.allows(sku, 1) && earlier.iter().all(|pick| allowance.allows(pick.sku, pick.units));
            keeps_others && (index_in(&shown).is_some() || earlier.is_empty() || !is_open || !is_allowed)
        }
        // A waitlist may refuse the pick, as when the item is for sale.
        _ => keeps_others || !drop.has_cart(),
    };
    if !is_right {
        let text = format!("{buyer} had chosen {earlier:?}, and now has {shown:?}");
        findings.push(CHOICES_ADD_UP.broken_in(drop, text).for_buyer(buyer));
    }
}
