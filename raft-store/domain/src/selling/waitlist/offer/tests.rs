use super::*;
use crate::DAY_MS;
use crate::books::payments::{self, RefundOutcome, ReportRefund, RequestRefund};
use crate::machine::scheduler::is_due;
use crate::machine::state_machine::testing::{Machine, account, change_status, drop, terms};
use crate::people::accounts;
use crate::selling::drops::{Command, DropOptions, NewItem, Schedule, Status as DropStatus};
use crate::selling::orders::{PlaceOrder, Rejection as NotPlaced, Status};
use crate::selling::waitlist::{OFFER_MIN_MS, OFFERS_PER_COMMAND};

fn status(machine: &Machine) -> DropStatus {
    drops::get(&machine.view, drop(1).drop_id).expect("in-memory reads do not fail").expect("it exists").status()
}

/// Buyers 1 to `last` wait for one unit each, with the order ids 101 and so on.
fn with_waitlist(units: u32, last: u128) -> Machine {
    let mut machine = Machine::sold_out(units);
    for buyer in 1..=last {
        machine.join(100 + buyer, buyer, 1).expect("it is sold out");
    }
    machine
}

#[test]
fn released_units_are_offered_in_the_same_entry() {
    let mut machine = with_waitlist(2, 3);
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.counts(), machine.waiting()), ((0, 2, 0), vec![3]));
    for (order, buyer) in [(101, 1), (102, 2)] {
        let offered = machine.order(order);
        assert_eq!((offered.buyer_id, offered.status), (machine.buyer(buyer), Status::Reserved));
        assert_eq!(offered.hold_expires_at, machine.now.after_ms(OFFER_MIN_MS), "the hold is longer than a normal one");
    }
    assert_eq!(
        (machine.event_count("Offered"), machine.event_count("Reserved"), machine.event_count("Restocked")),
        (2, 3, 0)
    );
    assert_eq!(status(&machine), DropStatus::SoldOut);
}

#[test]
fn offer_of_a_free_product_is_confirmed_at_once() {
    let mut machine = Machine::with_free_product();
    machine.run(Command::Schedule(drop(1))).expect("the creator is allowed");
    machine.place(1, 9, 5).expect("there are five");
    machine.join(101, 1, 1).expect("it is sold out");
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.order(101).status, machine.counts()), (Status::Confirmed, (4, 0, 1)));
}

#[test]
fn units_of_expired_holds_go_to_the_waitlist_first() {
    let mut machine = with_waitlist(1, 2);
    machine.now = machine.order(1).hold_expires_at;
    assert_eq!(machine.place(2, 8, 1), Err(NotPlaced::SoldOut.into()));
    machine.tick();
    assert_eq!(machine.place(3, 8, 1), Err(NotPlaced::SoldOut.into()));
    assert_eq!((machine.order(101).status, machine.waiting()), (Status::Reserved, vec![2]));
}

#[test]
fn expired_offer_goes_to_the_next_waiter() {
    let mut machine = with_waitlist(1, 2);
    machine.cancel(1, 9).expect("it is reserved");
    machine.now = machine.order(101).hold_expires_at;
    machine.tick();
    assert_eq!((machine.order(101).status, machine.order(102).status), (Status::Expired, Status::Reserved));
    machine.cancel(102, 2).expect("it is reserved");
    assert_eq!((machine.counts(), machine.event_count("Restocked")), ((1, 0, 0), 1), "there are no waiters left");
    machine.place(2, 8, 1).expect("there are no waiters");
}

#[test]
fn offer_of_a_day_outlives_the_drop() {
    let mut machine = Machine::with_product();
    let ends_at = Some(machine.now.after_ms(DAY_MS / 2));
    let options = DropOptions::default().offer_ms(Some(DAY_MS));
    machine.run(Command::Schedule(Schedule { ends_at, options, ..drop(1) })).expect("the creator is allowed");
    machine.place(1, 9, 5).expect("there are five");
    for buyer in 1..=2 {
        machine.join(100 + buyer, buyer, 5).expect("it is sold out");
    }
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!(machine.order(101).hold_expires_at, machine.now.after_ms(DAY_MS));
    machine.now.0 += DAY_MS - 1;
    machine.tick();
    assert_eq!((machine.order(101).status, machine.waiting()), (Status::Reserved, vec![]), "the others were removed");
    machine.now.0 += 1;
    machine.tick();
    assert_eq!((machine.order(101).status, machine.counts()), (Status::Expired, (5, 0, 0)));
}

#[test]
fn offer_is_paid_like_any_order() {
    let mut machine = with_waitlist(1, 2);
    machine.cancel(1, 9).expect("it is reserved");
    machine.pay(101, 1).expect("it is reserved");
    let created = payments::Outcome::Created { intent_id: "pi_1".into() };
    machine.report(101, created).expect("the attempt is current");
    machine.report(101, payments::Outcome::Succeeded).expect("the attempt is current");
    assert_eq!((machine.order(101).status, machine.counts()), (Status::Confirmed, (0, 0, 1)));
    assert_eq!(machine.waiting(), [2]);
}

#[test]
fn restocked_units_go_to_the_waitlist_first() {
    let mut machine = with_waitlist(1, 3);
    let stock = machine.restock(2);
    assert_eq!((stock.0[0].available, stock.0[0].held), (0, 3), "the reply includes the offers");
    assert_eq!((machine.waiting(), machine.event_count("Restocked")), (vec![3], 0));
    assert_eq!(machine.place(2, 8, 1), Err(NotPlaced::SoldOut.into()));
    let stock = machine.restock(3);
    assert_eq!((stock.0[0].available, machine.event_count("Restocked"), status(&machine)), (2, 1, DropStatus::Live));
    machine.place(3, 8, 2).expect("there are no waiters");
}

#[test]
fn partial_quantity_is_offered_when_fewer_units_are_free() {
    let mut machine = Machine::sold_out(2);
    machine.join(101, 1, 3).expect("it is sold out");
    machine.join(102, 2, 1).expect("it is sold out");
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.order(101).quantity, machine.waiting()), (2, vec![1, 2]), "the rest keeps its place");
}

#[test]
fn offers_respect_the_per_customer_limit() {
    let mut machine = Machine::with_product();
    let items = ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock: 4 }).to_vec();
    machine
        .run(Command::Schedule(Schedule { per_customer_limit: 4, items, ..drop(1) }))
        .expect("the creator is allowed");
    machine.place_sku(1, 9, Some("s"), 4).expect("there are four");
    for (order, buyer, quantity) in [(101, 1, 2), (102, 2, 2), (103, 3, 1)] {
        machine.join_sku(order, buyer, Some("s"), quantity).expect("it is sold out");
    }
    // Meanwhile they buy the other variant.
    machine.place_sku(2, 2, Some("m"), 3).expect("there are four");
    machine.place_sku(3, 1, Some("m"), 1).expect("there is one");
    machine.cancel(2, 2).expect("it is reserved");
    machine.place_sku(4, 1, Some("m"), 3).expect("there are three");
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.event_count("Offered"), machine.waiting()), (2, vec![]));
    assert_eq!((machine.order(102).quantity, machine.order(103).quantity), (2, 1));
    assert_eq!(crate::selling::orders::get(&machine.view, crate::OrderId::from_u128(101)).ok(), Some(None));
}

#[test]
fn waiter_whose_order_id_was_taken_gets_another_one() {
    let mut machine = Machine::sold_out(1);
    machine.join(2, 1, 1).expect("it is sold out");
    machine.join(103, 2, 1).expect("it is sold out");
    let other = Schedule { drop_id: crate::DropId::from_u128(2), ..drop(1) };
    machine.run(Command::Schedule(other)).expect("the creator is allowed");
    machine.run(place_in_another_drop(&machine)).expect("there are five");
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.held_by(1), machine.waiting()), ("1 default".to_owned(), vec![2]));
}

fn place_in_another_drop(machine: &Machine) -> crate::Command {
    let (order_id, buyer_id) = (crate::OrderId::from_u128(2), machine.buyer(8));
    let drop_id = crate::DropId::from_u128(2);
    crate::selling::orders::Command::Place(PlaceOrder {
        order_id,
        buyer_id,
        drop_id,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    })
    .into()
}

#[test]
fn paused_drop_makes_no_offers_until_resumed() {
    let mut machine = with_waitlist(1, 2);
    machine.pause();
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.counts(), machine.waiting()), ((1, 0, 0), vec![1, 2]));
    assert_eq!(is_due(&machine.view, machine.now).ok(), Some(false));
    machine.resume();
    assert_eq!((machine.counts(), machine.waiting()), ((0, 1, 0), vec![2]));
    assert_eq!((machine.event_count("Restocked"), status(&machine)), (0, DropStatus::SoldOut));
}

#[test]
fn offers_per_command_are_bounded_and_the_rest_is_reserved_for_the_waitlist() {
    let (units, waiters) = (2 * OFFERS_PER_COMMAND as u32, 2 * OFFERS_PER_COMMAND as u128 + 1);
    let mut machine = with_waitlist(units, waiters + 1);
    // Buyer 9 holds the units, and giving them back would end that wait.
    machine.leave(9);
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!(machine.counts(), (u64::from(units) / 2, u64::from(units) / 2, 0));
    assert_eq!(machine.place(2, 8, 1), Err(NotPlaced::SoldOut.into()));
    assert_eq!(is_due(&machine.view, machine.now).ok(), Some(true));
    machine.tick_with(100);
    assert_eq!(machine.counts(), (u64::from(units) / 2 - 100, u64::from(units) / 2 + 100, 0));
    machine.tick();
    assert_eq!((machine.waiting(), is_due(&machine.view, machine.now).ok()), (vec![waiters + 1], Some(false)));
}

#[test]
fn offers_count_against_the_tick_budget() {
    let mut machine = Machine::with_drop(3);
    for order in 1..=3 {
        machine.place(order, 9, 1).expect("there are three");
    }
    for buyer in 1..=4 {
        machine.join(100 + buyer, buyer, 1).expect("it is sold out");
    }
    machine.now = machine.order(1).hold_expires_at;
    let mut waiting = Vec::new();
    while is_due(&machine.view, machine.now).expect("in-memory reads do not fail") {
        machine.tick_with(3);
        waiting.push(machine.waiting().len());
    }
    assert_eq!(waiting, [3, 1], "two holds and one offer, an offer, a hold and an offer");
}

#[test]
fn offer_limit_is_shared_between_variants() {
    let mut machine = Machine::with_product();
    let many = OFFERS_PER_COMMAND as u32;
    let items = ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock: many.into() }).to_vec();
    machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
    machine.place_sku(1, 900, Some("s"), many).expect("there are so many");
    machine.place_sku(2, 900, Some("m"), many).expect("there are so many");
    for buyer in 1..=u128::from(many) {
        machine.join_sku(100 + buyer, buyer, Some("s"), 1).expect("it is sold out");
    }
    machine.join_sku(1_000, 1_000, Some("m"), 1).expect("it is sold out");
    machine.pause();
    machine.cancel(1, 900).expect("it is reserved");
    machine.cancel(2, 900).expect("it is reserved");
    machine.resume();
    assert_eq!(machine.event_count("Offered"), OFFERS_PER_COMMAND);
    machine.tick();
    assert_eq!(machine.event_count("Offered"), OFFERS_PER_COMMAND + 1);
}

#[test]
fn refunded_units_go_to_the_next_waiter() {
    let mut machine = Machine::with_drop(1);
    machine.paid(1, 9, 1);
    machine.join(101, 1, 1).expect("it is sold out");
    let (order_id, requested_by) = (crate::OrderId::from_u128(1), drop(1).creator_id);
    let request =
        RequestRefund { order_id, requested_by, is_operator: false, amount: None, restock: true, units: None };
    machine.run(payments::Command::Refund(request)).expect("it is confirmed");
    let result = RefundOutcome::Done { refund_id: "re_1".into() };
    let report = ReportRefund { order_id, number: 1, attempt: 1, result };
    machine.run(payments::Command::ReportRefund(report)).expect("the attempt is current");
    assert_eq!((machine.counts(), machine.order(101).status), ((0, 1, 0), Status::Reserved));
}

#[test]
fn one_refunded_unit_of_several_goes_to_the_next_waiter_at_once() {
    let mut machine = Machine::with_drop(3);
    machine.paid(1, 9, 3);
    machine.join(101, 1, 1).expect("it is sold out");
    let (order_id, requested_by) = (crate::OrderId::from_u128(1), drop(1).creator_id);
    let request =
        RequestRefund { order_id, requested_by, is_operator: false, amount: None, restock: true, units: Some(1) };
    machine.run(payments::Command::Refund(request)).expect("it is confirmed");
    assert_eq!((machine.counts(), machine.order(101).status), ((0, 1, 2), Status::Reserved));
}

#[test]
fn free_offer_that_needs_an_address_waits_for_it() {
    let mut machine = Machine::with_free_product();
    let schedule = Schedule { terms: Some(terms()), ..drop(1) };
    machine.run(Command::Schedule(schedule)).expect("the creator is allowed");
    machine.place(1, 9, 5).expect("there are five");
    machine.join(101, 1, 1).expect("it is sold out");
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.order(101).status, machine.counts()), (Status::Reserved, (4, 1, 0)));
    machine.set_address(101, 1, "DE").expect("it is reserved");
    let (_, payment) = machine.pay(101, 1).expect("it has an address");
    assert_eq!(payment.amount.amount, 490, "the postage");
}

#[test]
fn emptied_waitlist_emits_nothing_while_other_variants_are_for_sale() {
    let mut machine = Machine::with_product();
    let items = ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock: 1 }).to_vec();
    machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
    machine.place_sku(1, 9, Some("s"), 1).expect("there is one");
    machine.join_sku(101, 1, Some("s"), 1).expect("it is sold out");
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.event_count("Restocked"), machine.event_count("SoldOut"), machine.waiting()), (0, 0, vec![]));
    machine.run(Command::End(change_status())).expect("it is live");
}

#[test]
fn offering_one_unit_reads_one_waiter() {
    let machine = with_waitlist(1, 200);
    assert_eq!(machine.rows_scanned(vec![machine.cancel_command(1, 9)]), 1);
    let mut commands: Vec<_> = (201..=300).map(|buyer| machine.join_command(100 + buyer, buyer, None, 1)).collect();
    commands.push(machine.cancel_command(1, 9));
    assert_eq!(machine.rows_scanned(commands), 1);
}

#[test]
fn waiter_behind_many_who_left_is_found() {
    let mut machine = with_waitlist(1, 200);
    for buyer in 1..=150 {
        machine.leave(buyer);
    }
    assert!(machine.rows_scanned(vec![machine.cancel_command(1, 9)]) <= 2);
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.order(251).buyer_id, machine.waiting().len()), (machine.buyer(151), 49));
}

#[test]
fn waitlists_of_variants_without_free_units_are_not_read() {
    let mut machine = Machine::with_product();
    let items = ["s", "m", "l"].map(|sku| NewItem { sku: sku.into(), stock: 1 }).to_vec();
    machine.run(Command::Schedule(Schedule { items, ..drop(1) })).expect("the creator is allowed");
    for (order, sku) in [(1, "s"), (2, "m"), (3, "l")] {
        machine.place_sku(order, 9, Some(sku), 1).expect("there is one");
        machine.join_sku(100 + order, order, Some(sku), 1).expect("it is sold out");
    }
    assert_eq!(machine.rows_scanned(vec![machine.cancel_command(2, 9)]), 1);
    machine.cancel(2, 9).expect("it is reserved");
    assert_eq!((machine.order(102).status, machine.event_count("Offered")), (Status::Reserved, 1));
}

#[test]
fn disabled_account_is_skipped() {
    let mut machine = with_waitlist(1, 2);
    let register = accounts::Register { account_id: machine.buyer(1), ..account(1_001, accounts::Role::Buyer) };
    let account_id = register.account_id;
    machine.run(accounts::Command::Register(register)).expect("the address is free");
    machine.run(accounts::Command::Disable(accounts::Disable { account_id })).expect("it exists");
    machine.now.0 += accounts::TOKEN_LIFETIME_MAX_MS;
    machine.cancel(1, 9).expect("it is reserved");
    assert_eq!((machine.order(102).buyer_id, machine.waiting(), machine.position(1)), (machine.buyer(2), vec![], None));
}
