//! Codes that do not apply yet, uses that come back, and what a code can give away.

use super::*;
use crate::TypedCommand;
use crate::books::payments::{Dispute, Pay, PayAmount, ReportDispute};
use crate::machine::state_machine::testing::{change_status, product};
use crate::selling::drops;
use crate::selling::orders::testing::code_command;
use crate::selling::orders::{self, Giveaway, SetDiscountCode};

/// Fills a cart, and lets it keep the code.
fn want(machine: &mut Machine, order: u128, buyer: u128, skus: &[&str]) -> Option<Obstacle> {
    fill(machine, order, buyer, skus);
    let reply = machine.run(SetDiscountCode { is_kept: Some(true), ..code_command(machine, order) });
    SetDiscountCode::typed_reply(reply.expect("the code exists")).expect("it is its reply").code_obstacle()
}

/// The total that a checkout shows.
fn shown(machine: &Machine, order: u128) -> u64 {
    orders::with_code_reviewed(&machine.view, &machine.order(order), machine.now).expect("no fault").amount().amount
}

fn pay_amount(machine: &mut Machine, order: u128, amount: u64) -> Result<(), AnyRejection> {
    let Order { id, buyer_id, .. } = machine.order(order);
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    machine.run(PayAmount { pay: Pay { order_id: id, buyer_id, terms }, amount }).map(|_| ())
}

fn cancel_drop(machine: &mut Machine) {
    machine.run(drops::Command::Cancel(change_status())).expect("it is live");
    machine.tick();
}

/// A shop of state version 9, in which shipping costs 6 euros, and nothing from 30 on.
fn old_shop(code: CodeTerms) -> Machine {
    let mut machine = Machine::at_version(9).and_product();
    for n in [2, 3] {
        machine.run(product(n, 1)).expect("the creator is allowed");
    }

    let germany = Destination { free_from: Some(3_000), ..Destination::new(location("DE"), 600) };
    let terms = Some(NewTerms { ships_to: Some(vec![germany]), ..NewTerms::default() });
    machine.run(Schedule { terms, per_customer_limit: 0, ..cart(99) }).expect("the creator is allowed");
    with_buyers_and_code(machine, code)
}

#[test]
fn a_code_below_its_minimum_waits_without_a_use_and_applies_when_the_cart_grows() {
    let mut machine = shop(CodeTerms { minimum: Some(euros(3_000)), max_uses: Some(1), ..tenth() });
    assert_eq!(want(&mut machine, 1, 1, &["a"]), Some(Obstacle::BelowMinimum));
    assert_eq!(uses(&machine), (0, 0));

    assert_eq!(set(&mut machine, 1, "b", 1).map(|order| order.amount().amount), Ok(2_700));
    assert_eq!(uses(&machine), (1, 0));

    set(&mut machine, 1, "b", 0).expect("it is reserved");
    assert_eq!(uses(&machine), (0, 0));
}

#[test]
fn a_use_that_comes_free_lowers_the_total_before_anything_is_charged() {
    let mut machine = shop(CodeTerms { max_uses: Some(1), ..tenth() });
    assert_eq!(want(&mut machine, 1, 1, &["a"]), None);
    assert_eq!(want(&mut machine, 2, 4, &["a"]), Some(Obstacle::InCarts));
    assert_eq!(want(&mut machine, 3, 5, &["a"]), Some(Obstacle::InCarts));
    assert_eq!(shown(&machine, 2), 1_000);

    machine.cancel(1, 1).expect("it is reserved");
    assert_eq!([shown(&machine, 2), shown(&machine, 3)], [900, 900]);
    assert_eq!(pay_amount(&mut machine, 2, 1_000), Err(payments::Rejection::AmountChanged.into()));
    assert_eq!(pay_amount(&mut machine, 2, 900), Ok(()));

    // The other buyer has seen the same use, and comes too late for it.
    assert_eq!(pay_amount(&mut machine, 3, 900), Err(payments::Rejection::AmountChanged.into()));
    assert_eq!((shown(&machine, 3), uses(&machine)), (1_000, (1, 0)));
}

#[test]
fn the_full_price_is_charged_after_an_end_only_if_it_is_expected() {
    let mut machine = shop(tenth());
    want(&mut machine, 1, 1, &["a"]);
    end(&mut machine, 1);
    set(&mut machine, 1, "b", 1).expect("it is available");

    assert_eq!(machine.pay(1, 1), Err(Rejection::Ended.into()));
    assert_eq!(pay_amount(&mut machine, 1, 2_700), Err(Rejection::Ended.into()));
    assert_eq!(shown(&machine, 1), 3_000);
    assert_eq!(pay_amount(&mut machine, 1, 3_000), Ok(()));
    assert_eq!((machine.payment(1).amount.amount, uses(&machine)), (3_000, (0, 0)));
}

#[test]
fn a_waiting_code_outlasts_a_failed_payment_and_counts_no_customer() {
    let mut machine = shop(CodeTerms { minimum: Some(euros(3_000)), is_once_per_customer: true, ..tenth() });
    want(&mut machine, 1, 1, &["a"]);
    assert_eq!(pay_amount(&mut machine, 1, 1_000), Ok(()));
    machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
    assert!(machine.order(1).discount.expect("it has a code").customers.is_empty());

    want(&mut machine, 2, 4, &["c"]);
    assert_eq!(pay_with(&mut machine, 2, "visa"), None);

    machine.report(1, Outcome::Canceled).expect("the attempt is current");
    assert_eq!(machine.order(1).code_obstacle(), Some(Obstacle::BelowMinimum));
}

#[test]
fn a_customer_holds_one_of_the_limited_uses_at_a_time() {
    let mut machine = shop(CodeTerms { max_uses: Some(20), ..tenth() });
    assert_eq!(want(&mut machine, 1, 1, &["a"]), None);
    assert_eq!(want(&mut machine, 2, 1, &["a"]), Some(Obstacle::InOtherOrder));
    assert_eq!(want(&mut machine, 3, 2, &["a"]), Some(Obstacle::InOtherOrder), "it is the same mailbox");
    assert_eq!(want(&mut machine, 4, 4, &["a"]), None);

    charge(&mut machine, 1, 1);
    assert_eq!(shown(&machine, 2), 900);
}

#[test]
fn a_network_holds_a_tenth_of_the_limited_uses() {
    let mut machine = shop(CodeTerms { max_uses: Some(30), ..tenth() });
    let mut type_on = |order: u128, network: u8| {
        fill(&mut machine, order, 10 + order, &["a"]);
        let networks = networks(&machine.view, drop(1).creator_id, &[network], None).expect("no fault");
        let command = SetDiscountCode { networks: Some(Box::new(networks)), ..code_command(&machine, order) };
        machine.run(command).err()
    };

    assert_eq!([1, 2, 3].map(|order| type_on(order, 1)), [None, None, None]);
    assert_eq!(type_on(4, 1), Some(Rejection::NetworkShare.into()));
    assert_eq!(type_on(5, 2), None);
}

#[test]
fn a_cancelled_drop_returns_the_use_with_its_customer_and_its_card() {
    let mut machine = shop(CodeTerms { max_uses: Some(1), is_once_per_customer: true, ..tenth() });
    want(&mut machine, 1, 1, &["a"]);
    pay_with(&mut machine, 1, "visa");
    machine.report(1, Outcome::Succeeded).expect("the attempt is current");
    let counted = |machine: &Machine| {
        let applied = machine.order(1).discount.expect("it has a code");
        let card = card_digest(&machine.view, &AppliedCode { is_returned: None, ..*applied }, "visa");
        let key = table::customer_key(drop(1).creator_id, ID, card.expect("no fault").expect("it counts cards"));
        machine.view.0.contains_key(&key)
    };
    assert!(counted(&machine) && has_used(&machine, 1));

    cancel_drop(&mut machine);
    assert_eq!((machine.order(1).status, uses(&machine)), (Status::Refunding, (0, 0)));
    assert!(!counted(&machine) && !has_used(&machine, 1));
}

#[test]
fn a_use_counts_again_when_the_bank_takes_its_refund_back() {
    let mut machine = shop(CodeTerms { max_uses: Some(1), is_once_per_customer: true, ..tenth() });
    want(&mut machine, 1, 1, &["a"]);
    let order_id = charge(&mut machine, 1, 1).id;

    let lost = ReportDispute { order_id, from: None, to: Dispute::Lost, amount: None, still_lost: None };
    machine.run(lost.clone()).expect("it is paid");
    assert_eq!((uses(&machine), has_used(&machine, 1)), ((0, 0), false));
    assert_eq!(want(&mut machine, 2, 4, &["a"]), None);

    let won = ReportDispute { from: Some(Dispute::Lost), to: Dispute::Won, still_lost: Some(0), ..lost };
    machine.run(won).expect("it was lost");
    assert_eq!((machine.order(1).status, uses(&machine), has_used(&machine, 1)), (Status::Confirmed, (1, 1), true));
}

fn has_used(machine: &Machine, buyer: u128) -> bool {
    let code = get(&machine.view, drop(1).creator_id, ID).expect("no fault").expect("it exists");
    let customer = Customer::read(&machine.view, &code, machine.buyer(buyer)).expect("no fault");
    customer.has_used(&machine.view, &code).expect("no fault")
}

#[test]
fn orders_of_state_version_9_keep_their_bills_and_get_their_uses_back() {
    let mut machine = old_shop(CodeTerms { is_once_per_customer: true, ..tenth() });
    for (order, buyer) in [(1, 1), (2, 4)] {
        order_with_code(&mut machine, order, buyer, &["c"]).expect("it applies");
        assert_eq!(machine.set_address(order, buyer, "DE").map(|order| order.amount().amount), Ok(3_300));
    }
    charge(&mut machine, 1, 1);

    machine.activate_latest_version();
    assert_eq!(machine.set_address(2, 4, "DE").map(|order| order.amount().amount), Ok(2_700));
    assert_eq!((machine.order(1).amount().amount, uses(&machine)), (3_300, (1, 1)));

    cancel_drop(&mut machine);
    assert_eq!((uses(&machine), has_used(&machine, 1)), ((0, 0), false));
}

#[test]
fn a_giveaway_follows_the_limits_of_the_drop_and_of_the_code() {
    let most = |limit: u32, terms: CodeTerms| {
        let machine = testing::shop(Schedule { per_customer_limit: limit, ..cart(10) });
        let all = orders::giveaways(&machine.view, drop(1).creator_id, &terms).expect("no fault");
        all.first().map(|&Giveaway { per_order, units, total, .. }| (per_order, units, total))
    };
    let free = || terms(Benefit::Percent(100_000));

    assert_eq!(most(0, CodeTerms { max_uses: Some(1), ..free() }), Some((60_000, 30, Some(60_000))));
    assert_eq!(most(2, CodeTerms { max_uses: Some(3), ..free() }), Some((6_000, 2, Some(18_000))));
    assert_eq!(most(12, tenth()), Some((3_400, 12, Some(6_000))));
    assert_eq!(most(1, terms(Benefit::Amount(euros(1_500)))), Some((1_500, 1, Some(40_000))));
    assert_eq!(most(1, CodeTerms { minimum: Some(euros(3_001)), ..tenth() }), None);
    assert_eq!(most(1, terms(Benefit::FreeShipping)), None);
}
