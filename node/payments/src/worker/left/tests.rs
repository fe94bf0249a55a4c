//! The worker and the sandbox's bank, without any webhook.

use std::sync::Arc;

use livedrop_domain::books::payments::{Method, Methods, Pay, PayAnotherWay, PaymentTerms};
use livedrop_domain::books::sandbox::{self, Decide, IntentId};
use livedrop_domain::machine::state_machine::testing;
use livedrop_domain::selling::drops::{self, DropOptions, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder, Status};
use livedrop_domain::{AccountId, DAY_MS};
use livedrop_fakes::FakeBackend;
use livedrop_proto::rest::payments::ChargeFinding;

use super::*;
use crate::Gateways;
use crate::audit::{self, ListedCharge};
use crate::testing::FakeGateway;
use crate::worker::WorkerLimits;

const ORDER: OrderId = OrderId::from_u128(1);
const BUYER: AccountId = AccountId::from_u128(2);

struct Shop {
    backend: Arc<FakeBackend>,
    worker: Arc<PaymentWorker>,
}

impl Shop {
    fn offering(methods: Methods) -> Shop {
        let backend = Arc::new(FakeBackend::at(Timestamp(1_795_000_000_000)));
        backend.add_product();
        let sale = Schedule { options: DropOptions::default().payment_methods(Some(methods)), ..testing::drop(1) };
        let drop_id = sale.drop_id;
        backend.execute(drops::Command::Schedule(sale));
        backend.execute(PlaceOrder {
            order_id: ORDER,
            buyer_id: BUYER,
            drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        });

        let gateways = Gateways::with_stripe(backend.clone(), Arc::new(FakeGateway::default()));
        let limits = WorkerLimits { concurrent_calls: 8, backoff_max: Duration::from_millis(10) };
        Shop { worker: PaymentWorker::new(backend.clone(), gateways, &limits), backend }
    }

    async fn pay(&self, method: &str) -> Payment {
        self.pay_in_form(method, None).await
    }

    async fn pay_in_form(&self, method: &str, listed: Option<Methods>) -> Payment {
        let terms = PaymentTerms { method: method.to_owned(), listed, ..testing::payment_terms() };
        self.backend.execute(Pay { order_id: ORDER, buyer_id: BUYER, terms });
        self.worker.process_until_waiting(ORDER).await;
        self.worker.read_payment(ORDER).unwrap()
    }

    async fn send_to_bank(&self) -> IntentId {
        self.pay("pm_bank_ideal").await.intent_id.unwrap().parse().unwrap()
    }

    fn status(&self) -> Status {
        self.worker.read(|view| orders::get(view, ORDER)).unwrap().status
    }

    fn intent(&self, id: IntentId) -> sandbox::Intent {
        self.worker.read(|view| sandbox::get(view, id)).unwrap()
    }

    fn audit(&self, id: IntentId) -> Option<ChargeFinding> {
        let intent = self.intent(id);
        let charge = ListedCharge {
            intent_id: id.to_string(),
            created_at: intent.created_at,
            order_id: Some(ORDER),
            drop_id: None,
            items: None,
            charged: intent.amount,
            refunded: intent.refunded(),
        };
        self.worker.read(|view| audit::compare(view, None, &charge).map(Some))
    }
}

#[tokio::test]
async fn a_buyer_gives_up_at_the_bank_and_then_approves() {
    let shop = Shop::offering(Methods::ALL);
    for (approves, status) in [(false, Status::Reserved), (true, Status::Confirmed)] {
        let id = shop.send_to_bank().await;
        shop.backend.execute(Decide { id, approves });
        redirect::catch_up(&*shop.backend, &shop.worker.gateways, ORDER, &id.to_string()).await;
        assert_eq!(shop.worker.read_payment(ORDER).unwrap().action(), None);

        shop.worker.process_until_done(ORDER).await;
        assert_eq!(shop.status(), status);
    }
}

#[tokio::test]
async fn a_method_that_is_not_offered_reaches_no_bank() {
    for methods in [Methods::CARDS, Methods::ALL] {
        let shop = Shop::offering(methods);
        let payment = shop.pay("pm_bank_swish").await;
        assert_eq!(payment.decline_code.as_deref(), Some(payments::METHOD_NOT_OFFERED));
        assert_eq!(shop.status(), Status::Reserved);
        assert!(shop.worker.read(sandbox::all_intents).is_empty());
    }
}

#[tokio::test]
async fn polls_find_and_refund_an_approval_after_a_payment_by_card() {
    let shop = Shop::offering(Methods::ALL);
    let id = shop.send_to_bank().await;
    shop.backend.execute(PayAnotherWay { order_id: ORDER, buyer_id: BUYER });
    shop.worker.process_until_done(ORDER).await;
    let by_card = shop.pay("pm_card_ok").await;
    let mut visits = HashMap::new();
    shop.worker.visit_watched(&mut visits).await;

    shop.backend.execute(Decide { id, approves: true });
    assert_eq!(shop.audit(id), Some(ChargeFinding::NotRecorded));
    for _ in 0..3 {
        shop.backend.advance(DELAY_MIN_MS);
        shop.worker.visit_watched(&mut visits).await;
    }

    assert_eq!((shop.intent(id).refunds.len(), shop.intent(id).refunded()), (1, by_card.charged()));
    assert_eq!((shop.status(), shop.audit(id)), (Status::Confirmed, Some(ChargeFinding::Recorded)));
    assert!(visits.is_empty());
}

#[tokio::test]
async fn a_leader_that_was_down_for_days_asks_once_more() {
    for (approves, status) in [(true, Status::Refunded), (false, Status::Expired)] {
        let shop = Shop::offering(Methods::ALL);
        let id = shop.send_to_bank().await;
        shop.backend.advance(payments::REDIRECT_MS);
        shop.worker.process_until_done(ORDER).await;
        shop.backend.execute(Decide { id, approves });

        shop.backend.advance(3 * DAY_MS);
        shop.worker.check_left(ORDER).await;
        shop.worker.process_until_done(ORDER).await;
        assert_eq!((shop.status(), shop.intent(id).refunded()), (status, shop.intent(id).charged()));
        assert!(!shop.worker.read_payment(ORDER).unwrap().is_watched());
    }
}

#[test]
fn a_cancelled_redirect_costs_few_reads() {
    let wait = Wait { since: Timestamp(0), owes_refund: false };
    let mut visit = Visit { at: Timestamp(0), wait };
    let mut reads = 1;
    for now in (0..2 * DAY_MS).step_by(1_000).map(Timestamp) {
        if !visit.is_recent(wait, now) {
            visit.at = now;
            reads += 1;
        }
    }
    assert!((25..=35).contains(&reads), "{reads}");
}

#[tokio::test]
async fn the_intent_lists_what_the_form_had_and_that_allows_no_other_method() {
    let ideal = Methods::from_iter([Method::Ideal]);
    for (offered, in_form, method, listed, status) in [
        (Methods::ALL, None, "pm_card_ok", Methods::CARDS, Status::Confirmed),
        (Methods::ALL, None, "pm_bank_ideal", ideal, Status::Paying),
        (Methods::ALL, Some(ideal), "pm_card_ok", ideal, Status::Confirmed),
        (Methods::CARDS, Some(ideal), "pm_card_ok", ideal, Status::Confirmed),
        (Methods::CARDS, Some(ideal), "pm_bank_ideal", ideal, Status::Reserved),
    ] {
        let shop = Shop::offering(offered);
        let payment = shop.pay_in_form(method, in_form).await;
        assert_eq!((steps::charge(&payment).methods, shop.status()), (listed, status), "{method} of {offered:?}");
    }
}

#[tokio::test]
async fn a_return_from_an_earlier_bank_page_finds_its_late_approval_at_once() {
    let shop = Shop::offering(Methods::ALL);
    let first = shop.send_to_bank().await;
    for _ in 0..2 {
        shop.backend.execute(PayAnotherWay { order_id: ORDER, buyer_id: BUYER });
        shop.worker.process_until_done(ORDER).await;
        shop.send_to_bank().await;
    }

    shop.backend.execute(Decide { id: first, approves: true });
    redirect::catch_up(&*shop.backend, &shop.worker.gateways, ORDER, &first.to_string()).await;
    assert_eq!(shop.worker.read_payment(ORDER).unwrap().late_charges().count(), 1);
    assert_eq!(shop.status(), Status::Paying);
}
