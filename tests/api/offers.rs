//! Tests of a drop's own price, timed editions and the message after payment.

use serde_json::{Value, json};

use crate::fixture::{Node, TestResponse, items};

const LATER: &str = "2040-01-01T00:00:00Z";
const END: &str = "2040-01-03T00:00:00Z";
const MESSAGE: &str = "message_after_payment";

fn euros(amount: u64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

async fn with_creator(node: Node) -> (Node, String) {
    let ada = node.account("ada", "creator").await;
    (node, ada)
}

async fn edit(node: &Node, creator: &str, drop: &str, change: Value) -> TestResponse {
    node.call("PATCH", &format!("/v1/drops/{drop}")).json(change).token(creator).send().await
}

async fn duplicate(node: &Node, creator: &str, drop: &str, body: Value) -> TestResponse {
    node.post(&format!("/v1/drops/{drop}/duplicate"), body).token(creator).send().await
}

#[tokio::test]
async fn the_message_is_only_for_the_creator_and_in_confirmed_orders() {
    let (node, ada) = with_creator(Node::new()).await;
    let eve = node.account("eve", "buyer").await;
    let free = node.drop(&ada, json!({"stock": 5, "price": euros(0), MESSAGE: " Orchard Lane\r\nPorch "})).await;
    let paid = node.drop(&ada, json!({"stock": 5, MESSAGE: "Orchard Lane"})).await;
    let confirmed = format!("/v1/orders/{}", node.buy(&eve, &free, 1, "one").send().await.expect(201).text_at("id"));
    let held = format!("/v1/orders/{}", node.buy(&eve, &paid, 1, "two").send().await.expect(201).text_at("id"));
    for path in [format!("/v1/drops/{free}"), "/v1/drops".to_owned(), held] {
        for reader in [&ada, &eve] {
            let body = node.get(&path).token(reader).send().await.expect(200).json().to_string();
            assert!(!body.contains("Orchard"), "{path}: {body}");
        }
    }
    let own = node.get(&format!("/v1/me/drops?q={free}")).token(&ada).send().await.expect(200);
    assert_eq!(own.header("cache-control"), "no-store");
    assert_eq!(items(&own.json(), MESSAGE), ["Orchard Lane\nPorch"]);

    let order = node.get(&confirmed).token(&eve).send().await.expect(200);
    assert_eq!(order.text_at(MESSAGE), "Orchard Lane\nPorch");
    let again = || node.get(&confirmed).token(&eve).header("if-none-match", order.header("etag")).send();
    again().await.expect(304);
    assert_eq!(edit(&node, &ada, &free, json!({MESSAGE: "Mill Road"})).await.expect(200).text_at(MESSAGE), "Mill Road");
    assert_eq!(again().await.expect(200).text_at(MESSAGE), "Mill Road");
    for wrong in ["x".repeat(2_001), "\u{1b}[2Jx\u{7}x".to_owned()] {
        edit(&node, &ada, &free, json!({MESSAGE: wrong})).await.expect_invalid_fields(&["/message_after_payment"]);
    }
}

#[tokio::test]
async fn a_price_is_corrected_in_its_currency_and_copied_to_a_duplicate() {
    let (node, ada) = with_creator(Node::new()).await;
    let drop = node.drop(&ada, json!({"stock": 5, "starts_at": LATER, "price": euros(900)})).await;
    let dollars = json!({"price": {"amount": 9_000, "currency": "USD"}});
    edit(&node, &ada, &drop, dollars).await.expect_invalid_fields(&["/price/currency"]);
    edit(&node, &ada, &drop, json!({"price": euros(9_000)})).await.expect(200);
    let copy = duplicate(&node, &ada, &drop, json!({})).await.expect(201);
    assert_eq!((&copy.json()["product"]["price"], &copy.json()["own_price"]), (&euros(9_000), &json!(true)));
    let corrected = edit(&node, &ada, &copy.text_at("id"), json!({"price": euros(900)})).await.expect(200).json();
    assert_eq!(corrected["item_details"][0]["price"], euros(900), "also after the opening");
}

#[tokio::test]
async fn a_corrected_price_must_be_chargeable_also_with_shipping() {
    let (node, ada) = with_creator(Node::with_stripe(Node::new().backend.clone(), None)).await;
    let ships_to = json!([{"country": "DE", "postage": euros(10)}]);
    let drop = node.drop(&ada, json!({"stock": 5, "starts_at": LATER, "ships_to": ships_to})).await;
    for amount in [10, 0] {
        edit(&node, &ada, &drop, json!({"price": euros(amount)})).await.expect_invalid_fields(&["/price"]);
    }
    edit(&node, &ada, &drop, json!({"price": euros(0), "ships_to": []})).await.expect(200);
}

#[tokio::test]
async fn a_drop_that_became_free_after_an_early_attempt_confirms_orders_at_once() {
    let (node, ada) = with_creator(Node::new()).await;
    let eve = node.account("eve", "buyer").await;
    let drop = node.drop(&ada, json!({"stock": 5, "starts_at": LATER})).await;
    node.buy(&eve, &drop, 1, "early").send().await.expect(425);
    edit(
        &node,
        &ada,
        &drop,
        json!({"price": euros(0), "starts_at": livedrop_serializers::format::time(crate::fixture::NOW)}),
    )
    .await
    .expect(200);
    assert_eq!(node.buy(&eve, &drop, 1, "open").send().await.expect(201).text_at("status"), "confirmed");
}

#[tokio::test]
async fn a_timed_edition_has_an_end_and_no_quantities() {
    let (node, ada) = with_creator(Node::new()).await;
    let product = node.product(&ada).await.text_at("id");
    let wrong = json!({"product_id": product, "timed_edition": true, "stock": 5, "low_stock_threshold": 1});
    let refused = node.post("/v1/drops", wrong).token(&ada).send().await;
    refused.expect_invalid_fields(&["/ends_at", "/stock", "/low_stock_threshold"]);
    let drop =
        node.drop(&ada, json!({"timed_edition": true, "skus": ["A4"], "starts_at": LATER, "ends_at": END})).await;
    edit(&node, &ada, &drop, json!({"items": [{"sku": "A3", "stock": 5}]}))
        .await
        .expect_invalid_fields(&["/items/0/stock"]);
    edit(&node, &ada, &drop, json!({"skus": ["A3", "A3"]})).await.expect_invalid_fields(&["/skus/1"]);
    edit(&node, &ada, &drop, json!({"timed_edition": false})).await.expect_invalid_fields(&["/timed_edition"]);
    let edited = edit(&node, &ada, &drop, json!({"skus": ["A4", "A3"]})).await.expect(200).json();
    let edited: livedrop_proto::rest::models::Drop = serde_json::from_value(edited).expect("it is a drop");
    assert_eq!(edited.items.iter().map(|item| item.available).collect::<Vec<_>>(), [1_000_000_000; 2]);
    node.set_stock(&ada, &drop, "A4", 1).send().await.expect_invalid_fields(&["/changes/0/stock"]);

    duplicate(&node, &ada, &drop, json!({})).await.expect_invalid_fields(&["/ends_at"]);
    let copy = duplicate(&node, &ada, &drop, json!({"ends_at": END})).await.expect(201).json();
    assert_eq!((&copy["timed_edition"], &copy["items"][1]["sku"]), (&json!(true), &json!("A3")));
    let limited = duplicate(&node, &ada, &drop, json!({"items": [{"sku": "A4", "stock": 5}]})).await.expect(201).json();
    assert_eq!((limited.get("timed_edition"), &limited["items"][0]["stock"]), (None, &json!(5)));
}
