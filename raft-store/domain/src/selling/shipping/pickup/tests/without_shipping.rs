//! Items that need no shipping, in a drop with pickup.

use super::*;
use crate::selling::orders::testing::{self as carts, charge, fill, set};

/// Item `c` needs no shipping.
fn farm(ships: bool) -> Machine {
    let mut schedule = Schedule { ends_at: None, terms: ships.then(terms), ..carts::cart(9) };
    schedule.options.pickup = at("Market", &[SECOND]).pickup;
    schedule.options.item_terms.as_mut().expect("the cart has item terms")[2].no_shipping =
        Some(crate::Unshipped::PickedUp);
    carts::shop(schedule)
}

#[test]
fn item_without_shipping_is_on_the_pickup_list() {
    for ships in [false, true] {
        for skus in [&["c"][..], &["a", "c"][..], &["c", "a"][..]] {
            let mut machine = farm(ships);
            let id = fill(&mut machine, 1, 1, skus).id;
            assert_eq!(machine.pay(1, 1).err(), Some(payments::Rejection::SlotRequired.into()), "{skus:?}");
            assert_eq!(machine.set_address(1, 1, "DE"), Err(Rejection::NeedsNoParcel.into()));
            choose(&mut machine, 1, SECOND).expect("it is offered");
            let paid = charge(&mut machine, 1, 1);
            assert_eq!(by_slot(&machine), [id]);
            let listed: Vec<String> = sales::pickup_units(&paid, None).into_iter().map(|line| line.sku).collect();
            assert_eq!(listed, skus);
            collect(&mut machine, 1, true).expect("it is confirmed");
            assert!(machine.order(1).lines().all(|line| line.delivered_units == 1));
        }
    }
}

#[test]
fn download_is_not_on_the_pickup_list_of_its_order() {
    let mut schedule = Schedule { ends_at: None, ..carts::cart(9) };
    schedule.options.pickup = at("Market", &[SECOND]).pickup;
    schedule.options.item_terms.as_mut().expect("the cart has item terms")[2].no_shipping =
        Some(crate::Unshipped::Download);
    let mut machine = carts::shop(schedule);

    fill(&mut machine, 1, 1, &["a", "c"]);
    choose(&mut machine, 1, SECOND).expect("it is offered");
    let paid = charge(&mut machine, 1, 1);

    let listed: Vec<String> = sales::pickup_units(&paid, None).into_iter().map(|line| line.sku).collect();
    assert_eq!(listed, ["a"]);
}

#[test]
fn delivery_follows_the_lines_until_a_slot_is_chosen() {
    let mut machine = farm(true);
    let id = fill(&mut machine, 1, 1, &["a"]).id;
    machine.set_address(1, 1, "DE").expect("it is reserved");
    let mixed = set(&mut machine, 1, "c", 1).expect("there are nine");
    assert!(mixed.pickup.is_some() && mixed.shipping.is_none());
    assert!(orders::as_placed(&machine.view, id).expect("it exists").needs_address());
    assert!(set(&mut machine, 1, "c", 0).expect("it has a second line").needs_address());

    let id = fill(&mut machine, 2, 2, &["c"]).id;
    choose(&mut machine, 2, SECOND).expect("it is offered");
    set(&mut machine, 2, "a", 1).expect("there are nine");
    assert_eq!(set(&mut machine, 2, "c", 0).expect("it has a second line").slot(), Some(SECOND));
    machine.set_address(2, 2, "DE").expect("all its items are shipped");
    assert!(orders::as_placed(&machine.view, id).expect("it exists").pickup.is_some());
}

fn add_time(machine: &mut Machine) {
    machine.run(change("Market", &[SECOND, THIRD])).expect("it sells");
    machine.settle(2);
}

#[test]
fn item_without_shipping_is_sold_only_while_a_time_is_left() {
    let refused = Err(orders::Rejection::NoPickupTime.into());
    let mut machine = farm(true);
    machine.now = Timestamp(SECOND.ends_at.0 - 1);
    fill(&mut machine, 1, 1, &["c"]);
    machine.now = SECOND.ends_at;
    assert_eq!(machine.place_sku(2, 2, Some("c"), 1), refused);
    fill(&mut machine, 2, 2, &["a"]);
    assert_eq!(set(&mut machine, 2, "c", 1), refused);
    assert!(machine.order(2).needs_address(), "the rest of the cart is still shipped");

    add_time(&mut machine);
    set(&mut machine, 2, "c", 1).expect("there is a time again");
    choose(&mut machine, 2, THIRD).expect("it is offered");
}

#[test]
fn waiter_keeps_the_place_until_there_is_a_time_again() {
    let mut machine = farm(true);
    machine.now = Timestamp(SECOND.ends_at.0 - 1);
    machine.place_sku(1, 1, Some("c"), 9).expect("there are nine");
    machine.wait_for(2, &[("c", 1)]);
    machine.now = SECOND.ends_at;
    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!(carts::counts(&machine)[2], (9, 0, 0), "an offer could not be paid");

    add_time(&mut machine);
    assert_eq!(carts::counts(&machine)[2], (8, 1, 0));
}
