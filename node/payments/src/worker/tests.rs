//! Thousands of refunds that the gateway does not complete, and new purchases beside others.

use std::pin::pin;

use futures_util::FutureExt;
use futures_util::future::join;
use livedrop_domain::books::payments::{
    Cancel, Outcome, PaymentTerms, PlaceAndPay, Report, ReportDispute, RequestRefund,
};
use livedrop_domain::operating::members;
use livedrop_domain::selling::orders::PlaceOrder;
use livedrop_domain::{AccountId, DropId};

use super::*;
use crate::testing::FakeGateway;
use livedrop_fakes::captured_log::CapturedLog;
use livedrop_fakes::{CREATOR, FakeBackend};

const DROP: DropId = DropId::from_u128(1);
const BUYER: AccountId = AccountId::from_u128(2);

fn buy(backend: &FakeBackend, n: u128) {
    let place = PlaceOrder {
        order_id: OrderId::from_u128(n),
        buyer_id: BUYER,
        drop_id: DROP,
        sku: None,
        quantity: 1,
        sources: None,
        metadata: None,
    };
    let (gateway, method) = (payments::Gateway::Stripe, "pm_card".to_owned());
    let terms = PaymentTerms {
        gateway,
        method,
        hold_ms: 300_000,
        give_up_ms: 900_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    };
    backend.execute(Command::PlaceAndPay(PlaceAndPay { place, terms }));
}

/// Charges order `n`.
fn pay(backend: &FakeBackend, n: u128) {
    buy(backend, n);
    let (order_id, created) = (OrderId::from_u128(n), Outcome::Created { intent_id: "pi_1".to_owned() });
    for (attempt, result) in [(1, created), (2, Outcome::Succeeded)] {
        backend.execute(Command::Report(Report { order_id, attempt, result }));
    }
}

fn request_refund(backend: &FakeBackend, n: u128) {
    let (order_id, requested_by) = (OrderId::from_u128(n), CREATOR);
    let refund =
        RequestRefund { order_id, requested_by, is_operator: false, amount: None, restock: false, units: None };
    backend.execute(Command::Refund(refund));
}

/// A backend in which the first orders were charged and are to be refunded.
fn shop_with_refunds(orders: u128) -> Arc<FakeBackend> {
    let backend = Arc::new(FakeBackend::at(Timestamp(1_795_000_000_000)));
    backend.add_product();
    backend.add_drop(DROP, 1_000_000);
    for n in 1..=orders {
        pay(&backend, n);
        request_refund(&backend, n);
    }
    backend
}

/// Runs a worker until the condition holds.
async fn work_until(backend: &Arc<FakeBackend>, gateway: Arc<FakeGateway>, is_done: impl Fn() -> bool) {
    let gateways = Gateways::with_stripe(backend.clone(), gateway);
    let worker = PaymentWorker::new(
        backend.clone(),
        gateways,
        &WorkerLimits { concurrent_calls: 8, backoff_max: Duration::from_millis(10) },
    );
    let at_work = tokio::spawn(worker.run_as_leader(backend.committed_events().into()));
    while !is_done() {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    at_work.abort();
}

#[tokio::test]
async fn a_purchase_does_not_wait_for_twenty_thousand_refunds() {
    let backend = shop_with_refunds(20_000);
    let newest = 20_001;
    buy(&backend, newest);
    let stage = || {
        let seen = read_state(&*backend, |view| payments::get(view, OrderId::from_u128(newest)));
        seen.expect("in-memory reads do not fail").value.expect("the payment exists").stage
    };
    work_until(&backend, Arc::new(FakeGateway::default()), || stage() == Stage::Charged).await;
}

#[tokio::test]
async fn every_refund_is_processed_however_many_there_are() {
    let backend = shop_with_refunds(2_500);
    let gateway = Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() });
    let is_done = || {
        read_state(&*backend, |view| payments::open(view, None, 1))
            .expect("in-memory reads do not fail")
            .value
            .is_empty()
    };
    work_until(&backend, gateway.clone(), is_done).await;
    assert_eq!(gateway.refunds_requested.load(Ordering::Relaxed), 2_500);
}

/// A worker with a single call at a time.
fn worker(backend: &Arc<FakeBackend>, gateway: &Arc<FakeGateway>) -> Arc<PaymentWorker> {
    let gateways = Gateways::with_stripe(backend.clone(), gateway.clone());
    let limits = WorkerLimits { concurrent_calls: 1, backoff_max: Duration::from_millis(10) };
    PaymentWorker::new(backend.clone(), gateways, &limits)
}

#[tokio::test]
async fn each_payment_is_confirmed_before_the_next_one_is_created() {
    let (backend, gateway) = (shop_with_refunds(0), Arc::new(FakeGateway::default()));
    let (worker, orders) = (worker(&backend, &gateway), [1, 2].map(OrderId::from_u128));
    [1, 2].iter().for_each(|n| buy(&backend, *n));
    let other_call = worker.call_permits.acquire(None).await;
    let mut paying = pin!(join(worker.process_until_done(orders[0]), worker.process_until_done(orders[1])));
    assert_eq!(paying.as_mut().now_or_never(), None, "both wait for the other call");
    drop(other_call);
    paying.await;
    let expected = orders.map(|order| [format!("ld:{order}:create:1"), format!("ld:{order}:confirm:2")]);
    assert_eq!(*gateway.charge_keys.lock().unwrap(), expected.concat());
}

#[tokio::test]
async fn a_payment_that_has_begun_does_not_wait_for_new_ones() {
    let worker = worker(&shop_with_refunds(0), &Arc::new(FakeGateway::default()));
    let _charge = worker.wait_for_turn(Stage::Creating, None).await;
    assert!(worker.wait_for_turn(Stage::Creating, None).now_or_never().is_none());
    for stage in [Stage::Cancelling, Stage::Confirming, Stage::Unknown] {
        assert!(worker.wait_for_turn(stage, None).now_or_never().is_some(), "{stage:?}");
    }
}

#[tokio::test]
async fn a_poll_does_not_wait_for_charges() {
    let worker = worker(&shop_with_refunds(0), &Arc::new(FakeGateway::default()));
    let _charge = worker.wait_for_turn(Stage::Creating, None).await;
    assert!(worker.wait_for_turn(Stage::Charged, None).now_or_never().is_none());
    assert!(worker.wait_for_turn(Stage::RequiresAction, None).now_or_never().is_some());
}

#[tokio::test]
async fn a_payment_that_is_cancelled_while_it_waits_is_not_charged() {
    let (backend, gateway, order_id) = (shop_with_refunds(0), Arc::new(FakeGateway::default()), OrderId::from_u128(1));
    let worker = worker(&backend, &gateway);
    buy(&backend, 1);
    let created = Outcome::Created { intent_id: "pi_1".to_owned() };
    backend.execute(Command::Report(Report { order_id, attempt: 1, result: created }));
    let other_call = worker.resume_permits.acquire(None).await;
    let mut paying = pin!(worker.process_until_done(order_id));
    assert_eq!(paying.as_mut().now_or_never(), None, "it waits for the other call");
    backend.execute(Command::Cancel(Cancel { order_id, buyer_id: BUYER }));
    drop(other_call);
    paying.await;
    assert!(gateway.charge_keys.lock().unwrap().is_empty());
    assert_eq!(worker.read_payment(order_id).map(|payment| payment.stage), Some(Stage::Closed));
}

#[tokio::test]
async fn a_dispute_is_found_beside_a_payment_that_cannot_be_read() {
    let (backend, order_id) = (shop_with_refunds(0), OrderId::from_u128(1));
    pay(&backend, 1);
    let gateway = Arc::new(FakeGateway {
        order: Some(order_id).into(),
        dispute: Some(payments::Dispute::Open).into(),
        problems: vec!["pi_unreadable", "pi_1"],
        answers_refunds: true,
        ..FakeGateway::default()
    });
    let worker = worker(&backend, &gateway);
    reconcile_until(&worker, |payment| payment.dispute.is_some()).await;
}

/// Searches the gateway's events until the payment of order 1 is as wanted.
async fn reconcile_until(worker: &PaymentWorker, is_wanted: impl Fn(&Payment) -> bool) {
    let is_found = async {
        while !worker.read_payment(OrderId::from_u128(1)).is_some_and(|payment| is_wanted(&payment)) {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::select! {
        () = worker.run_reconciler() => {}
        () = is_found => {}
    }
}

#[tokio::test]
async fn a_late_win_is_found_without_a_webhook() {
    let (backend, order_id) = (shop_with_refunds(0), OrderId::from_u128(1));
    pay(&backend, 1);
    backend.execute(ReportDispute {
        order_id,
        from: None,
        to: payments::Dispute::Lost,
        amount: None,
        still_lost: None,
    });
    let gateway = Arc::new(FakeGateway {
        order: Some(order_id).into(),
        dispute: Some(payments::Dispute::Won).into(),
        problems: vec!["pi_1"],
        answers_refunds: true,
        ..FakeGateway::default()
    });
    let worker = worker(&backend, &gateway);

    reconcile_until(&worker, |payment| payment.dispute == Some(payments::Dispute::Won)).await;
    assert_eq!(worker.read_payment(order_id).unwrap().refunded(), 0);
}

#[tokio::test]
async fn a_refund_of_the_shop_that_was_cancelled_is_found_without_a_webhook_and_not_repeated() {
    for was_done in [false, true] {
        let (backend, order_id) = (shop_with_refunds(1), OrderId::from_u128(1));
        let gateway = Arc::new(FakeGateway {
            order: Some(order_id).into(),
            problems: vec!["pi_1"],
            answers_refunds: true,
            ..FakeGateway::default()
        });
        let worker = worker(&backend, &gateway);
        if was_done {
            worker.process_until_done(order_id).await;
        }

        gateway.refunds.lock().unwrap().push(crate::gateway::Refund {
            id: "re_1".to_owned(),
            number: Some(1),
            attempt: Some(1),
            amount: worker.read_payment(order_id).unwrap().charged(),
            created_at: None,
            state: crate::gateway::RefundState::Failed { code: payments::REFUND_CANCELLED.to_owned() },
        });
        if was_done {
            reconcile_until(&worker, |payment| payment.refunded() == 0).await;
        }
        worker.process_until_done(order_id).await;

        assert_eq!(gateway.refunds_requested.load(Ordering::Relaxed), usize::from(was_done));
        assert_eq!(worker.read_payment(order_id).unwrap().refund_requested(), 0);
    }
}

#[tokio::test]
async fn nothing_is_said_of_disputes_before_all_members_know_them() {
    let worker = worker(&shop_with_refunds(0), &Arc::default());
    let log = CapturedLog::start();
    assert_eq!(worker.run_reconciler().now_or_never(), None, "it tries again later");
    assert_eq!(log.text(), "");
}

#[tokio::test]
async fn a_payment_that_the_gateway_does_not_know_is_named_once_and_polled_rarely() {
    let log = CapturedLog::start();
    let (backend, order_id) = (shop_with_refunds(1), OrderId::from_u128(1));
    let worker = worker(&backend, &Arc::new(FakeGateway { is_other_account: true, ..FakeGateway::default() }));
    for _ in 0..2 {
        let due = Retry { kind: WorkKind::Refund, delay: Duration::ZERO, backoff: Backoff::new(worker.backoff_max) };
        let rest = worker.process(order_id, due).await.expect("the refund is still owed");
        assert!(rest.delay >= Duration::from_secs(3_600), "{:?}", rest.delay);
    }
    let named = format!("order_id={order_id} intent_id=\"pi_1\"");
    assert_eq!(log.text().matches(&named).count(), 1, "{}", log.text());
    assert!(worker.not_found().contains(&order_id));
}

#[test]
fn a_refund_waits_since_it_was_requested_unless_a_bank_decides() {
    let backend = shop_with_refunds(0);
    let order_id = OrderId::from_u128(1);
    let since = || {
        let payment = read_state(&*backend, |view| payments::get(view, order_id)).unwrap().value.unwrap();
        waits_since(&payment)
    };
    pay(&backend, 1);
    backend.advance(30 * 86_400_000);
    request_refund(&backend, 1);
    assert_eq!(since(), Some(backend.now()));
    let requested_at = backend.now();
    for (from, to, expected) in [
        (None, payments::Dispute::Open, None),
        // The rest is still owed.
        (Some(payments::Dispute::Open), payments::Dispute::Lost, Some(requested_at)),
    ] {
        backend.execute(Command::ReportDispute(ReportDispute {
            order_id,
            from,
            to,
            amount: Some(1),
            still_lost: None,
        }));
        assert_eq!(since(), expected, "{to:?}");
    }
}

#[tokio::test]
async fn the_gateway_refunds_what_a_bank_has_left_of_the_charge() {
    let (backend, order_id) = (shop_with_refunds(1), OrderId::from_u128(1));
    let dispute =
        ReportDispute { order_id, from: None, to: payments::Dispute::Lost, amount: Some(1_000), still_lost: None };
    backend.execute(Command::ReportDispute(dispute));
    let gateway = Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() });
    let worker = worker(&backend, &gateway);
    worker.process_until_done(order_id).await;
    assert_eq!(gateway.refunds_requested.load(Ordering::Relaxed), 1);
    let payment = worker.read_payment(order_id).unwrap();
    let refunds: Vec<_> = payment.refunds.iter().map(|refund| (refund.amount, refund.is_by_bank())).collect();
    assert_eq!(refunds, [(payment.charged() - 1_000, false), (1_000, true)]);
    assert_eq!(payment.refunded(), payment.charged());
}

#[tokio::test]
async fn a_test_key_charges_nothing_in_a_shop_that_takes_real_money() {
    let (backend, gateway) = (shop_with_refunds(0), Arc::new(FakeGateway::default()));
    backend.execute(members::Command::Register(members::Register { node_id: 1, incarnation: [1; 16], secret: None }));
    let gateways = Gateways::with_stripe(backend.clone(), gateway.clone());
    let limits = WorkerLimits { concurrent_calls: 1, backoff_max: Duration::from_millis(10) };
    let worker =
        PaymentWorker::new(backend.clone(), Gateways { key_mode: GatewayMode::StripeTest, ..gateways }, &limits);
    buy(&backend, 1);
    for (mode, calls) in [(GatewayMode::StripeLive, 0), (GatewayMode::StripeTest, 2)] {
        let source = payments::SettingSource::Named;
        backend.execute(Command::ReportGateway(payments::ReportGateway { node_id: 1, mode, source }));
        let due = Retry { kind: WorkKind::Charge, delay: Duration::ZERO, backoff: Backoff::new(worker.backoff_max) };
        worker.process(OrderId::from_u128(1), due).await;
        assert_eq!(gateway.charge_keys.lock().unwrap().len(), calls, "{mode:?}");
    }
}

/// Processes the first order once, and returns its delay.
async fn poll_refund(worker: &PaymentWorker) -> Option<Duration> {
    let due = Retry { kind: WorkKind::Refund, delay: Duration::ZERO, backoff: Backoff::new(worker.backoff_max) };
    worker.process(OrderId::from_u128(1), due).await.map(|retry| retry.delay)
}

#[tokio::test]
async fn a_refund_without_an_answer_is_polled_when_its_day_is_over_and_given_up() {
    let backend = shop_with_refunds(1);
    let worker = worker(&backend, &Arc::new(FakeGateway { is_other_account: true, ..FakeGateway::default() }));
    let payment = || worker.read_payment(OrderId::from_u128(1)).unwrap();
    assert!(poll_refund(&worker).await.is_some());
    assert!(!worker.must_hurry(&payment()));

    backend.advance(livedrop_domain::DAY_MS);
    assert!(worker.must_hurry(&payment()));
    assert!(!worker.must_hurry(&payment()), "once is enough");
    assert_eq!(poll_refund(&worker).await, None);
    assert_eq!(payment().undeliverable(), payment().charged());
}

#[tokio::test]
async fn a_pending_refund_is_read_hourly_in_the_end_and_never_given_up() {
    let backend = shop_with_refunds(1);
    let pending = crate::gateway::Refund {
        id: "re_1".to_owned(),
        number: Some(1),
        attempt: Some(1),
        amount: u64::from(u32::MAX),
        created_at: None,
        state: crate::gateway::RefundState::Pending,
    };
    let gateway = FakeGateway { answers_refunds: true, refunds: vec![pending].into(), ..FakeGateway::default() };
    let worker = worker(&backend, &Arc::new(gateway));

    let mut delay = Duration::ZERO;
    let mut versions = BTreeSet::new();
    for _ in 0..120 {
        backend.advance(delay.as_millis() as u64);
        delay = poll_refund(&worker).await.expect("it is still pending");
        versions.insert(worker.read_payment(OrderId::from_u128(1)).unwrap().version);
    }
    assert_eq!(delay, Duration::from_secs(3_600));
    assert_eq!(versions.len(), 2, "the log has the start of the wait, and the end of its first day");
}
