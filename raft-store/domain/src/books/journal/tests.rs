use std::collections::BTreeSet;

use super::*;
use crate::books::payments::{self, Dispute, Outcome, RefundOutcome};
use crate::checking::{invariants, sample_shop};
use crate::machine::scheduler::{LeaderClock, Tick};
use crate::machine::state_machine::testing::{Machine, location, terms};
use crate::operating::members;
use crate::operating::restore_marker::{self, RestoreMarker};
use crate::selling::drops::Schedule;
use crate::selling::{drops, orders, sales, shipping};
use crate::storage::keys;
use crate::{AccountId, DAY_MS, DropId, HOUR_MS, OrderId, Timestamp, WriteBuffer};

const CREATOR: AccountId = AccountId::from_u128(1);
/// The first of February 1970.
const FEBRUARY: u32 = 31;
const BERLIN: u128 = 1;
const NEW_YORK: u128 = 2;
const ZONES: [(u128, &str, i32); 2] = [(BERLIN, "Europe/Berlin", 3_600), (NEW_YORK, "America/New_York", -18_000)];

/// A drop in each zone, which sells for 49.99 and 4.90 shipping, with 19 % tax.
fn shop(version: u32) -> Machine {
    let mut machine = Machine::at_version(version).and_product();
    store_zones(&mut machine);

    for (id, name, _) in ZONES {
        let items = vec![drops::NewItem { sku: "default".into(), stock: 100 }];
        let schedule = Schedule { time_zone: Some(name.into()), terms: Some(terms()), items, ..sample_shop::drop(id) };
        machine.run(schedule).unwrap();
    }
    machine.now = Timestamp(10 * DAY_MS);
    machine
}

fn store_zones(machine: &mut Machine) {
    for (_, name, seconds) in ZONES {
        machine.run(SetZone { name: name.into(), offsets: vec![Offset { since: Timestamp(0), seconds }] }).unwrap();
    }
}

/// So many hours after February has begun in UTC.
fn february(hours: i64) -> Timestamp {
    Timestamp((u64::from(FEBRUARY) * 24).saturating_add_signed(hours) * HOUR_MS)
}

fn check_out(machine: &mut Machine, order: u128, drop: u128) {
    let place = orders::PlaceOrder {
        order_id: OrderId::from_u128(order),
        buyer_id: machine.buyer(order),
        drop_id: DropId::from_u128(drop),
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    };
    machine.run(place).unwrap();
    machine.set_address(order, order, "DE").unwrap();
    machine.pay(order, order).unwrap();
}

fn start_paying(machine: &mut Machine, order: u128, drop: u128) {
    check_out(machine, order, drop);
    machine.report(order, Outcome::Created { intent_id: format!("pi_{order}") }).unwrap();
}

/// Returns the date of the sale, if it was entered.
fn sell(machine: &mut Machine, order: u128, drop: u128) -> Option<u32> {
    start_paying(machine, order, drop);
    machine.report(order, Outcome::Succeeded).unwrap();
    rows_of(machine, order).first().map(|row| row.day)
}

fn refund(machine: &mut Machine, order: u128, amount: Option<u64>) {
    let request = payments::RequestRefund {
        order_id: OrderId::from_u128(order),
        requested_by: CREATOR,
        is_operator: false,
        amount,
        restock: false,
        units: None,
    };
    machine.run(request).unwrap();
    report_refund(machine, order, done());
}

fn done() -> RefundOutcome {
    RefundOutcome::Done { refund_id: "re_1".into() }
}

fn failed() -> RefundOutcome {
    RefundOutcome::Failed { code: "merchant_request".into() }
}

fn report_refund(machine: &mut Machine, order: u128, result: RefundOutcome) {
    let payments::Refund { number, attempt, .. } = machine.payment(order).refunds.pop().unwrap();
    machine.run(payments::ReportRefund { order_id: OrderId::from_u128(order), number, attempt, result }).unwrap();
}

fn dispute(machine: &mut Machine, order: u128, to: Dispute) {
    let from = machine.payment(order).dispute;
    machine
        .run(payments::ReportDispute { order_id: OrderId::from_u128(order), from, to, amount: None, still_lost: None })
        .unwrap();
}

fn set_back(machine: &mut Machine, from: Timestamp, now: Timestamp) {
    machine.now = from;
    machine.tick();
    machine.now = now;
    machine.run(members::ConfirmTime { now }).unwrap();
    machine.run(Tick::after_confirmation(LeaderClock { now, deletion_delay_ms: DAY_MS })).unwrap();
}

fn rows_of(machine: &Machine, order: u128) -> Vec<Row> {
    of_order(&machine.view, OrderId::from_u128(order)).unwrap()
}

/// The date, number, kind, document, amount and tax of each row, read in pages of one.
fn lines(machine: &Machine) -> Vec<String> {
    let mut lines = Vec::new();
    let mut after = None;
    while let Some((position, row)) = rows(&machine.view, CREATOR, 0..u32::MAX, after, 1).unwrap().pop() {
        let Row { day, number, kind, amount, totals, .. } = row;
        let document = row.document.map_or("-".to_owned(), |document| document.to_string());
        lines.push(format!("{day} {number} {} {document} {amount} {}", kind.as_str(), totals.tax));
        after = Some(position);
    }
    lines
}

#[test]
fn each_movement_of_money_gets_one_row_and_documents_count_without_gaps() {
    let mut machine = shop(7);
    sell(&mut machine, 1, BERLIN);
    refund(&mut machine, 1, Some(1_000));
    sell(&mut machine, 2, BERLIN);
    let january = taxes(&machine.view, CREATOR, 0..FEBRUARY).unwrap();
    assert_eq!(january[0].1, TaxLine { location: Some(location("DE")), rate: 19_000, net: 8_385, tax: 1_593 });

    machine.now = february(12);
    for result in [failed(), failed(), done(), done()] {
        report_refund(&mut machine, 1, result);
    }
    for (order, result) in [(1, Dispute::Won), (2, Dispute::Lost)] {
        dispute(&mut machine, order, Dispute::Open);
        dispute(&mut machine, order, result);
    }

    let expected = [
        "10 TEST-1 payment TEST-R-1 5489 876",
        "10 TEST-2 refund TEST-C-1 -1000 -159",
        "10 TEST-3 payment TEST-R-2 5489 876",
        "31 TEST-4 failed_refund - 1000 159",
        "31 TEST-5 refund TEST-C-2 -1000 -159",
        "31 TEST-6 dispute - -5489 -876",
    ];
    assert_eq!(lines(&machine), expected);
    assert_eq!(taxes(&machine.view, CREATOR, 0..FEBRUARY).unwrap(), january);
}

#[test]
fn a_new_address_moves_the_tax_in_the_open_month() {
    let mut machine = shop(7);
    sell(&mut machine, 1, BERLIN);
    let january = taxes(&machine.view, CREATOR, 0..FEBRUARY).unwrap();

    machine.now = february(-1);
    let order = machine.order(1);
    let stored = shipping::address(&machine.view, &order).unwrap().unwrap();
    let address =
        shipping::NewAddress { order_id: order.id, replaces: Some(stored.version), address: Some(stored.address) };
    let to_france = shipping::MoveParcel {
        creator_id: CREATOR,
        order_id: order.id,
        location: location("FR"),
        addresses: vec![address],
        difference: Some(1_000),
        refunds: false,
    };
    machine.run(to_france).unwrap();

    let at = |place, net, tax| TaxLine { location: Some(location(place)), rate: 19_000, net, tax };
    assert_eq!(lines(&machine)[1..], ["31 TEST-2 correction - 0 0"]);
    assert_eq!(rows_of(&machine, 1)[1].taxes, [at("DE", -4_613, -876), at("FR", 4_613, 876)]);
    assert_eq!(taxes(&machine.view, CREATOR, 0..FEBRUARY).unwrap(), january);
}

#[test]
fn a_late_charge_is_entered_without_a_receipt_or_tax() {
    let mut machine = shop(7);
    start_paying(&mut machine, 1, BERLIN);
    for _ in 0..2 {
        machine.now = machine.now.after_ms(HOUR_MS);
        machine.tick();
    }

    machine.report(1, Outcome::Succeeded).unwrap();
    report_refund(&mut machine, 1, done());
    assert_eq!(lines(&machine), ["10 TEST-1 late_charge - 5489 0", "10 TEST-2 refund - -5489 0"]);
}

#[test]
fn a_late_approval_of_a_replaced_payment_is_entered_apart_from_the_sale() {
    let mut machine = shop(7);
    let options = drops::DropOptions::default().payment_methods(Some(payments::Methods::ALL));
    machine.run(Schedule { options, terms: Some(terms()), ..sample_shop::drop(3) }).unwrap();
    let order_id = OrderId::from_u128(1);

    check_out(&mut machine, 1, 3);
    let method = payments::Method::Ideal;
    machine.report(1, Outcome::CreatedWithMethod { intent_id: "pi_bank".into(), method }).unwrap();
    machine.report(1, Outcome::ActionRequired { url: "https://bank.example".into() }).unwrap();
    machine.run(payments::PayAnotherWay { order_id, buyer_id: machine.buyer(1) }).unwrap();
    machine.report(1, Outcome::Canceled).unwrap();

    let attempt = machine.payment(1).left()[0].payment.attempt;
    machine.pay(1, 1).unwrap();
    machine.run(payments::ReportLeft { order_id, attempt, is_charged: true }).unwrap();
    machine.report(1, Outcome::Created { intent_id: "pi_card".into() }).unwrap();
    machine.report(1, Outcome::Succeeded).unwrap();

    let payments::Refund { number, attempt, .. } = machine.payment(1).all_refunds().next().unwrap().clone();
    machine.run(payments::ReportRefund { order_id, number, attempt, result: done() }).unwrap();

    let expected =
        ["10 TEST-1 late_charge - 5489 0", "10 TEST-2 payment TEST-R-1 5489 876", "10 TEST-3 refund - -5489 0"];
    assert_eq!(lines(&machine), expected);
    assert_eq!(rows_of(&machine, 1).len(), 1);
}

#[test]
fn an_evening_sale_is_in_the_sellers_month_and_balances_read_one_row_for_it() {
    let mut machine = shop(7);
    sell(&mut machine, 1, NEW_YORK);
    machine.now = february(2);
    assert_eq!(sell(&mut machine, 2, NEW_YORK), Some(FEBRUARY - 1));

    let books = sales::monthly_books(&machine.view, CREATOR).unwrap();
    assert_eq!(books.by_day().map(|(day, _, totals)| (day, totals.orders)).collect::<Vec<_>>(), [(0, 2)]);
    assert_eq!(machine.rows_scanned_by(|view| assert!(sales::monthly_books(view, CREATOR).is_ok())), 1);
}

#[test]
fn a_month_stays_closed_when_the_seller_moves_west() {
    let mut machine = shop(7);
    sell(&mut machine, 1, BERLIN);
    machine.now = february(2);
    assert_eq!(sell(&mut machine, 2, NEW_YORK), Some(FEBRUARY));
    assert_eq!(today(&machine.view, CREATOR, machine.now).unwrap(), FEBRUARY);
    assert_eq!(time_zone(&machine.view, CREATOR).unwrap().as_deref(), Some("America/New_York"));
}

#[test]
fn a_month_stays_closed_when_the_clock_is_set_back() {
    let mut machine = shop(7);
    sell(&mut machine, 1, BERLIN);
    set_back(&mut machine, february(1), february(-3));
    set_back(&mut machine, february(-3), february(-5));
    assert_eq!(sell(&mut machine, 2, BERLIN), Some(FEBRUARY));
}

#[test]
fn a_clock_that_was_a_year_ahead_does_not_postdate_later_sales() {
    let mut machine = shop(7);
    let right = machine.now;
    let wrong = right.after_ms(365 * DAY_MS);
    machine.now = wrong;
    sell(&mut machine, 1, BERLIN);

    set_back(&mut machine, wrong, right);
    assert_eq!(sell(&mut machine, 2, BERLIN), Some(10));
    assert_eq!(rows_of(&machine, 1)[0].day, 375);
}

#[test]
fn old_orders_are_entered_with_their_dates_beside_new_sales() {
    let mut machine = shop(6);
    machine.now = february(2);
    for order in [2, 3, 4] {
        assert_eq!(sell(&mut machine, order, NEW_YORK), None);
    }
    refund(&mut machine, 2, Some(1_000));
    machine.now = february(36);
    report_refund(&mut machine, 2, failed());
    let before = sales::monthly_books(&machine.view, CREATOR).unwrap().totals(0..u32::MAX);

    machine.activate_latest_version();
    machine.run(Tick { lacks_zones: Some(true), ..Tick::new(1_000).with_backfill() }).unwrap();
    assert!(!has_begun(&machine.view).unwrap());
    store_zones(&mut machine);
    while !has_begun(&machine.view).unwrap() {
        machine.run(Tick::new(1).with_backfill()).unwrap();
    }
    assert_eq!(rows_of(&machine, 3), [], "a tick is bounded");
    assert_eq!(sales::monthly_books(&machine.view, CREATOR).unwrap().totals(0..u32::MAX), before);

    sell(&mut machine, 1, NEW_YORK);
    refund(&mut machine, 4, None);
    machine.run(Tick::new(1_000).with_backfill()).unwrap();
    assert!(is_complete(&machine.view).unwrap());

    let expected = [
        "30 TEST-1 payment - 5489 876",
        "30 TEST-2 refund - -1000 -159",
        "30 TEST-5 payment - 5489 876",
        "30 TEST-7 payment - 5489 876",
        "32 TEST-3 failed_refund - 1000 159",
        "32 TEST-4 payment TEST-R-1 5489 876",
        "32 TEST-6 refund TEST-C-1 -5489 -876",
    ];
    assert_eq!(lines(&machine), expected);
}

#[test]
fn no_restore_or_recovery_of_the_same_state_gives_a_number_twice() {
    fn restore(machine: &mut Machine, to: u64) {
        let mut writes = WriteBuffer::default();
        restore_marker::reset_membership(&machine.view, &mut writes, RestoreMarker { from: machine.index, to })
            .unwrap();
        machine.view.apply_writes(&mut writes);
        machine.index = to;
    }

    let futures: [fn(&mut Machine); 4] = [
        |_| {},
        |machine| restore(machine, 1_024),
        |machine| restore(machine, 1_055),
        |machine| {
            let last_kept_index = Some(machine.index);
            machine.index = 2_047;
            machine.run(members::EvictMembers { node_ids: Vec::new(), last_kept_index }).unwrap();
        },
    ];

    let mut receipts = Vec::new();
    let mut numbers = BTreeSet::new();
    for future in futures {
        let mut machine = shop(7);
        sell(&mut machine, 1, BERLIN);
        start_paying(&mut machine, 2, BERLIN);
        future(&mut machine);
        machine.report(2, Outcome::Succeeded).unwrap();

        let row = rows_of(&machine, 2).remove(0);
        receipts.push(row.document.unwrap().to_string());
        assert!(numbers.insert(row.number.to_string()));
    }
    assert_eq!(receipts, ["TEST-R-2", "TEST-R-2-100", "TEST-R-2-10Z", "TEST-R-2-200"]);
}

#[test]
fn the_invariants_notice_each_missing_row() {
    for table in [keys::JOURNAL_ROW, keys::JOURNAL_HEAD, keys::JOURNAL_ORDER, keys::JOURNAL_TAX] {
        let mut machine = shop(7);
        sell(&mut machine, 1, BERLIN);
        machine.view.0.retain(|key, _| !key.starts_with(&table));
        assert!(invariants::check(&machine.view).is_err(), "{table:?}");
    }
}
