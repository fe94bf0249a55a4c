//! Tests of payments and refunds with the payment worker and the sandbox gateway.

use serde_json::{Value, json};

use crate::fixture::{Node, Shop};

impl Shop {
    async fn with_stock(stock: u64) -> Self {
        Shop::selling(Node::new(), json!({"stock": stock})).await
    }

    async fn ledger(&self) -> Vec<Value> {
        let operator = crate::fixture::OPERATOR_TOKEN;
        let page = self.node.get("/v1/admin/payments/ledger").token(operator).send().await.expect(200).json();
        page["items"].as_array().expect("a page has items").clone()
    }
}

#[tokio::test]
async fn an_order_that_is_paid_is_confirmed_and_charged_once() {
    let shop = Shop::with_stock(2).await;
    let id = shop.buy("a", None).await.expect(201).text_at("id");
    let pay = format!("/v1/orders/{id}/pay");
    let body = json!({"payment_method": "pm_card_ok"});
    shop.node.post(&pay, body.clone()).token(&shop.buyer).send().await.expect_problem(400, "idempotency_key_required");
    shop.post_with_key(&pay, &shop.creator, "b", body.clone()).await.expect_problem(404, "not_found");
    let accepted = shop.post_with_key(&pay, &shop.buyer, "b", body.clone()).await.expect(202);
    assert_eq!(
        (accepted.text_at("status"), &accepted.json()["payment"]["status"]),
        ("paying".into(), &json!("processing"))
    );
    assert!(shop.post_with_key(&pay, &shop.buyer, "b", body.clone()).await.expect(202).has("idempotent-replayed"));
    shop.post_with_key(&pay, &shop.buyer, "c", body).await.expect_problem(409, "wrong_status");
    shop.process_payment(&id).await;
    let order = shop.order(&id).await;
    assert_eq!((&order["status"], &order["payment"]["status"]), (&json!("confirmed"), &json!("charged")));
    assert_eq!(shop.counts().await, json!([1, 0, 1]));
    let ledger = shop.ledger().await;
    assert_eq!(
        (ledger.len(), &ledger[0]["kind"], &ledger[0]["amount"]["amount"]),
        (1, &json!("charge"), &json!(4_999))
    );
}

#[tokio::test]
async fn free_orders_are_confirmed_at_once() {
    let node = Node::new();
    let (creator, buyer) = (node.account("ada", "creator").await, node.account("eve", "buyer").await);
    let free = json!({"name": "Sticker", "price": {"amount": 0, "currency": "EUR"}});
    let product = node.post("/v1/products", free).token(&creator).send().await.expect(201).text_at("id");
    let drop = json!({"product_id": product, "stock": 2});
    let drop = node.post("/v1/drops", drop).token(&creator).send().await.expect(201).text_at("id");
    for replayed in [false, true] {
        let order = node.buy(&buyer, &drop, 1, "key").send().await.expect(201);
        assert_eq!((order.text_at("status"), order.has("idempotent-replayed")), ("confirmed".into(), replayed));
    }
}

#[tokio::test]
async fn every_sandbox_method_has_its_documented_outcome() {
    let shop = Shop::with_stock(9).await;
    for (method, status, charged) in [
        ("pm_card_ok", "confirmed", "charged"),
        ("pm_card_timeout", "confirmed", "charged"),
        ("pm_card_declined", "failed", "not_charged"),
        ("pm_card_insufficient_funds", "failed", "not_charged"),
        ("pm_of_another_gateway", "failed", "not_charged"),
    ] {
        let placed = shop.buy(method, Some(method)).await.expect(201);
        assert_eq!(placed.text_at("status"), "paying", "with a method the payment starts at once");
        let id = placed.text_at("id");
        shop.process_payment(&id).await;
        let order = shop.order(&id).await;
        assert_eq!((&order["status"], &order["payment"]["status"]), (&json!(status), &json!(charged)), "{method}");
        assert_eq!(order["payment"]["declined"].is_null(), status == "confirmed", "{order}");
    }
    assert_eq!(shop.counts().await, json!([7, 0, 2]));
    assert_eq!(shop.ledger().await.len(), 2);
}

#[tokio::test]
async fn hold_on_decline_allows_another_card() {
    let shop = Shop::with_stock(1).await;
    let id = shop.buy("a", None).await.expect(201).text_at("id");
    let pay = format!("/v1/orders/{id}/pay?hold_on_decline=true");
    for (method, status) in [("pm_card_declined", "reserved"), ("pm_card_ok", "confirmed")] {
        shop.post_with_key(&pay, &shop.buyer, method, json!({"payment_method": method})).await.expect(202);
        shop.process_payment(&id).await;
        let order = shop.order(&id).await;
        assert_eq!(order["status"], json!(status), "{order}");
        assert_eq!(order["payment"]["declined"].is_null(), status == "confirmed", "{order}");
    }
    assert_eq!((shop.counts().await, shop.ledger().await.len()), (json!([0, 0, 1]), 1));
}

#[tokio::test]
async fn a_misspelt_hold_on_decline_is_refused_and_other_parameters_are_ignored() {
    let shop = Shop::with_stock(1).await;
    let id = shop.buy("a", None).await.expect(201).text_at("id");
    let pay = async |query: &str| {
        let (path, method) = (format!("/v1/orders/{id}/pay?{query}"), json!({"payment_method": "pm_card_ok"}));
        shop.post_with_key(&path, &shop.buyer, "pay", method).await
    };
    for wrong in ["hold_on_declined=true", "holdOnDecline=true", "hold_on_decline=yes"] {
        pay(wrong).await.expect_problem(400, "bad_request");
    }
    pay("source=mail").await.expect(202);
}

#[tokio::test]
async fn invalid_payment_methods_are_rejected_before_units_are_held() {
    let shop = Shop::with_stock(1).await;
    for method in ["", "pm card", &"m".repeat(256)] {
        shop.buy("key", Some(method)).await.expect_invalid_fields(&["/payment_method"]);
    }
    assert_eq!(shop.counts().await, json!([1, 0, 0]));
}

#[tokio::test]
async fn the_key_of_an_order_that_was_paid_at_once_leads_to_it() {
    let shop = Shop::with_stock(2).await;
    let first = shop.buy("key", Some("pm_card_ok")).await.expect(201);
    shop.process_payment(&first.text_at("id")).await;
    let again = shop.buy("key", Some("pm_card_ok")).await.expect(201);
    assert_eq!(
        (again.text_at("id"), again.text_at("status")),
        (first.text_at("id"), "paying".into()),
        "the first answer"
    );
    let found = shop.node.get("/v1/orders?idempotency_key=key").token(&shop.buyer).send().await.expect(200);
    assert_eq!(found.text_at("status"), "confirmed", "the order as it is now");
    shop.buy("key", None).await.expect_problem(422, "idempotency_key_reused");
}

#[tokio::test]
async fn partial_refunds_never_exceed_the_charge() {
    let shop = Shop::with_stock(1).await;
    let id = shop.buy("a", Some("pm_card_ok")).await.expect(201).text_at("id");
    let refund = format!("/v1/orders/{id}/refunds");
    shop.post_with_key(&refund, &shop.creator, "early", json!({})).await.expect_problem(409, "wrong_status");
    shop.process_payment(&id).await;
    shop.post_with_key(&refund, &shop.buyer, "r", json!({})).await.expect_problem(403, "forbidden");
    for wrong in [json!({"amount": 5_000}), json!({"amount": 0})] {
        shop.post_with_key(&refund, &shop.creator, &wrong.to_string().replace('"', ""), wrong)
            .await
            .expect_invalid_fields(&["/amount"]);
    }
    shop.post_with_key(&refund, &shop.creator, "s", json!({"amount": 1, "restock": true}))
        .await
        .expect_invalid_fields(&["/restock"]);
    let part = json!({"amount": 1_000});
    shop.post_with_key(&refund, &shop.creator, "t", part.clone()).await.expect(202);
    shop.post_with_key(&refund, &shop.creator, "t", part).await.expect(202);
    shop.process_payment(&id).await;
    let order = shop.order(&id).await;
    assert_eq!((&order["status"], &order["payment"]["refunded"]["amount"]), (&json!("confirmed"), &json!(1_000)));
    let listed = shop.node.get(&format!("/v1/drops/{}/orders", shop.drop)).token(&shop.creator).send().await;
    assert_eq!(listed.expect(200).json()["items"][0]["payment"]["refunded"]["amount"], json!(1_000));
    let rest = shop.post_with_key(&refund, &shop.creator, "u", json!({"restock": true})).await.expect(202);
    assert_eq!(rest.text_at("status"), "refunding");
    shop.process_payment(&id).await;
    let order = shop.order(&id).await;
    assert_eq!((&order["status"], &order["payment"]["refunded"]["amount"]), (&json!("refunded"), &json!(4_999)));
    assert_eq!(shop.counts().await, json!([1, 0, 0]));
    shop.post_with_key(&refund, &shop.creator, "v", json!({})).await.expect_problem(409, "wrong_status");
    let amounts: Vec<u64> =
        shop.ledger().await.iter().map(|line| line["amount"]["amount"].as_u64().expect("a number")).collect();
    assert_eq!(amounts, [4_999, 1_000, 3_999]);
}

#[tokio::test]
async fn the_creator_reads_an_order_as_in_the_list() {
    let shop = Shop::with_stock(1).await;
    let id = shop.buy("a", Some("pm_card_ok")).await.expect(201).text_at("id");
    let (order, list) = (format!("/v1/orders/{id}"), format!("/v1/drops/{}/orders", shop.drop));
    let read = async |path: &str| shop.node.get(path).token(&shop.creator).send().await.expect(200).json();
    assert_eq!(read(&order).await.get("payment"), None, "only the buyer sees how it is paid");
    shop.process_payment(&id).await;
    let part = json!({"amount": 1_000});
    shop.post_with_key(&format!("{order}/refunds"), &shop.creator, "part", part).await.expect(202);
    let listed = read(&list).await["items"][0].clone();
    assert_eq!(listed["payment"]["refunds"][0]["amount"]["amount"], json!(1_000));
    assert_eq!(read(&order).await, listed);
}

#[tokio::test]
async fn a_buyer_cancels_a_payment_before_it_is_charged() {
    let shop = Shop::with_stock(1).await;
    let id = shop.buy("a", Some("pm_card_ok")).await.expect(201).text_at("id");
    let cancelled = shop.node.post(&format!("/v1/orders/{id}/cancel"), json!({})).token(&shop.buyer).send().await;
    assert_eq!(cancelled.expect(200).text_at("status"), "cancelled", "no gateway request was made yet");
    shop.process_payment(&id).await;
    assert_eq!((shop.counts().await, shop.ledger().await.len()), (json!([1, 0, 0]), 0));
}

#[tokio::test]
async fn cancelling_a_drop_refunds_every_order() {
    let shop = Shop::with_stock(3).await;
    let mut ids = Vec::new();
    for (key, method) in [("a", Some("pm_card_ok")), ("b", Some("pm_card_ok")), ("c", None)] {
        ids.push(shop.buy(key, method).await.expect(201).text_at("id"));
    }
    shop.process_payment(&ids[0]).await;
    let cancelled = shop.node.post(&format!("/v1/drops/{}/cancel", shop.drop), json!({})).token(&shop.creator);
    assert_eq!(cancelled.send().await.expect(200).text_at("status"), "cancelled");
    shop.node.backend.advance(1);
    for id in &ids {
        shop.process_payment(id).await;
    }
    let mut statuses = Vec::new();
    for id in &ids {
        statuses.push(shop.order(id).await["status"].clone());
    }
    assert_eq!(statuses, [json!("refunded"), json!("cancelled"), json!("cancelled")]);
    assert_eq!(shop.ledger().await.len(), 2, "one charge, and it went back");
    shop.buy("d", None).await.expect_problem(409, "drop_ended");
}

#[tokio::test]
async fn only_the_creator_sees_how_a_drop_sells() {
    let shop = Shop::with_stock(5).await;
    for (key, method) in [("a", "pm_card_ok"), ("b", "pm_card_ok"), ("c", "pm_card_declined")] {
        let id = shop.buy(key, Some(method)).await.expect(201).text_at("id");
        shop.process_payment(&id).await;
    }
    let path = format!("/v1/drops/{}/stats", shop.drop);
    shop.node.get(&path).token(&shop.buyer).send().await.expect_problem(403, "forbidden");
    let stats = shop.node.get(&path).token(&shop.creator).send().await.expect(200).json();
    assert_eq!((&stats["confirmed_orders"], &stats["failed_orders"]), (&json!(2), &json!(1)));
    assert_eq!(stats["revenue"], json!([{"amount": 9_998, "currency": "EUR"}]));
    assert_eq!(stats["hold_conversion"], json!(2.0 / 3.0));
    assert_eq!(stats["per_minute"][0]["units"], json!(2));
}

#[tokio::test]
async fn operators_see_every_payment_with_its_order_and_ledger() {
    let shop = Shop::with_stock(2).await;
    let id = shop.buy("a", Some("pm_card_ok")).await.expect(201).text_at("id");
    let list = async || {
        let payments = shop.node.get("/v1/admin/payments").token(crate::fixture::OPERATOR_TOKEN).send().await;
        payments.expect(200).json()["items"][0].clone()
    };
    let line = list().await;
    assert_eq!((&line["order_id"], &line["stage"], &line["open"]), (&json!(id), &json!("creating"), &json!(true)));
    assert!(line["waits_since"].is_string(), "{line}");
    shop.process_payment(&id).await;
    let line = list().await;
    assert_eq!((&line["order_status"], &line["open"]), (&json!("confirmed"), &json!(false)));
    assert_eq!(line.get("waits_since"), None);
    assert_eq!((&line["charged"], &line["ledger"]["charged"]), (&line["amount"], &line["amount"]));
    shop.node.get("/v1/admin/payments").token(&shop.buyer).send().await.expect_problem(403, "forbidden");
}
