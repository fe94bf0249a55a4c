//! Changing a list of picks on the waitlist.

use crate::books::payments::{self, RequestRefund};
use crate::machine::state_machine::testing::{Machine, drop};
use crate::selling::waitlist::testing::request;
use crate::selling::waitlist::{PICKS_MAX, PickRequest, Position, Rejection, further_places};

#[test]
fn a_new_pick_goes_to_the_end_and_the_others_keep_their_places() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 1)]);
    machine.wait_for(2, &[("a", 1), ("b", 1)]);
    machine.wait_for(1, &[("b", 1), ("a", 1)]);
    assert_eq!(machine.awaited(1), "1 b, 1 a");
    assert_eq!([0, 1].map(|item| machine.standing_of(1, item).position), [Position::Exact(1), Position::Exact(2)]);
}

#[test]
fn a_pick_that_is_left_out_loses_its_place() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 1), ("b", 1)]);
    machine.wait_for(2, &[("a", 1)]);
    machine.wait_for(1, &[("b", 1)]);
    assert_eq!(machine.waiting(), [2]);
    machine.wait_for(1, &[("a", 1), ("b", 1)]);
    assert_eq!(machine.waiting(), [2, 1]);
}

#[test]
fn a_waiting_quantity_can_only_be_lowered() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 3)]);
    machine.wait_for(2, &[("a", 1)]);
    assert_eq!(machine.send_picks(1, request(&[("a", 4)])), Err(Rejection::AlreadyWaiting.into()));
    machine.wait_for(1, &[("a", 2)]);
    assert_eq!(machine.awaited(1), "2 a");
    assert_eq!(machine.waiting(), [1, 2]);
}

#[test]
fn a_request_for_one_sku_counts_the_units_that_are_still_missing() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 3)]);
    machine.restock_item("a", 1);
    for (asked, awaited) in [(3, "2 a"), (2, "2 a"), (1, "1 a"), (1, "1 a")] {
        machine.join_sku(102, 1, Some("a"), asked).expect("it is no more than before");
        assert_eq!(machine.awaited(1), awaited, "after asking for {asked}");
    }
}

#[test]
fn a_list_does_not_count_refunded_units_as_served() {
    for (version, is_refunded, awaited) in [(6, false, ""), (6, true, "1 a"), (7, true, "1 a")] {
        let mut machine = Machine::with_sold_items_in(version, 0);
        machine.wait_for(1, &[("a", 2)]);
        machine.restock_item("a", 1);
        machine.pay_in_full(101, 1);
        if is_refunded {
            let refund = RequestRefund {
                order_id: machine.order(101).id,
                requested_by: drop(1).creator_id,
                is_operator: false,
                amount: None,
                restock: false,
                units: None,
            };
            machine.run(payments::Command::Refund(refund)).expect("it is confirmed");
        }
        machine.wait_for(1, &[("a", 1)]);
        assert_eq!(machine.awaited(1), awaited);
    }
}

#[test]
fn a_refused_list_costs_no_place() {
    let mut machine = Machine::with_sold_items(2);
    machine.wait_for(1, &[("a", 1)]);
    let before = machine.pick_list(1);
    for (picks, rejection) in [
        (request(&[]), Rejection::BadPicks),
        (request(&[("b", 1); PICKS_MAX + 1]), Rejection::BadPicks),
        (request(&[("b", 1), ("b", 1)]), Rejection::BadPicks),
        (request(&[("b", 0)]), Rejection::BadPicks),
        (PickRequest { up_to: Some(0), ..request(&[("b", 1)]) }, Rejection::BadPicks),
        (request(&[("b", 1), ("x", 1)]), Rejection::UnknownPick { index: 1 }),
        (request(&[("b", 1), ("c", 1)]), Rejection::UnitsAvailable),
        (request(&[("b", 3)]), Rejection::LimitReached { limit: 2 }),
    ] {
        assert_eq!(machine.send_picks(1, picks), Err(rejection.into()));
        assert_eq!(machine.pick_list(1), before);
    }
}

#[test]
fn a_list_replaces_only_the_version_that_the_buyer_has_seen() {
    let mut machine = Machine::with_sold_items(0);
    let seen = |version, sku| PickRequest { version: Some(version), ..request(&[(sku, 1)]) };
    machine.send_picks(1, seen(0, "a")).expect("there is no list");
    machine.send_picks(1, seen(0, "a")).expect("a repeated request changes nothing");
    assert_eq!(machine.send_picks(1, seen(0, "b")), Err(Rejection::PicksChanged.into()));
    let version = machine.pick_list(1).expect("the buyer waits").version;
    machine.send_picks(1, seen(version, "b")).expect("it is the current version");
    assert_eq!(machine.awaited(1), "1 b");
}

#[test]
fn a_repeated_list_does_not_wait_again_behind_its_own_offer() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 1), ("b", 1)]);
    machine.restock_item("a", 1);
    machine.wait_for(1, &[("a", 1), ("b", 1)]);
    assert_eq!(machine.held_by(1), "1 a");
    assert_eq!(machine.awaited(1), "1 b");
}

#[test]
fn a_buyer_wants_no_more_picks_than_the_limit_allows() {
    let mut machine = Machine::with_sold_items(1);
    machine.wait_for(1, &[("a", 1), ("b", 1)]);
    assert_eq!(machine.pick_list(1).map(|list| list.up_to()), Some(1));
    machine.restock_item("b", 1);
    assert_eq!(machine.held_by(1), "1 b");
    assert_eq!(machine.awaited(1), "");
}

#[test]
fn a_second_sku_adds_a_pick_with_an_order_of_its_own() {
    let mut machine = Machine::with_sold_items(0);
    machine.join_sku(101, 1, Some("a"), 1).expect("it is sold out");
    machine.join_sku(102, 1, Some("b"), 1).expect("the drop has a cart");
    assert_eq!(machine.awaited(1), "1 a, 1 b");
    assert_eq!(further_places(&machine.view, drop(1).drop_id).ok(), Some(1), "one person has two places");
    machine.restock_item("a", 1);
    machine.restock_item("b", 1);
    assert_eq!(machine.held_by(1), "1 a; 1 b");
}

#[test]
fn giving_an_item_back_ends_only_its_pick() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 2), ("b", 1)]);
    machine.restock_item("a", 1);
    assert_eq!(machine.awaited(1), "1 a, 1 b");
    machine.cancel(101, 1).expect("it is reserved");
    assert_eq!(machine.awaited(1), "1 b");
    machine.place_sku(1, 2, Some("a"), 1).expect("it is for sale");
}

#[test]
fn asking_for_one_more_after_getting_one_of_two_keeps_the_place() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 2)]);
    machine.wait_for(2, &[("a", 1)]);
    machine.restock_item("a", 1);
    machine.pay_in_full(101, 1);
    machine.wait_for(1, &[("a", 1)]);
    assert_eq!(machine.awaited(1), "1 a");
    assert_eq!(machine.waiting(), [1, 2]);
}

#[test]
fn a_buyer_is_told_if_an_unpaid_order_ends_their_wait_for_more() {
    for (wanted, told) in [(1, vec![]), (2, vec![crate::notifying::updates::Reason::UnitsGivenBack])] {
        let mut machine = Machine::with_sold_items(0);
        machine.wait_for(1, &[("a", wanted), ("b", 1)]);
        machine.restock_item("a", 1);
        machine.cancel(101, 1).expect("it is reserved");
        assert_eq!(machine.told(1), told);
    }
}
