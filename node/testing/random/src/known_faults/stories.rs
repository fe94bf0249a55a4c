//! A short story for each known fault. Random stories do not depend on them.

use crate::people::Person::{self, *};
use crate::plan::{LEAD_SECONDS, Plan, PlannedItem, Turn};
use crate::steps::{
    AfterSale, Card, Checkout, Destination, Label, Manage, Operate, Refund, Sight, Sku, Step, Subject, Visit, Which,
};

const A: Label = Label('A');
const B: Label = Label('B');
const PAY: Checkout = Checkout::Pay { to: Destination::Home, card: Card::Good };
const OPENING: Step = Step::Wait { seconds: LEAD_SECONDS };

/// Four one-off pieces, with a cart.
fn pieces() -> Plan {
    Plan { items: vec![PlannedItem::ONE_OFF; 4], has_cart: true, ..Plan::default() }
}

/// So many mugs.
fn mugs(stock: u32) -> Plan {
    Plan { items: vec![PlannedItem { stock, ..PlannedItem::ONE_OFF }], ..Plan::default() }
}

fn publish(plan: Plan) -> Step {
    Step::Publish { drop: A, plan }
}

fn room(plan: Plan) -> Step {
    publish(Plan { turn: Turn::WaitingRoom, ..plan })
}

fn manage(action: Manage) -> Step {
    Step::Manage { drop: A, action }
}

fn visit(buyer: Person, action: Visit) -> Step {
    Step::Visit { buyer, drop: A, action }
}

fn order(buyer: Person, sku: Sku) -> Step {
    visit(buyer, Visit::Order { sku, units: 1 })
}

fn wait_for(buyer: Person, sku: Sku) -> Step {
    visit(buyer, Visit::JoinWaitlist { sku, units: 1 })
}

fn enter(buyer: Person, choices: &[Sku]) -> Step {
    visit(buyer, Visit::Enter { choices: choices.to_vec(), units: 1, wants_all: false })
}

fn ann_in(drop: Label) -> Which {
    Which { buyer: Ann, drop, older: 0 }
}

fn ann_checks_out(action: Checkout) -> Step {
    Step::Checkout { order: ann_in(A), action }
}

fn ann_sets(sku: Sku, units: u32) -> Step {
    ann_checks_out(Checkout::SetLine { sku, units })
}

fn ann_orders_in(drop: Label) -> Step {
    Step::Visit { buyer: Ann, drop, action: Visit::Order { sku: "mug", units: 1 } }
}

fn ann_pays(drop: Label) -> Step {
    Step::Checkout { order: ann_in(drop), action: PAY }
}

fn after_sale(action: AfterSale) -> Step {
    Step::AfterSale { order: ann_in(A), action }
}

fn refund(what: Refund) -> Step {
    after_sale(AfterSale::Refund { what, restock: false })
}

fn look(at: Sight) -> Step {
    Step::Look { who: Ann, drop: A, at }
}

pub fn entrant_wants_two_items() -> Vec<Step> {
    vec![room(pieces()), visit(Ann, Visit::Enter { choices: vec!["mug", "bowl"], units: 1, wants_all: true }), OPENING]
}

pub fn units_come_back_one_by_one() -> Vec<Step> {
    vec![
        publish(mugs(1)),
        order(Ann, "mug"),
        visit(Dee, Visit::JoinWaitlist { sku: "mug", units: 2 }),
        manage(Manage::Restock { sku: "mug", units: 1 }),
        manage(Manage::Restock { sku: "mug", units: 1 }),
    ]
}

pub fn first_choice_is_at_its_limit() -> Vec<Step> {
    vec![
        room(Plan { limits_first_product: true, ..pieces() }),
        enter(Ann, &["mug", "bowl"]),
        manage(Manage::AddEarlyAccess { early: B, skus: vec!["mug"] }),
        ann_orders_in(B),
        ann_pays(B),
        OPENING,
    ]
}

pub fn waiter_lets_two_holds_go() -> Vec<Step> {
    let hold = [order(Ann, "bowl"), Step::Wait { seconds: 600 }];
    let waiting = [
        publish(pieces()),
        order(Dee, "mug"),
        Step::Checkout { order: Which { buyer: Dee, ..ann_in(A) }, action: PAY },
        wait_for(Ann, "mug"),
    ];
    [&waiting[..], &hold, &hold, &[manage(Manage::Restock { sku: "mug", units: 1 })]].concat()
}

pub fn waiter_gives_the_item_back() -> Vec<Step> {
    vec![
        publish(mugs(1)),
        order(Ann, "mug"),
        wait_for(Dee, "mug"),
        wait_for(Ann, "mug"),
        ann_checks_out(Checkout::Cancel),
        Step::Checkout { order: Which { buyer: Dee, ..ann_in(A) }, action: Checkout::Cancel },
    ]
}

pub fn entrants_share_a_network() -> Vec<Step> {
    let entries = [Ann, Ben, Cal].map(|buyer| enter(buyer, &["mug"]));
    [&[room(mugs(3))], &entries[..], &[OPENING, order(Dee, "mug")]].concat()
}

pub fn entrant_chooses_twice_on_the_page() -> Vec<Step> {
    let choose = |sku| visit(Ann, Visit::Choose { sku });
    vec![publish(Plan { turn: Turn::Draw, ..pieces() }), choose("mug"), choose("bowl")]
}

pub fn buyer_waits_for_two_items() -> Vec<Step> {
    vec![publish(pieces()), order(Ann, "mug"), ann_sets("bowl", 1), wait_for(Dee, "mug"), wait_for(Dee, "bowl")]
}

pub fn buyer_pays_two_carts() -> Vec<Step> {
    let cart = |sku| [order(Ann, sku), ann_sets("jar", 1), ann_sets("jar", 0), ann_pays(A)];
    [&[publish(pieces())], &cart("mug")[..], &cart("bowl"), &[order(Ann, "vase")]].concat()
}

pub fn buyer_changes_their_mind_twice() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_sets("mug", 0),
        order(Ann, "bowl"),
        ann_sets("bowl", 0),
        order(Ann, "jar"),
    ]
}

pub fn hold_is_shortened() -> Vec<Step> {
    let plan = Plan { hold_seconds: 900, ..pieces() };
    vec![publish(plan), order(Ann, "mug"), manage(Manage::SetHold { seconds: 300 }), ann_sets("bowl", 1)]
}

pub fn network_holds_two_orders() -> Vec<Step> {
    let two = Visit::Order { sku: "mug", units: 2 };
    vec![publish(Plan { limit: 2, has_shares: true, ..mugs(5) }), visit(Ann, two.clone()), visit(Ben, two)]
}

pub fn one_person_has_two_addresses() -> Vec<Step> {
    vec![publish(Plan { limit: 1, is_protected: true, ..mugs(2) }), order(Kim, "mug"), order(Kit, "mug")]
}

pub fn room_is_cancelled() -> Vec<Step> {
    vec![room(mugs(1)), enter(Ann, &["mug"]), manage(Manage::Cancel)]
}

pub fn draw_is_cancelled() -> Vec<Step> {
    vec![publish(Plan { turn: Turn::Draw, ..mugs(1) }), enter(Eli, &["mug"]), manage(Manage::Cancel)]
}

pub fn room_is_postponed() -> Vec<Step> {
    vec![room(mugs(1)), enter(Ann, &["mug"]), manage(Manage::Postpone)]
}

pub fn room_is_taken_down() -> Vec<Step> {
    vec![room(mugs(1)), enter(Ann, &["mug"]), Step::Operate(Operate::TakeDown(Subject::Drop(A)))]
}

pub fn pickup_is_moved() -> Vec<Step> {
    let plan = Plan { pickup_place: Some("the market"), ..mugs(1) };
    vec![publish(plan), order(Ann, "mug"), ann_pays(A), manage(Manage::MovePickup)]
}

pub fn buyer_has_a_cart_and_an_offer() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Dee, "mug"),
        wait_for(Ann, "mug"),
        order(Ann, "bowl"),
        manage(Manage::Restock { sku: "mug", units: 1 }),
        look(Sight::DropPage),
    ]
}

pub fn waiter_has_two_choices() -> Vec<Step> {
    let entries = [Ann, Dee, Kim].map(|buyer| enter(buyer, &["mug", "bowl"]));
    [&[room(pieces())], &entries[..], &[OPENING, look(Sight::Studio)]].concat()
}

pub fn seller_has_two_places() -> Vec<Step> {
    let sale = |drop, place| {
        let plan = Plan { pickup_place: Some(place), ..mugs(1) };
        [Step::Publish { drop, plan }, ann_orders_in(drop), ann_pays(drop)]
    };
    [&sale(A, "the market")[..], &sale(B, "the workshop"), &[look(Sight::Studio)]].concat()
}

pub fn drop_is_run_again_twice() -> Vec<Step> {
    let again = |copy| manage(Manage::RunAgain { copy });
    vec![publish(mugs(1)), manage(Manage::End), again(B), again(Label('C'))]
}

pub fn early_access_is_cancelled() -> Vec<Step> {
    vec![
        publish(Plan { turn: Turn::Later, pickup_place: Some("the market"), ..mugs(1) }),
        manage(Manage::AddEarlyAccess { early: B, skus: vec!["mug"] }),
        ann_orders_in(B),
        ann_pays(B),
        Step::AfterSale { order: ann_in(B), action: AfterSale::Deliver },
        Step::Manage { drop: B, action: Manage::Cancel },
        OPENING,
    ]
}

pub fn menu_is_duplicated() -> Vec<Step> {
    vec![
        publish(Plan { pickup_place: Some("the market"), ..pieces() }),
        manage(Manage::EndIn { seconds: 3_600 }),
        manage(Manage::DuplicateInStudio { copy: B }),
    ]
}

pub fn price_is_wrong() -> Vec<Step> {
    vec![publish(pieces()), manage(Manage::Reprice { sku: "vase" })]
}

pub fn cart_is_exported() -> Vec<Step> {
    let items = [2_000, 4_500].map(|cents| PlannedItem { stock: 2, cents }).to_vec();
    vec![publish(Plan { items, ..pieces() }), order(Ann, "mug"), ann_sets("bowl", 2), ann_pays(A)]
}

pub fn withdrawal_is_paid_back_as_an_amount() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_sets("bowl", 1),
        ann_pays(A),
        after_sale(AfterSale::Withdraw { sku: Some("mug") }),
        refund(Refund::WithdrawnAmount),
        refund(Refund::WithdrawnUnits),
    ]
}

pub fn shipping_of_a_free_item_is_refunded() -> Vec<Step> {
    let plan = Plan { items: vec![PlannedItem { stock: 1, cents: 0 }], ships: true, ..Plan::default() };
    vec![publish(plan), order(Ann, "mug"), ann_pays(A), refund(Refund::Shipping)]
}

pub fn address_is_corrected_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        order(Ann, "bowl"),
        ann_checks_out(Checkout::Choose(Destination::Home)),
        after_sale(AfterSale::CorrectAddress),
        ann_pays(A),
    ]
}

pub fn order_joins_a_packed_parcel() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        after_sale(AfterSale::PrintSlip),
        order(Ann, "bowl"),
        ann_pays(A),
        after_sale(AfterSale::Deliver),
    ]
}

pub fn shipment_is_undone_after_a_correction() -> Vec<Step> {
    let to_order = |older, action| Step::AfterSale { order: Which { older, ..ann_in(A) }, action };
    let purchases = ["mug", "bowl", "vase"].map(|sku| [order(Ann, sku), ann_pays(A)]).concat();
    let shipping = [
        to_order(1, AfterSale::Deliver),
        to_order(1, AfterSale::UndoDelivery),
        to_order(1, AfterSale::CorrectAddress),
        to_order(2, AfterSale::UndoDelivery),
    ];
    [&[publish(Plan { ships: true, ..pieces() })], &purchases[..], &shipping].concat()
}
