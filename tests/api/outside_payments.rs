//! Tests of orders that are paid outside the shop, and of drops with a checkout of their own.

use std::sync::Arc;

use livedrop_api::{AllowedSellers, event_streams};
use livedrop_domain::books::payments::Gateway;
use livedrop_fakes::FakeBackend;
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, Shop, TestResponse, caller_limits, euros, home, items, lanterns};

const CHECKOUT: &str = "https://ada.example/pay?shop=1";
const HOLD_MS: u64 = 60_000;

async fn own_checkout(stock: u64) -> Shop {
    Shop::selling(Node::new(), json!({"stock": stock, "checkout_url": CHECKOUT, "hold_seconds": HOLD_MS / 1_000})).await
}

/// Another node of the same shop, whose operator allows nobody to take payments outside it.
fn strict_node(backend: Arc<FakeBackend>) -> Node {
    let settings = event_streams::Settings::default();
    let mut parts = Node::parts(&backend, settings, caller_limits(), (Gateway::Sandbox, None), None);
    parts.sellers.outside_payments = AllowedSellers::NONE;
    Node::with_parts(backend, parts)
}

async fn reserve(shop: &Shop, key: &str) -> String {
    shop.buy(key, None).await.expect(201).text_at("id")
}

async fn post(shop: &Shop, order: &str, action: &str, body: Value) -> TestResponse {
    shop.node.post(&format!("/v1/orders/{order}/{action}"), body).token(&shop.creator).send().await
}

async fn confirm(shop: &Shop, order: &str, reference: &str) -> TestResponse {
    post(shop, order, "outside_payment", json!({"method": "Invoice", "reference": reference})).await
}

async fn read(shop: &Shop, path: &str) -> Value {
    shop.node.get(path).token(&shop.creator).send().await.expect(200).json()
}

#[tokio::test]
async fn a_key_gives_the_address_and_confirms_what_was_charged_once() {
    let shop = lanterns().await;
    let key = shop.node.post("/v1/me/api_keys", json!({"name": "Checkout", "rights": ["read", "sell"]}));
    let key = key.token(&shop.creator).send().await.expect(201).text_at("key");
    let order = reserve(&shop, "first").await;
    let call = async |method: &str, action: &str, body: Value| {
        shop.node.call(method, &format!("/v1/orders/{order}/{action}")).json(body).token(&key).send().await
    };
    let payment = |amount: u64| json!({"method": "Invoice", "reference": "A-1", "expected_amount": amount});

    call("POST", "outside_payment", payment(4_999)).await.expect_problem(409, "address_required");
    assert_eq!(call("PUT", "address", home()).await.expect(200).json()["amount"], euros(5_489));
    call("POST", "outside_payment", payment(4_999)).await.expect_problem(409, "amount_changed");
    let paid = call("POST", "outside_payment", payment(5_489)).await.expect(200).json();
    let shown = json!([paid["status"], paid["payment"]["method"], paid["payment"]["reference"]]);
    assert_eq!(shown, json!(["confirmed", "Invoice", "A-1"]));

    assert_eq!(call("POST", "outside_payment", payment(5_489)).await.expect(200).json(), paid);
    confirm(&shop, &order, "A-2").await.expect_problem(409, "already_paid");
    call("PUT", "address", home()).await.expect_problem(403, "missing_right");
    assert_eq!(shop.counts().await, json!([8, 0, 1]));
    assert_eq!(read(&shop, &format!("/v1/orders/{order}")).await["payment"], paid["payment"]);

    let receipt = read(&shop, &format!("/v1/orders/{order}/receipt")).await;
    assert_eq!(json!([receipt["number"], receipt["payment_method"]["name"]]), json!(["R-1", "Invoice"]));
    let earnings = read(&shop, "/v1/me/earnings").await;
    let totals = &earnings["totals"][0];
    assert_eq!(
        json!([totals["net"], totals["paid_directly"], totals["fee"], totals["tax"]]),
        json!([5_489, 5_489, 0, 359])
    );
    assert_eq!(earnings["balances"], json!([]));
}

#[tokio::test]
async fn a_method_and_a_reference_are_one_line_each() {
    let shop = own_checkout(1).await;
    let order = reserve(&shop, "first").await;
    let body = json!({"method": " ", "reference": "a\nb"});
    post(&shop, &order, "outside_payment", body).await.expect_invalid_fields(&["/method", "/reference"]);
    confirm(&shop, &order, &"x".repeat(141)).await.expect_invalid_fields(&["/reference"]);
}

#[tokio::test]
async fn refunds_are_only_recorded_however_they_are_made() {
    let shop = own_checkout(2).await;
    let first = reserve(&shop, "first").await;
    let second = reserve(&shop, "second").await;
    confirm(&shop, &first, "A-1").await.expect(200);
    confirm(&shop, &second, "A-2").await.expect(200);

    let path = format!("/v1/orders/{first}/refunds");
    let part = shop.post_with_key(&path, &shop.creator, "part", json!({"amount": 1_000})).await.expect(202).json();
    assert_eq!(json!([part["status"], part["payment"]["refunded"]]), json!(["confirmed", euros(1_000)]));
    let rest = shop.post_with_key(&path, &shop.creator, "rest", json!({"restock": true})).await.expect(202).json();
    assert_eq!((&rest["status"], shop.counts().await), (&json!("refunded"), json!([1, 0, 1])));
    assert_eq!(confirm(&shop, &first, "A-1").await.expect(200).json()["status"], "refunded");

    shop.node.post(&format!("/v1/drops/{}/cancel", shop.drop), json!({})).token(&shop.creator).send().await.expect(200);
    shop.node.backend.advance(1);
    assert_eq!(shop.order(&second).await["status"], "refunded");

    let kinds = items(&read(&shop, "/v1/me/journal").await, "kind");
    assert_eq!(kinds, ["payment", "payment", "refund", "refund", "refund"]);
    assert_eq!(read(&shop, "/v1/me/earnings").await["balances"], json!([]));
    let payments = shop.node.get("/v1/admin/payments").token(OPERATOR_TOKEN).send().await.expect(200).json();
    assert_eq!(items(&payments, "gateway"), ["outside", "outside"]);
}

#[tokio::test]
async fn a_late_payment_gets_only_units_that_are_free() {
    let shop = own_checkout(2).await;
    let first = reserve(&shop, "first").await;
    let second = reserve(&shop, "second").await;
    shop.node.backend.advance(HOLD_MS);
    assert_eq!(shop.order(&first).await["status"], "expired");
    post(&shop, &first, "extension", json!({})).await.expect_problem(409, "hold_ended");

    let bob = shop.node.account("bob", "buyer").await;
    shop.node.buy(&bob, &shop.drop, 1, "bob").send().await.expect(201);
    assert_eq!(confirm(&shop, &first, "A-1").await.expect(200).json()["status"], "confirmed");
    confirm(&shop, &second, "A-2").await.expect_problem(409, "hold_ended");
    assert_eq!(shop.counts().await, json!([0, 1, 1]));
}

#[tokio::test]
async fn a_late_payment_goes_neither_before_a_waiter_nor_beyond_the_limit() {
    let terms = json!({"stock": 2, "per_customer_limit": 1, "hold_seconds": HOLD_MS / 1_000});
    let shop = Shop::selling(Node::new(), terms).await;
    let first = reserve(&shop, "first").await;
    shop.node.backend.advance(HOLD_MS);
    let second = reserve(&shop, "second").await;
    confirm(&shop, &first, "A-1").await.expect_problem(409, "limit_reached");

    let bob = shop.node.account("bob", "buyer").await;
    let cleo = shop.node.account("cleo", "buyer").await;
    let of_bob = shop.node.buy(&bob, &shop.drop, 1, "bob").send().await.expect(201).text_at("id");
    confirm(&shop, &of_bob, "A-2").await.expect(200);
    let join = shop.node.call("PUT", &format!("/v1/drops/{}/waitlist", shop.drop)).json(json!({}));
    join.token(&cleo).send().await.expect(200);
    shop.node.backend.advance(HOLD_MS);
    confirm(&shop, &second, "A-3").await.expect_problem(409, "hold_ended");
    assert_eq!(shop.counts().await, json!([0, 1, 1]));
}

#[tokio::test]
async fn a_cancellation_frees_the_units_and_refuses_a_later_payment() {
    let shop = own_checkout(1).await;
    let key = shop.node.post("/v1/me/api_keys", json!({"name": "Checkout", "rights": ["sell"]}));
    let key = key.token(&shop.creator).send().await.expect(201).text_at("key");
    let order = reserve(&shop, "first").await;

    shop.node.post(&format!("/v1/orders/{order}/cancel"), json!({})).token(&key).send().await.expect(200);
    let problem = confirm(&shop, &order, "A-1").await.expect_problem(409, "wrong_status");
    assert!(problem["detail"].as_str().is_some_and(|detail| detail.contains("cancelled")), "{problem}");
    assert_eq!(shop.counts().await, json!([1, 0, 0]));
}

#[tokio::test]
async fn nobody_pays_both_in_the_shop_and_outside_it() {
    let shop = Shop::selling(Node::new(), json!({"stock": 3})).await;
    let by_card = shop.buy("card", Some("pm_card_ok")).await.expect(201).text_at("id");
    confirm(&shop, &by_card, "A-1").await.expect_problem(409, "payment_under_way");
    shop.process_payment(&by_card).await;
    confirm(&shop, &by_card, "A-1").await.expect_problem(409, "already_paid");

    shop.edit_drop(&shop.drop, json!({"checkout_url": CHECKOUT})).await.expect(200);
    shop.buy("at-once", Some("pm_card_ok")).await.expect_problem(409, "own_checkout");
    let path = format!("/v1/orders/{}/pay", reserve(&shop, "held").await);
    let card = json!({"payment_method": "pm_card_ok"});
    shop.post_with_key(&path, &shop.buyer, "pay", card).await.expect_problem(409, "own_checkout");
    assert_eq!(shop.counts().await, json!([1, 1, 1]));
}

#[tokio::test]
async fn a_hold_is_extended_once() {
    let shop = own_checkout(1).await;
    let order = reserve(&shop, "first").await;
    let extended = post(&shop, &order, "extension", json!({})).await.expect(200).text_at("hold_expires_at");

    shop.node.backend.advance(2 * HOLD_MS);
    let again = post(&shop, &order, "extension", json!({})).await.expect(200).json();
    assert_eq!(json!([again["status"], again["hold_expires_at"]]), json!(["reserved", extended]));
}

#[tokio::test]
async fn a_checkout_is_secure_or_on_this_machine() {
    let shop = own_checkout(1).await;
    for url in [
        "http://ada.example/pay",
        "http://localhost.ada.example/",
        "https://ada:secret@ada.example/",
        "javascript:alert(1)",
        "//ada.example",
        "/pay",
        "https://ada.example/?order=1",
        &format!("https://ada.example/{}", "a".repeat(2_000)),
    ] {
        shop.edit_drop(&shop.drop, json!({"checkout_url": url})).await.expect_invalid_fields(&["/checkout_url"]);
    }

    for url in ["http://localhost:8000/pay", "http://127.0.0.1/", "http://[::1]/", CHECKOUT] {
        assert_eq!(
            shop.edit_drop(&shop.drop, json!({"checkout_url": url})).await.expect(200).text_at("checkout_url"),
            url
        );
    }
    assert_eq!(
        shop.edit_drop(&shop.drop, json!({"checkout_url": ""})).await.expect(200).json().get("checkout_url"),
        None
    );
}

#[tokio::test]
async fn the_operator_decides_who_may_and_a_drop_keeps_its_checkout() {
    let mut shop = own_checkout(1).await;
    let plain_drop = shop.node.drop(&shop.creator, json!({"stock": 1})).await;
    let in_checkout = reserve(&shop, "first").await;
    let plain = shop.node.buy(&shop.buyer, &plain_drop, 1, "second").send().await.expect(201).text_at("id");
    shop.node = strict_node(shop.node.backend.clone());

    const REFUSAL: &str = "outside_payments_not_allowed";
    confirm(&shop, &plain, "A-1").await.expect_problem(403, REFUSAL);
    post(&shop, &plain, "extension", json!({})).await.expect_problem(403, REFUSAL);
    shop.edit_drop(&plain_drop, json!({"checkout_url": CHECKOUT})).await.expect_problem(403, REFUSAL);
    record_sale(&shop, "sale", json!({})).await.expect_problem(403, REFUSAL);
    confirm(&shop, &in_checkout, "A-2").await.expect(200);
}

async fn record_sale(shop: &Shop, key: &str, more: Value) -> TestResponse {
    let mut drop = json!({
        "product_id": shop.node.product(&shop.creator).await.text_at("id"), "unlisted": true,
        "items": [{"sku": "s", "stock": 2}, {"sku": "m", "stock": 1}],
        "outside_payment": {"method": "Cash", "reference": "Market"},
    });
    drop.as_object_mut().expect("it is an object").extend(more.as_object().cloned().unwrap_or_default());
    shop.post_with_key("/v1/drops", &shop.creator, key, drop).await
}

#[tokio::test]
async fn a_sale_that_was_paid_already_is_recorded_whole_or_not_at_all() {
    let shop = Shop::new().await;
    record_sale(&shop, "listed", json!({"unlisted": false})).await.expect_invalid_fields(&["/outside_payment"]);
    let too_little = json!({"outside_payment": {"method": "Cash", "reference": "Market", "expected_amount": 1}});
    record_sale(&shop, "too-little", too_little).await.expect_problem(409, "amount_changed");
    assert_eq!(read(&shop, "/v1/me/drops").await["items"], json!([]));

    let drop = record_sale(&shop, "sale", json!({})).await.expect(201).json();
    assert_eq!(json!([drop["status"], drop["items"][0]["sold"], drop["items"][1]["sold"]]), json!(["ended", 2, 1]));
    let sales = read(&shop, "/v1/me/sales").await;
    assert_eq!(items(&sales, "payment_reference"), ["Market"]);
    assert_eq!(sales["items"][0]["amount"], euros(3 * 4_999));
}
