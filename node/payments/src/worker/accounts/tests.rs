use std::sync::Arc;

use livedrop_domain::books::connect::{BeginOnboarding, Mode, RecordAccount, ReportStatus, SellerTerms};
use livedrop_domain::books::payments::{self, PaymentTerms, PlaceAndPay, RequestRefund};
use livedrop_domain::books::sandbox;
use livedrop_domain::selling::orders;
use livedrop_domain::{AccountId, DropId, HOUR_MS, OrderId, Timestamp};
use livedrop_fakes::{CREATOR, FakeBackend};

use super::*;
use crate::Gateways;
use crate::testing::FakeGateway;
use crate::worker::WorkerLimits;

const NOW: Timestamp = Timestamp(1_795_000_000_000);
const ACCOUNT: &str = "acct_1";

/// A drop on an account that is recorded as active, and that the gateway has suspended without an event.
fn shop(starts_at: Option<Timestamp>) -> (Arc<FakeBackend>, Arc<PaymentWorker>) {
    let backend = Arc::new(FakeBackend::at(NOW));
    backend.add_product();
    let (mode, account_id) = (Mode::Sandbox, || ACCOUNT.to_owned());
    backend.execute(BeginOnboarding { creator_id: CREATOR, mode, country: "DE".parse().unwrap(), parameters: 0 });
    backend.execute(RecordAccount { creator_id: CREATOR, attempt: 1, account_id: account_id() });
    backend.execute(ReportStatus { account_id: account_id(), checks: 0, status: Status::Active, wallet_domain: None });
    let seller_terms = Some(Box::new(SellerTerms { direct: Some(mode), ..SellerTerms::default() }));
    backend.execute(drops::Schedule { starts_at, seller_terms, ..livedrop_fakes::drop(1) });
    backend.execute(sandbox::SetAccountStatus { account_id: account_id(), status: Status::Restricted });
    let gateways = Gateways::with_stripe(backend.clone(), Arc::new(FakeGateway::default()));
    let limits = WorkerLimits { concurrent_calls: 1, backoff_max: Duration::from_millis(1) };
    (backend.clone(), PaymentWorker::new(backend, gateways, &limits))
}

fn account(worker: &PaymentWorker) -> Account {
    worker.read(|view| connect::account(view, ACCOUNT)).unwrap()
}

#[tokio::test]
async fn an_account_is_read_daily() {
    let (backend, worker) = shop(None);
    for (hours, status) in [(23, Status::Active), (1, Status::Restricted)] {
        backend.advance(hours * HOUR_MS);
        worker.check_due_accounts().await;
        assert_eq!(account(&worker).status, status);
    }
    assert_eq!(worker.read(|view| drops::get(view, DropId::from_u128(1))).unwrap().phase, drops::Phase::Paused);
}

#[tokio::test]
async fn an_account_is_read_shortly_before_its_drop_opens() {
    let (backend, worker) = shop(Some(NOW.after_ms(HOUR_MS)));
    for (minutes, status) in [(50, Status::Active), (9, Status::Restricted)] {
        backend.advance(minutes * 60_000);
        worker.check_before_openings().await;
        assert_eq!(account(&worker).status, status);
    }
}

/// Sells a unit and requests its refund.
fn refunding(backend: &FakeBackend) -> OrderId {
    let (order_id, buyer_id, drop_id) = (OrderId::from_u128(1), AccountId::from_u128(2), DropId::from_u128(1));
    let place =
        orders::PlaceOrder { order_id, buyer_id, drop_id, sku: None, quantity: 1, sources: None, metadata: None };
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
    backend.execute(PlaceAndPay { place, terms });
    for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".to_owned() }), (2, Outcome::Succeeded)] {
        backend.execute(Report { order_id, attempt, result });
    }
    let requested_by = CREATOR;
    backend.execute(RequestRefund {
        order_id,
        requested_by,
        is_operator: false,
        amount: None,
        restock: false,
        units: None,
    });
    order_id
}

#[tokio::test]
async fn a_refund_is_given_up_as_soon_as_its_account_is_disconnected() {
    let (backend, worker) = shop(None);
    let order_id = refunding(&backend);
    let payment = || worker.read_payment(order_id).unwrap();
    worker.report_stall(&payment(), payments::Obstacle::NoAnswer).await;
    assert_eq!(payment().undeliverable(), 0, "the shop's key may only lack a permission");

    let checks = account(&worker).checks;
    let status = Status::Disconnected;
    backend.execute(ReportStatus { account_id: ACCOUNT.to_owned(), checks, status, wallet_domain: None });
    assert!(worker.must_hurry(&payment()));
    worker.report_stall(&payment(), payments::Obstacle::NoAnswer).await;
    assert_eq!(payment().undeliverable(), payment().charged());
}

#[tokio::test]
async fn a_pending_refund_is_polled_ever_more_rarely_and_its_creator_is_told() {
    let (backend, worker) = shop(None);
    let payment = worker.read_payment(refunding(&backend)).unwrap();
    for (later_hours, delay_hours) in [(0, 0), (4, 1), (44, 6)] {
        backend.advance(later_hours * HOUR_MS);
        let delay = worker.after_direct_step(&payment, &Step::RefundPending).await;
        assert_eq!(delay, Some(Duration::from_millis(delay_hours * HOUR_MS)));
        assert_eq!(account(&worker).reminded_at, Some(NOW));
    }
}
