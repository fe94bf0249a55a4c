use super::{change_email, checks_of, claim_count, mailbox_limit, protected, shop};
use crate::books::payments::{self, CARD_LIMIT_REACHED, CardCheck, Outcome, Payment, PaymentTerms, Stage};
use crate::machine::state_machine::testing::{Machine, change_status, drop, payment_terms};
use crate::selling::claims::{Checks, RETENTION_MS, card_digest};
use crate::selling::drops::{self, Schedule};
use crate::selling::orders;
use crate::selling::orders::{Order, Status};
use crate::{DAY_MS, DropId, OrderId};

/// Starts a payment that keeps the hold after a decline, and reports its card.
pub(super) fn pay_with(machine: &mut Machine, order: u128, card: &str) -> (Order, Payment) {
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    let pay = payments::Pay { order_id: OrderId::from_u128(order), buyer_id: machine.order(order).buyer_id, terms };
    machine.run(payments::Command::Pay(pay)).expect("it is reserved");
    let card = card_digest(&machine.view, drop(1).drop_id, card).expect("in-memory reads do not fail");
    let created = Outcome::CreatedWithCard {
        intent_id: format!("pi_{order}"),
        card: card.expect("there is a key"),
        card_for_code: None,
    };
    machine.report(order, created).expect("the attempt is current")
}

fn refund(machine: &mut Machine, order: u128, units: Option<u32>, restock: bool) {
    let (order_id, requested_by) = (OrderId::from_u128(order), drop(1).creator_id);
    let request = payments::RequestRefund { order_id, requested_by, is_operator: false, amount: None, restock, units };
    machine.run(payments::Command::Refund(request)).expect("it is confirmed");
    let number = machine.payment(order).refunds.len() as u32;
    let result = payments::RefundOutcome::Done { refund_id: format!("re_{number}") };
    let report = payments::ReportRefund { order_id, number, attempt: 1, result };
    machine.run(payments::Command::ReportRefund(report)).expect("the attempt is current");
}

#[test]
fn a_card_over_the_limit_is_declined_and_another_one_may_be_tried() {
    let mut machine = shop(4, protected(9, 1));
    machine.place(1, 4, 1).expect("it is within the limit");
    machine.place(2, 5, 1).expect("it is within the limit");
    assert_eq!(pay_with(&mut machine, 1, "visa").1.stage, Stage::Confirming);
    let (order, payment) = pay_with(&mut machine, 2, "visa");
    assert_eq!((order.status, payment.stage, payment.intent_id), (Status::Reserved, Stage::Declined, None));
    assert_eq!(payment.decline_code.as_deref(), Some(CARD_LIMIT_REACHED));
    let (_, payment) = pay_with(&mut machine, 2, "amex");
    assert_eq!((payment.stage, payment.card_check), (Stage::Confirming, Some(CardCheck::Passed)));
}

#[test]
fn a_declined_card_is_released_once_it_can_no_longer_be_charged() {
    let mut machine = shop(4, protected(9, 1));
    machine.place(1, 4, 1).expect("it is within the limit");
    machine.place(2, 5, 1).expect("it is within the limit");
    pay_with(&mut machine, 1, "visa");
    machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
    assert_eq!(pay_with(&mut machine, 2, "visa").1.stage, Stage::Declined);
    machine.report(1, Outcome::Canceled).expect("the attempt is current");
    assert_eq!(pay_with(&mut machine, 2, "visa").1.stage, Stage::Confirming);
}

#[test]
fn an_open_drop_can_count_cards_without_mailboxes() {
    let options = drops::DropOptions::default().limit_per_card(Some(true));
    let mut machine = shop(5, Schedule { terms: None, options, ..protected(9, 1) });
    assert_eq!(checks_of(&machine), Some(Checks { mailbox: false, card: true, is_partial: false }));
    for buyer in 1..=3 {
        assert_eq!(machine.place(buyer, buyer, 1).map(|_| claim_count(&machine)), Ok(0), "one mailbox has all three");
    }
    assert_eq!(pay_with(&mut machine, 1, "visa").1.stage, Stage::Confirming);
    let (order, payment) = pay_with(&mut machine, 2, "visa");
    assert_eq!((order.claims, payment.decline_code.as_deref()), (None, Some(CARD_LIMIT_REACHED)));

    machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
    machine.report(1, Outcome::Canceled).expect("the attempt is current");
    assert_eq!((machine.order(1).claims, claim_count(&machine)), (None, 0));
    pay_with(&mut machine, 2, "visa");
    machine.report(2, Outcome::Succeeded).expect("the attempt is current");
    refund(&mut machine, 2, None, true);
    assert_eq!(pay_with(&mut machine, 3, "visa").1.stage, Stage::Confirming);
    machine.report(3, Outcome::Succeeded).expect("the attempt is current");

    machine.run(drops::Command::End(change_status())).expect("it is live");
    for wait in [DAY_MS, RETENTION_MS] {
        machine.now = machine.now.after_ms(wait);
        machine.settle(1_000);
    }
    assert_eq!((machine.order(3).claims, claim_count(&machine)), (None, 0));
}

fn open_shop(version: u32, limit: u32) -> Machine {
    let options = drops::DropOptions::default().limit_per_card(Some(true));
    shop(version, Schedule { terms: None, options, ..protected(9, limit) })
}

#[test]
fn an_open_drop_counts_a_mailbox_from_the_start_of_its_payment() {
    let mut machine = open_shop(8, 2);
    change_email(&mut machine, 2, "kim+unconfirmed@example.com", false);
    for buyer in 1..=3 {
        machine.place(buyer, buyer, 2).expect("a hold uses up nothing");
    }
    pay_with(&mut machine, 1, "visa");
    assert_eq!(machine.pay(2, 2), mailbox_limit(2));
    assert_eq!(machine.order(2).status, Status::Reserved);

    machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
    machine.report(1, Outcome::Canceled).expect("the attempt is current");
    assert_eq!(claim_count(&machine), 0);

    machine.pay(2, 2).expect("the decline has released the mailbox");
    machine.report(2, Outcome::Created { intent_id: "pi_2".into() }).expect("the attempt is current");
    machine.report(2, Outcome::Succeeded).expect("the attempt is current");
    assert_eq!(machine.pay(3, 3), mailbox_limit(2), "it counts without a card");

    refund(&mut machine, 2, None, true);
    machine.pay(3, 3).expect("the units were restocked");
}

#[test]
fn an_open_drop_counts_the_mailboxes_of_payments_after_the_upgrade() {
    let mut machine = open_shop(7, 1);
    for buyer in 1..=3 {
        machine.place(buyer, buyer, 1).expect("it is within the limit");
    }
    pay_with(&mut machine, 1, "visa");
    machine.activate_latest_version();
    pay_with(&mut machine, 2, "amex");

    machine.report(1, Outcome::Declined { code: "card_declined".into() }).expect("the attempt is current");
    machine.report(1, Outcome::Canceled).expect("the attempt is current");
    assert_eq!(machine.pay(3, 3), mailbox_limit(1));
}

#[test]
fn a_card_without_a_fingerprint_passes_marked() {
    let mut machine = shop(4, protected(9, 1));
    let (order, payment) = machine.paid(1, 4, 1);
    assert_eq!((order.status, payment.card_check), (Status::Confirmed, Some(CardCheck::NoFingerprint)));
}

#[test]
fn refunds_release_only_the_units_that_are_restocked() {
    let mut machine = shop(4, protected(9, 3));
    machine.place(1, 1, 3).expect("it is within the limit");
    pay_with(&mut machine, 1, "visa");
    machine.report(1, Outcome::Succeeded).expect("the attempt is current");
    refund(&mut machine, 1, Some(1), false);
    assert_eq!(machine.place(2, 2, 1), mailbox_limit(3));
    refund(&mut machine, 1, Some(1), true);
    machine.place(2, 2, 1).expect("one unit was released");
    assert_eq!(pay_with(&mut machine, 2, "visa").1.stage, Stage::Confirming);
    refund(&mut machine, 1, None, true);
    assert_eq!(machine.order(1).claims.map(|claims| claims.units), Some(1), "the first refund was not restocked");
    assert_eq!(claim_count(&machine), 2);
}

#[test]
fn digests_differ_between_drops_and_are_not_printed() {
    let mut machine = shop(4, protected(9, 1));
    let other = DropId::from_u128(2);
    machine.run(drops::Command::Schedule(Schedule { drop_id: other, ..protected(9, 1) })).expect("the id is free");
    machine.place(1, 1, 1).expect("it is within the limit");
    let (order_id, buyer_id) = (OrderId::from_u128(2), machine.buyer(1));
    let place = orders::PlaceOrder {
        order_id,
        buyer_id,
        drop_id: other,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    };
    machine.run(orders::Command::Place(place)).expect("each drop has its own limit");
    assert_ne!(machine.order(1).claims, machine.order(2).claims);
    assert_ne!(
        card_digest(&machine.view, other, "visa").ok(),
        card_digest(&machine.view, drop(1).drop_id, "visa").ok()
    );
    let printed = format!("{:?}", machine.order(1).claims);
    assert_eq!(printed, "Some(Claims { units: 1, mailbox: Some(Digest(..)), card: None })");
}
