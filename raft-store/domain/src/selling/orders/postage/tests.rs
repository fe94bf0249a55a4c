use crate::machine::state_machine::testing::{Machine, terms};
use crate::selling::drops::{Destination, NewTerms, Schedule};
use crate::selling::orders::testing::{cart, charge, fill, set, shop};
use crate::selling::orders::{self, Order, Status};
use crate::selling::shipping::{self, SealedAddress, SetAddress};
use crate::{Country, OrderId};

/// Shipping costs 6 euros to Germany and 16 elsewhere, and 1 for each further unit. Item `a` has these rates, `b` has its own
/// amount, and `c` needs no shipping.
fn with_own_amount(amount: u64) -> Machine {
    let germany: Country = "DE".parse().expect("two letters");
    let excluded = Destination::excluded("US".parse::<Country>().expect("two letters"));
    let to =
        |country: Country, postage| Destination { additional_postage: Some(100), ..Destination::new(country, postage) };
    let ships_to = Some(vec![to(germany, 600), to(Country::OTHER, 1_600), excluded]);
    let mut schedule = Schedule { terms: Some(NewTerms { ships_to, ..terms() }), ..cart(9) };
    let items = schedule.options.item_terms.as_mut().expect("the cart has item terms");
    items[1].postage = Some(amount);
    items[2].no_shipping = Some(crate::Unshipped::PickedUp);
    shop(schedule)
}

fn postage(order: &Order) -> u64 {
    order.shipping.as_ref().expect("it ships").postage
}

#[test]
fn dearest_unit_pays_in_full_and_the_others_as_further_units() {
    for (own_amount, lines, country, expected) in [
        (1_500, vec![("b", 1)], "DE", 1_500),
        (1_500, vec![("b", 2)], "DE", 3_000),
        (1_500, vec![("a", 2), ("b", 1), ("c", 3)], "DE", 1_700),
        (1_500, vec![("b", 2)], "FR", 4_000),
        (200, vec![("b", 1)], "DE", 200),
        (200, vec![("b", 1), ("a", 1)], "DE", 800),
        (200, vec![("b", 1), ("a", 1)], "FR", 1_800),
        (0, vec![("b", 3)], "FR", 1_000),
    ] {
        let mut machine = with_own_amount(own_amount);
        fill(&mut machine, 1, 1, &[lines[0].0]);
        machine.set_address(1, 1, country).expect("it is reserved");
        for (sku, quantity) in &lines {
            set(&mut machine, 1, sku, *quantity).expect("there are nine");
        }
        assert_eq!(postage(&machine.order(1)), expected, "{lines:?} to {country} with {own_amount}");
    }
}

#[test]
fn two_orders_in_a_parcel_pay_as_much_as_one() {
    for [first, later] in [["a", "b"], ["b", "a"]] {
        let mut machine = with_own_amount(200);
        fill(&mut machine, 1, 1, &[first]);
        machine.set_address(1, 1, "DE").expect("it is reserved");
        let paid = charge(&mut machine, 1, 1);
        let order = fill(&mut machine, 2, 1, &[later]);
        let join = SetAddress {
            order_id: order.id,
            buyer_id: order.buyer_id,
            country: "DE".parse().expect("two letters"),
            address: SealedAddress { day: 30, key_id: [3; 8], sealed: vec![4; 60] },
            ships_with: Some(paid.id),
            region: None,
            others: None,
        };
        machine.run(join).expect("it is reserved");
        assert_eq!(postage(&paid) + postage(&machine.order(2)), 800, "{later} after {first}");
    }
}

#[test]
fn order_needs_an_address_only_while_it_has_something_to_ship() {
    let mut machine = with_own_amount(200);
    let placed = fill(&mut machine, 1, 1, &["c"]);
    assert_eq!(placed.shipping, None);
    assert_eq!(machine.set_address(1, 1, "DE"), Err(shipping::Rejection::NeedsNoParcel.into()));
    assert!(set(&mut machine, 1, "a", 1).expect("there are nine").needs_address());
    assert_eq!(orders::as_placed(&machine.view, placed.id).expect("it exists").shipping, None);
    machine.set_address(1, 1, "DE").expect("it is reserved");
    assert_eq!(set(&mut machine, 1, "a", 0).expect("it has a second line").amount().amount, 3_000);
    let paid = charge(&mut machine, 1, 1);
    assert_eq!(paid.status, Status::Confirmed);
    assert!(!paid.awaits_parcel());

    fill(&mut machine, 2, 2, &["a", "c"]);
    set(&mut machine, 2, "a", 0).expect("it has a second line");
    assert!(orders::as_placed(&machine.view, OrderId::from_u128(2)).expect("it exists").needs_address());
}
