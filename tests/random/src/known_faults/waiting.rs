//! Short stories about those who wait, in which the shop or a rule has been wrong.

use super::stories::{
    A, B, OPENING, ann_checks_out, ann_in, ann_orders_in, ann_pays, ann_sets, enter, look, manage, mugs, order, pieces,
    publish, room, visit, wait_for,
};
use crate::people::Person::*;
use crate::plan::{LEAD_SECONDS, Plan, PlannedItem, Turn};
use crate::steps::{AfterSale, Checkout, Manage, Operate, Refund, Sight, Step, Subject, Visit};

const DEE_WAITS_IN_EARLY_ACCESS: Step =
    Step::Visit { buyer: Dee, drop: B, action: Visit::JoinWaitlist { sku: "mug", units: 1 } };

pub(super) fn disabled_buyer_keeps_her_place() -> Vec<Step> {
    vec![
        publish(mugs(1)),
        order(Ann, "mug"),
        wait_for(Dee, "mug"),
        Step::Operate(Operate::Disable(Dee)),
        look(Sight::Studio),
        Step::Operate(Operate::Enable(Dee)),
        ann_checks_out(Checkout::Cancel),
    ]
}

pub(super) fn disabled_buyer_is_passed_over() -> Vec<Step> {
    vec![
        publish(mugs(1)),
        order(Ann, "mug"),
        wait_for(Dee, "mug"),
        wait_for(Kim, "mug"),
        Step::Operate(Operate::Disable(Dee)),
        ann_checks_out(Checkout::Cancel),
    ]
}

/// Ann buys the only mug of the early access, and the main drop has another.
fn early_access_sells_out() -> Vec<Step> {
    vec![
        publish(Plan { turn: Turn::Later, ..mugs(1) }),
        manage(Manage::AddEarlyAccess { early: B, skus: vec!["mug"] }),
        ann_orders_in(B),
        ann_pays(B),
    ]
}

pub(super) fn early_access_ends_while_a_buyer_is_disabled() -> Vec<Step> {
    let mut story = early_access_sells_out();
    story.extend([
        DEE_WAITS_IN_EARLY_ACCESS,
        Step::Operate(Operate::Disable(Dee)),
        Step::Manage { drop: B, action: Manage::End },
        Step::Operate(Operate::Enable(Dee)),
        OPENING,
    ]);
    story
}

/// Each step takes a second, so the main drop opens and serves Dee in the step in which she joins.
pub(super) fn early_access_is_joined_in_its_last_second() -> Vec<Step> {
    let mut story = early_access_sells_out();
    let seconds = LEAD_SECONDS - story.len() as i64 - 1;
    story.extend([Step::Wait { seconds }, DEE_WAITS_IN_EARLY_ACCESS]);
    story
}

/// After Ann's order in early access, her limit has no room for the two mugs that she has entered for.
pub(super) fn entrant_beyond_her_limit_chooses_on_the_page() -> Vec<Step> {
    let items = vec![PlannedItem { stock: 2, ..PlannedItem::ONE_OFF }; 2];
    vec![
        room(Plan { items, limit: 2, ..pieces() }),
        visit(Ann, Visit::Enter { choices: vec!["mug"], units: 2 }),
        manage(Manage::AddEarlyAccess { early: B, skus: vec!["mug"] }),
        ann_orders_in(B),
        visit(Ann, Visit::Choose { sku: "bowl" }),
    ]
}

/// Dee or Kim misses the jar, which gives entrants a head start. Ben's network holds its share, so the last free unit
/// is kept for him.
pub(super) fn served_entrant_picks_again_in_the_head_start() -> Vec<Step> {
    vec![
        room(pieces()),
        enter(Ann, &["mug"]),
        enter(Ben, &["bowl"]),
        enter(Dee, &["jar"]),
        enter(Kim, &["jar"]),
        OPENING,
        wait_for(Ben, "vase"),
    ]
}

/// The free mug is confirmed at once, so the bowl gets an order of its own, which is then Dee's last offer.
pub(super) fn free_pick_is_asked_for_again_after_a_later_offer() -> Vec<Step> {
    let items = [0, 2_000].map(|cents| PlannedItem { stock: 1, cents }).to_vec();
    vec![
        publish(Plan { items, ..pieces() }),
        order(Ann, "bowl"),
        ann_sets("mug", 1),
        wait_for(Dee, "mug"),
        wait_for(Dee, "bowl"),
        manage(Manage::Restock { sku: "mug", units: 1 }),
        manage(Manage::Restock { sku: "bowl", units: 1 }),
        wait_for(Dee, "mug"),
    ]
}

/// A table that is saved with two more units makes the repriced item free. So Dee's offer is sold at once.
pub(super) fn refunded_item_has_become_free() -> Vec<Step> {
    let items = [1, 2].map(|stock| PlannedItem { stock, ..PlannedItem::ONE_OFF }).to_vec();
    vec![
        publish(Plan { items, ..Plan::default() }),
        order(Ann, "mug"),
        ann_pays(A),
        wait_for(Dee, "mug"),
        manage(Manage::SaveTable { repriced: "mug", counted: "bowl", units: 2 }),
        Step::AfterSale { order: ann_in(A), action: AfterSale::Refund { what: Refund::Everything, restock: true } },
    ]
}

pub(super) fn prices_change_while_an_awaited_product_is_taken_down() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_pays(A),
        wait_for(Dee, "mug"),
        Step::Operate(Operate::TakeDown(Subject::Product { drop: A, sku: "mug" })),
        manage(Manage::RepriceHereOnly { sku: "mug" }),
        manage(Manage::Reprice { sku: "vase" }),
    ]
}
