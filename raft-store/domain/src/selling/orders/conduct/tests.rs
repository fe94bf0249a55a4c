use super::*;
use crate::OrderId;
use crate::books::payments::{self, CancelHold, DECLINES_PER_ORDER, Outcome, Pay, PaymentTerms};
use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
use crate::selling::orders::{Rejection, Status, testing};

fn shop(version: u32, stock: u64) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    let items = vec![drops::NewItem { sku: "default".into(), stock }];
    let schedule = drops::Schedule { items, per_customer_limit: 0, ..drop(1) };
    machine.run(drops::Command::Schedule(schedule)).expect("the creator is allowed");
    machine
}

fn hold_and_cancel(machine: &mut Machine, order: u128) {
    machine.place(order, 1, 1).expect("the account does not wait");
    machine.cancel(order, 1).expect("it is reserved");
}

fn must_wait<T>(wait_ms: u64) -> Result<T, crate::Rejection> {
    Err(Rejection::MustWait { wait_ms }.into())
}

#[test]
fn the_wait_begins_with_the_second_lapse_and_doubles() {
    let (mut machine, hold_ms) = (shop(4, 1), drop(1).hold_ms);
    hold_and_cancel(&mut machine, 1);
    for (order, wait_ms) in [(2, hold_ms), (3, 2 * hold_ms), (4, 4 * hold_ms)] {
        machine.place(order, 1, 1).expect("the wait is over");
        machine.now.0 += hold_ms;
        machine.tick();
        assert_eq!(machine.order(order).status, Status::Expired);
        assert_eq!(machine.place(9, 1, 1), must_wait(wait_ms));
        machine.now.0 += wait_ms - 1;
        assert_eq!(machine.place(9, 1, 1), must_wait(1));
        machine.now.0 += 1;
    }
    hold_and_cancel(&mut machine, 5);
    machine.place(10, 2, 1).expect("other buyers do not wait");
    assert_eq!(machine.join(11, 1, 1).map(|_| ()), must_wait(8 * hold_ms));
}

#[test]
fn lapses_count_only_while_the_variant_is_sold_out_and_from_version_4_on() {
    for mut machine in [shop(4, 2), shop(3, 1)] {
        (1..=5).for_each(|order| hold_and_cancel(&mut machine, order));
        assert!(!machine.view.0.contains_key(&key(machine.buyer(1))[..]));
    }
}

#[test]
fn nobody_is_offered_the_units_that_they_have_released() {
    let mut machine = shop(4, 1);
    machine.place(1, 1, 1).expect("there is a unit");
    machine.join(2, 1, 1).expect("it is sold out");
    machine.join(3, 2, 1).expect("it is sold out");
    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!((machine.order(3).buyer_id, machine.waiting()), (machine.buyer(2), vec![]));

    machine.now.0 += 1;
    machine.join(4, 1, 1).expect("one lapse is free");
    machine.cancel(3, 2).expect("it is offered");
    assert_eq!(machine.order(4).status, Status::Reserved, "these are another buyer's units");
}

fn decline(machine: &mut Machine, order: u128) -> Status {
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    let pay = Pay { order_id: OrderId::from_u128(order), buyer_id: machine.buyer(1), terms };
    machine.run(payments::Command::Pay(pay)).expect("it is reserved");
    machine.report(order, Outcome::Refused { code: "card_declined".into() }).expect("it is current").0.status
}

#[test]
fn five_declines_end_an_order_and_ten_make_the_account_wait_for_an_hour() {
    let mut machine = shop(4, 5);
    let first = machine.now;
    let wait = |machine: &Machine, now| wait_after_declines(&machine.view, machine.buyer(1), now).unwrap();
    for order in [1, 2] {
        assert_eq!(wait(&machine, machine.now), None);
        machine.place(order, 1, 1).expect("there are units");
        for _ in 1..DECLINES_PER_ORDER {
            assert_eq!(decline(&mut machine, order), Status::Reserved);
        }
        assert_eq!(decline(&mut machine, order), Status::Failed);
        machine.now.0 += 1_000;
    }
    assert_eq!(wait(&machine, machine.now), Some(HOUR_MS - 2_000));
    assert_eq!(wait(&machine, first.after_ms(HOUR_MS)), None);

    let mut machine = shop(3, 5);
    machine.place(1, 1, 1).expect("there are units");
    assert!((0..=DECLINES_PER_ORDER).all(|_| decline(&mut machine, 1) == Status::Reserved));
}

#[test]
fn the_creator_and_operators_cancel_unpaid_orders_only() {
    let mut machine = shop(4, 5);
    let cancel = |order, creator_id| {
        payments::Command::CancelHold(CancelHold { order_id: OrderId::from_u128(order), creator_id })
    };
    machine.place(1, 1, 1).expect("there are units");
    machine.place(2, 1, 1).expect("there are units");
    machine.paid(3, 1, 1);
    let (creator, stranger) = (Some(drop(1).creator_id), Some(machine.buyer(2)));
    assert_eq!(machine.run(cancel(1, stranger)), Err(payments::Rejection::NotFound.into()));
    machine.run(cancel(1, creator)).expect("it is the creator's drop");
    machine.run(cancel(2, None)).expect("operators may");
    let status = Status::Confirmed;
    assert_eq!(machine.run(cancel(3, creator)), Err(payments::Rejection::WrongStatus { status }.into()));
    assert_eq!(machine.counts(), (4, 0, 1));
}

/// Lets buyer 1 hold a unit twice for this long, and ends each hold with `end`. Returns whether they can order then.
fn after_two_holds(stock: u64, held_ms: u64, end: fn(&mut Machine, u128)) -> Result<(), crate::Rejection> {
    let mut machine = shop(6, stock);
    for order in [1, 2] {
        machine.place(order, 1, 1).expect("the account does not wait");
        machine.now.0 += held_ms;
        end(&mut machine, order);
    }
    machine.place(3, 1, 1).map(|_| ())
}

#[test]
fn from_version_6_on_only_the_second_half_of_a_sold_out_hold_counts() {
    let hold_ms = drop(1).hold_ms;
    let cancel = |machine: &mut Machine, order: u128| {
        machine.cancel(order, 1).expect("it is reserved");
    };
    assert_eq!(after_two_holds(1, hold_ms / 2 - 1, cancel), Ok(()));
    assert_eq!(after_two_holds(1, hold_ms / 2, cancel), must_wait(hold_ms));
    assert_eq!(after_two_holds(1, hold_ms, |machine, _| machine.tick()), must_wait(hold_ms));
    assert_eq!(after_two_holds(2, hold_ms, |machine, _| machine.tick()), Ok(()));
}

#[test]
fn a_hold_that_the_creator_cancels_does_not_count() {
    let cancel = |machine: &mut Machine, order: u128| {
        let cancel = CancelHold { order_id: OrderId::from_u128(order), creator_id: Some(drop(1).creator_id) };
        machine.run(payments::Command::CancelHold(cancel)).expect("it is the creator's drop");
    };
    assert_eq!(after_two_holds(1, drop(1).hold_ms - 1, cancel), Ok(()));
}

#[test]
fn a_removed_item_counts_only_if_it_was_held_for_long_and_the_order_ends_unpaid() {
    let hold_ms = drop(1).hold_ms;
    let half_ms = hold_ms / 2;
    for (held_ms, is_paid, expected) in
        [(half_ms, false, must_wait(hold_ms)), (half_ms, true, Ok(())), (0, false, Ok(()))]
    {
        let mut machine = testing::shop(testing::cart(3));
        for order in [1, 2] {
            // Only `a` is sold out.
            testing::fill(&mut machine, order, 1, &["b"]);
            testing::set(&mut machine, order, "a", 3).expect("there are three");
            machine.now.0 += held_ms;
            testing::set(&mut machine, order, "a", 0).expect("it is reserved");
            machine.now.0 += half_ms - held_ms;
            if is_paid {
                testing::charge(&mut machine, order, 1);
            } else {
                machine.cancel(order, 1).expect("it is reserved");
            }
        }
        assert_eq!(machine.place_sku(3, 1, Some("c"), 1).map(|_| ()), expected);
    }
}
