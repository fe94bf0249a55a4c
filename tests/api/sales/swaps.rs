//! Swaps of an order's units for another item.

use serde_json::json;

use crate::fixture::Shop;

#[tokio::test]
async fn repeated_swap_is_made_once_and_a_sold_out_size_is_refused() {
    let items = [json!({"sku": "M", "stock": 2}), json!({"sku": "L", "stock": 1})];
    let shop = Shop::new().await.with_drop(json!({"cart": true, "items": items})).await;
    let order = json!({"drop_id": shop.drop, "sku": "M", "quantity": 2, "payment_method": "pm_card_ok"});
    let id = shop.post_with_key("/v1/orders", &shop.buyer, "order", order).await.text_at("id");
    shop.process_payment(&id).await;

    let path = format!("/v1/me/sales/{id}/swaps");
    let swap = json!({"sku": "M", "new_sku": "L", "units": 1});
    for _ in 0..2 {
        let sale = shop.post_with_key(&path, &shop.creator, "first", swap.clone()).await.expect(200).json();
        assert_eq!([&sale["lines"][0]["quantity"], &sale["lines"][1]["quantity"]], [1, 1]);
        assert_eq!(sale["swaps"].as_array().map(Vec::len), Some(1));
        assert!(sale["swaps"][0]["new_name"].as_str().unwrap().ends_with(", L"), "{sale}");
    }
    let refusal = shop.post_with_key(&path, &shop.creator, "second", swap).await.expect(409).json();
    assert_eq!(refusal["code"], "sold_out");
}
