//! The last steps of a story. They end its waiting rooms and draws, since only then can their offers be verified,
//! and refund an order part by part.

use livedrop_proto::rest::orders::OrderStatus;

use crate::rng::Rng;
use crate::steps::{AfterSale, Checkout, Manage, Operate, Refund, Step, Which};
use crate::view::{DropView, View};

pub fn last_steps(view: &View, seed: u64) -> Vec<Step> {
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

    steps.extend(refund_in_parts(view, &mut Rng::new(seed)));
    steps
}

/// Refunds the parts of the order with the most lines in a random sequence. What is left of it is refunded too, or disputed.
fn refund_in_parts(view: &View, rng: &mut Rng) -> Vec<Step> {
    let orders = view.drops.values().flat_map(|drop| drop.orders.iter().map(move |order| (drop, order)));
    let paid = orders.filter(|(_, order)| order.status == OrderStatus::Confirmed && order.amount.amount > 0);
    let Some((drop, order)) = paid.max_by_key(|(_, order)| (order.lines.len(), order.discount_code.is_some())) else {
        return Vec::new();
    };

    let mut parts = vec![Refund::ThirdOfShipping, Refund::Shipping, Refund::Goodwill];
    for sku in drop.skus() {
        parts.extend(vec![Refund::OneUnit(sku); order.units_left_of(sku).min(2) as usize]);
    }
    let mut actions: Vec<AfterSale> =
        rng.shuffled(parts).into_iter().map(|what| AfterSale::Refund { what, restock: false }).collect();
    if rng.chance(30) {
        actions.truncate(rng.below(actions.len()));
        actions.push(AfterSale::Dispute { is_lost: rng.chance(70), is_won_late: rng.chance(30) });
    } else {
        actions.push(AfterSale::Refund { what: Refund::Everything, restock: false });
    }

    let own = drop.orders_of(order.buyer).filter(|other| other.status == OrderStatus::Confirmed);
    let which =
        Which { buyer: order.buyer, drop: drop.label, older: own.take_while(|other| other.id != order.id).count() };
    actions.into_iter().map(|action| Step::AfterSale { order: which, action }).collect()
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
