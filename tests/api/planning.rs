//! Tests of drafts, a creator's own products, defaults and duplicates.

use serde_json::{Value, json};

use crate::fixture::{Node, items};

const DEFAULTS: &str = "/v1/me/drop_defaults";

fn money(amount: u64, currency: &str) -> Value {
    json!({"amount": amount, "currency": currency})
}

async fn node_with_creator() -> (Node, String) {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    (node, ada)
}

async fn add_product(node: &Node, creator: &str, name: &str, is_draft: bool) -> Value {
    let body = json!({"name": name, "price": money(3_000, "EUR"), "tags": ["birds"], "draft": is_draft});
    node.post("/v1/products", body).token(creator).send().await.expect(201).json()
}

fn id_of(resource: &Value) -> &str {
    resource["id"].as_str().expect("it has an id")
}

#[tokio::test]
async fn a_draft_does_not_exist_for_others_until_its_drop_is_scheduled() {
    let (node, ada) = node_with_creator().await;
    let (oz, draft) = (node.account("oz", "creator").await, add_product(&node, &ada, "Heron Tee", true).await);
    let path = format!("/v1/products/{}", id_of(&draft));
    let of_creator = format!("/v1/products?creator_id={}", draft["creator_id"].as_str().expect("it is text"));
    let listed = async || {
        let mut count = 0;
        for list in ["/v1/products", "/v1/products?tag=birds", &of_creator] {
            count += items(&node.get(list).token(&ada).send().await.expect(200).json(), "id").len();
        }
        count
    };
    assert_eq!(listed().await, 0);
    node.get(&path).send().await.expect_problem(404, "not_found");
    node.get(&path).token(&oz).send().await.expect_problem(404, "not_found");
    assert_eq!(node.get("/v1/me/products").token(&oz).send().await.expect(200).json()["items"], json!([]));
    // A currency error would tell that it exists.
    let foreign =
        json!({"product_id": draft["id"], "stock": 1, "ships_to": [{"country": "DE", "postage": money(1, "USD")}]});
    node.post("/v1/drops", foreign).token(&oz).send().await.expect_problem(404, "not_found");
    let own = node.get(&path).token(&ada).send().await.expect(200);
    assert_eq!((own.header("cache-control"), &own.json()["draft"]), ("no-store", &json!(true)));

    node.post("/v1/drops", json!({"product_id": draft["id"], "stock": 1})).token(&ada).send().await.expect(201);
    assert_eq!(listed().await, 3);
    assert!(node.get(&path).send().await.expect(200).json()["draft"].is_null());
    let unpublish = node.call("PATCH", &path).header("if-match", "*").json(json!({"draft": true})).token(&ada);
    unpublish.send().await.expect_invalid_fields(&["/draft"]);
}

#[tokio::test]
async fn a_new_creator_has_no_defaults_and_finds_their_products() {
    let node = Node::new();
    let ada = node.account("ada", "creator").await;
    assert_eq!(node.get(DEFAULTS).token(&ada).send().await.expect(200).json(), json!({"ships_to": []}));
    add_product(&node, &ada, "Heron Tee", false).await;
    let found = node.get("/v1/me/products?q=tee").token(&ada).send().await.expect(200).json();
    assert_eq!(items(&found, "name"), ["Heron Tee"]);
}

#[tokio::test]
async fn own_products_are_searched_in_pages() {
    let (node, ada) = node_with_creator().await;
    node.backend.execute(livedrop_domain::Command::Scheduler(
        livedrop_domain::machine::scheduler::Tick::new(100).with_backfill(),
    ));
    for (name, is_draft) in [("Tee", true), ("Teapot", false), ("Mug", false), ("Tea towel", true)] {
        add_product(&node, &ada, name, is_draft).await;
    }
    let (mut names, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = node.get(&format!("/v1/me/products?q=te+bird&limit=1{cursor}")).token(&ada).send().await;
        let page = page.expect(200).json();
        names.extend(items(&page, "name"));
        let Some(next) = page["next_cursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(names, ["Tea towel", "Teapot", "Tee"]);
    let published = node.get("/v1/me/products?q=te&status=published").token(&ada).send().await.expect(200).json();
    assert_eq!(items(&published, "name"), ["Teapot"]);
}

#[tokio::test]
async fn defaults_fill_in_what_a_drop_leaves_out_unless_it_declines_them() {
    let (node, ada) = node_with_creator().await;
    let set = |defaults: Value| node.call("PUT", DEFAULTS).json(defaults).token(&ada).send();
    let rate = |country, currency| json!({"country": country, "postage": money(490, currency), "tax_percent": "0"});
    let wrong = json!({"ships_to": [rate("CH", "EUR"), rate("XX", "USD")], "tax_percent": "much"});
    set(wrong).await.expect_invalid_fields(&["/ships_to/1/country", "/ships_to/1/postage/currency", "/tax_percent"]);
    let defaults = json!({"ships_to": [rate("CH", "EUR")], "tax_percent": "19", "seller": "Ada Ltd"});
    assert_eq!(set(defaults.clone()).await.expect(200).json(), defaults);

    let product = add_product(&node, &ada, "Tee", false).await;
    let create = |mut drop: Value| {
        (drop["product_id"], drop["stock"]) = (product["id"].clone(), json!(5));
        node.post("/v1/drops", drop).token(&ada).send()
    };
    let terms = |drop: Value| json!([drop["ships_to"], drop["tax_percent"], drop["seller"]]);
    for (request, expected) in [
        (json!({"use_defaults": false}), json!([null, null, null])),
        (json!({}), terms(defaults)),
        (json!({"ships_to": [], "tax_percent": "7"}), json!([null, "7", "Ada Ltd"])),
    ] {
        assert_eq!(terms(create(request).await.expect(201).json()), expected);
    }
    set(json!({"ships_to": [rate("CH", "USD")]})).await.expect(200);
    create(json!({})).await.expect_invalid_fields(&["/ships_to"]);
}

#[tokio::test]
async fn a_duplicate_has_all_units_and_terms_but_no_dates() {
    let (node, ada) = node_with_creator().await;
    let product = add_product(&node, &ada, "Tee", false).await;
    let create = async |mut drop: Value| {
        (drop["product_id"], drop["per_customer_limit"]) = (product["id"].clone(), json!(2));
        node.post("/v1/drops", drop).token(&ada).send().await.expect(201).json()
    };
    let duplicate =
        |drop: &Value, body: Value| node.post(&format!("/v1/drops/{}/duplicate", id_of(drop)), body).token(&ada);
    let main = create(json!({
        "items": [{"sku": "M", "stock": 6}], "starts_at": "2031-06-15T18:00[Europe/Berlin]", "ships_by": "2031-07-01",
        "ships_to": [{"country": "CH", "postage": money(900, "EUR"), "tax_percent": "0"}], "hold_seconds": 90,
    }))
    .await;
    let early_items = json!([{"sku": "M", "stock": 4}, {"sku": "S", "stock": 1}]);
    let early = create(json!({"items": early_items, "access_code": "LANTERN", "main_drop_id": main["id"]})).await;
    duplicate(&early, json!({})).send().await.expect_problem(409, "wrong_status");

    let send = || duplicate(&main, json!({})).header("idempotency-key", "rerun").send();
    let (copy, again) = (send().await.expect(201).json(), send().await.expect(201).json());
    assert!(copy["id"] == again["id"] && copy["id"] != main["id"]);
    for name in ["ships_to", "hold_seconds", "per_customer_limit", "time_zone"] {
        assert_eq!(copy[name], main[name], "{name}");
    }
    let found = json!([copy["status"], copy["ships_by"], copy["items"][0]["stock"], copy["items"][1]["stock"]]);
    assert_eq!(found, json!(["live", null, 10, 1]));

    let private = create(json!({"stock": 3, "access_code": "LANTERN"})).await;
    let copy = duplicate(&private, json!({})).send().await.expect(201).json();
    let bo = node.account("bo", "buyer").await;
    node.buy(&bo, id_of(&copy), 1, "first").send().await.expect_problem(409, "access_needed");
    let unlock = node.call("PUT", &format!("/v1/drops/{}/access", id_of(&copy))).json(json!({"code": "lantern"}));
    unlock.token(&bo).send().await.expect(204);

    let draw = create(json!({"stock": 3, "mode": "draw", "draw_at": "2031-06-15T18:00:00Z"})).await;
    duplicate(&draw, json!({})).send().await.expect_invalid_fields(&["/draw_at"]);
}
