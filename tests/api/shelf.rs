//! The count and the price of a product, across its drops.

use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse, euros};

/// A shop with one product, a vase for 34.00.
struct Potter {
    shop: Shop,
    vase: String,
}

impl Potter {
    async fn with_vases(on_shelf: u64) -> Self {
        let mut potter = Potter { shop: Shop::new().await, vase: String::new() };
        potter.vase = potter.add_product("Vase", on_shelf).await;
        potter
    }

    async fn add_product(&self, name: &str, on_shelf: u64) -> String {
        let product = json!({"name": name, "price": euros(3_400), "on_shelf": on_shelf});
        self.post("/v1/products", product).await.expect(201).text_at("id")
    }

    async fn post(&self, path: &str, body: Value) -> TestResponse {
        self.shop.node.post(path, body).token(&self.shop.creator).send().await
    }

    async fn get(&self, path: &str) -> Value {
        self.shop.node.get(path).token(&self.shop.creator).send().await.expect(200).json()
    }

    async fn schedule(&self, stock: u64, from_shelf: u64) -> TestResponse {
        self.post("/v1/drops", json!({"product_id": self.vase, "stock": stock, "from_shelf": from_shelf})).await
    }

    async fn open_drop(&mut self, stock: u64, from_shelf: u64) {
        self.shop.drop = self.schedule(stock, from_shelf).await.expect(201).text_at("id");
    }

    async fn post_to_drop(&self, action: &str, body: Value) -> TestResponse {
        self.post(&format!("/v1/drops/{}/{action}", self.shop.drop), body).await
    }

    async fn change(&self, change: Value) -> TestResponse {
        self.post(&format!("/v1/products/{}/shelf", self.vase), change).await
    }

    async fn shelf(&self) -> Value {
        self.get(&format!("/v1/me/shelves?product_ids={}", self.vase)).await["items"][0].clone()
    }

    /// The places in which the vase has units.
    async fn places(&self) -> Value {
        let shelf = self.shelf().await;
        let count = &shelf["counts"][0];
        let mut places = json!({});
        let mut made = 0;
        for place in ["on_shelf", "available", "held", "sold", "gone"] {
            let units = count[place].as_u64().unwrap();
            made += units;
            if units > 0 {
                places[place] = json!(units);
            }
        }
        assert_eq!(count["made"], made);
        places
    }
}

#[tokio::test]
async fn a_drop_borrows_units_from_the_shelf_and_returns_what_it_does_not_sell() {
    let mut potter = Potter::with_vases(8).await;
    potter.schedule(5, 6).await.expect_invalid_fields(&["/from_shelf"]);
    potter.open_drop(10, 6).await;
    assert_eq!(potter.places().await, json!({"on_shelf": 2, "available": 10}));

    let more = |units: u64| json!({"changes": [{"sku": "default", "stock": 10 + units, "from_shelf": units}]});
    potter.post_to_drop("items", more(3)).await.expect_problem(409, "sold_out");
    potter.post_to_drop("items", more(2)).await.expect(200);
    assert_eq!(potter.shelf().await["counts"][0]["drops"][0]["units"], 12);

    let fewer = json!({"changes": [{"sku": "default", "stock": 7}], "to_shelf": true});
    potter.post_to_drop("items", fewer).await.expect(200);
    assert_eq!(potter.places().await, json!({"on_shelf": 5, "available": 7}));

    potter.post_to_drop("end", json!({})).await.expect(200);
    potter.change(json!({"kind": "sold_elsewhere"})).await.expect(200);
    assert_eq!(potter.places().await, json!({"on_shelf": 11, "gone": 1}));
}

#[tokio::test]
async fn only_one_of_two_devices_gets_the_last_unit() {
    let potter = Potter::with_vases(1).await;
    let (phone, laptop) = tokio::join!(potter.schedule(1, 1), potter.schedule(3, 1));
    let refused = if phone.json()["code"].is_null() { laptop } else { phone };
    assert!(refused.expect(409).text_at("detail").contains("Your shelf has 0"));
    assert_eq!(potter.get("/v1/me/drops").await["items"].as_array().unwrap().len(), 1);

    let potter = Potter::with_vases(1).await;
    let path = format!("/v1/products/{}/shelf", potter.vase);
    for (device, status) in [("phone", 200), ("phone", 200), ("laptop", 409)] {
        let sale = json!({"kind": "sold_elsewhere"});
        potter.shop.post_with_key(&path, &potter.shop.creator, device, sale).await.expect(status);
    }
    assert_eq!(potter.places().await, json!({"gone": 1}));
}

#[tokio::test]
async fn a_piece_in_a_cart_is_sold_elsewhere_only_by_cancelling_the_hold() {
    let mut potter = Potter::with_vases(1).await;
    potter.open_drop(1, 1).await;
    let order = potter.shop.buy("hold", None).await.expect(201).text_at("id");
    potter.change(json!({"kind": "sold_elsewhere"})).await.expect_problem(409, "unit_held");
    assert_eq!(potter.places().await, json!({"held": 1}));

    potter.change(json!({"kind": "sold_elsewhere", "cancel_hold": true})).await.expect(200);
    assert_eq!(potter.shop.order(&order).await["status"], "cancelled");
    assert_eq!(potter.places().await, json!({"gone": 1}));
    potter.shop.buy("again", None).await.expect_problem(409, "sold_out");
}

#[tokio::test]
async fn a_piece_that_is_being_paid_for_stays_with_its_buyer() {
    let mut potter = Potter::with_vases(1).await;
    potter.open_drop(1, 1).await;
    let order = potter.shop.buy("pay", Some("pm_card_ok")).await.text_at("id");
    let sale = json!({"kind": "sold_elsewhere", "cancel_hold": true});
    potter.change(sale.clone()).await.expect_problem(409, "unit_being_paid");

    potter.shop.process_payment(&order).await;
    potter.change(sale).await.expect_problem(409, "sold_out");
    assert_eq!(potter.places().await, json!({"sold": 1}));
    assert!(potter.shelf().await["counts"][0]["last_sold_at"].is_string());
}

#[tokio::test]
async fn a_copy_has_a_piece_only_while_it_is_on_the_shelf() {
    let mut potter = Potter::with_vases(1).await;
    potter.open_drop(1, 1).await;
    let copy = || potter.post_to_drop("duplicate", json!({}));
    copy().await.expect_problem(409, "wrong_status");

    let order = potter.shop.buy("pay", Some("pm_card_ok")).await.text_at("id");
    potter.post_to_drop("end", json!({})).await.expect(200);
    copy().await.expect_problem(409, "wrong_status");
    potter.shop.process_payment(&order).await;
    copy().await.expect_problem(409, "wrong_status");

    assert_eq!(potter.change(json!({"kind": "came_back"})).await.expect(200).json()["one_off"], true);
    copy().await.expect(201);
    copy().await.expect_problem(409, "wrong_status");
    assert_eq!(potter.places().await, json!({"available": 1}));
}

#[tokio::test]
async fn a_single_unit_that_has_moved_on_is_not_copied_again() {
    let mut potter = Potter::with_vases(2).await;
    potter.open_drop(1, 1).await;
    potter.post_to_drop("end", json!({})).await.expect(200);
    potter.post_to_drop("duplicate", json!({})).await.expect(201);
    potter.post_to_drop("duplicate", json!({})).await.expect_problem(409, "wrong_status");
    assert_eq!(potter.places().await, json!({"on_shelf": 1, "available": 1}));
}

#[tokio::test]
async fn mistaken_changes_are_refused_and_a_count_undoes_others() {
    let potter = Potter::with_vases(2).await;
    for (change, field) in [
        (json!({"kind": "made_more", "units": 0}), "/units"),
        (json!({"kind": "counted"}), "/units"),
        (json!({"kind": "made_more", "variant": "XL"}), "/variant"),
        (json!({"kind": "came_back", "cancel_hold": true}), "/cancel_hold"),
    ] {
        potter.change(change).await.expect_invalid_fields(&[field]);
    }
    potter.change(json!({"kind": "came_back"})).await.expect_problem(409, "wrong_status");
    potter.change(json!({"kind": "sold_elsewhere", "units": 3})).await.expect_problem(409, "sold_out");

    potter.change(json!({"kind": "made_more", "units": 40})).await.expect(200);
    potter.change(json!({"kind": "counted", "units": 6, "expected": 2})).await.expect_problem(409, "item_changed");
    potter.change(json!({"kind": "counted", "units": 6, "expected": 42})).await.expect(200);
    assert_eq!(potter.places().await, json!({"on_shelf": 6}));
}

#[tokio::test]
async fn a_corrected_price_is_the_products_unless_it_is_for_one_drop() {
    let mut potter = Potter::with_vases(1).await;
    potter.open_drop(1, 1).await;
    let product = format!("/v1/products/{}", potter.vase);
    for (price, this_drop_only) in [(34_000, false), (29_000, true)] {
        let change = json!({"sku": "default", "price": euros(price), "this_drop_only": this_drop_only});
        potter.post_to_drop("items", json!({"changes": [change]})).await.expect(200);
        assert_eq!(potter.get(&product).await["price"], euros(34_000));
    }
    potter.shop.edit_drop(&potter.shop.drop, json!({"price": euros(900), "this_drop_only": true})).await.expect(200);

    let later = json!({"product_id": potter.vase, "stock": 5, "starts_at": "2040-01-01T00:00:00Z"});
    let later = potter.post("/v1/drops", later).await.expect(201).text_at("id");
    potter.shop.edit_drop(&later, json!({"price": euros(800)})).await.expect(200);
    assert_eq!(potter.get(&product).await["price"], euros(34_000));
    potter.shop.edit_drop(&later, json!({"price": euros(700), "this_drop_only": false})).await.expect(200);
    assert_eq!(potter.get(&product).await["price"], euros(700));
}

#[tokio::test]
async fn a_copy_of_an_older_drop_has_the_price_that_was_corrected_in_a_later_one() {
    let mut potter = Potter::with_vases(1).await;
    let first = json!({"product_id": potter.vase, "items": [{"sku": "vase", "stock": 1, "product_id": potter.vase}]});
    let first = potter.post("/v1/drops", first).await.expect(201).text_at("id");
    potter.post(&format!("/v1/drops/{first}/end"), json!({})).await.expect(200);
    for kind in ["sold_elsewhere", "came_back"] {
        potter.change(json!({"kind": kind})).await.expect(200);
    }

    potter.open_drop(1, 1).await;
    potter.post_to_drop("items", json!({"changes": [{"sku": "default", "price": euros(34_000)}]})).await.expect(200);
    potter.post_to_drop("end", json!({})).await.expect(200);
    let copy = potter.post(&format!("/v1/drops/{first}/duplicate"), json!({})).await.expect(201).json();
    assert_eq!(copy["item_details"][0]["price"], euros(34_000));
}

#[tokio::test]
async fn pages_of_one_place_have_each_of_its_products_once() {
    let mut potter = Potter::with_vases(1).await;
    potter.open_drop(1, 1).await;
    // Each variant has its own row in the index, so a read of it can end within a product.
    let dahlia = |number: u64| {
        let variants = ["red", "white", "yellow"].map(|name| json!({"name": name, "on_shelf": number % 3}));
        json!({"create": {"name": format!("Dahlia {number}"), "price": euros(900), "variants": variants}})
    };
    let batch: Vec<Value> = (0..150).map(dahlia).collect();
    potter.post("/v1/me/product_batches", json!({"items": batch})).await.expect(200);

    for (filter, expected) in
        [("on_shelf", 100), ("on_shelf&q=dahl", 100), ("in_drop", 1), ("in_drop&q=dahl", 0), ("sold", 0)]
    {
        let mut ids = std::collections::BTreeSet::new();
        let mut cursor = Some(String::new());
        while let Some(after) = cursor {
            let page = potter.get(&format!("/v1/me/products?limit=40&place={filter}{after}")).await;
            for product in page["items"].as_array().unwrap() {
                assert!(ids.insert(product["id"].to_string()), "{filter}: {product}");
            }
            cursor = page["next_cursor"].as_str().map(|next| format!("&cursor={next}"));
        }
        assert_eq!(ids.len(), expected, "{filter}");
    }
}

#[tokio::test]
async fn counts_are_only_for_their_seller() {
    let mut potter = Potter::with_vases(3).await;
    potter.open_drop(1, 1).await;
    let node = &potter.shop.node;
    let rival = node.account("bo", "creator").await;

    let by_product = node.get(&format!("/v1/me/shelves?product_ids={}", potter.vase)).token(&rival).send().await;
    assert_eq!(by_product.expect(200).json()["items"], json!([]));
    node.get(&format!("/v1/me/shelves?drop_id={}", potter.shop.drop)).token(&rival).send().await.expect(404);
    assert!(!node.get(&format!("/v1/products/{}", potter.vase)).send().await.expect(200).text.contains("shelf"));
}
