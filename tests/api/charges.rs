//! The charges at Stripe, compared with the shop's payments.

use std::sync::Arc;

use axum::routing::get;
use axum::{Json, Router};
use livedrop_api::Parts;
use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{Command, Gateway, Outcome, Report};
use livedrop_fakes::FakeBackend;
use livedrop_payments::stripe::{Settings, Stripe};
use serde_json::{Value, json};

use crate::fixture::{NOW, Node, OPERATOR_TOKEN, caller_limits};

#[tokio::test]
async fn each_charge_is_compared_with_the_payment_of_its_order() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let settings = Settings::new(format!("http://{}", listener.local_addr().unwrap()), "sk_test_of_this_test");
    let backend = Arc::new(FakeBackend::at(NOW));
    let parts = Node::parts(&backend, Default::default(), caller_limits(), (Gateway::Stripe, None), None);
    let parts = Parts { stripe_gateway: Some(Arc::new(Stripe::new(settings).unwrap())), ..parts };
    let node = Node::with_parts(backend.clone(), parts);
    let (creator, buyer) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    let drop = node.drop(&creator, json!({"stock": 2})).await;
    let order = async |key: &str, body: Value| {
        let call = node.post("/v1/orders", body).token(&buyer).header("idempotency-key", key);
        call.send().await.expect(201).text_at("id")
    };
    let paid = order("a", json!({"drop_id": drop, "quantity": 1, "payment_method": "pm_card_visa"})).await;
    let held = order("b", json!({"drop_id": drop, "quantity": 1})).await;
    for (attempt, result) in [(1, Outcome::Created { intent_id: "pi_1".to_owned() }), (2, Outcome::Succeeded)] {
        backend.execute(Command::Report(Report { order_id: paid.parse().unwrap(), attempt, result }));
    }

    let lost = OrderId::from_u128(7).to_string();
    let cases = [
        ("pi_1", Some(&paid), 0, "recorded"),
        ("pi_1", Some(&paid), 1, "refund_not_recorded"),
        ("pi_2", Some(&paid), 0, "not_recorded"),
        ("pi_3", Some(&held), 0, "not_recorded"),
        ("pi_4", Some(&lost), 0, "no_order"),
        ("pi_5", None, 0, "foreign"),
    ];
    let intents = cases.map(|(id, order, refunded, _)| {
        json!({
            "id": id, "amount": 4_999, "currency": "eur", "status": "succeeded", "metadata": {"order_id": order},
            "latest_charge": {"amount_refunded": refunded},
        })
    });
    let list = json!({"data": intents, "has_more": true});
    let stripe = Router::new().route("/v1/payment_intents", get(move || std::future::ready(Json(list.clone()))));
    tokio::spawn(async move { axum::serve(listener, stripe).await });

    let read =
        async |query: &str| node.get(&format!("/v1/admin/payments/charges?{query}")).token(OPERATOR_TOKEN).send().await;
    let page = read("since=2020-01-01T00:00:00Z").await.expect(200).json();
    let findings: Vec<_> = page["items"].as_array().unwrap().iter().map(|item| item["finding"].clone()).collect();
    assert_eq!(findings, cases.map(|(.., finding)| json!(finding)));
    // This server sends the same page again.
    let cursor = page["next_cursor"].as_str().unwrap();
    read(&format!("cursor={cursor}")).await.expect_problem(503, "gateway_unavailable");
    read("since=monday").await.expect_invalid_fields(&["since"]);
}

#[tokio::test]
async fn a_restored_drop_resumes_only_without_the_units_of_lost_orders() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let settings = Settings::new(format!("http://{}", listener.local_addr().unwrap()), "sk_test_of_this_test");
    let backend = Arc::new(FakeBackend::at(NOW));
    let parts = Node::parts(&backend, Default::default(), caller_limits(), (Gateway::Stripe, None), None);
    let parts = Parts { stripe_gateway: Some(Arc::new(Stripe::new(settings).unwrap())), ..parts };
    let node = Node::with_parts(backend.clone(), parts);
    let creator = node.account("ada", "creator").await;
    let sold = node.drop(&creator, json!({"stock": 5})).await;
    let refunded = node.drop(&creator, json!({"stock": 5})).await;
    backend.recover();

    let items = "2 × Mug; 1 × Vase";
    let intents = [("pi_1", &sold, 0), ("pi_2", &refunded, 4_999)].map(|(id, drop, amount_refunded)| {
        json!({
            "id": id, "amount": 4_999, "currency": "eur", "status": "succeeded",
            "metadata": {"order_id": OrderId::from_u128(7).to_string(), "drop_id": drop, "items": items},
            "latest_charge": {"amount_refunded": amount_refunded},
        })
    });
    let list = json!({"data": intents, "has_more": false});
    let stripe = Router::new().route("/v1/payment_intents", get(move || std::future::ready(Json(list.clone()))));
    tokio::spawn(async move { axum::serve(listener, stripe).await });

    let resume = async |drop: &str, token: &str| {
        node.call("POST", &format!("/v1/drops/{drop}/resume")).token(token).send().await
    };
    resume(&refunded, &creator).await.expect(200);
    resume(&sold, OPERATOR_TOKEN).await.expect_problem(409, "lost_sales");

    for stock in [3, 2] {
        let problem = resume(&sold, &creator).await.expect_problem(409, "lost_sales");
        assert!(problem["detail"].as_str().unwrap().contains(items), "{problem}");
        node.set_stock(&creator, &sold, "default", stock).send().await.expect(200);
    }
    resume(&sold, &creator).await.expect(200);
}
