//! What the orders of a parcel pay together.

use super::{FIRST, parcel_of, try_to_join};
use crate::books::payments::{self, Dispute, ItemizedRefund, Outcome, RefundItems, ReportDispute};
use crate::machine::state_machine::testing::{Machine, drop, empty_edit, terms};
use crate::selling::drops::{Destination, Edit, NewTerms, Schedule};
use crate::selling::orders::testing::{cart, charge, fill, shop};
use crate::selling::orders::{LeaveParcel, LineUnits, Rejection, Status};
use crate::selling::shipping::{self, MoveParcel, NewAddress, SealedAddress};
use crate::selling::withdrawals::Submit;
use crate::storage::{codec, keys};
use crate::{Country, OrderId};

fn country(code: &str) -> Country {
    code.parse().expect("two letters")
}

/// Shipping costs 6 euros to Germany and 16 to France, and 1 for each further unit. Item `a` ships for 1 euro. Buyer 1 has
/// paid order 1.
fn with_paid(skus: &[&str], to: &str, free_from: Option<u64>) -> Machine {
    let rate = |code, postage| Destination {
        additional_postage: Some(100),
        free_from,
        ..Destination::new(country(code), postage)
    };
    let ships_to = Some(vec![rate("DE", 600), rate("FR", 1_600)]);
    let mut schedule = Schedule { terms: Some(NewTerms { ships_to, ..terms() }), ..cart(9) };
    schedule.options.item_terms.as_mut().expect("the cart has item terms")[0].postage = Some(100);

    let mut machine = shop(schedule);
    fill(&mut machine, 1, 1, skus);
    machine.set_address(1, 1, to).expect("it is reserved");
    charge(&mut machine, 1, 1);
    machine
}

/// Reserves a unit of `b` in the parcel of order 1, and returns its postage.
fn join(machine: &mut Machine, order: u128, to: &str) -> u64 {
    fill(machine, order, 1, &["b"]);
    let (postage, joined) = try_to_join(machine, order, to, 1);
    assert_eq!(joined, Some(FIRST));
    postage
}

fn one(sku: &str) -> Option<Vec<LineUnits>> {
    Some(vec![LineUnits { sku: sku.into(), units: 1 }])
}

fn refund_first(machine: &mut Machine, items: RefundItems, lines: Option<Vec<LineUnits>>) {
    refund_order(machine, FIRST, items, lines);
}

fn refund_order(machine: &mut Machine, order_id: OrderId, items: RefundItems, lines: Option<Vec<LineUnits>>) {
    let creator_id = Some(drop(1).creator_id);
    let refund = ItemizedRefund {
        order_id,
        creator_id,
        items,
        restock: false,
        expected_refundable: None,
        lines,
        expected_amount: None,
    };
    machine.run(refund).expect("it is paid");
}

fn sealed(machine: &Machine) -> SealedAddress {
    SealedAddress { day: machine.now.day() + 30, key_id: [3; 8], sealed: vec![5; 60] }
}

#[test]
fn third_order_pays_what_it_adds_to_both_others_also_if_they_were_only_linked() {
    for is_of_version_6 in [false, true] {
        let mut machine = with_paid(&["a"], "DE", None);
        assert_eq!(join(&mut machine, 2, "DE"), 600);
        charge(&mut machine, 2, 1);
        if is_of_version_6 {
            let mut first = machine.order(1);
            first.shipping.as_mut().expect("it ships").joined_by = Some(vec![OrderId::from_u128(2)]);
            machine.view.0.insert(keys::of_id(keys::ORDER, FIRST.bytes()).to_vec(), codec::encode(&first));
            machine.view.0.retain(|key, _| key[0] != keys::PARCEL);
        }
        assert_eq!(join(&mut machine, 3, "DE"), 100);
    }
}

#[test]
fn refund_of_the_first_order_leaves_the_parcel_open() {
    for shipping in [false, true] {
        let mut machine = with_paid(&["c"], "DE", None);
        join(&mut machine, 2, "DE");
        charge(&mut machine, 2, 1);
        refund_first(&mut machine, RefundItems { shipping, ..RefundItems::default() }, one("c"));
        assert_eq!(join(&mut machine, 3, "DE"), 100);
    }
}

#[test]
fn postage_of_a_withdrawn_unit_pays_for_the_next_one_unless_it_went_back() {
    for (went_back, postage) in [(false, 0), (true, 100)] {
        let mut machine = with_paid(&["b", "c"], "DE", None);
        let content = sealed(&machine);
        let notice = Submit {
            order_id: FIRST,
            content,
            buyer_mail_id: None,
            creator_mail_id: None,
            lines: one("c"),
            sender_id: None,
        };
        machine.run(notice).expect("it is paid");
        refund_first(&mut machine, RefundItems { shipping_share: Some(went_back), ..RefundItems::default() }, one("c"));
        assert_eq!(join(&mut machine, 2, "DE"), postage);
    }
}

fn refunds(machine: &Machine, order: u128) -> Vec<u64> {
    machine.payment(order).refunds.iter().map(|refund| refund.amount).collect()
}

/// Buys a unit of `b` for the parcel, and returns the refund that its checkout has announced.
fn buy_more(machine: &mut Machine, order: u128) -> u64 {
    join(machine, order, "DE");
    let announced = payments::free_shipping_refund(&machine.view, &machine.order(order)).expect("readable");
    charge(machine, order, 1);
    announced
}

#[test]
fn order_that_lifts_the_parcel_to_the_free_sum_pays_no_postage_and_the_others_get_theirs_back_once() {
    let mut machine = with_paid(&["c"], "DE", Some(7_000));
    assert_eq!([2, 3, 4].map(|order| buy_more(&mut machine, order)), [0, 700, 0]);

    assert_eq!([1, 2, 3, 4].map(|order| parcel_of(&machine, order).0), [600, 100, 0, 0], "paid bills do not change");
    assert_eq!([1, 2, 3, 4].map(|order| refunds(&machine, order)), [vec![600], vec![100], vec![], vec![]]);
    assert_eq!(machine.order(1).status, Status::Confirmed);
}

#[test]
fn free_shipping_returns_only_the_postage_for_which_no_refund_is_under_way() {
    let mut machine = with_paid(&["c"], "DE", Some(5_000));
    refund_first(&mut machine, RefundItems { shipping_amount: Some(250), ..RefundItems::default() }, None);
    assert_eq!(buy_more(&mut machine, 2), 350);
    assert_eq!(refunds(&machine, 1), [250, 350]);
}

#[test]
fn free_shipping_ends_an_order_that_only_paid_for_the_parcel() {
    let mut machine = with_paid(&["a", "b"], "DE", Some(6_000));
    buy_more(&mut machine, 2);
    refund_first(&mut machine, RefundItems::default(), None);

    assert_eq!([3, 4].map(|order| buy_more(&mut machine, order)), [0, 700], "refunded units do not count");
    assert_eq!(machine.order(1).status, Status::Refunding);
}

#[test]
fn order_that_was_being_paid_when_its_parcel_became_free_gets_its_postage_back() {
    let mut machine = with_paid(&["c"], "DE", Some(6_000));
    assert_eq!(join(&mut machine, 2, "DE"), 100);
    machine.pay(2, 1).expect("it is reserved");
    fill(&mut machine, 3, 1, &["c"]);
    assert_eq!(try_to_join(&mut machine, 3, "DE", 1), (0, Some(FIRST)));
    assert!(refunds(&machine, 1).is_empty(), "unpaid orders earn nothing");

    charge(&mut machine, 3, 1);
    machine.report(2, Outcome::Created { intent_id: "pi_2".into() }).expect("the attempt is current");
    machine.report(2, Outcome::Succeeded).expect("the attempt is current");
    assert_eq!([1, 2].map(|order| refunds(&machine, order)), [[600], [100]]);
}

#[test]
fn disputed_order_gets_its_postage_back_when_the_dispute_is_won() {
    let mut machine = with_paid(&["c"], "DE", Some(5_000));
    let dispute = |from, to| ReportDispute { order_id: FIRST, from, to, amount: None, still_lost: None };
    machine.run(dispute(None, Dispute::Open)).expect("it is paid");
    assert_eq!(buy_more(&mut machine, 2), 0);
    assert!(refunds(&machine, 1).is_empty());

    machine.run(dispute(Some(Dispute::Open), Dispute::Won)).expect("it is paid");
    assert_eq!(refunds(&machine, 1), [600]);
}

#[test]
fn postage_goes_back_only_if_the_parcel_is_free_at_the_terms_of_each_order() {
    for (earlier, later, refund) in [(None, Some(5_000), 0), (Some(5_000), None, 0), (Some(5_000), Some(4_000), 600)] {
        let mut machine = with_paid(&["c"], "DE", earlier);
        let ships_to = Some(vec![Destination { free_from: later, ..Destination::new(country("DE"), 600) }]);
        let terms = Some(NewTerms { ships_to, ..NewTerms::default() });
        machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");

        assert_eq!(buy_more(&mut machine, 2), refund);
        assert_eq!(machine.payment(1).refund_requested(), refund);
    }
}

#[test]
fn free_item_joins_for_nothing_if_it_adds_less_than_can_be_charged() {
    for (further, postage, status) in [(49, 0, Status::Confirmed), (50, 50, Status::Paying)] {
        let rate = Destination { additional_postage: Some(further), ..Destination::new(country("DE"), 600) };
        let mut schedule = Schedule { terms: Some(NewTerms { ships_to: Some(vec![rate]), ..terms() }), ..cart(9) };
        schedule.options.item_terms.as_mut().expect("the cart has item terms")[1].price.amount = 0;
        let mut machine = shop(schedule);
        fill(&mut machine, 1, 1, &["c"]);
        machine.set_address(1, 1, "DE").expect("it is reserved");
        charge(&mut machine, 1, 1);

        assert_eq!(join(&mut machine, 2, "DE"), postage);
        machine.pay(2, 1).expect("it is reserved");
        assert_eq!(machine.order(2).status, status);
    }
}

#[test]
fn kept_shipping_goes_back_with_the_last_unit_of_the_parcel_unless_the_seller_chose_to_keep_it() {
    for (amount, before, after) in [(None, 3_100, 3_600), (Some(3_000), 3_000, 3_000)] {
        let mut machine = with_paid(&["c"], "DE", None);
        buy_more(&mut machine, 2);
        buy_more(&mut machine, 3);
        refund_first(&mut machine, RefundItems { amount, ..RefundItems::default() }, one("c"));

        refund_order(&mut machine, OrderId::from_u128(2), RefundItems::default(), None);
        assert_eq!(machine.payment(1).refund_requested(), before);
        refund_order(&mut machine, OrderId::from_u128(3), RefundItems::default(), None);
        assert_eq!(machine.payment(1).refund_requested(), after);
    }
}

#[test]
fn two_unpaid_orders_do_not_both_pay_for_the_larger_parcel() {
    let mut machine = with_paid(&["a"], "DE", None);
    assert_eq!([2, 3].map(|order| join(&mut machine, order, "DE")), [600, 600]);
    machine.pay(2, 1).expect("it is reserved");
    assert_eq!(machine.pay(3, 1), Err(Rejection::ParcelBusy.into()));

    machine.report(2, Outcome::Created { intent_id: "pi_2".into() }).expect("the attempt is current");
    machine.report(2, Outcome::Succeeded).expect("the attempt is current");
    assert_eq!(machine.pay(3, 1), Err(Rejection::ParcelClosed.into()));
    machine.run(LeaveParcel { order_id: OrderId::from_u128(3), buyer_id: machine.buyer(1) }).expect("it exists");
    charge(&mut machine, 3, 1);
    assert_eq!(parcel_of(&machine, 3), (100, Some(FIRST)));
}

fn move_to(machine: &mut Machine, to: &str, difference: Option<i64>) -> Result<(), crate::Rejection> {
    let mut addresses = Vec::new();
    for order in shipping::waiting_orders(&machine.view, &machine.order(1)).expect("readable") {
        let replaces = shipping::address(&machine.view, &order).expect("readable").map(|stored| stored.version);
        addresses.push(NewAddress { order_id: order.id, replaces, address: Some(sealed(machine)) });
    }
    let creator_id = drop(1).creator_id;
    let command =
        MoveParcel { creator_id, order_id: FIRST, location: country(to).into(), addresses, difference, refunds: true };
    machine.run(command).map(|_| ())
}

#[test]
fn parcel_does_not_move_away_from_an_order_that_is_being_paid() {
    let mut machine = with_paid(&["c"], "DE", None);
    join(&mut machine, 2, "DE");
    assert_eq!(move_to(&mut machine, "DE", None), Err(shipping::Rejection::SharedParcel.into()));

    charge(&mut machine, 2, 1);
    move_to(&mut machine, "DE", None).expect("both are paid");
    assert_eq!(machine.order(2).ships_with(), Some(FIRST));
}

#[test]
fn whole_parcel_moves_once_the_seller_has_seen_the_difference() {
    for (from, to, difference, refunded) in [("FR", "DE", -1_000, 1_000), ("DE", "FR", 1_000, 0), ("DE", "CH", 0, 0)] {
        let mut machine = with_paid(&["c"], from, None);
        join(&mut machine, 2, from);
        charge(&mut machine, 2, 1);

        let unseen = shipping::Rejection::OtherCountry { country: country(from) };
        assert_eq!(move_to(&mut machine, to, None), Err(unseen.into()));
        assert_eq!(move_to(&mut machine, to, Some(7)), Err(shipping::Rejection::DifferenceChanged.into()));
        move_to(&mut machine, to, Some(difference)).expect("nothing is shipped");

        assert_eq!([1, 2].map(|order| machine.order(order).location()), [Some(country(to).into()); 2]);
        assert_eq!(machine.order(2).ships_with(), Some(FIRST));
        let payment = payments::get(&machine.view, FIRST).expect("readable").expect("it is paid");
        assert_eq!(payment.refund_requested(), refunded);
    }
}

#[test]
fn whole_parcel_counts_towards_the_free_sum_of_its_new_place() {
    for (here, there, difference) in
        [(Some(5_000), Some(5_000), 0), (None, Some(5_000), -700), (Some(5_000), None, 1_600)]
    {
        let mut machine = with_paid(&["c"], "DE", here);
        buy_more(&mut machine, 2);
        let ships_to = Some(vec![Destination { free_from: there, ..Destination::new(country("FR"), 1_600) }]);
        let terms = Some(NewTerms { ships_to, ..NewTerms::default() });
        machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");

        assert_eq!(move_to(&mut machine, "FR", Some(difference)), Ok(()), "from {here:?} to {there:?}");
    }
}

#[test]
fn buyer_mends_an_address_in_a_place_that_the_drop_does_not_list() {
    let mut machine = with_paid(&["c"], "DE", None);
    move_to(&mut machine, "CH", Some(0)).expect("nothing is shipped");
    machine.set_address(1, 1, "CH").expect("it stays there");
}

#[test]
fn postage_that_was_kept_of_a_refunded_order_moves_with_the_parcel() {
    for (from, to, difference) in [("FR", "DE", -1_000), ("DE", "FR", 1_000)] {
        let mut machine = with_paid(&["c"], from, None);
        join(&mut machine, 2, from);
        charge(&mut machine, 2, 1);
        refund_first(&mut machine, RefundItems::default(), None);

        let quote = shipping::MoveQuote::new(&machine.view, &machine.order(2), country(to).into(), true);
        assert_eq!(quote.expect("nothing is shipped").difference(), difference);
        move_to(&mut machine, to, Some(difference)).expect("nothing is shipped");
    }
}

fn kept_postage(machine: &Machine) -> u64 {
    [1, 2].map(|order| payments::kept_postage(&machine.order(order), &machine.payment(order))).iter().sum()
}

#[test]
fn shipped_order_keeps_the_postage_of_a_first_one_that_is_refunded() {
    let mut machine = with_paid(&["c"], "DE", None);
    assert_eq!(join(&mut machine, 2, "DE"), 100);
    charge(&mut machine, 2, 1);
    let parcels = vec![shipping::NewParcel::new(OrderId::from_u128(2), "DHL", None)];
    machine.run(shipping::Ship { creator_id: drop(1).creator_id, parcels }).expect("it is confirmed");

    refund_first(&mut machine, RefundItems::default(), None);
    assert_eq!(kept_postage(&machine), 600);
}

#[test]
fn corrected_rates_return_only_what_the_whole_parcel_has_paid_too_much() {
    let mut machine = with_paid(&["c"], "FR", None);
    let rate = Destination { additional_postage: Some(100), ..Destination::new(country("FR"), 160) };
    let terms = Some(NewTerms { ships_to: Some(vec![rate]), ..NewTerms::default() });
    machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");
    assert_eq!(join(&mut machine, 2, "FR"), 0, "the first order has paid for it");
    charge(&mut machine, 2, 1);

    let quote = shipping::MoveQuote::at_current_rates(&machine.view, &machine.order(1), true);
    assert_eq!(quote.expect("it is paid").difference(), 260 - 1_600);
}

#[test]
fn refunded_unit_does_not_count_towards_the_free_sum_of_a_new_place() {
    let mut machine = with_paid(&["b", "c"], "DE", None);
    let whole = machine.order(1).amount().amount - 700 + 1;
    refund_first(&mut machine, RefundItems { shipping_share: Some(true), ..RefundItems::default() }, one("c"));
    buy_more(&mut machine, 2);

    let rate = Destination { free_from: Some(whole), ..Destination::new(country("FR"), 1_600) };
    let terms = Some(NewTerms { ships_to: Some(vec![rate]), ..NewTerms::default() });
    machine.run(Edit { terms, ..empty_edit() }).expect("rates can be corrected");
    assert_eq!(move_to(&mut machine, "FR", Some(1_600 - 700)), Ok(()));
}
