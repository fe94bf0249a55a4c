//! The moves of sellers who plan and run drops.

use livedrop_proto::rest::drops::DropStatus;

use super::{Move, Scene};
use crate::people::Person;
use crate::plan::{Plan, PlannedItem, Turn};
use crate::steps::{Correction, Manage, PRODUCT_SKUS, Readers, SKUS, ShelfAction, Sight, Step};
use crate::view::DropView;

/// Few drops are open at a time, so that buyers meet in them.
const OPEN_DROPS_MAX: usize = 3;

pub(super) const MOVES: &[Move] = &[
    Move { weight: 10, make: publish },
    Move { weight: 10, make: add_early_access },
    Move { weight: 5, make: copy },
    Move { weight: 4, make: copy_in_studio },
    Move { weight: 2, make: cancel_unopened },
    Move { weight: 4, make: change_stock },
    Move { weight: 6, make: use_shelf },
    Move { weight: 3, make: offer_from_shelf },
    Move { weight: 3, make: sell_by_link },
    Move { weight: 3, make: stop_link },
    Move { weight: 5, make: set_product_sku },
    Move { weight: 1, make: refund_item },
    Move { weight: 2, make: move_draw },
    Move { weight: 4, make: edit },
    Move { weight: 4, make: correct_terms },
    Move { weight: 3, make: watch_queue },
    Move { weight: 2, make: write },
    Move { weight: 1, make: pause },
    Move { weight: 10, make: resume },
    Move { weight: 2, make: stop },
];

fn open_drops(scene: &Scene) -> usize {
    scene.view.drops.values().filter(|drop| !drop.is_over()).count()
}

fn manage(drop: &DropView, action: Manage) -> Option<Step> {
    Some(Step::Manage { drop: drop.label, action })
}

fn write(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| drop.orders.iter().any(|order| order.was_paid()))?;
    if !scene.memory.messages.is_empty() && scene.rng().chance(25) {
        return manage(drop, Manage::StopMessage);
    }
    let follower = scene.buyer();
    let to = scene.rng().one_of(&[Readers::FollowersWith(follower), Readers::Buyers, Readers::Pickup]);
    manage(drop, Manage::Write { to, delay_seconds: scene.rng().one_of(&[1, 1, 4]) })
}

fn publish(scene: &mut Scene) -> Option<Step> {
    let open = open_drops(scene);
    if open >= OPEN_DROPS_MAX || open > 0 && scene.rng().chance(85) {
        return None;
    }
    let rng = scene.rng();
    let stocks: &[u32] = rng.one_of(&[&[1][..], &[1], &[1, 2, 3], &[2, 5], &[12], &[12]]);
    let count = rng.one_of(&[1, 2, 3, 4, 4]);
    // Only items of one price can be swapped.
    let prices: &[u64] = if rng.chance(30) { &[2_000] } else { &[0, 1_000, 1_999, 2_000, 2_500, 4_500] };
    let item = |_| PlannedItem { stock: rng.one_of(stocks), cents: rng.one_of(prices) };
    let items = (0..count).map(item).collect();
    let turns = [Turn::Now, Turn::Now, Turn::Now, Turn::Later, Turn::WaitingRoom, Turn::WaitingRoom, Turn::Draw];
    let plan = Plan {
        seller: if rng.chance(85) { Person::Sam } else { Person::Tess },
        items,
        has_sizes: count > 1 && rng.chance(25),
        has_cart: rng.chance(if count > 1 { 75 } else { 25 }),
        is_unlisted: rng.chance(12),
        turn: if rng.chance(7) { Turn::Edition } else { rng.one_of(&turns) },
        limit: rng.one_of(&[0, 0, 0, 1, 2, 3, 10]),
        limits_first_product: rng.chance(20),
        is_protected: rng.chance(30),
        has_shares: rng.chance(40),
        hold_seconds: rng.one_of(&[60, 600, 600, 900]),
        ships: rng.chance(70),
        has_item_shipping: rng.chance(30),
        pickup_place: rng.one_of(&[None, None, None, Some("the market"), Some("the workshop")]),
        has_tax: rng.chance(50),
        adds_tax: rng.chance(40),
        has_states: rng.chance(50),
        has_mixed_rates: rng.chance(50),
        has_free_shipping: rng.chance(30),
        time_zone: rng.one_of(&[None, None, Some("Europe/Berlin"), Some("America/New_York")]),
    };
    Some(Step::Publish { drop: scene.new_label(), plan })
}

fn add_early_access(scene: &mut Scene) -> Option<Step> {
    let main = scene.drop(|drop| drop.status == DropStatus::Upcoming && drop.early_drop_id.is_none())?;
    if scene.rng().chance(40) {
        return manage(main, Manage::GiveFirstPick { early: scene.new_label(), opens_now: scene.rng().chance(60) });
    }
    let mut skus = scene.rng().shuffled(main.skus());
    skus.truncate(1 + scene.rng().below(SKUS.len()));
    manage(main, Manage::AddEarlyAccess { early: scene.new_label(), skus })
}

fn copy(scene: &mut Scene) -> Option<Step> {
    let takes_any = scene.rng().chance(20);
    let original = scene.drop(|drop| takes_any || drop.is_over()).filter(|_| open_drops(scene) < OPEN_DROPS_MAX)?;
    let copy = scene.new_label();
    if !takes_any && scene.rng().chance(60) {
        return manage(original, Manage::RunAgain { copy });
    }
    manage(original, if scene.rng().chance(25) { Manage::DuplicateFresh { copy } } else { Manage::Duplicate { copy } })
}

fn use_shelf(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_timed_edition())?;
    let rng = scene.rng();
    let sku = rng.any(drop.skus())?;
    let in_studio = rng.chance(40);
    let actions = [
        ShelfAction::SellElsewhere { cancels_hold: false, in_studio },
        ShelfAction::SellElsewhere { cancels_hold: true, in_studio },
        ShelfAction::TakeBack { in_studio },
        ShelfAction::TakeBack { in_studio },
        ShelfAction::MakeMore { in_studio },
        ShelfAction::Count { units: rng.one_of(&[0, 1, 3]) },
        ShelfAction::TopUp,
        ShelfAction::PutBack,
    ];
    manage(drop, Manage::Shelf { sku, action: rng.one_of(&actions) })
}

fn offer_from_shelf(scene: &mut Scene) -> Option<Step> {
    if open_drops(scene) >= OPEN_DROPS_MAX {
        return None;
    }
    let drop = scene.drop(|drop| !drop.is_timed_edition())?;
    let sku = scene.rng().any(drop.skus())?;
    let on_shelf = scene.memory.workshop.on_shelf(scene.view, &scene.view.good(drop.label, sku));
    if on_shelf == 0 && scene.rng().chance(75) {
        return None;
    }

    let next = scene.new_label();
    let (from_shelf, new_units) = scene.rng().one_of(&[(1, 0), (1, 0), (2, 0), (1, 2), (0, 1)]);
    let actions = [ShelfAction::Offer { next, from_shelf, new_units }, ShelfAction::OfferInStudio { next }];
    manage(drop, Manage::Shelf { sku, action: scene.rng().one_of(&actions) })
}

fn sell_by_link(scene: &mut Scene) -> Option<Step> {
    if open_drops(scene) >= OPEN_DROPS_MAX {
        return None;
    }
    let drop = scene.drop(|drop| !drop.is_timed_edition())?;
    let sku = scene.rng().any(drop.skus())?;
    let action = ShelfAction::SellByLink { next: scene.new_label(), units: scene.rng().one_of(&[0, 1, 1, 1, 2, 3]) };
    manage(drop, Manage::Shelf { sku, action })
}

fn set_product_sku(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|_| true)?;
    let sku = scene.rng().any(drop.skus())?;
    let to = if scene.rng().chance(85) { Some(scene.rng().one_of(&PRODUCT_SKUS)) } else { None };
    manage(drop, Manage::SetProductSku { sku, to })
}

fn stop_link(scene: &mut Scene) -> Option<Step> {
    let borrowers: Vec<_> = scene.memory.loans.open.iter().map(|loan| loan.borrower).collect();
    let drop = scene.drop(|drop| !drop.is_over() && borrowers.contains(&drop.label))?;
    manage(drop, scene.rng().one_of(&[Manage::End, Manage::Cancel]))
}

fn refund_item(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| drop.orders.iter().any(|order| order.was_paid()))?;
    let sold = drop.skus().into_iter().filter(|sku| drop.item(sku).is_some_and(|item| item.sold > 0));
    let sku = scene.rng().any(sold)?;
    manage(drop, Manage::RefundItem { sku, restock: scene.rng().chance(40) })
}

fn move_draw(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| drop.draw.is_some() && drop.is_undecided() && !drop.is_over())?;
    manage(drop, Manage::MoveDraw { seconds: scene.rng().one_of(&[-60, 600, 3_700, 3_700]) })
}

fn copy_in_studio(scene: &mut Scene) -> Option<Step> {
    let original = scene.drop(|_| true).filter(|_| open_drops(scene) < OPEN_DROPS_MAX)?;
    let copy = scene.new_label();
    let actions =
        [Manage::RunAgainInStudio { copy }, Manage::DuplicateInStudio { copy }, Manage::RespellInStudio { copy }];
    manage(original, scene.rng().one_of(&actions))
}

/// Cancels early access before its start.
fn cancel_unopened(scene: &mut Scene) -> Option<Step> {
    manage(scene.drop(|drop| drop.status == DropStatus::Upcoming && drop.main_drop_id.is_some())?, Manage::Cancel)
}

fn change_stock(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over())?;
    let sku = scene.rng().any(drop.skus())?;
    let new_sku = scene.rng().one_of(&SKUS);
    let repriced = scene.rng().any(drop.skus())?;
    let units = scene.rng().one_of(&[-1, -1, 1, 2]);
    let actions = [
        Manage::Restock { sku, units: 1 },
        Manage::Restock { sku, units: 2 },
        Manage::SetAside { sku },
        Manage::AddItem { sku: new_sku },
        Manage::SaveTable { repriced, counted: sku, units },
    ];
    manage(drop, scene.rng().one_of(&actions))
}

fn edit(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over())?;
    let mut actions = vec![
        Manage::Reprice { sku: scene.rng().any(drop.skus())? },
        Manage::RepriceHereOnly { sku: scene.rng().any(drop.skus())? },
        Manage::EndIn { seconds: scene.rng().one_of(&[20, 3_600]) },
        Manage::SetHold { seconds: scene.rng().one_of(&[60, 300, 900]) },
        Manage::RaiseLimit,
        Manage::Rebrand,
    ];
    actions.extend((drop.status == DropStatus::Upcoming).then_some(Manage::Postpone));
    if drop.pickup.is_some() {
        actions.extend([
            Manage::MovePickup,
            Manage::ShiftPickup,
            Manage::LimitPickup,
            Manage::LimitPickup,
            Manage::RemovePickupTime,
        ]);
    }
    manage(drop, scene.rng().one_of(&actions))
}

fn correct_terms(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over() && !drop.orders.is_empty())?;
    let corrections = [
        Correction::Postage(scene.rng().one_of(&[290, 690, 1_490])),
        Correction::FreeFrom(scene.rng().one_of(&[2_000, 6_000])),
        Correction::CheaperCountry,
        Correction::Tax(scene.rng().one_of(&["16", "21"])),
        Correction::ToggleAddedTax,
        Correction::NextTaxClass(scene.rng().any(drop.skus())?),
    ];
    manage(drop, Manage::CorrectTerms(scene.rng().one_of(&corrections)))
}

fn watch_queue(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| drop.is_selling() && !drop.queue.is_empty())?;
    Some(Step::Look { who: drop.seller, drop: drop.label, at: Sight::Studio })
}

fn pause(scene: &mut Scene) -> Option<Step> {
    manage(scene.drop(|drop| matches!(drop.status, DropStatus::Live | DropStatus::SoldOut))?, Manage::Pause)
}

fn resume(scene: &mut Scene) -> Option<Step> {
    manage(scene.drop(|drop| drop.status == DropStatus::Paused && !drop.taken_down)?, Manage::Resume)
}

fn stop(scene: &mut Scene) -> Option<Step> {
    let drop = scene.drop(|drop| !drop.is_over() && drop.orders.len() + drop.queue.len() > 1)?;
    manage(drop, scene.rng().one_of(&[Manage::End, Manage::Cancel]))
}
