//! A planned drop leaves units on sale until it begins.

use super::*;
use crate::machine::state_machine::testing::draw_terms;
use crate::notifying::notifications::{self, Kind};
use crate::selling::drops::{DropOptions, ROOM_MS, Save};
use crate::selling::orders::PlaceOrder;
use crate::{DAY_MS, MINUTE_MS};

const SECOND: DropId = DropId::from_u128(2);

fn awaiting(n: u128, stock: u64, starts_at: Option<Timestamp>) -> Schedule {
    let skus = Some(vec!["default".to_owned()]);
    let shelf =
        ShelfUse { from_shelf: units(stock), takeover_skus: skus.clone(), awaited_skus: skus, ..ShelfUse::default() };
    Schedule { starts_at, shelf: Some(Box::new(shelf)), ..plain(n, stock) }
}

fn in_days(machine: &Machine, days: u64) -> Option<Timestamp> {
    Some(machine.now.after_ms(days * DAY_MS))
}

/// The first drop sells 20, and the second one awaits them in a day.
fn planned() -> Machine {
    let mut machine = shop(plain(1, 20));
    machine.run(awaiting(2, 20, in_days(&machine, 1))).unwrap();
    machine
}

fn let_pass(machine: &mut Machine, ms: u64) {
    machine.now.0 += ms;
    machine.tick();
}

fn available(machine: &Machine, n: u128) -> u64 {
    drops::stock(&machine.view, DropId::from_u128(n)).unwrap().available()
}

fn stored(machine: &Machine, n: u128) -> drops::Drop {
    drops::get(&machine.view, DropId::from_u128(n)).unwrap().unwrap()
}

fn order_in_second(machine: &mut Machine, quantity: u32) -> bool {
    let place = PlaceOrder {
        order_id: OrderId::from_u128(77),
        buyer_id: machine.buyer(7),
        drop_id: SECOND,
        sku: None,
        quantity,
        sources: None,
        metadata: None,
    };
    machine.run(place).is_ok()
}

#[test]
fn units_sell_on_until_the_planned_drop_opens_with_what_is_left() {
    let mut machine = planned();
    machine.paid(1, 1, 3);
    assert_eq!(counts(&machine), "17 available, 3 sold");
    assert_eq!(available(&machine, 1), 17);

    let_pass(&mut machine, DAY_MS);
    assert_eq!((available(&machine, 1), available(&machine, 2)), (0, 17));
    assert_eq!(counts(&machine), "17 available, 3 sold");
    assert_eq!(stored(&machine, 2).set_aside, None, "nobody has set the missing units aside");
}

#[test]
fn order_ahead_of_the_tick_gets_only_units_that_exist() {
    let mut machine = planned();
    machine.paid(1, 1, 18);
    machine.now.0 += DAY_MS;

    assert!(!order_in_second(&mut machine, 3));
    assert_eq!(available(&machine, 1), 2, "a rejection changes nothing");
    assert!(order_in_second(&mut machine, 2));
    assert_eq!(counts(&machine), "2 held, 18 sold");
}

#[test]
fn cancelling_the_plan_changes_nothing() {
    let mut machine = planned();
    machine.run(drops::Cancel(ChangeStatus { drop_id: SECOND, creator_id: CREATOR })).unwrap();
    let_pass(&mut machine, DAY_MS);
    assert_eq!((counts(&machine).as_str(), available(&machine, 1)), ("20 available", 20));
}

#[test]
fn drop_whose_source_has_sold_out_opens_sold_out_and_tells_nobody() {
    let mut machine = planned();
    machine.paid(1, 1, 20);
    assert!(!may_have_units(&machine.view, &stored(&machine, 2)).unwrap());

    let_pass(&mut machine, DAY_MS);
    assert_eq!(stored(&machine, 2).status(), drops::Status::SoldOut);
    let all = notifications::all(&machine.view).unwrap();
    assert_eq!(all.iter().filter(|(_, it)| Kind::of(&it.event) == Some(Kind::DropLive)).count(), 1);
}

#[test]
fn leftovers_of_a_source_that_has_ended_come_from_the_shelf() {
    let mut machine = planned();
    end(&mut machine, 1);
    adjust(&mut machine, SELL_ONE).unwrap();
    let_pass(&mut machine, DAY_MS);
    assert_eq!(counts(&machine), "19 available, 1 gone");
}

#[test]
fn later_of_two_plans_gets_what_the_earlier_one_has_left() {
    let mut machine = planned();
    end(&mut machine, 1);
    let from_the_shelf = Schedule { starts_at: in_days(&machine, 2), shelf: from_shelf(units(20)), ..plain(3, 20) };
    machine.run(from_the_shelf).unwrap();

    let_pass(&mut machine, DAY_MS);
    assert_eq!((available(&machine, 2), stored(&machine, 3).awaited_units("default")), (20, 20));
    assert!(order_in_second(&mut machine, 5));
    charge(&mut machine, 77, 7);

    let_pass(&mut machine, DAY_MS);
    assert_eq!((available(&machine, 2), available(&machine, 3)), (0, 15));
}

#[test]
fn lower_quantity_strikes_out_new_units_and_then_awaited_ones() {
    let mut machine = shop(plain(1, 5));
    adjust(&mut machine, Change::MadeMore { units: 2 }).unwrap();
    machine.run(Schedule { items: units(10), ..awaiting(2, 7, in_days(&machine, 1)) }).unwrap();
    assert_eq!(counts(&machine), "10 available");

    machine.run(Edit { drop_id: SECOND, items: Some(units(4)), ..empty_edit() }).unwrap();
    assert_eq!((counts(&machine).as_str(), stored(&machine, 2).awaited_units("default")), ("7 available", 2));
    let_pass(&mut machine, DAY_MS);
    assert_eq!((available(&machine, 1), available(&machine, 2)), (3, 4));
}

#[test]
fn units_move_when_the_waiting_room_opens() {
    let mut machine = shop(plain(1, 5));
    let options = DropOptions::default().waiting_room(Some(true));
    machine.run(Schedule { options, ..awaiting(2, 5, in_days(&machine, 1)) }).unwrap();
    assert_eq!(drops::starting(&machine.view, machine.now, Timestamp(u64::MAX / 2), 9).unwrap().len(), 1);

    let_pass(&mut machine, DAY_MS - ROOM_MS - 1);
    assert_eq!(available(&machine, 1), 5);
    let_pass(&mut machine, 1);
    assert_eq!(available(&machine, 1), 0);
}

fn with_early_access(main: Schedule, starts_at: Option<Timestamp>) -> Save {
    let access = NewTerms { code: Some([1; 16]), ..NewTerms::default() };
    let early = main.early_access(DropId::from_u128(3), starts_at, &access);
    let steps = vec![drops::Command::Schedule(main), drops::Command::Schedule(early)];
    Save { drop_id: SECOND, creator_id: CREATOR, steps, corrects_other_drops: false, paid_sale: None }
}

#[test]
fn units_move_when_early_access_opens() {
    let mut machine = shop(plain(1, 5));
    machine.run(with_early_access(awaiting(2, 5, in_days(&machine, 2)), in_days(&machine, 1))).unwrap();
    machine.paid(1, 1, 2);

    let_pass(&mut machine, DAY_MS);
    assert_eq!((available(&machine, 1), available(&machine, 3)), (0, 3));
    let_pass(&mut machine, DAY_MS);
    assert_eq!(available(&machine, 2), 3);
}

#[test]
fn units_move_at_once_only_if_anybody_can_then_buy_them() {
    let mut machine = shop(plain(1, 5));
    let at_once = Some(Rejection::MovesAtOnce.into());

    let options = DropOptions::default().waiting_room(Some(true));
    let with_room = Schedule { options, ..awaiting(2, 5, Some(machine.now.after_ms(10 * MINUTE_MS))) };
    assert_eq!(machine.run(with_room).err(), at_once);
    let with_draw = Schedule { draw: Some(Box::new(draw_terms(machine.now))), ..awaiting(2, 5, None) };
    assert_eq!(machine.run(with_draw).err(), at_once);
    assert_eq!(machine.run(with_early_access(awaiting(2, 5, in_days(&machine, 1)), None)).err(), at_once);
    assert_eq!(available(&machine, 1), 5);

    machine.run(awaiting(2, 5, None)).unwrap();
    assert_eq!((available(&machine, 1), available(&machine, 2)), (0, 5));
}

#[test]
fn an_unlisted_drop_returns_what_it_has_fetched_at_its_opening() {
    let mut machine = shop(plain(1, 20));
    let options = DropOptions::default().unlisted(Some(true));
    machine.run(Schedule { options, ..awaiting(2, 5, in_days(&machine, 1)) }).unwrap();
    let_pass(&mut machine, DAY_MS);
    assert_eq!(available(&machine, 1), 15);

    end(&mut machine, 2);
    assert_eq!(available(&machine, 1), 20);
}
