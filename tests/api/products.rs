//! Tests of products, caching and lists.

use std::io::Read;

use flate2::read::GzDecoder;
use http_body_util::BodyExt;
use serde_json::{Value, json};

use crate::fixture::{Node, items};

#[tokio::test]
async fn products_are_public() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let created = node.product(&creator).await;
    let (id, etag) = (created.text_at("id"), created.header("etag").to_owned());
    assert_eq!(created.header("location"), format!("/v1/products/{id}"));
    assert_eq!(created.header("cache-control"), "no-store");
    let seen = node.get(&format!("/v1/products/{id}")).send().await.expect(200);
    assert_eq!(seen.json(), created.json());
    assert_eq!(seen.header("etag"), etag);
    assert!(seen.header("cache-control").starts_with("public, max-age=0, s-maxage=60, stale-while-revalidate="));
    let for_networks = seen.header("cdn-cache-control");
    assert!(for_networks.starts_with("public, max-age=60,") && for_networks.ends_with("stale-if-error=300"));
    let creator_id = seen.text_at("creator_id");
    assert_eq!(seen.header("cache-tag"), format!("product-{id},creator-{creator_id}"));
    assert_eq!(seen.header("surrogate-key"), format!("product-{id} creator-{creator_id}"));
    let creator = node.get(&format!("/v1/creators/{creator_id}")).send().await.expect(200);
    assert_eq!((creator.text_at("display_name"), creator.json()["follower_count"].clone()), ("ada".into(), json!(0)));
    assert!(creator.has("etag"));
}

#[tokio::test]
async fn a_product_leads_to_its_stock() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let product = node.product(&creator).await;
    let terms = json!({"product_id": product.text_at("id"), "stock": 7});
    node.post("/v1/drops", terms).token(&creator).send().await.expect(201);
    node.drop(&creator, json!({"stock": 3})).await;

    let drops = node.get(&product.text_at("drops_path")).send().await.expect(200).json();
    assert_eq!(items(&drops, "id").len(), 1);
    assert_eq!(drops["items"][0]["items"][0]["available"], json!(7));
}

#[tokio::test]
async fn unchanged_products_are_answered_with_304() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let created = node.product(&creator).await;
    let (path, etag) = (format!("/v1/products/{}", created.text_at("id")), created.header("etag").to_owned());
    let fresh = node.get(&path).header("if-none-match", &etag).send().await.expect(304);
    assert_eq!((fresh.header("etag"), &fresh.text[..]), (&etag[..], ""));
    assert!(fresh.has("cache-control") && !fresh.has("content-type"));
    node.get(&path).header("if-none-match", "\"1\"").send().await.expect(200);
}

#[tokio::test]
async fn large_responses_are_compressed_for_clients_that_accept_gzip() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let body =
        json!({"name": "Poster", "description": "On paper. ".repeat(1_900), "price": {"amount": 1, "currency": "EUR"}});
    let created = node.post("/v1/products", body).token(&creator).send().await.expect(201);
    let path = format!("/v1/products/{}", created.text_at("id"));
    for path in [path.as_str(), "/openapi.json"] {
        let plain = node.get(path).send().await.expect(200);
        let varies = plain.headers.get_all("vary").iter().any(|by| by == "Accept-Encoding");
        assert!(varies && !plain.has("content-encoding"), "{path}");
        let (head, body) = node.get(path).header("accept-encoding", "br, gzip").send_streaming().await.into_parts();
        assert_eq!(head.headers["content-encoding"], "gzip", "{path}");
        let packed = body.collect().await.expect("it is in memory").to_bytes();
        let mut text = String::new();
        GzDecoder::new(&packed[..]).read_to_string(&mut text).expect("it is gzip");
        assert!(text == plain.text && packed.len() * 4 < text.len(), "{path}");
        assert!(head.headers.get("content-length").is_none_or(|length| *length == *packed.len().to_string()));
    }
    // The ETag of the compressed body still works in `If-Match`.
    let packed = node.get(&path).header("accept-encoding", "gzip").send_streaming().await;
    let etag = packed.headers()["etag"].to_str().expect("it is ASCII");
    assert_eq!(etag, format!("W/{}", created.header("etag")));
    let edit = node.call("PATCH", &path).json(json!({"description": ""})).token(&creator);
    let small = edit.header("if-match", etag).header("accept-encoding", "gzip").send().await.expect(200);
    assert!(!small.has("content-encoding") && !small.has("vary"));
}

#[tokio::test]
async fn the_longest_description_may_be_escaped() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let created = node.product(&creator).await;
    let path = format!("/v1/products/{}", created.text_at("id"));
    for (escaped, letter) in [(r"\u0436", "ж"), (r"\ud83d\ude00", "😀")] {
        let description = escaped.repeat(20_000);
        let body =
            format!(r#"{{"name":"Poster","price":{{"amount":1,"currency":"EUR"}},"description":"{description}"}}"#);
        let create = node.call("POST", "/v1/products").header("content-type", "application/json").body(body);
        let made = create.token(&creator).send().await.expect(201);
        assert!(made.text_at("description") == letter.repeat(20_000), "{letter}");
        let edit = node.call("PATCH", &path).header("content-type", "application/json").header("if-match", "*");
        edit.body(format!(r#"{{"description":"{description}"}}"#)).token(&creator).send().await.expect(200);
    }
}

#[tokio::test]
async fn an_edit_needs_a_matching_etag() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let created = node.product(&creator).await;
    let (path, etag) = (format!("/v1/products/{}", created.text_at("id")), created.header("etag").to_owned());
    let edit = |body: Value| node.call("PATCH", &path).json(body).token(&creator);
    edit(json!({"name": "Print"})).send().await.expect_problem(428, "if_match_required");
    edit(json!({"name": "Print"})).header("if-match", "\"1\"").send().await.expect_problem(412, "changed_since");
    edit(json!({"name": "Print"})).header("if-match", "nonsense").send().await.expect_problem(412, "changed_since");
    edit(json!({"id": "x"})).header("if-match", &etag).send().await.expect_invalid_fields(&["/id"]);
    edit(json!({"name": "", "tags": ["\n"]}))
        .header("if-match", &etag)
        .send()
        .await
        .expect_invalid_fields(&["/name", "/tags/0"]);
    let edited = edit(json!({"name": "Print"})).header("if-match", &etag).send().await.expect(200);
    assert_eq!(edited.text_at("name"), "Print");
    assert_ne!(edited.header("etag"), etag);
    edit(json!({"name": "Again"})).header("if-match", &etag).send().await.expect_problem(412, "changed_since");
    let any = edit(json!({"name": "Any"})).header("if-match", "*").send().await.expect(200);
    let (seen, list) = (any.header("etag"), format!("{etag}, \"of, another\""));
    edit(json!({"name": "None"})).header("if-match", &list).send().await.expect_problem(412, "changed_since");
    edit(json!({"name": "One"})).header("if-match", &format!("{list},W/{seen}")).send().await.expect(200);
}

#[tokio::test]
async fn escaped_paths_are_normalized() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let id = node.product(&creator).await.text_at("id");
    let drop = node.drop(&creator, json!({"stock": 1})).await;
    for path in [
        format!("/v1/%70roducts/{id}"),
        format!("/%76%31/products/%70{}", &id[1..]),
        format!("/v1/drops/%64{}", &drop[1..]),
    ] {
        node.get(&path).send().await.expect(200);
    }
    node.get("/v1/products/%ff").send().await.expect_problem(400, "bad_request");
    node.get("/v1/products/a%2Fb").send().await.expect_problem(404, "not_found");
    let listed = json!({"name": "Print", "price": [4_999, "EUR"]});
    node.post("/v1/products", listed).token(&creator).send().await.expect_invalid_fields(&["/price"]);
}

#[tokio::test]
async fn only_the_creator_changes_a_product() {
    let node = Node::new();
    let (creator, other) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let buyer = node.account("eve", "buyer").await;
    let created = node.product(&creator).await;
    let path = format!("/v1/products/{}", created.text_at("id"));
    let edit =
        |token: &str| node.call("PATCH", &path).json(json!({"name": "Mine"})).header("if-match", "*").token(token);
    edit(&other).send().await.expect_problem(404, "not_found");
    edit(&buyer).send().await.expect_problem(403, "forbidden");
    node.call("DELETE", &path).token(&other).send().await.expect_problem(404, "not_found");
    node.call("DELETE", &path).send().await.expect_problem(401, "unauthenticated");
    node.post("/v1/products", json!({})).token(&buyer).send().await.expect_problem(403, "forbidden");
}

#[tokio::test]
async fn retired_products_are_readable_but_not_for_sale() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let id = node.product(&creator).await.text_at("id");
    let path = format!("/v1/products/{id}");
    node.call("DELETE", &path).token(&creator).send().await.expect(204);
    assert_eq!(node.get(&path).send().await.expect(200).json()["retired"], json!(true));
    assert_eq!(items(&node.get("/v1/products").send().await.json(), "id"), Vec::<String>::new());
    let drop = json!({"product_id": id, "stock": 1});
    node.post("/v1/drops", drop).token(&creator).send().await.expect_problem(409, "product_retired");
}

#[tokio::test]
async fn invalid_products_are_rejected_with_every_error() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let body = json!({
        "name": "", "image_url": "javascript:alert(1)", "tags": ["ok", ""],
        "price": {"amount": 1_000_000_000_001u64, "currency": "euro"},
    });
    let wrong = ["/name", "/image_url", "/tags/1", "/price/amount", "/price/currency"];
    node.post("/v1/products", body).token(&creator).send().await.expect_invalid_fields(&wrong);
    let negative = json!({"name": "A", "price": {"amount": -1, "currency": "EUR"}});
    node.post("/v1/products", negative).token(&creator).send().await.expect_invalid_fields(&["/price/amount"]);
}

#[tokio::test]
async fn variants_and_more_images_are_checked_and_outlast_other_edits() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let money = |amount: u64, currency: &str| json!({"amount": amount, "currency": currency});
    let body = |variants: Value, url: &str| json!({"name": "Print", "price": money(3_000, "EUR"), "variants": variants, "more_image_urls": [url]});
    let wrong = json!([{"name": " "}, {"name": "A4"}, {"name": "A4 ", "price": money(900, "USD")}]);
    let fields = ["/variants/0/name", "/variants/2/name", "/variants/2/price/currency", "/more_image_urls/0"];
    let refused = node.post("/v1/products", body(wrong, "http://a.example/b")).token(&creator).send().await;
    refused.expect_invalid_fields(&fields);

    let variants = json!([{"name": "A4"}, {"name": "A1", "price": money(14_500, "EUR")}]);
    let create = node.post("/v1/products", body(variants.clone(), "https://a.example/b"));
    let path = format!("/v1/products/{}", create.token(&creator).send().await.expect(201).text_at("id"));
    let edit = async |change: Value| {
        node.call("PATCH", &path).json(change).token(&creator).header("if-match", "*").send().await
    };
    let edited = edit(json!({"price": money(3_500, "EUR")})).await.expect(200).json();
    assert_eq!((&edited["variants"], &edited["more_image_urls"]), (&variants, &json!(["https://a.example/b"])));
    edit(json!({"price": money(3_500, "USD")})).await.expect_invalid_fields(&["/variants"]);
    let dollars = json!([{"name": "A1", "price": money(900, "USD")}]);
    edit(json!({"variants": dollars})).await.expect_invalid_fields(&["/variants/0/price/currency"]);
    edit(json!({"variants": dollars, "price": money(3_500, "USD")})).await.expect(200);
    let emptied = edit(json!({"variants": [], "more_image_urls": []})).await.expect(200).json();
    assert!(emptied.get("variants").is_none() && emptied.get("more_image_urls").is_none(), "{emptied}");
}

#[tokio::test]
async fn only_usable_image_urls_are_accepted() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let body = |url: &str| json!({"name": "Mug", "image_url": url, "price": {"amount": 1, "currency": "EUR"}});
    for url in ["https://pictures.example/mug%20one.jpg?v=1&w=800", "HTTPS://pictures.example/Tässe.jpg"] {
        let created = node.post("/v1/products", body(&format!("{url} "))).token(&creator).send().await.expect(201);
        assert_eq!(created.text_at("image_url"), url);
    }
    let created = node.product(&creator).await;
    let older = "http://pictures.example/mug.jpg";
    let kept = node.post("/v1/products", body(older)).token(&creator).send().await.expect(201);
    assert_eq!(kept.text_at("image_url"), older);
    for url in ["http://pictures.example/mug one.jpg", "https://", "https://pictures.example/mug one.jpg"] {
        node.post("/v1/products", body(url)).token(&creator).send().await.expect_invalid_fields(&["/image_url"]);
        let edit =
            node.call("PATCH", &format!("/v1/products/{}", created.text_at("id"))).json(json!({"image_url": url}));
        edit.token(&creator).header("if-match", "*").send().await.expect_invalid_fields(&["/image_url"]);
    }
}

#[tokio::test]
async fn pagination_is_stable_while_products_are_added() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let mut newest_first = Vec::new();
    for _ in 0..5 {
        node.backend.advance(1);
        newest_first.insert(0, node.product(&creator).await.text_at("id"));
    }
    let (mut seen, mut path) = (Vec::new(), "/v1/products?limit=2".to_owned());
    loop {
        let page = node.get(&path).send().await.expect(200);
        seen.extend(items(&page.json(), "id"));
        node.backend.advance(1);
        node.product(&creator).await;
        if page.json()["has_more"] == json!(false) {
            assert_eq!((page.json()["next_cursor"].clone(), page.has("link")), (Value::Null, false));
            break;
        }
        let link = page.header("link");
        path = link.strip_prefix('<').and_then(|link| link.strip_suffix(">; rel=\"next\"")).expect("a link").to_owned();
        assert!(path.ends_with(&format!("limit=2&cursor={}", page.text_at("next_cursor"))), "{path}");
    }
    assert_eq!(seen, newest_first);
}

#[tokio::test]
async fn products_are_listed_by_creator_and_by_tag() {
    let node = Node::new();
    let (ada, bob) = (node.account("ada", "creator").await, node.account("bob", "creator").await);
    let of_ada = node.product(&ada).await;
    let tagged = json!({"name": "B", "price": {"amount": 1, "currency": "EUR"}, "tags": ["new & old"]});
    let of_bob = node.post("/v1/products", tagged).token(&bob).send().await.expect(201).text_at("id");
    let list =
        async |query: &str| items(&node.get(&format!("/v1/products?{query}")).send().await.expect(200).json(), "id");
    assert_eq!(list(&format!("creator_id={}", of_ada.text_at("creator_id"))).await, [of_ada.text_at("id")]);
    assert_eq!(list("tag=new%20%26%20old").await, std::slice::from_ref(&of_bob));
    let bob = node.get(&format!("/v1/products/{of_bob}")).send().await.text_at("creator_id");
    assert_eq!(list(&format!("creator_id={bob}&tag=new%20%26%20old")).await, [of_bob]);
    assert_eq!(list(&format!("creator_id={bob}&tag=other")).await, Vec::<String>::new());
    assert_eq!(list("tag=old").await, Vec::<String>::new());
    node.get("/v1/products?creator_id=nobody").send().await.expect_invalid_fields(&["creator_id"]);
}

#[tokio::test]
async fn lists_are_cacheable_unless_read_linearizably() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let id = node.product(&creator).await.json()["creator_id"].as_str().expect("it is text").to_owned();
    for (path, tags) in [
        ("/v1/products".to_owned(), "products".to_owned()),
        (format!("/v1/products?creator_id={id}"), format!("products,creator-{id}")),
        (format!("/v1/products?creator_id={id}&tag=art"), format!("products,creator-{id}")),
        (format!("/v1/drops?creator_id={id}"), format!("drops,creator-{id}")),
    ] {
        let list = node.get(&path).send().await.expect(200);
        assert!(list.header("cache-control").starts_with("public, max-age=0, s-maxage=1"), "{path}");
        assert_eq!((list.header("cache-tag"), list.header("vary")), (&*tags, "livedrop-min-index"), "{path}");
    }
    let now = node.get("/v1/products?consistency=linearizable").send().await.expect(200);
    assert_eq!(now.header("cache-control"), "no-store");
    assert!(!now.has("cdn-cache-control"));
}

#[tokio::test]
async fn name_length_is_counted_in_characters() {
    let node = Node::new();
    let creator = node.account("ada", "creator").await;
    let make = |name: String| {
        let body = json!({"name": name, "tags": ["ถ้วย".repeat(16)], "price": {"amount": 1, "currency": "EUR"}});
        node.post("/v1/products", body).token(&creator).send()
    };
    let created = make("แก้ว ".repeat(40)).await.expect(201);
    make("แก้ว ".repeat(41)).await.expect_invalid_fields(&["/name"]);
    let items = json!([{"sku": "大".repeat(64), "stock": 1}]);
    let drop = json!({"product_id": created.text_at("id"), "items": items});
    node.post("/v1/drops", drop).token(&creator).send().await.expect(201);
}

#[tokio::test]
async fn a_batch_carries_out_its_valid_items_once() {
    let node = Node::new();
    let (ada, mal) = (node.account("ada", "creator").await, node.account("mal", "creator").await);
    let (own, retired) = (node.product(&ada).await.text_at("id"), node.product(&ada).await.text_at("id"));
    let foreign = node.product(&mal).await.text_at("id");
    node.call("DELETE", &format!("/v1/products/{retired}")).token(&ada).send().await.expect(204);
    let new = |name: &str| json!({"name": name, "price": {"amount": 500, "currency": "EUR"}});
    let batch = json!({"items": [
        {"create": new("Mug")},
        {"create": new("")},
        {"id": own, "change": {"name": "Map"}},
        {"id": foreign, "change": {"name": "Mine"}},
        {"id": retired, "create": new("Old")},
        {"id": own},
        {"create": new("Mug")},
    ]});
    for _ in 0..2 {
        let request = node.post("/v1/me/product_batches", batch.clone()).token(&ada).header("idempotency-key", "k");
        let result = request.send().await.expect(200).json();
        let failed: Vec<_> = result["failed"].as_array().unwrap().iter().map(|item| item["index"].clone()).collect();
        assert_eq!(json!([result["created"], result["changed"], failed]), json!([2, 1, [1, 3, 4, 5]]), "{result}");
    }
    let mut names = crate::fixture::items(&node.get("/v1/products").send().await.json(), "name");
    names.retain(|name| name.starts_with('M'));
    names.sort();
    assert_eq!(names, ["Map", "Mug", "Mug"]);
}
