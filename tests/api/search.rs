//! Tests of search.

use std::time::Duration;

use livedrop_search::testing::Indexed;
use livedrop_search::{IndexIdentity, Settings};
use livedrop_serializers::format;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::fixture::{NOW, Node, OPERATOR_TOKEN, caller_limits, items, with_mail};

/// An index, and the folder that it is in.
struct Index(Indexed, #[expect(dead_code, reason = "removes the directory when dropped")] TempDir);

impl Index {
    fn catch_up(&mut self) {
        self.0.catch_up();
    }
}

fn indexed(node: &Node) -> Index {
    let folder = tempfile::tempdir().expect("a folder");
    let settings = Settings {
        root: folder.path().to_owned(),
        identity: IndexIdentity { cluster_id: "test".into(), node_id: 1, incarnation: "00".into() },
        writer_bytes: 15_000_000,
        commit_every: Duration::from_millis(20),
    };
    let search = node.state.search.clone().expect("this node searches");
    Index(Indexed::of(node.backend.clone(), search, settings), folder)
}

async fn product(node: &Node, creator: &str, name: &str, amount: u64) -> String {
    let body = json!({
        "name": name,
        "description": "Printed by hand on <grey> board.",
        "price": {"amount": amount, "currency": "EUR"},
        "tags": ["Art", "print"],
    });
    node.post("/v1/products", body).token(creator).send().await.expect(201).text_at("id")
}

async fn create_drop(node: &Node, creator: &str, product: &str, stock: u64) -> String {
    let body = json!({"product_id": product, "stock": stock});
    node.post("/v1/drops", body).token(creator).send().await.expect(201).text_at("id")
}

async fn search(node: &Node, query: &str) -> Value {
    node.get(&format!("/v1/search?{query}")).send().await.expect(200).json()
}

#[tokio::test]
async fn results_and_items_have_the_url_of_their_picture() {
    const LINK: &str = "https://images.example/bowl.jpg";
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let photo = node.picture(&creator).await;
    let uploaded = json!(format!("/pictures/{photo}/960"));

    let pieces = [
        ("mug", json!([photo]), json!(LINK), uploaded),
        ("bowl", json!([]), json!(LINK), json!(LINK)),
        ("vase", json!([]), Value::Null, Value::Null),
    ];
    let mut listed = Vec::new();
    for (name, pictures, link, _) in &pieces {
        let price = json!({"amount": 1_000, "currency": "EUR"});
        let body = json!({"name": name, "price": price, "pictures": pictures, "image_url": link});
        let id = node.post("/v1/products", body).token(&creator).send().await.expect(201).text_at("id");
        listed.push(json!({"sku": name, "stock": 1, "product_id": id}));
    }
    let body =
        json!({"product_id": listed[0]["product_id"], "title": "Winter kiln", "cover_sku": "bowl", "items": listed});
    let id = node.post("/v1/drops", body).token(&creator).send().await.expect(201).text_at("id");
    let mut index = indexed(&node);
    index.catch_up();

    let drop = node.get(&format!("/v1/drops/{id}")).send().await.expect(200).json();
    for (number, (name, _, _, expected)) in pieces.iter().enumerate() {
        assert_eq!(drop["item_details"][number]["picture_url"], *expected, "{name}");
        let page = search(&node, &format!("q={name}")).await;
        assert_eq!(page["items"][0]["name"], *name);
        assert_eq!(page["items"][0]["picture_url"], *expected, "{name}");
    }
    assert_eq!(search(&node, "q=winter+kiln").await["drops"][0]["picture_url"], LINK, "a drop shows its cover");
}

#[tokio::test]
async fn results_have_drops_highlights_and_facets() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let id = product(&node, &creator, "Night Ferry <1>", 4_999).await;
    product(&node, &creator, "Day Ferry", 1_999).await;
    let drop = create_drop(&node, &creator, &id, 3).await;
    let mut index = indexed(&node);
    index.catch_up();
    let response = node.get("/v1/search?q=night+printed").send().await.expect(200);
    assert_eq!(response.header("livedrop-index"), response.text_at("indexed_index"));
    let page = response.json();
    assert_eq!(items(&page, "id"), [id]);
    let found = &page["items"][0];
    assert_eq!(found["drop"]["id"], json!(drop));
    assert_eq!((&found["drop"]["status"], &found["drop"]["purchasable"]), (&json!("live"), &json!(true)));
    assert_eq!(found["drop"]["items"][0]["available"], json!(3));
    assert_eq!(found["highlights"]["name"], json!("<mark>Night</mark> Ferry &lt;1&gt;"));
    let description = "<mark>Printed</mark> by hand on &lt;grey&gt; board.";
    assert_eq!(found["highlights"]["description"], json!(description));
    let page = search(&node, "q=ferry").await;
    assert_eq!((&page["total"], &page["has_more"]), (&json!(2), &json!(false)));
    let facets = &page["facets"];
    assert_eq!(facets["creator"][0]["name"], json!("nora"));
    assert_eq!(facets["tag"], json!([{"tag": "art", "count": 2}, {"tag": "print", "count": 2}]));
    assert_eq!(facets["status"], json!([{"status": "none", "count": 1}, {"status": "live", "count": 1}]));
    assert_eq!(facets["price"][0], json!({"min": 1_000, "max": 2_499, "count": 1}));
}

#[tokio::test]
async fn a_lagging_index_never_shows_sold_out_or_retired_products_as_available() {
    let node = Node::new();
    let (creator, buyer) = (node.account("nora", "creator").await, node.account("ada", "buyer").await);
    let id = product(&node, &creator, "Night Ferry", 4_999).await;
    let drop = create_drop(&node, &creator, &id, 1).await;
    let retired = product(&node, &creator, "Day Ferry", 4_999).await;
    let mut index = indexed(&node);
    index.catch_up();
    assert_eq!(items(&search(&node, "q=ferry&in_stock=true").await, "id"), std::slice::from_ref(&id));
    node.buy(&buyer, &drop, 1, "key-1").send().await.expect(201);
    node.call("DELETE", &format!("/v1/products/{retired}")).token(&creator).send().await.expect(204);
    // The index has not seen it yet.
    let page = search(&node, "q=ferry").await;
    assert_eq!(items(&page, "id"), std::slice::from_ref(&id));
    let shown = &page["items"][0]["drop"];
    assert_eq!((&shown["status"], &shown["purchasable"]), (&json!("sold_out"), &json!(false)));
    assert!(items(&search(&node, "q=ferry&in_stock=true").await, "id").is_empty());
    assert!(items(&search(&node, "status=live").await, "id").is_empty());
    index.catch_up();
    assert_eq!(items(&search(&node, "status=sold_out").await, "id"), std::slice::from_ref(&id));
    assert_eq!(items(&search(&node, "in_stock=false").await, "id"), std::slice::from_ref(&id));
    // Released units are for sale again.
    node.backend.advance(700_000);
    index.catch_up();
    assert_eq!(items(&search(&node, "in_stock=true&q=ferry").await, "id"), [id]);
}

#[tokio::test]
async fn a_draw_cannot_be_bought_now() {
    let (node, _outbox) = with_mail(caller_limits());
    let creator = node.account("nora", "creator").await;
    let for_sale = product(&node, &creator, "Night Ferry", 4_999).await;
    create_drop(&node, &creator, &for_sale, 3).await;
    let drawn = product(&node, &creator, "Day Ferry", 4_999).await;
    let draw_at = format::time(NOW.after_ms(60_000));
    let draw = json!({"product_id": drawn, "stock": 3, "mode": "draw", "draw_at": draw_at});
    node.post("/v1/drops", draw).token(&creator).send().await.expect(201);
    let _index = indexed(&node);
    for (in_stock, found) in [(true, &for_sale), (false, &drawn)] {
        let page = search(&node, &format!("in_stock={in_stock}")).await;
        assert_eq!(items(&page, "id"), std::slice::from_ref(found), "{in_stock}");
        assert_eq!(page["items"][0]["drop"]["purchasable"], json!(in_stock));
        let live = json!([{"status": "live", "count": 1}]);
        assert_eq!((&page["total"], &page["facets"]["status"]), (&json!(1), &live), "{in_stock}");
    }
}

#[tokio::test]
async fn cursors_continue_their_own_search_only() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let mut created = Vec::new();
    for n in 0..7 {
        created.push(product(&node, &creator, &format!("Ferry {n}"), 1_000 + n).await);
    }
    let _index = indexed(&node);
    let (mut seen, mut query) = (Vec::new(), "q=ferry&sort=price&limit=3".to_owned());
    loop {
        let response = node.get(&format!("/v1/search?{query}")).send().await.expect(200);
        let page = response.json();
        seen.extend(items(&page, "id"));
        assert_eq!(page["facets"].is_null(), seen.len() > 3, "only the first page has them");
        let Some(cursor) = page["next_cursor"].as_str() else { break };
        query = format!("q=ferry&sort=price&limit=3&cursor={cursor}");
        assert_eq!(response.header("link"), format!("</v1/search?{query}>; rel=\"next\""));
    }
    assert_eq!(seen, created);
    let other = query.replace("ferry", "boat");
    node.get(&format!("/v1/search?{other}")).send().await.expect_problem(400, "bad_request");
    node.get("/v1/search?cursor=zzz").send().await.expect_problem(400, "bad_request");
}

#[tokio::test]
async fn a_product_that_sells_out_or_comes_back_is_on_one_page() {
    let node = Node::new();
    let (creator, buyer) = (node.account("nora", "creator").await, node.account("ada", "buyer").await);
    let (mut products, mut drops) = (Vec::new(), Vec::new());
    for n in 0..5 {
        node.backend.advance(1);
        products.push(product(&node, &creator, "Ferry", 1_000).await);
        drops.push(create_drop(&node, &creator, &products[n], 1).await);
    }
    let held = node.buy(&buyer, &drops[4], 1, "newest").send().await.expect(201).text_at("id");
    let mut index = indexed(&node);
    let first = search(&node, "limit=2").await;
    assert_eq!(items(&first, "id"), [products[3].as_str(), &products[2]]);

    node.buy(&buyer, &drops[3], 1, "shown").send().await.expect(201);
    node.call("POST", &format!("/v1/orders/{held}/cancel")).token(&buyer).send().await.expect(200);
    node.backend.advance(1);
    product(&node, &creator, "Later Ferry", 1_000).await;
    index.catch_up();

    let rest = search(&node, &format!("cursor={}", first["next_cursor"].as_str().expect("there are more"))).await;
    assert_eq!(items(&rest, "id"), [products[4].as_str(), &products[1], &products[0]]);
    assert_eq!(rest["has_more"], json!(false));
}

#[tokio::test]
async fn during_an_upgrade_a_cursor_is_only_a_sort_key_and_works_afterwards() {
    let node = Node::new();
    node.backend.activate_version(9);
    let creator = node.account("nora", "creator").await;
    let mut created = Vec::new();
    for n in 0..3 {
        created.push(product(&node, &creator, "Ferry", 1_000 + n).await);
    }
    let _index = indexed(&node);
    let first = search(&node, "sort=price&limit=1").await;
    let cursor = first["next_cursor"].as_str().expect("there are more");
    assert_eq!(cursor.len(), 48, "36 bytes, as in the previous release");

    node.backend.activate_latest_version();
    assert_eq!(items(&search(&node, &format!("sort=price&cursor={cursor}")).await, "id"), created[1..]);
}

#[tokio::test]
async fn any_text_is_a_valid_search() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    product(&node, &creator, "Ferry", 1_000).await;
    let _index = indexed(&node);
    let long = "x".repeat(2_000);
    for text in
        ["%22", "-", "tag:", "%00", "%ff%fe", "AND(OR", "*:*", "-ferry", "%22%22", "a:b~2^9", "\u{1F600}", &long]
    {
        let text: String = text.chars().filter(char::is_ascii).collect();
        node.get(&format!("/v1/search?q={text}")).send().await.expect(200);
        node.get(&format!("/v1/search/suggest?q={text}")).send().await.expect(200);
    }
    let many = vec!["ferry"; 200].join("+");
    assert_eq!(search(&node, &format!("q={many}")).await["total"], json!(1));
    node.get("/v1/search?price_min=2&price_max=1").send().await.expect_invalid_fields(&["price_max"]);
    node.get("/v1/search?creator_id=nora").send().await.expect_invalid_fields(&["creator_id"]);
    node.get("/v1/search?limit=101").send().await.expect_invalid_fields(&["limit"]);
    node.get("/v1/search?status=lost").send().await.expect_problem(400, "bad_request");
}

#[tokio::test]
async fn suggestions_are_unique() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    for _ in 0..3 {
        product(&node, &creator, "Night Ferry", 1_000).await;
    }
    product(&node, &creator, "Night Train", 1_000).await;
    let _index = indexed(&node);
    let suggested = node.get("/v1/search/suggest?q=nig").send().await.expect(200).json();
    let mut names = items(&suggested, "name");
    names.sort_unstable();
    assert_eq!(names, ["Night Ferry", "Night Train"]);
}

#[tokio::test]
async fn without_an_index_only_search_is_not_served() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let id = product(&node, &creator, "Ferry", 1_000).await;
    let response = node.get("/v1/search?q=ferry").send().await;
    assert_eq!(response.header("retry-after"), "1");
    response.expect_problem(503, "search_rebuilding");
    node.get(&format!("/v1/products/{id}")).send().await.expect(200);
    node.get("/readyz").send().await.expect(200);
    let mut index = indexed(&node);
    // A client that has seen a later state gets an error until the index has caught up.
    let seen = node.get(&format!("/v1/products/{id}")).send().await.header("livedrop-index").to_owned();
    node.get("/v1/search?q=ferry").header("livedrop-min-index", &seen).send().await.expect(200);
    product(&node, &creator, "Ferry", 1_000).await;
    let later = (seen.parse::<u64>().expect("a number") + 1).to_string();
    node.get("/v1/search?q=ferry").header("livedrop-min-index", &later).send().await.expect_problem(503, "behind");
    index.catch_up();
    let found = node.get("/v1/search?q=ferry").header("livedrop-min-index", &later).send().await.expect(200).json();
    assert_eq!(items(&found, "id").len(), 2);
}

#[tokio::test]
async fn price_filters_use_the_price_of_the_current_drop() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let (small, large) =
        (product(&node, &creator, "Stool", 2_000).await, product(&node, &creator, "Stool", 3_000).await);
    for stool in [&small, &large] {
        create_drop(&node, &creator, stool, 3).await;
    }
    let mut index = indexed(&node);
    // The next drop of the small one will be more expensive; the current one keeps its price.
    let etag = node.get(&format!("/v1/products/{small}")).send().await.header("etag").to_owned();
    let dearer = json!({"price": {"amount": 3_500, "currency": "EUR"}});
    let edit = node.call("PATCH", &format!("/v1/products/{small}")).token(&creator).header("if-match", &etag);
    edit.json(dearer).send().await.expect(200);
    for lags in [true, false] {
        let found = async |query: &str| items(&search(&node, query).await, "id");
        assert_eq!(found("sort=price").await, [small.clone(), large.clone()], "{lags}");
        assert_eq!(found("sort=-price").await, [large.clone(), small.clone()], "{lags}");
        assert_eq!(found("price_max=2500").await, std::slice::from_ref(&small), "{lags}");
        assert!(found("price_min=3200").await.is_empty(), "{lags}");
        index.catch_up();
    }
    assert_eq!(search(&node, "price_max=2500").await["total"], json!(1));
}

#[tokio::test]
async fn price_filters_are_per_currency() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    for (name, amount, currency) in [("Cup", 2_000, "EUR"), ("Bowl", 2_000, "JPY"), ("Vase", 30_000, "JPY")] {
        let body = json!({"name": name, "price": {"amount": amount, "currency": currency}});
        node.post("/v1/products", body).token(&creator).send().await.expect(201);
    }
    let _index = indexed(&node);
    let found = async |query: &str| items(&search(&node, query).await, "name");
    assert_eq!(found("price_max=2500&currency=EUR").await, ["Cup"]);
    assert_eq!(found("price_max=2500&currency=JPY").await, ["Bowl"]);
    assert_eq!(found("currency=JPY&sort=-price").await, ["Vase", "Bowl"]);
    let mut any = found("price_max=2500").await;
    any.sort_unstable();
    assert_eq!(any, ["Bowl", "Cup"], "in minor units of whatever currency, as a release has it");
    let range = |min: u64, max: Option<u64>| json!({"min": min, "max": max, "count": 1});
    let expected = json!([
        {"currency": "JPY", "count": 2, "price": [range(1_000, Some(2_499)), range(25_000, None)]},
        {"currency": "EUR", "count": 1, "price": [range(1_000, Some(2_499))]},
    ]);
    assert_eq!(search(&node, "").await["facets"]["currency"], expected);
    node.get("/v1/search?currency=yen").send().await.expect_invalid_fields(&["currency"]);
    node.get("/v1/search?currency=EUR&colour=red").send().await.expect_problem(400, "bad_request");
}

#[tokio::test]
async fn a_product_has_its_own_price_and_units_in_a_drop_of_many() {
    let node = Node::new();
    let (creator, buyer) = (node.account("nora", "creator").await, node.account("eve", "buyer").await);
    let (mug, bowl) = (product(&node, &creator, "Mug", 6_400).await, product(&node, &creator, "Bowl", 4_800).await);
    let listed = json!([
        {"sku": "mug", "stock": 1},
        {"sku": "L", "stock": 1, "product_id": bowl},
        {"sku": "S", "stock": 1, "product_id": bowl, "price": {"amount": 3_000, "currency": "EUR"}},
    ]);
    let created = node.post("/v1/drops", json!({"product_id": mug, "items": listed})).token(&creator).send().await;
    let order = json!({"drop_id": created.expect(201).text_at("id"), "sku": "mug", "quantity": 1});
    node.post("/v1/orders", order).token(&buyer).header("idempotency-key", "one").send().await.expect(201);
    let mut index = indexed(&node);
    index.catch_up();

    let found = search(&node, "sort=price").await;
    assert_eq!(items(&found, "name"), ["Bowl", "Mug"]);
    let (of_bowl, of_mug) = (&found["items"][0]["drop"], &found["items"][1]["drop"]);
    assert_eq!((&of_bowl["price"]["amount"], &of_bowl["purchasable"]), (&json!(3_000), &json!(true)));
    assert_eq!(items(of_bowl, "sku"), ["L", "S"]);
    assert_eq!((&of_mug["status"], &of_mug["purchasable"]), (&json!("sold_out"), &json!(false)));
    assert_eq!(items(&search(&node, "in_stock=true").await, "name"), ["Bowl"]);
    assert_eq!(items(&search(&node, "mix_creators=true&status=live").await, "name"), ["Mug"], "one for the drop");
    for (filter, names) in [("status=sold_out", ["Mug"]), ("in_stock=false", ["Mug"]), ("status=live", ["Bowl"])] {
        let page = search(&node, filter).await;
        assert_eq!(items(&page, "name"), names, "{filter}");
        assert_eq!(page["total"], json!(1), "{filter}");
    }
}

#[tokio::test]
async fn titles_and_variants_are_found_unless_their_drop_is_restricted_or_taken_down() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    let loaf = product(&node, &creator, "Loaf", 600).await;
    let bun = product(&node, &creator, "Bun", 200).await;
    let mut index = indexed(&node);
    let schedule = async |product: &str, sku: &str, mut body: Value| {
        body["product_id"] = json!(product);
        body["items"] = json!([{"sku": sku, "stock": 3}]);
        node.post("/v1/drops", body).token(&creator).send().await.expect(201).text_at("id")
    };
    let this_week = schedule(&loaf, "Sesame", json!({"title": "Harvest Menu"})).await;
    let later = format::time(NOW.after_ms(600_000));
    let next_week = schedule(&loaf, "Sesame", json!({"title": "Winter Menu", "starts_at": later})).await;
    schedule(&bun, "Saffron", json!({"title": "Family Menu", "access_code": "family-only"})).await;
    index.catch_up();
    for words in ["harvest", "winter+me", "sesame+loaf", "menus"] {
        assert_eq!(items(&search(&node, &format!("q={words}")).await, "name"), ["Loaf"], "{words}");
    }
    let expected = json!([{"id": next_week, "title": "Winter Menu", "creator_name": "nora", "status": "upcoming"}]);
    assert_eq!(search(&node, "q=winter+menu").await["drops"], expected);
    assert_eq!(search(&node, "q=loaf").await["drops"], json!([]));

    let edit = node.call("PATCH", &format!("/v1/drops/{this_week}")).json(json!({"title": "Orchard Menu"}));
    edit.token(&creator).send().await.expect(200);
    let takedown = node.call("PUT", &format!("/v1/admin/takedowns/{next_week}"));
    takedown.json(json!({"ground": "terms", "reason": "A copy."})).token(OPERATOR_TOKEN).send().await.expect(200);
    assert_eq!(search(&node, "q=winter").await["drops"], json!([]), "although the index lags");
    index.catch_up();
    for (word, total) in [("orchard", 1), ("harvest", 0), ("winter", 0), ("family", 0), ("saffron", 0)] {
        assert_eq!(search(&node, &format!("q={word}")).await["total"], json!(total), "{word}");
    }
}

#[tokio::test]
async fn a_word_that_no_product_has_is_ignored_on_every_page() {
    let node = Node::new();
    let creator = node.account("nora", "creator").await;
    for name in ["Night Ferry", "Day Ferry", "Lantern"] {
        product(&node, &creator, name, 1_000).await;
    }
    let mut index = indexed(&node);
    let query = "q=Gro%C3%9Fe+ferry&limit=1";
    let first = search(&node, query).await;
    assert_eq!(first["ignored_words"], json!(["Große"]));
    assert_eq!(first["total"], json!(2));
    for words in ["%22unicorn%22+ferry", "unicorn+dragon", "unicorn+the", "lantern+ferry", "unicorn+ferry&status=live"]
    {
        let page = search(&node, &format!("q={words}")).await;
        assert_eq!((&page["total"], &page["ignored_words"]), (&json!(0), &json!([])), "{words}");
    }
    assert_eq!(search(&node, "q=unicorn+lantren").await["ignored_words"], json!(["unicorn"]));

    product(&node, &creator, "Große Vase", 1_000).await;
    index.catch_up();
    let second = search(&node, &format!("{query}&cursor={}", first["next_cursor"].as_str().unwrap())).await;
    assert_eq!(second["ignored_words"], json!(["Große"]));
    assert_eq!(items(&second, "name").len(), 1);
    assert_ne!(items(&second, "name"), items(&first, "name"));
}
