use super::*;
use crate::books::payments::{self, Dispute, ExternalRefund, RefundOutcome};
use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit, terms};
use crate::selling::drops::{self, Phase, Schedule};
use crate::selling::orders;
use crate::{AccountId, Country, DropId, Money, OrderId};

const ACCOUNT: &str = "acct_1";

fn creator() -> AccountId {
    drop(1).creator_id
}

fn country(code: &str) -> Country {
    code.parse().unwrap()
}

fn seller_terms() -> Option<Box<SellerTerms>> {
    Some(Box::new(SellerTerms { direct: Some(Mode::Live), fee_basis_points: 500, no_fee_countries: vec![] }))
}

/// Returns the attempt, if an account must be created.
fn begin(machine: &mut Machine, mode: Mode, code: &str, parameters: u32) -> Result<Option<u32>, crate::Rejection> {
    machine.run(BeginOnboarding { creator_id: creator(), mode, country: country(code), parameters })?;
    let seller = seller(&machine.view, creator()).unwrap();
    Ok(seller.onboarding.map(|_| seller.attempt))
}

fn record(machine: &mut Machine, attempt: u32, id: &str) -> Result<crate::Reply, crate::Rejection> {
    machine.run(RecordAccount { creator_id: creator(), attempt, account_id: id.to_owned() })
}

fn report(machine: &mut Machine, status: Status) {
    let checks = account(&machine.view, ACCOUNT).unwrap().unwrap().checks;
    machine.run(ReportStatus { account_id: ACCOUNT.to_owned(), checks, status, wallet_domain: None }).unwrap();
}

fn connect(mut machine: Machine) -> Machine {
    machine.activate_latest_version();
    begin(&mut machine, Mode::Live, "DE", 0).unwrap();
    record(&mut machine, 1, ACCOUNT).unwrap();
    report(&mut machine, Status::Active);
    machine
}

/// A live drop with a fee of 5 %.
fn selling() -> Machine {
    let mut machine = connect(Machine::with_product());
    machine.run(Schedule { seller_terms: seller_terms(), ..drop(1) }).unwrap();
    machine
}

fn stored_drop(machine: &Machine, n: u128) -> drops::Drop {
    drops::get(&machine.view, DropId::from_u128(n)).unwrap().unwrap()
}

#[test]
fn a_repeated_onboarding_has_the_same_attempt_unless_the_request_differs() {
    let mut machine = Machine::with_creator();
    assert_eq!(begin(&mut machine, Mode::Test, "DE", 0), Ok(Some(1)));
    assert_eq!(begin(&mut machine, Mode::Test, "DE", 0), Ok(Some(1)));
    assert_eq!(begin(&mut machine, Mode::Test, "DE", 1), Ok(Some(2)));
    assert_eq!(record(&mut machine, 1, "acct_0"), Err(Rejection::Stale.into()));
    assert_eq!(record(&mut machine, 2, "acct/1"), Err(Rejection::BadField.into()));
    assert_eq!(record(&mut machine, 2, ACCOUNT), record(&mut machine, 2, ACCOUNT));
    assert_eq!(begin(&mut machine, Mode::Test, "DE", 2), Ok(None));
    assert_eq!(begin(&mut machine, Mode::Test, "FR", 2), Ok(Some(3)), "a wrong country can be corrected");
    report(&mut machine, Status::Active);
    assert_eq!(
        begin(&mut machine, Mode::Test, "FR", 2),
        Err(Rejection::OtherCountry { country: country("DE") }.into())
    );
    assert_eq!(begin(&mut machine, Mode::Live, "DE", 2), Ok(Some(4)), "the shop has gone live");
    report(&mut machine, Status::Disconnected);
    assert_eq!(begin(&mut machine, Mode::Test, "DE", 2), Ok(Some(5)));
}

#[test]
fn a_drop_keeps_its_account_and_fee_and_stays_plain() {
    let mut machine = selling();
    machine.run(SetFee { creator_id: creator(), fee_basis_points: Some(100) }).unwrap();
    let (_, payment) = machine.paid(1, 1, 1);
    assert_eq!((payment.account(), payment.fee()), (Some(ACCOUNT), payment.amount.amount / 20));
    assert!(stored_drop(&machine, 1).is_plain());
    machine.run(Schedule { drop_id: DropId::from_u128(2), ..drop(1) }).unwrap();
    let in_shop_mode = Settlement { stripe_account: None, fee_basis_points: 100 };
    assert_eq!(stored_drop(&machine, 2).settlement.as_deref(), Some(&in_shop_mode));
}

#[test]
fn nothing_is_stored_before_state_version_4() {
    let mut machine = Machine::at_version(3).and_product();
    machine.run(Schedule { seller_terms: seller_terms(), ..drop(1) }).unwrap();
    assert_eq!(stored_drop(&machine, 1).settlement, None);
}

#[test]
fn a_free_drop_needs_an_account_once_it_charges_for_shipping() {
    let mut machine = connect(Machine::with_free_product());
    report(&mut machine, Status::Pending);
    let starts_at = Some(machine.now.after_ms(1_000));
    machine.run(Schedule { seller_terms: seller_terms(), starts_at, ..drop(1) }).unwrap();
    let edit = drops::Edit { terms: Some(terms()), seller_terms: seller_terms(), ..empty_edit() };
    assert_eq!(machine.run(edit.clone()), Err(Rejection::Inactive { status: Some(Status::Pending) }.into()));
    report(&mut machine, Status::Active);
    machine.run(edit).unwrap();
    assert_eq!(stored_drop(&machine, 1).stripe_account(), Some(ACCOUNT));
}

#[test]
fn an_inactive_account_sells_nothing_and_its_creator_is_told_once() {
    let mut machine = selling();
    let (drop_id, starts_at) = (DropId::from_u128(2), Some(machine.now.after_ms(1_000)));
    machine.run(Schedule { drop_id, starts_at, seller_terms: seller_terms(), ..drop(1) }).unwrap();
    machine.place(1, 1, 1).unwrap();
    report(&mut machine, Status::Restricted);
    report(&mut machine, Status::Restricted);
    assert_eq!((stored_drop(&machine, 1).phase, stored_drop(&machine, 2).phase), (Phase::Paused, Phase::Scheduled));
    assert_eq!(machine.event_count("AccountProblem"), 1);
    assert_eq!(machine.pay(1, 1), Err(Rejection::SellerUnavailable.into()));
    let inactive = Rejection::Inactive { status: Some(Status::Restricted) };
    assert_eq!(machine.run(drops::Command::Resume(change_status())), Err(inactive.into()));

    machine.now.0 += 1_000;
    let (order_id, buyer_id) = (OrderId::from_u128(2), machine.buyer(2));
    let place =
        orders::PlaceOrder { order_id, buyer_id, drop_id, sku: None, quantity: 1, sources: None, metadata: None };
    assert_eq!(machine.run(place), Err(orders::Rejection::Paused.into()), "a purchase does not open it");
    machine.tick();
    assert_eq!(stored_drop(&machine, 2).phase, Phase::Paused);

    let late = ReportStatus { account_id: ACCOUNT.to_owned(), checks: 1, status: Status::Active, wallet_domain: None };
    assert_eq!(machine.run(late), Err(Rejection::Stale.into()));
    report(&mut machine, Status::Active);
    machine.run(drops::Command::Resume(change_status())).unwrap();
    machine.pay(1, 1).unwrap();
}

#[test]
fn one_report_pauses_a_limited_number_of_drops() {
    let mut machine = selling();
    for n in 2..=130 {
        let schedule = Schedule { drop_id: DropId::from_u128(n), seller_terms: seller_terms(), ..drop(1) };
        machine.run_unchecked(schedule).unwrap();
    }
    for left in [30, 0] {
        report(&mut machine, Status::Rejected);
        assert_eq!(drops::live_on_account(&machine.view, ACCOUNT, usize::MAX).unwrap().len(), left);
    }
}

#[test]
fn fees_are_rounded_down_to_what_stripe_can_transfer() {
    let fee = |amount, currency: &str, stripe_account: Option<&str>| {
        let settlement = Settlement { stripe_account: stripe_account.map(str::to_owned), fee_basis_points: 250 };
        settlement.fee(Money { amount, currency: currency.parse().unwrap() })
    };
    let direct = Some(ACCOUNT);
    assert_eq!(
        [fee(4_999, "EUR", direct), fee(39, "EUR", direct), fee(u64::MAX, "JPY", direct)],
        [124, 0, u64::MAX / 40]
    );
    assert_eq!([fee(4_990, "KWD", direct), fee(4_990, "KWD", None), fee(10_000, "MGA", direct)], [120, 124, 200]);
}

fn refund(machine: &mut Machine, amount: Option<u64>) {
    let (order_id, requested_by) = (OrderId::from_u128(1), creator());
    let request =
        payments::RequestRefund { order_id, requested_by, is_operator: false, amount, restock: false, units: None };
    machine.run(request).unwrap();
    let number = machine.payment(1).refunds.len() as u32;
    let result = RefundOutcome::Done { refund_id: format!("re_{number}") };
    machine.run(payments::ReportRefund { order_id, number, attempt: 1, result }).unwrap();
}

fn fee_returned_by(payment: &payments::Payment, refunds: &[payments::Refund]) -> u64 {
    payment.fee_for(refunds.iter().map(payments::Refund::amount_with_fee).sum())
}

#[test]
fn refunds_in_steps_return_the_whole_fee() {
    let mut machine = selling();
    machine.paid(1, 1, 1);
    for amount in [Some(19), Some(19), Some(333), None] {
        refund(&mut machine, amount);
    }
    let payment = machine.payment(1);
    let returned = [1, 2, 4].map(|steps| fee_returned_by(&payment, &payment.refunds[..steps]));
    assert_eq!(returned, [0, 1, payment.fee()]);
}

#[test]
fn dashboard_refunds_and_lost_disputes_return_no_fee() {
    let mut machine = selling();
    let (order, payment) = machine.paid(1, 1, 1);
    let refunds = vec![ExternalRefund { refund_id: "re_1".to_owned(), amount: 1_000, is_done: true }];
    let version = payment.version;
    machine.run(payments::ReportExternalRefunds { order_id: order.id, version, known: 0, refunds }).unwrap();
    machine
        .run(payments::ReportDispute {
            order_id: order.id,
            from: None,
            to: Dispute::Lost,
            amount: None,
            still_lost: None,
        })
        .unwrap();
    let payment = machine.payment(1);
    assert_eq!((payment.refunded(), fee_returned_by(&payment, &payment.refunds)), (payment.charged(), 0));
}

#[test]
fn a_refund_that_is_paid_in_another_way_returns_no_fee() {
    let mut machine = selling();
    let (order, payment) = machine.paid(1, 1, 1);
    refund(&mut machine, None);
    let result = RefundOutcome::Failed { code: "lost_or_stolen_card".to_owned() };
    machine.run(payments::ReportRefund { order_id: order.id, number: 1, attempt: 1, result }).unwrap();
    let amount = payment.charged();
    machine.run(payments::RecordOutsideRefund { order_id: order.id, creator_id: None, amount }).unwrap();

    let books = crate::selling::sales::monthly_books(&machine.view, creator()).unwrap();
    let (_, _, totals) = books.by_day().next().unwrap();
    assert_eq!((totals.refunds, totals.fee, totals.paid_directly), (4_999, 249, -249));
}

#[test]
fn creators_are_reminded_of_refunds_every_three_days_at_most() {
    let mut machine = selling();
    for (later_ms, mails) in [(0, 1), (3 * 86_400_000 - 1, 1), (1, 2)] {
        machine.now.0 += later_ms;
        machine.run(RemindOfRefunds { account_id: ACCOUNT.to_owned() }).unwrap();
        assert_eq!((machine.event_count("AccountProblem"), stored_drop(&machine, 1).phase), (mails, Phase::Live));
    }
}
