//! Tests of drops whose items have their own product, price and picture, and of rates for further units.

mod reruns;

use livedrop_proto::rest;
use serde_json::{Value, json};

use crate::fixture::{Node, OPERATOR_TOKEN, TestResponse, caller_limits, euros, items, with_mail};

const LATER: &str = "2040-01-01T00:00:00Z";
const END: &str = "2040-01-03T00:00:00Z";

/// A field of all `item_details`.
fn details(drop: &Value, field: &str) -> Value {
    drop["item_details"].as_array().expect("it has item details").iter().map(|item| item[field].clone()).collect()
}

fn rate(country: &str, first: u64, further: u64) -> Value {
    json!({"country": country, "postage": euros(first), "additional_postage": euros(further)})
}

/// A creator with a mug for 64.00 and a bowl for 48.00.
struct Pottery {
    node: Node,
    creator: String,
    mug: String,
    bowl: String,
}

async fn product(node: &Node, creator: &str, body: Value) -> String {
    node.post("/v1/products", body).token(creator).send().await.expect(201).text_at("id")
}

impl Pottery {
    async fn new() -> Self {
        Pottery::on(Node::new()).await
    }

    async fn on(node: Node) -> Self {
        let creator = node.account("ada", "creator").await;
        let mug = product(&node, &creator, json!({"name": "Mug", "price": euros(6_400)})).await;
        let bowl = product(&node, &creator, json!({"name": "Bowl", "price": euros(4_800)})).await;
        Pottery { node, creator, mug, bowl }
    }

    async fn post(&self, path: &str, body: Value) -> TestResponse {
        self.node.post(path, body).token(&self.creator).send().await
    }

    /// The mug is the cover.
    async fn create(&self, mut body: Value) -> TestResponse {
        body["product_id"] = json!(self.mug);
        self.post("/v1/drops", body).await
    }

    /// The id of a drop with one mug and two bowls.
    async fn kiln(&self, mut body: Value) -> String {
        body["items"] = json!([{"sku": "mug", "stock": 1}, {"sku": "bowl", "stock": 2, "product_id": self.bowl}]);
        self.create(livedrop_fakes::without_defaults(body)).await.expect(201).text_at("id")
    }

    async fn edit(&self, drop: &str, change: Value) -> TestResponse {
        self.node.call("PATCH", &format!("/v1/drops/{drop}")).json(change).token(&self.creator).send().await
    }

    async fn read(&self, drop: &str) -> TestResponse {
        self.node.get(&format!("/v1/drops/{drop}")).send().await.expect(200)
    }

    async fn buy(&self, drop: &str, sku: &str) -> TestResponse {
        let buyer = self.node.account(sku, "buyer").await;
        let order = self.node.post("/v1/orders", json!({"drop_id": drop, "sku": sku, "quantity": 1}));
        order.token(&buyer).header("idempotency-key", sku).send().await.expect(201)
    }
}

#[tokio::test]
async fn items_get_what_they_leave_out_from_their_products() {
    let shop = Pottery::new().await;
    let listed = json!([
        {"sku": "mug", "stock": 1},
        {"sku": "S", "stock": 2, "product_id": shop.bowl, "product_limit": 1},
        {"sku": "L", "stock": 3, "product_id": shop.bowl, "price": euros(7_000), "variant": " Large "},
    ]);
    let body = json!({"title": " Winter kiln ", "cart": true, "price": euros(6_000), "items": listed});
    let id = shop.create(body).await.expect(201).text_at("id");
    let drop = shop.read(&id).await.json();
    assert_eq!((&drop["title"], &drop["cart"]), (&json!("Winter kiln"), &json!(true)));
    assert_eq!(details(&drop, "name"), json!(["Mug", "Bowl", "Bowl"]));
    assert_eq!(details(&drop, "price"), json!([euros(6_000), euros(4_800), euros(7_000)]));
    assert_eq!(details(&drop, "variant"), json!([null, "S", "Large"]));
    assert_eq!(details(&drop, "product_limit"), json!([null, 1, 1]));

    let list = shop.node.get(&format!("/v1/drops?product_id={}", shop.bowl)).send().await.expect(200).json();
    let summary = json!({"products": 2, "lowest_price": euros(4_800), "highest_price": euros(7_000), "available": 6});
    assert_eq!((list["items"][0].get("item_details"), &list["items"][0]["item_summary"]), (None, &summary));
    for words in ["winter", "bowl", "mug"] {
        let own = shop.node.get(&format!("/v1/me/drops?q={words}")).token(&shop.creator).send().await.expect(200);
        assert_eq!(items(&own.json(), "id"), [id.as_str()], "{words}");
    }
    let calendar = shop.node.get(&format!("/v1/drops/{id}.ics")).send().await.expect(200);
    assert!(calendar.text.contains("Winter kiln"), "{}", calendar.text);
}

#[tokio::test]
async fn a_released_request_makes_a_drop_without_the_new_fields() {
    let shop = Pottery::new().await;
    let ships_to = json!([{"country": "DE", "postage": euros(490)}]);
    let drop = shop.create(json!({"items": [{"sku": "S", "stock": 1}], "ships_to": ships_to})).await.expect(201).json();
    for field in ["title", "cart", "item_details", "item_summary", "additional_postage"] {
        assert_eq!(drop.get(field), None, "{field}");
    }
}

#[tokio::test]
async fn a_flawed_item_is_named_and_nothing_is_scheduled() {
    let shop = Pottery::new().await;
    let eve = shop.node.account("eve", "creator").await;
    let dollars = json!({"amount": 900, "currency": "USD"});
    let foreign = product(&shop.node, &eve, json!({"name": "Vase", "price": dollars, "draft": true})).await;
    let in_dollars = product(&shop.node, &shop.creator, json!({"name": "Jug", "price": dollars})).await;
    let create = async |field: &str, value: Value| {
        let mut second = json!({"sku": "other", "stock": 1});
        second[field] = value;
        shop.create(json!({"items": [{"sku": "mug", "stock": 1, "product_limit": 2}, second]})).await
    };
    for (field, value, pointer) in [
        ("product_id", json!(foreign), "/items/1/product_id"),
        ("product_id", json!(in_dollars), "/items/1/product_id"),
        ("price", dollars.clone(), "/items/1/price/currency"),
        ("picture_id", json!("pic_0"), "/items/1/picture_id"),
        ("product_limit", json!(3), "/items/1/product_limit"),
        ("variant", json!("Two\nlines"), "/items/1/variant"),
        ("sku", json!("mug"), "/items/1/sku"),
        ("stock", Value::Null, "/items/1/stock"),
    ] {
        create(field, value).await.expect_invalid_fields(&[pointer]);
    }
    // The error reveals neither the other creator's draft nor its currency.
    let missing = create("product_id", json!("nothing")).await.json();
    assert_eq!(create("product_id", json!(foreign)).await.json()["errors"], missing["errors"]);
    let mut mixed = rate("DE", 490, 0);
    mixed["additional_postage"] = dollars;
    let refused = shop.create(json!({"stock": 1, "ships_to": [mixed]})).await;
    refused.expect_invalid_fields(&["/ships_to/0/additional_postage/currency"]);
    shop.create(json!({"stock": 1, "title": "x".repeat(201)})).await.expect_invalid_fields(&["/title"]);
    assert_eq!(shop.node.get("/v1/drops").send().await.expect(200).json()["items"], json!([]));
}

#[tokio::test]
async fn a_drop_has_at_most_500_items() {
    let shop = Pottery::new().await;
    let piece = |at: usize| {
        let (sku, variant) = (format!("{at:ä>64}"), "ö".repeat(64));
        json!({"sku": sku, "stock": 1, "product_id": shop.bowl, "price": euros(4_000), "variant": variant})
    };
    let pieces = |count: usize| json!({"items": (0..count).map(piece).collect::<Vec<_>>()});
    shop.create(pieces(501)).await.expect_invalid_fields(&["/items"]);
    let id = shop.create(pieces(500)).await.expect(201).text_at("id");
    let read = shop.read(&id).await;
    assert_eq!(read.json()["item_details"][499]["name"], "Bowl");
    assert!(read.header("cache-tag").split(',').any(|tag| tag == "drops"), "an edit of any product purges it");
    shop.post(&format!("/v1/drops/{id}/items"), json!({"items": [piece(500)]}))
        .await
        .expect_invalid_fields(&["/items"]);
}

#[tokio::test]
async fn further_postage_and_added_items_are_in_all_responses() {
    let (node, _outbox) = with_mail(caller_limits());
    let shop = Pottery::on(node).await;
    let defaults = shop.node.call("PUT", "/v1/me/drop_defaults").json(json!({"ships_to": [rate("DE", 490, 100)]}));
    let defaults = defaults.token(&shop.creator).send().await.expect(200).json();
    let further = json!([{"country": "DE", "postage": euros(100)}]);
    assert_eq!(defaults["additional_postage"], further);

    let id = shop.kiln(json!({"title": "Kiln", "cart": true, "use_defaults": true})).await;
    let path = format!("/v1/drops/{id}");
    let added = shop.post(&format!("{path}/items"), json!({"items": [{"sku": "late", "stock": 1}]})).await.expect(200);
    let copy = shop.post(&format!("{path}/duplicate"), json!({})).await.expect(201);
    let list = shop.node.get("/v1/drops").send().await.expect(200).json();
    for drop in [shop.read(&id).await.json(), added.json(), copy.json(), list["items"][0].clone()] {
        assert_eq!(drop["additional_postage"], further);
    }
    shop.buy(&id, "bowl").await;
    shop.post(&format!("{path}/end"), json!({})).await.expect(200);
    let ledger = shop.node.get(&format!("{path}/ledger")).send().await.expect(200).json();
    let ledger: rest::draws::StockLedger = serde_json::from_value(ledger).expect("it is a ledger");
    assert_eq!(ledger.skus, ["mug", "bowl", "late"]);
    for line in [" stocked 2 1 -", " held 1 1 "] {
        assert!(ledger.lines.iter().any(|it| it.replace("restocked", "stocked").contains(line)), "{:?}", ledger.lines);
    }
}

#[tokio::test]
async fn items_and_countries_are_added_while_the_drop_sells() {
    let shop = Pottery::new().await;
    let id = shop.create(json!({"stock": 1, "ships_to": [rate("DE", 490, 100)]})).await.expect(201).text_at("id");
    let path = format!("/v1/drops/{id}/items");
    let bowl = json!({"items": [{"sku": "bowl", "stock": 2, "product_id": shop.bowl}]});
    let add = |key| shop.node.post(&path, bowl.clone()).token(&shop.creator).header("idempotency-key", key).send();
    for _ in 0..2 {
        assert_eq!(details(&add("one").await.expect(200).json(), "name"), json!(["Mug", "Bowl"]));
    }
    add("two").await.expect_invalid_fields(&["/items/0/sku"]);
    let eve = shop.node.account("eve", "creator").await;
    shop.node.post(&path, bowl.clone()).token(&eve).send().await.expect(404);
    assert_eq!(shop.buy(&id, "bowl").await.json()["unit_price"], euros(4_800));

    let wider = json!({"title": "Kiln", "ships_to": [rate("DE", 490, 100), rate("CH", 900, 0)]});
    assert_eq!(shop.edit(&id, wider).await.expect(200).json()["ships_to"][0]["country"], "CH");
    let dearer = json!({"ships_to": [rate("DE", 490, 200), rate("CH", 900, 0)]});
    assert_eq!(shop.edit(&id, dearer).await.expect(200).json()["additional_postage"][0]["postage"], euros(200));
    let reduced = json!({"reduced_tax_percent": "0", "items": [{"sku": "bowl", "tax_class": "reduced"}]});
    let corrected = shop.edit(&id, reduced).await.expect(200).json();
    assert_eq!(details(&corrected, "tax_class"), json!([null, "reduced"]));
    assert_eq!(corrected["reduced_tax_percent"], "0");
    let wrong = json!({"country": "DE", "postage": euros(490), "reduced_tax_percent": "107", "free_from": euros(0)});
    let fields = ["/ships_to/0/reduced_tax_percent", "/ships_to/0/free_from"];
    shop.edit(&id, json!({"ships_to": [wrong]})).await.expect_invalid_fields(&fields);
    shop.edit(&id, json!({"ships_to": []})).await.expect_problem(409, "wrong_status");
    shop.post(&format!("/v1/drops/{id}/end"), json!({})).await.expect(200);
    shop.post(&path, json!({"items": [{"sku": "late", "stock": 1}]})).await.expect_problem(409, "wrong_status");
}

#[tokio::test]
async fn a_list_of_skus_and_units_keeps_the_products_of_the_items() {
    let shop = Pottery::new().await;
    let id = shop.kiln(json!({"starts_at": LATER})).await;
    let plain = json!([{"sku": "bowl", "stock": 5}, {"sku": "mug", "stock": 1}]);
    let edited = shop.edit(&id, json!({"items": plain})).await.expect(200);
    let copy = shop.post(&format!("/v1/drops/{id}/duplicate"), json!({"items": plain})).await.expect(201);
    let early =
        shop.create(json!({"items": plain, "main_drop_id": id, "access_code": "kiln-friends"})).await.expect(201);
    for drop in [edited, copy, early] {
        assert_eq!(details(&drop.json(), "price"), json!([euros(4_800), euros(6_400)]));
    }
    let only_mugs = shop.kiln(json!({"starts_at": LATER})).await;
    let edited = shop.edit(&only_mugs, json!({"items": [{"sku": "mug", "stock": 3}]})).await.expect(200);
    assert_eq!(details(&edited.json(), "price"), json!([euros(6_400)]));
}

#[tokio::test]
async fn a_timed_edition_has_items_with_prices_and_without_units() {
    let shop = Pottery::new().await;
    let sizes = json!([{"sku": "A4"}, {"sku": "A3", "price": euros(9_000)}]);
    let id =
        shop.create(json!({"timed_edition": true, "ends_at": END, "items": sizes})).await.expect(201).text_at("id");
    let path = format!("/v1/drops/{id}/items");
    shop.post(&path, json!({"items": [{"sku": "A2", "stock": 1}]})).await.expect_invalid_fields(&["/items/0/stock"]);
    shop.post(&path, json!({"items": [{"sku": "A2"}]})).await.expect(200);
    let copy = shop.post(&format!("/v1/drops/{id}/duplicate"), json!({"ends_at": END})).await.expect(201).json();
    assert_eq!(details(&copy, "price"), json!([euros(6_400), euros(9_000), euros(6_400)]));
    assert_eq!(copy["timed_edition"], true);
}

#[tokio::test]
async fn only_what_stayed_unsold_is_run_again() {
    let shop = Pottery::new().await;
    // A free order is confirmed at once.
    let id = shop.kiln(json!({"title": "Kiln", "price": euros(0)})).await;
    assert_eq!(shop.buy(&id, "mug").await.text_at("status"), "confirmed");
    let path = format!("/v1/drops/{id}/duplicate");
    shop.post(&path, json!({"unsold_only": true})).await.expect_problem(409, "wrong_status");
    shop.post(&format!("/v1/drops/{id}/end"), json!({})).await.expect(200);
    let both = json!({"unsold_only": true, "items": [{"sku": "mug", "stock": 1}]});
    shop.post(&path, both).await.expect_invalid_fields(&["/unsold_only"]);

    let rest = shop.post(&path, json!({"unsold_only": true})).await.expect(201).json();
    assert_eq!((details(&rest, "sku"), &rest["items"][0]["stock"]), (json!(["bowl"]), &json!(2)));
    assert_eq!((&rest["product"]["name"], &rest["product"]["price"]), (&json!("Bowl"), &euros(4_800)));
    let all = shop.post(&path, json!({})).await.expect(201).json();
    assert_eq!((details(&all, "sku"), &all["title"]), (json!(["bowl"]), &json!("Kiln")), "the only mug is sold");
}

#[tokio::test]
async fn details_are_fresh_after_an_edit_and_a_takedown_of_a_product() {
    let shop = Pottery::new().await;
    let id = shop.kiln(json!({})).await;
    let before = shop.read(&id).await;
    let (path, bowl) = (format!("/v1/drops/{id}"), format!("/v1/products/{}", shop.bowl));
    let again = || shop.node.get(&path).header("if-none-match", before.header("etag")).send();
    product(&shop.node, &shop.creator, json!({"name": "Plate", "price": euros(900)})).await;
    again().await.expect(304);

    let rename = shop.node.call("PATCH", &bowl).json(json!({"name": "Tea bowl"})).header("if-match", "*");
    rename.token(&shop.creator).send().await.expect(200);
    assert_eq!(details(&again().await.expect(200).json(), "name"), json!(["Mug", "Tea bowl"]));

    let takedown = shop.node.call("PUT", &format!("/v1/admin/takedowns/{}", shop.mug));
    takedown.json(json!({"ground": "terms", "reason": "A copy."})).token(OPERATOR_TOKEN).send().await.expect(200);
    let after = shop.read(&id).await;
    assert_eq!(details(&after.json(), "taken_down"), json!([true, null]));
    let list = shop.node.get("/v1/drops").send().await.expect(200);
    let calendar = shop.node.get(&format!("{path}.ics")).send().await.expect(200);
    for public in [after, list, calendar] {
        assert!(public.text.contains("Tea bowl") && !public.text.contains("Mug"), "{}", public.text);
    }
    let copy = shop.post(&format!("{path}/duplicate"), json!({})).await.expect(201).json();
    assert_eq!(details(&copy, "sku"), json!(["bowl"]));
}

#[tokio::test]
async fn a_cart_keeps_to_the_limits_and_is_paid_without_an_item_that_was_taken_down() {
    let shop = Pottery::new().await;
    let listed = json!([
        {"sku": "mug", "stock": 5},
        {"sku": "S", "stock": 5, "product_id": shop.bowl, "product_limit": 1},
        {"sku": "L", "stock": 5, "product_id": shop.bowl},
    ]);
    let drop = shop.create(json!({"cart": true, "per_customer_limit": 3, "items": listed})).await.expect(201);
    let buyer = shop.node.account("kim", "buyer").await;
    let first = shop.node.post("/v1/orders", json!({"drop_id": drop.text_at("id"), "sku": "S", "quantity": 1}));
    let id = first.token(&buyer).header("idempotency-key", "cart").send().await.expect(201).text_at("id");
    let set = async |sku: &str, quantity: u32| {
        let line = shop.node.call("PUT", &format!("/v1/orders/{id}/lines/{sku}"));
        line.json(json!({"quantity": quantity})).token(&buyer).send().await
    };
    let pay = async |key: &str| {
        let payment = shop.node.post(&format!("/v1/orders/{id}/pay"), json!({"payment_method": "pm_card_ok"}));
        payment.token(&buyer).header("idempotency-key", key).send().await
    };
    set("L", 1).await.expect_problem(409, "product_limit_reached");
    set("mug", 3).await.expect_problem(409, "limit_reached");
    assert_eq!(set("mug", 2).await.expect(200).json()["amount"], euros(17_600));

    let takedown = shop.node.call("PUT", &format!("/v1/admin/takedowns/{}", shop.bowl));
    takedown.json(json!({"ground": "terms", "reason": "A copy."})).token(OPERATOR_TOKEN).send().await.expect(200);
    pay("with").await.expect_problem(409, "item_unavailable");
    set("S", 0).await.expect(200);
    assert_eq!(pay("without").await.expect(202).json()["amount"], euros(12_800));
}

#[tokio::test]
async fn description_and_cover_change_while_it_sells_and_are_duplicated() {
    const PHOTO: &str = "https://images.example/jug.jpg";
    let shop = Pottery::new().await;
    let jug = product(&shop.node, &shop.creator, json!({"name": "Jug", "price": euros(900), "image_url": PHOTO})).await;
    let listed = json!([{"sku": "mug", "stock": 1}, {"sku": "jug", "stock": 2, "product_id": jug}]);
    shop.create(json!({"items": listed, "cover_sku": "vase"})).await.expect_invalid_fields(&["/cover_sku"]);
    let created = shop.create(json!({"items": listed, "description": " Wood fired.\r\nOne of each. "})).await;
    let id = created.expect(201).text_at("id");
    assert_eq!(shop.read(&id).await.json().get("cover_url"), None);

    shop.edit(&id, json!({"cover_sku": "vase"})).await.expect_invalid_fields(&["/cover_sku"]);
    for invalid in ["é".repeat(2_001), "a\u{7}b".to_owned()] {
        shop.edit(&id, json!({"description": invalid})).await.expect_invalid_fields(&["/description"]);
    }
    shop.edit(&id, json!({"cover_sku": "jug"})).await.expect(200);
    let shown = |drop: &Value| json!([drop["description"], drop["cover_sku"], drop["cover_url"]]);
    let expected = json!(["Wood fired.\nOne of each.", "jug", PHOTO]);
    let list = shop.node.get("/v1/drops").send().await.expect(200).json();
    assert_eq!(shown(&list["items"][0]), expected);

    let duplicate = format!("/v1/drops/{id}/duplicate");
    assert_eq!(shown(&shop.post(&duplicate, json!({})).await.expect(201).json()), expected);
    let only_mugs = shop.post(&duplicate, json!({"items": [{"sku": "mug", "stock": 3}]})).await.expect(201);
    assert_eq!(only_mugs.json().get("cover_sku"), None);

    shop.edit(&id, json!({"description": "", "cover_sku": ""})).await.expect(200);
    assert_eq!(shown(&shop.read(&id).await.json()), json!([null, null, null]));
}

#[tokio::test]
async fn a_sku_that_no_url_can_name_is_refused() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await.text_at("id");
    let create = async |sku: &str| {
        let terms = json!({"product_id": product, "items": [{"sku": sku, "stock": 1}]});
        node.post("/v1/drops", terms).token(&creator).send().await
    };

    create(".").await.expect_invalid_fields(&["/items/0/sku"]);
    create("..").await.expect_invalid_fields(&["/items/0/sku"]);
    create("...").await.expect(201);
}
