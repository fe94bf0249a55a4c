//! Tests of lists of picks in entries and on the waitlist.

use serde_json::{Value, json};

use crate::entries::{items, room};
use crate::fixture::{Shop, TestResponse};

const PIECES: [&str; 4] = ["mug", "cup", "jug", "vase"];

fn picks(skus: &[&str]) -> Value {
    json!({ "picks": skus.iter().map(|sku| json!({ "sku": sku })).collect::<Value>() })
}

fn with(mut body: Value, field: &str, value: Value) -> Value {
    body[field] = value;
    body
}

/// The skus of the lines of an order, or of picks.
fn skus(list: &Value) -> Vec<&str> {
    list.as_array().into_iter().flatten().filter_map(|item| item["sku"].as_str()).collect()
}

impl Shop {
    async fn wait_for(&self, drop: &str, token: &str, body: Value) -> TestResponse {
        self.node.call("PUT", &format!("/v1/drops/{drop}/waitlist")).token(token).json(body).send().await
    }

    async fn order_item(&self, drop: &str, token: &str, sku: &str) -> TestResponse {
        let request = self.node.post("/v1/orders", json!({"drop_id": drop, "sku": sku, "quantity": 1}));
        request.header("idempotency-key", sku).token(token).send().await
    }

    async fn own_orders(&self, token: &str) -> Value {
        self.node.get("/v1/me/orders").token(token).send().await.expect(200).json()["items"].clone()
    }
}

#[tokio::test]
async fn entrants_get_their_picks_in_one_order_and_choose_again_before_latecomers() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(with(room(&PIECES), "cart", true.into())).await;
    let entrants = [shop.add_buyer("bo").await, shop.add_buyer("cleo").await];
    for entrant in &entrants {
        let entry = shop.enter(&drop, entrant, picks(&PIECES[..3])).await.expect(200).json();
        assert_eq!(skus(&entry["picks"]), PIECES[..3]);
        assert_eq!(entry["up_to"], 3);
    }
    shop.open_drops();
    let mut carts = Vec::new();
    for entrant in &entrants {
        let orders = shop.own_orders(entrant).await;
        assert_eq!(orders.as_array().map(Vec::len), Some(1), "{orders}");
        carts.push(skus(&orders[0]["lines"]).join(" "));
    }
    carts.sort();
    assert_eq!(carts, ["cup", "mug jug"]);
    assert_eq!(shop.read_drop(&drop, "/stats", &shop.creator).await.json()["waiting"], 2);
    assert!(shop.read_drop(&drop, "", &shop.creator).await.json()["entrants_first_until"].is_string());

    let latecomer = shop.add_buyer("dana").await;
    let refused = shop.order_item(&drop, &latecomer, "vase").await;
    assert!(refused.has("retry-after"));
    refused.expect_problem(409, "entrants_first");
    assert_eq!(shop.wait_for(&drop, &latecomer, picks(&["vase"])).await.expect(200).json()["status"], "waiting");
    shop.node.backend.advance(livedrop_domain::selling::drops::HEAD_START_MS);
    assert_eq!(skus(&shop.own_orders(&latecomer).await[0]["lines"]), ["vase"]);
    assert_eq!(shop.read_drop(&drop, "", &shop.creator).await.json().get("entrants_first_until"), None);
}

#[tokio::test]
async fn a_bad_list_names_its_fault_and_leaves_the_entry_as_it_was() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(room(&PIECES)).await;
    let entered = shop.enter(&drop, &shop.buyer, picks(&["mug", "cup"])).await.expect(200).json();
    assert_eq!(entered["up_to"], 1);
    let faults = [
        (picks(&["mug", "cup", "mug"]), "/picks/2/sku"),
        (picks(&["mug", "teapot"]), "/picks/1/sku"),
        (picks(&["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k"]), "/picks"),
        (picks(&[]), "/picks"),
        (json!({"picks": [{"sku": "mug", "quantity": 11}]}), "/picks/0/quantity"),
        (with(picks(&["mug", "cup"]), "up_to", 2.into()), "/up_to"),
        (with(picks(&["mug"]), "sku", "cup".into()), "/sku"),
        (with(picks(&["mug"]), "picks_version", "latest".into()), "/picks_version"),
        (json!({"sku": "mug", "up_to": 1}), "/up_to"),
    ];
    for (body, pointer) in faults {
        let problem = shop.enter(&drop, &shop.buyer, body).await.expect_problem(422, "invalid_request");
        assert_eq!(problem["errors"][0]["pointer"], pointer, "{problem}");
    }
    assert_eq!(shop.read_drop(&drop, "/entry", &shop.buyer).await.json(), entered);

    shop.node.set_stock(&shop.creator, &drop, "mug", 0).send().await.expect(200);
    let entry = shop.read_drop(&drop, "/entry", &shop.buyer).await.json();
    assert_eq!(
        entry["picks"],
        json!([{"sku": "mug", "quantity": 1, "withdrawn": true}, {"sku": "cup", "quantity": 1}])
    );
    shop.open_drops();
    assert_eq!(skus(&shop.own_orders(&shop.buyer).await[0]["lines"]), ["cup"]);
}

#[tokio::test]
async fn a_second_device_cannot_overwrite_a_list_that_it_has_not_seen() {
    let shop = Shop::with_mail().await;
    let room_drop = shop.add_drop(room(&PIECES)).await;
    let sold_out = shop.add_drop(json!({"items": items(&PIECES), "cart": true})).await;
    let holder = shop.add_buyer("holder").await;
    for sku in PIECES {
        shop.order_item(&sold_out, &holder, sku).await.expect(201);
    }
    for path in [format!("/v1/drops/{room_drop}/entry"), format!("/v1/drops/{sold_out}/waitlist")] {
        let put = async |list: &[&str], version: &Value| {
            let body = with(picks(list), "picks_version", version.clone());
            shop.node.call("PUT", &path).token(&shop.buyer).json(body).send().await
        };
        let seen = put(&["mug"], &"0".into()).await.expect(200).json()["picks_version"].clone();
        put(&["mug", "cup"], &seen).await.expect(200);
        // A request whose response was lost can be repeated.
        put(&["mug", "cup"], &seen).await.expect(200);
        put(&["jug"], &seen).await.expect_problem(409, "picks_changed");
        let list = shop.node.get(&path).token(&shop.buyer).send().await.json();
        assert_eq!(skus(&list["picks"]), ["mug", "cup"]);
    }
}

#[tokio::test]
async fn an_entrant_whose_free_item_was_confirmed_has_no_list_to_overwrite() {
    let shop = Shop::with_mail().await;
    let free = json!({"amount": 0, "currency": "EUR"});
    let items = json!([{"sku": "sticker", "stock": 1, "price": free}, {"sku": "mug", "stock": 1}]);
    let drop = shop.add_drop(with(room(&[]), "items", items)).await;
    shop.enter(&drop, &shop.buyer, picks(&["sticker"])).await.expect(200);
    shop.open_drops();
    shop.order_item(&drop, &shop.add_buyer("holder").await, "mug").await.expect(201);
    shop.read_drop(&drop, "/waitlist", &shop.buyer).await.expect_problem(404, "not_found");
    shop.wait_for(&drop, &shop.buyer, with(picks(&["mug"]), "picks_version", "0".into())).await.expect(200);
}

#[tokio::test]
async fn an_added_pick_passes_nobody_and_costs_no_place() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(json!({"items": items(&PIECES), "cart": true})).await;
    let holder = shop.add_buyer("holder").await;
    for sku in ["mug", "cup"] {
        shop.order_item(&drop, &holder, sku).await.expect(201);
    }
    shop.wait_for(&drop, &shop.buyer, json!({"sku": "mug"})).await.expect(200);
    shop.wait_for(&drop, &shop.add_buyer("cleo").await, picks(&["cup", "mug"])).await.expect(200);
    let added = shop.wait_for(&drop, &shop.buyer, json!({"sku": "cup"})).await.expect(200).json();
    assert_eq!(added["sku"], "cup");
    assert_eq!([&added["picks"][0]["position"], &added["picks"][1]["position"], &added["up_to"]], [1, 2, 2]);
    shop.wait_for(&drop, &shop.buyer, picks(&["mug", "jug"])).await.expect_problem(409, "units_available");
    assert_eq!(shop.read_drop(&drop, "/stats", &shop.creator).await.json()["waiting"], 2);
}

#[tokio::test]
async fn entrants_from_before_picks_keep_their_places() {
    let shop = Shop::with_mail().await;
    shop.node.backend.activate_version(5);
    let drop = shop.add_drop(room(&PIECES)).await;
    shop.enter(&drop, &shop.buyer, json!({"choices": ["jug", "mug"]})).await.expect(200);
    shop.node.backend.activate_latest_version();
    shop.open_drops();
    assert_eq!(skus(&shop.own_orders(&shop.buyer).await[0]["lines"]), ["jug"]);
}
