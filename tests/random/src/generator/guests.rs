//! The guest acts first, and says later who he is.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Move, Scene, buying};
use crate::people::{GUEST, Person};
use crate::steps::{Handover, Step};

pub(super) const MOVES: &[Move] = &[
    Move { weight: 9, make: act_first },
    Move { weight: 8, make: sign_in },
    Move { weight: 5, make: open_link },
    Move { weight: 10, make: correct_email },
];

/// The guest orders or waits, also in a story whose buyers he is not among.
fn act_first(scene: &mut Scene) -> Option<Step> {
    let step = if scene.rng().chance(50) { buying::order(scene) } else { buying::join_waitlist(scene) };
    let Step::Visit { drop, action, .. } = step? else { return None };
    Some(Step::Visit { buyer: GUEST, drop, action })
}

fn sign_in(scene: &mut Scene) -> Option<Step> {
    let has_cart = scene.view.orders().any(|order| order.buyer == GUEST && order.is_held());
    let has_place = scene.memory.wishes.iter().any(|wish| wish.buyer == GUEST);
    if !has_cart && !has_place {
        return None;
    }
    Some(Step::HandOver { to: account(scene)?, way: Handover::SignIn })
}

fn open_link(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |order| order.buyer == GUEST)?;
    Some(Step::HandOver { to: account(scene)?, way: Handover::OpenLink(order) })
}

fn correct_email(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Confirmed, |order| order.buyer == GUEST)?;
    Some(Step::HandOver { to: account(scene)?, way: Handover::CorrectEmail(order) })
}

fn account(scene: &mut Scene) -> Option<Person> {
    Some(scene.buyer()).filter(|buyer| !buyer.is_guest())
}
