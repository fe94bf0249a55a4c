//! Waiting rooms, and choices.

use crate::machine::state_machine::testing::{Machine, change_status, draw_terms, drop, empty_edit};
use crate::selling::draws::{self, Rejection};
use crate::selling::drops::{self, DropOptions, Edit, NewItem, ROOM_MS, Schedule, Status};
use crate::selling::{orders, waitlist};
use crate::{DAY_MS, HOUR_MS, Money};

const SKUS: [&str; 4] = ["a", "b", "c", "d"];

fn crowd(stock: u64, entrants: u128) -> Machine {
    let mut machine = Machine::with_room(&[("a", stock)]);
    for buyer in 1..=entrants {
        machine.choose(buyer, &["a"], None).expect("the room is open");
    }
    machine
}

fn winners(machine: &Machine, entrants: u128) -> Vec<u128> {
    machine.by_rank(entrants).into_iter().filter(|buyer| machine.won(*buyer).is_some()).collect()
}

fn items(skus: &[&str]) -> Option<Vec<NewItem>> {
    Some(skus.iter().map(|sku| NewItem { sku: (*sku).into(), stock: 3 }).collect())
}

#[test]
fn opening_offers_in_rank_order_and_latecomers_are_behind() {
    let mut machine = crowd(3, 10);
    let ranked = machine.by_rank(10);
    assert_ne!(ranked, (1..=10).collect::<Vec<_>>());
    assert_eq!((machine.position(ranked[0]), machine.stored_drop().waitlisted_items), (None, None));
    machine.now = machine.stored_drop().starts_at;
    let opens_at = machine.now;
    assert_eq!(machine.place(1, 50, 1), Err(orders::Rejection::NotOpen { opens_at }.into()), "no tick yet");
    assert_eq!(machine.choose(50, &["a"], None), Err(Rejection::Closed { closes_at: opens_at }.into()));
    machine.open_room(1_000);
    assert_eq!(winners(&machine, 10), ranked[..3]);
    assert_eq!((machine.stored_drop().status(), machine.event_count("SoldOut")), (Status::SoldOut, 1));
    machine.join(1, 50, 1).expect("it is sold out");
    assert_eq!((machine.position(ranked[3]), machine.position(50)), (Some(1), Some(8)));
    machine.cancel(100 + ranked[0], ranked[0]).expect("it is reserved");
    assert_eq!(winners(&machine, 10), ranked[..4]);
}

#[test]
fn what_entrants_leave_is_for_sale_without_alerts() {
    let mut machine = crowd(5, 2);
    machine.open_room(1_000);
    assert_eq!((machine.counts(), machine.stored_drop().status()), ((3, 2, 0), Status::Live));
    assert_eq!(machine.event_count("SoldOut") + machine.event_count("Restocked"), 0);
    machine.place(1, 50, 1).expect("nobody waits");
}

#[test]
fn no_purchase_passes_an_entrant_while_offers_take_several_ticks() {
    let mut machine = crowd(30, 40);
    machine.now = machine.stored_drop().starts_at;
    machine.tick_with(4);
    assert!(machine.counts().0 > 0);
    assert_eq!(waitlist::is_offering(&machine.view, &machine.stored_drop()).ok(), Some(true));
    assert_eq!(machine.place(1, 50, 1), Err(orders::Rejection::SoldOut.into()));
    machine.settle(4);
    assert_eq!(winners(&machine, 40), machine.by_rank(40)[..30]);
    assert_eq!(machine.event_count("SoldOut"), 1);
}

#[test]
fn each_entrant_in_turn_gets_the_first_choice_that_is_left() {
    for seed in 0_u8..20 {
        let mut machine = Machine::with_room(&SKUS.map(|sku| (sku, 2)));
        let choices = |buyer: u128| {
            let random = blake3::hash(&[seed, buyer as u8]);
            let mut skus = SKUS.to_vec();
            skus.sort_by_key(|sku| random.as_bytes()[usize::from(sku.as_bytes()[0] - b'a')]);
            skus.truncate(1 + usize::from(random.as_bytes()[9] % 3));
            skus
        };
        for buyer in 1..=12 {
            machine.choose(buyer, &choices(buyer), None).expect("the room is open");
        }
        machine.open_room(1 + u32::from(seed));
        let mut left = SKUS.repeat(2);
        for buyer in machine.by_rank(12) {
            let index = choices(buyer).iter().find_map(|sku| left.iter().position(|unit| unit == sku));
            assert_eq!(machine.won(buyer).as_deref(), index.map(|index| left.remove(index)), "seed {seed}");
        }
    }
}

#[test]
fn freed_unit_goes_to_a_further_choice_before_a_latecomer() {
    let mut machine = Machine::with_room(&[("a", 1), ("b", 1)]);
    let ranked = machine.by_rank(3);
    for buyer in &ranked {
        machine.choose(*buyer, &["a", "b"], None).expect("the room is open");
    }
    machine.open_room(1_000);
    machine.join_sku(1, 50, Some("b"), 1).expect("it is sold out");
    machine.cancel(100 + ranked[1], ranked[1]).expect("it is reserved");
    assert_eq!(machine.won(ranked[2]).as_deref(), Some("b"));
}

#[test]
fn draw_takes_choices() {
    let mut machine = Machine::with_draw_of(Schedule { items: items(&["a", "b"]).expect("some"), ..drop(1) });
    for buyer in 1..=7 {
        machine.choose(buyer, &["b", "a"], None).expect("the draw is open");
    }
    machine.close_draw();
    machine.finish_draw();
    let won: Vec<_> = machine.in_order(1..=7).into_iter().map(|buyer| machine.won(buyer).unwrap_or_default()).collect();
    assert_eq!(won, ["b", "b", "b", "a", "a", "a", ""]);
}

#[test]
fn bad_choices_are_rejected() {
    let mut machine = Machine::with_room(&["a", "b", "c", "d", "e", "f"].map(|sku| (sku, 1)));
    assert_eq!(machine.choose(1, &["a", "b", "a"], None), Err(Rejection::BadChoices.into()));
    assert_eq!(machine.choose(1, &["a", "b", "c", "d", "e", "f"], None), Err(Rejection::BadChoices.into()));
    assert_eq!(machine.choose(1, &["a", "z"], None), Err(Rejection::UnknownSku.into()));
}

#[test]
fn entering_again_keeps_the_rank_and_leaving_gives_it_up() {
    let mut machine = crowd(2, 6);
    let ranked = machine.by_rank(6);
    machine.leave_draw(ranked[0]).expect("the room is open");
    machine.choose(ranked[0], &["a"], None).expect("the room is open");
    machine.leave_draw(ranked[1]).expect("the room is open");
    // The list of entrants would not show it.
    machine.leave(ranked[2]);
    machine.open_room(1_000);
    assert_eq!(winners(&machine, 6), [ranked[0], ranked[2]]);
    assert!(matches!(machine.leave_draw(ranked[3]), Err(crate::Rejection::Draws(Rejection::Closed { .. }))));
}

#[test]
fn postponed_drop_keeps_its_entrants_and_takes_new_ones_later() {
    let mut machine = crowd(5, 1);
    let starts_at = machine.now.after_ms(DAY_MS);
    machine.run(Edit { starts_at: Some(starts_at), ..empty_edit() }).expect("it has not started");
    let opens_at = machine.now.after_ms(DAY_MS - ROOM_MS);
    assert_eq!(machine.choose(2, &["a"], None), Err(Rejection::NotOpen { opens_at }.into()));
    machine.choose(1, &["a"], None).expect("they have entered");
    machine.open_room(1_000);
    assert_eq!(winners(&machine, 2), [1]);
}

#[test]
fn edits_cannot_cost_entrants_their_choices() {
    let mut machine = Machine::with_room(&[("a", 1), ("b", 1)]);
    machine.run(Edit { items: items(&["b", "a"]), ..empty_edit() }).expect("nobody has entered");
    machine.choose(1, &["a"], None).expect("the room is open");
    let without_room = Edit { options: DropOptions::default().waiting_room(Some(false)), ..empty_edit() };
    let with_items = |skus| Edit { items: items(skus), ..empty_edit() };
    for edit in [without_room, with_items(&["a", "b"]), with_items(&["b"])] {
        assert_eq!(machine.run(edit), Err(drops::Rejection::HasEntrants.into()));
    }
    machine.run(with_items(&["b", "a", "c"])).expect("the items keep their places");
    machine.open_room(1_000);
    assert_eq!(machine.won(1).as_deref(), Some("a"));
}

#[test]
fn entrant_knows_of_a_higher_price_until_they_enter_again() {
    let mut machine = crowd(1, 1);
    let has_risen = |machine: &Machine| {
        let entrants = draws::entrants(&machine.view, drop(1).drop_id, None, 1).expect("it is read");
        entrants[0].1.has_price_risen(&machine.stored_drop())
    };
    let price = machine.stored_drop().unit_price;
    let options = DropOptions::default().price(Some(Money { amount: price.amount + 1, ..price }));
    assert!(!has_risen(&machine));
    machine.run(Edit { options, ..empty_edit() }).expect("it has not started");
    assert!(has_risen(&machine));
    machine.choose(1, &["a"], None).expect("the room is open");
    assert!(!has_risen(&machine));
}

#[test]
fn offers_are_as_short_as_holds_for_an_hour() {
    let mut machine = crowd(1, 2);
    let ranked = machine.by_rank(2);
    let options = DropOptions::default().offer_ms(Some(DAY_MS));
    machine.run(Edit { options, ..empty_edit() }).expect("it has not started");
    machine.open_room(1_000);
    assert_eq!(machine.order(100 + ranked[0]).hold_expires_at, machine.now.after_ms(drop(1).hold_ms));
    machine.now = machine.now.after_ms(HOUR_MS);
    machine.settle(1_000);
    assert_eq!(machine.order(100 + ranked[1]).hold_expires_at, machine.now.after_ms(DAY_MS));
}

#[test]
fn cancelled_drop_closes_its_room() {
    let mut machine = Machine::with_room(&[("a", 1), ("b", 1)]);
    for buyer in 1..=5 {
        machine.choose(buyer, &["b", "a"], None).expect("the room is open");
    }
    machine.run(drops::Command::Cancel(change_status())).expect("it is scheduled");
    machine.settle(2);
    assert_eq!(waitlist::waitlists(&machine.view, drop(1).drop_id, 9).ok(), Some(Vec::new()));
    assert_eq!(machine.choose(6, &["a"], None), Err(Rejection::Ended.into()));
}

#[test]
fn room_and_draw_exclude_each_other() {
    let mut machine = Machine::with_product();
    let (draw, options) = (Some(Box::new(draw_terms(machine.now))), DropOptions::default().waiting_room(Some(true)));
    assert_eq!(machine.run(Schedule { draw, options, ..drop(1) }), Err(drops::Rejection::BadDraw.into()));
}

#[test]
fn opening_does_not_read_the_crowd() {
    let scanned = |entrants| {
        let mut machine = Machine::with_room(&[("a", 20)]);
        for buyer in 1..=entrants {
            machine.run_unchecked(machine.choice_command(buyer, &["a"], None)).expect("the room is open");
        }
        machine.now = machine.stored_drop().starts_at;
        machine.rows_scanned(vec![crate::Command::Scheduler(crate::machine::scheduler::Tick::new(1_000))])
    };
    assert!(scanned(2_000) < 2 * scanned(100));
}
