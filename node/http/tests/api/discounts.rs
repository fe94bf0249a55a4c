//! Tests of discount codes. The random test checks their amounts.

use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, euros};

async fn create(shop: &Shop, code: Value) -> TestResponse {
    shop.node.post("/v1/me/discount_codes", code).token(&shop.creator).send().await
}

async fn apply(shop: &Shop, order_id: &str, code: &str) -> TestResponse {
    let path = format!("/v1/orders/{order_id}/discount_code");
    shop.node.call("PUT", &path).json(json!({"code": code})).token(&shop.buyer).send().await
}

#[tokio::test]
async fn codes_that_cannot_work_are_refused_with_their_field() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "TAKEN", "percent_off": "10"})).await.expect(201);

    let dollars = json!({"amount": 500, "currency": "USD"});
    for (code, pointer) in [
        (json!({"code": "ta ken", "percent_off": "5"}), "/code"),
        (json!({"code": " x ", "percent_off": "5"}), "/code"),
        (json!({"code": "X".repeat(41), "percent_off": "5"}), "/code"),
        (json!({"code": "NEW"}), "/percent_off"),
        (json!({"code": "NEW", "percent_off": "5", "free_shipping": true}), "/percent_off"),
        (json!({"code": "NEW", "percent_off": "0"}), "/percent_off"),
        (json!({"code": "NEW", "percent_off": "100.5"}), "/percent_off"),
        (json!({"code": "NEW", "amount_off": euros(0)}), "/amount_off"),
        (json!({"code": "NEW", "percent_off": "5", "max_uses": 0}), "/max_uses"),
        (json!({"code": "NEW", "percent_off": "5", "ends_at": "2020-01-01T00:00:00Z"}), "/ends_at"),
        (json!({"code": "NEW", "percent_off": "5", "drop_id": "mugs"}), "/drop_id"),
        (json!({"code": "NEW", "amount_off": dollars, "drop_id": shop.drop}), "/drop_id"),
    ] {
        create(&shop, code).await.expect_invalid_fields(&[pointer]);
    }
}

#[tokio::test]
async fn the_bill_adds_up_with_the_fields_that_released_clients_know() {
    let shop = Shop::new().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "TEN", "percent_off": "10"})).await.expect(201);
    let order_id = shop.buy("key", None).await.expect(201).text_at("id");

    let order = apply(&shop, &order_id, "ten").await.expect(200).json();
    let bill = &order["bill"];
    assert_eq!(
        json!([bill["subtotal"], bill["reduction"], bill["total"], order["amount"]]),
        json!([euros(4_999), euros(500), euros(4_499), euros(4_499)])
    );
    assert_eq!(apply(&shop, &order_id, "TEN").await.expect(200).json(), order, "repeating it changes nothing");
}

#[tokio::test]
async fn guesses_are_limited_and_a_right_code_does_not_reset_them() {
    let shop = Shop::with_mail().await.with_drop(json!({"stock": 9})).await;
    create(&shop, json!({"code": "TEN", "percent_off": "10"})).await.expect(201);
    let order_id = shop.buy("key", None).await.expect(201).text_at("id");

    for guess in 0..20 {
        let response = apply(&shop, &order_id, &format!("GUESS{guess}")).await;
        if response.status == 429 {
            assert!(guess >= 3, "a typing error or two must not lock anybody out");
            return;
        }
        response.expect(422);
        apply(&shop, &order_id, "TEN").await;
    }
    panic!("twenty guesses were answered");
}
