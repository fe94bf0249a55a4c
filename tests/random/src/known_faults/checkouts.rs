//! Short stories about unpaid orders, in which the shop or a rule has been wrong.

use super::stories::{
    A, B, OPENING, PAY, ann_checks_out, ann_in, ann_orders_in, ann_pays, look, manage, mugs, order, pieces, publish,
    refund, visit,
};
use crate::people::Person::{self, *};
use crate::plan::{Plan, PlannedItem, Turn};
use crate::steps::{
    AfterSale, Card, Checkout, Correction, Destination, Manage, Operate, Refund, Sight, Step, Visit, Which,
};

fn pays_for_pickup(buyer: Person) -> Step {
    let action = Checkout::Pay { to: Destination::Pickup, card: Card::Good };
    Step::Checkout { order: Which { buyer, ..ann_in(A) }, action }
}

pub(super) fn cart_is_behind_five_newer_orders() -> Vec<Step> {
    let free_mugs = Plan { items: vec![PlannedItem { stock: 5, cents: 0 }], ..Plan::default() };
    let mut story = vec![publish(pieces()), order(Ann, "mug"), Step::Publish { drop: B, plan: free_mugs }];
    story.extend(vec![ann_orders_in(B); 5]);
    story.push(look(Sight::DropPage));
    story
}

pub(super) fn pickup_is_chosen_after_its_last_time() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, pickup_place: Some("the market"), ..mugs(1) }),
        Step::Wait { seconds: 86_400 },
        Step::Wait { seconds: 86_400 },
        order(Ann, "mug"),
        pays_for_pickup(Ann),
    ]
}

pub(super) fn pickup_time_is_replaced_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { pickup_place: Some("the market"), ..mugs(1) }),
        order(Ann, "mug"),
        ann_checks_out(Checkout::Choose(Destination::Pickup)),
        manage(Manage::MovePickup),
        ann_pays(A),
    ]
}

/// The page puts the vase into Kim's cart. That is no offer, so it gets no room in a full pickup time.
pub(super) fn item_is_chosen_while_all_pickup_times_are_full() -> Vec<Step> {
    vec![
        publish(Plan { pickup_place: Some("the market"), ..pieces() }),
        manage(Manage::LimitPickup),
        order(Ann, "mug"),
        pays_for_pickup(Ann),
        Step::AfterSale { order: ann_in(A), action: AfterSale::MovePickup { by_seller: true } },
        order(Dee, "bowl"),
        pays_for_pickup(Dee),
        visit(Kim, Visit::Choose { sku: "vase" }),
        pays_for_pickup(Kim),
    ]
}

pub(super) fn parcel_is_refunded_while_a_joining_order_is_being_paid() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        order(Ann, "bowl"),
        Step::Operate(Operate::StallGateway),
        ann_pays(A),
        refund(Refund::OneUnit("mug")),
    ]
}

pub(super) fn parcel_of_early_access_leaves_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { turn: Turn::Later, ships: true, ..pieces() }),
        manage(Manage::AddEarlyAccess { early: B, skus: vec!["mug"] }),
        ann_orders_in(B),
        ann_pays(B),
        OPENING,
        order(Ann, "bowl"),
        ann_checks_out(Checkout::Choose(Destination::Home)),
        Step::AfterSale { order: ann_in(B), action: AfterSale::Deliver },
        ann_pays(A),
    ]
}

pub(super) fn other_order_is_paid_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_checks_out(Checkout::Choose(Destination::Home)),
        order(Ann, "bowl"),
        Step::Checkout { order: Which { older: 1, ..ann_in(A) }, action: PAY },
        look(Sight::OwnOrders),
    ]
}

pub(super) fn postage_is_corrected_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..mugs(1) }),
        order(Ann, "mug"),
        ann_checks_out(Checkout::Choose(Destination::Home)),
        manage(Manage::CorrectTerms(Correction::Postage(290))),
        look(Sight::OwnOrders),
    ]
}
