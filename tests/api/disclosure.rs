//! Tests of what a seller reads about a buyer whose account is closed, and of a seller who is taken down.

use serde_json::json;

use crate::fixture::{OPERATOR_TOKEN, Shop, euros, lanterns};

/// For each path, whether the seller reads the buyer's name there.
async fn shows_name<const N: usize>(shop: &Shop, paths: &[String; N]) -> [bool; N] {
    let mut shown = [false; N];
    for (is_shown, path) in shown.iter_mut().zip(paths) {
        *is_shown = shop.node.get(path).token(&shop.creator).send().await.text.contains("Eve Adams");
    }
    shown
}

async fn close_buyer(shop: &Shop) {
    shop.node.call("DELETE", "/v1/me").token(&shop.buyer).send().await.expect(204);
}

async fn ship(shop: &Shop, order: &str) {
    let path = format!("/v1/orders/{order}/shipments");
    shop.node.post(&path, json!({"carrier": "DHL"})).token(&shop.creator).send().await.expect(200);
}

/// Returns the path of the notice.
async fn withdraw(shop: &Shop, order: &str) -> String {
    let notice = json!({"name": "Eve Adams", "email": "eve@example.com", "order_id": order});
    shop.node.post("/v1/withdrawal_notices", notice).send().await.expect(202);
    format!("/v1/orders/{order}/withdrawal_notice")
}

#[tokio::test]
async fn the_address_of_a_closed_account_is_shown_until_its_parcel_is_sent() {
    let mut shop = lanterns().await;
    let order = shop.paid_parcel("first").await;
    close_buyer(&shop).await;
    shop.buyer = shop.node.account("oz", "buyer").await;
    shop.paid_parcel("same-house").await;
    let paths = [
        format!("/v1/me/sales/{order}"),
        format!("/v1/orders/{order}/address"),
        format!("/v1/drops/{}/shared_addresses", shop.drop),
    ];

    assert_eq!(shows_name(&shop, &paths).await, [true; 3]);
    ship(&shop, &order).await;
    assert_eq!(shows_name(&shop, &paths).await, [false; 3]);
}

#[tokio::test]
async fn undoing_a_shipment_does_not_show_the_address_of_a_closed_account_again() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("first").await;
    ship(&shop, &order).await;
    close_buyer(&shop).await;

    let undo = shop.node.call("DELETE", &format!("/v1/me/sales/{order}/shipments/1")).token(&shop.creator);
    assert!(!undo.send().await.expect(200).text.contains("Eve Adams"));
    let paths = [format!("/v1/orders/{order}/address"), "/v1/me/shipments.csv".to_owned()];
    assert_eq!(shows_name(&shop, &paths).await, [false; 2]);
}

#[tokio::test]
async fn the_name_of_a_closed_account_is_shown_until_its_order_is_collected() {
    let slot = json!({"starts_at": "2040-01-07T08:00:00Z", "ends_at": "2040-01-07T11:00:00Z"});
    let terms = json!({"stock": 5, "price": euros(0), "pickup": {"place": "Market", "slots": [slot]}});
    let shop = Shop::new().await.with_drop(terms).await;
    let order = shop.buy("bread", None).await.expect(201).text_at("id");
    let paths = [format!("/v1/orders/{order}/pickup"), format!("/v1/me/sales/{order}")];
    let choice = json!({"name": "Eve Adams", "starts_at": slot["starts_at"]});
    shop.node.call("PUT", &paths[0]).json(choice).token(&shop.buyer).send().await.expect(200);
    let pay = format!("/v1/orders/{order}/pay");
    shop.post_with_key(&pay, &shop.buyer, "pay", json!({"payment_method": "free"})).await.expect(202);
    close_buyer(&shop).await;

    assert_eq!(shows_name(&shop, &paths).await, [true; 2]);
    shop.node.call("PUT", &format!("/v1/me/sales/{order}/collected")).token(&shop.creator).send().await.expect(200);
    assert_eq!(shows_name(&shop, &paths).await, [false; 2]);
}

#[tokio::test]
async fn the_notice_of_a_closed_account_names_its_sender_until_the_refund() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("first").await;
    ship(&shop, &order).await;
    let paths = [withdraw(&shop, &order).await];
    close_buyer(&shop).await;

    assert_eq!(shows_name(&shop, &paths).await, [true]);
    shop.post_with_key(&format!("/v1/orders/{order}/refunds"), &shop.creator, "refund", json!({})).await.expect(202);
    assert_eq!(shows_name(&shop, &paths).await, [false]);
}

#[tokio::test]
async fn a_seller_who_is_taken_down_reads_no_name_but_can_refund() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("first").await;
    let paths = [withdraw(&shop, &order).await, format!("/v1/orders/{order}/address")];
    let creator_id = shop.node.get("/v1/me").token(&shop.creator).send().await.text_at("id");
    let takedown = shop.node.call("PUT", &format!("/v1/admin/takedowns/{creator_id}"));
    takedown.json(json!({"ground": "terms", "reason": "A copy."})).token(OPERATOR_TOKEN).send().await.expect(200);

    assert_eq!(shows_name(&shop, &paths).await, [false; 2]);
    let refund = json!({"order_ids": [order], "max_amount": euros(100_000)});
    shop.node.post("/v1/me/refunds", refund).token(&shop.creator).send().await.expect(202);
}
