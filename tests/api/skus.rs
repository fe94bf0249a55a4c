//! A seller's own SKUs, from her products to the lines of orders.

use serde_json::{Value, json};

use crate::fixture::{Node, TestResponse, euros, items};

struct Seller {
    node: Node,
    token: String,
    buyer: String,
}

impl Seller {
    async fn new() -> Self {
        let node = Node::new();
        let token = node.account("ada", "creator").await;
        let buyer = node.account("eve", "buyer").await;
        Seller { node, token, buyer }
    }

    async fn try_create(&self, name: &str, mut fields: Value) -> TestResponse {
        fields["name"] = json!(name);
        fields["price"] = euros(0);
        self.node.post("/v1/products", fields).token(&self.token).send().await
    }

    async fn create(&self, name: &str, fields: Value) -> String {
        self.try_create(name, fields).await.expect(201).text_at("id")
    }

    async fn jacket(&self) -> String {
        self.create("Jacket", json!({"variants": [{"name": "S", "sku": "DJ-S"}, {"name": "M", "sku": "DJ-M"}]})).await
    }

    async fn edit(&self, id: &str, change: Value) -> TestResponse {
        let request = self.node.call("PATCH", &format!("/v1/products/{id}")).header("if-match", "*");
        request.json(change).token(&self.token).send().await
    }

    /// As in `S=DJ-S M=`.
    async fn skus_after(&self, id: &str, variants: Value) -> String {
        let product = self.edit(id, json!({"variants": variants})).await.expect(200).json();
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let variants = product["variants"].as_array().unwrap().iter();
        variants.map(|variant| text(&variant["name"]) + "=" + &text(&variant["sku"])).collect::<Vec<_>>().join(" ")
    }

    async fn get(&self, path: &str) -> TestResponse {
        self.node.get(path).token(&self.token).send().await.expect(200)
    }

    async fn publish(&self, mut drop: Value) -> Value {
        drop["per_customer_limit"] = json!(0);
        self.node.post("/v1/drops", drop).token(&self.token).send().await.expect(201).json()
    }

    async fn sell(&self, drop: &Value, sku: &str, key: &str) -> Value {
        let order = self.node.post("/v1/orders", json!({"drop_id": drop["id"], "sku": sku, "quantity": 1}));
        order.header("idempotency-key", key).token(&self.buyer).send().await.expect(201).json()
    }
}

#[tokio::test]
async fn a_sku_belongs_to_one_product_of_a_seller_until_it_is_changed_or_deleted() {
    let ada = Seller::new().await;
    let jacket = ada.jacket().await;
    let mug = ada.create("Mug", json!({"sku": " MUG-1 "})).await;
    assert_eq!(items(&ada.get("/v1/me/products?sku=DJ-M").await.json(), "id"), std::slice::from_ref(&jacket));
    assert_eq!(items(&ada.get("/v1/me/products?sku=MUG-1").await.json(), "id"), std::slice::from_ref(&mug));

    let refused = ada.try_create("Cap", json!({"sku": "DJ-M"})).await.expect_problem(409, "sku_taken");
    let detail = refused["detail"].as_str().unwrap();
    assert!(["DJ-M", "Jacket", jacket.as_str()].iter().all(|part| detail.contains(part)), "{detail}");
    ada.edit(&mug, json!({"variants": [{"name": "Big", "sku": "DJ-S"}]})).await.expect_problem(409, "sku_taken");
    ada.edit(&jacket, json!({"sku": "DJ-S"})).await.expect_problem(409, "sku_taken");

    let bob = ada.node.account("bob", "creator").await;
    assert!(items(&ada.node.get("/v1/me/products?sku=DJ-M").token(&bob).send().await.json(), "id").is_empty());
    let own = json!({"name": "Cap", "price": euros(0), "sku": "DJ-M"});
    ada.node.post("/v1/products", own).token(&bob).send().await.expect(201);

    ada.edit(&mug, json!({"sku": ""})).await.expect(200);
    ada.node.call("DELETE", &format!("/v1/products/{jacket}")).token(&ada.token).send().await.expect(204);
    ada.create("Cap", json!({"sku": "MUG-1", "variants": [{"name": "M", "sku": "DJ-M"}]})).await;
}

#[tokio::test]
async fn a_sku_must_work_as_the_key_of_an_item() {
    let ada = Seller::new().await;
    for sku in ["x".repeat(65).as_str(), "a\nb", "..", "default"] {
        ada.try_create("Mug", json!({"sku": sku})).await.expect_invalid_fields(&["/sku"]);
    }
    let twice = json!({"sku": "A", "variants": [{"name": "S", "sku": "A"}]});
    ada.try_create("Mug", twice).await.expect_invalid_fields(&["/variants/0/sku"]);

    for sku in ["é".repeat(64).as_str(), "4006381333931", "KEN 250/g #2,5%"] {
        let drop = ada.publish(json!({"product_id": ada.create("Mug", json!({"sku": sku})).await, "stock": 1})).await;
        assert_eq!(drop["items"][0]["sku"], sku);
    }
}

#[tokio::test]
async fn variants_keep_their_skus_unless_an_edit_names_others() {
    let ada = Seller::new().await;
    let id = ada.jacket().await;
    ada.edit(&id, json!({"sku": "DJ"})).await.expect(200);
    assert_eq!(ada.edit(&id, json!({"name": "Coat", "fresh": false})).await.expect(200).json()["sku"], "DJ");

    for (variants, expected) in [
        (json!([{"name": "M"}, {"name": "S"}]), "M=DJ-M S=DJ-S"),
        (json!([{"name": "Medium"}, {"name": "S"}, {"name": "L"}]), "Medium=DJ-M S=DJ-S L="),
        (json!([{"name": "Medium", "sku": "DJ-S"}, {"name": "S", "sku": "DJ-M"}]), "Medium=DJ-S S=DJ-M"),
        (json!([{"name": "Small", "sku": "DJ-M"}, {"name": "Mid"}]), "Small=DJ-M Mid=DJ-S"),
        (json!([{"name": "Small", "sku": ""}, {"name": "Mid"}]), "Small= Mid=DJ-S"),
    ] {
        assert_eq!(ada.skus_after(&id, variants).await, expected);
    }
}

#[tokio::test]
async fn a_sku_names_the_variant_of_a_new_item() {
    let ada = Seller::new().await;
    let listed = json!([{"sku": "DJ-S", "stock": 2}, {"sku": "M", "stock": 2}]);
    let drop = ada.publish(json!({"product_id": ada.jacket().await, "items": listed})).await;
    assert_eq!([&drop["item_details"][0]["variant"], &drop["item_details"][1]["variant"]], ["S", "M"]);
    assert_eq!(ada.sell(&drop, "M", "1").await["lines"][0]["product_sku"], "DJ-M");

    let mug = ada.create("Mug", json!({"sku": "MUG-1", "on_shelf": 3})).await;
    let drop = ada.publish(json!({"product_id": mug, "stock": 3, "from_shelf": 3})).await;
    assert_eq!((&drop["items"][0]["sku"], &drop["item_details"][0]["variant"]), (&json!("MUG-1"), &Value::Null));
}

#[tokio::test]
async fn a_later_run_sells_the_same_units_under_the_key_of_the_first() {
    let ada = Seller::new().await;
    let mug = ada.create("Mug", json!({"sku": "MUG-1"})).await;
    let first = ada.publish(json!({"product_id": mug, "stock": 10})).await;
    let end = format!("/v1/drops/{}/end", first["id"].as_str().unwrap());
    ada.node.post(&end, json!({})).token(&ada.token).send().await.expect(200);
    ada.edit(&mug, json!({"sku": "MUG-2"})).await.expect(200);

    let second = ada.publish(json!({"product_id": mug, "stock": 10, "from_shelf": 10, "repeats": first["id"]})).await;
    assert_eq!((&second["items"][0]["sku"], &second["item_details"][0]["variant"]), (&json!("MUG-1"), &Value::Null));
    assert_eq!(ada.sell(&second, "MUG-1", "1").await["lines"][0]["product_sku"], "MUG-2");
}

#[tokio::test]
async fn a_duplicate_has_the_present_price_of_a_product_with_a_sku() {
    let ada = Seller::new().await;
    let mug = ada.create("Mug", json!({"sku": "MUG-1"})).await;
    let first = ada.publish(json!({"product_id": mug, "stock": 10})).await;
    ada.edit(&mug, json!({"price": euros(2_500)})).await.expect(200);

    let duplicate = format!("/v1/drops/{}/duplicate", first["id"].as_str().unwrap());
    let copy = ada.node.post(&duplicate, json!({})).token(&ada.token).send().await.expect(201).json();
    assert_eq!(copy["item_details"][0]["price"], euros(2_500));
}

#[tokio::test]
async fn a_variant_with_another_sku_does_not_take_over_from_the_one_in_its_place() {
    let ada = Seller::new().await;
    let id = ada.jacket().await;
    let drop = ada.publish(json!({"product_id": id, "items": [{"sku": "DJ-S", "stock": 2}]})).await;
    ada.skus_after(&id, json!([{"name": "XL", "sku": "DJ-XL"}, {"name": "M"}])).await;
    assert_ne!(ada.sell(&drop, "DJ-S", "1").await["lines"][0]["product_sku"], "DJ-XL");
}

#[tokio::test]
async fn an_order_keeps_the_sku_that_it_was_sold_with_and_an_item_keeps_its_key() {
    let ada = Seller::new().await;
    let id = ada.create("Jacket", json!({"variants": [{"name": "S"}, {"name": "M"}]})).await;
    let listed = json!([{"sku": "S", "stock": 9}, {"sku": "M", "stock": 9}]);
    let drop = ada.publish(json!({"product_id": id, "items": listed})).await;

    let mut orders = vec![ada.sell(&drop, "S", "0").await];
    for (key, first) in [
        ("1", json!({"name": "S", "sku": "DJ-S"})),
        ("2", json!({"name": "Small"})),
        ("3", json!({"name": "Small", "sku": "=NEW"})),
    ] {
        ada.skus_after(&id, json!([first, {"name": "M"}])).await;
        orders.push(ada.sell(&drop, "S", key).await);
    }

    let mut lines = Vec::new();
    for order in &orders {
        let path = format!("/v1/orders/{}", order["id"].as_str().unwrap());
        let line = ada.node.get(&path).token(&ada.buyer).send().await.expect(200).json()["lines"][0].clone();
        lines.push(json!([line["sku"], line["product_sku"]]));
    }
    assert_eq!(json!(lines), json!([["S", null], ["S", "DJ-S"], ["S", "DJ-S"], ["S", "=NEW"]]));
    assert_eq!(ada.sell(&drop, "S", "1").await, orders[1], "a repeated purchase gets its first response");

    let table = ada.get(&format!("/v1/drops/{}/orders.csv", drop["id"].as_str().unwrap())).await.text;
    let last_cells: Vec<&str> = table.lines().filter_map(|row| row.rsplit(',').next()).collect();
    assert_eq!(last_cells, ["product_sku", "\"'=NEW\"", "\"DJ-S\"", "\"DJ-S\"", ""]);
}
