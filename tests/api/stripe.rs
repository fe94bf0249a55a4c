//! Tests with Stripe as the gateway.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use aws_lc_rs::hmac;
use livedrop_api::Parts;
use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{
    Command, Dispute, Gateway, Obstacle, Outcome, RefundOutcome, Report, ReportRefund, ReportStall,
};
use livedrop_fakes::FakeBackend;
use livedrop_payments::StripeWebhooks;
use livedrop_payments::gateway::{Refund, RefundState};
use livedrop_payments::testing::FakeGateway;
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, OPERATOR_TOKEN, caller_limits};

const SECRET: &str = "whsec_of_this_test";

/// Sends a signed event, as Stripe does.
async fn send_event(node: &Node, kind: &str, object: Value) {
    deliver(node, json!({"id": "evt_1", "type": kind, "data": {"object": object}})).await;
}

async fn deliver(node: &Node, body: Value) {
    let kind = body["type"].clone();
    let at = NOW.0 / 1_000;
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, SECRET.as_bytes()), format!("{at}.{body}").as_bytes());
    let hex = livedrop_serializers::format::hex(tag.as_ref());
    let call = node.post("/v1/webhooks/stripe", body).header("stripe-signature", &format!("t={at},v1={hex}"));
    assert_eq!(call.send().await.expect(200).json(), json!({"looked": true}), "{kind}");
}

#[tokio::test]
async fn only_events_that_the_shop_has_not_caused_cost_a_read() {
    let (backend, gateway) = (Arc::new(FakeBackend::at(NOW)), Arc::new(FakeGateway::default()));
    let node = Node::with_stripe(backend.clone(), Some(StripeWebhooks::for_test(gateway.clone(), SECRET)));
    let (creator, buyer) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 1})).await;
    let body = json!({"drop_id": drop, "quantity": 1, "payment_method": "pm_card_visa"});
    let bought = node.post("/v1/orders", body).token(&buyer).header("idempotency-key", "a").send().await.expect(201);
    let id = bought.text_at("id");
    let order_id: OrderId = id.parse().expect("an id");
    let reads_for = async |kind: &str, intent: &str| {
        let object = json!({"id": intent, "metadata": {"order_id": id}});
        send_event(&node, &format!("payment_intent.{kind}"), object).await;
        gateway.reads.swap(0, Ordering::Relaxed)
    };

    backend.execute(Report { order_id, attempt: 1, result: Outcome::Created { intent_id: "pi_2".to_owned() } });
    for kind in ["created", "requires_action", "succeeded", "payment_failed"] {
        assert_eq!(reads_for(kind, "pi_2").await, 0, "{kind} while the shop confirms");
    }
    backend.execute(Report { order_id, attempt: 2, result: Outcome::ActionRequired { url: String::new() } });
    for (kind, intent, reads) in [
        ("created", "pi_2", 0),
        ("requires_action", "pi_2", 0),
        ("canceled", "pi_1", 0),
        ("succeeded", "pi_2", 1),
        ("payment_failed", "pi_2", 1),
    ] {
        assert_eq!(reads_for(kind, intent).await, reads, "{kind} of {intent} while the bank asks");
    }
}

#[tokio::test]
async fn disputes_and_late_refunds_appear_on_the_order() {
    let (backend, gateway) =
        (Arc::new(FakeBackend::at(NOW)), Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() }));
    let node = Node::with_stripe(backend.clone(), Some(StripeWebhooks::for_test(gateway.clone(), SECRET)));
    let (creator, buyer) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 1})).await;
    let body = json!({"drop_id": drop, "quantity": 1, "payment_method": "pm_card_visa"});
    let bought = node.post("/v1/orders", body).token(&buyer).header("idempotency-key", "a").send().await.expect(201);
    let (id, order_id): (String, OrderId) = (bought.text_at("id"), bought.text_at("id").parse().expect("an id"));
    for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".to_owned() }), (2, Outcome::Succeeded)] {
        backend.execute(Command::Report(Report { order_id, attempt, result }));
    }
    let order = async || node.get(&format!("/v1/orders/{id}")).token(&buyer).send().await.expect(200).json();
    let refund = async |key: &str| {
        let call = node.post(&format!("/v1/orders/{id}/refunds"), json!({})).token(&creator);
        call.header("idempotency-key", key).send().await
    };

    *gateway.order.lock().unwrap() = Some(order_id);
    for (dispute, word) in [(Dispute::Open, "open"), (Dispute::Won, "won")] {
        *gateway.dispute.lock().unwrap() = Some(dispute);
        send_event(&node, "charge.dispute.updated", json!({"id": "dp_1", "payment_intent": "pi_1"})).await;
        assert_eq!(order().await["payment"]["dispute"], json!(word));
        if dispute == Dispute::Open {
            refund("b").await.expect_problem(409, "wrong_status");
        }
    }

    refund("c").await.expect(202);
    let result = RefundOutcome::Done { refund_id: "re_1".to_owned() };
    backend.execute(Command::ReportRefund(ReportRefund { order_id, number: 1, attempt: 1, result }));
    assert_eq!(order().await["status"], json!("refunded"));
    let state = RefundState::Failed { code: "lost_or_stolen_card".to_owned() };
    let failed =
        Refund { id: "re_1".to_owned(), number: Some(1), attempt: Some(1), amount: 4_999, created_at: None, state };
    gateway.refunds.lock().unwrap().push(failed);
    send_event(&node, "refund.failed", json!({"id": "re_1", "metadata": {"order_id": id}})).await;
    assert_eq!(order().await["status"], json!("refunding"), "the buyer has nothing yet");
    assert_eq!(order().await["undeliverable_refund"]["amount"], json!(4_999));

    let record = node.call("PUT", &format!("/v1/orders/{id}/outside_refund")).json(json!({"amount": 4_999}));
    let recorded = record.token(&creator).send().await.expect(200).json();
    assert_eq!((&recorded["status"], &recorded["refunded_outside"]), (&json!("refunded"), &json!(true)));
}

#[tokio::test]
async fn a_node_with_default_settings_starts_no_payment_in_a_stripe_shop_before_the_gateway_is_recorded() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let (default, node) = (Node::with_backend(backend.clone()), Node::with_stripe(backend, None));
    let (creator, buyer) = (node.account("ada", "creator").await, default.account("eve", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 2})).await;
    let buy = async |node: &Node, key: &str| {
        let body = json!({"drop_id": drop, "quantity": 1, "payment_method": "pm_card_ok"});
        node.post("/v1/orders", body).token(&buyer).header("idempotency-key", key).send().await
    };
    buy(&node, "a").await.expect(201);
    buy(&default, "b").await.expect_problem(503, "gateway_unavailable");
}

#[tokio::test]
async fn prices_that_stripe_cannot_charge_are_rejected_on_creation() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let (before, node) = (Node::with_backend(backend.clone()), Node::with_stripe(backend, None));
    let creator = node.account("ada", "creator").await;
    let make = async |node: &Node, amount: u64, currency: &str| {
        let body = json!({"name": "Poster", "price": {"amount": amount, "currency": currency}});
        node.post("/v1/products", body).token(&creator).send().await
    };
    for (amount, currency) in [(49, "EUR"), (1_000_000_000_000, "USD"), (150, "MGA"), (5_000, "IQD")] {
        make(&node, amount, currency).await.expect_invalid_fields(&["/price"]);
    }
    let dinars = make(&node, 18_605, "KWD").await.expect(201);
    assert_eq!(dinars.json()["price"]["amount"], json!(18_600), "the response has the rounded price");
    let good = make(&node, 5_000, "ISK").await.expect(201);
    let edit = node.call("PATCH", good.header("location")).json(json!({"price": {"amount": 1, "currency": "EUR"}}));
    edit.header("if-match", "*").token(&creator).send().await.expect_invalid_fields(&["/price"]);
    // Created while the sandbox was the gateway.
    let cheap = make(&before, 1, "EUR").await.expect(201);
    let drop = async |product: &str| {
        node.post("/v1/drops", json!({"product_id": product, "stock": 1})).token(&creator).send().await
    };
    drop(&cheap.text_at("id")).await.expect_invalid_fields(&["/product_id"]);
    drop(&good.text_at("id")).await.expect(201);
}

/// A node that uses this gateway, the token of a creator, and an order of theirs that is being confirmed as `pi_1`.
async fn confirming(backend: &Arc<FakeBackend>, gateway: &Arc<FakeGateway>) -> (Node, String, OrderId) {
    let webhooks = StripeWebhooks::for_test(gateway.clone(), SECRET);
    let parts = Node::parts(backend, Default::default(), caller_limits(), (Gateway::Stripe, Some(webhooks)), None);
    let node = Node::with_parts(backend.clone(), Parts { stripe_gateway: Some(gateway.clone()), ..parts });
    let creator = node.account("ada", "creator").await;
    let buyer = node.account("eve", "buyer").await;

    let drop = node.drop(&creator, json!({"stock": 1})).await;
    let body = json!({"drop_id": drop, "quantity": 1, "payment_method": "pm_card_visa"});
    let bought = node.post("/v1/orders", body).token(&buyer).header("idempotency-key", "a").send().await.expect(201);
    let order_id = bought.text_at("id").parse().expect("an id");
    backend.execute(Report { order_id, attempt: 1, result: Outcome::Created { intent_id: "pi_1".to_owned() } });
    (node, creator, order_id)
}

#[tokio::test]
async fn a_refund_in_doubt_is_not_recorded_if_stripe_has_it_after_all() {
    let failed = RefundState::Failed { code: "canceled".to_owned() };
    for (state, status) in [(RefundState::Done, 409), (RefundState::Pending, 409), (failed, 200)] {
        let backend = Arc::new(FakeBackend::at(NOW));
        let gateway = Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() });
        let (node, creator, order_id) = confirming(&backend, &gateway).await;
        backend.execute(Report { order_id, attempt: 2, result: Outcome::Succeeded });
        let refund = node.post(&format!("/v1/orders/{order_id}/refunds"), json!({})).token(&creator);
        refund.header("idempotency-key", "b").send().await.expect(202);
        for later_ms in [0, livedrop_domain::DAY_MS] {
            backend.advance(later_ms);
            backend.execute(ReportStall { order_id, number: 1, attempt: 1, obstacle: Obstacle::NoAnswer });
        }

        let id = "re_1".to_owned();
        let listed = Refund { id, number: Some(1), attempt: Some(1), amount: 4_999, created_at: None, state };
        gateway.refunds.lock().unwrap().push(listed);
        let record = node.call("PUT", &format!("/v1/orders/{order_id}/outside_refund")).json(json!({"amount": 4_999}));
        record.token(OPERATOR_TOKEN).send().await.expect(status);
    }
}

#[tokio::test]
async fn thin_events_have_their_payment_read_and_an_operator_can_end_a_dispute() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let gateway = Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() });
    let (node, creator, order_id) = confirming(&backend, &gateway).await;
    let thin = |kind: &str, id: &str| json!({"id": "evt_1", "type": kind, "related_object": {"id": id}});

    backend.execute(Report { order_id, attempt: 2, result: Outcome::ActionRequired { url: String::new() } });
    deliver(&node, thin("v1.payment_intent.succeeded", "pi_1")).await;
    assert_eq!(gateway.reads.load(Ordering::Relaxed), 1);

    backend.execute(Report { order_id, attempt: 3, result: Outcome::Succeeded });
    *gateway.order.lock().unwrap() = Some(order_id);
    *gateway.dispute.lock().unwrap() = Some(Dispute::Open);
    deliver(&node, thin("v1.charge.dispute.created", "du_1")).await;
    let order = node.get(&format!("/v1/orders/{order_id}")).token(&creator).send().await.expect(200).json();
    assert_eq!(order["payment"]["dispute"], json!("open"));

    let settle = node.call("PUT", &format!("/v1/admin/orders/{order_id}/payment_outcome")).token(OPERATOR_TOKEN);
    let settled = settle.json(json!({"outcome": "dispute_lost"})).send().await.expect(200).json();
    assert_eq!(settled["status"], json!("refunded"));
}

/// The seller's net earnings, and the kinds of her journal's entries.
async fn books(node: &Node, creator: &str) -> (Value, Vec<Value>) {
    let earnings = node.get("/v1/me/earnings").token(creator).send().await.expect(200).json();
    let journal = node.get("/v1/me/journal").token(creator).send().await.expect(200).json();
    let kinds = journal["items"].as_array().expect("a list").iter().map(|entry| entry["kind"].clone());
    (earnings["totals"][0]["net"].clone(), kinds.collect())
}

#[tokio::test]
async fn a_refund_that_is_cancelled_in_the_dashboard_leaves_the_order_paid() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let gateway = Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() });
    let (node, creator, order_id) = confirming(&backend, &gateway).await;
    backend.execute(Report { order_id, attempt: 2, result: Outcome::Succeeded });
    *gateway.order.lock().unwrap() = Some(order_id);
    let (earned, _) = books(&node, &creator).await;

    let cancelled = RefundState::Failed { code: "canceled".to_owned() };
    for (kind, state) in
        [("refund.created", RefundState::Done), ("refund.updated", cancelled.clone()), ("refund.failed", cancelled)]
    {
        let refund =
            Refund { id: "re_1".to_owned(), number: None, attempt: None, amount: 4_999, created_at: None, state };
        *gateway.refunds.lock().unwrap() = vec![refund];
        send_event(&node, kind, json!({"id": "re_1", "payment_intent": "pi_1"})).await;
    }

    assert_eq!(books(&node, &creator).await, (earned, vec![json!("payment"), json!("refund"), json!("failed_refund")]));
    let sale = node.get(&format!("/v1/me/sales/{order_id}")).token(&creator).send().await.expect(200).json();
    assert_eq!((&sale["status"], &sale["cancelled_refund"]["amount"]), (&json!("confirmed"), &json!(4_999)));
    assert_eq!(sale["timeline"][3]["kind"], json!("refund_cancelled"));

    let again = node.post(&format!("/v1/orders/{order_id}/refunds"), json!({})).token(&creator);
    again.header("idempotency-key", "b").send().await.expect(202);
}

#[tokio::test]
async fn a_dispute_that_is_won_after_it_was_lost_counts_for_the_seller_again() {
    let backend = Arc::new(FakeBackend::at(NOW));
    let gateway = Arc::new(FakeGateway { answers_refunds: true, ..FakeGateway::default() });
    let (node, creator, order_id) = confirming(&backend, &gateway).await;
    backend.execute(Report { order_id, attempt: 2, result: Outcome::Succeeded });
    *gateway.order.lock().unwrap() = Some(order_id);
    let (earned, _) = books(&node, &creator).await;

    for (kind, state) in [("closed", Dispute::Lost), ("funds_reinstated", Dispute::Won), ("closed", Dispute::Won)] {
        *gateway.dispute.lock().unwrap() = Some(state);
        send_event(&node, &format!("charge.dispute.{kind}"), json!({"id": "dp_1", "payment_intent": "pi_1"})).await;
    }

    let kinds = vec![json!("payment"), json!("dispute"), json!("dispute_reversal")];
    assert_eq!(books(&node, &creator).await, (earned, kinds));
    let order = node.get(&format!("/v1/orders/{order_id}")).token(&creator).send().await.expect(200).json();
    assert_eq!((&order["status"], &order["payment"]["refunds"]), (&json!("confirmed"), &json!([])));
}
