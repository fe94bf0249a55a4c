//! The moves of the operator, the payment gateway and the clock.

use super::{Move, Scene};
use crate::site::seconds_of;
use crate::steps::{Operate, Step, Subject};

/// A story stays in the year in which it begins, because earnings are read for that one.
const STORY_SECONDS_MAX: i64 = 10 * 86_400;

pub(super) const MOVES: &[Move] = &[
    Move { weight: 10, make: wait },
    Move { weight: 1, make: interfere },
    Move { weight: 2, make: close_account },
    Move { weight: 1, make: restrict_seller },
    Move { weight: 5, make: add_webhook_endpoint },
    Move { weight: 10, make: recover },
];

fn wait(scene: &mut Scene) -> Option<Step> {
    let deadline = scene.view.next_deadline()?;
    // Most of the time goes by while nothing is on sale.
    if scene.view.drops.values().any(|drop| drop.is_selling()) && scene.rng().chance(50) {
        return None;
    }
    let first_start = scene.view.drops.values().map(|drop| seconds_of(drop.starts_at)).min()?;
    let seconds =
        if deadline - first_start > STORY_SECONDS_MAX { 20 } else { scene.rng().one_of(&[20, 400, 86_400, 86_400]) };
    if seconds == 400 && scene.view.orders().any(|order| order.is_held()) && scene.rng().chance(50) {
        return Some(Step::Outage { seconds: scene.rng().one_of(&[10, 400, 2_000]) });
    }
    Some(Step::Wait { seconds })
}

fn interfere(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over())?;
    let sku = scene.rng().any(drop.skus())?;
    let mut actions = vec![
        Operate::TakeDown(Subject::Drop(drop.label)),
        Operate::TakeDown(Subject::Product { drop: drop.label, sku }),
        Operate::TakeDown(Subject::Seller(drop.seller)),
        Operate::CancelDrop(drop.label),
        Operate::StallGateway,
        Operate::StallGateway,
    ];
    // A guest could not sign in again.
    actions.extend(Some(scene.buyer()).filter(|buyer| !buyer.is_guest()).map(Operate::Disable));
    Some(Step::Operate(scene.rng().one_of(&actions)))
}

/// Somebody who has entered or waits goes for good. At least two buyers stay, so that the story goes on.
fn close_account(scene: &mut Scene) -> Option<Step> {
    if scene.generator.buyers.len() <= scene.memory.closed.len() + 2 {
        return None;
    }

    let drop = scene.drop(|drop| !drop.queue.is_empty())?;
    let buyer = scene.rng().any(drop.queue.iter().copied())?;
    Some(Step::Operate(Operate::CloseAccount(buyer)))
}

/// It is skipped in a shop without Connect.
fn restrict_seller(scene: &mut Scene) -> Option<Step> {
    let seller = scene.drop(|drop| !drop.is_over())?.seller;
    Some(Step::Operate(Operate::ReviewSeller { seller, is_active: false }))
}

fn add_webhook_endpoint(scene: &mut Scene) -> Option<Step> {
    (!scene.memory.has_webhook_endpoint).then_some(Step::Operate(Operate::AddWebhookEndpoint))
}

fn recover(scene: &mut Scene) -> Option<Step> {
    let memory = scene.memory;
    let mut actions: Vec<Operate> = memory.taken_down.iter().copied().map(Operate::Restore).collect();
    actions.extend(memory.disabled.difference(&memory.closed).copied().map(Operate::Enable));
    actions.extend(memory.restricted.iter().map(|seller| Operate::ReviewSeller { seller: *seller, is_active: true }));
    actions.extend(memory.is_gateway_stalled.then_some(Operate::ResumeGateway));
    scene.rng().any(actions).map(Step::Operate)
}
