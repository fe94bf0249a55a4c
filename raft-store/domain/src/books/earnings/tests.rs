use super::*;
use crate::books::connect;
use crate::books::payments::{
    self, Dispute, Gateway, GatewayMode, Outcome, PaymentTerms, RefundOutcome, SettingSource,
};
use crate::checking::invariants;
use crate::machine::state_machine::testing::{Machine, payment_terms};
use crate::operating::members;
use crate::selling::drops;
use crate::storage::{codec, keys};
use crate::{AccountId, Currency, DAY_MS, Money, OrderId};

const CREATOR: AccountId = AccountId::from_u128(1);
const TEST_EUROS: Funds = Funds { currency: Currency::EUR, livemode: false };
const EUROS: Funds = Funds { currency: Currency::EUR, livemode: true };

/// Sells for 49.99 and 4.90 shipping, with 19 % tax and a fee of 10 %.
fn shop() -> Machine {
    let mut machine = Machine::with_product();
    let seller_terms = connect::SellerTerms { direct: None, fee_basis_points: 1_000, no_fee_countries: Vec::new() };
    let (seller_terms, terms) = (Some(Box::new(seller_terms)), Some(crate::machine::state_machine::testing::terms()));
    machine.run(drops::Schedule { seller_terms, terms, ..crate::checking::sample_shop::drop(1) }).expect("it is valid");
    machine
}

impl Books {
    /// Works the books out from all orders, by UTC days, without the journal or any stored sum.
    pub(crate) fn of_creator(view: &dyn crate::View, creator: AccountId) -> Result<Books, crate::FatalError> {
        let modes = payments::StripeModes::read(view)?;
        let mut books = Books::default();
        for (payment, order) in payments::list(view, None, usize::MAX)? {
            let Some(drop) = drops::get(view, order.drop_id)?.filter(|drop| drop.creator_id == creator) else {
                continue;
            };
            let funds = Funds { currency: payment.amount.currency, livemode: modes.is_live(&payment) };
            for (day, figures) in figures_by_day(&drop, &order, &payment, &payments::history(view, order.id)?) {
                books.add(day, funds, modes.is_assumed(&payment), &figures);
            }
        }
        Ok(books)
    }
}

fn books(machine: &Machine) -> Books {
    let summed = Books::of_creator(&machine.view, CREATOR).expect("in-memory reads do not fail");
    let stored =
        crate::selling::sales::books(&machine.view, crate::selling::sales::Scope::Creator(CREATOR), 0..u32::MAX);
    assert_eq!(stored.expect("in-memory reads do not fail"), summed);
    summed
}

fn day(machine: &Machine, day: u32) -> Totals {
    books(machine).totals(day..day + 1).remove(&TEST_EUROS).unwrap_or_default()
}

fn balance(machine: &Machine) -> Balance {
    let payouts = summary(&machine.view, CREATOR).expect("in-memory reads do not fail");
    books(machine).balances(&payouts).remove(&TEST_EUROS).unwrap_or_default()
}

fn next_day(machine: &mut Machine) {
    machine.now = machine.now.after_ms(DAY_MS);
}

fn request_refund(machine: &mut Machine, order: u128, amount: Option<u64>) {
    let (order_id, requested_by) = (OrderId::from_u128(order), CREATOR);
    let refund =
        payments::RequestRefund { order_id, requested_by, is_operator: false, amount, restock: false, units: None };
    machine.run(refund).expect("so much is left");
}

/// Reports a result for the newest refund of an order.
fn report_refund(machine: &mut Machine, order: u128, is_done: bool) {
    let refund = machine.payment(order).refunds.pop().expect("one was requested");
    let result = match is_done {
        true => RefundOutcome::Done { refund_id: "re_1".into() },
        false => RefundOutcome::Failed { code: "merchant_request".into() },
    };
    let (order_id, number, attempt) = (OrderId::from_u128(order), refund.number, refund.attempt);
    machine.run(payments::ReportRefund { order_id, number, attempt, result }).expect("the attempt is current");
}

fn report_dispute(machine: &mut Machine, order: u128, to: Dispute) {
    let (order_id, from) = (OrderId::from_u128(order), machine.payment(order).dispute);
    machine
        .run(payments::ReportDispute { order_id, from, to, amount: None, still_lost: None })
        .expect("the order exists");
}

/// Places an order and creates the intent to pay for it at this gateway.
fn start_paying(machine: &mut Machine, order: u128, gateway: Gateway) {
    machine.place(order, 1, 1).expect("there are enough");
    machine.set_address(order, 1, "DE").expect("it is reserved");
    let (order_id, buyer_id) = (OrderId::from_u128(order), machine.buyer(1));
    let terms = PaymentTerms { gateway, ..payment_terms() };
    machine.run(payments::Pay { order_id, buyer_id, terms }).expect("it has an address");
    machine.report(order, Outcome::Created { intent_id: format!("pi_{order}") }).expect("the attempt is current");
}

fn payout(amount: u64, reference: &str, expected_version: u64) -> RecordPayout {
    let (amount, reference) = (Money { amount, currency: Currency::EUR }, reference.to_owned());
    RecordPayout { creator_id: CREATOR, amount, livemode: false, reference, expected_version }
}

const SALE: Totals = Totals {
    orders: 1,
    sales: 4_999,
    shipping: 490,
    refunds: 0,
    disputes: 0,
    fee: 548,
    tax: 876,
    paid_directly: 0,
    revenue: 4_201,
};

#[test]
fn refunds_count_on_their_own_days_and_return_all_of_fee_and_tax() {
    let mut machine = shop();
    machine.paid_parcel(1, 1, 1);
    machine.place(2, 1, 1).expect("an unpaid order earns nothing");
    assert_eq!((day(&machine, 0), SALE.net()), (SALE, 4_941));
    request_refund(&mut machine, 1, Some(1_000));
    let pending = balance(&machine);
    assert_eq!((pending.owed(), pending.pending_refunds, pending.available()), (4_941, 1_000, 4_040));
    next_day(&mut machine);
    report_refund(&mut machine, 1, true);
    assert_eq!(day(&machine, 1), Totals { refunds: 1_000, fee: -99, tax: -159, revenue: -840, ..Totals::default() });
    assert_eq!((balance(&machine).owed(), balance(&machine).available()), (4_040, 4_040));
    next_day(&mut machine);
    request_refund(&mut machine, 1, None);
    report_refund(&mut machine, 1, true);
    assert_eq!(day(&machine, 0), SALE);
    assert_eq!(
        books(&machine).totals(0..3)[&TEST_EUROS],
        Totals { refunds: 5_489, fee: 0, tax: 0, revenue: 0, ..SALE }
    );
}

#[test]
fn a_refund_that_fails_later_is_added_back_on_that_day() {
    let mut machine = shop();
    machine.paid_parcel(1, 1, 1);
    request_refund(&mut machine, 1, None);
    report_refund(&mut machine, 1, true);
    let first_day = day(&machine, 0);
    next_day(&mut machine);
    report_refund(&mut machine, 1, false);
    assert_eq!(day(&machine, 1), Totals { refunds: -5_489, fee: 548, tax: 876, revenue: 4_201, ..Totals::default() });
    assert_eq!((balance(&machine).owed(), balance(&machine).available()), (4_941, 0));
    next_day(&mut machine);
    for is_done in [true, false, true] {
        report_refund(&mut machine, 1, is_done);
    }
    assert_eq!((day(&machine, 0), day(&machine, 2).refunds, balance(&machine).owed()), (first_day, 5_489, 0));
}

#[test]
fn a_dispute_counts_when_it_is_lost_and_returns_no_fee() {
    let mut machine = shop();
    for order in [1, 2] {
        machine.paid_parcel(order, 1, 1);
        report_dispute(&mut machine, order, Dispute::Open);
    }
    let open = balance(&machine);
    assert_eq!((open.owed(), open.open_disputes, open.available()), (2 * 4_941, 2 * 5_489, -2 * 548));
    next_day(&mut machine);
    report_dispute(&mut machine, 1, Dispute::Won);
    report_dispute(&mut machine, 2, Dispute::Lost);
    assert_eq!(day(&machine, 1), Totals { disputes: 5_489, tax: -876, revenue: -4_201, ..Totals::default() });
    let closed = balance(&machine);
    assert_eq!((closed.owed(), closed.open_disputes, closed.available()), (4_393, 0, 4_393));
}

#[test]
fn a_sale_counts_on_the_day_of_its_charge_and_a_late_charge_never() {
    let mut machine = shop();
    machine.now = crate::Timestamp(DAY_MS - 1);
    start_paying(&mut machine, 1, Gateway::Sandbox);
    start_paying(&mut machine, 2, Gateway::Sandbox);
    machine.now = machine.now.after_ms(1);
    machine.report(1, Outcome::Succeeded).expect("the attempt is current");
    for _ in 0..2 {
        machine.now = machine.now.after_ms(600_000);
        machine.tick();
    }
    let (_, late) = machine.report(2, Outcome::Succeeded).expect("the attempt is current");
    assert_eq!((late.charged(), late.refund_requested()), (5_489, 5_489));
    assert_eq!((day(&machine, 0), day(&machine, 1)), (Totals::default(), SALE));
    assert_eq!(balance(&machine).available(), 4_941);
    report_refund(&mut machine, 2, true);
    assert_eq!(day(&machine, 1), SALE);
}

#[test]
fn test_money_stays_apart_after_the_shop_goes_live() {
    let mut machine = shop();
    machine.run(members::Register { node_id: 1, incarnation: [1; 16], secret: None }).expect("the id is free");
    machine.paid_parcel(1, 1, 1);
    let modes = [(2, None), (3, Some(GatewayMode::StripeTest)), (4, Some(GatewayMode::StripeLive))];
    for (order, mode) in modes {
        machine.now = machine.now.after_ms(1);
        if let Some(mode) = mode {
            let report = payments::ReportGateway { node_id: 1, mode, source: SettingSource::Named };
            machine.run(report).expect("it is a member");
        }
        start_paying(&mut machine, order, Gateway::Stripe);
        machine.report(order, Outcome::Succeeded).expect("the attempt is current");
    }
    let books = books(&machine);
    let totals = books.totals(0..1);
    assert_eq!((totals[&TEST_EUROS].orders, totals[&EUROS], books.orders_of_assumed_mode), (3, SALE, 1));

    let receipt =
        |order| crate::books::journal::of_order(&machine.view, OrderId::from_u128(order)).unwrap()[0].document;
    let receipts = [1, 2, 3, 4].map(|order| receipt(order).expect("it is a sale").to_string());
    assert_eq!(receipts, ["TEST-R-1", "R-1", "TEST-R-2", "R-2"], "money of an unknown mode may be real");
}

#[test]
fn months_and_days_give_the_same_books() {
    let mut machine = shop();
    machine.run(crate::checking::sample_shop::drop(2)).expect("a drop without orders");
    for order in 1..=4 {
        machine.now = machine.now.after_ms(10 * DAY_MS);
        machine.paid_parcel(order, 1, 1);
    }
    request_refund(&mut machine, 1, Some(1_000));

    let months = crate::selling::sales::monthly_books(&machine.view, CREATOR).expect("in-memory reads do not fail");
    for (days, orders) in [(0..31, 3), (31..59, 1)] {
        assert_eq!(months.totals(days.clone())[&TEST_EUROS].orders, orders);
        assert_eq!(months.totals(days.clone()), books(&machine).totals(days));
    }
    assert_eq!(months.balances(&PayoutSummary::default())[&TEST_EUROS], balance(&machine));

    let creators = |after| creators_with_drops(&machine.view, after, 10).expect("in-memory reads do not fail");
    assert_eq!((creators(None), creators(Some(CREATOR))), (vec![CREATOR], vec![]));
}

#[test]
fn a_payout_is_recorded_once_and_can_be_voided() {
    let mut machine = shop();
    machine.paid_parcel(1, 1, 1);
    assert_eq!(machine.run(payout(0, "TX-1", 0)), Err(Rejection::BadField.into()));
    let to_buyer = RecordPayout { creator_id: machine.buyer(1), ..payout(1, "TX-1", 0) };
    assert_eq!(machine.run(to_buyer), Err(Rejection::NoDrops.into()));
    machine.run(payout(4_941, "TX-1", 0)).expect("it is the first");
    assert_eq!(machine.run(payout(4_941, "TX-2", 0)), Err(Rejection::ChangedSince { version: 1 }.into()));
    assert_eq!(machine.run(payout(4_941, "tx-1", 1)), Err(Rejection::Duplicate { number: 1 }.into()));
    request_refund(&mut machine, 1, None);
    report_refund(&mut machine, 1, true);
    assert_eq!(balance(&machine).owed(), -4_941);
    for _ in 0..2 {
        machine.run(VoidPayout { creator_id: CREATOR, number: 1 }).expect("it exists");
    }
    assert_eq!(balance(&machine).owed(), 0);
    assert_eq!(machine.run(VoidPayout { creator_id: CREATOR, number: 2 }), Err(Rejection::PayoutNotFound.into()));
    machine.run(payout(4_941, "TX-1", 2)).expect("a voided payout has no duplicates");

    let summary_key = keys::of_id(keys::PAYOUT_SUMMARY, CREATOR.bytes()).to_vec();
    machine.view.0.insert(summary_key, codec::encode(&PayoutSummary { count: 2, version: 3, paid_out: Vec::new() }));
    assert!(invariants::check(&machine.view).is_err());
}
