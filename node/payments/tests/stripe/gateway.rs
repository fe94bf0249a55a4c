//! Checks that the fake Stripe server behaves like Stripe, using the production client.

use std::time::Duration;

use axum::http::StatusCode;
use axum::response::IntoResponse;
use livedrop_domain::books::payments::Dispute;
use livedrop_domain::{Money, Timestamp};
use livedrop_harness::gateway::fault_plan::{Fault, Operation};
use livedrop_harness::gateway::ledger::{MovementKind, Sum};
use livedrop_harness::gateway::webhooks::{DeliveryBehavior, WebhookTargets};
use livedrop_harness::gateway::{Connectivity, Gateway as Double};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::payments::OrderReport;
use livedrop_jepsen::checker::{Verdict, charged_once};
use livedrop_payments::gateway::{
    self, Charge, Gateway, GatewayError, Intent, IntentState, RefundRequest, RefundState,
};
use livedrop_payments::signature::{SignatureError, StripeEvent};
use livedrop_payments::stripe::{Settings, Stripe};

use super::{ORDER, WEBHOOK_SECRET, charge, create, received_events};
use livedrop_fakes::stub_server::StubServer;

const SOON: Duration = Duration::from_secs(20);

fn ask(number: u32, amount: u64) -> RefundRequest {
    RefundRequest { order_id: ORDER, number, attempt: 1, charged: charge("").amount, amount, returns_fee: false }
}

fn client(gateway: &Double, deadline: Duration) -> Stripe {
    let mut settings = Settings::new(gateway.url(), "sk_test_of_this_test");
    settings.deadline = deadline;
    Stripe::new(settings).unwrap()
}

async fn both() -> (Double, Stripe) {
    let gateway = Double::start().await.unwrap();
    let stripe = client(&gateway, Duration::from_secs(5));
    (gateway, stripe)
}

fn refused(code: &str) -> GatewayError {
    GatewayError::Refused { code: code.to_owned() }
}

#[tokio::test]
async fn an_idempotency_key_creates_one_object() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    assert_eq!(create(&stripe, &card).await, id);
    for _ in 0..3 {
        assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, IntentState::Succeeded);
        assert_eq!(stripe.refund("refund", &id, &ask(1, 500)).await.unwrap().state, RefundState::Done);
    }
    let ledger = gateway.ledger();
    assert_eq!((ledger.total(MovementKind::Charge), ledger.total(MovementKind::Refund)), (4_999, 500));
    assert_eq!(gateway.statuses(&ORDER.to_string()), ["succeeded"]);
    assert_eq!(gateway.calls_without_key(), 0);
}

#[tokio::test]
async fn another_key_does_not_confirm_a_second_time() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    for key in ["confirm-1", "confirm-2"] {
        assert_eq!(stripe.confirm(key, &id, &card).await.unwrap().state, IntentState::Succeeded);
    }
    assert_eq!(stripe.cancel("cancel", &id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Succeeded);
    assert_eq!(gateway.ledger().movements.len(), 1);
}

#[tokio::test]
async fn a_key_belongs_to_its_parameters_and_its_endpoint() {
    let (gateway, stripe) = both().await;
    let id = create(&stripe, &charge("pm_card_visa")).await;
    let other = charge("pm_card_mastercard");
    assert!(matches!(stripe.create("create", &other).await, Err(GatewayError::KeySpent(_))));
    assert_eq!(stripe.refund("create", &id, &ask(1, 1)).await, Err(refused("idempotency_key_reused")));
    assert!(gateway.ledger().movements.is_empty());
}

#[tokio::test]
async fn a_lost_response_is_recovered_by_retrieval() {
    let gateway = Double::start().await.unwrap();
    let stripe = client(&gateway, Duration::from_secs(1));
    let card = charge("pm_card_visa");
    gateway.plan(|plan| plan.next(Operation::Create, Fault::TimeoutAfter));
    assert!(matches!(stripe.create("create", &card).await, Err(GatewayError::Unknown(_))));
    let id = create(&stripe, &card).await;
    assert_eq!(gateway.statuses(&ORDER.to_string()).len(), 1, "the idempotency key returned the existing payment");
    gateway.plan(|plan| plan.next(Operation::Confirm, Fault::TimeoutAfter));
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::Unknown(_))));
    assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Succeeded);
    assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, IntentState::Succeeded);
    gateway.plan(|plan| plan.next(Operation::Refund, Fault::TimeoutAfter));
    assert!(matches!(stripe.refund("refund", &id, &ask(2, 500)).await, Err(GatewayError::Unknown(_))));
    assert_eq!(stripe.refunds(&id, card.amount).await.unwrap()[0].number, Some(2));
    assert_eq!(gateway.ledger().movements.len(), 2);
}

#[tokio::test]
async fn a_failure_after_the_effect_is_replayed_for_its_key() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    gateway.plan(|plan| plan.next(Operation::Confirm, Fault::ErrorAfter(500)));
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::Unknown(_))));
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::KeySpent(_))));
    assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Succeeded);
}

#[tokio::test]
async fn a_failure_before_the_effect_is_replayed_for_its_key_only() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    gateway.plan(|plan| plan.next(Operation::Confirm, Fault::ErrorBefore(503)));
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::Unknown(_))));
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::KeySpent(_))));
    assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, IntentState::NotConfirmed);
    assert_eq!(stripe.confirm("confirm-2", &id, &card).await.unwrap().state, IntentState::Succeeded);
}

#[tokio::test]
async fn two_calls_with_one_key_at_one_time_charge_once() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    gateway.plan(|plan| plan.next(Operation::Confirm, Fault::Slow(Duration::from_millis(300))));
    let (one, two) = tokio::join!(stripe.confirm("confirm", &id, &card), stripe.confirm("confirm", &id, &card));
    let succeeded =
        |seen: &Result<Intent, GatewayError>| matches!(seen, Ok(Intent { state: IntentState::Succeeded, .. }));
    assert!(succeeded(&one) != succeeded(&two), "one is rejected because the key is in use: {one:?} {two:?}");
    assert!(matches!((&one, &two), (Err(GatewayError::Unknown(_)), _) | (_, Err(GatewayError::Unknown(_)))));
    assert_eq!(gateway.ledger().movements.len(), 1);
}

#[tokio::test]
async fn abandoned_calls_are_completed() {
    let gateway = Double::start().await.unwrap();
    let card = charge("pm_card_visa");
    let id = create(&client(&gateway, Duration::from_secs(5)), &card).await;
    gateway.plan(|plan| plan.next(Operation::Confirm, Fault::Slow(Duration::from_millis(300))));
    let impatient = client(&gateway, Duration::from_millis(100));
    assert!(matches!(impatient.confirm("confirm", &id, &card).await, Err(GatewayError::Unknown(_))));
    wait::until("the charge", SOON, async || match gateway.ledger().movements.len() {
        1 => Ok(()),
        count => anyhow::bail!("{count} movements"),
    })
    .await
    .unwrap();
}

#[tokio::test]
async fn the_gateway_keeps_its_state_across_restarts() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    gateway.set_connectivity(Connectivity::Refusing).await;
    assert!(matches!(
        stripe.confirm("confirm", &id, &card).await,
        Err(GatewayError::Unavailable(_) | GatewayError::Unknown(_))
    ));
    // The client knows by now that its old connection is closed, so this is a new one.
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::Unavailable(_))));
    gateway.set_connectivity(Connectivity::Closing).await;
    assert!(stripe.confirm("confirm", &id, &card).await.is_err());
    gateway.set_connectivity(Connectivity::Up).await;
    assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, IntentState::Succeeded);
    assert_eq!(gateway.ledger().movements.len(), 1);
}

#[tokio::test]
async fn declined_payments_can_be_cancelled() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa_chargeDeclinedInsufficientFunds");
    let id = create(&stripe, &card).await;
    let declined = IntentState::Declined { code: "insufficient_funds".to_owned() };
    assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, declined);
    assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, declined);
    assert_eq!(stripe.cancel("cancel", &id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Canceled);
    assert_eq!(stripe.cancel("cancel-2", &id, &charge("pm_card_visa")).await.unwrap().state, IntentState::Canceled);
    assert!(gateway.ledger().movements.is_empty());
}

#[tokio::test]
async fn a_buyer_authenticates_or_fails_to() {
    for (success, state) in [
        (true, IntentState::Succeeded),
        (false, IntentState::Declined { code: "payment_intent_authentication_failure".to_owned() }),
    ] {
        let gateway = Double::start().await.unwrap();
        let mut settings = Settings::new(gateway.url(), "sk_test_of_this_test");
        settings.return_url = Some("https://shop.example/back".to_owned());
        let stripe = Stripe::new(settings).unwrap();
        let card = charge("pm_card_authenticationRequired");
        let id = create(&stripe, &card).await;
        let url = format!("https://bank.example/3ds/{id}");
        assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, IntentState::ActionRequired { url });
        gateway.authenticate(&id, success).unwrap();
        assert_eq!(stripe.retrieve(&id, &charge("pm_card_visa")).await.unwrap().state, state);
        assert!(gateway.authenticate(&id, true).is_err());
    }
}

#[tokio::test]
async fn a_card_token_is_charged_once() {
    let gateway = Double::start().await.unwrap();
    let stripe = client(&gateway, Duration::from_secs(1));
    let card = charge(&gateway.confirmation_token("4242424242424242").unwrap());
    let id = create(&stripe, &card).await;
    gateway.plan(|plan| plan.next(Operation::Confirm, Fault::TimeoutAfter));
    assert!(matches!(stripe.confirm("confirm", &id, &card).await, Err(GatewayError::Unknown(_))));
    assert_eq!(stripe.retrieve(&id, &card).await.unwrap().state, IntentState::Succeeded);
    let second = stripe.create("create-2", &card).await.unwrap().id;
    assert_eq!(stripe.confirm("confirm-2", &second, &card).await, Err(refused("token_already_used")));
    assert_eq!(gateway.ledger().movements.len(), 1);
}

#[tokio::test]
async fn the_card_of_a_token_is_declined_or_asks_the_bank_in_the_browser() {
    let (gateway, stripe) = both().await;
    let declined = charge(&gateway.confirmation_token("4000000000000002").unwrap());
    let id = create(&stripe, &declined).await;
    let state = stripe.confirm("confirm", &id, &declined).await.unwrap().state;
    assert_eq!(state, IntentState::Declined { code: "card_declined".to_owned() });
    let asks = charge(&gateway.confirmation_token("4000002500003155").unwrap());
    let id = stripe.create("create-2", &asks).await.unwrap().id;
    let state = stripe.confirm("confirm-2", &id, &asks).await.unwrap().state;
    let IntentState::ActionRequired { url: client_secret } = state else { panic!("{state:?}") };
    assert!(client_secret.starts_with(&format!("{id}_secret_")), "{client_secret}");
    gateway.authenticate(&id, true).unwrap();
    assert_eq!(stripe.retrieve(&id, &asks).await.unwrap().state, IntentState::Succeeded);
}

#[tokio::test]
async fn refunds_never_exceed_the_charge() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    assert!(matches!(stripe.refund("early", &id, &ask(1, 1)).await, Err(GatewayError::Refused { .. })));
    stripe.confirm("confirm", &id, &card).await.unwrap();
    for number in 1..=4 {
        stripe.refund(&format!("refund-{number}"), &id, &ask(number, 1_000)).await.unwrap();
    }
    assert!(matches!(stripe.refund("refund-5", &id, &ask(5, 1_000)).await, Err(GatewayError::Refused { .. })));
    stripe.refund("refund-6", &id, &ask(6, 999)).await.unwrap();
    assert_eq!(stripe.refund("refund-7", &id, &ask(7, 1)).await, Err(refused("charge_already_refunded")));
    let numbers: Vec<_> =
        stripe.refunds(&id, card.amount).await.unwrap().into_iter().filter_map(|refund| refund.number).collect();
    assert_eq!(numbers, [6, 4, 3, 2, 1]);
    let seen = |status: &str, refunded| {
        let (order_id, status) = (ORDER.to_string(), status.to_owned());
        [OrderReport { order_id, status, amount: 4_999, refunded }]
    };
    assert_eq!(charged_once::check(&gateway.ledger(), &seen("refunded", 4_999)), Verdict::Holds { examined: 1 });
    let forged = charged_once::check(&gateway.ledger(), &seen("confirmed", 0));
    assert!(matches!(forged, Verdict::Broken { .. }), "{forged}");
}

#[tokio::test]
async fn a_refund_that_fails_later_can_be_retried() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    stripe.confirm("confirm", &id, &card).await.unwrap();
    let done = stripe.refund("refund-1", &id, &ask(1, 4_999)).await.unwrap();
    gateway.fail_refund(&done.id).unwrap();
    let listed = stripe.refunds(&id, card.amount).await.unwrap();
    assert_eq!(listed[0].state, RefundState::Failed { code: "unknown".to_owned() });
    let ask = RefundRequest { attempt: 2, ..ask(1, 4_999) };
    assert_eq!(stripe.refund("refund-2", &id, &ask).await.unwrap().state, RefundState::Done);
    let seen =
        OrderReport { order_id: ORDER.to_string(), status: "refunded".to_owned(), amount: 4_999, refunded: 4_999 };
    assert_eq!(charged_once::check(&gateway.ledger(), &[seen]), Verdict::Holds { examined: 1 });
}

#[tokio::test]
async fn a_disputed_charge_is_not_refunded_and_the_bank_decides_who_has_the_money() {
    for (is_won, decided, went_back) in [(true, Dispute::Won, 500), (false, Dispute::Lost, 4_999)] {
        let (gateway, stripe) = both().await;
        let (card, order) = (charge("pm_card_visa"), ORDER.to_string());
        let disputed =
            |state| Some(gateway::Dispute { state, amount: Some(4_999), earlier_won: 0, earlier_not_won: 0 });
        let id = create(&stripe, &card).await;
        assert!(gateway.open_dispute(&order).is_err(), "nothing was charged");
        stripe.confirm("confirm", &id, &card).await.unwrap();
        gateway.open_dispute(&order).unwrap();
        assert_eq!(stripe.dispute(&id, card.amount).await.unwrap(), disputed(Dispute::Open));
        let changed = gateway::ChangedIntent { id: id.clone(), order_id: None, is_only_refunded: false };
        assert_eq!(stripe.changed_intents(Timestamp(0)).await.unwrap(), [changed]);
        assert_eq!(stripe.refund("refund-1", &id, &ask(1, 500)).await, Err(refused("charge_disputed")));
        gateway.close_dispute(&order, is_won).unwrap();
        assert_eq!(stripe.dispute(&id, card.amount).await.unwrap(), disputed(decided));
        assert_eq!(stripe.refund("refund-2", &id, &ask(1, 500)).await.is_ok(), is_won);
        assert_eq!(gateway.ledger().sums()["eur"], Sum { charged: 4_999, refunded: went_back });
    }
}

#[tokio::test]
async fn a_prevented_dispute_is_lost_if_it_was_resolved_and_won_if_it_was_blocked() {
    for (is_resolved, state) in [(true, Dispute::Lost), (false, Dispute::Won)] {
        let (gateway, stripe) = both().await;
        let card = charge("pm_card_visa");
        let id = create(&stripe, &card).await;
        stripe.confirm("confirm", &id, &card).await.unwrap();
        gateway.prevent_dispute(&ORDER.to_string(), is_resolved).unwrap();
        assert_eq!(
            stripe.dispute(&id, card.amount).await.unwrap(),
            Some(gateway::Dispute { state, amount: Some(4_999), earlier_won: 0, earlier_not_won: 0 })
        );
    }
}

#[tokio::test]
async fn refunds_and_their_failures_are_found_by_the_events_of_the_pinned_version() {
    let (gateway, stripe) = both().await;
    let (card, order) = (charge("pm_card_visa"), ORDER.to_string());
    let id = create(&stripe, &card).await;
    stripe.confirm("confirm", &id, &card).await.unwrap();
    let changed =
        |is_only_refunded| [gateway::ChangedIntent { id: id.clone(), order_id: Some(ORDER), is_only_refunded }];
    gateway.refund_in_dashboard(&order, Some(500)).unwrap();
    assert_eq!(stripe.changed_intents(Timestamp(0)).await.unwrap(), changed(true));
    gateway.fail_refund(&gateway.refunds_of(&order)[0]).unwrap();
    assert_eq!(stripe.changed_intents(Timestamp(0)).await.unwrap(), changed(false));
}

#[tokio::test]
async fn calls_beyond_the_limit_are_throttled_before_they_are_looked_at() {
    let (gateway, stripe) = both().await;
    gateway.limit(0);
    assert!(matches!(stripe.create("create", &charge("pm_card_visa")).await, Err(GatewayError::Unavailable(_))));
    assert_eq!((gateway.throttled(), gateway.statuses(&ORDER.to_string()).len()), (1, 0));
}

#[tokio::test]
async fn amounts_are_taken_in_the_parts_that_a_currency_is_charged_in() {
    let (gateway, stripe) = both().await;
    for (amount, currency, is_taken) in
        [(18_600, "KWD", true), (18_605, "KWD", false), (5_001, "ISK", true), (1_749_999, "HUF", true)]
    {
        let price = Money { amount, currency: currency.parse().unwrap() };
        let changed = Charge { amount: price, ..charge("pm_card_visa") };
        let created = stripe.create(&format!("{currency}-{amount}"), &changed).await;
        assert_eq!(created.is_ok(), is_taken, "{amount} {currency}: {created:?}");
    }
    assert_eq!(gateway.statuses(&ORDER.to_string()).len(), 3);
}

/// The webhooks of a payment that is created and confirmed, with one kind of misbehaviour.
async fn receive_with(behavior: DeliveryBehavior) -> (String, Vec<Result<Option<StripeEvent>, SignatureError>>) {
    let (gateway, stripe) = both().await;
    let receiver = StubServer::start([], Some(|| StatusCode::OK.into_response())).await;
    gateway.send_webhooks_to(WebhookTargets {
        urls: vec![receiver.url.clone()],
        secret: WEBHOOK_SECRET.to_owned(),
        behaviors: vec![behavior],
        seed: SeededRng::new(1),
    });
    let card = charge("pm_card_visa");
    let id = create(&stripe, &card).await;
    stripe.confirm("confirm", &id, &card).await.unwrap();
    wait::until("the webhooks", SOON, async || match gateway.pending_webhooks() {
        0 => Ok(()),
        count => anyhow::bail!("{count} are on their way"),
    })
    .await
    .unwrap();
    let events = received_events(&receiver);
    assert_eq!(events.len(), gateway.deliveries().len());
    (id, events)
}

fn kinds(events: &[Result<Option<StripeEvent>, SignatureError>]) -> Vec<&str> {
    events.iter().map(|event| event.as_ref().unwrap().as_ref().unwrap().kind.as_str()).collect()
}

#[tokio::test]
async fn webhooks_name_event_and_payment() {
    let (id, events) = receive_with(DeliveryBehavior::Normal).await;
    let mut all = kinds(&events);
    all.sort_unstable();
    assert_eq!(all, ["payment_intent.created", "payment_intent.succeeded"]);
    let event = events[0].as_ref().unwrap().as_ref().unwrap();
    assert_eq!((event.object_id.as_str(), event.order_id), (id.as_str(), Some(ORDER)));
}

#[tokio::test]
async fn duplicate_and_late_webhooks_repeat_the_event() {
    let (_, events) = receive_with(DeliveryBehavior::Twice).await;
    assert_eq!(events.len(), 4);
    let (_, events) = receive_with(DeliveryBehavior::Delayed(Duration::from_millis(100))).await;
    assert_eq!(events.len(), 2);
    let (_, events) = receive_with(DeliveryBehavior::Reordered).await;
    assert_eq!(events.len(), 2);
}

#[tokio::test]
async fn forged_and_old_webhooks_are_refused() {
    let (_, events) = receive_with(DeliveryBehavior::Forged).await;
    assert_eq!(events, [Err(SignatureError::Forged), Err(SignatureError::Forged)]);
    let (_, events) = receive_with(DeliveryBehavior::OldTimestamp).await;
    assert_eq!(events, [Err(SignatureError::Stale), Err(SignatureError::Stale)]);
}

#[tokio::test]
async fn a_payment_names_its_goods_and_is_charged_once_across_an_upgrade() {
    let (gateway, stripe) = both().await;
    let card = charge("pm_card_visa");
    let drop_id = livedrop_domain::DropId::from_u128(3);
    let goods = gateway::Goods { drop_id, lines: vec![(2, "Red\u{1b} vase (L)".to_owned())] };
    // An older leader has lost the response, and may lead again.
    let lost = create(&stripe, &card).await;
    let id = stripe.create_for("create", &card, &goods).await.unwrap().id;
    assert_eq!(stripe.create_for("create", &card, &goods).await.unwrap().id, id);
    assert_eq!(create(&stripe, &card).await, lost);
    assert_eq!(stripe.confirm("confirm", &id, &card).await.unwrap().state, IntentState::Succeeded);
    assert_eq!(gateway.ledger().total(MovementKind::Charge), 4_999);
    let listed = stripe.charges(Timestamp(0), None, 10).await.unwrap().charges.remove(0);
    assert_eq!((listed.drop_id, listed.items.as_deref()), (Some(drop_id), Some("2 × Red vase (L)")));
}
