use super::*;
use crate::books::payments::{
    ExternalRefund, ItemizedRefund, Outcome, Pay, PaymentTerms, RefundOutcome, Rehearsals, ReportDispute,
    ReportExternalRefunds, ReportRefund, kept_by_line,
};
use crate::machine::scheduler::{self, Tick};
use crate::machine::state_machine::testing::{Machine, change_status, drop, payment_terms, terms};
use crate::selling::drops::{self, Destination, NewTerms, Schedule};
use crate::selling::orders::testing::{cart, charge, counts, fill, set, shop};
use crate::selling::sales::{self, Dispatch, Hold};
use crate::selling::shipping::{NewParcel, SealedAddress, SetAddress, Ship};
use crate::selling::withdrawals::{self, Submit};
use crate::{Country, Rejection as AnyRejection};

const ORDER: OrderId = OrderId::from_u128(1);

/// Sells `a` for nothing, `b` for 20 euros and `c` for 30. Shipping costs 9 euros, and 2 for each further unit.
fn schedule() -> Schedule {
    let rate = Destination {
        country: Country::OTHER,
        postage: 900,
        tax_rate: Some(7_250),
        additional_postage: Some(200),
        region: None,
        not_shipped: None,
        reduced_tax_rate: None,
        shipping_untaxed: None,
        free_from: None,
    };
    let terms = Some(NewTerms { ships_to: Some(vec![rate]), ..terms() });
    let mut schedule = Schedule { terms, per_customer_limit: 0, ..cart(9) };
    schedule.options.item_terms.as_mut().expect("it has items")[0].price.amount = 0;
    schedule
}

fn paid_in(schedule: Schedule, lines: &[(&str, u32)]) -> Machine {
    let mut machine = shop(schedule);
    fill(&mut machine, 1, 1, &[lines[0].0]);
    for (sku, units) in lines {
        set(&mut machine, 1, sku, *units).expect("there are nine");
    }
    machine.set_address(1, 1, "DE").expect("it is reserved");
    charge(&mut machine, 1, 1);
    machine
}

fn paid(lines: &[(&str, u32)]) -> Machine {
    paid_in(schedule(), lines)
}

fn named(lines: &[(&str, u32)]) -> Vec<LineUnits> {
    lines.iter().map(|(sku, units)| LineUnits { sku: (*sku).to_owned(), units: *units }).collect()
}

fn of_lines(lines: &[(&str, u32)]) -> ItemizedRefund {
    ItemizedRefund {
        order_id: ORDER,
        creator_id: None,
        items: RefundItems::default(),
        restock: false,
        expected_refundable: None,
        lines: Some(named(lines)),
        expected_amount: None,
    }
}

fn for_amount(amount: u64, lines: &[(&str, u32)]) -> ItemizedRefund {
    ItemizedRefund { items: RefundItems { amount: Some(amount), ..RefundItems::default() }, ..of_lines(lines) }
}

fn of_shipping() -> ItemizedRefund {
    ItemizedRefund { items: RefundItems { shipping: true, ..RefundItems::default() }, ..of_lines(&[]) }
}

fn with_share(lines: &[(&str, u32)]) -> ItemizedRefund {
    ItemizedRefund { items: RefundItems { shipping_share: Some(true), ..RefundItems::default() }, ..of_lines(lines) }
}

/// Makes and completes a refund, and returns its amount.
fn refund(machine: &mut Machine, command: ItemizedRefund) -> Result<u64, AnyRejection> {
    machine.run(command)?;
    let made = machine.payment(1).refunds.pop().expect("it was requested");
    complete(machine, made.number);
    Ok(made.amount)
}

fn complete(machine: &mut Machine, number: u32) {
    let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
    machine.run(ReportRefund { order_id: ORDER, number, attempt: 1, result }).expect("it exists");
}

fn sealed(machine: &Machine) -> SealedAddress {
    SealedAddress { day: machine.now.day() + 30, key_id: [3; 8], sealed: vec![4; 60] }
}

fn withdraw(machine: &mut Machine, lines: &[(&str, u32)]) {
    let notice = Submit {
        order_id: ORDER,
        content: sealed(machine),
        buyer_mail_id: None,
        creator_mail_id: None,
        lines: Some(named(lines)),
        sender_id: None,
    };
    machine.run(notice).expect("the order has them");
}

fn dispatch(machine: &Machine) -> Dispatch {
    let rehearsals = Rehearsals::read(&machine.view).expect("readable");
    Dispatch::read(&machine.view, &machine.order(1), &rehearsals).expect("readable")
}

/// Written as `b: 1 for 2000`.
fn sales_by_item(machine: &Machine) -> Option<Vec<String>> {
    let items = sales::by_item(&machine.view, drop(1).drop_id).expect("readable")?;
    Some(items.iter().map(|item| format!("{}: {} for {}", item.sku, item.units, item.amount)).collect())
}

#[test]
fn a_withdrawal_is_settled_with_what_has_gone_back_since_in_the_dashboard() {
    let mut machine = paid(&[("b", 1), ("c", 1)]);
    withdraw(&mut machine, &[("b", 1)]);
    let refunds = vec![ExternalRefund { refund_id: "re_0".into(), amount: 2_000, is_done: true }];
    let version = machine.payment(1).version;
    machine.run(ReportExternalRefunds { order_id: ORDER, version, known: 0, refunds }).expect("it is current");
    assert_eq!(dispatch(&machine), Dispatch::Held(Hold::Withdrawal));
    let stale = ItemizedRefund { expected_amount: Some(2_000), ..of_lines(&[("b", 1)]) };
    assert_eq!(refund(&mut machine, stale), Err(Rejection::RefundableChanged.into()));
    let due = machine.event_count("Due");
    assert_eq!(refund(&mut machine, of_lines(&[("b", 1)])), Ok(0));
    assert_eq!((dispatch(&machine), machine.payment(1).refunded()), (Dispatch::Due, 2_000));
    assert_eq!((machine.event_count("Due"), machine.event_count("PartiallyRefunded")), (due, 2));
    assert_eq!(sales_by_item(&machine).expect("all are counted"), ["c: 1 for 3000"]);
}

#[test]
fn only_amounts_since_the_first_open_notice_count_and_only_for_withdrawn_units() {
    let mut machine = paid(&[("b", 3), ("c", 3)]);
    refund(&mut machine, for_amount(300, &[])).expect("it is a goodwill refund");
    withdraw(&mut machine, &[("b", 1)]);
    refund(&mut machine, for_amount(2_500, &[])).expect("there is enough");
    assert_eq!(refund(&mut machine, of_lines(&[("c", 1)])), Ok(3_000));
    machine.now.0 += 1;
    withdraw(&mut machine, &[("c", 1)]);
    assert_eq!(refund(&mut machine, of_lines(&[("b", 1)])), Ok(0));
    assert_eq!(refund(&mut machine, of_lines(&[("c", 1)])), Ok(2_500));
    refund(&mut machine, for_amount(300, &[])).expect("it is a goodwill refund");
    machine.now.0 += 1;
    withdraw(&mut machine, &[("b", 1)]);
    assert_eq!(refund(&mut machine, of_lines(&[("b", 1)])), Ok(2_000));
}

#[test]
fn units_are_given_up_for_any_amount_and_what_is_kept_stays_with_their_line() {
    let mut machine = paid(&[("b", 2), ("c", 1)]);
    assert_eq!(refund(&mut machine, for_amount(1_500, &[("b", 1)])), Ok(1_500));
    assert_eq!(refund(&mut machine, ItemizedRefund { restock: true, ..for_amount(0, &[("b", 1)]) }), Ok(0));
    assert_eq!(counts(&machine)[1], (8, 0, 1));
    assert_eq!(sales_by_item(&machine).expect("all are counted"), ["b: 0 for 2500", "c: 1 for 3000"]);
    assert_eq!(refund(&mut machine, of_lines(&[("c", 1)])), Ok(3_000 + 1_300));
    assert_eq!((machine.order(1).status, dispatch(&machine)), (Status::Confirmed, Dispatch::Nothing));
}

#[test]
fn all_the_money_leaves_free_units_owed_unless_it_is_a_mere_amount() {
    let mut machine = paid(&[("b", 1), ("a", 2)]);
    assert_eq!(refund(&mut machine, of_shipping()), Ok(1_300));
    assert_eq!(refund(&mut machine, of_lines(&[("b", 1)])), Ok(2_000));
    assert_eq!(refund(&mut machine, of_lines(&[("a", 1)])), Ok(0));
    assert_eq!((dispatch(&machine), machine.event_count("Refunded")), (Dispatch::Due, 0));
    assert_eq!(refund(&mut machine, for_amount(1, &[])), Err(Rejection::BadAmount { left: 0 }.into()));
    assert_eq!(refund(&mut machine, of_lines(&[])), Ok(0));
    assert_eq!((machine.order(1).status, machine.event_count("Refunded")), (Status::Refunded, 1));

    let mut machine = paid(&[("b", 1), ("a", 2)]);
    refund(&mut machine, for_amount(3_300, &[])).expect("that is all");
    assert_eq!(machine.order(1).status, Status::Refunded);
}

#[test]
fn all_the_money_as_an_amount_leaves_an_order_of_free_units_to_ship() {
    let mut machine = paid(&[("a", 1)]);
    assert_eq!(refund(&mut machine, for_amount(900, &[])), Ok(900));
    assert_eq!(dispatch(&machine), Dispatch::Due);

    let mut machine = paid(&[("a", 1)]);
    refund(&mut machine, ItemizedRefund { restock: true, ..for_amount(900, &[]) }).expect("that is everything");
    assert_eq!((machine.order(1).status, counts(&machine)[0]), (Status::Refunded, (9, 0, 0)));

    let mut machine = paid(&[("b", 1), ("a", 1)]);
    withdraw(&mut machine, &[("b", 1)]);
    let refunds = vec![ExternalRefund { refund_id: "re_0".into(), amount: 3_100, is_done: true }];
    let version = machine.payment(1).version;
    machine.run(ReportExternalRefunds { order_id: ORDER, version, known: 0, refunds }).expect("it is current");
    assert_eq!(refund(&mut machine, of_lines(&[("b", 1)])), Ok(0));
    assert_eq!(dispatch(&machine), Dispatch::Due);
}

#[test]
fn an_order_without_money_is_cancelled_with_its_drop_and_waits_for_its_open_refund() {
    let mut machine = paid(&[("a", 1)]);
    machine.run(of_shipping()).expect("it was charged");
    machine.run(drops::Command::Cancel(change_status())).expect("it is live");
    machine.tick();
    assert_eq!(machine.order(1).status, Status::Refunding);
    complete(&mut machine, 1);
    assert_eq!((machine.order(1).status, counts(&machine)[0]), (Status::Refunded, (9, 0, 0)));
}

#[test]
fn after_a_lost_dispute_units_are_given_up_only_without_money() {
    let mut machine = paid(&[("b", 1), ("c", 2)]);
    withdraw(&mut machine, &[("b", 1)]);
    machine
        .run(ReportDispute { order_id: ORDER, from: None, to: Dispute::Lost, amount: Some(2_000), still_lost: None })
        .expect("charged");
    assert_eq!(refund(&mut machine, of_lines(&[("c", 1)])), Err(Rejection::Disputed.into()));
    assert_eq!((refund(&mut machine, of_lines(&[("b", 1)])), dispatch(&machine)), (Ok(0), Dispatch::Due));
}

#[test]
fn unshipped_units_go_first_and_only_they_have_a_share_of_shipping_and_are_restocked() {
    let mut machine = paid(&[("b", 4)]);
    assert_eq!(refund(&mut machine, with_share(&[("b", 1)])), Ok(2_000 + 200));
    let parcel = NewParcel { lines: Some(named(&[("b", 2)])), ..NewParcel::new(ORDER, "DHL", None) };
    machine.run(Ship { creator_id: drop(1).creator_id, parcels: vec![parcel] }).expect("it is confirmed");
    let restocking = |units| ItemizedRefund { restock: true, ..with_share(&[("b", units)]) };
    assert_eq!(refund(&mut machine, restocking(2)), Err(Rejection::RestockShipped.into()));
    assert_eq!(refund(&mut machine, restocking(1)), Ok(2_000 + 200));
    assert_eq!((dispatch(&machine), counts(&machine)[1]), (Dispatch::Nothing, (6, 0, 3)));
    assert_eq!(refund(&mut machine, with_share(&[("b", 1)])), Ok(2_000));
}

#[test]
fn the_first_order_of_a_parcel_keeps_the_shipping_that_the_others_need() {
    let mut machine = paid(&[("b", 2)]);
    fill(&mut machine, 2, 1, &["c"]);
    let joining = SetAddress {
        order_id: OrderId::from_u128(2),
        buyer_id: machine.buyer(1),
        country: "DE".parse().expect("two letters"),
        address: sealed(&machine),
        ships_with: Some(ORDER),
        region: None,
        others: None,
    };
    machine.run(joining).expect("it is reserved");
    assert_eq!(charge(&mut machine, 2, 1).amount().amount, 3_000 + 200);
    assert_eq!(refund(&mut machine, of_lines(&[])), Ok(4_000 + 1_100 - 700));
    assert_eq!((machine.order(1).status, dispatch(&machine)), (Status::Confirmed, Dispatch::Nothing));
    assert_eq!(refund(&mut machine, of_shipping()), Ok(700));
    assert_eq!(machine.order(1).status, Status::Refunded);
}

#[test]
fn refunds_return_added_tax_and_add_up_to_the_charge() {
    let mut schedule = schedule();
    schedule.options.tax_added = Some(true);
    let mut machine = paid_in(schedule, &[("b", 1), ("c", 3)]);
    assert_eq!(refund(&mut machine, with_share(&[("c", 1)])), Ok(3_218 + 215));
    assert_eq!(refund(&mut machine, of_lines(&[("c", 1)])), Ok(3_218));
    assert_eq!(kept_by_line(&machine.order(1), &machine.payment(1)), [2_000, 3_000]);
    refund(&mut machine, for_amount(1_073, &[])).expect("there is enough");
    assert_eq!(kept_by_line(&machine.order(1), &machine.payment(1)), [1_600, 2_400]);
    refund(&mut machine, of_lines(&[("b", 1), ("c", 1)])).expect("they are the last");
    assert_eq!((machine.order(1).status, machine.payment(1).refunded()), (Status::Refunded, 13_406));
}

#[test]
fn a_notice_during_a_declined_payment_does_not_hold_the_next_one() {
    let mut machine = shop(schedule());
    fill(&mut machine, 1, 1, &["b", "c"]);
    machine.set_address(1, 1, "DE").expect("it is reserved");
    let terms = PaymentTerms { hold_on_decline: Some(true), ..payment_terms() };
    machine.run(Pay { order_id: ORDER, buyer_id: machine.buyer(1), terms }).expect("it has an address");
    withdraw(&mut machine, &[("b", 1)]);
    let declined = Outcome::Declined { code: "card_declined".into() };
    for outcome in [Outcome::Created { intent_id: "pi_0".into() }, declined, Outcome::Canceled] {
        machine.report(1, outcome).expect("the attempt is current");
    }
    charge(&mut machine, 1, 1);
    assert_eq!((dispatch(&machine), withdrawals::get(&machine.view, ORDER).ok()), (Dispatch::Due, Some(None)));
    assert_eq!(machine.event_count("WithdrawalRevoked"), 1);
}

#[test]
fn orders_from_before_state_version_6_are_counted_by_item_once() {
    let mut machine = Machine::at_version(5).and_drop(9);
    for order in 1..=5 {
        machine.paid(order, order, 1);
    }
    machine.activate_latest_version();
    machine.paid(6, 6, 1);
    refund(&mut machine, for_amount(994, &[])).expect("there is enough");
    assert_eq!(sales_by_item(&machine), None);
    while scheduler::needs_backfill(&machine.view).expect("readable") {
        machine.run(Tick::new(2).with_backfill()).expect("ticks succeed");
    }
    assert_eq!(sales_by_item(&machine).expect("all are counted"), ["default: 6 for 29000"]);
}
