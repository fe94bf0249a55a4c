//! The moves with discount codes.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Move, Scene};
use crate::steps::{Benefit, Checkout, CodePlan, Manage, Step};

pub(super) const MOVES: &[Move] = &[
    Move { weight: 10, make: create },
    Move { weight: 25, make: type_code },
    Move { weight: 2, make: remove },
    Move { weight: 1, make: end },
];

const WORDS: [&str; 3] = ["SPRING", "FRIENDS", "THANKS"];
/// The large ones leave nothing, or less than the gateway can charge.
const BENEFITS: [Benefit; 10] = {
    use Benefit::*;
    [
        Percent(10),
        Percent(15),
        Percent(33),
        Percent(99),
        Percent(100),
        Cents(1),
        Cents(777),
        Cents(1_990),
        FreeShipping,
        FreeShipping,
    ]
};

fn create(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over())?;
    let codes = &scene.memory.codes;
    let now = scene.view.now;
    let rng = scene.rng();

    let word = rng.one_of(&WORDS);
    let is_taken = codes.with_word(drop, word).is_some_and(|code| !code.has_ended(now));
    if is_taken && rng.chance(95) {
        return None;
    }

    let plan = CodePlan {
        word,
        benefit: rng.one_of(&BENEFITS),
        is_for_one_drop: rng.chance(25),
        minimum: rng.chance(25).then(|| rng.one_of(&[1_000, 2_500, 4_000])),
        seconds: rng.chance(15).then(|| rng.one_of(&[10, 300])),
        max_uses: rng.chance(40).then(|| rng.one_of(&[1, 2, 3])),
        is_once_per_customer: rng.chance(30),
    };
    Some(Step::Manage { drop: drop.label, action: Manage::CreateCode(plan) })
}

/// Mostly a code that the order's seller has, and in an order that has none.
fn type_code(scene: &mut Scene) -> Option<Step> {
    let takes_any = scene.rng().chance(8);
    let order = scene.order(OrderStatus::Reserved, |order| takes_any || order.discount_code.is_none())?;

    let seller = scene.view.drops[&order.drop].seller;
    let known = scene.memory.codes.all.iter().filter(|code| takes_any || code.seller == seller);
    let word = scene.rng().any(known)?.plan.word;
    Some(Step::Checkout { order, action: Checkout::TypeCode { word } })
}

fn remove(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |order| order.discount_code.is_some())?;
    Some(Step::Checkout { order, action: Checkout::RemoveCode })
}

/// A code ends under an open checkout.
fn end(scene: &mut Scene) -> Option<Step> {
    let which = scene.order(OrderStatus::Reserved, |order| order.discount_code.is_some())?;
    let order = scene.view.choose(which, OrderStatus::Reserved)?;
    let word = scene.memory.codes.of(order)?.plan.word;
    Some(Step::Manage { drop: which.drop, action: Manage::EndCode { word } })
}
