//! Who gets which pick, and in which order.

use crate::machine::state_machine::testing::{Machine, drop, empty_edit};
use crate::selling::claims::Sources;
use crate::selling::draws::Enter;
use crate::selling::draws::testing::network;
use crate::selling::drops::{self, DRAW_HEAD_START_MS, DropOptions, Edit, HEAD_START_MS, NewItem, Schedule};
use crate::selling::orders::{Rejection, SetLine};
use crate::selling::waitlist::testing::request;
use crate::selling::waitlist::{Event, PickRequest, Turn};
use crate::{DAY_MS, HOUR_MS, MINUTE_MS, OrderId};

/// A waiting room whose holds outlast the head start, and its buyers 1 to 3 by rank.
fn room(items: &[(&str, u64)]) -> (Machine, [u128; 3]) {
    let mut machine = Machine::with_room(items);
    machine.run(Edit { hold_ms: Some(10 * MINUTE_MS), ..empty_edit() }).expect("it has not opened");
    let ranked = machine.by_rank(3).try_into().expect("there are three");
    (machine, ranked)
}

fn enter_from(machine: &mut Machine, buyer: u128, picks: PickRequest, sources: Option<Sources>) {
    let command = machine.choice_command(buyer, &["a"], sources);
    let command = Enter { sku: None, choices: None, picks: Some(Box::new(picks)), ..command };
    machine.run(command).expect("the room is open");
}

fn enter(machine: &mut Machine, buyer: u128, picks: &[(&str, u32)]) {
    enter_from(machine, buyer, request(picks), None);
}

fn pass(machine: &mut Machine, ms: u64) {
    machine.now = machine.now.after_ms(ms);
    machine.settle(1_000);
}

fn turns(machine: &Machine) -> Vec<Turn> {
    let turn = |event: &crate::Event| match event {
        crate::Event::Waitlist(Event::Offered { turn, .. }) => *turn,
        _ => None,
    };
    machine.events.iter().filter_map(turn).collect()
}

#[test]
fn entrants_are_served_in_rounds_into_one_order() {
    for budget in [1, 1_000] {
        let (mut machine, [first, second, _]) = room(&[("a", 1), ("b", 1), ("c", 1)]);
        for buyer in [second, first] {
            enter(&mut machine, buyer, &[("a", 1), ("b", 1), ("c", 1)]);
        }
        machine.open_room(budget);
        assert_eq!([first, second].map(|buyer| machine.held_by(buyer)), ["1 a, 1 c", "1 b"]);
        assert_eq!([first, second].map(|buyer| machine.awaited(buyer)), ["1 b", "1 a, 1 c"]);
        let is_news: Vec<bool> = turns(&machine).iter().map(|turn| turn.is_news).collect();
        assert_eq!(is_news, [true, true, false], "one message is enough for one order");
    }
}

#[test]
fn later_rounds_come_before_latecomers() {
    let (mut machine, [first, second, _]) = room(&[("a", 1), ("b", 1)]);
    enter(&mut machine, first, &[("b", 1)]);
    enter(&mut machine, second, &[("a", 1), ("b", 1)]);
    machine.open_room(1_000);
    machine.wait_for(9, &[("b", 1)]);
    pass(&mut machine, HEAD_START_MS);
    machine.restock_item("b", 1);
    assert_eq!([second, 9].map(|buyer| machine.held_by(buyer)), ["1 a, 1 b", ""]);
}

#[test]
fn other_picks_end_when_the_buyer_has_enough() {
    let (mut machine, [buyer, ..]) = room(&[("a", 5), ("b", 5), ("c", 5)]);
    let picks = PickRequest { up_to: Some(2), ..request(&[("c", 1), ("a", 2), ("b", 1)]) };
    enter_from(&mut machine, buyer, picks, None);
    machine.open_room(1_000);
    assert_eq!(machine.held_by(buyer), "2 a, 1 c");
    assert_eq!(machine.awaited(buyer), "");
}

#[test]
fn a_full_pick_comes_before_a_partial_one() {
    let (mut machine, [buyer, ..]) = room(&[("a", 2), ("b", 3)]);
    enter_from(&mut machine, buyer, PickRequest { up_to: Some(1), ..request(&[("a", 3), ("b", 3)]) }, None);
    machine.open_room(1_000);
    assert_eq!(machine.held_by(buyer), "3 b");
}

#[test]
fn the_rest_of_a_pick_keeps_its_place_and_gives_no_second_pick() {
    let (mut machine, [first, second, third]) = room(&[("a", 1), ("b", 1)]);
    enter(&mut machine, first, &[("a", 3), ("b", 2)]);
    enter(&mut machine, second, &[("b", 1)]);
    enter(&mut machine, third, &[("a", 1), ("b", 2)]);
    machine.open_room(1_000);
    assert_eq!([first, second, third].map(|buyer| machine.held_by(buyer)), ["1 a", "1 b", ""]);
    assert_eq!(turns(&machine)[0], Turn { item: 0, wanted: 3, offered: 1, is_news: true });

    // Both items are free when the turn of the rest comes, and only the other one in full.
    machine.pause();
    machine.restock_item("a", 1);
    machine.restock_item("b", 2);
    machine.resume();
    assert_eq!([first, third].map(|buyer| machine.held_by(buyer)), ["2 a", "2 b"]);
    assert_eq!(machine.awaited(first), "1 a, 2 b");
}

#[test]
fn a_waiter_goes_behind_the_others_for_a_second_pick() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 1), ("b", 1)]);
    machine.wait_for(2, &[("b", 1)]);
    machine.restock_item("a", 1);
    machine.restock_item("b", 1);
    assert_eq!([1, 2].map(|buyer| machine.held_by(buyer)), ["1 a", "1 b"]);
    machine.restock_item("b", 1);
    assert_eq!(machine.held_by(1), "1 a, 1 b");
}

/// Buyer 1 waits for `a`, and has reached the limit with order 1.
fn waiter_at_limit() -> Machine {
    let mut machine = Machine::with_sold_items(1);
    machine.wait_for(1, &[("a", 1)]);
    machine.place_sku(1, 1, Some("c"), 1).expect("a place does not count for the limit");
    machine
}

#[test]
fn a_waiter_at_the_limit_has_their_place_again_when_units_go_back() {
    let mut machine = waiter_at_limit();
    machine.wait_for(2, &[("a", 1)]);
    machine.wait_for(3, &[("a", 1)]);
    machine.restock_item("a", 1);
    assert_eq!(machine.held_by(2), "1 a");
    assert!(machine.standing_of(1, 0).is_held_back);
    machine.cancel(1, 1).expect("it is reserved");
    machine.restock_item("a", 1);
    assert_eq!([1, 3].map(|buyer| machine.held_by(buyer)), ["1 a", ""]);
}

#[test]
fn a_waiter_at_the_limit_blocks_no_unit_and_is_served_when_it_is_raised() {
    let mut machine = waiter_at_limit();
    machine.restock_item("a", 2);
    machine.place_sku(2, 2, Some("a"), 1).expect("it is for sale");
    assert_eq!(machine.held_by(1), "1 c");
    machine.run(Edit { per_customer_limit: Some(2), ..empty_edit() }).expect("it can be raised");
    machine.settle(1_000);
    assert_eq!(machine.held_by(1), "1 a, 1 c");
}

#[test]
fn a_waiter_is_served_when_their_wait_ends() {
    let mut machine = Machine::with_sold_items(0);
    let hold_ms = drop(1).hold_ms;
    machine.wait_for(1, &[("a", 1)]);
    for order in [1, 2] {
        machine.place_sku(order, 1, Some("c"), 5).expect("the buyer does not wait yet");
        pass(&mut machine, hold_ms);
    }
    machine.restock_item("a", 2);
    machine.place_sku(3, 2, Some("a"), 1).expect("it is for sale");
    pass(&mut machine, hold_ms - 1);
    assert!(machine.standing_of(1, 0).is_held_back);
    pass(&mut machine, 1);
    assert_eq!(machine.held_by(1), "1 a");
}

#[test]
fn units_are_kept_for_an_entrant_whose_source_is_full() {
    let (mut machine, ranked) = room(&[("a", 4)]);
    let [first, _, third] = ranked;
    for buyer in ranked {
        enter_from(&mut machine, buyer, request(&[("a", 1)]), Some(network(1)));
    }
    machine.open_room(1_000);
    pass(&mut machine, HEAD_START_MS);
    assert!(machine.standing_of(third, 0).is_source_full);
    machine.place_sku(1, 8, Some("a"), 1).expect("one of the two free units is not kept");
    assert_eq!(machine.place_sku(2, 9, Some("a"), 1), Err(Rejection::SoldOut.into()));
    machine.wait_for(9, &[("a", 1)]);
    machine.pay_in_full(100 + first, first);
    assert_eq!([third, 9].map(|buyer| machine.held_by(buyer)), ["1 a", ""]);
}

#[test]
fn what_is_left_is_for_entrants_at_first_if_one_has_missed_a_pick() {
    let (mut machine, [winner, loser, _]) = room(&[("a", 1), ("b", 2)]);
    for buyer in [winner, loser] {
        enter(&mut machine, buyer, &[("a", 1)]);
    }
    machine.open_room(1_000);
    let refused = Err(Rejection::EntrantsFirst { wait_ms: HEAD_START_MS }.into());
    assert_eq!(machine.place_sku(1, 9, Some("b"), 1), refused);
    machine.wait_for(9, &[("b", 2)]);
    machine.place_sku(2, loser, Some("b"), 1).expect("a latecomer's place does not keep it from an entrant");
    pass(&mut machine, HEAD_START_MS - 1);
    assert_eq!(machine.held_by(9), "");
    pass(&mut machine, 1);
    assert_eq!(machine.held_by(9), "1 b");
    assert_eq!(machine.stored_drop().head_start, None);
}

#[test]
fn a_menu_with_plenty_is_open_to_everybody_at_once() {
    let (mut machine, ranked) = room(&[("a", 9), ("b", 9)]);
    for buyer in ranked {
        enter(&mut machine, buyer, &[("a", 2), ("b", 1)]);
    }
    machine.open_room(1_000);
    assert_eq!(ranked.map(|buyer| machine.held_by(buyer)), ["2 a, 1 b"; 3]);
    machine.place_sku(1, 9, Some("a"), 1).expect("there is no head start");
}

#[test]
fn a_pick_joins_a_cart_with_half_a_hold_left_and_does_not_extend_it() {
    let half_ms = drop(1).hold_ms / 2;
    for (age_ms, held) in [(half_ms, "1 a, 1 c"), (half_ms + 1, "1 a; 1 c")] {
        let mut machine = Machine::with_sold_items(0);
        machine.wait_for(1, &[("a", 1)]);
        let cart = machine.place_sku(1, 1, Some("c"), 1).expect("there are five");
        pass(&mut machine, age_ms);
        machine.restock_item("a", 1);
        assert_eq!(machine.held_by(1), held);
        assert_eq!(machine.order(1).hold_expires_at, cart.hold_expires_at);
    }
}

#[test]
fn a_pick_starts_a_new_order_during_a_payment() {
    let mut machine = Machine::with_sold_items(0);
    machine.wait_for(1, &[("a", 1)]);
    machine.place_sku(1, 1, Some("c"), 1).expect("there are five");
    machine.pay(1, 1).expect("it is reserved");
    machine.restock_item("a", 1);
    assert_eq!(machine.held_by(1), "1 a; 1 c");
}

#[test]
fn waiters_of_version_5_are_served_in_their_order_in_version_6() {
    let mut machine = Machine::with_sold_items_in(5, 0);
    machine.join_sku(101, 1, Some("a"), 2).expect("it is sold out");
    machine.join_sku(102, 2, Some("a"), 1).expect("it is sold out");
    machine.activate_latest_version();
    machine.wait_for(3, &[("a", 1)]);
    machine.restock_item("a", 1);
    assert_eq!(machine.awaited(1), "1 a");
    machine.restock_item("a", 2);
    assert_eq!([1, 2, 3].map(|buyer| machine.held_by(buyer)), ["2 a", "1 a", ""]);
    assert_eq!(machine.order(101).quantity, 2);
}

#[test]
fn entrants_of_version_5_get_one_of_their_choices_in_version_6() {
    let mut machine = Machine::at_version(5).and_product();
    let items = [("a", 1), ("b", 3)].map(|(sku, stock)| NewItem { sku: sku.into(), stock }).to_vec();
    let options = DropOptions::default().waiting_room(Some(true)).cart(Some(true));
    let starts_at = Some(machine.now.after_ms(10 * MINUTE_MS));
    machine.run(Schedule { items, options, starts_at, ..drop(1) }).expect("the creator is allowed");
    let ranked = machine.by_rank(2);
    for buyer in &ranked {
        machine.choose(*buyer, &["a", "b"], None).expect("the room is open");
    }
    machine.activate_latest_version();
    machine.open_room(1_000);
    assert_eq!([ranked[0], ranked[1]].map(|buyer| machine.held_by(buyer)), ["1 a", "1 b"]);
    assert_eq!([ranked[0], ranked[1]].map(|buyer| machine.awaited(buyer)), ["", ""]);
}

#[test]
fn picks_that_entrants_add_in_the_head_start_come_before_latecomers() {
    let (mut machine, [winner, second, third]) = room(&[("a", 1), ("b", 1)]);
    for buyer in [winner, second, third] {
        enter(&mut machine, buyer, &[("a", 1)]);
    }
    machine.open_room(1_000);
    machine.place_sku(1, winner, Some("b"), 1).expect("it is left");
    machine.wait_for(9, &[("b", 1)]);
    for buyer in [third, second] {
        machine.wait_for(buyer, &[("a", 1), ("b", 1)]);
    }

    machine.cancel(1, winner).expect("it is reserved");
    assert_eq!(machine.held_by(third), "1 b");
    pass(&mut machine, HEAD_START_MS);
    machine.restock_item("b", 1);
    assert_eq!([second, 9].map(|buyer| machine.held_by(buyer)), ["1 b", ""]);
    assert_eq!(machine.pick_list(second).and_then(|list| list.rank).map(|rank| rank.turns), Some(0));
}

/// Buyers 1 and 2 have entered for `a`, and `b` is left.
fn drawn(lasts_ms: u64) -> Machine {
    let items = ["a", "b"].map(|sku| NewItem { sku: sku.into(), stock: 1 }).to_vec();
    let options = DropOptions::default().cart(Some(true)).offer_ms(Some(DAY_MS));
    let ends_at = Some(Machine::with_product().now.after_ms(lasts_ms));
    let mut machine = Machine::with_draw_of(Schedule { items, options, ends_at, ..drop(1) });
    for buyer in [1, 2] {
        machine.enter_for(buyer, Some("a"), 1).expect("entries are open");
    }
    machine.close_draw();
    machine.finish_draw();
    machine
}

#[test]
fn leftovers_of_a_draw_wait_hours_for_its_entrants_and_join_a_winners_order() {
    let mut machine = drawn(7 * DAY_MS);
    let until = |machine: &Machine, buyer| {
        drops::leftovers_until(&machine.view, &machine.stored_drop(), machine.buyer(buyer)).expect("it is read")
    };
    let end = Some(machine.now.after_ms(DRAW_HEAD_START_MS));
    assert_eq!([1, 2, 9].map(|buyer| until(&machine, buyer)), [end, end, None]);

    pass(&mut machine, DRAW_HEAD_START_MS - 1);
    assert_eq!(machine.place_sku(1, 9, Some("b"), 1), Err(Rejection::EntrantsFirst { wait_ms: 1 }.into()));
    let winner = if machine.won(1).is_some() { 1 } else { 2 };
    let line = SetLine {
        order_id: OrderId::from_u128(100 + winner),
        buyer_id: machine.buyer(winner),
        sku: "b".into(),
        quantity: 1,
    };
    machine.run(line).expect("the order was won");
    assert_eq!(machine.held_by(winner), "1 a, 1 b");
    assert_eq!(until(&machine, 1), None, "nothing is left");
}

#[test]
fn a_draw_that_ends_soon_leaves_half_of_its_time_to_everybody() {
    let mut machine = drawn(4 * HOUR_MS);
    pass(&mut machine, 2 * HOUR_MS);
    machine.place_sku(1, 9, Some("b"), 1).expect("the head start is over");
}

#[test]
fn winners_and_the_head_start_of_a_room_outlast_an_outage() {
    let (mut machine, [winner, loser, _]) = room(&[("a", 1), ("b", 2)]);
    for buyer in [winner, loser] {
        enter(&mut machine, buyer, &[("a", 1)]);
    }
    machine.open_room(1_000);
    machine.be_down_for(10 * HEAD_START_MS);
    machine.tick();

    assert_eq!(machine.held_by(winner), "1 a");
    assert_eq!(machine.place_sku(1, 9, Some("b"), 1), Err(Rejection::EntrantsFirst { wait_ms: HEAD_START_MS }.into()));
}
