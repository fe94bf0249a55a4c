//! Tests of correcting prices and quantities after the opening.

use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, euros};

async fn edit(shop: &Shop, body: Value) -> TestResponse {
    shop.node.call("PATCH", &format!("/v1/drops/{}", shop.drop)).json(body).token(&shop.creator).send().await
}

async fn change(shop: &Shop, changes: Value) -> TestResponse {
    let path = format!("/v1/drops/{}/items", shop.drop);
    shop.node.post(&path, json!({"changes": changes})).token(&shop.creator).send().await
}

async fn order(shop: &Shop, key: &str) -> TestResponse {
    shop.post_with_key("/v1/orders", &shop.buyer, key, json!({"drop_id": shop.drop, "quantity": 1})).await
}

#[tokio::test]
async fn an_edit_corrects_prices_and_nothing_else_of_the_items() {
    let shop = Shop::new().await.with_drop(json!({"stock": 5})).await;
    for (body, cents) in [
        (json!({"price": euros(900)}), 900),
        (json!({"price": euros(9_000), "hold_seconds": 300}), 9_000),
        (json!({"items": [{"sku": "default", "stock": 5, "price": euros(9_500)}]}), 9_500),
    ] {
        assert_eq!(edit(&shop, body).await.expect(200).json()["item_details"][0]["price"], euros(cents));
    }
    let more = json!({"items": [{"sku": "default", "stock": 6, "price": euros(900)}]});
    edit(&shop, more).await.expect_problem(409, "wrong_status");
    assert_eq!(order(&shop, "first").await.expect(201).json()["amount"], euros(9_500));
    edit(&shop, json!({"price": euros(900), "hold_seconds": 900})).await.expect_problem(409, "wrong_status");
    assert_eq!(edit(&shop, json!({})).await.expect(200).json()["hold_seconds"], 300);
}

#[tokio::test]
async fn flawed_and_stale_changes_are_named() {
    let shop = Shop::new().await.with_drop(json!({"stock": 5})).await;
    let flawed = json!([{"sku": "default", "price": {"amount": 900, "currency": "USD"}, "stock": 1, "on_sale": false}]);
    change(&shop, flawed).await.expect_invalid_fields(&["/changes/0/on_sale", "/changes/0/price/currency"]);
    change(&shop, json!([{"sku": "xl", "stock": 1}])).await.expect_invalid_fields(&["/changes"]);
    change(&shop, json!([{"sku": "default", "stock": 9, "expected_stock": 4}]))
        .await
        .expect_problem(409, "item_changed");
}

#[tokio::test]
async fn free_item_that_gets_a_price_is_no_longer_confirmed_at_once() {
    let shop = Shop::new().await.with_drop(json!({"stock": 5, "price": euros(0)})).await;
    assert_eq!(order(&shop, "free").await.expect(201).text_at("status"), "confirmed");
    change(&shop, json!([{"sku": "default", "price": euros(900)}])).await.expect(200);
    assert_eq!(order(&shop, "paid").await.expect(201).text_at("status"), "reserved");
}
