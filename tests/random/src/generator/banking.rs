//! The moves of buyers who pay at their bank.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Move, Scene};
use crate::steps::{AtBank, Card, Checkout, Destination, Step};

pub(super) const MOVES: &[Move] = &[Move { weight: 6, make: pay }, Move { weight: 10, make: decide }];

fn pay(scene: &mut Scene) -> Option<Step> {
    let order = scene.order(OrderStatus::Reserved, |_| true)?;
    let to = scene.rng().one_of(&[Destination::Home, Destination::Home, Destination::Pickup]);
    Some(Step::Checkout { order, action: Checkout::Pay { to, card: Card::Ideal } })
}

fn decide(scene: &mut Scene) -> Option<Step> {
    let memory = scene.memory;
    let page = scene.rng().any(memory.bank_pages.iter().filter(|page| page.decision.is_none()))?;
    let action = scene.rng().one_of(&[AtBank::Approve, AtBank::Approve, AtBank::GiveUp, AtBank::PayAnotherWay]);
    Some(Step::Bank { buyer: page.buyer, action })
}
