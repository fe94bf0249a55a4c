//! Tests of waiting rooms and choices: the options of a drop, entries, places and statistics.

use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::draws;
use livedrop_domain::{AliasId, MINUTE_MS};
use livedrop_serializers::format;
use serde_json::{Value, json};

use crate::fixture::{NOW, RequestBuilder, Shop, TestResponse};

/// From now until the drops open.
const START_MS: u64 = 10 * MINUTE_MS;

fn after(ms: u64) -> String {
    format::time(NOW.after_ms(ms)).to_string()
}

/// One unit of each of these items.
pub fn items(skus: &[&str]) -> Value {
    skus.iter().map(|sku| json!({"sku": sku, "stock": 1})).collect()
}

pub fn room(skus: &[&str]) -> Value {
    json!({"items": items(skus), "waiting_room": true, "starts_at": after(START_MS)})
}

impl Shop {
    async fn create(&self, mut body: Value) -> TestResponse {
        body["product_id"] = self.node.product(&self.creator).await.json()["id"].clone();
        self.node.post("/v1/drops", livedrop_fakes::without_defaults(body)).token(&self.creator).send().await
    }

    pub async fn add_drop(&self, body: Value) -> String {
        self.create(body).await.expect(201).text_at("id")
    }

    pub async fn add_buyer(&self, name: &str) -> String {
        self.node.account(name, "buyer").await
    }

    fn entry(&self, method: &str, drop: &str, token: &str) -> RequestBuilder<'_> {
        self.node.call(method, &format!("/v1/drops/{drop}/entry")).token(token)
    }

    pub async fn enter(&self, drop: &str, token: &str, body: Value) -> TestResponse {
        self.entry("PUT", drop, token).json(body).send().await
    }

    pub async fn read_drop(&self, drop: &str, suffix: &str, token: &str) -> TestResponse {
        self.node.get(&format!("/v1/drops/{drop}{suffix}")).token(token).send().await
    }

    pub fn open_drops(&self) {
        self.node.backend.advance(START_MS);
        self.node.backend.advance(1);
    }

    fn room_key(&self, drop: &str) -> [u8; 32] {
        let id = drop.parse().expect("it is an id");
        read_state(&*self.node.backend, |view| draws::room_key(view, id)).expect("the state can be read").value
    }
}

#[tokio::test]
async fn the_opening_serves_entrants_by_their_places() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(room(&["bowl", "cup"])).await;
    let mut entrants = Vec::new();
    for name in ["bo", "cleo", "dana", "finn"] {
        let token = shop.add_buyer(name).await;
        let entered = shop.enter(&drop, &token, json!({"choices": ["cup", "bowl"]})).await.expect(200);
        assert_eq!((entered.text_at("sku"), &entered.json()["choices"]), ("cup".into(), &json!(["cup", "bowl"])));
        entrants.push((entered.text_at("alias").parse::<AliasId>().expect("it is an alias"), token));
    }
    shop.open_drops();
    let key = shop.room_key(&drop);
    entrants.sort_by_key(|(alias, _)| draws::place(&key, *alias));
    let expected = [("offered", "cup"), ("offered", "bowl"), ("waiting", "cup"), ("waiting", "cup")];
    for (at, ((_, token), (status, sku))) in entrants.iter().zip(expected).enumerate() {
        assert_eq!(shop.read_drop(&drop, "/entry", token).await.expect(200).json()["place"], at + 1);
        let line = shop.read_drop(&drop, "/waitlist", token).await.expect(200);
        assert_eq!((line.text_at("status"), line.text_at("sku")), (status.into(), sku.into()));
        assert_eq!(line.json().get("passed_over"), None);
    }
    let closed = shop.read_drop(&drop, "", &shop.creator).await.json();
    assert_eq!(closed["waiting_room"]["entrants"], 4);
    assert!(closed["waiting_room"]["closed_at"].is_string(), "{closed}");

    let token = &entrants[3].1;
    let late = shop.enter(&drop, token, json!({"sku": "cup"})).await.expect_problem(409, "draw_closed");
    assert_eq!(late["detail"], "The waiting room has closed. Place an order, or join the waitlist.");
    let stays = shop.entry("DELETE", &drop, token).send().await.expect_problem(409, "draw_closed");
    assert_eq!(stays["detail"], "The waiting room has closed. Leave the waitlist, or cancel your order.");
}

#[tokio::test]
async fn nothing_reveals_a_rank_before_the_opening() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(room(&["cup"])).await;
    let (bo, cleo) = (shop.add_buyer("bo").await, shop.add_buyer("cleo").await);
    let mut secrets = vec![format::hex(&shop.room_key(&drop))];
    for token in [&bo, &cleo] {
        let entered = shop.enter(&drop, token, json!({})).await.expect(200);
        assert_eq!(entered.json().get("place"), None);
        let alias = entered.text_at("alias").parse().expect("it is an alias");
        secrets.push(draws::place(&shop.room_key(&drop), alias).to_string());
        shop.read_drop(&drop, "/waitlist", token).await.expect_problem(404, "not_found");
        let join = shop.node.call("PUT", &format!("/v1/drops/{drop}/waitlist")).token(token).json(json!({}));
        join.send().await.expect_problem(425, "drop_not_open");
        shop.node.buy(token, &drop, 1, "early").send().await.expect_problem(425, "drop_not_open");
    }
    let document = shop.node.get("/openapi.json").send().await.json();
    let routes = document["paths"].as_object().expect("it has paths").iter();
    let readable = routes.filter(|(_, methods)| methods["get"].is_object());
    let paths: Vec<String> = readable
        .filter(|(_, methods)| !methods["get"].to_string().contains("text/event-stream"))
        .map(|(path, _)| path.replace("{id}", &drop))
        .filter(|path| !path.contains('{') && (path.starts_with("/v1/drops") || path.starts_with("/v1/me")))
        .collect();
    for is_cancelled in [false, true] {
        if is_cancelled {
            let cancel = shop.node.call("POST", &format!("/v1/drops/{drop}/cancel"));
            cancel.token(&shop.creator).send().await.expect(200);
        }
        for path in &paths {
            for token in [&bo, &shop.creator] {
                let body = shop.node.get(path).token(token).send().await.text;
                let has_secret = secrets.iter().any(|secret| body.contains(secret));
                assert!(!has_secret && !body.contains("\"place\"") && !body.contains("\"position\""), "{path}: {body}");
            }
        }
    }
}

#[tokio::test]
async fn a_room_takes_entries_for_half_an_hour() {
    let shop = Shop::with_mail().await;
    let bo = shop.add_buyer("bo").await;
    let made = shop.create(json!({"stock": 1, "waiting_room": true, "starts_at": after(35 * MINUTE_MS)})).await;
    let (drop, announced) = (made.text_at("id"), made.json());
    let opens_at = after(5 * MINUTE_MS);
    let hash = format::hex(aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, &shop.room_key(&drop)).as_ref());
    assert_eq!(announced["waiting_room"], json!({"opens_at": opens_at, "entrants": 0, "key_hash": hash}));
    assert_eq!((&announced["share_per_source"], announced.get("draw")), (&json!(true), None));

    let early = shop.enter(&drop, &bo, json!({})).await.expect_problem(425, "drop_not_open");
    assert_eq!(early["opens_at"], opens_at);
    assert_eq!(early["detail"], format!("The waiting room opens at {opens_at}."));
    shop.node.backend.advance(5 * MINUTE_MS);
    shop.enter(&drop, &bo, json!({})).await.expect(200);
}

#[tokio::test]
async fn an_entry_changes_the_etag_but_does_not_block_an_edit() {
    let shop = Shop::with_mail().await;
    let (drop, bo) = (shop.add_drop(room(&["cup"])).await, shop.add_buyer("bo").await);
    let path = format!("/v1/drops/{drop}");
    let empty = shop.node.get(&path).send().await.expect(200);
    let etag = empty.header("etag");
    shop.node.get(&path).header("if-none-match", etag).send().await.expect(304);
    shop.enter(&drop, &bo, json!({})).await.expect(200);
    let entered = shop.node.get(&path).header("if-none-match", etag).send().await.expect(200);
    assert_eq!(entered.json()["waiting_room"]["entrants"], 1);
    let edit = shop.node.call("PATCH", &path).token(&shop.creator).header("if-match", etag);
    let edited = edit.json(json!({"title": "Kiln"})).send().await.expect(200);
    assert_eq!(edited.json()["waiting_room"], entered.json()["waiting_room"]);
    shop.entry("DELETE", &drop, &bo).send().await.expect(204);
    assert_eq!(shop.node.get(&path).send().await.json()["waiting_room"]["entrants"], 0);
}

#[tokio::test]
async fn choices_are_different_items_of_the_drop() {
    let shop = Shop::with_mail().await;
    let skus = ["a", "b", "c", "d", "e", "f"];
    let draw = json!({"items": items(&skus), "mode": "draw", "draw_at": after(START_MS)});
    let bo = shop.add_buyer("bo").await;
    for drop in [shop.add_drop(room(&skus)).await, shop.add_drop(draw).await] {
        for choices in [json!([]), json!(skus), json!(["a", "a"]), json!(["z"]), json!(["a", "z"]), json!(["z", "a"])] {
            shop.enter(&drop, &bo, json!({"choices": choices})).await.expect_invalid_fields(&["/choices"]);
        }
        shop.enter(&drop, &bo, json!({"sku": "a", "choices": ["b"]})).await.expect_invalid_fields(&["/choices"]);
        shop.enter(&drop, &bo, json!({})).await.expect_invalid_fields(&["/sku"]);
        shop.enter(&drop, &bo, json!({"choices": skus[1..]})).await.expect(200);
        assert_eq!(shop.read_drop(&drop, "/entry", &bo).await.json()["choices"], json!(skus[1..]));
        assert_eq!(shop.enter(&drop, &bo, json!({"sku": "a"})).await.expect(200).json()["choices"], json!(["a"]));
    }
}

#[tokio::test]
async fn the_creator_sees_who_wants_each_item_and_adds_stock() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(room(&["bowl", "cup", "jug"])).await;
    let (bo, cleo) = (shop.add_buyer("bo").await, shop.add_buyer("cleo").await);
    shop.enter(&drop, &bo, json!({"choices": ["cup", "bowl"]})).await.expect(200);
    shop.enter(&drop, &cleo, json!({"sku": "cup"})).await.expect(200);
    let waiting = async || {
        let stats = shop.read_drop(&drop, "/stats", &shop.creator).await.expect(200).json();
        json!([stats["waiting"], stats["waiting_per_item"]])
    };
    assert_eq!(waiting().await, json!([2, [1, 2, 0]]));
    shop.node.set_stock(&shop.creator, &drop, "cup", 2).send().await.expect(200);
    shop.open_drops();
    assert_eq!(waiting().await, json!([0, [0, 0, 0]]));
    for token in [&bo, &cleo] {
        assert_eq!(shop.read_drop(&drop, "/waitlist", token).await.expect(200).text_at("sku"), "cup");
    }
}

#[tokio::test]
async fn entrants_limit_edits_and_learn_of_a_higher_price() {
    let shop = Shop::with_mail().await;
    let (drop, bo) = (shop.add_drop(room(&["bowl", "cup"])).await, shop.add_buyer("bo").await);
    assert_eq!(shop.enter(&drop, &bo, json!({"sku": "cup"})).await.json()["price_has_risen"], false);
    for change in [json!({"waiting_room": false}), json!({"items": items(&["cup", "bowl"])})] {
        shop.edit_drop(&drop, change).await.expect_problem(409, "has_entrants");
    }
    shop.edit_drop(&drop, json!({"price": {"amount": 5_999, "currency": "EUR"}})).await.expect(200);
    assert_eq!(shop.read_drop(&drop, "/entry", &bo).await.json()["price_has_risen"], true);
    assert_eq!(shop.enter(&drop, &bo, json!({"sku": "cup"})).await.json()["price_has_risen"], false);
}

#[tokio::test]
async fn a_room_needs_a_start_and_excludes_draws_and_timed_editions() {
    let shop = Shop::with_mail().await;
    shop.create(json!({"stock": 1, "waiting_room": true})).await.expect_invalid_fields(&["/starts_at"]);
    let (start, end) = (after(START_MS), after(2 * START_MS));
    let draw = json!({"stock": 1, "starts_at": start, "mode": "draw", "draw_at": end});
    let edition = json!({"timed_edition": true, "starts_at": start, "ends_at": end});
    for mut body in [draw, edition] {
        let drop = shop.add_drop(body.clone()).await;
        shop.edit_drop(&drop, json!({"waiting_room": true})).await.expect_invalid_fields(&["/waiting_room"]);
        body["waiting_room"] = json!(true);
        shop.create(body).await.expect_invalid_fields(&["/waiting_room"]);
    }
    let drop = shop.add_drop(room(&["cup"])).await;
    shop.edit_drop(&drop, json!({"timed_edition": true, "ends_at": end}))
        .await
        .expect_invalid_fields(&["/waiting_room"]);
}

#[tokio::test]
async fn the_room_is_fixed_at_the_opening_and_the_share_is_not() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(room(&["cup"])).await;
    let plain = shop.edit_drop(&drop, json!({"waiting_room": false})).await.expect(200).json();
    assert_eq!((plain.get("waiting_room"), plain.get("share_per_source")), (None, Some(&json!(true))));
    assert!(shop.edit_drop(&drop, json!({"waiting_room": true})).await.expect(200).json()["waiting_room"].is_object());
    shop.open_drops();
    shop.edit_drop(&drop, json!({"waiting_room": false})).await.expect_problem(409, "wrong_status");
    for applies in [false, true] {
        let edited = shop.edit_drop(&drop, json!({"share_per_source": applies})).await.expect(200);
        assert_eq!(edited.json()["share_per_source"], applies);
    }
}

#[tokio::test]
async fn a_duplicate_has_a_room_of_its_own_unless_it_opens_at_once() {
    let shop = Shop::with_mail().await;
    let cups = json!({"stock": 2, "waiting_room": true, "starts_at": after(START_MS)});
    let original = shop.create(cups).await.expect(201);
    let path = format!("/v1/drops/{}/duplicate", original.text_at("id"));
    let duplicate = async |body| shop.node.post(&path, body).token(&shop.creator).send().await.expect(201).json();
    let later = duplicate(json!({"starts_at": after(2 * START_MS)})).await;
    let hash = &later["waiting_room"]["key_hash"];
    assert!(hash.is_string() && *hash != original.json()["waiting_room"]["key_hash"], "{later}");
    let at_once = duplicate(json!({})).await;
    assert_eq!((at_once.get("waiting_room"), &at_once["share_per_source"]), (None, &json!(true)));
}

#[tokio::test]
async fn entrants_of_one_network_get_its_share_and_are_told_so() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(json!({"stock": 10, "waiting_room": true, "starts_at": after(START_MS)})).await;
    let mut tokens = Vec::new();
    for name in ["bo", "cleo", "dana"] {
        let token = shop.add_buyer(name).await;
        shop.entry("PUT", &drop, &token).with_peer("192.0.2.7").json(json!({})).send().await.expect(200);
        tokens.push(token);
    }
    shop.open_drops();
    let mut passed_over = Vec::new();
    for token in &tokens {
        let line = shop.read_drop(&drop, "/waitlist", token).await.expect(200).json();
        if line["status"] == "waiting" {
            passed_over.push(line["passed_over"].clone());
        }
    }
    assert_eq!(passed_over, [json!(true)]);
}

#[tokio::test]
async fn a_cart_over_the_share_is_not_sent_to_the_waitlist() {
    let shop = Shop::with_mail().await;
    let drop = shop.add_drop(json!({"stock": 30, "cart": true, "share_per_source": true})).await;
    let bo = shop.add_buyer("bo").await;
    let buy = |key| shop.node.buy(&bo, &drop, 1, key).with_peer("192.0.2.7").send();
    let order = buy("first").await.expect(201).text_at("id");
    buy("second").await.expect(201);
    buy("third").await.expect(201);
    let names_waitlist = |problem: Value| problem["detail"].to_string().contains("waitlist");
    assert!(names_waitlist(buy("fourth").await.expect_problem(409, "share_reached")));
    let line = shop.node.call("PUT", &format!("/v1/orders/{order}/lines/default")).token(&bo);
    assert!(!names_waitlist(line.json(json!({"quantity": 2})).send().await.expect_problem(409, "share_reached")));
}

#[tokio::test]
async fn a_buyer_has_unpaid_orders_in_at_most_five_drops_of_a_creator() {
    let shop = Shop::with_mail().await;
    let bo = shop.add_buyer("bo").await;
    let buy_in_new_drop = async || {
        let drop = shop.add_drop(json!({"stock": 1, "per_customer_limit": 1})).await;
        shop.node.buy(&bo, &drop, 1, &drop).send().await
    };
    for _ in 0..5 {
        buy_in_new_drop().await.expect(201);
    }
    let refused = buy_in_new_drop().await.expect_problem(409, "too_many_unpaid");
    assert_eq!(
        refused["detail"],
        "You have unpaid orders in 5 other drops of this creator. Pay or cancel one of them first."
    );
}
