//! The last steps of a story. They end its waiting rooms and draws, since only then can their offers be verified.

use livedrop_proto::rest::orders::OrderStatus;

use crate::steps::{AfterSale, Checkout, Manage, Operate, Step, Which};
use crate::view::{DropView, View};

pub fn last_steps(view: &View) -> Vec<Step> {
    let mut steps = Vec::new();
    for drop in view.drops.values() {
        let has_entrants = drop.waiting_room.is_some() || drop.draw.is_some();
        if !has_entrants || drop.is_over() {
            continue;
        }

        if drop.is_selling() {
            steps.push(Step::Manage { drop: drop.label, action: Manage::End });
            steps.extend(swap_for_held_item(drop).into_iter().flatten());
        } else {
            steps.push(Step::Operate(Operate::CancelDrop(drop.label)));
        }
    }
    steps
}

/// Frees a held item, which entrants may have waited for, and swaps a sold one for it.
fn swap_for_held_item(drop: &DropView) -> Option<[Step; 2]> {
    let oldest = |status: OrderStatus| {
        let order = drop.orders.iter().find(|order| order.status == status)?;
        let sku = drop.skus().into_iter().find(|sku| order.units_left_of(sku) > 0)?;
        Some((Which { buyer: order.buyer, drop: drop.label, older: 0 }, sku))
    };
    let (held, new_sku) = oldest(OrderStatus::Reserved)?;
    let (paid, sku) = oldest(OrderStatus::Confirmed)?;

    Some([
        Step::Checkout { order: held, action: Checkout::CancelBySeller },
        Step::AfterSale { order: paid, action: AfterSale::Swap { sku, new_sku, restock: true } },
    ])
}
