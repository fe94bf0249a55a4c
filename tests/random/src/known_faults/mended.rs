//! Short stories of faults that the shop has had. None of them may give a finding.

use super::stories::{
    A, B, OPENING, PAY, ann_checks_out, ann_in, ann_orders_in, ann_pays, ann_sets, enter, look, manage, mugs, order,
    pieces, publish, refund, room, visit, wait_for,
};
use super::{checkouts, waiting};
use crate::people::Person::{self, *};
use crate::plan::{Plan, PlannedItem, Turn};
use crate::steps::{
    AfterSale, AskedPick, Card, Checkout, Correction, Destination, Label, Manage, Operate, Refund, ShelfAction, Sight,
    Sku, Step, Subject, Version, Visit, Which,
};

pub const MENDED_FAULTS: &[fn() -> Vec<Step>] = &[
    drop_is_run_again_twice,
    unlisted_drop_with_a_limit_is_run_again,
    early_access_is_cancelled,
    menu_is_duplicated,
    sizes_are_respelled_while_on_sale,
    piece_comes_back_while_somebody_waits,
    shipped_piece_of_a_cancelled_drop_is_run_again,
    subscriber_buys_the_only_piece,
    price_is_wrong,
    table_is_saved_while_somebody_waits,
    held_item_of_an_edition_goes_off_sale,
    entrant_wants_two_items,
    units_come_back_one_by_one,
    first_choice_is_at_its_limit,
    waiter_lets_two_holds_go,
    waiter_gives_the_item_back,
    entrants_share_a_network,
    entrant_chooses_twice_on_the_page,
    buyer_waits_for_two_items,
    buyer_pays_two_carts,
    buyer_changes_their_mind_twice,
    hold_is_shortened,
    network_holds_two_orders,
    one_person_has_two_addresses,
    room_is_cancelled,
    draw_is_cancelled,
    room_is_postponed,
    room_is_taken_down,
    pickup_is_moved,
    pickup_time_is_full,
    last_pickup_time_is_over,
    seller_has_two_places,
    address_is_corrected_during_a_checkout,
    order_joins_a_packed_parcel,
    third_order_makes_its_parcel_free,
    parcel_outlives_its_first_order_and_moves,
    wrong_rates_are_corrected_after_a_sale,
    old_label_is_imported_after_a_correction,
    shipment_is_undone_after_a_correction,
    buyer_has_a_cart_and_an_offer,
    waiter_has_two_choices,
    entrants_want_the_same_items,
    cart_is_exported,
    withdrawal_is_paid_back_as_an_amount,
    shipping_of_a_free_item_is_refunded,
    latecomer_wants_what_is_left,
    two_devices_edit_one_list,
    account_is_closed_in_the_room,
    awaited_item_is_swapped_for_after_the_end,
    held_piece_is_copied,
    sold_piece_is_planned_again,
    returned_piece_is_sold_before_its_refund,
    piece_in_a_cart_is_sold_at_a_market,
    swap_takes_its_unit_from_a_later_drop,
    only_one_product_is_fresh,
    buyer_corrects_a_shared_parcel,
    cart_is_added_during_a_checkout,
    message_is_for_one_product,
    reduced_item_is_refunded,
    move_saves_postage_and_adds_tax,
    limit_of_a_copy_follows_its_stock,
    checkouts::cart_is_behind_five_newer_orders,
    checkouts::pickup_is_chosen_after_its_last_time,
    checkouts::pickup_time_is_replaced_during_a_checkout,
    checkouts::item_is_chosen_while_all_pickup_times_are_full,
    checkouts::parcel_is_refunded_while_a_joining_order_is_being_paid,
    checkouts::parcel_of_early_access_leaves_during_a_checkout,
    checkouts::other_order_is_paid_during_a_checkout,
    checkouts::postage_is_corrected_during_a_checkout,
    waiting::disabled_buyer_keeps_her_place,
    waiting::disabled_buyer_is_passed_over,
    waiting::early_access_ends_while_a_buyer_is_disabled,
    waiting::early_access_is_joined_in_its_last_second,
    waiting::entrant_beyond_her_limit_chooses_on_the_page,
    waiting::served_entrant_picks_again_in_the_head_start,
    waiting::free_pick_is_asked_for_again_after_a_later_offer,
    waiting::refunded_item_has_become_free,
    waiting::prices_change_while_an_awaited_product_is_taken_down,
];

/// The planner's limit is a quarter of the stock, so it falls from three to two.
fn limit_of_a_copy_follows_its_stock() -> Vec<Step> {
    vec![
        publish(Plan { limit: 3, ..mugs(12) }),
        order(Ann, "mug"),
        ann_pays(A),
        manage(Manage::End),
        manage(Manage::DuplicateInStudio { copy: B }),
    ]
}

fn move_saves_postage_and_adds_tax() -> Vec<Step> {
    let to_new_york = AfterSale::MoveParcel { to: Destination::State("new york"), refund: true };
    vec![
        publish(Plan { ships: true, adds_tax: true, has_states: true, ..pieces() }),
        order(Ann, "bowl"),
        ann_checks_out(Checkout::Pay { to: Destination::State("Calif."), card: Card::Good }),
        Step::AfterSale { order: ann_in(A), action: to_new_york },
    ]
}

fn only_one_product_is_fresh() -> Vec<Step> {
    let items = vec![PlannedItem { stock: 3, cents: 2_000 }; 2];
    vec![
        publish(Plan { items, ..pieces() }),
        manage(Manage::MarkFresh { sku: "mug" }),
        manage(Manage::End),
        manage(Manage::Duplicate { copy: B }),
        Step::Manage { drop: B, action: Manage::End },
    ]
}

fn buyer_corrects_a_shared_parcel() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        order(Ann, "bowl"),
        ann_pays(A),
        Step::AfterSale { order: ann_in(A), action: AfterSale::CorrectOwnAddress },
    ]
}

fn cart_is_added_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { has_cart: false, ..pieces() }),
        order(Ann, "mug"),
        manage(Manage::AddCart),
        ann_sets("bowl", 1),
        ann_pays(A),
    ]
}

fn message_is_for_one_product() -> Vec<Step> {
    vec![
        publish(pieces()),
        manage(Manage::SetMessage { sku: "bowl" }),
        order(Ann, "mug"),
        ann_sets("bowl", 1),
        ann_pays(A),
        refund(Refund::OneUnit("bowl")),
    ]
}

fn reduced_item_is_refunded() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_sets("bowl", 1),
        ann_pays(A),
        refund(Refund::MoneyOff("mug")),
        refund(Refund::OneUnit("mug")),
        refund(Refund::OneUnit("bowl")),
    ]
}

fn shelve_mug(action: ShelfAction) -> Step {
    manage(Manage::Shelf { sku: "mug", action })
}

fn held_piece_is_copied() -> Vec<Step> {
    vec![publish(pieces()), order(Ann, "mug"), manage(Manage::End), manage(Manage::Duplicate { copy: B }), ann_pays(A)]
}

fn sold_piece_is_planned_again() -> Vec<Step> {
    vec![publish(pieces()), order(Ann, "mug"), ann_pays(A), shelve_mug(ShelfAction::OfferInStudio { next: B })]
}

fn returned_piece_is_sold_before_its_refund() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_pays(A),
        shelve_mug(ShelfAction::TakeBack { in_studio: true }),
        shelve_mug(ShelfAction::OfferInStudio { next: B }),
        ann_orders_in(B),
        ann_pays(B),
        Step::AfterSale { order: ann_in(A), action: AfterSale::Refund { what: Refund::Everything, restock: true } },
    ]
}

fn piece_in_a_cart_is_sold_at_a_market() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        wait_for(Dee, "mug"),
        shelve_mug(ShelfAction::SellElsewhere { cancels_hold: true, in_studio: true }),
        manage(Manage::End),
        manage(Manage::RunAgainInStudio { copy: B }),
    ]
}

fn swap_takes_its_unit_from_a_later_drop() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_pays(A),
        manage(Manage::End),
        manage(Manage::RunAgain { copy: B }),
        Step::AfterSale { order: ann_in(A), action: AfterSale::Swap { sku: "mug", new_sku: "bowl", restock: false } },
    ]
}

fn account_is_closed_in_the_room() -> Vec<Step> {
    vec![
        publish(Plan { turn: Turn::WaitingRoom, ..mugs(1) }),
        visit(Ann, Visit::Enter { choices: vec!["mug"], units: 1 }),
        Step::Operate(Operate::CloseAccount(Ann)),
        OPENING,
        order(Dee, "mug"),
        manage(Manage::End),
    ]
}

fn awaited_item_is_swapped_for_after_the_end() -> Vec<Step> {
    let enter = |buyer: Person, sku: Sku| visit(buyer, Visit::Enter { choices: vec![sku], units: 1 });
    vec![
        publish(Plan { turn: Turn::WaitingRoom, ..pieces() }),
        enter(Ann, "mug"),
        enter(Dee, "bowl"),
        enter(Kim, "bowl"),
        OPENING,
        ann_pays(A),
        manage(Manage::End),
        Step::Wait { seconds: 600 },
        Step::AfterSale { order: ann_in(A), action: AfterSale::Swap { sku: "mug", new_sku: "bowl", restock: true } },
    ]
}

fn cart_is_exported() -> Vec<Step> {
    let items = [2_000, 4_500].map(|cents| PlannedItem { stock: 2, cents }).to_vec();
    vec![publish(Plan { items, ..pieces() }), order(Ann, "mug"), ann_sets("bowl", 2), ann_pays(A)]
}

fn withdrawal_is_paid_back_as_an_amount() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_sets("bowl", 1),
        ann_pays(A),
        Step::AfterSale { order: ann_in(A), action: AfterSale::Withdraw { sku: Some("mug") } },
        refund(Refund::WithdrawnAmount),
        refund(Refund::WithdrawnUnits),
    ]
}

fn shipping_of_a_free_item_is_refunded() -> Vec<Step> {
    let plan = Plan { items: vec![PlannedItem { stock: 1, cents: 0 }], ships: true, ..Plan::default() };
    vec![publish(plan), order(Ann, "mug"), ann_pays(A), refund(Refund::Shipping)]
}

fn price_is_wrong() -> Vec<Step> {
    vec![publish(pieces()), manage(Manage::Reprice { sku: "vase" })]
}

fn table_is_saved_while_somebody_waits() -> Vec<Step> {
    let save = manage(Manage::SaveTable { repriced: "mug", counted: "mug", units: 1 });
    vec![publish(pieces()), order(Ann, "mug"), save.clone(), ann_pays(A), pick(Dee, &["mug"], Version::Absent), save]
}

fn held_item_of_an_edition_goes_off_sale() -> Vec<Step> {
    vec![
        publish(Plan { turn: Turn::Edition, ..pieces() }),
        order(Ann, "mug"),
        manage(Manage::SaveTable { repriced: "vase", counted: "mug", units: -1 }),
        Step::Wait { seconds: 900 },
        order(Dee, "mug"),
    ]
}

fn pick(buyer: Person, skus: &[Sku], version: Version) -> Step {
    let picks = skus.iter().map(|sku| AskedPick { sku, units: 1 }).collect();
    visit(buyer, Visit::SendPicks { picks, up_to: None, version })
}

fn drop_is_run_again_twice() -> Vec<Step> {
    let again = |copy| manage(Manage::RunAgain { copy });
    vec![publish(mugs(1)), manage(Manage::End), again(B), again(Label('C'))]
}

fn unlisted_drop_with_a_limit_is_run_again() -> Vec<Step> {
    let plan = Plan { is_unlisted: true, limit: 2, ..mugs(1) };
    vec![publish(plan), manage(Manage::End), manage(Manage::RunAgainInStudio { copy: B })]
}

fn early_access_is_cancelled() -> Vec<Step> {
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

fn menu_is_duplicated() -> Vec<Step> {
    vec![
        publish(Plan { pickup_place: Some("the market"), ..pieces() }),
        manage(Manage::EndIn { seconds: 3_600 }),
        manage(Manage::DuplicateInStudio { copy: B }),
    ]
}

fn sizes_are_respelled_while_on_sale() -> Vec<Step> {
    let items = vec![PlannedItem { stock: 5, ..PlannedItem::ONE_OFF }; 2];
    vec![
        publish(Plan { items, has_sizes: true, ..Plan::default() }),
        order(Ann, "mug"),
        manage(Manage::RespellInStudio { copy: B }),
        ann_checks_out(Checkout::Cancel),
        manage(Manage::End),
        Step::Manage { drop: B, action: Manage::RespellInStudio { copy: Label('C') } },
    ]
}

fn piece_comes_back_while_somebody_waits() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_pays(A),
        visit(Ben, Visit::JoinWaitlist { sku: "mug", units: 1 }),
        manage(Manage::Shelf { sku: "mug", action: ShelfAction::TakeBack { in_studio: true } }),
    ]
}

fn shipped_piece_of_a_cancelled_drop_is_run_again() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        Step::AfterSale { order: ann_in(A), action: AfterSale::Deliver },
        manage(Manage::Cancel),
        manage(Manage::DuplicateInStudio { copy: B }),
        manage(Manage::RunAgain { copy: Label('C') }),
    ]
}

fn subscriber_buys_the_only_piece() -> Vec<Step> {
    vec![
        room(mugs(1)),
        manage(Manage::GiveFirstPick { early: B, opens_now: true }),
        enter(Ben, &["mug"]),
        ann_orders_in(B),
        ann_pays(B),
        OPENING,
    ]
}

fn entrant_wants_two_items() -> Vec<Step> {
    vec![room(pieces()), pick(Ann, &["mug", "bowl"], Version::Absent), OPENING]
}

fn units_come_back_one_by_one() -> Vec<Step> {
    vec![
        publish(mugs(1)),
        order(Ann, "mug"),
        visit(Dee, Visit::JoinWaitlist { sku: "mug", units: 2 }),
        manage(Manage::Restock { sku: "mug", units: 1 }),
        manage(Manage::Restock { sku: "mug", units: 1 }),
    ]
}

fn first_choice_is_at_its_limit() -> Vec<Step> {
    vec![
        room(Plan { limits_first_product: true, ..pieces() }),
        enter(Ann, &["mug", "bowl"]),
        manage(Manage::AddEarlyAccess { early: B, skus: vec!["mug"] }),
        ann_orders_in(B),
        ann_pays(B),
        OPENING,
    ]
}

fn waiter_lets_two_holds_go() -> Vec<Step> {
    let hold = [order(Ann, "bowl"), Step::Wait { seconds: 600 }];
    let waiting = [
        publish(pieces()),
        order(Dee, "mug"),
        Step::Checkout { order: Which { buyer: Dee, ..ann_in(A) }, action: PAY },
        wait_for(Ann, "mug"),
    ];
    [&waiting[..], &hold, &hold, &[manage(Manage::Restock { sku: "mug", units: 1 }), Step::Wait { seconds: 900 }]]
        .concat()
}

fn waiter_gives_the_item_back() -> Vec<Step> {
    vec![
        publish(mugs(1)),
        order(Ann, "mug"),
        wait_for(Dee, "mug"),
        wait_for(Ann, "mug"),
        ann_checks_out(Checkout::Cancel),
        Step::Checkout { order: Which { buyer: Dee, ..ann_in(A) }, action: Checkout::Cancel },
    ]
}

fn entrants_share_a_network() -> Vec<Step> {
    let entries = [Ann, Ben, Cal].map(|buyer| enter(buyer, &["mug"]));
    [&[room(mugs(3))], &entries[..], &[OPENING, order(Dee, "mug")]].concat()
}

fn entrant_chooses_twice_on_the_page() -> Vec<Step> {
    let choose = |sku| visit(Ann, Visit::Choose { sku });
    vec![publish(Plan { turn: Turn::Draw, ..pieces() }), choose("mug"), choose("bowl")]
}

fn buyer_waits_for_two_items() -> Vec<Step> {
    vec![publish(pieces()), order(Ann, "mug"), ann_sets("bowl", 1), wait_for(Dee, "mug"), wait_for(Dee, "bowl")]
}

fn buyer_pays_two_carts() -> Vec<Step> {
    let cart = |sku| [order(Ann, sku), ann_sets("jar", 1), ann_sets("jar", 0), ann_pays(A)];
    [&[publish(pieces())], &cart("mug")[..], &cart("bowl"), &[order(Ann, "vase")]].concat()
}

fn buyer_changes_their_mind_twice() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Ann, "mug"),
        ann_sets("mug", 0),
        order(Ann, "bowl"),
        ann_sets("bowl", 0),
        order(Ann, "jar"),
    ]
}

fn hold_is_shortened() -> Vec<Step> {
    let plan = Plan { hold_seconds: 900, ..pieces() };
    vec![publish(plan), order(Ann, "mug"), manage(Manage::SetHold { seconds: 300 }), ann_sets("bowl", 1)]
}

fn network_holds_two_orders() -> Vec<Step> {
    let two = Visit::Order { sku: "mug", units: 2 };
    vec![publish(Plan { limit: 2, has_shares: true, ..mugs(5) }), visit(Ann, two.clone()), visit(Ben, two)]
}

fn one_person_has_two_addresses() -> Vec<Step> {
    vec![publish(Plan { limit: 1, is_protected: true, ..mugs(2) }), order(Kim, "mug"), order(Kit, "mug")]
}

fn room_is_cancelled() -> Vec<Step> {
    vec![room(mugs(1)), enter(Ann, &["mug"]), manage(Manage::Cancel)]
}

fn draw_is_cancelled() -> Vec<Step> {
    vec![publish(Plan { turn: Turn::Draw, ..mugs(1) }), enter(Eli, &["mug"]), manage(Manage::Cancel)]
}

fn room_is_postponed() -> Vec<Step> {
    vec![room(mugs(1)), enter(Ann, &["mug"]), manage(Manage::Postpone)]
}

fn room_is_taken_down() -> Vec<Step> {
    vec![room(mugs(1)), enter(Ann, &["mug"]), Step::Operate(Operate::TakeDown(Subject::Drop(A)))]
}

fn seller_has_two_places() -> Vec<Step> {
    let sale = |drop, place| {
        let plan = Plan { pickup_place: Some(place), ..mugs(1) };
        [Step::Publish { drop, plan }, ann_orders_in(drop), ann_pays(drop)]
    };
    [&sale(A, "the market")[..], &sale(B, "the workshop"), &[look(Sight::Studio)]].concat()
}

fn pickup_time_is_full() -> Vec<Step> {
    let plan = Plan { pickup_place: Some("the market"), ..mugs(3) };
    let to_ann = |action| Step::AfterSale { order: Which { buyer: Ann, drop: A, older: 0 }, action };
    let by_pickup = || Checkout::Pay { to: Destination::Pickup, card: Card::Good };
    let pays = |buyer| Step::Checkout { order: Which { buyer, drop: A, older: 0 }, action: by_pickup() };
    vec![
        publish(plan),
        manage(Manage::LimitPickup),
        order(Ann, "mug"),
        pays(Ann),
        order(Dee, "mug"),
        pays(Dee),
        to_ann(AfterSale::MovePickup { by_seller: true }),
        pays(Dee),
        manage(Manage::RemovePickupTime),
    ]
}

/// The vase is never shipped. Dee waits for it, and a pause keeps her turn until the only pickup time is over.
fn last_pickup_time_is_over() -> Vec<Step> {
    let plan = Plan { ships: true, has_item_shipping: true, pickup_place: Some("the market"), ..pieces() };
    vec![
        publish(plan),
        order(Ann, "vase"),
        visit(Dee, Visit::JoinWaitlist { sku: "vase", units: 1 }),
        manage(Manage::Pause),
        Step::Wait { seconds: 86_400 },
        Step::Wait { seconds: 86_400 },
        manage(Manage::Resume),
        look(Sight::DropPage),
        order(Ann, "vase"),
        manage(Manage::MovePickup),
        manage(Manage::MovePickup),
    ]
}

fn pickup_is_moved() -> Vec<Step> {
    let plan = Plan { pickup_place: Some("the market"), ..mugs(1) };
    vec![publish(plan), order(Ann, "mug"), ann_pays(A), manage(Manage::MovePickup)]
}

fn buyer_has_a_cart_and_an_offer() -> Vec<Step> {
    vec![
        publish(pieces()),
        order(Dee, "mug"),
        wait_for(Ann, "mug"),
        order(Ann, "bowl"),
        manage(Manage::Restock { sku: "mug", units: 1 }),
        look(Sight::DropPage),
    ]
}

fn waiter_has_two_choices() -> Vec<Step> {
    let entries = [Ann, Dee, Kim].map(|buyer| enter(buyer, &["mug", "bowl"]));
    [&[room(pieces())], &entries[..], &[OPENING, look(Sight::Studio)]].concat()
}

fn entrants_want_the_same_items() -> Vec<Step> {
    let entries = [Ann, Dee, Kim].map(|buyer| pick(buyer, &["mug", "bowl", "vase", "jar"], Version::Current));
    [&[room(pieces())], &entries[..], &[OPENING]].concat()
}

fn latecomer_wants_what_is_left() -> Vec<Step> {
    vec![
        room(pieces()),
        pick(Ann, &["mug"], Version::Absent),
        pick(Dee, &["mug"], Version::Absent),
        OPENING,
        order(Kim, "bowl"),
        pick(Kim, &["bowl"], Version::Absent),
        order(Dee, "vase"),
        Step::Wait { seconds: 120 },
    ]
}

fn two_devices_edit_one_list() -> Vec<Step> {
    vec![room(pieces()), pick(Ann, &["mug", "bowl"], Version::Current), pick(Ann, &["vase"], Version::Stale), OPENING]
}

fn address_is_corrected_during_a_checkout() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        order(Ann, "bowl"),
        ann_checks_out(Checkout::Choose(Destination::Home)),
        Step::AfterSale { order: ann_in(A), action: AfterSale::CorrectAddress },
        ann_pays(A),
    ]
}

fn third_order_makes_its_parcel_free() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, has_tax: true, has_mixed_rates: true, ..pieces() }),
        manage(Manage::CorrectTerms(Correction::FreeFrom(6_000))),
        order(Ann, "mug"),
        ann_pays(A),
        order(Ann, "bowl"),
        ann_pays(A),
        order(Ann, "vase"),
        ann_pays(A),
    ]
}

fn order_joins_a_packed_parcel() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        Step::AfterSale { order: ann_in(A), action: AfterSale::PrintSlip },
        order(Ann, "bowl"),
        ann_pays(A),
        Step::AfterSale { order: ann_in(A), action: AfterSale::Deliver },
    ]
}

fn parcel_outlives_its_first_order_and_moves() -> Vec<Step> {
    let to_order = |older, action| Step::AfterSale { order: Which { older, ..ann_in(A) }, action };
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        order(Ann, "bowl"),
        ann_pays(A),
        to_order(1, AfterSale::Refund { what: Refund::Everything, restock: false }),
        order(Ann, "vase"),
        ann_pays(A),
        to_order(0, AfterSale::MoveParcel { to: Destination::Abroad, refund: true }),
        to_order(0, AfterSale::MoveParcel { to: Destination::Home, refund: true }),
    ]
}

fn wrong_rates_are_corrected_after_a_sale() -> Vec<Step> {
    vec![
        publish(Plan { ships: true, ..pieces() }),
        order(Ann, "mug"),
        ann_pays(A),
        manage(Manage::CorrectTerms(Correction::Postage(290))),
        manage(Manage::CorrectTerms(Correction::Tax("16"))),
        Step::AfterSale { order: ann_in(A), action: AfterSale::CorrectRates { refund: true } },
    ]
}

fn old_label_is_imported_after_a_correction() -> Vec<Step> {
    let after_sale = [
        AfterSale::ExportLabel { is_tracked: false },
        AfterSale::ImportLabel { keeps_column: true },
        AfterSale::UndoDelivery,
        AfterSale::ImportLabel { keeps_column: true },
        AfterSale::ImportLabel { keeps_column: false },
        AfterSale::ExportLabel { is_tracked: false },
        AfterSale::ImportLabel { keeps_column: true },
    ];
    let mut story = vec![publish(Plan { ships: true, ..pieces() }), order(Ann, "mug"), ann_pays(A)];
    story.extend(after_sale.map(|action| Step::AfterSale { order: ann_in(A), action }));
    story
}

fn shipment_is_undone_after_a_correction() -> Vec<Step> {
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
