//! Tests of what a creator's own site and other systems do with orders: the site's key, carts, metadata and long polls.

use std::time::Duration;

use livedrop_api::testing::STOREFRONT;
use livedrop_consensus::backend::read_state;
use livedrop_domain::OrderId;
use livedrop_domain::books::payments;
use livedrop_domain::books::payments::{Outcome, Report};
use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, euros};

const ORIGIN: &str = "https://ada.example";

async fn kiln() -> Shop {
    let items = ["mug", "bowl"].map(|sku| json!({"sku": sku, "stock": 5, "price": euros(3_000)}));
    Shop::new().await.with_drop(json!({"cart": true, "items": items, "per_customer_limit": 0})).await
}

/// The key that `visitor` gives to the site of the shop's creator.
async fn site_key(shop: &Shop, visitor: &str) -> String {
    send(shop, &shop.creator, "PUT /v1/me/sites", json!({"origins": [ORIGIN]})).await.expect(200);
    let creator_id = send(shop, &shop.creator, "GET /v1/me", Value::Null).await.text_at("id");
    let body = json!({"rights": ["buy"], "site": {"creator_id": creator_id, "origin": ORIGIN}});
    send(shop, visitor, "POST /v1/me/api_keys", body).await.expect(201).text_at("key")
}

async fn send(shop: &Shop, token: &str, route: &str, body: Value) -> TestResponse {
    let (method, path) = route.split_once(' ').expect("a method and a path");
    let request = shop.node.call(method, path).token(token);
    if body.is_null() { request.send().await } else { request.json(body).send().await }
}

async fn place_mug(shop: &Shop, token: &str, metadata: Value) -> TestResponse {
    let body = json!({"drop_id": shop.drop, "sku": "mug", "quantity": 1, "metadata": metadata});
    shop.post_with_key("/v1/orders", token, "mug", body).await
}

async fn pay(shop: &Shop, order: &str) {
    let path = format!("/v1/orders/{order}/pay");
    shop.post_with_key(&path, &shop.buyer, "pay", json!({"payment_method": "pm_card_ok"})).await.expect(202);
}

/// What a site can ask about an order, with the bodies.
fn requests_about(order: &str) -> [(String, Value); 4] {
    [
        (format!("GET /v1/orders/{order}"), Value::Null),
        (format!("PUT /v1/orders/{order}/lines/bowl"), json!({"quantity": 1})),
        (format!("PATCH /v1/orders/{order}"), json!({"metadata": {"gift": "yes"}})),
        (format!("POST /v1/orders/{order}/cancel"), Value::Null),
    ]
}

#[tokio::test]
async fn a_site_fills_finds_and_cancels_the_visitors_cart() {
    let shop = kiln().await;
    let key = site_key(&shop, &shop.buyer).await;
    let cart = format!("GET /v1/drops/{}/cart", shop.drop);
    send(&shop, &key, &cart, Value::Null).await.expect_problem(404, "not_found");
    let order = place_mug(&shop, &key, Value::Null).await.expect(201).text_at("id");
    let [read, add, annotate, cancel] = requests_about(&order);
    for (route, body) in [read, add, annotate] {
        send(&shop, &key, &route, body).await.expect(200);
    }
    let found = send(&shop, &key, &cart, Value::Null).await.expect(200).json();
    assert_eq!(found["id"], json!(order));
    assert_eq!(found["lines"][1]["sku"], json!("bowl"));
    assert_eq!(found["metadata"], json!({"gift": "yes"}));
    send(&shop, &key, &cancel.0, cancel.1).await.expect(200);
    send(&shop, &key, &cart, Value::Null).await.expect_problem(404, "not_found");
}

#[tokio::test]
async fn a_site_cannot_pay_with_its_order() {
    let shop = kiln().await;
    let key = site_key(&shop, &shop.buyer).await;
    let order = |method| json!({"drop_id": shop.drop, "sku": "mug", "quantity": 1, "payment_method": method});

    shop.post_with_key("/v1/orders", &key, "card", order("pm_card_ok")).await.expect_problem(403, "missing_right");
    shop.post_with_key("/v1/orders", &key, "free", order("free")).await.expect(409);
    assert_eq!(shop.counts().await, json!([5, 0, 0]));
}

#[tokio::test]
async fn from_the_checkout_on_a_site_reads_only_the_order() {
    let shop = kiln().await;
    let key = site_key(&shop, &shop.buyer).await;
    let order = place_mug(&shop, &key, Value::Null).await.expect(201).text_at("id");
    for route in [format!("GET /v1/orders/{order}/address"), "GET /v1/me/address".into(), "GET /v1/me/orders".into()] {
        send(&shop, &key, &route, Value::Null).await.expect_problem(403, "missing_right");
    }
    pay(&shop, &order).await;
    let [(read, _), changes @ ..] = requests_about(&order);
    for route in [read, format!("GET /v1/drops/{}/cart", shop.drop)] {
        let seen = send(&shop, &key, &route, Value::Null).await.expect(200).json();
        assert_eq!((&seen["status"], seen.get("payment")), (&json!("paying"), None));
    }
    for (route, body) in changes {
        send(&shop, &key, &route, body).await.expect_problem(403, "missing_right");
    }
}

#[tokio::test]
async fn a_site_reaches_no_order_of_another_creator_or_another_buyer() {
    let shop = kiln().await;
    let oz = shop.node.account("oz", "creator").await;
    let other_drop = shop.node.drop(&oz, json!({"stock": 5})).await;
    let elsewhere = shop.node.buy(&shop.buyer, &other_drop, 1, "elsewhere").send().await.expect(201).text_at("id");
    let key = site_key(&shop, &shop.buyer).await;
    let in_other_drop = [
        (format!("GET /v1/drops/{other_drop}/cart"), Value::Null),
        (format!("PUT /v1/drops/{other_drop}/access"), json!({"code": "early-bird"})),
    ];
    for (route, body) in requests_about(&elsewhere).into_iter().chain(in_other_drop) {
        send(&shop, &key, &route, body).await.expect_problem(403, "missing_right");
    }
    let order = place_mug(&shop, &shop.buyer, Value::Null).await.expect(201).text_at("id");
    let key_of_creator = site_key(&shop, &shop.creator).await;
    for (route, body) in requests_about(&order) {
        send(&shop, &key_of_creator, &route, body).await.expect_problem(404, "not_found");
    }
}

#[tokio::test]
async fn the_storefront_comes_first_and_is_open_to_sites() {
    let shop = Shop::new().await;
    let document = shop.node.get("/openapi.json").send().await.expect(200).json();
    assert_eq!(document["tags"][0]["name"], json!("storefront"));
    for definition in STOREFRONT.map(|signature| &signature.definition) {
        let operation = &document["paths"][definition.path][definition.method.as_str().to_lowercase()];
        assert_eq!(operation["tags"][1], json!("storefront"), "{}", definition.name);
        let names_sites = operation["description"].as_str().is_some_and(|text| text.contains("creator's site"));
        assert!(names_sites || operation["security"] == json!([]), "{}", definition.name);
    }
    assert_eq!(document["components"]["schemas"]["Order"]["properties"]["sku"]["deprecated"], json!(true));
    let paths = document["paths"].as_object().expect("there are paths");
    for (path, item) in paths.iter().filter(|(path, _)| path.starts_with("/v1/admin/")) {
        let mut operations = item.as_object().expect("a path has methods").values();
        assert!(operations.all(|operation| operation["tags"] == json!(["operations"])), "{path}");
    }
}

#[tokio::test]
async fn metadata_goes_from_the_purchase_to_the_sale_and_ends_with_the_account() {
    let shop = kiln().await;
    let too_long = json!({"note": "x".repeat(501)});
    place_mug(&shop, &shop.buyer, too_long).await.expect_invalid_fields(&["/metadata"]);
    let placed = place_mug(&shop, &shop.buyer, json!({"campaign": "spring", "gift": "yes"})).await.expect(201);
    let order = placed.text_at("id");
    pay(&shop, &order).await;
    shop.process_payment(&order).await;

    let change = format!("PATCH /v1/orders/{order}");
    let body = json!({"metadata": {"invoice": "2027-14", "gift": ""}});
    send(&shop, &shop.buyer, &change, body.clone()).await.expect_problem(409, "wrong_status");
    let buying = json!({"name": "Till", "rights": ["buy"]});
    let buying = send(&shop, &shop.creator, "POST /v1/me/api_keys", buying).await.expect(201).text_at("key");
    send(&shop, &buying, &change, body.clone()).await.expect_problem(403, "missing_right");
    send(&shop, &shop.creator, &change, body.clone()).await.expect(200);
    let sale =
        async || send(&shop, &shop.creator, "GET /v1/me/sales/changes", Value::Null).await.json()["items"][0].take();
    assert_eq!(sale().await["metadata"], json!({"campaign": "spring", "invoice": "2027-14"}));
    let repeated = place_mug(&shop, &shop.buyer, json!({"campaign": "spring", "gift": "yes"})).await.expect(201);
    assert_eq!(repeated.text, placed.text);

    send(&shop, &shop.buyer, "DELETE /v1/me", Value::Null).await.expect(204);
    let sale = sale().await;
    assert_eq!((&sale["id"], sale.get("metadata")), (&json!(order), None));
    send(&shop, &shop.creator, &change, body).await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_long_poll_outlasts_the_steps_of_a_payment() {
    let action = Outcome::ActionRequired { url: "https://bank.example/confirm".into() };
    for (result, status) in [(Outcome::Succeeded, "charged"), (action, "requires_action")] {
        let shop = kiln().await;
        let order = place_mug(&shop, &shop.buyer, Value::Null).await.expect(201).text_at("id");
        pay(&shop, &order).await;
        let order_id: OrderId = order.parse().expect("it is an id");
        let mut poll = std::pin::pin!(shop.node.get(&format!("/v1/orders/{order}?wait=30s")).token(&shop.buyer).send());
        for outcome in [Outcome::Created { intent_id: "pi_1".into() }, result] {
            // The poll looks at the order every 20 ms.
            let early = tokio::time::timeout(Duration::from_millis(100), &mut poll).await;
            assert!(early.is_err(), "the payment has no result yet");
            let payment = read_state(&*shop.node.backend, |view| payments::get(view, order_id));
            let attempt = payment.expect("in-memory reads do not fail").value.expect("it was started").attempt;
            shop.node.backend.execute(Report { order_id, attempt, result: outcome });
        }
        assert_eq!(poll.await.expect(200).json()["payment"]["status"], json!(status));
    }
}
