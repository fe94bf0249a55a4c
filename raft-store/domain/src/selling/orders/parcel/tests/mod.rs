mod sums;

use super::*;
use crate::machine::state_machine::testing::{Machine, drop, empty_edit, terms};
use crate::selling::drops::{Destination, DropOptions, Edit, NewTerms, Schedule};
use crate::selling::orders::testing::{cart, charge, fill, set, shop};
use crate::selling::shipping::{self, NewParcel, SealedAddress, SetAddress, Ship};

/// Shipping costs 9 euros, and 2 for each further unit. Buyer 1 has paid order 1, to Germany.
fn with_paid_order(has_cart: bool) -> Machine {
    let rate = Destination {
        country: Country::OTHER,
        postage: 900,
        tax_rate: None,
        additional_postage: Some(200),
        region: None,
        not_shipped: None,
        reduced_tax_rate: None,
        shipping_untaxed: None,
        free_from: None,
    };
    let mut schedule = Schedule { terms: Some(NewTerms { ships_to: Some(vec![rate]), ..terms() }), ..cart(9) };
    schedule.options.cart = has_cart.then_some(true);
    let mut machine = shop(schedule);
    fill(&mut machine, 1, 1, &["a"]);
    machine.set_address(1, 1, "DE").expect("it is reserved");
    charge(&mut machine, 1, 1);
    machine
}

/// Sets the address of an order, which is to join `first`, and returns its postage and the order that it has joined.
fn try_to_join(machine: &mut Machine, order: u128, country: &str, first: u128) -> (u64, Option<OrderId>) {
    let (order_id, buyer_id) = (OrderId::from_u128(order), machine.order(order).buyer_id);
    let address = SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] };
    let (country, ships_with) = (country.parse().expect("two letters"), Some(OrderId::from_u128(first)));
    machine
        .run(SetAddress { order_id, buyer_id, country, address, ships_with, region: None, others: None })
        .expect("it is reserved");
    parcel_of(machine, order)
}

fn parcel_of(machine: &Machine, order: u128) -> (u64, Option<OrderId>) {
    let shipping = machine.order(order).shipping.expect("it ships");
    (shipping.postage, shipping.ships_with)
}

fn others_of_first(machine: &Machine) -> Vec<Order> {
    same_parcel(&machine.view, &machine.order(1)).expect("in-memory reads do not fail")
}

fn ship_first(machine: &mut Machine) {
    let parcel = NewParcel::new(FIRST, "DHL", None);
    machine.run(Ship { creator_id: drop(1).creator_id, parcels: vec![parcel] }).expect("it is confirmed");
}

const FIRST: OrderId = OrderId::from_u128(1);

#[test]
fn postage_follows_the_units_of_all_lines() {
    let mut machine = with_paid_order(true);
    fill(&mut machine, 2, 2, &["a", "b"]);
    assert_eq!(parcel_of(&machine, 2).0, 0, "it has no address");
    assert_eq!(machine.set_address(2, 2, "DE").expect("it is reserved").amount().amount, 3_000 + 1_100);
    for (sku, quantity, postage) in [("c", 3, 1_700), ("a", 0, 1_500), ("c", 0, 900)] {
        set(&mut machine, 2, sku, quantity).expect("there are nine");
        assert_eq!(parcel_of(&machine, 2), (postage, None));
    }
}

#[test]
fn every_order_of_a_parcel_counts_as_changed_when_another_one_is_paid() {
    let mut machine = with_paid_order(true);
    for order in [2, 3] {
        fill(&mut machine, order, 1, &["b"]);
        try_to_join(&mut machine, order, "DE", 1);
        let paid = charge(&mut machine, order, 1);
        for id in (1..=order).map(OrderId::from_u128) {
            let sale = crate::selling::sales::get(&machine.view, id).expect("in-memory reads do not fail");
            assert_eq!(sale.map(|sale| sale.changed_index), Some(paid.version));
        }
    }
}

#[test]
fn later_order_pays_the_rate_for_further_units_and_fixes_both_addresses() {
    let mut machine = with_paid_order(true);
    let later = fill(&mut machine, 2, 1, &["b"]);
    let joinable = joinable_orders(&machine.view, &later, "DE".parse().expect("two letters"));
    assert_eq!(joinable.expect("in-memory reads do not fail"), [machine.order(1)]);
    for _ in 0..2 {
        assert_eq!(try_to_join(&mut machine, 2, "DE", 1), (200, Some(FIRST)));
    }
    set(&mut machine, 2, "c", 1).expect("there are nine");
    assert_eq!(charge(&mut machine, 2, 1).amount().amount, 5_000 + 400);
    for (order, other) in [(1, 2), (2, 1)] {
        assert_eq!(machine.set_address(order, 1, "DE"), Err(shipping::Rejection::SharedParcel.into()));
        let others = same_parcel(&machine.view, &machine.order(order)).expect("in-memory reads do not fail");
        assert_eq!(others, [machine.order(other)]);
    }
    ship_first(&mut machine);
    machine.set_address(2, 1, "DE").expect("it is sent alone now");
}

#[test]
fn only_an_open_parcel_of_the_same_buyer_and_country_is_joined() {
    let (mut machine, alone) = (with_paid_order(true), (900, None));
    fill(&mut machine, 2, 2, &["b"]);
    assert_eq!(try_to_join(&mut machine, 2, "DE", 1), alone, "another buyer");
    fill(&mut machine, 3, 1, &["b"]);
    fill(&mut machine, 4, 1, &["b"]);
    machine.set_address(4, 1, "DE").expect("it is reserved");
    for (country, first) in [("FR", 1), ("DE", 3), ("DE", 4), ("DE", 99)] {
        assert_eq!(try_to_join(&mut machine, 3, country, first), alone, "{country} with {first}");
    }
    ship_first(&mut machine);
    assert_eq!(try_to_join(&mut machine, 3, "DE", 1), alone, "it is shipped");
    let mut machine = with_paid_order(false);
    fill(&mut machine, 2, 1, &["b"]);
    assert_eq!(try_to_join(&mut machine, 2, "DE", 1), alone, "the drop has no cart");
}

#[test]
fn cart_that_is_added_while_the_drop_sells_opens_earlier_parcels_and_stays() {
    let mut machine = with_paid_order(false);
    fill(&mut machine, 2, 1, &["b"]);
    let set_cart = |has_cart| Edit { options: DropOptions::default().cart(Some(has_cart)), ..empty_edit() };
    machine.run(set_cart(true)).expect("it takes nothing from buyers");

    set(&mut machine, 2, "c", 1).expect("the order has become a cart");
    assert_eq!(try_to_join(&mut machine, 2, "DE", 1), (400, Some(FIRST)));
    let refusal = drops::Rejection::WrongStatus { status: drops::Status::Live };
    assert_eq!(machine.run(set_cart(false)), Err(refusal.into()));
}

#[test]
fn order_that_is_sent_elsewhere_or_never_paid_leaves_the_parcel() {
    let mut machine = with_paid_order(true);
    for order in [2, 3] {
        fill(&mut machine, order, 1, &["b"]);
        try_to_join(&mut machine, order, "DE", 1);
    }
    machine.set_address(2, 1, "DE").expect("it is reserved");
    assert_eq!((parcel_of(&machine, 2), others_of_first(&machine).len()), ((900, None), 1));
    machine.cancel(3, 1).expect("it is reserved");
    assert!(others_of_first(&machine).is_empty());
    machine.set_address(1, 1, "DE").expect("it shares its parcel with none");
}

#[test]
fn order_whose_parcel_has_left_is_not_charged_before_it_shows_the_full_rate() {
    let mut machine = with_paid_order(true);
    let order = fill(&mut machine, 2, 1, &["b"]);
    try_to_join(&mut machine, 2, "DE", 1);
    let leave = LeaveParcel { order_id: order.id, buyer_id: order.buyer_id };
    machine.run(leave.clone()).expect("it exists");
    assert_eq!(parcel_of(&machine, 2), (200, Some(FIRST)), "the parcel is open");
    ship_first(&mut machine);
    assert_eq!(machine.pay(2, 1), Err(Rejection::ParcelClosed.into()));
    machine.run(leave).expect("it exists");
    assert_eq!(charge(&mut machine, 2, 1).amount().amount, 2_000 + 900);
}

fn correct_address(machine: &mut Machine, order: u128) {
    let order = machine.order(order);
    let stored = shipping::address(&machine.view, &order).expect("in-memory reads do not fail");
    let command = shipping::CorrectAddress {
        creator_id: drop(1).creator_id,
        order_id: order.id,
        country: "DE".parse().expect("two letters"),
        address: SealedAddress { day: 30, key_id: [3; 8], sealed: vec![5; 60] },
        replaces: stored.map(|stored| stored.address),
        region: None,
    };
    machine.run(command).expect("it is not shipped");
}

#[test]
fn unpaid_order_leaves_a_parcel_whose_address_is_corrected_and_keeps_its_total() {
    let mut machine = with_paid_order(true);
    fill(&mut machine, 2, 1, &["b"]);
    try_to_join(&mut machine, 2, "DE", 1);
    correct_address(&mut machine, 1);
    assert_eq!(parcel_of(&machine, 2), (200, None));
    assert!(others_of_first(&machine).is_empty());
}

#[test]
fn shipped_order_leaves_a_parcel_whose_address_is_corrected_and_the_others_stay_together() {
    let mut machine = with_paid_order(true);
    for order in [2, 3] {
        fill(&mut machine, order, 1, &["b"]);
        try_to_join(&mut machine, order, "DE", 1);
        charge(&mut machine, order, 1);
    }
    ship_first(&mut machine);
    correct_address(&mut machine, 3);
    assert!(others_of_first(&machine).is_empty());
    assert_eq!(parcel_of(&machine, 2), (200, None));
    assert_eq!(parcel_of(&machine, 3), (200, Some(OrderId::from_u128(2))));
}

#[test]
fn cancelling_the_drop_removes_an_unpaid_order_from_its_parcel() {
    let mut machine = with_paid_order(true);
    fill(&mut machine, 2, 1, &["b"]);
    assert_eq!(try_to_join(&mut machine, 2, "DE", 1).1, Some(FIRST));
    machine.run(drops::Command::Cancel(crate::machine::state_machine::testing::change_status())).expect("it is live");
    machine.tick();
    assert!(others_of_first(&machine).is_empty());
}
