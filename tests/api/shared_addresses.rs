//! Tests of orders to the same address, and of refunding several orders at once.

use livedrop_domain::notifying::messaging;
use livedrop_workers::push;
use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, lanterns};

impl Shop {
    /// A paid order of 54.89 to this street in Dresden.
    async fn paid_to(&self, key: &str, line1: &str) -> String {
        self.node.backend.advance(1);
        let order = self.paid_parcel(key).await;
        let address = json!({"name": key, "line1": line1, "postal_code": "01067", "city": "Dresden", "country": "DE"});
        let request = self.node.call("PUT", &format!("/v1/orders/{order}/address")).json(address);
        request.token(&self.buyer).send().await.expect(200);
        order
    }

    /// The order ids of each group, read one group at a time.
    async fn groups(&self) -> Vec<Vec<String>> {
        let (mut groups, mut cursor) = (Vec::new(), Some(String::new()));
        while let Some(query) = cursor {
            let path = format!("/v1/drops/{}/shared_addresses?limit=1{query}", self.drop);
            let page = self.node.get(&path).token(&self.creator).send().await.expect(200).json();
            for group in page["items"].as_array().expect("a page has items") {
                groups.push(crate::fixture::items(&json!({"items": group["orders"]}), "order_id"));
            }
            cursor = page["next_cursor"].as_str().map(|cursor| format!("&cursor={cursor}"));
        }
        groups
    }

    async fn refund_orders(&self, body: Value) -> TestResponse {
        self.node.post(&format!("/v1/drops/{}/refunds", self.drop), body).token(&self.creator).send().await
    }
}

#[tokio::test]
async fn orders_are_grouped_by_building_until_all_are_shipped() {
    let shop = lanterns().await;
    let mut orders = Vec::new();
    let streets = ["Am Markt 1", "Hauptstr. 5", "Hauptstraße 15", "HAUPTSTRASSE 5", "am markt 1", "Haupt-Str 5, Whg 2"];
    for (index, street) in streets.into_iter().enumerate() {
        orders.push(shop.paid_to(&format!("order-{index}"), street).await);
    }
    let of = |indices: &[usize]| indices.iter().map(|index| orders[*index].clone()).collect::<Vec<_>>();
    let applied = livedrop_consensus::backend::Backend::applied(&*shop.node.backend);
    assert_eq!(shop.groups().await, [of(&[1, 3, 5]), of(&[0, 4])]);
    assert_eq!(livedrop_consensus::backend::Backend::applied(&*shop.node.backend), applied, "nothing is stored");
    for index in [0, 1, 4] {
        shop.ship(&orders[index], json!({"carrier": "DHL"})).await.expect(200);
    }
    assert_eq!(shop.groups().await, [of(&[3, 5, 1])]);
}

#[tokio::test]
async fn a_group_that_grows_or_shrinks_between_pages_is_listed_once() {
    let shop = lanterns().await;
    shop.node.backend.execute(messaging::Command::AddKeys(push::generate_keys()));
    let mut orders = Vec::new();
    let streets = ["Hauptstr. 5", "Hauptstr. 5", "Am Markt 1", "Am Markt 1", "Hauptstr. 5"];
    for (index, street) in streets.into_iter().enumerate() {
        orders.push(shop.paid_to(&format!("order-{index}"), street).await);
    }
    let read = async |query: &str| {
        shop.node.get(&format!("/v1/me/shared_addresses?{query}")).token(&shop.creator).send().await.expect(200).json()
    };
    let first = read("limit=1").await;
    assert_eq!(first["items"][0]["orders"][0]["order_id"], json!(orders[0]));

    shop.ship(&orders[0], json!({"carrier": "DHL"})).await.expect(200);
    for key in ["third", "fourth"] {
        shop.paid_to(key, "Am Markt 1").await;
    }

    let rest = read(&format!("cursor={}", first["next_cursor"].as_str().expect("there are more"))).await;
    assert_eq!(rest["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(rest["items"][0]["orders"][0]["order_id"], json!(orders[2]));
}

#[tokio::test]
async fn remembered_groups_follow_addresses_and_limits() {
    let ships_to = json!([{"country": "DE", "postage": {"amount": 490, "currency": "EUR"}}]);
    let terms = json!({"stock": 9, "per_customer_limit": 1, "ships_to": ships_to});
    let mut shop = Shop::new().await.with_drop(terms).await;
    shop.node.backend.execute(messaging::Command::AddKeys(push::generate_keys()));
    shop.paid_to("first", "Hauptstr. 5").await;
    shop.buyer = shop.node.account("kim", "buyer").await;
    let second = shop.paid_to("second", "Hauptstr. 5").await;
    let over_limit = async || {
        let page = shop.node.get("/v1/me/shared_addresses").token(&shop.creator).send().await.expect(200).json();
        page["items"].as_array().expect("a page has items").iter().map(|group| group["over_limit"] == true).collect()
    };

    let found: Vec<bool> = over_limit().await;
    assert_eq!(found, [true]);
    shop.edit_drop(&shop.drop, json!({"per_customer_limit": 2})).await.expect(200);
    assert_eq!(over_limit().await, [false]);

    let moved =
        json!({"name": "Kim", "line1": "Am Markt 1", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    shop.set_address(&second, moved).await.expect(200);
    assert_eq!(over_limit().await, [false; 0]);
}

#[tokio::test]
async fn remembered_groups_equal_those_that_are_found_anew() {
    let shop = lanterns().await;
    shop.node.backend.execute(messaging::Command::AddKeys(push::generate_keys()));
    let assert_same = async |step: &str| {
        let page = shop.node.get("/v1/me/shared_addresses").token(&shop.creator).send().await.expect(200).json();
        let groups = page["items"].as_array().expect("a page has items").iter();
        let remembered: Vec<_> =
            groups.map(|group| crate::fixture::items(&json!({"items": group["orders"]}), "order_id")).collect();
        assert_eq!(remembered, shop.groups().await, "{step}");
    };

    let mut orders = Vec::new();
    let streets = ["Am Markt 1", "Hauptstr. 5", "Lindenweg 5", "Haubtstrasse 5", "am markt 1", "Ring 2"];
    for (index, street) in streets.into_iter().enumerate() {
        orders.push(shop.paid_to(&format!("order-{index}"), street).await);
        assert_same(street).await;
    }
    for (index, street) in [(5, "Hauptstr. 5"), (0, "Lindenweg 5"), (3, "Ring 9")] {
        let moved = json!({"name": "Kim", "line1": street, "postal_code": "01067", "city": "Dresden", "country": "DE"});
        shop.set_address(&orders[index], moved).await.expect(200);
        assert_same(street).await;
    }
    assert_eq!(shop.groups().await.len(), 2);
}

#[tokio::test]
async fn chosen_orders_are_refunded_and_restocked_once_for_the_amount_that_was_shown() {
    let shop = lanterns().await;
    let mut orders = Vec::new();
    for key in ["shipped", "whole", "part"] {
        orders.push(shop.paid_to(key, "Hauptstr. 5").await);
    }
    shop.ship(&orders[0], json!({"carrier": "DHL"})).await.expect(200);
    let part = format!("/v1/orders/{}/refunds", orders[2]);
    shop.post_with_key(&part, &shop.creator, "part", json!({"amount": 489})).await.expect(202);
    let euros = |amount: u64| json!({"amount": amount, "currency": "EUR"});

    let twice = [&orders[..], &orders[1..2]].concat();
    let plan = shop.refund_orders(json!({"order_ids": twice, "dry_run": true})).await.expect(200).json();
    assert_eq!((&plan["order_ids"], &plan["amount"], &plan["units"]), (&json!(orders[1..]), &euros(10_489), &json!(2)));
    assert_eq!(plan["skipped"][0]["order_id"], json!(orders[0]));
    shop.refund_orders(json!({"order_ids": orders})).await.expect_invalid_fields(&["/max_amount"]);
    let less = json!({"order_ids": orders, "max_amount": euros(10_488)});
    shop.refund_orders(less).await.expect_problem(409, "wrong_status");
    let elsewhere = shop.node.drop(&shop.creator, json!({"stock": 1})).await;
    let foreign = shop.node.buy(&shop.buyer, &elsewhere, 1, "foreign").send().await.expect(201).text_at("id");
    let mixed = json!({"order_ids": [orders[1], foreign], "max_amount": euros(99_999)});
    shop.refund_orders(mixed).await.expect_invalid_fields(&["/order_ids/1"]);
    assert_eq!(shop.order(&orders[1]).await["status"], json!("confirmed"));

    let confirmed = json!({"order_ids": orders, "max_amount": plan["amount"]});
    assert_eq!(shop.refund_orders(confirmed.clone()).await.expect(202).json(), plan);
    assert_eq!(shop.refund_orders(confirmed).await.expect(202).json()["amount"], euros(0));
    for order in &orders[1..] {
        shop.process_payment(order).await;
        assert_eq!(shop.order(order).await["payment"]["refunded"], euros(5_489));
    }
    assert_eq!((shop.counts().await, shop.groups().await.len()), (json!([8, 0, 1]), 0));
}
