//! The waiters of early access after its end.

use super::*;
use crate::selling::drops::DropOptions;
use crate::selling::waitlist::{Join, PickRequest, RequestedPick};

/// The order that may be offered has the id of the buyer and 10.
fn join_early(machine: &mut Machine, buyer: u128, skus: &[&str]) {
    let picks = skus.iter().map(|sku| RequestedPick { sku: Some((*sku).into()), quantity: 1 }).collect();
    let join = Join {
        drop_id: EARLY,
        account_id: machine.buyer(buyer),
        sku: None,
        quantity: 1,
        order_id: OrderId::from_u128(10 + buyer),
        sources: None,
        is_unconfirmed: None,
        picks: Some(Box::new(PickRequest { picks, up_to: None, version: None })),
    };
    machine.run(waitlist::Command::Join(join)).unwrap();
}

/// Order 1 of buyer 1 holds the only unit of early access, for which buyers 4 and 3 wait. The main drop has one of its own.
fn with_waiters(main: Schedule) -> Machine {
    let mut machine = linked_with(main, Schedule { items: items(&[("s", 1)]), hold_ms: 300_000, ..early_drop() });
    buy_early(&mut machine, 1, 1, 1).unwrap();
    for buyer in [4, 3] {
        join_early(&mut machine, buyer, &["s"]);
    }
    machine
}

/// The main drop has another item than early access.
fn without_own_units() -> Schedule {
    Schedule { items: items(&[("m", 1)]), ..main_drop() }
}

fn waiting_in(machine: &Machine, drop_id: DropId, item: u16) -> Vec<AccountId> {
    let waiters = waitlist::waiters(&machine.view, drop_id, item, 0, usize::MAX).unwrap();
    waiters.into_iter().map(|(_, waiter)| waiter.account_id).collect()
}

fn has_offer(machine: &Machine, buyer: u128) -> bool {
    waitlist::offer_of(&machine.view, MAIN, machine.buyer(buyer)).unwrap().is_some()
}

#[test]
fn waiters_keep_their_order_and_get_the_unit_that_comes_back() {
    let mut machine = with_waiters(without_own_units());
    open(&mut machine);
    machine.join_sku(15, 5, Some("s"), 1).unwrap();
    assert_eq!(waiting_in(&machine, MAIN, 1), [4, 3, 5].map(|buyer| machine.buyer(buyer)));
    assert!(waiting_in(&machine, EARLY, 0).is_empty());
    assert_eq!(machine.event_count("DropEnded"), 0);
    machine.cancel(1, 1).unwrap();
    assert_eq!([4, 3, 5].map(|buyer| has_offer(&machine, buyer)), [true, false, false]);
}

#[test]
fn nobody_passes_the_waiters_at_the_opening() {
    let mut machine = with_waiters(main_drop());
    machine.now = OPENS_AT;
    assert_eq!(machine.place(2, 5, 1), Err(orders::Rejection::NotOpen { opens_at: OPENS_AT }.into()));
    assert_eq!(machine.join(15, 5, 1), Err(waitlist::Rejection::NotOpen { opens_at: OPENS_AT }.into()));
    machine.settle(1);
    assert_eq!([4, 3].map(|buyer| has_offer(&machine, buyer)), [true, false]);
    assert_eq!(machine.waiting(), [3]);
}

#[test]
fn each_pick_keeps_its_place_and_its_preference() {
    let options = || DropOptions::default().cart(Some(true));
    let main = Schedule { options: options(), ..without_own_units() };
    let early = Schedule { options: options(), items: items(&[("s", 1), ("l", 1)]), ..early_drop() };
    let mut machine = linked_with(main, early);
    for (order, sku) in [(1, "s"), (2, "l")] {
        let place = PlaceOrder {
            order_id: OrderId::from_u128(order),
            buyer_id: machine.buyer(1),
            drop_id: EARLY,
            sku: Some(sku.into()),
            quantity: 1,
            sources: None,
            metadata: None,
        };
        machine.run(orders::Command::Place(place)).unwrap();
    }
    join_early(&mut machine, 3, &["s"]);
    join_early(&mut machine, 4, &["l"]);
    join_early(&mut machine, 3, &["l", "s"]);
    open(&mut machine);
    assert_eq!(waiting_in(&machine, MAIN, 2), [4, 3].map(|buyer| machine.buyer(buyer)));
    let list = waitlist::list_of(&machine.view, MAIN, machine.buyer(3)).unwrap().unwrap();
    assert_eq!(list.waiting().map(|pick| pick.item).collect::<Vec<_>>(), [2, 1]);
    assert_eq!(list.up_to(), 2);
}

#[test]
fn waiters_come_behind_the_entrants_of_a_waiting_room() {
    let mut main = main_drop();
    main.options.waiting_room = Some(true);
    let mut machine = with_waiters(main);
    for buyer in [5, 3] {
        machine.enter(buyer, 1).unwrap();
    }
    open(&mut machine);
    let loser = if has_offer(&machine, 5) { 3 } else { 5 };
    assert_eq!(machine.waiting(), [loser, 4]);
}

#[test]
fn waiters_stay_until_the_draw_has_taken_place() {
    let draw = Some(Box::new(draw_terms(Machine::default().now)));
    let mut machine = with_waiters(Schedule { starts_at: None, draw, ..main_drop() });
    machine.enter(5, 1).unwrap();
    machine.close_draw();
    assert_eq!(waiting_in(&machine, EARLY, 0).len(), 2);
    machine.finish_draw();
    assert!(waiting_in(&machine, EARLY, 0).is_empty());
    assert_eq!([5, 4, 3].map(|buyer| has_offer(&machine, buyer)), [true, true, false], "order 1 has expired");
}

#[test]
fn waiters_of_early_access_that_was_ended_stay_until_the_main_drop_opens_or_is_cancelled() {
    for opens in [true, false] {
        let mut machine = with_waiters(without_own_units());
        machine.run(drops::Command::End(ChangeStatus { drop_id: EARLY, ..change_status() })).unwrap();
        machine.settle(1_000);
        assert_eq!(waiting_in(&machine, EARLY, 0).len(), 2);
        if !opens {
            machine.run(drops::Cancel(change_status())).unwrap();
        }
        open(&mut machine);
        assert!(waiting_in(&machine, EARLY, 0).is_empty());
        assert_eq!(waiting_in(&machine, MAIN, 1).len(), if opens { 2 } else { 0 });
    }
}

#[test]
fn waiters_who_stay_in_ended_early_access_are_told_of_a_takedown() {
    let mut machine = with_waiters(without_own_units());
    machine.run(drops::Command::End(ChangeStatus { drop_id: EARLY, ..change_status() })).unwrap();
    machine.settle(1_000);
    machine.run(TakeDown { subject: Subject::Drop(MAIN), ground: Ground::Terms, reason: "A copy".into() }).unwrap();
    machine.settle(1_000);
    assert_eq!(machine.event_count("DropTakenDown"), 2);
}
