//! The moves of buyers, until they have paid.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Move, Scene};
use crate::people::Person;
use crate::steps::{AskedPick, Card, Checkout, Destination, Following, Sight, Sku, Step, Version, Visit};
use crate::view::DropView;

pub(super) const MOVES: &[Move] = &[
    Move { weight: 20, make: order },
    Move { weight: 10, make: order_again },
    Move { weight: 3, make: press },
    Move { weight: 10, make: join_waitlist },
    Move { weight: 25, make: enter },
    Move { weight: 10, make: wait_for_picks },
    Move { weight: 4, make: change_picks },
    Move { weight: 1, make: leave },
    Move { weight: 4, make: follow },
    Move { weight: 10, make: set_line },
    Move { weight: 4, make: remove_line },
    Move { weight: 5, make: choose_destination },
    Move { weight: 2, make: annotate },
    Move { weight: 14, make: pay },
    Move { weight: 3, make: cancel },
    Move { weight: 8, make: look },
];

const UNITS: [u32; 6] = [1, 1, 1, 1, 2, 3];
const DESTINATIONS: [Destination; 10] = {
    use Destination::*;
    [Home, Home, Home, Pickup, Pickup, Abroad, State("Calif."), State("new york"), State("OR"), State("Hawaii")]
};

fn visit(scene: &mut Scene, drop: &DropView, action: Visit) -> Option<Step> {
    Some(Step::Visit { buyer: scene.buyer(), drop: drop.label, action })
}

/// Mostly an item that is free, or that is not.
fn item(scene: &mut Scene, drop: &DropView, is_free: bool) -> Option<Sku> {
    let takes_any = scene.rng().chance(15);
    scene.rng().any(drop.skus().into_iter().filter(|sku| takes_any || (drop.free_units(sku) > 0) == is_free))
}

pub(super) fn order(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(DropView::is_selling)?;
    let sku = item(scene, drop, true)?;
    let units = if drop.free_units(sku) > 1 { scene.rng().one_of(&UNITS) } else { 1 };
    if scene.rng().chance(20) {
        return visit(scene, drop, Visit::Tap { sku, units });
    }
    visit(scene, drop, Visit::Order { sku, units })
}

/// A customer comes back, so that limits add up and orders share parcels.
fn order_again(scene: &mut Scene) -> Option<Step> {
    let earlier = scene.order(OrderStatus::Confirmed, |order| !order.is_delivered())?;
    let drop = Some(&scene.view.drops[&earlier.drop]).filter(|drop| drop.is_selling())?;
    let action = Visit::Order { sku: item(scene, drop, true)?, units: 1 };
    Some(Step::Visit { buyer: earlier.buyer, drop: drop.label, action })
}

fn follow(scene: &mut Scene) -> Option<Step> {
    use Following::*;
    let seller = scene.drop(|_| true)?.seller;
    let action = scene.rng().one_of(&[Follow, Follow, ShareEmail, ShareEmail, StopSharingEmail, Unfollow]);
    Some(Step::Follow { buyer: scene.buyer(), seller, action })
}

fn press(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(DropView::is_selling)?;
    let sku = item(scene, drop, true)?;
    visit(scene, drop, Visit::Press { sku })
}

pub(super) fn join_waitlist(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(DropView::is_selling)?;
    let sku = item(scene, drop, false)?;
    if scene.rng().chance(15) {
        return visit(scene, drop, Visit::Choose { sku });
    }
    let units = scene.rng().one_of(&UNITS);
    visit(scene, drop, Visit::JoinWaitlist { sku, units })
}

fn enter(scene: &mut Scene) -> Option<Step> {
    let buyers = scene.generator.buyers.len();
    let drop = scene.drop(|drop| drop.is_undecided() && !drop.is_over() && drop.queue.len() < buyers)?;
    let mut choices = scene.rng().shuffled(drop.skus());
    if scene.rng().chance(15) {
        return visit(scene, drop, Visit::Choose { sku: choices[0] });
    }
    if scene.rng().chance(70) {
        let buyer = scene.buyer();
        return send_picks(scene, drop, buyer, choices);
    }
    choices.truncate(1 + scene.rng().below(3));
    let action = Visit::Enter { choices, units: scene.rng().one_of(&UNITS) };
    visit(scene, drop, action)
}

/// Mostly for items that are gone. During a head start, latecomers also wait for free ones.
fn wait_for_picks(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(DropView::is_selling)?;
    let takes_any = drop.has_head_start() || scene.rng().chance(10);
    let skus = scene.rng().shuffled(drop.skus().into_iter().filter(|sku| takes_any || drop.free_units(sku) == 0));
    let buyer = scene.buyer();
    send_picks(scene, drop, buyer, skus)
}

/// Sends a list with some of the first of these items.
fn send_picks(scene: &mut Scene, drop: &DropView, buyer: Person, mut skus: Vec<Sku>) -> Option<Step> {
    if skus.is_empty() {
        return None;
    }
    let rng = scene.rng();
    skus.truncate(rng.one_of(&[1, 2, 2, 3, 4]));
    let picks: Vec<AskedPick> = skus.into_iter().map(|sku| AskedPick { sku, units: rng.one_of(&UNITS) }).collect();
    let names_up_to = rng.chance(if drop.has_cart() { 35 } else { 10 });
    let up_to = names_up_to.then(|| 1 + rng.below(picks.len()) as u32);
    let is_stale = drop.queue.contains(&buyer) && rng.chance(20);
    let version = if is_stale { Version::Stale } else { rng.one_of(&[Version::Absent, Version::Current]) };
    Some(Step::Visit { buyer, drop: drop.label, action: Visit::SendPicks { picks, up_to, version } })
}

/// Somebody who waits changes their mind, on the page or with a new list.
fn change_picks(scene: &mut Scene) -> Option<Step> {
    let memory = scene.memory;
    let view = scene.view;
    let wish = scene.rng().any(memory.wishes.iter())?;
    let drop = &view.drops[&wish.drop];
    if scene.rng().chance(40) {
        let further = scene.rng().any(drop.skus().into_iter().filter(|sku| !wish.wants(sku)));
        let skus = scene.rng().shuffled(wish.picks.iter().map(|pick| pick.sku).chain(further));
        return send_picks(scene, drop, wish.buyer, skus);
    }
    let sku = scene.rng().one_of(&wish.picks).sku;
    let other = scene.rng().any(drop.skus())?;
    let action = scene.rng().one_of(&[Visit::Unchoose { sku }, Visit::Prefer { sku }, Visit::Choose { sku: other }]);
    Some(Step::Visit { buyer: wish.buyer, drop: wish.drop, action })
}

fn leave(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.queue.is_empty())?;
    let buyer = scene.rng().any(drop.queue.iter().copied()).unwrap_or_else(|| scene.buyer());
    Some(Step::Visit { buyer, drop: drop.label, action: Visit::Leave })
}

fn set_line(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |_| true)?;
    let drop = &scene.view.drops[&order.drop];
    if !drop.has_cart() && scene.rng().chance(90) {
        return None;
    }
    let action = Checkout::SetLine { sku: item(scene, drop, true)?, units: scene.rng().one_of(&[1, 1, 1, 1, 2]) };
    Some(Step::Checkout { order, action })
}

fn remove_line(scene: &mut Scene) -> Option<Step> {
    let view = scene.view;
    let which = scene.order(OrderStatus::Reserved, |_| true)?;
    let order = view.choose(which, OrderStatus::Reserved)?;
    let drop = Some(&view.drops[&which.drop]).filter(|drop| drop.has_cart())?;
    let sku = scene.rng().any(drop.skus().into_iter().filter(|sku| order.units_of(sku) > 0))?;
    Some(Step::Checkout { order: which, action: Checkout::SetLine { sku, units: order.units_of(sku) - 1 } })
}

fn choose_destination(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |order| order.shipping.is_some() || order.pickup.is_some())?;
    Some(Step::Checkout { order, action: Checkout::Choose(scene.rng().one_of(&DESTINATIONS)) })
}

fn pay(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |_| true)?;
    let rng = scene.rng();
    let card =
        if rng.chance(80) { Card::Good } else { rng.one_of(&[Card::Shared, Card::Declined, Card::DeclinedForGood]) };
    Some(Step::Checkout { order, action: Checkout::Pay { to: rng.one_of(&DESTINATIONS), card } })
}

fn annotate(scene: &mut Scene) -> Option<Step> {
    Some(Step::Checkout { order: scene.order(OrderStatus::Reserved, |_| true)?, action: Checkout::Annotate })
}

fn cancel(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |_| true)?;
    let action = if scene.rng().chance(80) { Checkout::Cancel } else { Checkout::CancelBySeller };
    Some(Step::Checkout { order, action })
}

fn look(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.orders.is_empty())?.label;
    let at = scene.rng().one_of(&[Sight::DropPage, Sight::DropPage, Sight::OwnOrders, Sight::Studio, Sight::Search]);
    // A guest has no password with which a browser could sign in.
    let who = match scene.buyer() {
        buyer if !buyer.is_guest() => buyer,
        _ if at == Sight::OwnOrders => return None,
        _ => Person::Stranger,
    };
    Some(Step::Look { who, drop, at })
}
