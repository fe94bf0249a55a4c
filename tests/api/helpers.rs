//! Tests of helpers' links: what they open, that they show no money, and who an order says has acted.

use std::sync::Arc;

use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, PUBLIC_URL, Shop, TestResponse, euros, lanterns};

const SATURDAY: &str = "2040-01-07T08:00:00.000Z";

/// All that a helper may call.
const OPEN: [&str; 14] = [
    "DELETE /v1/me/sales/{id}/collected",
    "DELETE /v1/me/sales/{id}/no-show",
    "DELETE /v1/me/sales/{id}/shipments/{shipment}",
    "GET /v1/drops/{id}/shipments.csv",
    "GET /v1/me/pickups",
    "GET /v1/me/sales",
    "GET /v1/me/sales/{id}",
    "GET /v1/me/shipments.csv",
    "GET /v1/order_names",
    "POST /v1/me/shipments",
    "POST /v1/orders/{id}/shipments",
    "PUT /v1/me/sales/{id}/collected",
    "PUT /v1/me/sales/{id}/no-show",
    "PUT /v1/me/sales/{id}/shipments/{shipment}",
];

async fn new_link(shop: &Shop, name: &str) -> TestResponse {
    let body = json!({"name": name, "rights": ["fulfil"], "helper": true});
    shop.node.post("/v1/me/api_keys", body).token(&shop.creator).send().await.expect(201)
}

async fn ask(shop: &Shop, who: &str, line: &str, body: Value) -> TestResponse {
    let (method, path) = line.split_once(' ').unwrap();
    let request = shop.node.call(method, path).token(who);
    if body.is_null() { request.send().await } else { request.json(body).send().await }
}

/// The kind of each event after the payment, and who has caused it.
async fn timeline(shop: &Shop, order: &str) -> Value {
    let sale = ask(shop, &shop.creator, &format!("GET /v1/me/sales/{order}"), Value::Null).await.expect(200).json();
    sale["timeline"].as_array().unwrap()[2..].iter().map(|event| json!([event["kind"], event["by"]])).collect()
}

fn assert_has_no_money(value: &Value) {
    match value {
        Value::Object(fields) if fields.contains_key("currency") => {
            assert_eq!(*value, json!({"amount": 0, "currency": "XXX"}));
        }
        Value::Object(fields) => fields.values().for_each(assert_has_no_money),
        Value::Array(items) => items.iter().for_each(assert_has_no_money),
        // Counts of units and corrections are small, and every amount of these shops is greater.
        Value::Number(number) => assert!(number.as_u64().is_some_and(|number| number <= 10), "{number}"),
        _ => {}
    }
}

#[tokio::test]
async fn only_a_creator_makes_a_link_and_only_with_the_scope_fulfil() {
    let shop = Shop::new().await;
    let link = new_link(&shop, "Kim").await;
    assert_eq!(link.text_at("url"), format!("{PUBLIC_URL}/staff#{}", link.text_at("key")));
    let listed = ask(&shop, &shop.creator, "GET /v1/me/api_keys", Value::Null).await.expect(200).json();
    assert_eq!((&listed["items"][0]["helper"], &listed["items"][0]["url"]), (&json!(true), &Value::Null));

    let wider = json!({"name": "Kim", "rights": ["read", "fulfil"], "helper": true});
    ask(&shop, &shop.creator, "POST /v1/me/api_keys", wider).await.expect_invalid_fields(&["/rights"]);
    let of_buyer = json!({"name": "Kim", "rights": ["fulfil"], "helper": true});
    ask(&shop, &shop.buyer, "POST /v1/me/api_keys", of_buyer).await.expect_problem(403, "forbidden");
}

#[tokio::test]
async fn a_link_opens_shipping_and_pickups_and_no_other_route() {
    let shop = Shop::new().await;
    let key = new_link(&shop, "Kim").await.text_at("key");
    let document = shop.node.get("/openapi.json").send().await.expect(200).json();

    let mut open = Vec::new();
    for (template, item) in document["paths"].as_object().unwrap() {
        let parts = template.split('/').map(|part| if part.starts_with('{') { "x" } else { part });
        let path =
            parts.collect::<Vec<_>>().join("/") + if template == "/v1/me/sales" { "?status=to_ship" } else { "" };
        for (method, _) in item.as_object().unwrap().iter().filter(|(_, operation)| operation["security"] != json!([]))
        {
            let method = method.to_uppercase();
            if shop.node.call(&method, &path).token(&key).send_streaming().await.status() != 403 {
                open.push(format!("{method} {template}"));
            }
        }
    }
    open.sort();
    assert_eq!(open, OPEN);

    for query in ["", "?status=refunded", "?status=disputed", "?q=eve"] {
        ask(&shop, &key, &format!("GET /v1/me/sales{query}"), Value::Null).await.expect_problem(403, "missing_right");
    }
}

#[tokio::test]
async fn a_helper_ships_without_seeing_money_and_the_timeline_names_them() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("one").await;
    let link = new_link(&shop, "Kim").await;
    let key = link.text_at("key");
    let sale = format!("/v1/me/sales/{order}");

    for file in ["/v1/me/shipments.csv".to_owned(), format!("/v1/drops/{}/shipments.csv", shop.drop)] {
        let labels = shop.node.get(&file).token(&key).send().await.expect(200).text;
        assert!(labels.contains("Hauptstraße 5") && !labels.contains("EUR"), "{labels}");
    }
    let parcel = |number: &str| json!({"carrier": "DHL", "number": number});
    for (line, body) in [
        ("GET /v1/me/sales?status=to_ship".to_owned(), Value::Null),
        (format!("GET /v1/order_names?ids={order}"), Value::Null),
        (format!("POST /v1/orders/{order}/shipments"), parcel("A")),
        (format!("PUT {sale}/shipments/1"), parcel("B")),
        ("GET /v1/me/sales?status=shipped".to_owned(), Value::Null),
        (format!("DELETE {sale}/shipments/1"), Value::Null),
        (format!("GET {sale}"), Value::Null),
    ] {
        let response = ask(&shop, &key, &line, body).await.expect(200);
        assert_ne!(response.json()["items"], json!([]), "{line}");
        assert!(!response.text.contains("eve@example.com"), "{line}");
        assert_has_no_money(&response.json());
        shop.node.backend.advance(1);
    }
    ask(&shop, &shop.creator, &format!("POST /v1/orders/{order}/shipments"), parcel("C")).await.expect(200);

    // The names outlast the link.
    ask(&shop, &shop.creator, &format!("DELETE /v1/me/api_keys/{}", link.text_at("id")), Value::Null).await.expect(204);
    let expected =
        json!([["shipped", "Kim"], ["shipment_corrected", "Kim"], ["shipment_undone", "Kim"], ["shipped", null]]);
    assert_eq!(timeline(&shop, &order).await, expected);
    let audit = ask(&shop, OPERATOR_TOKEN, "GET /v1/admin/audit", Value::Null).await.expect(200).text;
    assert!(audit.contains(&format!("parcels=1 key={}", link.text_at("id"))), "{audit}");
}

#[tokio::test]
async fn a_helper_hands_over_and_the_seller_can_undo_it() {
    let pickup = json!({"place": "Market", "slots": [{"starts_at": SATURDAY, "ends_at": "2040-01-07T11:00:00.000Z"}]});
    let shop = Shop::selling(Node::new(), json!({"stock": 5, "pickup": pickup})).await;
    let order = shop.buy("one", None).await.expect(201).text_at("id");
    let choice = json!({"name": "Eve", "starts_at": SATURDAY});
    ask(&shop, &shop.buyer, &format!("PUT /v1/orders/{order}/pickup"), choice).await.expect(200);
    let card = json!({"payment_method": "pm_card_ok"});
    shop.post_with_key(&format!("/v1/orders/{order}/pay"), &shop.buyer, "pay", card).await.expect(202);
    shop.process_payment(&order).await;

    let key = new_link(&shop, "Kim").await.text_at("key");
    let collected = format!("/v1/me/sales/{order}/collected");
    for line in
        ["GET /v1/me/pickups".to_owned(), format!("GET /v1/me/sales?pickup_at={SATURDAY}"), format!("PUT {collected}")]
    {
        let response = ask(&shop, &key, &line, Value::Null).await.expect(200);
        assert!(response.text.contains("Market"), "{line}");
        assert_has_no_money(&response.json());
    }
    let undo = async || {
        let sale = ask(&shop, &shop.creator, &format!("DELETE {collected}"), Value::Null).await.expect(200).json();
        let marks = sale["pickup_marks"].as_array().unwrap().iter();
        marks.map(|mark| json!([mark["no_show"], mark["undone"], mark["by"]])).collect::<Vec<_>>()
    };
    assert_eq!(undo().await, [json!([false, false, "Kim"]), json!([false, true, null])]);

    for method in ["PUT", "DELETE"].repeat(15) {
        ask(&shop, &key, &format!("{method} {collected}"), Value::Null).await.expect(200);
    }
    assert_eq!(undo().await.len(), 20, "only the newest are kept");
}

#[tokio::test]
async fn a_program_with_the_scope_fulfil_still_gets_amounts() {
    let shop = lanterns().await;
    let order = shop.paid_parcel("one").await;
    let body = json!({"name": "Warehouse", "rights": ["fulfil"]});
    let key = ask(&shop, &shop.creator, "POST /v1/me/api_keys", body).await.expect(201).text_at("key");
    let parcels = json!({"parcels": [{"order_id": order, "carrier": "DHL"}]});
    ask(&shop, &key, "POST /v1/me/shipments", parcels).await.expect(200);

    let undone = ask(&shop, &key, &format!("DELETE /v1/me/sales/{order}/shipments/1"), Value::Null).await.expect(200);
    assert_eq!(undone.json()["unit_price"], euros(4_999));
    assert_eq!(timeline(&shop, &order).await, json!([["shipped", "Warehouse"], ["shipment_undone", "Warehouse"]]));
}

#[tokio::test]
async fn a_revoked_link_stops_on_a_node_that_has_not_heard_of_it() {
    let shop = lanterns().await;
    let link = new_link(&shop, "Kim").await;
    let other_node = Node::with_backend(Arc::clone(&shop.node.backend));
    let read = async || other_node.get("/v1/me/sales?status=to_ship").token(&link.text_at("key")).send().await;
    read().await.expect(200);

    ask(&shop, &shop.creator, &format!("DELETE /v1/me/api_keys/{}", link.text_at("id")), Value::Null).await.expect(204);
    read().await.expect_problem(401, "unauthenticated");
}
