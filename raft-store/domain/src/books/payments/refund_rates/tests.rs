use proptest::prelude::*;

use super::*;
use crate::books::payments::{
    Dispute, ExternalRefund, ItemizedRefund, RefundItems, RefundOutcome, Rejection, ReportDispute,
    ReportExternalRefunds, ReportRefund, kept_by_line,
};
use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit, location, product};
use crate::selling::discounts::{Benefit, CreateCode};
use crate::selling::drops::{Destination, Edit, NewTerms, Schedule, TaxClass};
use crate::selling::orders::testing::{WORD, cart, charge, code_terms, fill, give_code, set};
use crate::selling::orders::{Delivery, LineUnits, Status};
use crate::selling::shipping::{self, CorrectRates, MoveParcel, MoveQuote, NewAddress, Swap, SwapRefusal};
use crate::{OrderId, Rejection as AnyRejection};

const ORDER: OrderId = OrderId::from_u128(1);
const SKUS: [&str; 3] = ["a", "b", "c"];
const PLACES: [&str; 4] = ["DE", "FR", "CH", "US"];

fn to(place: &str, postage: u64, rate: u32) -> Destination {
    Destination { tax_rate: Some(rate), ..Destination::new(location(place), postage) }
}

/// `a` and `b` cost 10 euros, and `c` costs 30 and needs no shipping.
fn schedule(adds_tax: bool, ships_to: Vec<Destination>) -> Schedule {
    let terms = NewTerms { ships_to: Some(ships_to), tax_rate: Some(19_000), ..NewTerms::default() };
    let mut schedule = Schedule { terms: Some(terms), per_customer_limit: 0, ..cart(99) };
    schedule.options.tax_added = adds_tax.then_some(true);

    let items = schedule.options.item_terms.as_mut().expect("it has items");
    items[1].price.amount = 1_000;
    items[2].no_shipping = Some(crate::Unshipped::PickedUp);
    schedule
}

/// `b` has the reduced rate, and `c` is not taxed.
fn mixed_rates(adds_tax: bool) -> Schedule {
    let ships_to = vec![
        Destination { reduced_tax_rate: Some(7_000), free_from: Some(10_000), ..to("DE", 600, 19_000) },
        Destination { reduced_tax_rate: Some(5_500), additional_postage: Some(135), ..to("FR", 1_190, 20_000) },
        to("CH", 1_600, 0),
        Destination { shipping_untaxed: Some(true), ..to("US", 1_600, 7_250) },
    ];
    let mut schedule = schedule(adds_tax, ships_to);

    let items = schedule.options.item_terms.as_mut().expect("it has items");
    items[1].tax_class = TaxClass::Reduced;
    items[2].tax_class = TaxClass::Untaxed;
    schedule
}

fn one_rate(adds_tax: bool) -> Schedule {
    let germany = Destination { additional_postage: Some(100), ..to("DE", 600, 19_000) };
    schedule(adds_tax, vec![germany, to("FR", 1_190, 20_000), to("CH", 1_600, 0), to("US", 1_600, 7_250)])
}

fn reserved(version: u32, schedule: Schedule, lines: &[(&str, u32)], place: &str) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    for n in [2, 3] {
        machine.run(product(n, 1)).expect("the creator is allowed");
    }
    machine.run(schedule).expect("the creator is allowed");

    fill(&mut machine, 1, 1, &[lines[0].0]);
    for (sku, units) in lines {
        set(&mut machine, 1, sku, *units).expect("there are enough");
    }
    machine.set_address(1, 1, place).expect("it is shipped there");
    machine
}

fn paid(schedule: Schedule, lines: &[(&str, u32)], place: &str) -> Machine {
    let mut machine = reserved(Feature::Bills.version(), schedule, lines, place);
    charge(&mut machine, 1, 1);
    machine
}

fn correct_germany(machine: &mut Machine) {
    let terms = Some(NewTerms { ships_to: Some(vec![to("DE", 395, 16_000)]), ..NewTerms::default() });
    machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");
}

fn bill(machine: &Machine) -> Bill {
    let listing = drops::get(&machine.view, drop(1).drop_id).expect("readable").expect("it exists");
    machine.order(1).bill(&listing).into_owned()
}

/// The rate, the net amount and the tax of what is left after all requested refunds.
fn kept(machine: &Machine) -> Vec<(u32, u64, u64)> {
    let sums = kept_rates(&bill(machine), &machine.payment(1).refunds);
    sums.iter().map(|sum| (sum.rate, sum.net, sum.tax)).collect()
}

/// Requests a refund, and returns its amount.
fn refund(machine: &mut Machine, lines: &[(&str, u32)], items: RefundItems) -> Result<u64, AnyRejection> {
    let lines = lines.iter().map(|(sku, units)| LineUnits { sku: (*sku).to_owned(), units: *units }).collect();
    machine.run(ItemizedRefund {
        order_id: ORDER,
        creator_id: None,
        items,
        restock: false,
        expected_refundable: None,
        lines: Some(lines),
        expected_amount: None,
    })?;
    Ok(machine.payment(1).refunds.pop().expect("it was requested").amount)
}

fn refund_unit(machine: &mut Machine, sku: &str) -> Result<u64, AnyRejection> {
    refund(machine, &[(sku, 1)], RefundItems::default())
}

fn of_amount(amount: u64) -> RefundItems {
    RefundItems { amount: Some(amount), ..RefundItems::default() }
}

fn off(amount: u64) -> RefundItems {
    RefundItems { keeps_units: Some(true), ..of_amount(amount) }
}

fn of_shipping(amount: u64) -> RefundItems {
    RefundItems { shipping_amount: Some(amount), ..RefundItems::default() }
}

fn with_share() -> RefundItems {
    RefundItems { shipping_share: Some(true), ..RefundItems::default() }
}

/// Returns the difference, unless the move is refused.
fn move_to(machine: &mut Machine, place: &str, refunds: bool) -> Option<i64> {
    let order = machine.order(1);
    let location = location(place);
    let difference = Some(MoveQuote::new(&machine.view, &order, location, refunds).ok()?.difference());

    let stored = shipping::address(&machine.view, &order).expect("readable")?;
    let addresses = vec![NewAddress { order_id: ORDER, replaces: Some(stored.version), address: Some(stored.address) }];
    let creator_id = drop(1).creator_id;
    machine.run(MoveParcel { creator_id, order_id: ORDER, location, addresses, difference, refunds }).ok()?;
    difference
}

fn set_rates(machine: &mut Machine, postage: u64, rate: u32) -> bool {
    let ships_to = Some(PLACES.map(|place| to(place, postage, rate)).to_vec());
    let terms = Some(NewTerms { ships_to, tax_rate: Some(rate), ..NewTerms::default() });
    machine.run(Edit { terms, ..empty_edit() }).is_ok()
}

/// Returns the difference, unless there is nothing to correct or it is refused.
fn correct_rates(machine: &mut Machine, refunds: bool) -> Option<i64> {
    let quote = MoveQuote::at_current_rates(&machine.view, &machine.order(1), refunds).ok()?;
    let difference = quote.moves.first()?.difference;
    machine.run(CorrectRates { creator_id: drop(1).creator_id, order_id: ORDER, difference, refunds }).ok()?;
    Some(difference)
}

fn swap(machine: &mut Machine, sku: &str, new_sku: &str) -> Result<(), AnyRejection> {
    let creator_id = drop(1).creator_id;
    let swap = Swap { creator_id, order_id: ORDER, sku: sku.into(), new_sku: new_sku.into(), units: 1, restock: true };
    machine.run(swap).map(|_| ())
}

#[test]
fn units_and_shipping_go_back_at_their_own_rates() {
    let mut machine = paid(mixed_rates(true), &[("a", 2), ("b", 1)], "DE");
    assert_eq!(kept(&machine), [(19_000, 2_400, 456), (7_000, 1_200, 84)]);

    assert_eq!(refund_unit(&mut machine, "b"), Ok(1_070));
    assert_eq!(kept(&machine), [(19_000, 2_400, 456), (7_000, 200, 14)]);

    assert_eq!(refund(&mut machine, &[], of_shipping(691)), Err(Rejection::BadAmount { left: 690 }.into()));
    assert_eq!(refund(&mut machine, &[], of_shipping(345)), Ok(345));
    assert_eq!(kept(&machine), [(19_000, 2_200, 418), (7_000, 100, 7)]);
}

#[test]
fn reduction_goes_back_at_the_rate_of_its_item_also_after_a_move() {
    let mut machine = paid(mixed_rates(true), &[("a", 2), ("b", 1)], "DE");
    assert_eq!(refund(&mut machine, &[], off(535)), Err(Rejection::BadUnits { left: 3 }.into()));
    assert_eq!(refund(&mut machine, &[("b", 1)], off(1_071)), Err(Rejection::BadAmount { left: 1_070 }.into()));

    assert_eq!(refund(&mut machine, &[("b", 1)], off(535)), Ok(535));
    assert_eq!(kept(&machine), [(19_000, 2_400, 456), (7_000, 700, 49)]);
    assert_eq!(machine.order(1).units_to_deliver(), 3);

    move_to(&mut machine, "FR", false).expect("nothing is shipped");
    let restated = machine.payment(1).refunds.remove(0).rates.expect("it has rates");
    assert_eq!(restated.iter().map(|sum| sum.rate).collect::<Vec<_>>(), [5_500]);
}

#[test]
fn reduction_counts_once_and_only_towards_its_own_item() {
    for (reduced_units, expected) in [(1, [952, 1_190]), (2, [1_071, 1_071])] {
        let mut machine = paid(mixed_rates(true), &[("a", 2), ("b", 2)], "DE");
        assert_eq!(refund(&mut machine, &[("a", reduced_units)], off(238)), Ok(238));
        assert_eq!(kept_by_line(&machine.order(1), &machine.payment(1)), [1_800, 2_000]);
        assert_eq!(refund(&mut machine, &[("a", 2)], off(2_143)), Err(Rejection::BadAmount { left: 2_142 }.into()));

        assert_eq!(refund_unit(&mut machine, "b"), Ok(1_070));
        for amount in expected {
            assert_eq!(refund_unit(&mut machine, "a"), Ok(amount));
        }
        assert_eq!(kept_by_line(&machine.order(1), &machine.payment(1)), [0, 1_000]);
    }
}

#[test]
fn reduction_outlasts_a_refund_at_the_full_price_and_counts_at_its_own_rate() {
    let mut machine = paid(mixed_rates(true), &[("a", 3), ("b", 2)], "DE");
    assert_eq!(refund(&mut machine, &[("a", 1)], off(595)), Ok(595));
    assert_eq!(refund(&mut machine, &[("a", 1)], of_amount(1_190)), Ok(1_190));
    assert_eq!(refund(&mut machine, &[("a", 1), ("b", 1)], RefundItems::default()), Ok(1_665));

    let rates = machine.payment(1).refunds.remove(2).rates.expect("it has rates");
    assert_eq!(rates.iter().map(RateSum::gross).collect::<Vec<_>>(), [595, 1_070]);
}

#[test]
fn kept_postage_is_an_amount_that_the_gateway_can_move() {
    let mut machine = paid(one_rate(true), &[("a", 1)], "DE");
    assert_eq!(refund(&mut machine, &[], of_shipping(100)), Ok(100));

    let mut payment = machine.payment(1);
    assert_eq!(kept_postage(&machine.order(1), &payment), 516);
    payment.amount.currency = "KWD".parse().expect("three letters");
    assert_eq!(kept_postage(&machine.order(1), &payment), 520);
}

#[test]
fn mere_amount_comes_from_the_goods_before_the_shipping() {
    let mut machine = paid(mixed_rates(true), &[("a", 4)], "US");
    assert_eq!(refund(&mut machine, &[], of_amount(2_145)), Ok(2_145));
    assert_eq!(kept(&machine), [(7_250, 2_000, 145), (0, 1_600, 0)]);
    assert_eq!(kept_revenue(&bill(&machine), &machine.payment(1).refunds), 2_000);
}

#[test]
fn shipping_goes_back_with_the_last_unit_that_needed_it() {
    for (version, last_refund) in [(6, 1_000), (7, 1_700)] {
        let mut machine = reserved(version, one_rate(false), &[("a", 2), ("c", 1)], "DE");
        charge(&mut machine, 1, 1);
        assert_eq!(refund_unit(&mut machine, "a"), Ok(1_000));
        assert_eq!(refund_unit(&mut machine, "a"), Ok(last_refund));
    }
}

#[test]
fn shipping_is_free_from_a_sum_and_a_refund_does_not_charge_it_afterwards() {
    let mut machine = reserved(7, mixed_rates(false), &[("a", 6), ("c", 1)], "DE");
    let preview = orders::preview(&machine.view, &machine.order(1), Delivery::AsStored).expect("readable");
    assert_eq!(preview.and_then(|preview| preview.missing_for_free_shipping), Some(1_000));

    set(&mut machine, 1, "a", 7).expect("there are enough");
    assert_eq!(charge(&mut machine, 1, 1).amount().amount, 10_000);
    assert_eq!(refund(&mut machine, &[("a", 1)], with_share()), Ok(1_000));
}

#[test]
fn open_checkout_keeps_its_rates_until_its_address_is_set_again() {
    for version in [6, 7] {
        let mut machine = reserved(version, one_rate(true), &[("a", 1)], "DE");
        machine.activate_latest_version();
        correct_germany(&mut machine);

        assert_eq!(set(&mut machine, 1, "b", 1).expect("there are enough").amount().amount, 2_700 + 513);
        assert_eq!(machine.set_address(1, 1, "DE").expect("it is reserved").amount().amount, 2_395 + 383);
    }
}

#[test]
fn paid_order_keeps_its_bill_and_its_refunds_when_the_drop_is_corrected() {
    for version in [6, 7] {
        let mut machine = reserved(version, one_rate(false), &[("a", 3)], "DE");
        charge(&mut machine, 1, 1);
        assert_eq!(refund(&mut machine, &[("a", 1)], with_share()), Ok(1_100));
        let before = bill(&machine);

        machine.activate_latest_version();
        correct_germany(&mut machine);
        assert_eq!(bill(&machine), before);
        assert_eq!(refund(&mut machine, &[("a", 1)], with_share()), Ok(1_100));
        assert_eq!(kept(&machine), [(19_000, 1_345, 255)]);
    }
}

#[test]
fn move_refunds_the_tax_of_what_the_buyer_keeps_and_only_once() {
    let mut machine = paid(mixed_rates(true), &[("a", 4)], "US");
    assert_eq!(refund(&mut machine, &[("a", 2)], RefundItems::default()), Ok(2_145));

    assert_eq!(move_to(&mut machine, "CH", true), Some(-145));
    assert_eq!(kept(&machine), [(0, 3_600, 0)]);
    assert_eq!(move_to(&mut machine, "US", true), Some(145));
    assert_eq!(kept(&machine), [(7_250, 1_865, 135), (0, 1_600, 0)]);
    assert_eq!(move_to(&mut machine, "CH", true), Some(0));

    let as_paid = orders::as_paid(&machine.view, &machine.order(1)).expect("readable").expect("it was moved");
    assert_eq!(as_paid.stored_bill.map(|bill| bill.tax()), Some(290));
    assert_eq!(refund_unit(&mut machine, "a"), Ok(1_000));
}

#[test]
fn postage_that_a_move_does_not_refund_is_taxed_at_the_new_place() {
    for (refunds, net, tax) in [(true, 1_345, 255), (false, 2_185, 415)] {
        let mut machine = paid(mixed_rates(false), &[("a", 1)], "CH");
        assert_eq!(move_to(&mut machine, "DE", refunds), Some(-1_000));
        assert_eq!(kept(&machine), [(19_000, net, tax)]);
    }
}

#[test]
fn move_returns_postage_as_shipping_with_its_tax_and_counts_what_has_gone_back() {
    let mut machine = paid(mixed_rates(false), &[("a", 1)], "CH");
    assert_eq!(refund(&mut machine, &[], of_shipping(881)), Ok(881));
    assert_eq!(move_to(&mut machine, "DE", true), Some(-119));

    let difference = machine.payment(1).refunds.remove(1);
    assert_eq!((difference.shipping, difference.overpaid), (Some(119), None));
    assert_eq!(difference.rates, Some(vec![RateSum { rate: 19_000, net: 100, tax: 19 }]));
    assert_eq!(move_to(&mut machine, "CH", true), Some(1_000));
}

#[test]
fn move_adds_no_tax_for_what_was_refunded_before() {
    let mut less_shipping = paid(mixed_rates(true), &[("a", 1)], "CH");
    assert_eq!(refund(&mut less_shipping, &[], of_shipping(500)), Ok(500));
    assert_eq!(move_to(&mut less_shipping, "DE", true), Some(-196));
    assert_eq!(kept(&less_shipping), [(19_000, 1_600, 304)]);

    let mut fewer_units = paid(mixed_rates(true), &[("a", 4)], "CH");
    assert_eq!(refund(&mut fewer_units, &[("a", 3)], RefundItems::default()), Ok(3_000));
    assert_eq!(move_to(&mut fewer_units, "DE", true), Some(-696));
    assert_eq!(kept(&fewer_units), [(19_000, 1_600, 304)]);
}

#[test]
fn move_neither_repeats_the_tax_of_an_amount_nor_takes_back_waived_shipping() {
    let mut machine = paid(mixed_rates(true), &[("a", 4)], "US");
    assert_eq!(refund(&mut machine, &[], of_amount(2_145)), Ok(2_145));
    assert_eq!(refund(&mut machine, &[], of_shipping(1_600)), Ok(1_600));
    assert_eq!(move_to(&mut machine, "CH", true), Some(-145));
    assert_eq!(kept(&machine), [(0, 2_000, 0)]);
}

#[test]
fn mere_amount_first_pays_for_units_that_were_given_up_for_less() {
    let mut machine = paid(mixed_rates(true), &[("a", 2), ("b", 1)], "DE");
    assert_eq!(refund(&mut machine, &[("b", 1)], of_amount(0)), Ok(0));
    assert_eq!(refund(&mut machine, &[], of_amount(1_070)), Ok(1_070));
    assert_eq!(kept(&machine), [(19_000, 2_400, 456), (7_000, 200, 14)]);
}

#[test]
fn order_without_units_ends_when_a_move_returns_its_last_postage() {
    let mut machine = paid(schedule(false, vec![to("DE", 0, 19_000), to("CH", 1_600, 0)]), &[("a", 1)], "CH");
    assert_eq!(refund(&mut machine, &[("a", 1)], of_amount(1_000)), Ok(1_000));
    assert_eq!(move_to(&mut machine, "DE", true), Some(-1_600));
    assert_eq!(machine.order(1).status, Status::Refunding);
}

#[test]
fn shipped_order_of_any_version_gets_corrected_rates_once_and_keeps_its_receipt() {
    for version in [6, 7] {
        let mut machine = reserved(version, one_rate(false), &[("a", 2)], "DE");
        charge(&mut machine, 1, 1);
        machine.activate_latest_version();
        let parcels = vec![shipping::NewParcel::new(ORDER, "Post", None)];
        machine.run(shipping::Ship { creator_id: drop(1).creator_id, parcels }).expect("it is paid");
        assert!(machine.order(1).is_fully_shipped());
        assert_eq!(correct_rates(&mut machine, true), None);

        correct_germany(&mut machine);
        let unseen = CorrectRates { creator_id: drop(1).creator_id, order_id: ORDER, difference: 0, refunds: true };
        assert_eq!(machine.run(unseen).err(), Some(shipping::Rejection::DifferenceChanged.into()));
        assert_eq!(correct_rates(&mut machine, true), Some(-305));
        assert_eq!(kept(&machine), [(16_000, 2_065, 330)]);
        assert_eq!(correct_rates(&mut machine, true), None);
        assert!(orders::as_paid(&machine.view, &machine.order(1)).expect("readable").is_some());
    }
}

#[test]
fn corrected_tax_is_refunded_or_borne_and_higher_postage_is_ignored() {
    let mut machine = paid(one_rate(true), &[("a", 1)], "DE");
    assert!(set_rates(&mut machine, 900, 19_000));
    assert_eq!(correct_rates(&mut machine, true), None);

    assert!(set_rates(&mut machine, 900, 7_000));
    assert_eq!(correct_rates(&mut machine, true), Some(-192));
    assert_eq!(kept(&machine), [(7_000, 1_600, 112)]);

    assert!(set_rates(&mut machine, 900, 19_000));
    assert_eq!(correct_rates(&mut machine, true), Some(192));
    assert_eq!(kept(&machine), [(19_000, 1_439, 273)]);
}

#[test]
fn order_to_a_removed_destination_has_nothing_to_correct() {
    let mut machine = paid(one_rate(false), &[("a", 1)], "CH");
    correct_germany(&mut machine);
    assert_eq!(correct_rates(&mut machine, true), None);
}

#[test]
fn swap_moves_included_tax_and_is_refused_if_added_tax_would_change() {
    let mut machine = paid(mixed_rates(false), &[("a", 1)], "DE");
    assert_eq!(swap(&mut machine, "a", "b"), Ok(()));
    assert_eq!(kept(&machine), [(7_000, 1_495, 105)]);

    let mut machine = paid(mixed_rates(true), &[("a", 1)], "DE");
    assert_eq!(swap(&mut machine, "a", "b"), Err(shipping::Rejection::Swap(SwapRefusal::OtherPrice).into()));
}

#[derive(Debug, Clone, Copy)]
enum Step {
    Unit(&'static str, RefundItems),
    Money(RefundItems),
    AtTheGateway(u64),
    LostDispute(u64),
    Report { index: usize, is_done: bool },
    Move(&'static str, bool),
    Rates { postage: u64, rate: u32, refunds: bool },
    Swap(&'static str, &'static str),
    Upgrade,
}

fn any_step() -> impl Strategy<Value = Step> {
    let sku = || prop::sample::select(SKUS.to_vec());
    let amount = || prop_oneof![1..4_u64, 1..700_u64, 1..9_000_u64];
    let money = || prop_oneof![amount().prop_map(of_amount), amount().prop_map(of_shipping)];
    let items = prop_oneof![Just(RefundItems::default()), Just(with_share()), money()];
    prop_oneof![
        6 => (sku(), items).prop_map(|(sku, items)| Step::Unit(sku, items)),
        4 => money().prop_map(Step::Money),
        1 => amount().prop_map(Step::AtTheGateway),
        1 => amount().prop_map(Step::LostDispute),
        4 => (0..4_usize, any::<bool>()).prop_map(|(index, is_done)| Step::Report { index, is_done }),
        4 => (0..PLACES.len(), any::<bool>()).prop_map(|(place, refunds)| Step::Move(PLACES[place], refunds)),
        2 => (0..2_000_u64, 0..25_000_u32, any::<bool>())
            .prop_map(|(postage, rate, refunds)| Step::Rates { postage, rate, refunds }),
        2 => (sku(), sku()).prop_map(|(sku, new_sku)| Step::Swap(sku, new_sku)),
        3 => Just(Step::Upgrade),
    ]
}

fn any_benefit() -> impl Strategy<Value = Benefit> {
    let amount = |amount| Benefit::Amount(crate::Money { amount, currency: crate::Currency::EUR });
    prop_oneof![
        (1..=100_000_u32).prop_map(Benefit::Percent),
        (1..5_000_u64).prop_map(amount),
        Just(Benefit::FreeShipping)
    ]
}

/// Returns whether the step was accepted.
fn try_step(machine: &mut Machine, step: Step) -> bool {
    let payment = machine.payment(1);
    match step {
        Step::Unit(sku, items) => refund(machine, &[(sku, 1)], items).is_ok(),
        Step::Money(items) => refund(machine, &[], items).is_ok(),
        Step::AtTheGateway(amount) => {
            let known = payment.refunds.len() as u32;
            let refunds = vec![ExternalRefund { refund_id: format!("re_{known}"), amount, is_done: true }];
            machine.run(ReportExternalRefunds { order_id: ORDER, version: payment.version, known, refunds }).is_ok()
        }
        Step::LostDispute(amount) => machine
            .run(ReportDispute {
                order_id: ORDER,
                from: None,
                to: Dispute::Lost,
                amount: Some(amount),
                still_lost: None,
            })
            .is_ok(),
        Step::Report { index, is_done } => {
            let Some(made) = payment.refunds.get(index).filter(|made| !made.is_by_bank()) else { return false };
            let result = if is_done {
                RefundOutcome::Done { refund_id: format!("re_{index}") }
            } else {
                RefundOutcome::Failed { code: "merchant_request".into() }
            };
            machine.run(ReportRefund { order_id: ORDER, number: made.number, attempt: made.attempt, result }).is_ok()
        }
        Step::Move(place, refunds) => move_to(machine, place, refunds).is_some(),
        Step::Rates { postage, rate, refunds } => {
            set_rates(machine, postage, rate) && correct_rates(machine, refunds).is_some()
        }
        Step::Swap(sku, new_sku) => swap(machine, sku, new_sku).is_ok(),
        Step::Upgrade => {
            machine.activate_latest_version();
            true
        }
    }
}

proptest! {
    /// The machine also checks its invariants after each step.
    #[test]
    fn all_parts_in_any_order_return_exactly_the_charge_and_its_tax(
        is_older in prop::bool::weighted(0.25),
        adds_tax in any::<bool>(),
        price in prop_oneof![0..5_u64, 1..3_000_u64],
        units in (1..4_u32, 0..4_u32, 0..2_u32),
        place in 0..PLACES.len(),
        steps in prop::collection::vec(any_step(), 0..14),
        benefit in prop::option::of(any_benefit()),
    ) {
        let mut offer = if is_older { one_rate(adds_tax) } else { mixed_rates(adds_tax) };
        for item in offer.options.item_terms.iter_mut().flatten().take(2) {
            item.price.amount = price;
        }
        let lines = [("a", units.0), ("b", units.1), ("c", units.2)];
        let mut machine = reserved(if is_older { 6 } else { 7 }, offer, &lines, PLACES[place]);
        if let Some(benefit) = benefit {
            machine.activate_latest_version();
            let id = crate::DiscountId::from_u128(1);
            machine.run(CreateCode { id, creator_id: drop(1).creator_id, terms: code_terms(benefit) }).expect("it is valid");

            // This buyer has no confirmed address, which an order needs that a code makes free.
            if give_code(&mut machine, 1, Some(WORD)).is_ok_and(|order| order.amount().amount == 0) {
                give_code(&mut machine, 1, None).expect("it is reserved");
            }
        }
        let paid = charge(&mut machine, 1, 1);
        let charged = paid.amount().amount;

        for step in steps {
            try_step(&mut machine, step);
            prop_assert_eq!(bill(&machine).total(), charged);
            prop_assert_eq!(bill(&machine).discount(), paid.discount_amount());
            for (rate, net, tax) in kept(&machine) {
                prop_assert!(tax.abs_diff(rounded_share(net, rate.into(), 100_000)) <= 2);
            }
        }

        // Cancelling the drop refunds what is left, even after a dispute.
        machine.run(drops::Command::Cancel(change_status())).expect("it is live");
        machine.tick();
        prop_assert_ne!(machine.order(1).status, Status::Confirmed);

        let last_bill = bill(&machine);
        let payment = machine.payment(1);
        let parts: Vec<RateSum> = payment.refunds.iter().flat_map(|it| refund_rates(&last_bill, &payment, it)).collect();
        for sum in last_bill.rates() {
            let at_rate = || parts.iter().filter(|part| part.rate == sum.rate);
            prop_assert_eq!(at_rate().map(|part| part.net).sum::<u64>(), sum.net);
            prop_assert_eq!(at_rate().map(|part| part.tax).sum::<u64>(), sum.tax);
        }
    }
}
