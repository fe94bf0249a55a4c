mod wanted;

use super::*;
use crate::books::payments::{self, CODE_ALREADY_USED, Outcome, PaymentTerms, Stage};
use crate::machine::state_machine::testing::{Machine, account, drop, location, payment_terms};
use crate::people::accounts::{self, Role};
use crate::selling::claims;
use crate::selling::drops::{Destination, NewTerms, Schedule};
use crate::selling::orders::testing::{self, cart, charge, fill, give_code, set};
use crate::selling::orders::{Order, Status};
use crate::{Currency, DiscountId, DropId, Money, OrderId, Rejection as AnyRejection};

const ID: DiscountId = DiscountId::from_u128(1);

fn euros(amount: u64) -> Money {
    Money { amount, currency: Currency::EUR }
}

fn terms(benefit: Benefit) -> CodeTerms {
    testing::code_terms(benefit)
}

fn tenth() -> CodeTerms {
    terms(Benefit::Percent(10_000))
}

fn create(machine: &mut Machine, id: u128, terms: CodeTerms) -> Result<(), AnyRejection> {
    machine.run(CreateCode { id: DiscountId::from_u128(id), creator_id: drop(1).creator_id, terms }).map(|_| ())
}

fn end(machine: &mut Machine, id: u128) {
    machine.run(EndCode { id: DiscountId::from_u128(id), creator_id: drop(1).creator_id }).expect("it exists");
}

/// Buyers 1 and 2 have confirmed addresses of one mailbox, and 3 has only typed one of it. 4 and 5 are other people.
fn shop_of(schedule: Schedule, code: CodeTerms) -> Machine {
    with_buyers_and_code(testing::shop(Schedule { per_customer_limit: 0, ..schedule }), code)
}

fn with_buyers_and_code(mut machine: Machine, code: CodeTerms) -> Machine {
    for (n, name) in (1..).zip(["kim", "kim+2", "kim+3", "lou", "max"]) {
        let account_id = machine.buyer(n);
        let register =
            accounts::Register { account_id, email: format!("{name}@example.com"), ..account(n, Role::Buyer) };
        machine.run(accounts::Command::Register(register)).expect("the address is free");
        if n != 3 {
            machine.run(accounts::Command::VerifyEmail(accounts::VerifyEmail { account_id })).expect("it exists");
        }
    }
    create(&mut machine, 1, code).expect("the terms are valid");
    machine
}

fn shop(code: CodeTerms) -> Machine {
    shop_of(cart(99), code)
}

/// Shipping costs 6 euros, and nothing from 30 on.
fn shop_that_ships(code: CodeTerms) -> Machine {
    let germany = Destination { free_from: Some(3_000), ..Destination::new(location("DE"), 600) };
    shop_of(
        Schedule { terms: Some(NewTerms { ships_to: Some(vec![germany]), ..NewTerms::default() }), ..cart(99) },
        code,
    )
}

fn order_with_code(machine: &mut Machine, order: u128, buyer: u128, skus: &[&str]) -> Result<Order, AnyRejection> {
    fill(machine, order, buyer, skus);
    give_code(machine, order, Some(testing::WORD))
}

/// The held and the paid uses of the first code.
fn uses(machine: &Machine) -> (u32, u32) {
    let code = get(&machine.view, drop(1).creator_id, ID).expect("no fault").expect("it exists");
    (code.held_uses, code.paid_uses)
}

/// Starts a payment that keeps the hold after a decline, and reports its card. Returns the code of a decline.
fn pay_with(machine: &mut Machine, order: u128, card: &str) -> Option<String> {
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    let buyer_id = machine.order(order).buyer_id;
    machine.run(payments::Pay { order_id: OrderId::from_u128(order), buyer_id, terms }).expect("it is reserved");

    let applied = machine.order(order).discount.expect("it has a code");
    let card_for_code = card_digest(&machine.view, &applied, card).expect("no fault");
    let card = claims::card_digest(&machine.view, drop(1).drop_id, card).expect("no fault").expect("there is a key");
    let created = Outcome::CreatedWithCard { intent_id: format!("pi_{order}"), card, card_for_code };
    machine.report(order, created).expect("the attempt is current").1.decline_code
}

#[test]
fn an_amount_is_spread_over_the_lines_and_follows_the_cart() {
    let mut machine = shop(terms(Benefit::Amount(euros(1_000))));
    let order = order_with_code(&mut machine, 1, 1, &["a", "b"]).expect("it applies");
    assert_eq!([order.discount_of("a"), order.discount_of("b"), order.amount().amount], [333, 667, 2_000]);

    let order = set(&mut machine, 1, "c", 1).expect("it is available");
    assert_eq!(["a", "b", "c"].map(|sku| order.discount_of(sku)), [167, 333, 500]);

    let order = give_code(&mut machine, 1, None).expect("it is reserved");
    assert_eq!((order.amount().amount, order.stored_bill, uses(&machine)), (6_000, None, (0, 0)));
}

#[test]
fn a_cart_holds_the_last_use_until_it_ends_unpaid() {
    let mut machine = shop(CodeTerms { max_uses: Some(1), ..tenth() });
    let first = order_with_code(&mut machine, 1, 1, &["a"]).expect("there is a use");
    assert_eq!(give_code(&mut machine, 1, Some(testing::WORD)), Ok(first.clone()));
    assert_eq!(order_with_code(&mut machine, 2, 4, &["a"]), Err(Rejection::InCarts.into()));

    machine.cancel(1, 1).expect("it is reserved");
    give_code(&mut machine, 2, Some(testing::WORD)).expect("the use has come back");
    machine.now = first.hold_expires_at;
    machine.tick();
    assert_eq!((machine.order(2).status, uses(&machine)), (Status::Expired, (0, 0)));

    order_with_code(&mut machine, 3, 5, &["a"]).expect("the use has come back");
    assert_eq!((charge(&mut machine, 3, 5).amount().amount, uses(&machine)), (900, (0, 1)));
    assert_eq!(order_with_code(&mut machine, 4, 1, &["a"]), Err(Rejection::UsedUp.into()));
}

#[test]
fn a_refused_code_leaves_the_order_with_the_one_that_it_has() {
    let mut machine = shop(tenth());
    let other = DropId::from_u128(2);
    machine.run(Schedule { drop_id: other, ..drop(1) }).expect("the creator is allowed");
    let before = order_with_code(&mut machine, 1, 1, &["a"]).expect("it applies");

    let dollars = Money { amount: 100, currency: "USD".parse().expect("it is a currency") };
    let refused = [
        (CodeTerms { drop_id: Some(other), ..tenth() }, Rejection::OtherDrop),
        (terms(Benefit::Amount(dollars)), Rejection::OtherCurrency),
        (terms(Benefit::FreeShipping), Rejection::NothingToReduce),
        (CodeTerms { minimum: Some(euros(1_001)), ..tenth() }, Rejection::BelowMinimum { minimum: euros(1_001) }),
        (CodeTerms { ends_at: Some(machine.now.after_ms(1)), ..tenth() }, Rejection::Ended),
    ];
    for (id, (terms, rejection)) in (2..).zip(refused) {
        let word = format!("CODE{id}");
        create(&mut machine, id, CodeTerms { word: word.clone(), ..terms }).expect("the terms are valid");
        if rejection == Rejection::Ended {
            machine.now = machine.now.after_ms(1);
        }
        assert_eq!(give_code(&mut machine, 1, Some(&word)), Err(rejection.into()));
    }
    assert_eq!(give_code(&mut machine, 1, Some("NONE")), Err(Rejection::Unknown.into()));
    assert_eq!((machine.order(1), uses(&machine)), (before, (1, 0)));
}

#[test]
fn an_end_stops_open_checkouts_but_no_payment_that_has_begun() {
    let mut machine = shop(tenth());
    order_with_code(&mut machine, 1, 1, &["a"]).expect("it applies");
    order_with_code(&mut machine, 2, 4, &["a"]).expect("it applies");
    machine.pay(1, 1).expect("it is reserved");
    end(&mut machine, 1);

    // The same word is another code, which the open checkout does not have.
    create(&mut machine, 2, tenth()).expect("the word is free again");
    assert_eq!(machine.pay(2, 4), Err(Rejection::Ended.into()));
    assert_eq!((machine.order(2).status, machine.order(2).amount().amount), (Status::Reserved, 900));

    machine.report(1, Outcome::Created { intent_id: "pi_1".into() }).expect("the attempt is current");
    let (paid, payment) = machine.report(1, Outcome::Succeeded).expect("the attempt is current");
    assert_eq!((paid.status, payment.amount.amount, uses(&machine)), (Status::Confirmed, 900, (1, 1)));
}

#[test]
fn a_cart_below_the_minimum_gets_nothing_and_uses_nothing() {
    let mut machine = shop(CodeTerms { minimum: Some(euros(3_000)), ..tenth() });
    assert_eq!(order_with_code(&mut machine, 1, 1, &["a", "b"]).map(|order| order.amount().amount), Ok(2_700));
    assert_eq!(set(&mut machine, 1, "a", 0).map(|order| order.amount().amount), Ok(2_000));
    assert_eq!(set(&mut machine, 1, "c", 1).map(|order| order.amount().amount), Ok(4_500));

    set(&mut machine, 1, "c", 0).expect("it is reserved");
    let paid = charge(&mut machine, 1, 1);
    assert_eq!((paid.amount().amount, paid.discount, uses(&machine)), (2_000, None, (0, 0)));
}

#[test]
fn the_sum_for_free_shipping_counts_the_prices_before_the_code() {
    let mut machine = shop_that_ships(tenth());
    fill(&mut machine, 1, 1, &["c"]);
    assert_eq!(machine.set_address(1, 1, "DE").map(|order| order.amount().amount), Ok(3_000));
    assert_eq!(give_code(&mut machine, 1, Some(testing::WORD)).map(|order| order.amount().amount), Ok(2_700));

    let mut machine = shop_that_ships(terms(Benefit::FreeShipping));
    order_with_code(&mut machine, 1, 1, &["a"]).expect("it is shipped");
    machine.set_address(1, 1, "DE").expect("it is shipped there");
    assert_eq!((charge(&mut machine, 1, 1).amount().amount, uses(&machine)), (1_000, (0, 1)));
}

#[test]
fn too_little_to_charge_becomes_free_and_needs_a_confirmed_address() {
    let mut machine = shop(terms(Benefit::Amount(euros(951))));
    assert_eq!(order_with_code(&mut machine, 1, 3, &["a"]).map(|order| order.amount().amount), Ok(0));
    assert_eq!(machine.pay(1, 3), Err(Rejection::EmailNotVerified.into()));

    order_with_code(&mut machine, 2, 4, &["a"]).expect("it applies");
    let (order, payment) = machine.pay(2, 4).expect("the address is confirmed");
    assert_eq!((order.status, payment.stage, uses(&machine)), (Status::Confirmed, Stage::Charged, (1, 1)));
}

#[test]
fn once_per_customer_counts_accounts_mailboxes_and_cards() {
    let mut machine = shop(CodeTerms { is_once_per_customer: true, ..tenth() });
    for (order, buyer) in [(1, 1), (2, 1), (3, 2), (4, 3), (5, 4)] {
        order_with_code(&mut machine, order, buyer, &["a"]).expect("nobody has paid yet");
    }
    assert_eq!(pay_with(&mut machine, 1, "visa"), None);
    for (order, buyer) in [(2, 1), (3, 2), (4, 3)] {
        assert_eq!(machine.pay(order, buyer), Err(Rejection::AlreadyUsed.into()), "{order}");
    }
    assert_eq!(pay_with(&mut machine, 5, "visa").as_deref(), Some(CODE_ALREADY_USED));

    // A payment that fails gives back its mailbox and its card.
    machine.report(1, Outcome::Canceled).expect("the attempt is current");
    assert_eq!(pay_with(&mut machine, 3, "visa"), None);
    machine.report(3, Outcome::Succeeded).expect("the attempt is current");
    assert_eq!(pay_with(&mut machine, 5, "amex"), None);
    assert_eq!(order_with_code(&mut machine, 6, 1, &["a"]), Err(Rejection::AlreadyUsed.into()));
}

#[test]
fn an_address_that_nobody_has_proved_uses_nothing_of_its_owner() {
    let mut machine = shop(CodeTerms { is_once_per_customer: true, ..tenth() });
    order_with_code(&mut machine, 1, 3, &["a"]).expect("it applies");
    charge(&mut machine, 1, 3);
    assert_eq!(order_with_code(&mut machine, 2, 3, &["a"]), Err(Rejection::AlreadyUsed.into()));

    order_with_code(&mut machine, 3, 1, &["a"]).expect("the owner has not used it");
    assert_eq!(charge(&mut machine, 3, 1).status, Status::Confirmed);
}

#[test]
fn a_seller_cannot_store_unused_codes_without_bound() {
    let mut machine = shop(tenth());
    assert_eq!(create(&mut machine, 2, tenth()), Err(Rejection::WordTaken.into()));

    let numbered = |id: u128| CodeTerms { word: format!("CODE{id}"), ..tenth() };
    let most = CODES_MAX as u128;
    for id in 2..=most {
        let command = CreateCode { id: DiscountId::from_u128(id), creator_id: drop(1).creator_id, terms: numbered(id) };
        machine.run_unchecked(command).expect("there is room");
    }
    assert_eq!(create(&mut machine, most + 1, numbered(most + 1)), Err(Rejection::TooManyCodes.into()));

    end(&mut machine, 7);
    create(&mut machine, most + 1, numbered(most + 1)).expect("one has ended");
    assert_eq!(all(&machine.view).expect("no fault").len(), CODES_MAX);
}

#[test]
fn codes_wait_for_state_version_9() {
    assert_eq!(create(&mut Machine::at_version(8).and_product(), 1, tenth()), Err(Rejection::BadField.into()));
}

#[test]
fn an_unlisted_drop_takes_only_a_code_that_is_made_for_it() {
    let unlisted = || Schedule { options: cart(99).options.unlisted(Some(true)), ..cart(99) };

    let mut machine = shop_of(unlisted(), tenth());
    assert_eq!(order_with_code(&mut machine, 1, 1, &["a"]).err(), Some(Rejection::OtherDrop.into()));

    let mut machine = shop_of(unlisted(), CodeTerms { drop_id: Some(drop(1).drop_id), ..tenth() });
    assert!(order_with_code(&mut machine, 1, 1, &["a"]).is_ok_and(|order| order.has_discount()));
}
