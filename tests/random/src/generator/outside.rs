//! The moves of sellers who take payments outside the shop.

use livedrop_proto::rest::orders::OrderStatus;

use super::{Move, Scene};
use crate::steps::{Destination, Manage, Outside, Step};

pub(super) const MOVES: &[Move] = &[
    Move { weight: 9, make: confirm },
    Move { weight: 5, make: confirm_late },
    Move { weight: 2, make: confirm_wrongly },
    Move { weight: 2, make: extend },
    Move { weight: 1, make: toggle_checkout },
];

fn confirm(scene: &mut Scene) -> Option<Step> {
    confirm_if(scene, OrderStatus::Reserved)
}

fn confirm_late(scene: &mut Scene) -> Option<Step> {
    confirm_if(scene, OrderStatus::Expired)
}

fn confirm_wrongly(scene: &mut Scene) -> Option<Step> {
    let status = scene.rng().one_of(&[OrderStatus::Reserved, OrderStatus::Paying, OrderStatus::Cancelled]);
    if status != OrderStatus::Reserved {
        return confirm_if(scene, status);
    }
    Some(Step::Outside { order: scene.order(status, |_| true)?, status, action: Outside::ConfirmOtherTotal })
}

fn confirm_if(scene: &mut Scene, status: OrderStatus) -> Option<Step> {
    let order = scene.order(status, |_| true)?;
    let to = scene.rng().one_of(&[Destination::Home, Destination::Home, Destination::Abroad, Destination::Pickup]);
    Some(Step::Outside { order, status, action: Outside::Confirm { to } })
}

fn extend(scene: &mut Scene) -> Option<Step> {
    let status = OrderStatus::Reserved;
    Some(Step::Outside { order: scene.order(status, |_| true)?, status, action: Outside::Extend })
}

fn toggle_checkout(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over())?;
    Some(Step::Manage { drop: drop.label, action: Manage::ToggleCheckout })
}
