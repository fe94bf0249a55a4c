use crate::books::connect::Settlement;
use crate::books::payments::Payment;
use crate::machine::state_machine::testing::{Machine, drop, empty_edit, location};
use crate::selling::drops::{self, Destination, DropOptions, Edit, NewItem, NewTerms, Schedule};
use crate::selling::orders::testing::charge;
use crate::selling::shipping::Rejection::{NotServed, OtherRates};

const PRICE: u64 = 4_999;

fn destinations() -> Vec<Destination> {
    vec![
        Destination::new(location("US"), 800),
        Destination { tax_rate: Some(7_250), ..Destination::new(location("US-CA"), 800) },
        Destination::excluded(location("US-HI")),
    ]
}

fn shop(terms: NewTerms) -> Machine {
    let mut machine = Machine::with_product();
    let items = vec![NewItem { sku: "default".into(), stock: 9 }];
    let options = DropOptions::default().tax_added(Some(true));
    machine.run(Schedule { items, options, terms: Some(terms), ..drop(1) }).expect("the creator is allowed");
    machine
}

fn nursery() -> Machine {
    shop(NewTerms { ships_to: Some(destinations()), ..NewTerms::default() })
}

#[test]
fn tax_follows_the_state_until_the_payment_is_started() {
    let mut machine = nursery();
    let placed = machine.place_keyed(1, 1, "key").expect("there are nine");
    assert_eq!(placed.amount().amount, PRICE);
    for place in ["US", "US-HI", "DE"] {
        assert_eq!(machine.set_address(1, 1, place), Err(NotServed.into()), "{place}");
    }
    for (place, tax) in [("US-CA", 420), ("US-OR", 0), ("US-CA", 420)] {
        let order = machine.set_address(1, 1, place).expect("it is shipped there");
        assert_eq!([order.added_tax(), order.amount().amount], [tax, PRICE + 800 + tax], "{place}");
    }
    assert_eq!(machine.place_keyed(2, 1, "key"), Ok(placed));
    charge(&mut machine, 1, 1);
    assert_eq!(machine.payment(1).amount.amount, PRICE + 800 + 420);
    assert_eq!(machine.set_address(1, 1, "US-OR"), Err(OtherRates.into()));
}

#[test]
fn paid_order_can_move_to_a_state_with_the_same_rates() {
    let mut machine = nursery();
    machine.place(1, 1, 1).expect("there are nine");
    machine.set_address(1, 1, "US-OR").expect("it is shipped there");
    let paid = charge(&mut machine, 1, 1);
    assert_eq!(machine.set_address(1, 1, "US-CA"), Err(OtherRates.into()));
    assert_eq!(machine.set_address(1, 1, "US-HI"), Err(NotServed.into()));
    let moved = machine.set_address(1, 1, "US-WA").expect("it costs the same");
    assert_eq!((moved.location(), moved.amount()), (Some(location("US-WA")), paid.amount()));
}

#[test]
fn order_without_an_address_has_its_tax_at_once_and_no_fee_on_it() {
    let mut machine = shop(NewTerms { tax_rate: Some(8_875), ..NewTerms::default() });
    let order = machine.place(1, 1, 2).expect("there are nine");
    assert_eq!([order.added_tax(), order.amount().amount], [887, 2 * PRICE + 887]);
    assert_eq!([order.tax_in(order.amount().amount, 0), order.tax_in(order.with_added_tax(PRICE), 0)], [887, 444]);
    charge(&mut machine, 1, 1);
    let settlement = Some(Box::new(Settlement { stripe_account: None, fee_basis_points: 1_000 }));
    assert_eq!(Payment { settlement, ..machine.payment(1) }.fee(), 999);
}

#[test]
fn open_drop_can_only_gain_places_at_state_version_6() {
    let mut machine = Machine::at_version(6).and_product();
    let terms = Some(NewTerms { ships_to: Some(destinations()), ..NewTerms::default() });
    machine.run(Schedule { terms, ..drop(1) }).expect("the creator is allowed");
    machine.tick();
    let mut edit = |change: fn(&mut Vec<Destination>)| {
        let mut ships_to = destinations();
        change(&mut ships_to);
        let terms = Some(NewTerms { ships_to: Some(ships_to), ..NewTerms::default() });
        machine.run(Edit { terms, ..empty_edit() }).map(|_| ())
    };
    let fixed = Err(drops::Rejection::WrongStatus { status: drops::Status::Live }.into());
    assert_eq!(edit(|ships_to| ships_to.push(Destination::excluded(location("US-AK")))), fixed);
    assert_eq!(edit(|ships_to| ships_to.push(Destination::new(location("US-NY"), 900))), fixed);
    assert_eq!(edit(|ships_to| ships_to[1].tax_rate = None), fixed);
    assert_eq!(edit(|ships_to| ships_to[2] = Destination::new(location("US-HI"), 2_000)), Ok(()));
}

#[test]
fn early_access_gets_the_corrected_rates_of_its_main_drop() {
    let mut machine = Machine::with_product();
    let terms = NewTerms { ships_to: Some(destinations()[..1].to_vec()), ..NewTerms::default() };
    let main = Schedule { starts_at: Some(machine.now.after_ms(20_000)), terms: Some(terms.clone()), ..drop(1) };
    let early = Schedule {
        starts_at: Some(machine.now.after_ms(10_000)),
        terms: Some(NewTerms { code: Some([7; 16]), ..terms }),
        main_drop_id: Some(main.drop_id),
        ..drop(2)
    };
    machine.run(main).expect("the creator is allowed");
    machine.run(early).expect("it starts first");
    let terms = Some(NewTerms { ships_to: Some(destinations()), ..NewTerms::default() });
    let options = DropOptions::default().tax_added(Some(true));
    machine.run(Edit { terms, options, ..empty_edit() }).expect("it has not opened");
    let early = drops::get(&machine.view, drop(2).drop_id).expect("in-memory reads do not fail").expect("it exists");
    assert_eq!(early.added_tax_rate(Some(location("US-CA"))), Some(7_250));
    assert_eq!(early.terms.map(|terms| terms.ships_to), Some(destinations()));
}

#[test]
fn hold_without_a_parcel_is_charged_the_total_that_it_has_shown() {
    let mut machine = shop(NewTerms { tax_rate: Some(10_000), ..NewTerms::default() });
    let held = machine.place_keyed(1, 1, "key").expect("there are nine");
    assert_eq!(held.stored_bill, None);

    let terms = Some(NewTerms { tax_rate: Some(20_000), ..NewTerms::default() });
    machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");
    let bill = charge(&mut machine, 1, 1).stored_bill.expect("it is paid");
    assert_eq!((bill.total(), bill.main_rate()), (PRICE + 500, Some(10_000)));
    assert_eq!(machine.place_keyed(2, 1, "key"), Ok(held));
    assert_eq!(machine.place(3, 2, 1).expect("there are eight").added_tax(), 1_000);
}

#[test]
fn hold_that_has_shown_no_added_tax_includes_the_tax_that_is_due_since() {
    let mut machine = shop(NewTerms { tax_rate: Some(0), ..NewTerms::default() });
    machine.place(1, 1, 1).expect("there are nine");

    let terms = Some(NewTerms { tax_rate: Some(19_000), ..NewTerms::default() });
    machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");
    let bill = charge(&mut machine, 1, 1).stored_bill.expect("it is paid");
    assert_eq!([bill.total(), bill.tax()], [PRICE, 798]);
}
